package dev.synod.engine.value;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** The shapes of a growing collection of values, which show without comparing them all that a new one is comparable with each. */
@NullMarked
public final class KnownShapes {
    private Value[] samples = {};
    /** Whether some value has a part that shapes say nothing about. */
    private boolean unsure;

    /** Adds a value with nothing lazy in it. Returns true only if it is comparable with all earlier ones. */
    public boolean admits(Value value) {
        unsure |= hasTypedModelValue(value);
        boolean clashes = unsure || Shapes.clash(value, value) || Arrays.stream(samples).anyMatch(sample -> Shapes.clash(value, sample));
        samples = Shapes.with(samples, value);
        return !clashes;
    }

    private static boolean hasTypedModelValue(Value value) {
        if (value instanceof SetValue set) {
            return set.anyMatch(KnownShapes::hasTypedModelValue);
        } else if (value instanceof FunctionValue function) {
            return hasTypedModelValue(function.keys()) || Arrays.stream(function.values()).anyMatch(KnownShapes::hasTypedModelValue);
        }
        return value instanceof Atom atom && atom.type() != 0;
    }
}
