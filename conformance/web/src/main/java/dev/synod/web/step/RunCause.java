package dev.synod.web.step;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.model.Diagnosis.Guard;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.Obstacle;
import dev.synod.replay.explanation.GuardCauses;
import dev.synod.replay.explanation.RecentChanges;
import dev.synod.replay.report.TraceJson;
import dev.synod.replay.result.Cause;
import dev.synod.trace.TraceEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Asks {@link GuardCauses} about a run of the stepper, whose steps need not be the events of a trace. */
@NullMarked
final class RunCause {
    private RunCause() {
    }

    /** Explains the current step if it is forbidden, or else the first that is, or else a violated property. */
    static Optional<ObjectNode> of(Cursor cursor, List<RunTree.Node> drawn) {
        Evaluator evaluator = cursor.subject.specification().evaluator();
        boolean isCurrent = !cursor.node.isRoot() && cursor.node.move().forbidden() != null;
        OpenedTrace trace = cursor.subject.trace();
        for (RunTree.Node node : isCurrent ? List.of(cursor.node) : drawn) {
            Obstacle obstacle = node.move().forbidden();
            if (obstacle != null) {
                Optional<ObjectNode> found = trace != null && Failures.isRejected(trace.walk(), node)
                        ? Optional.of(inSteps(trace, trace.walk().result().cause()))
                        : Optional.ofNullable(obstacle.cause().guard())
                                .map(guard -> causes(evaluator, node.parent(),
                                        (state, changes) -> GuardCauses.of(evaluator, guard, state, changes)));
                return found.map(json -> json.put("step", node.depth).put("conjunct", obstacle.cause().text()));
            }
        }
        return trace == null ? Optional.empty() : trace.failures().stream()
                .filter(failure -> evaluator.engine().spec().names().containsKey(failure.property()))
                .filter(failure -> drawn.contains(failure.node())).findFirst()
                .map(failure -> ofViolation(evaluator, trace, failure)
                        .put("step", failure.node().depth).put("conjunct", failure.property()));
    }

    /** Takes the cause that validation has found. The other invariants are judged only by the stepper. */
    private static ObjectNode ofViolation(Evaluator evaluator, OpenedTrace trace, Failure failure) {
        Cause found = trace.walk().result().causes().getOrDefault(failure.property(), Cause.NONE);
        if (found.facts().isEmpty()) {
            Engine engine = evaluator.engine();
            Item invariant = new Item(Model.formula(engine, failure.property()), engine.top());
            Guard whole = new Guard(invariant, engine.unknown());
            return causes(evaluator, failure.node(),
                    (state, changes) -> GuardCauses.ofProperty(evaluator, whole, state, changes));
        }
        return inSteps(trace, found);
    }

    /** Gives each event of a cause the number of its step, which also counts hidden actions. */
    private static ObjectNode inSteps(OpenedTrace trace, Cause found) {
        ObjectNode json = TraceJson.of(found, "");
        for (JsonNode fact : json.get("causes")) {
            if (fact.get("since") instanceof ObjectNode event) {
                event.put("n", trace.run().after(event.get("n").asLong(0)).depth);
            }
        }
        return json;
    }

    private static ObjectNode causes(Evaluator evaluator, RunTree.Node last,
            BiFunction<@Nullable State, RecentChanges, Cause> explain) {
        RecentChanges changes = new RecentChanges(evaluator.engine().variables());
        State state = null;
        for (RunTree.Node node : last.path()) {
            state = known(node.position());
            if (node.depth > 0) {
                TraceEvent step = new TraceEvent(node.depth, TraceEvent.NOBODY, null, null, null, Map.of());
                changes.add(new Cause.Origin(step, "", 0), known(node.before()), state);
            }
        }
        return TraceJson.of(explain.apply(state, changes), "");
    }

    private static @Nullable State known(@Nullable Position position) {
        return position != null && position.unknown().isEmpty() ? position.state() : null;
    }
}
