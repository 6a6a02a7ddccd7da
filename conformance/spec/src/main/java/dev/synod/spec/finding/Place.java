package dev.synod.spec.finding;

import org.jspecify.annotations.NullMarked;

/**
 * Where a finding is.
 *
 * @param file   the file as messages name it; empty if there is none
 * @param line   counts from 1; 0 for the whole file
 * @param column counts from 1; 0 for the whole line
 */
@NullMarked
public record Place(String file, int line, int column) {
    /** The place of a finding about a model or a run as a whole. */
    public static final Place NONE = of("");

    /** A position in a module. This package depends on no other, because results of every kind refer to it. */
    public interface InModule {
        /** Returns the module's name; empty if the position is nowhere. */
        String module();

        /** Returns the line. */
        int line();

        /** Returns the column. */
        int column();
    }

    /** Returns a whole file. */
    public static Place of(String file) {
        return new Place(file, 0, 0);
    }

    /** Returns the start of a range in a module. */
    public static Place of(InModule at) {
        return at.module().isEmpty() ? NONE : new Place(at.module() + ".tla", at.line(), at.column());
    }

    @Override
    public String toString() {
        return file + (line == 0 ? "" : ":" + line) + (column == 0 ? "" : ":" + column);
    }
}
