package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.model.Plan;
import dev.synod.engine.search.SearchResult.Verdict;
import dev.synod.engine.tree.PackedState;
import dev.synod.engine.tree.Successors;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Walks through a {@link StateSpace} at random, for one thread. Each step is one of a random enabled disjunct. All successors by that
 * disjunct are checked, also those outside of the constraints. Its methods throw a {@link Stop} where the simulation ends.
 */
@NullMarked
final class SimulationWorker implements Successors {
    private static final int MOST_INITIAL = 1_000_000;

    private final SearchState search;
    private final StateSpace space;
    private final int actionCount;
    private final FiniteStates finite = new FiniteStates();
    private final PackedState current = new PackedState();
    private final PackedState successor = new PackedState();
    private final List<State> behaviour = new ArrayList<>();
    /** The states with which the behaviour may go on. */
    private final List<State> choices = new ArrayList<>();
    private boolean hasSuccessor;

    SimulationWorker(SearchState search) {
        this.search = search;
        List<Plan> plans = search.model.behaviour().next().isEmpty() ? List.of() : search.model.actions().plans();
        space = new StateSpace(search.model, search.evaluator(), plans, search.options.budgets(), null);
        actionCount = plans.size();
    }

    /** Checks the assumptions and the initial states, and returns those within the constraints. */
    List<State> initialStates() {
        try {
            search.checkAssumptions(space.steps.evaluator());
            boolean tooMany = space.steps.initialStates(search.model.engine().unknown(), state -> {
                search.model.requireComplete(state);
                space.load(state, null, successor);
                accept(0);
                return choices.size() > MOST_INITIAL;
            });
            if (tooMany || choices.isEmpty()) {
                throw new EvalException("the engine simulates only models with 1 to " + MOST_INITIAL + " initial states");
            }
            return List.copyOf(choices);
        } catch (EvalException | LimitException e) {
            throw failed(e);
        }
    }

    /** Takes one behaviour of at most so many steps, as TLC does. The returned list is reused by the next walk. */
    List<State> walk(List<State> initial, int depth, Random random) {
        List<Integer> actions = new ArrayList<>(IntStream.range(0, actionCount).boxed().toList());
        behaviour.clear();
        search.generated.increment();
        try {
            for (List<State> next = initial; !next.isEmpty() && behaviour.size() < depth; next = choices) {
                search.throwIfSuspended();
                behaviour.add(next.get(random.nextInt(next.size())));
                choices.clear();
                expand(actions, random);
            }
            return behaviour;
        } catch (EvalException | LimitException e) {
            throw failed(e);
        }
    }

    /** Tries the disjuncts in a random order, until one has a successor within the constraints. */
    private void expand(List<Integer> actions, Random random) {
        space.load(behaviour.get(behaviour.size() - 1), null, current);
        space.level(behaviour.size());
        hasSuccessor = false;
        for (int i = 0; i < actions.size() && choices.isEmpty(); i++) {
            Collections.swap(actions, i, random.nextInt(i, actions.size()));
            space.successors(current, actions.get(i), this);
        }
        if (!hasSuccessor && search.model.deadlock()) {
            fail(Verdict.DEADLOCK, "deadlock");
        }
    }

    @Override
    public PackedState buffer() {
        return successor;
    }

    @Override
    public void accept(int action) {
        int depth = behaviour.size();
        PackedState from = depth == 0 ? null : current;
        State state = space.values(successor);
        hasSuccessor = true;
        search.generated.increment();
        // A failure of any check ends in this state.
        behaviour.add(state);
        if (!space.excludes(from, successor, depth)) {
            finite.require(state);
            choices.add(state);
        }
        space.level(depth + 1);
        fail(Verdict.INVARIANT, space.invariants.violatedIn(successor, from));
        if (from == null) {
            fail(Verdict.INITIAL, space.checks.ofInitial(state));
        }
        space.level(depth);
        if (from != null) {
            fail(Verdict.STEP, space.violatedOn(from, successor));
        }
        behaviour.remove(depth);
    }

    private void fail(Verdict verdict, @Nullable String reason) {
        if (reason != null) {
            throw new Stop(verdict, reason, List.copyOf(behaviour));
        }
    }

    private Stop failed(RuntimeException error) {
        return search.isLate() ? Stop.outOfTime() : Stop.of(error, List.copyOf(behaviour));
    }
}
