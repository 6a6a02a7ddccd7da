package dev.synod.trace.reader.mapping;

import dev.synod.trace.HeaderOptions;
import dev.synod.trace.TraceNetwork;
import dev.synod.trace.Value;
import dev.synod.trace.reader.syntax.HeaderParser;
import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.LogSyntax;
import dev.synod.trace.reader.syntax.ValueType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ObjectNode;
import synod.shaded.jackson.databind.node.StringNode;

/** The content of a mapping, key by key. {@code conformance/docs/mappings.md} describes the keys. */
@NullMarked
public final class MappingKeys {
    public static final String FORMAT = "synod-mapping/1";
    /** Stands for all actions that are not named. */
    public static final String OTHERS = "*";

    private static final Pattern VARIABLE = Pattern.compile("[\\w:]+");
    private static final Pattern FIELD_OF_VARIABLE = Pattern.compile("(\\w+)((?:\\.\\w+)++)");

    public final MappingText text;
    public LogSyntax syntax = LogSyntax.JSON;
    public boolean states;
    String spec = "";
    @Nullable String nullConstant;
    @Nullable String self;
    Map<String, Value> constants = Map.of();
    /** The values that variables have before the first event. */
    public Map<String, Value> initial = Map.of();
    public List<String> hidden = List.of();
    public List<TraceNetwork> networks = List.of();
    public @Nullable Places node;
    public @Nullable Place clock;
    /** The nodes to which the elements of a clock that is an array belong. */
    @Nullable List<String> clockNodes;
    public @Nullable Timestamps time;
    /** Whether the lines are not in the order of the events, which their clocks or times give. */
    public boolean unordered;
    /** Whether that is so even for the lines of one node. */
    public boolean shuffled;
    /** The variables that have "initially" although they are not logged as updates. */
    final List<String> unusedInitially = new ArrayList<>();
    public boolean rotated;
    HeaderOptions options = HeaderOptions.DEFAULT;
    @Nullable Place action;
    /** The fields besides the first that name the action. */
    final List<Place> actionRest = new ArrayList<>();
    public final Map<String, String> actionNames = new LinkedHashMap<>();
    /** The rules for logged names that stand for no step, or for several. */
    final Map<String, Rule> namedRules = new LinkedHashMap<>();
    /** Whether a line is no event if its action has no name here. */
    boolean skipsOthers;
    public final Map<String, Map<String, Place>> arguments = new LinkedHashMap<>();
    public final List<Variable> variables = new ArrayList<>();
    public Rule.Expressions expressions = Rule.Expressions.NONE;
    List<Rule> rules = List.of();
    boolean absentIsUnlogged;
    /** The actions of which a line gives the variables as they were before. */
    public List<String> before = List.of();
    List<Condition> skip = List.of();
    List<JsonPointer> ignore = List.of();
    public @Nullable Condition end;

    public @Nullable RunKeys runs;
    @Nullable InstanceKeys instances;
    public @Nullable Condition setup;
    final Map<String, LoggedValue> loggedConstants = new LinkedHashMap<>();
    final Map<String, LoggedValue> loggedInitial = new LinkedHashMap<>();
    /** Whether a start in the middle of a run takes what {@code initial} leaves out from the initial predicate. */
    boolean restFromInit;

    private final RuleKeys ruleKeys;

    /** Where something stands in the lines of each action. */
    public record Places(Map<String, Place> byAction) {
        static Places everywhere(Place place) {
            return new Places(Map.of(OTHERS, place));
        }

        /** Returns where it stands in a line of this action; null if such a line does not give it. */
        @Nullable Place of(@Nullable String action) {
            Place own = action == null ? null : byAction.get(action);
            return own != null ? own : byAction.get(OTHERS);
        }
    }

    /** How a line gives a variable: by its value, by its value at the node that takes the step, or by what has changed in it. */
    enum LoggedAs { VALUE, NODE, UPDATES }

