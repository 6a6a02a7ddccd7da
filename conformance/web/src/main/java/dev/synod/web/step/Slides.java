package dev.synod.web.step;

import dev.synod.engine.model.Obstacle;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.Order;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.runtime.network.Letter;
import dev.synod.runtime.simulation.ManualRun;
import dev.synod.runtime.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Describes the states of a subject for the lecture view. {@code lecture/types.js} documents the JSON. */
@NullMarked
final class Slides {
    private static final int MOST_NODES = 16;
    private static final int MOST_MESSAGES = 200;

    private final Subject subject;
    private final Watches watches;
    private final Narration narration;
    private final SlideText text;
    private final Display display;
    private final Optional<SpecPicture> picture;
    private @Nullable Parts parts;

    /** What takes time to parse, and is needed only if the lecture view is opened. */
    private record Parts(KeyState state, Optional<KeyState.Item> arrows) {
    }

    /** Throws a {@link StepException} if an expression of the user does not parse. */
    Slides(Subject subject, Watches watches, Display display) {
        this.subject = subject;
        this.watches = watches;
        this.display = display;
        narration = new Narration(subject.header());
        text = new SlideText(subject.header().nullConstant() == null ? null
                : subject.specification().values().decode(dev.synod.trace.Value.NULL));
        picture = SpecPicture.of(subject.specification(), display.picture());
        display.shown().forEach(each -> KeyState.Item.of(each, watches.expressions()));
    }

    private Parts parts() {
        if (parts == null) {
            parts = new Parts(new KeyState(subject, display.shown().isEmpty() ? narration.shown() : display.shown(), text),
                    narration.arrows().or(() -> Optional.of("parent").filter(subject.specification().variables()::containsKey))
                            .map(arrows -> KeyState.Item.of(arrows, watches.expressions())));
        }
        return parts;
    }

    /** Returns the specification's own picture of a state; null if it has none. */
    @Nullable ObjectNode picture(RunTree.Node node) {
        return node.isRoot() ? null : picture.map(own -> own.at(node, subject.next(node).orElse(node))).orElse(null);
    }

    /** Returns whether the lecture passes over a step. It never passes over the last one, or one at which something is wrong. */
    boolean skips(RunTree.Node node) {
        return node.depth > 0 && narration.skips(node.events) && !node.children.isEmpty() && subject.loop(node).isEmpty()
                && alerts(node).isEmpty();
    }

