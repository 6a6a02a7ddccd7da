package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.agreement.signedmessages.SignedMessages.General;
import dev.synod.algorithms.agreement.signedmessages.SignedMessages.Order;
import dev.synod.cluster.ClusterNode;
import dev.synod.cluster.NodeSettings;
import dev.synod.cluster.SigningKeys;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Synchronizer;
import dev.synod.runtime.synchronizer.SynchronizedRounds;
import dev.synod.runtime.values.NodeId;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rounds on real connections, whose messages are signed: a forged signature is refused and counted, and nobody waits for it. */
@Tag("sweep")
class SignedRoundsTest {

    private static final NodeId FORGER = NodeId.of("p2");

    @TempDir
    private Path folder;

    private final Map<NodeId, ClusterNode<?, ?>> nodes = new LinkedHashMap<>();

    private <T extends Record, N> SynchronizedRounds<?, ?, ?, ?> start(
            NodeId self, Ensemble<?, ?> generals, Synchronizer<T, N> synchronizer, SigningKeys keys) throws Exception {
        SynchronizedRounds<?, ?, T, N> rounds = new SynchronizedRounds<>(generals, synchronizer, event -> { });
        nodes.put(self, ClusterNode.start(NodeSettings.of(Ensemble.of(rounds, generals.nodes().size(), Map.of()), self, "test",
                "known to all nodes and nobody else", folder.resolve(self.name())).withKeys(keys)
                .withHandshakeTimeout(Duration.ofMinutes(1))));
        return rounds;
    }

    @Test
    void whoSignsWithAnotherKeyIsNotBelievedAndTheOthersAgree() throws Exception {
        Ensemble<?, ?> generals = Ensemble.of(Algorithms.named("signed-messages"), 4, Map.of("order", "attack"));
        Map<NodeId, SigningKeys> keys = new LinkedHashMap<>(SigningKeys.make(generals.nodes()));
        keys.put(FORGER, new SigningKeys(SigningKeys.make(generals.nodes()).get(FORGER).own(), keys.get(FORGER).all()));
        List<SynchronizedRounds<?, ?, ?, ?>> all = new ArrayList<>();
        try {
            for (NodeId self : generals.nodes()) {
                all.add(start(self, generals, Algorithms.synchronizer("alpha"), keys.get(self)));
            }
            Map<NodeId, InetSocketAddress> addresses = new LinkedHashMap<>();
            nodes.forEach((self, node) -> addresses.put(self, node.address()));
            nodes.values().forEach(node -> node.peers(addresses));

            // Two honest lieutenants refuse what the forger has signed.
            for (int i = 0; i < 30_000 && !(all.stream().allMatch(rounds -> decision(rounds) != null) && rejected() >= 2); i++) {
                Thread.sleep(10);
            }
            assertThat(all).extracting(SignedRoundsTest::decision).containsOnly(Order.ATTACK);
            nodes.forEach((self, node) -> assertThat(node.status().rejected()).as("rejected by %s", self)
                    .isEqualTo(self.equals(FORGER) || self.equals(generals.nodes().get(0)) ? 0 : 1));
        } finally {
            nodes.values().forEach(ClusterNode::close);
        }
    }

    private long rejected() {
        return nodes.values().stream().mapToLong(node -> node.status().rejected()).sum();
    }

    private static Order decision(SynchronizedRounds<?, ?, ?, ?> rounds) {
        return ((General) rounds.states().values().iterator().next()).decision();
    }
}
