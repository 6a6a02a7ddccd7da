package dev.synod.engine.model;

import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import org.jspecify.annotations.NullMarked;

/** Tells errors of evaluation from defects of the engine. */
@NullMarked
public final class Evaluation {
    private Evaluation() {}

    /** Returns whether an exception says that an expression could not be evaluated. */
    public static boolean isEvaluationError(Throwable e) {
        return e instanceof EvalException || e instanceof LimitException;
    }

    /** Returns the message of such an error, on one line. */
    public static String message(Throwable e) {
        return String.valueOf(e.getMessage()).strip().replaceAll("\\s*\\n\\s*", " ");
    }
}
