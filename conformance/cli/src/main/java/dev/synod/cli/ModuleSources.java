package dev.synod.cli;

import dev.synod.replay.ModuleTour;
import dev.synod.spec.Formula;
import dev.synod.spec.Formula.Field;
import dev.synod.spec.Formula.RecordValue;
import dev.synod.spec.Formula.Text;
import dev.synod.spec.Module;
import dev.synod.spec.Unit;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.SourceVersion;

/** Writes Java sources for a user's own module: its actions as methods, its messages as records, a behaviour as a test. */
final class ModuleSources {
    private static final Set<String> TAKEN = Set.of("Tracer", "Value", "Set", "List", "Map", "Object", "String", "Record", "Override",
            "Consumer", "BiConsumer");
    private static final Set<String> OF_EVERY_OBJECT = Set.of("notify", "notifyAll", "wait", "getClass", "hashCode", "toString", "finalize",
            "clone", "equals", "sending");
    private static final Pattern SEPARATOR = Pattern.compile("[^A-Za-z0-9]+");
    private static final Pattern ACRONYM = Pattern.compile("^[A-Z]+(?=[A-Z][a-z])|^[A-Z]+$|^[A-Z]");

    /** A record of the module, which a constant text tells from others: {@code [type |-> "Vote", from |-> p]}. */
    private record Message(String name, String tag, String text, List<String> fields) {

        boolean is(Value.Rec value) {
            return Value.of(text).equals(value.fields().get(tag)) && value.fields().keySet().equals(Set.copyOf(fields));
        }

        String java() {
            List<String> others = fields.stream().filter(field -> !field.equals(tag)).toList();
            return """

                        /** {@code [%s]}. */
                        public record %s(%s) {
                            /** Fills in what tells it from others. */
                            public %s(%s) {
                                this(%s);
                            }
                        }
                    """.formatted(fields.stream().map(field -> field + " |-> " + (field.equals(tag) ? '"' + text + '"' : "..."))
                            .collect(Collectors.joining(", ")), name, parameters(fields).replace("Object " + tag, "String " + tag), name, parameters(others),
                    fields.stream().map(field -> field.equals(tag) ? quoted(text) : field).collect(Collectors.joining(", ")));
        }
    }

    private final ModuleTour tour;
    private final String type;
    private final List<Message> messages = new ArrayList<>();

    /** @param type the class that logs the steps */
    ModuleSources(ModuleTour tour, String type) {
        this.tour = tour;
        this.type = type;
        tour.spec().modules().values().stream().filter(module -> !tour.spec().standard().contains(module.name()))
                .sorted((a, b) -> a.name().compareTo(b.name())).forEach(this::collect);
    }

    private void collect(Module module) {
        module.units().stream().map(Unit::parts).flatMap(Collection::stream).forEach(this::collect);
    }

    private void collect(Formula formula) {
        if (formula instanceof RecordValue value) {
            List<String> fields = value.fields().stream().map(Field::name).toList();
            Optional<Field> tag = value.fields().stream().filter(field -> field.value() instanceof Text).findFirst();
            if (tag.isPresent() && fields.stream().noneMatch(SourceVersion::isKeyword)) {
                String text = ((Text) tag.get().value()).value();
                boolean known = messages.stream().anyMatch(message -> message.text().equals(text)
                        && Set.copyOf(message.fields()).equals(Set.copyOf(fields)));
                if (!known) {
                    messages.add(new Message(name(text), tag.get().name(), text, fields));
                }
            }
        }
        formula.parts().forEach(this::collect);
    }

    private String name(String text) {
        String name = camel(text);
        if (name.isEmpty() || !Character.isLetter(name.charAt(0)) || TAKEN.contains(name) || name.equals(type)) {
            name = "Message" + name;
        }
        Set<String> taken = messages.stream().map(Message::name).collect(Collectors.toSet());
        String free = name;
        for (int i = 2; taken.contains(free); i++) {
            free = name + i;
        }
        return free;
    }

