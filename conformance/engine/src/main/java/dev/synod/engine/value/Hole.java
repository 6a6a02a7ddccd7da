package dev.synod.engine.value;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A value that is not known yet. It can be put into records, tuples and functions; anything that looks at it fails. */
@NullMarked
public final class Hole extends Value {
    private final @Nullable EvalException failure;

    /** Creates a hole. */
    public Hole() {
        this(null);
    }

    /** Creates a hole in the place of an argument that could not be evaluated and may never be needed. */
    public Hole(@Nullable EvalException failure) {
        super(Kind.UNKNOWN);
        this.failure = failure;
    }

    /** Returns the error of looking at it. */
    public EvalException failure() {
        return failure == null ? new EvalException("a value is not known") : failure;
    }

    @Override
    protected long computeHash() {
        throw failure();
    }

    @Override
    protected boolean equalTo(Value other) {
        throw failure();
    }
}
