package dev.synod.trace.reader;

import com.fasterxml.jackson.databind.JsonNode;
import dev.synod.trace.EventDetails;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.RunLines.Line;
import dev.synod.trace.reader.mapping.EventMapper;
import dev.synod.trace.reader.mapping.LoadedMapping;
import dev.synod.trace.reader.mapping.RunKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the steps without an id that come before an object's run, in logs that are sorted or merged. */
@NullMarked
final class RunStart {
    private final LoadedMapping mapping;
    private final EventMapper mapper;
    private final long skew;
    /** The run's own steps, and the lines that begin it. */
    private final List<Stamp> own = new ArrayList<>();

    private record Stamp(String file, long position, String node, @Nullable Map<String, Long> clock, EventDetails.@Nullable Time time) {}

    /** Takes the run's lines in each log that has its id. */
    RunStart(LoadedMapping mapping, Map<String, RunLines> logs) {
        this.mapping = mapping;
        mapper = new EventMapper(mapping, "");
        skew = mapping.keys().time == null ? 0 : mapping.keys().time.skew();
        RunKeys keys = Objects.requireNonNull(mapping.keys().runs);
        logs.forEach((file, lines) -> lines.unpacked().forEach(line -> {
            JsonNode json = line.json();
            if (json.isObject() && (mapping.isStep(json) || keys.begins(json) || mapping.mayBeSetup(json))) {
                own.add(stamp(file, line));
            }
        }));
    }

    /** Returns whether a step certainly came before all of the run. A concurrent one did not. */
    boolean isAfter(String file, Line step) {
        Stamp stamp = stamp(file, step);
        return !own.isEmpty() && own.stream().allMatch(other -> isBefore(stamp, other));
    }

    private boolean isBefore(Stamp step, Stamp other) {
        if (step.clock() != null && other.clock() != null) {
            return step.clock().getOrDefault(step.node(), Long.MAX_VALUE) <= other.clock().getOrDefault(step.node(), 0L);
        }
        boolean writtenBefore = step.file().equals(other.file()) && step.position() < other.position() && !mapping.keys().shuffled;
        if (step.time() == null || other.time() == null) {
            return writtenBefore;
        }
        boolean sameLane = step.file().equals(other.file()) && step.node().equals(other.node()) && !step.node().equals(TraceEvent.NOBODY)
                && !mapping.keys().shuffled;
        // A node's lines keep their order, unless the times show that they are shuffled.
        return sameLane ? writtenBefore && !other.time().isBefore(step.time(), skew) : step.time().isBefore(other.time(), skew);
    }

    private Stamp stamp(String file, Line line) {
        JsonNode json = line.json();
        Map<String, Long> clock;
        try {
            clock = mapping.keys().clock == null ? null : mapper.clock(json, line.number());
        } catch (TraceFormatException e) {
            // Only a step needs a clock, and reading the run reports the error.
            clock = null;
        }
        return new Stamp(file, line.position(), mapper.nodeOrNone(json, mapping.loggedAction(json)), clock, mapper.timeOrNone(json));
    }
}
