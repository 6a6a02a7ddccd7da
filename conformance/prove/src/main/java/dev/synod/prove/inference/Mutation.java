package dev.synod.prove.inference;

import dev.synod.engine.State;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.prove.instance.FiniteInstance;
import dev.synod.prove.instance.Sample;
import dev.synod.prove.logic.Deadline;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Walks at random through the states that satisfy an invariant, by copying parts of reachable states into them. */
@NullMarked
final class Mutation {
    private static final int ATTEMPTS_PER_STATE = 20;
    private static final int LONGEST_WALK = 24;
    private static final int MOST_CHANGES = 3;
    private static final int LOCAL_ONE_IN = 3;
    private static final int ALTERED_ONE_IN = 3;
    private static final int WHOLE_ONE_IN = 6;

    private final List<List<Sample>> reached;
    private final Random random;
    /** The numbers to try besides those in reachable states. */
    private final List<IntValue> numbers;
    private final Map<FiniteInstance, Map<Value, List<List<Value>>>> localStates = new HashMap<>();

    /** Takes reachable states. The walk also changes numbers, to their neighbours or to given ones, and the lengths of sequences. */
    Mutation(List<Sample> samples, List<IntValue> numbers, Random random) {
        this.numbers = numbers;
        this.reached = List.copyOf(samples.stream()
                .collect(Collectors.groupingBy(Sample::instance, LinkedHashMap::new, Collectors.toList())).values());
        this.random = random;
    }

    /** Returns a mutation for single changes, which has no states of its own to visit. */
    static Mutation ofSmallNumbers(Random random) {
        return new Mutation(List.of(), List.of(IntValue.of(1), IntValue.of(2)), random);
    }

    /**
     * Visits distinct states that satisfy an invariant.
     *
     * @param count   how many at most
     * @param visitor returns true to stop
     */
    void visit(Predicate<Sample> invariant, int count, Predicate<Sample> visitor) {
        Set<Sample> seen = new HashSet<>();
        for (int attempts = 0; !reached.isEmpty() && attempts < count * ATTEMPTS_PER_STATE && seen.size() < count;) {
            Deadline.checkNow();
            List<Sample> donors = any(reached);
            Sample at = any(donors);
            for (int steps = 1 + random.nextInt(LONGEST_WALK); steps > 0; steps--, attempts++) {
                Sample next = changed(at, donors);
                if (seen.contains(next) || invariant.test(next)) {
                    at = next;
                    if (seen.add(next) && visitor.test(next)) {
                        return;
                    }
                }
            }
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns a state with a few changes. The donors are reachable states of its instance. */
    Sample changed(Sample sample, List<Sample> donors) {
        Value[] values = sample.state().toArray();
        Map<Value, List<List<Value>>> locals = localStates.computeIfAbsent(sample.instance(), instance -> localStates(donors));
        if (!locals.isEmpty() && random.nextInt(LOCAL_ONE_IN) == 0) {
            Value process = any(List.copyOf(locals.keySet()));
            List<Value> local = any(Objects.requireNonNull(locals.get(process)));
            boolean withMessages = random.nextBoolean();
            for (int i = 0; i < values.length; i++) {
                if (withMessages && values[i] instanceof ArraySet set && local.get(i) instanceof ArraySet sent) {
                    values[i] = Sets.union(set, sent).explicit();
                } else if (keys(values[i]).contains(process) && keys(local.get(i)).contains(process)) {
                    values[i] = ((FunctionValue) values[i]).with(process, ((FunctionValue) local.get(i)).apply(process));
                }
            }
            return new Sample(sample.instance(), new State(values));
        }
        for (int changes = 1 + random.nextInt(MOST_CHANGES); changes > 0 && values.length > 0; changes--) {
            int variable = random.nextInt(values.length);
            values[variable] = changed(values[variable], any(donors).state().toArray()[variable]);
        }
        return new Sample(sample.instance(), new State(values));
    }

    /**
     * Returns, for each key of the variables that are functions, one state for each combination of their values at that key. Copying
     * such a local state keeps a process consistent, and makes a rare label of its program as likely as a common one.
     */
    private static Map<Value, List<List<Value>>> localStates(List<Sample> samples) {
        Map<Value, List<List<Value>>> found = new LinkedHashMap<>();
        Set<List<Value>> seen = new HashSet<>();
        for (Sample sample : samples) {
            List<Value> state = List.of(sample.state().toArray());
            Map<Value, List<Value>> locals = new LinkedHashMap<>();
            for (Value value : state) {
                keys(value).forEach(key -> locals.computeIfAbsent(key, first -> new ArrayList<>(List.of(key)))
                        .add(((FunctionValue) value).apply(key)));
            }
            locals.values().stream().filter(seen::add)
                    .forEach(local -> found.computeIfAbsent(local.get(0), key -> new ArrayList<>()).add(state));
        }
        return found;
    }

    private static List<Value> keys(Value value) {
        ArraySet keys = value instanceof FunctionValue function && function.domain().isEnumerable() ? function.keys() : ArraySet.EMPTY;
        return IntStream.range(0, keys.size()).mapToObj(keys::get).toList();
    }

    private Value changed(Value value, Value donor) {
        if (random.nextInt(WHOLE_ONE_IN) == 0) {
            return donor;
        } else if (value instanceof IntValue number) {
            return (random.nextBoolean() ? number : any(numbers)).plus(IntValue.of(random.nextInt(-1, 2)));
        } else if (value instanceof TupleValue items && donor instanceof TupleValue other
                && !other.keys().isEmpty() && !items.keys().equals(other.keys()) && random.nextBoolean()) {
            return TupleValue.of(Stream.concat(Stream.of(items.values()), Stream.of(any(List.of(other.values())))).toList());
        } else if (value instanceof SetValue set && donor instanceof SetValue other && set.isEnumerable() && other.isEnumerable()) {
            boolean adding = random.nextBoolean();
            ArraySet source = (adding ? other : set).explicit();
            if (source.isEmpty()) {
                return value;
            }
            Value element = source.get(random.nextInt(source.size()));
            if (!other.isEmpty() && random.nextInt(ALTERED_ONE_IN) == 0) {
                return set.explicit().without(element).with(changed(element, any(List.of(other.explicit().toArray()))));
            }
            return adding ? set.explicit().with(element) : source.without(element);
        } else if (value instanceof FunctionValue function && donor instanceof FunctionValue other && function.domain().isEnumerable()
                && !function.keys().isEmpty() && function.domain().equals(other.domain())) {
            Value key = function.keys().get(random.nextInt(function.keys().size()));
            return function.with(key, changed(function.apply(key), other.apply(key)));
        }
        return donor;
    }
}