    /** Returns the values of the placeholders in a module's templates, without those for names. */
    Map<String, String> values() {
        TraceHeader header = tour.header();
        Map<String, String> values = new LinkedHashMap<>();
        values.put("constants", parameters(header.constants().keySet()));
        values.put("description", description(header));
        values.put("messages", messages.stream().map(Message::java).collect(Collectors.joining()));
        values.put("actions", tour.actions().entrySet().stream().map(action -> method(action.getKey(), action.getValue()))
                .collect(Collectors.joining()));
        values.put("unlogged", unlogged());
        values.put("transport.import", networks().isEmpty() ? "" : "import java.util.function." + transport() + ";\n");
        values.put("sending", networks().isEmpty() ? "" : sending());
        values.put("events", behaviours());
        values.put("unseen", tour.missed().stream().map(ModuleSources::quoted).collect(Collectors.joining(", ")));
        String events = values.get("events");
        values.put("imports", Stream.of("List", "Map", "Set").filter(type -> events.contains(type + ".of"))
                .map(type -> "import java.util." + type + ";\n").collect(Collectors.joining()));
        values.put("value.import", events.contains("Value.") ? "import dev.synod.trace.Value;\n" : "");
        return values;
    }

    private List<String> networks() {
        return tour.header().networks().stream().flatMap(network -> network.expression().stream()).toList();
    }

    /** Returns whether the specification's channels name the addressees of messages. */
    private boolean isAddressed() {
        return tour.behaviours().stream().flatMap(List::stream).flatMap(event -> event.sent().stream())
                .anyMatch(sent -> !sent.to().isEmpty());
    }

    private String transport() {
        return isAddressed() ? "BiConsumer" : "Consumer";
    }

    private String unlogged() {
        List<String> others = tour.unlogged().stream().filter(variable -> !networks().contains(variable)).toList();
        return (networks().isEmpty() ? ""
                : "\n * <p>Send each message through {@link #sending}, after its step. The replay compares the messages"
                + "\n * with those that the action adds to " + String.join(", ", networks()) + ".\n *")
                + (others.isEmpty() ? "" : "\n * <p>Not logged, and so not checked: " + String.join(", ", others) + ".\n *");
    }

    private String sending() {
        String parameters = isAddressed() ? "<N, M>" : "<M>";
        return """

                    /** Wraps the program's transport, so that each message is logged for the last step and then sent. */
                    public %1$s %2$s%1$s sending(%2$s%1$s transport) {
                        return tracer.%3$s(transport);
                    }
                """.formatted(parameters, transport(), isAddressed() ? "sendingTo" : "sending");
    }

    private String behaviours() {
        String constants = tour.header().constants().values().stream().map(this::java).collect(Collectors.joining(", "));
        String begin = " = new " + type + "(recorder.tracer(" + type + ".of(" + constants + ")"
                + tour.header().initial().entrySet().stream().map(variable -> "\n                .initially(" + quoted(variable.getKey()) + ", "
                        + java(variable.getValue()) + ")").collect(Collectors.joining()) + "));\n";
        String first = "        " + type + " trace" + begin;
        String next = "\n        trace" + begin;
        if (!networks().isEmpty()) {
            String wrap = "network = trace.sending(" + (isAddressed() ? "(to, message)" : "message") + " -> { });\n";
            first += "        " + transport() + (isAddressed() ? "<Object, Object> " : "<Object> ") + wrap;
            next += "        " + wrap;
        }
        return tour.behaviours().stream().map(events -> events.stream().map(this::event).collect(Collectors.joining()))
                .collect(Collectors.joining(next, first, ""));
    }

    private String description(TraceHeader header) {
        StringBuilder calls = new StringBuilder();
        header.constants().keySet().forEach(constant -> calls.append("\n                .constant(").append(quoted(constant)).append(", ")
                .append(variable(constant)).append(')'));
        if (header.nullConstant() != null) {
            calls.append("\n                .nullIs(").append(quoted(header.nullConstant())).append(')');
        }
        names(calls, "observe", header.observed());
        names(calls, "share", header.shared());
        networks().forEach(variable -> names(calls, "network", List.of(variable)));
        return calls.toString();
    }

    private static void names(StringBuilder calls, String method, List<String> names) {
        if (!names.isEmpty()) {
            calls.append("\n                .").append(method).append('(')
                    .append(names.stream().map(ModuleSources::quoted).collect(Collectors.joining(", "))).append(')');
        }
    }

    private String method(String action, List<String> arguments) {
        Optional<String> node = node(action, arguments);
        List<String> parameters = new ArrayList<>(arguments);
        String self = node.map(ModuleSources::variable).orElseGet(() -> free("node", arguments));
        if (node.isEmpty()) {
            parameters.add(0, self);
        }
        return """

                    /** {@code %s}. */
                    public Tracer.Step %s(%s) {
                        return tracer.step(%s).at(%s)%s;
                    }
                """.formatted(action + (arguments.isEmpty() ? "" : "(" + String.join(", ", arguments) + ")"), method(action),
                parameters(parameters), quoted(action), self, arguments.stream()
                        .map(argument -> ".arg(" + quoted(argument) + ", " + variable(argument) + ")").collect(Collectors.joining()));
    }

