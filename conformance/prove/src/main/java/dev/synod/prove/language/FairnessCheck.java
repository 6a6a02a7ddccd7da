package dev.synod.prove.language;

import dev.synod.prove.ProofVerdict;
import dev.synod.prove.language.CheckedLeaf.Standing;
import dev.synod.prove.ranks.FairStepProofs;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.sany.ProofReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Makes the result of a proved module unknown if a fair action has a step that the next-state relation lacks. */
@NullMarked
record FairnessCheck(Path module, List<Path> library, ProofReader.Read read, ModuleProofs.Settings settings) {
    private static final String NAME = "The fairness";

    List<Finding> findings() {
        Optional<TheoremCache> cache = Optional.ofNullable(settings.cache())
                .map(folder -> new TheoremCache(folder, read.resolved(), read.syntax()));
        return new FairStepProofs(read.resolved(), module, library, settings.limit())
                .findings(statement -> cache.map(entries -> entries.entry(statement)));
    }

    InductionResult added(InductionResult result, Consumer<Judgement> obligations) {
        List<Finding> findings = result.isProved() ? findings() : List.of();
        if (findings.stream().noneMatch(Finding::refuses)) {
            return result.afterFindings(findings);
        }
        Judgement doubt = Judgement.unknown(NAME, findings.get(0).toString());
        obligations.accept(doubt);
        return result.plus(doubt);
    }

    CheckedProof added(CheckedProof proof, ProofSession session, Consumer<CheckedLeaf> leaves) {
        List<Finding> findings = proof.verdict() == ProofVerdict.PROVED ? findings() : List.of();
        if (findings.stream().noneMatch(Finding::refuses)) {
            session.warn(findings);
            return proof;
        }
        CheckedLeaf leaf = new CheckedLeaf(NAME, "", read.syntax().module().origin(), Standing.UNCHECKED,
                List.of(findings.get(0).toString()));
        leaves.accept(leaf);
        CheckedTheorem doubt = new CheckedTheorem(NAME, List.of(leaf), Set.of());
        session.end(Stream.concat(session.outline().stream(), Stream.of(Outlines.of(read.resolved(), doubt, session)))
                .toList());
        return new CheckedProof(proof.module(), Stream.concat(proof.theorems().stream(), Stream.of(doubt)).toList(),
                proof.rests());
    }
}
