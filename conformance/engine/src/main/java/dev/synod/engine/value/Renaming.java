package dev.synod.engine.value;

import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** Replaces strings or model values by others, everywhere in a value. */
@NullMarked
public final class Renaming {
    private Renaming() {
    }

    /** Returns the image of a value; the value itself if nothing in it changes. Fails on an infinite set that may have atoms. */
    public static Value apply(Value value, UnaryOperator<Value> atoms) {
        if (value instanceof Atom) {
            return atoms.apply(value);
        }
        return withParts(value, part -> apply(part, atoms));
    }

    /** Replaces the elements of a set, or the keys and values of a function, by their images under a permutation. */
    @SuppressWarnings("ReferenceEquality")
    public static Value withParts(Value value, UnaryOperator<Value> parts) {
        if (value instanceof SetValue set && !isNumeric(set)) {
            Value[] elements = set.explicit().elements;
            Value[] images = all(elements, parts);
            return images == elements ? value : ArraySet.of(images);
        } else if (!(value instanceof FunctionValue)) {
            return value;
        }
        FunctionValue function = ((FunctionValue) value).table();
        Value[] values = function.values();
        Value[] images = all(values, parts);
        if (!(function instanceof MapValue map)) {
            return images == values ? value : TupleValue.of(images);
        }
        Value[] keys = all(map.domain().elements, parts);
        if (keys == map.domain().elements) {
            return images == values ? value : new MapValue(map.domain(), images);
        }
        ArraySet domain = Arrays.stream(keys).allMatch(map.domain()::contains) ? map.domain() : ArraySet.of(keys.clone());
        Value[] moved = new Value[keys.length];
        for (int i = 0; i < keys.length; i++) {
            moved[domain.indexOf(keys[i])] = images[i];
        }
        return new MapValue(domain, moved);
    }

    /** Returns whether a set is a range of integers. */
    @SuppressWarnings("ReferenceEquality")
    public static boolean isNumeric(SetValue set) {
        return set instanceof Interval || set == Sets.NAT || set == Sets.INT;
    }

    @SuppressWarnings("ReferenceEquality")
    private static Value[] all(Value[] values, UnaryOperator<Value> parts) {
        Value[] images = values;
        for (int i = 0; i < values.length; i++) {
            Value image = parts.apply(values[i]);
            if (image != values[i]) {
                images = images == values ? values.clone() : images;
                images[i] = image;
            }
        }
        return images;
    }
}
