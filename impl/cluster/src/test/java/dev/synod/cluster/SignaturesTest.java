package dev.synod.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.cluster.processes.ClusterPlan;
import dev.synod.cluster.processes.ClusterResult;
import dev.synod.cluster.processes.ClusterRun;
import dev.synod.cluster.processes.Nemesis;
import dev.synod.runtime.Action;
import dev.synod.runtime.AlgorithmOf;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Byzantine;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Signed;
import dev.synod.runtime.Step;
import dev.synod.runtime.system.Chance;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.system.Topology;
import dev.synod.runtime.trace.ValueEncoder;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import dev.synod.trace.ValueJson;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Signatures on real connections: what is signed arrives, and what is forged or damaged does not. */
class SignaturesTest {

    private static final List<NodeId> NODES = NodeId.numbered("p", 3);
    private static final NodeId P1 = NODES.get(0);
    private static final NodeId P2 = NODES.get(1);
    private static final int MOST = 3;

    @TempDir
    private Path folder;

    /** Everybody signs a few numbers, and passes on what it gets. */
    @Byzantine("Betray(p, said)")
    static class Gossip extends Machine<Gossip.Node, Gossip.Message> {

        record Node(int given, Set<Signed<Integer>> holds) {
        }

        sealed interface Message {
            record Rumour(Signed<Integer> number) implements Message {
            }
        }

        Gossip(NodeId self, List<NodeId> nodes) {
            super(self, nodes);
        }

        @Override
        public Node initial() {
            return new Node(0, Sets.empty());
        }

        @Override
        public Map<String, Object> constants() {
            return Map.of();
        }

        @Action
        Step<Node> give(Node p) {
            return p.given() == MOST ? disabled() : to(new Node(p.given() + 1, p.holds()))
                    .broadcast(new Message.Rumour(new Signed<>(self(), p.given() + 1)));
        }

        @Action
        Step<Node> receiveRumour(Node p, Message.Rumour m) {
            if (p.holds().contains(m.number())) {
                return to(p);
            }
            List<Signed<Integer>> more = new ArrayList<>(p.holds());
            more.add(m.number());
            return to(new Node(p.given(), Sets.copyOf(more))).broadcast(m);
        }

        /** Numbers in anybody's name. */
        @Override
        protected Optional<Message> anyByzantineMessage(Node p, Map<NodeId, Message> received, NodeId to, Chance chance) {
            return Optional.of(new Message.Rumour(
                    new Signed<>(nodes().get(chance.below(nodes().size())), chance.between(1, 2 * MOST))));
        }
    }

    private record Signers(NetworkKind network) implements AlgorithmProvider<Gossip.Node, Gossip.Message> {

        @Override
        public String spec() {
            return "gossip/Gossip";
        }

        @Override
        public Machine<Gossip.Node, Gossip.Message> machine(NodeId self, List<NodeId> nodes, Options options) {
            return new Gossip(self, nodes);
        }

        @Override
        public Topology topology(List<NodeId> nodes, Options options) {
            return Topology.mesh(nodes);
        }

        @Override
        public int mostTraitors(List<NodeId> nodes, Options options) {
            return 1;
        }
    }

    /** The same, for processes to find. */
    public static final class Served extends AlgorithmOf<Gossip.Node, Gossip.Message> {
        public Served() {
            super("gossip/Gossip", NetworkKind.RELIABLE, Topology::mesh, (self, topology) -> new Gossip(self, topology.nodes()), 3);
        }

        @Override
        public int mostTraitors(List<NodeId> nodes, Options options) {
            return 1;
        }
    }

    private LocalCluster cluster(NetworkKind kind, Map<NodeId, SigningKeys> keys, UnaryOperator<NodeSettings<?, ?>> adapted)
            throws Exception {
        return new LocalCluster(Ensemble.of(new Signers(kind), 3, Map.of()), folder,
                settings -> adapted.apply(settings.withKeys(keys.get(settings.self()))));
    }

