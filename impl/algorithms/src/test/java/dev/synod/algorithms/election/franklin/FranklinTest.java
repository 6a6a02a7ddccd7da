package dev.synod.algorithms.election.franklin;

import static dev.synod.algorithms.election.Elections.ALL_START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.election.ElectionProvider;
import dev.synod.algorithms.election.Elections;
import dev.synod.algorithms.election.franklin.Franklin.Member;
import dev.synod.algorithms.election.franklin.Franklin.Message;
import dev.synod.runtime.Machine;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.system.Topology;
import dev.synod.runtime.values.NodeId;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the paper claims, over simulated runs. */
class FranklinTest {

    private static final FranklinProvider FRANKLIN = new FranklinProvider();

    /** In all arrangements, with the N messages that tell the outcome. The paper's bound is reached on every ring. */
    @ParameterizedTest
    @CsvSource({"1, 3", "2, 10", "3, 15", "4, 20", "5, 25", "6, 30"})
    void theFewestAndTheMostMessagesOfASmallRing(int nodes, long fewest) {
        LongSummaryStatistics messages = Elections.messages(FRANKLIN, nodes);
        assertThat(messages.getMin()).isEqualTo(fewest);
        assertThat(messages.getMax()).isEqualTo(bound(nodes));
    }

    @Test
    void staysBelowTheBoundOnLargeRings() {
        for (int nodes = 50; nodes <= 200; nodes *= 2) {
            for (long seed = 0; seed < 3; seed++) {
                SimulationResult<Member> result = Elections.run(FRANKLIN, nodes, "shuffled " + seed, ALL_START, seed);
                assertThat(Elections.leader(result)).isEqualTo(nodes);
                assertThat(result.sent()).as("%d nodes, seed %d", nodes, seed).isBetween(5L * nodes, bound(nodes));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 32, 128})
    void reachesTheBoundWhereEachRoundLeavesHalf(int nodes) {
        assertThat(Elections.run(FRANKLIN, nodes, Elections.halving(nodes), ALL_START, nodes).sent()).isEqualTo(bound(nodes));
    }

    /** The same node is elected, but a round may leave more than half: with seven nodes it takes a fourth round now and then. */
    @Tag("sweep")
    @Test
    void needsTheOrderOfMessagesForTheBoundAlone() {
        ElectionProvider<Member, Message> withoutOrder = new ElectionProvider<>(
                FRANKLIN.spec(), NetworkKind.RELIABLE, Topology::twoWayRing) {
            @Override
            public Machine<Member, Message> machine(NodeId self, List<NodeId> nodes, Options options) {
                return FRANKLIN.machine(self, nodes, options);
            }
        };
        long most = 0;
        for (long seed = 0; seed < 2_000; seed++) {
            SimulationResult<Member> result = Elections.run(withoutOrder, 7, "shuffled " + seed, "delay=1..1000", seed);
            assertThat(Elections.leader(result)).as("seed %d", seed).isEqualTo(7);
            most = Math.max(most, result.sent());
        }
        assertThat(most).isGreaterThan(bound(7));
    }

    private static long bound(int nodes) {
        return (long) FRANKLIN.bounds().get(0).of().at(nodes, nodes);
    }
}
