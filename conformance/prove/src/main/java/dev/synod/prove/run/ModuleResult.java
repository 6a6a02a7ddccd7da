package dev.synod.prove.run;

import dev.synod.prove.ProofVerdict;
import dev.synod.prove.induction.result.InductionResult;
import dev.synod.prove.induction.result.Judgement;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.reports.Unconfirmed;
import dev.synod.spec.cache.ProofResults;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What a {@link ModuleProver} has found.
 *
 * @param proof       the result of each theorem, and of each check of the whole module that has failed
 * @param entries     how each theorem was tried; none if the record has failed its check
 * @param lemmas      those of the lemmas about constants, if the module has an induction that they may serve
 * @param elsewhere   the failed leaves of the theorems that are cited from other modules
 * @param inductions  those of the automatic theorems
 * @param obligations the same results as one list of obligations, with the same verdict as the proof
 * @param statements  what the theorems and hints say
 */
@NullMarked
public record ModuleResult(Path module, CheckedProof proof, List<ProofEntry> entries, List<ProofEntry> lemmas,
        List<CheckedLeaf> elsewhere, List<InductionResult> inductions, InductionResult obligations,
        ProofSession session, Statements statements) {
    /** The name of the check that no model beside the module disagrees with the proof. */
    public static final String MODELS = "the proof covers the models beside it";
    /** The name of the check that no finding keeps the module from counting as proved. */
    public static final String FINDINGS = "The check of the findings";
    /** The name of the result for those failures of an induction that belong to none of the module's own theorems. */
    public static final String INDUCTION = "The induction";

    /** Returns the verdict that every tool reports. It is {@code PROVED} only if the kernel has confirmed each theorem. */
    public ProofVerdict verdict() {
        return isUnconfirmed() ? ProofVerdict.UNKNOWN : proof.verdict();
    }

    /** Returns whether every theorem is accepted, but a part of a proof only by the sorted encoding. */
    public boolean isUnconfirmed() {
        return proof.verdict() == ProofVerdict.PROVED && obligations.lacksOnlyConfirmation();
    }

    /** Returns the first reason why the module is not proved; empty if it is. */
    public Optional<Judgement> firstFailure() {
        return isUnconfirmed() ? Optional.of(Judgement.unconfirmed(Unconfirmed.REMEDY)) : obligations.firstFailure();
    }

    /** Returns the provisos, and the assumptions that the proof adds, as the end of a sentence; empty if there are none. */
    public String conditions() {
        List<String> provisos = obligations.provisos();
        List<String> added = statements.addedAssumptions();
        return (provisos.isEmpty() ? "" : ", provided that " + String.join(" and ", provisos))
                + (added.isEmpty() ? "" : "; the proof adds " + String.join("; ", added));
    }

    /** Returns the result in the form in which it is recorded. */
    public ProofResults.Result recorded() {
        return isUnconfirmed() ? ProofResults.Result.UNCONFIRMED : ProofResults.Result.valueOf(verdict().name());
    }

    /** Returns the theorems that the kernel has confirmed. */
    public List<Statements.Theorem> proved() {
        return entries.stream().filter(ProofEntry::isConfirmed).flatMap(entry -> statements.of(entry).stream()).toList();
    }

    /** Returns whether an induction has failed in a way that a further conjunct of the invariant might repair. */
    public boolean mayNeedAConjunct() {
        List<Judgement> all = obligations.obligations();
        return all.stream().noneMatch(Judgement::isReachablyFalse) && all.stream()
                .anyMatch(one -> (one.isRefuted() || one.isGivenUp()) && !one.isTheorem() && !one.goal().isEmpty());
    }

    /** Returns whether an induction has given a theorem its result. */
    public boolean isAutomatic(CheckedTheorem theorem) {
        return entries.stream().anyMatch(entry -> entry.automatic() && entry.result().equals(theorem));
    }

    /** Returns the theorems that are no part of an induction. */
    public List<CheckedTheorem> written() {
        return entries.stream().filter(entry -> !entry.automatic() && !lemmas.contains(entry)).map(ProofEntry::result)
                .toList();
    }

    /** Returns how much is proved, such as "30 obligations and 12 leaves". */
    public String extent() {
        int leaves = written().stream().mapToInt(theorem -> theorem.leaves().size()).sum();
        List<String> parts = new ArrayList<>();
        if (!inductions.isEmpty()) {
            parts.add(obligations.proved() + " obligations");
        }
        if (leaves > 0) {
            parts.add(leaves + " leaves");
        }
        return String.join(" and ", parts);
    }

    /** Returns the lines of a report for each thing that is not proved. */
    public List<List<String>> failures() {
        List<List<String>> all = new ArrayList<>(elsewhere.stream().map(ModuleResult::lines).toList());
        for (CheckedTheorem theorem : proof.theorems()) {
            if (theorem.name().equals(MODELS)) {
                all.add(Judgement.unknown(MODELS, String.join("\n", theorem.leaves().get(0).story())).story());
                continue;
            }
            failedLeaves(theorem).forEach(all::add);
            if (!theorem.upTo().isEmpty() && !theorem.upTo().contains(MODELS)) {
                all.add(List.of(theorem.name() + " relies on unproved statements: "
                        + String.join(", ", new TreeSet<>(theorem.upTo()))));
            }
        }
        if (!inheritedFailures().isEmpty()) {
            all.add(inheritedFailures());
        }
        if (isUnconfirmed()) {
            all.add(Judgement.unconfirmed(Unconfirmed.REMEDY).story());
            all.add(obligations.unconfirmed().stream().map(part -> "  It relies on " + part.message()).toList());
        }
        return all;
    }

    /**
     * Returns the lines that say which theorems of extended modules have failed in a property of their own, and what
     * that means for the module's theorems; none if there is no such theorem.
     */
    public List<String> inheritedFailures() {
        String name = proof.module();
        List<String> open = obligations.obligations().stream().filter(one -> !one.isProved()).map(Judgement::goal).toList();
        List<ProofEntry> own = entries.stream().filter(entry -> entry.position().module().equals(name)).toList();
        List<String> claimed = own.stream().flatMap(entry -> statements.invariants(entry).stream()).toList();
        List<String> lines = new ArrayList<>();
        for (ProofEntry entry : entries) {
            boolean fails = statements.invariants(entry).stream().anyMatch(goal -> open.contains(goal) && !claimed.contains(goal));
            if (fails && !own.contains(entry) && !entry.holds()) {
                lines.add("The theorem " + statements.line(entry) + " is not proved. It stands in the extended module "
                        + entry.position().module() + " (" + entry.position() + "), whose theorems the induction proves too");
            }
        }
        if (!lines.isEmpty() && !own.isEmpty()) {
            lines.add(own.stream().allMatch(ProofEntry::isConfirmed) ? "The theorems of " + name + " itself are proved without it"
                    : "Not all theorems of " + name + " itself are proved either");
        }
        return lines;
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
