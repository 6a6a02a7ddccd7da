package dev.synod.trace.reader.mapping;

import org.jspecify.annotations.NullMarked;

/**
 * Something that a mapping did not check in a log, and that an "ok" must therefore name.
 *
 * @param mapping the mapping's file
 * @param line    the line in it; 0 for the whole file
 * @param slip    the word that seems miswritten; empty if the gap is no evidence of a mistake
 */
@NullMarked
public record MappingGap(Kind kind, String mapping, int line, String message, String slip) {
    /** What was not checked. */
    public enum Kind { UNCHECKED_FIELD, VALUE_FROM_LOG, UNMATCHED_SELECTOR }

    /** Returns a gap at a place of the mapping, which is a JSON pointer. */
    static MappingGap at(String here, MappingKeys keys, Kind kind, String message) {
        return new MappingGap(kind, keys.text.name(), here.isEmpty() ? 0 : keys.text.line(here), message, "");
    }

    /** Returns a selector that matched nothing because a word of it seems miswritten. */
    static MappingGap slip(MappingKeys keys, String word, String message) {
        return new MappingGap(Kind.UNMATCHED_SELECTOR, keys.text.name(), 0, message, word);
    }
}
