package dev.synod.algorithms.mutex.suzukikasami;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.algorithms.mutex.Entries;
import dev.synod.algorithms.mutex.suzukikasami.SuzukiKasami.Contender;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the paper claims, over simulated runs. */
class SuzukiKasamiTest {

    private static Simulation<Contender, ?> simulation(String next, String load, String delay) {
        return Simulation.of(new SuzukiKasamiProvider()).option("next", next).policy(load)
                .faults(FaultPlan.parse("delay=" + delay));
    }

    /** Whoever gets the token has sent N-1 requests for it; who has it already enters for nothing. */
    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({"1, 1, busy, ring", "2, 3, bursty, ring", "3, 5, busy, ring", "5, 4, quiet, ring", "9, 2, random, ring",
        "3, 5, busy, queue", "5, 4, bursty, queue", "9, 2, random, queue"})
    void everyoneEntersAloneForNoMessageOrForOneToAndFromEachOther(int processes, int entries, String load, String next) {
        Entries.everyoneEntersAlone(simulation(next, load, "1..50"), processes, entries, Contender::mode, 30,
                (result, seen) -> {
                    long tokens = result.actions().getOrDefault("ReceiveToken", 0L);
                    assertThat(result.sent()).as("seed %d", result.seed()).isEqualTo(tokens * processes);
                    assertThat(tokens).as("seed %d", result.seed()).isLessThanOrEqualTo(seen.entered());
                });
    }

    /** Who enters several times in a row pays once: with long rests between bursts, entries for nothing are common. */
    @Test
    void burstsAreCheap() {
        long[] tokensAndEntries = new long[2];
        Entries.everyoneEntersAlone(simulation("ring", "bursty", "1..5"), 4, 12, Contender::mode, 30, (result, seen) -> {
            tokensAndEntries[0] += result.actions().getOrDefault("ReceiveToken", 0L);
            tokensAndEntries[1] += seen.entered();
        });
        assertThat(tokensAndEntries[1]).isEqualTo(30 * 48);
        assertThat(tokensAndEntries[0]).isLessThan(tokensAndEntries[1] / 2);
    }

    /**
     * From the exit of one to the entry of the next it takes one message. Whoever leaves before any request has come keeps the
     * token, and enters again at once: that is no hand-over, and takes less.
     */
    @ParameterizedTest
    @CsvSource({"3, 5, ring", "6, 3, ring", "6, 3, queue"})
    void theNextEntersAfterOneMessage(int processes, int entries, String next) {
        Entries.everyoneEntersAlone(simulation(next, "busy", "1000..1000"), processes, entries, Contender::mode, 20,
                (result, seen) -> assertThat(seen.handovers().stream().filter(ticks -> ticks >= 1000))
                        .as("seed %d", result.seed()).isNotEmpty().allMatch(ticks -> ticks < 2000));
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(strings = {"ring", "queue"})
    void nobodyIsOvertakenOften(String next) {
        Entries.everyoneEntersAlone(simulation(next, "busy", "30..30"), 5, 20, Contender::mode, 30,
                (result, seen) -> assertThat(seen.mostOvertakings()).as("seed %d", result.seed()).isLessThanOrEqualTo(5));
    }

    @Test
    void theOptionIsCheckedAndExplained() {
        assertThatThrownBy(() -> Ensemble.of(new SuzukiKasamiProvider(), 3, Map.of("next", "first")))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("ring or queue")
                .hasMessageContaining("\"first\"");
    }
}
