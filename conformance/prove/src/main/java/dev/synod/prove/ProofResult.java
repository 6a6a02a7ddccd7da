package dev.synod.prove;

import dev.synod.spec.finding.Remarks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of a proof.
 *
 * @param module      the proof module's name
 * @param obligations all that had to be proved, in the order of the text
 * @param rests       what the proof rests on besides the solver, a sentence each
 * @param notes       what a person should know who relies on it
 */
public record ProofResult(String module, List<Judged> obligations, List<String> rests, List<String> notes) {
    /** Copies the lists. */
    public ProofResult {
        obligations = List.copyOf(obligations);
        rests = Remarks.copyOf(rests);
        notes = Remarks.copyOf(notes);
    }

    /**
     * One thing that had to be proved.
     *
     * @param name    what it is, in a few words
     * @param step    the name of the action that it is about; empty if there is none
     * @param goal    the conjunct or property that it is about; empty if there is none
     * @param verdict what is known of it
     * @param reason  why it is not proved; empty if it is
     * @param against a counterexample to induction; if the evaluators do not agree to it, it shows a fault of the translation
     */
    public record Judged(String name, String step, String goal, ProofVerdict verdict, String reason,
            Optional<Counterexample> against) {

        /** Returns the explanation of an obligation that is not proved, line by line; nothing if it is proved. */
        public List<String> story() {
            if (verdict == ProofVerdict.PROVED) {
                return List.of();
            }
            List<String> lines = new ArrayList<>(List.of((verdict == ProofVerdict.REFUTED ? "false: " : "unknown: ") + name,
                    "  " + reason));
            against.ifPresent(c -> c.story().forEach(line -> lines.add("  " + line)));
            return lines;
        }
    }

    /** Returns how many obligations are proved. */
    public long proved() {
        return obligations.stream().filter(o -> o.verdict() == ProofVerdict.PROVED).count();
    }

    /** Returns {@code PROVED} only if everything is proved. */
    public ProofVerdict verdict() {
        return obligations.stream().map(Judged::verdict).reduce(ProofVerdict.PROVED, (a, b) -> a == ProofVerdict.REFUTED || b == ProofVerdict.REFUTED
                ? ProofVerdict.REFUTED : a == ProofVerdict.UNKNOWN || b == ProofVerdict.UNKNOWN ? ProofVerdict.UNKNOWN : ProofVerdict.PROVED);
    }
}
