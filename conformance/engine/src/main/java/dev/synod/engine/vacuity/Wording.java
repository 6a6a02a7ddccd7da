package dev.synod.engine.vacuity;

import dev.synod.spec.resolved.Position;
import org.jspecify.annotations.NullMarked;

/** The words of a finding, which depend on whether the search was complete, and on where the finding is. */
@NullMarked
record Wording(boolean complete, Position place) {

    String isNever(String what) {
        return (complete ? " is never " : " is not ") + what;
    }

    String isAlways(String what) {
        return (complete ? " is always " : " is ") + what;
    }
}
