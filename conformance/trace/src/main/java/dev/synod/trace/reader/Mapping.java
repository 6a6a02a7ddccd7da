package dev.synod.trace.reader;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.MappedName.Kind;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells how to read the log of another program as a trace: where in a line the node, the action, its arguments, the clock and the
 * variables stand, and of which type they are. {@code conformance/docs/mappings.md} describes the file.
 *
 * <p>A mapping accounts for everything in a line: what it neither reads nor lists under {@code ignore} is an error, since
 * a misspelt place would hide what the program did.
 */
@SuppressWarnings("deprecation") // The supertype is its former name.
public final class Mapping implements dev.synod.trace.Mapping {
    /** The format's name and version, the value of {@code format}. */
    public static final String FORMAT = "synod-mapping/1";
    /** Stands for all actions that are not named. */
    private static final String OTHERS = "*";

    static final JsonMapper JSON = JsonMapper.builder(JsonFactory.builder().streamReadConstraints(TraceLimits.JSON).build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(StreamReadFeature.INCLUDE_SOURCE_IN_LOCATION)
            .build();

    /** Where something stands in a line; {@code null} for {@code at} where it is the same in all lines. */
    record Place(JsonPointer at, JsonNode is, ValueType type, boolean optional) {}

    /** Where something stands in the lines of each action. */
    record Places(Map<String, Place> byAction) {
        /** Returns where it stands in a line of this action; null if such a line does not give it. */
        Place of(String action) {
            Place own = action == null ? null : byAction.get(action);
            return own != null ? own : byAction.get(OTHERS);
        }
    }

    /** A condition on a line. */
    record Condition(JsonPointer at, JsonNode is, boolean missing) {
        boolean holds(JsonNode line) {
            JsonNode found = line.at(at);
            return missing ? found.isMissingNode() : found.equals(is);
        }

        @Override
        public String toString() {
            return missing ? "no " + at : at + " = " + is;
        }
    }

    /** How a line gives a variable: by its value, by its value at the node that takes the step, or by what has changed in it. */
    enum LoggedAs { VALUE, NODE, UPDATES }

    /** A variable of the specification. */
    record Variable(String name, Places places, ValueType type, LoggedAs loggedAs, JsonNode initially) {}

    private final String name;
    private final Map<String, Integer> lines;
    private boolean states;
    private String spec = "";
    private String nullConstant;
    private String self;
    private Map<String, Value> constants = Map.of();
    /** The values that variables have before the first event. */
    private Map<String, Value> initial = Map.of();
    private final List<Place> actionRest = new ArrayList<>();
    private List<String> hidden = List.of();
    private Places node;
    private Place clock;
    private List<String> clockNodes;
    private Place action;
    private Map<String, String> actionNames = Map.of();
    /** Whether a line is no event if {@link #actionNames} does not have its action. */
    private boolean skipsOthers;
    private final Map<String, Map<String, Place>> arguments = new LinkedHashMap<>();
    private final List<Variable> variables = new ArrayList<>();
    private boolean absentIsUnlogged;
    /** The actions of which a line gives the variables as they were before. */
    private List<String> before = List.of();
    private final List<Condition> skip = new ArrayList<>();
    private final List<JsonPointer> ignore = new ArrayList<>();
    /** The places that are read or ignored, by the actions of which the mapping speaks. */
    private final Map<String, ReadPlaces> accounted = new HashMap<>();
    private Condition end;

    private Mapping(String name, Map<String, Integer> lines) {
        this.name = name;
        this.lines = lines;
    }

    /**
     * Reads a mapping.
     *
     * @throws TraceFormatException if it is malformed
     * @throws UncheckedIOException if it cannot be read
     */
    public static Mapping of(Path file) {
        try {
            return of(Files.readAllBytes(file), file.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reads a mapping.
     *
     * @param name what errors call it
     */
    public static Mapping of(byte[] bytes, String name) {
        try {
            byte[] text = new Utf8Input(new ByteArrayInputStream(bytes)).readAllBytes();
            TraceFormatException encoding = TraceLimits.encoding(name, 1, text, 0, text.length);
            if (encoding != null) {
                throw encoding;
            }
            JsonNode root = JSON.readTree(text);
            Mapping mapping = new Mapping(name, lines(text));
            mapping.read(root);
            return mapping;
        } catch (JsonProcessingException e) {
            int line = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNr());
            throw new TraceFormatException(name, line, 0, TraceLimits.problem(e),
                    "a mapping, {\"format\":\"" + FORMAT + "\",...}", "Correct the file");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the mapping of a behaviour in the Informal Trace Format whose variables have the types that the file shows. */
    static Mapping ofStates(String name, List<String> variables, List<String> ignored) {
        Mapping mapping = new Mapping(name, Map.of());
        mapping.states = true;
        for (String variable : variables) {
            JsonPointer at = JsonPointer.empty().appendProperty(variable);
            mapping.variables.add(new Variable(variable, everywhere(new Place(at, null, ValueType.Any.ANY, false)),
                    ValueType.Any.ANY, LoggedAs.VALUE, null));
        }
        ignored.forEach(i -> mapping.ignore.add(JsonPointer.empty().appendProperty(i)));
        return mapping;
    }

    /**
     * Copies some lines of a log, with the clocks of the given events instead of their own.
     *
     * @param log    the log; stays open
     * @param events the events that the lines are to tell, by the numbers of the lines
     * @throws IOException if the log cannot be read or the part not written
     */
    public void copy(InputStream log, Map<Long, TraceEvent> events, OutputStream part) throws IOException {
        int left = events.size();
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        long line = 1;
        for (int b = log.read(); left > 0; b = log.read()) {
            if (b >= 0 && b != '\n') {
                text.write(b);
                continue;
            }
            TraceEvent event = events.get(line++);
            if (event != null) {
                part.write(event.clock() == null ? text.toByteArray() : withClock(text.toByteArray(), event.clock()));
                part.write('\n');
                left--;
            }
            if (b < 0) {
                break;
            }
            text.reset();
        }
    }

    private byte[] withClock(byte[] line, Map<String, Long> counts) throws IOException {
        JsonNode json = JSON.readTree(line);
        JsonNode around = json.at(clock.at().head());
        JsonNode value;
        if (json.at(clock.at()).isArray()) {
            ArrayNode array = JSON.createArrayNode();
            clockNodes.forEach(n -> array.add(counts.getOrDefault(n, 0L)));
            value = array;
        } else {
            ObjectNode object = JSON.createObjectNode();
            counts.forEach(object::put);
            value = object;
        }
        if (around instanceof ArrayNode array) {
            array.set(clock.at().last().getMatchingIndex(), value);
        } else {
            ((ObjectNode) around).set(clock.at().last().getMatchingProperty(), value);
        }
        return JSON.writeValueAsBytes(json);
    }

    /** Returns whether the file gives states, of which none can be left out. */
    public boolean hasStates() {
        return states;
    }

    /** Returns all names that the specification must have. */
    List<MappedName> names() {
        List<MappedName> names = new ArrayList<>();
        actionNames.forEach((logged, action) -> names.add(name(Kind.ACTION, action, null, "/action/names/" + logged)));
        if (node != null) {
            names.addAll(actions(node, "/node"));
        }
        arguments.forEach((action, places) -> {
            String here = "/arguments/" + action;
            if (!action.equals(OTHERS)) {
                names.add(name(Kind.ACTION, action, null, here));
            }
            places.keySet().forEach(argument ->
                    names.add(name(Kind.ARGUMENT, argument, action.equals(OTHERS) ? null : action, here + "/" + argument)));
        });
        for (Variable variable : variables) {
            String here = "/variables/" + variable.name();
            names.add(name(Kind.VARIABLE, variable.name(), null, here));
            names.addAll(actions(variable.places(), here));
        }
        initial.keySet().forEach(variable -> names.add(name(Kind.VARIABLE, variable, null, "/initial/" + variable)));
        Stream.concat(before.stream().map(action -> name(Kind.ACTION, action, null, "/before")),
                hidden.stream().map(action -> name(Kind.ACTION, action, null, "/hidden"))).forEach(names::add);
        return names;
    }

    private List<MappedName> actions(Places places, String here) {
        return places.byAction().keySet().stream().filter(action -> !action.equals(OTHERS))
                .map(action -> name(Kind.ACTION, action, null, here + "/actions/" + action)).toList();
    }

    private MappedName name(Kind kind, String text, String ofAction, String here) {
        return new MappedName(kind, text, ofAction, name, line(here), here);
    }

    /** Returns an error in the header, which is that of this mapping. */
    String headerError(String error) {
        return name + ": " + error.replace("the header", "the mapping");
    }

    // -- what readers ask --------------------------------------------------------------------------------------------

    /**
     * Returns the constants' values, those of the mapping and those given.
     *
     * @throws TraceFormatException if a constant has two values
     */
    Map<String, Value> constants(Map<String, Value> given) {
        for (String constant : given.keySet()) {
            if (constants.containsKey(constant)) {
                throw error("/constants/" + constant, "a value of " + constant, "none, since the configuration gives one",
                        "Give each constant's value once");
            }
        }
        Map<String, Value> all = new LinkedHashMap<>(constants);
        all.putAll(given);
        return all;
    }

    /** Returns whether the lines of some events give the variables as they were before them. */
    boolean logsEarlierValues() {
        return !before.isEmpty();
    }

    TraceHeader header(Map<String, Value> all, Map<String, Value> initial) {
        Map<String, Value> given = new LinkedHashMap<>(all);
        if (nullConstant != null && new Value.Model(nullConstant).equals(given.get(nullConstant))) {
            given.remove(nullConstant);
        }
        Map<String, Value> before = new LinkedHashMap<>(this.initial);
        before.putAll(initial);
        TraceHeader header =
                TraceHeader.of(spec).withConstants(given).withNullConstant(nullConstant).withSelf(self)
                        .withObserved(named(LoggedAs.NODE)).withShared(shared()).withHidden(hidden).withInitial(before);
        return absentIsUnlogged ? header.asSampled() : header;
    }

    private List<String> named(LoggedAs loggedAs) {
        return variables.stream().filter(v -> v.loggedAs() == loggedAs).map(Variable::name).toList();
    }

    private List<String> shared() {
        return variables.stream().filter(v -> v.loggedAs() != LoggedAs.NODE).map(Variable::name).toList();
    }

    List<JsonPointer> ignored() {
        return ignore;
    }

    Places node() {
        return node;
    }

    Place clock() {
        return clock;
    }

    /** Returns the nodes to which the elements of a clock that is an array belong; null if there is no such list. */
    List<String> clockNodes() {
        return clockNodes;
    }

    Place action() {
        return action;
    }

    /** Returns the fields besides the first that name the action. */
    List<Place> actionRest() {
        return actionRest;
    }

    /** Returns whether the mapping has a name for the action that is logged with these values. */
    boolean names(String logged) {
        return actionNames.containsKey(logged);
    }

    String actionName(String logged) {
        return actionNames.getOrDefault(logged, logged);
    }

    Map<String, Place> arguments(String actionName) {
        Map<String, Place> found = actionName == null ? null : arguments.get(actionName);
        return found == null ? arguments.getOrDefault(OTHERS, Map.of()) : found;
    }

    List<Variable> variables() {
        return variables;
    }

    /** Returns whether the line of an event gives the variables as they were before it. */
    boolean logsEarlierValues(TraceEvent event) {
        return event.action() != null && before.contains(event.action());
    }

    boolean absentIsUnlogged() {
        return absentIsUnlogged;
    }

    /**
     * A line that is no event.
     *
     * @param kind  what it is, as a person would say it
     * @param meant whether the mapping lists such lines, and does not only lack a name for them
     */
    record Skipped(String kind, boolean meant) {}

    /** Returns what a line is that is no event; null for an event. */
    Skipped skipped(JsonNode line) {
        for (Condition condition : skip) {
            if (condition.holds(line)) {
                return new Skipped(condition.toString(), true);
            }
        }
        if (!skipsOthers) {
            return null;
        }
        String logged = logged(line);
        if (logged == null) {
            return action.optional() ? null : new Skipped("no " + action.at(), false);
        }
        return actionNames.containsKey(logged) ? null : new Skipped(SkippedLines.named(logged), false);
    }

    /** Returns whether the mapping lists lines that are no events. */
    boolean listsSkipped() {
        return !skip.isEmpty();
    }

    /**
     * A field that tells of a step: an argument of it, or a variable that it gives.
     *
     * @param read what the mapping reads it as
     */
    record StepField(JsonPointer at, String read) {}

    /** Returns whether a line has a field. Many loggers write null where there is nothing; that is a value only with a null constant. */
    boolean has(JsonNode line, StepField field) {
        JsonNode found = line.at(field.at());
        return !found.isMissingNode() && !(found.isNull() && nullConstant == null);
    }

    /** Returns the fields that tell of a step, but not those that say who took it, when, or what the line is: others have these, too. */
    List<StepField> stepFields() {
        Set<JsonPointer> common = new HashSet<>();
        Stream.of(Stream.ofNullable(node).flatMap(n -> n.byAction().values().stream()), Stream.ofNullable(clock),
                        Stream.ofNullable(action), actionRest.stream(),
                        arguments.values().stream().flatMap(places -> Stream.ofNullable(places.get(self))))
                .flatMap(places -> places).filter(place -> place.at() != null).forEach(place -> common.add(place.at()));
        List<StepField> fields = new ArrayList<>();
        variables.forEach(v -> v.places().byAction().forEach((of, place) -> add(fields, common, place, v.name(), of)));
        arguments.forEach((of, places) -> places.forEach((name, place) -> add(fields, common, place, "the argument " + name, of)));
        return fields;
    }

    private static void add(List<StepField> fields, Set<JsonPointer> common, Place place, String name, String action) {
        if (place.at() != null && !common.contains(place.at())) {
            fields.add(new StepField(place.at(), name + (action.equals(OTHERS) ? "" : " of " + action)));
        }
    }

    /** Returns the action of a line, or null if it has none. */
    String loggedAction(JsonNode line) {
        String logged = loggedName(line);
        return logged == null ? null : actionName(logged);
    }

    /** Returns the action of a line as the log calls it, or null if it has none. */
    String loggedName(JsonNode line) {
        return action == null ? null : logged(line);
    }

    /** Returns the values that variables have before the first event, as far as the mapping tells them. */
    Map<String, Value> initial() {
        return initial;
    }

    /** Returns the names that lines have for actions, if there are lines that are no events; else none. */
    Set<String> namesToMeet() {
        return skipsOthers || !skip.isEmpty() ? Collections.unmodifiableSet(actionNames.keySet()) : Set.of();
    }

    /** Returns the names of the actions that the mapping speaks of, in the log and in the specification. */
    Set<String> knownNames() {
        Set<String> names = new LinkedHashSet<>(actionNames.keySet());
        names.addAll(actionNames.values());
        names.addAll(arguments.keySet());
        variables.forEach(v -> names.addAll(v.places().byAction().keySet()));
        return names;
    }

    /** Returns the action's name in a line; if several fields name it, their values with blanks between them. Null for none. */
    String logged(JsonNode line) {
        JsonNode first = line.at(action.at());
        if (first.isMissingNode()) {
            return null;
        }
        StringBuilder all = new StringBuilder(first.isValueNode() ? first.asText() : first.toString());
        for (Place place : actionRest) {
            JsonNode found = line.at(place.at());
            // That a field is not there tells actions apart, too.
            all.append(' ').append(found.isMissingNode() ? "-" : found.isValueNode() ? found.asText() : found.toString());
        }
        return all.toString();
    }

    /** Returns why a log without the line that ends it has none. */
    String missingEnd() {
        return end == null ? "the mapping does not say which line ends a whole log (\"end\")"
                : "no line ends the log, which by the mapping is one with " + end;
    }

    boolean ends(JsonNode line) {
        return end != null && end.holds(line);
    }

    /** Returns the first key of a line of this action that the mapping neither reads nor ignores, or null. */
    JsonPointer unused(JsonNode line, String actionName) {
        // What is read in the lines of one action alone is as unknown as a misspelt key in those of another.
        return accounted.computeIfAbsent(speaksOf(actionName) ? actionName : OTHERS, this::accounted).unused(line, JsonPointer.empty());
    }

    private boolean speaksOf(String actionName) {
        return actionName != null && (arguments.containsKey(actionName)
                || node != null && node.byAction().containsKey(actionName)
                || variables.stream().anyMatch(v -> v.places().byAction().containsKey(actionName)));
    }

    private ReadPlaces accounted(String actionName) {
        ReadPlaces places = new ReadPlaces();
        places.add(node == null ? null : node.of(actionName));
        places.add(clock);
        places.add(action);
        actionRest.forEach(places::add);
        arguments(actionName).values().forEach(places::add);
        variables.forEach(v -> places.add(v.places().of(actionName)));
        skip.forEach(c -> places.add(c.at()));
        ignore.forEach(places::add);
        return places;
    }

    /** The places that the mapping reads in a line, as a tree. */
    private static final class ReadPlaces {
        private final Map<String, ReadPlaces> below = new HashMap<>();
        private boolean read;

        void add(Place place) {
            if (place != null && place.at() != null) {
                add(place.at());
            }
        }

        void add(JsonPointer pointer) {
            ReadPlaces at = this;
            for (JsonPointer p = pointer; !p.matches(); p = p.tail()) {
                at = at.below.computeIfAbsent(p.getMatchingProperty(), k -> new ReadPlaces());
            }
            at.read = true;
        }

        JsonPointer unused(JsonNode node, JsonPointer here) {
            if (read) {
                return null;
            }
            if (node.isObject()) {
                for (Map.Entry<String, JsonNode> e : node.properties()) {
                    JsonPointer unused = unused(e.getKey(), e.getValue(), here.appendProperty(e.getKey()));
                    if (unused != null) {
                        return unused;
                    }
                }
            } else if (node.isArray()) {
                for (int i = 0; i < node.size(); i++) {
                    JsonPointer unused = unused(Integer.toString(i), node.get(i), here.appendIndex(i));
                    if (unused != null) {
                        return unused;
                    }
                }
            } else if (!node.isNull()) {
                return here;
            }
            return null;
        }

        private JsonPointer unused(String key, JsonNode node, JsonPointer here) {
            ReadPlaces next = below.get(key);
            return next == null ? here : next.unused(node, here);
        }
    }

    // -- the file ----------------------------------------------------------------------------------------------------

    private static Map<String, Integer> lines(byte[] text) throws IOException {
        Map<String, Integer> lines = new HashMap<>();
        try (JsonParser parser = JSON.createParser(text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                lines.putIfAbsent(parser.getParsingContext().pathAsPointer().toString(),
                        parser.currentTokenLocation().getLineNr());
            }
        }
        return lines;
    }

    private void read(JsonNode root) {
        object(root, "", "format", "log", "spec", "constants", "null", "self", "hidden", "node", "clock", "action",
                "arguments", "variables", "initial", "absent", "before", "skip", "ignore", "end");
        if (!FORMAT.equals(text(root, "", "format", null))) {
            throw error("/format", "format " + root.path("format"), "\"" + FORMAT + "\"",
                    "This version of Synod reads " + FORMAT + " only");
        }
        String log = oneOf(root, "log", "ndjson", "itf");
        states = log.equals("itf");
        spec = root.has("spec") ? text(root, "", "spec", null) : "";
        nullConstant = text(root, "", "null", "");
        nullConstant = nullConstant.isEmpty() ? null : nullConstant;
        self = text(root, "", "self", "");
        self = self.isEmpty() ? null : self;
        hidden = strings(root, "hidden");
        constants(root.path("constants"));
        node = root.has("node") ? node(root.get("node")) : null;
        clock(root.path("clock"));
        action(root.path("action"));
        arguments(root.path("arguments"));
        variables(root.path("variables"));
        initial(root.path("initial"));
        absentIsUnlogged = oneOf(root, "absent", "unchanged", "any").equals("any");
        before = strings(root, "before");
        if (!before.isEmpty() && (!absentIsUnlogged || !hidden.isEmpty()
                || variables.stream().anyMatch(v -> v.loggedAs() != LoggedAs.VALUE))) {
            throw error("/before", "values before an action, beside hidden actions, variables that are not given whole, or "
                    + "without \"absent\":\"any\"", "none of these, since the values are then those after the event before",
                    "Log the values after the action");
        }
        for (int i = 0; i < array(root, "skip").size(); i++) {
            skip.add(condition(root.get("skip").get(i), "/skip/" + i));
        }
        for (int i = 0; i < array(root, "ignore").size(); i++) {
            ignore.add(pointer(root.get("ignore").get(i), "/ignore/" + i));
        }
        end = root.has("end") ? condition(root.get("end"), "/end") : null;
        if (states) {
            for (String key : List.of("node", "clock", "skip", "end", "absent", "before", "initial")) {
                if (root.has(key)) {
                    throw error("/" + key, "\"" + key + "\" for states (\"log\":\"itf\")", "none: each state gives every "
                            + "variable, and the file is whole", "Remove it");
                }
            }
            if (variables.stream().anyMatch(v -> v.loggedAs() != LoggedAs.VALUE)) {
                throw error("/variables", "a variable that is not given whole", "\"as\":\"value\" for states "
                        + "(\"log\":\"itf\")", "Remove \"as\"");
            }
        }
    }

    private void constants(JsonNode json) {
        if (json.isMissingNode()) {
            return;
        }
        if (!json.isObject()) {
            throw wrong("/constants", json, "an object with a value for each constant");
        }
        Map<String, Value> values = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> e : json.properties()) {
            values.put(e.getKey(), value(ValueType.Any.ANY, e.getValue(), "/constants/" + e.getKey()));
        }
        constants = values;
    }

    private void initial(JsonNode json) {
        if (json.isMissingNode()) {
            return;
        }
        if (!json.isObject()) {
            throw wrong("/initial", json, "an object with the value that each variable has before the first event");
        }
        Map<String, Value> values = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> e : json.properties()) {
            Variable known = variables.stream().filter(v -> v.name().equals(e.getKey())).findFirst().orElse(null);
            // Whole, also where a line tells the value at one node, which is of another type.
            ValueType type = known == null || known.loggedAs() == LoggedAs.NODE ? ValueType.Any.ANY : known.type();
            values.put(e.getKey(), value(type, e.getValue(), "/initial/" + e.getKey()));
        }
        initial = values;
    }

    private void clock(JsonNode json) {
        if (json.isObject()) {
            object(json, "/clock", "at", "nodes", "optional");
            clock = new Place(pointer(json.path("at"), "/clock/at"), null, ValueType.Any.ANY, flag(json, "/clock", "optional"));
            clockNodes = json.has("nodes") ? strings(json, "nodes") : null;
        } else if (!json.isMissingNode()) {
            clock = new Place(pointer(json, "/clock"), null, ValueType.Any.ANY, false);
        }
    }

    private void action(JsonNode json) {
        if (json.isObject()) {
            object(json, "/action", "at", "names", "others", "optional");
            JsonNode at = json.path("at");
            if (at.isArray()) {
                if (at.size() < 2) {
                    throw wrong("/action/at", at, "a pointer, or an array of two or more");
                }
                for (int i = 1; i < at.size(); i++) {
                    actionRest.add(new Place(pointer(at.get(i), "/action/at/" + i), null, ValueType.Str.STR, true));
                }
                if (!json.has("names")) {
                    throw error("/action", "an action named by several fields and no \"names\"", "\"names\": {\""
                            + "the fields' values with a blank between them\": \"Action\"}", "Say which action each is");
                }
                at = at.get(0);
            }
            action = new Place(pointer(at, "/action/at"), null, ValueType.Str.STR, flag(json, "/action", "optional"));
            JsonNode names = json.path("names");
            Map<String, String> renamed = new LinkedHashMap<>();
            for (Map.Entry<String, JsonNode> e : names.properties()) {
                if (!e.getValue().isTextual()) {
                    throw wrong("/action/names/" + e.getKey(), e.getValue(), "the name of an action of the specification");
                }
                renamed.put(e.getKey(), e.getValue().textValue());
            }
            if (!names.isMissingNode() && !names.isObject()) {
                throw wrong("/action/names", names, "an object from names in the log to actions");
            }
            actionNames = renamed;
            skipsOthers = json.has("others");
            if (skipsOthers && states) {
                throw error("/action/others", "actions skipped in a log of states (\"log\":\"itf\")", "none", "Remove it: "
                        + "the state after an action that is left out would not follow from the one before");
            }
            if (skipsOthers && !"skip".equals(json.get("others").textValue())) {
                throw wrong("/action/others", json.get("others"), "\"skip\"");
            } else if (skipsOthers && renamed.isEmpty()) {
                throw error("/action/others", "all actions skipped that \"names\" does not have, and no \"names\"",
                        "\"names\": {\"log's name\": \"Action\"}", "Name the lines that are events");
            }
        } else if (!json.isMissingNode()) {
            action = new Place(pointer(json, "/action"), null, ValueType.Str.STR, false);
        }
    }

    private void arguments(JsonNode json) {
        if (!json.isMissingNode() && !json.isObject()) {
            throw wrong("/arguments", json, "an object from actions to their arguments");
        }
        for (Map.Entry<String, JsonNode> a : json.properties()) {
            String here = "/arguments/" + a.getKey();
            if (!a.getValue().isObject()) {
                throw wrong(here, a.getValue(), "an object from arguments to their places");
            }
            Map<String, Place> places = new LinkedHashMap<>();
            for (Map.Entry<String, JsonNode> e : a.getValue().properties()) {
                places.put(e.getKey(), place(e.getValue(), here + "/" + e.getKey(), ValueType.Any.ANY));
            }
            arguments.put(a.getKey(), places);
        }
    }

    private void variables(JsonNode json) {
        if (!json.isMissingNode() && !json.isObject()) {
            throw wrong("/variables", json, "an object from variables to their places");
        }
        for (Map.Entry<String, JsonNode> e : json.properties()) {
            String here = "/variables/" + e.getKey();
            JsonNode v = e.getValue();
            if (v.isTextual()) {
                variables.add(new Variable(e.getKey(), everywhere(new Place(pointer(v, here), null, ValueType.Any.ANY, !states)),
                        ValueType.Any.ANY, LoggedAs.VALUE, null));
                continue;
            }
            object(v, here, "at", "actions", "as", "type", "initially");
            LoggedAs loggedAs = switch (text(v, here, "as", "value")) {
                case "value" -> LoggedAs.VALUE;
                case "node" -> LoggedAs.NODE;
                case "updates" -> LoggedAs.UPDATES;
                default -> throw wrong(here + "/as", v.get("as"), "\"value\", \"node\" or \"updates\"");
            };
            ValueType type = type(v, here);
            Places places;
            if (v.has("actions")) {
                places = byAction(v, here, (place, at) -> changed(place, at, type));
            } else {
                JsonPointer at = states && !v.has("at") ? JsonPointer.empty().appendProperty(e.getKey())
                        : pointer(v.path("at"), here + "/at");
                places = everywhere(new Place(at, null, type, !states));
            }
            variables.add(new Variable(e.getKey(), places, type, loggedAs, v.get("initially")));
        }
    }

    private Places node(JsonNode json) {
        if (!json.has("actions")) {
            return everywhere(place(json, "/node", ValueType.Any.ANY));
        }
        object(json, "/node", "actions");
        return byAction(json, "/node", (place, here) -> place(place, here, ValueType.Any.ANY));
    }

    private static Places everywhere(Place place) {
        return new Places(Map.of(OTHERS, place));
    }

    /** Reads places that differ from action to action: {@code {"actions":{"Action":PLACE,"*":PLACE}}}. */
    private Places byAction(JsonNode json, String here, BiFunction<JsonNode, String, Place> place) {
        JsonNode actions = json.get("actions");
        if (json.has("at") || json.has("is") || states || !actions.isObject() || actions.isEmpty()) {
            throw error(here, json.toString(), "one place (\"at\"), or in a log of events one for each action: "
                    + "\"actions\": {\"Action\": \"/pointer\", \"*\": \"/pointer\"}", "Say one of them");
        }
        Map<String, Place> places = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> e : actions.properties()) {
            places.put(e.getKey(), place.apply(e.getValue(), here + "/actions/" + e.getKey()));
        }
        return new Places(places);
    }

    /** Reads where a variable's new value stands; a line that does not have it says nothing of the variable. */
    private Place changed(JsonNode json, String here, ValueType type) {
        if (json.isObject()) {
            object(json, here, "at", "is", "type");
        }
        Place place = place(json, here, type);
        return new Place(place.at(), place.is(), place.type(), true);
    }

    private Place place(JsonNode json, String here, ValueType untyped) {
        if (json.isTextual()) {
            return new Place(pointer(json, here), null, untyped, false);
        }
        object(json, here, "at", "is", "type", "optional");
        if (json.has("at") == json.has("is")) {
            throw error(here, json.has("at") ? "both \"at\" and \"is\"" : "neither \"at\" nor \"is\"",
                    "{\"at\":\"/pointer\"} or {\"is\":value}", "Say where it stands, or what it always is");
        }
        return new Place(json.has("at") ? pointer(json.get("at"), here + "/at") : null, json.get("is"),
                json.has("type") ? type(json, here) : untyped, flag(json, here, "optional"));
    }

    private Condition condition(JsonNode json, String here) {
        object(json, here, "at", "is", "missing");
        boolean missing = flag(json, here, "missing");
        if (missing == json.has("is")) {
            throw error(here, "a condition with " + (missing ? "both" : "neither") + " \"is\" " + (missing ? "and" : "nor")
                    + " \"missing\"", "{\"at\":\"/pointer\",\"is\":value} or {\"at\":\"/pointer\",\"missing\":true}",
                    "Say one of them");
        }
        return new Condition(pointer(json.path("at"), here + "/at"), json.get("is"), missing);
    }

    private ValueType type(JsonNode json, String here) {
        String text = text(json, here, "type", "Any");
        try {
            return ValueType.parse(text);
        } catch (ValueType.Mismatch e) {
            throw error(here + "/type", e.found(), e.expected(), "Correct the type");
        }
    }

    private Value value(ValueType type, JsonNode json, String here) {
        try {
            return type.read(json);
        } catch (ValueType.Mismatch e) {
            throw error(here, e.found(), e.expected(), "Correct the value");
        }
    }

    private JsonPointer pointer(JsonNode json, String here) {
        if (json.isTextual()) {
            try {
                return JsonPointer.compile(json.textValue());
            } catch (IllegalArgumentException e) {
                // Reported below.
            }
        }
        throw wrong(here, json, "a JSON pointer, such as \"/event\" (RFC 6901)");
    }

    private void object(JsonNode json, String here, String... known) {
        if (!json.isObject()) {
            throw wrong(here, json, "an object with " + String.join(", ", known));
        }
        for (Map.Entry<String, JsonNode> e : json.properties()) {
            if (!Arrays.asList(known).contains(e.getKey())) {
                throw error(here + "/" + e.getKey(), "the key \"" + e.getKey() + '"', "one of " + String.join(", ", known),
                        "Correct the key");
            }
        }
    }

    private String text(JsonNode json, String here, String key, String unless) {
        JsonNode found = json.path(key);
        if (found.isMissingNode() && unless != null) {
            return unless;
        }
        if (!found.isTextual()) {
            throw wrong(here + "/" + key, found, "a string as " + key);
        }
        return found.textValue();
    }

    private String oneOf(JsonNode json, String key, String... known) {
        String found = text(json, "", key, known[0]);
        if (!Arrays.asList(known).contains(found)) {
            throw wrong("/" + key, json.get(key), Arrays.stream(known).map(k -> '"' + k + '"').collect(Collectors.joining(" or ")));
        }
        return found;
    }

    private boolean flag(JsonNode json, String here, String key) {
        JsonNode found = json.path(key);
        if (!found.isMissingNode() && !found.isBoolean()) {
            throw wrong(here + "/" + key, found, "true or false");
        }
        return found.asBoolean(false);
    }

    private JsonNode array(JsonNode json, String key) {
        JsonNode found = json.path(key);
        if (!found.isMissingNode() && !found.isArray()) {
            throw wrong("/" + key, found, "an array");
        }
        return found;
    }

    private List<String> strings(JsonNode json, String key) {
        List<String> found = new ArrayList<>();
        for (JsonNode element : array(json, key)) {
            if (!element.isTextual()) {
                throw wrong("/" + key, element, "a string");
            }
            found.add(element.textValue());
        }
        return found;
    }

    private TraceFormatException wrong(String here, JsonNode found, String expected) {
        return error(here, found == null || found.isMissingNode() ? "nothing" : found.toString(), expected,
                "conformance/docs/mappings.md describes the mapping");
    }

    /** Returns an error at a place of this mapping, which is a JSON pointer. */
    TraceFormatException error(String here, String found, String expected, String remedy) {
        return new TraceFormatException(name, line(here), 0, found + (here.isEmpty() ? "" : " at " + here), expected, remedy);
    }

    /** Returns the line on which a place of this mapping stands, or what holds it. */
    private int line(String here) {
        String at = here;
        while (!lines.containsKey(at) && !at.isEmpty()) {
            at = at.substring(0, at.lastIndexOf('/'));
        }
        return lines.getOrDefault(at, 1);
    }
}
