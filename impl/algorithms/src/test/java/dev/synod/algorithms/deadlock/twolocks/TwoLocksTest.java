package dev.synod.algorithms.deadlock.twolocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.algorithms.deadlock.twolocks.TwoLocks.Place;
import dev.synod.algorithms.deadlock.twolocks.TwoLocks.Process;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.simulation.SimulationResult.Ending;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the textbooks claim of each way to take two locks, over simulated runs. */
class TwoLocksTest {

    private static final int STEPS = 2_000;

    private static SimulationResult<Process> run(String mode, String policy, int processes, long seed) {
        return Simulation.of(new TwoLocksProvider()).nodes(processes).option("mode", mode).policy(policy).seed(seed).steps(STEPS)
                .run();
    }

    /** All have stopped, and two of them have one lock each. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5})
    void whoTakesTheLocksCrosswiseAndKeepsThemIsDeadlocked(int processes) {
        for (long seed = 0; seed < 50; seed++) {
            SimulationResult<Process> result = run("hold", "random", processes, seed);
            assertThat(result.ending()).as("seed %d", seed).isEqualTo(Ending.QUIET);
            assertThat(result.states().values()).as("seed %d", seed).filteredOn(p -> p.pc() == Place.BETWEEN).hasSize(2);
        }
    }

    /** The same order is a cure, and so is to rest for a random time: nobody stops, and there are many entries. */
    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({"ordered, random", "ordered, in-step", "retry, random"})
    void somebodyAlwaysGoesOn(String mode, String policy) {
        for (long seed = 0; seed < 50; seed++) {
            SimulationResult<Process> result = run(mode, policy, 2, seed);
            assertThat(result.ending()).as("seed %d", seed).isEqualTo(Ending.STEPS);
            assertThat(result.actions().get("TakeSecond")).as("entries, seed %d", seed).isGreaterThan(STEPS / 20);
        }
    }

    @Test
    void whoGivesBackALockAndTakesItAgainInStepWithOthersIsBusyForEver() {
        SimulationResult<Process> result = run("retry", "in-step", 2, 1);
        assertThat(result.ending()).isEqualTo(Ending.STEPS);
        assertThat(result.actions()).containsEntry("TakeSecond", 0L);
        assertThat(result.actions().get("GiveBack")).isGreaterThan(STEPS / 3);
    }

    @Test
    void anUnknownModeIsRefused() {
        assertThatThrownBy(() -> run("hope", "random", 2, 1)).hasMessageContaining("must be hold, ordered or retry; found hope");
    }
}
