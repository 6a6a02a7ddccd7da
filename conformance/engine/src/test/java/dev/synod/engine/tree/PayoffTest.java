package dev.synod.engine.tree;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The decisions of a tree whose trials all suggest that the plain evaluator is far cheaper. */
class PayoffTest {
    private final Payoff payoff = new Payoff(1_000_000);

    private boolean learnsAfterAPeriod(int walksPerMiss) {
        while (payoff.trial == 0) {
            payoff.walks += walksPerMiss;
            payoff.learnt(50_000);
        }
        while (payoff.trial > 0) {
            payoff.walks++;
            payoff.tried(100);
        }
        return payoff.learns();
    }

    @Test
    void aTreeThatAlwaysMissesPauses() {
        assertThat(learnsAfterAPeriod(1)).isFalse();
    }

    @Test
    void aTreeLearnsAsLongAsItsHitRateRises() {
        assertThat(learnsAfterAPeriod(2)).isTrue();
        assertThat(learnsAfterAPeriod(7)).isTrue();
        assertThat(learnsAfterAPeriod(7)).isFalse();
    }
}
