package dev.synod.engine;

import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.value.Order;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A temporal formula as a conjunction of parts that single states and steps can violate, and of the rest.
 *
 * @param rest the conjuncts of any other form, such as fairness and liveness
 */
@NullMarked
public record TemporalFormula(List<Part> parts, List<Item> rest) {
    /** Where a part must hold. */
    public enum When {
        INITIAL("initial predicate"), ALWAYS("invariant"), STEP("action property");

        private final String words;

        When(String words) {
            this.words = words;
        }

        @Override
        public String toString() {
            return words;
        }
    }

    /**
     * A state predicate, or for steps a formula {@code [A]_v}.
     *
     * @param around the LETs, calls with arguments and quantifiers that the context comes from, outermost first
     */
    public record Part(When when, Expr expr, Context context, List<Expr> around) {
        /** Returns the predicate, or the action A. */
        public Expr formula() {
            return when == When.STEP && expr.is(Builtin.BOX_ACTION) ? expr.parts().get(0) : expr;
        }

        /** Returns whether a state, or the step to it, satisfies the part. */
        public boolean holds(Evaluator evaluator, State from, State to, State unknown) {
            return when == When.STEP ? evaluator.holds(expr, context, from, to) : evaluator.holds(expr, context, to, unknown);
        }
    }

    /** Divides a formula. Universal quantifiers over constant sets are expanded. */
    public static TemporalFormula of(Expr formula, Engine engine, Evaluator evaluator) {
        TemporalFormula all = new TemporalFormula(new ArrayList<>(), new ArrayList<>());
        all.split(formula, engine.top(), List.of(), engine, evaluator);
        return all;
    }

    /** Returns the parts of one kind. */
    public List<Part> parts(When when) {
        return parts.stream().filter(part -> part.when() == when).toList();
    }

    private void split(Expr expr, Context context, List<Expr> around, Engine engine, Evaluator evaluator) {
        Definition definition = engine.definition(expr);
        Item argument = expr instanceof Expr.Call name && name.arguments().isEmpty() ? context.argument(name.symbol()) : null;
        if (level(expr, context).atMost(Level.STATE)) {
            parts.add(new Part(When.INITIAL, expr, context, around));
        } else if (argument != null) {
            split(argument.expr(), argument.context(), around, engine, evaluator);
        } else if (expr.is(Builtin.AND)) {
            expr.parts().forEach(part -> split(part, context, around, engine, evaluator));
        } else if (expr instanceof Expr.Let let) {
            split(let.body(), context.enter(let), with(around, let), engine, evaluator);
        } else if (definition != null && definition.kind() == Definition.Kind.OPERATOR
                && expr.parts().stream().anyMatch(Expr.Lambda.class::isInstance)) {
            split(Exprs.unfold(definition, expr.parts()), context, around, engine, evaluator);
        } else if (definition != null && definition.kind() == Definition.Kind.OPERATOR) {
            split(definition.body(), context.enter((Expr.Call) expr), definition.arity() == 0 ? around
                    : with(around, expr), engine, evaluator);
        } else if (expr.is(Builtin.ALWAYS)) {
            always(expr, expr.parts().get(0), context, around, engine);
        } else if (expr instanceof Expr.Bind all && all.binder() == Binder.FOR_ALL && all.ranges().stream()
                .allMatch(range -> range.set() != null && !range.tuple() && level(range.set(), context) == Level.CONSTANT)) {
            List<Context> contexts = List.of(context);
            for (Expr.Range range : all.ranges()) {
                List<Value> elements = Order.sorted(SetValue.cast(
                        evaluator.value(Objects.requireNonNull(range.set()), context, engine.unknown(), engine.unknown())));
                contexts = contexts.stream().flatMap(outer -> elements.stream().map(v -> outer.bind(range.symbols().get(0), v))).toList();
            }
            contexts.forEach(inner -> split(all.body(), inner, with(around, all), engine, evaluator));
        } else {
            rest.add(new Item(expr, context));
        }
    }

    private void always(Expr whole, Expr inside, Context context, List<Expr> around, Engine engine) {
        Definition definition = engine.definition(inside);
        if (level(inside, context).atMost(Level.STATE)) {
            parts.add(new Part(When.ALWAYS, inside, context, around));
        } else if (inside.is(Builtin.BOX_ACTION)) {
            parts.add(new Part(When.STEP, inside, context, around));
        } else if (definition != null && definition.kind() == Definition.Kind.OPERATOR && definition.arity() == 0) {
            always(whole, definition.body(), context, around, engine);
        } else {
            rest.add(new Item(whole, context));
        }
    }

    /** Returns the level of an expression, counting the arguments that its parameters stand for. */
    public static Level level(Expr expr, Context context) {
        Level level = expr.level();
        for (Symbol free : level == Level.TEMPORAL ? Set.<Symbol>of() : Exprs.free(expr)) {
            Item argument = context.argument(free);
            if (argument != null) {
                level = level.max(level(argument.expr(), argument.context()));
            } else if (free instanceof Definition nested && nested.kind() == Definition.Kind.OPERATOR) {
                level = level.max(level(nested.body(), context));
            }
        }
        return level;
    }

    private static List<Expr> with(List<Expr> around, Expr more) {
        return Stream.concat(around.stream(), Stream.of(more)).toList();
    }
}
