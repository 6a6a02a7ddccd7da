package dev.synod.trace.reader.mapping;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.synod.trace.json.Nodes;
import dev.synod.trace.names.SimilarNames;
import dev.synod.trace.reader.syntax.Pointers;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds optional pointers of a mapping that are probably misspelt.
 *
 * <p>A misspelt pointer is normally noticed because the key that was meant is neither read nor ignored. Under {@code ignore} that check
 * is off. So a pointer that no event has is suspect if it leads into an ignored object, or if an ignored key has a similar name.
 */
@NullMarked
final class PointerWatch {
    /** Ignored keys are compared with a missing pointer in this many of its lines. */
    private static final int SEARCHED_LINES = 200;

    private final LoadedMapping mapping;
    private final Set<JsonPointer> found = new HashSet<>();
    private final Map<JsonPointer, Missing> missing = new LinkedHashMap<>();

    private static final class Missing {
        private int lines;
        private boolean inIgnoredObject;
        private @Nullable JsonPointer similar;
    }

    PointerWatch(LoadedMapping mapping) {
        this.mapping = mapping;
    }

    /** Notes which pointers an event's line has. */
    void met(@Nullable Rule rule, @Nullable String action, JsonNode line) {
        mapping.variables().forEach(variable -> look(variable.places().of(action), line));
        if (rule == null) {
            mapping.arguments(action).values().forEach(place -> look(place, line));
        } else {
            rule.steps().stream().filter(step -> step.when().holds(line))
                    .flatMap(step -> Stream.concat(mapping.arguments(step).values().stream(), step.expressions().places()))
                    .forEach(place -> look(place, line));
        }
        look(mapping.keys().node == null ? null : mapping.keys().node.of(action), line);
        mapping.keys().expressions.places().forEach(place -> look(place, line));
        look(mapping.keys().action, line);
        look(mapping.keys().clock, line);
    }

    /** Adds what was noted of another log. */
    void add(PointerWatch other) {
        found.addAll(other.found);
        other.missing.forEach((pointer, state) -> missing.merge(pointer, state, (one, two) -> one.similar != null ? one : two));
        missing.keySet().removeAll(found);
    }

    /** Returns a warning that lists the pointers which no event has, or none. */
    List<String> notes() {
        return missing.isEmpty() ? List.of() : List.of("no event has these fields, which the mapping reads: "
                + missing.keySet().stream().map(JsonPointer::toString).collect(Collectors.joining(", ")));
    }

    private void look(@Nullable Place place, JsonNode line) {
        if (place == null || place.at() == null || !place.optional() || found.contains(place.at())) {
            return;
        }
        JsonPointer at = place.at();
        if (!Pointers.at(line, at).isMissingNode()) {
            found.add(at);
            missing.remove(at);
            return;
        }
        Missing state = missing.computeIfAbsent(at, pointer -> new Missing());
        if (state.lines < SEARCHED_LINES && state.similar == null) {
            state.lines++;
            for (JsonPointer ignored : mapping.ignored()) {
                state.inIgnoredObject |= at.toString().startsWith(ignored + "/") && Pointers.at(line, ignored).size() > 0;
                if (state.similar == null) {
                    state.similar = similar(at.last().getMatchingProperty(), ignored, Pointers.at(line, ignored));
                }
            }
        }
    }

    private @Nullable JsonPointer similar(String name, JsonPointer here, JsonNode node) {
        if (node.isMissingNode()) {
            return null;
        } else if (!here.matches() && !found.contains(here) && areSimilar(name, here.last().getMatchingProperty())) {
            return here;
        }
        for (Map.Entry<String, JsonNode> field : Nodes.properties(node)) {
            JsonPointer below = similar(name, Nodes.below(here, field.getKey()), field.getValue());
            if (below != null) {
                return below;
            }
        }
        return null;
    }

    private static boolean areSimilar(String one, String other) {
        return SimilarNames.areSimilar(one, other) || Arrays.equals(one.chars().sorted().toArray(), other.chars().sorted().toArray());
    }

    /**
     * Returns which pointer is suspect, and what to do; null if none is.
     *
     * @param whole whether all events of the run were read; otherwise only a similar key makes a pointer suspect
     */
    @Nullable String suspect(boolean whole) {
        for (Map.Entry<JsonPointer, Missing> each : List.copyOf(missing.entrySet())) {
            JsonPointer similar = each.getValue().similar;
            boolean hasSimilar = similar != null && !found.contains(similar);
            if (hasSimilar || whole && each.getValue().inIgnoredObject) {
                return "no event has " + each.getKey() + ", which the mapping reads, and "
                        + (hasSimilar ? similar + " is ignored" : "the keys around it are ignored")
                        + ": the pointer may be misspelt. Correct it; or, if it is right, list only the other keys under \"ignore\"";
            }
        }
        return null;
    }
}
