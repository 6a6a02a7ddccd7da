package dev.synod.trace.reader.merging;

import dev.synod.trace.EventDetails;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.mapping.Timestamps;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;

/**
 * The parts of the day, or of the year, in which a log has times without a date or a year. A run that has only very early and very
 * late ones has probably passed midnight or New Year, and its times would put its end first.
 */
@NullMarked
public final class TimeSpan {
    private static final int PARTS = 24;
    private static final int WIDEST_GAP = 16;
    /** Two times are close across the end of the period if less than one in so many parts of it lies between: 15 minutes of a day. */
    private static final int CLOSE = 96;

    private final String log;
    /** The parts, each with its first line. */
    private final Map<Long, Long> parts = new HashMap<>();
    /** The time of each node's last line. */
    private final Map<String, Long> last = new HashMap<>();
    /** The parts that a node has passed from one of its lines to the next. They count unless some node has gone back as far. */
    private final Set<Long> passed = new HashSet<>();
    private long earliest = Long.MAX_VALUE;
    private long latest = Long.MIN_VALUE;
    private boolean wentBack;
    private Timestamps.@Nullable Period period;

    /** Creates the span of a log; in a shuffled one, the order of a node's lines shows nothing. */
    public TimeSpan(String log, boolean shuffled) {
        this.log = log;
        this.wentBack = shuffled;
    }

    /** Notes the time of an event. */
    public void add(Timestamps times, JsonNode record, TraceEvent event, long line) {
        period = period != null ? period : times.period(record);
        EventDetails.Time time = event.details().time();
        if (period != Timestamps.Period.NONE && time != null) {
            long length = period.nanos() / PARTS;
            long part = time.start() / length;
            parts.putIfAbsent(part, line);
            earliest = Math.min(earliest, time.start());
            latest = Math.max(latest, time.start());
            Long before = last.put(event.node(), time.start());
            if (before != null && event.hasNode()) {
                wentBack |= before / length - part > WIDEST_GAP;
                // Such a step forward may as well be a small one back.
                if (!areClose(before, time.start())) {
                    LongStream.range(before / length + 1, part).forEach(passed::add);
                }
            }
        }
    }

    /** Returns whether a late time is just before an early one of the next period. */
    private boolean areClose(long early, long late) {
        return period != null && period.nanos() - (late - early) < period.nanos() / CLOSE;
    }

    /** Refuses to order logs whose times seem to start again, as far as they were read. */
    public static void requireOnePeriod(List<TimeSpan> logs) {
        SortedSet<Long> all = new TreeSet<>();
        logs.forEach(log -> all.addAll(log.parts.keySet()));
        if (logs.stream().noneMatch(log -> log.wentBack)) {
            logs.forEach(log -> all.addAll(log.passed));
        }
        long early = logs.stream().mapToLong(log -> log.earliest).min().orElse(0);
        long late = logs.stream().mapToLong(log -> log.latest).max().orElse(0);
        // With times on both sides of the period's end, the run may have begun after any part that it is not known to have passed.
        int widest = logs.stream().anyMatch(log -> log.isPeriodic() && log.areClose(early, late)) ? 1 : WIDEST_GAP;
        long previous = all.isEmpty() ? 0 : all.first();
        for (long part : all) {
            if (part - previous > widest) {
                TimeSpan after = logs.stream().filter(each -> each.parts.containsKey(part)).findFirst().orElseThrow();
                boolean days = after.period == Timestamps.Period.DAY;
                throw new TraceFormatException(after.log, after.parts.getOrDefault(part, 1L), 0,
                        "times without a " + (days ? "date that pass midnight" : "year that pass New Year"), "times that order the events",
                        "Log the whole date, or order the events by a vector clock or by their lines");
            }
            previous = part;
        }
    }

    /** Returns whether the log has times that start again at some point. */
    public boolean isPeriodic() {
        return !parts.isEmpty();
    }
}
