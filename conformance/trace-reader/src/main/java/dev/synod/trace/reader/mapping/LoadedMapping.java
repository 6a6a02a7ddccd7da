package dev.synod.trace.reader.mapping;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.mapping.MappingKeys.LoggedAs;
import dev.synod.trace.reader.mapping.MappingKeys.Places;
import dev.synod.trace.reader.mapping.MappingKeys.Variable;
import dev.synod.trace.reader.syntax.InputLimits;
import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.Pointers;
import dev.synod.trace.reader.syntax.ValueType;
import dev.synod.trace.reader.syntax.WholeFile;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/** A mapping that is loaded: says which rule and places apply to a line, and what the header of its trace is. */
@NullMarked
public final class LoadedMapping {
    /** What messages call a header that a mapping gives. */
    public static final String ORIGIN = "the mapping";
    private static final String OTHERS = MappingKeys.OTHERS;
    private static final int MOST_TREES = 10_000;

    private final MappingKeys keys;
    /** The places that are read or ignored, by the actions of which the mapping speaks, and by its rules. */
    private final Map<String, ReadPlaces> accounted = new ConcurrentHashMap<>();
    private final Map<Rule, ReadPlaces> accountedByRule = Collections.synchronizedMap(new IdentityHashMap<>());

    private final Map<List<Object>, TraceHeader> headers = new ConcurrentHashMap<>();
    private final Map<Object, ReadPlaces> trees = new ConcurrentHashMap<>();
    private final List<JsonPointer> runFields;
    private final List<StepField> stepFields;
    private final List<String> expressions;
    private final boolean listsSkipped;

    private LoadedMapping(MappingKeys keys) {
        this.keys = keys;
        runFields = Stream.concat(Stream.ofNullable(keys.runs).flatMap(RunKeys::places),
                Stream.ofNullable(keys.instances).flatMap(InstanceKeys::places)).toList();
        stepFields = findStepFields();
        expressions = findExpressions();
        listsSkipped = !keys.skip.isEmpty() || keys.allRules().anyMatch(rule -> rule.steps().isEmpty());
    }

