package dev.synod.replay;

import dev.synod.evaluate.Value;
import dev.synod.evaluate.trace.ReferenceValues;
import dev.synod.replay.source.SpecException;

/** Converts values of traces into those of the second evaluator, which shares no code with TLC. */
public final class EvaluatedValues {
    private EvaluatedValues() {}

    /**
     * Returns the second evaluator's value for a value of a trace.
     *
     * @param nothing what a null stands for; null if there is none
     * @throws SpecException if it is no value, but a change of one
     */
    public static Value of(dev.synod.trace.Value value, Value nothing) {
        try {
            return ReferenceValues.of(value, nothing);
        } catch (IllegalArgumentException e) {
            throw new SpecException(e.getMessage());
        }
    }
}
