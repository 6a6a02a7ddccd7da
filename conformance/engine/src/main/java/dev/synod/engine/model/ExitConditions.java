package dev.synod.engine.model;

import dev.synod.engine.checks.Formulas;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Symbol;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the conjuncts by which a model limits its own time or depth, such as {@code TLCSet("exit", TLCGet("duration") > 900)}. They read
 * no variable and are always true, so a {@link Model} leaves them out of its constraints and invariants.
 */
@NullMarked
public final class ExitConditions {
    private ExitConditions() {
    }

    /** Returns the time limits in some constraints and invariants. */
    public static List<Expr> of(List<Expr> formulas) {
        return formulas.stream().flatMap(ExitConditions::conjuncts).filter(ExitConditions::isLimit).toList();
    }

    /** Returns the other conjuncts of a formula, or the formula itself if it has no time limit. */
    static List<Expr> without(Expr formula) {
        return of(List.of(formula)).isEmpty() ? List.of(formula) : conjuncts(formula).filter(conjunct -> !isLimit(conjunct)).toList();
    }

    private static Stream<Expr> conjuncts(Expr formula) {
        if (!Formulas.uses(formula, operator -> operator.name().equals("TLCSet"))) {
            return Stream.of(formula);
        } else if (formula instanceof Expr.Call call && call.arguments().isEmpty() && call.symbol() instanceof Definition definition
                && definition.kind() == Definition.Kind.OPERATOR) {
            return conjuncts(definition.body());
        }
        return formula.is(Builtin.AND) ? formula.parts().stream().flatMap(ExitConditions::conjuncts) : Stream.of(formula);
    }

    private static boolean isLimit(Expr conjunct) {
        return isAlwaysTrue(conjunct) && Exprs.declared(conjunct).stream().noneMatch(Symbol.Declared::isVariable)
                && Formulas.uses(conjunct, operator -> operator.name().equals("TLCSet"));
    }

    private static boolean isAlwaysTrue(Expr expr) {
        List<Expr> parts = expr.parts();
        if (expr instanceof Expr.Call call && call.symbol() instanceof Definition definition) {
            if (definition.is("TLC", "TLCSet")) {
                return parts.get(parts.size() - 2) instanceof Expr.Literal key && key.value().equals("exit");
            }
            return definition.kind() == Definition.Kind.OPERATOR && isAlwaysTrue(definition.body());
        } else if (expr instanceof Expr.Let let) {
            return isAlwaysTrue(let.body());
        } else if (expr.is(Builtin.IF) || expr.is(Builtin.IMPLIES)) {
            return parts.stream().skip(1).allMatch(ExitConditions::isAlwaysTrue);
        } else if (expr.is(Builtin.AND)) {
            return parts.stream().allMatch(ExitConditions::isAlwaysTrue);
        } else if (expr.is(Builtin.OR)) {
            return parts.stream().anyMatch(ExitConditions::isAlwaysTrue);
        }
        return expr.is(Builtin.TRUE) || expr instanceof Expr.Literal literal && literal.value().equals(true);
    }
}
