package dev.synod.trace.reader;

import dev.synod.trace.EventDetails;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.ListedTrace.Entry;
import dev.synod.trace.reader.merging.TimeSpan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Splits a log whose lines are in no particular order into sequences that {@link CausalMerge} can merge: as a rule, one a node. */
@NullMarked
final class Lanes {
    /** The most events of a log that is sorted in memory. */
    static final int MOST_EVENTS = 5_000_000;
    static final String TIME_GOES_BACK = "If the node's clock was set back or has passed midnight, raise the skew or log better times. If "
            + "the lines are not in the order in which it wrote them, say \"order\":\"time\", and \"shuffled\":true under \"time\"";
    private static final int MOST_LANES = 1_000;
    /** A file is evidently shuffled if its times go back repeatedly, and at least at one in so many lines. */
    private static final int SHUFFLED = 4;

    private Lanes() {}

    /**
     * Reads a log to its end, and returns at least one sequence.
     *
     * @param maySort is asked, if the file looks shuffled without its mapping saying so, whether to sort the lines of each node
     */
    static List<TraceSource> of(TraceSource log, BooleanSupplier maySort) {
        Map<String, List<Entry>> byNode = new LinkedHashMap<>();
        IdentityHashMap<Entry, Long> ranks = new IdentityHashMap<>();
        Entry previous = null;
        boolean intervals = hasIntervals(log.header()) || mayOverlap(log.header());
        for (TraceEvent event = log.next(); event != null; event = log.next()) {
            event = intervals ? event.withClock(null) : event;
            Entry entry = new Entry(event, log.line(), ListedTrace.beginsRecord(log));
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
        MappedLog mapped = ForwardingTrace.origin(log) instanceof MappedLog reader ? reader : null;
        TimeSpan.requireOnePeriod(Stream.ofNullable(mapped).map(MappedLog::span).toList());
        List<String> notes = new ArrayList<>();
        boolean shuffled = mapped != null && mapped.isShuffled() || isEvidentlyShuffled(byNode.values(), log, notes, maySort);
        List<TraceSource> lanes = new ArrayList<>();
        for (List<Entry> entries : byNode.values()) {
            if (!shuffled && hasOwnOrder(entries)) {
                lanes.add(inOwnOrder(log, entries, lanes.isEmpty(), notes));
            } else {
                entries.sort(Comparator.comparing(entry -> ranks.getOrDefault(entry, 0L)));
                sequences(entries, log).forEach(lane -> lanes.add(new ListedTrace(log, lane, lanes.isEmpty(), notes)));
            }
        }
        return lanes.isEmpty() ? List.of(new ListedTrace(log, List.of(), true)) : lanes;
    }

    /** Returns whether only the times order the events of a trace. Its clocks count the lines as they were written. */
    static boolean hasIntervals(TraceHeader header) {
        return Value.of(true).equals(header.source().get("intervals"));
    }

    /** Returns whether the lines of a trace are in a likely order, and the steps whose times overlap may have had another. */
    static boolean mayOverlap(TraceHeader header) {
        return Value.of(true).equals(header.source().get("mayOverlap"));
    }

    /** Returns whether these are the lines of one node with a timestamp each. Their order is better evidence than its clock. */
    private static boolean hasOwnOrder(List<Entry> entries) {
        return entries.stream().map(Entry::event).allMatch(event -> event.hasNode() && event.clock() == null
                && event.details().time() != null && event.details().time().start() == event.details().time().end());
    }

    /**
     * Returns the lines of one node in their order. Where its time goes back by more than the skew, either timestamp may be the wrong
     * one, so each line gets the interval from the earliest time at or after it to the latest at or before it.
     */
    private static ListedTrace inOwnOrder(TraceSource log, List<Entry> entries, boolean countsSkipped, List<String> notes) {
        long[] latest = new long[entries.size()];
        Entry back = null;
        for (int i = 0; i < latest.length; i++) {
            EventDetails.Time time = time(entries.get(i));
            latest[i] = i == 0 ? time.start() : Math.max(latest[i - 1], time.start());
            if (back == null && time.isBefore(new EventDetails.Time(latest[i], latest[i]), log.header().options().skew())) {
                back = entries.get(i);
            }
        }
        if (back == null) {
            return new ListedTrace(log, entries, countsSkipped, notes);
        }
        List<Entry> widened = new ArrayList<>(entries);
        long earliest = Long.MAX_VALUE;
        for (int i = latest.length - 1; i >= 0; i--) {
            TraceEvent event = entries.get(i).event();
            earliest = Math.min(earliest, time(entries.get(i)).start());
            widened.set(i, new Entry(event.withDetails(event.details().withTime(new EventDetails.Time(earliest, latest[i]))),
                    entries.get(i).line(), entries.get(i).beginsRecord()));
        }
        String doubt = "the time of " + back.event().node() + " goes back by more than the skew in line " + back.line() + " of "
                + log.name() + ", and its lines were kept in their order. If they are not in the order in which it wrote them, say "
                + "\"shuffled\":true under \"time\"";
        notes.add(doubt);
        return new ListedTrace(log, widened, countsSkipped, notes).doubting(doubt);
    }

    /** Returns whether times go back too often for a clock that was set back. */
    private static boolean isEvidentlyShuffled(Collection<List<Entry>> nodes, TraceSource log, List<String> notes,
            BooleanSupplier maySort) {
        List<Entry> back = new ArrayList<>();
        long pairs = 0;
        for (List<Entry> entries : nodes.stream().filter(Lanes::hasOwnOrder).toList()) {
            for (int i = 1; i < entries.size(); i++) {
                Entry earlier = entries.get(i - 1);
                pairs += isFurtherStep(entries.get(i), earlier) ? 0 : 1;
                if (time(entries.get(i)).isBefore(time(earlier), log.header().options().skew())) {
                    back.add(entries.get(i));
                }
            }
        }
        if (back.size() <= 1 || (long) SHUFFLED * back.size() < pairs || !maySort.getAsBoolean()) {
            return false;
        }
        notes.add("the time of a node goes back in " + back.size() + " lines of " + log.name() + ", first in line " + back.get(0).line()
                + ", so the lines of each node were sorted too. If that is right, say \"shuffled\":true under \"time\"");
        return true;
    }

    private static EventDetails.Time time(Entry entry) {
        return Objects.requireNonNull(entry.event().details().time());
    }

    private static boolean isFurtherStep(Entry entry, @Nullable Entry previous) {
        return previous != null && !entry.beginsRecord() && previous.line() == entry.line() && entry.event().clock() == null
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
        return Collections.unmodifiableList(lanes);
    }

    private static boolean follows(TraceEvent event, TraceEvent last, TraceHeader header) {
        EventDetails.Time earlier = last.details().time();
        EventDetails.Time later = event.details().time();
        return earlier == null || later == null
                || (event.hasNode() ? earlier.end() <= later.start() : earlier.isBefore(later, header.options().skew()));
    }

    /** Returns a log in one of the orders that its clocks and times allow. */
    static TraceSource sorted(TraceSource log) {
        CausalMerge merge = new CausalMerge(of(log, () -> true));
        List<Entry> entries = new ArrayList<>();
        long[] cut = new long[merge.size()];
        for (List<Integer> enabled = merge.enabled(cut); !enabled.isEmpty(); enabled = merge.enabled(cut)) {
            int lane = enabled.get(0);
            entries.add(new Entry(merge.event(lane, cut[lane]), merge.line(lane, cut[lane]), false));
            cut[lane]++;
        }
        if (merge.left(cut) > 0) {
            throw new TraceFormatException(log.name(), 1, 0, "events whose clocks count events that the log does not have", "a whole log",
                    "Replay it instead: that validates the other events");
        }
        return new ListedTrace(log, entries, true, merge.notes().stream().filter(note -> !log.notes().contains(note)).toList());
    }
}
