package dev.synod.spec.sany;

import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Symbol;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.OpDeclNode;

/**
 * What the parser's symbols mean at one place.
 *
 * @param instance  the instance whose substitution applies
 * @param arguments the values of the instance's parameters
 * @param locals    the innermost local symbol; null if there is none
 */
@NullMarked
record Scope(Instance instance, List<Expr> arguments, @Nullable Local locals) {
    /** A parser's node and its meaning: a {@link Symbol}, or an {@link Expr} that takes its place. */
    record Local(Object node, Object meaning, @Nullable Local outer) {
    }

    /** Returns the scope of the definitions of an instance. */
    static Scope of(Instance instance) {
        return new Scope(instance, instance.parameters.stream().map(Exprs::argument).toList(), null);
    }

    Scope with(Object node, Object meaning) {
        return new Scope(instance, arguments, new Local(node, meaning, locals));
    }

    @SuppressWarnings("ReferenceEquality")
    @Nullable Object lookup(Object node) {
        for (Local local = locals; local != null; local = local.outer()) {
            if (local.node() == node) {
                return local.meaning();
            }
        }
        return null;
    }

    /** Returns what replaces a constant or variable; null if nothing does. */
    @Nullable Expr substitute(OpDeclNode declaration) {
        Expr replacement = instance.substitution.get(declaration);
        Expr named = replacement instanceof Expr.Lambda lambda ? lambda.body() : replacement;
        int parameter = named instanceof Expr.Call call ? instance.parameters.indexOf(call.symbol()) : -1;
        return parameter < 0 ? replacement : arguments.get(parameter);
    }
}
