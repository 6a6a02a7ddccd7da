package dev.synod.trace.reader.mapping;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.synod.trace.json.Nodes;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The places that a mapping reads or ignores in a record, as a tree. */
@NullMarked
final class ReadPlaces {
    private final Map<String, ReadPlaces> below = new HashMap<>();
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
        for (Map.Entry<String, JsonNode> e : Nodes.properties(node)) {
            JsonPointer unused = unused(e.getKey(), e.getValue());
            if (unused != null) {
                return unused;
            }
        }
        for (int i = 0; node.isArray() && i < node.size(); i++) {
            JsonPointer unused = unused(Integer.toString(i), node.get(i));
            if (unused != null) {
                return unused;
            }
        }
        return null;
    }

    private @Nullable JsonPointer unused(String key, JsonNode node) {
        ReadPlaces next = below.get(key);
        JsonPointer rest = next == null ? JsonPointer.empty() : next.unused(node);
        return rest == null ? null : Nodes.below(JsonPointer.empty(), key).append(rest);
    }
}
