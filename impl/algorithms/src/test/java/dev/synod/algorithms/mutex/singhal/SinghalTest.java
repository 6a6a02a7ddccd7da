package dev.synod.algorithms.mutex.singhal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.mutex.Entries;
import dev.synod.algorithms.mutex.singhal.Singhal.Contender;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the paper claims, over simulated runs. */
class SinghalTest {

    private static Simulation<Contender, ?> under(String load, String delay) {
        return Simulation.of(new SinghalProvider()).policy(load).faults(FaultPlan.parse("delay=" + delay));
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({"1, 2, busy", "2, 5, random", "3, 5, busy", "4, 5, bursty", "6, 4, quiet", "9, 3, busy"})
    void anEntryCostsAsManyMessagesAsThereAreProcessesAtMost(int processes, int entries, String load) {
        Entries.everyoneEntersAlone(under(load, "1..50"), processes, entries, Contender::mode, 30, (result, seen) ->
                assertThat(result.sent()).as("seed %d", result.seed())
                        .isLessThanOrEqualTo(processes * seen.entered()));
    }

    private static double messagesPerEntry(int processes, String load, String delay) {
        AtomicLong sent = new AtomicLong();
        AtomicLong entered = new AtomicLong();
        Entries.everyoneEntersAlone(under(load, delay), processes, 10, Contender::mode, 4, (result, seen) -> {
            sent.addAndGet(result.sent());
            entered.addAndGet(seen.entered());
        });
        return (double) sent.get() / entered.get();
    }

    /**
     * Alone, a process asks half of the others in the mean, and the token comes besides: (N+1)/2 messages. Whoever meets
     * another asks more, so that these runs, in which that happens now and then, cost up to two thirds of N.
     */
    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(ints = {5, 9, 15})
    void underLightLoadAnEntryCostsAboutHalfAsMany(int processes) {
        assertThat(messagesPerEntry(processes, "quiet", "1..5")).isBetween(0.5 * processes, 0.7 * processes);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 9, 15})
    void underHeavyLoadAnEntryCostsAboutAllOfThem(int processes) {
        assertThat(messagesPerEntry(processes, "busy", "1..20")).isBetween(0.95 * processes, 1.0 * processes);
    }

    /**
     * From the exit of one to the entry of the next it takes one message, once everybody waits; the first request and the token
     * that it brings take two.
     */
    @ParameterizedTest
    @CsvSource({"3, 5", "6, 3"})
    void theNextEntersAfterOneMessage(int processes, int entries) {
        Entries.everyoneEntersAlone(under("busy", "1000..1000"), processes, entries, Contender::mode, 10, (result, seen) ->
                assertThat(seen.handovers()).as("seed %d", result.seed())
                        .allMatch(ticks -> ticks < 2100).filteredOn(ticks -> ticks > 1100).hasSizeLessThanOrEqualTo(1));
    }
}
