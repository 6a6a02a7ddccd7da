package dev.synod.engine.vacuity;

import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.MapValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Makes random changes to states. A part of a value is mostly replaced by one that was seen at the same path, such as {@code msgs{}.bal},
 * so that the copies keep their types and formulas have a value in them.
 */
@NullMarked
final class ChangedStates {
    private static final int MOST_OF_A_PATH = 300;
    private static final int MOST_ADDED = 24;
    private static final int FAR = 100;

    private final Random random;
    private final Value foreign;
    private final Map<String, List<Value>> seen = new HashMap<>();
    private final Map<String, Set<Value>> distinct = new HashMap<>();

    /** Takes a model value that the model does not have, which no type invariant allows. */
    ChangedStates(Random random, Value foreign) {
        this.random = random;
        this.foreign = foreign;
    }

    /** Adds a value and its parts to those that changes draw from. Those of constants have an empty path. */
    void learn(String path, Value value) {
        if (!add(path, value)) {
            return;
        }
        add(value.kind().name(), value);
        if (value instanceof SetValue set && set.isEnumerable() && set.bound() <= MOST_OF_A_PATH) {
            set.forEach(element -> learn(path + "{}", element));
        } else if (value instanceof MapValue || value instanceof TupleValue) {
            FunctionValue function = (FunctionValue) value;
            function.keys().forEach(key -> {
                learn(path + "<>", key);
                learn(path(path, key), function.apply(key));
            });
        }
    }

    /** Returns whether the value is new. A full list keeps a random sample. */
    private boolean add(String path, Value value) {
        Set<Value> known = distinct.computeIfAbsent(path, unused -> new HashSet<>());
        if (value instanceof SetValue set && !(set.isEnumerable() && set.bound() <= MOST_OF_A_PATH) || !known.add(value)) {
            return false;
        }
        List<Value> values = seen.computeIfAbsent(path, unused -> new ArrayList<>());
        int at = values.size() < MOST_OF_A_PATH ? values.size() : random.nextInt(known.size());
        if (at == values.size() && at < MOST_OF_A_PATH) {
            values.add(value);
        } else if (at < MOST_OF_A_PATH) {
            values.set(at, value);
        }
        return true;
    }

    private static String path(String function, Value key) {
        return function + (key.kind() == Value.Kind.STRING ? "." + key : "[]");
    }

    /** Returns a copy of a state with one or more changes to some variables. Half of them go to one number or name, deep in a value. */
    State of(State state, List<Variable> variables, Set<String> fields) {
        Value[] values = state.toArray();
        int changes = 1 + random.nextInt(random.nextBoolean() ? 2 : 3 * variables.size());
        for (int i = 0; i < changes; i++) {
            Variable variable = pick(variables);
            Value old = values[variable.index()];
            values[variable.index()] = random.nextBoolean() ? changed(variable.name(), old) : changedWithin(variable.name(), old, fields);
        }
        return new State(values);
    }

    /** Descends through entries that are not empty, and prefers the given fields. A set gets a changed copy of an element. */
    private Value changedWithin(String path, Value value, Set<String> fields) {
        if (value instanceof ArraySet set && !set.isEmpty()) {
            return set.with(changedWithin(path + "{}", set.get(random.nextInt(set.size())), fields));
        } else if (value instanceof MapValue map && !map.keys().isEmpty() || value instanceof TupleValue tuple && tuple.size() > 0) {
            FunctionValue function = (FunctionValue) value;
            List<Value> keys = Arrays.asList(function.keys().toArray());
            List<Value> named = keys.stream().filter(key -> Atom.isString(key) && fields.contains(Atom.string(key))).toList();
            List<Value> filled = keys.stream().filter(key -> !isEmpty(function.apply(key))).toList();
            List<Value> preferred = named.isEmpty() ? filled : named;
            Value key = pick(preferred.isEmpty() || random.nextInt(8) == 0 ? keys : preferred);
            if (key instanceof MapValue && random.nextBoolean()) {
                // In a bag of messages, the messages are the keys.
                return function.put(changedWithin(path + "<>", key, fields), function.apply(key));
            }
            return function.with(key, changedWithin(path(path, key), function.apply(key), fields));
        }
        Value outside = value instanceof IntValue && random.nextBoolean() ? IntValue.of(-1) : foreign;
        return random.nextInt(4) == 0 ? outside : changed(path, value);
    }

