package dev.synod.trace.reader.mapping;

import dev.synod.files.JsonStreams;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.Value;
import dev.synod.trace.reader.syntax.InputLimits;
import dev.synod.trace.reader.syntax.Mismatch;
import dev.synod.trace.reader.syntax.NamedGroups;
import dev.synod.trace.reader.syntax.ValueType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonParser;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.core.JsonToken;
import synod.shaded.jackson.core.StreamReadFeature;
import synod.shaded.jackson.core.json.JsonReadFeature;
import synod.shaded.jackson.databind.DeserializationFeature;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.json.JsonMapper;

/** The JSON of a mapping: reads its basic parts, and reports an error with its line. Places in it are JSON pointers. */
@NullMarked
public final class MappingText {
    /** Strict JSON, within the limits of a trace. */
    static final JsonMapper JSON = JsonMapper.builder(InputLimits.json(JsonStreams.builder()))
            .configureForJackson2()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
            .build();
    /** The pointers into a record that have been read as used. */
    final Set<JsonPointer> used = new HashSet<>();

    /** Whether a name of {@code let} has been read. */
    boolean hasNames;
    /** The place of each check, by its expression. */
    final Map<String, String> checks = new HashMap<>();

    private final String name;
    private final Map<String, Integer> lines = new HashMap<>();

    MappingText(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }

    /** Parses the text, which may have comments and trailing commas. */
    JsonNode parse(byte[] text) {
        var reader = JSON.reader().withFeatures(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA);
        JsonNode root = reader.readTree(text);
        try (JsonParser parser = reader.createParser(text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                lines.putIfAbsent(parser.streamReadContext().pathAsPointer().toString(), parser.currentTokenLocation().getLineNr());
            }
        }
        return root;
    }

    /** Reads the pointer to a field that the mapping uses. */
    JsonPointer pointer(JsonNode json, String here) {
        JsonPointer pointer = unusedPointer(json, here);
        used.add(pointer);
        return pointer;
    }

    JsonPointer unusedPointer(JsonNode json, String here) {
        if (json.isString()) {
            try {
                return JsonPointer.compile(json.stringValue());
            } catch (IllegalArgumentException e) {
                // Reported below.
            }
        }
        throw wrong(here, json, "a JSON pointer, such as \"/event\" (RFC 6901)");
    }

    /** Checks that a value is an object with no other keys than these. */
    void object(JsonNode json, String here, String... known) {
        if (!json.isObject()) {
            throw wrong(here, json, "an object with " + String.join(", ", known));
        }
        for (Map.Entry<String, JsonNode> e : json.properties()) {
            if (!Arrays.asList(known).contains(e.getKey())) {
                throw error(here + "/" + e.getKey(), "the key \"" + e.getKey() + '"', "one of " + String.join(", ", known),
                        "Correct the key");
            }
        }
    }

    /** Returns the entries of an object that may be missing. */
    Set<Map.Entry<String, JsonNode>> entries(JsonNode json, String here, String expected) {
        if (!json.isMissingNode() && !json.isObject()) {
            throw wrong(here, json, expected);
        }
        return json.properties();
    }

    String text(JsonNode json, String here, String key, @Nullable String unless) {
        JsonNode found = json.path(key);
        if (found.isMissingNode() && unless != null) {
            return unless;
        }
        if (!found.isString()) {
            throw wrong(here + "/" + key, found, "a string as " + key);
        }
        return found.stringValue();
    }

    /** Reads one of some words; the first is the default. */
    String oneOf(JsonNode json, String here, String key, String... known) {
        String found = text(json, here, key, known[0]);
        if (!Arrays.asList(known).contains(found)) {
            throw wrong(here + "/" + key, json.path(key), Arrays.stream(known).map(k -> '"' + k + '"').collect(Collectors.joining(" or ")));
        }
        return found;
    }

    boolean flag(JsonNode json, String here, String key) {
        JsonNode found = json.path(key);
        if (!found.isMissingNode() && !found.isBoolean()) {
            throw wrong(here + "/" + key, found, "true or false");
        }
        return found.asBoolean(false);
    }

