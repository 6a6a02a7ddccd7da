package dev.synod.engine.model;

import dev.synod.engine.Engine;
import dev.synod.engine.compile.CompiledAction;
import dev.synod.engine.compile.Context.Item;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.spec.resolved.NextRelation.Node;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Symbol.Bound;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Rewrites a disjunct for events that give all of its quantified identifiers, so that they are tested and nothing is searched. */
@NullMarked
public final class BoundAction {
    private BoundAction() {
    }

    /** Returns the disjunct as an action of the named arguments, in their order; null if they do not give every identifier once. */
    public static @Nullable CompiledAction of(Engine engine, Plan plan, String action, List<String> arguments) {
        List<Bound> parameters = new ArrayList<>();
        Map<Integer, List<Expr>> tests = new HashMap<>();
        for (String argument : arguments) {
            Plan.Target target = plan.target(action, argument);
            Bound parameter = target instanceof Plan.Identifier identifier ? identifier.id() : new Bound(argument, 0, Position.NONE);
            if (target == null || parameters.contains(parameter)) {
                return null;
            } else if (target instanceof Plan.Comparison comparison) {
                if (!comparison.expression().level().atMost(Level.STATE)) {
                    return null;
                }
                tests.computeIfAbsent(comparison.depth(), depth -> new ArrayList<>())
                        .add(op(Builtin.EQUAL, List.of(comparison.expression(), Exprs.name(parameter))));
            }
            parameters.add(parameter);
        }
        List<Node> path = plan.disjunct().path();
        Expr whole = plan.disjunct().body();
        for (int depth = path.size(); depth >= 0 && whole != null; depth--) {
            whole = depth == path.size() ? whole : around(path.get(depth), whole, parameters);
            whole = whole == null || !tests.containsKey(depth) ? whole : and(tests.get(depth), whole, List.of());
        }
        return whole == null ? null : engine.top().compiled(parameters, whole);
    }

    /** Returns a disjunct as one action, with all that stands on the path to it. */
    public static Item whole(Plan plan) {
        List<Node> path = plan.disjunct().path();
        Expr whole = plan.disjunct().body();
        for (int depth = path.size() - 1; depth >= 0; depth--) {
            if (path.get(depth) instanceof NextRelation.Exists exists) {
                List<Expr.Range> range = List.of(new Expr.Range(exists.ids(), exists.tuple(), exists.bound()));
                whole = new Expr.Bind(Binder.EXISTS, range, whole, exists.bound().position());
            } else if (path.get(depth) instanceof NextRelation.Condition condition) {
                Expr test = condition.holds() ? condition.expression() : op(Builtin.NOT, List.of(condition.expression()));
                whole = and(List.of(test), whole, List.of());
            } else {
                whole = Objects.requireNonNull(around(path.get(depth), whole, List.of()));
            }
        }
        return new Item(whole, plan.root());
    }

    private static @Nullable Expr around(Node node, Expr inside, List<Bound> given) {
        if (node instanceof NextRelation.Exists exists) {
            return exists.tuple() || !given.containsAll(exists.ids()) || !exists.bound().level().atMost(Level.STATE) ? null
                    : and(List.of(op(Builtin.IN, List.of(Exprs.name(exists.ids().get(0)), exists.bound()))), inside, List.of());
        } else if (node instanceof NextRelation.Condition condition) {
            Expr test = condition.holds() ? condition.expression() : op(Builtin.NOT, List.of(condition.expression()));
            return test.level().atMost(Level.STATE) ? and(List.of(test), inside, List.of()) : null;
        } else if (node instanceof NextRelation.Conjunction conjunction) {
            return and(conjunction.before(), inside, conjunction.after());
        } else if (node instanceof NextRelation.Local local) {
            return new Expr.Let(local.let().definitions(), inside, inside.position());
        }
        NextRelation.Call call = (NextRelation.Call) node;
        Definition operator = call.operator();
        if (operator.arity() == 0) {
            return inside;
        }
        // Unlike the operator itself, a local copy sees the identifiers that are now bound outside of it.
        Definition copy = new Definition(operator.name(), Definition.Kind.OPERATOR, operator.source(), operator.parameters(), true,
                operator.position());
        copy.define(inside, List.of());
        Definition.settle(List.of(copy));
        return new Expr.Let(List.of(copy), new Expr.Call(copy, call.site().arguments(), call.site().position()), inside.position());
    }

    private static Expr and(List<Expr> before, Expr middle, List<Expr> after) {
        return op(Builtin.AND, Stream.of(before, List.of(middle), after).flatMap(List::stream).toList());
    }

    private static Expr op(Builtin operator, List<Expr> operands) {
        return new Expr.Op(operator, operands, Position.NONE);
    }
}
