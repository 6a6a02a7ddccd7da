package dev.synod.engine.checks;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Takes temporal formulas apart without evaluating anything. */
@NullMarked
final class Conjuncts {
    private Conjuncts() {
    }

    /** Returns the conjuncts of a formula, looking through the definitions of temporal formulas. */
    static List<Expr> of(Expr formula) {
        Expr plain = unfolded(formula);
        return plain.is(Builtin.AND) && plain.level() == Level.TEMPORAL
                ? plain.parts().stream().flatMap(part -> of(part).stream()).toList() : List.of(plain);
    }

    static Expr unfolded(Expr formula) {
        if (formula.level().atMost(Level.STATE)) {
            return formula;
        } else if (formula instanceof Expr.Let let) {
            return unfolded(let.body());
        } else if (formula instanceof Expr.Call call && call.symbol() instanceof Definition definition
                && definition.kind() == Definition.Kind.OPERATOR) {
            return unfolded(Exprs.unfold(definition, call.arguments()));
        }
        return formula;
    }

    /** Returns whether a formula is more than a conjunction of state predicates, {@code []P}, {@code [][A]_v} and queue formulas. */
    static boolean hasLiveness(Expr formula) {
        return of(formula).stream().anyMatch(conjunct -> {
            if (conjunct instanceof Expr.Bind all && all.binder() == Binder.FOR_ALL) {
                return hasLiveness(all.body());
            }
            return (conjunct.is(Builtin.ALWAYS) ? conjunct.parts().get(0) : conjunct).level() == Level.TEMPORAL
                    && QueueFormula.of(conjunct).isEmpty();
        });
    }

    /** Returns a part of a specification, such as {@code []P}, that excludes some finite behaviors of its next-state relation. */
    static Optional<Expr> safetyAssumption(Expr specification) {
        return of(specification).stream().filter(conjunct -> !isNextStateRelation(conjunct) && restricts(conjunct, true)).findFirst();
    }

    static boolean isNextStateRelation(Expr conjunct) {
        return conjunct.is(Builtin.ALWAYS) && conjunct.parts().get(0).level() == Level.ACTION
                || conjunct instanceof Expr.Bind all && of(all.body()).stream().allMatch(Conjuncts::isNextStateRelation);
    }

    /** Returns whether a formula, or else its negation, has a {@code []P} that is not under {@code <>}. */
    private static boolean restricts(Expr formula, boolean positive) {
        Expr plain = unfolded(formula);
        List<Expr> parts = plain.parts();
        if (plain.level() != Level.TEMPORAL) {
            return false;
        } else if (plain.is(positive ? Builtin.ALWAYS : Builtin.EVENTUALLY)) {
            return parts.get(0).level() != Level.TEMPORAL || restricts(parts.get(0), positive);
        } else if (plain.is(Builtin.NOT)) {
            return restricts(parts.get(0), !positive);
        } else if (plain.is(Builtin.IMPLIES)) {
            Expr unless = new Expr.Op(Builtin.NOT, List.of(parts.get(0)), plain.position());
            return restricts(new Expr.Op(Builtin.OR, List.of(unless, parts.get(1)), plain.position()), positive);
        } else if (plain.is(positive ? Builtin.OR : Builtin.AND)) {
            return parts.stream().allMatch(part -> part.level() != Level.TEMPORAL || restricts(part, positive));
        }
        return (plain.is(Builtin.AND) || plain.is(Builtin.OR) || plain.is(Builtin.IF) || !(plain instanceof Expr.Op))
                && parts.stream().anyMatch(part -> restricts(part, positive));
    }
}
