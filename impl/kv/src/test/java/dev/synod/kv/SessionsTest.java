package dev.synod.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Replica;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxosProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.values.NodeId;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients are remembered as long as their numbers are not far behind the log, and not for ever. */
@Timeout(600)
class SessionsTest {
    private static final int LIFETIME = 20;
    private static final int MANY = 20_000;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    private static MultiPaxos machine(int lifetime) {
        NodeId self = NodeId.of("p1");
        return new MultiPaxos(self, List.of(self), List.of(), 0, lifetime);
    }

    /** A store of one node, which elects itself. */
    private StoreNode start() throws Exception {
        Ensemble<Replica, Message> ensemble = Ensemble.of(new MultiPaxosProvider(), 1,
                Map.of("clients", "0", "lifetime", Integer.toString(LIFETIME)));
        StoreNode node = StoreNode.start(ensemble, ensemble.nodes().get(0), "one", "secret", folder, s -> s);
        while (!node.state().leads()) {
            Thread.sleep(10);
        }
        return node;
    }

    /** Lets the log have so many more slots. */
    private static void goOn(StoreNode node, int slots) {
        for (int i = 0; i < slots; i++) {
            node.execute(Operation.put("other", "" + i), PATIENCE.toMillis()).join();
        }
    }

    @Tag("sweep")
    @Test
    void whoeverAsksAgainTooLateIsRefusedAndNothingIsDone() throws Exception {
        try (StoreNode node = start()) {
            Operation first = Operation.put("a", "1");
            assertThat(node.execute("x", 1, first, PATIENCE.toMillis()).get()).isEqualTo(new Result(true, null));
            goOn(node, LIFETIME - 5);
            assertThat(node.execute("x", 1, first, PATIENCE.toMillis()).get()).isEqualTo(new Result(true, null));
            node.execute(Operation.put("a", "2"), PATIENCE.toMillis()).join();
            goOn(node, 5);
            // Whether it is forgotten yet makes no difference.
            for (int i = 0; i < 2; i++) {
                assertThatThrownBy(node.execute("x", 1, first, PATIENCE.toMillis())::get)
                        .hasCauseInstanceOf(StoreNode.ExpiredException.class).hasMessageContaining("This request has done nothing");
                node.compact().join();
                assertThat(node.node().submit(turn -> turn.state().snapshot().image()).join()).contains("\"a\"").doesNotContain("\"x\"");
            }
            assertThat(node.execute(Operation.get("a"), PATIENCE.toMillis()).get().value()).isEqualTo("2");
            int slot = node.state().applied() + 1;
            assertThat(node.execute("x", slot, first, PATIENCE.toMillis()).get()).isEqualTo(new Result(true, "2"));
            assertThatThrownBy(node.execute("x", slot + 100, first, PATIENCE.toMillis())::get)
                    .hasCauseInstanceOf(IllegalArgumentException.class).hasMessageContaining("Number operations from");
        }
    }

    @Tag("sweep")
    @Test
    void aClientThatComesBackAfterALongTimeGoesOn() throws Exception {
        try (StoreNode node = start(); HttpInterface http = new HttpInterface(node, 0)) {
            KvClient client = new KvClient(List.of(http.place()), PATIENCE);
            assertThat(client.put("a", "1")).isEmpty();
            goOn(node, 3 * LIFETIME);
            node.compact().join();
            assertThat(client.put("a", "2")).contains("1");
            assertThat(client.get("a")).contains("2");
        }
    }

    /** One replica forgets and the other does not: what they answer is the same, and so is their hash. */
    @Test
    void whenAReplicaForgetsIsItsOwnBusiness() {
        Store one = new Store(machine(LIFETIME));
        Store other = new Store(machine(LIFETIME));
        for (int i = 1; i <= Store.COMPARED_EVERY; i++) {
            List<Request> request = List.of(new Request("c" + i % 50, 1 + i / 2, Operation.put("k", "" + i)));
            assertThat(one.apply(request)).isEqualTo(other.apply(request));
            one.forget();
        }
        assertThat(one.clients()).isLessThan(other.clients());
        assertThat(one.hashToCompare()).isEqualTo(other.hashToCompare()).isNotNull();
    }

    /** A store with sessions, and what a thousand commands have cost it at least, in time of this thread's processor. */
    private static final class Priced {
        private final Store store = new Store(machine(MANY * 10));
        private final int sessions;
        private int number = 1;
        private long best = Long.MAX_VALUE;

        Priced(int sessions) {
            this.sessions = sessions;
            for (int i = 0; i < sessions; i++) {
                store.apply(List.of(new Request("c" + i, number, Operation.get("k"))));
            }
        }

        void measure() {
            long begin = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            for (int i = 0; i < 1_000; i++) {
                store.apply(List.of(new Request("c" + i % sessions, ++number, Operation.put("k", "v"))));
            }
            best = Math.min(best, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - begin);
        }
    }

    /** Others may use the machine's caches: what is dear each time is dear in itself. */
    @Test
    void aCommandCostsTheSameWithManySessionsAsWithOne() {
        Priced one = new Priced(1);
        Priced many = new Priced(MANY);
        for (int round = 0; round < 5 || round < 100 && many.best >= 4 * one.best; round++) {
            one.measure();
            many.measure();
        }
        assertThat(many.best).isLessThan(4 * one.best);
    }

    /** All of a node, with its ledger and its trace: they write what has changed, and not all sessions. */
    @Tag("deep")
    @Timeout(600)
    @Test
    void aNodeWritesNoMoreWithManySessions() throws Exception {
        try (StoreNode node = StoreNode.start(StoreNode.ensemble(1), NodeId.of("p1"), "one", "secret", folder, s -> s)) {
            while (!node.state().leads()) {
                Thread.sleep(10);
            }
            long few = written(node, 500, 1);
            CompletableFuture<?>[] all = new CompletableFuture<?>[500];
            for (int i = 0; i < MANY; i += all.length) {
                for (int j = 0; j < all.length; j++) {
                    all[j] = node.execute("c" + (i + j), 1, Operation.get("k"), PATIENCE.toMillis());
                }
                CompletableFuture.allOf(all).join();
            }
            assertThat(written(node, 500, MANY)).isLessThan(3 * few);
        }
    }

    /** How much processor time all threads take for so many commands. */
    private static long written(StoreNode node, int commands, int number) {
        long best = Long.MAX_VALUE;
        for (int round = 0; round < 3; round++) {
            long begin = cpu();
            CompletableFuture<?>[] all = new CompletableFuture<?>[commands];
            for (int i = 0; i < commands; i++) {
                all[i] = node.execute("again", number + round * commands + i + 1, Operation.put("k", "v"), PATIENCE.toMillis());
            }
            CompletableFuture.allOf(all).join();
            best = Math.min(best, cpu() - begin);
        }
        return best;
    }

    private static long cpu() {
        return ((com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
    }
}
