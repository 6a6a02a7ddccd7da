package dev.synod.course.make;

import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** A named theorem {@code Spec => []P} of a written proof. */
@NullMarked
record WrittenInvariance(ResolvedSpec proof, Step theorem, Expr property) {
    /** Returns the module's last such theorem whose conjuncts have names, passing over corollaries without steps. */
    static Optional<WrittenInvariance> last(ResolvedSpec proof) {
        return all(proof).stream().reduce((earlier, later) -> later.isCorollaryOf(earlier) ? earlier : later);
    }

    private boolean isCorollaryOf(WrittenInvariance earlier) {
        return !(theorem.proof() instanceof Step.Steps) && names(earlier.property).containsAll(names(property));
    }

    /** Returns the module's own such theorems and lemmas whose conjuncts have names. */
    static List<WrittenInvariance> all(ResolvedSpec proof) {
        List<WrittenInvariance> all = new ArrayList<>();
        for (Step step : proof.statements()) {
            if (step.position().module().equals(proof.name()) && step.name() != null && step.claim() instanceof Step.Assert claim
                    && claim.statement().is(Builtin.IMPLIES)) {
                List<Expr> sides = claim.statement().parts();
                if (named(sides.get(0)).isPresent() && sides.get(1).is(Builtin.ALWAYS)
                        && Exprs.conjuncts(sides.get(1).parts().get(0)).stream().allMatch(part -> named(part).isPresent())) {
                    all.add(new WrittenInvariance(proof, step, sides.get(1).parts().get(0)));
                }
            }
        }
        return all;
    }

    static Optional<Definition> named(Expr expr) {
        return expr instanceof Expr.Call call && call.arguments().isEmpty() && call.symbol() instanceof Definition definition
                ? Optional.of(definition) : Optional.empty();
    }

    /** Returns the inductive invariant, if the proof has a step {@code Inv => P} and the module defines {@code Inv}. */
    Optional<Definition> invariant() {
        List<Step> steps = theorem.proof() instanceof Step.Steps written ? written.steps() : List.of();
        for (Step step : steps) {
            if (step.claim() instanceof Step.Assert claim && !claim.suffices() && claim.statement().is(Builtin.IMPLIES)
                    && names(claim.statement().parts().get(1)).equals(names(property))) {
                Optional<Definition> premise = named(claim.statement().parts().get(0))
                        .filter(definition -> proof.definition(definition.name()).equals(Optional.of(definition)))
                        .filter(definition -> steps.stream().anyMatch(other -> isPreserved(definition, other)));
                if (premise.isPresent() && property.position().line() == property.position().endLine()) {
                    return premise;
                }
            }
        }
        return Optional.empty();
    }

    private static List<Optional<Definition>> names(Expr conjunction) {
        return Exprs.conjuncts(conjunction).stream().map(WrittenInvariance::named).toList();
    }

    private static boolean isPreserved(Definition invariant, Step step) {
        return step.claim() instanceof Step.Assert claim && claim.statement().is(Builtin.IMPLIES)
                && claim.statement().parts().get(1).is(Builtin.PRIME)
                && named(claim.statement().parts().get(1).parts().get(0)).equals(Optional.of(invariant));
    }

    /** Changes the module's lines so that the theorem claims the invariant too, which the same steps prove. */
    void claimInvariant(List<String> lines) {
        Position at = property.position();
        String line = lines.get(at.line() - 1);
        lines.set(at.line() - 1, line.substring(0, at.column() - 1) + "(" + invariant().orElseThrow().name() + " /\\ "
                + line.substring(at.column() - 1, at.endColumn()) + ")" + line.substring(at.endColumn()));
    }
}
