package dev.synod.trace.reader.mapping;

import dev.synod.trace.EventDetails;
import dev.synod.trace.Fields;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.Value;
import dev.synod.trace.Value.Operation;
import dev.synod.trace.reader.mapping.MappingKeys.LoggedAs;
import dev.synod.trace.reader.mapping.MappingKeys.Variable;
import dev.synod.trace.reader.mapping.Rule.Step;
import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.Mismatch;
import dev.synod.trace.reader.syntax.Pointers;
import dev.synod.trace.reader.syntax.ValueType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.MissingNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Turns the lines of a log into events, as a {@link LoadedMapping} says. */
public final class EventMapper {
    /** The operations by the names that they have in logs of updates. */
    private static final Map<String, Operation> OPERATIONS = Map.ofEntries(
            Map.entry("Replace", Operation.REPLACE), Map.entry("Update", Operation.REPLACE),
            Map.entry("AddElement", Operation.ADD_ELEMENT), Map.entry("AddElements", Operation.ADD_ELEMENTS),
            Map.entry("RemoveElement", Operation.REMOVE_ELEMENT), Map.entry("Clear", Operation.CLEAR),
            Map.entry("AppendElement", Operation.APPEND_ELEMENT), Map.entry("RemoveKey", Operation.REMOVE_KEY),
            Map.entry("UpdateRec", Operation.UPDATE_RECORD), Map.entry("AddToBag", Operation.ADD_TO_BAG),
            Map.entry("RemoveFromBag", Operation.REMOVE_FROM_BAG), Map.entry("Add", Operation.ADD),
            Map.entry("Sub", Operation.SUBTRACT), Map.entry("Unchanged", Operation.UNCHANGED),
            Map.entry("Set", Operation.REPLACE), Map.entry("ResetKey", Operation.REMOVE_KEY),
            Map.entry("AddToSet", Operation.ADD_ELEMENT), Map.entry("RemoveFromSet", Operation.REMOVE_ELEMENT),
            Map.entry("AddElementToBag", Operation.ADD_TO_BAG),
            Map.entry("RemoveElementFromBag", Operation.REMOVE_FROM_BAG),
            Map.entry("ClearBag", Operation.CLEAR_BAG));
    private static final String SET_KEY = "SetKey";
    private static final String INIT_REC = "InitRec";
    private static final String INIT = "Init";
    private static final String INIT_WITH_VALUE = "InitWithValue";
    private static final List<String> WITH_INITIAL = List.of(INIT, INIT_WITH_VALUE, "ResetWithValue", INIT_REC);

    private final LoadedMapping mapping;
    private final String trace;
    private final StepMapper steps;

    public EventMapper(LoadedMapping mapping, String trace) {
        this.mapping = mapping;
        this.trace = trace;
        this.steps = new StepMapper(mapping.keys(), trace);
    }

    /**
     * Returns the events of a line. The last one has the variables, and the first one the clock.
     *
     * @param n    the number of the first
     * @param rule the rule for the line, or null
     */
    public List<TraceEvent> events(long n, JsonNode json, long line, Rule rule) {
        try {
            mapping.keys().syntax.requireWholeWords(json);
        } catch (Mismatch e) {
            throw new TraceFormatException(trace, line, 0, e.found(), e.expected(), "Let the group take all of it, or match the rest too");
        }
        String logged = rule == null ? logged(json, line) : null;
        if (rule == null && logged == null && !mapping.keys().rules.isEmpty()) {
            throw new TraceFormatException(trace, line, 0, "a line that no rule matches", "a rule for each line",
                    "Add a rule; one with \"steps\":[] skips its lines");
        }
        List<Step> taken = rule == null ? List.of(Step.of(logged == null ? null : mapping.actionName(logged), false)) : taken(rule, json);
        String action = null;
        for (Step step : taken) {
            action = step.action() != null ? step.action() : action;
        }
        JsonPointer unused = mapping.unused(json, action, rule);
        if (unused != null) {
            throw new TraceFormatException(trace, line, 0, unused + ", which the mapping does not mention"
                    + (action == null ? "" : " for " + action),
                    "only what the mapping reads", "Map it, or list it (or what holds it) under \"ignore\"");
        }
        String node = node(json, line, action);
        if (logged != null && !mapping.keys().actionRest.isEmpty() && !mapping.names(logged)) {
            throw error(line, mapping.keys().action, '"' + logged + '"', "fields of which the mapping says which action they name "
                    + "(\"names\")");
        }
        Map<String, Value> state = state(json, line, action);
        if (isStateLine(taken, state)) {
            EventDetails details = StateLine.marking(steps.details(taken.get(0), true, true, json, line));
            TraceEvent event = new TraceEvent(n, node, clock(json, line), null, null, state, details);
            return List.of(sending(event, steps.sent(taken.get(0), json, line)));
        }
        List<TraceEvent> events = new ArrayList<>(taken.size());
        // What such a line omits is unchanged from before its first step to after its last.
        boolean grouped = taken.size() > 1 && !mapping.absentIsUnlogged() && mapping.variables().stream().anyMatch(variable ->
                !state.containsKey(variable.name()) || variable.loggedAs() == LoggedAs.NODE && !mapping.keys().options.othersOpen());
        boolean othersOpen = grouped && taken.stream().anyMatch(Step::othersOpen);
        for (Step step : taken) {
            boolean first = events.isEmpty();
            int following = taken.size() - 1 - events.size();
            // A line that only sends belongs to an earlier step, which has the arguments.
            Map<String, Value> args = rule != null && rule.onlySends() ? null : steps.arguments(mapping.arguments(step), json, line);
            EventDetails details = steps.details(step, first, following == 0, json, line);
            TraceEvent event = new TraceEvent(n + events.size(), node, first ? clock(json, line) : null, step.action(), args,
                    following == 0 ? state : Fields.of(state, value -> Value.UNLOGGED),
                    grouped ? new StepGroup(line, following).marking(details, othersOpen) : details);
            events.add(sending(event, steps.sent(step, json, line)));
        }
        return events;
    }

