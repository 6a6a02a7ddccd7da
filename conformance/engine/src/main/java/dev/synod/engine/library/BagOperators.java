package dev.synod.engine.library;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.Comparisons;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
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
            case "\\oplus" -> a -> sum(a.function(0), a.function(1));
            case "\\ominus" -> a -> difference(a.function(0), a.function(1));
            case "SubBag" -> a -> subBags(a.function(0));
            default -> null;
        };
    }

    private static IntValue copies(FunctionValue bag, Value element) {
        Value count = bag.get(element);
        return count == null ? ZERO : IntValue.cast(count);
    }

    private static Value sum(FunctionValue left, FunctionValue right) {
        ArraySet more = right.keys();
        if (more.size() == 1) {
            return left.put(more.get(0), copies(left, more.get(0)).plus(copies(right, more.get(0))));
        }
        return FunctionValue.over(Sets.union(left.keys(), more).explicit(), element -> copies(left, element).plus(copies(right, element)));
    }

    private static Value difference(FunctionValue left, FunctionValue right) {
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
