package dev.synod.trace.reader;

import static dev.synod.trace.reader.mapping.DraftText.quoted;

import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.SpecShape.Kind;
import dev.synod.trace.reader.SpecShape.Parameter;
import dev.synod.trace.reader.SpecShape.Shape;
import dev.synod.trace.reader.mapping.DraftChoices;
import dev.synod.trace.reader.mapping.DraftRuns;
import dev.synod.trace.reader.mapping.DraftText;
import dev.synod.trace.reader.mapping.NameMatch;
import dev.synod.trace.reader.mapping.UncheckedFields;
import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.LogSample;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/** Drafts a mapping from a log and a specification. It matches fields by name and shape, and marks what it guessed or could not match. */
@NullMarked
public final class MappingDraft {
    private static final Pattern ACTION_KEY = Pattern.compile("(?i)event|action|name|op|operation|f|kind|type|verb|msg|message");
    private static final Pattern NODE_KEY = Pattern.compile("(?i)(node|server|replica|process|peer|actor|thread|host|n|p)[_-]?(id|name)"
            + "|node|server|replica|process|peer|actor|thread|host|who|self|me");
    private static final Pattern TIME_KEY = Pattern.compile("(?i)@?(ts|time|timestamp)");
    private static final Pattern ARGUMENTS_KEY = Pattern.compile("(?i)(\\w*_|event)?(args|arguments|params|parameters)");
    private static final Pattern SIZE_KEY = Pattern.compile("(?i)num.*|.*(count|size|len|length)");
    private static final int MOST_NAMES = 200;
    private static final int MOST_NODES = 64;
    /** How many actions or fields are tried where names give no hint. */
    private static final int MOST_TRIED = 12;
    private static final String STUTTER = "[{\"stutter\": true}]";
    private static final String ANY_STEP = "[{\"optional\": true}]";
    private static final String BY_REPLAY = "it fits the replay";

    private final LogSample log;
    private final SpecShape spec;
    private final @Nullable JsonPointer actionField;
    /** The fields by which the log may be split into runs, the most likely first. */
    private final List<List<JsonPointer>> ids;
    private final DraftChoices choices = new DraftChoices();
    private DraftText text = new DraftText();
    /** Whether guesses are being tried, for which the comments do not matter. */
    private boolean trying;
    /** What the last replay showed; null if there was none. */
    private @Nullable String replayed;
    private @Nullable String failure;
    /** The fields that are read in every line, and those that are read in the lines of some actions. */
    private final Set<JsonPointer> read = new HashSet<>();
    private final Set<JsonPointer> arguments = new HashSet<>();
    /** The fields that give arguments of the action that is being written. */
    private final Set<JsonPointer> taken = new HashSet<>();
    /** The fields that give arguments of each action. */
    private final Map<String, Set<JsonPointer>> argumentsOf = new LinkedHashMap<>();
    /** Whether the node selects an entry of a variable or of a clock. */
    private boolean nodeSelects;
    /** The records of each action that the log has. */
    private final Map<String, List<JsonNode>> byAction = new LinkedHashMap<>();
    private List<JsonNode> events;
    private @Nullable JsonPointer node;

    /**
     * Drafts a mapping from the start of a log, and closes the stream.
     *
     * @throws TraceFormatException if the log has no records
     */
    public MappingDraft(InputStream in, String name, SpecShape spec) {
        this.log = new LogSample(in, name, Stream.concat(spec.strings().stream(), spec.modelValues().stream()).collect(Collectors.toSet()),
                phrase -> spec.actions().keySet().stream().mapToDouble(action -> NameMatch.rating(phrase, action)).max().orElse(0));
        this.spec = spec;
        this.events = log.records;
        this.actionField = NameMatch.best(log.fields.keySet(), this::actionScore).orElse(null);
        this.ids = actionField == null ? List.of() : ids(actionField);
        write();
    }

    /**
     * Tries other guesses, and keeps those that explain the most.
     *
     * @param replay returns the first line that the text of a mapping does not explain, or the greatest long
     * @param lines  how many lines that tries
     * @param goOn   whether more may be tried
     * @return whether these lines are explained
     */
    public boolean improve(ToLongFunction<String> replay, long lines, BooleanSupplier goOn) {
        replayed = null;
        trying = true;
        long reached = choices.improve(() -> {
            write();
            return replay.applyAsLong(text());
        }, lines, goOn);
        trying = false;
        write();
        return reached == DraftChoices.ALL;
    }

