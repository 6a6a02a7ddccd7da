package dev.synod.replay.linearize;

import dev.synod.engine.Evaluator;
import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.model.ActionInstance;
import dev.synod.engine.model.Binding;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.Hole;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the values to try for an identifier that a call does not give and whose set is too large to enumerate, such as the result of a
 * call that timed out. It reads them off conjuncts such as {@code x = Head(items)}, {@code x \in pool} and {@code x <= stock}.
 *
 * <p>The identifier is bound to a {@link Hole}. Some operators take a hole for a value that equals nothing, so no expression that mentions
 * one is evaluated.
 */
@NullMarked
final class UnknownResult implements Binding.Visitor {
    static final int LARGEST_ENUMERATED = 64;
    private static final int MOST_VALUES = 10_000;

    private final NextRelation.Exists quantifier;
    private final SetValue set;
    private final Branches branches;
    private final Evaluator evaluator;
    private final ModelEvaluator steps;
    private final Plan plan;
    private final Map<Expr, List<Symbol>> names;
    /** The identifiers that are bound to holes. */
    private final Set<Symbol> open = new HashSet<>();
    private final Set<Value> found = new LinkedHashSet<>();
    private boolean complete = true;
    /** Whether more than the conjuncts at hand may depend on the result, so that no value stands for others. */
    private boolean needsLimit;

    /** The last parameter caches the bound names of expressions, by identity. */
    UnknownResult(Plan plan, Binding binding, NextRelation.Exists quantifier, SetValue set, Branches branches,
            ModelEvaluator steps, Map<Expr, List<Symbol>> names) {
        this.steps = steps;
        this.names = names;
        this.quantifier = quantifier;
        this.set = set;
        this.plan = plan;
        this.branches = branches;
        evaluator = branches.evaluator();
        try {
            binding.walk(branches.from(), evaluator.engine().unknown(), this);
        } catch (EvalException e) {
            complete = false;
        }
    }

    /** Returns whether no other values lead to further states. */
    boolean isComplete() {
        return complete;
    }

