package dev.synod.studies.sofajraft;

import dev.synod.junit.simulation.SimulationTest;
import dev.synod.studies.sofajraft.Transport.Message;
import dev.synod.trace.Tracer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** The three nodes of this study. The library has one registry of nodes, so a JVM runs one cluster at a time. */
@NullMarked
final class Cluster {
    private static final List<String> NODES = List.of("a", "b", "c");

    private final Set<Variant> variants;
    private final Map<String, SofaJRaftNode> adapters = new ConcurrentHashMap<>();

    Cluster(Set<Variant> variants) {
        this.variants = variants;
    }

    /** Returns a test in real time, without faults or requests. */
    SimulationTest<Message> test() {
        Tracer.Description trace = Tracer.of("any-raft/RaftWithClients").constant("Node", new TreeSet<>(NODES));
        return SimulationTest.<Message>of(trace, NODES, host -> {
            SofaJRaftNode adapter = new SofaJRaftNode(host, variants);
            adapters.put(host.name(), adapter);
            return adapter;
        }).realTime().unseen("Install");
    }

    /** Returns the latest life of a node, if it has started. */
    Optional<Server> server(String name) {
        return Optional.ofNullable(adapters.get(name)).map(SofaJRaftNode::server);
    }
}