    /** Notes what a replay of the finished draft showed, and whether it explained the lines that were tried. */
    public void replayed(String outcome, boolean explains) {
        failure = explains ? null : outcome;
        replayed = outcome;
        write();
    }

    /** Does the same for a draft that explains the log. */
    public void replayed(String outcome) {
        replayed(outcome, true);
    }

    /** Returns why the draft is of no use as it is; empty if it may be. */
    public Optional<String> failure() {
        return read.isEmpty() && actionField == null ? Optional.of("no field of a line matches an action or a variable")
                : Optional.ofNullable(failure);
    }

    /** Returns what a replay of the draft showed, and which fields it does not check. */
    public List<String> summary() {
        UncheckedFields fields = new UncheckedFields(actionField);
        IdentityHashMap<JsonNode, Set<JsonPointer>> checked = new IdentityHashMap<>();
        Set<JsonPointer> common = new HashSet<>(read);
        common.removeIf(field -> field.equals(node) && !nodeSelects);
        events.forEach(record -> checked.put(record, common));
        byAction.forEach((action, records) -> {
            Set<JsonPointer> all = new HashSet<>(common);
            all.addAll(argumentsOf.getOrDefault(action, Set.of()));
            records.forEach(record -> checked.put(record, all));
        });
        log.records.forEach(record -> fields.add(record, checked.getOrDefault(record, Set.of())));
        List<String> unchecked = new ArrayList<>(fields.list());
        if (log.syntax.has("text")) {
            unchecked.add("lines of other text");
        }
        return List.of(replayed == null ? "the draft was not replayed" : "the draft was replayed: " + replayed,
                unchecked.isEmpty() ? "every field is read" : "not checked: " + String.join(", ", unchecked));
    }

    private long line(JsonNode record) {
        return log.lines.getOrDefault(record, 1L);
    }

    private void write() {
        text = new DraftText();
        read.clear();
        arguments.clear();
        argumentsOf.clear();
        nodeSelects = false;
        byAction.clear();
        events = log.records;
        text.entry("format", quoted(Mapping.FORMAT), null);
        log.syntax.properties().forEach(e -> text.entry(e.getKey(), e.getValue().toString(),
                e.getKey().equals("pattern") ? "one alternative for each form of line" : null));
        if (!spec.constants().isEmpty()) {
            text.todo("give the constants " + String.join(", ", spec.constants()) + " by --cfg or under \"constants\"");
        }
        runs();
        action();
        node();
        order();
        arguments();
        variables();
        // Asked after the variables: without them, no line is seen to repeat a state.
        if (actionField == null && choices.pick("repeats", List.of(false, true), 0, 1, 1)) {
            text.entry("rules", ANY_STEP, "a line may repeat the state before it");
        }
        ignore();
        text.todo("if a line ends a complete log, describe it under \"end\"; otherwise replay with --incomplete");
        if (!trying) {
            summary().forEach(text::note);
        }
        text.close();
    }

    /** Returns the mapping: JSON with comments. */
    public String text() {
        return text.toString();
    }

    /** Returns how many entries are marked as guesses. */
    public int guesses() {
        return text.guesses();
    }

    /** Returns how many things are marked as left to do. */
    public int todos() {
        return text.todos();
    }

    private static String key(JsonPointer field) {
        return field.last().getMatchingProperty();
    }

    private Optional<String> actionFor(String logged) {
        return NameMatch.best(spec.actions().keySet(), action -> NameMatch.rating(logged, action));
    }

    private double actionScore(JsonPointer field) {
        Set<String> names = log.words(field);
        if (names.isEmpty() || names.size() > MOST_NAMES) {
            return 0;
        }
        // The values of a variable often resemble the actions that set them, as "exited" does Exit.
        double least = isInVariable(field) && !ACTION_KEY.matcher(key(field)).matches() ? 1 : 0;
        return names.stream().mapToDouble(name -> actionFor(name).map(action -> NameMatch.rating(name, action)).orElse(0.0))
                .filter(rating -> rating >= least).sum()
                + (ACTION_KEY.matcher(key(field)).matches() && names.size() > 1
                        ? NameMatch.PLAUSIBLE + 0.1 * log.values(field).size() / log.records.size() : 0);
    }

