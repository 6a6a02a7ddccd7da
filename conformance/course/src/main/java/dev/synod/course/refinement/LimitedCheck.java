package dev.synod.course.refinement;

import dev.synod.spec.finding.FindingKind;
import org.jspecify.annotations.NullMarked;

/** A line of feedback that says what was not checked. Released grades hold feedback as text, so the line shows its id. */
@NullMarked
public final class LimitedCheck {
    private static final String ID = " [" + FindingKind.LIMITED_CHECK.id() + "]";

    private LimitedCheck() {
    }

    /** Returns the line for a message. */
    public static String line(String message) {
        return message + ID;
    }

    /** Returns whether a line is one. */
    public static boolean is(String line) {
        return line.endsWith(ID);
    }
}