    List<Value> values() {
        return found.stream().filter(set::contains).toList();
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable List<Value> choices(NextRelation.Exists exists, SetValue range) {
        if (mayUseHole(exists.bound())) {
            complete = false;
        }
        if (exists != quantifier && (range.bound() <= LARGEST_ENUMERATED || exists.tuple())) {
            return null;
        }
        open.add(exists.ids().get(0));
        return List.of(new Hole());
    }

    private boolean mayUseHole(Expr bound) {
        return !open.isEmpty() && Exprs.free(bound).stream().anyMatch(name -> open.contains(name) || plan.disjunct().path().stream()
                .noneMatch(node -> node instanceof NextRelation.Exists exists && exists.ids().contains(name)));
    }

    @Override
    public void notMember(NextRelation.Exists exists, Value value, Context context) {
        complete &= !isOpen(new Item(exists.bound(), context));
    }

    @Override
    public void condition(NextRelation.Condition condition, Context context) {
        complete &= !isOpen(new Item(condition.expression(), context));
    }

    @Override
    public void notEqual(Expr expression, Value given, Value actual, Context context) {
        complete &= !isOpen(new Item(expression, context));
    }

    @Override
    public void body(ActionInstance instance) {
        // What the path has evaluated is not among the conjuncts.
        needsLimit = Stream.concat(plan.compared().stream(), plan.disjunct().path().stream().flatMap(UnknownResult::evaluated))
                .anyMatch(expr -> mentions(new Item(expr, instance.context())));
        solve(instance.conjuncts(), instance.conjuncts());
    }

    private static Stream<Expr> evaluated(NextRelation.Node node) {
        if (node instanceof NextRelation.Condition condition) {
            return Stream.of(condition.expression());
        }
        return node instanceof NextRelation.Exists exists ? Stream.of(exists.bound()) : Stream.of();
    }

    /** Takes the conjuncts that have not been looked at, and all conjuncts. */
    private void solve(List<Item> fresh, List<Item> branch) {
        boolean solved = fresh.stream().anyMatch(item -> BoolValue.FALSE.equals(value(item)) || solves(item))
                || branch.stream().anyMatch(item -> splits(item, items -> solve(items, branch.stream()
                        .flatMap(each -> each.equals(item) ? items.stream() : Stream.of(each)).toList())))
                || solvesAfterStep(branch) || hasWitness(branch) || isBounded(branch);
        complete &= solved;
    }

    private boolean solves(Item guard) {
        if (guard.expr().is(Builtin.EQUAL)) {
            return matches(part(guard, 0), value(part(guard, 1))) || matches(part(guard, 1), value(part(guard, 0)));
        } else if ((guard.expr().is(Builtin.IN) || guard.expr().is(Builtin.SUBSET_OF)) && value(part(guard, 1)) instanceof SetValue right) {
            SetValue all = guard.expr().is(Builtin.IN) ? right : Sets.subsets(right);
            return all.bound() <= MOST_VALUES && all.allMatch(element -> matches(part(guard, 0), element));
        }
        return false;
    }

    /** Takes the part of a value at which a pattern has the result. */
    private boolean matches(Item pattern, @Nullable Value value) {
        if (value != null && isResult(pattern)) {
            found.add(value);
            return true;
        }
        if (!(value instanceof FunctionValue function)) {
            return false;
        }
        if (pattern.expr() instanceof Expr.Fields fields && !fields.set()) {
            return IntStream.range(0, fields.names().size())
                    .anyMatch(i -> matches(part(pattern, i), function.get(evaluator.engine().atoms().string(fields.names().get(i)))));
        }
        return pattern.expr().is(Builtin.TUPLE)
                && IntStream.range(0, pattern.expr().parts().size())
                        .anyMatch(i -> matches(part(pattern, i), function.get(IntValue.of(i + 1L))));
    }

    /** Solves an equation such as {@code r = n'} in each state to which the other conjuncts about the step lead. */
    private boolean solvesAfterStep(List<Item> branch) {
        List<Item> others = branch.stream().filter(item -> !isOpen(item)).toList();
        return branch.stream().filter(item -> item.expr().is(Builtin.EQUAL)).anyMatch(equation -> IntStream.of(0, 1)
                .anyMatch(side -> isResult(part(equation, side)) && takesAfter(others, part(equation, 1 - side))));
    }

    private boolean takesAfter(List<Item> step, Item result) {
        try {
            return !isOpen(result) && !step.isEmpty() && !steps.successors(step, branches.from(), to -> {
                found.add(evaluator.value(result.expr(), result.context(), branches.from(), to));
                return false;
            });
        } catch (EvalException e) {
            return false;
        }
    }

    /** Replaces a conjunct that mentions the result by simpler ones, once for each way in which it can be true. */
    private boolean splits(Item item, Consumer<List<Item>> instead) {
        Expr expr = item.expr();
        List<Item> parts = expr.parts().stream().map(part -> new Item(part, item.context())).toList();
        Definition definition = evaluator.engine().definition(expr);
        if (!mentions(item)) {
            return false;
        } else if (expr.is(Builtin.AND)) {
            instead.accept(parts);
        } else if (expr.is(Builtin.OR)) {
            parts.forEach(part -> instead.accept(List.of(part)));
        } else if (expr instanceof Expr.Let let) {
            instead.accept(List.of(new Item(let.body(), item.context().enter(let))));
        } else if (definition != null && definition.kind() == Definition.Kind.OPERATOR && !definition.source().builtIn()) {
            instead.accept(List.of(new Item(definition.body(), item.context().enter((Expr.Call) expr))));
        } else if (expr.is(Builtin.IF) || expr.is(Builtin.IMPLIES) || expr instanceof Expr.Case) {
            arms(parts, expr.is(Builtin.IMPLIES), instead);
        } else if (expr instanceof Expr.Bind bind && bind.binder() == Binder.EXISTS && parts.size() == 2
                && !bind.ranges().get(0).tuple() && value(parts.get(0)) instanceof SetValue all && all.bound() <= MOST_VALUES) {
            Symbol.Bound name = bind.ranges().get(0).symbols().get(0);
            all.forEach(value -> instead.accept(List.of(new Item(bind.body(), item.context().bind(name, value)))));
        } else {
            return false;
        }
        return true;
    }

    /** Takes conditions and their arms in turn, and perhaps a last arm without a condition. */
    private void arms(List<Item> parts, boolean elseTrue, Consumer<List<Item>> instead) {
        if (parts.size() >= 2) {
            Value condition = value(parts.get(0));
            needsLimit |= condition == null;
            if (!BoolValue.FALSE.equals(condition)) {
                instead.accept(parts.subList(condition == null ? 0 : 1, 2));
            }
            if (!BoolValue.TRUE.equals(condition)) {
                arms(parts.subList(2, parts.size()), elseTrue, instead);
            }
        } else if (elseTrue || !parts.isEmpty()) {
            instead.accept(parts);
        }
    }

    /** Where the next state does not depend on the result, one value that satisfies the guards stands for all. */
    private boolean hasWitness(List<Item> branch) {
        List<Item> about = branch.stream().filter(this::mentions).toList();
        if (needsLimit || !about.stream().allMatch(item -> limit(item, true) != null || limit(item, false) != null)) {
            return false;
        }
        IntValue low = tightest(about, false);
        IntValue high = tightest(about, true);
        Optional<Value> witness = Stream.concat(Stream.<Value>concat(Stream.ofNullable(low), Stream.ofNullable(high)), samples())
                .filter(value -> about.isEmpty() || value instanceof IntValue number && (low == null || low.compare(number) <= 0)
                        && (high == null || number.compare(high) <= 0)).filter(set::contains).findFirst();
        witness.ifPresent(found::add);
        return witness.isPresent();
    }

    private Stream<Value> samples() {
        List<Value> samples = new ArrayList<>();
        if (set.isEnumerable()) {
            set.anyMatch(samples::add);
            return samples.stream();
        }
        return Stream.of(IntValue.of(0), IntValue.of(1), evaluator.engine().atoms().string(""), ArraySet.EMPTY, TupleValue.of());
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isBounded(List<Item> guards) {
        IntValue low = tightest(guards, false);
        low = low == null && set == Sets.NAT ? IntValue.of(0) : low;
        IntValue high = tightest(guards, true);
        if (low == null || high == null || Sets.interval(low, high).bound() > MOST_VALUES) {
            Stream.concat(Stream.ofNullable(low), Stream.ofNullable(high)).forEach(found::add);
            return false;
        }
        Sets.interval(low, high).forEach(found::add);
        return true;
    }

    private @Nullable IntValue tightest(List<Item> guards, boolean upper) {
        Stream<IntValue> limits = guards.stream().flatMap(guard -> Stream.ofNullable(limit(guard, upper)));
        return (upper ? limits.min(IntValue::compare) : limits.max(IntValue::compare)).orElse(null);
    }

    /** Returns the greatest or the least result that a comparison allows; null for any other conjunct. */
    private @Nullable IntValue limit(Item guard, boolean upper) {
        int operator = guard.expr() instanceof Expr.Call call && call.symbol() instanceof Definition definition
                && definition.source().builtIn() ? List.of("<", ">", "\\leq", "\\geq").indexOf(definition.source().name()) : -1;
        int side = upper ? operator % 2 : 1 - operator % 2;
        if (operator >= 0 && isResult(part(guard, side)) && value(part(guard, 1 - side)) instanceof IntValue limit) {
            return operator < 2 ? limit.plus(IntValue.of(upper ? -1 : 1)) : limit;
        }
        return null;
    }

    private static Item part(Item item, int index) {
        return new Item(item.expr().parts().get(index), item.context());
    }

    /** Returns the value of an expression in the state before the step; null if it has none, or may need a hole. */
    private @Nullable Value value(Item item) {
        try {
            return isOpen(item) || !branches.isGuard(item) ? null
                    : evaluator.value(item.expr(), item.context(), branches.from(), evaluator.engine().unknown());
        } catch (EvalException e) {
            return null;
        }
    }

    private boolean isResult(Item item) {
        if (!(item.expr() instanceof Expr.Call name)) {
            return false;
        }
        if (name.symbol() instanceof Definition local && local.isNested() && local.kind() == Definition.Kind.OPERATOR) {
            return isResult(new Item(local.body(), item.context().enter(name)));
        }
        Item argument = item.context().argument(name.symbol());
        return argument != null ? isResult(argument) : quantifier.ids().contains(name.symbol());
    }

    private boolean mentions(Item item) {
        return uses(item, quantifier.ids());
    }

    private boolean isOpen(Item item) {
        return uses(item, open);
    }

    private boolean uses(Item item, Collection<? extends Symbol> wanted) {
        for (Symbol name : names.computeIfAbsent(item.expr(), UnknownResult::boundNames)) {
            Item argument = item.context().argument(name);
            if (argument == null ? wanted.contains(name) : uses(argument, wanted)) {
                return true;
            }
        }
        return false;
    }

    private static List<Symbol> boundNames(Expr expr) {
        Set<Symbol> found = new LinkedHashSet<>(Exprs.free(expr));
        for (Symbol free : List.copyOf(found)) {
            if (free instanceof Definition local) {
                Exprs.reach(local.body(), new HashSet<>(), part -> {
                    if (part instanceof Expr.Call call && call.symbol() instanceof Symbol.Bound name) {
                        found.add(name);
                    }
                });
            }
        }
        return List.copyOf(found);
    }
}
