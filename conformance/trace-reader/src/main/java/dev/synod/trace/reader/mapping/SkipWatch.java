package dev.synod.trace.reader.mapping;

import dev.synod.files.Excerpt;
import dev.synod.trace.SimilarNames;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import dev.synod.trace.reader.mapping.LoadedMapping.Skipped;
import dev.synod.trace.reader.mapping.LoadedMapping.StepField;
import dev.synod.trace.reader.mapping.MappingKeys.LoggedAs;
import dev.synod.trace.reader.mapping.MappingKeys.Variable;
import dev.synod.trace.reader.syntax.Mismatch;
import dev.synod.trace.reader.syntax.NamedGroups;
import dev.synod.trace.reader.syntax.Pointers;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.MissingNode;

/**
 * Counts the lines that a mapping skips, and finds the first that may be a step. No event would show a step that was skipped if a
 * later one overwrites what it did.
 *
 * <p>A line for which the mapping only lacks a name may be one if it has a field that tells of a step. A line that the mapping lists
 * as no event may be one if it gives a variable another value than the lines before it.
 */
public final class SkipWatch {
    /** The most kinds of skipped lines that are told apart, besides those that have the name of an action. */
    private static final int MOST_KINDS = 1_000;
    private static final Pattern ACTION = Pattern.compile("\"\\w+\"");
    private static final int MOST_SHOWN = 80;
    private static final int MOST_NEAR_NAMES = 100_000;
    private static final String WIDEN_PATTERN = "Let the pattern match such lines; if they are not steps, list them under \"skip\" too";

    /** A variable, or its value at one node. */
    private record Part(String variable, String node, String instance) {
        Part(String variable, String node) {
            this(variable, node, null);
        }

        @Override
        public String toString() {
            return variable + (node == null ? "" : " at " + node);
        }
    }

    private final LoadedMapping mapping;
    private final EventMapper mapper;
    private final Map<String, Long> kinds = new LinkedHashMap<>();
    private final List<StepField> stepFields;
    private final Set<String> unmet;
    /** The names of actions whose lines the mapping lists as no events, each with what it says of them. */
    private final Map<String, String> listed = new LinkedHashMap<>();
    /** The values that the lines so far give, in normal form. */
    private final Map<Part, Object> known = new HashMap<>();
    private final Map<Part, Object> first;
    /** How the last setup line of a node contradicts the first state, by variable and node. */
    private final Map<Part, String> otherStarts = new LinkedHashMap<>();
    /** The first line that may be a step, and why it may; null as long as there is none. */
    private String step;
    /** Whether the mapping lists lines like that one, and does not only lack a name for them. */
    private boolean stepIsListed;
    /** The action of that line as the log has it; null if it has none. */
    private String stepName;
    /** Whether that line is skipped because a pattern does not match all of it. */
    private boolean stepIsText;
    private NearMatches nearLines;
    private List<NearMatches> nearFields;
    /** The names that such lines have in the place of an action, each with its first line. Only the specification knows which are one. */
    private final Map<String, Long> nearNames = new LinkedHashMap<>();
    private final Set<String> actions = new HashSet<>();
    /** Whether that line ends the log. */
    private boolean stepEnds;
    /** The action of the line that ends the log; null if it has none, or the mapping lists it as no event. */
    private String ending;

    public SkipWatch(LoadedMapping mapping, EventMapper mapper, Map<String, Value> initialValues) {
        this.mapping = mapping;
        this.mapper = mapper;
        this.stepFields = mapping.stepFields();
        this.unmet = new LinkedHashSet<>(mapping.namesToMeet());
        for (Variable variable : mapping.variables()) {
            Value initial = initialValues.get(variable.name());
            if (initial != null && variable.loggedAs() != LoggedAs.NODE) {
                known.put(new Part(variable.name(), null), normal(initial));
            } else if (initial instanceof Value.Rec record) {
                record.fields().forEach((node, value) -> known.put(new Part(variable.name(), node), normal(value)));
            } else if (initial instanceof Value.Except entries) {
                entries.changed().forEach(e -> known.put(new Part(variable.name(), node(e.key())), normal(e.value())));
            } else if (initial instanceof Value.Fun function) {
                function.entries().forEach(e -> known.put(new Part(variable.name(), node(e.key())), normal(e.value())));
            }
        }
        first = new HashMap<>(known);
    }