    private List<List<JsonPointer>> ids(JsonPointer action) {
        Set<String> named = log.words(action).stream().filter(name -> actionFor(name).isPresent()).collect(Collectors.toSet());
        List<JsonNode> steps = log.records.stream().filter(record -> named.contains(JsonTrees.text(record.at(action)))).toList();
        // The values that the specification knows are parts of one run, such as its nodes.
        return DraftRuns.ids(steps, action, log.fields.keySet().stream()
                .filter(field -> !field.equals(action) && inAll(field, steps) && !isInVariable(field) && !log.words(field).isEmpty())
                .filter(field -> !NODE_KEY.matcher(key(field)).matches() && !TIME_KEY.matcher(key(field)).matches())
                .filter(field -> log.words(field).stream().noneMatch(id -> spec.strings().contains(id) || spec.modelValues().contains(id)))
                .toList());
    }

    /** A split checks less than one run does, so it is kept only if it explains more. */
    private void runs() {
        if (ids.isEmpty()) {
            return;
        }
        List<List<JsonPointer>> options = new ArrayList<>(ids);
        options.add(0, List.of());
        int usual = spec.variables().values().stream().anyMatch(Shape::function) ? 0 : 1;
        List<JsonPointer> id = choices.pick("runs", options, usual, usual, 1);
        if (!id.isEmpty()) {
            read.addAll(id);
            String fields = id.stream().map(DraftText::quoted).collect(Collectors.joining(", "));
            text.entry("runs", "{\"by\": " + (id.size() == 1 ? fields : "[" + fields + "]") + "}", "each value has a run of its own");
        }
    }

    private void action() {
        JsonPointer field = actionField;
        if (field == null) {
            text.todo("no field names an action. Add \"action\" or \"rules\" for " + String.join(", ", spec.actions().keySet()));
            return;
        }
        read.add(field);
        events = log.records.stream().filter(record -> !record.at(field).isMissingNode()).toList();
        text.open("action", '{');
        text.entry("at", quoted(field), null);
        boolean unnamedAreSteps = events.size() < log.records.size() && choices.pick("unnamed", List.of(false, true), 0, 0, 1);
        if (unnamedAreSteps) {
            text.entry("optional", "true", "a line without an action is any step");
        }
        // Asked before the names: "stopped" is more likely Stop after an unlogged Start than Start itself.
        boolean hides = choices.pick("hidden", List.of(false, true), 0, 0, 1);
        text.open("names", '{');
        List<String> unnamed = new ArrayList<>(spec.actions().keySet());
        log.words(field).forEach(logged -> actionFor(logged).filter(action -> NameMatch.rating(logged, action) == 1)
                .ifPresent(unnamed::remove));
        for (String logged : log.words(field)) {
            List<JsonNode> records = events.stream().filter(record -> JsonTrees.text(record.at(field)).equals(logged)).toList();
            name(logged, records, unnamed);
        }
        text.close();
        text.close();
        List<String> unmatched = spec.actions().keySet().stream().filter(action -> !byAction.containsKey(action)).toList();
        if (!unmatched.isEmpty() && hides) {
            text.entry("hidden", unmatched.stream().map(DraftText::quoted).collect(Collectors.joining(", ", "[", "]")),
                    "the replay needs steps that are not logged; keep only those that are");
        } else if (!unmatched.isEmpty()) {
            text.todo("no line matches " + String.join(", ", unmatched) + "; list under \"hidden\" those that happen without being logged");
        }
        if (events.size() < log.records.size()) {
            if (unnamedAreSteps) {
                events = log.records;
            } else {
                text.entry("skip", "[{\"at\": " + quoted(field) + ", \"missing\": true}]", "lines without an action are not steps");
            }
        }
    }

