package tlc2.tool.extension;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tlc2.output.EC;
import tlc2.tool.EvalException;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetOfRcdsValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueEnumeration;

/** Folds, and the other operators on sets, sequences and bags whose definitions are costly or recurse deeply. */
@NullMarked
final class CollectionOperators {
    private static final String SETS = "FiniteSetsExt";
    private static final String SEQUENCES = "SequencesExt";
    private static final int MOST_SUBSETS = 5_000_000;

    private CollectionOperators() {
    }

    static List<Operator> operators() {
        return List.of(
                Operator.defined("Folds", "MapThenFoldSet", 5, CollectionOperators::mapThenFold),
                Operator.defined("Functions", "FoldFunctionOnSet", 4, call -> foldFunction(call, call.function(2), call.set(3))),
                Operator.defined("Functions", "FoldFunction", 3, CollectionOperators::foldFunction),
                Operator.defined(SEQUENCES, "FoldSeq", 3, call -> foldFunction(call.of("FoldFunction"))),
                Operator.defined(SETS, "Quantify", 2, CollectionOperators::quantify),
                Operator.defined("Functions", "IsInjective", 1, CollectionOperators::isInjective),
                Operator.defined(SETS, "FoldSet", 3, call -> foldInto(call, call.set(2), 1)),
                Operator.defined(SETS, "kSubset", 2, CollectionOperators::subsets),
                Operator.defined(SETS, "Max", 1, call -> extreme(call, true)),
                Operator.defined(SETS, "Min", 1, call -> extreme(call, false)),
                Operator.defined(SEQUENCES, "SetToSeq", 1, call -> Call.tuple(call.set(0))),
                Operator.defined(SEQUENCES, "FoldLeft", 3, call -> foldLeft(call, call.sequence(2))),
                Operator.defined(SEQUENCES, "FoldRight", 3, call -> foldInto(call, reversed(call.sequence(1)), 2)),
                Operator.defined(SEQUENCES, "SelectInSubSeq", 4, call -> select(call, true)),
                Operator.defined(SEQUENCES, "SelectLastInSubSeq", 4, call -> select(call, false)),
                Operator.defined(SEQUENCES, "AllSubSeqs", 1, CollectionOperators::subsequences),
                Operator.defined(SEQUENCES, "ReplaceAllSubSeqs", 3, CollectionOperators::replaceAll),
                Operator.defined("BagsExt", "FoldBag", 3, CollectionOperators::foldBag),
                Operator.defined("Apalache", "ApaFoldSeqLeft", 3, call -> foldLeft(call, call.sequence(2))),
                Operator.defined("Apalache", "ApaFoldSet", 3, call -> foldLeft(call, call.set(2))));
    }

    private static List<Value> reversed(List<Value> elements) {
        List<Value> reversed = new ArrayList<>(elements);
        Collections.reverse(reversed);
        return reversed;
    }

    /** Folds by Op(accumulated, element). */
    private static Value foldLeft(Call call, List<Value> elements) {
        Value result = call.value(1);
        for (Value element : elements) {
            result = call.apply(0, result, element);
        }
        return result;
    }

    /** Folds by Op(element, accumulated), from the argument at the index {@code start}. */
    private static Value foldInto(Call call, List<Value> elements, int start) {
        Value result = call.value(start);
        for (Value element : elements) {
            result = call.apply(0, element, result);
        }
        return result;
    }

    private static Value foldFunction(Call call) {
        return foldFunction(call, call.function(2), call.domain(call.function(2)));
    }

    private static Value foldFunction(Call call, Value function, List<Value> arguments) {
        return foldInto(call, arguments.stream().map(argument -> call.at(function, argument)).toList(), 1);
    }

    /** Counts without building a set, so that TLC's limit on the size of sets does not apply to an interval. */
    private static Value quantify(Call call) {
        Value set = call.value(0) instanceof IntervalValue ? call.value(0) : Call.setOf(call.set(0));
        ValueEnumeration elements = ((Enumerable) set).elements();
        int count = 0;
        for (Value element = elements.nextElement(); element != null; element = elements.nextElement()) {
            count += call.test(1, element) ? 1 : 0;
        }
        return IntValue.gen(count);
    }