    private static String node(Value key) {
        return key instanceof Value.Str string ? string.value() : key.toString();
    }

    /** Takes note of a line that is an event. */
    public void met(TraceEvent event, JsonNode json) {
        if (event.action() != null) {
            actions.add(event.action());
        }
        if (!unmet.isEmpty()) {
            unmet.remove(mapping.logged(json));
        }
        if (!mapping.listsSkipped() || step != null) {
            return;
        }
        if (mapping.logsEarlierValues(event)) {
            known.clear();
            return;
        }
        for (Variable variable : mapping.variables()) {
            Value value = event.state().get(variable.name());
            if (value == Value.UNLOGGED || value instanceof Value.Updates || value instanceof Value.Except) {
                known.keySet().removeIf(part -> part.variable().equals(variable.name()));
            } else if (value != null) {
                Part part = new Part(variable.name(), variable.loggedAs() == LoggedAs.NODE ? event.node() : null, instance(json));
                if (mapping.keys().instances != null && part.instance() == null) {
                    // A step of all instances gives each of them the value.
                    known.keySet().removeIf(other -> new Part(other.variable(), other.node()).equals(part));
                }
                known.put(part, normal(value));
            }
        }
    }

    /** Returns the key of a line's instance as text; null if it has none. */
    private String instance(JsonNode json) {
        JsonNode key = mapping.keys().instances == null ? null : mapping.keys().instances.keyIn(json);
        return key == null ? null : key.toString();
    }

    /** Takes note of a line that describes the start. The first state must have the variables that it gives. */
    public void setup(JsonNode json, long line) {
        kinds.merge("of the setup", 1L, Long::sum);
        String action = mapping.loggedAction(json);
        String node = mapper.nodeOrNone(json, action);
        for (Variable variable : mapping.variables()) {
            JsonNode given = mapper.given(variable, action, json);
            if (given.isMissingNode()) {
                continue;
            }
            Part part = new Part(variable.name(), variable.loggedAs() == LoggedAs.NODE ? node : null);
            if (isTakenFromSetup(variable, action) || first.containsKey(part) && first.get(part).equals(read(variable, action, given))) {
                otherStarts.remove(new Part(variable.name(), node));
            } else {
                otherStarts.put(new Part(variable.name(), node), "line " + line + " of the setup gives " + part + " another value than "
                        + "\"initial\". Take it from the line (\"#setup\"), or say which actions' lines give it (\"actions\")");
            }
            if (step == null && mapping.keys().initialised().noneMatch(variable.name()::equals)) {
                step = "line " + line + " of the setup gives " + variable.name() + ", which \"initial\" does not have";
                stepIsListed = true;
            }
        }
    }

    /** Returns whether the first state has what the setup lines say of a variable, even if it reads them with another type. */
    private boolean isTakenFromSetup(Variable variable, String action) {
        LoggedValue value = mapping.keys().loggedInitial.get(variable.name());
        String field = variable.places().of(action).at() + "/";
        return value != null && value.kind().equals(LoggedValue.SETUP) && value.when().places().isEmpty()
                && value.places().stream().anyMatch(place -> (place.at() + "/").startsWith(field));
    }

    /** Takes note of a line that is none. */
    public void skipped(Skipped skipped, JsonNode json, long line) {
        String kind = skipped.kind();
        boolean told = kinds.size() < MOST_KINDS || kinds.containsKey(kind) || ACTION.matcher(kind).matches();
        kinds.merge(told ? kind : "others", 1L, Long::sum);
        if (skipped.meant()) {
            String name = unmet.isEmpty() ? null : mapping.loggedName(json);
            if (name != null && unmet.contains(name)) {
                listed.putIfAbsent(name, kind);
            }
        }
        if (!skipped.meant()) {
            embeddedPatterns().stream().filter(near -> Pointers.at(json, near.at()).isString())
                    .forEach(near -> nearly(near.records(Pointers.at(json, near.at()).stringValue(null), json), line));
        }
        if (step != null) {
            return;
        }
        String why = skipped.meant() ? change(json) : field(json);
        if (why != null) {
            step = "line " + line + " (" + kind + ") " + why + ": it may be a step";
            stepIsListed = skipped.meant();
            stepName = mapping.loggedName(json);
        }
    }

