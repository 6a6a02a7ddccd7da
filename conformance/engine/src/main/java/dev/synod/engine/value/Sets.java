package dev.synod.engine.value;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The operators on sets. A result stays lazy if an operand is lazy and not small. */
@NullMarked
public final class Sets {
    public static final SetValue NAT = new InfiniteSet("Nat", Value.Kind.INTEGER, List.of(), n ->
            ((IntValue) n).compare(IntValue.of(0)) >= 0);
    public static final SetValue INT = new InfiniteSet("Int", Value.Kind.INTEGER, List.of(), n -> true);
    public static final SetValue STRING = new InfiniteSet("STRING", Value.Kind.STRING, List.of(), s -> true);
    /** The Any of module TLC, which contains every value. */
    public static final SetValue ANY = new InfiniteSet("Any", null, List.of(), value -> true);

    private Sets() {
    }

    /** Collects the elements of a set. */
    public static final class Builder {
        private static final int CHECKED_EVERY = 1 << 14;

        private Value[] values = new Value[8];
        private int count;

        /** Adds an element. */
        public void add(Value value) {
            if (count == values.length) {
                if (count >= CHECKED_EVERY) {
                    values = ArraySet.of(values, count).elements;
                    count = values.length;
                    LimitException.checkSize(count);
                    LimitException.checkInterrupt();
                }
                values = Arrays.copyOf(values, Math.max(8, 2 * count));
            }
            values[count++] = value;
        }

        /** Returns the set. Nothing may be added afterwards. */
        public ArraySet build() {
            return ArraySet.of(values, count);
        }
    }

    /** Returns {@code low..high}. */
    public static SetValue interval(IntValue low, IntValue high) {
        return low.compare(high) > 0 ? ArraySet.EMPTY : new Interval(low, high);
    }

    /** Returns {@code SUBSET base}. */
    public static SetValue subsets(SetValue base) {
        return new PowerSet(base);
    }

    /** Returns S for a set that was made as {@code SUBSET S}; else null. */
    public static @Nullable SetValue baseOfSubsets(SetValue set) {
        return set instanceof PowerSet subsets ? subsets.base : null;
    }

    /** Returns {@code Seq(items)}. */
    public static SetValue sequences(SetValue items) {
        return items.isEnumerable() && items.isEmpty() ? ArraySet.of(TupleValue.EMPTY) : new InfiniteSet("Seq", Value.Kind.FUNCTION,
                List.of(items), value -> !((FunctionValue) value).domain().isInfinite()
                        && ((FunctionValue) value).table() instanceof TupleValue tuple && tuple.allMatch(items::contains));
    }

    /** Returns the functions on a domain that have their values in the ranges, which are in the order of the domain's elements. */
    public static SetValue product(ArraySet domain, SetValue[] ranges) {
        for (SetValue range : ranges) {
            if (range.bound() == 0) {
                return ArraySet.EMPTY;
            }
        }
        return ranges.length == 0 ? ArraySet.of(TupleValue.EMPTY) : new ProductSet(domain, ranges);
    }

    /** Returns {@code [domain -> range]}. */
    public static SetValue functions(SetValue domain, SetValue range) {
        if (domain.isInfinite() && !range.isEmpty()) {
            SetValue all = new InfiniteSet("Functions", Value.Kind.FUNCTION, List.of(), value -> true);
            return new FilteredSet(all, value -> ((FunctionValue) value).domain().equals(domain)
                    && domain.allMatch(key -> range.contains(((FunctionValue) value).apply(key))),
                    () -> "[" + domain + " -> " + range + "]", List.of(domain, range), false);
        } else if (domain.isInfinite()) {
            return ArraySet.EMPTY;
        }
        ArraySet keys = domain.explicit();
        SetValue[] ranges = new SetValue[keys.size()];
        Arrays.fill(ranges, range);
        return product(keys, ranges);
    }

    /** Returns whether it is better to keep an operation on this set as a rule than to enumerate the set. */
    public static boolean staysLazy(SetValue set) {
        return set instanceof LazySet && set.bound() > LazySet.SMALL;
    }

    /** Returns whether both TLC and the engine apply a filter to all elements of a set, and not only to those that are asked for. */
    public static boolean isFilteredAtOnce(SetValue set) {
        return !(set instanceof LazySet) || set instanceof Interval && !staysLazy(set);
    }

    /** Returns a set in the form that is fastest to loop over, with its elements in the same order. */
    public static SetValue forLoop(SetValue set) {
        return set instanceof Interval range ? range.shared() : set;
    }

    /** Returns whether a set consists of integers and is enumerated in ascending order. */
    public static boolean isAscending(SetValue set) {
        return set instanceof Interval || set instanceof ArraySet && set.allMatch(element -> element instanceof IntValue n && n.isSmall());
    }

    /** Returns the elements of a set that pass a test. */
    public static ArraySet collect(SetValue set, Predicate<Value> test) {
        if (forLoop(set) instanceof ArraySet array) {
            return array.filter(test);
        }
        Builder kept = new Builder();
        set.forEach(element -> {
            if (test.test(element)) {
                kept.add(element);
            }
        });
        return kept.build();
    }

