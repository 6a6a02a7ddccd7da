package dev.synod.engine.liveness;

import dev.synod.engine.State;
import dev.synod.engine.value.EvalException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Thrown where a predicate or an action in a temporal formula cannot be evaluated. */
@NullMarked
public final class FailedAtom extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final EvalException failure;
    private final transient List<State> states;

    FailedAtom(EvalException failure, List<State> states) {
        super(failure.getMessage(), failure, false, false);
        this.failure = failure;
        this.states = states;
    }

    /** Returns the error. */
    public EvalException failure() {
        return failure;
    }

    /** Returns the state, or the two different states of the step. */
    public List<State> states() {
        return states;
    }
}