    /** Returns whether a value has no number or name in it, like a network with empty channels. */
    private static boolean isEmpty(Value value) {
        return value instanceof ArraySet set ? set.isEmpty() : (value instanceof MapValue || value instanceof TupleValue)
                && Arrays.stream(((FunctionValue) value).values()).allMatch(ChangedStates::isEmpty);
    }

    private Value changed(String path, Value value) {
        int choice = random.nextInt(20);
        if (choice == 0) {
            return random.nextBoolean() ? foreign : any();
        } else if (choice < 5) {
            return seenAt(path, value);
        } else if (choice < 7) {
            return seenAt(value.kind().name(), value);
        } else if (value instanceof IntValue number) {
            return near(random.nextBoolean() ? number : IntValue.cast(seenAt(number.kind().name(), number)));
        } else if (value instanceof BoolValue truth) {
            return BoolValue.of(!truth.value());
        } else if (value instanceof SetValue set) {
            return set.isEnumerable() && set.bound() <= MOST_OF_A_PATH ? changed(path + "{}", set.explicit()) : ArraySet.EMPTY;
        } else if (value instanceof TupleValue tuple && (tuple.size() == 0 || random.nextInt(3) == 0)) {
            return resized(path + "[]", tuple);
        } else if (value instanceof MapValue || value instanceof TupleValue) {
            return withOtherEntries(path, (FunctionValue) value);
        }
        return seenAt(random.nextBoolean() ? path : value.kind().name(), value);
    }

    private IntValue near(IntValue number) {
        int reach = random.nextInt(8) == 0 ? FAR : 2;
        return number.plus(IntValue.of(random.nextInt(-reach, reach + 1)));
    }

    private Value changed(String ofElements, ArraySet set) {
        List<Value> elements = new ArrayList<>(Arrays.asList(set.toArray()));
        int choice = random.nextInt(6);
        if (choice == 0) {
            // A quorum for each of two values needs most of the messages of several behaviours.
            elements.addAll(seen.getOrDefault(ofElements, List.of()));
            int leftOut = random.nextInt(4);
            elements.removeIf(element -> random.nextInt(6) < leftOut);
        } else if (choice < 3 && !elements.isEmpty()) {
            Value removed = elements.remove(random.nextInt(elements.size()));
            if (choice == 2) {
                elements.add(changed(ofElements, removed));
            }
        } else {
            elements.addAll(more(ofElements));
        }
        return ArraySet.of(elements);
    }

    private Value resized(String ofItems, TupleValue tuple) {
        List<Value> items = new ArrayList<>(Arrays.asList(tuple.values()));
        if (!items.isEmpty() && random.nextInt(3) == 0) {
            items.remove(random.nextInt(items.size()));
        } else {
            items.addAll(random.nextInt(items.size() + 1), more(ofItems));
        }
        return TupleValue.of(items);
    }

    /** Returns one or several new elements for a collection. */
    private List<Value> more(String path) {
        List<Value> added = new ArrayList<>();
        int count = random.nextInt(4) > 0 ? 1 : 1 + random.nextInt(random.nextInt(8) == 0 ? FAR : MOST_ADDED);
        boolean changing = random.nextBoolean();
        while (added.size() < count) {
            Value known = seenAt(path, any());
            added.add(changing ? changed(path, known) : known);
        }
        return added;
    }

    /** Changes one entry or all, which may also become equal, or adds or removes one. */
    private Value withOtherEntries(String path, FunctionValue function) {
        List<Value> keys = Arrays.asList(function.keys().toArray());
        if (keys.isEmpty()) {
            return function;
        }
        Value key = pick(keys);
        Value entry = changed(path(path, key), function.apply(key));
        return switch (random.nextInt(12)) {
            case 0, 1 -> FunctionValue.over(function.keys(), each -> changed(path(path, each), function.apply(each)));
            case 2 -> FunctionValue.over(function.keys(), each -> entry);
            case 3 -> random.nextBoolean() ? function.remove(key) : function.put(changed(key.kind().name(), key), entry);
            default -> function.with(key, entry);
        };
    }

    private Value any() {
        return seenAt(pick(List.of(Value.Kind.values())).name(), foreign);
    }

    private Value seenAt(String path, Value otherwise) {
        return pick(seen.getOrDefault(path, List.of(otherwise)));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