    /**
     * Takes note of a line of text that is no record.
     *
     * @param hidden the record that it holds behind other text; null if there is none
     */
    public void text(String text, JsonNode hidden, long line) {
        NamedGroups pattern = mapping.keys().syntax.pattern();
        if (pattern != null && nearLines == null) {
            nearLines = new NearMatches(pattern, JsonPointer.empty(), mapping.kindFields());
        }
        nearly(pattern == null ? List.of() : nearLines.records(text, MissingNode.getInstance()), line);
        kinds.merge("of other text", 1L, Long::sum);
        behindText(hidden, line);
    }

    /** Takes note of a record in skipped text; null if there is none. */
    public void behindText(JsonNode hidden, long line) {
        if (step == null && hidden != null && (field(hidden) != null || mapping.loggedName(hidden) != null)) {
            step = "line " + line + " has a record after other text: it may be a step. If text may precede a record, say \"prefix\":true";
        }
    }

    private List<NearMatches> embeddedPatterns() {
        if (nearFields == null) {
            nearFields = mapping.keys().syntax.embedded().stream().filter(field -> field.pattern() != null)
                    .map(field -> new NearMatches(field.pattern(), field.at(), mapping.kindFields())).toList();
        }
        return nearFields;
    }

    /** Takes note of the records that a skipped line would be with a looser pattern. */
    private void nearly(List<JsonNode> records, long line) {
        for (JsonNode record : records) {
            Rule rule = mapping.rule(record);
            Skipped skipped = mapping.skipped(record, rule);
            String name = mapping.loggedName(record);
            if (skipped != null && skipped.meant() || mapping.ends(record)) {
                break;
            }
            boolean isStep = rule != null || (name == null ? mapping.kindFields().isEmpty() : mapping.names(name));
            if (isStep && step == null) {
                step = "line " + line + " begins like a step, but the rest of it does not match the pattern: it may be a step";
                stepIsText = true;
            } else if (!isStep && name != null && nearNames.size() < MOST_NEAR_NAMES) {
                nearNames.putIfAbsent(name, line);
            }
        }
    }

    /** Returns whether one of the skipped lines may be a step. */
    public boolean hasStep() {
        return step != null;
    }

    /** Counts lines that belong to no run, so that they are reported with this one. */
    public void include(SkipWatch others) {
        others.kinds.forEach((kind, count) -> kinds.merge(kind, count, Long::sum));
        others.nearNames.forEach(nearNames::putIfAbsent);
    }

    /** Counts the lines of a run that began before the log. */
    public void leftOut(long lines) {
        kinds.merge("of runs that began before the log", lines, Long::sum);
    }

    /** Adds names that the specification has for actions. */
    public void expect(Collection<String> names) {
        actions.addAll(names);
    }

    /** Returns why a skipped line that begins like an action may be a step; null if there is none. */
    private String nearAction() {
        return nearNames.entrySet().stream().filter(near -> actions.contains(near.getKey())).findFirst()
                .map(near -> "line " + near.getValue() + " begins like a step " + near.getKey()
                        + ", but the rest of it does not match the pattern: it may be a step. " + WIDEN_PATTERN).orElse(null);
    }

    /** Takes note of the line that ends the log. It is no event, and the last step of the run if the mapping takes that for the end. */
    public void ended(JsonNode json, long line) {
        Skipped skipped = mapping.skipped(json, mapping.rule(json));
        boolean listed = skipped != null && skipped.meant();
        ending = listed ? null : mapping.loggedAction(json);
        String why = step != null ? null : listed ? change(json) : field(json);
        if (why != null) {
            step = "line " + line + ", which ends the log, " + why + ": it may be a step";
            stepEnds = !listed;
            stepIsListed = listed;
        }
    }