    /** What each node holds in the end, as the names of who signed it with what. */
    private static Map<String, Set<String>> held(List<TraceEvent> events) {
        Map<String, Set<String>> held = new LinkedHashMap<>();
        for (TraceEvent event : events) {
            if (event.state().get("holds") instanceof Value.SetOf set) {
                held.put(event.node(), Set.copyOf(set.elements().stream().map(s -> ((Value.Rec) s).fields())
                        .map(fields -> ((Value.Str) fields.get("by")).value() + ((Value.Int) fields.get("says")).value())
                        .toList()));
            }
        }
        return held;
    }

    /** Waits until a node holds such a number of that signer. */
    private static void awaitHeld(LocalCluster cluster, String node, NodeId signer, IntPredicate number)
            throws InterruptedException {
        LocalCluster.await(() -> ((Gossip.Node) cluster.state(node)).holds().stream()
                .anyMatch(held -> held.by().equals(signer) && number.test(held.says())), "what " + signer + " signed at " + node);
    }

    @ParameterizedTest
    @EnumSource(names = {"RELIABLE", "LOSSY"})
    void whatIsSignedArrivesAndIsPassedOn(NetworkKind kind) throws Exception {
        try (LocalCluster cluster = cluster(kind, SigningKeys.make(NODES), s -> s)) {
            awaitHeld(cluster, "p3", P1, number -> number == MOST);
            awaitHeld(cluster, "p3", P2, number -> number == MOST);
            assertThat(cluster.nodes()).allMatch(node -> node.status().rejected() == 0);
            assertThat(held(cluster.stopAndMerge()).get("p3")).contains("p1" + MOST, "p2" + MOST);
        }
    }

    /** p2 signs with a key that is not the one that the others know as its. */
    @Test
    void whoSignsWithAnotherKeyIsNotHeardAndTheOthersAre() throws Exception {
        Map<NodeId, SigningKeys> keys = new LinkedHashMap<>(SigningKeys.make(NODES));
        keys.put(P2, new SigningKeys(SigningKeys.make(NODES).get(P2).own(), keys.get(P1).all()));
        try (LocalCluster cluster = cluster(NetworkKind.RELIABLE, keys, s -> s)) {
            LocalCluster.await(() -> cluster.node("p1").status().rejected() >= MOST && cluster.node("p3").status().rejected()
                    >= MOST, "rejected messages");
            awaitHeld(cluster, "p1", NODES.get(2), number -> number == 1);
            assertThat(held(cluster.stopAndMerge()).get("p1")).contains("p31").noneMatch(what -> what.startsWith("p2"));
        }
    }

    /** A lying replica: nobody comes to hold what another did not sign. */
    @Tag("sweep")
    @ParameterizedTest
    @EnumSource(names = {"RELIABLE", "LOSSY"})
    void aTraitorSignsForItselfOnly(NetworkKind kind) throws Exception {
        try (LocalCluster cluster = cluster(kind, SigningKeys.make(NODES), s -> s.withTraitor(s.self().equals(P2)))) {
            // It takes fewer than thirty honest steps: three numbers given, and what two others pass on of nine, each twice at most.
            LocalCluster.await(() -> cluster.node("p2").status().steps() >= 120, "treasons");
            awaitHeld(cluster, "p3", P2, number -> number > MOST);
            awaitHeld(cluster, "p1", NODES.get(2), number -> true);
            cluster.awaitEvents(all -> all.stream().anyMatch(SignaturesTest::passesOnWhatP1Signed), "what p1 signed, in a treason");
            List<TraceEvent> events = cluster.stopAndMerge();
            List<TraceEvent> treasons = events.stream().filter(event -> event.action().equals("Betray")).toList();
            assertThat(treasons).hasSizeGreaterThan(20).allMatch(event -> event.node().equals("p2") && event.state().isEmpty());
            assertThat(events.subList(events.indexOf(treasons.get(0)), events.size()))
                    .allMatch(event -> !event.node().equals("p2") || event.action().equals("Betray"));
            assertThat(treasons).as("what others signed, passed on").anyMatch(SignaturesTest::passesOnWhatP1Signed);
            Map<String, Set<String>> held = held(events);
            assertThat(held.get("p3")).anyMatch(what -> what.matches("p2[456]")).noneMatch(what -> what.matches("p[13][456]"));
            assertThat(held.get("p1")).noneMatch(what -> what.matches("p[13][456]"));
        }
    }

