package dev.synod.trace.reader.mapping;

import dev.synod.trace.EventDetails;
import dev.synod.trace.TraceEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/**
 * Finds the fields that had no part in the validation of their line, for each kind of line. Such a field is ignored, or is read only by
 * a check or a step that did not apply.
 */
@NullMarked
final class FieldWatch {
    /** Bounds the memory where the keys of an object are data. */
    private static final int MOST_FIELDS = 100;
    private static final String MORE = "and more";

    private final LoadedMapping mapping;
    private final MappingKeys keys;
    private final Map<String, Set<String>> unchecked = new LinkedHashMap<>();

    FieldWatch(LoadedMapping mapping) {
        this.mapping = mapping;
        keys = mapping.keys();
    }

    /** Notes a line with its events; the rule is null if none matches. */
    void met(@Nullable Rule rule, List<TraceEvent> events, JsonNode line) {
        // The name of an action may be a whole message.
        String kind = mapping.kindOf(line, rule);
        kind = unchecked.size() < MOST_FIELDS || unchecked.containsKey(kind) ? kind : "other kinds";
        Set<String> fields = unchecked.computeIfAbsent(kind, none -> new LinkedHashSet<>());
        read(rule, events, line).eachUnused(line, "",
                field -> fields.add(fields.size() < MOST_FIELDS || fields.contains(field) ? field : MORE));
    }

    private ReadPlaces read(@Nullable Rule rule, List<TraceEvent> events, JsonNode line) {
        String action = events.get(0).action();
        if (rule == null && action != null && keys.expressions.checks().isEmpty() && keys.networks.isEmpty()) {
            return mapping.tree(action, () -> used(null, events, line));
        }
        List<JsonPointer> used = used(rule, events, line);
        return mapping.tree(used, () -> used);
    }

    /** Adds what was noted of another log. */
    void add(FieldWatch other) {
        other.unchecked.forEach((kind, fields) -> unchecked.computeIfAbsent(kind, none -> new LinkedHashSet<>()).addAll(fields));
    }

    private List<JsonPointer> used(@Nullable Rule rule, List<TraceEvent> events, JsonNode line) {
        List<JsonPointer> used = new ArrayList<>();
        String action = EventMapper.lastAction(events);
        Place node = keys.node == null ? null : keys.node.of(action);
        use(keys.action, used);
        keys.actionRest.forEach(place -> use(place, used));
        use(keys.clock, used);
        if (keys.self != null || keys.clock != null || keys.time != null) {
            use(node, used);
        }
        if (keys.time != null) {
            used.addAll(List.of(keys.time.start(), keys.time.end()));
        }
        used.addAll(mapping.runFields());
        for (MappingKeys.Variable variable : keys.variables) {
            use(variable.places().of(action), used);
            use(variable.loggedAs() == MappingKeys.LoggedAs.NODE ? node : null, used);
        }
        if (rule == null) {
            mapping.arguments(action).values().forEach(place -> use(place, used));
        } else {
            used.addAll(rule.when().places());
            for (Rule.Step step : rule.steps()) {
                used.addAll(step.when().places());
                if (step.when().holds(line)) {
                    mapping.arguments(step).values().forEach(place -> use(place, used));
                    useChecks(step.expressions(), node, events, line, used);
                }
            }
        }
        useChecks(keys.expressions, node, events, line, used);
        return used;
    }

    /** Adds the fields of the checks that applied to a line. */
    private void useChecks(Rule.Expressions expressions, @Nullable Place node, List<TraceEvent> events, JsonNode line,
            List<JsonPointer> used) {
        for (Rule.Check check : expressions.checks()) {
            if (isApplied(check, events) && check.when().holds(line)) {
                use(check.value(), used);
                used.addAll(check.when().places());
                use(check.words().contains("node") ? node : null, used);
            }
        }
        for (LoggedSend send : expressions.sent()) {
            if (send.when().holds(line)) {
                send.places().forEach(place -> use(place, used));
                used.addAll(send.when().places());
            }
        }
        expressions.names().forEach((name, place) -> {
            if (events.stream().anyMatch(event -> event.details().bindings().containsKey(name))) {
                use(place, used);
            }
        });
    }

    private static boolean isApplied(Rule.Check check, List<TraceEvent> events) {
        for (TraceEvent event : events) {
            for (EventDetails.Check applied : event.details().checks()) {
                if (applied.expression().equals(check.expression())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static void use(@Nullable Place place, List<JsonPointer> used) {
        if (place != null && place.at() != null) {
            used.add(place.at());
        }
    }

    /** Returns the unchecked fields. Kinds of lines with the same fields are joined, unless other runs may have other kinds. */
    List<MappingGap> gaps() {
        List<MappingGap> gaps = new ArrayList<>();
        if (keys.runs != null || keys.instances != null || unchecked.size() < 2) {
            unchecked.forEach((kind, fields) -> report("lines of " + kind, fields, gaps));
            return gaps;
        }
        Set<String> common = new LinkedHashSet<>(unchecked.values().iterator().next());
        unchecked.values().forEach(common::retainAll);
        report("any kind of line", common, gaps);
        Map<Set<String>, List<String>> kinds = new LinkedHashMap<>();
        unchecked.forEach((kind, fields) -> {
            Set<String> own = new LinkedHashSet<>(fields);
            own.removeAll(common);
            kinds.computeIfAbsent(own, none -> new ArrayList<>()).add(kind);
        });
        kinds.forEach((fields, alike) -> report("lines of " + String.join(", ", alike), fields, gaps));
        return gaps;
    }

    private void report(String lines, Set<String> fields, List<MappingGap> gaps) {
        if (!fields.isEmpty()) {
            gaps.add(MappingGap.at("", keys, MappingGap.Kind.UNCHECKED_FIELD,
                    "not checked in " + lines + ": " + String.join(", ", fields)));
        }
    }
}
