package dev.synod.engine.packed;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.MapValue;
import dev.synod.engine.value.Renaming;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Guesses shapes from the values that variables have in a sample of states. */
@NullMarked
public final class ShapeInference {
    private static final int MOST_KEYS = 512;
    private static final int DEEPEST = 6;

    private final List<Map<Value, Value>> group;
    private final Set<Value> moved = new HashSet<>();
    private final int few;

    /**
     * Prepares the inference.
     *
     * @param group the permutations of a symmetry. Places that they exchange get the same shape
     * @param few   a part with at most so many values in the sample is kept whole
     */
    public ShapeInference(List<Map<Value, Value>> group, int few) {
        this.group = group;
        this.few = few;
        for (Map<Value, Value> permutation : group) {
            moved.addAll(permutation.keySet());
        }
    }

    /** Returns a shape for each variable, given its values. The widest ones are kept whole if they leave too few words for growth. */
    public List<Shape> shapes(List<Set<Value>> sample, int words) {
        List<Shape> shapes = new ArrayList<>();
        long bits = 0;
        for (Set<Value> values : sample) {
            shapes.add(shape(List.of(values), 0));
            bits += shapes.get(shapes.size() - 1).bits();
        }
        for (int round = 0; round < shapes.size() && bits > words * Long.SIZE / 2; round++) {
            int widest = shapes.indexOf(Collections.max(shapes, Comparator.comparingLong(Shape::bits)));
            Shape whole = whole(sample.get(widest).size());
            bits += whole.bits() - shapes.set(widest, whole).bits();
        }
        return shapes;
    }

    private static Shape whole(int values) {
        return Shape.of(Shape.Form.WHOLE, bitsFor(values > 6 ? 2 * values : values), 0);
    }

    /** Two codes are reserved: for no value, and for a code that continues in the next chunk. */
    private static int bitsFor(int values) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(values + 1);
    }

    /** Returns one shape for some sibling places, given the values of each. */
    private Shape shape(List<Set<Value>> places, int depth) {
        int most = 0;
        boolean sets = false;
        boolean compoundElements = false;
        boolean maps = false;
        Set<ArraySet> domains = new HashSet<>();
        for (Set<Value> values : places) {
            most = Math.max(most, values.size());
            for (Value value : values) {
                if (value instanceof FunctionValue function) {
                    domains.add(function.keys());
                    maps |= function instanceof MapValue && !Atom.isString(function.keys().get(0));
                } else if (value instanceof SetValue set) {
                    sets = true;
                    compoundElements |= set.bound() > 1 && set.explicit().get(0) instanceof FunctionValue;
                }
            }
        }
        if (sets && domains.isEmpty() && most > (compoundElements ? few / 2 : few)) {
            return members(places, Shape.Form.SET);
        } else if (domains.size() == 1 && depth < DEEPEST && (depth == 0 || most > few) && isSplittable(domains.iterator().next())) {
            return function(places, domains.iterator().next(), depth);
        }
        return maps && domains.size() > 1 && most > (depth == 0 ? few : 16 * few) ? members(places, Shape.Form.MAP) : whole(most);
    }

    private boolean isSplittable(ArraySet keys) {
        for (Map<Value, Value> permutation : group) {
            if (!permutation.isEmpty() && !Renaming.apply(keys, atom -> permutation.getOrDefault(atom, atom)).equals(keys)) {
                return false;
            }
        }
        return !keys.isEmpty() && keys.size() <= MOST_KEYS;
    }

    /** Each field of a record has its own shape. The values at other keys share one. */
    private Shape function(List<Set<Value>> places, ArraySet keys, int depth) {
        Shape[] parts = new Shape[keys.size()];
        List<Set<Value>> siblings = new ArrayList<>();
        for (int i = 0; i < parts.length; i++) {
            List<Set<Value>> images = images(places, keys.get(i));
            if (Atom.isString(keys.get(i)) && !moved.contains(keys.get(i))) {
                parts[i] = shape(images, depth + 1);
            } else {
                siblings.addAll(images);
            }
        }
        Shape shared = shape(siblings, depth + 1);
        for (int i = 0; i < parts.length; i++) {
            parts[i] = parts[i] == null ? shared : parts[i];
        }
        return new Shape(Shape.Form.FUNCTION, 0, 0, keys, List.of(parts));
    }

    private static List<Set<Value>> images(List<Set<Value>> places, Value key) {
        List<Set<Value>> all = new ArrayList<>();
        for (Set<Value> values : places) {
            Set<Value> images = new HashSet<>();
            for (Value value : values) {
                if (value instanceof FunctionValue function) {
                    images.add(function.apply(key));
                }
            }
            all.add(images);
        }
        return all;
    }

    private static Shape members(List<Set<Value>> places, Shape.Form form) {
        int most = 0;
        Set<Value> images = new HashSet<>();
        for (Set<Value> values : places) {
            Set<Value> members = new HashSet<>();
            for (Value value : values) {
                if (value instanceof FunctionValue function) {
                    Collections.addAll(members, function.keys().toArray());
                    Collections.addAll(images, function.values());
                } else if (value instanceof SetValue set) {
                    Collections.addAll(members, set.explicit().toArray());
                }
            }
            most = Math.max(most, members.size());
        }
        return Shape.of(form, form == Shape.Form.MAP ? bitsFor(images.size()) : 0, most + most / 4);
    }
}
