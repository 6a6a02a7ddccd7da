package dev.synod.engine.library;

import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.Sets;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The modules Naturals and Integers. The compiler expands addition, subtraction and the comparisons itself. */
@NullMarked
final class NumberOperators {
    private NumberOperators() {
    }

    static @Nullable Operator find(String name) {
        return switch (name) {
            case "Nat" -> a -> Sets.NAT;
            case "Int" -> a -> Sets.INT;
            case "*" -> a -> a.integer(0).times(a.integer(1));
            case "^" -> a -> a.integer(0).power(a.integer(1));
            case "%" -> a -> a.integer(0).mod(a.integer(1));
            case "\\div" -> a -> a.integer(0).div(a.integer(1));
            case "-." -> a -> IntValue.of(0).minus(a.integer(0));
            case ".." -> a -> Sets.interval(a.integer(0), a.integer(1));
            default -> null;
        };
    }
}
