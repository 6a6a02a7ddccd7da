package dev.synod.replay;

import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Decides from the text of an action whether it changes a variable only in the elements and entries of outsiders. A value alone cannot
 * tell: 3 may be a shard or an epoch. Any form that is not listed here counts as another change.
 *
 * @param isOutsider whether an expression is an argument that ranges over a constant of the instance, and is missing from it
 */
@NullMarked
record OutsiderChanges(String variable, Predicate<Expr> isOutsider) {

    /** Returns whether each mention of the variable's next value in an action is such a change, or none. */
    boolean areAllOf(Expr action) {
        if (action.level() != Level.ACTION || action.is(Builtin.UNCHANGED)) {
            return true;
        }
        List<Expr> parts = action.parts();
        Expr unfolded = ArgumentRanges.unfolded(action);
        if (action.is(Builtin.EQUAL) && parts.getFirst().is(Builtin.PRIME) && isVariable(parts.getFirst().parts().getFirst())) {
            return differsByOutsiders(parts.get(1));
        } else if (unfolded != null) {
            return areAllOf(unfolded);
        } else if (action.is(Builtin.PRIME) || action instanceof Expr.Call) {
            return Exprs.declared(action).stream().noneMatch(declared -> declared.name().equals(variable));
        }
        return parts.stream().allMatch(this::areAllOf);
    }

    private boolean differsByOutsiders(Expr value) {
        List<Expr> parts = value.parts();
        Expr unfolded = ArgumentRanges.unfolded(value);
        if (unfolded != null) {
            return differsByOutsiders(unfolded);
        } else if (value instanceof Expr.Except change) {
            return differsByOutsiders(change.function()) && change.path().stream().anyMatch(this::namesOutsider);
        } else if (value.is(Builtin.CUP) || value.is(Builtin.DIFFERENCE)) {
            Expr elements = parts.get(1);
            return differsByOutsiders(parts.getFirst()) && elements.is(Builtin.SET)
                    && elements.parts().stream().allMatch(this::namesOutsider);
        } else if (value.is(Builtin.IF)) {
            return differsByOutsiders(parts.get(1)) && differsByOutsiders(parts.get(2));
        }
        return isVariable(value);
    }

    /** A record or tuple with an outsider in it, such as a message to that node, is the outsider's too. */
    private boolean namesOutsider(Expr element) {
        Expr unfolded = ArgumentRanges.unfolded(element);
        boolean isCompound = element instanceof Expr.Fields || element.is(Builtin.TUPLE);
        return unfolded != null ? namesOutsider(unfolded)
                : isOutsider.test(element) || isCompound && element.parts().stream().anyMatch(this::namesOutsider);
    }

    private boolean isVariable(Expr expr) {
        return expr instanceof Expr.Call call && call.arguments().isEmpty() && call.symbol().name().equals(variable);
    }
}
