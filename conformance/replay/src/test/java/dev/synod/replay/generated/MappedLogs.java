package dev.synod.replay.generated;

import dev.synod.trace.Value;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;
import synod.shaded.jackson.databind.node.StringNode;

/** A run as logs, with a random syntax and random features of mappings. */
@NullMarked
final class MappedLogs {
    static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final List<String> FIELDS = Stream.concat(Stream.of("n", "vc", "ts", "run", "updates"),
            Stream.of(Var.values()).map(variable -> variable.id)).toList();

    /** How the lines are spread over files. */
    enum Layout { ONE_FILE, ORDERED, MERGED }

    /** How a file that holds the run twice tells the two apart. */
    enum Split { END, DELIMITER, START, FIRST, BY }

    /** A line of a node; without a record, it is other text. */
    record Logged(String node, @Nullable ObjectNode record) {}

    /** How a line gives a variable. */
    private enum Encoding { VALUE, PARTIAL, CHECK, UPDATES, NONE }

    private enum Order { CLOCK, TIME, TIME_OF_DAY, PAST_MIDNIGHT }

    /** Whether the mapping has a condition that no line satisfies. */
    final boolean unusedCondition;
    /** Whether the mapping has a first state with strings in the place of model values. */
    final boolean untypedInitial;
    private final Run run;
    private final Random random;
    private final LineSyntax syntax;
    private final Order order;
    private final boolean absentIsAny;
    private final boolean hasEnd;
    private final int skew;
    /** Whether the argument is an element of an array that is selected by its content. */
    private final boolean selects;
    /** Whether a JSON record spans lines. */
    private final boolean multiline;
    /** Whether the mapping says where such a record begins. */
    private final boolean hasRecordPattern;
    /** Whether the constants and the first state are read from lines of the log. */
    private final boolean setup;
    private final List<String> setupLines = new ArrayList<>();
    private final Map<Var, Encoding> encodings = new EnumMap<>(Var.class);
    private final ObjectNode mapping = JSON.objectNode().put("format", "synod-mapping/1");
    private final List<Logged> lines = new ArrayList<>();

    MappedLogs(Run run, Random random) {
        this.run = run;
        this.random = random;
        syntax = LineSyntax.values()[random.nextInt(LineSyntax.values().length)];
        order = random.nextBoolean() ? Order.CLOCK : Order.values()[1 + random.nextInt(3)];
        absentIsAny = random.nextInt(4) == 0;
        hasEnd = random.nextBoolean();
        skew = random.nextInt(3) * 2;
        unusedCondition = random.nextInt(8) == 0;
        untypedInitial = run.midRun && run.spec.nodeType.equals("NODE") && run.initial.containsKey(Var.SEATED)
                && !GeneratedSpec.elements(run.initial.get(Var.SEATED)).isEmpty() && !run.evidence.contains(Var.SEATED)
                && random.nextBoolean();
        selects = (syntax == LineSyntax.PREFIXED_JSON || syntax == LineSyntax.EDN) && random.nextBoolean();
        multiline = syntax == LineSyntax.PREFIXED_JSON && random.nextBoolean();
        setup = Set.of(LineSyntax.JSON, LineSyntax.PREFIXED_JSON, LineSyntax.EDN).contains(syntax) && random.nextBoolean();
        run.spec.variables.forEach(variable -> encodings.put(variable, encoding(variable)));
        syntax.describe(mapping, FIELDS);
        describeSteps();
        describeOrder();
        encodings.forEach(this::describe);
        describeChecks();
        if (run.midRun || random.nextInt(4) == 0) {
            describeInitial();
        }
        hasRecordPattern = multiline && run.lines.size() % 2 == 0;
        if (hasRecordPattern) {
            mapping.put("multiline", "^\\S");
        }
        if (setup) {
            moveConstantsToLog();
        }
        if (setup && mapping.has("initial")) {
            moveInitialToLog();
        }
        write();
    }

    /** Returns whether the times cannot order the lines, so that the logs may be refused. */
    boolean passesMidnight() {
        return order == Order.PAST_MIDNIGHT;
    }

    boolean hasTimes() {
        return order != Order.CLOCK;
    }

