package dev.synod.replay.convert;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.TraceReader;
import dev.synod.trace.reader.TraceSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A whole trace in memory.
 *
 * @param name   what diagnostics call it
 * @param header its header
 * @param events its events, in order
 */
@NullMarked
public record LoggedTrace(String name, TraceHeader header, List<TraceEvent> events) {
    /** Copies the list of events. */
    public LoggedTrace {
        events = List.copyOf(events);
    }

    /** Returns this trace without its networks and messages, so that only its steps are checked. */
    public LoggedTrace withoutMessages() {
        return new LoggedTrace(name, header.withoutMessages(), events.stream().map(TraceEvent::withoutMessages).toList());
    }

    /**
     * Reads a trace from a file.
     *
     * @throws dev.synod.trace.TraceFormatException if it is malformed
     * @throws java.io.UncheckedIOException         if it cannot be read
     */
    public static LoggedTrace read(Path file) {
        try (TraceReader reader = TraceReader.of(file)) {
            return read(reader);
        }
    }

    /**
     * Reads the rest of a trace; it stays open.
     *
     * @throws dev.synod.trace.TraceFormatException if it is malformed
     */
    public static LoggedTrace read(TraceSource reader) {
        List<TraceEvent> events = new ArrayList<>();
        for (TraceEvent event = reader.next(); event != null; event = reader.next()) {
            events.add(event);
        }
        return new LoggedTrace(reader.name(), reader.header(), events);
    }
}
