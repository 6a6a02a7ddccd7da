package dev.synod.trace.reader;

import dev.synod.trace.Printable;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.syntax.Mismatch;
import dev.synod.trace.reader.syntax.TlaLiterals;
import dev.synod.trace.reader.syntax.ValueType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;

/**
 * Reads a run that a person has written, one step a line: {@code Receive(p = "p2", q = "p1")}. An argument that is left out may have any
 * value. Indented lines below a step give values of variables after it. {@code #} and {@code \*} begin a comment.
 */
@NullMarked
public final class WrittenRunReader implements TraceSource {
    private static final Pattern STEP = Pattern.compile("([A-Za-z_][\\w!]*+)\\s*+(?:\\((.*)\\))?");
    private static final Pattern VALUES = Pattern.compile("(?:/\\\\\\s*+)?\\w++\\s*+=.*");
    private static final String REMEDY = "Write a step like this: Receive(p = \"p2\", q = \"p1\")";

    private final String name;
    private final TraceHeader header;
    private final List<TraceEvent> events = new ArrayList<>();
    private final List<Integer> lines = new ArrayList<>();
    private int taken;

    /** Reads all of a text, or throws a {@link TraceFormatException}. */
    public WrittenRunReader(String text, String name, Map<String, Value> constants) {
        this.name = name;
        int number = 0;
        for (String line : text.replaceFirst("^\uFEFF", "").lines().toList()) {
            number++;
            try {
                read(withoutComment(line), number);
            } catch (Mismatch e) {
                throw new TraceFormatException(name, number, 0, e.found(), e.expected(), REMEDY);
            }
        }
        List<String> logged = events.stream().flatMap(event -> event.state().keySet().stream()).distinct().toList();
        header = TraceHeader.of(name.replaceFirst(".*[/\\\\]", "").replaceFirst("(?<=.)\\..*", "")).withConstants(constants)
                .withShared(logged).asSampled();
    }

    /** Returns whether a text begins like a written run. Bare words are too common in other files, so one step must have parentheses. */
    static boolean isIn(String start) {
        return start.lines().map(line -> withoutComment(line).strip()).filter(line -> !line.isEmpty())
                .dropWhile(line -> VALUES.matcher(line).matches() || STEP.matcher(line).matches() && !line.endsWith(")"))
                .findFirst().filter(line -> STEP.matcher(line).matches()).isPresent();
    }

    private static String withoutComment(String line) {
        boolean quoted = false;
        int end = 0;
        while (end < line.length() && (quoted || line.charAt(end) != '#' && !line.startsWith("\\*", end))) {
            quoted ^= line.charAt(end) == '"';
            end += quoted && line.charAt(end) == '\\' ? 2 : 1;
        }
        return line.substring(0, Math.min(end, line.length())).stripTrailing();
    }

    private void read(String line, int number) throws Mismatch {
        String text = line.strip();
        Matcher step = STEP.matcher(text);
        if (step.matches()) {
            Map<String, Value> arguments = step.group(2) == null || step.group(2).isBlank() ? Map.of() : equations(step.group(2));
            events.add(new TraceEvent(events.size() + 1L, node(arguments), null, step.group(1), arguments, Map.of()));
            lines.add(number);
        } else if (!events.isEmpty() && VALUES.matcher(text).matches()) {
            TraceEvent last = events.get(events.size() - 1);
            Map<String, Value> state = new LinkedHashMap<>(last.state());
            for (Map.Entry<String, Value> given : equations(text).entrySet()) {
                if (state.put(given.getKey(), given.getValue()) != null) {
                    throw new Mismatch("a second value of " + given.getKey(), "one value after each step");
                }
            }
            events.set(events.size() - 1, last.withState(state));
        } else if (!text.isEmpty()) {
            throw new Mismatch(Printable.line(text, 80), "a step");
        }
    }

    private static Map<String, Value> equations(String text) throws Mismatch {
        Map<String, Value> values = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> equation : TlaLiterals.equations(text).properties()) {
            values.put(equation.getKey(), ValueType.Any.ANY.read(equation.getValue()));
        }
        return values;
    }

    /** Returns the line of a diagram on which the step is drawn. Nothing is checked against it. */
    private static String node(Map<String, Value> arguments) {
        Value first = arguments.values().stream().findFirst().orElse(Value.NULL);
        return first instanceof Value.Str text && !text.value().isEmpty() ? text.value()
                : first instanceof Value.Model model ? model.name() : TraceEvent.NOBODY;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public TraceHeader header() {
        return header;
    }

    @Override
    public @Nullable TraceEvent next() {
        TraceEvent event = taken < events.size() ? events.get(taken++) : null;
        return event == null ? null : event.withState(header.sampled(event.state()));
    }

    @Override
    public long line() {
        return taken == 0 ? 1 : lines.get(taken - 1);
    }

    @Override
    public boolean complete() {
        return true;
    }

    @Override
    public boolean cutShort() {
        return false;
    }

    @Override
    public void close() {
        // The text has been read.
    }
}
