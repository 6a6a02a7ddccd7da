package dev.synod.replay.linearize;

import dev.synod.engine.State;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.Value;
import dev.synod.replay.engine.specification.LoadedSpecification;
import dev.synod.replay.history.Access;
import dev.synod.replay.history.Access.Effect;
import dev.synod.replay.history.Cell;
import dev.synod.replay.history.History;
import dev.synod.replay.linearize.CellTerms.Scope;
import dev.synod.replay.linearize.CellTerms.Term;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.NextRelation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the calls of a specification with one variable as those of a {@link Cell}. A conjunct that is not understood counts as true,
 * so the cell allows all that the specification does: a refutation holds for both, and a linearization has to be confirmed.
 */
@NullMarked
final class CellAccesses {
    private final LoadedSpecification specification;
    private final ActionCalls steps;
    private final @Nullable Value key;
    private final Value variable;
    private final CellTerms terms;

    private CellAccesses(LoadedSpecification specification, ActionCalls steps, @Nullable Value key) {
        this.specification = specification;
        this.steps = steps;
        this.key = key;
        variable = steps.initial().get(0).toArray()[0];
        terms = new CellTerms(specification, key != null);
    }

    /** Returns the cell of the calls on one key, or with a null key on the whole variable; empty if some call has another form. */
    static Optional<Cell> of(LoadedSpecification specification, ActionCalls steps, History history, @Nullable Value key) {
        if (specification.variables().size() != 1 || steps.initial().size() != 1) {
            return Optional.empty();
        }
        try {
            return new CellAccesses(specification, steps, key).cell(history);
        } catch (EvalException e) {
            // The call has no value at a pivot, which need not be reachable.
            return Optional.empty();
        }
    }

    private Optional<Cell> cell(History history) {
        if (IntStream.range(0, history.size()).boxed().flatMap(call -> steps.kind(call).plans().stream()).distinct()
                .anyMatch(plan -> specification.unsteady(plan) != null)) {
            return Optional.empty();
        }
        Map<List<Object>, Optional<Access>> known = new HashMap<>();
        List<Access> accesses = IntStream.range(0, history.size())
                .mapToObj(call -> known.computeIfAbsent(List.of(steps.kind(call), history.isPending(call)),
                        kind -> access(call, history.isPending(call)))).takeWhile(Optional::isPresent).map(Optional::orElseThrow).toList();
        return accesses.size() < history.size() ? Optional.empty() : Cell.of(content(variable), accesses);
    }

    private Object content(Value whole) {
        return CellTerms.plain(key == null ? whole : FunctionValue.cast(whole).apply(key));
    }

    /** A pending call that changes nothing might as well not take effect, so such steps of it are left out. */
    private Optional<Access> access(int number, boolean pending) {
        ActionCall call = steps.kind(number);
        terms.pivots.clear();
        Set<Optional<Effect>> effects = new HashSet<>();
        call.plans().forEach(plan -> along(plan, call).forEach(next -> effects.add(effect(next))));
        if (pending) {
            effects.remove(Optional.of(Effect.KEEP));
        }
        if (call.optional() || effects.size() > 1 || effects.contains(Optional.<Effect>empty())) {
            return Optional.empty();
        }
        Effect effect = effects.stream().flatMap(Optional::stream).findFirst().orElse(Effect.DISABLED);
        Access access = new Access(null, null, effect);
        for (Value pivot : terms.pivots) {
            Object before = CellTerms.plain(pivot);
            State state = new State(new Value[] {key == null ? pivot : FunctionValue.cast(variable).with(key, pivot)});
            List<Object> after = steps.after(state, number).stream().map(to -> content(to.toArray()[0])).distinct().toList();
            if (after.equals(Stream.ofNullable(effect.on(before)).toList())) {
                continue;
            }
            after = after.stream().filter(value -> !pending || !value.equals(before)).toList();
            if (after.size() > 1 || access.pivot() != null) {
                return Optional.empty();
            }
            access = new Access(before, after.isEmpty() ? null : after.get(0), effect);
        }
        return Optional.of(access);
    }

    private Optional<Effect> effect(Term next) {
        Term content = next instanceof CellTerms.Table table ? table.entry() : next;
        if ((next instanceof CellTerms.Table) != (key != null)) {
            return Optional.empty();
        } else if (content instanceof CellTerms.Known known) {
            return Optional.of(new Effect(Access.Change.SET, CellTerms.plain(known.value())));
        }
        return content instanceof CellTerms.Changed changed ? Optional.of(changed.effect()) : Optional.empty();
    }

