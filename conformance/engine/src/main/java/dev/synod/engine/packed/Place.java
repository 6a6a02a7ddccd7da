package dev.synod.engine.packed;

import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A variable, or a part of one, with its fields.
 *
 * @param number  its index in preorder
 * @param end     the number after those of all its parts
 * @param whole   the code of a value that is not divided, in which case all other bits of the place are zero; else 0
 * @param members the elements of a set or the keys of a map
 */
@NullMarked
public record Place(int number, int end, Shape shape, Field whole, Field members, List<Place> parts) {
    /** Returns whether a value has the shape by which this place divides values. */
    public boolean divides(Value value) {
        return switch (shape.form()) {
            case WHOLE -> false;
            case SET -> value instanceof SetValue set && set.isEnumerable();
            case MAP -> value instanceof FunctionValue;
            case FUNCTION -> value instanceof FunctionValue function && function.hasDomain(shape.keys());
        };
    }
}
