package dev.synod.course.submission;

import dev.synod.prove.entry.ModuleProver;
import dev.synod.prove.entry.ModuleResult;
import dev.synod.prove.entry.ProofEntry;
import dev.synod.prove.entry.ProofListener;
import dev.synod.prove.obligations.TemporalTheorems;
import dev.synod.prove.results.Judgement;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import dev.synod.spec.sany.ProofReader;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What the automatic proof of a submitted module shows besides invariants.
 *
 * @param stated    what its proved theorems say about the lab's specification
 * @param undecided whether the prover has given up on a premise
 */
@NullMarked
record TemporalClaims(StatedInvariants stated, boolean undecided, List<String> story) {
    static final String IMPLIED = "=> ";

    /** Proves a module that has the step, refinement and liveness theorems of a submitted one, in their order. */
    static TemporalClaims of(ResolvedSpec submitted, String specification, ModuleProver prover, Path module) {
        StatedInvariants stated = new StatedInvariants(submitted.definition(specification).orElseThrow());
        List<Step> theorems = TemporalTheorems.claimed(submitted);
        if (theorems.isEmpty()) {
            return new TemporalClaims(stated, false, List.of("The module states no such theorem."));
        }
        ModuleResult result = prover.prove(module, List.of(), null, ProofListener.NONE);
        List<Judgement> obligations = result.obligations().obligations();
        List<Position> proved = result.entries().stream().filter(ProofEntry::isConfirmed).map(ProofEntry::position).toList();
        // Rewriting may have moved a theorem within its line.
        List<Step> tried = TemporalTheorems.claimed(ProofReader.read(module, List.of()).resolved());
        for (int i = 0; tried.size() == theorems.size() && i < theorems.size(); i++) {
            if (proved.contains(tried.get(i).position())) {
                stated.add(TemporalTheorems.statement(theorems.get(i)));
            }
        }
        return new TemporalClaims(stated, obligations.stream().anyMatch(Judgement::isGivenUp),
                obligations.stream().flatMap(each -> each.story().stream()).toList());
    }
}
