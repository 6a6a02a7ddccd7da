package dev.synod.replay;

import dev.synod.trace.EventDetails;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.reader.CausalMerge;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;

/** Decides whether merged logs have one order for all instances as soon as each instance has an order of its own. */
@NullMarked
final class InstanceOrders {
    private InstanceOrders() {
    }

    /**
     * Returns whether joining two orders instance by instance gives a combination of states that neither has. It does not if only one
     * instance differs, or if one order has all states of the other.
     *
     * @param pairs          each instance's states in the first order and in the second
     * @param keepsFirstOnly whether some later instances will know only the first order
     */
    static <S> boolean areMixed(List<List<S>> pairs, BiPredicate<S, S> includes, boolean keepsFirstOnly) {
        boolean anyGains = false;
        boolean anyHasMore = false;
        int differing = 0;
        for (List<S> pair : pairs) {
            boolean gains = !includes.test(pair.get(0), pair.get(1));
            boolean hasMore = !includes.test(pair.get(1), pair.get(0));
            anyGains |= gains;
            anyHasMore |= hasMore;
            differing += gains || hasMore ? 1 : 0;
        }
        return anyGains && (anyHasMore && differing > 1 || keepsFirstOnly);
    }

    /**
     * Returns true if each event has one instance, and times alone order all events, also those of one log. Then the orders combine, as
     * linearizability is local (Herlihy and Wing 1990). Reads the logs to their ends.
     */
    static boolean alwaysCombine(CausalMerge merge) {
        InstanceEvents instances = InstanceEvents.of(merge.header(), null);
        long[] cut = new long[merge.size()];
        for (int log = 0; instances != null && log < cut.length; log++) {
            EventDetails.Time before = null;
            for (TraceEvent event = merge.event(log, 0); event != null; event = merge.event(log, ++cut[log])) {
                EventDetails.Time time = event.details().time();
                if (time == null || event.clock() != null || before != null && !before.isBefore(time, merge.header().options().skew())
                        || instances.isShared(event) || instances.keysIn(event).size() > 1) {
                    return false;
                }
                before = time;
                merge.release(cut);
            }
        }
        return true;
    }
}
