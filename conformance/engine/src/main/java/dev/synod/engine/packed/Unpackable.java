package dev.synod.engine.packed;

import org.jspecify.annotations.NullMarked;

/** Thrown where a value has no packed form, and never will have one. */
@NullMarked
public final class Unpackable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unpackable() {
        super(null, null, false, false);
    }
}
