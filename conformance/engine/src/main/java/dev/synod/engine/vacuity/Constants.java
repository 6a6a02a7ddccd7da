package dev.synod.engine.vacuity;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.Value;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Expr;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Evaluates what the constants of a model decide without a state. */
@NullMarked
final class Constants {
    private static final Duration FOR_A_VALUE = Duration.ofMillis(200);

    private final Evaluator evaluator;
    private final IdentityHashMap<Expr, Optional<Value>> known = new IdentityHashMap<>();

    Constants(Engine engine) {
        evaluator = new Evaluator(engine);
    }

    /** Returns the value of an expression that depends on the constants alone; empty for another, or if it has none. */
    Optional<Value> value(Expr expr) {
        return expr instanceof Expr.Lambda || !Logic.isFixed(expr) ? Optional.empty() : known.computeIfAbsent(expr, this::evaluate);
    }

    private Optional<Value> evaluate(Expr expr) {
        evaluator.watch().limit(FOR_A_VALUE.toNanos());
        try {
            return Optional.of(evaluator.value(expr));
        } catch (EvalException | LimitException e) {
            return Optional.empty();
        } finally {
            evaluator.watch().unlimited();
        }
    }

    /** Returns whether the constants give a condition, or an operand that decides it, some truth value. */
    boolean make(Expr condition, boolean truth) {
        if (condition.is(truth ? Builtin.OR : Builtin.AND)) {
            return condition.parts().stream().anyMatch(part -> make(part, truth));
        }
        return value(condition).filter(BoolValue.of(truth)::equals).isPresent();
    }

    /** Returns the condition by which the constants turn off an arm, if they do. */
    Optional<Expr> turnOff(Logic.Arm arm) {
        return arm.passed().stream().filter(passed -> make(passed, true)).findFirst()
                .or(() -> Optional.ofNullable(arm.condition()).filter(condition -> make(condition, false)));
    }

    /** Returns whether the constants give a property some truth value, looking through its definitions, quantifiers and connectives. */
    boolean decide(Expr property, boolean truth) {
        Expr formula = Logic.unfolded(property);
        List<Expr> parts = formula.parts();
        if (Logic.isFixed(formula)) {
            return make(formula, truth);
        } else if (formula.is(Builtin.NOT)) {
            return decide(parts.get(0), !truth);
        } else if (formula.is(truth ? Builtin.OR : Builtin.AND)) {
            return parts.stream().anyMatch(part -> decide(part, truth));
        } else if (formula.is(Builtin.AND) || formula.is(Builtin.OR) || formula.is(Builtin.ALWAYS) || formula.is(Builtin.EVENTUALLY)) {
            return parts.stream().allMatch(part -> decide(part, truth));
        } else if (formula.is(Builtin.IMPLIES) || formula.is(Builtin.LEADS_TO)) {
            return truth && (decide(parts.get(0), false) || decide(parts.get(1), true));
        } else if (formula.is(Builtin.BOX_ACTION)) {
            return truth && decide(parts.get(0), true);
        } else if (formula instanceof Expr.Let let) {
            return decide(let.body(), truth);
        } else if (formula instanceof Expr.Bind bind && bind.binder() == (truth ? Binder.FOR_ALL : Binder.EXISTS)) {
            return decide(bind.body(), truth) || bind.ranges().stream().map(Expr.Range::set)
                    .anyMatch(set -> set != null && make(Logic.op(Builtin.EQUAL, set, Logic.op(Builtin.SET)), true));
        }
        List<Logic.Arm> arms = Logic.arms(formula);
        return !arms.isEmpty() && arms.stream().allMatch(arm -> turnOff(arm).isPresent() || decide(arm.value(), truth));
    }
}
