package dev.synod.algorithms.election.timeslice;

import static dev.synod.algorithms.election.Elections.STAGGERED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.algorithms.election.Elections;
import dev.synod.algorithms.election.timeslice.TimeSlice.Member;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.system.Graphs;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the source claims, over simulated runs. */
class TimeSliceTest {

    /** The smallest identity wins, with one message for each node, in N times as many rounds as it says. */
    private static void holds(int nodes, String identities, int smallest, long seed) {
        SimulationResult<Member> result = Elections.run(new TimeSliceProvider(), nodes, identities, STAGGERED, seed);
        String run = nodes + " nodes, " + identities + ", seed " + seed;
        assertThat(Elections.leader(result)).as(run).isEqualTo(smallest);
        assertThat(result.sent()).as(run).isEqualTo(nodes);
        assertThat(result.states().values()).as(run).filteredOn(Member::isElected).singleElement()
                .satisfies(p -> assertThat(p.round() - 1).as("rounds, " + run).isEqualTo(smallest * nodes));
    }

    @Test
    void oneMessageForEachNodeInEveryArrangement() {
        for (int nodes = 1; nodes <= 5; nodes++) {
            for (String identities : Graphs.permutations(nodes)) {
                holds(nodes, identities, 1, nodes);
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "1   | 9                         | 9",
        "3   | 300,20,100                | 20",
        "7   | 40,30,20,15,25,35,1000000 | 15",
        "100 | shuffled 1                | 1",
    })
    @Tag("sweep")
    void theTimeIsNTimesTheSmallestIdentityAndHasNoBoundInN(int nodes, String identities, int smallest) {
        for (long seed = 0; seed < 5; seed++) {
            holds(nodes, identities, smallest, seed);
        }
    }

    @Test
    void identitiesAreNumbersFromOne() {
        assertThatThrownBy(() -> Ensemble.of(new TimeSliceProvider(), 3, Map.of("identities", "0,1,2")))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("from 1").hasMessageContaining("\"0,1,2\"");
    }
}
