package dev.synod.engine.library;

import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** An operator in Java. Its result depends on its arguments only, and any thread may call it. */
@FunctionalInterface
@NullMarked
public interface Operator {
    /** Returns the value of one application, or throws an {@link EvalException}. */
    Value apply(Arguments arguments);

    /** The arguments of one application. */
    interface Arguments {
        /** Returns the number of arguments. */
        int count();

        /** Returns whether values are compared as strictly as in a model check. */
        default boolean isStrict() {
            return false;
        }

        /** Returns whether a growing function should share its entries with its earlier versions. */
        default boolean sharesEntries() {
            return false;
        }

        /** Evaluates an ordinary argument, anew at each call. */
        Value get(int index);

        /** Applies an argument that is an operator. */
        Value invoke(int index, Value... operands);

        /** Returns a string. */
        Value string(String text);

        /** Returns the characters of a value that must be a string. It notes that the result can tell strings apart. */
        String text(Value string);

        /** Returns the elements of a set in TLC's order. It notes that the result can depend on that order. */
        List<Value> ordered(SetValue set);

        /** Evaluates an argument that must be a set. */
        default SetValue set(int index) {
            return SetValue.cast(get(index));
        }

        /** Evaluates an argument that must be a sequence. */
        default TupleValue sequence(int index) {
            return TupleValue.sequence(get(index));
        }

        /** Evaluates an argument that must be a function. */
        default FunctionValue function(int index) {
            return FunctionValue.cast(get(index));
        }

        /** Evaluates an argument that must be an integer. */
        default IntValue integer(int index) {
            return IntValue.cast(get(index));
        }
    }
}
