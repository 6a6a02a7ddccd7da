package dev.synod.web.step;

import dev.synod.engine.model.Diagnosis;
import dev.synod.engine.model.Obstacle;
import dev.synod.engine.value.ValueText;
import dev.synod.replay.TraceWalk;
import dev.synod.replay.report.TraceJson;
import dev.synod.replay.result.SourceLocation;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.runtime.Ways;
import dev.synod.runtime.network.Letter;
import dev.synod.runtime.simulation.ManualRun;
import dev.synod.runtime.values.NodeId;
import dev.synod.spec.finding.PlusCalPlace;
import dev.synod.trace.Printable;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Describes a cursor for the page. Lists that can be long are cut to the part that is looked at. */
@NullMarked
record SessionView(Cursor cursor, Watches watches) {
    static final int PAGE = 50;
    private static final int WINDOW = 200;
    private static final int MOST_BEFORE_A_FAILURE = 900;
    private static final int MOST_BRANCHES = 200;
    private static final int MOST_MESSAGES = 200;
    private static final int LONGEST_CHANGE = 400;

    ObjectNode json(String filter, int offset) {
        Subject subject = cursor.subject;
        RunTree.Node node = cursor.node;
        ObjectNode view = JsonNodeFactory.instance.objectNode().put("title", subject.title()).put("at", node.id).put("step", node.depth)
                .put("replayOptions", subject.replayOptions());
        subject.notes().forEach(view.putArray("notes")::add);
        view.put("previous", node.isRoot() ? null : node.parent().id).put("next", subject.next(node).map(next -> next.id).orElse(null))
                .put("sequel", subject.sequel(node).orElse(null));
        choices(view.putObject("choices"), filter, offset);
        actions(view.putArray("actions"));
        subject.specification().variables().keySet().forEach(view.putArray("variables")::add);
        List<RunTree.Node> run = node.last().path();
        int first = Math.max(0, Math.min(node.depth - WINDOW / 2, run.size() - WINDOW));
        List<RunTree.Node> window = run.subList(first, Math.min(run.size(), first + WINDOW));
        // The cause of a failure may lie in any step before it.
        boolean fails = window.stream().anyMatch(each -> each.move().forbidden() != null)
                || subject.trace() != null && !subject.trace().failures().isEmpty();
        int drawn = fails && first <= MOST_BEFORE_A_FAILURE ? 0 : first;
        run(view.putObject("run").put("first", drawn).put("length", Math.max(0, run.size() - 1)), run,
                run.subList(drawn, first + window.size()));
        branches(view.putArray("branches"), run);
        trace(view);
        if (!node.isRoot()) {
            ArrayNode states = view.putArray("states");
            Stream.of(node.before(), node.position()).filter(Objects::nonNull).forEach(position -> state(states.addObject(), position));
            move(view.putObject("move"), node.move());
            view.set("checks", watches.checks(node));
            view.set("watches", watches.watched(node, window));
            if (node.position().machines() != null) {
                network(view.putObject("network"), node.position().machines());
            }
        }
        return view;
    }

    private void state(ObjectNode json, Position position) {
        ObjectNode variables = json.putObject("variables");
        cursor.subject.specification().variables().forEach((name, variable) -> variables.put(name,
                position.unknown().contains(variable) ? "(unknown)" : ValueText.of(position.state().get(variable))));
    }

    private void move(ObjectNode json, Move move) {
        json.put("kind", move.kind().name()).put("action", move.action()).put("label", move.label()).put("node", move.node());
        if (move.forbidden() != null) {
            json.set("forbidden", obstacle(cursor.subject, move.forbidden()));
        }
    }