    /** Says what the lines with a name stand for, given the actions that no name matches exactly. */
    private void name(String logged, List<JsonNode> records, List<String> unnamed) {
        String similar = actionFor(logged).orElse(null);
        List<String> options = new ArrayList<>(Stream.ofNullable(similar).toList());
        if (similar == null || NameMatch.rating(logged, similar) < 1) {
            unnamed.stream().filter(action -> !action.equals(similar))
                    .sorted(Comparator.comparingDouble(action -> -NameMatch.rating(logged, action))).limit(MOST_TRIED)
                    .forEach(options::add);
            options.addAll(List.of(STUTTER, ANY_STEP, ""));
        }
        int usual = similar == null ? options.size() - 1 : 0;
        String action = choices.pick("name " + logged, options, usual, usual, line(records.get(0)));
        if (action.isEmpty()) {
            text.todo(quoted(logged) + " (" + records.size() + (records.size() == 1 ? " line" : " lines")
                    + ") matches no action; name one, or null if it is not a step");
        } else if (action.equals(STUTTER) || action.equals(ANY_STEP)) {
            text.entry(logged, action,
                    action.equals(STUTTER) ? "it changes nothing in the replay" : "any step or none, which checks little");
        } else {
            String guess = action.equals(similar) ? "a similar name" : BY_REPLAY;
            text.entry(logged, quoted(action), NameMatch.rating(logged, action) < 1 ? guess : null);
            byAction.computeIfAbsent(action, a -> new ArrayList<>()).addAll(records);
        }
    }

    private static boolean inAll(JsonPointer field, List<JsonNode> records) {
        return records.stream().noneMatch(record -> record.at(field).isMissingNode());
    }

    private List<JsonPointer> unread() {
        return log.fields.keySet().stream().filter(field -> read.stream().noneMatch(other -> overlap(field, other))).toList();
    }

    private static boolean overlap(JsonPointer one, JsonPointer other) {
        return (one + "/").startsWith(other + "/") || (other + "/").startsWith(one + "/");
    }

    private void node() {
        node = NameMatch.best(unread(), field -> {
            Set<String> names = log.words(field);
            boolean known = names.stream().allMatch(name -> spec.strings().contains(name) || spec.modelValues().contains(name));
            boolean isState = namesVariable(field) || isInVariable(field);
            return names.isEmpty() || names.size() > MOST_NODES || !inAll(field, events) ? 0
                    : (NODE_KEY.matcher(key(field)).matches() ? 1 : 0) + (known && !isState ? NameMatch.PLAUSIBLE : 0);
        }).orElse(null);
        if (node != null) {
            read.add(node);
            text.entry("node", quoted(node), NODE_KEY.matcher(key(node)).matches() ? null : "the specification mentions its values");
        }
    }

    private boolean namesVariable(JsonPointer field) {
        return spec.variables().keySet().stream().anyMatch(variable -> NameMatch.rating(key(field), variable) >= NameMatch.PLAUSIBLE);
    }

    /** Returns whether a field, or an object around it, has exactly the name of a variable. */
    private boolean isInVariable(JsonPointer field) {
        return !field.matches() && (isInVariable(field.head())
                || spec.variables().keySet().stream().anyMatch(variable -> NameMatch.rating(key(field), variable) == 1));
    }

    private void order() {
        JsonPointer owner = node;
        for (JsonPointer field : unread()) {
            if (owner != null && key(field).matches("(?i)v?c|.*clock") && events.stream().allMatch(record -> record.at(field).isString()
                    ? JsonTrees.text(record.at(field)).startsWith("{")
                    : record.at(field).path(JsonTrees.text(record.at(owner))).isIntegralNumber())) {
                read.add(field);
                nodeSelects = true;
                text.entry("clock", quoted(field), null);
                text.entry("order", "\"clock\"", "remove it if the lines are in the order of the steps");
            } else if (TIME_KEY.matcher(key(field)).matches() && inAll(field, events) && owner != null) {
                text.todo("to merge the logs of several nodes, add \"time\": " + quoted(field));
            }
        }
    }

    private void arguments() {
        if (byAction.keySet().stream().allMatch(action -> spec.actions().getOrDefault(action, List.of()).isEmpty())) {
            return;
        }
        text.open("arguments", '{');
        byAction.forEach((action, records) -> {
            List<Parameter> parameters = spec.actions().getOrDefault(action, List.of());
            if (!parameters.isEmpty()) {
                text.open(action, '{');
                List<JsonPointer> present = log.fields.keySet().stream().filter(field -> inAll(field, records)).toList();
                taken.clear();
                Parameter self = parameters.stream().filter(Parameter::indexes).findFirst().orElse(parameters.get(0));
                parameters.forEach(parameter -> {
                    if (!byPosition(action, parameter, parameters, records)) {
                        argument(action, parameter, parameter.equals(self), present, line(records.get(0)));
                    }
                });
                text.close();
            }
        });
        text.close();
    }

