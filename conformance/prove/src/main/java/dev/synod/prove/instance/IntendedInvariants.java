package dev.synod.prove.instance;

import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the state predicates that a written theorem treats as invariants. */
@NullMarked
public final class IntendedInvariants {
    private IntendedInvariants() {
    }

    /**
     * Returns the properties of a theorem {@code Spec => []P}, and each I for which the theorem or a step of it concludes {@code I'}
     * from I while the module also states {@code Init => I}. A lemma counts only if the module is about one specification.
     */
    public static Optional<SafetyClaim> of(ResolvedSpec spec, Position theorem) {
        List<SafetyClaim> claims = SafetyClaim.of(spec);
        Optional<SafetyClaim> own = claims.stream().filter(claim -> claim.position().equals(theorem)).findFirst();
        if (claims.isEmpty()) {
            return Optional.empty();
        }
        Expr behaviour = own.orElse(claims.get(0)).behaviour();
        if (own.isEmpty() && !claims.stream().allMatch(claim -> Exprs.same(claim.behaviour(), behaviour))) {
            return Optional.empty();
        }
        List<Expr> initial = spec.statements().stream().flatMap(IntendedInvariants::statements)
                .filter(statement -> statement.is(Builtin.IMPLIES) && statement.level() == Level.STATE)
                .filter(statement -> conjuncts(behaviour).anyMatch(part -> Exprs.same(part, statement.parts().get(0))))
                .map(IntendedInvariants::conclusion).filter(formula -> isClosed(spec, formula)).toList();
        List<Expr> all = new ArrayList<>(own.map(SafetyClaim::properties).orElse(List.of()));
        spec.statements().stream().filter(step -> step.position().contains(theorem)).flatMap(IntendedInvariants::statements)
                .flatMap(IntendedInvariants::preserved)
                .flatMap(preserved -> initial.stream().filter(formula -> Exprs.same(formula, preserved))).distinct().forEach(all::add);
        return all.isEmpty() ? Optional.empty() : Optional.of(new SafetyClaim(theorem, behaviour, all));
    }

    /** A statement such as {@code Reset => Idle'} does not claim that Idle is an invariant. */
    private static Stream<Expr> preserved(Expr statement) {
        return Stream.of(conclusion(statement)).filter(goal -> goal.is(Builtin.PRIME)).map(primed -> primed.parts().get(0))
                .filter(formula -> hasUnprimed(statement, formula));
    }

    private static boolean hasUnprimed(Expr whole, Expr formula) {
        return Exprs.same(whole, formula)
                || !whole.is(Builtin.PRIME) && whole.parts().stream().anyMatch(part -> hasUnprimed(part, formula));
    }

    private static boolean isClosed(ResolvedSpec spec, Expr formula) {
        return Exprs.free(formula).isEmpty()
                && Exprs.declared(formula).stream().allMatch(name -> spec.variables().contains(name) || spec.constants().contains(name));
    }

    private static Stream<Expr> conjuncts(Expr behaviour) {
        return Exprs.conjuncts(behaviour).stream().flatMap(part -> part.level() == Level.TEMPORAL && part instanceof Expr.Call call
                && call.symbol() instanceof Definition definition && definition.kind() == Definition.Kind.OPERATOR
                        ? conjuncts(definition.body()) : Stream.of(part));
    }

    private static Stream<Expr> statements(Step step) {
        return Stream.concat(step.claim() instanceof Step.Assert asserted ? Stream.of(asserted.statement()) : Stream.empty(),
                step.proof() instanceof Step.Steps proof ? proof.steps().stream().flatMap(IntendedInvariants::statements) : Stream.empty());
    }

    private static Expr conclusion(Expr statement) {
        if (statement instanceof Expr.Sequent sequent) {
            return conclusion(sequent.goal());
        }
        return statement.is(Builtin.IMPLIES) ? statement.parts().get(1) : statement;
    }
}
