package dev.synod.engine.tree;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A simulated search, in which a unit of work takes the plain evaluator a millisecond. */
class TreeAccountTest {
    private static final long PLAIN = 1_000_000;
    private static final int UNITS = 60_000;

    private long now;
    private final TreeAccount account = new TreeAccount(() -> now, () -> now);

    /** Returns the time of the next units, relative to the plain evaluator's. */
    private double search(double costOfTrees) {
        long start = now;
        for (int unit = 0; unit < UNITS; unit++) {
            now += account.usesTrees() ? (long) (PLAIN * costOfTrees) : PLAIN;
            account.count(1);
        }
        return (double) (now - start) / (PLAIN * UNITS);
    }

    @ParameterizedTest
    @ValueSource(doubles = {1.3, 3.5, 50})
    void slowTreesCostLittle(double cost) {
        assertThat(search(cost)).isLessThan(1.12);
    }

    @Test
    void aColdStartOfThePlainEvaluatorDoesNotFavourTheTrees() {
        int sinceTrees = 0;
        for (int unit = 0; unit < UNITS; unit++) {
            sinceTrees = account.usesTrees() ? 0 : sinceTrees + 1;
            long plain = sinceTrees < 15 ? 2 * PLAIN : PLAIN;
            now += account.usesTrees() ? 3 * PLAIN / 2 : plain;
            account.count(1);
        }
        assertThat((double) now / (PLAIN * UNITS)).isLessThan(1.15);
    }

    @Test
    void theDecisionFollowsTheSearch() {
        assertThat(search(0.1)).isLessThan(0.103);
        assertThat(search(3.5)).isLessThan(1.2);
        assertThat(search(0.1)).isLessThan(0.14);
    }
}
