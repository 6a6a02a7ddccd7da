package dev.synod.trace.reader;

import dev.synod.trace.EventDetails;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.ListedTrace.Entry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Splits a log whose lines are in no particular order into sequences that {@link CausalMerge} can merge: as a rule, one a node. */
@NullMarked
final class Lanes {
    /** The most events of a log that is sorted in memory. */
    static final int MOST_EVENTS = 5_000_000;
    private static final int MOST_LANES = 1_000;

    private Lanes() {}

    /** Reads a log to its end, and returns at least one sequence. */
    static List<TraceSource> of(TraceSource log) {
        Map<String, List<Entry>> byNode = new LinkedHashMap<>();
        IdentityHashMap<Entry, Long> ranks = new IdentityHashMap<>();
        Entry previous = null;
        for (TraceEvent event = log.next(); event != null; event = log.next()) {
            Entry entry = new Entry(event, log.line());
            EventDetails.Time time = event.details().time();
            Long rank = event.clock() != null ? event.clock().get(event.node()) : isFurtherStep(entry, previous) ? ranks.get(previous)
                    : time != null ? Long.valueOf(time.start()) : null;
            if (rank == null) {
                throw new TraceFormatException(log.name(), log.line(), 0, "an event without a time or its own entry of a vector clock",
                        "one of them in every event", "Name them in the mapping (\"clock\", \"time\"), or do not merge or order the log");
            } else if (ranks.size() == MOST_EVENTS) {
                throw new TraceFormatException(log.name(), log.line(), 0, "more than " + MOST_EVENTS + " events to sort",
                        "no more than that", "Write one log for each node, and merge them (--merge)");
            }
            ranks.put(entry, rank);
            byNode.computeIfAbsent(event.node(), node -> new ArrayList<>()).add(entry);
            previous = entry;
        }
        List<TraceSource> lanes = new ArrayList<>();
        for (List<Entry> entries : byNode.values()) {
            entries.sort(Comparator.comparing(entry -> ranks.getOrDefault(entry, 0L)));
            sequences(entries, log).forEach(lane -> lanes.add(new ListedTrace(log, lane, lanes.isEmpty())));
        }
        return lanes.isEmpty() ? List.of(new ListedTrace(log, List.of(), true)) : lanes;
    }

    private static boolean isFurtherStep(Entry entry, @Nullable Entry previous) {
        return previous != null && previous.line() == entry.line() && entry.event().clock() == null
                && previous.event().node().equals(entry.event().node())
                && Objects.equals(previous.event().details().time(), entry.event().details().time());
    }

    /** Puts events of one node that overlap in time, or of unknown nodes that are within the skew, into different sequences. */
    private static List<List<Entry>> sequences(List<Entry> sorted, TraceSource log) {
        if (sorted.get(0).event().clock() != null) {
            return List.of(sorted);
        }
        List<List<Entry>> lanes = new ArrayList<>();
        List<Entry> lane = null;
        Entry previous = null;
        for (Entry entry : sorted) {
            if (lane == null || !isFurtherStep(entry, previous)) {
                lane = lanes.stream().filter(each -> follows(entry.event(), each.get(each.size() - 1).event(), log.header()))
                        .findFirst().orElseGet(ArrayList::new);
            }
            if (lane.isEmpty() && lanes.add(lane) && lanes.size() > MOST_LANES) {
                throw new TraceFormatException(log.name(), entry.line(), 0, "more than " + MOST_LANES + " events at the same time",
                        "no more than that", "Name the node of each event (\"node\"), or lower the skew");
            }
            lane.add(entry);
            previous = entry;
        }
        return lanes;
    }

    private static boolean follows(TraceEvent event, TraceEvent last, TraceHeader header) {
        EventDetails.Time earlier = last.details().time();
        EventDetails.Time later = event.details().time();
        return earlier == null || later == null
                || (event.hasNode() ? earlier.end() <= later.start() : earlier.isBefore(later, header.options().skew()));
    }

    /** Returns a log in one of the orders that its clocks and times allow. */
    static TraceSource sorted(TraceSource log) {
        CausalMerge merge = new CausalMerge(of(log));
        List<Entry> entries = new ArrayList<>();
        long[] cut = new long[merge.size()];
        for (List<Integer> enabled = merge.enabled(cut); !enabled.isEmpty(); enabled = merge.enabled(cut)) {
            int lane = enabled.get(0);
            entries.add(new Entry(merge.event(lane, cut[lane]), merge.line(lane, cut[lane])));
            cut[lane]++;
        }
        if (merge.left(cut) > 0) {
            throw new TraceFormatException(log.name(), 1, 0, "events whose clocks count events that the log does not have", "a whole log",
                    "Replay it instead: that validates the other events");
        }
        return new ListedTrace(log, entries, true);
    }
}
