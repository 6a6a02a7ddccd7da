package dev.synod.engine.vacuity;

import dev.synod.engine.Engine;
import dev.synod.engine.State;
import dev.synod.engine.value.ValueText;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An action whose fairness is assumed. If the next-state relation lacks a step of it, the assumption may exclude
 * behaviours that nothing else excludes, and even all of them.
 *
 * @param action  as it is written under WF or SF
 * @param steps   a closed formula: its steps that change the subscript, for any values of the names bound around it
 * @param next    the relation that must have these steps
 * @param evident whether each disjunct of the action is written as one of the relation
 * @param partial whether the action leaves variables open. Then it need not imply the relation, and {@code steps} are
 *                only those from states in which the relation has no step of the action at all
 */
@NullMarked
public record FairAction(Expr action, Expr steps, Expr next, boolean evident, boolean partial) {
    /**
     * Returns the fair actions of a formula that determine the next state, or that have a guard and an assignment. Any
     * other is a condition on steps, which may well be enabled where the relation cannot meet it.
     *
     * @param assumed whether the formula is assumed. If it is claimed, the fairness in its hypotheses counts
     */
    public static List<FairAction> in(ResolvedSpec spec, Expr formula, boolean assumed, Expr next) {
        List<FairAction> found = new ArrayList<>();
        collect(formula, assumed, Surroundings.NONE, (fairness, around) -> {
            Expr written = fairness.parts().get(1);
            Expr action = written.is(Builtin.ANGLE_ACTION) ? written.parts().get(0) : written;
            Set<Position> own = UnusedActions.assigned(action, true);
            Expr changes = Logic.not(Logic.op(Builtin.UNCHANGED, fairness.parts().get(0)));
            List<Expr> step = new ArrayList<>(List.of(written));
            // The relation does not read the other variables, but a subscript may.
            spec.variables().stream().filter(variable -> !own.contains(variable.position()))
                    .forEach(variable -> step.add(Logic.op(Builtin.UNCHANGED, Exprs.name(variable))));
            step.add(changes);
            Optional<Expr> relation = relationOver(own, next);
            if (relation.isPresent()) {
                boolean evident = isDisjunct(around.reached(action), relation.get());
                found.add(new FairAction(action, around.reached(Logic.and(step)), relation.get(), evident, false));
            } else if (!own.isEmpty() && isGuarded(action)) {
                step.add(Logic.not(Logic.op(Builtin.ENABLED, Logic.op(Builtin.AND, next, written, changes))));
                found.add(new FairAction(action, around.reached(Logic.and(step)), next, false, true));
            }
        });
        return found;
    }

    private static boolean isGuarded(Expr action) {
        Expr body = Logic.unfolded(action);
        if (body instanceof Expr.Bind some && some.binder() == Binder.EXISTS) {
            return isGuarded(some.body());
        }
        return body.is(Builtin.OR) ? body.parts().stream().allMatch(FairAction::isGuarded)
                : Logic.operands(body, Builtin.AND).stream().anyMatch(part -> part.level() == Level.STATE);
    }

    /** Returns how many variables an action assigns. */
    public static int width(Expr action) {
        return UnusedActions.assigned(action, false).size();
    }

    /** Returns a relation that assigns only some variables; of {@code Next /\ history' = e}, that may be Next. */
    private static Optional<Expr> relationOver(Set<Position> variables, Expr next) {
        if (variables.isEmpty()) {
            return Optional.empty();
        } else if (variables.containsAll(UnusedActions.assigned(next, false))) {
            return Optional.of(next);
        }
        return Logic.operands(Logic.unfolded(next), Builtin.AND).stream().filter(part -> Logic.callee(part) != null)
                .filter(part -> UnusedActions.assigned(part, false).containsAll(variables))
                .flatMap(part -> relationOver(variables, part).stream()).findFirst();
    }

    private static boolean isDisjunct(Expr action, Expr relation) {
        List<Expr> allowed = disjuncts(relation, Surroundings.NONE).toList();
        return disjuncts(action, Surroundings.NONE)
                .allMatch(own -> allowed.stream().anyMatch(other -> Exprs.same(own, other)));
    }

    private static Stream<Expr> disjuncts(Expr action, Surroundings around) {
        Expr body = Logic.unfolded(action);
        if (body instanceof Expr.Bind some && some.binder() == Binder.EXISTS) {
            return disjuncts(some.body(), around.over(some));
        }
        return body.is(Builtin.OR) ? body.parts().stream().flatMap(part -> disjuncts(part, around))
                : Stream.of(around.reached(body));
    }

    private static void collect(Expr written, boolean assumed, Surroundings around,
            BiConsumer<Expr, Surroundings> found) {
        if (written.level() != Level.TEMPORAL) {
            return;
        }
        Expr formula = Logic.unfolded(written);
        List<Expr> parts = formula.parts();
        if (assumed && (formula.is(Builtin.WEAK_FAIRNESS) || formula.is(Builtin.STRONG_FAIRNESS))) {
            found.accept(formula, around);
        } else if (formula instanceof Expr.Let let) {
            collect(let.body(), assumed, around.in(let), found);
        } else if (formula instanceof Expr.Bind bind
                && (bind.binder() == Binder.FOR_ALL || bind.binder() == Binder.EXISTS)) {
            collect(bind.body(), assumed, around.over(bind), found);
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

    /** Returns the finding about a step from a reachable state, given the constants that are worth showing. */
    public Exercise.Gap refuted(Engine engine, List<String> constants, State from, State to) {
        List<String> before = new ArrayList<>(constants);
        List<String> after = new ArrayList<>();
        engine.variables().forEach(variable -> {
            before.add(variable.name() + " = " + ValueText.brief(from.get(variable)));
            if (!from.get(variable).equals(to.get(variable))) {
                after.add(variable.name() + "' = " + ValueText.brief(to.get(variable)));
            }
        });
        return gap(engine.spec(), "has a step that the next-state relation lacks, so its fairness may exclude"
                + " behaviours: " + String.join(", ", after) + ", from the reachable state with "
                + String.join(", ", before), "Add the action to the next-state relation, or conjoin that to it");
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
