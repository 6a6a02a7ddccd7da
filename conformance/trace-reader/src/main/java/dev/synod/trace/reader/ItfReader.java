package dev.synod.trace.reader;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.mapping.EventMapper;
import dev.synod.trace.reader.mapping.LoadedMapping;
import dev.synod.trace.reader.mapping.MappingGap;
import dev.synod.trace.reader.mapping.MappingUse;
import dev.synod.trace.reader.mapping.SkipWatch;
import dev.synod.trace.reader.mapping.ValueRewriter;
import dev.synod.trace.reader.syntax.InputLimits;
import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.Mismatch;
import dev.synod.trace.reader.syntax.TlcCounterexample;
import dev.synod.trace.reader.syntax.ValueType;
import dev.synod.trace.reader.syntax.WholeFile;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * Reads a behaviour in the Informal Trace Format (ITF) of Apalache and Quint, in which each state gives every variable.
 *
 * <p>The first state is the header's {@code initial}, so that the specification's initial predicate is held to it; each
 * later one is an event. In a lasso the step from the last state back to the loop's first is an event too, unless the two
 * are equal: then the behaviour stutters from there on. A file that is an array of one behaviour is that behaviour. If
 * states share a line, their numbers, from 1, stand for their lines. TLC's counterexamples, as text or JSON, are read in the same way.
 */
public final class ItfReader implements TraceSource {
    private static final String MODEL_VALUES = "modelValues";
    /** The prefix of the variables in which Quint records the action and its choices. */
    private static final String METADATA = "mbt::";

    private final String name;
    /** The mapping by which the file is read; null if there is none. */
    private final LoadedMapping given;
    private final JsonNode file;
    private final Map<String, Value> constants;
    private final TraceHeader header;
    private final EventMapper mapper;
    private final List<JsonNode> states = new ArrayList<>();
    private final List<Integer> numbers = new ArrayList<>();
    private final ValueRewriter modelValues;
    private final MappingUse use;
    private final List<String> notes = new ArrayList<>();
    private int next = 1;

    ItfReader(InputStream in, String name, LoadedMapping given, Map<String, Value> constants) {
        this(root(WholeFile.bytes(in, name, given == null ? null : given.keys().syntax.encoding()), name), name, given, constants);
    }

    private ItfReader(JsonNode file, String name, LoadedMapping given, Map<String, Value> constants) {
        this.file = file;
        // A mapping says itself which variables it reads.
        JsonNode root = given == null ? ApalacheOutput.lasso(file) : file;
        if (given == null && !ApalacheOutput.auxiliary(file).isEmpty()) {
            notes.add("ignored: the variables with which Apalache checks a temporal property, such as __InLoop");
        }
        this.constants = constants;
        this.name = name;
        this.given = given;
        for (Map.Entry<String, JsonNode> e : root.properties()) {
            if (!Set.of("#meta", "params", "vars", "states", "loop").contains(e.getKey())) {
                throw error(1, "the key \"" + e.getKey() + '"', "one of #meta, params, vars, states, loop", "Correct the key");
            }
        }
        Set<String> declared = new HashSet<>(names(root, "vars"));
        List<String> params = names(root, "params");
        Map<String, Value> models = ApalacheOutput.modelValues(constants.values());
        strings(root.path("#meta").path(MODEL_VALUES)).forEach(model -> models.put(model, new Value.Model(model)));
        this.modelValues = new ValueRewriter(v -> v instanceof Value.Str s ? models.getOrDefault(s.value(), v) : v);
        JsonNode all = root.path("states");
        if (!all.isArray() || all.isEmpty()) {
            throw error(1, all.isArray() ? "no states" : "no \"states\"", "an array of one state or more",
                    "Write the behaviour in the Informal Trace Format");
        }
        for (int i = 0; i < all.size(); i++) {
            add(all.get(i), all.get(i).path("#meta").path(TlcCounterexample.LINE).asInt(i + 1), declared, params);
        }
        JsonNode loop = root.path("loop");
        if (!loop.isMissingNode() && !loop.isNull()) {
            if (!loop.isInt() || loop.intValue() < 0 || loop.intValue() >= all.size()) {
                throw error(1, loop + " as loop", "the index of a state, from 0 to " + (all.size() - 1), "Correct it");
            }
            add(all.get(loop.intValue()), loop.intValue() + 1, declared, params);
            int last = states.size() - 1;
            if (states.get(last).equals(states.get(last - 1))) {
                // The behaviour goes on by stuttering for ever, which every specification allows and which is no step.
                states.remove(last);
                numbers.remove(last);
            }
        }
        List<String> variables = names(root, "vars").stream().filter(v -> !v.startsWith(METADATA) && !params.contains(v)).toList();
        List<String> metadata = names(root, "vars").stream().filter(v -> v.startsWith(METADATA)).toList();
        LoadedMapping mapping = given != null ? given : LoadedMapping.ofStates(name, variables, metadata);
        if (given == null && variables.isEmpty()) {
            throw error(1, "no variable of a specification under \"vars\"", "at least one", "Write the file again");
        } else if (given == null && !metadata.isEmpty()) {
            notes.add("not checked: " + String.join(", ", metadata) + ". A mapping can read the action and its arguments there");
        } else if (!mapping.expressions().isEmpty()) {
            notes.add("the checks of the mapping apply to steps, and not to the first state");
        }
        this.use = new MappingUse(mapping);
        this.mapper = new EventMapper(mapping, name);
        Map<String, Value> values = new LinkedHashMap<>(constants);
        for (String param : params) {
            Value value = constant(states.get(0).path(param), param);
            for (int i = 1; i < states.size(); i++) {
                JsonNode later = states.get(i).path(param);
                if (!later.isMissingNode() && !SkipWatch.normal(constant(later, param)).equals(SkipWatch.normal(value))) {
                    throw error(numbers.get(i), param + " = " + constant(later, param), value + ", as in the first state",
                            "A parameter is a constant. If it changes, list it under vars");
                }
            }
            Value other = values.put(param, value);
            if (other != null && !SkipWatch.normal(other).equals(SkipWatch.normal(value))) {
                throw error(1, param + " = " + value, other.toString() + ", as it was given", "Give each constant once");
            }
        }
        for (JsonNode state : states) {
            params.forEach(((ObjectNode) state)::remove);
        }
        Map<String, Value> initial = mapper.events(1, states.get(0), 1, null).get(0).state();
        TraceHeader said = mapping.header(values, initial);
        if (given == null && root.path("#meta").has(TlcCounterexample.FROM_TLC)) {
            said = said.withSource(root.path("#meta").has(TlcCounterexample.UNTYPED)
                    ? Map.of("tool", Value.of("TLC"), "values", Value.of("untyped")) : Map.of("tool", Value.of("TLC")));
        }
        if (loop.isInt()) {
            Map<String, Value> source = new LinkedHashMap<>(said.source());
            source.put("loop", Value.of(Math.min(loop.intValue(), states.size() - 1)));
            said = said.withSource(source);
        }
        this.header = modelValues.in(said).withNetworks(mapping.keys().networks);
    }

