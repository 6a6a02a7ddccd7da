package dev.synod.course.refinement;

import dev.synod.engine.value.Atom;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.MapValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import java.util.BitSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** Examines views, which are the values of a mapping. */
@NullMarked
final class Views {
    private Views() {
    }

    /** Returns whether a value contains an integer above a limit. */
    static boolean exceeds(Value value, IntValue limit) {
        if (value instanceof FunctionValue function) {
            for (Value part : function.values()) {
                if (exceeds(part, limit)) {
                    return true;
                }
            }
            // A bag has its elements as keys.
            return function instanceof MapValue && exceeds(function.keys(), limit);
        }
        return value instanceof SetValue set ? set.anyMatch(element -> exceeds(element, limit))
                : value instanceof IntValue number && number.compare(limit) > 0;
    }

    /** Visits the strings and model values in a value. */
    static void atoms(Value value, Consumer<Value> visitor) {
        if (value instanceof Atom) {
            visitor.accept(value);
        } else if (value instanceof SetValue set) {
            set.forEach(element -> atoms(element, visitor));
        } else if (value instanceof FunctionValue function) {
            atoms(function.keys(), visitor);
            for (Value part : function.values()) {
                atoms(part, visitor);
            }
        }
    }

    /** Returns the positions of the fields that differ. They identify the kind of a step, whatever its action is called. */
    static BitSet changed(Value from, Value to) {
        Value[] before = FunctionValue.cast(from).values();
        Value[] after = FunctionValue.cast(to).values();
        BitSet changed = new BitSet();
        for (int i = 0; i < Math.min(before.length, after.length); i++) {
            changed.set(i, !before[i].equals(after[i]));
        }
        return changed;
    }

    /** Returns a hash for each fact of the form {@code x[a].b = v} or {@code v \in x[a].b}. */
    static long[] facts(Value view) {
        LongStream.Builder facts = LongStream.builder();
        facts(view, 1, facts);
        return facts.build().toArray();
    }

    private static void facts(Value value, long path, LongConsumer facts) {
        if (value instanceof FunctionValue function) {
            function.keys().forEach(key -> facts(function.apply(key), Value.mix(31 * path + key.hash()), facts));
        } else if (value instanceof SetValue set) {
            set.forEach(element -> facts.accept(Value.mix(31 * path + element.hash())));
        } else {
            facts.accept(Value.mix(31 * path + value.hash()));
        }
    }
}
