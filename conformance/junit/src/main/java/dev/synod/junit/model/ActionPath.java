package dev.synod.junit.model;

import dev.synod.engine.Engine;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One disjunct of the next-state relation.
 *
 * @param layers     what surrounds the body, outermost first
 * @param action     the innermost definition that was entered; null if there is none
 * @param parameters the action's parameters, followed by the identifiers that were bound inside it
 */
@NullMarked
record ActionPath(List<Layer> layers, Expr body, @Nullable Definition action, List<Symbol> parameters) {
    /** The part that an expression plays around the body. */
    enum Role {
        /** A call, a LET or an existential quantifier. */
        SCOPE,
        EARLIER_CONJUNCT, LATER_CONJUNCT
    }

    record Layer(Role role, Expr expr) {
    }

    /** Splits a relation until each disjunct is a known action, or contains none. */
    static List<ActionPath> split(Engine engine, Expr next, Predicate<String> known) {
        List<ActionPath> found = new ArrayList<>();
        new ActionPath(List.of(), next, null, List.of()).split(engine, known, found);
        return found;
    }

    /** Returns the action's name without the prefix of an instance. */
    String name() {
        return action == null ? "" : action.source().name();
    }

    /** Returns whether the body is the whole definition of its action. */
    @SuppressWarnings("ReferenceEquality")
    boolean isWholeAction() {
        return action != null && action.body() == body;
    }

    private void split(Engine engine, Predicate<String> known, List<ActionPath> found) {
        boolean whole = isWholeAction() && (known.test(name()) || !hasKnown(body, known) && !onlyCalls(engine, body));
        List<ActionPath> parts = whole || body.level().atMost(Level.STATE) ? List.of() : parts(engine, known);
        if (parts.isEmpty()) {
            found.add(this);
        }
        parts.forEach(part -> part.split(engine, known, found));
    }

    private List<ActionPath> parts(Engine engine, Predicate<String> known) {
        Definition callee = engine.definition(body);
        if (callee != null && callee.kind() == Definition.Kind.OPERATOR) {
            return List.of(new ActionPath(with(List.of(new Layer(Role.SCOPE, body))), callee.body(), callee,
                    List.copyOf(callee.parameters())));
        } else if (body.is(Builtin.OR)) {
            return body.parts().stream().map(part -> inside(List.of(), part)).toList();
        } else if (body.is(Builtin.IF)) {
            return arms(List.of(body.parts().get(0)), List.of(body.parts().get(1)), body.parts().get(2));
        } else if (body instanceof Expr.Case arms) {
            return arms(arms.guards(), arms.values(), arms.other());
        }
        ActionPath inner = descend(part -> hasKnown(part, known) && !part.level().atMost(Level.STATE));
        return Stream.ofNullable(inner != null ? inner
                : descend(part -> onlyCalls(engine, part) && !part.level().atMost(Level.STATE))).toList();
    }

    private List<ActionPath> arms(List<Expr> guards, List<Expr> values, @Nullable Expr other) {
        List<ActionPath> arms = new ArrayList<>();
        List<Layer> earlier = new ArrayList<>();
        for (int i = 0; i < guards.size(); i++) {
            Expr guard = guards.get(i);
            arms.add(inside(Stream.concat(earlier.stream(), Stream.of(new Layer(Role.EARLIER_CONJUNCT, guard))).toList(), values.get(i)));
            earlier.add(new Layer(Role.EARLIER_CONJUNCT, new Expr.Op(Builtin.NOT, List.of(guard), guard.position())));
        }
        if (other != null) {
            arms.add(inside(earlier, other));
        }
        return arms;
    }

    /** Returns this path extended to the next existential quantifier of the action; null if there is none. */
    @Nullable ActionPath withInnerChoice() {
        ActionPath inner = descend(ActionPath::chooses);
        return inner == null || inner.parameters.size() > parameters.size() ? inner : inner.withInnerChoice();
    }

    private static boolean chooses(Expr expr) {
        return isExists(expr) ? !expr.level().atMost(Level.STATE) : expr instanceof Expr.Let let ? chooses(let.body())
                : expr.is(Builtin.AND) && expr.parts().stream().anyMatch(ActionPath::chooses);
    }

    /** Enters a quantifier, a LET, or the first conjunct that passes a test. */
    private @Nullable ActionPath descend(Predicate<Expr> wanted) {
        if (body instanceof Expr.Let let) {
            return inside(List.of(new Layer(Role.SCOPE, let)), let.body());
        } else if (body instanceof Expr.Bind bind && isExists(bind)) {
            return new ActionPath(with(List.of(new Layer(Role.SCOPE, bind))), bind.body(), action,
                    Stream.concat(parameters.stream(), bound(bind)).toList());
        }
        List<Expr> conjuncts = body.is(Builtin.AND) ? body.parts() : List.of();
        for (int chosen = 0; chosen < conjuncts.size(); chosen++) {
            if (wanted.test(conjuncts.get(chosen))) {
                List<Layer> others = new ArrayList<>();
                conjuncts.subList(0, chosen).forEach(part -> others.add(new Layer(Role.EARLIER_CONJUNCT, part)));
                for (int i = conjuncts.size() - 1; i > chosen; i--) {
                    others.add(new Layer(Role.LATER_CONJUNCT, conjuncts.get(i)));
                }
                return inside(others, conjuncts.get(chosen));
            }
        }
        return null;
    }

    /** Returns the innermost parameter or bound identifier with a name; null if there is none. */
    @Nullable Symbol symbol(String name) {
        return layers.stream().filter(layer -> layer.role() == Role.SCOPE).map(Layer::expr).flatMap(ActionPath::bound)
                .filter(symbol -> symbol.name().equals(name)).reduce((outer, inner) -> inner).orElse(null);
    }

    private static Stream<? extends Symbol> bound(Expr scope) {
        return scope instanceof Expr.Bind bind ? bind.ranges().stream().flatMap(range -> range.symbols().stream())
                : scope instanceof Expr.Call call && call.symbol() instanceof Definition callee ? callee.parameters().stream()
                : Stream.empty();
    }

    private ActionPath inside(List<Layer> more, Expr part) {
        return new ActionPath(with(more), part, action, parameters);
    }

    private List<Layer> with(List<Layer> more) {
        return Stream.concat(layers.stream(), more.stream()).toList();
    }

    private static boolean isExists(Expr expr) {
        return expr instanceof Expr.Bind bind && bind.binder() == Binder.EXISTS
                && bind.ranges().stream().allMatch(range -> range.set() != null);
    }

    private static boolean onlyCalls(Engine engine, Expr expr) {
        return engine.definition(expr) != null || expr instanceof Expr.Bind bind && isExists(bind) && onlyCalls(engine, bind.body())
                || expr.is(Builtin.OR) && expr.parts().stream().anyMatch(part -> onlyCalls(engine, part));
    }

    private static boolean hasKnown(Expr expr, Predicate<String> known) {
        Set<Definition> reached = new HashSet<>();
        Exprs.reach(expr, reached, part -> { });
        return reached.stream().anyMatch(definition -> definition.level() == Level.ACTION && known.test(definition.source().name()));
    }
}
