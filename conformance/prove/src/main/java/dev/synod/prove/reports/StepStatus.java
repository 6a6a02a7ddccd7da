package dev.synod.prove.reports;

import dev.synod.spec.finding.Place;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A theorem or step while its module is being checked.
 *
 * @param place the statement with its proof
 * @param status the worst of its obligations and steps
 */
@NullMarked
public record StepStatus(Place place, Status status, List<Obligation> obligations, List<StepStatus> steps) {
    /**
     * The statuses, the worst first. A leaf is pending until it is tried, and searching once a brief attempt has failed. A conditional
     * theorem is proved from something that is not.
     */
    public enum Status { WRONG, OPEN, UNCHECKED, SEARCHING, PENDING, MISSING, OMITTED, CONDITIONAL, UNCONFIRMED, PROVED }

    /** What a step has to show, with the counterexample or advice, and an edit that helps. */
    public record Obligation(Place place, Status status, List<String> lines, Optional<? extends Fix> fix) { }

    /** Returns a step with the worst status of its parts, of which it needs at least one. */
    public static StepStatus of(Place place, List<Obligation> obligations, List<StepStatus> steps) {
        return new StepStatus(place, Stream.concat(obligations.stream().map(Obligation::status), steps.stream().map(StepStatus::status))
                .min(Comparator.naturalOrder()).orElseThrow(), obligations, steps);
    }

    /** Returns this step and all below it, in the order of the text. */
    public Stream<StepStatus> all() {
        return Stream.concat(Stream.of(this), steps.stream().flatMap(StepStatus::all));
    }
}
