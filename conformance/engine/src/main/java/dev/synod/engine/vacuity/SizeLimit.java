package dev.synod.engine.vacuity;

import dev.synod.engine.value.LimitException;
import dev.synod.spec.text.Words;
import org.jspecify.annotations.NullMarked;

/** Counts subformulas, because unfolding definitions can take exponential space. */
@NullMarked
final class SizeLimit implements Runnable {
    private static final int MOST_SUBFORMULAS = 200_000;

    private int subformulas;

    @Override
    public void run() {
        if (++subformulas > MOST_SUBFORMULAS) {
            throw new LimitException("the formulas have more than " + Words.count(MOST_SUBFORMULAS) + " parts when they are unfolded");
        }
    }
}
