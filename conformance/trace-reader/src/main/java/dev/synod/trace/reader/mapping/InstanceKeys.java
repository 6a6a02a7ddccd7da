package dev.synod.trace.reader.mapping;

import dev.synod.trace.HeaderOptions;
import dev.synod.trace.SentMessage;
import dev.synod.trace.Value;
import dev.synod.trace.reader.syntax.ValueType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/**
 * How the lines of a log are divided among instances of the specification.
 *
 * @param by        where a line has its key; one without is a step of all instances
 * @param field     the field in which messages carry their key
 * @param constants where a line has the constants of its instance
 * @param last      the line after which an instance ends
 */
@NullMarked
record InstanceKeys(Place by, String field, Map<String, Place> constants, @Nullable Condition last) {
    private static final String HERE = "/instances";

    static InstanceKeys of(JsonNode json, MappingText text, RuleKeys rules) {
        text.object(json, HERE, "by", "field", "constants", "last");
        if (!json.has("by")) {
            throw text.error(HERE, "instances without \"by\"", "{\"by\":\"/pointer\"}", "Say where a line has its key");
        }
        Place by = optional(text.place(json.get("by"), HERE + "/by", ValueType.Any.ANY));
        String pointer = String.valueOf(by.at());
        String field = text.text(json, HERE, "field", pointer.substring(pointer.lastIndexOf('/') + 1));
        if (by.at() == null || field.isBlank()) {
            throw text.error(HERE, "a key without a pointer or a name", "a field of the lines", "Correct \"by\" or \"field\"");
        }
        Map<String, Place> constants = new LinkedHashMap<>();
        text.entries(json.path("constants"), HERE + "/constants", "an object that maps constants to pointers").forEach(entry -> constants
                .put(entry.getKey(), optional(text.place(entry.getValue(), HERE + "/constants/" + entry.getKey(), ValueType.Any.ANY))));
        return new InstanceKeys(by, field, constants, json.has("last") ? rules.condition(json.get("last"), HERE + "/last") : null);
    }

    private static Place optional(Place place) {
        return new Place(place.at(), place.is(), place.type(), true);
    }

    HeaderOptions.Instances declared() {
        return new HeaderOptions.Instances(field, List.copyOf(constants.keySet()));
    }

    /** Returns the pointers that these keys read. */
    Stream<JsonPointer> places() {
        return Stream.concat(Stream.concat(Stream.of(by), constants.values().stream()).map(Place::at).filter(Objects::nonNull),
                last == null ? Stream.empty() : last.places().stream());
    }

    /** Returns the key of a line; null if it has none. */
    @Nullable JsonNode keyIn(JsonNode line) {
        JsonNode key = by.in(line);
        return key.isMissingNode() || key.isNull() ? null : key;
    }

    /** Returns a message with a key, unless it has one or is no record. A line that only sends may belong to a step of another key. */
    SentMessage keyed(SentMessage sent, Value key) {
        if (sent.message() instanceof Value.Rec record && !record.fields().containsKey(field)) {
            Map<String, Value> fields = new LinkedHashMap<>(record.fields());
            fields.put(field, key);
            return new SentMessage(sent.to(), new Value.Rec(fields));
        }
        boolean lacksKey = sent.message() instanceof Value.Partial partial
                && partial.entries().stream().noneMatch(entry -> entry.key().equals(Value.of(field)));
        return !lacksKey ? sent : new SentMessage(sent.to(), new Value.Partial(Stream.concat(
                ((Value.Partial) sent.message()).entries().stream(), Stream.of(new Value.Entry(Value.of(field), key))).toList()));
    }
}
