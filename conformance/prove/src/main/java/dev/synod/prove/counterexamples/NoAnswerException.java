package dev.synod.prove.counterexamples;

import org.jspecify.annotations.NullMarked;

/** Says why the engine gives no answer about a counterexample, or why an example shows nothing. */
@NullMarked
final class NoAnswerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoAnswerException(String reason) {
        super(reason, null, false, false);
    }
}
