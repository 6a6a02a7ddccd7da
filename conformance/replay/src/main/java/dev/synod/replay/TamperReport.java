package dev.synod.replay;

import dev.synod.spec.text.Words;
import dev.synod.trace.Printable;
import dev.synod.trace.reader.EditableRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Counts the changes to a log that are still accepted, by action and field. */
@NullMarked
public final class TamperReport {
    private static final String CAVEAT = "An accepted change may be legal: the changed log can be another behaviour of the specification.";

    private final String log;
    private final long seed;
    private final Map<Changes.Target, Count> counts = new LinkedHashMap<>();

    /** What validation says of a changed log. */
    public enum Outcome { ACCEPTED, REJECTED, UNDECIDED }

    /** The outcomes of some changes, with the first that was not rejected. */
    private record Count(int tried, int accepted, int undecided, Changes.@Nullable Change example) {
        static final Count NONE = new Count(0, 0, 0, null);

        Count plus(Count other) {
            boolean better = example == null || accepted == 0 && other.accepted > 0;
            return new Count(tried + other.tried, accepted + other.accepted, undecided + other.undecided, better ? other.example : example);
        }

        void addTo(ObjectNode json) {
            json.put("changes", tried).put("accepted", accepted).put("undecided", undecided);
        }
    }

    /** Begins the report on a log that has some targets. */
    public TamperReport(String log, long seed, List<Changes.Target> targets) {
        this.log = log;
        this.seed = seed;
        targets.forEach(target -> counts.put(target, Count.NONE));
    }

    /** Counts a change. */
    public void add(Changes.Change change, Outcome outcome) {
        counts.merge(change.target(), new Count(1, outcome == Outcome.ACCEPTED ? 1 : 0, outcome == Outcome.UNDECIDED ? 1 : 0,
                outcome == Outcome.REJECTED ? null : change), Count::plus);
    }

    private Count total() {
        return counts.values().stream().reduce(Count.NONE, Count::plus);
    }

    /** Returns the report as text. */
    public List<String> lines() {
        Count total = total();
        if (total.tried() == 0) {
            return List.of(log + ": not tampered with, because no run is accepted as it is");
        }
        List<String> lines = new ArrayList<>(List.of(log + ": " + total.accepted() + " of " + Words.of(total.tried(), "change")
                + " still accepted" + undecided(total) + " (--seed " + seed + ")"));
        Map<Changes.Target, Count> rows = rows();
        int actions = rows.keySet().stream().mapToInt(target -> target.action().length()).max().orElse(0) + 2;
        int fields = rows.keySet().stream().mapToInt(target -> target.field().length()).max().orElse(0) + 2;
        rows.forEach((target, count) -> {
            Changes.Change example = Objects.requireNonNull(count.example());
            EditableRun.Step step = example.edit().step();
            lines.add(String.format("  %-" + actions + "s%-" + fields + "s%-10s %s%s: %s", target.action(), target.field(),
                    count.accepted() + " of " + count.tried() + undecided(count), step.file().equals(log) ? "line " : step.file() + ":",
                    step.line(), example.text()));
        });
        long untried = counts.values().stream().filter(count -> count.tried() == 0).count();
        if (untried > 0) {
            lines.add("  " + untried + " of " + counts.size() + " pairs of an action and a field were not tried; raise --changes.");
        }
        if (total.accepted() > 0) {
            lines.add("  " + CAVEAT);
        }
        return lines.stream().map(Printable::line).toList();
    }

    private static String undecided(Count count) {
        return count.undecided() == 0 ? "" : ", " + count.undecided() + " unknown";
    }

    /** Returns the targets with changes that were not rejected. A field that is free in all of many actions has one row. */
    private Map<Changes.Target, Count> rows() {
        Map<String, List<Count>> byField = new LinkedHashMap<>();
        counts.forEach((target, count) -> byField.computeIfAbsent(target.field(), field -> new ArrayList<>()).add(count));
        byField.values().removeIf(all -> all.size() < 3
                || all.stream().anyMatch(count -> count.tried() == 0 || count.accepted() < count.tried()));
        Map<Changes.Target, Count> rows = new LinkedHashMap<>();
        byField.forEach((field, all) -> rows.put(new Changes.Target("(every action)", field),
                all.stream().reduce(Count.NONE, Count::plus)));
        counts.entrySet().stream().filter(e -> e.getValue().example() != null && !byField.containsKey(e.getKey().field()))
                .sorted(Comparator.comparing(e -> e.getKey().action())).forEachOrdered(e -> rows.put(e.getKey(), e.getValue()));
        return rows;
    }

    /** Returns the report as JSON, with every action and field. The field of a dropped line is null. */
    public ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("trace", log).put("seed", seed).put("note", CAVEAT);
        total().addTo(json);
        ArrayNode fields = json.putArray("fields");
        counts.forEach((target, count) -> {
            ObjectNode row = fields.addObject().put("action", target.action())
                    .put("field", target.field().equals(Changes.DROPPED) ? null : target.field());
            count.addTo(row);
            Changes.Change example = count.example();
            if (example != null) {
                row.putObject("example").put("file", example.edit().step().file()).put("line", example.edit().step().line())
                        .put("change", example.text());
            }
        });
        return json;
    }
}
