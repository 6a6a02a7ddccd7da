package dev.synod.replay;

import dev.synod.replay.source.PrintedValues;
import dev.synod.replay.stepping.EventSteps;
import dev.synod.replay.stepping.Stepper;
import dev.synod.spec.config.TlaValue;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.ForwardingTrace;
import dev.synod.trace.reader.TraceSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Restores the types in a behaviour that TLC wrote with {@code -dumpTrace json}. There a set looks like a sequence, a function like a
 * record, and a model value like a string. Each state is the initial or successor state of the specification that TLC would write so.
 */
@NullMarked
final class UntypedStates extends ForwardingTrace {
    private final Stepper stepper;
    private final EventSteps anyStep;
    private final TraceHeader header;
    private int @Nullable [] state;

    private UntypedStates(TraceSource source, SpecEngine checker, TraceHeader applied) {
        super(source);
        stepper = checker.stepper(applied.withShared(List.of()).withInitial(Map.of()));
        anyStep = stepper.event(new TraceEvent(1, TraceEvent.NOBODY, null, null, null, Map.of()));
        header = applied.withInitial(typed(applied.initial(), stepper::initial));
    }

    /** Returns a trace, with the types restored if it lacks them; {@code applied} is its header with the configuration's constants. */
    static TraceSource restored(TraceSource trace, SpecEngine checker, TraceHeader applied) {
        return Value.of("untyped").equals(applied.source().get("values")) ? new UntypedStates(trace, checker, applied) : trace;
    }

    @Override
    public TraceHeader header() {
        return header;
    }

    @Override
    public @Nullable TraceEvent next() {
        TraceEvent event = source.next();
        int[] from = state;
        if (event == null || from == null) {
            return event;
        }
        return event.withState(typed(event.state(), () -> {
            List<int[]> successors = new ArrayList<>();
            anyStep.from(from, successors::add);
            return successors;
        }));
    }

    /** Returns the candidate that matches. If none does, the variables that match in the closest one are typed, for the diagnostic. */
    private Map<String, Value> typed(Map<String, Value> json, Supplier<List<int[]>> candidates) {
        Map<String, Value> closest = new LinkedHashMap<>(json);
        int most = -1;
        state = null;
        for (int[] candidate : candidates.get()) {
            Map<String, Value> matching = stepper.values(candidate);
            matching.entrySet().removeIf(e -> !matches(e.getValue(), json.get(e.getKey())));
            if (matching.size() > most) {
                most = matching.size();
                closest = new LinkedHashMap<>(json);
                closest.putAll(matching);
            }
            if (matching.size() == json.size()) {
                state = candidate;
                break;
            }
        }
        return closest;
    }

    private static boolean matches(Value value, @Nullable Value json) {
        if (value instanceof Value.SetOf set) {
            List<Value> elements = json instanceof Value.Tup array ? array.elements()
                    : json instanceof Value.SetOf printed ? printed.elements() : null;
            return elements != null && pairUp(set.elements(), elements, UntypedStates::matches);
        }
        List<Value.Entry> entries = entries(value);
        List<Value.Entry> written = json == null ? null : entries(json);
        if (entries == null || written == null) {
            return value.equals(json) || value instanceof Value.Model model && Value.of(model.name()).equals(json);
        }
        return pairUp(entries, written, (entry, other) -> matchesKey(entry.key(), other.key()) && matches(entry.value(), other.value()));
    }

    /** The key of an object is a string as it is, or any other value as TLC prints it. */
    private static boolean matchesKey(Value key, Value json) {
        if (key instanceof Value.Str || !(json instanceof Value.Str text)) {
            return matches(key, json);
        }
        try {
            return matches(key, PrintedValues.read(TlaValue.parse(text.value())).orElse(null));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static <T> boolean pairUp(List<T> some, List<T> others, BiPredicate<T, T> same) {
        List<T> left = new ArrayList<>(others);
        for (T each : some) {
            int index = 0;
            while (index < left.size() && !same.test(each, left.get(index))) {
                index++;
            }
            if (index == left.size()) {
                return false;
            }
            left.remove(index);
        }
        return left.isEmpty();
    }

    private static @Nullable List<Value.Entry> entries(Value value) {
        if (value instanceof Value.Tup tuple) {
            return IntStream.range(0, tuple.elements().size()).mapToObj(i -> new Value.Entry(Value.of(i + 1L), tuple.elements().get(i)))
                    .toList();
        } else if (value instanceof Value.Rec record) {
            return record.fields().entrySet().stream().map(e -> new Value.Entry(Value.of(e.getKey()), e.getValue())).toList();
        }
        return value instanceof Value.Fun function ? function.entries() : null;
    }
}
