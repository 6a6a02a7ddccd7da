package dev.synod.engine.model;

import dev.synod.engine.checks.Formulas;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds the assertions that the order of a set may hide, because a quantifier around them stops at the first element that decides. */
@NullMarked
final class SkippedAssertions {

    private SkippedAssertions() {
    }

    /**
     * Returns whether an expression may have one.
     *
     * @param enumerated whether it is an action that no assignment precedes, so that all its alternatives are tried
     */
    static boolean mayBeIn(Expr expr, boolean enumerated) {
        if (!asserts(expr)) {
            return false;
        } else if (expr.is(Builtin.AND)) {
            return mayBeInConjuncts(expr.parts(), enumerated);
        } else if (expr instanceof Expr.Call call) {
            return mayBeInCall(call, enumerated);
        } else if (expr instanceof Expr.Let let) {
            return mayBeIn(let.body(), enumerated);
        } else if (expr instanceof Expr.Bind bind && !(enumerated && bind.binder() == Binder.EXISTS && expr.level() == Level.ACTION)) {
            return true;
        }
        boolean branches = expr.is(Builtin.OR) || expr.is(Builtin.IF) || expr instanceof Expr.Case || expr instanceof Expr.Bind;
        return expr.parts().stream().anyMatch(part -> mayBeIn(part, enumerated && branches));
    }

    private static boolean mayBeInConjuncts(List<Expr> conjuncts, boolean enumerated) {
        boolean unassigned = enumerated;
        for (Expr conjunct : conjuncts) {
            if (mayBeIn(conjunct, unassigned)) {
                return true;
            }
            unassigned &= conjunct.level().atMost(Level.STATE);
        }
        return false;
    }

    private static boolean mayBeInCall(Expr.Call call, boolean enumerated) {
        // An argument may be evaluated anywhere in the operator.
        if (call.arguments().stream().anyMatch(SkippedAssertions::asserts) || !(call.symbol() instanceof Definition callee)) {
            return true;
        } else if (callee.is("TLC", "Assert")) {
            return false;
        }
        boolean assignsNothing = call.arguments().stream().allMatch(argument -> argument.level().atMost(Level.STATE));
        return callee.kind() != Definition.Kind.OPERATOR || mayBeIn(callee.body(), enumerated && assignsNothing);
    }

    private static boolean asserts(Expr expr) {
        return Formulas.uses(expr, used -> used.module().equals("TLC") && used.name().equals("Assert"));
    }
}
