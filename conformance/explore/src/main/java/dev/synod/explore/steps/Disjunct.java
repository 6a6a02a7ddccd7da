package dev.synod.explore.steps;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.Context;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * One way from the next-state relation to the call of an action.
 *
 * @param layers the quantifiers, conditions, LETs and calls of other definitions on the way, outermost first
 * @param call   the call of the action
 */
@NullMarked
record Disjunct(List<Layer> layers, Expr.Call call) {

    /** What lies between the next-state relation and an action. */
    sealed interface Layer {
    }

    private record Choice(Symbol.Bound symbol, Expr set) implements Layer {
    }

    private record Condition(Expr formula) implements Layer {
    }

    private record Entered(Expr callOrLet) implements Layer {
    }

    /** Selects the values to try for a bound variable. */
    interface Chooser {
        /** Returns some elements of the range, given the position of the action's parameter that the variable is passed as, or -1. */
        List<Value> values(int parameter, SetValue range);
    }

    /** Returns the disjuncts that lead to the actions with the given names. An action that is called in another way has none. */
    static List<Disjunct> of(Engine engine, Expr next, Set<String> actions) {
        List<Disjunct> found = new ArrayList<>();
        split(engine, next, List.of(), actions, found);
        return found;
    }

    private static void split(Engine engine, Expr expr, List<Layer> way, Set<String> actions, List<Disjunct> found) {
        Definition definition = engine.definition(expr);
        if (definition != null && actions.contains(definition.name())) {
            found.add(new Disjunct(way, (Expr.Call) expr));
        } else if (definition != null && definition.kind() == Definition.Kind.OPERATOR) {
            split(engine, definition.body(), with(way, Stream.of(new Entered(expr))), actions, found);
        } else if (expr instanceof Expr.Let let) {
            split(engine, let.body(), with(way, Stream.of(new Entered(let))), actions, found);
        } else if (expr.is(Builtin.OR)) {
            expr.parts().forEach(part -> split(engine, part, way, actions, found));
        } else if (expr.is(Builtin.AND)) {
            List<Expr> steps = expr.parts().stream().filter(part -> !part.level().atMost(Level.STATE)).toList();
            if (steps.size() == 1) {
                split(engine, steps.get(0), with(way, expr.parts().stream().filter(part -> part.level().atMost(Level.STATE))
                        .map(Condition::new)), actions, found);
            }
        } else if (expr instanceof Expr.Bind bind && bind.binder() == Binder.EXISTS
                && bind.ranges().stream().allMatch(range -> range.set() != null && !range.tuple())) {
            split(engine, bind.body(), with(way, bind.ranges().stream()
                    .map(range -> new Choice(range.symbols().get(0), Objects.requireNonNull(range.set())))), actions, found);
        }
    }

    private static List<Layer> with(List<Layer> way, Stream<? extends Layer> more) {
        return Stream.concat(way.stream(), more).toList();
    }

    String action() {
        return call.symbol().name();
    }

    /** Calls back with the arguments and the context of each chosen instance of the action. */
    void instances(Engine engine, Evaluator evaluator, State state, Chooser chooser, BiConsumer<List<Value>, Context> found) {
        new Object() {
            void from(int index, Context context) {
                State unknown = engine.unknown();
                if (index == layers.size()) {
                    found.accept(call.arguments().stream().map(each -> evaluator.value(each, context, state, unknown).settled()).toList(),
                            context);
                } else if (layers.get(index) instanceof Choice choice) {
                    SetValue range = SetValue.cast(evaluator.value(choice.set(), context, state, unknown));
                    chooser.values(parameter(choice.symbol()), range)
                            .forEach(value -> from(index + 1, context.bind(choice.symbol(), value)));
                } else if (layers.get(index) instanceof Entered entered) {
                    Expr expr = entered.callOrLet();
                    from(index + 1, expr instanceof Expr.Let let ? context.enter(let) : context.enter((Expr.Call) expr));
                } else if (evaluator.holds(((Condition) layers.get(index)).formula(), context, state, unknown)) {
                    from(index + 1, context);
                }
            }
        }.from(0, engine.top());
    }

    private int parameter(Symbol symbol) {
        for (int i = 0; i < call.arguments().size(); i++) {
            if (symbol.equals(passed(call.arguments().get(i)))) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the symbol that an argument is, looking through the parameters of the definitions on the way; or else the argument. */
    private Object passed(Expr argument) {
        Expr expr = argument;
        for (int i = layers.size() - 1; i >= 0; i--) {
            if (expr instanceof Expr.Call name && layers.get(i) instanceof Entered entered && entered.callOrLet() instanceof Expr.Call outer
                    && outer.symbol() instanceof Definition callee && callee.parameters().contains(name.symbol())) {
                expr = outer.arguments().get(callee.parameters().indexOf(name.symbol()));
            }
        }
        return expr instanceof Expr.Call name ? name.symbol() : expr;
    }
}
