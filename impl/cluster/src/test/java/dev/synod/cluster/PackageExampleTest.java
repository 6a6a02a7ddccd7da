package dev.synod.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Command;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Decision;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Replica;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxosProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Turn;
import dev.synod.runtime.values.NodeId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the example in the package's Javadoc. */
@NullMarked
class PackageExampleTest {
    private static List<ClusterNode<Replica, Message>> example(String secret, Path folder) throws IOException {
        var ensemble = Ensemble.of(new MultiPaxosProvider(), 3, Map.of("clients", "0"));
        List<ClusterNode<Replica, Message>> nodes = new ArrayList<>();
        Map<NodeId, InetSocketAddress> addresses = new HashMap<>();
        for (NodeId self : ensemble.nodes()) {
            var settings = NodeSettings.of(ensemble, self, "store", secret, folder.resolve(self.name()));
            var node = ClusterNode.start(settings.withPolicy("stable"));
            nodes.add(node);
            addresses.put(self, node.address());
        }
        nodes.forEach(node -> node.peers(addresses));
        return nodes;
    }

    @Test
    void theJavadocHasThisExample() throws IOException {
        String javadoc = Files.readString(Path.of("src/main/java/dev/synod/cluster/package-info.java"));
        String listing = javadoc.split("<pre>\\{@code|}</pre>")[1].replace(" * ", "");

        assertThat(Path.of("src/test/java/dev/synod/cluster/PackageExampleTest.java")).content()
                .containsIgnoringWhitespaces(listing);
    }

    @Test
    @Tag("sweep")
    @Timeout(300)
    void everyLogHasTheSubmittedCommandsAndNoOthers(@TempDir Path folder) throws Exception {
        List<ClusterNode<Replica, Message>> nodes = example("secret", folder);
        try {
            List<Command> submitted = new ArrayList<>();
            for (int seq = 1; seq <= 20; seq++) {
                Command deposit = new Command("teller", seq, "deposit");
                submitted.add(deposit);
                while (nodes.stream().anyMatch(node -> state(node).lastSeq("teller") < deposit.seq())) {
                    nodes.forEach(node -> node.submit(turn -> turn.take("Propose", deposit)).join());
                    Thread.sleep(50);
                }
            }
            for (var node : nodes) {
                assertThat(state(node).chosen().stream().map(Decision::cmd).filter(Objects::nonNull).distinct())
                        .containsExactlyElementsOf(submitted);
            }
        } finally {
            nodes.forEach(ClusterNode::close);
        }
    }

    private static Replica state(ClusterNode<Replica, Message> node) {
        return node.submit(Turn::state).join();
    }
}
