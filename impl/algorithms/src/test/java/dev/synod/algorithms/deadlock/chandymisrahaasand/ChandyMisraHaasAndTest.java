package dev.synod.algorithms.deadlock.chandymisrahaasand;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.deadlock.Deadlocks;
import dev.synod.algorithms.deadlock.chandymisrahaasand.ChandyMisraHaasAnd.Process;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.simulation.SimulationResult.Ending;
import dev.synod.runtime.values.NodeId;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the paper claims, over simulated runs. */
@Tag("sweep")
class ChandyMisraHaasAndTest {

    /** Runs until nothing is left to do, and returns how many declared a deadlock. */
    private static int declared(int processes, String policy, long seed) {
        Set<NodeId> declared = new HashSet<>();
        Set<NodeId> due = new HashSet<>();
        Deadlocks<Process> watch = new Deadlocks<>((event, truth) -> {
            if (event.after().declared() && declared.add(event.node())) {
                assertThat(truth.onCycle(event.node())).as("%s is on a cycle, seed %d", event.node(), seed).isTrue();
                assertThat(truth.deadlocked()).contains(event.node());
            }
            if (event.action().equals("Initiate") && truth.onCycle(event.node())) {
                due.add(event.node());
            }
        });
        SimulationResult<Process> result = Simulation.of(new ChandyMisraHaasAndProvider()).nodes(processes).policy(policy)
                .faults(FaultPlan.parse("delay=1..40")).seed(seed).steps(100_000).run(watch);
        assertThat(result.ending()).isEqualTo(Ending.QUIET);
        // Others may declare one as well: those for whom the cycle closed after they had asked.
        assertThat(declared).as("declared, seed %d", seed).containsAll(due);
        assertThat(result.actions().getOrDefault("ReceiveProbe", 0L)).as("probes, seed %d", seed)
                .isLessThanOrEqualTo(result.actions().getOrDefault("Initiate", 0L) * processes * (processes - 1));
        return declared.size();
    }

    @ParameterizedTest
    @CsvSource({"2, random", "3, rash", "5, random", "6, rash"})
    void whoAsksOnACycleDeclaresADeadlockAndNobodyElse(int processes, String policy) {
        int declared = 0;
        for (long seed = 0; seed < 50; seed++) {
            declared += declared(processes, policy, seed);
        }
        assertThat(declared).as("declared in 50 runs").isGreaterThan(20);
    }

    /** Where everybody asks only those that come later, nobody waits for ever, however rashly. */
    @ParameterizedTest
    @CsvSource({"2", "4", "6"})
    void whereThereIsAnOrderNobodyIsDeadlocked(int processes) {
        for (long seed = 0; seed < 50; seed++) {
            Deadlocks<Process> watch = new Deadlocks<>((event, truth) -> assertThat(event.after().declared()).isFalse());
            SimulationResult<Process> result = Simulation.of(new ChandyMisraHaasAndProvider()).nodes(processes).policy("ordered")
                    .faults(FaultPlan.parse("delay=1..40")).seed(seed).steps(100_000).run(watch);
            assertThat(result.ending()).isEqualTo(Ending.QUIET);
            assertThat(watch.deadlocked()).as("deadlocked, seed %d", seed).isEmpty();
            assertThat(result.actions()).containsEntry("Request", 5L * (processes - 1));
        }
    }
}
