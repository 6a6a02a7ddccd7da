package dev.synod.replay;

import dev.synod.replay.source.SpecException;
import dev.synod.trace.EventDetails;
import dev.synod.trace.HeaderOptions;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The constants in which an instance differs from the header. Where it has a part of a set, such as the participants of a transaction,
 * the other elements are its <i>outsiders</i>.
 */
@NullMarked
record InstanceConstants(Map<String, Value> values) {
    static final InstanceConstants NONE = new InstanceConstants(Map.of());

    /**
     * Returns the constants that an event gives its instance.
     *
     * @throws SpecException if the header does not allow one of them
     */
    static InstanceConstants of(TraceEvent event, TraceHeader header) {
        Map<String, Value> values = new TreeMap<>();
        given(event).forEach((name, value) -> {
            HeaderOptions.Instances instances = header.options().instances();
            Value usual = header.constants().get(name);
            if (instances == null || usual == null || !instances.constants().contains(name)) {
                throw new SpecException("the event gives its instance the constant " + name + ". Give it a value in the header too, and "
                        + "list it among the constants of \"instances\"");
            }
            if (!inOrderOf(usual, value).equals(usual)) {
                values.put(name, inOrderOf(usual, value));
            }
        });
        return values.isEmpty() ? NONE : new InstanceConstants(values);
    }

    static Map<String, Value> given(TraceEvent event) {
        EventDetails.Instance instance = event.details().instance();
        return instance == null ? Map.of() : instance.constants();
    }

    /** Equal sets must be equal values, in whatever order a program has their elements. */
    private static Value inOrderOf(Value usual, Value value) {
        List<Value> order = elements(usual);
        return !(value instanceof Value.SetOf set) ? value : Value.set(set.elements().stream().distinct()
                .sorted(Comparator.<Value>comparingInt(order::indexOf).thenComparing(Value::toString)).toList());
    }

    private static List<Value> elements(@Nullable Value value) {
        return value instanceof Value.SetOf set ? set.elements() : List.of();
    }

    /** Returns whether an event gives no other values than these. */
    boolean agreeWith(TraceEvent event, TraceHeader header) {
        Map<String, Value> repeated = of(event, header).values;
        return given(event).keySet().stream().allMatch(name -> Objects.equals(values.get(name), repeated.get(name)));
    }

    /** Returns the header of an instance. The initial values of observed variables lose the entries of its outsiders. */
    TraceHeader in(TraceHeader header) {
        Map<String, Value> constants = new LinkedHashMap<>(header.constants());
        constants.putAll(values);
        Set<String> outsiders = outsiders(header);
        Map<String, Value> initial = new LinkedHashMap<>(header.initial());
        header.observed().forEach(variable -> initial.computeIfPresent(variable, (name, value) -> without(outsiders, value)));
        return header.withConstants(constants).withInitial(initial);
    }

    private static Value without(Set<String> outsiders, Value function) {
        Predicate<Value.Entry> stays = entry -> !outsiders.contains(name(entry.key()));
        if (function instanceof Value.Rec record) {
            Map<String, Value> fields = new LinkedHashMap<>(record.fields());
            fields.keySet().removeAll(outsiders);
            return new Value.Rec(fields);
        } else if (function instanceof Value.Except some) {
            return new Value.Except(some.changed().stream().filter(stays).toList(), some.gone());
        }
        return function instanceof Value.Fun pairs ? new Value.Fun(pairs.entries().stream().filter(stays).toList()) : function;
    }

    private Set<String> outsiders(TraceHeader header) {
        Set<String> outsiders = names(values.keySet().stream().map(header.constants()::get));
        outsiders.removeAll(names(values.values().stream()));
        return outsiders;
    }

    static Set<String> names(Stream<Value> sets) {
        return sets.flatMap(set -> elements(set).stream()).map(InstanceConstants::name).collect(Collectors.toCollection(HashSet::new));
    }

    static String name(Value node) {
        return node instanceof Value.Str text ? text.value() : node.toString();
    }
}
