package dev.synod.replay.linearize;

import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.history.Call;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.MissingNode;
import synod.shaded.jackson.databind.node.NullNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Gives the parameters of an action the key, the input and the result of a logged call, in this order or by their names. */
@NullMarked
final class LoggedArguments {
    private final String file;
    /** The functions of which some call returns another value than that of its invocation. */
    private final Set<String> withResults = new HashSet<>();
    /** The functions of which some completion is the invocation with values in the place of nil, as {@code [k nil]} and {@code [k 3]}. */
    private final Set<String> filledIn = new HashSet<>();
    /** The functions that are invoked with something else than a list that ends with nil. */
    private final Set<String> withoutPlaceholder = new HashSet<>();
    private final Set<String> withInputs = new HashSet<>();
    /** For each function, the places at which some completion has a value and its invocation has nil or nothing. */
    private final Map<String, Set<JsonPointer>> resultPlaces = new HashMap<>();
    private final boolean nilIsValue;

    /** Takes whether nil stands for a constant of the specification. */
    LoggedArguments(RecordedHistory history, boolean nilIsValue) {
        this.nilIsValue = nilIsValue;
        file = history.name();
        for (RecordedHistory.Entry entry : history.calls()) {
            Call call = entry.logged();
            if (call == null) {
                continue;
            }
            JsonNode input = call.invocation().value();
            JsonNode output = call.last().value();
            if (call.succeeded() && !output.isNull() && !output.equals(input)) {
                (input.isContainer() && fills(output, input) ? filledIn : withResults).add(entry.function());
                addResultPlaces(input, output, JsonPointer.empty(), resultPlaces(entry.function()));
            }
            if (!input.isNull()) {
                withInputs.add(entry.function());
            }
            if (!input.path(input.size() - 1).isNull()) {
                withoutPlaceholder.add(entry.function());
            }
        }
    }

    private Set<JsonPointer> resultPlaces(String function) {
        return resultPlaces.computeIfAbsent(function, unseen -> new HashSet<>());
    }

    private static void addResultPlaces(JsonNode input, JsonNode output, JsonPointer place, Set<JsonPointer> found) {
        if (input.isArray() && fills(output, input)) {
            IntStream.range(0, input.size()).forEach(i -> addResultPlaces(input.get(i), output.get(i), below(place, "" + i), found));
        } else if (input.isObject()) {
            output.properties().forEach(field ->
                    addResultPlaces(input.path(field.getKey()), field.getValue(), below(place, field.getKey()), found));
        } else if ((input.isNull() || input.isMissingNode()) && !output.isNull()) {
            found.add(place);
        }
    }

    private static JsonPointer below(JsonPointer place, String key) {
        return JsonPointer.compile(place + "/" + key.replace("~", "~0").replace("/", "~1"));
    }

    /** Returns the input of a pending call with a missing node wherever other calls of its function have got a result. */
    private JsonNode withResultsMissing(String function, JsonNode input, List<String> parameters) {
        JsonNode marked = input.deepCopy();
        for (JsonPointer place : resultPlaces(function)) {
            if (place.matches()) {
                continue;
            }
            JsonNode parent = marked.at(place.head());
            String field = place.last().getMatchingProperty();
            boolean isNil = marked.at(place).isNull();
            boolean isOmitted = place.head().matches() && namesOnly(input, parameters) && parameters.contains(field) && !input.has(field);
            if (parent instanceof ArrayNode list && isNil) {
                list.set(place.last().getMatchingIndex(), MissingNode.getInstance());
            } else if (parent instanceof ObjectNode record && (isNil || isOmitted)) {
                record.set(field, MissingNode.getInstance());
            }
        }
        return marked;
    }

    private static boolean fills(JsonNode output, JsonNode input) {
        if (!input.isContainer() || input.getNodeType() != output.getNodeType() || input.size() != output.size()) {
            return input.isNull() && !output.isMissingNode() || input.equals(output);
        }
        return input.isArray() ? IntStream.range(0, input.size()).allMatch(i -> fills(output.get(i), input.get(i)))
                : input.properties().stream().allMatch(field -> fills(output.path(field.getKey()), field.getValue()));
    }

    /** Returns whether an argument of a call has parts that only its missing completion would have given. */
    boolean isIncomplete(Call call, JsonNode argument) {
        String function = call.invocation().function();
        boolean hasPlaceholders = filledIn.contains(function) || !nilIsValue && !withoutPlaceholder.contains(function);
        return !call.succeeded() && has(argument, part -> part.isMissingNode() || hasPlaceholders && part.isNull());
    }

