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
 * @param pluscal the source of a place in a PlusCal translation, which messages show instead; null if there is none or it is uncertain
 */
@NullMarked
public record Place(String file, int line, int column, @Nullable End end, @Nullable PlusCalPlace pluscal) {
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

    /** Creates a place without a source in PlusCal. */
    public Place(String file, int line, int column, @Nullable End end) {
        this(file, line, column, end, null);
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

    /** Returns this place with its source in PlusCal. */
    public Place from(PlusCalPlace source) {
        return new Place(file, line, column, end, source);
    }

    /** Returns what the user wrote: the source in PlusCal, or else this place. */
    public Place written() {
        return pluscal == null ? this : new Place(file, pluscal.line(), pluscal.column(), new End(pluscal.endLine(), pluscal.endColumn()));
    }

    /** Returns the PlusCal label and process in parentheses, after a space; empty if there is neither. */
    public String context() {
        return pluscal == null || pluscal.context().isEmpty() ? "" : " (" + pluscal.context() + ")";
    }

    /** Returns the text, followed by the PlusCal label and process. */
    public String described() {
        return this + context();
    }

    @Override
    public String toString() {
        Place shown = written();
        return file + (shown.line == 0 ? "" : ":" + shown.line) + (shown.column == 0 ? "" : ":" + shown.column);
    }
}
