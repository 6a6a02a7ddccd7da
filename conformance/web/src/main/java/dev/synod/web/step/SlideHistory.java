package dev.synod.web.step;

import dev.synod.engine.Variable;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.runtime.Ways;
import dev.synod.runtime.simulation.ManualRun;
import dev.synod.runtime.values.RecordShape;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The last steps of the code up to a slide, for its space-time diagram. */
@NullMarked
final class SlideHistory {
    private static final int MOST_EVENTS = 50;

    private final Subject subject;
    private final RunTree.Node end;
    private final List<RunTree.Node> events = new ArrayList<>();

    SlideHistory(Subject subject, RunTree.Node end) {
        this.subject = subject;
        this.end = end;
        for (RunTree.Node node = end; !node.isRoot() && events.size() < MOST_EVENTS; node = node.parent()) {
            if (node.move().code() != null) {
                events.add(node);
            }
        }
        Collections.reverse(events);
    }

    /** Describes the events, and marks those whose messages the last step uses. */
    ArrayNode json(List<RunTree.Node> used) {
        ArrayNode rows = JsonNodeFactory.instance.arrayNode();
        Map<Integer, Integer> rowsByStep = new HashMap<>();
        for (RunTree.Node event : events) {
            ManualRun.Move<?> code = Objects.requireNonNull(event.move().code());
            ManualRun<?, ?> before = Objects.requireNonNull(event.parent().position().machines());
            rowsByStep.put(before.steps() + 1, rows.size());
            ObjectNode row = rows.addObject().put("step", event.depth).put("node", code.node()).put("crash", code.kind() == Ways.Kind.CRASH)
                    .put("action", event.move().action()).put("used", event.equals(end) || used.contains(event));
            ArrayNode senders = row.putArray("from");
            event.move().received().stream().flatMap(letter -> before.message(letter).stream())
                    .map(message -> rowsByStep.get(message.sentAt())).filter(Objects::nonNull).forEach(senders::add);
        }
        return rows;
    }

    /**
     * Returns the earlier receptions that a step uses if it is forbidden or receives nothing itself: those that gave their values to the
     * variables that its action reads. A set has its value from all that added to it.
     */
    List<RunTree.Node> used() {
        ManualRun.Move<?> code = end.move().code();
        if (code == null || !end.move().received().isEmpty() && end.move().forbidden() == null) {
            return List.of();
        }
        Set<String> read = new HashSet<>();
        subject.specification().engine().spec().definition(end.move().action())
                .ifPresent(action -> addReads(action.body(), read, new HashSet<>()));
        read.retainAll(RecordShape.of(code.before().getClass()).names());
        List<RunTree.Node> used = new ArrayList<>();
        for (int index = events.size() - 2; index >= 0; index--) {
            RunTree.Node event = events.get(index);
            List<String> written = read.stream().filter(name -> !Objects.equals(local(event.parent(), name), local(event, name))).toList();
            if (!written.isEmpty() && !event.move().received().isEmpty()) {
                used.add(0, event);
            }
            written.stream().filter(name -> !grows(local(event.parent(), name), local(event, name))).forEach(read::remove);
        }
        return Collections.unmodifiableList(used);
    }

    /** Returns the value of a variable at the node that takes the last step. */
    private @Nullable Value local(RunTree.Node at, String name) {
        Variable variable = subject.specification().variables().get(name);
        return variable == null ? null : SlideText.entries(at.position().state().get(variable)).get(end.move().node());
    }

    private static boolean grows(@Nullable Value before, @Nullable Value after) {
        return before instanceof SetValue smaller && after instanceof SetValue larger && !smaller.anyMatch(each -> !larger.contains(each));
    }

    /** A variable that is only kept or overwritten is not read. */
    private static void addReads(Expr expr, Set<String> read, Set<Definition> entered) {
        if (expr.is(Builtin.UNCHANGED) || expr.is(Builtin.PRIME)) {
            return;
        }
        if (expr instanceof Expr.Call call) {
            read.add(call.symbol().name());
            if (call.symbol() instanceof Definition definition && !definition.source().builtIn() && entered.add(definition)) {
                addReads(definition.body(), read, entered);
            }
        }
        for (Expr part : expr.parts()) {
            if (!(expr instanceof Expr.Except except && except.function().equals(part))) {
                addReads(part, read, entered);
            }
        }
    }
}
