package dev.synod.algorithms.election.itairodeh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.synod.algorithms.election.itairodeh.ItaiRodeh.Member;
import dev.synod.algorithms.election.itairodeh.ItaiRodeh.Message;
import dev.synod.algorithms.election.itairodeh.ItaiRodeh.Status;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.simulation.SimulationResult.Ending;
import dev.synod.runtime.values.NodeId;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** That one is elected, and how many draws and messages it takes. */
class ItaiRodehTest {

    /** What an election took. */
    private record Cost(int rounds, long messages) {
    }

    private static Cost elect(int nodes, int most, long seed) {
        Map<NodeId, Integer> draws = new HashMap<>();
        SimulationResult<Member> result = Simulation.<Member, Message>of(new ItaiRodehProvider()).nodes(nodes)
                .option("most", Integer.toString(most)).faults(FaultPlan.parse("delay=1..40")).seed(seed).steps(100_000)
                .run(event -> {
                    if (event.transition().action().name().equals("Draw")) {
                        draws.merge(event.node(), 1, Integer::sum);
                    }
                });
        String run = nodes + " nodes, most=" + most + ", seed " + seed;
        assertThat(result.ending()).as(run).isEqualTo(Ending.QUIET);
        assertThat(result.states().values()).as(run).filteredOn(p -> p.status() == Status.ELECTED).hasSize(1);
        assertThat(result.states().values()).as(run).filteredOn(p -> p.status() == Status.PASSIVE).hasSize(nodes - 1);
        return new Cost(draws.values().stream().max(Integer::compare).orElseThrow(), result.sent());
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 8, 13})
    void oneIsElectedAndTheOthersGiveUp(int nodes) {
        for (long seed = 0; seed < 100; seed++) {
            assertThat(elect(nodes, 2 + (int) seed % 7, seed).messages()).as("seed %d", seed)
                    .isGreaterThanOrEqualTo(2L * nodes - 1);
        }
    }

    /**
     * The means are those of the exact calculation: within four standard errors, which a right program misses once in 16,000
     * seeds. The sources say O(N log N) messages for as many identities as nodes, and no number.
     */
    @ParameterizedTest
    @CsvSource({"3, 2", "5, 2", "5, 5", "8, 3"})
    @Tag("sweep")
    void itTakesAsManyRoundsAndMessagesAsTheTheorySays(int nodes, int most) {
        int runs = 600;
        double[] rounds = new double[runs];
        double[] messages = new double[runs];
        for (int seed = 0; seed < runs; seed++) {
            Cost cost = elect(nodes, most, seed);
            rounds[seed] = cost.rounds();
            messages[seed] = cost.messages();
        }
        Expected expected = new Expected(nodes, most);
        near("rounds", rounds, expected.of((1 << nodes) - 1)[0]);
        near("messages", messages, expected.of((1 << nodes) - 1)[1]);
    }

    private static void near(String what, double[] found, double expected) {
        DoubleSummaryStatistics all = Arrays.stream(found).summaryStatistics();
        double variance = Arrays.stream(found).map(x -> (x - all.getAverage()) * (x - all.getAverage())).sum()
                / (found.length - 1);
        double error = Math.sqrt(variance / found.length);
        assertThat(all.getAverage()).as(what).isCloseTo(expected, within(4 * error));
    }

    /** The mean over all draws, by the nodes that are still active: those that tie go on among themselves. */
    private static final class Expected {
        private final int nodes;
        private final int most;
        private final Map<Integer, double[]> known = new HashMap<>();

        Expected(int nodes, int most) {
            this.nodes = nodes;
            this.most = most;
        }

        /**
         * The mean number of rounds and of messages.
         *
         * @param active a bit for each node
         */
        double[] of(int active) {
            if (known.containsKey(active)) {
                return known.get(active);
            }
            int[] places = IntStream.range(0, nodes).filter(p -> (active >> p & 1) == 1).toArray();
            long draws = Math.round(Math.pow(most, places.length));
            double[] sum = {draws, 0};
            long again = 0;
            for (long draw = 0; draw < draws; draw++) {
                int[] id = new int[nodes];
                long rest = draw;
                int largest = 0;
                for (int place : places) {
                    id[place] = 1 + (int) (rest % most);
                    rest /= most;
                    largest = Math.max(largest, id[place]);
                }
                int tied = 0;
                for (int place : places) {
                    int hops = 1;
                    while (hops < nodes && id[(place + hops) % nodes] <= id[place]) {
                        hops++;
                    }
                    sum[1] += hops;
                    tied |= id[place] == largest ? 1 << place : 0;
                }
                if (tied == active && places.length > 1) {
                    again++;
                } else if (Integer.bitCount(tied) > 1) {
                    double[] more = of(tied);
                    sum[0] += more[0];
                    sum[1] += more[1];
                }
            }
            double[] mean = {sum[0] / (draws - again), sum[1] / (draws - again)};
            known.put(active, mean);
            return mean;
        }
    }

    @Test
    void lotsAreCheckedAndExplained() {
        assertThatThrownBy(() -> Ensemble.of(new ItaiRodehProvider(), 3, Map.of("most", "0")))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("from 2 to 200").hasMessageContaining("\"0\"");
    }
}
