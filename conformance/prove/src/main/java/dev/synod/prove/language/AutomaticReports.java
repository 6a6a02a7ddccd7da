package dev.synod.prove.language;

import dev.synod.prove.language.CheckedLeaf.Standing;
import dev.synod.prove.obligations.Walk;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Reports automatic theorems as leaves. An obligation that several of them lack is explained once. */
@NullMarked
final class AutomaticReports {
    private final Set<Judgement> explained = new HashSet<>();
    private final Set<List<String>> shownNotes = new HashSet<>();

    /** Returns the leaves of a theorem, given what came of trying them as a written proof. */
    List<CheckedLeaf> leaves(Walk.Theorem theorem, List<CheckedLeaf> tried, AutomaticProofs.Outcome outcome) {
        if (outcome.standing() == Standing.PROVED) {
            return tried.stream().map(leaf -> with(leaf, Standing.PROVED, List.of())).toList();
        }
        int last = tried.size() - 1;
        CheckedLeaf whole = tried.get(last);
        // PTL shows that the author meant a written proof, whose verdict then stands.
        boolean meantAsWritten = theorem.leaves().get(last).citesTemporalLogic();
        List<String> story = new ArrayList<>(meantAsWritten ? whole.story() : List.of());
        story.add(meantAsWritten ? "The automatic proof fails too" : "The automatic proof fails");
        if (outcome.failures().stream().anyMatch(explained::contains)) {
            story.add("It needs the induction, which is not proved");
        }
        story.addAll(explain(outcome.failures()));
        if (shownNotes.add(outcome.notes())) {
            story.addAll(outcome.notes());
        }
        List<CheckedLeaf> leaves = new ArrayList<>(tried);
        leaves.set(last, with(whole, meantAsWritten ? whole.standing() : outcome.standing(), story));
        return leaves;
    }

    /** Returns the failures of some inductions that belong to no theorem which has been reported. */
    List<String> remaining(List<InductionResult> results) {
        return explain(results.stream().flatMap(result -> result.obligations().stream()).toList());
    }

    private List<String> explain(List<Judgement> obligations) {
        return obligations.stream().filter(each -> !each.isProved() && explained.add(each))
                .flatMap(each -> each.story().stream()).toList();
    }

    private static CheckedLeaf with(CheckedLeaf leaf, Standing standing, List<String> story) {
        return new CheckedLeaf(leaf.theorem(), leaf.step(), leaf.place(), standing, story);
    }
}