    private Encoding encoding(Var variable) {
        boolean needed = run.evidence.contains(variable);
        if (variable == Var.SEATED && untypedInitial || !needed && random.nextInt(6) == 0) {
            return Encoding.NONE;
        } else if (random.nextBoolean()) {
            return Encoding.VALUE;
        }
        return switch (variable) {
            case JOURNAL -> Encoding.PARTIAL;
            case BOX -> needed ? Encoding.VALUE : Encoding.PARTIAL;
            case TOTAL -> run.severalSteps || random.nextBoolean() ? Encoding.CHECK : Encoding.UPDATES;
            default -> Encoding.VALUE;
        };
    }

    private ObjectNode nodeField() {
        return JSON.objectNode().put("at", "/n").put("type", run.spec.nodeType);
    }

    private void describeSteps() {
        mapping.set("node", random.nextBoolean() ? nodeField() : StringNode.valueOf("/n"));
        ObjectNode arguments = mapping.putObject("arguments").putObject("*");
        String at = selects ? "/u/[key=u]/value" : "/u";
        if (selects) {
            mapping.putArray("ignore").add("/u/[key=noise]");
        }
        arguments.set("u", random.nextBoolean() ? StringNode.valueOf(at) : JSON.objectNode().put("at", at).put("type", "Int"));
        if (random.nextBoolean()) {
            mapping.put("self", "n");
        }
        if (!mapping.has("self") || random.nextBoolean()) {
            arguments.set("n", nodeField());
        }
        ObjectNode names = mapping.putObject("action").put("at", "/e").putObject("names");
        boolean rules = random.nextBoolean();
        Map<String, Run.Line> kinds = new TreeMap<>();
        run.lines.stream().filter(line -> line.form() != Run.Form.PLAIN).forEach(line -> kinds.put(line.name(), line));
        kinds.forEach((name, line) -> {
            if (rules) {
                ObjectNode rule = mapping.withArrayProperty("rules").addObject();
                rule.putObject("when").put("/e", name);
                rule.set("steps", steps(line));
            } else {
                names.set(name, steps(line));
            }
        });
        mapping.putArray("skip").addObject().putArray("/e").add("end").add("heartbeat");
        if (hasEnd) {
            mapping.putObject("end").put("/e", "end");
        }
        mapping.put("absent", absentIsAny ? "any" : "unchanged");
    }

    private static ArrayNode steps(Run.Line line) {
        ArrayNode steps = JSON.arrayNode();
        if (line.form() == Run.Form.LOCKED) {
            return steps.add("Lock").add(line.action().name()).add("Unlock");
        }
        steps.addObject().put("action", line.form() == Run.Form.SPARE ? "Spare" : "Adopt").put("ifEnabled", true);
        return steps.add(line.action().name());
    }

    /** Returns the mapping that reads a line as any step or none; null if the lines do not allow that. It accepts every valid run. */
    @Nullable String mappingOfStates() {
        if (run.lines.stream().anyMatch(line -> line.form() != Run.Form.PLAIN) || encodings.containsValue(Encoding.UPDATES)
                || !encodings.containsValue(Encoding.VALUE)) {
            return null;
        }
        ObjectNode states = mapping.deepCopy().remove(List.of("action", "arguments", "self"));
        states.putArray("rules").addObject().put("optional", true);
        states.putArray("ignore").add("/u");
        return states.toString();
    }

    private void describeOrder() {
        if (order == Order.CLOCK) {
            mapping.put("clock", "/vc");
        } else {
            mapping.putObject("time").put("at", "/ts").put("unit", "ms").put("skew", skew);
        }
    }

    private String type(Var variable, Encoding encoding) {
        return variable.type.replace("NODE", run.spec.nodeType).replace(encoding == Encoding.PARTIAL ? ", size: Int" : "#", "");
    }

    private void describe(Var variable, Encoding encoding) {
        ObjectNode field = JSON.objectNode().put("at", "/" + variable.id).put("type", type(variable, encoding));
        switch (encoding) {
            case CHECK -> mapping.withArrayProperty("checks").add(field.put("expr", variable.id).put("optional", true));
            case UPDATES -> mapping.withObjectProperty("variables").set(variable.id, field.put("at", "/updates").put("as", "updates"));
            case VALUE, PARTIAL -> mapping.withObjectProperty("variables").set(variable.id,
                    field.put("as", variable == Var.OWN ? "node" : "value").put("partial", encoding == Encoding.PARTIAL));
            default -> { }
        }
    }

