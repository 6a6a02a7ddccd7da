package dev.synod.algorithms.agreement.signedmessages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.agreement.signedmessages.SignedMessages.General;
import dev.synod.algorithms.agreement.signedmessages.SignedMessages.Message;
import dev.synod.algorithms.agreement.signedmessages.SignedMessages.Order;
import dev.synod.runtime.Mutant;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.simulation.SimulationResult.Ending;
import dev.synod.runtime.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the paper claims, over simulated runs. */
class SignedMessagesTest {

    private static final NodeId COMMANDER = NodeId.of("p1");

    /** The commander tells all others, and each of them all who have not signed: (n-1) + (n-1)(n-2), whatever f is. */
    @ParameterizedTest
    @CsvSource({"4, 0, 3", "3, 1, 4", "4, 1, 9", "4, 2, 9", "10, 3, 81", "30, 8, 841"})
    void theLoyalShowALoyalCommandersOrderOnce(int generals, int f, long messages) {
        SimulationResult<General> result = simulation(generals, f, 2, "none").run();

        assertThat(result.sent()).isEqualTo(messages);
        assertThat(result.events()).as("a step for each of f+1 rounds, and one to decide").isEqualTo(generals * (f + 2L));
    }

    /** However many orders a traitor gives, a loyal lieutenant speaks in two rounds at most, of two orders at most. */
    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({"5, 3, 300", "8, 4, 100"})
    void theLoyalShowTwoOrdersAtMost(int generals, int f, int runs) {
        int[] both = {0};
        for (int seed = 1; seed <= runs; seed++) {
            Map<NodeId, Integer> shown = new HashMap<>();
            Map<NodeId, Integer> sent = new HashMap<>();
            simulation(generals, f, 3, "delay=1..9,traitors=" + f).seed(seed).run(event -> {
                if (event.transition().action().name().equals("Round") && !event.node().equals(COMMANDER)) {
                    var sends = event.transition().step().sends();
                    sent.merge(event.node(), sends.size(), Integer::sum);
                    shown.merge(event.node(), sends.stream()
                            .mapToInt(send -> ((Message.Orders) send.message()).orders().size()).max().orElse(0), Integer::sum);
                }
            });
            assertThat(shown.values()).allMatch(orders -> orders <= 2);
            assertThat(sent.values()).allMatch(messages -> messages <= 2 * (generals - 2));
            both[0] += shown.containsValue(2) ? 1 : 0;
        }
        assertThat(both[0]).as("runs in which somebody showed two orders").isPositive();
    }

    /** Any number of generals will do, also fewer than three times as many as there are traitors. */
    @ParameterizedTest
    @CsvSource({"3, 1, 2, 500", "4, 2, 2, 500", "5, 3, 3, 300", "7, 3, 3, 100", "10, 8, 2, 20"})
    @Tag("sweep")
    void theLoyalAgreeAndObeyALoyalCommander(int generals, int f, int orders, int runs) {
        int[] obeyed = {0};
        simulation(generals, f, orders, "delay=1..9,traitors=" + f).forEachSeed(runs, result -> {
            assertThat(result.ending()).isEqualTo(Ending.DONE);
            if (!result.traitors().contains(COMMANDER)) {
                assertThat(decisions(result)).isEqualTo(result.states().get(COMMANDER).orders());
                obeyed[0]++;
            }
            assertThat(decisions(result)).hasSize(1);
        });
        assertThat(obeyed[0]).as("runs with a loyal commander").isBetween(1, runs - 1);
    }

    /** In the last of F rounds a traitor shows one lieutenant an order that the others never see. */
    @Tag("sweep")
    @Test
    void oneRoundLessIsTooFew() {
        int[] disagreed = {0};
        Mutant mutant = new SignedMessagesMutants().mutants().stream()
                .filter(m -> m.name().equals("stopsARoundTooSoon")).findFirst().orElseThrow();
        Simulation.of(mutant.algorithm()).nodes(4).faults(FaultPlan.parse("traitors=1")).untilDone()
                .forEachSeed(200, result -> disagreed[0] += result.states().entrySet().stream()
                        .filter(state -> !result.traitors().contains(state.getKey()) && !state.getKey().equals(COMMANDER))
                        .map(state -> ((General) state.getValue()).decision()).distinct().count() > 1 ? 1 : 0);
        assertThat(disagreed[0]).isPositive();
    }

    private static Simulation<General, Message> simulation(int generals, int f, int orders, String faults) {
        return Simulation.of(new SignedMessagesProvider()).nodes(generals).option("f", Integer.toString(f))
                .option("orders", Integer.toString(orders)).faults(FaultPlan.parse(faults)).untilDone();
    }

    /** What the loyal lieutenants do. */
    private static Set<Order> decisions(SimulationResult<General> result) {
        Set<Order> decisions = new HashSet<>();
        result.states().forEach((p, state) -> {
            if (!result.traitors().contains(p) && !p.equals(COMMANDER)) {
                decisions.add(state.decision());
            }
        });
        return decisions;
    }
}
