package dev.synod.studies.microraft;

import dev.synod.junit.simulation.Host;
import dev.synod.junit.simulation.SimulatedNode;
import dev.synod.junit.simulation.SimulationTest;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.trace.Tracer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The simulated clusters of this study. */
final class MicroRaftCluster {
    private static final FaultPlan FAULTS = FaultPlan.parse(
            "loss=0.05,duplication=0.05,delay=1..30,crash=0.0002,downtime=10..1500,partition=0.0007,healing=200..3000");

    private MicroRaftCluster() {
    }

    /** Returns a test of safety, with a change of the library's class files. */
    static SimulationTest<Object> of(int size, UnaryOperator<byte[]> change) {
        MicroRaftLoader loader = new MicroRaftLoader(change);
        return test(size, host -> loader.node(MicroRaftNode.class, host));
    }

    /** Returns a test of safety and progress, with some of the repairs of {@link RepairedNode}. */
    static SimulationTest<Object> repaired(int size, String... repairs) {
        MicroRaftLoader loader = new MicroRaftLoader(UnaryOperator.identity());
        return test(size, host -> loader.node(RepairedNode.class, host, Set.of(repairs))).progress();
    }

    private static SimulationTest<Object> test(int size, Function<Host<Object>, SimulatedNode<Object>> adapter) {
        List<String> nodes = List.of("a", "b", "c", "d", "e").subList(0, size);
        Tracer.Description trace = Tracer.of("any-raft/RaftWithClients").constant("Node", new TreeSet<>(nodes));
        return SimulationTest.of(trace, nodes, adapter).faults(FAULTS).lateDuplicates(Duration.ofSeconds(3))
                .duration(Duration.ofSeconds(10)).requestsEvery(Duration.ofMillis(450 / size)).unseen("Install");
    }
}
