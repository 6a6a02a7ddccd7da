package dev.synod.trace.reader;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A trace that is in memory. Where it is a part or a reordering of another one, the rest of what it says is that one's. */
@NullMarked
public final class ListedTrace extends ForwardingTrace {
    private final Iterator<Entry> entries;
    private final boolean countsSkipped;
    private final List<String> notes;
    private @Nullable String doubt;
    private long events;
    private long line = 1;
    private boolean beginsRecord;
    private boolean over;

    /** An event and its line. It begins a record if it is known not to be a further step of the record before it. */
    record Entry(TraceEvent event, long line, boolean beginsRecord) {}

    /** The name and the header of a complete trace that is part of no other one. */
    private record Heading(String name, TraceHeader header) implements TraceSource {
        @Override
        public @Nullable TraceEvent next() {
            return null;
        }

        @Override
        public long line() {
            return 0;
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

    /** Returns a complete trace of these events. Their numbers and lines count from 1. */
    public static ListedTrace of(String name, TraceHeader header, List<TraceEvent> events) {
        List<Entry> entries = IntStream.range(0, events.size()).mapToObj(i -> new Entry(events.get(i), i + 1L, false)).toList();
        return new ListedTrace(new Heading(name, header), entries, true);
    }

    /** Returns whether the event that a trace has returned last is known to be the first step of its record. */
    static boolean beginsRecord(TraceSource trace) {
        if (trace instanceof ListedTrace listed) {
            return listed.beginsRecord;
        } else if (trace instanceof ForwardingTrace forwarding) {
            return beginsRecord(forwarding.source);
        }
        return trace instanceof MappedLog mapped && mapped.beginsRecord();
    }

    /** Creates the trace; of the parts of one source, only one counts its skipped lines. */
    ListedTrace(TraceSource source, List<Entry> entries, boolean countsSkipped) {
        this(source, entries, countsSkipped, List.of());
    }

    /** Creates the trace with further notes. */
    ListedTrace(TraceSource source, List<Entry> entries, boolean countsSkipped, List<String> notes) {
        super(source);
        this.notes = notes;
        this.entries = entries.iterator();
        this.countsSkipped = countsSkipped;
    }

    @Override
    public @Nullable TraceEvent next() {
        over = !entries.hasNext();
        if (over) {
            return null;
        }
        Entry entry = entries.next();
        line = entry.line();
        beginsRecord = entry.beginsRecord();
        return entry.event().withN(++events);
    }

    @Override
    public long line() {
        return line;
    }

    @Override
    public boolean complete() {
        return over && source.complete();
    }

    /** Notes why the order of these events may be wrong. */
    ListedTrace doubting(String why) {
        doubt = why;
        return this;
    }

    /** Returns why the order of these events may be wrong; null if there is no such reason. */
    @Nullable String doubt() {
        return doubt;
    }

    @Override
    public List<String> notes() {
        return Stream.concat(source.notes().stream(), notes.stream()).toList();
    }

    @Override
    public boolean cutShort() {
        return countsSkipped && source.cutShort();
    }

    @Override
    public SkippedLines skipped() {
        return countsSkipped ? source.skipped() : new SkippedLines(Map.of(), source.skipped().unmet(), null, null);
    }
}
