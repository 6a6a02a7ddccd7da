package dev.synod.replay;

import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One instance of a trace as a trace of its own, for the tools that show one behaviour.
 *
 * @param key   null if the trace names none
 * @param whole the header of the trace
 */
@NullMarked
record InstanceView(InstanceEvents division, @Nullable Value key, InstanceConstants constants, TraceHeader whole) {
    /**
     * Returns the view of the instance that is asked for, or else of the one that fails, or else of the first.
     *
     * @param wanted the text of a key
     * @throws SpecException if no instance has it
     */
    static InstanceView of(InstanceEvents division, TraceHeader header, List<TraceEvent> events, Verdict verdict,
            @Nullable String wanted) {
        TraceEvent failing = InstanceVerdicts.failingEvent(verdict);
        Value key = wanted != null || failing == null ? null : division.keyOf(failing);
        if (key == null) {
            key = events.stream().flatMap(event -> division.keysIn(event).stream())
                    .filter(any -> wanted == null || wanted.equals(any instanceof Value.Str text ? text.value() : any.toString()))
                    .findFirst().orElse(null);
        }
        if (key == null && wanted != null) {
            throw new SpecException("the trace has no instance " + wanted + ". Name the key of one of its steps");
        }
        Value shown = key;
        InstanceConstants constants = events.stream().filter(event -> shown != null && shown.equals(division.keyOf(event)))
                .findFirst().map(first -> InstanceConstants.of(first, header)).orElse(InstanceConstants.NONE);
        return new InstanceView(division, key, constants, header);
    }

    TraceHeader header() {
        return constants.in(whole).withOptions(whole.options().withInstances(null));
    }

    /** Returns what the instance sees of each event, with null where it sees nothing. The specification has the header's constants. */
    List<@Nullable TraceEvent> seen(LoadedSpecification specification, List<TraceEvent> events, boolean mayEnd) {
        KeylessSteps keyless = new KeylessSteps(specification, whole, division);
        List<@Nullable TraceEvent> all = new ArrayList<>();
        boolean hasEnded = false;
        for (TraceEvent event : events) {
            boolean isOwn = key != null && key.equals(division.keyOf(event));
            boolean takesStep = isOwn || division.isShared(event) && !keyless.skips(constants, event);
            boolean sees = !hasEnded && (takesStep || division.keysIn(event).contains(key));
            TraceEvent seen = sees ? division.seenBy(event, key, takesStep) : null;
            all.add(seen == null ? null : seen.withDetails(seen.details().withInstance(null)));
            hasEnded |= mayEnd && isOwn && isLast(event);
        }
        return all;
    }

    private static boolean isLast(TraceEvent event) {
        return event.details().instance() != null && event.details().instance().last() && !event.details().optional();
    }

    /**
     * Returns a result in terms of this instance, whose events are numbered from 1.
     *
     * @param numbers the numbers that they have in the trace
     * @param valid   how many of them are explained
     */
    ReplayResult shown(ReplayResult result, List<Long> numbers, long valid) {
        TraceEvent failing = InstanceVerdicts.failingEvent(result.verdict());
        Value failed = failing == null ? null : division.keyOf(failing);
        Verdict verdict = failing != null && failed != null && !failed.equals(key)
                ? new Verdict.Unknown("the trace fails at event " + failing.n() + " (" + failing.describe() + ")", List.of())
                : InstanceVerdicts.withEvents(result.verdict(), event -> event.withN(event.n() == 0 ? 0
                        : numbers.contains(event.n()) ? numbers.indexOf(event.n()) + 1 : valid + 1));
        String which = division.byArgument() ? "with " + division.name() + " = " + key : "of the instance " + key;
        ReplayResult own = result.with(verdict, valid).with(result.causes());
        return key == null ? own : own.plus(Finding.of(FindingKind.LIMITED_CHECK, "Only the events " + which + " are shown"));
    }

    /**
     * Returns the positions of each key's events. It is null where these do not follow from the keys alone: if there is no key, if a step
     * follows an end, or if shared steps meet instances that end, have their own constants, or replace messages.
     */
    static @Nullable Map<Value, List<Integer>> positions(InstanceEvents division, List<TraceEvent> events, long[] lines, String trace) {
        Map<Value, List<Integer>> positions = new LinkedHashMap<>();
        List<Integer> shared = new ArrayList<>();
        Set<Value> ended = new HashSet<>();
        boolean isSpecial = false;
        for (int i = 0; i < events.size(); i++) {
            TraceEvent event = events.get(i);
            Set<Value> keys = division.keysIn(event, trace, lines[i]);
            for (Value key : keys) {
                if (!division.byArgument() && !positions.containsKey(key)) {
                    InstanceEvents.requireOneType(key, positions::containsKey, trace, lines[i]);
                }
                List<Integer> own = positions.computeIfAbsent(key, first -> new ArrayList<>(shared));
                boolean repeatsConstants = !own.isEmpty() && !InstanceConstants.given(event).isEmpty()
                        && !InstanceConstants.given(event).equals(InstanceConstants.given(events.get(own.get(0))));
                if (ended.contains(key) || repeatsConstants || keys.size() > 1 && !InstanceConstants.given(event).isEmpty()) {
                    return null;
                } else if (!division.isShared(event)) {
                    own.add(i);
                }
            }
            if (division.isShared(event)) {
                shared.add(i);
                int position = i;
                positions.values().forEach(own -> own.add(position));
                isSpecial |= !keys.isEmpty() && division.hasKeylessMessage(event);
            } else if (isLast(event)) {
                ended.add(division.keyOf(event));
            }
            isSpecial |= isLast(event) || !InstanceConstants.given(event).isEmpty();
        }
        return !shared.isEmpty() && (isSpecial || positions.isEmpty()) ? null : positions;
    }
}
