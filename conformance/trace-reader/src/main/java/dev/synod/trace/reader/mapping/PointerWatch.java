package dev.synod.trace.reader.mapping;

import dev.synod.trace.SimilarNames;
import dev.synod.trace.reader.syntax.Pointers;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/**
 * Finds the pointers of a mapping that may match nothing, because they are optional or have a wildcard, and are probably misspelt.
 *
 * <p>A misspelt pointer is normally noticed because the key that was meant is neither read nor ignored. Under {@code ignore} that check
 * is off. So a pointer that no event has is suspect if it leads into an ignored object, or if an ignored key has a similar name.
 */
@NullMarked
final class PointerWatch {
    /** Ignored keys are compared with a missing pointer in this many of its lines. */
    private static final int SEARCHED_LINES = 200;
    private static final Pattern SELECTOR = Pattern.compile("/(\\d+|(\\*|first|last|)\\[[^/]*])(?=/|$)");

    private final LoadedMapping mapping;
    private final Set<JsonPointer> found = new HashSet<>();
    private final Map<JsonPointer, Missing> missing = new LinkedHashMap<>();

    private static final class Missing {
        private int lines;
        /** Whether a line had the array of a wildcard, so that the pointer is right up to there. */
        private boolean hasArray;
        private boolean inIgnoredObject;
        private @Nullable JsonPointer similar;
        /** A field of a selected element that resembles the one after the wildcard. */
        private @Nullable String similarInElement;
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
        mapping.keys().expressions.checks().forEach(check -> look(check.value(), line));
        mapping.keys().expressions.names().forEach((name, place) -> look(place, line));
        mapping.keys().expressions.sent().stream().flatMap(LoggedSend::places).forEach(place -> look(place, line));
        look(mapping.keys().action, line);
        look(mapping.keys().clock, line);
    }

    /** Adds what was noted of another log. */
    void add(PointerWatch other) {
        found.addAll(other.found);
        other.missing.forEach((pointer, state) -> missing.merge(pointer, state, (one, two) -> {
            one.inIgnoredObject |= two.inIgnoredObject;
            one.similar = one.similar != null ? one.similar : two.similar;
            one.similarInElement = one.similarInElement != null ? one.similarInElement : two.similarInElement;
            return one;
        }));
        missing.keySet().removeAll(found);
    }

    /** Returns a warning that lists the pointers which no event has, or none. */
    List<String> notes() {
        return missing.isEmpty() ? List.of() : List.of("no event has these fields, which the mapping reads: "
                + missing.keySet().stream().map(JsonPointer::toString).collect(Collectors.joining(", ")));
    }

    private void look(@Nullable Place place, JsonNode line) {
        if (place == null || place.at() == null || found.contains(place.at())) {
            return;
        }
        JsonPointer at = place.at();
        boolean wildcard = Pointers.hasWildcard(at);
        if (!place.optional() && !wildcard) {
            return;
        }
        boolean present = !Pointers.at(line, at).isMissingNode();
        if (present && wildcard && Pointers.expanded(line, at).isEmpty()) {
            lookIntoElements(at, line);
            return;
        } else if (present) {
            found.add(at);
            missing.remove(at);
            return;
        }
        Missing state = missing.computeIfAbsent(at, pointer -> new Missing());
        if (state.lines < SEARCHED_LINES && state.similar == null && !state.hasArray) {
            state.lines++;
            for (JsonPointer ignored : mapping.ignored()) {
                state.inIgnoredObject |= at.toString().startsWith(ignored + "/") && Pointers.at(line, ignored).size() > 0;
                if (state.similar == null) {
                    state.similar = similar(at.last().getMatchingProperty(), ignored, Pointers.at(line, ignored));
                }
            }
        }
    }

    /** A wildcard over no elements is harmless. One whose elements all lack the field after it makes its check vacuous. */
    private void lookIntoElements(JsonPointer at, JsonNode line) {
        Missing state = missing.computeIfAbsent(at, pointer -> new Missing());
        if (!state.hasArray) {
            state.hasArray = true;
            state.inIgnoredObject = false;
            state.similar = null;
        }
        Pointers.deadEnds(line, at, (element, field) -> {
            state.inIgnoredObject |= mapping.ignored().stream().anyMatch(ignored -> starred(at).startsWith(starred(ignored) + "/"));
            element.propertyNames().forEach(name -> state.similarInElement = areSimilar(field, name) ? name : state.similarInElement);
        });
    }

    private static String starred(JsonPointer pointer) {
        return SELECTOR.matcher(pointer.toString()).replaceAll("/*");
    }

    /** Returns whether an event had a pointer that may match nothing. */
    boolean hasFound(JsonPointer pointer) {
        return found.contains(pointer);
    }

    private @Nullable JsonPointer similar(String name, JsonPointer here, JsonNode node) {
        if (node.isMissingNode()) {
            return null;
        } else if (!here.matches() && !found.contains(here) && areSimilar(name, here.last().getMatchingProperty())) {
            return here;
        }
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            JsonPointer below = similar(name, here.appendProperty(field.getKey()), field.getValue());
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
     * @param inOtherRuns whether another run of the same logs has a pointer, which is then spelt right
     */
    @Nullable String suspect(boolean whole, Predicate<JsonPointer> inOtherRuns) {
        for (Map.Entry<JsonPointer, Missing> each : List.copyOf(missing.entrySet())) {
            JsonPointer similar = each.getValue().similar;
            boolean hasSimilar = similar != null && !found.contains(similar);
            String inElement = each.getValue().similarInElement;
            if (inElement != null && !inOtherRuns.test(each.getKey())) {
                return "no event has " + each.getKey() + ", which the mapping reads, but its elements have the field " + inElement
                        + ": the pointer may be misspelt. Correct it";
            } else if ((hasSimilar || whole && each.getValue().inIgnoredObject) && !inOtherRuns.test(each.getKey())) {
                return "no event has " + each.getKey() + ", which the mapping reads, and "
                        + (hasSimilar ? similar + " is ignored" : "the keys around it are ignored")
                        + ": the pointer may be misspelt. Correct it; or, if it is right, list only the other keys under \"ignore\"";
            }
        }
        return null;
    }
}
