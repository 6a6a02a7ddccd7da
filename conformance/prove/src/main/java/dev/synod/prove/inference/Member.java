package dev.synod.prove.inference;

import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An arbitrary message of one kind in a set, a sequence or a bag.
 *
 * @param kind   the condition that selects the kind, if there are several
 * @param fields its fields without the tag, or the message itself if it is no record
 * @param terms  all that can be said of it: the fields, the whole message, and its position or count
 */
@NullMarked
record Member(Variable variable, List<Condition> kind, List<Typed> fields, List<Typed> terms) {
    /**
     * Returns one member for each kind; none if the term is no collection, or if variables over constant sets can name its elements.
     *
     * @param declare returns a new variable over a set
     */
    static List<Member> of(Typed collection, Function<Sort, Variable> declare) {
        Shape shape = collection.shape();
        if (shape.element != null && !shape.element.covered && !shape.element.values.isEmpty()) {
            Variable element = declare.apply(new Sort(collection.term()));
            return kinds(element, new Typed(element.term(), shape.element), List.of());
        } else if (shape.position == null || shape.item == null) {
            return List.of();
        }
        Variable index = declare.apply(new Sort(collection.term().domain()));
        Term entry = collection.term().at(index.term());
        if (shape.sequence) {
            return kinds(index, new Typed(entry, shape.item), List.of(new Typed(index.term(), shape.position)));
        }
        return kinds(index, new Typed(index.term(), shape.position), List.of(new Typed(entry, shape.item)));
    }

    private static List<Member> kinds(Variable variable, Typed message, List<Typed> besides) {
        List<Typed> whole = Stream.concat(Stream.of(message), besides.stream()).toList();
        if (message.shape().variants.isEmpty()) {
            return List.of(new Member(variable, List.of(), List.of(message), whole));
        }
        return message.shape().variants.stream().map(variant -> {
            List<Typed> fields = IntStream.range(0, variant.names().size()).filter(i -> !variant.names().get(i).equals(variant.tag()))
                    .mapToObj(i -> new Typed(message.term().field(variant.names().get(i)), variant.fields().get(i))).toList();
            return new Member(variable, variant.test(message.term()), fields, Stream.concat(fields.stream(), whole.stream()).toList());
        }).toList();
    }
}