    /** Returns which field of a line tells of a step; null if there is none. */
    private String field(JsonNode json) {
        return stepFields.stream().filter(f -> mapping.has(json, f)).findFirst()
                .map(field -> "has " + field.at() + ", which the mapping reads as " + field.read()).orElse(null);
    }

    /** Returns what a line gives that the lines before it do not; null if there is nothing. */
    private String change(JsonNode json) {
        String action = mapping.loggedAction(json);
        for (Variable variable : mapping.variables()) {
            JsonNode given = mapper.given(variable, action, json);
            if (given.isMissingNode() || variable.loggedAs() == LoggedAs.UPDATES && given.isEmpty()) {
                continue;
            }
            Part part = new Part(variable.name(), variable.loggedAs() == LoggedAs.NODE ? mapper.nodeOrNone(json, action) : null);
            Object before = known.getOrDefault(new Part(part.variable(), part.node(), instance(json)), known.get(part));
            if (variable.loggedAs() == LoggedAs.UPDATES || before == null || !before.equals(read(variable, action, given))) {
                String text = given.toString();
                return "gives " + part + " = " + Excerpt.of(text, MOST_SHOWN)
                        + (before == null ? ", and no line before it gives that" : ", another value than the lines before it");
            }
        }
        return null;
    }

    private static Object read(Variable variable, String action, JsonNode given) {
        try {
            return normal(variable.places().of(action).type().read(given));
        } catch (Mismatch e) {
            return null;
        }
    }

    public Skips lines() {
        listed.keySet().retainAll(unmet);
        Set<String> missing = new LinkedHashSet<>(unmet);
        missing.removeAll(listed.keySet());
        String why = step != null ? step + ". " + remedy(missing) : otherStarts.values().stream().findFirst().orElseGet(this::nearAction);
        return new Skips(kinds, missing, why != null ? why : contradiction(), ending);
    }

    /** @param missing the names that no line has, of which one is likely to be misspelt */
    private String remedy(Set<String> missing) {
        if (stepIsText) {
            return WIDEN_PATTERN;
        } else if (stepEnds) {
            return Skips.OWN_END;
        }
        if (stepIsListed) {
            return "Name its action (\"names\") instead of skipping it (\"skip\"); or, if it is not a step, give the initial values "
                    + "(\"initial\"), or say which actions' lines give the variable (\"actions\")";
        }
        Optional<String> similar = stepName == null ? Optional.empty()
                : SimilarNames.nearest(stepName, missing).or(() -> SimilarNames.nearest(stepName, mapping.knownNames()));
        return "Name its action (\"names\"" + similar.map(name -> "; the mapping knows " + Skips.named(name)).orElse("")
                + "); or, if it is not a step, list its lines under \"skip\"";
    }

    /** Returns what is wrong if the mapping names an action and skips each of its lines; null if it does not. */
    private String contradiction() {
        return listed.entrySet().stream().findFirst().map(e -> "the mapping names " + Skips.named(e.getKey())
                + " as an action, and skips its lines (" + e.getValue() + "). Remove one of the two").orElse(null);
    }

    /** Returns the value so that equal ones are equal in whatever order a line has the elements of sets. */
    public static Object normal(Value value) {
        if (value instanceof Value.SetOf set) {
            return set.elements().stream().map(SkipWatch::normal).collect(Collectors.toSet());
        } else if (value instanceof Value.Tup tuple) {
            return tuple.elements().stream().map(SkipWatch::normal).toList();
        } else if (value instanceof Value.Rec record) {
            Map<Object, Object> fields = new HashMap<>();
            record.fields().forEach((name, field) -> fields.put(Value.of(name), normal(field)));
            return fields;
        } else if (value instanceof Value.Fun function) {
            Map<Object, Object> entries = new HashMap<>();
            function.entries().forEach(e -> entries.put(normal(e.key()), normal(e.value())));
            return entries;
        }
        return value;
    }
}
