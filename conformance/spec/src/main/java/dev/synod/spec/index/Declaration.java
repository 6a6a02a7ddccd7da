package dev.synod.spec.index;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A place that introduces a name.
 *
 * @param at the name
 * @param whole the name with its definition
 * @param scope where a name inside a definition or proof can be used; null for a name of the module
 * @param exported whether other modules can use it
 * @param instantiated the module of which it is an instance; otherwise empty
 */
@NullMarked
public record Declaration(Path file, String name, Kind kind, Span at, Span whole, @Nullable Span scope, boolean exported,
        String instantiated) {
    /** What a name stands for. */
    public enum Kind { MODULE, CONSTANT, VARIABLE, OPERATOR, THEOREM, STEP, BOUND }

    /** A part of a text, by offsets in UTF-16 code units. The end is exclusive. */
    public record Span(int start, int end) {
        /** Returns whether a cursor is in it or at its end. */
        public boolean touches(int offset) {
            return start <= offset && offset <= end;
        }
    }
}
