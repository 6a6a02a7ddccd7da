package dev.synod.algorithms.synchronizers.alphasynchronizer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.algorithms.synchronizers.Synchronizers;
import dev.synod.algorithms.synchronizers.Synchronizers.Cost;
import dev.synod.runtime.Ensemble;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the paper claims, over simulated runs. */
class AlphaSynchronizerTest {

    private static final AlphaSynchronizerProvider ALPHA = new AlphaSynchronizerProvider();

    /** One message over each edge in each direction. */
    @Tag("sweep")
    @Test
    void aPulseCostsTwoMessagesForEachEdgeOnEverySmallGraph() {
        Synchronizers.sweep(ALPHA, graph -> graph.edges().size());
    }

    /** The time does not depend on the graph: a payload, its acknowledgement, and that all is safe. */
    @ParameterizedTest
    @CsvSource({"line, 2", "line, 20", "mesh, 12", "star, 15", "random graph 7, 25"})
    void aPulseTakesTheTimeOfThreeMessages(String graph, int nodes) {
        Cost silent = Synchronizers.timed(ALPHA, nodes, 10, "graph", graph, "talk", "none");
        assertThat(silent.time()).isEqualTo(10);
        assertThat(silent.payloads()).isZero();
        Cost loud = Synchronizers.timed(ALPHA, nodes, 10, "graph", graph, "talk", "all");
        assertThat(loud.time()).isEqualTo(30);
        assertThat(loud.payloads()).isEqualTo(loud.control());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "graph  | 1>2,2>3,3>1 | each edge both ways",
        "graph  | 1-2         | connect all nodes",
        "talk   | much        | some, all or none",
        "pulses | many        | many",
    })
    void optionsAreCheckedAndExplained(String option, String value, String expected) {
        assertThatThrownBy(() -> Ensemble.of(ALPHA, 3, Map.of(option, value)).policy("random", 0))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining(expected);
    }
}
