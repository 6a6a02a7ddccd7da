package dev.synod.engine.compile;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the equations {@code m.field = e} that an element m must satisfy to matter to a binder: to make the body of
 * {@code \E}, CHOOSE or a filter true, or that of {@code \A} false. The expression e is known before the loop.
 */
@NullMarked
public final class FieldEquations {
    private static final int MOST_UNFOLDED = 16;

    /** The keys lead to the field, which may be nested. */
    public record Equation(List<Expr> keys, Expr value) {
    }

    private final Predicate<Definition> isInTla;
    private final Symbol element;
    private final Set<Symbol> inner = new HashSet<>();
    private final List<Equation> found = new ArrayList<>();
    private int unfolded;

    private FieldEquations(Predicate<Definition> isInTla, Symbol element) {
        this.isInTla = isInTla;
        this.element = element;
    }

    /** Takes one of a binder's ranges, and a test of whether an operator means what its body says. */
    public static List<Equation> of(Expr.Bind bind, Expr.Range range, Predicate<Definition> isInTla) {
        if (range.tuple() || range.symbols().size() != 1 || bind.binder() == Binder.IMAGE
                || bind.binder() == Binder.FUNCTION) {
            return List.of();
        }
        FieldEquations search = new FieldEquations(isInTla, range.symbols().get(0));
        search.enter(bind, bind.binder() != Binder.FOR_ALL);
        return search.found;
    }

    /** Returns the body of a top-level operator for the arguments of a call; null for any other expression. */
    static @Nullable Expr unfolded(Expr expr, Predicate<Definition> isInTla) {
        return expr instanceof Expr.Call call && call.symbol() instanceof Definition callee && !callee.isNested()
                && callee.kind() == Definition.Kind.OPERATOR && !callee.source().builtIn() && isInTla.test(callee)
                ? Exprs.unfold(callee, call.arguments()) : null;
    }

    private void enter(Expr.Bind bind, boolean truth) {
        bind.ranges().forEach(range -> inner.addAll(range.symbols()));
        collect(bind.body(), truth);
    }

    /** Adds the equations that follow if a formula has a truth value. */
    private void collect(Expr formula, boolean truth) {
        List<Expr> parts = formula.parts();
        if (formula.is(truth ? Builtin.AND : Builtin.OR)) {
            parts.forEach(part -> collect(part, truth));
        } else if (formula.is(Builtin.IMPLIES) && !truth) {
            collect(parts.get(0), true);
            collect(parts.get(1), false);
        } else if (formula.is(Builtin.NOT)) {
            collect(parts.get(0), !truth);
        } else if (formula.is(truth ? Builtin.EQUAL : Builtin.UNEQUAL)) {
            add(parts.get(0), parts.get(1));
            add(parts.get(1), parts.get(0));
        } else if (formula instanceof Expr.Bind bind && bind.binder() == (truth ? Binder.EXISTS : Binder.FOR_ALL)) {
            enter(bind, truth);
        } else if (formula instanceof Expr.Let let) {
            inner.addAll(let.definitions());
            collect(let.body(), truth);
        } else if (formula instanceof Expr.Call && Exprs.free(formula).contains(element)
                && ++unfolded <= MOST_UNFOLDED) {
            Expr body = unfolded(formula, isInTla);
            if (body != null) {
                collect(body, truth);
            }
        }
    }

    private void add(Expr field, Expr value) {
        List<Expr> keys = new ArrayList<>();
        Expr base = field;
        while (base instanceof Expr.Index index && index.argument() instanceof Expr.Literal) {
            keys.add(0, index.argument());
            base = index.function();
        }
        if (base instanceof Expr.Call name && name.symbol().equals(element)
                && Collections.disjoint(inner, Exprs.free(value))
                && value.level().atMost(Level.STATE)) {
            found.add(new Equation(keys, value));
        }
    }
}
