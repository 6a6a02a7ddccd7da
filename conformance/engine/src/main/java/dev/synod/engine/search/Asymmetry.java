package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.model.Transition;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.ValueText;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolutionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Describes two states that a reduction identifies although they behave differently, and the action or choice that tells them apart. */
@NullMarked
final class Asymmetry {
    private static final int LONGEST_STATE = 120;

    private final Model model;
    private final ModelEvaluator steps;
    private final State one;
    private final State other;

    Asymmetry(Model model, ModelEvaluator steps, State one, State other) {
        this.model = model;
        this.steps = steps;
        this.one = one;
        this.other = other;
    }

    /** Describes a violation that only the second state has, given the evaluation that finds it. */
    String ofViolation(String violation, Runnable evaluation) {
        return both() + violation + choice(evaluation);
    }

    /** Describes a successor whose class only the second state reaches. */
    String ofSuccessor(State next) {
        String found = both() + "has a successor like " + shown(next, other);
        try {
            return found + steps.transitions(other).stream().filter(step -> step.to().equals(next)).findFirst().map(Transition::instance)
                    .map(action -> ", by " + action.plan().shown(action.context()) + " at "
                            + shown(action.plan().disjunct().body().position())
                            + choice(() -> steps.transitions(other, action.plan()))).orElse("");
        } catch (EvalException | LimitException | ResolutionException e) {
            // The relation has a form that can be evaluated only as a whole.
            return found;
        }
    }

    private String both() {
        return "it identifies the states " + shown(one, other) + " and " + shown(other, one) + ", but only the second ";
    }

    private String choice(Runnable evaluation) {
        steps.evaluator().watch().watchChoices(true);
        try {
            evaluation.run();
            Position at = steps.evaluator().watch().ambiguousChoice();
            return at == null || model.symmetry().isEmpty() || !model.engine().spec().text(at).contains("CHOOSE") ? ""
                    : "; the likely cause is the CHOOSE at " + shown(at) + ", which prefers one of several candidates";
        } finally {
            steps.evaluator().watch().watchChoices(false);
        }
    }

    private String shown(Position at) {
        return at + at.place().context();
    }

    /** Of a large state, only the first variables are shown in which it differs from another. */
    private String shown(State state, State beside) {
        String whole = model.shown(state);
        if (whole.length() <= LONGEST_STATE) {
            return "(" + whole + ")";
        }
        String differing = model.engine().variables().stream().filter(variable -> !state.get(variable).equals(beside.get(variable)))
                .map(variable -> variable.name() + " = " + ValueText.brief(state.get(variable))).collect(Collectors.joining(", "));
        return "(" + differing.substring(0, Math.min(differing.length(), LONGEST_STATE)) + " ...)";
    }
}
