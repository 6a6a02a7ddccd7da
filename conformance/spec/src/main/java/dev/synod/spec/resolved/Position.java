package dev.synod.spec.resolved;

import dev.synod.spec.finding.Place;
import org.jspecify.annotations.NullMarked;

/**
 * A range of a module's text. Lines and columns count from 1, and the end is inclusive.
 *
 * @param module the name of the module's file, without its extension
 */
@NullMarked
public record Position(String module, int line, int column, int endLine, int endColumn) implements Place.InModule {
    /** The position of something that is not written anywhere. */
    public static final Position NONE = new Position("", 0, 0, 0, 0);

    /** Returns whether this range includes another. */
    public boolean contains(Position other) {
        return module.equals(other.module) && (line < other.line || line == other.line && column <= other.column)
                && (endLine > other.endLine || endLine == other.endLine && endColumn >= other.endColumn);
    }

    @Override
    public String toString() {
        return module + ".tla:" + line + ":" + column;
    }
}