    /** A variable of the specification. */
    public record Variable(String name, Places places, ValueType type, LoggedAs loggedAs, @Nullable JsonNode initially) {}

    MappingKeys(MappingText text) {
        this.text = text;
        this.ruleKeys = new RuleKeys(text);
    }

    void read(JsonNode root) {
        text.object(root, "", "format", "log", "spec", "constants", "null", "self", "hidden", "node", "clock", "action",
                "arguments", "variables", "initial", "absent", "before", "skip", "ignore", "end", "rules", "checks", "let", "others",
                "start", "time", "order", "rotated", "pattern", "prefix", "text", "parse", "encoding", "runs", "setup", "multiline",
                "records", "network", "sent", "instances", "$schema");
        // Only editors use it.
        text.text(root, "", "$schema", "");
        if (!FORMAT.equals(text.text(root, "", "format", null))) {
            throw text.error("/format", "format " + root.path("format"), "\"" + FORMAT + "\"",
                    "This version of Synod reads " + FORMAT + " only");
        }
        syntax = SyntaxKeys.syntax(root, text);
        states = syntax.log().equals("itf");
        if (syntax.log().equals("shiviz")) {
            ((ObjectNode) root).putIfAbsent("node", new StringNode("/host"));
            ((ObjectNode) root).putIfAbsent("clock", new StringNode("/clock"));
            ((ObjectNode) root).putIfAbsent("order", new StringNode("clock"));
        }
        spec = text.text(root, "", "spec", "");
        nullConstant = name(root, "null");
        self = name(root, "self");
        hidden = text.strings(root, "hidden");
        constants = values(root, "constants", "an object with a value for each constant", (name, json) -> ValueType.Any.ANY);
        node = root.has("node") ? node(root.get("node")) : null;
        clock(root.path("clock"));
        action(root.path("action"));
        text.entries(root.path("arguments"), "/arguments", "an object that maps actions to their arguments")
                .forEach(e -> arguments.put(e.getKey(), ruleKeys.arguments(e.getValue(), "/arguments/" + e.getKey())));
        expressions = ruleKeys.expressions(root, "");
        variables(root.path("variables"));
        rules = text.each(root.path("rules"), "/rules", ruleKeys::rule);
        order(root);
        initial = values(root, "initial", "an object with the value that each variable has before the first event", this::initialType);
        absentIsUnlogged = text.oneOf(root, "", "absent", "unchanged", "any").equals("any");
        before = text.strings(root, "before");
        skip = text.each(root.path("skip"), "/skip", ruleKeys::condition);
        ignore = text.each(root.path("ignore"), "/ignore", text::unusedPointer);
        end = root.has("end") ? ruleKeys.condition(root.get("end"), "/end") : null;
        rotated = text.flag(root, "", "rotated");
        runs = root.has("runs") ? RunKeys.of(root, text, ruleKeys) : null;
        setup = root.has("setup") ? ruleKeys.condition(root.get("setup"), "/setup") : null;
        networks = root.has("network") ? networks(root.get("network")) : List.of();
        instances = root.has("instances") ? InstanceKeys.of(root.get("instances"), text, ruleKeys) : null;
        options = options.withInstances(instances == null ? null : instances.declared());
        checkConsistent(root);
    }

    private List<TraceNetwork> networks(JsonNode json) {
        try {
            return TraceNetwork.fromValue(text.value(ValueType.Any.ANY, json, "/network"));
        } catch (IllegalArgumentException e) {
            throw text.error("/network", String.valueOf(e.getMessage()), HeaderParser.NETWORK_FORMS, "Correct it");
        }
    }

    /** Returns whether a file may hold several runs. The second line of a ShiViz log can say so. */
    public boolean hasRuns() {
        return runs != null || syntax.log().equals("shiviz");
    }

    public boolean hasLoggedValues() {
        return !loggedConstants.isEmpty() || !loggedInitial.isEmpty();
    }