    private void describeChecks() {
        if (random.nextInt(6) == 0) {
            mapping.putObject("let").set("actor", nodeField());
            mapping.withArrayProperty("checks").add("actor = node");
        }
        if (unusedCondition) {
            mapping.withArrayProperty("checks").addObject().put("expr", "FALSE").putObject("when").put("/e", "misspelt");
        }
    }

    /** A variable with a type is written as the logs write it, and any other with the types in it. */
    private void describeInitial() {
        mapping.put("start", run.midRun ? "mid-run" : "init");
        ObjectNode initial = mapping.putObject("initial");
        run.initial.forEach((variable, value) -> {
            boolean typed = encodings.get(variable) == Encoding.VALUE && (variable != Var.OWN || mapping.get("node").isObject());
            if (variable == Var.SEATED && untypedInitial) {
                initial.putObject(variable.id).set("#set", plain(value, false));
            } else if (typed || encodings.get(variable) == Encoding.PARTIAL && !run.midRun) {
                initial.set(variable.id, plain(value, !typed));
            } else if (encodings.get(variable) != Encoding.PARTIAL) {
                initial.set(variable.id, StateFiles.itf(value));
            } else {
                initial.putObject(variable.id).put("#tla", value.toString());
            }
        });
        if (run.midRun && random.nextBoolean()) {
            run.spec.initial().forEach((variable, value) -> {
                if (value.equals(run.initial.get(variable))) {
                    initial.remove(variable.id);
                }
            });
            initial.put("*", "init");
        }
    }

    private void addSetup(ObjectNode fields) {
        mapping.putObject("setup").put("/e", "boot");
        setupLines.add(syntax.line(fields.put("e", "boot"), FIELDS));
    }

    /** The nodes are the servers, which a line lists, all that have a line, and those that only the initial state has. */
    private void moveConstantsToLog() {
        ObjectNode servers = nodeField().put("at", "/servers/*");
        ObjectNode constants = mapping.putObject("constants");
        constants.putObject("Server").set("#all", servers);
        ArrayNode nodes = constants.putObject("Node").putArray("#all").add(servers).add(nodeField());
        Set<Value> silent = new LinkedHashSet<>(GeneratedSpec.elements(run.initial.getOrDefault(Var.SEATED, Value.set(List.of()))));
        GeneratedSpec.elements(run.initial.getOrDefault(Var.BOX, Value.set(List.of())))
                .forEach(item -> silent.add(((Value.Rec) item).fields().get("by")));
        run.spec.servers.forEach(silent::remove);
        run.lines.forEach(line -> silent.remove(line.node()));
        if (!silent.isEmpty()) {
            nodes.add(nodeField().put("at", "/silent/*"));
            addSetup(JSON.objectNode().set("silent", plain(Value.set(List.copyOf(silent)), false)));
        }
        addSetup(JSON.objectNode().set("servers", plain(Value.set(run.spec.servers), false)));
    }

    /** Lets lines give the initial values that are integers, each beside a value that does not count, and the servers' counters. */
    private void moveInitialToLog() {
        ObjectNode initial = mapping.withObjectProperty("initial");
        for (Var variable : run.initial.keySet()) {
            if (initial.path(variable.id).isIntegralNumber()) {
                long value = initial.get(variable.id).asLong();
                boolean first = random.nextBoolean();
                addSetup(JSON.objectNode().put("old" + variable.id, first ? value : -1));
                addSetup(JSON.objectNode().put("old" + variable.id, first ? -1 : value));
                initial.putObject(variable.id).put(first ? "#first" : "#setup", "/old" + variable.id);
            }
        }
        if (initial.has(Var.OWN.id)) {
            initial.putObject(Var.OWN.id).put("#setup", "/count").set("by", nodeField().put("at", "/of"));
            for (Value.Entry entry : ((Value.Fun) run.initial.get(Var.OWN)).entries()) {
                long count = GeneratedSpec.number(entry.value());
                if (count != 0 || !initial.has("*")) {
                    addSetup(JSON.objectNode().put("count", count).set("of", plain(entry.key(), false)));
                }
            }
        }
    }