    private static String free(String name, List<String> taken) {
        return taken.contains(name) ? free(name + "_", taken) : name;
    }

    /** Returns the argument that is the acting node; empty if the action has none, or was never taken. */
    private Optional<String> node(String action, List<String> arguments) {
        return tour.behaviours().stream().flatMap(List::stream).filter(event -> event.action().equals(action)).findFirst()
                .flatMap(event -> arguments.stream().filter(argument -> tour.nodes().contains(event.args().get(argument))).findFirst());
    }

    private String event(TraceEvent event) {
        List<String> arguments = tour.actions().get(event.action());
        List<String> given = arguments.stream().map(argument -> java(event.args().get(argument))).collect(Collectors.toCollection(ArrayList::new));
        if (node(event.action(), arguments).isEmpty()) {
            given.add(0, quoted(event.node()));
        }
        return "        trace." + method(event.action()) + "(" + String.join(", ", given) + ")"
                + event.state().entrySet().stream().map(change -> ".set(" + quoted(change.getKey()) + ", " + java(change.getValue()) + ")")
                        .collect(Collectors.joining()) + ".log();\n" + event.sent().stream().map(this::send).collect(Collectors.joining());
    }

    private String send(SentMessage sent) {
        String to = !isAddressed() ? "" : (sent.to().isEmpty() ? "null" : java(sent.to().get(0))) + ", ";
        return "        network.accept(" + to + java(sent.message()) + ");\n";
    }

    /** Returns a value as a Java expression. The null constant is null only outside of collections, which do not allow it. */
    private String java(Value value) {
        if (value == null || value == Value.NULL || value.equals(new Value.Model(String.valueOf(tour.header().nullConstant())))) {
            return "null";
        } else if (value instanceof Value.Str text) {
            return quoted(text.value());
        } else if (value instanceof Value.Model model) {
            return "new Value.Model(" + quoted(model.name()) + ")";
        } else if (value instanceof Value.SetOf set) {
            return "Set.of(" + inside(new LinkedHashSet<>(set.elements()), this::java) + ")";
        } else if (value instanceof Value.Tup tuple) {
            return "List.of(" + inside(tuple.elements(), this::java) + ")";
        } else if (value instanceof Value.Fun function) {
            return "Map.ofEntries(" + inside(function.entries(), entry -> "Map.entry(" + inside(List.of(entry.key(), entry.value()), this::java)
                    + ")") + ")";
        } else if (value instanceof Value.Rec record) {
            return messages.stream().filter(message -> message.is(record)).findFirst()
                    .map(message -> "new " + type + "." + message.name() + "(" + message.fields().stream()
                            .filter(field -> !field.equals(message.tag())).map(field -> java(record.fields().get(field)))
                            .collect(Collectors.joining(", ")) + ")")
                    .orElseGet(() -> "Map.ofEntries(" + inside(record.fields().entrySet(), field -> "Map.entry("
                            + quoted(field.getKey()) + ", " + inside(List.of(field.getValue()), this::java) + ")") + ")");
        }
        return value instanceof Value.Bool truth ? Boolean.toString(truth.value()) : value instanceof Value.Int number
                && number.value() != (int) number.value() ? number + "L" : value.toString();
    }

    private static <T> String inside(Collection<T> parts, Function<T, String> java) {
        return parts.stream().map(java).map(part -> part.equals("null") ? "Value.NULL" : part).collect(Collectors.joining(", "));
    }

    private static String parameters(Collection<String> names) {
        return names.stream().map(name -> "Object " + variable(name)).collect(Collectors.joining(", "));
    }

    /** Returns an identifier of the module's as one of Java's. */
    private static String variable(String name) {
        return SourceVersion.isKeyword(name) ? name + "_" : name;
    }

    private static String method(String action) {
        String name = ACRONYM.matcher(action).replaceFirst(match -> match.group().toLowerCase(Locale.ROOT));
        return SourceVersion.isKeyword(name) || OF_EVERY_OBJECT.contains(name) ? name + "_" : name;
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\t", "\\t") + '"';
    }

    /** Returns the words of a text as one, each with a capital. */
    static String camel(String text) {
        return SEPARATOR.splitAsStream(text).filter(word -> !word.isEmpty())
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1)).collect(Collectors.joining());
    }
}
