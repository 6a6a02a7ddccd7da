package dev.synod.trace.reader.mapping;

import dev.synod.trace.reader.syntax.Pointers;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/** The places that a mapping reads or ignores in a record, as a tree. */
@NullMarked
final class ReadPlaces {
    private static final int MOST_SEGMENTS = 200;
    private static final ReadPlaces NONE = new ReadPlaces();

    private final Map<String, ReadPlaces> below = new HashMap<>();
    /** The keys that were reported as unused, as pointers. Most lines of a log have the same. */
    private final Map<String, String> segments = new ConcurrentHashMap<>();
    private boolean read;

    void add(@Nullable Place place) {
        if (place != null && place.at() != null) {
            add(place.at());
        }
    }

    void add(JsonPointer pointer) {
        ReadPlaces at = this;
        for (JsonPointer p = pointer; !p.matches(); p = p.tail()) {
            at = at.below.computeIfAbsent(p.getMatchingProperty(), k -> new ReadPlaces());
        }
        at.read = true;
    }

    /** Returns the first place of a value that is not among these; null if there is none. */
    @Nullable JsonPointer unused(JsonNode node) {
        if (read || node.isNull()) {
            return null;
        } else if (node.isValueNode()) {
            return JsonPointer.empty();
        }
        for (Map.Entry<String, JsonNode> e : node.properties()) {
            JsonPointer unused = unused(e.getKey(), e.getValue());
            if (unused != null) {
                return unused;
            }
        }
        Map<String, Set<Integer>> selected = node.isArray() ? new HashMap<>() : Map.of();
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            ReadPlaces ofElement = ofElement(node, i, selected);
            JsonPointer rest = ofElement.below.isEmpty() && !ofElement.read ? JsonPointer.empty() : ofElement.unused(node.get(i));
            if (rest != null) {
                return JsonPointer.empty().appendProperty(Integer.toString(i)).append(rest);
            }
        }
        return null;
    }

    /** Reports the outermost places of a value of which nothing is among these. An element that no index names is written as a star. */
    void eachUnused(JsonNode node, String here, Consumer<String> unused) {
        if (read) {
            return;
        } else if (!here.isEmpty() && (below.isEmpty() || node.isValueNode() && !node.isNull())) {
            unused.accept(here);
            return;
        }
        for (Map.Entry<String, JsonNode> e : node.properties()) {
            ReadPlaces next = below.getOrDefault(e.getKey(), NONE);
            if (!next.read) {
                next.eachUnused(e.getValue(), here.isEmpty() ? segment(e.getKey()) : here + segment(e.getKey()), unused);
            }
        }
        if (node.isArray()) {
            Map<String, Set<Integer>> selected = new HashMap<>();
            boolean indexed = below.keySet().stream().allMatch(key -> key.chars().allMatch(Character::isDigit));
            for (int i = 0; i < node.size(); i++) {
                ofElement(node, i, selected).eachUnused(node.get(i), here + "/" + (indexed ? Integer.toString(i) : "*"), unused);
            }
        }
    }

    private String segment(String key) {
        String segment = segments.get(key);
        if (segment == null) {
            segment = JsonPointer.empty().appendProperty(key).toString();
            if (segments.size() < MOST_SEGMENTS) {
                segments.put(key, segment);
            }
        }
        return segment;
    }

    private ReadPlaces ofElement(JsonNode array, int index, Map<String, Set<Integer>> selected) {
        ReadPlaces ofElement = new ReadPlaces();
        for (Map.Entry<String, ReadPlaces> e : below.entrySet()) {
            if (e.getKey().equals(Integer.toString(index))) {
                ofElement.addAll(e.getValue());
            } else if (selected.computeIfAbsent(e.getKey(), key -> Set.copyOf(Pointers.selected(array, key))).contains(index)) {
                ofElement.addAll(e.getValue());
                Pointers.tested(e.getKey()).forEach(ofElement::add);
            }
        }
        return ofElement;
    }

    private void addAll(ReadPlaces other) {
        read |= other.read;
        other.below.forEach((key, places) -> below.computeIfAbsent(key, none -> new ReadPlaces()).addAll(places));
    }

    private @Nullable JsonPointer unused(String key, JsonNode node) {
        ReadPlaces next = below.get(key);
        JsonPointer rest = next == null ? JsonPointer.empty() : next.unused(node);
        return rest == null ? null : JsonPointer.empty().appendProperty(key).append(rest);
    }
}