    /** Reads an argument from an array that lists all of them; returns whether the lines of the action have one. */
    private boolean byPosition(String action, Parameter parameter, List<Parameter> parameters, List<JsonNode> records) {
        for (JsonPointer list : log.fields.keySet()) {
            List<JsonNode> arrays = records.stream().map(record -> record.at(list)).filter(array -> !array.isMissingNode()).toList();
            if (ARGUMENTS_KEY.matcher(key(list)).matches() && !arrays.isEmpty()
                    && arrays.stream().allMatch(array -> array.isArray() && array.size() == parameters.size())
                    && keeps(action + " lists " + parameter.name(), line(records.get(0)))) {
                int index = parameters.indexOf(parameter);
                arguments.add(list);
                addArgument(action, list.appendProperty(Integer.toString(index)));
                text.entry(parameter.name(), "{\"at\": " + quoted(list + "/" + index)
                        + (areModelValues(arrays.stream().map(array -> array.get(index)).toList()) ? ", \"type\": \"MODEL\"" : "")
                        + (arrays.size() < records.size() ? ", \"optional\": true}" : "}"), "by its position");
                return true;
            }
        }
        return false;
    }

    private void addArgument(String action, JsonPointer field) {
        arguments.add(field);
        argumentsOf.computeIfAbsent(action, none -> new HashSet<>()).add(field);
    }

    /** Returns whether a guess is kept, which has its first effect in a line. */
    private boolean keeps(String guess, long line) {
        return choices.pick(guess, List.of(true, false), 0, 1, line);
    }

    /** Chooses a field that gives a whole argument; returns whether there is one. */
    private boolean wholeArgument(String action, Parameter parameter, boolean mayBeNode, List<JsonPointer> present, long line) {
        boolean plain = parameter.fields().isEmpty();
        JsonPointer named = NameMatch.best(present, field -> NameMatch.rating(key(field), parameter.name()))
                .filter(field -> plain || NameMatch.rating(key(field), parameter.name()) == 1).orElse(null);
        Set<JsonPointer> fields = new LinkedHashSet<>(Stream.of(named, mayBeNode && plain ? node : null).filter(Objects::nonNull).toList());
        boolean suggested = !fields.isEmpty();
        // A field that only some actions have is more likely an argument, and one that never varies shows little.
        present.stream().filter(field -> !taken.contains(field))
                .filter(field -> plain ? log.values(field).stream().noneMatch(LogSample::isGroup) : log.values(field).get(0).isObject())
                .filter(field -> field.equals(node) || !read.contains(field) && !TIME_KEY.matcher(key(field)).matches())
                .sorted(Comparator.comparing((JsonPointer field) -> inAll(field, events))
                        .thenComparing(field -> log.words(field).size() == 1)).limit(MOST_TRIED).forEach(fields::add);
        List<Optional<JsonPointer>> options = new ArrayList<>(fields.stream().map(Optional::of).toList());
        options.add(Optional.empty());
        JsonPointer field = choices.pick(action + " " + parameter.name(), options, suggested ? 0 : fields.size(), fields.size(), line)
                .orElse(null);
        if (field == null || !taken.add(field) && !field.equals(named)) {
            return false;
        }
        addArgument(action, field);
        String guess = field.equals(node) ? "the node that takes the step" : BY_REPLAY;
        if (field.equals(named)) {
            guess = NameMatch.rating(key(field), parameter.name()) < 1 ? "a similar name" : null;
        }
        text.entry(parameter.name(), field(field, null), guess);
        return true;
    }

