package dev.synod.trace.reader;

import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.mapping.LoadedMapping;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A log of which some lines give the variables as they were before the event. These values are those behind the event before,
 * or of the initial state; so each event waits for the next one.
 */
final class EarlierValues extends ForwardingTrace {
    private final LoadedMapping mapping;
    private final TraceHeader header;
    private TraceEvent next;
    private long nextLine;
    private long line;

    /** @throws TraceFormatException if the first line is no event, or contradicts what the mapping says of the beginning */
    EarlierValues(TraceSource events, LoadedMapping mapping) {
        super(events);
        this.mapping = mapping;
        try {
            read();
            header = events.header().withInitial(with(events.header().initial()));
        } catch (RuntimeException e) {
            events.close();
            throw e;
        }
    }

    private void read() {
        next = source.next();
        nextLine = source.line();
    }

    /** Returns the known values of a state together with those that the next event gives. */
    private Map<String, Value> with(Map<String, Value> known) {
        Map<String, Value> all = new LinkedHashMap<>(known);
        if (next != null && mapping.logsEarlierValues(next)) {
            next.state().forEach((variable, value) -> {
                Value other = value == Value.UNLOGGED ? value : all.put(variable, value);
                if (other != null && other != Value.UNLOGGED && !other.equals(value)) {
                    throw new TraceFormatException(source.name(), nextLine, 0, variable + " = " + value + " before "
                            + next.describe(), variable + " = " + other + ", as it was left",
                            "Something changed it that the log does not record: log that too, or correct the mapping");
                }
            });
        }
        return all;
    }

    @Override
    public TraceEvent next() {
        if (next == null) {
            return null;
        }
        TraceEvent event = next;
        line = nextLine;
        Map<String, Value> own = mapping.logsEarlierValues(event) ? header.sampled(Map.of()) : event.state();
        read();
        return event.withState(with(own));
    }

    @Override
    public TraceHeader header() {
        return header;
    }

    @Override
    public long line() {
        return line;
    }

    @Override
    public boolean complete() {
        return next == null && source.complete();
    }

    @Override
    public TraceEnding ending() {
        return next == null ? source.ending() : null;
    }

    @Override
    public boolean cutShort() {
        return next == null && source.cutShort();
    }
}
