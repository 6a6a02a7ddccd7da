package dev.synod.replay.history;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The configurations of a {@link FrontierSearch} at one event. One is dropped if another can do all that it can. */
@NullMarked
final class Configurations<S> {
    /** A call that has taken effect at an event, linked to those before it. The first has the call -1 and an initial state. */
    static final class Step<S> {
        final @Nullable Step<S> previous;
        final int call;
        final int event;
        final S state;

        Step(@Nullable Step<S> previous, int call, int event, S state) {
            this.previous = previous;
            this.call = call;
            this.event = event;
            this.state = state;
        }
    }

    /** The end of a linearization. Its sets have the slots of open calls, and never change. */
    static final class Configuration<S> {
        final Step<S> last;
        /** The calls, other than reads, that have taken effect, and so cannot do that again. */
        final BitSet taken;
        /** The calls that may return: those, the reads that have taken effect, and the calls that an overwrite has covered. */
        final BitSet satisfied;
        final Usage usage;
        boolean replaced;

        Configuration(Step<S> last, BitSet taken, BitSet satisfied, Usage usage) {
            this.last = last;
            this.taken = taken;
            this.satisfied = satisfied;
            this.usage = usage;
        }

        private boolean dominates(Configuration<S> other) {
            return isSubset(other.satisfied, satisfied) && isSubset(taken, other.taken) && usage.isWithin(other.usage);
        }
    }

    /** Chooses the configurations of a search that only guesses. */
    interface Guide<S> {
        /** Receives the frontier before an event. */
        void at(int event, List<Configuration<S>> frontier);

        /** Returns how many configurations are kept for each set of open calls that have taken effect. */
        int width();

        int longestDetour();

        /** Returns a number that is lower for the more promising ones. */
        int cost(S state, Usage usage);
    }

    /** What configurations must have in common to be compared. */
    private record Key(Object state, BitSet taken) {}

    private final List<Configuration<S>> all = new ArrayList<>();
    private final Map<Key, List<Configuration<S>>> comparable = new HashMap<>();
    private final BitSet coverable;
    private final Effort effort;
    private final @Nullable Guide<S> beam;
    private final Map<BitSet, List<Configuration<S>>> rivals = new HashMap<>();

    /** Takes the slots of the calls that can be satisfied without being taken, other than reads. */
    Configurations(BitSet coverable, Effort effort, @Nullable Guide<S> beam) {
        this.beam = beam;
        this.coverable = coverable;
        this.effort = effort;
    }

    /** Returns all that were added, in that order, with those that were replaced since. It grows with further ones. */
    List<Configuration<S>> all() {
        return all;
    }

    void add(Configuration<S> fresh) {
        BitSet taken = fresh.taken;
        if (taken.intersects(coverable)) {
            taken = (BitSet) taken.clone();
            taken.andNot(coverable);
        }
        List<Configuration<S>> others = comparable.computeIfAbsent(new Key(fresh.last.state, taken), key -> new ArrayList<>(2));
        effort.spend(others.size() / 8);
        Configuration<S> worst = null;
        int alternatives = 0;
        for (Configuration<S> other : others) {
            if (other.dominates(fresh)) {
                return;
            } else if (other.satisfied.equals(fresh.satisfied) && other.taken.equals(fresh.taken) && !fresh.dominates(other)) {
                alternatives++;
                worst = worst == null || other.usage.cost >= worst.usage.cost ? other : worst;
            }
        }
        Configuration<S> kept = fresh;
        if (worst != null && effort.merges()) {
            kept = new Configuration<>(fresh.last, fresh.taken, fresh.satisfied, fresh.usage.common(worst.usage));
        } else if (worst != null && alternatives >= effort.alternatives) {
            effort.dropped = true;
            if (worst.usage.cost <= fresh.usage.cost) {
                return;
            }
            worst.replaced = true;
        }
        for (Configuration<S> other : others) {
            other.replaced = other.replaced || kept.dominates(other);
        }
        others.removeIf(other -> other.replaced);
        others.add(kept);
        all.add(kept);
        effort.hold(all.size());
        if (beam != null) {
            narrow(kept, beam);
        }
    }

    private void narrow(Configuration<S> fresh, Guide<S> guide) {
        List<Configuration<S>> alike = rivals.computeIfAbsent(fresh.satisfied, none -> new ArrayList<>());
        alike.removeIf(other -> other.replaced);
        alike.add(0, fresh);
        if (alike.size() > guide.width()) {
            Collections.max(alike, Comparator.comparingInt(other -> guide.cost(other.last.state, other.usage))).replaced = true;
        }
    }

    private static boolean isSubset(BitSet some, BitSet all) {
        for (int bit = some.nextSetBit(0); bit >= 0; bit = some.nextSetBit(bit + 1)) {
            if (!all.get(bit)) {
                return false;
            }
        }
        return true;
    }
}