    ObjectNode at(RunTree.Node node) {
        Move move = node.move();
        ObjectNode slide = JsonNodeFactory.instance.objectNode().put("title", title())
                .put("step", node.depth).put("steps", node.last().depth).put("sentence", narration.sentence(node).orElse(sentence(move)));
        slide.set("checks", watches.checks(node));
        slide.set("picture", picture(node));
        alerts(node).forEach(slide.putArray("alerts")::add);
        List<String> names = names(node);
        Map<String, ArrayNode> values = new HashMap<>();
        ArrayNode nodes = slide.putArray("nodes");
        ManualRun<?, ?> run = node.position().machines();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            values.put(name, nodes.addObject().put("name", name).put("role", narration.role(name).orElse(role(name, names)))
                    .put("acts", name.equals(move.node())).put("down", run != null && run.down().contains(i))
                    .put("traitor", run != null && run.traitors().contains(i)).putArray("values"));
        }
        RunTree.Node previous = node.depth == 0 ? node : node.parent();
        while (skips(previous)) {
            previous = previous.parent();
        }
        parts().state().add(node, previous, values, slide.putArray("values"));
        JsonNode topology = subject.sources().json().path("topology");
        slide.set("links", names.isEmpty() || topology.path("complete").asBoolean(true) ? slide.arrayNode() : topology.get("edges"));
        ArrayNode arrows = slide.putArray("arrows");
        parts().arrows().ifPresent(item -> {
            slide.put("arrowsMean", item.label());
            SlideText.entries(item.at(node)).forEach((from, to) -> addArrows(arrows, names, from, to));
        });
        slide.put("omitted", 0).putArray("messages");
        if (run != null && !names.isEmpty()) {
            SlideHistory history = new SlideHistory(subject, node);
            List<RunTree.Node> used = history.used();
            slide.set("history", history.json(used));
            addMessages(slide, move, run, used);
        }
        return slide;
    }

    /** The name of a trace may be a long path of this machine, which means nothing to an audience. */
    private String title() {
        return narration.title().orElse(subject.trace() == null ? subject.title() : subject.specification().moduleName());
    }

    private String sentence(Move move) {
        String arguments = move.arguments().entrySet().stream().map(each -> each.getKey() + " = " + text.of(each.getValue()))
                .collect(Collectors.joining(", "));
        String call = move.action() + (arguments.isEmpty() ? "" : "(" + arguments + ")");
        return switch (move.kind()) {
            case INITIAL -> "The initial state.";
            case STUTTER -> "Nothing changes.";
            case RESTART -> move.node() + " restarts.";
            case DROP -> "The network loses " + message(Objects.requireNonNull(move.letter()), false)
                    + " on its way to " + move.node() + ".";
            case DUPLICATE -> "The network duplicates " + message(Objects.requireNonNull(move.letter()), false) + ".";
            case LOGGED -> call + ", as logged; not checked.";
            case STEP -> move.received().isEmpty() ? call : move.node() + " receives "
                    + move.received().stream().map(letter -> message(letter, false)).collect(Collectors.joining(", "))
                    + ": " + move.action() + ".";
        };
    }

    private List<String> alerts(RunTree.Node node) {
        List<String> alerts = new ArrayList<>();
        Obstacle forbidden = node.move().forbidden();
        if (forbidden != null) {
            alerts.add("The specification forbids this step: " + forbidden.cause().text());
        }
        boolean inLoop = node.events >= 0 && subject.loop(node).filter(loop -> node.depth > loop.start().depth).isPresent();
        for (Failure failure : subject.trace() == null ? List.<Failure>of() : subject.trace().failures()) {
            boolean isHere = Math.max(0, failure.node().depth) == node.depth && node.events >= 0;
            boolean isSaid = failure.kind() == Failure.Kind.FORBIDDEN && forbidden != null;
            if (isHere && !isSaid || inLoop && failure.kind() == Failure.Kind.LIVENESS) {
                alerts.add(failure.text());
            }
        }
        return alerts;
    }

    /** Returns the nodes of the code, or else the domain that most variables have in the initial state; none if they are too many. */
    private List<String> names(RunTree.Node node) {
        if (subject.stepping() instanceof CodeStepping<?, ?> code) {
            return code.ensemble().nodes().size() > MOST_NODES ? List.of() : code.ensemble().nodes().stream().map(NodeId::name).toList();
        }
        Set<String> fields = subject.specification().fields();
        Map<List<String>, Integer> domains = new LinkedHashMap<>();
        for (Value value : node.path().get(0).position().state().toArray()) {
            List<String> domain = List.copyOf(SlideText.entries(value).keySet());
            if (domain.size() <= MOST_NODES && !fields.containsAll(domain)) {
                domains.merge(domain, 1, Integer::sum);
            }
        }
        return domains.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey).orElse(List.of());
    }

    /** Returns the constants that are this node, or sets of some nodes with this one among them. */
    private String role(String name, List<String> names) {
        List<String> roles = new ArrayList<>();
        subject.header().constants().forEach((constant, plain) -> {
            Value value = subject.specification().values().decode(plain);
            List<String> holders = value instanceof IntValue ? List.of() : members(value);
            if (holders.contains(name) && holders.size() < names.size() && names.containsAll(holders)) {
                roles.add(constant.toLowerCase(Locale.ROOT));
            }
        });
        return String.join(", ", roles);
    }

    private static List<String> members(Value value) {
        return value instanceof SetValue set && set.bound() <= MOST_NODES ? Order.sorted(set).stream().map(SlideText::name).toList()
                : List.of(SlideText.name(value));
    }

    private static void addArrows(ArrayNode arrows, List<String> names, String from, Value targets) {
        for (String to : members(targets)) {
            if (names.contains(from) && names.contains(to) && !to.equals(from)) {
                arrows.addArray().add(names.indexOf(from)).add(names.indexOf(to));
            }
        }
    }

    private void addMessages(ObjectNode slide, Move move, ManualRun<?, ?> run, List<RunTree.Node> used) {
        BiConsumer<Letter, String> add = (letter, state) -> slide.withArray("messages").addObject().put("from", letter.from())
                .put("to", letter.to()).put("text", message(letter, false)).put("named", message(letter, true)).put("state", state);
        move.received().forEach(letter -> add.accept(letter, "received"));
        used.forEach(event -> event.move().received().forEach(letter -> add.accept(letter, "used")));
        List<ManualRun.Message> flying = run.messages().stream().filter(message -> !run.network().crashed().contains(message.letter().to()))
                .flatMap(message -> Collections.nCopies(message.copies(), message).stream()).toList();
        int omitted = Math.max(0, flying.size() - MOST_MESSAGES);
        slide.put("omitted", omitted);
        for (ManualRun.Message message : flying.subList(omitted, flying.size())) {
            boolean isNew = move.code() != null && message.sentAt() == run.steps();
            // One to a node that is down is drawn only if there is room.
            add.accept(message.letter(), isNew && !run.down().contains(message.letter().to()) ? "sent" : "waiting");
        }
    }

    private String message(Letter letter, boolean named) {
        Value value = subject.code().message(letter);
        return narration.label(letter.message().getClass().getSimpleName()).map(template -> text.filled(template, value, named))
                .orElseGet(() -> text.message(letter.message(), value, named));
    }
}