    /** Reads each element of an array that may be missing. */
    <T> List<T> each(JsonNode array, String here, BiFunction<JsonNode, String, T> element) {
        if (!array.isMissingNode() && !array.isArray()) {
            throw wrong(here, array, "an array");
        }
        return IntStream.range(0, array.size()).mapToObj(i -> element.apply(array.get(i), here + "/" + i)).toList();
    }

    List<String> strings(JsonNode json, String key) {
        return each(json.path(key), "/" + key, (element, here) -> {
            if (!element.isString()) {
                throw wrong("/" + key, element, "a string");
            }
            return element.stringValue();
        });
    }

    /** Reads the type of a field, with its table of values, and whether it is partial. */
    ValueType type(JsonNode json, String here, ValueType untyped) {
        ValueType type;
        try {
            type = json.has("type") ? ValueType.parse(text(json, here, "type", null)) : untyped;
        } catch (Mismatch e) {
            throw error(here + "/type", e.found(), e.expected(), "Correct the type");
        }
        Map<String, Value> values = new HashMap<>();
        for (Map.Entry<String,
                JsonNode> e : entries(json.path("values"), here + "/values", "an object that maps logged values to values")) {
            values.put(e.getKey(), translation(type, e.getValue(), here + "/values/" + e.getKey()));
        }
        boolean partial = flag(json, here, "partial");
        return values.isEmpty() && !partial ? type : new ValueType.Adapted(type, values, partial);
    }

    /** Reads an entry of a table of values. An object may be of another type than the field, as a model value among numbers is. */
    private Value translation(ValueType type, JsonNode json, String here) {
        try {
            return (json.has("#tla") ? ValueType.Any.ANY : type).read(json);
        } catch (Mismatch e) {
            return value(json.isObject() ? ValueType.Any.ANY : type, json, here);
        }
    }

    Value value(ValueType type, JsonNode json, String here) {
        try {
            return type.read(json);
        } catch (Mismatch e) {
            throw error(here, e.found(), e.expected(), "Correct the value");
        }
    }

    /** Reads a field: a pointer, or an object that may also have the further keys. */
    Place place(JsonNode json, String here, ValueType untyped, String... further) {
        if (json.isString()) {
            return new Place(pointer(json, here), null, untyped, false);
        }
        object(json, here, Stream.concat(Stream.of("at", "is", "type", "optional", "values", "partial"), Arrays.stream(further))
                .toArray(String[]::new));
        if (json.has("at") == json.has("is")) {
            throw error(here, json.has("at") ? "both \"at\" and \"is\"" : "neither \"at\" nor \"is\"",
                    "{\"at\":\"/pointer\"} or {\"is\":value}", "Give its pointer, or a constant value");
        }
        return new Place(json.has("at") ? pointer(json.get("at"), here + "/at") : null, json.get("is"), type(json, here, untyped),
                flag(json, here, "optional"));
    }

    NamedGroups pattern(JsonNode json, String here, String key) {
        try {
            return new NamedGroups(text(json, here, key, null));
        } catch (Mismatch e) {
            throw error(here + "/" + key, e.found(), e.expected(), "Correct it");
        }
    }

    TraceFormatException wrong(String here, @Nullable JsonNode found, String expected) {
        return error(here, found == null || found.isMissingNode() ? "nothing" : found.toString(), expected,
                "mappings.md in the manual describes the format");
    }

    TraceFormatException error(String here, String found, String expected, String remedy) {
        return new TraceFormatException(name, line(here), 0, found + (here.isEmpty() ? "" : " at " + here), expected, remedy);
    }

    /** Returns the line on which a place stands, or what holds it. */
    public int line(String here) {
        String at = here;
        while (!lines.containsKey(at) && !at.isEmpty()) {
            at = at.substring(0, at.lastIndexOf('/'));
        }
        return lines.getOrDefault(at, 1);
    }
}
