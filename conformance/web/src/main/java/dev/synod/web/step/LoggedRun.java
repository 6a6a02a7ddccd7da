package dev.synod.web.step;

import dev.synod.engine.State;
import dev.synod.engine.model.Diagnosis;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.model.Obstacle;
import dev.synod.engine.model.Partial;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.Value;
import dev.synod.replay.TraceWalk;
import dev.synod.replay.result.Attempt;
import dev.synod.replay.result.SourceLocation;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.search.DecodedEvent;
import dev.synod.replay.search.EventReader;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.spec.text.Words;
import dev.synod.trace.Printable;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Continues a run with the events that neither the specification nor the code explains. The variables take the logged values, and the
 * others become unknown. An event after the rejected one is called forbidden only if the trace gives the whole state.
 */
@NullMarked
final class LoggedRun {
    static final String NO_ACTION = "(action not logged)";

    private final TraceWalk walk;
    private final LoadedSpecification specification;
    private final EventReader reader;

    LoggedRun(TraceWalk walk) {
        this.walk = walk;
        specification = walk.specification();
        reader = new EventReader(specification, walk.result().trace(), walk.header());
    }

    /** Adds the remaining events to a run, and reports it if one of them cannot be shown. */
    TraceRun completed(TraceRun run, Consumer<String> notes) {
        RunTree.Node node = run.last();
        try {
            if (node.isRoot()) {
                node = run.tree().take(node, Move.initial(initial()));
                node.events = 0;
            }
            for (int index = node.events; index < walk.events().size(); index++) {
                node = run.tree().take(node, move(node.position(), walk.events().get(index)));
                node.events = index + 1;
            }
        } catch (TraceFormatException | SpecException | EvalException e) {
            notes.accept("Only " + Math.max(0, node.events) + " of " + Words.of(walk.events().size(), "event") + " can be shown: "
                    + e.getMessage());
        }
        return new TraceRun(run.stepping(), run.tree(), node);
    }

    /** Returns the header's initial state, which the specification rejects. */
    private Position initial() {
        Map<String, Value> given = new HashMap<>();
        walk.header().initial().forEach((name, value) -> {
            if (!(value instanceof dev.synod.trace.Value.Except) && !(value instanceof dev.synod.trace.Value.Partial)
                    && !(value instanceof dev.synod.trace.Value.Unlogged)) {
                given.put(name, specification.values().decode(value));
            }
        });
        State logged = new SpecStepping(specification).partial(given, "");
        return logged.isComplete() ? new Position(logged)
                : new Position(specification.initial().get(0)).following(logged, null, specification);
    }

    private Move move(Position from, TraceEvent event) {
        DecodedEvent decoded = reader.read(event, 0, from.state());
        State logged = reader.given(from.state(), event, decoded.node(), 0);
        Map<String, Value> arguments = new LinkedHashMap<>(decoded.args());
        arguments.values().removeIf(Partial.class::isInstance);
        String node = event.hasNode() ? event.node() : "";
        Obstacle obstacle = rejection(event);
        if (obstacle == null && from.unknown().isEmpty() && !decoded.plans().isEmpty() && !EventReader.isDetailed(event)
                && !EventReader.isPartial(event)) {
            Choices allowed = new SpecStepping(specification).moves(from.state(), event.action(), arguments, logged);
            if (allowed.moves().stream().map(move -> move.to().state()).distinct().count() == 1) {
                return allowed.moves().get(0).at(node);
            } else if (logged.isComplete() && allowed.open().isEmpty() && walk.header().hidden().isEmpty()) {
                obstacle = obstacle(from.state(), event, arguments, logged);
            }
        }
        return new Move(obstacle == null ? Move.Kind.LOGGED : Move.Kind.STEP, Objects.requireNonNullElse(event.action(), NO_ACTION),
                arguments, node, from.following(logged, null, specification), obstacle, null, null);
    }

    /** Returns why validation has rejected an event; null if it is another one. */
    private @Nullable Obstacle rejection(TraceEvent event) {
        if (!(walk.result().verdict() instanceof Verdict.Diverged diverged) || diverged.divergence().event().n() != event.n()) {
            return null;
        }
        Attempt attempt = diverged.divergence().closest();
        SourceLocation at = attempt.location();
        return new Obstacle(attempt.action(), attempt.bindings(), new Diagnosis.Described(attempt.conjunct(),
                new dev.synod.spec.resolved.Position(at.module(), at.line(), at.column(), at.line(), at.column()), attempt.reason(),
                attempt.operands().stream().map(operand -> Map.entry(operand.expression(), Printable.line(operand.value(), 300))).toList()),
                attempt.passed());
    }

    private @Nullable Obstacle obstacle(State from, TraceEvent event, Map<String, Value> arguments, State to) {
        ModelEvaluator evaluator = new ModelEvaluator(specification.loaded());
        if (event.action() != null) {
            return evaluator.whyDisabled(from, event.action(), arguments, to).orElse(null);
        }
        return from.equals(to) ? null : specification.actions().stream()
                .flatMap(action -> evaluator.whyDisabled(from, action, Map.of(), to).stream())
                .max(Comparator.comparingInt(Obstacle::passed)).orElse(null);
    }
}
