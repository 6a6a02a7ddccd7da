package dev.synod.kv;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos;
import dev.synod.files.Hashes;
import dev.synod.files.Json;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import synod.shaded.jackson.annotation.JsonInclude;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.ObjectMapper;

/**
 * The state machine that is replicated: a map, and for each client its last operation with its result. Not thread-safe.
 *
 * <p>It keeps a hash of all that it has applied and of what came of it, so that replicas can be compared: the leader puts its own
 * into the log now and then ({@link Operation.Kind#COMPARE}), and whoever has another one there must not go on.
 */
final class Store {

    /** After so many slots each the hash is noted; and so many of them are kept. */
    static final int COMPARED_EVERY = 100;
    private static final int KEPT = 16;
    private static final int LONGEST_KEPT = 64;
    private static final ObjectMapper JSON = Json.MAPPER;

    /** This replica and the leader's have come to differ. */
    static final class DifferenceException extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        DifferenceException(String slot, String leader, String own) {
            super("After slot " + slot + " of the log this replica had the hash " + own + ", and the leader's had " + leader
                    + ": their contents differ. The node ends, because it is unknown which is right. Compare the nodes' traces"
                    + " (synod replay), and let the one that is wrong rejoin without its ledger");
        }
    }

    /**
     * What a request has come to.
     *
     * @param result  its result; for one executed already, that which it had then; null if there is none, since it is late, the
     *                client has gone on, or has given the number to another operation
     * @param another whether it is the last of these
     */
    record Outcome(Result result, boolean another) {
    }

    /** A client's last operation that was executed; a long one is known by its hash. */
    private record Last(int seq, String op, Result result) {
    }

    /** All that a store holds. */
    private record Image(int applied, Map<String, String> values, Map<String, Last> clients, Map<Integer, String> hashes,
            byte[] hash, @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Integer> earlier) {
    }

    private final MultiPaxos machine;
    private final Map<String, String> values = new HashMap<>();
    private final Map<String, Last> clients = new HashMap<>();
    /** For each client the number of its last request in an earlier format. Such requests never expire, so this is never pruned. */
    private final Map<String, Integer> earlier = new HashMap<>();
    private final Map<Integer, String> hashes = new TreeMap<>();
    private final MessageDigest digest = sha256();
    private byte[] hash = new byte[0];
    private int applied;
    private volatile int compared;

    /** Creates an empty store; the machine says which commands come too late. */
    Store(MultiPaxos machine) {
        this.machine = machine;
    }

    private static MessageDigest sha256() {
        return Hashes.digest("SHA-256");
    }

    /** Returns everything that the store holds, and the sessions of its clients, as text. */
    String image() {
        try {
            return JSON.writeValueAsString(new Image(applied, values, clients, hashes, hash, earlier));
        } catch (JacksonException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Takes over what another store, or this one earlier, has written as its {@link #image}.
     *
     * @throws IllegalArgumentException if that is none
     */
    void restore(String image) {
        Image other;
        try {
            other = JSON.readValue(image, Image.class);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("Expected the image of a key-value store; " + e.getOriginalMessage() + ".", e);
        }
        values.clear();
        values.putAll(other.values());
        clients.clear();
        clients.putAll(other.clients());
        earlier.clear();
        earlier.putAll(Objects.requireNonNullElse(other.earlier(), Map.of()));
        hashes.clear();
        hashes.putAll(other.hashes());
        hash = other.hash();
        applied = other.applied();
    }

    /** Returns the last slot of the log that has been applied. */
    int applied() {
        return applied;
    }

    /** Applies the requests of the next slot, none for a command that does nothing, and returns what each has come to. */
    List<Outcome> apply(List<Request> requests) {
        return apply(requests, this::executeOnce);
    }

    /** Applies the next slot, whose command was proposed before the store was upgraded. Its number is never too late. */
    List<Outcome> applyEarlier(Request request) {
        return apply(List.of(request), this::executeEarlier);
    }

    private List<Outcome> apply(List<Request> requests, BiFunction<Request, String, Outcome> execution) {
        applied++;
        List<Outcome> outcomes = new ArrayList<>(requests.size());
        StringBuilder done = new StringBuilder();
        for (Request request : requests) {
            String operation = request.operation().text();
            Outcome outcome = execution.apply(request, operation);
            outcomes.add(outcome);
            done.append(request.client()).append(' ').append(request.seq()).append(' ').append(operation).append(' ');
            if (outcome.result() != null) {
                String value = outcome.result().value();
                done.append(outcome.result().done()).append(' ').append(value == null ? -1 : value.length()).append(' ').append(value);
            }
        }
        note(done.toString());
        return outcomes;
    }

    /** Returns the hash after the last slot applied, if it is one after which replicas are compared; else null. */
    String hashToCompare() {
        return applied % COMPARED_EVERY == 0 ? hashes.get(applied) : null;
    }

    /** Returns how often this replica was held to the leader's hash, and had the same. */
    int compared() {
        return compared;
    }

    private void note(String done) {
        digest.update(hash);
        // As it is in memory: half a surrogate pair must not become the same as a question mark.
        digest.update(bytes(done));
        hash = digest.digest();
        if (applied % COMPARED_EVERY == 0) {
            hashes.put(applied, HexFormat.of().formatHex(hash));
            hashes.remove(applied - KEPT * COMPARED_EVERY);
        }
    }

    private static byte[] bytes(String text) {
        ByteBuffer bytes = ByteBuffer.allocate(Character.BYTES * text.length());
        bytes.asCharBuffer().put(text.toCharArray());
        return bytes.array();
    }

    private Outcome executeOnce(Request request, String operation) {
        if (request.client() == null) {
            return new Outcome(execute(request.operation()), false);
        }
        if (machine.isLate(request.seq(), applied)) {
            // Also if the client is still known: when it is forgotten is each replica's own business.
            return new Outcome(null, false);
        }
        Last last = clients.get(request.client());
        if (last != null && request.seq() <= last.seq()) {
            boolean another = isAnother(request);
            return new Outcome(another ? null : result(request.client(), request.seq()), another);
        }
        Result result = execute(request.operation());
        clients.put(request.client(), new Last(request.seq(), brief(operation), result));
        return new Outcome(result, false);
    }

    private Outcome executeEarlier(Request request, String operation) {
        Last last = clients.get(request.client());
        // An expired session may be forgotten at one replica and not at another, so it must not decide anything.
        int executed = Math.max(earlier.getOrDefault(request.client(), 0),
                last == null || machine.isLate(last.seq(), applied) ? 0 : last.seq());
        if (request.seq() <= executed) {
            return new Outcome(null, false);
        }
        Result result = execute(request.operation());
        earlier.put(request.client(), request.seq());
        clients.put(request.client(), new Last(request.seq(), brief(operation), result));
        return new Outcome(result, false);
    }

    /** Returns the result of that operation of the client, if it is the last one that was executed; else null. */
    Result result(String client, int seq) {
        Last last = clients.get(client);
        return last != null && last.seq() == seq ? last.result() : null;
    }

    /** Returns whether the client has had another operation executed under the request's number. */
    boolean isAnother(Request request) {
        Last last = clients.get(request.client());
        return last != null && last.seq() == request.seq() && !last.op().equals(brief(request.operation().text()));
    }

    private static String brief(String op) {
        return op.length() <= LONGEST_KEPT ? op
                : HexFormat.of().formatHex(sha256().digest(bytes(op)));
    }

    /** Forgets the clients all of whose numbers so far would come too late from now on. */
    void forget() {
        clients.values().removeIf(last -> machine.isLate(last.seq(), applied + 1));
    }

    /** Returns of how many clients it knows. */
    int clients() {
        return clients.size();
    }

    /** Returns whether a later operation of the client has been executed. */
    boolean isPast(String client, int seq) {
        Last last = clients.get(client);
        return last != null && last.seq() > seq;
    }

    private Result execute(Operation operation) {
        String before = values.get(operation.key());
        switch (operation.kind()) {
            case GET -> {
                return new Result(true, before);
            }
            case PUT -> values.put(operation.key(), operation.value());
            case CAS -> {
                if (!Objects.equals(before, operation.expected())) {
                    return new Result(false, before);
                }
                values.put(operation.key(), operation.value());
            }
            case COMPARE -> {
                String own = hashes.get(Integer.parseInt(operation.key()));
                if (own != null && !own.equals(operation.value())) {
                    throw new DifferenceException(operation.key(), operation.value(), own);
                }
                compared += own == null ? 0 : 1;
                return new Result(true, null);
            }
        }
        return new Result(true, before);
    }
}
