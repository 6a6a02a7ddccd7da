package dev.synod.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxosProvider;
import dev.synod.cluster.ledger.Ledger;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.values.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stores that earlier versions wrote keep their keys and sessions. The README beside them has their history. */
@Tag("core")
class ReleasedStoresTest {
    private static final Path RELEASED = Path.of("..", "cluster", "src", "test", "resources", "released");

    @TempDir
    Path folder;

    private int reads;

    private void install(int format, String... nodes) throws IOException {
        install("ledger-" + format, nodes);
    }

    private void install(String sample, String... nodes) throws IOException {
        for (String node : nodes) {
            Path own = Files.createDirectories(folder.resolve(node));
            for (Path part : Ledger.parts(RELEASED.resolve(sample).resolve(node))) {
                Files.copy(part, own.resolve(part.getFileName()));
            }
        }
    }

    private KvServer start() throws IOException {
        return KvServer.start(3, folder, 0, UnaryOperator.identity());
    }

    private String get(KvServer server, String key) throws Exception {
        return Leader.execute(server, "reader", ++reads, Operation.get(key)).value();
    }

    private void assertKeys(KvServer server) throws Exception {
        assertThat(List.of(get(server, "a"), get(server, "b"), get(server, "c"))).containsExactly("3", "two", "grüß");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void keepsKeysAndSessionsAndAcceptsWrites(int format) throws Exception {
        install(format, "p1", "p2", "p3");
        try (KvServer server = start()) {
            assertThat(server.failures()).isEmpty();
            assertThat(server.cluster()).isEqualTo("kv fixture");
            assertKeys(server);
            assertThat(Leader.execute(server, "c1", 3, Operation.cas("a", "1", "3"))).as("the last request, asked for again")
                    .isEqualTo(new Result(true, "1"));
            Leader.execute(server, "c1", 4, Operation.put("e", "new"));
        }
        try (KvServer server = start()) {
            assertThat(get(server, "e")).isEqualTo("new");
            for (StoreNode node : server.nodes()) {
                node.compact().get();
            }
        }
        try (KvServer server = start()) {
            assertKeys(server);
            assertThat(get(server, "e")).isEqualTo("new");
        }
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void keepsAVoteAndNoticesALedgerThatWasLostBeforeTheUpgrade(int format) throws Exception {
        install(format, "p1", "p3");
        try (KvServer server = start()) {
            assertThat(server.failures()).containsOnlyKeys(new NodeId("p2"));
            assertKeys(server);
            assertThat(get(server, "d")).as("every quorum has p3's vote").isEqualTo("voted");
        }
        try (KvServer server = KvServer.start(3, folder, 0, Set.of("p2"), UnaryOperator.identity())) {
            assertThat(server.failures()).isEmpty();
            assertKeys(server);
        }
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(strings = {"4ea56ef2", "1235888c", "e8aa13d1", "35c0c396"})
    void aStoreOfALaterReleaseKeepsItsKeysAndAcceptsWrites(String release) throws Exception {
        install(release, "p1", "p2", "p3");
        try (KvServer server = start()) {
            assertThat(server.failures()).isEmpty();
            assertKeys(server);
            Leader.execute(server, "writer", 1, Operation.put("e", "new"));
        }
        try (KvServer server = start()) {
            assertKeys(server);
            assertThat(get(server, "e")).isEqualTo("new");
        }
    }

    @Test
    void anEarlierRequestNeverExpiresAndTakesEffectOnce() {
        MultiPaxos machine = (MultiPaxos) Ensemble.of(new MultiPaxosProvider(), 3, Map.of("clients", "0", "lifetime", "2"))
                .machines().get(0);
        Store store = new Store(machine);
        for (int slot = 1; slot <= 10; slot++) {
            store.apply(List.of());
        }
        Request first = new Request("c", 1, Operation.put("k", "first"));

        assertThat(store.applyEarlier(first).get(0).result()).isEqualTo(new Result(true, null));
        store.apply(List.of(Request.of(Operation.put("k", "second"))));
        store.forget();
        Store restored = new Store(machine);
        restored.restore(store.image());
        restored.applyEarlier(first);

        assertThat(restored.apply(List.of(Request.of(Operation.get("k")))).get(0).result().value()).isEqualTo("second");
        assertThat(new Store(machine).image()).as("the image of a store that was never migrated").doesNotContain("earlier");
    }
}
