package dev.synod.spec.resolved;

import dev.synod.spec.finding.Place;
import dev.synod.spec.pluscal.Label;
import dev.synod.spec.pluscal.PlusCalModule;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A range of a module's text. Lines and columns count from 1, and the end is inclusive. The columns are the parser's, which fit
 * {@link ResolvedSpec#sources}, and they alone decide equality. Messages show those of the user's file.
 *
 * @param module        the name of the module's file, without its extension
 * @param writtenColumn the first column in the user's file, where Unicode operators and tabs take one each
 * @param writtenEnd    the last column there
 * @param algorithm     the module, if the range is in its PlusCal translation; messages then show the source in the algorithm
 */
@NullMarked
public record Position(String module, int line, int column, int endLine, int endColumn, int writtenColumn, int writtenEnd,
        @Nullable PlusCalModule algorithm) implements Place.InModule {
    /** The position of something that is not written anywhere. */
    public static final Position NONE = new Position("", 0, 0, 0, 0);

    /** Creates a range whose columns are the same in the user's file. */
    public Position(String module, int line, int column, int endLine, int endColumn) {
        this(module, line, column, endLine, endColumn, column, endColumn);
    }

    /** Creates a range without a source in PlusCal. */
    public Position(String module, int line, int column, int endLine, int endColumn, int writtenColumn, int writtenEnd) {
        this(module, line, column, endLine, endColumn, writtenColumn, writtenEnd, null);
    }

    /** Returns whether this range includes another. */
    public boolean contains(Position other) {
        return module.equals(other.module) && (line < other.line || line == other.line && column <= other.column)
                && (endLine > other.endLine || endLine == other.endLine && endColumn >= other.endColumn);
    }

    @Override
    public Place place() {
        return algorithm == null ? inFile() : algorithm.mapped(inFile());
    }

    /** Returns the PlusCal statement or expression that is translated to this range. */
    public Optional<String> plusCalText() {
        return algorithm == null ? Optional.empty() : algorithm.quote(inFile());
    }

    /** Returns the PlusCal label in whose action this range is. */
    public Optional<Label> plusCalLabel() {
        return algorithm == null ? Optional.empty() : algorithm.label(inFile());
    }

    private Place inFile() {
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
        return algorithm == null ? module + ".tla:" + line + ":" + writtenColumn : place().toString();
    }
}
