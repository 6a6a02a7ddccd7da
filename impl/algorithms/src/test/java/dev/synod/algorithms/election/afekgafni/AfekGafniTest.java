package dev.synod.algorithms.election.afekgafni;

import static dev.synod.algorithms.election.Elections.ALL_START;
import static dev.synod.algorithms.election.Elections.STAGGERED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.election.Elections;
import dev.synod.algorithms.election.afekgafni.AfekGafni.Member;
import dev.synod.runtime.simulation.SimulationResult;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the paper claims, over simulated runs. */
class AfekGafniTest {

    /** Four messages for each request, of which not more than N/k candidates with k nodes make one; and the announcement. */
    private static long most(int nodes) {
        long requests = 0;
        for (int k = 1; k < nodes; k++) {
            requests += nodes / k;
        }
        return 4 * requests + nodes - 1;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 8, 13, 40})
    @Tag("sweep")
    void takesNoMoreMessagesThanTheBoundWhoeverStarts(int nodes) {
        for (long seed = 0; seed < 40; seed++) {
            for (String faults : new String[] {ALL_START, STAGGERED, "delay=1"}) {
                SimulationResult<Member> result =
                        Elections.run(new AfekGafniProvider(), nodes, "shuffled " + seed, faults, seed);
                assertThat(result.sent()).as("%d nodes, %s, seed %d", nodes, faults, seed)
                        .isBetween(3L * (nodes - 1), most(nodes));
                assertThat(result.received()).isEqualTo(result.sent());
            }
        }
    }
}
