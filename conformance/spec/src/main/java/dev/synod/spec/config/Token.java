package dev.synod.spec.config;

import org.jspecify.annotations.NullMarked;

/**
 * A word, string or symbol of a configuration.
 *
 * @param text   the text as written
 * @param line   its line, counted from 1
 * @param column its column, counted from 1
 */
@NullMarked
public record Token(String text, int line, int column) {
    /** Returns the position as {@code line:column}. */
    public String position() {
        return line + ":" + column;
    }
}
