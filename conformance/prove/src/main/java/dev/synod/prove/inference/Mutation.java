package dev.synod.prove.inference;

import dev.synod.engine.State;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.prove.instance.Sample;
import dev.synod.prove.logic.Deadline;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Walks at random through the states that satisfy an invariant, by copying parts of reachable states into them. */
@NullMarked
final class Mutation {
    private static final int ATTEMPTS_PER_STATE = 20;
    private static final int LONGEST_WALK = 24;
    private static final int MOST_CHANGES = 3;
    private static final int WHOLE_ONE_IN = 6;

    private final List<List<Sample>> reached;
    private final Random random;

    /** Takes reachable states of some instances. */
    Mutation(List<Sample> samples, Random random) {
        this.reached = List.copyOf(samples.stream()
                .collect(Collectors.groupingBy(Sample::instance, LinkedHashMap::new, Collectors.toList())).values());
        this.random = random;
    }

    /**
     * Visits distinct states that satisfy an invariant.
     *
     * @param starts  states from which half of the walks start; they need not satisfy it
     * @param count   how many at most
     * @param visitor returns true to stop
     */
    void visit(Predicate<Sample> invariant, List<Sample> starts, int count, Predicate<Sample> visitor) {
        Set<Sample> seen = new HashSet<>();
        for (int attempts = 0; !reached.isEmpty() && attempts < count * ATTEMPTS_PER_STATE && seen.size() < count;) {
            Deadline.checkNow();
            Sample start = starts.isEmpty() || random.nextBoolean() ? any(any(reached)) : any(starts);
            List<Sample> donors = reached.stream().filter(some -> some.get(0).instance().equals(start.instance())).findFirst()
                    .orElseGet(() -> any(reached));
            Sample at = donors.get(0).instance().equals(start.instance()) ? start : any(donors);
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

    private Sample changed(Sample sample, List<Sample> donors) {
        Value[] values = sample.state().toArray();
        for (int changes = 1 + random.nextInt(MOST_CHANGES); changes > 0 && values.length > 0; changes--) {
            int variable = random.nextInt(values.length);
            values[variable] = changed(values[variable], any(donors).state().toArray()[variable]);
        }
        return new Sample(sample.instance(), new State(values));
    }

    private Value changed(Value value, Value donor) {
        if (random.nextInt(WHOLE_ONE_IN) == 0) {
            return donor;
        } else if (value instanceof SetValue set && donor instanceof SetValue other && set.isEnumerable() && other.isEnumerable()) {
            boolean adding = random.nextBoolean();
            ArraySet source = (adding ? other : set).explicit();
            if (source.isEmpty()) {
                return value;
            }
            Value element = source.get(random.nextInt(source.size()));
            return adding ? set.explicit().with(element) : source.without(element);
        } else if (value instanceof FunctionValue function && donor instanceof FunctionValue other && function.domain().isEnumerable()
                && !function.keys().isEmpty() && function.domain().equals(other.domain())) {
            Value key = function.keys().get(random.nextInt(function.keys().size()));
            return function.with(key, changed(function.apply(key), other.apply(key)));
        }
        return donor;
    }
}
