package dev.synod.engine.vacuity;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.ValueText;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.ResolvedSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An action whose fairness is assumed. If the next-state relation lacks a step of it, the assumption may exclude
 * behaviours that nothing else excludes, and even all of them.
 *
 * @param action as it is written under WF or SF
 * @param steps  a closed formula: its steps that change the subscript, for any values of the names bound around it
 */
@NullMarked
public record FairAction(Expr action, Expr steps) {
    /** A step of a fair action that the next-state relation lacks. */
    public record MissingStep(State from, State to) {
    }

    /**
     * Returns the fair actions of a formula that assign all variables which a next-state relation does. Any other
     * is a condition on steps, and is not meant to imply the relation.
     *
     * @param assumed whether the formula is assumed. If it is claimed, the fairness in its hypotheses counts
     */
    public static List<FairAction> in(Expr formula, boolean assumed, Expr next) {
        List<FairAction> found = new ArrayList<>();
        collect(formula, assumed, Surroundings.NONE, found);
        return found.stream().filter(fair -> assignsAllOf(fair.action, next)).toList();
    }

    /** Returns whether an action assigns all variables that another one does. */
    public static boolean assignsAllOf(Expr action, Expr other) {
        return UnusedActions.assigned(action).containsAll(UnusedActions.assigned(other));
    }

    private static void collect(Expr formula, boolean assumed, Surroundings around, List<FairAction> found) {
        if (formula.level() != Level.TEMPORAL) {
            return;
        }
        List<Expr> parts = formula.parts();
        Definition callee = Logic.callee(formula);
        if (formula.is(Builtin.WEAK_FAIRNESS) || formula.is(Builtin.STRONG_FAIRNESS)) {
            Expr changing = Logic.op(Builtin.AND, parts.get(1), Logic.not(Logic.op(Builtin.UNCHANGED, parts.get(0))));
            if (assumed) {
                found.add(new FairAction(parts.get(1), around.reached(changing)));
            }
        } else if (callee != null) {
            collect(Exprs.unfold(callee, parts), assumed, around, found);
        } else if (formula instanceof Expr.Let let) {
            collect(let.body(), assumed, around.in(let), found);
        } else if (formula instanceof Expr.Bind bind
                && (bind.binder() == Binder.FOR_ALL || bind.binder() == Binder.EXISTS)) {
            Surroundings inside = around;
            for (Expr.Range range : bind.ranges()) {
                inside = inside.over(range);
            }
            collect(bind.body(), assumed, inside, found);
        } else if (formula.is(Builtin.IMPLIES)) {
            collect(parts.get(0), !assumed, around, found);
            collect(parts.get(1), assumed, given(around, parts.subList(0, 1)), found);
        } else if (formula.is(Builtin.AND) || formula.is(Builtin.OR)) {
            // An operand matters only where the others do not decide the formula.
            List<Expr> undecided = formula.is(Builtin.AND) ? parts : parts.stream().map(Logic::not).toList();
            Surroundings inside = given(around, undecided);
            parts.forEach(part -> collect(part, assumed, inside, found));
        } else if (formula.is(Builtin.NOT) || formula.is(Builtin.ALWAYS) || formula.is(Builtin.EVENTUALLY)) {
            collect(parts.get(0), assumed != formula.is(Builtin.NOT), around, found);
        }
        for (Logic.Arm arm : Logic.arms(formula)) {
            Stream<Expr> chosen = Stream.concat(arm.passed().stream().map(Logic::not),
                    Stream.ofNullable(arm.condition()));
            collect(arm.value(), assumed, given(around, chosen.toList()), found);
        }
    }

    /** Adds what some formulas say about the constants and about all states. */
    private static Surroundings given(Surroundings around, List<Expr> formulas) {
        Surroundings inside = around;
        for (Expr formula : formulas) {
            Expr exposed = Logic.unfolded(formula);
            if (formula.level() == Level.CONSTANT) {
                inside = inside.given(formula);
            } else if (exposed.is(Builtin.AND)) {
                inside = given(inside, exposed.parts());
            } else if (exposed.is(Builtin.ALWAYS) && exposed.parts().get(0).level().atMost(Level.STATE)) {
                inside = inside.given(exposed.parts().get(0));
            }
        }
        return inside;
    }

    /** Returns a complete successor by some steps that is not allowed. An error leaves the state untested. */
    public static Optional<MissingStep> missing(Item steps, Evaluator evaluator, State from, Predicate<State> allowed) {
        List<State> successors = new ArrayList<>();
        try {
            evaluator.nextStates(List.of(steps), from, evaluator.engine().unknown(), to -> !successors.add(to));
            List<State> lacking = successors.stream().filter(to -> to.isComplete() && !allowed.test(to)).toList();
            return lacking.stream().findFirst().map(to -> new MissingStep(from, to));
        } catch (EvalException e) {
            return Optional.empty();
        }
    }

    /** Returns the finding about a step from a reachable state. */
    public Exercise.Gap refuted(Engine engine, MissingStep step, String constants) {
        List<String> before = new ArrayList<>(constants.isEmpty() ? List.of() : List.of(constants));
        List<String> after = new ArrayList<>();
        engine.variables().forEach(variable -> {
            before.add(variable.name() + " = " + ValueText.brief(step.from().get(variable)));
            if (!step.from().get(variable).equals(step.to().get(variable))) {
                after.add(variable.name() + "' = " + ValueText.brief(step.to().get(variable)));
            }
        });
        return gap(engine.spec(), "has a step that the next-state relation"
                + " lacks, so its fairness may exclude behaviours: " + String.join(", ", after)
                + ", from the reachable state with " + String.join(", ", before),
                "Add the action to the next-state relation, or conjoin that to it");
    }

    /** Returns a finding about this action, by which an acceptance can name it. */
    public Exercise.Gap gap(ResolvedSpec spec, String predicate, String remedy) {
        String quoted = Source.identify(spec, action);
        Finding finding = Finding.of(FindingKind.FAIRNESS_OUTSIDE_NEXT, Place.of(action.position()),
                "the fair action " + quoted + " " + predicate, remedy);
        return new Exercise.Gap("", owner(spec), quoted, Set.of(), finding, true);
    }

    /** Returns the name of the definition that has the fairness condition, or else that of its module. */
    String owner(ResolvedSpec spec) {
        return spec.names().keySet().stream().flatMap(name -> spec.definition(name).stream())
                .filter(definition -> definition.position().contains(action.position())).findFirst()
                .map(definition -> definition.source().name()).orElse(action.position().module());
    }
}
