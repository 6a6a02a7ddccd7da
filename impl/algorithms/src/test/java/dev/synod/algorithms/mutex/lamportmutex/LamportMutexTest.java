package dev.synod.algorithms.mutex.lamportmutex;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.mutex.Claim;
import dev.synod.algorithms.mutex.Entries;
import dev.synod.algorithms.mutex.Mode;
import dev.synod.algorithms.mutex.lamportmutex.LamportMutex.Contender;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.trace.StepEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the paper claims, over simulated runs. */
class LamportMutexTest {

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({"1, 1, busy", "2, 3, bursty", "3, 5, busy", "5, 4, quiet", "9, 2, random"})
    void everyoneEntersAloneAndForThreeMessagesToAndFromEachOther(int processes, int entries, String load) {
        Entries.everyoneEntersAlone(
                Simulation.of(new LamportMutexProvider()).policy(load).faults(FaultPlan.parse("delay=1..50")), processes,
                entries, Contender::mode, 30, (result, seen) -> assertThat(result.sent()).as("seed %d", result.seed())
                        .isEqualTo(3L * (processes - 1) * seen.entered()));
    }

    /** From the exit of one to the entry of the next it takes one message. */
    @ParameterizedTest
    @CsvSource({"3, 5", "6, 3"})
    void theNextEntersAfterOneMessage(int processes, int entries) {
        Entries.everyoneEntersAlone(
                Simulation.of(new LamportMutexProvider()).policy("busy").faults(FaultPlan.parse("delay=1000..1000")),
                processes, entries, Contender::mode, 20, (result, seen) -> assertThat(seen.handovers())
                        .as("seed %d", result.seed()).isNotEmpty().allMatch(ticks -> ticks >= 1000 && ticks < 2000));
    }

    /** The paper's second demand: requests are granted in the order of their times. */
    @ParameterizedTest
    @ValueSource(ints = {2, 4, 7})
    void requestsAreGrantedInTheirOrder(int processes) {
        for (long seed = 0; seed < 30; seed++) {
            List<Claim> granted = new ArrayList<>();
            Set<Claim> asked = new HashSet<>();
            Simulation.of(new LamportMutexProvider()).nodes(processes).option("entries", "4").policy("busy")
                    .faults(FaultPlan.parse("delay=1..80")).seed(seed).steps(100_000)
                    .run((StepEvent<? extends Contender> event) -> {
                        Mode after = event.after().mode();
                        if (after != event.before().mode() && after != Mode.IDLE) {
                            LamportMutex.requestsOf(event.node(), event.after())
                                    .forEach(after == Mode.REQUESTING ? asked::add : granted::add);
                        }
                    });
            assertThat(granted).as("seed %d", seed).hasSize(4 * processes).containsExactlyInAnyOrderElementsOf(asked)
                    .isSortedAccordingTo(Claim.order(new LamportMutexProvider().nodes(processes)));
        }
    }
}