    private void argument(String action, Parameter parameter, boolean mayBeNode, List<JsonPointer> present, long line) {
        if (wholeArgument(action, parameter, mayBeNode, present, line)) {
            return;
        }
        int before = text.guesses();
        Set<String> parts = new LinkedHashSet<>(parameter.fields());
        // An action that passes a message on may select nothing from it.
        spec.actions().values().stream().flatMap(List::stream).filter(other -> other.name().equals(parameter.name()))
                .flatMap(other -> other.fields().stream()).filter(part -> NameMatch.rating("from", part) > 0).forEach(parts::add);
        List<JsonPointer> left = new ArrayList<>(present);
        for (String part : parts) {
            // The fields of a message stand together, often under a key of that name.
            NameMatch.best(left, field -> log.words(field).isEmpty() && !log.values(field).get(0).isBoolean() || read.contains(field) ? 0
                    : NameMatch.rating(key(field), part) * (field.head().toString().matches("(?i).*(msg|message).*") ? 1.1 : 1))
                    .filter(field -> !key(field).equals("type") || spec.strings().containsAll(log.words(field)))
                    .filter(field -> keeps(action + " " + parameter.name() + "." + part, line)).ifPresent(field -> {
                        addArgument(action, field);
                        left.remove(field);
                        text.entry(parameter.name() + "." + part, field(field, null), "a field of " + parameter.name() + " by its name");
                    });
        }
        if (text.guesses() == before) {
            text.todo("no field matches " + parameter.name() + "; any value that allows the step is accepted");
        }
    }

    /** Returns a field of the mapping: its pointer, and its type where JSON does not show it. */
    private String field(JsonPointer field, @Nullable Kind kind) {
        String type = type(field, kind);
        return type == null ? quoted(field) : "{\"at\": " + quoted(field) + ", \"type\": " + quoted(type) + "}";
    }

    private @Nullable String type(JsonPointer field, @Nullable Kind kind) {
        List<JsonNode> values = log.values(field);
        if (values.stream().allMatch(JsonNode::isArray)) {
            List<JsonNode> elements = values.stream().flatMap(JsonNode::valueStream).toList();
            String element = areModelValues(elements) ? "MODEL" : "Any";
            return kind == Kind.SET ? "Set(" + element + ")" : element.equals("Any") ? null : "Seq(MODEL)";
        }
        return areModelValues(values) ? "MODEL" : kind == Kind.INTEGER && values.stream().anyMatch(JsonNode::isString) ? "Int" : null;
    }

    private boolean areModelValues(List<JsonNode> values) {
        return !values.isEmpty() && values.stream().allMatch(value -> value.isString() && spec.modelValues().contains(value.stringValue()));
    }

    private static boolean fits(JsonNode value, Kind kind) {
        return value.isNull() || switch (kind) {
            case INTEGER -> value.isIntegralNumber() || JsonTrees.text(value).matches("-?\\d+");
            case BOOLEAN -> value.isBoolean();
            case STRING -> value.isString();
            case SET, SEQUENCE -> value.isArray() || value.isObject() && !LogSample.isGroup(value);
            case RECORD -> value.isObject();
            case UNKNOWN -> value.isValueNode() || value.isArray() || !LogSample.isGroup(value);
        };
    }

    /** How a field can give a variable. */
    private enum Use { NONE, VALUE, SIZE, WHOLE_FUNCTION, UPDATES }

    private Use use(JsonPointer field, Shape shape) {
        List<JsonNode> values = log.values(field);
        if (values.stream().allMatch(JsonNode::isArray) && values.stream().anyMatch(value -> !value.isEmpty())
                && values.stream().flatMap(JsonNode::valueStream).allMatch(update -> update.has("op") && update.has("path"))) {
            return Use.UPDATES;
        } else if (shape.function() && shape.kind() != Kind.RECORD && values.stream().allMatch(value -> value.isObject()
                && value.valueStream().allMatch(entry -> fits(entry, shape.kind())))
                && values.stream().map(value -> value.properties().stream().map(Map.Entry::getKey).toList()).flatMap(List::stream)
                        .allMatch(key -> node == null || log.words(node).contains(key))) {
            return Use.WHOLE_FUNCTION;
        } else if (shape.function() && node == null) {
            return Use.NONE;
        }
        boolean hasSize = shape.kind() == Kind.SEQUENCE || shape.kind() == Kind.SET && SIZE_KEY.matcher(key(field)).matches();
        return values.stream().allMatch(value -> fits(value, shape.kind())) ? Use.VALUE
                : hasSize && values.stream().allMatch(JsonNode::isIntegralNumber) ? Use.SIZE : Use.NONE;
    }

    private record Match(String variable, Shape shape, JsonPointer field, double rating) {}

