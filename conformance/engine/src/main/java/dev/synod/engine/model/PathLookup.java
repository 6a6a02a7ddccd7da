package dev.synod.engine.model;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.FieldEquations;
import dev.synod.engine.compile.FieldEquations.Equation;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FieldPath;
import dev.synod.engine.value.LargeSet;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.spec.resolved.Symbol;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Looks up the elements for a quantifier on the path to a disjunct, as in {@code Accept(s) == \E m \in sent : m.slot =
 * s /\ ...}. The disjunct is false for all others.
 */
@NullMarked
final class PathLookup {
    private final Map<FieldPath, Expr> fields = new LinkedHashMap<>();

    /** Takes the depth of the quantifier on the path. */
    PathLookup(Evaluator evaluator, NextRelation.Disjunct disjunct, int depth) {
        Engine engine = evaluator.engine();
        Expr.Bind bind = (Expr.Bind) from(disjunct, depth);
        for (Equation equation : FieldEquations.of(bind, bind.ranges().get(0), callee -> !engine.isInJava(callee))) {
            List<Value> keys = equation.keys().stream().map(evaluator::value).toList();
            fields.putIfAbsent(new FieldPath(keys, true), equation.value());
        }
    }

    /** Returns a formula that the disjunct implies from a depth on. It leaves out the conditions of IF and CASE. */
    private static Expr from(NextRelation.Disjunct disjunct, int depth) {
        if (depth == disjunct.path().size()) {
            return disjunct.body();
        }
        Expr inside = from(disjunct, depth + 1);
        NextRelation.Node node = disjunct.path().get(depth);
        if (node instanceof NextRelation.Exists exists) {
            Expr.Range range = new Expr.Range(exists.ids(), exists.tuple(), exists.bound());
            return new Expr.Bind(Binder.EXISTS, List.of(range), inside, inside.position());
        } else if (node instanceof NextRelation.Conjunction both) {
            List<Expr> all = Stream.of(both.before(), List.of(inside), both.after()).flatMap(List::stream).toList();
            return new Expr.Op(Builtin.AND, all, inside.position());
        } else if (node instanceof NextRelation.Local local) {
            return new Expr.Let(local.let().definitions(), inside, inside.position());
        } else if (node instanceof NextRelation.Call call) {
            Map<Symbol, Expr> arguments = new HashMap<>();
            for (int i = 0; i < call.operator().arity(); i++) {
                arguments.put(call.operator().parameters().get(i), call.site().arguments().get(i));
            }
            return Exprs.substitute(inside, arguments);
        }
        return inside;
    }

    /** Returns a subset with all the elements for which the disjunct may be true. */
    SetValue candidates(LargeSet all, Evaluator evaluator, Context context, State state) {
        Map<FieldPath, Value> wanted = new LinkedHashMap<>();
        fields.forEach((field, expr) -> {
            try {
                wanted.put(field, evaluator.value(expr, context, state, evaluator.engine().unknown()));
            } catch (EvalException e) {
                // It may be primed, or defined only behind an earlier conjunct, and then excludes nothing.
            }
        });
        return all.candidates(wanted, all.size() / 8);
    }
}
