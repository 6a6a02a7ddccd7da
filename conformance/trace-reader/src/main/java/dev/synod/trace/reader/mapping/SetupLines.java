package dev.synod.trace.reader.mapping;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.syntax.Mismatch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;

/** Recognises the lines that describe the start of a run: they satisfy {@code setup}, and their node has taken no step yet. */
@NullMarked
public final class SetupLines {
    private final LoadedMapping mapping;
    private final EventMapper mapper;
    private final Set<String> started = new HashSet<>();
    /** The greatest clock or time among the setup lines of each node. */
    private final Map<String, Long> latest = new HashMap<>();

    public SetupLines(LoadedMapping mapping, EventMapper mapper) {
        this.mapping = mapping;
        this.mapper = mapper;
    }

    /** Returns whether the next line of a log is such a line. */
    public boolean accept(JsonNode line, long number) throws Mismatch {
        boolean setup = isSetup(line, number);
        if (setup) {
            mapping.keys().syntax.requireWholeWords(line);
        }
        return setup;
    }

    /** Returns whether some node has taken a step. */
    public boolean hasSteps() {
        return !started.isEmpty();
    }

    private boolean isSetup(JsonNode line, long number) throws Mismatch {
        MappingKeys keys = mapping.keys();
        if (keys.runs != null && keys.runs.start() != null && keys.runs.start().holds(line)) {
            return true;
        } else if (keys.setup == null) {
            return false;
        }
        String node = mapper.nodeOrNone(line, mapping.loggedAction(line));
        if (keys.setup.holds(line) && (node.equals(TraceEvent.NOBODY) ? started.isEmpty() : !started.contains(node))) {
            place(line, number, node).ifPresent(place -> latest.merge(node, place, Math::max));
            return true;
        } else if (mapping.skipped(line, mapping.rule(line)) == null) {
            started.add(node);
            if (!mapping.ends(line) && place(line, number, node).orElse(Long.MAX_VALUE) < latest.getOrDefault(node, Long.MIN_VALUE)) {
                throw new Mismatch("a step of " + node + " that happened before the setup line above it",
                        "a \"setup\" that no later line satisfies, or a sorted log");
            }
        }
        return false;
    }

    /** Returns the clock or time by which a line is sorted among those of its node; empty if it keeps its place. */
    private OptionalLong place(JsonNode line, long number, String node) {
        MappingKeys keys = mapping.keys();
        try {
            Map<String, Long> clock = keys.unordered ? mapper.clock(line, number) : null;
            if (clock != null) {
                return OptionalLong.of(clock.getOrDefault(node, 0L));
            }
            return keys.shuffled && keys.clock == null && keys.time != null ? OptionalLong.of(keys.time.of(line).start())
                    : OptionalLong.empty();
        } catch (TraceFormatException | Mismatch e) {
            // Only a step needs either, and its error is reported when it is read.
            return OptionalLong.empty();
        }
    }
}