    /** Returns an obstacle in the form in which a report has the attempts to explain an event. */
    static ObjectNode obstacle(Subject subject, Obstacle obstacle) {
        Diagnosis.Described cause = obstacle.cause();
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("action", obstacle.action()).put("conjunct", cause.text())
                .put("reason", cause.reason());
        obstacle.bindings().forEach(json.putObject("bindings")::put);
        ArrayNode operands = json.putArray("operands");
        cause.operands().forEach(operand -> operands.addObject().put("expression", operand.getKey()).put("value", operand.getValue()));
        SourceLocation location = subject.specification().location(cause.position());
        json.putObject("location").put("file", location.file() == null ? null : location.file().toString()).put("line", location.line())
                .put("column", location.column());
        PlusCalPlace source = cause.position().place().pluscal();
        if (source != null) {
            json.putObject("pluscal").put("line", source.line()).put("column", source.column()).put("context", source.context())
                    .put("text", cause.position().plusCalText().orElse(cause.text()));
        }
        return subject.sources().withKeys(json);
    }

    private void choices(ObjectNode json, String filter, int offset) {
        List<Integer> matching = cursor.matching(filter);
        int first = offset < matching.size() ? Math.max(0, offset) : 0;
        json.put("list", cursor.list).put("total", cursor.listed.moves().size()).put("matching", matching.size()).put("offset", first)
                .put("page", PAGE).put("restriction", cursor.restriction).put("complete", cursor.all.open().isEmpty());
        ArrayNode items = json.putArray("items");
        for (int index : matching.subList(first, Math.min(matching.size(), first + PAGE))) {
            Move move = cursor.listed.moves().get(index);
            items.addObject().put("index", index).put("action", move.action()).put("label", move.label())
                    .put("changes", Printable.line(cursor.changes(move), LONGEST_CHANGE)).put("forbidden", move.forbidden() != null);
        }
    }

    private void actions(ArrayNode json) {
        LoadedSpecification specification = cursor.subject.specification();
        Map<String, Long> counts = cursor.all.moves().stream().collect(Collectors.groupingBy(Move::action, Collectors.counting()));
        for (String action : cursor.node.isRoot() ? List.of("Init") : specification.actions()) {
            ObjectNode each = json.addObject().put("name", action).put("steps", counts.getOrDefault(action, 0L))
                    .put("open", cursor.all.open().get(action));
            Stream<String> parameters = cursor.node.isRoot() ? specification.variables().keySet().stream()
                    : specification.plans().stream().filter(plan -> plan.disjunct().name().equals(action))
                            .flatMap(plan -> Stream.iterate(plan, Objects::nonNull,
                                    longer -> cursor.all.open().containsKey(action) ? longer.withInnerChoice() : null))
                            .flatMap(plan -> plan.open(null, List.of()).stream());
            parameters.distinct().forEach(each.putArray("parameters")::add);
        }
    }

    private void run(ObjectNode json, List<RunTree.Node> run, List<RunTree.Node> window) {
        // The code counts only its own steps.
        Map<Integer, Integer> depths = new HashMap<>();
        run.stream().filter(node -> node.move().code() != null)
                .forEach(node -> depths.put(Objects.requireNonNull(node.position().machines()).steps(), node.depth));
        cursor.subject.loop(cursor.node).ifPresent(loop -> json.putObject("loop").put("start", loop.start().depth)
                .put("end", loop.end().depth));
        RunCause.of(cursor, window).ifPresent(failure -> json.set("failure", failure));
        ArrayNode rows = json.putArray("rows");
        for (RunTree.Node node : window) {
            Move move = node.move();
            ObjectNode row = rows.addObject().put("id", node.id).put("action", move.action()).put("node", move.node())
                    .put("placed", move.isStep() || move.kind() == Move.Kind.RESTART)
                    .put("forbidden", move.forbidden() != null).put("crash", move.code() != null && move.code().kind() == Ways.Kind.CRASH);
            ArrayNode arguments = row.putArray("args");
            move.arguments().forEach((name, value) -> arguments.add(name).add(ValueText.brief(value)));
            ArrayNode from = row.putArray("from");
            if (move.code() != null) {
                ManualRun<?, ?> before = Objects.requireNonNull(run.get(node.depth - 1).position().machines());
                move.code().received().stream().flatMap(letter -> before.message(letter).stream())
                        .map(message -> depths.get(message.sentAt())).filter(Objects::nonNull).forEach(from::add);
            }
        }
    }

