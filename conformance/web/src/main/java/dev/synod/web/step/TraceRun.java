package dev.synod.web.step;

import dev.synod.replay.TraceWalk;
import dev.synod.replay.search.ExplainingPath;
import dev.synod.trace.TraceEvent;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The behaviour that explains a trace, as a tree of moves.
 *
 * @param last the last state that the trace reaches
 */
@NullMarked
record TraceRun(Stepping stepping, RunTree tree, RunTree.Node last) {
    /** Follows a trace with the specification alone. */
    static TraceRun of(TraceWalk walk) {
        RunTree tree = new RunTree();
        SpecStepping stepping = new SpecStepping(walk.specification());
        ExplainingPath path = walk.path();
        if (path == null) {
            return new TraceRun(stepping, tree, tree.root());
        }
        RunTree.Node node = tree.take(tree.root(), Move.initial(new Position(path.initial())));
        node.events = 0;
        for (ExplainingPath.Step step : path.steps()) {
            TraceEvent event = step.event() < 0 ? null : walk.events().get(step.event());
            Move move = step.action() == null
                    ? new Move(Move.Kind.STUTTER, "stuttering", Map.of(), "", new Position(step.to()), null, null, null)
                    : Move.step(step.action(), step.arguments(), step.to());
            if (step.action() != null && step.arguments().isEmpty()) {
                move = stepping.moves(node.position().state(), step.action(), Map.of(), step.to()).moves().stream().findFirst()
                        .orElse(move);
            }
            int before = node.events;
            node = tree.take(node, event != null && event.hasNode() ? move.at(event.node()) : move);
            node.events = event == null ? before : before + 1;
        }
        return new TraceRun(stepping, tree, node);
    }

    /** Returns the node after some events, or the last one if the run is shorter. */
    RunTree.Node after(long events) {
        return last.path().stream().filter(node -> node.events >= events).findFirst().orElse(last);
    }

    /** Returns the last node that validation has accepted. */
    RunTree.Node lastGood(TraceWalk walk) {
        return walk.path() == null ? tree.root() : after(walk.result().events());
    }
}
