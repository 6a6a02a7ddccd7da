package dev.synod.trace;

import java.util.Map;

/** Turns the objects of a program into values. */
public final class ObjectValues {

    private ObjectValues() {
    }

    /**
     * Returns the value that an object of a program has in a specification: integers, truth values and strings are themselves; a
     * constant of an enum is its name in lower camel case; null and an empty {@link java.util.Optional} are the null constant;
     * sets, lists and arrays, and maps are sets, tuples, and functions; a record is a record; a {@code Value} is what it is.
     * A UUID and the classes of {@code java.time} are their text; a BigDecimal is an integer if it is whole, and otherwise its text;
     * optionals and atomics are their contents.
     *
     * @throws IllegalArgumentException if it is of another class
     */
    public static Value of(Object object) {
        return ValueConversion.DEFAULT.of(object);
    }

    /**
     * Returns a record or function of which only the given fields or keys are known.
     *
     * @throws IllegalArgumentException if a key or value is of a class that {@link #of} does not take
     */
    public static Value partial(Map<?, ?> known) {
        return new Value.Partial(((Value.Fun) of(known)).entries());
    }
}
