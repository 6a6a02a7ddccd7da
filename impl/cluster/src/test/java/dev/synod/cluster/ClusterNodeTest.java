package dev.synod.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.algorithms.paxos.synod.Synod.Priest;
import dev.synod.algorithms.paxos.synod.SynodProvider;
import dev.synod.cluster.ledger.Ledger;
import dev.synod.cluster.ledger.LedgerException;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.values.NodeId;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import dev.synod.trace.ValueJson;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterNodeTest {

    /** A ballot of p1's, of two nodes, above all that a test comes to. */
    private static final int HIGH = 1_000_000;

    @TempDir
    private Path folder;

    @Test
    void nodesTalkAndTheirLogsAreOfOneRun() throws Exception {
        try (LocalCluster cluster = LocalCluster.of("synod", 3, folder)) {
            cluster.awaitSteps(300);
            cluster.awaitEvents(events -> events.stream().anyMatch(event -> event.action().equals("ReceiveLastVote"))
                    && events.stream().anyMatch(event -> event.clock().size() == 3), "a promise, and word of all three");
            assertThat(cluster.stopAndMerge()).hasSizeGreaterThan(299)
                    .anyMatch(event -> event.action().equals("ReceiveLastVote"))
                    .anyMatch(event -> event.clock().size() == 3);
        }
    }

    @Test
    void aNodeThatCrashedGoesOnFromItsLedger() throws Exception {
        try (LocalCluster cluster = LocalCluster.of("synod", 3, folder)) {
            for (int crash = 1; crash <= 3; crash++) {
                cluster.awaitSteps(100);
                LocalCluster.await(() -> cluster.node("p2").status().steps() > 0, "a step of p2");
                cluster.node("p2").kill();
                Value promised = stable("nextBal");
                cluster.start(NodeId.of("p2"));
                LocalCluster.await(() -> cluster.node("p2").status().steps() > 10, "steps of p2");
                assertThat(promised).isInstanceOf(Value.Int.class);
            }
            List<TraceEvent> events = cluster.stopAndMerge();
            List<TraceEvent> crashes = events.stream().filter(event -> event.action().equals("LoseSlip")).toList();
            assertThat(crashes).hasSize(3).allSatisfy(crash -> assertThat(crash.state().keySet()).hasSize(10));
            // The last promise before the crash is the one that it tells of.
            Value promise = Value.of(-1);
            for (TraceEvent event : events) {
                if (event.node().equals("p2")) {
                    if (event.action().equals("LoseSlip")) {
                        assertThat(event.state().get("nextBal")).isEqualTo(promise);
                    }
                    promise = event.state().getOrDefault("nextBal", promise);
                }
            }
        }
    }

    /** The value of a stable component in the ledger of p2. */
    private Value stable(String variable) throws SQLException {
        return inLedger("select value from state where variable = '" + variable + "'");
    }

    /** Returns how many steps of p1 the last event of p2 knows of. */
    private long heard() {
        try {
            Value clock = inLedger("select clock from events order by n desc limit 1");
            return ((Value.Rec) clock).fields().get("p1") instanceof Value.Int count ? count.value() : 0;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the first value that a query finds in the ledger of p2. */
    private Value inLedger(String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("p2").resolve(Ledger.FILE));
                Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(query)) {
            assertThat(row.next()).isTrue();
            return ValueJson.read(row.getString(1).getBytes(StandardCharsets.UTF_8), query);
        }
    }

    @Test
    void whatIsSubmittedIsOnTheDiskWhenItsFutureIsComplete() throws Exception {
        Ensemble<Priest, ?> ensemble = Ensemble.of(new SynodProvider(), 3, Map.of("proposers", "1"));
        List<Priest> committed = new CopyOnWriteArrayList<>();
        ClusterNode<Priest, ?> node = ClusterNode.start(
                NodeSettings.of(ensemble, NodeId.of("p2"), LocalCluster.NAME, LocalCluster.SECRET, folder.resolve("p2")));
        try {
            node.onCommit((steps, state) -> committed.add(state));
            CompletableFuture<Boolean> tried = node.submit(turn -> turn.take("TryNewBallot", 4));
            assertThat(tried.get(5, TimeUnit.MINUTES)).isTrue();
            assertThat(stable("lastTried")).isEqualTo(Value.of(4));
            assertThat(committed).extracting(Priest::lastTried).containsExactly(4);
            assertThat(node.submit(turn -> turn.take("TryNewBallot", 4)).get(5, TimeUnit.MINUTES)).isFalse();
            CompletableFuture<Object> wrong = node.submit(turn -> turn.take("NoSuchAction"));
            assertThatThrownBy(() -> wrong.get(5, TimeUnit.MINUTES)).hasMessageContaining("has no action NoSuchAction");
            assertThat(node.ended()).isNotDone();
        } finally {
            node.close();
        }
        assertThat(node.submit(turn -> turn.state())).isCompletedExceptionally();
        assertThat(node.ended()).isCompleted();
    }

    @Tag("sweep")
    @Test
    void whereMessagesMayBeLostAClusterTakesItAsItComes() throws Exception {
        Disturbance all = new Disturbance(0.2, 0.2, 0.2, 5);
        try (LocalCluster cluster = new LocalCluster(Ensemble.of(Algorithms.named("synod"), 3, Map.of()), folder,
                settings -> settings.withDisturbance(all))) {
            for (int round = 1; round <= 3; round++) {
                cluster.awaitSteps(100 * round);
                cluster.node("p1").cut(Set.of(NodeId.of("p2"), NodeId.of("p3")));
                cluster.node("p3").resetConnections();
                cluster.awaitSteps(100 * round + 50);
                cluster.node("p1").cut(Set.of());
            }
            LocalCluster.await(() -> cluster.nodes().stream().anyMatch(node -> node.status().lost() > 0), "a message that is lost");
            assertThat(cluster.stopAndMerge()).hasSizeGreaterThan(349);
        }
    }

    /** What p1 says arrives, and nothing that is said to it. */
    @Test
    void aNetworkCanBeCutInOneDirection() throws Exception {
        try (LocalCluster cluster = new LocalCluster(Ensemble.of(Algorithms.named("synod"), 2, Map.of()), folder,
                settings -> settings)) {
            cluster.awaitSteps(50);
            cluster.node("p1").cut(Set.of(), Set.of(NodeId.of("p2")));
            LocalCluster.await(() -> cluster.node("p1").status().lost() > 0, "a message that p1 does not hear");
            long own = cluster.node("p1").status().steps();
            long unheard = cluster.node("p2").status().steps();
            LocalCluster.await(() -> cluster.node("p1").status().lost() > 20, "more messages that p1 does not hear");
            // Of a ballot above its own p2 takes note; p1, which does not hear of those of p2, might never come to one by itself.
            assertThat(cluster.node("p1").submit(turn -> turn.take("TryNewBallot", HIGH) && turn.take("SendNextBallot")).join()).isTrue();
            LocalCluster.await(() -> heard() > own, "a message to p2 that p1 sent after the cut");
            List<TraceEvent> events = cluster.stopAndMerge();
            assertThat(events).filteredOn(event -> event.node().equals("p1"))
                    .allMatch(event -> event.clock().getOrDefault("p2", 0L) <= unheard);
            assertThat(events).filteredOn(event -> event.node().equals("p2"))
                    .anyMatch(event -> event.clock().getOrDefault("p1", 0L) > own);
        }
    }

    @Tag("sweep")
    @Test
    void whereNoneMayBeLostEveryMessageComesOnceAndInOrderWhateverBreaks() throws Exception {
        try (LocalCluster cluster = new LocalCluster(
                Ensemble.of(Algorithms.named("chandy-lamport"), 3, Map.of("money", "20")), folder,
                settings -> settings.withDisturbance(new Disturbance(0.2, 0.2, 0.2, 5)))) {
            for (int round = 1; round <= 3; round++) {
                cluster.awaitSteps(cluster.steps() + 60);
                cluster.node("p" + round).resetConnections();
                cluster.node("p1").cut(Set.of(NodeId.of("p2")));
                cluster.node("p2").cut(Set.of(NodeId.of("p1")));
                // Nobody need take a step now: all the money may be under way between these two.
                Thread.sleep(100);
                cluster.node("p" + (round % 3 + 1)).resetConnections();
                cluster.node("p1").cut(Set.of());
                cluster.node("p2").cut(Set.of());
            }
            // Messages at every node after the network is whole again, and some on every way.
            cluster.awaitReceived(80 + cluster.nodes().stream().mapToLong(node -> node.status().received()).max().orElseThrow());
            cluster.awaitEvents(events -> received(events).size() == 6, "a transfer on every way");
            List<TraceEvent> events = cluster.stopAndMerge();
            Map<String, List<Value>> sent = new HashMap<>();
            events.stream().filter(event -> event.action().equals("SendTransfer")).forEach(event ->
                    sent.computeIfAbsent(event.args().get("p") + ">" + event.args().get("q"), way -> new ArrayList<>())
                            .add(event.args().get("a")));
            assertThat(received(events)).hasSize(6).allSatisfy(
                    (way, amounts) -> assertThat(sent.get(way)).startsWith(amounts.toArray(Value[]::new)));
        }
    }

    /** The amounts that have been received, by the way that they have come. */
    private static Map<String, List<Value>> received(List<TraceEvent> events) {
        Map<String, List<Value>> received = new HashMap<>();
        events.stream().filter(event -> event.action().equals("ReceiveTransfer")).forEach(event ->
                received.computeIfAbsent(event.args().get("q") + ">" + event.args().get("p"), way -> new ArrayList<>())
                        .add(((Value.Rec) event.args().get("m")).fields().get("amount")));
        return received;
    }

    @Test
    void aNodeWithoutACrashActionDoesNotStartAgain() throws Exception {
        Ensemble<?, ?> ensemble = Ensemble.of(Algorithms.named("ricart-agrawala"), 2, Map.of());
        NodeSettings<?, ?> settings = LocalCluster.settings(ensemble, NodeId.of("p1"), folder);
        ClusterNode.start(settings).close();
        byte[] ledger = Files.readAllBytes(folder.resolve("p1").resolve(Ledger.FILE));
        assertThatThrownBy(() -> ClusterNode.start(settings)).isInstanceOf(LedgerException.class)
                .hasMessageContaining("names no action for a crash");
        assertThat(ledger).isNotEmpty();
    }

    @Test
    void aNodeThatKeepsNoTraceKeepsItsPromises() throws Exception {
        try (LocalCluster cluster = new LocalCluster(Ensemble.of(Algorithms.named("synod"), 3, Map.of()), folder,
                settings -> settings.withTracing(false))) {
            LocalCluster.await(() -> ((Priest) cluster.state("p2")).nextBal() >= 0, "a promise of p2");
        }
        assertThat(((Value.Int) stable("nextBal")).value()).isNotNegative();
    }
}
