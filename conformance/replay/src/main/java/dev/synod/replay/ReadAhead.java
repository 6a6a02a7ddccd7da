package dev.synod.replay;

import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.ForwardingTrace;
import dev.synod.trace.reader.TraceSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * A trace whose events can be known before they are read. To its reader it is as it was, except that all lines that were skipped are known
 * at once, since what was read ahead is judged as a whole.
 */
final class ReadAhead extends ForwardingTrace {
    /** A longer trace is not kept. */
    private static final int MOST = 1_000_000;

    private record Read(TraceEvent event, long line) {}

    private final Deque<Read> ahead = new ArrayDeque<>();
    private TraceFormatException malformed;
    private long line;
    /** Whether the source is at its end, and whether all that was read ahead has been taken. */
    private boolean ended;
    private boolean over;

    ReadAhead(TraceSource source) {
        super(source);
        this.line = source.line();
    }

    /** Returns a reader that reads ahead if the trace is partitioned, so that an explanation of each part can be guessed. */
    static TraceSource ifPartitioned(TraceSource source, ReplaySettings settings) {
        return settings.partition(source.header()) == null ? source : new ReadAhead(source);
    }

    /** Returns all events to come, or none if they are too many or one is malformed. */
    List<TraceEvent> coming() {
        List<TraceEvent> events = new ArrayList<>();
        try {
            for (TraceEvent event = source.next(); event != null; event = source.next()) {
                events.add(event);
                ahead.add(new Read(event, source.line()));
                if (events.size() == MOST) {
                    return List.of();
                }
            }
            ended = true;
            return events;
        } catch (TraceFormatException e) {
            malformed = e;
            return List.of();
        }
    }

    @Override
    public TraceEvent next() {
        Read read = ahead.poll();
        if (read != null) {
            line = read.line;
            return read.event;
        } else if (malformed != null) {
            line = source.line();
            throw malformed;
        }
        TraceEvent event = ended ? null : source.next();
        line = source.line();
        over = event == null;
        return event;
    }

    @Override
    public long line() {
        return line;
    }

    @Override
    public boolean complete() {
        return over && source.complete();
    }

    @Override
    public TraceEnding ending() {
        return over ? source.ending() : null;
    }

    @Override
    public boolean cutShort() {
        return over && source.cutShort();
    }
}