    private static @Nullable Value mapThenFold(Call call) {
        if (!(call.value(4) instanceof Enumerable)) {
            return null;
        }
        List<Value> rest = new ArrayList<>(call.set(4));
        List<Value> mapped = new ArrayList<>();
        while (!rest.isEmpty()) {
            Value picked = call.apply(3, new SetEnumValue(rest.toArray(new Value[0]), true));
            if (!rest.remove(picked)) {
                return null;
            }
            mapped.add(call.apply(2, picked));
        }
        return foldInto(call, reversed(mapped), 1);
    }

    private static Value foldBag(Call call) {
        List<Value> copies = new ArrayList<>();
        call.require(call.value(2).toFcnRcd() != null, 2, "bag");
        for (Value element : call.domain(call.value(2))) {
            Value count = call.at(call.value(2), element);
            if (!(count instanceof IntValue number) || number.val < 0) {
                throw new EvalException(EC.TLC_MODULE_APPLYING_TO_WRONG_VALUE,
                        new String[] {call.operator(), "an element of Nat", count + " (in: " + element + ":>" + count + ")"});
            }
            copies.addAll(Collections.nCopies(number.val, element));
        }
        return foldLeft(call, copies);
    }

    private static Value isInjective(Call call) {
        // The original takes a set of records for the record of its sets.
        List<Value> values = call.value(0) instanceof SetOfRcdsValue records ? List.of(records.values)
                : call.domain(call.function(0)).stream().map(argument -> call.at(call.value(0), argument)).toList();
        return Call.bool(Call.setOf(values).size() == values.size());
    }

    private static @Nullable Value extreme(Call call, boolean greatest) {
        List<Value> elements = call.set(0);
        // The configuration may replace the order of anything but integers.
        if (elements.isEmpty() || !elements.stream().allMatch(IntValue.class::isInstance)) {
            return null;
        }
        return elements.get(greatest ? elements.size() - 1 : 0);
    }

    /** Leaves a set that would not fit in memory to the definition, whose members TLC tests without enumerating it. */
    private static @Nullable Value subsets(Call call) {
        int size = call.set(1).size();
        double count = 1;
        for (int taken = 0; taken < Math.min(call.integer(0), size - (long) call.integer(0)) && count <= MOST_SUBSETS; taken++) {
            count = count * (size - taken) / (taken + 1);
        }
        if (count > MOST_SUBSETS) {
            return null;
        }
        List<Value> found = new ArrayList<>();
        subsets(call.set(1), 0, call.integer(0), new ArrayList<>(), found);
        return Call.setOf(found);
    }

    private static void subsets(List<Value> elements, int from, int size, List<Value> taken, List<Value> found) {
        if (taken.size() >= size) {
            if (size >= 0) {
                found.add(Call.setOf(taken));
            }
            return;
        }
        for (int at = from; elements.size() - at >= size - taken.size(); at++) {
            taken.add(elements.get(at));
            subsets(elements, at + 1, size, taken, found);
            taken.remove(taken.size() - 1);
        }
    }

    private static Value select(Call call, boolean first) {
        int low = call.integer(1);
        int high = call.integer(2);
        for (long step = 0; step <= (long) high - low; step++) {
            Value index = IntValue.gen((int) (first ? low + step : high - step));
            if (call.test(3, call.at(call.value(0), index))) {
                return index;
            }
        }
        return IntValue.gen(0);
    }

    private static Value subsequences(Call call) {
        List<Value> found = List.of(Call.tuple(List.of()));
        for (Value element : call.sequence(0)) {
            List<Value> longer = new ArrayList<>(found);
            found.forEach(shorter -> longer.add(Call.tuple(Stream.concat(call.sequence(shorter).stream(), Stream.of(element)).toList())));
            found = call.set(Call.setOf(longer));
        }
        return Call.setOf(found);
    }

    private static @Nullable Value replaceAll(Call call) {
        if (!(call.value(2) instanceof StringValue)) {
            return null;
        }
        String replacement = call.string(0);
        String old = call.string(1);
        String text = call.string(2);
        String replaced = text.replace(old, replacement);
        // Java also finds the empty string behind the last character.
        boolean oneTooMany = old.isEmpty() && !text.isEmpty();
        return new StringValue(oneTooMany ? replaced.substring(0, replaced.length() - replacement.length()) : replaced);
    }
}
