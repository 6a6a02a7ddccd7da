package dev.synod.kv;

import dev.synod.files.Json;
import dev.synod.kv.NodeConnection.Response;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;

/**
 * A client of the store, a session of its own: it numbers its operations by the slots of the log that it hears of, goes to whoever
 * leads, and asks again after a failure, so that each operation takes effect once. It says of which cluster it is a client, and a node of another, which may
 * listen where one of this listened before, refuses it. Not thread-safe: one operation after the other.
 */
public final class KvClient implements AutoCloseable {

    private static final ObjectMapper JSON = Json.MAPPER;
    private static final byte[] NOTHING = {};
    private static final Duration ONE_TRY = Duration.ofSeconds(6);
    private static final long PAUSE_MILLIS = 50;

    private final Supplier<List<URI>> places;
    private final Duration patience;
    /** The cluster's name; null until it is known. */
    private String cluster;
    private final String session = "client/" + UUID.randomUUID();
    private int sequence;
    /** How long the log is, as far as this client knows. */
    private int slot;
    private URI leader;
    /** To whom it spoke last; null if that has ended. */
    private NodeConnection connection;
    private URI connected;

    /**
     * Creates a client of the nodes at those places; its cluster is that of the first node that answers.
     *
     * @param patience for how long it asks again; it always asks once
     */
    public KvClient(List<URI> places, Duration patience) {
        this(() -> places, null, patience);
    }

    /**
     * Creates a client of nodes that move.
     *
     * @param places   tells where they are now, at least one; safe for use by any thread
     * @param cluster  the name of their cluster; null for that of the first node that answers
     * @param patience for how long it asks again
     */
    public KvClient(Supplier<List<URI>> places, String cluster, Duration patience) {
        this.places = places;
        this.cluster = cluster;
        this.patience = patience;
        this.leader = places.get().get(0);
    }

    /** Returns the key's value, empty if it has none. */
    public Optional<String> get(String key) throws IOException, InterruptedException {
        return Optional.ofNullable(execute(Operation.get(key)).value());
    }

    /** Gives the key a value; returns the one that it had, empty if it had none. */
    public Optional<String> put(String key, String value) throws IOException, InterruptedException {
        return Optional.ofNullable(execute(Operation.put(key, value)).value());
    }

    /** Gives the key a value if it has the one expected, null for none; returns whether it had. */
    public boolean compareAndSet(String key, String expected, String value) throws IOException, InterruptedException {
        return execute(Operation.cas(key, expected, value)).done();
    }

    /**
     * Executes an operation.
     *
     * @throws IOException              if its result has not come in time: it may have taken effect, or may yet
     * @throws IllegalArgumentException if the store refuses it
     */
    public Result execute(Operation operation) throws IOException, InterruptedException {
        Limits.check(session, operation);
        sequence = Math.max(sequence + 1, slot);
        // Whether a try has been made of which nobody knows what came of it.
        boolean tried = false;
        long deadline = System.nanoTime() + patience.toNanos();
        int next = 0;
        boolean redirected = false;
        String trouble = "";
        do {
            try {
                if (cluster == null) {
                    cluster = clusterOf(send("GET", "/status", Map.of(), NOTHING));
                }
                boolean before = tried;
                tried = true;
                Response answer = send(operation);
                if (!clusterOf(answer).equals(cluster)) {
                    throw new IOException("that is a node of cluster " + clusterOf(answer) + "; expected one of " + cluster);
                }
                JsonNode json = JSON.readTree(answer.body());
                if (answer.status() == 409 && json.has("error")) {
                    throw new IllegalArgumentException("The store refuses it: " + json.path("error").asString(""));
                }
                if (answer.status() != 504) {
                    // It was answered, or nothing was done.
                    tried = before;
                }
                switch (answer.status()) {
                    case 200, 404, 409 -> {
                        boolean get = operation.kind() == Operation.Kind.GET;
                        return new Result(get || json.path("done").asBoolean(false),
                                json.path(get ? "value" : "before").stringValue(null));
                    }
                    case 307 -> {
                        boolean again = redirected;
                        redirected = true;
                        URI location = URI.create(answer.headers().getOrDefault("location", "/"));
                        leader = leader.resolve(location).resolve("/");
                        trouble = json.path("error").asString("");
                        if (again) {
                            // Nodes may send it in a circle until one of them leads.
                            Thread.sleep(PAUSE_MILLIS);
                        }
                        continue;
                    }
                    case 410 -> {
                        if (tried) {
                            throw new IOException("The operation may have taken effect, but its result is no longer stored: "
                                    + json.path("error").asString(""));
                        }
                        sequence = Math.max(sequence + 1, slot);
                        continue;
                    }
                    case 503, 504 -> trouble = json.path("error").asString("");
                    default -> throw new IllegalArgumentException("The store refuses it: " + json.path("error").asString(""));
                }
            } catch (JacksonException | IOException e) {
                trouble = leader + ": " + (e.getMessage() == null ? e : e.getMessage());
            }
            List<URI> now = places.get();
            leader = now.get(next++ % now.size());
            Thread.sleep(PAUSE_MILLIS);
        } while (System.nanoTime() < deadline);
        throw new IOException("No result in " + patience.toMillis() + " ms; the operation may have taken effect. Last: "
                + trouble);
    }

    private Response send(Operation operation) throws IOException, InterruptedException {
        Map<String, String> headers = Map.of(HttpInterface.CLUSTER, cluster, "Client", session, "Sequence",
                Integer.toString(sequence));
        String path = "/keys/" + escaped(operation.key());
        return switch (operation.kind()) {
            case GET -> send("GET", path, headers, NOTHING);
            case PUT -> send("PUT", path, headers, operation.value().getBytes(StandardCharsets.UTF_8));
            case CAS -> send("POST", path, headers, JSON.writeValueAsBytes(JSON.createObjectNode()
                    .put("expected", operation.expected()).put("value", operation.value())));
            case COMPARE -> throw new IllegalArgumentException("No client compares replicas.");
        };
    }

    private Response send(String method, String path, Map<String, String> headers, byte[] body)
            throws IOException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (connection == null || connection.isClosed() || !leader.equals(connected)) {
            close();
            connection = new NodeConnection(leader, ONE_TRY);
            connected = leader;
        }
        Response answer;
        try {
            answer = connection.ask(method, path, headers, body);
        } catch (SocketTimeoutException e) {
            close();
            throw e;
        } catch (IOException e) {
            boolean old = connection.isUsed();
            close();
            if (!old) {
                throw e;
            }
            // The node had given up a connection that was idle, or has started again. To ask twice does no harm.
            return send(method, path, headers, body);
        }
        slot = Math.max(slot, number(answer.headers().get(HttpInterface.SLOT.toLowerCase(Locale.ROOT))));
        return answer;
    }

    private static int number(String text) {
        try {
            return text == null ? 0 : Integer.parseInt(text);
        } catch (NumberFormatException e) {
            return 0;
        }
    }

    private static String clusterOf(Response answer) throws IOException {
        String cluster = answer.headers().get(HttpInterface.CLUSTER.toLowerCase(Locale.ROOT));
        if (cluster == null) {
            throw NodeConnection.noNode();
        }
        return cluster;
    }

    /** Returns the key as a part of an address. */
    private static String escaped(String key) {
        return URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Closes the connection; the next call opens another. */
    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
