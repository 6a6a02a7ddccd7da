package dev.synod.prove.entry;

import dev.synod.prove.ProofVerdict;
import dev.synod.prove.language.CheckedLeaf;
import dev.synod.prove.language.CheckedProof;
import dev.synod.prove.language.CheckedTheorem;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.results.InductionResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What a {@link ModuleProver} has found.
 *
 * @param proof         the result of each theorem, and of each check of the whole module that has failed
 * @param entries       how each theorem was tried; none if the record has failed its check
 * @param elsewhere     the failed leaves of the theorems that are cited from other modules
 * @param inductions    those of the automatic theorems
 * @param obligations   the same results as one list of obligations, with the same verdict
 * @param byObligations whether the listener has received these, and not the leaves
 */
@NullMarked
public record ModuleResult(Path module, CheckedProof proof, List<ProofEntry> entries, List<CheckedLeaf> elsewhere,
        List<InductionResult> inductions, InductionResult obligations, boolean byObligations, ProofSession session) {
    public ProofVerdict verdict() {
        return proof.verdict();
    }

    /** Returns how much is proved, such as "12 leaves". */
    public String extent() {
        return byObligations ? obligations.proved() + " obligations"
                : proof.theorems().stream().mapToInt(each -> each.leaves().size()).sum() + " leaves";
    }

    /** Returns the lines of a report for each thing that is not proved. */
    public List<List<String>> failures() {
        List<List<String>> all = new ArrayList<>(elsewhere.stream().map(ModuleResult::lines).toList());
        for (CheckedTheorem theorem : proof.theorems()) {
            failedLeaves(theorem).forEach(all::add);
            if (!theorem.upTo().isEmpty()) {
                all.add(List.of(theorem.name() + " relies on unproved statements: "
                        + String.join(", ", new TreeSet<>(theorem.upTo()))));
            }
        }
        return all;
    }

    static Stream<List<String>> failedLeaves(CheckedTheorem theorem) {
        return theorem.leaves().stream().filter(leaf -> leaf.standing() != CheckedLeaf.Standing.PROVED)
                .map(ModuleResult::lines);
    }

    /** Returns the report of a leaf that is not proved. */
    public static List<String> lines(CheckedLeaf leaf) {
        String heading = (leaf.place() + " " + leaf.step()).strip() + " of " + leaf.theorem();
        return Stream.concat(Stream.of(heading), leaf.story().stream()).toList();
    }
}
