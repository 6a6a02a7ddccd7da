package dev.synod.trace.reader.mapping;

import dev.synod.trace.SimilarNames;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;

/** Finds the conditions of a mapping that hold for no line. A misspelt one leaves a check or a step out without any error. */
@NullMarked
final class ConditionWatch {
    private final MappingKeys keys;
    private final Set<Condition> held = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Condition> failed = new LinkedHashSet<>();
    private final ConditionSlips slips;

    ConditionWatch(MappingKeys keys) {
        this.keys = keys;
        slips = new ConditionSlips(keys);
    }

    /** Notes which conditions an event's line satisfies; the rule is null for a line that none matches. */
    void met(@Nullable Rule rule, JsonNode line) {
        slips.met(line);
        // A rule counts only where it is chosen, since an earlier one may take all of its lines.
        if (failed.isEmpty()) {
            keys.rules.forEach(other -> failed.add(other.when()));
        }
        keys.expressions.checks().forEach(check -> look(check.when(), line));
        keys.expressions.sent().forEach(send -> look(send.when(), line));
        if (rule == null) {
            return;
        }
        held.add(rule.when());
        for (Rule.Step step : rule.steps()) {
            look(step.when(), line);
            step.expressions().checks().forEach(check -> look(check.when(), line));
            step.expressions().sent().forEach(send -> look(send.when(), line));
        }
    }

    /** Adds what was noted of another log. */
    void add(ConditionWatch other) {
        held.addAll(other.held);
        failed.addAll(other.failed);
        slips.add(other.slips);
    }

    /** Returns the conditions that seem miswritten. */
    List<MappingGap> slips() {
        return slips.gaps(held);
    }

    private void look(Condition condition, JsonNode line) {
        if (!held.contains(condition)) {
            (condition.holds(line) ? held : failed).add(condition);
        }
    }

    /**
     * Returns which condition is suspect, and what to do; null if none is. A log need not have every action, so only a name counts that
     * the mapping's own list lacks.
     */
    @Nullable String suspect() {
        if (keys.action == null) {
            return null;
        }
        Set<String> names = new LinkedHashSet<>(keys.actionNames.keySet());
        names.addAll(keys.namedRules.keySet());
        for (Condition never : failed.stream().filter(condition -> !held.contains(condition) && !isOfRule(condition)).toList()) {
            for (Condition.Word word : never.words()) {
                Optional<String> meant = SimilarNames.nearest(word.text(), names);
                if (word.at().equals(keys.action.at()) && !names.contains(word.text()) && meant.isPresent()) {
                    return "the mapping's condition " + never + " holds for no event, and \"names\" has \"" + meant.get()
                            + "\": the name may be misspelt. Correct it; or, if it is right, list it under \"names\"";
                }
            }
        }
        return null;
    }

    /** A rule takes its lines before their names are looked up. */
    private boolean isOfRule(Condition condition) {
        return keys.rules.stream().anyMatch(rule -> rule.when().equals(condition));
    }

    /** Returns a warning that lists them, or none. Rules that skip lines do not count. */
    List<String> notes() {
        if (failed.isEmpty()) {
            return List.of();
        }
        String never = failed.stream().filter(condition -> !held.contains(condition)
                && keys.rules.stream().noneMatch(rule -> rule.steps().isEmpty() && rule.when().equals(condition)))
                .map(Condition::toString).distinct().collect(Collectors.joining("; "));
        return never.isEmpty() ? List.of() : List.of("these conditions of the mapping held for no event, so what they guard was not "
                + "checked: " + never);
    }
}
