package dev.synod.algorithms.election.afekgafnisynchronous;

import static dev.synod.algorithms.election.Elections.STAGGERED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.algorithms.election.Elections;
import dev.synod.algorithms.election.Identities;
import dev.synod.algorithms.election.afekgafnisynchronous.AfekGafniSynchronous.Member;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.simulation.SimulationResult.Ending;
import dev.synod.runtime.system.Graphs;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the paper claims, over simulated runs. */
class AfekGafniSynchronousTest {

    /** The logarithm to the base 2, rounded up. */
    private static int log(int nodes) {
        int log = 0;
        while (1 << log < nodes) {
            log++;
        }
        return log;
    }

    /** The winner has been a candidate for 2 log N rounds, and at most 3N log N messages were sent before it announced itself. */
    private static void holds(SimulationResult<Member> result, int nodes, String run) {
        assertThat(result.states().values()).as(run).filteredOn(Member::isElected).singleElement()
                .satisfies(p -> assertThat(p.level()).as("rounds, " + run).isEqualTo(2 * log(nodes)));
        assertThat(result.sent()).as("messages, " + run).isBetween(3L * (nodes - 1), 3L * nodes * log(nodes) + nodes - 1);
    }

    private static void together(int nodes, String identities, String links) {
        SimulationResult<Member> result = Simulation.of(new AfekGafniSynchronousProvider()).nodes(nodes)
                .option(Identities.NAME, identities).option("start", "together").option("links", links)
                .faults(FaultPlan.parse("delay=1..5")).seed(1).steps(1_000_000).run();
        String run = nodes + " nodes, " + identities + ", links " + links;
        assertThat(result.ending()).as(run).isEqualTo(Ending.QUIET);
        holds(result, nodes, run);
        assertThat(result.states().values()).as(run).allSatisfy(p -> assertThat(p.leader()).isEqualTo(nodes));
    }

    @Tag("sweep")
    @Test
    void theLargestOfAllThatStartTogetherWinsInEveryArrangement() {
        for (int nodes = 2; nodes <= 5; nodes++) {
            for (String identities : Graphs.permutations(nodes)) {
                together(nodes, identities, "same");
                together(nodes, identities, "shuffled 1");
            }
            for (String identities : Graphs.arrangements(nodes)) {
                together(nodes, identities, "around");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {8, 9, 16, 17, 33})
    @Tag("sweep")
    void theLargestOfManyThatStartTogetherWins(int nodes) {
        together(nodes, "ascending", "around");
        together(nodes, "descending", "same");
        for (long seed = 0; seed < 3; seed++) {
            together(nodes, "shuffled " + seed, "shuffled " + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 8, 20})
    @Tag("sweep")
    void holdsAlsoIfTheyStartWhenTheyLike(int nodes) {
        for (long seed = 0; seed < 50; seed++) {
            holds(Elections.run(new AfekGafniSynchronousProvider(), nodes, "shuffled " + seed, STAGGERED, seed), nodes,
                    nodes + " nodes, seed " + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"start", "links"})
    void optionsAreCheckedAndExplained(String option) {
        assertThatThrownBy(() -> Ensemble.of(new AfekGafniSynchronousProvider(), 3, Map.of(option, "soon")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Option " + option).hasMessageContaining("\"soon\"");
    }
}
