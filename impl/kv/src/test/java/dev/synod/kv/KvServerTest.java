package dev.synod.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
class KvServerTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    private KvServer start() throws Exception {
        return KvServer.start(3, folder, 0, settings -> settings);
    }

    @Tag("sweep")
    @Test
    void keepsWhatWasAcknowledgedWhileNodesComeAndGo() throws Exception {
        List<URI> places;
        try (KvServer server = start()) {
            places = server.places();
            KvClient client = new KvClient(places, PATIENCE);
            assertThat(client.get("a")).isEmpty();
            assertThat(client.put("a", "1")).isEmpty();
            assertThat(client.compareAndSet("a", "2", "3")).isFalse();
            assertThat(client.compareAndSet("a", "1", "2")).isTrue();
            assertThat(client.compareAndSet("b/c d", null, "x")).isTrue();
            assertThat(client.get("a")).contains("2");

            // The leader goes; the other two go on.
            Leader.of(server).node().kill();
            assertThat(new KvClient(places, PATIENCE).put("a", "3")).contains("2");
        }
        try (KvServer server = start()) {
            KvClient client = new KvClient(server.places(), PATIENCE);
            assertThat(client.get("a")).contains("3");
            assertThat(client.get("b/c d")).contains("x");
        }
    }

    @Test
    void anOperationThatIsAskedForTwiceTakesEffectOnce() throws Exception {
        try (KvServer server = start()) {
            KvClient client = new KvClient(server.places(), PATIENCE);
            client.put("a", "0");
            List<Result> results = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                results.add(Leader.execute(server, "x", 1, Operation.cas("a", "0", "1")));
            }
            assertThat(results).containsOnly(new Result(true, "0"));
            assertThat(Leader.execute(server, "x", 2, Operation.get("a"))).isEqualTo(new Result(true, "1"));
            assertThatThrownBy(() -> Leader.execute(server, "x", 1, Operation.put("a", "9")))
                    .isInstanceOf(ExecutionException.class).hasMessageContaining("Number each operation once");
            assertThat(client.get("a")).contains("1");
        }
    }

    @Tag("sweep")
    @Test
    void whoeverWaitsAtALeaderThatIsReplacedHearsIt() throws Exception {
        try (KvServer server = start()) {
            new KvClient(server.places(), PATIENCE).put("a", "0");
            StoreNode old = Leader.cutOff(server);
            CompletableFuture<Result> waiting = old.execute("x", 1, Operation.put("a", "1"), PATIENCE.toMillis());
            new KvClient(server.places().stream().filter(place -> !place.equals(Leader.place(server, old))).toList(), PATIENCE)
                    .put("a", "2");
            Leader.reconnect(server);
            assertThatThrownBy(waiting::get).hasCauseInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("does not lead any longer");
            assertThat(new KvClient(server.places(), PATIENCE).get("a")).contains("2");
        }
    }

    /** Else a store that is slower than its clients' patience would have more and more to do, and answer nobody. */
    @Test
    void whatIsAskedForAgainIsNotProposedAgainWhileItIsUnderWay() throws Exception {
        try (KvServer server = start()) {
            new KvClient(server.places(), PATIENCE).put("a", "0");
            StoreNode leader = Leader.cutOff(server);
            Operation operation = Operation.put("a", "1");
            do {
                assertThatThrownBy(leader.execute("x", 1, operation, 200)::get).hasCauseInstanceOf(TimeoutException.class);
            } while (leader.proposed() == 0);
            CompletableFuture<Result> again = leader.execute("x", 1, operation, PATIENCE.toMillis());
            assertThat(leader.proposed()).isEqualTo(1);
            leader.execute("x", 1, Operation.put("a", "2"), PATIENCE.toMillis());
            assertThat(leader.proposed()).as("another operation is another matter").isEqualTo(2);
            // Whoever waits does so for the first proposal, and not in vain: it is decided, or given up.
            Leader.reconnect(server);
            assertThat(again.exceptionally(e -> null).join()).isIn(null, new Result(true, "0"));
        }
    }

    @Test
    void answersWhoeverAsksByHand() throws Exception {
        try (KvServer server = start()) {
            new KvClient(server.places(), PATIENCE).put("k", "v");
            HttpClient http = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();
            for (URI place : server.places()) {
                HttpResponse<String> got = ask(http, HttpRequest.newBuilder(place.resolve("/keys/k")).build());
                assertThat(got.statusCode()).isEqualTo(200);
                assertThat(got.body()).contains("\"value\":\"v\"");
                assertThat(http.send(HttpRequest.newBuilder(place.resolve("/status")).build(), BodyHandlers.ofString()).body())
                        .contains("\"leader\":\"p", "\"applied\":");
            }
            URI place = server.places().get(0);
            assertThat(post(http, place, 1, "{\"expected\":\"w\",\"value\":\"x\"}").statusCode()).isEqualTo(409);
            assertThat(post(http, place, 2, "{\"expected\":\"v\",\"value\":\"x\"}").statusCode()).isEqualTo(200);
            HttpResponse<String> bad = post(http, place, 3, "x");
            assertThat(bad.statusCode()).isEqualTo(400);
            assertThat(bad.body()).contains("Expected {");
            assertThat(http.send(HttpRequest.newBuilder(place.resolve("/keys/k")).header("Sequence", "1").build(),
                    BodyHandlers.ofString()).statusCode()).isEqualTo(400);
            assertThat(http.send(HttpRequest.newBuilder(place.resolve("/keys/k")).DELETE().build(),
                    BodyHandlers.ofString()).statusCode()).isEqualTo(405);
        }
    }

    /** A node of another store may listen where one of this store did; ports are given to whoever asks next. */
    @Test
    void aNodeOfAnotherStoreIsNeverUsed() throws Exception {
        String cluster;
        try (KvServer own = KvServer.start(1, folder.resolve("own"), 0, settings -> settings);
                KvServer other = KvServer.start(1, folder.resolve("other"), 0, settings -> settings)) {
            cluster = own.cluster();
            URI stranger = other.places().get(0);
            assertThatThrownBy(() -> new KvClient(other::places, cluster, Duration.ofMillis(1)).put("a", "1"))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(stranger + ": that is a node of cluster " + other.cluster() + "; expected one of " + cluster);
            KvClient client = new KvClient(() -> List.of(stranger, own.places().get(0)), cluster, PATIENCE);
            assertThat(client.put("a", "2")).isEmpty();
            assertThat(client.get("a")).contains("2");
            assertThat(new KvClient(other.places(), PATIENCE).get("a")).as("what was refused was not done").isEmpty();

            HttpRequest misdirected = HttpRequest.newBuilder(stranger.resolve("/keys/a")).header("Cluster", cluster)
                    .PUT(BodyPublishers.ofString("3")).build();
            HttpResponse<String> refused = HttpClient.newHttpClient().send(misdirected, BodyHandlers.ofString());
            assertThat(refused.statusCode()).isEqualTo(421);
            assertThat(refused.body()).contains(other.cluster(), cluster, "Nothing was done");
        }
        try (KvServer again = KvServer.start(1, folder.resolve("own"), 0, settings -> settings)) {
            assertThat(again.cluster()).as("a store that goes on is the same").isEqualTo(cluster);
        }
    }

    /** However many wait for their operations at a leader that is cut off. */
    @Tag("sweep")
    @Test
    void whoWaitsKeepsNobodyFromAskingHowTheNodeStands() throws Exception {
        try (KvServer server = start()) {
            new KvClient(server.places(), PATIENCE).put("a", "0");
            StoreNode leader = Leader.cutOff(server);
            try (HttpInterface http = new HttpInterface(leader, 0, PATIENCE.toMillis())) {
                HttpClient client = HttpClient.newHttpClient();
                List<CompletableFuture<HttpResponse<String>>> waiting = new ArrayList<>();
                for (int i = 0; i < 100; i++) {
                    waiting.add(client.sendAsync(HttpRequest.newBuilder(http.place().resolve("/keys/" + i))
                            .PUT(BodyPublishers.ofString("1")).build(), BodyHandlers.ofString()));
                }
                URI status = http.place().resolve("/status");
                while (leader.proposed() < waiting.size()) {
                    Thread.sleep(10);
                }
                assertThat(client.send(HttpRequest.newBuilder(status).build(), BodyHandlers.ofString()).body())
                        .contains("\"leads\":true");
                assertThat(waiting).noneMatch(CompletableFuture::isDone);
                Leader.reconnect(server);
                for (CompletableFuture<HttpResponse<String>> one : waiting) {
                    // The others may have elected another leader meanwhile: then nobody knows.
                    assertThat(one.get().statusCode()).isIn(200, 504);
                }
            }
        }
    }

    private static HttpResponse<String> post(HttpClient http, URI place, int number, String body) throws Exception {
        return ask(http, HttpRequest.newBuilder(place.resolve("/keys/k")).header("Client", "hand")
                .header("Sequence", Integer.toString(number)).POST(BodyPublishers.ofString(body)).build());
    }

    /** The answer of a leader that stays: on a busy machine one may be replaced, and who asks has to ask again. */
    private static HttpResponse<String> ask(HttpClient http, HttpRequest request) throws Exception {
        HttpResponse<String> answer = http.send(request, BodyHandlers.ofString());
        while (Leader.ASK_AGAIN.contains(Integer.toString(answer.statusCode()))) {
            Thread.sleep(10);
            answer = http.send(request, BodyHandlers.ofString());
        }
        return answer;
    }
}
