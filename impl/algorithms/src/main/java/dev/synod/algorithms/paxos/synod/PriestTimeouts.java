package dev.synod.algorithms.paxos.synod;

import dev.synod.runtime.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * One priest's time-outs: {@code trusted[p]} of {@code CrashesAndLoss.tla}. A time-out that is set again after it has
 * expired is twice as long, so that it is right in the end if delays are bounded.
 */
@NullMarked
final class PriestTimeouts {

    private static final int FIRST_PATIENCE = 4;
    private static final int MOST_PATIENCE = 1 << 10;

    private final List<NodeId> priests;
    private final NodeId self;
    /** For how many intervals in a row each priest has been waited for in vain, and for how many it may be. */
    private final Map<NodeId, Integer> silence = new HashMap<>();
    private final Map<NodeId, Integer> patience = new HashMap<>();

    PriestTimeouts(List<NodeId> priests, NodeId self) {
        this.priests = priests;
        this.self = self;
    }

    boolean trusts(NodeId q) {
        return silence.getOrDefault(q, 0) <= patience.getOrDefault(q, FIRST_PATIENCE);
    }

    /** Returns the priests that have not timed out, by seat. The priest itself is always among them. */
    List<NodeId> trusted() {
        return priests.stream().filter(this::trusts).toList();
    }

    /** Notes that q has been waited for in vain for another interval. */
    void missed(NodeId q) {
        if (!q.equals(self) && trusts(q)) {
            silence.merge(q, 1, Integer::sum);
        }
    }

    /** Sets the time-out for q again. */
    void reset(NodeId q) {
        if (!trusts(q)) {
            patience.put(q, Math.min(2 * patience.getOrDefault(q, FIRST_PATIENCE), MOST_PATIENCE));
        }
        silence.remove(q);
    }
}
