package dev.synod.replay.generated;

import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ObjectNode;
import synod.shaded.jackson.databind.node.StringNode;

/** The ways to write the record of a line, each with the keys of a mapping that read it. */
@NullMarked
enum LineSyntax {
    JSON, PREFIXED_JSON, LOGFMT, PATTERN, ANCHORED_PATTERN, TLA, EDN;

    private static final List<String> STRUCTURED = List.of("seated", "journal", "box", "last", "updates");

    /** Returns whether a log may have other text between its records. */
    boolean skipsText() {
        return this != EDN && this != JSON;
    }

    /** Adds the keys; {@code fields} are all that a record may have between e, the first, and u, the last. */
    void describe(ObjectNode mapping, List<String> fields) {
        switch (this) {
            case JSON -> mapping.put("log", "ndjson");
            case PREFIXED_JSON -> mapping.put("prefix", true);
            case PATTERN, ANCHORED_PATTERN -> mapping.put("pattern", "INFO (?<e>\\w+):" + fields.stream()
                    .map(field -> "(?: %s (?<%1$s>\\S+))?".formatted(field)).collect(Collectors.joining()) + " with (?<u>\\d+)"
                    + (this == PATTERN ? "" : "$"));
            default -> mapping.put("log", name().toLowerCase(Locale.ROOT));
        }
        if (this == LOGFMT || this == PATTERN || this == ANCHORED_PATTERN) {
            STRUCTURED.forEach(field -> mapping.withObjectProperty("parse").put("/" + field, "json"));
        }
        if (skipsText()) {
            mapping.put("text", "skip");
        }
    }

    String line(ObjectNode record, List<String> fields) {
        return switch (this) {
            case JSON -> record.toString();
            case PREFIXED_JSON -> "[main] INFO " + record;
            case LOGFMT -> entries(record, (key, value) -> key + "=" + (value.isValueNode() ? value.asString()
                    : StringNode.valueOf(value.toString())), " ");
            case PATTERN, ANCHORED_PATTERN -> "[main] INFO " + record.get("e").asString() + ":" + fields.stream().filter(record::has)
                    .map(field -> " " + field + " " + (record.get(field).isValueNode() ? record.get(field).asString() : record.get(field)))
                    .collect(Collectors.joining()) + " with " + record.get("u");
            case TLA -> tla(record);
            case EDN -> edn(record);
        };
    }

    private static String tla(JsonNode json) {
        if (json.isObject()) {
            return "[" + entries(json, (key, value) -> '"' + key + "\" |-> " + tla(value), ", ").replaceFirst("^\"(\\w+)\"", "$1") + "]";
        }
        return json.isArray() ? "<<" + elements(json, LineSyntax::tla, ", ") + ">>" : json.toString();
    }

    private static String edn(JsonNode json) {
        if (json.isObject()) {
            return "{" + entries(json, (key, value) -> (Character.isDigit(key.charAt(0)) ? '"' + key + '"' : ":" + key) + " " + edn(value),
                    ", ") + "}";
        }
        return json.isArray() ? "[" + elements(json, LineSyntax::edn, " ") + "]" : json.toString();
    }

    private static String entries(JsonNode object, BiFunction<String, JsonNode, String> text, String separator) {
        return object.properties().stream().map(e -> text.apply(e.getKey(), e.getValue())).collect(Collectors.joining(separator));
    }

    private static String elements(JsonNode array, Function<JsonNode, String> text, String separator) {
        return IntStream.range(0, array.size()).mapToObj(array::get).map(text).collect(Collectors.joining(separator));
    }
}
