package dev.synod.spec.finding;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Where a finding is.
 *
 * @param file   the file as messages name it; empty if there is none
 * @param line   counts from 1; 0 for the whole file
 * @param column counts UTF-16 code units from 1 in the user's text; 0 for the whole line
 * @param end    the last character; null if the place is not a range, or comes from an earlier release's cache
 */
@NullMarked
public record Place(String file, int line, int column, @Nullable End end) {
    /** The place of a finding about a model or a run as a whole. */
    public static final Place NONE = of("");

    /** A position in a module. This package depends on no other, because results of every kind refer to it. */
    public interface InModule {
        /** Returns its range in the user's text. */
        Place place();
    }

    /** The line and column of the last character of a range. */
    public record End(int line, int column) {
    }

    /** Creates a place that is not a range. */
    public Place(String file, int line, int column) {
        this(file, line, column, null);
    }

    /** Returns a whole file. */
    public static Place of(String file) {
        return new Place(file, 0, 0);
    }

    /** Returns a range in a module. */
    public static Place of(InModule at) {
        return at.place();
    }

    @Override
    public String toString() {
        return file + (line == 0 ? "" : ":" + line) + (column == 0 ? "" : ":" + column);
    }
}
