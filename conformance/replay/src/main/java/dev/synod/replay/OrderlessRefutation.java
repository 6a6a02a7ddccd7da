package dev.synod.replay;

import dev.synod.replay.estimate.ImpossibleEvents;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.CausalMerge;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Asks {@link ImpossibleEvents} about the lines at which the search for an order is stuck. One that is impossible refutes the logs: the
 * clocks allow it at some cut and so at every later one, and therefore each order has it.
 */
@NullMarked
final class OrderlessRefutation {
    /** Correct logs mostly get past a line in fewer steps. Small logs are searched to the end, which finds their furthest failure. */
    private static final int PATIENCE = 200;
    /** The analysis reads all earlier events, so it waits for a number of steps that grows with them. */
    private static final int EVENTS_A_STEP = 8;
    /** Each analysis in vain lengthens the wait, up to so many times. Correct logs then spend about as long on it as on the search. */
    private static final int LONGEST_WAIT = 16;
    /** The analysis keeps the events in memory, where the search does not. */
    private static final long MOST_EVENTS = Runtime.getRuntime().maxMemory() / 4_096;

    private final Supplier<CausalMerge> logs;
    private final Supplier<@Nullable ImpossibleEvents> analysis;
    /** The log and the position of each line that was asked about. */
    private final Set<List<Long>> examined = new HashSet<>();
    private long furthest;
    /** The steps since the search last got further, or was last analysed. */
    private long stepsInVain;

    /**
     * @param logs     opens the logs again
     * @param analysis prepares the analysis; returns null where none is possible
     */
    OrderlessRefutation(Supplier<CausalMerge> logs, Supplier<@Nullable ImpossibleEvents> analysis) {
        this.logs = logs;
        this.analysis = analysis;
    }

    /** Counts steps of the search for other orders, and returns a line that no order explains; null if none is known. */
    StuckOrder.@Nullable Stop after(int steps, StuckOrder stuck) {
        stepsInVain = stuck.furthest() > furthest ? 0 : stepsInVain + steps;
        furthest = stuck.furthest();
        if (stepsInVain < PATIENCE + Math.min(examined.size() + 1, LONGEST_WAIT) * furthest / EVENTS_A_STEP || furthest > MOST_EVENTS) {
            return null;
        }
        stepsInVain = 0;
        for (StuckOrder.Stop stop : stuck.rejected()) {
            if (examined.add(List.of((long) stop.log(), stop.position()))) {
                return isImpossible(stop.log(), stop.position()) ? stop : null;
            }
        }
        return null;
    }

    /** Returns whether no order explains the event at a position of a log. False says nothing. */
    boolean isImpossible(int log, long position) {
        ImpossibleEvents events = analysis.get();
        if (events == null) {
            return false;
        }
        try (CausalMerge merge = logs.get()) {
            // The largest cut without the event has all that may come before it.
            long[] cut = new long[merge.size()];
            List<List<TraceEvent>> before = IntStream.range(0, cut.length).<List<TraceEvent>>mapToObj(i -> new ArrayList<>()).toList();
            for (boolean grew = true; grew; ) {
                grew = false;
                for (int other : merge.enabled(cut)) {
                    if (other != log || cut[log] < position) {
                        before.get(other).add(merge.event(other, cut[other]++));
                        grew = true;
                    }
                }
                if (LongStream.of(cut).sum() > MOST_EVENTS) {
                    return false;
                }
            }
            // The lost events of a killed process may do anything.
            boolean mayLackEvents = IntStream.range(0, cut.length).anyMatch(other -> merge.breaksOffAt(other, cut[other]));
            return cut[log] == position && !mayLackEvents && events.isImpossible(before, log, merge.event(log, position));
        } catch (TraceFormatException e) {
            // The search reports it, if it comes that far.
            return false;
        }
    }
}
