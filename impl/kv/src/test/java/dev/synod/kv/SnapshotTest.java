package dev.synod.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Replica;
import dev.synod.runtime.values.NodeId;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A log that is longer than the data gives way to a snapshot, with all that the store holds and knows of its clients. */
@Timeout(600)
class SnapshotTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String LONG = "x".repeat(60_000);

    @TempDir
    private Path folder;

    private static int ask(StoreNode node, ToIntFunction<Replica> question) {
        return node.node().submit(turn -> question.applyAsInt(turn.state())).join();
    }

    private static void cut(KvServer server, StoreNode away) {
        Set<NodeId> others = server.nodes().stream().filter(n -> n != away).map(n -> n.node().self()).collect(Collectors.toSet());
        server.nodes().forEach(n -> n.node().cut(n == away ? others : Set.of(away.node().self())));
    }

    @Test
    @Tag("sweep")
    void whoWasAwayGetsTheSnapshotAndARestartBeginsWithIt() throws Exception {
        int last = 0;
        // The snapshot is larger than a frame, and leaves in parts.
        try (KvServer server = KvServer.start(3, folder, 0, s -> s.withLargestFrame(1 << 16))) {
            KvClient client = new KvClient(server.places(), PATIENCE);
            assertThat(Leader.execute(server, "x", 1, Operation.put("first", "1"))).isEqualTo(new Result(true, null));
            StoreNode away = server.nodes().stream().filter(n -> !n.state().leads()).findFirst().orElseThrow();
            cut(server, away);
            List<StoreNode> others = server.nodes().stream().filter(n -> n != away).toList();
            while (others.stream().anyMatch(n -> ask(n, r -> r.snapshot().slot()) == 0)) {
                client.put("k" + last % 5, ++last + LONG);
            }
            assertThat(ask(away, Replica::applied)).isLessThan(last / 2);

            server.nodes().forEach(n -> n.node().cut(Set.of()));
            while (away.state().applied() < last) {
                Thread.sleep(10);
            }
            assertThat(ask(away, r -> r.snapshot().slot())).as("nobody can tell it the beginning of the log").isPositive();
            for (StoreNode node : server.nodes()) {
                assertThat(ask(node, r -> r.chosen().size())).isLessThan(last);
            }
        }
        try (KvServer server = KvServer.start(3, folder, 0, s -> s)) {
            KvClient client = new KvClient(server.places(), PATIENCE);
            assertThat(client.get("k" + (last - 1) % 5)).contains(last + LONG);
            assertThat(client.put("first", "2")).contains("1");
            assertThat(Leader.execute(server, "x", 1, Operation.put("first", "1"))).as("a session outlives its commands")
                    .isEqualTo(new Result(true, null));
            assertThat(client.get("first")).contains("2");
        }
    }

    /**
     * A leader that nobody hears any more does not know that it is replaced, and a snapshot tells it what became of the slots in
     * which clients wait there. Whoever's operation is in it has the answer, and the other one hears that nobody knows.
     */
    @Test
    void whoWaitsForWhatASnapshotBringsIsAnswered() throws Exception {
        try (KvServer server = KvServer.start(3, folder, 0, s -> s)) {
            new KvClient(server.places(), PATIENCE).put("a", "0");
            int tries = 0;
            while (!isAnswered(server, "try " + tries)) {
                assertThat(++tries).as("tries; another leader was heard first").isLessThan(20);
            }
        }
    }

    private static boolean isAnswered(KvServer server, String client) throws Exception {
        StoreNode old = Leader.cutOff(server);
        List<StoreNode> others = server.nodes().stream().filter(n -> n != old).toList();
        Operation operation = Operation.put("a", client);
        CompletableFuture<Result> executed = old.execute(client, 1, operation, PATIENCE.toMillis());
        CompletableFuture<Result> replaced = old.execute(client + "'", 1, operation, PATIENCE.toMillis());
        Result result = Leader.execute(others, client, 1, operation);
        Leader.execute(others, client + "\"", 1, operation);
        StoreNode follower = others.stream().filter(n -> !n.state().leads()).findFirst().orElse(others.get(0));
        while (follower.state().applied() <= old.state().applied() + 1) {
            Thread.sleep(10);
        }
        follower.compact().join();
        Set<NodeId> ids = others.stream().map(n -> n.node().self()).collect(Collectors.toSet());
        Set<NodeId> unheard = new HashSet<>(ids);
        unheard.remove(follower.node().self());
        follower.node().cut(Set.of(), Set.of(old.node().self()));
        old.node().cut(ids, unheard);
        while (!executed.isDone() || !replaced.isDone()) {
            // What is sent before the other end has heard that this way is open again is lost.
            follower.node().submit(turn -> turn.take("SendSnapshot", old.node().self())).join();
            Thread.sleep(10);
        }
        try {
            assertThat(executed.get()).isEqualTo(result);
            assertThatThrownBy(replaced::get).hasCauseInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("outcome is unknown");
            return true;
        } catch (ExecutionException e) {
            assertThat(e).hasMessageContaining("does not lead any longer");
            return false;
        } finally {
            Leader.reconnect(server);
        }
    }

    /** When the log was kept, a tenth of these commands took 186 MB a node, and 34 seconds to start again. */
    @Tag("deep")
    @Timeout(1_800)
    @Test
    void aLongHistoryLeavesNoMoreThanItsData() throws Exception {
        int applied;
        try (KvServer server = KvServer.start(3, folder, 0, s -> s.withTracing(false))) {
            AtomicInteger done = new AtomicInteger();
            Semaphore room = new Semaphore(200);
            while (done.get() < 1_000_000) {
                StoreNode leader = Leader.of(server);
                for (int i = 0; i < 1_000 && leader.state().leads(); i++) {
                    room.acquire();
                    leader.execute(Operation.put("k" + i, "v" + i), 60_000).whenComplete((result, e) -> {
                        done.addAndGet(e == null ? 1 : 0);
                        room.release();
                    });
                }
            }
            for (StoreNode node : server.nodes()) {
                assertThat(ask(node, r -> r.chosen().size())).isLessThan(50_000);
                assertThat(size(folder.resolve(node.node().self().name()))).isLessThan(64L << 20);
            }
            applied = server.nodes().stream().mapToInt(n -> n.state().applied()).min().orElseThrow();
        }
        // Processor time, since others may use the machine; of all three nodes.
        long begin = processorTime();
        try (KvServer server = KvServer.start(3, folder, 0, s -> s.withTracing(false))) {
            while (server.nodes().stream().anyMatch(n -> n.state().applied() < applied)) {
                Thread.sleep(1);
            }
            assertThat(Duration.ofNanos(processorTime() - begin)).isLessThan(Duration.ofSeconds(5));
        }
    }

    private static long processorTime() {
        return ((com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
    }

    /** More than any frame, and more than a message could have when it left in one. */
    @Tag("deep")
    @Timeout(1_800)
    @Test
    void aStoreOfAHundredMegabytesIsBroughtToWhoWasAway() throws Exception {
        try (KvServer server = KvServer.start(3, folder, 0, s -> s.withTracing(false))) {
            KvClient client = new KvClient(server.places(), Duration.ofMinutes(5));
            client.put("k", "0");
            StoreNode away = server.nodes().stream().filter(n -> !n.state().leads()).findFirst().orElseThrow();
            cut(server, away);
            for (int i = 0; i < 1_700; i++) {
                client.put("k" + i, i + LONG);
            }
            for (StoreNode node : server.nodes()) {
                if (node != away) {
                    node.compact().join();
                }
            }
            int applied = Leader.of(server).state().applied();
            server.nodes().forEach(n -> n.node().cut(Set.of()));
            while (away.state().applied() < applied) {
                Thread.sleep(10);
            }
            assertThat(ask(away, r -> r.snapshot().image().length())).isGreaterThan(100_000_000);
            assertThat(client.get("k1699")).contains(1699 + LONG);
        }
    }

    private static long size(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }
}