    /**
     * Reads a behaviour.
     *
     * @param in        the file's text; closed with the trace
     * @param name      what errors call it
     * @param constants values of the specification's constants, besides those of the file's {@code params}
     * @throws TraceFormatException if it is malformed
     * @throws UncheckedIOException if it cannot be read
     */
    public static ItfReader of(InputStream in, String name, Map<String, Value> constants) {
        return new ItfReader(in, name, null, constants);
    }

    private static JsonNode root(byte[] text, String name) {
        String start = new String(text, 0, Math.min(text.length, 1 << 12), StandardCharsets.UTF_8).strip();
        if (!start.startsWith("{") && !start.startsWith("[") && TlcCounterexample.isIn(new String(text, StandardCharsets.UTF_8))) {
            return TlcCounterexample.ofText(new String(text, StandardCharsets.UTF_8), name);
        }
        try {
            IdentityHashMap<JsonNode, Integer> lines = new IdentityHashMap<>();
            JsonNode root = JsonTrees.read(text, 0, text.length, repeated -> {
                throw new TraceFormatException(name, 1, 0, "two values of " + repeated, "each key once", "Correct the file");
            }, lines);
            if (root.isArray() && root.size() == 1) {
                // Tools that may find several behaviours write an array of them.
                root = root.get(0);
            } else if (root.isArray()) {
                throw new TraceFormatException(name, 1, 0, "an array of " + root.size() + " behaviours", "one behaviour",
                        "Extract one of them from the file (jq '.[0]')");
            }
            if (!root.isObject()) {
                throw new TraceFormatException(name, 1, 0, "no object", "{\"vars\":[...],\"states\":[...]}",
                        "Write the behaviour in the Informal Trace Format");
            }
            JsonNode behaviour = TlcCounterexample.isDump(root) ? TlcCounterexample.ofDump(root, name) : root;
            noteLines(behaviour.path("states"), lines);
            return behaviour;
        } catch (JacksonException e) {
            throw new TraceFormatException(name, e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNr()), 0,
                    InputLimits.problem(e), "a behaviour in the Informal Trace Format", "Correct the file, or write it again");
        }
    }

    /** Gives each state its line, as in TLC's text, if no two start on the same one. */
    private static void noteLines(JsonNode states, IdentityHashMap<JsonNode, Integer> lines) {
        Set<Integer> taken = new HashSet<>();
        for (JsonNode state : states) {
            if (!lines.containsKey(state) || !taken.add(lines.get(state))) {
                return;
            }
        }
        for (JsonNode state : states) {
            ObjectNode meta = state.get("#meta") instanceof ObjectNode given ? given : ((ObjectNode) state).putObject("#meta");
            meta.put(TlcCounterexample.LINE, lines.get(state));
        }
    }

    /** Returns the behaviour with each variant as a function from its tag to its value; null if it has no variant. */
    ItfReader withVariants() {
        JsonNode converted = variants(file);
        return converted.equals(file) ? null : new ItfReader(converted, name, given, constants);
    }

    private static JsonNode variants(JsonNode json) {
        if (json.size() == 2 && json.path("tag").isString() && json.has("value")) {
            return JsonTrees.tagged(json.get("tag").stringValue(null), variants(json.get("value")));
        } else if (json.isArray()) {
            ArrayNode array = JsonTrees.NODES.arrayNode();
            json.forEach(element -> array.add(variants(element)));
            return array;
        }
        ObjectNode object = JsonTrees.NODES.objectNode();
        json.properties().forEach(e -> object.set(e.getKey(), variants(e.getValue())));
        return json.isObject() ? object : json;
    }

    private void add(JsonNode state, int number, Set<String> declared, List<String> params) {
        if (!state.isObject()) {
            throw error(number, state.toString(), "a state, {\"variable\":value,...}", "Correct the state");
        }
        ObjectNode copy = (ObjectNode) state.deepCopy();
        copy.remove("#meta");
        for (String variable : declared) {
            if (!copy.has(variable)) {
                throw error(number, "a state without " + variable, "a value for each of vars", "Write the file again");
            }
        }
        for (Map.Entry<String, JsonNode> e : copy.properties()) {
            if (!declared.contains(e.getKey()) && !params.contains(e.getKey())) {
                throw error(number, "a value of " + e.getKey(), "only variables that vars lists", "List it under vars");
            }
        }
        for (String param : params) {
            JsonNode first = states.isEmpty() ? copy.path(param) : null;
            if (first != null && first.isMissingNode()) {
                throw error(number, "a state without " + param, "a value for each of params", "Write the file again");
            }
        }
        states.add(copy);
        numbers.add(state.path("#meta").path(TlcCounterexample.LINE).asInt(number));
    }

    private Value constant(JsonNode json, String param) {
        try {
            return modelValues.in(ValueType.Any.ANY.read(json));
        } catch (Mismatch e) {
            throw error(1, e.found() + " as " + param, e.expected(), "Correct the value");
        }
    }

    private List<String> names(JsonNode root, String key) {
        JsonNode names = root.path(key);
        if (key.equals("vars") && !names.isArray()) {
            throw error(1, "no \"vars\"", "an array of the variables' names", "Write the file again");
        }
        return strings(names);
    }

    private List<String> strings(JsonNode names) {
        List<String> found = new ArrayList<>();
        for (JsonNode n : names) {
            if (!n.isString()) {
                throw error(1, n.toString(), "a name", "Correct the file");
            }
            found.add(n.stringValue());
        }
        return found;
    }

    private TraceFormatException error(long state, String found, String expected, String remedy) {
        return new TraceFormatException(name, state, 0, found, expected, remedy);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<MappedName> names() {
        return given == null ? List.of() : new MappingNames(given.keys()).names();
    }

    @Override
    public String headerError(String error) {
        return given == null ? TraceSource.super.headerError(error) : given.headerError(error);
    }

    @Override
    public String headerOrigin() {
        return given == null ? TraceSource.super.headerOrigin() : LoadedMapping.ORIGIN;
    }

    @Override
    public TraceHeader header() {
        return header;
    }

    @Override
    public TraceEvent next() {
        if (next >= states.size()) {
            return null;
        }
        int at = next++;
        TraceEvent event = mapper.events(at, states.get(at), numbers.get(at), null).get(0);
        use.met(null, List.of(event), states.get(at));
        return modelValues.in(event);
    }

    @Override
    public List<String> notes() {
        return complete() ? Stream.concat(notes.stream(), use.notes().stream()).toList() : notes;
    }

    /** Returns what the user's mapping did not check. */
    List<MappingGap> gaps() {
        return given != null && complete() ? use.gaps() : List.of();
    }

    @Override
    public SkippedLines skipped() {
        return SkippedLines.of(use.suspecting(SkippedLines.NONE.skips(), complete()));
    }

    @Override
    public long line() {
        return numbers.get(Math.min(next, states.size()) - 1);
    }

    @Override
    public boolean complete() {
        return next >= states.size();
    }

    @Override
    public boolean cutShort() {
        return false;
    }

    @Override
    public void close() {
        // The whole file has been read.
    }
}