    /** Only a mapping with a network says that a step without messages has sent none. */
    private TraceEvent sending(TraceEvent event, List<SentMessage> sent) {
        return sent.isEmpty() && mapping.keys().networks.isEmpty() ? event : event.withSent(sent);
    }

    /** Returns whether one event says the same as an optional step of any action, and the stuttering step that carries its state. */
    private boolean isStateLine(List<Step> taken, Map<String, Value> state) {
        Step step = taken.get(0);
        if (taken.size() != 2 || !step.optional() || step.ifEnabled() || !taken.get(1).equals(Step.of(null, true))) {
            return false;
        }
        boolean anyAction = step.action() == null && !step.stutter() && !step.othersOpen() && mapping.arguments(step).isEmpty()
                && step.expressions().equals(Rule.Expressions.NONE);
        // Hidden steps may come between the two, and the first may change the entries of other nodes.
        boolean changesMore = !mapping.keys().hidden.isEmpty()
                || mapping.absentIsUnlogged() && mapping.variables().stream().anyMatch(variable -> variable.loggedAs() == LoggedAs.NODE);
        boolean relative = state.values().stream().anyMatch(value -> value instanceof Value.Updates || value instanceof Value.Except);
        return anyAction && !changesMore && !relative;
    }

    /** Returns the last action of the steps of a line, which selects the places of its node and variables; null if there is none. */
    static String lastAction(List<TraceEvent> steps) {
        String last = null;
        for (TraceEvent step : steps) {
            last = step.action() != null ? step.action() : last;
        }
        return last;
    }

    /** Returns the steps of a rule that a line has. A stuttering step carries what an optional step at either end cannot. */
    private List<Step> taken(Rule rule, JsonNode json) {
        List<Step> taken = new ArrayList<>(rule.steps());
        taken.removeIf(step -> !step.when().holds(json));
        List<Rule.Check> checks = mapping.keys().expressions.checks().stream().filter(check -> check.when().holds(json)).toList();
        if (taken.isEmpty() || taken.get(taken.size() - 1).optional()
                && (!mapping.variables().isEmpty() || checks.stream().anyMatch(check -> !check.before()))) {
            taken.add(Step.of(null, true));
        }
        if (taken.get(0).optional() && checks.stream().anyMatch(Rule.Check::before)) {
            taken.add(0, Step.of(null, true));
        }
        return taken;
    }

    /** Returns the values that a line gives to variables. */
    private Map<String, Value> state(JsonNode json, long line, String action) {
        Map<String, Value> state = new LinkedHashMap<>();
        for (Variable variable : mapping.variables()) {
            Place place = variable.places().of(action);
            JsonNode found = place == null ? MissingNode.getInstance() : place.in(json);
            if (found.isMissingNode() && place != null && !place.optional()) {
                throw steps.missing(place, line, "variable " + variable.name());
            }
            if (found.isMissingNode()) {
                if (mapping.absentIsUnlogged()) {
                    state.put(variable.name(), Value.UNLOGGED);
                }
            } else if (variable.loggedAs() == LoggedAs.UPDATES) {
                state.put(variable.name(), updates(variable, place, found, line));
            } else {
                state.put(variable.name(), steps.read(place, found, line));
            }
        }
        return Collections.unmodifiableMap(state);
    }

    /** Returns what a line of this action gives for a variable, as it stands there. */
    JsonNode given(Variable variable, String action, JsonNode json) {
        Place place = variable.places().of(action);
        return place == null || place.at() == null ? MissingNode.getInstance() : Pointers.at(json, place.at());
    }

