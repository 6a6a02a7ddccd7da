package dev.synod.web.step;

import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.ValueText;
import dev.synod.replay.source.SpecConfiguration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The invariants, constraints and watched expressions of a subject, with their values along its runs. */
@NullMarked
final class Watches {
    private static final Duration EACH = Duration.ofSeconds(2);

    /** The text of a value, or of the reason why there is none. */
    private record Shown(String text, boolean isValue, @Nullable String bound) {
    }

    private static final class Watched {
        final String text;
        final @Nullable BoundedExpression expression;
        final Map<RunTree.Node, Shown> values = new HashMap<>();
        /** Why it is not evaluated any more. */
        @Nullable String failure;

        Watched(String text, Expressions.@Nullable Parsed parsed) {
            this.text = text;
            expression = parsed == null ? null : new BoundedExpression(parsed);
        }

        /** Evaluates it where that has not been done. After a limit it is left alone, so that later steps stay quick. */
        void evaluate(List<RunTree.Node> nodes) {
            List<RunTree.Node> missing = nodes.stream().filter(node -> !values.containsKey(node)).toList();
            try {
                if (failure == null && !missing.isEmpty()) {
                    values.putAll(Limits.call(EACH, () -> missing.stream().collect(Collectors.toMap(node -> node, this::value))));
                }
            } catch (StepException e) {
                failure = e.getMessage();
            }
        }

        private Shown value(RunTree.Node node) {
            LimitException.checkInterrupt();
            try {
                BoundedExpression.Result result = Objects.requireNonNull(expression).at(node);
                return new Shown(ValueText.brief(result.value()), true, result.bound());
            } catch (StepException e) {
                return new Shown(String.valueOf(e.getMessage()), false, null);
            }
        }

        ObjectNode put(ObjectNode json, RunTree.Node node) {
            Shown shown = values.getOrDefault(node, new Shown(String.valueOf(failure), false, null));
            return json.put(shown.isValue() ? "value" : "error", shown.text()).put("bounded", shown.bound());
        }
    }

    private final Expressions expressions;
    private final Map<Watched, String> checks = new LinkedHashMap<>();
    private final List<Watched> watched = new ArrayList<>();

    Watches(Subject subject) {
        expressions = Expressions.of(subject.specification());
        SpecConfiguration configuration = subject.specification().configuration();
        subject.invariants().forEach(name -> checks.put(parsed(name), "invariant"));
        Stream.concat(configuration.constraints().stream(), configuration.actionConstraints().stream())
                .forEach(name -> checks.put(parsed(name), "constraint"));
    }

    /** Returns the same watches for a subject that was loaded again. Those that no longer parse say so. */
    Watches in(Subject subject) {
        Watches again = new Watches(subject);
        watched.forEach(old -> again.watched.add(again.parsed(old.text)));
        return again;
    }

    private Watched parsed(String text) {
        try {
            return new Watched(text, parse(text));
        } catch (StepException e) {
            Watched broken = new Watched(text, null);
            broken.failure = e.getMessage();
            return broken;
        }
    }

    Expressions.Parsed parse(String text) {
        return Limits.call(Limits.REQUEST, () -> expressions.parse(text));
    }

    Expressions expressions() {
        return expressions;
    }

    void add(String text) {
        Watched added = new Watched(text, parse(text));
        remove(text);
        watched.add(added);
    }

    void remove(String text) {
        watched.removeIf(each -> each.text.equals(text));
    }

    /** Returns the value of each invariant and constraint at a node. */
    ArrayNode checks(RunTree.Node node) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        checks.forEach((check, kind) -> {
            check.evaluate(List.of(node));
            check.put(all.addObject().put("name", check.text).put("kind", kind), node);
        });
        return all;
    }

    /** Returns the value of each watched expression at a node, and wherever it changes along a part of the run. */
    ArrayNode watched(RunTree.Node node, List<RunTree.Node> run) {
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        for (Watched each : watched) {
            each.evaluate(run);
            ArrayNode history = each.put(all.addObject().put("text", each.text), node).putArray("history");
            Shown last = null;
            for (RunTree.Node at : run) {
                Shown shown = each.values.get(at);
                if (shown != null && (last == null || !shown.text().equals(last.text()))) {
                    each.put(history.addObject().put("id", at.id).put("step", at.depth), at);
                }
                last = shown;
            }
        }
        return all;
    }
}
