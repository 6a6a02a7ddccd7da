package dev.synod.kv;

import dev.synod.files.Json;
import dev.synod.kv.HttpServer.Answer;
import dev.synod.runtime.values.NodeId;
import dev.synod.trace.Printable;
import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * A node of the store for {@code curl}, on the loopback address.
 *
 * <pre>
 * GET  /keys/K                                    the value; 404 if there is none
 * PUT  /keys/K        with the value as the body
 * POST /keys/K        with {"expected": "old" or null, "value": "new"}: compare and set; 409 if it has another value
 * GET  /status        leader, ballot, slots applied, whether it has lost its ledger and does not vote yet, and why
                                                it has ended, if it could not go on
 * </pre>
 *
 * <p>A node that does not lead answers 307 with the place of the one that it takes for the leader, or 503 if it knows of
 * none. 504 says that the operation may yet take effect. A client that numbers its operations sends {@code Client: NAME} and
 * {@code Sequence: N} and may then ask again. Every answer has the header {@code Cluster: NAME}; 421 refuses a client that says
 * it is another cluster's. Every answer also has the header {@code Slot: N}, how long the log is: a client whose numbers are far
 * behind that gets 410, since nobody remembers its last operation. Keys, values and clients' names are UTF-8 with the lengths of {@link Limits}: 413 and 414 refuse longer
 * ones, 400 what is no UTF-8. 409 with an error refuses a number that the client has given to another operation. 403 refuses web
 * pages of other origins.
 *
 * <p>HEAD works wherever GET does; other methods get 405 with {@code Allow}. A PUT with {@code If-None-Match: *} writes only if the
 * key has no value, and gets 412 otherwise; {@link Preconditions} has the other conditional headers.
 *
 * <p>Who waits for an operation holds no thread, nor does who sends slowly ({@link HttpServer}).
 */