    /** Returns the time of a line; null if it has none that can be read. */
    public EventDetails.Time timeOrNone(JsonNode json) {
        try {
            return mapping.keys().time == null ? null : mapping.keys().time.of(json);
        } catch (Mismatch e) {
            return null;
        }
    }

    /** Returns the node of a line that may have none. */
    public String nodeOrNone(JsonNode json, String action) {
        Place place = mapping.keys().node == null ? null : mapping.keys().node.of(action);
        try {
            return place == null || place.in(json).isMissingNode() ? TraceEvent.NOBODY : node(json, 0, action);
        } catch (TraceFormatException e) {
            return TraceEvent.NOBODY;
        }
    }

    private String node(JsonNode json, long line, String action) {
        if (mapping.keys().node == null) {
            return TraceEvent.NOBODY;
        }
        Place place = mapping.keys().node.of(action);
        if (place == null) {
            throw new TraceFormatException(trace, line, 0, action + ", for which the mapping has no pointer to the node",
                    "one for each action", "Give its pointer (\"node\": {\"actions\": {...}}), or \"*\" for all other actions");
        }
        JsonNode found = found(place, json, line, "node");
        if (found.isMissingNode()) {
            return TraceEvent.NOBODY;
        }
        if (place.type() != ValueType.Any.ANY && (place.type() instanceof ValueType.Adapted || !found.isNull())) {
            Value value = steps.read(place, found, line);
            return value instanceof Value.Str text ? text.value() : value.toString();
        } else if (found.size() == 1 && found.path("#model").isString()) {
            return found.get("#model").stringValue(null);
        } else if (found.isString() || found.isIntegralNumber()) {
            return JsonTrees.text(found);
        }
        throw error(line, place, found.toString(), "a string or an integer as node");
    }

    /** Returns the action's name in the line, or null if there is none. */
    private String logged(JsonNode json, long line) {
        JsonNode first = found(mapping.keys().action, json, line, "action");
        if (first.isMissingNode()) {
            return null;
        }
        boolean alone = mapping.keys().actionRest.isEmpty();
        if (alone && first.isString()) {
            return first.stringValue();
        }
        for (Place place : Stream.concat(Stream.of(mapping.keys().action), mapping.keys().actionRest.stream()).toList()) {
            JsonNode found = Pointers.at(json, place.at());
            if (alone ? !found.isString() && !(found.isIntegralNumber() && mapping.names(JsonTrees.text(found)))
                    : !found.isMissingNode() && !found.isValueNode()) {
                throw error(line, place, found.toString(), alone ? "a string as action"
                        : "a string, a number or a boolean as part of the action");
            }
        }
        return mapping.logged(json);
    }

    /** Returns the vector clock of a line; null if it has none. */
    public Map<String, Long> clock(JsonNode json, long line) {
        Place place = mapping.keys().clock;
        JsonNode found = found(place, json, line, "clock");
        if (found.isMissingNode()) {
            return null;
        }
        found = found.isString() ? embedded(found) : found;
        Map<String, Long> clock = new LinkedHashMap<>();
        List<String> nodes = mapping.keys().clockNodes;
        if (found.isArray() && nodes != null && found.size() == nodes.size()) {
            for (int i = 0; i < nodes.size(); i++) {
                clock.put(nodes.get(i), entry(found.get(i), place, line));
            }
        } else if (found.isArray() && !found.isEmpty() && found.valueStream().allMatch(pair -> pair.isArray() && pair.size() == 2)) {
            for (JsonNode pair : found) {
                // A node may be qualified, as in ["Server", 1].
                JsonNode node = pair.get(0).isArray() ? pair.get(0).path(pair.get(0).size() - 1) : pair.get(0);
                if ((!node.isString() && !node.isIntegralNumber())
                        || clock.put(JsonTrees.text(node), entry(pair.get(1), place, line)) != null) {
                    throw error(line, place, pair.toString(), "one pair [node, count] for each node of a vector clock");
                }
            }
        } else if (found.isObject()) {
            found.properties().forEach(e -> clock.put(e.getKey(), entry(e.getValue(), place, line)));
        } else {
            throw error(line, place, found.toString(), nodes == null ? "a vector clock, {\"node\":count,...}"
                    : "an array of " + nodes.size() + " counts, or an object, as vector clock");
        }
        return Collections.unmodifiableMap(clock);
    }

    /** Returns the JSON in a string, whose quotes may be escaped once more; the string itself if it holds none. */
    private static JsonNode embedded(JsonNode string) {
        try {
            return MappingText.JSON.readTree(string.stringValue(null).replace("\\\"", "\""));
        } catch (JacksonException e) {
            return string;
        }
    }

