package dev.synod.replay.listed;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.TraceSource;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A trace of events that were read before, with values that only a mapping can determine. */
@NullMarked
public final class ListedTrace implements TraceSource {
    private final String name;
    private final TraceHeader header;
    private final List<TraceEvent> events;
    private int read;

    /** Creates a complete trace. */
    public ListedTrace(String name, TraceHeader header, List<TraceEvent> events) {
        this.name = name;
        this.header = header;
        this.events = events;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public TraceHeader header() {
        return header;
    }

    @Override
    public @Nullable TraceEvent next() {
        return read == events.size() ? null : events.get(read++);
    }

    @Override
    public long line() {
        return read;
    }

    @Override
    public boolean complete() {
        return true;
    }

    @Override
    public boolean cutShort() {
        return false;
    }

    @Override
    public void close() {
        // There is nothing open.
    }
}
