package dev.synod.engine.library;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.Comparisons;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.LargeFunction;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The frequent operators of the module Bags. The others are evaluated by their definitions. */
@NullMarked
final class BagOperators {
    private static final IntValue ZERO = IntValue.of(0);

    private BagOperators() {
    }

    static @Nullable Operator find(String name) {
        return switch (name) {
            case "EmptyBag" -> a -> TupleValue.EMPTY;
            case "BagToSet" -> a -> a.function(0).domain();
            case "SetToBag" -> a -> FunctionValue.over(a.set(0).explicit(), element -> IntValue.of(1));
            case "BagIn" -> a -> BoolValue.of(Comparisons.member(a.get(0), a.function(1).domain()));
            case "CopiesIn" -> a -> copies(a.function(1), a.get(0));
            case "BagCardinality" -> a -> Arrays.stream(a.function(0).values()).map(IntValue::cast).reduce(ZERO, IntValue::plus);
            case "\\oplus" -> BagOperators::sum;
            case "\\ominus" -> a -> difference(a.function(0), a.function(1));
            case "SubBag" -> a -> subBags(a.function(0));
            default -> null;
        };
    }

    private static IntValue copies(FunctionValue bag, Value element) {
        Value count = bag.get(element);
        return count == null ? ZERO : IntValue.cast(count);
    }

    private static Value sum(Operator.Arguments a) {
        FunctionValue left = a.function(0);
        FunctionValue right = a.function(1);
        Value sum = isLargeBeside(right, left) ? sum(right, left) : sum(left, right);
        return a.sharesEntries() ? LargeFunction.ifGrown(Math.max(left.domain().bound(), right.domain().bound()), sum) : sum;
    }

    /** Returns whether to change a bag entry by entry. It must be a proper one: (-) also drops other entries that are not positive. */
    private static boolean isLargeBeside(FunctionValue bag, FunctionValue other) {
        return bag instanceof LargeFunction large && large.isBag() && other.domain().bound() <= bag.domain().bound();
    }

    private static Value sum(FunctionValue left, FunctionValue right) {
        ArraySet more = right.keys();
        if (more.size() == 1 || isLargeBeside(left, right)) {
            FunctionValue sum = left;
            for (int i = 0; i < more.size(); i++) {
                sum = sum.put(more.get(i), copies(left, more.get(i)).plus(copies(right, more.get(i))));
            }
            return sum;
        }
        return FunctionValue.over(Sets.union(left.keys(), more).explicit(), element -> copies(left, element).plus(copies(right, element)));
    }

    private static Value difference(FunctionValue left, FunctionValue right) {
        if (isLargeBeside(left, right)) {
            ArraySet common = right.keys().filter(element -> left.get(element) != null);
            FunctionValue rest = left;
            for (int i = 0; i < common.size(); i++) {
                Value element = common.get(i);
                IntValue count = copies(left, element).minus(copies(right, element));
                rest = count.compare(ZERO) > 0 ? rest.with(element, count) : rest.remove(element);
            }
            return rest;
        }
        return FunctionValue.over(left.keys().filter(element -> copies(left, element).compare(copies(right, element)) > 0),
                element -> copies(left, element).minus(copies(right, element)));
    }

    private static Value subBags(FunctionValue bag) {
        SetValue[] counts = Arrays.stream(bag.values()).map(count -> Sets.interval(ZERO, IntValue.cast(count))).toArray(SetValue[]::new);
        Sets.Builder all = new Sets.Builder();
        Sets.product(bag.keys(), counts).forEach(choice -> all.add(difference((FunctionValue) choice, TupleValue.EMPTY)));
        return all.build();
    }
}
