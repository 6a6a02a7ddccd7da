package dev.synod.replay.estimate;

import dev.synod.engine.Engine;
import dev.synod.engine.Variable;
import dev.synod.engine.model.Binding;
import dev.synod.engine.model.Partial;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.Hole;
import dev.synod.engine.value.Value;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.spec.resolved.Symbol.Bound;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the steps of a disjunct from one estimated state, and leaves out none. The result has the next value of each variable that
 * all steps determine; it is null if there is certainly no step.
 */
@NullMarked
final class EstimatedSteps {
    private final Engine engine;
    private final ExactValues exact;
    private final EstimatedExpressions expressions;
    private final boolean testsGuards;

    /** @param testsGuards whether to evaluate guards that read the state and to try the elements of quantifiers, which is costly */
    EstimatedSteps(Engine engine, ExactValues exact, EstimatedExpressions expressions, boolean testsGuards) {
        this.engine = engine;
        this.exact = exact;
        this.expressions = expressions;
        this.testsGuards = testsGuards;
    }

    /** Returns the next values by one or the other of two actions. */
    static @Nullable Map<Variable, Derived> either(@Nullable Map<Variable, Derived> one, @Nullable Map<Variable, Derived> other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        Map<Variable, Derived> joined = new HashMap<>();
        one.forEach((variable, next) -> {
            Derived alternative = other.get(variable);
            if (alternative != null) {
                joined.put(variable, next.or(alternative));
            }
        });
        return joined;
    }

    /** Returns the next values by a disjunct with the arguments of an event. Those that are logged in part count as omitted. */
    @Nullable Map<Variable, Derived> of(Plan plan, @Nullable String action, Map<String, Value> arguments) {
        Walk walk = new Walk(plan);
        arguments.forEach((name, value) -> {
            Plan.Target target = value instanceof Partial ? null : plan.target(action, name);
            if (target instanceof Plan.Identifier identifier) {
                walk.identifiers.put(identifier.id(), value);
            } else if (target instanceof Plan.Comparison comparison) {
                walk.comparisons.add(Map.entry(comparison, value));
            }
        });
        return walk.from(0, BoundEstimates.in(Binding.context(plan, 0, quantifier -> new Hole())));
    }

    /** Follows the path to a disjunct, as {@link Binding} does with values. */
    private final class Walk {
        private final Plan plan;
        private final Map<Bound, Value> identifiers = new HashMap<>();
        private final List<Map.Entry<Plan.Comparison, Value>> comparisons = new ArrayList<>();

        Walk(Plan plan) {
            this.plan = plan;
        }

        @Nullable Map<Variable, Derived> from(int depth, BoundEstimates scope) {
            for (Map.Entry<Plan.Comparison, Value> logged : comparisons) {
                if (testsGuards && logged.getKey().depth() == depth
                        && expressions.estimate(logged.getKey().expression(), scope).equalTo(logged.getValue()).is(false)) {
                    return null;
                }
            }
            if (depth == plan.disjunct().path().size()) {
                return asserted(plan.disjunct().body(), scope);
            }
            NextRelation.Node node = plan.disjunct().path().get(depth);
            if (node instanceof NextRelation.Exists exists) {
                return bind(exists, depth, scope);
            } else if (node instanceof NextRelation.Call call) {
                return from(depth + 1, entered(call, depth, scope));
            } else if (node instanceof NextRelation.Local local) {
                return from(depth + 1, scope.inside(local.let()));
            } else if (node instanceof NextRelation.Condition condition) {
                return expressions.estimate(condition.expression(), scope).is(!condition.holds()) ? null : from(depth + 1, scope);
            }
            NextRelation.Conjunction conjunction = (NextRelation.Conjunction) node;
            Map<Variable, Derived> before = all(conjunction.before(), scope);
            return before == null ? null : both(both(before, from(depth + 1, scope)), all(conjunction.after(), scope));
        }

        private @Nullable Map<Variable, Derived> bind(NextRelation.Exists exists, int depth, BoundEstimates scope) {
            if (exists.tuple()) {
                BoundEstimates inside = scope;
                for (Bound name : exists.ids()) {
                    Value logged = identifiers.get(name);
                    inside = inside.with(name, logged == null ? Derived.UNKNOWN : Derived.of(logged));
                }
                return from(depth + 1, inside);
            }
            Bound name = exists.ids().get(0);
            Value logged = identifiers.get(name);
            if (logged == null) {
                return some(name, exists.bound(), scope, inside -> from(depth + 1, inside));
            }
            boolean isAbsent = testsGuards && !expressions.mayBeIn(logged, exists.bound(), scope);
            return isAbsent ? null : from(depth + 1, scope.with(name, Derived.of(logged)));
        }

        /** In every step that explains the event, a logged argument has the logged value. */
        @SuppressWarnings("ReferenceEquality") // The same place in the text.
        private BoundEstimates entered(NextRelation.Call call, int depth, BoundEstimates scope) {
            List<Expr> arguments = call.site().arguments();
            BoundEstimates inside = expressions.entered(call.operator(), arguments, scope);
            for (Map.Entry<Plan.Comparison, Value> logged : comparisons) {
                for (int i = 0; i < arguments.size(); i++) {
                    Bound parameter = call.operator().parameters().get(i);
                    Derived estimated = inside.find(parameter);
                    if (logged.getKey().depth() == depth && logged.getKey().expression() == arguments.get(i)
                            && (estimated == null || !estimated.estimate().equalTo(logged.getValue()).is(true))) {
                        inside = inside.with(parameter, Derived.of(logged.getValue()));
                    }
                }
            }
            return inside;
        }
    }

