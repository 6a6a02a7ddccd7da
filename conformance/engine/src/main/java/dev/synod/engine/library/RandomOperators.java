package dev.synod.engine.library;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.spec.resolved.RandomChoices;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The sets of the values that TLC's random operators may have, which {@link RandomChoices} puts in their place. */
@NullMarked
final class RandomOperators {
    private static final int MOST_UNIONS = 100_000;
    private static final IntValue ZERO = IntValue.of(0);

    private RandomOperators() {
    }

    static @Nullable Operator find(String name) {
        return switch (name) {
            case "RandomElement" -> a -> {
                SetValue set = finite(a.set(0));
                if (set.isEmpty()) {
                    throw new EvalException("RandomElement is applied to the empty set");
                }
                return set;
            };
            case "RandomSubset" -> a -> {
                SetValue set = finite(a.set(1));
                IntValue size = count(a, 0).compare(set.cardinality()) < 0 ? count(a, 0) : set.cardinality();
                return subsets(set, size, size);
            };
            case "RandomSetOfSubsets" -> a -> subsets(picks(a), count(a, 0).equals(ZERO) ? ZERO : IntValue.of(1), count(a, 0));
            case RandomChoices.MEMBERS + "RandomSubset" -> a -> count(a, 0).equals(ZERO) ? ArraySet.EMPTY : finite(a.set(1));
            case RandomChoices.MEMBERS + "RandomSetOfSubsets" -> a -> count(a, 0).equals(ZERO) ? ArraySet.EMPTY : picks(a);
            case RandomChoices.FUNCTIONS -> a -> {
                FunctionValue sets = a.function(0);
                return Sets.product(sets.keys(), Arrays.stream(sets.values()).map(SetValue::cast).toArray(SetValue[]::new));
            };
            case RandomChoices.UNIONS -> a -> unions(a.function(0).values());
            default -> null;
        };
    }

    /** Returns what stands for a draw that was not rewritten. */
    static Operator refusing(String name) {
        return a -> {
            throw new EvalException("the possible values of " + name + " are not known here. Bind it once, as in \\E r \\in {" + name
                    + "(...)}; or, if it defines a constant, give that its value in the configuration");
        };
    }

    private static SetValue finite(SetValue set) {
        if (!set.isEnumerable()) {
            throw ValueText.expected("a finite set to draw from", set);
        }
        return set;
    }

    private static IntValue count(Operator.Arguments a, int index) {
        IntValue count = a.integer(index);
        if (count.compare(ZERO) < 0) {
            throw ValueText.expected("a natural number", count);
        }
        return count;
    }

    /** Returns the subsets that RandomSetOfSubsets(k, n, S) may pick: each element is in with the probability n / Cardinality(S). */
    private static SetValue picks(Operator.Arguments a) {
        SetValue set = finite(a.set(2));
        int above = count(a, 1).compare(set.cardinality());
        if (above > 0) {
            throw ValueText.expected("a mean size of at most " + set.cardinality(), a.get(1));
        }
        return above == 0 ? ArraySet.of(set.settled()) : count(a, 1).equals(ZERO) ? ArraySet.of(ArraySet.EMPTY) : Sets.subsets(set);
    }

    private static SetValue subsets(SetValue set, IntValue least, IntValue most) {
        return Sets.filtered(Sets.subsets(set), "drawn", subset -> {
            IntValue size = SetValue.cast(subset).cardinality();
            return size.compare(least) >= 0 && size.compare(most) <= 0;
        });
    }

    private static Value unions(Value[] alternatives) {
        Set<SetValue> unions = Set.of(ArraySet.EMPTY);
        for (Value sets : alternatives) {
            Set<SetValue> more = new HashSet<>();
            for (SetValue union : unions) {
                LimitException.checkInterrupt();
                SetValue.cast(sets).forEach(set -> {
                    if (more.add(Sets.union(union, SetValue.cast(set))) && more.size() > MOST_UNIONS) {
                        throw new LimitException("a random set has more than " + MOST_UNIONS + " possible values");
                    }
                });
            }
            unions = more;
        }
        return ArraySet.of(unions);
    }
}
