package dev.synod.trace.reader;

import dev.synod.trace.EventDetails;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.RunLines.Line;
import dev.synod.trace.reader.mapping.EventMapper;
import dev.synod.trace.reader.mapping.LoadedMapping;
import dev.synod.trace.reader.mapping.RunKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;

/** The steps without an id of a log that is sorted or merged. Those during an object's run are found by binary search. */
@NullMarked
final class StepsWithoutId {
    private final LoadedMapping mapping;
    private final EventMapper mapper;
    private final long skew;
    /** Sequences of steps of one node, along which no clock or time goes back. As a rule, a node has one. */
    private final List<List<Stamp>> chains = new ArrayList<>();

    private record Stamp(String file, Line line, String node, @Nullable Map<String, Long> clock, EventDetails.@Nullable Time time) {}

    StepsWithoutId(LoadedMapping mapping, String file, List<Line> steps) {
        this.mapping = mapping;
        mapper = new EventMapper(mapping, "");
        skew = mapping.keys().time == null ? 0 : mapping.keys().time.skew();
        List<Stamp> stamps = new ArrayList<>();
        steps.forEach(step -> LineErrors.reading(file, step.number(), () -> stamps.add(stamp(file, step))));
        if (mapping.keys().shuffled) {
            stamps.sort(Comparator.comparingLong(step -> step.time() == null ? 0 : step.time().start()));
        }
        for (Stamp step : stamps) {
            chains.stream().filter(chain -> continues(chain.get(chain.size() - 1), step)).findFirst()
                    .ifPresentOrElse(chain -> chain.add(step), () -> chains.add(new ArrayList<>(List.of(step))));
        }
    }

    private static boolean continues(Stamp last, Stamp step) {
        Map<String, Long> clock = step.clock();
        boolean byClock = last.clock() == null || clock == null ? Objects.equals(last.clock(), clock)
                : last.clock().containsKey(last.node())
                        && last.clock().entrySet().stream().allMatch(count -> count.getValue() <= clock.getOrDefault(count.getKey(), 0L));
        boolean byTime = last.time() == null || step.time() == null ? Objects.equals(last.time(), step.time())
                : last.time().start() <= step.time().start() && last.time().end() <= step.time().end();
        return last.node().equals(step.node()) && byClock && byTime;
    }

    /** Returns the steps that are not certainly before a run or after its end, given its lines in each log that has its id. */
    List<Line> during(Map<String, RunLines> run) {
        List<Stamp> own = stamps(run);
        boolean ended = run.values().stream().anyMatch(lines -> lines.ended);
        List<Line> found = new ArrayList<>();
        for (List<Stamp> chain : chains) {
            int from = first(chain, step -> own.isEmpty() || !own.stream().allMatch(other -> isBefore(step, other)));
            int to = first(chain, step -> ended && !own.isEmpty() && own.stream().allMatch(other -> isBefore(other, step)));
            chain.subList(from, Math.max(from, to)).forEach(step -> found.add(step.line()));
        }
        return found;
    }

    /** Returns the index from which a test holds. */
    private static int first(List<Stamp> chain, Predicate<Stamp> test) {
        int low = 0;
        int high = chain.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (test.test(chain.get(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** Returns the steps of a run, and the lines that begin or end it. */
    private List<Stamp> stamps(Map<String, RunLines> run) {
        RunKeys keys = Objects.requireNonNull(mapping.keys().runs);
        List<Stamp> own = new ArrayList<>();
        run.forEach((file, lines) -> Stream.concat(lines.unpacked().stream(), Stream.ofNullable(lines.end)).forEach(line -> {
            JsonNode json = line.json();
            if (json.isObject() && keys.id(json) != null && (mapping.isStep(json) || keys.begins(json) || mapping.mayBeSetup(json)
                    || keys.finishes(json) || mapping.ends(json))) {
                own.add(stamp(file, line));
            }
        }));
        return own;
    }

    private boolean isBefore(Stamp step, Stamp other) {
        if (step.clock() != null && other.clock() != null) {
            return step.clock().getOrDefault(step.node(), Long.MAX_VALUE) <= other.clock().getOrDefault(step.node(), 0L);
        }
        boolean writtenBefore = step.file().equals(other.file()) && step.line().position() < other.line().position()
                && !mapping.keys().shuffled;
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
        return new Stamp(file, line, mapper.nodeOrNone(json, mapping.loggedAction(json)), clock, mapper.timeOrNone(json));
    }
}
