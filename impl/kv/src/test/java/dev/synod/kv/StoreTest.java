package dev.synod.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos;
import dev.synod.runtime.values.NodeId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replicas that hold something else than the leader's are found. */
class StoreTest {

    private static Request put(int number, String value) {
        return new Request("c", number, Operation.put("k" + number % 7, value));
    }

    private static Store filled(int different, String value) {
        Store store = new Store(new MultiPaxos(NodeId.of("p1"), List.of(NodeId.of("p1")), List.of(), 0, 1 << 18));
        for (int i = 1; i <= Store.COMPARED_EVERY; i++) {
            store.apply(List.of(put(i, i == different ? value : "\ud83d\ude00" + i)));
        }
        return store;
    }

    private static List<Request> comparison(Store leader) {
        return List.of(Request.of(Operation.compare(leader.applied(), leader.hashToCompare())));
    }

    @Test
    void replicasThatHaveAppliedTheSameHaveTheSameHash() {
        List<Request> comparison = comparison(filled(0, null));
        Store other = filled(0, null);
        assertThatCode(() -> other.apply(comparison)).doesNotThrowAnyException();
        assertThat(other.compared()).isEqualTo(1);
    }

    /** Logs and snapshots store these hashes, and a node that computes another one stops. */
    @Test
    void theHashIsTheOneThatLedgersStore() {
        assertThat(filled(3, "\ud800").hashToCompare()).isEqualTo("881856f7ad8928bbc2688c9c147625c3b7295b6662db3d1604d3b61d96acd799");
    }

    /** However long ago, and if what a disk makes of it looks the same. */
    @ParameterizedTest
    @ValueSource(strings = {"another", "?"})
    void aReplicaThatHasAppliedSomethingElseStops(String value) {
        List<Request> comparison = comparison(filled(3, "\ud800"));
        assertThatThrownBy(() -> filled(3, value).apply(comparison)).isInstanceOf(Store.DifferenceException.class)
                .hasMessageContaining("After slot " + Store.COMPARED_EVERY);
    }

    @Test
    void requestsAreReadAsTheyWereWritten() {
        List<Request> requests = List.of(new Request("a \"b\"", 7, Operation.put("k\u0001", "\ud83d\ude00")), Request.of(Operation.get("")),
                new Request("c", 1, Operation.cas("k", null, "")), new Request("c", 2, Operation.cas("k", "", "null")));
        assertThat(Request.parse(Request.text(requests))).isEqualTo(requests);
        assertThat(requests.stream().map(r -> r.operation().text()).distinct()).hasSize(4);
        for (String wrong : List.of("", "{}", "[", "[[]]", "[[\"c\",1]]", "[[\"c\",1,\"GET\"]]", "[[\"c\",1,\"GOT\",\"k\"]]", "[] []",
                "[[\"c\",1,\"CAS\",\"k\",\"1\",\"2\",\"3\"]]", "[[\"c\",1,\"GET\",2]]", "[[\"c\",\"1\",\"GET\",\"k\"]]")) {
            assertThatThrownBy(() -> Request.parse(wrong)).as(wrong).isInstanceOf(IllegalArgumentException.class);
        }
    }

    /** A list of requests does what they would do one by one; a second one of the same number does nothing. */
    @Test
    void requestsThatShareASlotAreExecutedOneByOne() {
        Store store = filled(0, null);
        int next = Store.COMPARED_EVERY + 1;
        List<Store.Outcome> outcomes = store.apply(List.of(new Request("d", 1, Operation.put("a", "1")),
                new Request("d", 1, Operation.put("a", "1")), new Request("d", 1, Operation.put("a", "2")),
                Request.of(Operation.cas("a", "1", "3")), Request.of(Operation.get("a")), put(next - 2, "old")));
        assertThat(outcomes).containsExactly(new Store.Outcome(new Result(true, null), false),
                new Store.Outcome(new Result(true, null), false), new Store.Outcome(null, true),
                new Store.Outcome(new Result(true, "1"), false), new Store.Outcome(new Result(true, "3"), false),
                new Store.Outcome(null, false));
        assertThat(store.applied()).isEqualTo(next);
    }

    /** So one commit of each node is enough for all of them, however many clients there are. */
    @Test
    void requestsThatComeWhileTheNodeIsBusyShareASlot(@TempDir Path folder) throws Exception {
        try (StoreNode node = StoreNode.start(StoreNode.ensemble(1), NodeId.of("p1"), "one", "secret", folder, s -> s)) {
            while (!node.state().leads()) {
                Thread.sleep(10);
            }
            CompletableFuture<Void> allHaveCome = new CompletableFuture<>();
            CompletableFuture<Integer> before = node.node().submit(turn -> {
                allHaveCome.join();
                return turn.state().next();
            });
            List<CompletableFuture<Result>> some = new ArrayList<>();
            for (int i = 0; i < Store.COMPARED_EVERY / 2; i++) {
                some.add(node.execute("c" + i, 1, Operation.put("a", "" + i), 60_000));
            }
            allHaveCome.complete(null);
            for (CompletableFuture<Result> one : some) {
                assertThat(one.get().done()).isTrue();
            }
            assertThat(node.node().submit(turn -> turn.state().next()).join()).isEqualTo(before.join() + 1);
        }
    }

    @Test
    void theNodesOfAStoreCompareThemselves(@TempDir Path folder) throws Exception {
        try (KvServer server = KvServer.start(3, folder, 0, s -> s)) {
            while (server.nodes().stream().anyMatch(node -> node.compared() == 0)) {
                assertThat(server.nodes()).allMatch(node -> node.failure().isEmpty());
                List<CompletableFuture<Result>> some = new ArrayList<>();
                // Those that do not lead say so.
                server.nodes().forEach(node -> some.add(node.execute(Operation.put("a", "1"), 60_000)));
                CompletableFuture.allOf(some.toArray(CompletableFuture<?>[]::new)).handle((nothing, e) -> null).join();
            }
        }
    }
}
