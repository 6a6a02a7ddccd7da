package dev.synod.prove.inference;

import dev.synod.prove.instance.FiniteInstance;
import dev.synod.prove.instance.Sample;
import dev.synod.prove.logic.Deadline;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Looks for counterexamples to induction with the engine, on walks that mix random changes with steps of the specification. */
@NullMarked
final class FailureSearch {
    private static final int STATES = 2500;
    private static final int STATES_AFTER_FAILURE = 60;
    private static final int ATTEMPTS_PER_STATE = 12;
    private static final int LONGEST_WALK = 30;
    private static final int FORWARD_WALKS = 20;

    private final ProofGraph graph;
    private final ReachableStates reachable;
    private final Mutation mutation;
    private final Random random;

    FailureSearch(ProofGraph graph, ReachableStates reachable, Mutation mutation, Random random) {
        this.graph = graph;
        this.reachable = reachable;
        this.mutation = mutation;
        this.random = random;
    }

    /** Records at most one counterexample for each goal. */
    void run() {
        // A counterexample for a lemma is often close to those that the lemma was chosen to exclude.
        List<Sample> old = graph.goals().flatMap(goal -> graph.failures(goal).stream()).map(failure -> failure.before)
                .filter(state -> !reachable.of(state.instance()).isEmpty()).toList();
        Set<Lemma> done = new HashSet<>(graph.abandoned);
        Set<Sample> seen = new HashSet<>();
        int enough = STATES;
        for (int attempts = 0; seen.size() < enough && attempts < enough * ATTEMPTS_PER_STATE;) {
            Deadline.checkNow();
            Sample at = old.isEmpty() || random.nextBoolean() ? any(reachable.of(instance())) : any(old);
            List<Sample> successors = List.of();
            for (int steps = 1 + random.nextInt(LONGEST_WALK); steps > 0; steps--, attempts++) {
                boolean forward = !successors.isEmpty() && random.nextInt(4) == 0;
                Sample next = forward ? any(successors) : mutation.changed(at, reachable.of(at.instance()));
                if (seen.contains(next) || graph.holds(next)) {
                    at = next;
                    successors = seen.add(next) ? test(next, done) : List.of();
                }
            }
            if (done.size() > graph.abandoned.size()) {
                enough = Math.min(enough, seen.size() + STATES_AFTER_FAILURE);
            }
        }
    }

    private FiniteInstance instance() {
        List<FiniteInstance> small = reachable.small();
        return small.get(random.nextInt(1 + random.nextInt(1 + random.nextInt(small.size()))));
    }

    /** Records the counterexamples that begin in a state, and returns its successors. */
    private List<Sample> test(Sample before, Set<Lemma> done) {
        for (Lemma property : graph.properties) {
            if (!done.contains(property) && !graph.conjuncts.contains(property) && !property.holds(before)) {
                done.add(property);
                graph.record(new Failure(property, before, before));
            }
        }
        List<Sample> successors = before.successors();
        List<Lemma> goals = graph.conjuncts.stream().filter(goal -> !done.contains(goal)).toList();
        for (Sample after : successors) {
            long changed = Slices.changed(before, after);
            for (Lemma goal : goals) {
                if ((goal.reads() & changed) != 0 && !goal.holds(after) && done.add(goal)) {
                    graph.record(new Failure(goal, before, after));
                }
            }
        }
        return successors;
    }

    /** Returns a state and some of the states that can be reached from it. */
    Set<Sample> future(Sample start) {
        Set<Sample> found = new LinkedHashSet<>(List.of(start));
        Exploration exploration = new Exploration(random);
        for (int walk = 0; walk < FORWARD_WALKS; walk++) {
            Deadline.checkNow();
            Map<Long, Double> weights = new HashMap<>();
            Sample at = start;
            for (int step = 0; step <= walk; step++) {
                List<Sample> next = at.successors();
                at = next.isEmpty() ? at : exploration.step(at, next, weights);
                found.add(at);
            }
        }
        return found;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
