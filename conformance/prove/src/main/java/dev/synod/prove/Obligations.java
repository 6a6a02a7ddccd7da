package dev.synod.prove;

import dev.synod.prove.counterexamples.Candidate;
import dev.synod.prove.encoding.sorted.Need;
import dev.synod.prove.obligations.induction.Obligation;
import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;

/**
 * Tells the kinds of obligations apart, for Synod's own tools. The released records have only text for them, so this class alone reads it,
 * by the constants from which it is written.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
public final class Obligations {
    /** The reason of an obligation that the solver has neither proved nor refuted. */
    static final String NO_PROOF = "The solver found no proof";

    private Obligations() {
    }

    /** Returns whether it says that the invariant implies a property. */
    public static boolean isProperty(ProofResult.Judged obligation) {
        return obligation.name().startsWith(Obligation.IMPLIES);
    }

    /** Returns whether the solver has given up on it. */
    public static boolean isGivenUp(ProofResult.Judged obligation) {
        return obligation.verdict() == ProofVerdict.UNKNOWN && obligation.reason().startsWith(NO_PROOF);
    }

    /** Returns whether it is open only because the search in the sorted encoding has run out of time or instances. */
    static boolean isUndecided(ProofResult.Judged obligation) {
        return obligation.verdict() == ProofVerdict.UNKNOWN && obligation.reason().equals(NO_PROOF);
    }

    static boolean needsFiniteness(ProofResult.Judged obligation) {
        return obligation.reason().contains(Need.FINITE);
    }

    /** Returns whether its counterexample shows a violation in a reachable state. */
    static boolean isReachablyFalse(ProofResult.Judged obligation) {
        return obligation.against().filter(step -> step.before().isEmpty() || step.reached().contains(Candidate.REACHABLY_FALSE))
                .isPresent();
    }
}
