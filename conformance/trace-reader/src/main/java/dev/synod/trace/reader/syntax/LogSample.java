package dev.synod.trace.reader.syntax;

import dev.synod.trace.TraceFormatException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The first records of a log, in the syntax that reads most of them, and the fields that they have. */
@NullMarked
public final class LogSample {
    private static final int BYTES = 8 << 20;
    private static final int RECORDS = 20_000;
    private static final int PROBED = 200;
    /** An object with more keys than this is data, not a group of fields. */
    private static final int WIDEST = 30;
    private static final int LONGEST = 500;
    /** Reads the last three words of a line, where no template was found. */
    private static final String WORDS = "(?:(?<a>\\S+)\\s+)?(?:(?<b>\\S+)\\s+)?(?<c>\\S+)\\s*$";

    /** The keys of a mapping that say how the log is read. */
    public final ObjectNode syntax = JsonTrees.NODES.objectNode();
    public final List<JsonNode> records = new ArrayList<>();
    /** The values of each field, also of those that are objects. */
    public final Map<JsonPointer, List<JsonNode>> fields = new LinkedHashMap<>();

    /** The line of each record. */
    public final IdentityHashMap<JsonNode, Long> lines = new IdentityHashMap<>();
    private final String pattern;

    /**
     * Reads the start of a log.
     *
     * @param values the words that are values if the log is plain text
     * @param rating how likely a phrase of plain text names an action, from 0 to 1
     */
    public LogSample(InputStream in, String name, Set<String> values, ToDoubleFunction<String> rating) {
        byte[] bytes;
        try (InputStream text = Utf8Input.of(in, null)) {
            bytes = text.readNBytes(BYTES);
        } catch (IOException e) {
            throw DamagedInput.reported(e, name, 1);
        }
        String log = "regex";
        boolean prefixed = false;
        int most = 0;
        for (String candidate : List.of("shiviz", "edn", "ndjson", "ndjson+", "tla", "tla+", "logfmt", "logfmt+", "tlc-binary")) {
            List<JsonNode> read = read(bytes, name, candidate.replace("+", ""), candidate.endsWith("+"), PROBED);
            int count = (int) read.stream().filter(record -> candidate.equals("shiviz") ? JsonTrees.text(record.path("clock")).matches(
                    "\\{(\\s*+\\\\?\"[^\"]*+\"\\s*+:\\s*+\\d++\\s*+,?)++}") && record.has("host") : !record.isEmpty()).count();
            // A later syntax also reads parts of the lines of an earlier one, so it must be clearly better.
            if (count > (candidate.equals(log + "+") ? most : most * 3)) {
                most = count;
                log = candidate.replace("+", "");
                prefixed = candidate.endsWith("+");
            }
        }
        pattern = Objects.requireNonNullElse(!log.equals("regex") && !(log.equals("logfmt") && prefixed) ? null : TextTemplates.pattern(
                new String(bytes, StandardCharsets.UTF_8).lines().limit(RECORDS).filter(line -> line.length() < LONGEST), values, rating),
                WORDS);
        // In "10:15 ann borrows count=3" the action is in the text before the pairs.
        if (log.equals("logfmt") && prefixed && best(read(bytes, name, "regex", false, PROBED).stream().map(line -> line.path("event")),
                rating) > best(read(bytes, name, log, true, PROBED).stream().flatMap(JsonNode::valueStream), rating)) {
            log = "regex";
            prefixed = false;
        }
        List<JsonNode> all = read(bytes, name, log, prefixed, RECORDS);
        all.stream().filter(JsonNode::isObject).forEach(records::add);
        if (records.isEmpty()) {
            throw new TraceFormatException(name, 1, 0, "no record", "a log", "Name a log with events");
        }
        describe(log, prefixed, records.size() < all.size());
        parseEmbeddedJson();
        records.forEach(record -> collect(JsonPointer.empty(), record));
    }

    private static double best(Stream<JsonNode> fields, ToDoubleFunction<String> rating) {
        return fields.map(JsonTrees::text).distinct().mapToDouble(rating).max().orElse(0);
    }

    private void describe(String log, boolean prefixed, boolean hasText) {
        if (log.equals("regex")) {
            syntax.put("pattern", pattern);
        } else if (!log.equals("ndjson")) {
            syntax.put("log", log);
        }
        if (prefixed) {
            syntax.put("prefix", true);
        }
        if (hasText) {
            syntax.put("text", "skip");
        }
    }

    /** Returns the records up to the first error, which is often the end of the sample. */
    private List<JsonNode> read(byte[] bytes, String name, String log, boolean prefixed, int most) {
        List<JsonNode> read = new ArrayList<>();
        try (Records records = LogRecords.of(new ByteArrayInputStream(bytes), name, new LogSyntax(log,
                log.equals("regex") ? new NamedGroups(pattern) : null, prefixed, null, true, null, List.of(), Set.of(), null, null,
                null))) {
            for (JsonNode record = records.next(); record != null && read.size() < most; record = records.next()) {
                read.add(record);
                lines.put(record, records.line());
            }
            return read;
        } catch (TraceFormatException | Mismatch e) {
            return read;
        }
    }

    private void parseEmbeddedJson() {
        List<LogSyntax.Embedded> embedded = records.stream().flatMap(record -> record.properties().stream())
                .filter(e -> JsonTrees.text(e.getValue()).startsWith("{\"") && !e.getKey().equals("clock"))
                .map(Map.Entry::getKey).distinct()
                .map(key -> new LogSyntax.Embedded(JsonPointer.empty().appendProperty(key), "json", null)).toList();
        embedded.forEach(field -> (syntax.get("parse") instanceof ObjectNode parse ? parse : syntax.putObject("parse"))
                .put(field.at().toString(), "json"));
        LogSyntax parser = new LogSyntax("ndjson", null, false, null, false, null, embedded, Set.of(), null, null, null);
        records.removeIf(record -> {
            try {
                parser.parseEmbedded(record);
                return false;
            } catch (Mismatch e) {
                return true;
            }
        });
    }

    private void collect(JsonPointer at, JsonNode value) {
        if (!at.matches()) {
            fields.computeIfAbsent(at, pointer -> new ArrayList<>()).add(value instanceof BareWord word ? word.guessed() : value);
        }
        if (at.matches() || isGroup(value)) {
            value.properties().forEach(e -> collect(at.appendProperty(e.getKey()), e.getValue()));
        }
    }

    public static boolean isGroup(JsonNode value) {
        return value.isObject() && !value.isEmpty() && value.size() <= WIDEST && !value.propertyNames().iterator().next().startsWith("#");
    }

    public List<JsonNode> values(JsonPointer field) {
        return fields.getOrDefault(field, List.of());
    }

    /** Returns the different texts of a field that is always a string or an integer; none for any other field. */
    public Set<String> words(JsonPointer field) {
        return values(field).stream().allMatch(value -> value.isString() || value.isIntegralNumber())
                ? values(field).stream().map(JsonTrees::text).collect(Collectors.toCollection(LinkedHashSet::new)) : Set.of();
    }
}