    /** Returns one of the splits that these logs allow. */
    Split anySplit(Layout layout) {
        List<Split> splits = Stream.of(Split.values()).filter(split -> switch (split) {
            case END -> hasEnd;
            case DELIMITER -> syntax != LineSyntax.EDN;
            case FIRST -> layout == Layout.ONE_FILE && !setup && isReadable();
            case BY -> isReadable();
            case START -> true;
        }).toList();
        return splits.get(random.nextInt(splits.size()));
    }

    /** A line that cannot be read does not say to which run it belongs. */
    private boolean isReadable() {
        return run.fault != Run.Fault.FRACTION && (run.fault != Run.Fault.NEGATIVE || !mapping.has("pattern"));
    }

    String mappingOfRuns(Layout layout, Split split) {
        ObjectNode runs = JSON.objectNode();
        return ordered(layout).set("runs", switch (split) {
            case END -> StringNode.valueOf("end");
            case DELIMITER -> runs.put("delimiter", "^=====$");
            case START -> runs.<JsonNode>set("start", JSON.objectNode().put("/e", "begin"));
            case FIRST -> runs.<JsonNode>set("first", JSON.objectNode().put("/run", 1));
            case BY -> runs.put("by", "/run");
        }).toString();
    }

    /** Returns a file that holds the run twice. */
    String twice(List<Logged> once, Split split) {
        return switch (split) {
            case END -> file(once).repeat(2);
            case DELIMITER -> ("=====\n" + file(once)).repeat(2);
            case START -> (marker("begin") + file(once)).repeat(2);
            case FIRST -> file(withFirstMarked(once)).repeat(2);
            case BY -> file(once.stream().flatMap(line -> Stream.of(ofObject(line, 1), ofObject(line, 2))).toList());
        };
    }

    private static List<Logged> withFirstMarked(List<Logged> once) {
        List<Logged> marked = new ArrayList<>(once.stream().dropWhile(line -> line.record() == null).toList());
        Logged first = marked.get(0);
        marked.set(0, new Logged(first.node(), Objects.requireNonNull(first.record()).deepCopy().put("run", 1)));
        return marked;
    }

    /** Each node takes each step for the objects 1 and 2 in turn, and its vector clock counts the lines of both. */
    private static Logged ofObject(Logged line, int object) {
        if (line.record() == null) {
            return line;
        }
        ObjectNode record = line.record().deepCopy().put("run", object);
        if (record.get("vc") instanceof ObjectNode clock) {
            clock.properties().forEach(e -> e.setValue(JSON.numberNode(2 * e.getValue().asLong())));
            clock.put(line.node(), clock.get(line.node()).asLong() - 2 + object);
        }
        return new Logged(line.node(), record);
    }

    /** Returns a value as a program logs it, with no sets or model values. A partial one lacks the sizes. */
    private static JsonNode plain(Value value, boolean partial) {
        if (value instanceof Value.Int number) {
            return JSON.numberNode(number.value());
        } else if (value instanceof Value.SetOf || value instanceof Value.Tup) {
            return JSON.arrayNode().addAll(GeneratedSpec.elements(value).stream().map(element -> plain(element, partial)).toList());
        }
        ObjectNode object = JSON.objectNode();
        if (value instanceof Value.Rec record) {
            record.fields().forEach((name, field) -> object.set(name, plain(field, partial)));
            return partial ? object.without("size") : object;
        } else if (value instanceof Value.Fun function) {
            function.entries().forEach(e -> object.set(GeneratedSpec.name(e.key()), plain(e.value(), partial)));
            return object;
        }
        return StringNode.valueOf(GeneratedSpec.name(value));
    }

    private void write() {
        Stamps stamps = new Stamps(random, skew);
        for (Run.Line line : run.lines) {
            while (random.nextInt(4) == 0) {
                Value node = run.spec.nodes.get(random.nextInt(run.spec.nodes.size()));
                add(node, record("heartbeat", node, stamps.next(GeneratedSpec.name(node), Set.of())).put("u", 0));
            }
            if (syntax.skipsText() && order != Order.CLOCK && random.nextInt(8) == 0) {
                lines.add(new Logged(GeneratedSpec.name(line.node()), null));
            }
            ObjectNode record = record(line.name(), line.node(), stamps.next(GeneratedSpec.name(line.node()), line.touched()));
            line.touched().forEach(variable -> log(variable, line, record));
            add(line.node(), record.put("u", line.argument()));
        }
    }

