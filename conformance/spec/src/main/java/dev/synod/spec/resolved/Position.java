package dev.synod.spec.resolved;

import dev.synod.spec.finding.Place;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A range of a module's text. Lines and columns count from 1, and the end is inclusive. The columns are the parser's, which fit
 * {@link ResolvedSpec#sources}, and they alone decide equality. Messages show those of the user's file.
 *
 * @param module        the name of the module's file, without its extension
 * @param writtenColumn the first column in the user's file, where Unicode operators and tabs take one each
 * @param writtenEnd    the last column there
 */
@NullMarked
public record Position(String module, int line, int column, int endLine, int endColumn, int writtenColumn, int writtenEnd)
        implements Place.InModule {
    /** The position of something that is not written anywhere. */
    public static final Position NONE = new Position("", 0, 0, 0, 0);

    /** Creates a range whose columns are the same in the user's file. */
    public Position(String module, int line, int column, int endLine, int endColumn) {
        this(module, line, column, endLine, endColumn, column, endColumn);
    }

    /** Returns whether this range includes another. */
    public boolean contains(Position other) {
        return module.equals(other.module) && (line < other.line || line == other.line && column <= other.column)
                && (endLine > other.endLine || endLine == other.endLine && endColumn >= other.endColumn);
    }

    @Override
    public Place place() {
        return module.isEmpty() ? Place.NONE : new Place(module + ".tla", line, writtenColumn, new Place.End(endLine, writtenEnd));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Position that && line == that.line && column == that.column && endLine == that.endLine
                && endColumn == that.endColumn && module.equals(that.module);
    }

    @Override
    public int hashCode() {
        return (((module.hashCode() * 31 + line) * 31 + column) * 31 + endLine) * 31 + endColumn;
    }

    @Override
    public String toString() {
        return module + ".tla:" + line + ":" + writtenColumn;
    }
}
