package dev.synod.spec.pluscal;

import org.jspecify.annotations.NullMarked;

/** A stretch of an {@link AsciiText}, from one offset to before another. */
@NullMarked
record Span(int from, int to) {
    boolean contains(int offset) {
        return from <= offset && offset < to;
    }
}
