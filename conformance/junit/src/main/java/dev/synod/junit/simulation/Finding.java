package dev.synod.junit.simulation;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A run that does not pass.
 *
 * @param reason   one line that shrinking preserves: an action and its false conjunct, a violated property, or the class of an exception
 * @param schedule repeats the run up to the failure
 * @param details  the diagnostic
 * @param trace    the text of the trace
 * @param thrown   what a node threw, if that is the reason
 */
@NullMarked
public record Finding(String reason, Schedule schedule, String details, String trace, @Nullable Throwable thrown) {
    /** The reason if the same schedule gives two different traces. */
    public static final String NONDETERMINISTIC = "the run is not deterministic";
    /** The reason if a trace can be neither accepted nor rejected. */
    public static final String UNDECIDED = "the trace cannot be validated";
    /** The reason if a healthy node executes no new request after the faults. */
    public static final String NO_PROGRESS = "no progress after the faults";

    @Override
    public String toString() {
        return reason + "\n" + details + "\n  schedule  " + schedule;
    }
}
