package dev.synod.prove.language;

import dev.synod.prove.obligations.induction.ProofModule;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.Proof;
import dev.synod.spec.Specification;
import dev.synod.spec.Unit;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Tells modules with written proofs from those for automatic induction. */
@NullMarked
final class ProofModules {
    private ProofModules() {
    }

    static boolean hasWrittenProofs(Specification specification) {
        List<Proof> proofs = specification.module().units(Unit.Theorem.class).flatMap(t -> t.proof().stream()).toList();
        return proofs.stream().anyMatch(p -> !(p instanceof Proof.By by) || !by.evidence().definitions().isEmpty()
                || !by.evidence().definitionModules().isEmpty())
                || !proofs.isEmpty() && !mayBeHints(specification);
    }

    /** Hints need a theorem {@code Spec => []P}. One of another module counts only if there is an invariant to prove it with. */
    private static boolean mayBeHints(Specification specification) {
        boolean hasInvariant = specification.find(specification.root(), ProofModule.INVARIANT).isPresent();
        return (hasInvariant ? specification.modules().values().stream() : Stream.of(specification.module()))
                .flatMap(module -> module.units(Unit.Theorem.class)).anyMatch(ProofModules::statesInvariance);
    }

    private static boolean statesInvariance(Unit.Theorem theorem) {
        return theorem.statement() instanceof Formula.Apply implies && implies.operator() == Builtin.IMPLIES
                && implies.arguments().get(1).all().anyMatch(f -> f instanceof Formula.Apply box && box.operator() == Builtin.ALWAYS);
    }
}