    /** Returns {@code {name \in base : test}} without enumerating the base. The test may be called later, by any thread. */
    public static SetValue filtered(SetValue base, String name, Predicate<Value> test) {
        return new FilteredSet(base, test, () -> "{" + name + " \\in " + base + " : ...}", test, false);
    }

    /** Returns the union. */
    public static SetValue union(SetValue a, SetValue b) {
        if (a instanceof ArraySet left && b instanceof ArraySet right) {
            return left.union(right);
        } else if (staysLazy(a) || staysLazy(b)) {
            return a.bound() == 0 ? b : b.bound() == 0 ? a : new UnionSet(Stream.of(a, b)
                    .flatMap(set -> set instanceof UnionSet union ? union.operands().stream() : Stream.of(set)).toList());
        } else if (a instanceof LargeSet large && b.bound() <= a.bound()) {
            LargeSet all = large;
            for (Value element : b.explicit().elements) {
                all = all.with(element);
            }
            return all;
        }
        return b instanceof LargeSet && a.bound() < b.bound() ? union(b, a) : a.explicit().union(b.explicit());
    }

    /** Returns {@code UNION sets}. */
    public static SetValue unionOf(SetValue sets) {
        if (sets instanceof PowerSet all) {
            return all.base;
        }
        return unionOf(Arrays.asList(sets.explicit().elements));
    }

    /** Returns the union of several sets, without comparing them with each other. */
    public static SetValue unionOf(List<Value> sets) {
        SetValue union = ArraySet.EMPTY;
        Builder small = new Builder();
        for (Value element : sets) {
            SetValue set = SetValue.cast(element);
            if (staysLazy(set)) {
                union = union(union, set);
            } else {
                set.forEach(small::add);
            }
        }
        return union(union, small.build());
    }

    /** Returns the intersection. */
    public static SetValue intersection(SetValue a, SetValue b) {
        SetValue fewer = a.bound() <= b.bound() ? a : b;
        SetValue more = a.bound() <= b.bound() ? b : a;
        return staysLazy(fewer) ? new FilteredSet(fewer, more::contains, () -> ValueText.operand(a) + " \\cap " + ValueText.operand(b),
                List.of("cap", more), false) : collect(fewer, more::contains);
    }

    /** Returns the difference. */
    public static SetValue minus(SetValue a, SetValue b) {
        if (a instanceof ArraySet array && b instanceof ArraySet one && one.size() == 1) {
            return array.without(one.get(0));
        } else if (a instanceof LargeSet large && b.bound() < large.size() / 8.0) {
            LargeSet rest = large;
            for (Value element : b.explicit().elements) {
                rest = rest.without(element);
            }
            return rest;
        }
        return staysLazy(a) ? new FilteredSet(a, element -> !b.contains(element), () -> ValueText.operand(a) + " \\ "
                + ValueText.operand(b),
                List.of("minus", b), a.isInfinite() && b.isEnumerable()) : collect(a, element -> !b.contains(element));
    }

    /** Returns whether every element of one set is in another. */
    @SuppressWarnings("ReferenceEquality")
    public static boolean subset(SetValue a, SetValue b) {
        if (a == b || a == NAT && b == INT) {
            return true;
        } else if (a instanceof Interval range && (b instanceof Interval || b == NAT || b == INT)) {
            return b.contains(range.low) && b.contains(range.high);
        } else if (a instanceof PowerSet some && b instanceof PowerSet all) {
            return subset(some.base, all.base);
        } else if (a instanceof LazySet lazy && !a.isEnumerable()) {
            if (a.isInfinite() && b.isEnumerable() || a == INT && b == NAT) {
                return false;
            } else if (sameRule(lazy, b) || a instanceof FilteredSet some && (some.base() == b || some.base() == NAT && b == INT)) {
                return true;
            }
        }
        return a.allMatch(b::contains);
    }

    private static boolean sameRule(LazySet a, SetValue b) {
        return a.getClass() == b.getClass() && a.parts().equals(((LazySet) b).parts());
    }

    static boolean equal(SetValue a, SetValue b) {
        if (a instanceof ArraySet left && b instanceof ArraySet right) {
            return left.size() == right.size() && (left.isAlignedWith(right) || left.hash() == right.hash() && subset(a, b));
        } else if (a instanceof LargeSet left && b instanceof LargeSet right) {
            return left.isSame(right);
        } else if (a.bound() == 0 || b.bound() == 0) {
            return a.isEmpty() && b.isEmpty();
        } else if (a.isEnumerable() && b.isEnumerable()) {
            return a.cardinality().equals(b.cardinality()) && (a instanceof LazySet lazy && sameRule(lazy, b) || subset(a, b));
        } else if (a.isInfinite() && b.isEnumerable() || b.isInfinite() && a.isEnumerable()) {
            return false;
        }
        return a instanceof LazySet lazy && sameRule(lazy, b)
                || (a.isEnumerable() ? subset(a, b) && subset(b, a) : subset(b, a) && subset(a, b));
    }
}
