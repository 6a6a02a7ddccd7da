package dev.synod.engine.vacuity;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.search.ModelSearch;
import dev.synod.engine.search.SearchOptions;
import dev.synod.engine.search.SearchResult;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.analysis.VacuityAnalysis;
import dev.synod.spec.resolved.Position;
import dev.synod.tlc.Configuration;
import dev.synod.tlc.Configuration.Keyword;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Searches the states of a model with a liveness property for steps of fair actions that its relation lacks. */
@NullMarked
final class FairStepSearch {
    private final Model model;
    private final List<FairAction> actions = new ArrayList<>();
    private final Map<Position, Exercise.Gap> found = new ConcurrentHashMap<>();
    /** The fair actions of which the relation has some step. */
    private final Set<Position> taken = ConcurrentHashMap.newKeySet();
    private boolean explored;
    private boolean complete;

    FairStepSearch(Model model, Configuration configuration) {
        this.model = model;
        for (Item next : model.behaviour().next()) {
            for (Keyword keyword : List.of(Keyword.SPECIFICATION, Keyword.PROPERTY)) {
                configuration.names(keyword).forEach(name -> actions.addAll(FairAction.in(
                        Model.formula(model.engine(), name), keyword == Keyword.SPECIFICATION, next.expr())));
            }
        }
    }

    /** Returns whether a longer search may find more. */
    boolean isPending() {
        return !complete && !model.liveness().isEmpty() && !actions.isEmpty();
    }

    /** Explores once. It has its own time, so that it takes none from the search for witnesses. */
    void explore(Duration time) {
        if (isPending() && !explored) {
            explored = true;
            Witnesses states = new Witnesses(model, Probe.root(), List.of());
            states.observe(this::test);
            Exploration exploration = new Exploration(model, states);
            exploration.allow(time);
            try {
                complete = exploration.all();
            } catch (EvalException | LimitException e) {
                // The search stays pending. The search for witnesses reports what the engine cannot evaluate.
            } finally {
                states.unlimited();
            }
        }
    }

    /** Tests all states of the check. */
    void search(boolean reductions, VacuityAnalysis.Resources resources) throws InterruptedException {
        Model unchecked = new Model(model.engine(), model.behaviour(), model.actions(), List.of(), List.of(), List.of(),
                model.constraints(), model.actionConstraints(), model.view(),
                reductions ? model.symmetry() : List.of(), false);
        ThreadLocal<ModelEvaluator> evaluators = ThreadLocal.withInitial(() -> new ModelEvaluator(model));
        SearchResult result = ModelSearch.run(unchecked, new SearchOptions(resources.workers(), resources.time(),
                resources.memoryBytes(), resources.folder(), resources.diskReserve(), false, false, state -> {
                    List<State> successors = new ArrayList<>();
                    evaluators.get().successors(state, to -> !successors.add(to));
                    test(evaluators.get().evaluator(), state, successors);
                }, counts -> { }));
        complete = result.verdict() == SearchResult.Verdict.SAFE;
    }

    private void test(Evaluator evaluator, State from, List<State> successors) {
        Set<State> allowed = new HashSet<>(successors);
        for (FairAction fair : actions) {
            Position place = fair.action().position();
            Predicate<State> isTaken = to -> {
                if (allowed.contains(to)) {
                    taken.add(place);
                }
                return allowed.contains(to);
            };
            FairAction.missing(new Item(fair.steps(), model.engine().top()), evaluator, from, isTaken)
                    .ifPresent(step -> found.computeIfAbsent(place, key -> fair.refuted(model.engine(), step, "")));
        }
    }

    /** Returns the findings. One is certain only if the relation has no step of the action in any state. */
    List<Exercise.Gap> gaps() {
        return actions.stream().map(fair -> fair.action().position())
                .flatMap(place -> Stream.ofNullable(found.get(place))
                        .map(gap -> gap.with(gap.finding(), complete && !taken.contains(place)))).toList();
    }

    /** Returns the definitions that may have findings which this search does not show. */
    List<String> unexamined() {
        return complete ? List.of() : actions.stream().map(fair -> fair.owner(model.engine().spec())).toList();
    }
}
