package dev.synod.junit.model;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.Context;
import dev.synod.engine.model.ActionInstance;
import dev.synod.engine.model.Binding;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.Hole;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.Order;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.spec.resolved.Symbol;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A quantified identifier that a method returns. If its set is too large to enumerate, a few likely values show that the action is enabled,
 * and the value that the method returns is tested afterwards. A call is never made without such a witness, so no correct object fails.
 */
@NullMarked
record OpenResult(Plan plan, Symbol identifier) {
    private static final int LARGEST_ENUMERATED = 10_000;

    /** Returns the result of a method; null if it is no quantified identifier, or the method's arguments depend on it. */
    static @Nullable OpenResult of(ActionPath path, List<Expr> arguments, Symbol result) {
        if (!(path.plan().target(path.name(), result.name()) instanceof Plan.Identifier target)) {
            return null;
        }
        Set<Symbol> dependent = new HashSet<>(Set.of(target.id()));
        Predicate<Expr> depends = expr -> !expr.level().atMost(Level.STATE) || !Collections.disjoint(Exprs.free(expr), dependent);
        for (NextRelation.Node node : path.plan().disjunct().path()) {
            if (node instanceof NextRelation.Exists exists && depends.test(exists.bound())) {
                dependent.addAll(exists.ids());
            } else if (node instanceof NextRelation.Local local) {
                local.let().definitions().stream().filter(definition -> depends.test(definition.body())).forEach(dependent::add);
            } else if (node instanceof NextRelation.Call call) {
                IntStream.range(0, call.site().arguments().size()).filter(i -> depends.test(call.site().arguments().get(i)))
                        .forEach(i -> dependent.add(call.operator().parameters().get(i)));
            }
        }
        return arguments.stream().anyMatch(depends) ? null : new OpenResult(path.plan(), target.id());
    }

    /** Returns whether a quantifier binds the result, to a set that is not enumerated. */
    boolean isOpen(NextRelation.Exists exists, SetValue set) {
        return !exists.tuple() && exists.ids().get(0).equals(identifier) && set.bound() > LARGEST_ENUMERATED;
    }

    /** Returns the candidates that are in a set. */
    static List<Value> within(SetValue set, Collection<Value> candidates) {
        return candidates.stream().filter(candidate -> {
            try {
                return set.contains(candidate);
            } catch (EvalException e) {
                return false;
            }
        }).toList();
    }

    /** Returns likely results: what the action compares, the parts of the state, the integers next to these, and a new string. */
    Set<Value> witnesses(Evaluator evaluator, State from) {
        Witnesses found = new Witnesses(evaluator, from);
        try {
            Binding.of(evaluator, plan).walk(from, evaluator.engine().unknown(), found);
        } catch (EvalException e) {
            // A set or a condition on the path reads the result. The other candidates remain.
        }
        found.add(IntValue.of(0));
        Arrays.stream(from.toArray()).forEach(found::add);
        found.add(IntStream.iterate(1, n -> n + 1).<Value>mapToObj(n -> evaluator.engine().atoms().string("new" + n))
                .filter(text -> !found.values.contains(text)).findFirst().orElseThrow());
        return found.values;
    }

    /** Evaluates the operands of an action with a hole for the result. */
    private final class Witnesses implements Binding.Visitor {
        private final Set<Value> values = new LinkedHashSet<>();
        private final Set<Definition> entered = new HashSet<>();
        private final Evaluator evaluator;
        private final State from;

        Witnesses(Evaluator evaluator, State from) {
            this.evaluator = evaluator;
            this.from = from;
        }

        @Override
        public @Nullable List<Value> choices(NextRelation.Exists exists, SetValue set) {
            return isOpen(exists, set) ? List.of(new Hole()) : null;
        }

        @Override
        public void body(ActionInstance instance) {
            instance.conjuncts().forEach(conjunct -> search(conjunct.expr(), conjunct.context()));
        }

        private void search(Expr expr, Context context) {
            if (expr.level().atMost(Level.STATE) && !expr.is(Builtin.AND)) {
                try {
                    add(evaluator.value(expr, context, from, evaluator.engine().unknown()));
                    return;
                } catch (EvalException e) {
                    // It reads the result, or a guard protects it. Its operands may have values.
                }
            }
            Definition definition = evaluator.engine().definition(expr);
            if (expr instanceof Expr.Let let) {
                search(let.body(), context.enter(let));
            } else if (definition != null && definition.kind() == Definition.Kind.OPERATOR && entered.add(definition)) {
                search(definition.body(), context.enter((Expr.Call) expr));
                entered.remove(definition);
            } else if (!expr.is(Builtin.PRIME) && (expr instanceof Expr.Op || expr instanceof Expr.Case)) {
                expr.parts().forEach(part -> search(part, context));
            }
        }

        private void add(Value value) {
            if (value instanceof SetValue set && set.bound() > LARGEST_ENUMERATED
                    || value instanceof FunctionValue function && !function.domain().isEnumerable()) {
                return;
            }
            values.add(value);
            if (value instanceof IntValue number) {
                values.addAll(List.of(number.plus(IntValue.of(1)), number.minus(IntValue.of(1))));
            } else if (value instanceof SetValue set) {
                Order.sorted(set).forEach(this::add);
            } else if (value instanceof FunctionValue function) {
                add(function.keys());
                Arrays.stream(function.table().values()).forEach(this::add);
            }
        }
    }
}
