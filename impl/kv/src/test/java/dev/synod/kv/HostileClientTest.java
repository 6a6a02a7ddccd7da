package dev.synod.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Replica;
import dev.synod.cluster.NodeSettings;
import dev.synod.runtime.values.NodeId;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whatever clients send, every node goes on, and all of them hold the same. */
@Timeout(600)
class HostileClientTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    private KvServer start(UnaryOperator<NodeSettings<Replica, Message>> settings) throws IOException {
        return KvServer.start(3, folder, 0, settings);
    }

    private static void allGoOn(KvServer server) throws Exception {
        assertThat(server.nodes()).noneMatch(n -> n.node().ended().isDone());
        new KvClient(server.places(), PATIENCE).put("last", "1");
        assertThat(server.nodes()).noneMatch(n -> n.node().ended().isDone());
    }

    /** A request as bytes, for what no client sends; only the answer's first line is looked at. */
    private static String raw(URI place, String head, byte[] body) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", place.getPort())) {
            socket.setSoTimeout(300_000);
            socket.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
            socket.getOutputStream().write(body);
            socket.getOutputStream().flush();
            byte[] answer = socket.getInputStream().readNBytes(12);
            return new String(answer, StandardCharsets.ISO_8859_1).substring(9);
        }
    }

    private static String put(KvServer server, String key, byte[] value, String... headers) throws Exception {
        return Leader.asked(server, place -> raw(place, "PUT /keys/" + key + " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: " + value.length + "\r\n"
                + Arrays.stream(headers).map(h -> h + "\r\n").collect(Collectors.joining()) + "\r\n", value));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Tag("sweep")
    @Test
    void whatIsTooLongIsRefusedWithItsStatus() throws Exception {
        try (KvServer server = start(s -> s)) {
            KvClient client = new KvClient(server.places(), PATIENCE);
            client.put("a", "0");
            assertThat(put(server, "a", new byte[Limits.VALUE + 1])).isEqualTo("413");
            assertThat(put(server, "k".repeat(Limits.KEY + 1), bytes("1"))).isEqualTo("414");
            assertThat(put(server, "a", bytes("1"), "Client: " + "c".repeat(Limits.CLIENT + 1), "Sequence: 1")).isEqualTo("413");
            // Control characters are the longest in a message; as many as are allowed get through.
            client.put("k".repeat(Limits.KEY), "\u0001".repeat(Limits.VALUE));
            assertThat(client.get("k".repeat(Limits.KEY))).contains("\u0001".repeat(Limits.VALUE));
            assertThatThrownBy(() -> client.put("a", "\u20ac".repeat(Limits.VALUE / 2)))
                    .isInstanceOf(Limits.TooLargeException.class);
            assertThatThrownBy(() -> Leader.of(server).execute(Operation.put("a", "x".repeat(Limits.VALUE + 1)), 1000).get())
                    .hasCauseInstanceOf(Limits.TooLargeException.class);
            allGoOn(server);
        }
    }

    /** With frames so small that an operation within the limits does not fit: it is refused before anything is written. */
    @Test
    void whatDoesNotFitIntoAMessageIsRefusedBeforeItIsProposed() throws Exception {
        try (KvServer server = start(s -> s.withLargestMessage(20_000))) {
            KvClient client = new KvClient(server.places(), PATIENCE);
            client.put("a", "0");
            assertThatThrownBy(() -> Leader.of(server).execute(Operation.put("a", "x".repeat(30_000)), 10_000).get())
                    .hasCauseInstanceOf(Limits.TooLargeException.class);
            allGoOn(server);
        }
    }

    /** The promise to a candidate that is far behind does not fit into a message: those that would send it go on. */
    @Test
    void aCandidateThatIsFarBehindEndsNobody() throws Exception {
        try (KvServer server = start(s -> s.withLargestMessage(20_000))) {
            KvClient client = new KvClient(server.places(), PATIENCE);
            client.put("a", "0");
            StoreNode behind = server.nodes().stream().filter(n -> !n.state().leads()).findFirst().orElseThrow();
            List<StoreNode> others = server.nodes().stream().filter(n -> n != behind).toList();
            Set<NodeId> ids = others.stream().map(n -> n.node().self()).collect(Collectors.toSet());
            behind.node().cut(ids);
            others.forEach(n -> n.node().cut(Set.of(behind.node().self())));
            KvClient atOthers = new KvClient(others.stream().map(n -> server.places().get(server.nodes().indexOf(n))).toList(),
                    PATIENCE);
            for (int i = 0; i < 40; i++) {
                atOthers.put("k" + i, "x".repeat(1_000));
            }
            server.nodes().forEach(n -> n.node().cut(Set.of()));
            for (int i = 0; i < 5; i++) {
                behind.node().submit(turn -> turn.takeFirst("Prepare")).get();
                Thread.sleep(100);
            }
            allGoOn(server);
            assertThat(new KvClient(server.places(), PATIENCE).get("k39")).contains("x".repeat(1_000));
        }
    }

    @Test
    void textThatUtf8CannotHoldIsRefused() throws Exception {
        try (KvServer server = start(s -> s)) {
            KvClient client = new KvClient(server.places(), PATIENCE);
            client.put("a", "0");
            for (byte[] bad : List.of(new byte[] {(byte) 0xed, (byte) 0xa0, (byte) 0x80}, new byte[] {(byte) 0xc0, (byte) 0x80},
                    new byte[] {(byte) 0xff})) {
                assertThat(put(server, "a", bad)).isEqualTo("400");
            }
            assertThat(put(server, "%ff", bytes("1"))).isEqualTo("400");
            assertThat(put(server, "%ed%a0%80", bytes("1"))).isEqualTo("400");
            byte[] half = bytes("{\"expected\":null,\"value\":\"\\ud800\"}");
            assertThat(Leader.asked(server, place -> raw(place, "POST /keys/b HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: "
                    + half.length + "\r\n\r\n", half))).isEqualTo("400");
            assertThatThrownBy(() -> client.put("a", "\ud800")).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> Leader.of(server).execute("c", 1, Operation.put("\udc00", "1"), 1000).get())
                    .hasCauseInstanceOf(IllegalArgumentException.class);
            assertThat(client.put("\ud83d\ude00 \u20ac", "\ud83d\ude00")).isEmpty();
            assertThat(client.get("\ud83d\ude00 \u20ac")).contains("\ud83d\ude00");
            allGoOn(server);
        }
    }

    @Test
    void aNumberThatIsGivenToAnotherOperationIsRefused() throws Exception {
        try (KvServer server = start(s -> s)) {
            KvClient client = new KvClient(server.places(), PATIENCE);
            client.put("a", "0");
            assertThat(put(server, "a", bytes("1"), "Client: c", "Sequence: 1")).isEqualTo("200");
            assertThat(put(server, "a", bytes("1"), "Client: c", "Sequence: 1")).isEqualTo("200");
            assertThat(put(server, "a", bytes("2"), "Client: c", "Sequence: 1")).isEqualTo("409");
            assertThat(put(server, "b", bytes("1"), "Client: c", "Sequence: 1")).isEqualTo("409");
            assertThat(client.get("a")).contains("1");
            // At the same time, too: one of the two is executed, and the other one does not hear that it was.
            String name = "d";
            while (!isRefusedAtTheSameTime(Leader.of(server), name)) {
                name += "d";
            }
            assertThat(Leader.execute(server, name, 1, Operation.put("e", "1")).done()).isTrue();
            assertThat(client.get("e")).contains("1");
        }
    }

    /** Returns false if the node did not lead any longer, which shows nothing. */
    private static boolean isRefusedAtTheSameTime(StoreNode leader, String client) throws InterruptedException {
        leader.execute(client, 1, Operation.put("e", "1"), PATIENCE.toMillis());
        try {
            leader.execute(client, 1, Operation.put("e", "2"), PATIENCE.toMillis()).get();
            throw new AssertionError("Two operations have been executed under one number.");
        } catch (ExecutionException e) {
            assertThat(e.getCause()).isInstanceOfAny(StoreNode.ReusedNumberException.class, StoreNode.NotLeaderException.class,
                    IllegalStateException.class);
            return e.getCause() instanceof StoreNode.ReusedNumberException;
        }
    }

    @Test
    void pagesOfOtherOriginsAreRefused() throws Exception {
        try (KvServer server = start(s -> s)) {
            new KvClient(server.places(), PATIENCE).put("a", "0");
            assertThat(Leader.asked(server, place -> raw(place, "GET /keys/a HTTP/1.1\r\nHost: evil.example\r\n\r\n",
                    new byte[0]))).isEqualTo("403");
            assertThat(Leader.asked(server, place -> raw(place, "GET /status HTTP/1.1\r\nHost: evil.example:" + place.getPort()
                    + "\r\n\r\n", new byte[0]))).isEqualTo("403");
            assertThat(put(server, "a", bytes("1"), "Origin: http://evil.example")).isEqualTo("403");
            assertThat(put(server, "a", bytes("1"), "Origin: null")).isEqualTo("403");
            for (String own : List.of("localhost:", "127.0.0.1:")) {
                assertThat(Leader.asked(server, place -> raw(place, "GET /keys/a HTTP/1.1\r\nHost: " + own + place.getPort()
                        + "\r\nOrigin: http://" + own + place.getPort() + "\r\n\r\n", new byte[0]))).isEqualTo("200");
            }
            assertThat(new KvClient(server.places(), PATIENCE).get("a")).contains("0");
        }
    }

    @Test
    void whoSendsSlowlyHoldsUpNobody() throws Exception {
        try (KvServer server = start(s -> s)) {
            new KvClient(server.places(), PATIENCE).put("a", "0");
            // On a busy machine the server may have ended them before the other one was served: that shows nothing.
            int tries = 0;
            while (!isServedBeforeTheSlowOnesAreEnded(server)) {
                assertThat(++tries).as("tries").isLessThan(5);
            }
        }
    }

    private static boolean isServedBeforeTheSlowOnesAreEnded(KvServer server) throws Exception {
        List<Socket> slow = new ArrayList<>();
        try {
            for (URI place : server.places()) {
                for (int i = 0; i < 40; i++) {
                    Socket socket = new Socket("127.0.0.1", place.getPort());
                    socket.getOutputStream().write(bytes("PUT /keys/a HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Length: 9\r\n\r\n1"));
                    slow.add(socket);
                }
            }
            assertThat(new KvClient(server.places(), PATIENCE).get("a")).contains("0");
            // The first is the first to be ended.
            return isWaitedFor(slow.get(0));
        } finally {
            for (Socket socket : slow) {
                socket.close();
            }
        }
    }

    /** Whether the server has neither answered nor hung up. */
    private static boolean isWaitedFor(Socket socket) throws SocketException {
        socket.setSoTimeout(1);
        try {
            socket.getInputStream().read();
            return false;
        } catch (SocketTimeoutException e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
