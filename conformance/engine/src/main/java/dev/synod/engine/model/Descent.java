package dev.synod.engine.model;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.Order;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.NextRelation.Exists;
import dev.synod.spec.resolved.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The moves from a formula to its parts that the searches for a {@link Culprit} share, in one state or step. */
@NullMarked
record Descent(Evaluator evaluator, State from, State to) {
    /** Ends a search that only collects. */
    static final Optional<Culprit> STOP = Optional.of(new Culprit("", Position.NONE, ""));

    private static final int MOST_SORTED = 2_000;

    /** Looks for the culprit in a part. */
    interface Search extends Function<Item, Optional<Culprit>> {
    }

    /** Returns the value of an expression; null if it has none. */
    @Nullable Value value(Expr expr, Context context) {
        try {
            return evaluator.value(expr, context, from, to);
        } catch (EvalException e) {
            return null;
        }
    }

    static String shown(@Nullable Value value) {
        return value == null ? "null" : Partial.show(value);
    }

    /** Returns the elements of a small set in the order in which TLC prints them; null for a large one. */
    static @Nullable List<Value> inOrder(SetValue set) {
        return set.bound() > MOST_SORTED ? null : Order.sorted(set);
    }

    String text(Expr expr) {
        return new SourceText(evaluator.engine().spec()).text(expr);
    }

    /** Searches some parts until one has the culprit. */
    static Optional<Culprit> first(List<Expr> parts, Context context, Search search) {
        return parts.stream().filter(part -> !(part instanceof Expr.Lambda)).flatMap(part -> search.apply(new Item(part, context)).stream())
                .findFirst();
    }

    /** Searches what a LET, a parameter, a definition of the user's, an IF or a CASE stands for; empty for other expressions. */
    Optional<Culprit> meaning(Item item, Search search) {
        Expr expr = item.expr();
        Context context = item.context();
        if (expr instanceof Expr.Let let) {
            return search.apply(new Item(let.body(), context.enter(let)));
        } else if (expr instanceof Expr.Call call) {
            Item argument = context.argument(call.symbol());
            if (argument != null && argument.expr() instanceof Expr.Lambda lambda) {
                return applied(lambda, argument.context(), item, search);
            }
            return argument != null ? search.apply(argument) : body(call, context, search);
        } else if (expr instanceof Expr.Case cases) {
            return arm(cases.guards(), cases.values(), cases.other(), context, search);
        }
        List<Expr> parts = expr.parts();
        return expr.is(Builtin.IF) ? arm(parts.subList(0, 1), parts.subList(1, 2), parts.get(2), context, search) : Optional.empty();
    }

    /** Returns what such an expression stands for. */
    Optional<Item> meaning(Item item) {
        List<Item> found = new ArrayList<>();
        meaning(item, part -> {
            found.add(part);
            return Optional.empty();
        });
        return found.stream().findFirst();
    }

    /** Searches an operator that was passed as an argument. Its parameters get values, which an action could not prime. */
    private Optional<Culprit> applied(Expr.Lambda lambda, Context written, Item call, Search search) {
        Context inner = written;
        List<String> values = new ArrayList<>();
        for (int i = 0; i < lambda.parameters().size(); i++) {
            Value value = value(call.expr().parts().get(i), call.context());
            if (value == null || !lambda.level().atMost(Level.STATE)) {
                return Optional.empty();
            }
            inner = inner.bind(lambda.parameters().get(i), value);
            values.add(lambda.parameters().get(i).name() + " = " + ValueText.brief(value));
        }
        return search.apply(new Item(lambda.body(), inner)).map(found -> lambda.body() instanceof Expr.Call named
                && evaluator.engine().definition(named) != null ? found : found.where(values));
    }

    private Optional<Culprit> arm(List<Expr> guards, List<Expr> values, @Nullable Expr other, Context context, Search search) {
        for (int i = 0; i < guards.size(); i++) {
            Value truth = value(guards.get(i), context);
            if (!BoolValue.FALSE.equals(truth)) {
                return search.apply(new Item((BoolValue.TRUE.equals(truth) ? values : guards).get(i), context));
            }
        }
        return other == null ? Optional.empty() : search.apply(new Item(other, context));
    }

    private Optional<Culprit> body(Expr.Call call, Context context, Search search) {
        Definition callee = evaluator.engine().definition(call);
        if (callee == null || callee.source().builtIn() || callee.kind() == Definition.Kind.RECURSIVE
                || callee.kind() == Definition.Kind.RECURSIVE_FUNCTION) {
            return Optional.empty();
        }
        return search.apply(new Item(callee.body(), context.enter(call))).map(found -> {
            if (callee.position().algorithm() != null && found.position().plusCalLabel().isPresent()) {
                // The culprit's label and process say more than the definitions that the PlusCal translator puts around it.
                return found;
            }
            List<String> arguments = IntStream.range(0, callee.arity()).mapToObj(i -> {
                Value value = value(call.arguments().get(i), context);
                return callee.parameters().get(i).name() + " = " + (value == null ? text(call.arguments().get(i)) : ValueText.brief(value));
            }).toList();
            return found.in(callee.name() + (arguments.isEmpty() ? "" : "(" + String.join(", ", arguments) + ")") + "  "
                    + callee.body().position());
        });
    }

    /** Searches the body of a quantifier or another binder, for each value of its identifiers. */
    Optional<Culprit> instances(Expr.Bind bind, int index, Context context, Search search) {
        if (index == bind.ranges().size()) {
            return search.apply(new Item(bind.body(), context));
        }
        Expr.Range range = bind.ranges().get(index);
        Expr bound = range.set();
        if (bound == null || !(value(bound, context) instanceof SetValue set) || !set.isEnumerable()) {
            return Optional.empty();
        }
        List<Culprit> found = new ArrayList<>();
        Predicate<Value> finds = element -> {
            evaluator.watch().checkTime();
            Context inner = Binding.bound(context, new Exists(range.symbols(), range.tuple(), bound), element);
            instances(bind, index + 1, inner, search).ifPresent(culprit -> found.add(culprit.where(
                    range.symbols().stream().map(id -> id.name() + " = " + shown(inner.lookup(id))).toList())));
            return !found.isEmpty();
        };
        List<Value> ordered = inOrder(set);
        return (ordered == null ? set.anyMatch(finds) : ordered.stream().anyMatch(finds)) ? Optional.of(found.get(0)) : Optional.empty();
    }
}
