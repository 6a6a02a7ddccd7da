package dev.synod.engine.vacuity;

import dev.synod.engine.model.Model;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.spec.resolved.Position;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Derives a point for each action and branch of the next-state relation, with a probe for each guard on the way to it. */
@NullMarked
final class ActionPoints {

    private final Source source;
    private final Constants constants;
    private final Runnable checkSize;
    /** What a step must satisfy to stay in the model. */
    private final List<Expr> constraints = new ArrayList<>();
    private final List<Point> points = new ArrayList<>();
    /** The actions that are also applied where the relation is not divided, such as under a universal quantifier. */
    private final Set<Definition> opaque = new HashSet<>();
    /** The actions that an action constraint excludes by name, and so on purpose. */
    private final Set<Definition> forbidden = new HashSet<>();
    /** The actions that the current branch applies in each of its steps. */
    private List<Definition> applied = new ArrayList<>();

    ActionPoints(Model model, Source source, Constants constants, Runnable checkSize) {
        this.source = source;
        this.checkSize = checkSize;
        this.constants = constants;
        if (!model.asksForLevel()) {
            model.constraints().forEach(constraint -> constraints.add(Logic.op(Builtin.PRIME, constraint)));
        }
        constraints.addAll(model.actionConstraints());
        model.actionConstraints().stream().flatMap(constraint -> Exprs.conjuncts(Logic.unfolded(constraint)).stream())
                .filter(conjunct -> conjunct.is(Builtin.NOT)).forEach(negation -> forbid(negation.parts().get(0)));
    }

    private void forbid(Expr action) {
        Definition callee = Logic.callee(action);
        if (callee != null) {
            forbidden.add(callee);
        } else if (action.is(Builtin.OR) || action instanceof Expr.Bind bind && bind.binder() == Binder.EXISTS) {
            action.parts().forEach(this::forbid);
        }
    }

    List<Point> of(Expr next, Probe root) {
        alternative(next, Surroundings.NONE, root);
        points.removeIf(point -> opaque.stream().anyMatch(action -> action.position().contains(point.position)));
        return points;
    }

    private void alternative(Expr action, Surroundings around, Probe before) {
        if (!Logic.changesState(action) || isFailure(action)) {
            return;
        }
        Definition named = named(action);
        if (forbidden.contains(named)) {
            opaque.addAll(NextRelation.actions(action));
            return;
        }
        Optional<Expr> off = named != null || isChoice(action) ? Optional.empty() : falseSwitch(action);
        off.ifPresentOrElse(condition -> turnedOff(action, condition, around),
                () -> branch(action, named, !isChoice(action), around, before));
    }

    private Optional<Expr> falseSwitch(Expr branch) {
        return Exprs.conjuncts(branch).stream().filter(guard -> constants.make(guard, false)).findFirst();
    }

    /** Adds the point of a branch that the constants turn off, or those of the actions that it chooses among. */
    private void turnedOff(Expr branch, Expr condition, Surroundings around) {
        Probe off = Probe.turnedOff(condition, wording -> "the constants turn it off by " + source.quote(condition, wording.place()));
        if (branch.level() == Level.ACTION && isChoice(branch)) {
            branch(branch, null, false, around, off);
        } else {
            points.add(branchPoint(branch, off));
        }
    }

    /** Adds the points in a branch, and its own if it is to be reported. */
    private void branch(Expr action, @Nullable Definition named, boolean reported, Surroundings around, Probe before) {
        List<Definition> outerApplied = applied;
        applied = new ArrayList<>();
        int first = points.size();
        Probe taken = taken(around.completed(action), walk(action, around, before));
        Point own = branchPoint(action, taken);
        if (reported) {
            enclose(first, own);
        }
        for (Definition definition : applied) {
            Point point = new Point(FindingKind.DEAD_ACTION, definition.position(), Exercise.ACTION, taken,
                    wording -> "the action " + definition.source().name() + wording.isNever("taken"));
            // Any other action only lends its witness to the places where it is an alternative.
            point.enclosing = reported && definition.equals(named) ? null : own;
            points.add(point);
        }
        if (reported) {
            points.add(own);
        }
        applied = outerApplied;
    }

    private Point branchPoint(Expr branch, Probe taken) {
        Point point = new Point(FindingKind.DEAD_BRANCH, branch.position(), Exercise.BRANCH, taken,
                wording -> source.branch(branch) + " of " + source.owner(branch.position()) + wording.isNever("taken"));
        point.part = source.identify(branch);
        return point;
    }

