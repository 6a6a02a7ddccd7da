package dev.synod.algorithms.election.variablespeeds;

import static dev.synod.algorithms.election.Elections.STAGGERED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.election.Elections;
import dev.synod.algorithms.election.variablespeeds.VariableSpeeds.Member;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.system.Graphs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the source claims, over simulated runs. */
class VariableSpeedsTest {

    /**
     * The smallest identity v wins after N 2^v rounds, and the news takes N more. Returns how many tokens were sent.
     *
     * <p>A node takes a step for each of these rounds, one more in which it hears the last of it, and as many less as it
     * hears the news earlier than the leader.
     */
    private static long tokens(int nodes, String identities, int smallest, long seed) {
        SimulationResult<Member> result = Elections.run(new VariableSpeedsProvider(), nodes, identities, STAGGERED, seed);
        String run = nodes + " nodes, " + identities + ", seed " + seed;
        assertThat(Elections.leader(result)).as(run).isEqualTo(smallest);
        long rounds = ((long) nodes << smallest) + nodes;
        assertThat(result.events()).as("steps, " + run).isEqualTo(nodes * (rounds + 1) - (long) nodes * (nodes - 1) / 2);
        return result.sent() - nodes;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void fewerThanTwoTokensForEachNodeInEveryArrangement(int nodes) {
        for (String identities : Graphs.arrangements(nodes)) {
            assertThat(tokens(nodes, identities, 1, nodes)).as(identities).isBetween((long) nodes, 2L * nodes - 1);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "1   | 5               | 5",
        "3   | 300,4,100       | 4",
        "7   | 9,8,7,6,3,4,5   | 3",
        "5   | 4,3,2,1,0       | 0",
        "60  | shuffled 1      | 1",
    })
    @Tag("sweep")
    void theTimeIsNTimesTwoToThePowerOfTheSmallestIdentity(int nodes, String identities, int smallest) {
        for (long seed = 0; seed < 3; seed++) {
            assertThat(tokens(nodes, identities, smallest, seed)).isBetween((long) nodes, 2L * nodes - 1);
        }
    }
}
