package dev.synod.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.cluster.ledger.LedgerException;
import dev.synod.runtime.values.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that has lost its ledger does not take part as if it had never promised anything. */
@Timeout(600)
class LostLedgerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;
    private int starts;

    private static void delete(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            all.sorted(Comparator.reverseOrder()).forEach(p -> p.toFile().delete());
        }
        assertThat(root).doesNotExist();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            all.forEach(p -> {
                try {
                    Files.copy(p, to.resolve(from.relativize(p).toString()));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }
    }

    /** Writes something, until each node has noted how often the others' ledgers have been opened. */
    private void write() throws Exception {
        try (KvServer server = KvServer.start(3, folder, 0, s -> s)) {
            new KvClient(server.places(), PATIENCE).put("a", "1");
            starts++;
            List<String> nodes = StoreNode.ensemble(3).nodes().stream().map(NodeId::name).toList();
            for (String node : nodes) {
                for (String other : nodes) {
                    Pattern noted = Pattern.compile("\"" + other + "\":\\{\"#tup\":\\[\"[^\"]*\"," + starts + "]");
                    Path file = folder.resolve(node).resolve("ledger.peers");
                    while (!node.equals(other) && !noted.matcher(Files.readString(file)).find()) {
                        Thread.sleep(10);
                    }
                }
            }
        }
    }

    private void refusedWhileTheOthersGoOn(String why) throws Exception {
        try (KvServer server = KvServer.start(3, folder, 0, s -> s)) {
            StoreNode lost = server.nodes().get(0);
            assertThatThrownBy(() -> lost.node().ended().get(5, TimeUnit.MINUTES)).isInstanceOf(ExecutionException.class)
                    .hasMessageContaining(why).hasMessageContaining("must not take part");
            assertThat(HttpClient.newHttpClient().send(HttpRequest.newBuilder(server.places().get(0).resolve("/status")).build(),
                    BodyHandlers.ofString()).body()).as("it says so to whoever asks it").contains("\"failure\":\"", why);
            KvClient client = new KvClient(server.places().subList(1, 3), PATIENCE);
            assertThat(client.get("a")).contains("1");
            client.put("a", "2");
            assertThat(server.nodes().subList(1, 3)).noneMatch(n -> n.node().ended().isDone());
        }
    }

    /** It comes back when it is asked to, and then others may go: what they had acknowledged is there. */
    @Tag("sweep")
    @Test
    void aNodeWhoseFolderWasDeletedComesBackWhenItIsAskedTo() throws Exception {
        write();
        delete(folder.resolve(ownFolder()));
        try (KvServer server = KvServer.start(3, folder, 0, s -> s)) {
            assertThat(server.failures()).containsOnlyKeys(NodeId.of(ownFolder()));
            assertThat(server.failures().values()).singleElement().asString().contains("has lost its ledger", "--rejoin p1");
            new KvClient(server.places(), PATIENCE).put("a", "2");
        }
        for (int start = 1; start <= 2; start++) {
            try (KvServer server = KvServer.start(3, folder, 0, Set.of(ownFolder()), s -> s)) {
                assertThat(server.failures()).isEmpty();
                StoreNode lost = server.nodes().get(0);
                while (lost.state().recovering()) {
                    assertThat(lost.node().ended()).isNotDone();
                    Thread.sleep(10);
                }
                StoreNode other = server.nodes().get(start);
                other.node().kill();
                KvClient client = new KvClient(List.of(server.places().get(0), server.places().get(3 - start)), PATIENCE);
                assertThat(client.get("a")).contains(start == 1 ? "2" : "3");
                client.put("a", "3");
            }
        }
    }

    /** While another one is down, it learns and does not vote: its vote could be what takes an acknowledged write away. */
    @Tag("sweep")
    @Test
    void aNodeThatComesBackDoesNotVoteBeforeAllOthersHaveAnswered() throws Exception {
        write();
        delete(folder.resolve(ownFolder()));
        Files.move(folder.resolve("p3"), folder.resolve("away"));
        Files.writeString(Files.createDirectory(folder.resolve("p3")).resolve("ledger.db"), "no database");
        try (KvServer server = KvServer.start(3, folder, 0, Set.of(ownFolder()), s -> s)) {
            assertThatThrownBy(() -> new KvClient(server.places(), Duration.ofSeconds(5)).put("a", "2"))
                    .isInstanceOf(IOException.class);
            assertThat(server.nodes().get(0).state().recovering()).isTrue();
        }
        delete(folder.resolve("p3"));
        Files.move(folder.resolve("away"), folder.resolve("p3"));
        try (KvServer server = KvServer.start(3, folder, 0, s -> s)) {
            assertThat(new KvClient(server.places(), PATIENCE).get("a")).isPresent();
        }
    }

    @Test
    void aNodeThatHasItsLedgerNeedNotComeBack() throws Exception {
        write();
        try (KvServer server = KvServer.start(3, folder, 0, Set.of("p2"), s -> s)) {
            assertThat(server.failures()).containsOnlyKeys(NodeId.of("p2"));
        }
        assertThatThrownBy(() -> KvServer.start(3, folder, 0, Set.of("p4"), s -> s)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("its nodes are p1, p2, p3");
    }

    @Tag("sweep")
    @Test
    void aNodeWithAnOlderCopyOfItsFolderIsRefused() throws Exception {
        write();
        Path own = folder.resolve(ownFolder());
        Path copy = folder.resolve("copy");
        copy(own, copy);
        write();
        write();
        delete(own);
        Files.move(copy, own);
        refusedWhileTheOthersGoOn("an older copy");
    }

    @Test
    void aNodeWhoseLedgerIsDamagedDoesNotKeepTheOthersFromStarting() throws Exception {
        write();
        Files.writeString(folder.resolve(ownFolder()).resolve("ledger.db"), "no database");
        try (KvServer server = KvServer.start(3, folder, 0, s -> s)) {
            assertThat(server.failures()).hasSize(1);
            assertThat(server.nodes()).hasSize(2);
            assertThat(new KvClient(server.places(), PATIENCE).get("a")).contains("1");
        }
        for (NodeId node : StoreNode.ensemble(3).nodes().subList(1, 3)) {
            Files.writeString(folder.resolve(node.name()).resolve("ledger.db"), "no database");
        }
        assertThatThrownBy(() -> KvServer.start(3, folder, 0, s -> s)).isInstanceOf(LedgerException.class);
    }

    private String ownFolder() throws IOException {
        return StoreNode.ensemble(3).nodes().get(0).name();
    }
}
