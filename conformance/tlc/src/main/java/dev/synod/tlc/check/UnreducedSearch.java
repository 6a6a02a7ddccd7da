package dev.synod.tlc.check;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.tlc.check.ModelSearcher.Attempts;
import dev.synod.tlc.result.CheckResult;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Repeats a search without the reductions that may have changed its result. That state space may be far larger.
 *
 * @param first    the reduced search
 * @param recorded whether the user has recorded a result, whose counts are those of the reduced search
 * @param trusted  whether that result may stand as limited if it cannot be confirmed
 */
@NullMarked
record UnreducedSearch(Attempts first, Reductions.Plan plan, boolean recorded, boolean trusted) {
    /** In this time the engine searches about as much as TLC does in the minute that it gets at least. */
    private static final Duration BY_ENGINE = Duration.ofSeconds(8);

    /** Searches the model without the reductions. */
    interface Search {
        /** Takes the time for the engine; if that is empty, the model's own checker searches with the full limit. */
        Attempts run(Optional<Duration> byEngine) throws IOException, InterruptedException;
    }

    /** Returns the search that decides the model, and adds to the warnings if that is the reduced one. */
    Attempts decide(Search search, List<Finding> warnings) throws IOException, InterruptedException {
        Attempts second = second(search);
        String dropped = Reductions.named(plan.dropped());
        if (recorded && confirms(second)) {
            return first.with(Optional.of("a search without " + dropped + " confirmed the result"));
        }
        // A postcondition may be about the reduced search, such as its number of states.
        boolean undecided = isUnfinished(second)
                || (second.result() instanceof CheckResult.AssumptionFailed && !isInvalid());
        if (undecided && plan.mayStand(trusted)) {
            warnings.add(Finding.of(FindingKind.UNTESTED_REDUCTION, "the result assumes that the reduction is valid: "
                    + "a search without " + dropped + " did not confirm it"));
            return first;
        }
        String advice = "; set a longer time limit, or check a smaller model without " + dropped;
        return second.with(Optional.of("searched without " + dropped
                + plan.note().map(why -> ", because " + why).orElse("")
                + (isUnfinished(second) ? advice : "") + second.note().map(note -> "; " + note).orElse("")));
    }

    /**
     * A correct model is often infinite without its VIEW, and a suite would wait for the full limit each time. So the
     * engine goes first where nothing has been found against a trusted result. Whatever it objects to gets the search
     * that a model without a record gets.
     */
    private Attempts second(Search search) throws IOException, InterruptedException {
        if (trusted && !isInvalid() && !(first.result() instanceof CheckResult.ToolCrash)) {
            Attempts quick = search.run(Optional.of(BY_ENGINE.plus(first.result().details().statistics().duration())));
            if (isUnfinished(quick) || confirms(quick)) {
                return quick;
            }
        }
        return search.run(Optional.empty());
    }

    private boolean confirms(Attempts second) {
        if (first.result() instanceof CheckResult.Success) {
            // A reduction can close a cycle, so that a model without a fair behaviour seems to have one.
            return second.result() instanceof CheckResult.Success
                    && Doubts.vacuous(second.found().warnings()).isEmpty();
        }
        return first.result() instanceof CheckResult.LivenessViolation reduced
                && second.result() instanceof CheckResult.LivenessViolation whole
                && (reduced.candidates().isEmpty() || whole.candidates().isEmpty()
                        || !Collections.disjoint(reduced.candidates(), whole.candidates()));
    }

    private boolean isInvalid() {
        return plan.warning().filter(found -> found.kind() == FindingKind.INVALID_REDUCTION).isPresent();
    }

    private static boolean isUnfinished(Attempts attempts) {
        return attempts.result() instanceof CheckResult.LimitReached;
    }
}
