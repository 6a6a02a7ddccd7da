package dev.synod.evaluate;

import dev.synod.evaluate.Scope.Expression;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the next-state relation in a specification. */
@NullMarked
final class NextAction {
    private NextAction() {
    }

    /** Returns the A of the first conjunct {@code [][A]_v} of a formula; null if there is none. */
    static @Nullable Expression in(Semantics semantics, Formula formula, Scope scope) {
        if (formula instanceof Formula.Let let) {
            return in(semantics, let.body(), semantics.defined(let, scope));
        } else if (!(formula instanceof Formula.Apply apply)) {
            return null;
        } else if (apply.operator() == Builtin.ALWAYS) {
            return apply.arguments().get(0) instanceof Formula.Apply box && box.operator() == Builtin.BOX_ACTION
                    ? new Expression(box.arguments().get(0), scope) : null;
        } else if (apply.operator() == Builtin.AND) {
            return apply.arguments().stream().map(part -> in(semantics, part, scope)).filter(Objects::nonNull).findFirst().orElse(null);
        } else {
            return !(apply.operator() instanceof Builtin) && semantics.meaning(apply, scope) instanceof Expression meant
                    ? in(semantics, meant.formula, meant.scope) : null;
        }
    }
}
