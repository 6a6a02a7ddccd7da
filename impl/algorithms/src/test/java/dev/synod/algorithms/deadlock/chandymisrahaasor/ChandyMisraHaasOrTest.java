package dev.synod.algorithms.deadlock.chandymisrahaasor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.deadlock.DeadlockProvider;
import dev.synod.algorithms.deadlock.Deadlocks;
import dev.synod.algorithms.deadlock.chandymisrahaasor.ChandyMisraHaasOr.Process;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.simulation.SimulationResult.Ending;
import dev.synod.runtime.values.NodeId;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the paper claims, over simulated runs. */
class ChandyMisraHaasOrTest {

    private static SimulationResult<Process> run(int processes, String policy, long seed, Deadlocks<Process> watch) {
        SimulationResult<Process> result = Simulation.of(new ChandyMisraHaasOrProvider()).nodes(processes).policy(policy)
                .faults(FaultPlan.parse("delay=1..40")).seed(seed).steps(100_000).run(watch);
        assertThat(result.ending()).isEqualTo(Ending.QUIET);
        return result;
    }

    /** Runs until nothing is left to do, and returns how many declared a deadlock. */
    private static int declared(int processes, String policy, long seed) {
        Set<NodeId> declared = new HashSet<>();
        Set<NodeId> due = new HashSet<>();
        SimulationResult<Process> result = run(processes, policy, seed, new Deadlocks<>((event, truth) -> {
            boolean deadlocked = truth.deadlocked().contains(event.node());
            if (event.after().declared() && declared.add(event.node())) {
                assertThat(deadlocked).as("%s is deadlocked, seed %d", event.node(), seed).isTrue();
            }
            if (event.action().equals(DeadlockProvider.INITIATE) && deadlocked) {
                due.add(event.node());
            }
        }));
        // Others may declare one as well: those for whom the deadlock closed after they had asked.
        assertThat(declared).as("declared, seed %d", seed).containsAll(due);
        long computations = result.actions().getOrDefault(DeadlockProvider.INITIATE, 0L);
        for (String one : new String[] {"ReceiveQuery", "ReceiveReply"}) {
            assertThat(result.actions().getOrDefault(one, 0L)).as("%s, seed %d", one, seed)
                    .isLessThanOrEqualTo(computations * processes * (processes - 1));
        }
        return declared.size();
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({"3, random", "3, rash", "5, random", "6, rash"})
    void whoAsksWhileItIsDeadlockedDeclaresItAndNobodyElse(int processes, String policy) {
        int declared = 0;
        for (long seed = 0; seed < 50; seed++) {
            declared += declared(processes, policy, seed);
        }
        assertThat(declared).as("declared in 50 runs").isGreaterThan(20);
    }

    @Test
    void aCycleWithAWayOutIsNoDeadlock() {
        int[] asked = {0};
        for (long seed = 0; seed < 50; seed++) {
            run(5, "random", seed, new Deadlocks<>((event, truth) -> {
                if (event.action().equals(DeadlockProvider.INITIATE) && truth.onCycle(event.node())
                        && !truth.deadlocked().contains(event.node())) {
                    asked[0]++;
                }
            }));
        }
        assertThat(asked[0]).as("asked on a cycle, and not deadlocked").isPositive();
    }

    /** Where everybody asks only those that come later, nobody waits for ever, however rashly. */
    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({"2", "4", "6"})
    void whereThereIsAnOrderNobodyIsDeadlocked(int processes) {
        for (long seed = 0; seed < 50; seed++) {
            Deadlocks<Process> watch = new Deadlocks<>((event, truth) -> assertThat(event.after().declared()).isFalse());
            SimulationResult<Process> result = run(processes, "ordered", seed, watch);
            assertThat(watch.deadlocked()).as("deadlocked, seed %d", seed).isEmpty();
            assertThat(result.actions()).containsEntry(DeadlockProvider.REQUEST, 5L * (processes - 1));
        }
    }
}
