package dev.synod.trace.reader.mapping;

import dev.synod.trace.Value;
import dev.synod.trace.reader.syntax.ValueType;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/**
 * A constant or an initial value that the lines of a run give.
 *
 * @param here      its place in the mapping
 * @param kind      one of {@link #KINDS}
 * @param by        the field that gives the keys, if the value is a function
 * @param otherwise the value if no line gives one
 */
@NullMarked
record LoggedValue(String here, String kind, List<Place> places, Condition when, @Nullable Place by, @Nullable Value otherwise) {
    static final String FIRST = "#first";
    static final String SETUP = "#setup";
    static final String ALL = "#all";
    static final List<String> KINDS = List.of(FIRST, SETUP, ALL);

    /** Reads such a value; returns null if the mapping gives the value itself. */
    static @Nullable LoggedValue of(JsonNode json, String here, ValueType untyped, MappingText text, RuleKeys rules) {
        String kind = KINDS.stream().filter(json::has).findFirst().orElse(null);
        if (kind == null) {
            return null;
        }
        text.object(json, here, kind, "when", "by", "else");
        ValueType type = kind.equals(ALL) ? ValueType.Any.ANY : untyped;
        JsonNode fields = json.get(kind);
        return new LoggedValue(here, kind, fields.isArray() ? text.each(fields, here + "/" + kind, (one, at) -> text.place(one, at, type))
                : List.of(text.place(fields, here + "/" + kind, type)),
                json.has("when") ? rules.condition(json.get("when"), here + "/when") : Condition.ALWAYS,
                json.has("by") ? text.place(json.get("by"), here + "/by", ValueType.Any.ANY) : null,
                json.has("else") ? text.value(ValueType.Any.ANY, json.get("else"), here + "/else") : null);
    }

    Stream<JsonPointer> pointers() {
        return Stream.concat(Stream.concat(places.stream(), Stream.ofNullable(by)).map(Place::at).filter(Objects::nonNull),
                when.places().stream());
    }
}
