package dev.synod.web.step;

import dev.synod.replay.TraceWalk;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The part of a run that repeats for ever. The run stutters if it starts and ends at the same node. */
@NullMarked
record Loop(RunTree.Node start, RunTree.Node end) {
    /** Returns the loop that a header names; empty if it names none, or the run does not come back to that state. */
    static Optional<Loop> of(TraceWalk walk, RunTree.Node end) {
        if (!(walk.header().source().get("loop") instanceof dev.synod.trace.Value.Int events)
                || end.events != walk.events().size()) {
            return Optional.empty();
        }
        return end.path().stream().filter(node -> node.events == events.value() && isSame(node.position(), end.position())).findFirst()
                .map(start -> new Loop(start, end));
    }

    /** History variables may go on growing while the code goes in a circle. */
    private static boolean isSame(Position first, Position last) {
        return first.state().equals(last.state())
                || first.machines() != null && last.machines() != null && first.machines().states().equals(last.machines().states());
    }

    /** Returns the node that follows the end. */
    RunTree.Node again() {
        return start.equals(end) ? end : end.path().get(start.depth + 1);
    }

    String text() {
        return switch (end.depth - start.depth) {
            case 0 -> "the run stays forever in the " + (end.depth == 0 ? "initial state" : "state after step " + end.depth);
            case 1 -> "step " + end.depth + " repeats forever";
            default -> "steps " + (start.depth + 1) + " to " + end.depth + " repeat forever";
        };
    }
}