    Stream<LoggedValue> loggedValues() {
        return Stream.concat(loggedConstants.values().stream(), loggedInitial.values().stream());
    }

    /** Returns the variables that have an initial value. */
    public Stream<String> initialised() {
        return Stream.concat(initial.keySet().stream(), loggedInitial.keySet().stream());
    }

    /** Returns the type of a variable's initial value. It is whole, also where a line gives only the entry of its node. */
    private ValueType initialType(String name, JsonNode json) {
        Variable variable = variables.stream().filter(v -> v.name().equals(name)).findFirst().orElse(null);
        if (variable == null) {
            return ValueType.Any.ANY;
        }
        boolean typedByAction = variable.type() == ValueType.Any.ANY;
        ValueType type = typedByAction ? commonType(variable.places()) : variable.type();
        if (typedByAction || variable.loggedAs() == LoggedAs.NODE) {
            type = new ValueType.Initial(type.whole(), !options.midRun());
        }
        if (variable.loggedAs() != LoggedAs.NODE) {
            return options.midRun() ? type.whole() : type;
        }
        ValueType key = node == null ? ValueType.Any.ANY : commonType(node);
        if (json.isArray() || json.has("#tup")) {
            return new ValueType.Seq(type.whole());
        }
        return json.isObject() ? new ValueType.Fun(key, type.whole()) : ValueType.Any.ANY;
    }

    private static ValueType commonType(Places places) {
        List<ValueType> types = places.byAction().values().stream().map(Place::type).filter(type -> type != ValueType.Any.ANY).distinct()
                .toList();
        return types.size() == 1 ? types.get(0) : ValueType.Any.ANY;
    }

    /** Returns the kinds of values that nodes are declared to be; none unless every place of the node has a type. */
    List<String> nodeKinds() {
        Set<String> kinds = new TreeSet<>();
        for (Place place : node == null ? List.<Place>of() : node.byAction().values()) {
            ValueType type = place.type();
            if (type instanceof ValueType.Adapted adapted) {
                type = adapted.type();
                adapted.values().values().forEach(value -> kinds.add(kind(value)));
            }
            if (type == ValueType.Any.ANY) {
                return List.of();
            }
            kinds.add(type instanceof ValueType.Model ? "model" : type == ValueType.Int.INT ? "integer" : "string");
        }
        return List.copyOf(kinds);
    }

    private static String kind(Value node) {
        if (node instanceof Value.Model) {
            return "model";
        }
        return node instanceof Value.Str ? "string" : "integer";
    }

    private @Nullable String name(JsonNode root, String key) {
        String name = text.text(root, "", key, "");
        return name.isEmpty() ? null : name;
    }

    private void order(JsonNode root) {
        time = root.has("time") ? SyntaxKeys.time(root.get("time"), text) : null;
        String order = text.oneOf(root, "", "order", "file", "clock", "time");
        unordered = !order.equals("file");
        // Exporters group the records of a batch, by library for example, so their positions are no evidence against their times.
        boolean timedBatches = root.has("records") && time != null;
        shuffled = root.path("time").has("shuffled") ? text.flag(root.path("time"), "/time", "shuffled") : timedBatches;
        if (unordered && !root.has(order)) {
            throw text.error("/order", "an order by \"" + order + "\", and no such key", '"' + order + "\": \"/pointer\"",
                    "Give its pointer");
        }
        options = new HeaderOptions(text.oneOf(root, "", "start", "init", "mid-run").equals("mid-run"),
                text.oneOf(root, "", "others", "unchanged", "any").equals("any"), time == null ? 0 : time.skew());
    }

    /** Returns the rules, and those of the names that stand for no step or for several. */
    public Stream<Rule> allRules() {
        return Stream.concat(rules.stream(), namedRules.values().stream());
    }

    /** Returns whether some lines only give messages of an earlier step. */
    public boolean hasSendLines() {
        return allRules().anyMatch(Rule::onlySends);
    }

