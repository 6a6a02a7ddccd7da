package dev.synod.engine.library;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The operators of the bundled library modules whose definitions are costly or recurse deeply. */
@NullMarked
final class CommunityOperators {
    private static final IntValue ZERO = IntValue.of(0);
    private static final IntValue ONE = IntValue.of(1);

    private CommunityOperators() {
    }

    /** Sums and products do not ask for TLC's order, since their results do not depend on it. */
    static @Nullable Operator find(String module, String name) {
        return switch (module + "!" + name) {
            case "Folds!MapThenFoldSet" -> CommunityOperators::mapThenFold;
            case "Functions!FoldFunctionOnSet" -> a -> foldInto(a, a.ordered(a.set(3)).stream().map(a.function(2)::apply).toList(), 1);
            case "Functions!SumFunctionOnSet" -> a -> sum(elements(a.set(1)).map(a.function(0)::apply));
            case "Functions!IsInjective" -> a -> {
                Value[] values = a.function(0).values();
                return BoolValue.of(ArraySet.of(Arrays.asList(values)).size() == values.length);
            };
            case "FiniteSetsExt!FoldSet" -> a -> foldInto(a, a.ordered(a.set(2)), 1);
            case "FiniteSetsExt!SumSet" -> a -> sum(elements(a.set(0)));
            case "FiniteSetsExt!MapThenSumSet" -> a -> sum(elements(a.set(1)).map(element -> a.invoke(0, element)));
            case "FiniteSetsExt!ProductSet" -> a -> elements(a.set(0)).map(IntValue::cast).reduce(ONE, IntValue::times);
            case "FiniteSetsExt!Max" -> a -> extreme(a, name, BinaryOperator.maxBy(IntValue::compare));
            case "FiniteSetsExt!Min" -> a -> extreme(a, name, BinaryOperator.minBy(IntValue::compare));
            case "FiniteSetsExt!kSubset" -> a -> {
                Sets.Builder found = new Sets.Builder();
                subsets(a.set(1).explicit(), 0, a.integer(0).value(), ArraySet.EMPTY, found);
                return found.build();
            };
            case "SequencesExt!SetToSeq" -> a -> TupleValue.of(a.ordered(a.set(0)));
            case "SequencesExt!FoldLeft", "Apalache!ApaFoldSeqLeft" -> a -> foldLeft(a, Arrays.asList(a.sequence(2).values()));
            case "SequencesExt!FoldRight" -> a -> foldInto(a, reversed(Arrays.asList(a.sequence(1).values())), 2);
            case "Apalache!ApaFoldSet" -> a -> foldLeft(a, a.ordered(a.set(2)));
            case "BagsExt!FoldBag" -> CommunityOperators::foldBag;
            case "BagsExt!SumBag" -> a -> {
                FunctionValue bag = a.function(0);
                return sum(elements(bag.domain()).map(element -> IntValue.cast(element).times(IntValue.cast(bag.apply(element)))));
            };
            case "Bitwise!&" -> bitwise(BigInteger::and);
            case "Bitwise!|" -> bitwise(BigInteger::or);
            case "Bitwise!^^" -> bitwise(BigInteger::xor);
            case "VectorClocks!CausalOrder" -> CommunityOperators::causalOrder;
            default -> null;
        };
    }

    private static Stream<Value> elements(SetValue set) {
        ArraySet all = set.explicit();
        return IntStream.range(0, all.size()).mapToObj(all::get);
    }

    private static IntValue sum(Stream<? extends Value> numbers) {
        return numbers.map(IntValue::cast).reduce(ZERO, IntValue::plus);
    }

    private static Value extreme(Operator.Arguments a, String name, BinaryOperator<IntValue> better) {
        ArraySet all = a.set(0).explicit();
        if (all.isEmpty()) {
            throw new EvalException.Undefined(name + " of the empty set is undefined");
        }
        IntValue best = IntValue.cast(all.get(0));
        for (int i = 1; i < all.size(); i++) {
            best = better.apply(best, IntValue.cast(all.get(i)));
        }
        return best;
    }

    private static Operator bitwise(BinaryOperator<BigInteger> operation) {
        return a -> IntValue.of(operation.apply(a.integer(0).toBig(), a.integer(1).toBig()));
    }

    private static List<Value> reversed(List<Value> items) {
        List<Value> reversed = new ArrayList<>(items);
        Collections.reverse(reversed);
        return reversed;
    }

    /** Folds by Op(accumulated, item). */
    private static Value foldLeft(Operator.Arguments a, List<Value> items) {
        Value result = a.get(1);
        for (Value item : items) {
            result = a.invoke(0, result, item);
        }
        return result;
    }

    /** Folds by Op(item, accumulated), from the argument at the index {@code start}. */
    private static Value foldInto(Operator.Arguments a, List<Value> items, int start) {
        Value result = a.get(start);
        for (Value item : items) {
            result = a.invoke(0, item, result);
        }
        return result;
    }

    private static Value mapThenFold(Operator.Arguments a) {
        List<Value> mapped = new ArrayList<>();
        ArraySet rest = a.set(4).explicit();
        while (!rest.isEmpty()) {
            Value picked = a.invoke(3, rest);
            if (!rest.contains(picked)) {
                throw ValueText.expected("an element of the set that MapThenFoldSet folds", picked);
            }
            mapped.add(a.invoke(2, picked));
            rest = rest.without(picked);
        }
        return foldInto(a, reversed(mapped), 1);
    }

    private static Value foldBag(Operator.Arguments a) {
        FunctionValue bag = a.function(2);
        List<Value> copies = new ArrayList<>();
        for (Value element : a.ordered(bag.domain())) {
            long count = IntValue.cast(bag.apply(element)).value();
            LimitException.checkSize((double) copies.size() + count);
            if (count < 0) {
                throw ValueText.expected("a bag", bag);
            }
            copies.addAll(Collections.nCopies((int) count, element));
        }
        return foldLeft(a, copies);
    }

    private static void subsets(ArraySet all, int from, long missing, ArraySet taken, Sets.Builder found) {
        LimitException.checkInterrupt();
        if (missing == 0) {
            found.add(taken);
        }
        for (int at = from; missing > 0 && all.size() - at >= missing; at++) {
            subsets(all, at + 1, missing - 1, taken.with(all.get(at)), found);
        }
    }

    private static Value causalOrder(Operator.Arguments a) {
        Value[] log = a.sequence(0).values();
        List<IntValue> weights = Arrays.stream(log).map(entry -> sum(Arrays.stream(FunctionValue.cast(a.invoke(1, entry)).values())))
                .toList();
        return TupleValue.of(IntStream.range(0, log.length).boxed().sorted(Comparator.comparing(weights::get, IntValue::compare))
                .map(index -> log[index]).toList());
    }
}
