package dev.synod.prove.inference;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Conditions on a sequence or bag: how many messages it has, what some message is, and what the first one is. */
@NullMarked
final class Channels {
    private final Variable position;
    private final Function<Shape, List<Term>> keys;

    /** Takes a variable that is not used otherwise, and a function that returns the terms of a type. */
    Channels(Variable position, Function<Shape, List<Term>> keys) {
        this.position = position;
        this.keys = keys;
    }

    List<Condition> ofSequence(Term channel, Shape message) {
        Term one = Term.literal(IntValue.of(1));
        Term length = Term.of("Len(" + channel.text() + ")", 0, List.of(channel),
                values -> values[0] instanceof FunctionValue items ? IntValue.of(items.keys().size()) : null);
        Condition empty = Condition.equal(channel, Term.literal(TupleValue.EMPTY));
        List<Condition> all = new ArrayList<>(List.of(empty, Condition.atMost(length, one)));
        tests(channel.at("[" + position.name() + "]", position.term()), message)
                .forEach(test -> all.add(test.forSome(position, domain(channel))));
        tests(channel.at("[1]", one).dearer(2), message).forEach(test -> all.add(empty.not().andThen(test)));
        return all;
    }

    List<Condition> ofBag(Term channel, Shape message) {
        Term messages = domain(channel);
        Term count = channel.at("[" + position.name() + "]", position.term());
        List<Condition> all = new ArrayList<>(List.of(Condition.equal(messages, Term.literal(ArraySet.EMPTY)),
                Condition.equal(count, Term.literal(IntValue.of(1))).not().forSome(position, messages)));
        tests(position.term(), message).forEach(test -> all.add(test.forSome(position, messages)));
        return all;
    }

    private static Term domain(Term channel) {
        return Term.of("DOMAIN " + channel.text(), 0, List.of(channel), values -> values[0] instanceof FunctionValue f ? f.keys() : null);
    }

    /** Compares a whole message, and each field that all kinds of message have. */
    private List<Condition> tests(Term message, Shape shape) {
        List<Condition> all = new ArrayList<>(keys.apply(shape).stream().map(key -> Condition.equal(message, key)).toList());
        for (Shape.Variant variant : shape.variants) {
            for (int i = 0; i < variant.names().size(); i++) {
                Value name = variant.names().get(i);
                if (shape.variants.stream().allMatch(other -> other.names().contains(name))) {
                    all.addAll(tests(message.field(name), variant.fields().get(i)));
                }
            }
        }
        return all;
    }
}