    private void checkConsistent(JsonNode root) {
        if (allRules().anyMatch(rule -> rule.steps().size() > 1 && rule.steps().stream().anyMatch(Rule.Step::onlySends))) {
            throw text.error("/rules", "messages without a step, among several steps", "messages of a step",
                    "Move \"sent\" into the step that sends them");
        }
        if (hasSendLines() && shuffled) {
            throw text.error("/rules", "lines that only send, in a log whose lines are shuffled", "lines in the order of each node",
                    "Log the messages in the line of their step");
        }
        boolean whole = variables.stream().allMatch(v -> v.loggedAs() == LoggedAs.VALUE);
        if (!before.isEmpty() && (!absentIsUnlogged || !hidden.isEmpty() || !whole)) {
            throw text.error("/before", "values before an action, beside hidden actions, variables that are not given whole, or "
                    + "without \"absent\":\"any\"", "none of these, since the values are then those after the event before",
                    "Log the values after the action, or compare them by \"checks\" with \"before\":true");
        }
        if ((!before.isEmpty() || variables.stream().anyMatch(v -> v.loggedAs() == LoggedAs.UPDATES))
                && allRules().anyMatch(rule -> rule.steps().size() > 1 || rule.steps().stream().anyMatch(Rule.Step::optional))) {
            throw text.error("/rules", "several or optional steps of a line, beside updates or \"before\"", "one step per line",
                    "Give the values by \"checks\" instead");
        }
        boolean readsSends = !expressions.sent().isEmpty()
                || allRules().flatMap(rule -> rule.steps().stream()).anyMatch(step -> !step.expressions().sent().isEmpty());
        if (readsSends == networks.isEmpty()) {
            throw text.error(readsSends ? "" : "/network", "only one of \"network\" and \"sent\"", "both or neither",
                    "Name the specification's variable under \"network\", and say under \"sent\" where a line has its messages");
        }
        if (!expressions.sent().isEmpty()
                && allRules().anyMatch(rule -> rule.steps().size() > 1 || rule.steps().stream().anyMatch(Rule.Step::optional))) {
            throw text.error("/sent", "messages of a whole line, beside lines with several or optional steps", "messages of a step",
                    "Move \"sent\" into the step that sends them");
        }
        if (instances != null && (!before.isEmpty() || runs != null && runs.earlier() == RunKeys.Earlier.CHECK)) {
            throw text.error("/instances", "instances beside \"before\" or \"earlier\":\"check\"", "only one of them", "Remove the other");
        }
        if (restFromInit && !options.midRun()) {
            throw text.error("/initial/*", "\"*\" without \"start\":\"mid-run\"", "both or neither", "Remove it");
        }
        if (options.midRun() && initialised().findAny().isEmpty() && !states) {
            throw text.error("/start", "a start in the middle of a run, and no \"initial\"", "the first state", "Give every variable");
        }
        for (String key : List.of("node", "clock", "skip", "end", "absent", "before", "initial", "rules", "time", "rotated", "parse",
                "runs", "setup", "instances")) {
            if (states && root.has(key)) {
                throw text.error("/" + key, "\"" + key + "\" for states (\"log\":\"itf\")", "none: each state gives every "
                        + "variable, and the file is whole", "Remove it");
            }
        }
        if (states && hasLoggedValues()) {
            throw text.error("/constants", "a value from the lines of a log of states", "the value itself", "Give it");
        }
        if (states && !whole) {
            throw text.error("/variables", "a variable that is not given whole", "\"as\":\"value\" for states (\"log\":\"itf\")",
                    "Remove \"as\"");
        }
    }

