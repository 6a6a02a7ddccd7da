package dev.synod.replay;

import dev.synod.trace.Printable;
import dev.synod.trace.reader.EditableRun;
import dev.synod.trace.reader.syntax.BareWord;
import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.LogSyntax;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.BooleanNode;
import synod.shaded.jackson.databind.node.StringNode;

/**
 * Draws changes to the steps of some runs. It takes each field of each kind of line in turn, so that rare lines are tried too.
 *
 * <p>A change drops a line, moves a number by one, negates a truth value, shortens an array, or replaces a string by another value of its
 * field.
 */
@NullMarked
public final class Changes {
    /** Stands in the place of a field where the whole line is dropped. */
    static final String DROPPED = "(line dropped)";

    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");
    private static final int MOST_VALUES = 50;
    private static final int SHOWN = 30;

    /** A field in one kind of line. The indices of arrays are stars. */
    public record Target(String action, String field) {}

    /** One change, with a text such as {@code 3 -> 4}. */
    public record Change(Target target, EditableRun run, EditableRun.Edit edit, String text) {}

    /** A place that can be changed; the empty pointer is the line itself. */
    private record Site(EditableRun run, EditableRun.Step step, JsonPointer at) {}

    private final Random random;
    private final int most;
    private final Map<Target, List<Site>> sites = new LinkedHashMap<>();
    private final Map<Target, Long> seen = new HashMap<>();
    /** Some strings of each field. Another of them is a more plausible fault than a new one. */
    private final Map<String, Set<String>> strings = new HashMap<>();

    /** Prepares to draw at most a number of changes. */
    public Changes(int most, long seed) {
        this.most = most;
        random = new Random(seed);
    }

    /** Adds the steps of a run. */
    public void add(EditableRun run) {
        for (EditableRun.Step step : run.steps()) {
            Site line = new Site(run, step, JsonPointer.empty());
            collect(line, "", step.record());
            offer(line, DROPPED);
        }
    }

    private void collect(Site site, String field, JsonNode value) {
        if (site.run().fixed().contains(site.at())) {
            return;
        }
        for (Map.Entry<String, JsonNode> e : value.properties()) {
            JsonPointer at = site.at().appendProperty(e.getKey());
            collect(new Site(site.run(), site.step(), at), field + at.last(), e.getValue());
        }
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            collect(new Site(site.run(), site.step(), site.at().appendProperty(Integer.toString(i))), field + "/*", value.get(i));
        }
        if (value.isValueNode() || value.isArray() && !value.isEmpty()) {
            offer(site, field);
        }
        Set<String> known = strings.computeIfAbsent(field, none -> new LinkedHashSet<>());
        if (value.isString() && known.size() < MOST_VALUES) {
            known.add(value.stringValue());
        }
    }

    /** Keeps a uniform sample of the sites of each target (reservoir sampling). */
    private void offer(Site site, String field) {
        Target target = new Target(site.step().kind(), field);
        List<Site> kept = sites.computeIfAbsent(target, none -> new ArrayList<>());
        long index = random.nextLong(seen.merge(target, 1L, Long::sum));
        if (kept.size() < most) {
            kept.add(site);
        } else if (index < most) {
            kept.set((int) index, site);
        }
    }

    /** Returns all targets, in the order of the log. */
    public List<Target> targets() {
        return List.copyOf(sites.keySet());
    }

    /** Returns the changes, each at another place. */
    public List<Change> draw() {
        List<Map.Entry<Target, List<Site>>> left = new ArrayList<>(sites.entrySet());
        Collections.shuffle(left, random);
        List<Change> changes = new ArrayList<>();
        while (!left.isEmpty() && changes.size() < most) {
            for (Map.Entry<Target, List<Site>> each : left.subList(0, Math.min(left.size(), most - changes.size()))) {
                changes.add(change(each.getKey(), each.getValue().remove(random.nextInt(each.getValue().size()))));
            }
            left.removeIf(each -> each.getValue().isEmpty());
        }
        return changes;
    }

    private Change change(Target target, Site site) {
        if (site.at().matches()) {
            return new Change(target, site.run(), new EditableRun.Edit(site.step(), null), "dropped");
        }
        JsonNode record = site.step().record().deepCopy();
        JsonNode before = record.at(site.at());
        JsonNode after = other(before, target.field());
        LogSyntax.replace(record, site.at(), after);
        String text = before.isArray() ? "last element removed"
                : Printable.line(before.toString(), SHOWN) + " -> " + Printable.line(after.toString(), SHOWN);
        return new Change(target, site.run(), new EditableRun.Edit(site.step(), record), text);
    }

    /** Returns another value of the same type, so that the specification must refuse it, and not the reader. */
    private JsonNode other(JsonNode value, String field) {
        if (value instanceof ArrayNode array) {
            ArrayNode shorter = array.deepCopy();
            shorter.remove(shorter.size() - 1);
            return shorter;
        } else if (value.isBoolean()) {
            return BooleanNode.valueOf(!value.booleanValue());
        } else if (value.isIntegralNumber()) {
            BigInteger number = value.bigIntegerValue();
            return JsonTrees.integer(number.signum() > 0 && random.nextBoolean() ? number.subtract(BigInteger.ONE)
                    : number.add(BigInteger.ONE));
        } else if (value.isNumber()) {
            return JsonTrees.NODES.numberNode(Double.isFinite(value.doubleValue()) ? value.decimalValue().add(BigDecimal.ONE)
                    : BigDecimal.ONE);
        }
        List<String> others = strings.getOrDefault(field, Set.of()).stream().filter(other -> !other.equals(value.stringValue(null)))
                .toList();
        if (value.isNull() && others.isEmpty()) {
            return JsonTrees.integer(BigInteger.ONE);
        }
        String text = others.isEmpty() ? invented(value.asString("")) : others.get(random.nextInt(others.size()));
        return value instanceof BareWord ? new BareWord(text) : new StringNode(text);
    }

    private static String invented(String text) {
        if (text.equals("true") || text.equals("false")) {
            return Boolean.toString(text.equals("false"));
        }
        return INTEGER.matcher(text).matches() ? Long.toString(Long.parseLong(text) + 1) : text + "x";
    }
}