    /** Lists the stretches of the tree between its forks, each after the one from which it branches. */
    private void branches(ArrayNode json, List<RunTree.Node> run) {
        Deque<Map.Entry<RunTree.Node, Integer>> starts = new ArrayDeque<>();
        cursor.subject.tree().root().children.forEach(child -> starts.add(Map.entry(child, 0)));
        while (!starts.isEmpty() && json.size() < MOST_BRANCHES) {
            Map.Entry<RunTree.Node, Integer> start = starts.removeFirst();
            RunTree.Node first = start.getKey();
            RunTree.Node end = first;
            while (end.children.size() == 1) {
                end = end.children.get(0);
            }
            json.addObject().put("id", end.id).put("level", start.getValue()).put("from", first.depth).put("to", end.depth)
                    .put("label", first.move().label()).put("current", end.depth < run.size() && run.get(end.depth).equals(end));
            for (int i = end.children.size() - 1; i >= 0; i--) {
                starts.addFirst(Map.entry(end.children.get(i), start.getValue() + 1));
            }
        }
    }

    private void trace(ObjectNode view) {
        OpenedTrace trace = cursor.subject.trace();
        RunTree.Node node = cursor.node;
        if (trace == null) {
            return;
        }
        TraceWalk walk = trace.walk();
        ObjectNode json = view.putObject("trace").put("verdict", trace.word()).put("events", node.events);
        ArrayNode failures = json.putArray("failures");
        trace.failures().forEach(failure -> failures.addObject().put("kind", failure.kind().name().toLowerCase(Locale.ROOT))
                .put("text", failure.text()).put("rule", failure.rule()).put("id", failure.node().id));
        if (node.events >= 0) {
            json.put("candidates", node.events < walk.candidates().size() ? walk.candidates().get(node.events) : null)
                    .put("validated", node.events <= walk.result().events());
            new Narration(walk.header()).sentence(node).ifPresent(sentence -> json.put("note", sentence));
        }
        if (walk.result().verdict() instanceof Verdict.Diverged) {
            RunTree.Node lastGood = trace.run().lastGood(walk);
            json.put("lastGood", lastGood.id);
            if (node.equals(lastGood)) {
                json.set("divergence", cursor.subject.sources().withKeys(TraceJson.of(walk.result(), false).get("divergence")));
            }
        }
    }

    private void network(ObjectNode json, ManualRun<?, ?> run) {
        List<NodeId> ids = run.ensemble().nodes();
        json.put("lossy", run.network().repeats()).put("kind", run.ensemble().network().name().toLowerCase(Locale.ROOT));
        ArrayNode nodes = json.putArray("nodes");
        List<ManualRun.Move<?>> steps = cursor.all.moves().stream().<ManualRun.@Nullable Move<?>>map(Move::code).filter(Objects::nonNull)
                .toList();
        for (int i = 0; i < ids.size(); i++) {
            int node = i;
            nodes.addObject().put("name", ids.get(i).name()).put("down", run.down().contains(i)).put("traitor", run.traitors().contains(i))
                    .put("restarts", run.restarted(i).isPresent())
                    .put("crashes", steps.stream().anyMatch(step -> step.node() == node && step.kind() == Ways.Kind.CRASH));
        }
        ArrayNode messages = json.putArray("messages");
        List<ManualRun.Message> all = run.messages();
        json.put("omitted", Math.max(0, all.size() - MOST_MESSAGES));
        for (int i = Math.max(0, all.size() - MOST_MESSAGES); i < all.size(); i++) {
            Letter letter = all.get(i).letter();
            messages.addObject().put("index", i).put("from", letter.from()).put("to", letter.to()).put("copies", all.get(i).copies())
                    .put("text", ValueText.brief(cursor.subject.code().message(letter)))
                    .put("type", letter.message().getClass().getSimpleName())
                    .put("arrives", steps.stream().anyMatch(step -> step.received().contains(letter)));
        }
    }
}
