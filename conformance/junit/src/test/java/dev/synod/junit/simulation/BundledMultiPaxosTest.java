package dev.synod.junit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Replica;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxosProvider;
import dev.synod.replay.Replayer;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.trace.EventSink;
import dev.synod.runtime.values.NodeId;
import dev.synod.trace.Tracer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Synod's own Multi-Paxos, with its snapshots and catching up, passes the tests that a user's Paxos gets. */
class BundledMultiPaxosTest {
    @TempDir
    Path folder;

    private static SimulationTest<Record> cluster(int size) {
        var ensemble = Ensemble.of(new MultiPaxosProvider(), size, Map.of("clients", "0"));
        List<String> nodes = ensemble.nodes().stream().map(NodeId::name).toList();
        var trace = Tracer.of("any-paxos/PaxosWithClients").constant("Node", new TreeSet<>(nodes))
                .constant("FirstSlot", 1);
        return SimulationTest.<Record>of(trace, nodes, host -> new MultiPaxosNode(ensemble, host)).typicalFaults()
                .duration(Duration.ofSeconds(1)).requestsEvery(Duration.ofMillis(80)).unseen("PromiseSlot");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aHealthyMajorityServesItsClients(int size) {
        try (var test = cluster(size)) {
            test.progress().check(1, 40);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"healthy(p1,p2)@1000+1000 deaf(p3)", "healthy(p1,p3)@1000+1000 deaf(p2)",
        "healthy(p2,p3)@1000+1000 deaf(p1)"})
    void aDeafLeaderGivesWayThoughNoRequestReachesIt(String faults) {
        try (var test = cluster(3)) {
            test.progress().check("seed=1 end=1000 " + faults + "@1000+1000");
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 2000, 2000", "5, 100, 150", "5, 500, 600"})
    void itDoesSoWithLatenciesFarAboveTheFirstTimeOut(int size, int least, int most) {
        ProgressOptions slow = ProgressOptions.DEFAULT.latency(Duration.ofMillis(least), Duration.ofMillis(most))
                .patience(Duration.ofMillis(200L * most));
        try (var test = cluster(size)) {
            assertThat(test.progress(slow).search(1, 5).finding()).isEmpty();
        }
    }

    private static EventSink<Replica> untilADiskIsLost(Tracer tracer) {
        Set<String> actions = new HashSet<>();
        return event -> {
            actions.add(event.action());
            if (!actions.contains("Forget")) {
                String node = event.node().name();
                new MultiPaxosSteps(node, action -> tracer.step(action).at(node))
                        .log(event.action(), event.before(), event.after());
            }
        };
    }

    @Tag("sweep")
    @Test
    void itsRunsConform() {
        Set<String> taken = new HashSet<>();
        try (Replayer replayer = Replayer.of(new SpecFolders(List.of()))) {
            for (int seed = 1; seed <= 16; seed++) {
                int size = seed % 2 == 0 ? 3 : 5;
                Set<String> nodes = new TreeSet<>(IntStream.rangeClosed(1, size).mapToObj(i -> "p" + i).toList());
                Path file = folder.resolve(seed + ".ndjson");
                try (Tracer tracer = Tracer.of("any-paxos/AnyPaxos").constant("Node", nodes).constant("FirstSlot", 1)
                        .to(file)) {
                    Simulation.of(new MultiPaxosProvider()).nodes(size).policy(seed % 4 < 2 ? "stable" : "restless")
                            .faults(FaultPlan.ALL).seed(seed).steps(3_000).run(untilADiskIsLost(tracer));
                }
                ReplayResult result = replayer.replay(file);
                assertThat(result.exitCode()).as("seed %d: %s", seed, result.verdict()).isZero();
                result.actions().forEach((action, count) -> taken.add(count > 0 ? action : ""));
            }
        }
        assertThat(taken).contains("Promise", "Propose", "Accept", "Apply", "Install", "Restart", "Recover");
    }
}