    private Probe taken(Expr action, Probe guards) {
        Probe enabled = guards.child(Probe.Mode.ACTION, action);
        if (constraints.isEmpty()) {
            return enabled;
        }
        Probe allowed = enabled.child(Probe.Mode.STEP, Logic.op(Builtin.AND, action, Logic.and(constraints)),
                wording -> "the constraints allow none of its steps");
        allowed.guards = constraints.stream().map(each -> Logic.unfolded(each.is(Builtin.PRIME) ? each.parts().get(0) : each)).toList();
        return allowed;
    }

    /** Adds the points inside an action, and returns the probe of its last guard. */
    private Probe walk(Expr expr, Surroundings around, Probe before) {
        checkSize.run();
        Definition callee = Logic.callee(expr);
        if (expr.is(Builtin.AND)) {
            return conjunction(Logic.operands(expr, Builtin.AND), around, before);
        } else if (expr.level() != Level.ACTION) {
            disjuncts(expr, around, before);
            return expr.is(Builtin.TRUE) ? before : guard(expr, true, around, before);
        } else if (expr instanceof Expr.Let let) {
            return walk(let.body(), around.in(let), before);
        } else if (expr instanceof Expr.Bind bind && bind.binder() == Binder.EXISTS && Logic.isBounded(bind)) {
            return exists(bind, around, before);
        } else if (callee != null) {
            applied.add(callee);
            return walk(Exprs.unfold(callee, expr.parts()), around, before);
        } else if (expr.is(Builtin.OR)) {
            Logic.operands(expr, Builtin.OR).forEach(part -> alternative(part, around, before));
            return guard(expr, true, around, before);
        } else if (expr.is(Builtin.IF) || expr instanceof Expr.Case) {
            Logic.arms(expr).forEach(arm -> arm(expr, arm, null, around, before));
            return before;
        } else if (expr.is(Builtin.IMPLIES)) {
            arm(expr, new Logic.Arm(List.of(), expr.parts().get(0), expr.parts().get(1)), null, around, before);
            return before;
        }
        opaque.addAll(NextRelation.actions(expr));
        if (expr.is(Builtin.EQUAL) && expr.parts().get(0).is(Builtin.PRIME)) {
            value(expr.parts().get(1), expr, around, before);
            return before;
        }
        return expr.is(Builtin.UNCHANGED) ? before : guard(expr, true, around, before);
    }

    /** Adds a point for each alternative of a guard. */
    private void disjuncts(Expr guard, Surroundings around, Probe before) {
        List<Expr> all = Logic.operands(guard, Builtin.OR);
        for (Expr disjunct : all) {
            if (all.size() > 1 && !Logic.isFixed(disjunct) && !isFailure(disjunct)) {
                falseSwitch(disjunct).ifPresentOrElse(condition -> turnedOff(disjunct, condition, around),
                        () -> points.add(branchPoint(disjunct, taken(around.completed(disjunct), walk(disjunct, around, before)))));
            }
        }
    }

    private Probe conjunction(List<Expr> conjuncts, Surroundings around, Probe before) {
        Surroundings inside = around;
        Probe last = before;
        for (int i = 0; i < conjuncts.size(); i++) {
            last = walk(conjuncts.get(i), inside.followedBy(conjuncts.subList(i + 1, conjuncts.size())), last);
            inside = inside.given(conjuncts.get(i));
        }
        return last;
    }

    private Probe exists(Expr.Bind bind, Surroundings around, Probe before) {
        Surroundings inside = around;
        Probe last = before;
        for (Expr.Range range : bind.ranges()) {
            inside = inside.over(range);
            last = last.child(Probe.Mode.ACTION, inside.reached(Logic.TRUE), wording -> "the set "
                    + source.quote(Objects.requireNonNull(range.set()), wording.place()) + wording.isAlways("empty")
                    + around.qualifier());
            last.guards = List.of(Objects.requireNonNull(range.set()));
        }
        return walk(bind.body(), inside, last);
    }

    private Probe guard(Expr condition, boolean value, Surroundings around, Probe before) {
        Probe probe = before.child(Probe.Mode.ACTION, around.reached(value ? condition : Logic.not(condition)),
                wording -> source.testedLabel(condition).map(label -> "the label " + label + wording.isNever("reached"))
                        .orElseGet(() -> source.quote(condition, wording.place()) + wording.isNever(Boolean.toString(value)))
                        + around.qualifier());
        probe.guards = List.of(condition);
        return probe;
    }

