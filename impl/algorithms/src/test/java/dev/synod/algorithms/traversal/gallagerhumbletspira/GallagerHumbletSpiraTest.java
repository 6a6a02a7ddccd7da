package dev.synod.algorithms.traversal.gallagerhumbletspira;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.algorithms.traversal.gallagerhumbletspira.GallagerHumbletSpira.Member;
import dev.synod.algorithms.traversal.gallagerhumbletspira.GallagerHumbletSpira.Status;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.simulation.SimulationResult.Ending;
import dev.synod.runtime.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the paper claims, over simulated runs, and the tree against that of another algorithm. */
class GallagerHumbletSpiraTest {

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({"2, 5, random graph", "3, 20, random graph", "5, 40, random graph", "12, 40, random graph", "50, 10, random graph",
        "200, 2, random graph", "200, 5, random tree"})
    void theTreeIsKruskalsAndCostsWhatThePaperSays(int nodes, int seeds, String graph) {
        for (long seed = 0; seed < seeds; seed++) {
            String run = nodes + " nodes, " + graph + " " + seed + ", weights shuffled " + seed + ", seed " + seed;
            SimulationResult<Member> result = Simulation.of(new GallagerHumbletSpiraProvider()).nodes(nodes)
                    .option("graph", graph + " " + seed).option("weights", "shuffled " + seed)
                    .faults(FaultPlan.parse("delay=1..60")).seed(seed).steps(1_000_000).run();
            Map<NodeId, Member> states = result.states();
            assertThat(result.ending()).as(run).isEqualTo(Ending.QUIET);

            Set<Set<NodeId>> tree = kruskal(states);
            assertThat(tree).as(run).hasSize(nodes - 1);
            states.forEach((p, state) -> assertThat(state.branches()).as(run + ", " + p)
                    .isEqualTo(neighbours(tree, p)));

            List<NodeId> halted = states.keySet().stream().filter(p -> states.get(p).status() == Status.HALTED).toList();
            assertThat(halted).as(run).hasSize(2);
            assertThat(states.get(halted.get(0)).inBranch()).as(run).isEqualTo(halted.get(1));
            assertThat(states.get(halted.get(1)).inBranch()).as(run).isEqualTo(halted.get(0));

            double levels = Math.log(nodes) / Math.log(2);
            long edges = states.values().stream().mapToLong(state -> state.weight().size()).sum() / 2;
            assertThat(states.values()).as(run).allMatch(state -> state.level() <= levels);
            assertThat((double) result.sent()).as(run).isLessThanOrEqualTo(5 * nodes * levels + 2 * edges);
        }
    }

    private static Set<NodeId> neighbours(Set<Set<NodeId>> tree, NodeId p) {
        Set<NodeId> neighbours = new HashSet<>();
        tree.stream().filter(edge -> edge.contains(p)).forEach(neighbours::addAll);
        neighbours.remove(p);
        return neighbours;
    }

    /** The minimum spanning tree after J. B. Kruskal, Proceedings of the AMS 7, 1956: the lightest edges that close no circle. */
    private static Set<Set<NodeId>> kruskal(Map<NodeId, Member> graph) {
        record Edge(int weight, NodeId p, NodeId q) {
        }

        List<Edge> edges = new ArrayList<>();
        graph.forEach((p, state) -> state.weight().forEach((q, weight) -> edges.add(new Edge(weight, p, q))));
        edges.sort(Comparator.comparing(Edge::weight));
        Map<NodeId, NodeId> above = new HashMap<>();
        Set<Set<NodeId>> tree = new HashSet<>();
        for (Edge edge : edges) {
            NodeId p = top(above, edge.p());
            NodeId q = top(above, edge.q());
            if (!p.equals(q)) {
                above.put(p, q);
                tree.add(Set.of(edge.p(), edge.q()));
            }
        }
        return tree;
    }

    private static NodeId top(Map<NodeId, NodeId> above, NodeId p) {
        NodeId top = p;
        while (above.containsKey(top)) {
            top = above.get(top);
        }
        return top;
    }

    @Test
    void oneNodeNeedsNoTree() {
        assertThatThrownBy(() -> Ensemble.of(new GallagerHumbletSpiraProvider(), 1, Map.of()))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("two nodes or more");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "1,2     | 3 different integers, one for each edge: n1-n2, n1-n3, n2-n3",
        "1,2,2   | found \"1,2,2\"",
        "1,2,-3  | found \"1,2,-3\"",
        "heavy   | shuffled SEED",
    })
    void theWeightsAreCheckedAndExplained(String weights, String expected) {
        assertThatThrownBy(() -> Ensemble.of(new GallagerHumbletSpiraProvider(), 3, Map.of("weights", weights)))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining(expected);
    }
}
