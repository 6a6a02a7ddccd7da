package dev.synod.web.step;

import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Chooses and evaluates the part of the state that the lecture view shows. */
@NullMarked
final class KeyState {
    private static final int MOST_ON_A_NODE = 4;
    private static final int SHORT = 20;
    private static final int MOST_SAMPLES = 200;
    private static final Pattern LABELLED = Pattern.compile("(?s)(\\p{L}[\\p{L}\\p{N}_ -]*): (.*)");

    /** An expression with the name under which it is shown. */
    record Item(String label, BoundedExpression expression) {
        /** Parses {@code EXPRESSION} or {@code LABEL: EXPRESSION}. */
        static Item of(String text, Expressions expressions) {
            Matcher labelled = LABELLED.matcher(text);
            try {
                return labelled.matches() ? new Item(labelled.group(1), new BoundedExpression(expressions.parse(labelled.group(2))))
                        : new Item(text, new BoundedExpression(expressions.parse(text)));
            } catch (StepException e) {
                throw new StepException("\"" + text + "\" cannot be shown. " + e.getMessage());
            }
        }

        @Nullable Value at(RunTree.Node node) {
            try {
                return expression.at(node).value();
            } catch (StepException e) {
                return null;
            }
        }
    }

    private final List<Item> items;
    private final boolean automatic;
    private final SlideText text;
    /** The items of each node, for the run that ends at {@link #rankedFor}. */
    private final Map<String, List<Item>> ranked = new HashMap<>();
    private RunTree.@Nullable Node rankedFor;

    /** Takes the expressions that were asked for, or else the variables. Those of an algorithm's network are drawn as messages. */
    KeyState(Subject subject, List<String> asked, SlideText text) {
        this.text = text;
        automatic = asked.isEmpty();
        List<String> variables = new ArrayList<>(subject.specification().variables().keySet());
        if (subject.stepping() instanceof CodeStepping<?, ?> code && !code.ensemble().network().isShared()) {
            variables.retainAll(code.ensemble().components().keySet());
        }
        items = (automatic ? variables : asked).stream().map(each -> Item.of(each, Expressions.of(subject.specification()))).toList();
    }

    /** Adds each value to the nodes on which it is a function, or else to those that belong to no node. */
    void add(RunTree.Node at, RunTree.Node previous, Map<String, ArrayNode> nodes, ArrayNode others) {
        Map<String, List<Item>> shown = new HashMap<>();
        for (Item item : items) {
            BoundedExpression.Result now;
            try {
                now = item.expression().at(at);
            } catch (StepException e) {
                others.addObject().put("name", item.label()).put("text", automatic ? "unknown" : "unknown: " + e.getMessage());
                continue;
            }
            String label = item.label() + (now.bound() == null ? "" : " (bounded)");
            Value before = item.at(previous);
            Map<String, Value> entries = SlideText.entries(now.value());
            // A queue is a function on 1..n too.
            boolean isQueue = now.value() instanceof TupleValue && !entries.keySet().equals(nodes.keySet());
            if (entries.isEmpty() || isQueue || !nodes.keySet().containsAll(entries.keySet())) {
                add(others, label, now.value(), before);
                continue;
            }
            entries.forEach((node, value) -> {
                if (!automatic || shown.computeIfAbsent(node, name -> shown(name, at, previous)).contains(item)) {
                    add(Objects.requireNonNull(nodes.get(node)), label, value, SlideText.entries(before).get(node));
                }
            });
        }
    }

    private void add(ArrayNode list, String label, Value now, @Nullable Value before) {
        ObjectNode shown = list.addObject().put("name", label).put("text", text.of(now)).put("changed", !now.equals(before));
        if (!automatic && now instanceof TupleValue log && Arrays.stream(log.values()).allMatch(text::isEntry)) {
            ArrayNode slots = shown.putArray("slots");
            SlideText.entries(log).forEach((slot, entry) -> slots.add(text.entry(entry, SlideText.entries(before).get(slot))));
        }
    }

    /** Returns the variables that a step changes at a node, and as many of the node's usual ones as there is room for. */
    private List<Item> shown(String node, RunTree.Node at, RunTree.Node previous) {
        List<Item> changed = items.stream().filter(item ->
                !Objects.equals(SlideText.entries(item.at(at)).get(node), SlideText.entries(item.at(previous)).get(node))).toList();
        return Stream.concat(changed.stream(), chosen(node, at.last()).stream()).distinct()
                .limit(Math.max(MOST_ON_A_NODE, changed.size())).toList();
    }

    /** Returns the variables for a node: first those that change there during the run, and among them those that stay short. */
    private List<Item> chosen(String node, RunTree.Node end) {
        if (!end.equals(rankedFor)) {
            ranked.clear();
            rankedFor = end;
        }
        return ranked.computeIfAbsent(node, key -> {
            Map<Item, Integer> ranks = new LinkedHashMap<>();
            for (Item item : items) {
                List<Value> values = end.path().stream().limit(MOST_SAMPLES).map(each -> SlideText.entries(item.at(each)).get(node))
                        .filter(Objects::nonNull).distinct().toList();
                boolean isShort = values.stream().allMatch(value -> text.of(value).length() <= SHORT);
                if (!values.isEmpty()) {
                    ranks.put(item, (values.size() > 1 ? 0 : 2) + (isShort ? 0 : 1));
                }
            }
            return ranks.entrySet().stream().sorted(Map.Entry.comparingByValue()).limit(MOST_ON_A_NODE).map(Map.Entry::getKey).toList();
        });
    }
}