    private void add(Value node, ObjectNode record) {
        if (selects) {
            JsonNode argument = record.get("u");
            ArrayNode elements = record.putArray("u");
            elements.addObject().put("key", "u").set("value", argument);
            elements.insertObject(random.nextInt(2)).put("key", "noise").put("value", 1);
        }
        lines.add(new Logged(GeneratedSpec.name(node), record));
    }

    private String text(Logged line) {
        if (line.record() == null) {
            return "INFO retrying: at Service.call(Service.java:1)";
        }
        ObjectNode record = line.record().deepCopy();
        if (record.get("vc") instanceof ObjectNode clock && (syntax == LineSyntax.PREFIXED_JSON || syntax == LineSyntax.EDN)) {
            ArrayNode pairs = record.putArray("vc");
            clock.properties().forEach(e -> pairs.addArray().add(e.getKey()).add(e.getValue()));
        }
        String text = syntax.line(record, FIELDS);
        String stackTrace = order != Order.CLOCK && text.length() % 3 == 0 ? "\n\tat Service.call(Service.java:1)" : "";
        return multiline ? text.replace(",\"", ",\n  \"").replace("{\"", "{\n  \"") + stackTrace : text;
    }

    private ObjectNode record(String name, Value node, Stamps.Stamp stamp) {
        ObjectNode record = JSON.objectNode().put("e", name).set("n", plain(node, false));
        if (order == Order.CLOCK) {
            stamp.clock().forEach(record.putObject("vc")::put);
        } else if (order == Order.TIME) {
            record.put("ts", stamp.time());
        } else {
            LocalTime start = order == Order.TIME_OF_DAY ? LocalTime.NOON : LocalTime.of(23, 59, 59, 895_000_000);
            record.put("ts", start.plusNanos(stamp.time() * 1_000_000).format(DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT)));
        }
        return record;
    }

    private void log(Var variable, Run.Line line, ObjectNode record) {
        Encoding encoding = encodings.get(variable);
        Value before = line.before().get(variable);
        Value after = line.after().get(variable);
        if (encoding == Encoding.NONE || !absentIsAny && encoding != Encoding.CHECK && before.equals(after) && random.nextInt(4) > 0) {
            return;
        } else if (encoding == Encoding.UPDATES) {
            record.putArray("updates").addObject().put("op", "Add").putArray("args")
                    .add(GeneratedSpec.number(after) - GeneratedSpec.number(before));
            return;
        }
        JsonNode whole = plain(after, encoding == Encoding.PARTIAL);
        record.set(variable.id, variable == Var.OWN ? whole.get(GeneratedSpec.name(line.node())) : whole);
    }

    String mapping(Layout layout) {
        return ordered(layout).toString();
    }

    private ObjectNode ordered(Layout layout) {
        return layout != Layout.ORDERED ? mapping.deepCopy() : mapping.deepCopy().put("order", order == Order.CLOCK ? "clock" : "time");
    }

    /** Returns the lines of each file. An ordered one has the nodes' lines in any interleaving, and with clocks in any order. */
    List<List<Logged>> files(Layout layout) {
        Map<String, List<Logged>> byNode = new TreeMap<>();
        lines.forEach(line -> byNode.computeIfAbsent(line.node(), node -> new ArrayList<>()).add(line));
        if (layout == Layout.MERGED) {
            return List.copyOf(byNode.values());
        }
        List<Logged> all = new ArrayList<>(lines);
        if (layout == Layout.ORDERED) {
            Collections.shuffle(all, random);
        }
        all.replaceAll(line -> order == Order.CLOCK ? line : byNode.get(line.node()).remove(0));
        return List.of(all);
    }

    String file(List<Logged> logged) {
        return String.join("\n", Stream.concat(setupLines.stream(), logged.stream().map(this::text)).toList()) + "\n"
                + (hasEnd ? marker("end") : "");
    }

    private String marker(String name) {
        return syntax.line(JSON.objectNode().put("e", name).put("u", 0), FIELDS) + "\n";
    }
}
