package dev.synod.trace.reader.syntax;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * How the text of a log is cut into records, as its mapping says.
 *
 * @param log      the value of the key {@code log}
 * @param pattern  the regular expression of a record, for {@code regex} and {@code shiviz}
 * @param prefixed whether text may precede the record of a line
 * @param prefix   the regular expression of that text, if it has fields
 * @param skipText whether lines that hold no record are skipped
 * @param encoding the encoding, if the mapping names one
 * @param embedded the fields whose strings are parsed in turn
 * @param multiline matches the first line of a record, if records span lines
 * @param delimiter matches a line between two runs
 * @param records  where the records are in a batch; null if each line is one
 * @param read     the places of a record that the mapping uses
 */
@NullMarked
public record LogSyntax(String log, @Nullable NamedGroups pattern, boolean prefixed, @Nullable NamedGroups prefix, boolean skipText,
        @Nullable Charset encoding, List<Embedded> embedded, Set<JsonPointer> read, @Nullable NamedGroups multiline,
        @Nullable NamedGroups delimiter, @Nullable JsonPointer records) {

    public static final LogSyntax JSON = of("ndjson");

    /** A string field with a syntax of its own: {@code json}, {@code tla}, {@code logfmt}, or a regular expression. */
    public record Embedded(JsonPointer at, String syntax, @Nullable NamedGroups pattern) {}

    /** Returns a syntax with no options, for a reader that uses every field. */
    static LogSyntax of(String log) {
        return new LogSyntax(log, null, false, null, false, null, List.of(), Set.of(JsonPointer.empty()), null, null, null);
    }

    public boolean isJson() {
        return log.equals("ndjson");
    }

    /** Returns whether the mapping uses this place, a part of it, or what holds it. Of a batch it may use any. */
    boolean reads(JsonPointer place) {
        String at = place + "/";
        return records != null || read.stream().map(pointer -> (pointer + "/").replaceFirst("/(\\*|\\w*\\[).*", "/"))
                .anyMatch(pointer -> pointer.startsWith(at) || at.startsWith(pointer));
    }

    /** Replaces the embedded strings of a record by what they hold. */
    public void parseEmbedded(JsonNode record) throws Mismatch {
        for (Embedded field : embedded) {
            for (JsonPointer at : Pointers.expanded(record, field.at())) {
                JsonNode found = record.at(at);
                JsonNode parsed = found.isString() ? parsed(field, found.stringValue()) : null;
                if (parsed != null) {
                    replace(record, at, parsed);
                }
            }
        }
    }

    /** Replaces a field of a record. */
    public static void replace(JsonNode record, JsonPointer at, JsonNode value) {
        if (record.at(at.head()) instanceof ArrayNode array) {
            array.set(at.last().getMatchingIndex(), value);
        } else if (record.at(at.head()) instanceof ObjectNode object) {
            object.set(at.last().getMatchingProperty(), value);
        }
    }

    /** Returns null for a message that is plain text; the mapping may skip its line. */
    private @Nullable JsonNode parsed(Embedded field, String text) throws Mismatch {
        List<JsonPointer> repeated = new ArrayList<>();
        JsonNode parsed;
        try {
            if (field.pattern() != null) {
                NamedGroups.Match match = field.pattern().find(text, 0);
                parsed = match == null ? null : match.fields();
            } else if (field.syntax().equals("tla")) {
                parsed = TlaLiterals.value(text);
            } else if (field.syntax().equals("logfmt")) {
                parsed = Logfmt.start(text) < 0 ? null : Logfmt.pairs(text.substring(Logfmt.start(text)), repeated::add);
            } else {
                byte[] bytes = text.strip().getBytes(StandardCharsets.UTF_8);
                parsed = text.strip().matches("(?s)\\{.*|\\[.*]") ? JsonTrees.read(bytes, 0, bytes.length, repeated::add) : null;
            }
        } catch (JacksonException e) {
            throw new Mismatch(InputLimits.problem(e) + " at " + field.at(), "JSON");
        } catch (Mismatch e) {
            throw new Mismatch(e.found() + " at " + field.at(), e.expected());
        }
        requireUnambiguous(repeated.stream().map(field.at()::append).toList());
        return parsed;
    }

    /** Refuses a record in which a group that the mapping uses has taken only a part of a number or a word. */
    public void requireWholeWords(JsonNode record) throws Mismatch {
        if (pattern != null || prefix != null) {
            requireWholeWords(record, JsonPointer.empty());
        }
        for (Embedded field : embedded) {
            for (JsonPointer at : Pointers.expanded(record, field.at())) {
                requireWholeWords(record.at(at), field.at());
            }
        }
    }

    private void requireWholeWords(JsonNode groups, JsonPointer at) throws Mismatch {
        for (Map.Entry<String, JsonNode> group : groups.properties()) {
            if (group.getValue() instanceof BareWord word && word.cutFrom() != null && reads(at.appendProperty(group.getKey()))) {
                throw new Mismatch(word.cutFrom() + ", of which the group " + group.getKey() + " takes only " + word.stringValue(null),
                        "a pattern that does not split numbers or words");
            }
        }
    }

    /** Refuses a key with two values, unless the mapping does not use it. */
    void requireUnambiguous(List<JsonPointer> repeated) throws Mismatch {
        for (JsonPointer place : repeated) {
            if (reads(place)) {
                throw new Mismatch("two values of " + place, "each key once");
            }
        }
    }
}
