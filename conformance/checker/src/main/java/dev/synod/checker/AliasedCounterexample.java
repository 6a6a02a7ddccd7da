package dev.synod.checker;

import dev.synod.engine.State;
import dev.synod.engine.model.Evaluation;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.model.ModelLoader;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.tlc.Configuration;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.check.CheckedModel;
import dev.synod.tlc.check.Outcome;
import dev.synod.tlc.check.ResultKind;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.TlaValue;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Recovers the variables of a counterexample that was printed through an ALIAS. */
@NullMarked
public final class AliasedCounterexample {
    private final Model model;
    private final ModelEvaluator steps;
    private final CheckResult result;
    private final Outcome outcome;

    private AliasedCounterexample(Model model, CheckedModel report) {
        this.model = model;
        steps = new ModelEvaluator(model);
        result = report.result().orElseThrow();
        outcome = report.outcome().orElseThrow();
    }

    /** Returns a behaviour that is printed like the counterexample and fails like it; no states if none is found in a few seconds. */
    public static List<Map<String, TlaValue>> states(CheckedModel report, List<Path> library) {
        try {
            Configuration configuration = Configuration.parse(report.model().config().place(), report.model().config().text());
            Model model = ModelLoader.load(report.model().module(), configuration, library);
            return Support.impureOperator(model, configuration).isPresent() ? List.of()
                    : new AliasedCounterexample(model, report).find(configuration.name(Configuration.Keyword.ALIAS));
        } catch (RuntimeException | StackOverflowError e) {
            if (Evaluation.isEvaluationError(e) || e instanceof ResolutionException || e instanceof UnusableInputException) {
                return List.of();
            }
            throw e;
        }
    }

    private List<Map<String, TlaValue>> find(@Nullable String alias) {
        PrintedStates printed = new PrintedStates(model, result);
        // Liveness is not evaluated here, so only the checker's own behaviour is known to violate it.
        Optional<List<State>> found = result instanceof CheckResult.LivenessViolation violation
                ? printed.only(alias, states -> closes(states, violation.lasso().loopStart().orElse(states.size()) - 1))
                : printed.find(alias, states -> Optional.of(states).filter(this::fails));
        return found.orElse(List.of()).stream().map(this::variables).toList();
    }

    private boolean closes(List<State> states, int loop) {
        State last = states.get(states.size() - 1);
        return last.equals(states.get(loop)) || steps.successors(last, states.get(loop)::equals);
    }

    private boolean fails(List<State> states) {
        return outcome.kind() == ResultKind.DEADLOCK_FAILURE ? !steps.successors(states.get(states.size() - 1), next -> true)
                : new Cause(model).of(result, outcome.properties(), states).isPresent();
    }

    private Map<String, TlaValue> variables(State state) {
        Map<String, TlaValue> values = new LinkedHashMap<>();
        model.engine().variables().forEach(variable -> values.put(variable.name(), Results.printed(state.get(variable))));
        return values;
    }
}
