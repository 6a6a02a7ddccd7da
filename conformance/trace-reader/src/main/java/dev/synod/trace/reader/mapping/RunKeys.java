package dev.synod.trace.reader.mapping;

import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.Pointers;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/**
 * How a file is split into runs, apart from a delimiter, which belongs to its syntax.
 *
 * @param start a line that begins a run and is no step
 * @param first a line that is the first step of a run
 * @param last  a line that is the last step of a run
 * @param earlier what to do with a run that began before the log
 * @param by    the fields whose values say to which run a line belongs
 */
@NullMarked
public record RunKeys(@Nullable Condition start, @Nullable Condition first, @Nullable Condition last, Earlier earlier,
        List<JsonPointer> by) {
    /** Whether a run without its first line is checked from the initial state, left out, or checked from any reachable state. */
    public enum Earlier { NONE, SKIP, CHECK }

    /** Splits a file only at the lines that end a log. */
    public static final RunKeys NONE = new RunKeys(null, null, null, Earlier.NONE, List.of());

    static RunKeys of(JsonNode root, MappingText text, RuleKeys rules) {
        JsonNode json = root.get("runs");
        if ("end".equals(json.stringValue(null)) && root.has("end")) {
            return NONE;
        } else if (!json.isObject() || json.isEmpty()) {
            throw text.wrong("/runs", json, "\"end\" beside the key \"end\", or an object with start, first, last, delimiter or by");
        }
        text.object(json, "/runs", "start", "first", "last", "delimiter", "by", "earlier");
        Earlier earlier = Earlier.valueOf(text.oneOf(json, "/runs", "earlier", "none", "skip", "check").toUpperCase(Locale.ROOT));
        if (earlier != Earlier.NONE && !json.has("first") && !json.has("start")) {
            throw text.error("/runs/earlier", "\"earlier\" without \"first\" or \"start\"", "one of them", "Say which line begins a run");
        } else if (earlier == Earlier.CHECK && JsonTrees.text(root.path("start")).equals("mid-run")) {
            throw text.error("/runs/earlier", "\"check\" beside \"start\":\"mid-run\"", "one way to find the first state", "Remove one");
        }
        JsonNode by = json.path("by");
        boolean listed = by.isMissingNode() || by.isArray() && !by.isEmpty();
        return new RunKeys(condition(json, "start", rules), condition(json, "first", rules), condition(json, "last", rules),
                earlier, listed ? text.each(by, "/runs/by", text::pointer) : List.of(text.pointer(by, "/runs/by")));
    }

    private static @Nullable Condition condition(JsonNode json, String key, RuleKeys rules) {
        return json.has(key) ? rules.condition(json.get(key), "/runs/" + key) : null;
    }

    /** Returns whether the mapping says which line begins a run. */
    public boolean hasBeginning() {
        return start != null || first != null;
    }

    /** Returns whether a line begins a run. */
    public boolean begins(JsonNode line) {
        return start != null && start.holds(line) || first != null && first.holds(line);
    }

    /** Returns whether a line is the last step of its run. */
    public boolean finishes(JsonNode line) {
        return last != null && line.isObject() && last.holds(line);
    }

    /** Returns the values that identify the object of a line; null if it lacks one of them. */
    public @Nullable List<String> id(JsonNode line) {
        String[] id = new String[by.size()];
        for (int i = 0; i < id.length; i++) {
            JsonNode part = Pointers.at(line, by.get(i));
            if (part.isMissingNode() || part.isNull()) {
                return null;
            }
            id[i] = part.isValueNode() ? JsonTrees.text(part) : part.toString();
        }
        return id.length == 0 ? null : List.of(id);
    }

    /** Returns the name of an object, such as {@code shop=3, order=7}. Different ids have different names. */
    public String name(List<String> id) {
        StringJoiner name = new StringJoiner(", ");
        for (int i = 0; i < id.size(); i++) {
            String field = by.get(i).toString();
            boolean ambiguous = id.size() > 1 && (id.get(i).contains(",") || id.get(i).contains("\""));
            name.add(field.substring(field.lastIndexOf('/') + 1) + "=" + (ambiguous ? DraftText.quoted(id.get(i)) : id.get(i)));
        }
        return name.toString();
    }

    Stream<JsonPointer> places() {
        return Stream.concat(Stream.of(start, first, last).filter(Objects::nonNull).flatMap(condition -> condition.places().stream()),
                by.stream());
    }
}
