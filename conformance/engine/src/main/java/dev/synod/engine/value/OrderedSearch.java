package dev.synod.engine.value;

import java.util.Comparator;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Tries the elements of a set in TLC's order, without listing a large set first. */
@NullMarked
public final class OrderedSearch {
    private OrderedSearch() {
    }

    /** Returns whether an element passes a test. An element of a union may be tested twice. */
    public static boolean anyMatch(SetValue set, Predicate<Value> test) {
        if (set instanceof Interval || !set.isEnumerable()) {
            return set.anyMatch(test);
        } else if (set instanceof UnionSet union
                && (union.bound() > LazySet.REMEMBERED || union.operands().stream().anyMatch(OrderedSearch::isLazyInTlc))) {
            return union.operands().stream().sorted(Comparator.comparing(OrderedSearch::isLazyInTlc))
                    .anyMatch(operand -> anyMatch(operand, test));
        } else if (set instanceof FilteredSet some && !some.beginEnumeration()) {
            return anyMatch(some.base(), element -> some.passes(element) && test.test(element));
        } else if (set instanceof ProductSet product && !product.beginEnumeration()) {
            return anyFunction(product, new Value[product.domain().size()], 0, test);
        } else if (set instanceof PowerSet subsets && !subsets.beginEnumeration()) {
            Value[] base = Order.of(subsets.base.explicit());
            return IntStream.rangeClosed(0, base.length).anyMatch(size -> anySubset(base, 0, new Value[size], 0, test));
        }
        for (Value element : Order.of(set.explicit())) {
            if (test.test(element)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isLazyInTlc(SetValue set) {
        return set instanceof LazySet && !(set instanceof Interval);
    }

    /** Tries the functions whose values at so many of the first arguments are chosen. */
    private static boolean anyFunction(ProductSet set, Value[] values, int chosen, Predicate<Value> test) {
        if (chosen == values.length) {
            return test.test(FunctionValue.of(set.domain(), values.clone()));
        }
        int index = set.domain().indexOf(Order.of(set.domain())[chosen]);
        return anyMatch(set.range(index), value -> {
            values[index] = value;
            return anyFunction(set, values, chosen + 1, test);
        });
    }

    /** Tries the subsets of one size whose first elements are chosen, with the others from an index on. */
    private static boolean anySubset(Value[] base, int from, Value[] subset, int chosen, Predicate<Value> test) {
        if (chosen == subset.length) {
            return test.test(ArraySet.of(subset.clone()));
        }
        for (int i = from; i + subset.length - chosen <= base.length; i++) {
            subset[chosen] = base[i];
            if (anySubset(base, i + 1, subset, chosen + 1, test)) {
                return true;
            }
        }
        return false;
    }
}