    /** Adds the points of an arm, which is an action, or else a value in an assignment. */
    private void arm(Expr whole, Logic.Arm arm, @Nullable Expr assignment, Surroundings around, Probe before) {
        Expr condition = arm.condition();
        Optional<Expr> off = constants.turnOff(arm);
        if (off.isPresent() && named(arm.value()) == null) {
            turnedOff(arm.value(), off.get(), around);
            return;
        } else if (condition == null && whole instanceof Expr.Case) {
            // OTHER is often a default that should not be needed.
            opaque.addAll(NextRelation.actions(arm.value()));
            return;
        }
        Surroundings inside = around;
        Probe last = before;
        for (Expr passed : arm.passed()) {
            last = guard(passed, false, inside, last);
            inside = inside.given(Logic.not(passed));
        }
        if (condition != null) {
            opaque.addAll(NextRelation.actions(condition));
            last = guard(condition, true, inside, last);
            inside = inside.given(condition);
        }
        int first = points.size();
        if (assignment == null) {
            alternative(arm.value(), inside, last);
        } else if (!isFailure(arm.value())) {
            value(arm.value(), assignment, inside, last);
            Point own = branchPoint(arm.value(), taken(inside.completed(assignment), last));
            enclose(first, own);
            points.add(own);
        }
    }

    /** Has the points from an index on reported only if another one has a witness. */
    private void enclose(int first, Point outer) {
        points.subList(first, points.size()).stream().filter(inner -> inner.enclosing == null).forEach(inner -> inner.enclosing = outer);
    }

    /** Adds the points of the conditional expressions that an assignment chooses its value by. */
    private void value(Expr value, Expr assignment, Surroundings around, Probe before) {
        if (value instanceof Expr.Except except) {
            value(except.function(), assignment, around, before);
            Expr old = except.function();
            for (Expr key : except.path()) {
                old = new Expr.Index(old, key, Position.NONE);
            }
            if (!Logic.arms(except.value()).isEmpty()) {
                value(Exprs.substitute(except.value(), Map.of(except.old(), old)), assignment, around, before);
            }
        }
        Expr variable = assignment.parts().get(0).parts().get(0);
        for (Logic.Arm arm : Logic.arms(value)) {
            // An arm that is only a parameter has the position of the argument, which is no branch.
            if (value.position().contains(arm.value().position()) && !isPartOf(variable, arm.value())) {
                arm(value, arm, assignment, around, before);
            }
        }
    }

    /** Returns whether a value is a variable or one of its elements, which is how an assignment says "no change". */
    private static boolean isPartOf(Expr variable, Expr value) {
        return Exprs.same(variable, value) || value instanceof Expr.Index index && isPartOf(variable, index.function());
    }

    /** Returns whether a branch must not be taken. */
    private static boolean isFailure(Expr branch) {
        return Exprs.conjuncts(branch).stream()
                .anyMatch(part -> Logic.calls(part, "TLC", "Assert") && part.parts().get(0).is(Builtin.FALSE));
    }

    /** Returns the one action that a branch applies, apart from guards and UNCHANGED; null if there is none such. */
    private static @Nullable Definition named(Expr branch) {
        return branch.level() == Level.ACTION ? Logic.callee(core(branch)) : null;
    }

    /** Returns whether a branch only chooses among named actions. These are reported instead, each with its guard. */
    private static boolean isChoice(Expr branch) {
        Expr core = core(branch);
        Definition callee = Logic.callee(core);
        if (callee != null) {
            return isChoice(callee.body());
        }
        return core.is(Builtin.OR) && Logic.operands(core, Builtin.OR).stream().filter(Logic::changesState)
                .allMatch(part -> named(part) != null || isChoice(part));
    }

    /** Strips quantifiers, LETs and the conjuncts that change nothing. */
    private static Expr core(Expr branch) {
        if (branch instanceof Expr.Let let) {
            return core(let.body());
        } else if (branch instanceof Expr.Bind bind && bind.binder() == Binder.EXISTS) {
            return core(bind.body());
        } else if (branch.is(Builtin.AND)) {
            List<Expr> changing = branch.parts().stream().filter(Logic::changesState).toList();
            return changing.size() == 1 ? core(changing.get(0)) : branch;
        }
        return branch;
    }
}