final class HttpInterface implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpInterface.class);
    private static final ObjectMapper JSON = Json.MAPPER;
    private static final Pattern OWN_HOST = Pattern.compile("(?:127\\.0\\.0\\.1|localhost|\\[::1\\])(?::\\d{1,5})?",
            Pattern.CASE_INSENSITIVE);
    private static final int LONGEST_SHOWN = 60;
    private static final String KEYS = "/keys/";
    private static final List<String> STATUS_METHODS = List.of("GET", "HEAD");
    private static final List<String> KEY_METHODS = List.of("GET", "HEAD", "PUT", "POST");
    /** The header with the name of the cluster. */
    static final String CLUSTER = "Cluster";
    /** The header that says how many slots of the log the node has applied. */
    static final String SLOT = "Slot";
    /** A value in JSON, each byte as an escape, and another one besides. */
    private static final int LARGEST_JSON = 2 * 6 * Limits.VALUE + 256;
    private static final long TIMEOUT = 5_000;

    private final StoreNode node;
    private final long timeout;
    private final HttpServer server;
    private final Map<NodeId, URI> places = new ConcurrentHashMap<>();

    /** Something is wrong with what was asked. */
    private static final class BadRequest extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final int status;

        BadRequest(int status, String message) {
            super(message);
            this.status = status;
        }
    }

    HttpInterface(StoreNode node, int port) throws IOException {
        this(node, port, TIMEOUT);
    }

    /** @param timeout for how many milliseconds an operation is waited for */
    HttpInterface(StoreNode node, int port, long timeout) throws IOException {
        this.node = node;
        this.timeout = timeout;
        server = new HttpServer(port, LARGEST_JSON, HttpServer.MOST_CONNECTIONS, this::guarded);
    }

    /** Returns the address of the interface. */
    URI place() {
        return URI.create("http://127.0.0.1:" + server.port());
    }

    /** Sets where a node listens from now on. */
    void place(NodeId which, URI place) {
        places.put(which, place);
    }

    /**
     * Refuses requests of web pages: of one that posts to the store from elsewhere, which a browser says in the header Origin,
     * and of one whose name was made to lead here, which it says in Host.
     */
    private CompletableFuture<Supplier<Answer>> guarded(FullHttpRequest request) {
        HttpHeaders headers = request.headers();
        String host = headers.get("Host");
        String origin = headers.get("Origin");
        if (host == null || !OWN_HOST.matcher(host).matches()) {
            return now(error(403, "Expected the header Host with this machine's loopback address; found "
                    + Printable.line(String.valueOf(host), LONGEST_SHOWN) + "."));
        } else if (origin != null && !origin.equals("http://" + host)) {
            return now(error(403, "A page of another origin must not use the store."));
        }
        try {
            String path = path(request.uri());
            if (!path.startsWith(KEYS) && !path.equals("/status")) {
                return now(error(404, "Expected /keys/KEY or /status."));
            }
            List<String> allowed = path.startsWith(KEYS) ? KEY_METHODS : STATUS_METHODS;
            if (!allowed.contains(request.method().name())) {
                return now(error(405, "Expected one of " + String.join(", ", allowed) + "; found "
                        + Printable.line(request.method().name(), LONGEST_SHOWN) + ".").with("Allow", String.join(", ", allowed)));
            }
            Preconditions conditions = new Preconditions(headers);
            return path.startsWith(KEYS) ? keys(request, path, conditions) : now(status(conditions));
        } catch (BadRequest e) {
            return now(error(e.status, e.getMessage()));
        } catch (IllegalArgumentException e) {
            return now(error(400, e.getMessage()));
        } catch (RuntimeException e) {
            LOG.warn("{}: {} {}: {}", node.node().self(), Printable.line(request.method().name(), LONGEST_SHOWN),
                    Printable.line(request.uri(), LONGEST_SHOWN), Printable.line(e.toString()));
            return now(error(500, "The node could not process the request."));
        }
    }

    private static CompletableFuture<Supplier<Answer>> now(Answer answer) {
        return CompletableFuture.completedFuture(() -> answer);
    }

    /** Returns the part of an address that names what is asked for, as it was sent. */
    private static String path(String address) {
        String path = URI.create(address).getRawPath();
        if (path == null) {
            throw new BadRequest(400, "Expected a path.");
        }
        return path;
    }

    private Answer status(Preconditions conditions) {
        StoreNode.State state = node.state();
        ObjectNode answer = JSON.createObjectNode();
        answer.put("node", node.node().self().name());
        answer.put("cluster", node.node().cluster());
        answer.put("leader", state.leader().map(NodeId::name).orElse(null));
        answer.put("leads", state.leads());
        answer.put("ballot", state.ballot());
        answer.put("applied", state.applied());
        answer.put("recovering", state.recovering());
        answer.put("failure", node.failure().orElse(null));
        return read(conditions, answer);
    }

    /** Returns the answer to a read of something that exists. */
    private Answer read(Preconditions conditions, ObjectNode found) {
        int status = conditions.statusOfRead();
        return status == 412 ? error(status, "If-Match is false: values have no entity tags.") : answer(status, found);
    }

    private CompletableFuture<Supplier<Answer>> keys(FullHttpRequest request, String path, Preconditions conditions) {
        checkCluster(request.headers());
        Operation operation = operation(request, path, conditions);
        String client = request.headers().get("Client");
        String sequence = request.headers().get("Sequence");
        CompletableFuture<Result> result = client == null && sequence == null
                ? node.execute(operation, timeout)
                : node.execute(client(client), number(sequence), operation, timeout);
        return result.handle((found, failure) -> () -> failure == null ? answer(operation, conditions, found)
                : failed(path, failure instanceof CompletionException ? failure.getCause() : failure));
    }

    private void checkCluster(HttpHeaders headers) {
        String expected = headers.get(CLUSTER);
        if (expected != null && !expected.equals(node.node().cluster())) {
            throw new BadRequest(421, "This is node " + node.node().self() + " of cluster " + node.node().cluster()
                    + ", and no node of cluster " + Printable.line(expected, LONGEST_SHOWN) + ". Nothing was done; ask a node of that one.");
        }
    }

    private Answer failed(String path, Throwable why) {
        if (why instanceof StoreNode.NotLeaderException) {
            NodeId self = node.node().self();
            NodeId leader = node.state().leader().filter(l -> !l.equals(self)).orElse(null);
            URI place = leader == null ? null : places.get(leader);
            return place == null ? error(503, "This node knows no leader. Try again.").with("Retry-After", "1")
                    : error(307, "Node " + leader + " leads.").with("Location", place.resolve(path).toString());
        } else if (why instanceof StoreNode.BusyException) {
            return error(503, why.getMessage()).with("Retry-After", "1");
        } else if (why instanceof StoreNode.ReusedNumberException) {
            return error(409, why.getMessage());
        } else if (why instanceof StoreNode.ExpiredException) {
            return error(410, why.getMessage());
        } else if (why instanceof Limits.TooLargeException large) {
            return error(large.status(), why.getMessage());
        } else if (why instanceof IllegalArgumentException) {
            return error(400, why.getMessage());
        }
        String reason = why instanceof TimeoutException ? "Not chosen in time." : String.valueOf(why.getMessage());
        return error(504, reason + " It may still take effect; a client that numbers its operations can retry.");
    }

    private static Operation operation(FullHttpRequest request, String path, Preconditions conditions) {
        String key = key(path.substring(KEYS.length()));
        if (key.isEmpty()) {
            throw new BadRequest(400, "Expected a key after /keys/.");
        }
        String method = request.method().name();
        if (method.equals("GET") || method.equals("HEAD")) {
            return Operation.get(key);
        }
        conditions.refusalOfWrite().ifPresent(refusal -> {
            throw new BadRequest(refusal.status(), refusal.message());
        });
        return conditions.guarded(method.equals("PUT") ? Operation.put(key, body(request, Limits.VALUE))
                : compareAndSet(key, body(request, LARGEST_JSON)));
    }

    /** Returns the bytes that a part of an address stands for, as text. */
    private static String key(String raw) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int i = 0; i < raw.length(); i++) {
            if (raw.charAt(i) == '%') {
                // An address has two hexadecimal digits behind each.
                bytes.write(Integer.parseInt(raw.substring(i + 1, i + 3), 16));
                i += 2;
            } else {
                bytes.writeBytes(String.valueOf(raw.charAt(i)).getBytes(StandardCharsets.UTF_8));
            }
        }
        return Limits.text("A key", bytes.toByteArray());
    }

    private static Operation compareAndSet(String key, String body) {
        String expected = "Expected {\"expected\": \"old\" or null, \"value\": \"new\"}; found "
                + Printable.line(body, LONGEST_SHOWN) + ".";
        JsonNode json;
        try {
            json = JSON.readTree(body);
        } catch (JacksonException e) {
            throw new BadRequest(400, expected);
        }
        JsonNode old = json.get("expected");
        JsonNode value = json.get("value");
        if (json.size() != 2 || old == null || !(old.isNull() || old.isString()) || value == null || !value.isString()) {
            throw new BadRequest(400, expected);
        }
        return Operation.cas(key, old.isNull() ? null : old.stringValue(), value.stringValue());
    }

    private static String body(FullHttpRequest request, int most) {
        byte[] body = ByteBufUtil.getBytes(request.content());
        if (body.length > most) {
            throw new BadRequest(413, "A value has at most " + Limits.VALUE + " bytes.");
        }
        return Limits.text("A value", body);
    }

    private static String client(String name) {
        if (name == null || name.isBlank() || !name.chars().allMatch(c -> c > ' ' && c <= '~')) {
            throw new BadRequest(400, "Expected the header Client beside Sequence, of visible ASCII characters.");
        }
        return name;
    }

    private static int number(String text) {
        try {
            int number = Integer.parseInt(String.valueOf(text).strip());
            if (number > 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // The answer says it, below.
        }
        throw new BadRequest(400, "Expected the header Sequence with a number from 1 beside Client; found "
                + Printable.line(String.valueOf(text), LONGEST_SHOWN) + ".");
    }

    private Answer answer(Operation operation, Preconditions conditions, Result result) {
        ObjectNode answer = JSON.createObjectNode();
        answer.put("key", operation.key());
        if (operation.kind() == Operation.Kind.GET) {
            answer.put("value", result.value());
            return result.value() == null ? answer(404, answer) : read(conditions, answer);
        }
        answer.put("done", result.done());
        answer.put("before", result.value());
        return answer(result.done() ? 200 : conditions.requiresAbsence() ? 412 : 409, answer);
    }

    private Answer error(int status, String message) {
        return answer(status, JSON.createObjectNode().put("error", message));
    }

    private Answer answer(int status, ObjectNode json) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Content-Type", "application/json");
        headers.put(CLUSTER, node.node().cluster());
        headers.put(SLOT, Integer.toString(node.state().applied()));
        return new Answer(status, headers, (json + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        server.close();
    }
}
