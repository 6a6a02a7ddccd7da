package dev.synod.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.replay.Replayer;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every algorithm runs with 64 nodes, and its trace is valid. */
class LargeRunsTest {

    private static final SpecFolders SPECS = SpecFolders.near(Path.of("").toAbsolutePath());

    private static String trace(AlgorithmProvider<?, ?> algorithm, int steps) {
        Simulation<?, ?> simulation = Simulation.of(algorithm).nodes(64).seed(1).steps(steps);
        ByteArrayOutputStream trace = new ByteArrayOutputStream();
        assertThat(simulation.faults(FaultPlan.parse("all", simulation.ensemble())).record(trace).failure()).isEmpty();
        return trace.toString(StandardCharsets.UTF_8);
    }

    private static String verdict(String trace) {
        try (Replayer replayer = Replayer.of(SPECS);
                TraceReader reader = TraceReader.of(new ByteArrayInputStream(trace.getBytes(StandardCharsets.UTF_8)), "run")) {
            return replayer.replay(reader).verdict().word();
        }
    }

    @Tag("sweep")
    @Test
    void neitherPoliciesNorValidationEnumerateAllSetsOfNodes() {
        for (String name : List.of("bracha-toueg-asynchronous", "chandy-misra-haas-or", "beta-synchronizer")) {
            assertThat(verdict(trace(Algorithms.named(name), 80))).as(name).isEqualTo("ok");
        }
        String lies = trace(Algorithms.named("zyzzyva"), 30);

        assertThat(lies).contains("[[\"c1\",{\"#set\"");
        assertThat(verdict(lies)).isEqualTo("ok");
        assertThat(verdict(lies.replace("[[\"c1\",{\"#set\"", "[[\"nobody\",{\"#set\""))).isEqualTo("diverged");
    }

    @Test
    void aSizeThatCannotFitIsRefusedWithItsLimit() {
        assertThatThrownBy(() -> Simulation.of(Algorithms.named("oral-messages")).nodes(64).option("f", "3").run())
                .hasMessageContaining("at most 32 nodes").hasMessageContaining("N^4 reports");
    }

    @Test
    @Tag("deep")
    void everyAlgorithmRunsAndReplays() {
        assertThat(Algorithms.all()).allSatisfy(algorithm ->
                assertThat(verdict(trace(algorithm, 1000))).as(algorithm.name()).isEqualTo("ok"));
    }
}
