package dev.synod.prove.run;

import dev.synod.prove.kernel.obligations.GivenLemmas;
import dev.synod.prove.kernel.obligations.TemporalTheorems;
import dev.synod.prove.ranks.Tla;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The theorems about behaviours that an extended specification states without a proof, and that a module's verdict does not cover. */
@NullMarked
final class UncheckedTheorems {
    private UncheckedTheorems() {
    }

    /** Returns a note for each such theorem that no result, and nothing that a result uses, states. */
    static List<String> notes(ResolvedSpec spec, List<ProofEntry> results) {
        Set<Position> tried = new HashSet<>();
        results.forEach(entry -> addWithUses(entry, tried));
        List<Step> theorems = spec.statements().stream().filter(UncheckedTheorems::isAboutBehaviours).toList();
        List<Expr> covered = theorems.stream().filter(theorem -> tried.contains(theorem.position()) || hasProofElsewhere(spec, theorem))
                .map(TemporalTheorems::statement).toList();
        return theorems.stream()
                .filter(theorem -> covered.stream().noneMatch(other -> Exprs.same(other, TemporalTheorems.statement(theorem))))
                .map(theorem -> "The theorem " + Tla.text(spec, TemporalTheorems.statement(theorem)) + " of "
                        + theorem.position().module() + " is not checked. To prove it, state it again in this module")
                .toList();
    }

    private static void addWithUses(ProofEntry entry, Set<Position> tried) {
        if (tried.add(entry.position())) {
            entry.uses().forEach(use -> use.proof().ifPresent(used -> addWithUses(used, tried)));
        }
    }

    private static boolean isAboutBehaviours(Step step) {
        return step.claim() instanceof Step.Assert theorem && theorem.statement().level() == Level.TEMPORAL && !GivenLemmas.isBundled(step);
    }

    /** A theorem with a proof gets its verdict from its own module, and so does each theorem of a proof module. */
    private static boolean hasProofElsewhere(ResolvedSpec spec, Step theorem) {
        String home = theorem.position().module();
        boolean hasProof = theorem.proof() != null && !(theorem.proof() instanceof Step.Omitted);
        return hasProof || home.endsWith("_proof") || home.equals(spec.name());
    }
}
