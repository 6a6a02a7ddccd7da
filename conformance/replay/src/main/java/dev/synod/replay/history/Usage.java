package dev.synod.replay.history;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** How many pending calls of each kind have taken effect. Kinds are numbered by {@link PendingCalls}. */
@NullMarked
final class Usage {
    static final Usage NONE = new Usage(new int[0], 0, 0);

    /** What the calls have added to a counter, as far as it was noted. It survives {@link #common}, where their kinds may not. */
    final long sum;
    /** Ranks alternatives where only some are kept. It has no part in a refutation. */
    final int cost;
    private final int[] counts;

    private Usage(int[] counts, long sum, int cost) {
        this.counts = counts;
        this.sum = sum;
        this.cost = cost;
    }

    int of(int kind) {
        return kind < counts.length ? counts[kind] : 0;
    }

    Usage plus(int kind, int price) {
        int[] more = Arrays.copyOf(counts, Math.max(counts.length, kind + 1));
        more[kind]++;
        return new Usage(more, sum, cost + price);
    }

    Usage adding(long amount) {
        return new Usage(counts, sum + amount, cost);
    }

    /** Returns whether this leaves every call that another usage leaves. */
    boolean isWithin(Usage other) {
        for (int kind = counts.length - 1; kind >= 0 && this != other; kind--) {
            if (counts[kind] > other.of(kind)) {
                return false;
            }
        }
        return sum <= other.sum;
    }

    /** Returns the greatest usage that is within both. */
    Usage common(Usage other) {
        int[] both = new int[counts.length];
        Arrays.setAll(both, kind -> Math.min(counts[kind], other.of(kind)));
        return new Usage(both, Math.min(sum, other.sum), Math.min(cost, other.cost));
    }
}