    /** Returns the next values of the variable that one disjunct may give. */
    private List<Term> along(Plan plan, ActionCall call) {
        Scope scope = new Scope(Map.of(), CellTerms.UNKNOWN, 0);
        for (Map.Entry<String, Value> argument : call.arguments().entrySet()) {
            if (plan.target(call.action(), argument.getKey()) instanceof Plan.Identifier identifier) {
                scope = scope.with(identifier.id(), new CellTerms.Known(argument.getValue()));
            }
        }
        List<Map.Entry<Expr, Scope>> conjuncts = new ArrayList<>();
        List<NextRelation.Node> path = plan.disjunct().path();
        int middle = 0;
        for (int depth = 0; depth < path.size(); depth++) {
            NextRelation.Node node = path.get(depth);
            Scope here = scope;
            if (contradicts(plan, call, depth, scope) || node instanceof NextRelation.Condition condition
                    && CellTerms.is(terms.of(condition.expression(), scope), !condition.holds())) {
                return List.of();
            } else if (node instanceof NextRelation.Call entered) {
                scope = terms.enter(entered.operator(), entered.site().arguments(), scope);
            } else if (node instanceof NextRelation.Conjunction beside) {
                conjuncts.addAll(middle, Stream.concat(beside.before().stream(), beside.after().stream())
                        .map(conjunct -> Map.entry(conjunct, here)).toList());
                middle += beside.before().size();
            }
        }
        conjuncts.add(middle, Map.entry(plan.disjunct().body(), scope));
        return all(conjuncts, CellTerms.UNKNOWN);
    }

    /** Returns whether the next-state relation passes another argument than the call has, as TRUE in {@code Cas(a, b, TRUE)}. */
    private boolean contradicts(Plan plan, ActionCall call, int depth, Scope scope) {
        return call.arguments().entrySet().stream().anyMatch(argument ->
                plan.target(call.action(), argument.getKey()) instanceof Plan.Comparison passed && passed.depth() == depth
                && CellTerms.is(terms.equal(terms.of(passed.expression(), scope), new CellTerms.Known(argument.getValue())), false));
    }

    private List<Term> all(List<Map.Entry<Expr, Scope>> conjuncts, Term before) {
        List<Term> next = List.of(before);
        for (Map.Entry<Expr, Scope> conjunct : conjuncts) {
            next = next.stream().flatMap(each -> after(conjunct.getKey(), conjunct.getValue().withNext(each)).stream()).distinct().toList();
        }
        return next;
    }

    /** Returns what is known of the next value in each way that a formula can be true. */
    private List<Term> after(Expr formula, Scope scope) {
        List<Expr> parts = formula.parts();
        Definition definition = terms.unfolded(formula, scope);
        if (formula.is(Builtin.AND)) {
            return all(parts.stream().map(part -> Map.entry(part, scope)).toList(), scope.next());
        } else if (formula.is(Builtin.OR)) {
            return parts.stream().flatMap(part -> after(part, scope).stream()).toList();
        } else if (formula.is(Builtin.IF)) {
            Term condition = terms.of(parts.get(0), scope);
            return Stream.of(1, 2).filter(arm -> !CellTerms.is(condition, arm == 2)).flatMap(arm -> after(parts.get(arm), scope).stream())
                    .toList();
        } else if (formula instanceof Expr.Let let) {
            return after(let.body(), scope);
        } else if (definition != null) {
            return after(definition.body(), terms.enter(definition, parts, scope));
        } else if (scope.next() instanceof CellTerms.Unknown && formula.is(Builtin.UNCHANGED) && holdsVariable(parts.get(0), scope)) {
            return List.of(terms.variable);
        } else if (scope.next() instanceof CellTerms.Unknown && formula.is(Builtin.EQUAL) && parts.get(0).is(Builtin.PRIME)
                && terms.isVariable(parts.get(0).parts().get(0), scope)) {
            return List.of(terms.of(parts.get(1), scope));
        }
        return CellTerms.is(terms.of(formula, scope), false) ? List.of() : List.of(scope.next());
    }

    private boolean holdsVariable(Expr expr, Scope scope) {
        Definition definition = expr.parts().isEmpty() ? terms.unfolded(expr, scope) : null;
        if (definition != null) {
            return holdsVariable(definition.body(), terms.enter(definition, List.of(), scope));
        }
        return expr.is(Builtin.TUPLE) ? expr.parts().stream().anyMatch(part -> holdsVariable(part, scope)) : terms.isVariable(expr, scope);
    }
}
