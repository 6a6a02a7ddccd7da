package dev.synod.engine.library;

import dev.synod.engine.value.Atom;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.LargeFunction;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import java.util.Arrays;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The module Sequences. As in TLC, Len, Tail, SubSeq and concatenation also work on strings. */
@NullMarked
final class SequenceOperators {
    private SequenceOperators() {
    }

    static @Nullable Operator find(String name) {
        return switch (name) {
            case "Seq" -> a -> Sets.sequences(a.set(0));
            case "Len" -> a -> IntValue.of(length(a, a.get(0)));
            case "Append" -> a -> a.sequence(0).append(a.get(1));
            case "Head" -> a -> {
                TupleValue sequence = a.sequence(0);
                requireItems(sequence.size(), "Head");
                return sequence.item(0);
            };
            case "Tail" -> a -> {
                Value sequence = a.get(0);
                return slice(a, sequence, 1, requireItems(length(a, sequence), "Tail"));
            };
            case "SubSeq" -> SequenceOperators::subSequence;
            case "SelectSeq" -> SequenceOperators::selected;
            case "\\o" -> a -> {
                Value first = a.get(0);
                return Atom.isString(first) ? a.string(a.text(first) + a.text(a.get(1))) : TupleValue.sequence(first).concat(a.sequence(1));
            };
            default -> null;
        };
    }

    private static Value selected(Operator.Arguments a) {
        TupleValue sequence = a.sequence(0);
        Value[] kept = new Value[sequence.size()];
        int count = 0;
        for (int i = 0; i < kept.length; i++) {
            if (BoolValue.truth(a.invoke(1, sequence.item(i)))) {
                kept[count++] = sequence.item(i);
            }
        }
        return count == kept.length ? sequence : TupleValue.of(Arrays.copyOf(kept, count));
    }

    private static int length(Operator.Arguments a, Value sequence) {
        if (sequence instanceof LargeFunction large && large.isSequence()) {
            return (int) large.domain().bound();
        }
        return Atom.isString(sequence) ? a.text(sequence).length() : TupleValue.sequence(sequence).size();
    }

    private static int requireItems(int length, String operator) {
        if (length == 0) {
            throw new EvalException.Undefined(operator + " of the empty sequence is undefined");
        }
        return length;
    }

    private static Value slice(Operator.Arguments a, Value sequence, int start, int end) {
        return Atom.isString(sequence) ? a.string(a.text(sequence).substring(start, end)) : TupleValue.sequence(sequence).slice(start, end);
    }

    private static Value subSequence(Operator.Arguments a) {
        Value sequence = a.get(0);
        long first = a.integer(1).value();
        long last = a.integer(2).value();
        if (first > last) {
            return Atom.isString(sequence) ? a.string("") : TupleValue.EMPTY;
        } else if (sequence instanceof FunctionValue function && !(function instanceof TupleValue)) {
            LimitException.checkSize((double) last - first);
            return TupleValue.of(LongStream.rangeClosed(first, last).mapToObj(i -> function.apply(IntValue.of(i))).toList());
        } else if (first < 1 || last > length(a, sequence)) {
            throw new EvalException.Undefined("SubSeq from " + first + " to " + last + " is outside " + ValueText.brief(sequence));
        }
        return slice(a, sequence, (int) first - 1, (int) last);
    }
}
