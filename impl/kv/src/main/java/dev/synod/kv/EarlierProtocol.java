package dev.synod.kv;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Command;
import dev.synod.cluster.ledger.EarlierEvent;
import dev.synod.files.Json;
import dev.synod.trace.TraceHeader;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * Reads the commands and events that stores with ledger formats 1 and 2 wrote. Both stay in a migrated ledger as they were: a command
 * that was voted for must never change.
 */
@NullMarked
final class EarlierProtocol {
    /** Allows the steps of both versions of the algorithm. */
    private static final String SPEC = "multi-paxos/MultiPaxosUpgraded";
    private static final ObjectMapper JSON = Json.MAPPER;

    private EarlierProtocol() {
    }

    /** Returns whether the command carries one operation as a JSON object, where present commands carry an array of requests. */
    static boolean wrote(Command command) {
        return command.op().startsWith("{");
    }

    /**
     * Returns the request that an earlier command carries. Its client and number are those of the command.
     *
     * @throws IllegalArgumentException if it carries none
     */
    static Request request(Command command) {
        try {
            return new Request(command.client(), command.seq(), JSON.readValue(command.op(), Operation.class));
        } catch (JacksonException e) {
            throw new IllegalArgumentException("Expected an operation of the key-value store; found " + command.op() + ".", e);
        }
    }

    /** Returns the header for the traces of a store that has earlier events. */
    static TraceHeader header(TraceHeader present) {
        return new TraceHeader(SPEC, present.constants(), present.nullConstant(), present.self(), present.observed(), present.shared(),
                present.hidden(), present.optional(), present.initial(), present.source(), present.sampled(), present.options(),
                present.networks());
    }

    /** Returns an earlier event as a step of {@code MultiPaxosUpgraded}. */
    static EarlierEvent translate(EarlierEvent event) {
        if (event.action().equals("Apply")) {
            return new EarlierEvent("ApplyV1", event.args());
        }
        JsonNode args;
        try {
            args = JSON.readTree(event.args());
        } catch (JacksonException e) {
            // The replay reports the damage with its line.
            return event;
        }
        String type = args.path("m").path("type").asString("");
        if (!(args.path("m") instanceof ObjectNode message) || message.has("nonce")
                || !(type.equals("Prepare") || type.equals("Promise"))) {
            return event;
        }
        message.put("nonce", 0);
        if (type.equals("Promise")) {
            message.put("applied", 0);
        }
        return new EarlierEvent(event.action().equals("ReceivePrepare") ? "ReceivePrepareV1" : event.action(), args.toString());
    }
}
