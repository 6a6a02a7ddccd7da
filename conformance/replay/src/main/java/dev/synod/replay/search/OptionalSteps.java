package dev.synod.replay.search;

import dev.synod.trace.TraceEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Decides where an optional step of a trace may be left out, and records which of them were ever possible. */
@NullMarked
final class OptionalSteps {
    private final Set<String> seen = new TreeSet<>();
    private final Set<String> possible = new HashSet<>();

    /**
     * Returns whether a step may not have happened in a state.
     *
     * @param taken   whether a step was found that agrees with all that the event says
     * @param enabled looks for one that agrees with its arguments and checks; those alone decide whether it is enabled
     * @param notes   says whether either search may have missed one
     */
    boolean mayBeLeftOut(TraceEvent event, boolean taken, BooleanSupplier enabled, SearchNotes notes) {
        if (!event.details().optional()) {
            return false;
        }
        boolean isEnabled = taken || event.details().ifEnabled() && enabled.getAsBoolean();
        if (event.action() != null) {
            (isEnabled ? possible : seen).add(event.action());
        }
        return !event.details().ifEnabled() || !isEnabled && notes.missed() == null;
    }

    /** Returns whether an event's step may have been left out even where it was possible. It is no evidence that its action occurred. */
    static boolean isUncertain(TraceEvent event) {
        return event.details().optional() && !event.details().ifEnabled();
    }

    /** Returns a warning that lists the actions of optional steps that were never possible, or none. */
    List<String> notes() {
        List<String> never = seen.stream().filter(action -> !possible.contains(action)).toList();
        return never.isEmpty() ? List.of() : List.of("these optional steps were never possible, with their arguments and checks: "
                + String.join(", ", never));
    }
}
