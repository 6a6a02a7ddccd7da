package dev.synod.prove.instance;

import dev.synod.engine.State;
import dev.synod.prove.logic.Deadline;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Collects reachable states by random walks. Each walk weights the kinds of steps anew, so that no action dominates all of them. */
@NullMarked
public final class Walks {
    /** The seed of all random choices about finite instances. */
    public static final long SEED = Long.getLong("synod.seed", 1);

    private static final int LONGEST = 40;
    private static final int FRUITLESS_WALKS = 30;

    private Walks() {
    }

    /** Adds up to about so many reachable states to a set. It keeps those found so far if the {@link Deadline} ends the search. */
    public static void collect(FiniteInstance instance, int count, Random random, Set<Sample> found) {
        List<State> initial = instance.initialStates();
        int enough = found.size() + count;
        for (int fruitless = 0; !initial.isEmpty() && fruitless < FRUITLESS_WALKS && found.size() < enough;) {
            int before = found.size();
            Map<BitSet, Double> weights = new HashMap<>();
            Sample at = new Sample(instance, initial.get(random.nextInt(initial.size())));
            for (int steps = 1 + random.nextInt(LONGEST); at != null && steps >= 0; steps--) {
                Deadline.checkNow();
                found.add(at);
                at = step(at, weights, random);
            }
            fruitless = found.size() == before ? fruitless + 1 : 0;
        }
    }

    /** Adds up to about so many descendants of some states to a set, in random order. That completes a small state space. */
    public static void expand(List<Sample> from, int count, Random random, Set<Sample> found) {
        List<Sample> open = new ArrayList<>(from);
        int enough = found.size() + count;
        while (!open.isEmpty() && found.size() < enough) {
            Deadline.checkNow();
            Collections.swap(open, random.nextInt(open.size()), open.size() - 1);
            open.remove(open.size() - 1).successors().stream().filter(found::add).forEach(open::add);
        }
    }

    /** Chooses a set of changed variables by its weight, and then one of the steps that change just these. */
    private static @Nullable Sample step(Sample from, Map<BitSet, Double> weights, Random random) {
        Map<BitSet, List<Sample>> kinds = new LinkedHashMap<>();
        for (Sample next : from.successors()) {
            kinds.computeIfAbsent(from.changes(next), key -> new ArrayList<>()).add(next);
        }
        double total = 0;
        Sample chosen = null;
        for (Map.Entry<BitSet, List<Sample>> kind : kinds.entrySet()) {
            double weight = weights.computeIfAbsent(kind.getKey(), key -> Math.pow(0.1 + random.nextDouble(), 2));
            total += weight;
            if (random.nextDouble() * total <= weight) {
                chosen = kind.getValue().get(random.nextInt(kind.getValue().size()));
            }
        }
        return chosen;
    }
}
