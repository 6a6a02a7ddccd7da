package dev.synod.replay;

import dev.synod.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A step of all instances, with those before it if they are kept. */
@NullMarked
record SharedStep(TraceEvent event, String log, long line, @Nullable SharedStep before) {
    /** Returns whether two chains of the same steps, given by their last ones, have them in different orders. */
    @SuppressWarnings("ReferenceEquality") // Copies of a session share the steps that they took before they parted.
    static boolean differInOrder(@Nullable SharedStep one, @Nullable SharedStep other) {
        SharedStep theirs = other;
        for (SharedStep own = one; own != null && theirs != null && own != theirs; own = own.before) {
            if (own.line != theirs.line || !own.log.equals(theirs.log)) {
                return true;
            }
            theirs = theirs.before;
        }
        return false;
    }

    /** Returns the steps after one, up to and with another, in their order. Null stands for the start. */
    @SuppressWarnings("ReferenceEquality")
    static Iterable<SharedStep> between(@Nullable SharedStep taken, @Nullable SharedStep last) {
        Deque<SharedStep> steps = new ArrayDeque<>();
        for (SharedStep step = last; step != null && step != taken; step = step.before()) {
            steps.push(step);
        }
        return steps;
    }
}
