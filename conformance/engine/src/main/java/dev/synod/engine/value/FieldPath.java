package dev.synod.engine.value;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A field of records or tuples, which may be nested, by which a {@link LargeSet} is searched.
 *
 * @param strict whether the search stands for an equation of the specification, which is undefined, and not false, for an element
 *               that lacks the field or has a value of another type there
 */
@NullMarked
public record FieldPath(List<Value> keys, boolean strict) implements FieldIndex.Field<Value> {
    /** The field is missing, its value has no simple type, or a function on the way is not evaluated yet. */
    private enum Untyped { MISSING, COMPLEX, LAZY }

    private Object find(Value element) {
        Value value = element;
        for (Value key : keys) {
            if (value instanceof LazyFunction) {
                return Untyped.LAZY;
            }
            value = value instanceof FunctionValue function ? function.get(key) : null;
            if (value == null) {
                return Untyped.MISSING;
            }
        }
        return value;
    }

    @Override
    public @Nullable Value of(Value element) {
        return find(element) instanceof Value value ? value : null;
    }

    @Override
    public Object type(Value element) {
        Object found = find(element);
        return found instanceof Value value ? typeOf(value) : found;
    }

    @Override
    public boolean excludes(Object type, Value wanted) {
        return strict ? !(type instanceof Untyped) && type.equals(typeOf(wanted)) : type != Untyped.LAZY;
    }

    /** Scalars have their kind as a type, and records and tuples of scalars the kinds of their fields. */
    private Object typeOf(Value value) {
        if (isScalar(value)) {
            return value.kind();
        } else if (strict && value instanceof FunctionValue function && !(value instanceof LazyFunction)
                && function.keys().allMatch(key -> isScalar(function.apply(key)))) {
            Map<Value, Value.Kind> kinds = new HashMap<>();
            function.keys().forEach(key -> kinds.put(key, function.apply(key).kind()));
            return kinds;
        }
        return Untyped.COMPLEX;
    }

    private static boolean isScalar(Value value) {
        return value instanceof Atom || value instanceof IntValue || value instanceof BoolValue;
    }
}