    private void variables() {
        List<Match> matches = new ArrayList<>();
        List<JsonPointer> unread = unread();
        // A field that only some lines have, or that is an argument, more likely belongs to a message.
        spec.variables().forEach((variable, shape) -> unread.stream()
                .filter(field -> NameMatch.rating(key(field), variable) >= NameMatch.PLAUSIBLE && use(field, shape) != Use.NONE)
                .forEach(field -> matches.add(new Match(variable, shape, field,
                        NameMatch.rating(key(field), variable) + (inAll(field, events) ? 0.3 : arguments.contains(field) ? -1 : 0)))));
        matches.removeIf(match -> match.rating() < NameMatch.PLAUSIBLE);
        matches.sort(Comparator.comparingDouble(Match::rating).reversed());
        Set<String> unmatched = new LinkedHashSet<>(spec.variables().keySet());
        text.open("variables", '{');
        for (Match match : matches) {
            if (read.stream().noneMatch(other -> overlap(match.field(), other)) && unmatched.contains(match.variable())
                    && keeps(match.variable() + " at " + match.field(), 1)) {
                unmatched.remove(match.variable());
                read.add(match.field());
                variable(match);
            }
        }
        Set<String> withoutField = new LinkedHashSet<>(unmatched);
        for (Match match : matches) {
            if (read.stream().noneMatch(other -> overlap(match.field(), other)) && withoutField.remove(match.variable())) {
                text.todo(match.field() + " may be " + match.variable() + ", but the replay did not confirm it; it is not checked");
            }
        }
        if (!withoutField.isEmpty()) {
            text.todo("no field matches " + String.join(", ", withoutField) + "; their values are not checked");
        }
        text.close();
        if (choices.pick("absent", List.of(false, true), 0, 1, 1) && unmatched.size() < spec.variables().size()) {
            text.entry("absent", "\"any\"", "the replay changes variables that a line does not give");
        }
    }

    private void variable(Match match) {
        Use use = use(match.field(), match.shape());
        boolean ofNode = match.shape().function() && use != Use.WHOLE_FUNCTION;
        nodeSelects |= ofNode && use != Use.UPDATES;
        String guess = NameMatch.rating(key(match.field()), match.variable()) < 1 ? "a similar name"
                : inAll(match.field(), events) ? null : "unchanged where a line lacks it; otherwise add \"absent\": \"any\"";
        if (use == Use.UPDATES) {
            text.entry(match.variable(), "{\"at\": " + quoted(match.field()) + ", \"as\": \"updates\"}", guess);
            return;
        } else if (use == Use.SIZE) {
            boolean isSet = match.shape().kind() == Kind.SET;
            text.entry((isSet ? "Cardinality(" : "Len(") + match.variable() + (ofNode ? "[node])" : ")"), quoted(match.field()),
                    "a number for a " + (isSet ? "set" : "sequence"));
            return;
        }
        String type = type(match.field(), match.shape().kind());
        if (use == Use.WHOLE_FUNCTION) {
            List<String> keys = log.values(match.field()).get(0).properties().stream().map(Map.Entry::getKey).toList();
            type = (spec.modelValues().containsAll(keys) ? "MODEL" : keys.stream().allMatch(key -> key.matches("\\d+")) ? "Int" : "Str")
                    + (match.shape().kind() == Kind.SET ? " -> Set(Any)" : " -> Any");
        }
        text.entry(match.variable(), type == null && !ofNode ? quoted(match.field()) : "{\"at\": " + quoted(match.field())
                + (ofNode ? ", \"as\": \"node\"" : "") + (type == null ? "" : ", \"type\": " + quoted(type)) + "}", guess);
    }

    /** Lists the outermost fields of which nothing is read in every line. */
    private void ignore() {
        List<JsonPointer> unread = unread();
        List<JsonPointer> ignored = unread.stream().filter(field -> !unread.contains(field.head()))
                .filter(field -> !arguments.contains(field) || byAction.size() != 1 || byAction.values().iterator().next().size()
                        < events.size()).toList();
        if (!ignored.isEmpty()) {
            List<String> unchecked = unread.stream().filter(field -> arguments.stream().noneMatch(other -> overlap(field, other))
                    && log.values(field).stream().noneMatch(LogSample::isGroup)).map(JsonPointer::toString).toList();
            if (!unchecked.isEmpty()) {
                text.todo("nothing matches " + String.join(", ", unchecked) + "; map those that the specification describes");
            }
            text.entry("ignore", ignored.stream().map(DraftText::quoted).collect(Collectors.joining(", ", "[", "]")), null);
        }
    }
}
