package dev.synod.engine.compile;

import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Position;
import org.jspecify.annotations.NullMarked;

/** A compiled expression. */
@FunctionalInterface
@NullMarked
interface Term {
    Value eval(Frame f);

    /** Returns the value, or in a traced program perhaps a proxy for it. */
    default Value peek(Frame f) {
        return eval(f);
    }

    /** Evaluates an expression that must be a boolean. */
    default boolean test(Frame f) {
        return BoolValue.truth(eval(f));
    }

    /** A term that is always a boolean, and can be tested without making a value. */
    interface Guard extends Term {
        @Override
        boolean test(Frame f);

        @Override
        default Value eval(Frame f) {
            return BoolValue.of(test(f));
        }
    }

    /** A value that is known at compile time. */
    record Fixed(Value value) implements Term {
        @Override
        public Value eval(Frame f) {
            return value;
        }
    }

    /** The value in a slot. */
    record Slot(int index) implements Term {
        @Override
        public Value eval(Frame f) {
            return f.slots[index];
        }
    }

    /** Returns a term that fails when it is evaluated. An expression that is never evaluated must not prevent compilation. */
    static Term failing(String message, Position at) {
        return f -> {
            throw new EvalException(message).at(at);
        };
    }
}
