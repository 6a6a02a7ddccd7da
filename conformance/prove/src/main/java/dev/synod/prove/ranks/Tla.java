package dev.synod.prove.ranks;

import dev.synod.prove.kernel.obligations.ExprTerms;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Builds, unfolds and prints the formulas of a generated proof. */
@NullMarked
public final class Tla {
    static final Expr TRUE = op(Builtin.TRUE);
    static final Expr FALSE = op(Builtin.FALSE);

    private Tla() {
    }

    static Expr op(Builtin operator, Expr... operands) {
        return new Expr.Op(operator, List.of(operands), Position.NONE);
    }

    static Expr and(List<Expr> formulas) {
        return formulas.isEmpty() ? TRUE : new Expr.Op(Builtin.AND, List.copyOf(formulas), Position.NONE);
    }

    static Expr and(Expr... formulas) {
        return and(List.of(formulas));
    }

    static Expr not(Expr formula) {
        return op(Builtin.NOT, formula);
    }

    static Expr implies(Expr premise, Expr conclusion) {
        return op(Builtin.IMPLIES, premise, conclusion);
    }

    static Expr prime(Expr expr) {
        return op(Builtin.PRIME, expr);
    }

    static Expr always(Expr formula) {
        return op(Builtin.ALWAYS, formula);
    }

    static Expr eventuallyAlways(Expr formula) {
        return op(Builtin.EVENTUALLY, always(formula));
    }

    /** Returns an equivalent formula that the tableau does not take apart. */
    static Expr atom(Expr formula) {
        Expr.Range unused = new Expr.Range(List.of(new Symbol.Bound("unused", 0, Position.NONE)), false, null);
        return new Expr.Bind(Binder.FOR_ALL, List.of(unused), formula, Position.NONE);
    }

    /** Returns each F for which {@code []F} is among some formulas. */
    static Stream<Expr> boxed(List<Expr> formulas) {
        return formulas.stream().filter(each -> each.is(Builtin.ALWAYS)).map(each -> each.parts().get(0));
    }

    static boolean isState(Expr expr) {
        return expr.level().atMost(Level.STATE);
    }

    @SafeVarargs
    static <T> List<T> plus(List<T> first, T... more) {
        List<T> all = new ArrayList<>(first);
        for (T each : more) {
            all.add(each);
        }
        return List.copyOf(all);
    }

    /**
     * Returns the body of a call or a LET; empty for any other expression, and for recursive and standard operators.
     */
    static Optional<Expr> unfolded(Expr expr) {
        if (expr instanceof Expr.Call call && call.symbol() instanceof Definition named && isPlain(named)) {
            return Optional.of(Exprs.unfold(named, call.arguments()));
        } else if (expr instanceof Expr.Let let && let.definitions().stream().allMatch(Tla::isPlain)) {
            Expr body = let.body();
            for (int i = let.definitions().size() - 1; i >= 0; i--) {
                Definition local = let.definitions().get(i);
                Expr meaning = local.arity() == 0 ? local.body()
                        : new Expr.Lambda(local.parameters(), local.body(), local.position());
                body = Exprs.substitute(body, Map.of(local, meaning));
            }
            return Optional.of(body);
        }
        return Optional.empty();
    }

    private static boolean isPlain(Definition definition) {
        return definition.kind() == Definition.Kind.OPERATOR
                && (!definition.source().builtIn() || definition.source().module().equals(ExprTerms.CHANNELS));
    }

    /** Unfolds an expression until its outermost operator shows. */
    static Expr exposed(Expr expr) {
        return unfolded(expr).map(Tla::exposed).orElse(expr);
    }

    /** Returns an expression on one line, with the names that its definitions have in the root module. */
    public static String text(ResolvedSpec spec, Expr expr) {
        if (expr instanceof Expr.Call call && call.symbol().name().matches("[\\w!]+")) {
            return call.symbol().name() + (call.arguments().isEmpty() ? "" : call.arguments().stream()
                    .map(argument -> text(spec, argument)).collect(Collectors.joining(", ", "(", ")")));
        } else if (expr.is(Builtin.BOX_ACTION)) {
            String subscript = text(spec, expr.parts().get(1));
            return "[" + text(spec, expr.parts().get(0)) + "]_"
                    + (subscript.matches("[\\w!]+|<<.*>>") ? subscript : "(" + subscript + ")");
        } else if (expr.is(Builtin.ALWAYS) && expr.parts().get(0).is(Builtin.BOX_ACTION)) {
            return "[]" + text(spec, expr.parts().get(0));
        }
        return spec.text(expr.position()).strip().replaceAll("\\s+", " ");
    }
}
