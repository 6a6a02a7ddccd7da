package dev.synod.web.report;

import dev.synod.trace.Printable;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Reads the times, messages and faults of a simulated run from a header, and checks what the page relies on. */
@NullMarked
final class SimulationRecord {
    /** The record's key in the header's {@code source}. */
    static final String KEY = "simulation";
    private static final List<String> FATES = List.of("delivered", "lost", "cut", "down", "pending");
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Says which part of a record is wrong. */
    static final class MalformedException extends Exception {
        private static final long serialVersionUID = 1;

        MalformedException(String place, JsonNode found, String expected) {
            super("source." + KEY + place + " is "
                    + (found.isMissingNode() ? "missing" : Printable.line(found.toString(), 60))
                    + "; expected " + expected);
        }
    }

    private SimulationRecord() {}

    /**
     * Returns the record as JSON.
     *
     * @param events the number of the last event that the page shows
     */
    static JsonNode read(Value value, long events) throws MalformedException {
        JsonNode record = json(value);
        require(record.isObject(), "", record, "an object");
        Set<String> nodes = names(record.path("nodes"), ".nodes");
        JsonNode times = array(record.path("times"), ".times");
        require(times.size() >= events, ".times", times, "a time for each of " + events + " events");
        long time = 0;
        for (int i = 0; i < times.size(); i++) {
            time = atLeast(time, times.get(i), ".times[" + i + "]");
        }
        long end = atLeast(time, record.path("end"), ".end");
        for (String key : List.of("faultsEnd", "omitted")) {
            if (record.has(key)) {
                atLeast(0, record.get(key), "." + key);
            }
        }
        JsonNode messages = array(record.path("messages"), ".messages");
        for (int i = 0; i < messages.size(); i++) {
            checkMessage(messages.get(i), ".messages[" + i + "]", nodes);
        }
        checkOrderOfArrivals(messages);
        JsonNode faults = array(record.path("faults"), ".faults");
        for (int i = 0; i < faults.size(); i++) {
            checkFault(faults.get(i), ".faults[" + i + "]", end);
        }
        return record;
    }

    private static void checkMessage(JsonNode message, String place, Set<String> nodes) throws MalformedException {
        for (String key : List.of("from", "to")) {
            require(nodes.contains(message.path(key).stringValue(null)), place + "." + key, message.path(key),
                    "one of the record's nodes");
        }
        require(message.path("text").isString(), place + ".text", message.path("text"), "a string");
        String fate = message.path("fate").asString("");
        require(FATES.contains(fate), place + ".fate", message.path("fate"), "one of " + String.join(", ", FATES));
        long sent = atLeast(0, message.path("sent"), place + ".sent");
        long sentAfter = atLeast(0, message.path("sentAfter"), place + ".sentAfter");
        if (fate.equals("delivered") || message.has("arrived") || message.has("arrivedAfter")) {
            require(!fate.equals("pending"), place + ".fate", message.path("fate"), "that of a message that arrived");
            atLeast(sent, message.path("arrived"), place + ".arrived");
            atLeast(sentAfter, message.path("arrivedAfter"), place + ".arrivedAfter");
            atLeast(0, message.path("arrival"), place + ".arrival");
        }
    }

    private static void checkOrderOfArrivals(JsonNode messages) throws MalformedException {
        List<Integer> arrivals = new ArrayList<>();
        for (int i = 0; i < messages.size(); i++) {
            if (messages.get(i).has("arrived")) {
                arrivals.add(i);
            }
        }
        arrivals.sort(Comparator.comparingLong(i -> messages.get(i).path("arrival").asLong(0)));
        long after = 0;
        for (int i : arrivals) {
            after = atLeast(after, messages.get(i).path("arrivedAfter"), ".messages[" + i + "].arrivedAfter");
        }
    }

    private static void checkFault(JsonNode fault, String place, long end) throws MalformedException {
        require(fault.path("kind").isString(), place + ".kind", fault.path("kind"), "a string");
        names(fault.path("nodes"), place + ".nodes");
        long from = atLeast(0, fault.path("from"), place + ".from");
        if (fault.has("until")) {
            // A run may end before a fault of its schedule begins.
            atLeast(Math.min(from, end), fault.get("until"), place + ".until");
        }
    }

    private static Set<String> names(JsonNode found, String place) throws MalformedException {
        Set<String> names = new HashSet<>();
        for (JsonNode name : array(found, place)) {
            require(name.isString(), place, found, "an array of names");
            names.add(name.stringValue());
        }
        return names;
    }

    private static JsonNode array(JsonNode found, String place) throws MalformedException {
        require(found.isArray(), place, found, "an array");
        return found;
    }

    private static long atLeast(long least, JsonNode found, String place) throws MalformedException {
        require(found.isLong() && found.longValue() >= least, place, found, "an integer of at least " + least);
        return found.longValue();
    }

    private static void require(boolean holds, String place, JsonNode found, String expected)
            throws MalformedException {
        if (!holds) {
            throw new MalformedException(place, found, expected);
        }
    }

    private static JsonNode json(Value value) {
        if (value instanceof Value.Rec record) {
            ObjectNode object = NODES.objectNode();
            record.fields().forEach((key, field) -> object.set(key, json(field)));
            return object;
        } else if (value instanceof Value.Tup tuple) {
            ArrayNode array = NODES.arrayNode();
            tuple.elements().forEach(element -> array.add(json(element)));
            return array;
        } else if (value instanceof Value.Int number) {
            return NODES.numberNode(number.value());
        } else if (value instanceof Value.Bool flag) {
            return NODES.booleanNode(flag.value());
        }
        return value instanceof Value.Str text ? NODES.stringNode(text.value()) : NODES.nullNode();
    }
}
