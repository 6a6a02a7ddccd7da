package dev.synod.trace.reader.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import dev.synod.trace.SentMessage;
import dev.synod.trace.Value;
import dev.synod.trace.reader.syntax.ValueType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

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

    static LoggedSend of(JsonNode json, String here, MappingText text, RuleKeys rules) {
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
        return new LoggedSend(rules.when(json, here), place(json, here, "each", text), place(json, here, "to", text),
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

    /** Returns the messages of a record. */
    List<SentMessage> in(JsonNode record, long line, StepMapper values) {
        if (!when.holds(record)) {
            return List.of();
        } else if (each == null) {
            return one(record, line, values);
        }
        JsonNode array = each.in(record);
        if (each.optional() && (array.isMissingNode() || array.isNull())) {
            return List.of();
        } else if (array.isMissingNode()) {
            throw values.missing(each, line, "array of sent messages");
        } else if (!array.isArray()) {
            throw values.error(line, each, array.toString(), "an array of sent messages");
        }
        List<SentMessage> messages = new ArrayList<>();
        array.forEach(element -> messages.addAll(one(element, line, values)));
        return messages;
    }

    /**
     * Returns the message at the places; none if an optional one is absent, or if it goes to an empty array of nodes.
     */
    private List<SentMessage> one(JsonNode json, long line, StepMapper values) {
        Value content = message != null ? values.value(message, json, line, "sent ", "message")
                : partial(json, line, values);
        if (content == null) {
            return List.of();
        }
        List<Value> addressees = new ArrayList<>();
        if (to != null && to.in(json).isArray()) {
            for (JsonNode node : to.in(json)) {
                addressees.add(values.read(to, node, line));
            }
            if (addressees.isEmpty()) {
                return List.of();
            }
        } else if (to != null) {
            Stream.ofNullable(values.value(to, json, line, "addressee of the ", "message")).forEach(addressees::add);
        }
        return List.of(new SentMessage(addressees, content));
    }

    private @Nullable Value partial(JsonNode json, long line, StepMapper values) {
        Value known = null;
        for (Map.Entry<String, Place> field : fields.entrySet()) {
            Value value = values.value(field.getValue(), json, line, "message's field ", field.getKey());
            if (value != null) {
                known = StepMapper.with(known, field.getKey(), value);
            }
        }
        return known;
    }
}
