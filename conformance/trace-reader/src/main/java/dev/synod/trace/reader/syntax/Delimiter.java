package dev.synod.trace.reader.syntax;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.StringNode;

/** A line of text between two runs. Its text is the name of the next run, or empty. */
@NullMarked
public final class Delimiter extends StringNode {
    private static final long serialVersionUID = 1L;

    /** The text of the line that the pattern does not match. */
    final String rest;

    private Delimiter(String name, String rest) {
        super(name);
        this.rest = rest;
    }

    /** Returns the delimiter that a line is; null if it is none. The first named group of the pattern names the run. */
    static @Nullable Delimiter of(@Nullable NamedGroups pattern, String line) throws Mismatch {
        NamedGroups.Match match = pattern == null ? null : pattern.find(line, 0);
        if (pattern != null && match == null && line.stripTrailing().length() < line.length()) {
            // Otherwise an invisible space would join two runs.
            match = pattern.find(line.stripTrailing(), 0);
        }
        return match == null ? null : new Delimiter(match.fields().valueStream().map(JsonTrees::text).findFirst().orElse(""),
                line.substring(0, match.start()) + line.substring(match.end()));
    }
}