    private static boolean passesOnWhatP1Signed(TraceEvent event) {
        return event.action().equals("Betray") && ValueJson.text(event.args().get("said")).contains("\"by\":\"p1\"");
    }

    /** The same with processes: who starts them makes the keys, and picks the traitor. */
    @Test
    @Tag("sweep")
    void aProcessIsMadeATraitor() throws Exception {
        Ensemble<?, ?> ensemble = Ensemble.of(new Served(), 3, Map.of());
        List<Path> liars = new ArrayList<>();
        Path run = folder;
        // On a busy machine a short run may be over before anybody has lied.
        for (int seconds = 2; liars.isEmpty() && seconds < 60; seconds *= 3) {
            run = folder.resolve("run" + seconds);
            ClusterPlan plan = ClusterPlan.of("gossip", 5, run).withLength(Duration.ofSeconds(seconds))
                    .withNemesis(Nemesis.parse("treason,delay", ensemble));
            ClusterResult result = ClusterRun.run(plan, progress -> { });

            assertThat(result.failures()).isEmpty();
            assertThat(result.faults()).containsEntry("treason", 1);
            assertThat(result.total().rejected()).as("forged or damaged").isZero();
            for (Path log : result.logs()) {
                String text = Files.readString(log);
                assertThat(text).contains("treason");
                if (text.contains("\"action\":\"Betray\"")) {
                    liars.add(log);
                }
            }
        }
        assertThat(liars).hasSize(1);
        assertThat(Files.readString(run.resolve("nemesis.log")))
                .contains(liars.get(0).getFileName().toString().replace(".ndjson", "") + " is a traitor");
        assertThatThrownBy(() -> Nemesis.parse("treason", Ensemble.of(Algorithms.named("synod"), 3, Map.of())))
                .hasMessageContaining("it has no traitors");
    }

    @Test
    void aNodeWithoutKeysDoesNotStart() {
        assertThatThrownBy(() -> cluster(NetworkKind.RELIABLE, Map.of(), s -> s)).hasMessageContaining("give its nodes keys");
    }

    private static byte[] json(Gossip.Message message) {
        return message.toString().getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void forgedAndDamagedOnesAreRefused() {
        Map<NodeId, SigningKeys> keys = SigningKeys.make(NODES);
        ValueEncoder encoder = new ValueEncoder(Gossip.Message.class);
        Signatures one = new Signatures(P1, "a cluster", keys.get(P1), encoder);
        Signatures two = new Signatures(P2, "a cluster", keys.get(P2), encoder);
        Gossip.Message.Rumour message = new Gossip.Message.Rumour(new Signed<>(P1, 1));
        byte[] sealed = one.sealed(message, json(message));

        assertThatThrownBy(() -> two.sealed(message, json(message))).hasMessageContaining("has not received it");
        for (int i = 0; i < 4 + 64; i++) {
            byte[] damaged = sealed.clone();
            damaged[i] ^= 4;
            assertThat(two.accept(message, damaged)).as("byte %d", i).isFalse();
        }
        assertThat(two.accept(new Gossip.Message.Rumour(new Signed<>(P1, 2)), sealed)).as("another number").isFalse();
        assertThat(two.accept(new Gossip.Message.Rumour(new Signed<>(P2, 1)), sealed)).as("another signer").isFalse();
        assertThat(new Signatures(P2, "another cluster", keys.get(P2), encoder).accept(message, sealed)).isFalse();
        assertThat(new Signatures(P2, "a cluster", SigningKeys.make(NODES).get(P2), encoder).accept(message, sealed)).isFalse();
        assertThatThrownBy(() -> two.sealed(message, json(message))).as("nothing of it was kept").isNotNull();

        assertThat(two.accept(message, sealed)).isTrue();
        assertThat(Signatures.json(sealed)).isEqualTo(json(message));
        assertThat(two.sealed(message, json(message))).as("passed on").isEqualTo(sealed);
        assertThatThrownBy(() -> Signatures.json(new byte[] {0, 0, 0, 1, 7})).hasMessageContaining("without its signatures");
        assertThatThrownBy(() -> Signatures.json(new byte[] {-1, 0, 0, 1})).hasMessageContaining("without its signatures");
    }
}
