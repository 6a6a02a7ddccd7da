package dev.synod.prove;

import dev.synod.prove.counterexamples.Candidate;
import dev.synod.spec.finding.Attachments;
import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;

/** Tells the kinds of obligations apart, for Synod's own tools, by what the prover has noted beside the released records. */
@API(status = API.Status.INTERNAL)
@NullMarked
public final class Obligations {
    private static final Attachments<ProofResult.Judged, Traits> TRAITS = new Attachments<>();

    /** Why an obligation is unknown. */
    enum Cause {
        /** The search has run out of time or instances. */
        SEARCH,
        /** Likewise, but there is an unconfirmed counterexample or proof, or a conjunct without a translation. */
        SEARCH_WITH_DOUBT,
        /** A set may be infinite. */
        FINITENESS,
        /** Any other cause, or it is not unknown. */
        OTHER
    }

    private record Traits(boolean property, Cause cause, boolean reachablyFalse) {
    }

    private Obligations() {
    }

    /** Returns whether it says that the invariant implies a property. */
    public static boolean isProperty(ProofResult.Judged obligation) {
        return traits(obligation).property();
    }

    /** Returns whether the solver has given up on it. */
    public static boolean isGivenUp(ProofResult.Judged obligation) {
        return isUndecided(obligation) || traits(obligation).cause() == Cause.SEARCH_WITH_DOUBT;
    }

    /** Returns whether it is open only because the search in the sorted encoding has run out of time or instances. */
    static boolean isUndecided(ProofResult.Judged obligation) {
        return traits(obligation).cause() == Cause.SEARCH;
    }

    static boolean needsFiniteness(ProofResult.Judged obligation) {
        return traits(obligation).cause() == Cause.FINITENESS;
    }

    /** Returns whether its counterexample shows a violation in a reachable state. */
    static boolean isReachablyFalse(ProofResult.Judged obligation) {
        return traits(obligation).reachablyFalse();
    }

    /** Notes what the record says only in words, and returns it. */
    static ProofResult.Judged noted(ProofResult.Judged obligation, boolean property, Cause cause, Optional<Candidate> against) {
        return TRAITS.attach(obligation,
                new Traits(property, cause, against.filter(step -> step.before().isEmpty() || step.reachablyFalse()).isPresent()));
    }

    static ProofResult.Judged proved(String name, String step, String goal, boolean property) {
        return noted(new ProofResult.Judged(name, step, goal, ProofVerdict.PROVED, "", Optional.empty()), property, Cause.OTHER,
                Optional.empty());
    }

    private static Traits traits(ProofResult.Judged obligation) {
        return TRAITS.of(obligation).orElse(new Traits(false, Cause.OTHER, false));
    }
}