    private long entry(JsonNode logged, Place place, long line) {
        JsonNode count = logged.isString() ? embedded(logged) : logged;
        if (!count.isIntegralNumber() || !count.canConvertToLong() || count.longValue() < 0) {
            throw error(line, place, count.toString(), "a non-negative integer in a vector clock");
        }
        return count.longValue();
    }

    private JsonNode found(Place place, JsonNode json, long line, String what) {
        if (place == null) {
            return MissingNode.getInstance();
        }
        JsonNode found = place.in(json);
        if (found.isMissingNode() && !place.optional()) {
            throw steps.missing(place, line, what);
        }
        return found.isNull() && place.optional() ? MissingNode.getInstance() : found;
    }

    // -- updates -----------------------------------------------------------------------------------------------------

    private Value updates(Variable variable, Place place, JsonNode json, long line) {
        if (!json.isArray()) {
            throw error(line, place, json.toString(), "an array of updates [{\"op\":...,\"path\":[...],\"args\":[...]}]");
        }
        List<Value.Update> updates = new ArrayList<>();
        for (JsonNode update : json) {
            try {
                updates.add(update(variable, place.type(), update));
            } catch (Mismatch e) {
                throw error(line, place, e.found(), e.expected());
            }
        }
        return new Value.Updates(updates);
    }

    private static Value.Update update(Variable variable, ValueType whole, JsonNode json) throws Mismatch {
        JsonNode op = json.path("op");
        JsonNode path = json.path("path");
        JsonNode args = json.path("args");
        for (Map.Entry<String, JsonNode> e : json.properties()) {
            if (!List.of("op", "path", "args").contains(e.getKey())) {
                throw new Mismatch("the key \"" + e.getKey() + "\" of an update", "op, path and args");
            }
        }
        if (!op.isString() || !(path.isMissingNode() || path.isArray()) || !(args.isMissingNode() || args.isArray())) {
            throw new Mismatch(json.toString(), "an update {\"op\":...,\"path\":[...],\"args\":[...]}");
        }
        ValueType type = whole;
        JsonNode initially = variable.initially();
        List<Value> at = new ArrayList<>();
        for (JsonNode element : path) {
            ValueType.Part part = type.part(element);
            at.add(part.key());
            type = part.type();
            initially = initially == null ? null : initially.path(JsonTrees.text(element));
        }
        if (WITH_INITIAL.contains(op.stringValue(null))) {
            return initialised(variable, op.stringValue(null), args, at, type, initially);
        }
        if (op.stringValue(null).equals(SET_KEY)) {
            if (args.size() != 2) {
                throw new Mismatch(args.size() + " arguments of " + SET_KEY, "two, a key and its new value");
            }
            ValueType.Part part = type.part(args.get(0));
            at.add(part.key());
            return new Value.Update(Operation.REPLACE, at, part.type().read(args.get(1)));
        }
        Operation operation = OPERATIONS.get(op.stringValue(null));
        if (operation == null) {
            throw new Mismatch("the operation " + op, "one of "
                    + String.join(", ", OPERATIONS.keySet().stream().sorted().toList()) + ", " + SET_KEY + ", "
                    + String.join(", ", WITH_INITIAL));
        }
        if (!operation.hasArgument()) {
            type.checkApplies(operation);
            return new Value.Update(operation, at, null);
        }
        if (args.size() != 1) {
            throw new Mismatch(args.size() + " arguments of " + op.stringValue(null), "one");
        }
        return new Value.Update(operation, at, type.argument(operation).read(args.get(0)));
    }

    /** Returns the operations that go back to a value that the mapping gives, with some fields changed or none. */
    private static Value.Update initialised(Variable variable, String op, JsonNode args, List<Value> at, ValueType type,
            JsonNode initially) throws Mismatch {
        if (initially == null || initially.isMissingNode()) {
            throw new Mismatch("the operation " + op, "an operation that needs no initial value, since the "
                    + "mapping gives none (\"initially\") for this part of " + variable.name());
        }
        if (op.equals(INIT)) {
            return new Value.Update(Operation.REPLACE, at, type.read(initially));
        }
        if (op.equals(INIT_REC)) {
            return new Value.Update(Operation.UPDATE_RECORD, at, type.argument(Operation.UPDATE_RECORD).read(initially));
        }
        if (args.size() != 1 || !args.get(0).isObject() || !initially.isObject()) {
            throw new Mismatch(args.toString(), "one argument of " + op + ", a record, where the initial value "
                    + "is one");
        }
        ObjectNode changed = (ObjectNode) initially.deepCopy();
        for (Map.Entry<String, JsonNode> e : args.get(0).properties()) {
            if (changed.has(e.getKey())) {
                changed.set(e.getKey(), e.getValue());
            }
        }
        return new Value.Update(Operation.REPLACE, at, type.read(changed));
    }

    private TraceFormatException error(long line, Place place, String found, String expected) {
        return steps.error(line, place, found, expected);
    }
}
