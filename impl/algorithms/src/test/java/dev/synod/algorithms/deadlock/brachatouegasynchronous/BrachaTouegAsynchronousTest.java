package dev.synod.algorithms.deadlock.brachatouegasynchronous;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.deadlock.Deadlocks;
import dev.synod.algorithms.deadlock.Finding;
import dev.synod.algorithms.deadlock.brachatouegasynchronous.BrachaTouegAsynchronous.Message;
import dev.synod.algorithms.deadlock.brachatouegasynchronous.BrachaTouegAsynchronous.Process;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.simulation.SimulationResult.Ending;
import dev.synod.runtime.values.NodeId;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the paper claims, over simulated runs in which the processes ask and answer each other meanwhile. */
class BrachaTouegAsynchronousTest {

    private static final int RUNS = 200;

    /** Counts the verdicts of many runs. Each is held to the truth when it is found, and so are the messages over each edge. */
    private static Map<Finding, Integer> verdicts(int processes, String policy, Map<List<NodeId>, Integer> most) {
        Map<Finding, Integer> verdicts = new EnumMap<>(Finding.class);
        for (long seed = 0; seed < RUNS; seed++) {
            Map<List<NodeId>, Integer> messages = new HashMap<>();
            String run = processes + " processes, " + policy + ", seed " + seed;
            Deadlocks<Process> watch = new Deadlocks<>((event, truth) -> {
                event.transition().step().sends().forEach(sent -> {
                    Message message = (Message) sent.message();
                    if (message instanceof Message.Color || message instanceof Message.Notify || message instanceof Message.Ack) {
                        messages.merge(List.of(event.node(), sent.to()), 1, Integer::sum);
                    } else if (!(message instanceof Message.Request || message instanceof Message.Answer)) {
                        messages.merge(List.of(sent.to(), event.node()), 1, Integer::sum);
                    }
                });
                if (event.before().verdict() != event.after().verdict()) {
                    assertThat(event.after().verdict()).as(run).isEqualTo(
                            truth.deadlocked().contains(event.node()) ? Finding.DEADLOCKED : Finding.FREE);
                }
            });
            SimulationResult<Process> result = Simulation.of(new BrachaTouegAsynchronousProvider()).nodes(processes)
                    .policy(policy).faults(FaultPlan.parse("delay=1..40")).seed(seed).steps(100_000).run(watch);
            assertThat(result.ending()).as(run).isEqualTo(Ending.QUIET);
            Process initiator = result.states().values().iterator().next();
            assertThat(initiator.verdict() != null).as("%s: has a verdict", run).isEqualTo(initiator.notifier() != null);
            if (initiator.verdict() != null) {
                verdicts.merge(initiator.verdict(), 1, Integer::sum);
            }
            messages.forEach((edge, count) -> most.merge(edge, count, Math::max));
        }
        return verdicts;
    }

    @ParameterizedTest
    @CsvSource({"2, calm", "3, calm", "4, calm", "6, calm"})
    @Tag("sweep")
    void whoeverAsksLearnsTheTruthWithSixMessagesOverAnEdgeAtMost(int processes, String policy) {
        Map<List<NodeId>, Integer> most = new HashMap<>();
        Map<Finding, Integer> verdicts = verdicts(processes, policy, most);
        assertThat(verdicts).containsOnlyKeys(Finding.values());
        assertThat(verdicts.values()).allMatch(times -> times >= 10);
        assertThat(most.values()).allMatch(messages -> messages <= 6).contains(6);
    }

    /** Everybody asks only those that come later. */
    @Tag("sweep")
    @Test
    void whereThereIsAnOrderEverybodyIsFree() {
        assertThat(verdicts(5, "ordered", new HashMap<>())).containsOnlyKeys(Finding.FREE);
    }
}
