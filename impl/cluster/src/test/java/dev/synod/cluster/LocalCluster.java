package dev.synod.cluster;

import dev.synod.cluster.ledger.Ledger;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.runtime.values.NodeId;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import dev.synod.trace.ValueJson;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The nodes of a cluster in this process, on free ports of the loopback address. */
final class LocalCluster implements AutoCloseable {

    static final String NAME = "test";
    static final String SECRET = "known to all nodes and nobody else";

    /** Nobody is given up since the machine is busy. */
    private static final Duration LONG = Duration.ofMinutes(1);

    private final Ensemble<?, ?> ensemble;
    private final Path folder;
    private final UnaryOperator<NodeSettings<?, ?>> adapted;
    private final Map<NodeId, ClusterNode<?, ?>> nodes = new LinkedHashMap<>();

    LocalCluster(Ensemble<?, ?> ensemble, Path folder, UnaryOperator<NodeSettings<?, ?>> adapted) throws IOException {
        this.ensemble = ensemble;
        this.folder = folder;
        this.adapted = adapted;
        for (NodeId self : ensemble.nodes()) {
            start(self);
        }
    }

    static LocalCluster of(String algorithm, int nodes, Path folder) throws IOException {
        return new LocalCluster(Ensemble.of(Algorithms.named(algorithm), nodes, Map.of()), folder, s -> s);
    }

    static NodeSettings<?, ?> settings(Ensemble<?, ?> ensemble, NodeId self, Path folder) {
        return NodeSettings.of(ensemble, self, NAME, SECRET, folder.resolve(self.name())).withSeed(7)
                .withHandshakeTimeout(LONG).withSilence(LONG);
    }

    /** Starts a node, or starts it again, and tells all where it is. */
    void start(NodeId self) throws IOException {
        nodes.put(self, ClusterNode.start(adapted.apply(settings(ensemble, self, folder))));
        Map<NodeId, InetSocketAddress> addresses = new LinkedHashMap<>();
        nodes.forEach((node, running) -> addresses.put(node, running.address()));
        nodes.values().forEach(node -> node.peers(addresses));
    }

    Ensemble<?, ?> ensemble() {
        return ensemble;
    }

    ClusterNode<?, ?> node(String name) {
        return nodes.get(NodeId.of(name));
    }

    List<ClusterNode<?, ?>> nodes() {
        return List.copyOf(nodes.values());
    }

    long steps() {
        return nodes.values().stream().mapToLong(node -> node.status().steps()).sum();
    }

    Path folder(String node) {
        return folder.resolve(node);
    }

    /** Waits until the nodes that run have taken so many steps together since each started. */
    void awaitSteps(long count) throws InterruptedException {
        await(() -> {
            // Who cannot go on says why.
            nodes.values().stream().map(ClusterNode::ended).filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
            return steps() >= count;
        }, count + " steps");
    }

    /** Waits until every node has received so many messages since it started. */
    void awaitReceived(long each) throws InterruptedException {
        await(() -> nodes.values().stream().allMatch(node -> node.status().received() >= each), each + " messages at every node");
    }

    /** Waits until that holds of the events so far: those of one node after another, each node's in order. */
    void awaitEvents(Predicate<List<TraceEvent>> condition, String what) throws InterruptedException {
        await(() -> condition.test(ensemble.nodes().stream().flatMap(node -> log(node).stream()).toList()), what);
    }

    /** The events of a node, which may be running. */
    private Deque<TraceEvent> log(NodeId node) {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        Ledger.export(folder(node.name()),
                    TraceSink.header(ensemble, Map.of("runtime", Value.of("cluster"))), node.name(), log);
        return events(log.toByteArray(), node.name());
    }

    /** The state of a node's machine, as it is on its disk. */
    Object state(String node) {
        return node(node).submit(turn -> turn.state()).join();
    }

    /** Waits for something that must come to pass, however busy the machine is; the end is there for what never does. */
    static void await(BooleanSupplier condition, String what) throws InterruptedException {
        for (int i = 0; !condition.getAsBoolean(); i++) {
            if (i > 60_000) {
                throw new AssertionError("waited in vain for " + what);
            }
            Thread.sleep(5);
        }
    }

    /** Stops all, and orders the events of their logs by their clocks; every log must be whole. */
    List<TraceEvent> stopAndMerge() {
        close();
        Map<String, Deque<TraceEvent>> logs = new LinkedHashMap<>();
        for (NodeId node : ensemble.nodes()) {
            logs.put(node.name(), log(node));
        }
        List<TraceEvent> events = new ArrayList<>();
        Map<String, Long> known = new HashMap<>();
        for (TraceEvent next = enabled(logs, known); next != null; next = enabled(logs, known)) {
            logs.get(next.node()).remove();
            known.merge(next.node(), 1L, Long::sum);
            events.add(next);
        }
        long left = logs.values().stream().mapToLong(Deque::size).sum();
        if (left > 0) {
            throw new AssertionError("events are missing: " + left + " wait for them");
        }
        return events;
    }

    /** The first event of a log all of whose causes have been taken, or null. */
    private static TraceEvent enabled(Map<String, Deque<TraceEvent>> logs, Map<String, Long> known) {
        return logs.values().stream().filter(log -> !log.isEmpty()).map(Deque::element)
                .filter(event -> event.clock().entrySet().stream().allMatch(count -> known.getOrDefault(count.getKey(), 0L)
                        >= count.getValue() - (count.getKey().equals(event.node()) ? 1 : 0)))
                .findFirst().orElse(null);
    }

    /** The events of a whole log. */
    private static Deque<TraceEvent> events(byte[] log, String name) {
        List<Map<String, Value>> lines = new String(log, StandardCharsets.UTF_8).lines()
                .map(line -> fields(ValueJson.read(line.getBytes(StandardCharsets.UTF_8), name))).toList();
        if (!lines.get(lines.size() - 1).containsKey("end")) {
            throw new AssertionError("the log of " + name + " has no footer");
        }
        Deque<TraceEvent> events = new ArrayDeque<>();
        for (Map<String, Value> line : lines.subList(1, lines.size() - 1)) {
            Map<String, Long> clock = new HashMap<>();
            fields(line.get("clock")).forEach((node, count) -> clock.put(node, ((Value.Int) count).value()));
            events.add(new TraceEvent(((Value.Int) line.get("n")).value(), ((Value.Str) line.get("node")).value(), clock,
                    ((Value.Str) line.get("action")).value(), fields(line.get("args")), fields(line.get("state"))));
        }
        return events;
    }

    private static Map<String, Value> fields(Value value) {
        return ((Value.Rec) value).fields();
    }

    @Override
    public void close() {
        nodes.values().forEach(ClusterNode::close);
    }
}
