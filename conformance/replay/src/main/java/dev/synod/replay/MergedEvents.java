package dev.synod.replay;

import dev.synod.replay.result.Cause;
import dev.synod.replay.search.EventOrder;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.reader.CausalMerge;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** All events of merged logs that can be ordered, in one of the orders that their clocks allow, for a depth-first search. */
@NullMarked
final class MergedEvents implements EventOrder {
    final List<TraceEvent> events = new ArrayList<>();
    final long[] lines;
    /** The cut after all of them. */
    final long[] end;
    private final CausalMerge merge;
    private final List<Integer> logs = new ArrayList<>();
    /** For each log, the indices of its events. */
    private final List<List<Integer>> indices = new ArrayList<>();
    /** For each log, the most events in a cut that the search has reached. */
    private final long[] reached;
    private List<Integer> furthest = List.of();
    private long stepsLeft;

    /** Thrown when a search has used up the limit on the steps of a merge. */
    static final class TooManySteps extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    MergedEvents(CausalMerge merge, long steps) {
        this.stepsLeft = steps;
        this.merge = merge;
        end = new long[merge.size()];
        reached = new long[merge.size()];
        IntStream.range(0, end.length).forEach(log -> indices.add(new ArrayList<>()));
        LongStream.Builder numbers = LongStream.builder();
        for (List<Integer> enabled = merge.enabled(end); !enabled.isEmpty(); enabled = merge.enabled(end)) {
            int log = enabled.get(0);
            indices.get(log).add(events.size());
            logs.add(log);
            events.add(merge.event(log, end[log]).withN(events.size() + 1));
            numbers.add(merge.line(log, end[log]++));
        }
        lines = numbers.build().toArray();
    }

    /** Returns the index of the event at a position of a log. */
    int index(int log, long position) {
        return indices.get(log).get((int) position);
    }

    /** Returns the indices of the events before a cut. */
    SortedSet<Integer> before(long[] cut) {
        SortedSet<Integer> before = new TreeSet<>();
        IntStream.range(0, cut.length).forEach(log -> before.addAll(indices.get(log).subList(0, (int) cut[log])));
        return before;
    }

    /** Returns the name of the log that has one of the events. */
    String logOf(TraceEvent event) {
        return merge.name(logs.get((int) event.n() - 1));
    }

    @Override
    public List<Next> next(int taken, List<Long> cut) {
        long[] counts = cut.isEmpty() ? new long[end.length] : cut.stream().mapToLong(Long::longValue).toArray();
        Arrays.setAll(reached, log -> Math.max(reached[log], counts[log]));
        List<Integer> enabled = merge.enabled(counts);
        if (enabled.size() > 1 && --stepsLeft < 0) {
            throw new TooManySteps();
        }
        return enabled.stream().map(log -> {
            long[] after = counts.clone();
            return new Next(indices.get(log).get((int) after[log]++), LongStream.of(after).boxed().toList());
        }).toList();
    }

    @Override
    public void furthest(List<Integer> order) {
        furthest = order;
    }

    /**
     * Reports what a failed search has explained, and which lines stopped its furthest order. The search keeps no
     * causes, so that order is validated again.
     *
     * @param origin the states before the first event; they are changed
     */
    void report(StuckOrder stuck, SpecSession origin) {
        long[] cut = new long[end.length];
        furthest.forEach(index -> cut[logs.get(index)]++);
        for (int log = 0; log < cut.length; log++) {
            stuck.explained(log, Math.max(reached[log], cut[log]), furthest.size());
        }
        boolean followed = follows(origin);
        for (int log : merge.enabled(cut)) {
            int index = index(log, cut[log]);
            TraceEvent event = events.get(index).withN(furthest.size() + 1);
            Cause.Origin at = new Cause.Origin(event, merge.name(log), lines[index]);
            stuck.stopped(log, cut, event, at, followed ? origin : null);
        }
    }

    /** Returns whether a session gets through the furthest order. It need not, if that has too many states. */
    private boolean follows(SpecSession session) {
        long number = 0;
        for (int index : furthest) {
            TraceEvent event = events.get(index).withN(++number);
            if (ReplaySession.reading(merge.name(logs.get(index)), session).advance(event, lines[index]) != null) {
                return false;
            }
        }
        return true;
    }
}
