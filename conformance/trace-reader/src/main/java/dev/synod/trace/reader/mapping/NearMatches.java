package dev.synod.trace.reader.mapping;

import dev.synod.trace.reader.syntax.LogSyntax;
import dev.synod.trace.reader.syntax.Mismatch;
import dev.synod.trace.reader.syntax.NamedGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/**
 * Recognises a line that a pattern was written for and does not match, because one of its values is unusual. That is how the faulty
 * step of a run tends to look.
 */
@NullMarked
final class NearMatches {
    /** Padding, tabs and no-break spaces also keep a line from matching. */
    private static final Pattern BLANKS = Pattern.compile("\\h++");

    private final JsonPointer at;
    private final List<NamedGroups> patterns = new ArrayList<>();

    /**
     * Prepares looser patterns: each ends with a group that says what kind of line it is. If there is no such group, the words of the
     * pattern say that.
     *
     * @param at    where the groups stand in a record
     * @param kinds the fields that say what kind of line it is
     */
    NearMatches(NamedGroups pattern, JsonPointer at, List<JsonPointer> kinds) {
        this.at = at;
        List<String> keys = pattern.names().stream().filter(name -> kinds.contains(at.appendProperty(name))).toList();
        try {
            for (int i = keys.size() - 1; i >= 0; i--) {
                patterns.add(pattern.loosened(keys.get(i), name -> false));
                patterns.add(pattern.loosened(keys.get(i), name -> !keys.contains(name)));
            }
            if (keys.isEmpty() && pattern.hasWords()) {
                patterns.add(pattern.loosened(null, name -> true));
            }
        } catch (Mismatch e) {
            throw new Condition.Undecided(e);
        }
    }

    /** Returns where the groups stand in a record. */
    JsonPointer at() {
        return at;
    }

    /** Returns the records that the looser patterns make of a text, each as a copy of its line's record with the groups added. */
    List<JsonNode> records(String text, JsonNode line) {
        List<JsonNode> records = new ArrayList<>();
        for (NamedGroups pattern : patterns) {
            NamedGroups.Match match = find(pattern, text);
            if (match != null && at.matches()) {
                records.add(match.fields());
            } else if (match != null) {
                JsonNode copy = line.deepCopy();
                LogSyntax.replace(copy, at, match.fields());
                records.add(copy);
            }
        }
        return records;
    }

    private static NamedGroups.@Nullable Match find(NamedGroups pattern, String text) {
        try {
            NamedGroups.Match match = pattern.find(text, 0);
            return match != null ? match : pattern.find(BLANKS.matcher(text).replaceAll(" "), 0);
        } catch (Mismatch e) {
            throw new Condition.Undecided(e);
        }
    }
}
