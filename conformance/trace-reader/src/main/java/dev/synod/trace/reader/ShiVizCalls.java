package dev.synod.trace.reader;

import dev.synod.trace.Printable;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.Value;
import dev.synod.trace.ValueJson;
import dev.synod.trace.reader.syntax.Mismatch;
import dev.synod.trace.reader.syntax.TlaLiterals;
import dev.synod.trace.reader.syntax.ValueType;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;

/** Reads a ShiViz log without a mapping: the text of each event is an action, {@code Name} or {@code Name(p = value, ...)}. */
@NullMarked
final class ShiVizCalls extends ForwardingTrace {
    private static final Pattern CALL = Pattern.compile("\\s*+(\\w++)(?:\\((.*)\\))?\\s*+");
    private static final String MAPPING = "{\"format\":\"synod-mapping/1\",\"log\":\"shiviz\",\"action\":\"/event\",\"ignore\":[\"\"]}";

    ShiVizCalls(InputStream in, String name, Map<String, Value> constants) {
        this(MappedReader.open(mapping(), in, name, constants, true, false));
    }

    ShiVizCalls(TraceSource events) {
        super(events);
    }

    static Mapping mapping() {
        return Mapping.of(MAPPING.getBytes(StandardCharsets.UTF_8), "the format of ShiViz");
    }

    @Override
    public @Nullable TraceEvent next() {
        TraceEvent event = source.next();
        if (event == null) {
            return null;
        }
        Matcher call = CALL.matcher(event.action());
        try {
            if (!call.matches()) {
                throw new Mismatch('"' + Printable.line(event.action(), 60) + '"', "Action or Action(parameter = value, ...)");
            }
            Map<String, Value> args = new LinkedHashMap<>();
            if (call.group(2) != null && !call.group(2).isBlank()) {
                for (Map.Entry<String, JsonNode> e : TlaLiterals.equations(call.group(2)).properties()) {
                    args.put(e.getKey(), ValueType.Any.ANY.read(e.getValue()));
                }
            }
            // The log does not say which constant null stands for, so such an argument is searched for.
            args.values().removeIf(value -> ValueJson.text(value).contains("{\"#model\":\"null\"}"));
            return new TraceEvent(event.n(), event.node(), event.clock(), call.group(1), args.isEmpty() ? null : args, Map.of());
        } catch (Mismatch e) {
            throw new TraceFormatException(name(), line(), 0, e.found(), e.expected(),
                    "Say what the events mean in a mapping with \"log\":\"shiviz\" (--mapping)");
        }
    }

    @Override
    public String missingEnd() {
        return "a ShiViz log does not say whether it is complete";
    }
}
