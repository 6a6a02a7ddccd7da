package dev.synod.engine.library;

import dev.synod.spec.resolved.Definition;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds Java implementations of defined operators. */
@FunctionalInterface
@NullMarked
public interface Library {
    /** Returns the implementation of a definition; null if its TLA+ body is to be evaluated. */
    @Nullable Operator find(Definition.Source definition);

    /** Returns a library that asks another where this one has nothing. */
    default Library or(Library other) {
        return definition -> {
            Operator own = find(definition);
            return own == null ? other.find(definition) : own;
        };
    }
}
