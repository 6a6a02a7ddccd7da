package dev.synod.maven;

import org.jspecify.annotations.NullMarked;

/** Ends a goal in a Maven module that has no input for it. The message is the reason. */
@NullMarked
final class NothingToDo extends RuntimeException {
    NothingToDo(String reason) {
        super(reason, null, false, false);
    }
}
