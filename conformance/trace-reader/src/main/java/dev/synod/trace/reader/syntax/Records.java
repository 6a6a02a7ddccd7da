package dev.synod.trace.reader.syntax;

import java.io.Closeable;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;

/** The records of a log, whatever its syntax, as JSON. */
@NullMarked
public interface Records extends Closeable {
    /** Returns the next record, an object; a string for a line of other text that may be skipped; null at the end. */
    @Nullable JsonNode next();

    /** Returns the line on which the last record starts, from 1. */
    long line();

    /** Returns the line on which an object inside of the last record starts, or else that of the record. */
    default long lineOf(JsonNode object) {
        return line();
    }

    /** Returns whether the last record was cut short and left out. */
    default boolean cutShort() {
        return false;
    }

    /** Returns whether the syntax shows that the log is whole. */
    default boolean isWhole() {
        return false;
    }

    /** Returns what the user should know about how the log was read. */
    default List<String> notes() {
        return List.of();
    }

    @Override
    default void close() {
        // Most syntaxes read the whole file at once.
    }
}
