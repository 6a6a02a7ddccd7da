package dev.synod.engine;

import org.jspecify.annotations.NullMarked;

/**
 * A variable of the specification.
 *
 * @param index its position in a state
 */
@NullMarked
public record Variable(String name, int index) {
    @Override
    public String toString() {
        return name;
    }
}
