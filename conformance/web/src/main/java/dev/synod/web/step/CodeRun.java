package dev.synod.web.step;

import dev.synod.engine.State;
import dev.synod.engine.value.EvalException;
import dev.synod.replay.TraceWalk;
import dev.synod.replay.search.DecodedEvent;
import dev.synod.replay.search.EventReader;
import dev.synod.replay.search.ExplainingPath;
import dev.synod.replay.source.SpecException;
import dev.synod.runtime.values.NodeId;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Makes the code take the steps of a trace, also those that the specification forbids. */
@NullMarked
final class CodeRun {
    /** The code takes no more steps than this, because each is compared with the whole network. */
    static final int MOST_STEPS = 2_000;

    private final TraceWalk walk;
    private final CodeStepping<?, ?> code;
    private final EventReader reader;
    private final RunTree tree = new RunTree();

    private CodeRun(TraceWalk walk, CodeStepping<?, ?> code) {
        this.walk = walk;
        this.code = code;
        reader = new EventReader(walk.specification(), walk.result().trace(), walk.header());
    }

    /** Follows a trace as far as the code takes the same steps; empty if the specification alone gets further. */
    static Optional<TraceRun> of(TraceWalk walk, CodeStepping<?, ?> code) {
        ExplainingPath path = walk.path();
        if (path == null || path.events() > MOST_STEPS) {
            return Optional.empty();
        }
        return code.initial(Map.of()).moves().stream().filter(move -> move.to().state().equals(path.initial())).findFirst()
                .map(new CodeRun(walk, code)::follow).filter(run -> run.last().events >= path.events());
    }

    private TraceRun follow(Move initial) {
        RunTree.Node node = tree.take(tree.root(), initial);
        node.events = 0;
        for (int index = 0; index < Math.min(walk.events().size(), MOST_STEPS); index++) {
            TraceEvent event = walk.events().get(index);
            // A trace does not say when a node has come back.
            int acting = code.ensemble().nodes().stream().map(NodeId::name).toList().indexOf(event.node());
            Optional<Move> restart = acting < 0 ? Optional.empty() : code.restart(node.position(), acting);
            Optional<Move> step = step(restart.map(Move::to).orElse(node.position()), event);
            if (step.isEmpty()) {
                break;
            }
            if (restart.isPresent()) {
                node = tree.take(node, restart.get());
                node.events = index;
            }
            node = tree.take(node, step.get());
            node.events = index + 1;
        }
        return new TraceRun(code, tree, node);
    }

    /** Returns the step of the code that has the event's node, action, arguments, state and messages. */
    private Optional<Move> step(Position from, TraceEvent event) {
        try {
            DecodedEvent decoded = reader.read(event, 0, from.state());
            State logged = reader.given(from.state(), event, decoded.node(), 0);
            // Equal messages of different senders make equal events, so one that has not arrived yet comes first.
            return Stream.of(false, true).flatMap(again -> code.moves(from, event.action(), decoded.args(), again).moves().stream())
                    .filter(move -> move.isStep() && move.node().equals(event.node()) && agrees(move.to().state(), logged))
                    .filter(move -> reader.logsSendsOf(decoded, from.state(), move.to().state())).findFirst();
        } catch (TraceFormatException | SpecException | EvalException e) {
            return Optional.empty();
        }
    }

    private boolean agrees(State state, State logged) {
        return walk.specification().variables().values().stream()
                .allMatch(variable -> logged.find(variable) == null || logged.get(variable).equals(state.get(variable)));
    }
}