    /** Parses a mapping, given its name for errors. */
    public static LoadedMapping of(byte[] bytes, String name) {
        try {
            MappingKeys keys = new MappingKeys(new MappingText(name));
            keys.read(keys.text.parse(WholeFile.bytes(new ByteArrayInputStream(bytes), name, null)));
            return new LoadedMapping(keys);
        } catch (JacksonException e) {
            int line = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNr());
            throw new TraceFormatException(name, line, 0, InputLimits.problem(e),
                    "a mapping, {\"format\":\"" + MappingKeys.FORMAT + "\",...}", "Correct the file");
        }
    }

    /** Returns the mapping of a behaviour in the Informal Trace Format whose variables have the types that the file shows. */
    public static LoadedMapping ofStates(String name, List<String> variables, List<String> ignored) {
        MappingKeys keys = new MappingKeys(new MappingText(name));
        keys.states = true;
        for (String variable : variables) {
            JsonPointer at = JsonPointer.empty().appendProperty(variable);
            keys.variables.add(new Variable(variable, Places.everywhere(new Place(at, null, ValueType.Any.ANY, false)),
                    ValueType.Any.ANY, LoggedAs.VALUE, null));
        }
        keys.ignore = ignored.stream().map(key -> JsonPointer.empty().appendProperty(key)).toList();
        return new LoadedMapping(keys);
    }

    public MappingKeys keys() {
        return keys;
    }

    /** Returns the TLA+ expressions of all checks. */
    public List<String> expressions() {
        return expressions;
    }

    private List<String> findExpressions() {
        return Stream.concat(Stream.of(keys.expressions),
                keys.allRules().flatMap(rule -> rule.steps().stream()).map(Rule.Step::expressions))
                .flatMap(all -> all.checks().stream()).map(Rule.Check::expression).distinct().toList();
    }

    /** Returns an error in the header, which is that of this mapping. */
    public String headerError(String error) {
        return keys.text.name() + ": " + error;
    }

    // -- what readers ask --------------------------------------------------------------------------------------------

    /**
     * Returns the constants' values, those of the mapping and those given.
     *
     * @throws TraceFormatException if a constant has two values
     */
    public Map<String, Value> constants(Map<String, Value> given) {
        for (String constant : given.keySet()) {
            if (keys.constants.containsKey(constant) || keys.loggedConstants.containsKey(constant)) {
                throw error("/constants/" + constant, "a value of " + constant, "none, since the configuration gives one",
                        "Give each constant's value once");
            }
        }
        Map<String, Value> all = new LinkedHashMap<>(keys.constants);
        all.putAll(given);
        return all;
    }

    /** Returns whether the lines of some events give the variables as they were before them. */
    public boolean logsEarlierValues() {
        return !keys.before.isEmpty();
    }

    /** Returns the header of a mapping that takes no values from the log. All runs have the same. */
    public TraceHeader fixedHeader(Map<String, Value> given) {
        return headers.computeIfAbsent(List.of(List.copyOf(given.keySet()), List.copyOf(given.values())),
                key -> header(constants(given), Map.of()));
    }

    public TraceHeader header(Map<String, Value> all, Map<String, Value> initial) {
        Map<String, Value> given = new LinkedHashMap<>(all);
        if (keys.nullConstant != null && new Value.Model(keys.nullConstant).equals(given.get(keys.nullConstant))) {
            given.remove(keys.nullConstant);
        }
        Map<String, Value> before = new LinkedHashMap<>(keys.initial);
        before.putAll(initial);
        TraceHeader header =
                TraceHeader.of(keys.spec).withConstants(given).withNullConstant(keys.nullConstant).withSelf(keys.self)
                        .withObserved(named(LoggedAs.NODE)).withShared(shared()).withHidden(keys.hidden).withInitial(before)
                        .withOptions(keys.options);
        List<String> kinds = keys.nodeKinds();
        Map<String, Value> source = new LinkedHashMap<>();
        if (!kinds.isEmpty()) {
            source.put("nodeTypes", Value.set(kinds.stream().map(Value::of).toList()));
        }
        if (keys.restFromInit) {
            source.put("otherVariables", Value.of("init"));
        }
        header = source.isEmpty() ? header : header.withSource(source);
        return keys.absentIsUnlogged ? header.asSampled() : header;
    }

    /** Returns the header of a run that began before the log, and may be in any reachable state. */
    public TraceHeader headerOfEarlierRun(Map<String, Value> constants) {
        TraceHeader header = header(constants, Map.of());
        Map<String, Value> source = new LinkedHashMap<>(header.source());
        source.put("beganEarlier", Value.of(true));
        return header.withInitial(Map.of()).withSource(source)
                .withOptions(keys.options.startingMidRun());
    }

    private List<String> named(LoggedAs loggedAs) {
        return keys.variables.stream().filter(v -> v.loggedAs() == loggedAs).map(Variable::name).toList();
    }

    private List<String> shared() {
        return keys.variables.stream().filter(v -> v.loggedAs() != LoggedAs.NODE).map(Variable::name).toList();
    }

    List<JsonPointer> ignored() {
        return keys.ignore;
    }

    /** Returns whether the mapping has a name for the action that is logged with these values. */
    boolean names(String logged) {
        return keys.actionNames.containsKey(logged);
    }

    String actionName(String logged) {
        return keys.actionNames.getOrDefault(logged, logged);
    }

    Map<String, Place> arguments(Rule.Step step) {
        if (step.arguments() != null) {
            return step.arguments();
        }
        return step.stutter() ? Map.of() : arguments(step.action());
    }

    Map<String, Place> arguments(@Nullable String actionName) {
        Map<String, Place> found = actionName == null ? null : keys.arguments.get(actionName);
        return found == null ? keys.arguments.getOrDefault(OTHERS, Map.of()) : found;
    }

    List<Variable> variables() {
        return keys.variables;
    }

    /** Returns whether the line of an event gives the variables as they were before it. */
    public boolean logsEarlierValues(TraceEvent event) {
        return event.action() != null && keys.before.contains(event.action());
    }

    boolean absentIsUnlogged() {
        return keys.absentIsUnlogged;
    }

    /**
     * A line that is no event.
     *
     * @param kind  what it is, as a person would say it
     * @param meant whether the mapping lists such lines, and does not only lack a name for them
     */
    public record Skipped(String kind, boolean meant) {}

    /** Returns the rule that says which steps a line stands for; null if its action alone says that. */
    public @Nullable Rule rule(JsonNode line) {
        for (Rule rule : keys.rules) {
            if (rule.when().holds(line)) {
                return rule;
            }
        }
        return keys.namedRules.isEmpty() ? null : keys.namedRules.get(logged(line));
    }

    /** Returns what a line is that is no event; null for an event. */
    public @Nullable Skipped skipped(JsonNode line, @Nullable Rule rule) {
        for (Condition condition : keys.skip) {
            if (condition.holds(line)) {
                return new Skipped(condition.toString(), true);
            }
        }
        if (rule != null) {
            return rule.steps().isEmpty() ? new Skipped(rule.when().toString(), true) : null;
        } else if (!keys.skipsOthers) {
            return null;
        }
        String logged = logged(line);
        if (logged == null) {
            Place action = Objects.requireNonNull(keys.action);
            return action.optional() ? null : new Skipped("no " + action.at(), false);
        }
        return keys.actionNames.containsKey(logged) ? null : new Skipped(Skips.named(logged), false);
    }

    /** Returns the fields that say what kind of line it is: those of the action, or else those that rules test first. */
    List<JsonPointer> kindFields() {
        return Stream.concat(Stream.concat(Stream.ofNullable(keys.action), keys.actionRest.stream()).map(Place::at),
                keys.rules.stream().flatMap(rule -> rule.when().places().stream().limit(1))).toList();
    }

    /** Returns what reports call the kind of a line that is a step: its logged name, or else its actions. */
    public String kindOf(JsonNode line, @Nullable Rule rule) {
        String logged = loggedName(line);
        if (logged != null || rule == null) {
            return Objects.requireNonNullElse(logged, "any action");
        }
        List<String> actions = rule.steps().stream().map(Rule.Step::action).filter(Objects::nonNull).distinct().toList();
        return actions.isEmpty() ? rule.when().toString() : String.join(" + ", actions);
    }

    /** Returns the fields that say to which run a line belongs. */
    public List<JsonPointer> runFields() {
        return runFields;
    }

    /** Returns some places as a tree, given a key that determines them. */
    ReadPlaces tree(Object key, Supplier<List<JsonPointer>> places) {
        ReadPlaces known = trees.get(key);
        if (known != null) {
            return known;
        } else if (trees.size() > MOST_TREES) {
            trees.clear();
        }
        return trees.computeIfAbsent(key, absent -> {
            ReadPlaces tree = new ReadPlaces();
            places.get().forEach(tree::add);
            return tree;
        });
    }

    /** Returns whether the mapping lists lines that are no events. */
    boolean listsSkipped() {
        return listsSkipped;
    }

    /** Returns whether a line that the mapping lists as no step may give a variable, which is then compared with the lines before it. */
    public boolean comparesSkippedLines() {
        return listsSkipped && !keys.variables.isEmpty();
    }

    /** Returns whether a line is an object that the mapping does not skip. */
    public boolean isStep(JsonNode line) {
        return line.isObject() && skipped(line, rule(line)) == null;
    }

    /** Returns whether a value is a record of such a log as the mapping describes, and not just any object. */
    public boolean isRecordOfLog(JsonNode line) {
        return line.isObject() && (keys.action == null || keys.action.optional() || logged(line) != null || rule(line) != null);
    }

    /** Returns whether the mapping says how a whole log or run ends. */
    public boolean needsEnd() {
        return keys.end != null || keys.runs != null && keys.runs.last() != null;
    }

    /** Returns whether a line only gives messages of an earlier step. */
    public boolean onlySends(JsonNode line) {
        Rule rule = keys.hasSendLines() && isStep(line) ? rule(line) : null;
        return rule != null && rule.onlySends();
    }

    /** Returns whether a line that is no step gives a variable, a constant or an initial value. */
    public boolean givesValues(JsonNode line) {
        for (Variable variable : keys.variables) {
            Place place = variable.places().of(loggedAction(line));
            if (place != null && place.at() != null && !place.in(line).isMissingNode()) {
                return true;
            }
        }
        return keys.hasLoggedValues() && keys.loggedValues().filter(value -> value.when().holds(line))
                .flatMap(value -> value.places().stream()).anyMatch(place -> !place.in(line).isMissingNode());
    }

    /** Returns the error of a check whose expression cannot be used. */
    public TraceFormatException checkError(String expression, String found) {
        return error(keys.text.checks.getOrDefault(expression, "/variables"), found, "an expression about the specification",
                "Correct the check");
    }

    /**
     * A field that tells of a step: an argument of it, or a variable that it gives.
     *
     * @param read what the mapping reads it as
     */
    record StepField(JsonPointer at, String read) {}

    /** Returns whether a line has a field. Many loggers write null where there is nothing; that is a value only with a null constant. */
    boolean has(JsonNode line, StepField field) {
        JsonNode found = Pointers.at(line, field.at());
        return !found.isMissingNode() && !(found.isNull() && keys.nullConstant == null);
    }

    /** Returns the fields that tell of a step, but not those that say who took it, when, or what the line is: others have these, too. */
    List<StepField> stepFields() {
        return stepFields;
    }

    private List<StepField> findStepFields() {
        Set<JsonPointer> common = new HashSet<>();
        Stream.of(Stream.ofNullable(keys.node).flatMap(n -> n.byAction().values().stream()), Stream.ofNullable(keys.clock),
                        Stream.ofNullable(keys.action), keys.actionRest.stream(),
                        keys.arguments.values().stream().flatMap(places -> Stream.ofNullable(places.get(keys.self))))
                .flatMap(places -> places).filter(place -> place.at() != null).forEach(place -> common.add(place.at()));
        Stream.ofNullable(keys.runs).flatMap(runs -> runs.by().stream()).forEach(common::add);
        Stream.ofNullable(keys.instances).map(instances -> instances.by().at()).forEach(common::add);
        List<StepField> fields = new ArrayList<>();
        keys.variables.forEach(v -> v.places().byAction().forEach((of, place) -> add(fields, common, place, v.name(), of)));
        keys.arguments.forEach((of, places) -> places.forEach((name, place) -> add(fields, common, place, "the argument " + name, of)));
        keys.expressions.checks().forEach(check -> add(fields, common, check.value(), check.expression(), OTHERS));
        keys.allRules().flatMap(rule -> rule.steps().stream()).filter(step -> step.arguments() != null).forEach(step ->
                step.arguments().forEach((name, place) -> add(fields, common, place, "the argument " + name, OTHERS)));
        return fields;
    }

    private static void add(List<StepField> fields, Set<JsonPointer> common, Place place, String name, String action) {
        if (place.at() != null && !common.contains(place.at())) {
            fields.add(new StepField(place.at(), name + (action.equals(OTHERS) ? "" : " of " + action)));
        }
    }

    /** Returns the action of a line, or null if it has none. */
    public @Nullable String loggedAction(JsonNode line) {
        String logged = loggedName(line);
        return logged == null ? null : actionName(logged);
    }

    /** Returns the action of a line as the log calls it, or null if it has none. */
    @Nullable String loggedName(JsonNode line) {
        return keys.action == null ? null : logged(line);
    }

    /** Returns the names that lines have for actions, if there are lines that are no events; else none. */
    Set<String> namesToMeet() {
        return keys.skipsOthers || !keys.skip.isEmpty() ? Collections.unmodifiableSet(keys.actionNames.keySet()) : Set.of();
    }

    /** Returns the names of the actions that the mapping speaks of, in the log and in the specification. */
    Set<String> knownNames() {
        Set<String> names = new LinkedHashSet<>(keys.actionNames.keySet());
        names.addAll(keys.actionNames.values());
        names.addAll(keys.arguments.keySet());
        keys.variables.forEach(v -> names.addAll(v.places().byAction().keySet()));
        return names;
    }

    /** Returns the action's name in a line; if several fields name it, their values with blanks between them. Null for none. */
    @Nullable String logged(JsonNode line) {
        JsonNode first = Pointers.at(line, Objects.requireNonNull(Objects.requireNonNull(keys.action).at()));
        if (first.isMissingNode()) {
            return null;
        }
        if (keys.actionRest.isEmpty()) {
            return text(first);
        }
        StringBuilder all = new StringBuilder(text(first));
        for (Place place : keys.actionRest) {
            JsonNode found = Pointers.at(line, Objects.requireNonNull(place.at()));
            // That a field is not there tells actions apart, too.
            all.append(' ').append(found.isMissingNode() ? "-" : text(found));
        }
        return all.toString();
    }

    private static String text(JsonNode node) {
        return node.isValueNode() ? JsonTrees.text(node) : node.toString();
    }

    /** Returns why a log without the line that ends it has none. */
    public String missingEnd() {
        if (keys.runs != null && keys.runs.last() != null) {
            return "the run lacks its last step, which the mapping defines as one with " + keys.runs.last();
        }
        return keys.end == null ? "the mapping does not say which line ends a complete log (\"end\")"
                : "no line ends the log, which the mapping defines as one with " + keys.end;
    }

    /** Returns whether a line describes the start of a run if it comes before the first step of its node. */
    public boolean mayBeSetup(JsonNode line) {
        return keys.setup != null && keys.setup.holds(line);
    }

    public boolean ends(JsonNode line) {
        return keys.end != null && keys.end.holds(line);
    }

    /** Returns the first key of a line of this action that the mapping neither reads nor ignores, or null. */
    @Nullable JsonPointer unused(JsonNode line, @Nullable String actionName, @Nullable Rule rule) {
        // What is read in the lines of one action alone is as unknown as a misspelt key in those of another.
        ReadPlaces known = rule == null && actionName != null ? accounted.get(actionName) : null;
        if (known != null) {
            return known.unused(line);
        }
        return (rule != null ? accountedByRule.computeIfAbsent(rule, this::accounted)
                : accounted.computeIfAbsent(speaksOf(actionName) ? actionName : OTHERS, this::accounted)).unused(line);
    }

    private boolean speaksOf(@Nullable String actionName) {
        return actionName != null && (keys.arguments.containsKey(actionName)
                || keys.node != null && keys.node.byAction().containsKey(actionName)
                || keys.variables.stream().anyMatch(v -> v.places().byAction().containsKey(actionName)));
    }

    private ReadPlaces accounted(Rule rule) {
        ReadPlaces places = new ReadPlaces();
        for (Rule.Step step : rule.steps()) {
            addCommon(places, step.action());
            arguments(step).values().forEach(places::add);
            step.when().places().forEach(places::add);
            add(places, step.expressions());
        }
        return places;
    }

    private ReadPlaces accounted(@Nullable String actionName) {
        ReadPlaces places = new ReadPlaces();
        addCommon(places, actionName);
        arguments(actionName).values().forEach(places::add);
        return places;
    }

    private static void add(ReadPlaces places, Rule.Expressions expressions) {
        expressions.places().forEach(places::add);
        expressions.checks().forEach(check -> check.when().places().forEach(places::add));
        expressions.sent().forEach(send -> send.when().places().forEach(places::add));
    }

    private void addCommon(ReadPlaces places, @Nullable String actionName) {
        places.add(keys.node == null ? null : keys.node.of(actionName));
        places.add(keys.clock);
        places.add(keys.action);
        keys.actionRest.forEach(places::add);
        keys.variables.forEach(v -> places.add(v.places().of(actionName)));
        Stream.of(keys.skip.stream(), keys.rules.stream().map(Rule::when)).flatMap(conditions -> conditions)
                .forEach(condition -> condition.places().forEach(places::add));
        add(places, keys.expressions);
        if (keys.time != null) {
            places.add(keys.time.start());
            places.add(keys.time.end());
        }
        keys.ignore.forEach(places::add);
        Stream.ofNullable(keys.runs).flatMap(RunKeys::places).forEach(places::add);
        Stream.ofNullable(keys.instances).flatMap(InstanceKeys::places).forEach(places::add);
        Stream.ofNullable(keys.setup).flatMap(setup -> setup.places().stream()).forEach(places::add);
        keys.loggedValues().filter(value -> !value.kind().equals(LoggedValue.SETUP)).flatMap(LoggedValue::pointers).forEach(places::add);
    }

    /** Returns an error at a place of this mapping, which is a JSON pointer. */
    public TraceFormatException error(String here, String found, String expected, String remedy) {
        return keys.text.error(here, found, expected, remedy);
    }
}
