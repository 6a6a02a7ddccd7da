package dev.synod.prove.instance;

import dev.synod.engine.Engine;
import dev.synod.engine.compile.Context;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.Hole;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Symbol;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tests a step against an action that quantifies over infinite sets. Whatever depends on an element of such a set, or
 * has no value, counts as true. That is sound, because only conjunctions, disjunctions and {@code \E} are entered.
 */
@NullMarked
record PossibleStep(Engine engine, BiFunction<Expr, Context, @Nullable Value> overStep) {
    private static final int LARGEST_SET = 1000;

    /** Returns false only if an action lacks the step, whatever the values of some names are. */
    boolean mayBeOf(Expr action, Context context, Set<Symbol> unknown) {
        Definition callee = engine.definition(action);
        Set<Symbol> inner = new HashSet<>(unknown);
        if (action.is(Builtin.AND)) {
            return action.parts().stream().allMatch(part -> mayBeOf(part, context, unknown));
        } else if (action.is(Builtin.OR)) {
            return action.parts().stream().anyMatch(part -> mayBeOf(part, context, unknown));
        } else if (action instanceof Expr.Let let) {
            let.definitions().stream().filter(local -> local.kind() != Definition.Kind.OPERATOR
                    || reads(local.body(), inner)).forEachOrdered(inner::add);
            return mayBeOf(let.body(), context.enter(let), inner);
        } else if (action instanceof Expr.Call call && callee != null && callee.kind() == Definition.Kind.OPERATOR
                && !callee.source().builtIn()) {
            IntStream.range(0, callee.arity()).filter(i -> reads(call.arguments().get(i), unknown))
                    .forEach(i -> inner.add(callee.parameters().get(i)));
            return mayBeOf(callee.body(), context.enter(call), inner);
        } else if (action instanceof Expr.Bind some && some.binder() == Binder.EXISTS) {
            Stream<Context> bindings = Stream.of(context);
            for (Expr.Range range : some.ranges()) {
                Value set = range.tuple() || range.set() == null ? null : value(range.set(), context, unknown);
                for (Symbol.Bound name : range.symbols()) {
                    if (set instanceof SetValue few && few.bound() <= LARGEST_SET) {
                        bindings = bindings.flatMap(outer -> IntStream.range(0, few.explicit().size())
                                .mapToObj(i -> outer.bind(name, few.explicit().get(i))));
                    } else {
                        inner.add(name);
                        bindings = bindings.map(outer -> outer.bind(name, new Hole()));
                    }
                }
            }
            return bindings.anyMatch(bound -> mayBeOf(some.body(), bound, inner));
        }
        return !BoolValue.FALSE.equals(value(action, context, unknown));
    }

    private @Nullable Value value(Expr expr, Context context, Set<Symbol> unknown) {
        return reads(expr, unknown) ? null : overStep.apply(expr, context);
    }

    private static boolean reads(Expr expr, Set<Symbol> names) {
        return !names.isEmpty() && !Collections.disjoint(Exprs.free(expr), names);
    }
}
