package dev.synod.trace.reader.mapping;

import dev.synod.trace.reader.syntax.ValueType;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;

/**
 * Says where a record of a log has the messages that its step sends: an element of a mapping's key {@code sent}.
 *
 * @param when    the condition under which the record has them
 * @param each    an array with one element per message, in which the other places lie; null if they lie in the record
 * @param to      the addressee, or an array of addressees; null if it is not logged
 * @param message the whole message; null if it is given by its fields
 * @param fields  some fields of the message
 */
@NullMarked
public record LoggedSend(Condition when, @Nullable Place each, @Nullable Place to, @Nullable Place message,
        Map<String, Place> fields) {

    static LoggedSend of(JsonNode json, String here, MappingText text, Supplier<Condition> when) {
        text.object(json, here, "when", "each", "to", "m", "fields");
        if (json.has("m") == json.has("fields") || json.has("fields") && json.get("fields").isEmpty()) {
            throw text.error(here, "a message with both or neither of \"m\" and \"fields\"",
                    "\"m\":\"/pointer\", or \"fields\":{\"type\":\"/pointer\", ...}", "Give one of them");
        }
        Map<String, Place> fields = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> field
                : text.entries(json.path("fields"), here + "/fields", "an object that maps fields to pointers")) {
            fields.put(field.getKey(),
                    text.place(field.getValue(), here + "/fields/" + field.getKey(), ValueType.Any.ANY));
        }
        return new LoggedSend(when.get(), place(json, here, "each", text), place(json, here, "to", text),
                place(json, here, "m", text), fields);
    }

    private static @Nullable Place place(JsonNode json, String here, String key, MappingText text) {
        return json.has(key) ? text.place(json.get(key), here + "/" + key, ValueType.Any.ANY) : null;
    }

    /** Returns the places of a record that are read. */
    Stream<Place> places() {
        return each != null ? Stream.of(each)
                : Stream.of(Stream.ofNullable(to), Stream.ofNullable(message), fields.values().stream())
                .flatMap(all -> all);
    }
}
