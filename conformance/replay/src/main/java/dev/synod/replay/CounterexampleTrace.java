package dev.synod.replay;

import dev.synod.replay.source.PrintedValues;
import dev.synod.replay.stepping.Stepper.Taken;
import dev.synod.spec.config.TlaValue;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A counterexample of TLC's as a trace, so that whatever shows traces shows it too.
 *
 * <p>TLC knows of no nodes. They are taken to be what most variables are functions of; and a step to be that of the first
 * argument that is one of them, or else of the one whose values it changes.
 */
public final class CounterexampleTrace implements TraceSource {
    private final String name;
    private final TraceHeader header;
    private final Iterator<TraceEvent> events;
    private long line = 1;

    /**
     * @param states each variable's value, state by state
     * @param steps  the action that led to each state, where it is known
     */
    public CounterexampleTrace(String name, TraceHeader header, List<Map<String, Value>> states, List<Optional<Taken>> steps) {
        this.name = name;
        this.header = header.withShared(List.copyOf(states.get(0).keySet())).withInitial(states.get(0));
        Set<Value> nodes = nodes(states.get(0));
        List<TraceEvent> all = new ArrayList<>();
        for (int i = 1; i < states.size(); i++) {
            Map<String, Value> before = states.get(i - 1);
            Map<String, Value> changed = new LinkedHashMap<>(states.get(i));
            changed.entrySet().removeIf(variable -> variable.getValue().equals(before.get(variable.getKey())));
            Taken step = steps.get(i).orElse(null);
            all.add(new TraceEvent(i, node(nodes, step, before, changed), null, step == null ? null : step.action(),
                    step == null ? null : step.arguments(), changed));
        }
        events = all.iterator();
    }

    /** Returns the arguments that most variables have, which are the nodes; none if no variable is a function. */
    static Set<Value> nodes(Map<String, Value> state) {
        Map<Set<Value>, Integer> domains = new LinkedHashMap<>();
        state.values().forEach(value -> domains.merge(entries(value).keySet(), 1, Integer::sum));
        domains.remove(Set.<Value>of());
        return domains.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey).orElse(Set.of());
    }

    /** Returns the node that takes a step, as the step's arguments or its changes tell it; nobody if they do not. */
    static String node(Set<Value> nodes, Taken step, Map<String, Value> before, Map<String, Value> changed) {
        Optional<Value> argument = step == null ? Optional.empty()
                : step.arguments().values().stream().filter(nodes::contains).findFirst();
        Set<Value> touched = new LinkedHashSet<>();
        changed.forEach((variable, value) -> {
            Map<Value, Value> now = entries(value);
            Map<Value, Value> earlier = entries(before.get(variable));
            if (now.keySet().equals(nodes)) {
                now.forEach((node, own) -> {
                    if (!own.equals(earlier.get(node))) {
                        touched.add(node);
                    }
                });
            }
        });
        return argument.or(() -> touched.size() == 1 ? touched.stream().findFirst() : Optional.empty())
                .map(CounterexampleTrace::name).orElse(TraceEvent.NOBODY);
    }

    /** Returns what an event calls a node. */
    static String name(Value node) {
        return node instanceof Value.Str text ? text.value() : node.toString();
    }

    /** Returns a function's values by argument, however TLC has printed it; none of any other value. */
    static Map<Value, Value> entries(Value value) {
        Map<Value, Value> entries = new LinkedHashMap<>();
        if (value instanceof Value.Fun function) {
            function.entries().forEach(entry -> entries.put(entry.key(), entry.value()));
        } else if (value instanceof Value.Rec record) {
            record.fields().forEach((field, own) -> entries.put(Value.of(field), own));
        } else if (value instanceof Value.Tup tuple) {
            for (int i = 0; i < tuple.elements().size(); i++) {
                entries.put(Value.of(i + 1), tuple.elements().get(i));
            }
        }
        return entries;
    }

    /** Returns the state with the values of a trace; empty if one of them was printed without being evaluated. */
    public static Optional<Map<String, Value>> state(Map<String, TlaValue> printed) {
        Map<String, Value> state = new LinkedHashMap<>();
        for (Map.Entry<String, TlaValue> variable : printed.entrySet()) {
            Optional<Value> value = PrintedValues.read(variable.getValue());
            if (value.isEmpty()) {
                return Optional.empty();
            }
            state.put(variable.getKey(), value.get());
        }
        return Optional.of(state);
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
    public TraceEvent next() {
        line++;
        return events.hasNext() ? events.next() : null;
    }

    @Override
    public long line() {
        return line;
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
        // Nothing is open.
    }
}
