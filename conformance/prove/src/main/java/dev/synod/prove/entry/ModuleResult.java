package dev.synod.prove.entry;

import dev.synod.prove.Obligations;
import dev.synod.prove.ProofVerdict;
import dev.synod.prove.language.CheckedLeaf;
import dev.synod.prove.language.CheckedProof;
import dev.synod.prove.language.CheckedTheorem;
import dev.synod.prove.language.Outlines;
import dev.synod.prove.reports.Outline;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import dev.synod.spec.finding.Finding;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * What a {@link ModuleProver} has found.
 *
 * @param theorems   the result of each theorem; empty if one induction has decided the whole module
 * @param inductions that induction, or those of the automatic theorems
 */
@NullMarked
public record ModuleResult(Path module, Optional<CheckedProof> theorems, List<InductionResult> inductions,
        ProofSession session) {
    public ProofVerdict verdict() {
        return theorems.map(CheckedProof::verdict).orElseGet(() -> Obligations.released(inductions.get(0)).verdict());
    }

    /** Returns the parts that only the sorted encoding has accepted. */
    public List<Finding> unconfirmed() {
        return theorems.isPresent() ? session.unconfirmed() : inductions.get(0).unconfirmed();
    }

    public List<String> warnings() {
        return theorems.isPresent() ? session.warnings()
                : inductions.get(0).findings().stream().map(Finding::toString).toList();
    }

    public List<Outline> outline() throws IOException {
        return theorems.isPresent() ? session.outline() : Outlines.of(inductions.get(0), module);
    }

    /** Returns how much is proved, such as "12 leaves". */
    public String extent() {
        return theorems.map(all -> all.theorems().stream().mapToInt(each -> each.leaves().size()).sum() + " leaves")
                .orElseGet(() -> inductions.get(0).proved() + " obligations");
    }

    /** Returns the lines of a report for each thing that is not proved, given those of an obligation. */
    public List<List<String>> failures(Function<Judgement, List<String>> story) {
        List<List<String>> all = new ArrayList<>();
        if (theorems.isEmpty()) {
            inductions.get(0).obligations().stream().filter(each -> !each.isProved()).map(story).forEach(all::add);
            all.add(inductions.get(0).notes());
        }
        for (CheckedTheorem theorem : theorems.map(CheckedProof::theorems).orElse(List.of())) {
            theorem.leaves().stream().filter(leaf -> leaf.standing() != CheckedLeaf.Standing.PROVED)
                    .map(ModuleResult::lines).forEach(all::add);
            if (!theorem.upTo().isEmpty()) {
                all.add(List.of(theorem.name() + " relies on unproved statements: "
                        + String.join(", ", new TreeSet<>(theorem.upTo()))));
            }
        }
        return all;
    }

    /** Returns the report of a leaf that is not proved. */
    public static List<String> lines(CheckedLeaf leaf) {
        List<String> lines = new ArrayList<>(List.of(leaf.place() + " " + leaf.step() + " of " + leaf.theorem()));
        lines.addAll(leaf.story());
        return lines;
    }
}
