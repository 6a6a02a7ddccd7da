package dev.synod.engine.model;

import dev.synod.engine.Engine;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Recognizes a VIEW that identifies no states. */
@NullMarked
public final class Views {
    private Views() {
    }

    /** Returns whether a view lists every variable, in nested tuples and records. */
    public static boolean listsAllVariables(Expr view, ResolvedSpec spec) {
        List<Symbol> listed = components(view).filter(Expr.Call.class::isInstance).map(part -> ((Expr.Call) part).symbol()).toList();
        return listed.containsAll(spec.variables());
    }

    /** Returns whether it also lists nothing else, so that the model is the same without it. */
    public static boolean isIdentity(Expr view, Engine engine) {
        return listsAllVariables(view, engine.spec()) && components(view).allMatch(part -> engine.variable(part) != null);
    }

    private static Stream<Expr> components(Expr expr) {
        if (expr instanceof Expr.Call call && call.arguments().isEmpty() && call.symbol() instanceof Definition definition
                && definition.kind() == Definition.Kind.OPERATOR) {
            return components(definition.body());
        }
        boolean isContainer = expr.is(Builtin.TUPLE) || expr instanceof Expr.Fields fields && !fields.set();
        return isContainer ? expr.parts().stream().flatMap(Views::components) : Stream.of(expr);
    }
}
