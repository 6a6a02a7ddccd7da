package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.model.Plan;
import dev.synod.engine.model.Transition;
import dev.synod.engine.search.SearchResult.Verdict;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Checks safety on random behaviours of a model. Each step is one of a random enabled disjunct, as in TLC's simulation. */
@NullMarked
public final class RandomSearch {
    private static final int MOST_INITIAL = 1_000_000;

    private final SearchState search;
    private final Model model;
    private final ModelEvaluator steps;
    private final SafetyChecks checks;
    private final Random random;
    private final List<State> behaviour = new ArrayList<>();

    private RandomSearch(SearchState search, long seed) {
        this.search = search;
        this.model = search.model;
        this.steps = new ModelEvaluator(model, search.evaluator());
        this.checks = new SafetyChecks(model, steps.evaluator());
        this.random = new Random(seed);
    }

    /** Takes some behaviours of at most so many states, in one thread. The verdict is {@code SAFE} if none of them violates anything. */
    public static SearchResult run(Model model, SearchOptions options, long behaviours, int depth, long seed) throws InterruptedException {
        return Supervisor.run(model, options, (search, pool) -> new RandomSearch(search, seed).run(behaviours, depth));
    }

    private SearchResult run(long behaviours, int depth) {
        Stop stop = new Stop(Verdict.SAFE, "", List.of());
        try {
            search.checkAssumptions(steps.evaluator());
            List<State> initial = initialStates();
            for (long count = 0; count < behaviours; count++) {
                behaviour.clear();
                for (State state = initial.get(random.nextInt(initial.size())); state != null;) {
                    search.throwIfSuspended();
                    add(state);
                    state = behaviour.size() < depth ? next(state) : null;
                }
            }
        } catch (Stop e) {
            stop = e;
        } catch (EvalException | LimitException e) {
            stop = search.isLate() ? Stop.outOfTime() : Stop.of(e, behaviour);
        }
        return new SearchResult(stop.verdict, stop.reason, List.copyOf(stop.last), -1, search.counts(), Map.of(), stop.failure,
                search.anomalies);
    }

    private List<State> initialStates() {
        List<State> initial = new ArrayList<>();
        boolean tooMany = steps.initialStates(model.engine().unknown(), state -> {
            model.requireComplete(state);
            add(state);
            fail(Verdict.INITIAL, checks.ofInitial(state));
            boolean inModel = steps.allHold(model.constraints(), state, model.engine().unknown());
            steps.evaluator().watch().level(0);
            behaviour.clear();
            return inModel && initial.add(state) && initial.size() > MOST_INITIAL;
        });
        if (tooMany || initial.isEmpty()) {
            throw new EvalException("the engine simulates only models with 1 to " + MOST_INITIAL + " initial states");
        }
        return initial;
    }

    private void add(State state) {
        behaviour.add(state);
        search.generated.increment();
        steps.evaluator().watch().level(behaviour.size());
        fail(Verdict.INVARIANT, checks.ofState(state));
        if (behaviour.size() > 1) {
            steps.evaluator().watch().level(behaviour.size() - 1);
            fail(Verdict.STEP, checks.ofStep(behaviour.get(behaviour.size() - 2), state));
            steps.evaluator().watch().level(behaviour.size());
        }
    }

    /** Returns a random successor within the constraints; null if there is none. */
    private @Nullable State next(State from) {
        List<Plan> plans = new ArrayList<>(model.actions().plans());
        Collections.shuffle(plans, random);
        boolean enabled = false;
        for (Plan plan : plans) {
            List<Transition> all = new ArrayList<>(steps.transitions(from, plan));
            Collections.shuffle(all, random);
            enabled |= !all.isEmpty();
            for (Transition step : all) {
                steps.evaluator().watch().level(behaviour.size() + 1);
                boolean inModel = steps.allHold(model.constraints(), step.to(), model.engine().unknown());
                steps.evaluator().watch().level(behaviour.size());
                if (inModel && steps.allHold(model.actionConstraints(), from, step.to())) {
                    return step.to();
                }
            }
        }
        fail(Verdict.DEADLOCK, !enabled && model.deadlock() ? "deadlock" : null);
        return null;
    }

    private void fail(Verdict verdict, @Nullable String reason) {
        if (reason != null) {
            throw new Stop(verdict, reason, behaviour);
        }
    }
}
