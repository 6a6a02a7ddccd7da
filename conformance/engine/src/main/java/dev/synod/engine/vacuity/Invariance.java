package dev.synod.engine.vacuity;

import dev.synod.engine.Evaluator;
import dev.synod.engine.model.Model;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.Renaming;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Symbol;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a formula surely has one value on the states that a reduction identifies. A part of a symmetric formula need not be
 * symmetric: {@code Send(a)} in {@code Send(a) \/ Send(b)} may be enabled in no state that the reduced search keeps.
 */
@NullMarked
final class Invariance {

    private final Model model;
    private final Evaluator evaluator;

    Invariance(Model model) {
        this.model = model;
        this.evaluator = new Evaluator(model.engine());
    }

    /** Returns whether a formula has no CHOOSE that depends on the state, and no constant that a permutation changes. */
    boolean underSymmetry(Expr formula) {
        try {
            return model.symmetry().isEmpty() || isSymmetric(formula, new HashSet<>());
        } catch (EvalException | LimitException e) {
            return false;
        }
    }

    private boolean isSymmetric(Expr expr, Set<Definition> entered) {
        if (!(expr instanceof Expr.Lambda) && Logic.isFixed(expr)) {
            Value value = evaluator.value(expr);
            return model.symmetry().stream().allMatch(permutations -> SetValue.cast(evaluator.value(permutations))
                    .allMatch(permutation -> value.equals(Renaming.apply(value,
                            atom -> Objects.requireNonNullElse(FunctionValue.cast(permutation).get(atom), atom)))));
        } else if (expr instanceof Expr.Bind bind && bind.binder() == Binder.CHOOSE) {
            return false;
        } else if (expr instanceof Expr.Call call && !isSymmetric(call.symbol(), entered)) {
            return false;
        }
        return (expr instanceof Expr.Let let ? List.of(let.body()) : expr.parts()).stream().allMatch(part -> isSymmetric(part, entered));
    }

    private boolean isSymmetric(Symbol symbol, Set<Definition> entered) {
        if (symbol instanceof Definition definition) {
            boolean standard = definition.source().builtIn() && (definition.is("TLC", ":>") || definition.is("TLC", "@@")
                    || Set.of("Naturals", "Integers", "Sequences", "FiniteSets", "Bags").contains(definition.source().module()));
            return standard
                    || !model.engine().isInJava(definition) && (!entered.add(definition) || isSymmetric(definition.body(), entered));
        }
        return !(symbol instanceof Symbol.Declared declared) || declared.isVariable();
    }

    /** Returns whether the view lists every variable that a formula mentions. */
    boolean underView(Expr formula) {
        Set<Symbol> listed = new HashSet<>();
        list(Objects.requireNonNull(model.view()), listed);
        return Exprs.declared(formula).stream().filter(Symbol.Declared::isVariable).allMatch(listed::contains);
    }

    private static void list(Expr view, Set<Symbol> found) {
        Expr expr = Logic.unfolded(view);
        if (expr instanceof Expr.Call call) {
            found.add(call.symbol());
        } else if (expr.is(Builtin.TUPLE) || expr instanceof Expr.Fields fields && !fields.set()) {
            expr.parts().forEach(part -> list(part, found));
        }
    }
}
