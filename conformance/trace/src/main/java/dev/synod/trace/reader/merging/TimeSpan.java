package dev.synod.trace.reader.merging;

import com.fasterxml.jackson.databind.JsonNode;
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

/**
 * The parts of the day, or of the year, in which a log has times without a date or a year. A run that has only very early and very
 * late ones has probably passed midnight or New Year, and its times would put its end first.
 */
@NullMarked
public final class TimeSpan {
    private static final int PARTS = 24;
    private static final int WIDEST_GAP = 16;

    private final String log;
    /** The parts, each with its first line. */
    private final Map<Long, Long> parts = new HashMap<>();
    /** The part of each node's last line. */
    private final Map<String, Long> last = new HashMap<>();
    /** The parts that a node has passed from one of its lines to the next. They count unless some node has gone back as far. */
    private final Set<Long> passed = new HashSet<>();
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
            long part = time.start() / (period.nanos() / PARTS);
            parts.putIfAbsent(part, line);
            Long before = last.put(event.node(), part);
            if (before != null && event.hasNode()) {
                wentBack |= before - part > WIDEST_GAP;
                // From the first part to the last, the clock may as well have stepped back a little.
                if (part - before < PARTS - 1) {
                    LongStream.range(before + 1, part).forEach(passed::add);
                }
            }
        }
    }

    /** Refuses to order logs whose times seem to start again, as far as they were read. */
    public static void requireOnePeriod(List<TimeSpan> logs) {
        SortedSet<Long> all = new TreeSet<>();
        logs.forEach(log -> all.addAll(log.parts.keySet()));
        if (logs.stream().noneMatch(log -> log.wentBack)) {
            logs.forEach(log -> all.addAll(log.passed));
        }
        long previous = all.isEmpty() ? 0 : all.first();
        for (long part : all) {
            if (part - previous > WIDEST_GAP) {
                TimeSpan late = logs.stream().filter(each -> each.parts.containsKey(part)).findFirst().orElseThrow();
                boolean days = late.period == Timestamps.Period.DAY;
                throw new TraceFormatException(late.log, late.parts.getOrDefault(part, 1L), 0,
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