    private Map<String, Value> values(JsonNode root, String key, String expected, BiFunction<String, JsonNode, ValueType> types) {
        Map<String, Value> values = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> e : text.entries(root.path(key), "/" + key, expected)) {
            boolean ofVariable = key.equals("initial");
            LoggedValue logged = LoggedValue.of(e.getValue(), "/" + key + "/" + e.getKey(), variables.stream()
                    .filter(v -> ofVariable && v.name().equals(e.getKey())).map(v -> v.type().whole()).findFirst()
                    .orElse(ValueType.Any.ANY), text, ruleKeys);
            if (logged != null) {
                (ofVariable ? loggedInitial : loggedConstants).put(e.getKey(), logged);
                continue;
            } else if (ofVariable && e.getKey().equals(OTHERS)) {
                restFromInit = text.oneOf(root.get(key), "/initial", OTHERS, "init").equals("init");
                continue;
            }
            ValueType type = e.getValue().has("#tla") ? ValueType.Any.ANY : types.apply(e.getKey(), e.getValue());
            values.put(e.getKey(), text.value(type, e.getValue(), "/" + key + "/" + e.getKey()));
        }
        return values;
    }

    private void clock(JsonNode json) {
        if (json.isObject()) {
            text.object(json, "/clock", "at", "nodes", "optional");
            clock = new Place(text.pointer(json.path("at"), "/clock/at"), null, ValueType.Any.ANY, text.flag(json, "/clock", "optional"));
            clockNodes = json.has("nodes") ? text.strings(json, "nodes") : null;
        } else if (!json.isMissingNode()) {
            clock = new Place(text.pointer(json, "/clock"), null, ValueType.Any.ANY, false);
        }
    }

    private void action(JsonNode json) {
        if (!json.isObject()) {
            action = json.isMissingNode() ? null : new Place(text.pointer(json, "/action"), null, ValueType.Str.STR, false);
            return;
        }
        text.object(json, "/action", "at", "names", "others", "optional");
        JsonNode at = json.path("at");
        if (at.isArray()) {
            if (at.size() < 2) {
                throw text.wrong("/action/at", at, "a pointer, or an array of two or more");
            }
            for (int i = 1; i < at.size(); i++) {
                actionRest.add(new Place(text.pointer(at.get(i), "/action/at/" + i), null, ValueType.Str.STR, true));
            }
            if (!json.has("names")) {
                throw text.error("/action", "an action named by several fields and no \"names\"", "\"names\": {\""
                        + "the fields' values separated by spaces\": \"Action\"}", "Say which action each is");
            }
            at = at.get(0);
        }
        action = new Place(text.pointer(at, "/action/at"), null, ValueType.Str.STR, text.flag(json, "/action", "optional"));
        text.entries(json.path("names"), "/action/names", "an object that maps names in the log to actions")
                .forEach(e -> actionName(e.getKey(), e.getValue()));
        skipsOthers = json.has("others");
        if (states && (skipsOthers || !namedRules.isEmpty())) {
            throw text.error("/action/others", "actions skipped in a log of states (\"log\":\"itf\")", "none", "Remove it: "
                    + "the state after an action that is left out would not follow from the one before");
        } else if (skipsOthers && !"skip".equals(json.get("others").stringValue(null))) {
            throw text.wrong("/action/others", json.get("others"), "\"skip\"");
        } else if (skipsOthers && actionNames.isEmpty() && namedRules.isEmpty()) {
            throw text.error("/action/others", "all actions skipped that \"names\" does not have, and no \"names\"",
                    "\"names\": {\"log's name\": \"Action\"}", "Name the lines that are events");
        }
    }

    private void actionName(String logged, JsonNode json) {
        String here = "/action/names/" + logged;
        if (json.isString()) {
            actionNames.put(logged, json.stringValue());
        } else if (json.isNull() || json.isArray()) {
            ObjectNode rule = JsonTrees.NODES.objectNode().set("steps", json.isNull() ? JsonTrees.NODES.arrayNode() : json);
            namedRules.put(logged, new Rule(new Condition(record -> true, List.of(), '"' + logged + "\" (no step)"),
                    ruleKeys.rule(rule, here).steps()));
        } else {
            throw text.wrong(here, json, "the name of an action of the specification, an array of steps, or null");
        }
    }

    private void variables(JsonNode json) {
        for (Map.Entry<String, JsonNode> e : text.entries(json, "/variables", "an object that maps variables to pointers")) {
            String here = "/variables/" + e.getKey();
            JsonNode v = e.getValue().isString() ? JsonTrees.NODES.objectNode().set("at", e.getValue()) : e.getValue();
            text.object(v, here, "at", "actions", "as", "type", "initially", "values", "partial");
            LoggedAs loggedAs = switch (text.text(v, here, "as", "value")) {
                case "value" -> LoggedAs.VALUE;
                case "node" -> LoggedAs.NODE;
                case "updates" -> LoggedAs.UPDATES;
                default -> throw text.wrong(here + "/as", v.get("as"), "\"value\", \"node\" or \"updates\"");
            };
            ValueType type = text.type(v, here, ValueType.Any.ANY);
            Places places = v.has("actions") ? byAction(v, here, (place, at) -> changed(place, at, type))
                    : Places.everywhere(new Place(states && !v.has("at") ? JsonPointer.empty().appendProperty(e.getKey())
                            : text.pointer(v.path("at"), e.getValue().isString() ? here : here + "/at"), null, type, !states));
            if (v.has("initially") && loggedAs != LoggedAs.UPDATES) {
                unusedInitially.add(e.getKey());
            }
            if (states || VARIABLE.matcher(e.getKey()).matches()) {
                variables.add(new Variable(e.getKey(), places, type, loggedAs, v.get("initially")));
            } else {
                expression(e.getKey(), v.has("actions") ? null : places.of(null), loggedAs, here);
            }
        }
    }

    /** Adds a check for an entry of {@code variables} that is an expression, such as {@code Len(queue)} or {@code state.term}. */
    private void expression(String expression, @Nullable Place place, LoggedAs loggedAs, String here) {
        Matcher field = FIELD_OF_VARIABLE.matcher(expression);
        if (place == null || loggedAs == LoggedAs.UPDATES || loggedAs == LoggedAs.NODE && !field.matches()) {
            throw text.error(here, "an expression with \"as\" or \"actions\"", "a variable", "List it under \"checks\"");
        }
        List<Rule.Check> checks = new ArrayList<>(expressions.checks());
        checks.add(Rule.Check.of(Condition.ALWAYS, loggedAs == LoggedAs.NODE ? field.group(1) + "[node]" + field.group(2) : expression,
                place, false));
        expressions = new Rule.Expressions(checks, expressions.names(), expressions.sent());
    }

    private Places node(JsonNode json) {
        if (!json.has("actions")) {
            return Places.everywhere(text.place(json, "/node", ValueType.Any.ANY));
        }
        text.object(json, "/node", "actions");
        return byAction(json, "/node", (place, here) -> text.place(place, here, ValueType.Any.ANY));
    }

    /** Reads places that differ from action to action: {@code {"actions":{"Action":PLACE,"*":PLACE}}}. */
    private Places byAction(JsonNode json, String here, BiFunction<JsonNode, String, Place> place) {
        JsonNode actions = json.get("actions");
        if (json.has("at") || json.has("is") || states || !actions.isObject() || actions.isEmpty()) {
            throw text.error(here, json.toString(), "one pointer (\"at\"), or in a log of events one for each action: "
                    + "\"actions\": {\"Action\": \"/pointer\", \"*\": \"/pointer\"}", "Give one of them");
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
            text.object(json, here, "at", "is", "type", "values", "partial");
        }
        Place place = text.place(json, here, type);
        return new Place(place.at(), place.is(), place.type(), true);
    }

    /** Returns a constant that is the set of a field's values in a run. */
    public Optional<String> collectedConstant() {
        return loggedConstants.entrySet().stream().filter(constant -> constant.getValue().kind().equals(LoggedValue.ALL))
                .map(Map.Entry::getKey).findFirst();
    }
}
