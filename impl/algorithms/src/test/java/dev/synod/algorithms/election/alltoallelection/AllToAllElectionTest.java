package dev.synod.algorithms.election.alltoallelection;

import static dev.synod.algorithms.election.Elections.ALL_START;
import static dev.synod.algorithms.election.Elections.STAGGERED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.election.Elections;
import dev.synod.algorithms.election.alltoallelection.AllToAllElection.Member;
import dev.synod.runtime.simulation.SimulationResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is claimed of it, over simulated runs. */
@Tag("sweep")
class AllToAllElectionTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 8, 13, 60})
    void everyoneSendsToEveryOtherOnce(int nodes) {
        for (long seed = 0; seed < 10; seed++) {
            for (String faults : new String[] {ALL_START, STAGGERED}) {
                SimulationResult<Member> result =
                        Elections.run(new AllToAllElectionProvider(), nodes, "shuffled " + seed, faults, seed);
                assertThat(Elections.leader(result)).isEqualTo(nodes);
                assertThat(result.sent()).isEqualTo(nodes * (nodes - 1L));
            }
        }
    }
}