    private @Nullable Map<Variable, Derived> some(Bound name, Expr set, BoundEstimates scope,
            Function<BoundEstimates, @Nullable Map<Variable, Derived>> body) {
        List<Value> elements = testsGuards ? expressions.elements(expressions.estimate(set, scope).members(Container.SET)) : null;
        if (elements == null) {
            return body.apply(scope.with(name, Derived.UNKNOWN));
        }
        Map<Variable, Derived> next = null;
        for (Value element : elements) {
            next = either(next, body.apply(scope.with(name, Derived.of(element))));
        }
        return next;
    }

    /** Of two conjuncts that determine a variable, either one covers all steps. */
    private static @Nullable Map<Variable, Derived> both(@Nullable Map<Variable, Derived> one, @Nullable Map<Variable, Derived> other) {
        if (one == null || other == null) {
            return null;
        } else if (one.isEmpty() || other.isEmpty()) {
            return one.isEmpty() ? other : one;
        }
        Map<Variable, Derived> merged = new HashMap<>(other);
        merged.putAll(one);
        return merged;
    }

    private @Nullable Map<Variable, Derived> all(List<Expr> conjuncts, BoundEstimates scope) {
        Map<Variable, Derived> next = Map.of();
        for (int i = 0; i < conjuncts.size() && next != null; i++) {
            next = both(next, asserted(conjuncts.get(i), scope));
        }
        return next;
    }

    private @Nullable Map<Variable, Derived> asserted(Expr expr, BoundEstimates scope) {
        if (!exact.mentionsNextState(expr)) {
            // A guard on the arguments alone is cheap, and tells the disjuncts of an action apart.
            boolean isTested = testsGuards || exact.isConstant(expr, scope);
            return isTested && expressions.estimate(expr, scope).is(false) ? null : Map.of();
        }
        List<Expr> parts = expr.parts();
        Definition operator = expressions.plainOperator(expr);
        Variable changed = expr.is(Builtin.EQUAL) && parts.get(0).is(Builtin.PRIME) ? engine.variable(parts.get(0).parts().get(0)) : null;
        if (changed != null) {
            return Map.of(changed, expressions.of(parts.get(1), scope));
        } else if (operator != null) {
            return asserted(operator.body(), expressions.entered(operator, parts, scope));
        } else if (expr instanceof Expr.Let let) {
            return asserted(let.body(), scope.inside(let));
        } else if (expr.is(Builtin.AND)) {
            return all(parts, scope);
        } else if (expr.is(Builtin.OR)) {
            Map<Variable, Derived> next = null;
            for (Expr disjunct : parts) {
                next = either(next, asserted(disjunct, scope));
            }
            return next == null ? null : Collections.unmodifiableMap(next);
        } else if (expr.is(Builtin.IF)) {
            Estimate condition = expressions.estimate(parts.get(0), scope);
            return either(condition.is(false) ? null : asserted(parts.get(1), scope),
                    condition.is(true) ? null : asserted(parts.get(2), scope));
        } else if (expr instanceof Expr.Case cases) {
            return arms(cases, scope);
        } else if (expr.is(Builtin.UNCHANGED)) {
            Map<Variable, Derived> kept = new HashMap<>();
            unchanged(parts.get(0), kept);
            return Collections.unmodifiableMap(kept);
        } else if (expr instanceof Expr.Bind bind && bind.binder() == Binder.EXISTS) {
            return exists(bind, scope);
        }
        return Map.of();
    }

    private @Nullable Map<Variable, Derived> arms(Expr.Case cases, BoundEstimates scope) {
        Map<Variable, Derived> next = null;
        boolean isCovered = false;
        for (int i = 0; i < cases.guards().size(); i++) {
            Estimate guard = expressions.estimate(cases.guards().get(i), scope);
            isCovered |= guard.is(true);
            next = guard.is(false) ? next : either(next, asserted(cases.values().get(i), scope));
        }
        Expr other = cases.other();
        if (other != null) {
            return isCovered ? next : either(next, asserted(other, scope));
        }
        // Without a true guard the action is undefined, which is not false.
        return next == null && !isCovered ? Map.of() : next;
    }

    private @Nullable Map<Variable, Derived> exists(Expr.Bind bind, BoundEstimates scope) {
        Expr.Range first = bind.ranges().get(0);
        Expr set = first.set();
        if (bind.ranges().size() == 1 && first.symbols().size() == 1 && !first.tuple() && set != null) {
            return some(first.symbols().get(0), set, scope, inside -> asserted(bind.body(), inside));
        }
        BoundEstimates inside = scope;
        for (Expr.Range range : bind.ranges()) {
            for (Bound name : range.symbols()) {
                inside = inside.with(name, Derived.UNKNOWN);
            }
        }
        return asserted(bind.body(), inside);
    }

    private void unchanged(Expr expr, Map<Variable, Derived> kept) {
        Variable variable = engine.variable(expr);
        Definition operator = expr.parts().isEmpty() ? expressions.plainOperator(expr) : null;
        if (variable != null) {
            kept.put(variable, expressions.of(variable));
        } else if (operator != null) {
            unchanged(operator.body(), kept);
        } else if (expr.is(Builtin.TUPLE)) {
            expr.parts().forEach(part -> unchanged(part, kept));
        }
    }
}