    /** Returns whether a pending call was invoked with a nil that may be its argument, because other invocations have one there. */
    boolean mayPassNull(Call call) {
        String function = call.invocation().function();
        return !call.succeeded() && call.invocation().json().path("value").isNull() && withInputs.contains(function)
                && !withResults.contains(function);
    }

    private static boolean has(JsonNode json, Predicate<JsonNode> wanted) {
        return wanted.test(json) || json.valueStream().anyMatch(part -> has(part, wanted));
    }

    /** Returns the values by parameter. A call that has not returned may lack its results. */
    Map<String, JsonNode> of(Call call, long line, String action, List<String> parameters) {
        String function = call.invocation().function();
        JsonNode output = call.succeeded() ? call.last().value() : null;
        JsonNode input = call.invocation().value();
        if (output != null && input.isContainer() && fills(output, input)) {
            input = output;
        } else if (output == null) {
            input = withResultsMissing(function, input, parameters);
        }
        Map<String, JsonNode> named = new LinkedHashMap<>();
        List<String> left = new ArrayList<>(parameters);
        List<JsonNode> values = new ArrayList<>(Stream.ofNullable(call.invocation().json().get("key")).toList());
        int wanted = parameters.size() - values.size();
        if (wanted > 1 && namesOnly(input, parameters)) {
            take(input, named, left);
        } else if (!input.isNull()) {
            values.addAll(spread(input, wanted, withResults.contains(function)));
        }
        boolean full = values.size() == left.size() && named.values().stream().noneMatch(JsonNode::isMissingNode);
        if (withResults.contains(function) && !parameters.isEmpty() && full && !input.isNull() && (output == null || output.isNull())) {
            throw new TraceFormatException(file, line, 0, "a call of " + action + " whose invocation has the value " + input,
                    "none for " + parameters.get(parameters.size() - 1) + ", which is the result of other calls",
                    "Remove the value from the invocation, or give the action one more parameter");
        }
        if (output != null && !named.isEmpty() && namesOnly(output, parameters) && agrees(output, named)) {
            take(output, named, left);
        } else if (output != null && (values.size() < left.size() || !output.isNull() && !output.equals(input))) {
            // The completion of a call without a result has no value, or repeats that of the invocation.
            values.add(output);
        }
        if (values.size() > left.size() || values.size() < left.size() - (output == null ? 1 : 0)) {
            throw new TraceFormatException(file, line, 0, "a call with the values " + (named.isEmpty() ? values : named),
                    "one for each parameter of " + action + ", " + parameters,
                    "Give the action a parameter for each argument, and then one for the result. Name one for the caller with --self");
        }
        IntStream.range(0, values.size()).forEach(i -> named.put(left.get(i), values.get(i)));
        if (output == null && !parameters.isEmpty() && (filledIn.contains(function) || !withoutPlaceholder.contains(function))) {
            named.remove(parameters.get(parameters.size() - 1), NullNode.getInstance());
        }
        named.values().removeIf(JsonNode::isMissingNode);
        return named;
    }

    private static boolean namesOnly(JsonNode json, List<String> parameters) {
        return json.isObject() && !json.isEmpty() && json.properties().stream().allMatch(field -> parameters.contains(field.getKey()));
    }

    private static boolean agrees(JsonNode record, Map<String, JsonNode> named) {
        return named.entrySet().stream()
                .allMatch(known -> !record.has(known.getKey()) || known.getValue().equals(record.get(known.getKey())));
    }

    private static void take(JsonNode record, Map<String, JsonNode> named, List<String> left) {
        record.properties().forEach(field -> named.put(field.getKey(), field.getValue()));
        left.removeAll(named.keySet());
    }

    /** Returns the arguments in an input: the elements of a list, also as in {@code [key [old new]]}, or else the input itself. */
    private static List<JsonNode> spread(JsonNode input, int wanted, boolean hasResult) {
        if (!input.isArray() || wanted < 2) {
            return List.of(input);
        }
        int nested = input.size() == 2 && wanted > 2 && input.get(1).isArray() ? 1 + input.get(1).size() : 0;
        if (nested == wanted && !hasResult || nested == wanted - 1 && nested > 2) {
            return Stream.concat(Stream.of(input.get(0)), input.get(1).valueStream()).toList();
        }
        return input.size() == wanted || input.size() == wanted - 1 ? input.valueStream().toList() : List.of(input);
    }
}
