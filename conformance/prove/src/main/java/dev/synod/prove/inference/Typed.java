package dev.synod.prove.inference;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A term with the type of its values.
 *
 * @param guards the conditions under which it is defined and has that type
 */
@NullMarked
record Typed(Term term, Shape shape, List<Condition> guards) {
    Typed(Term term, Shape shape) {
        this(term, shape, List.of());
    }

    /** Returns a part of this term, which is defined under some further conditions. */
    Typed part(Term inner, Shape type, List<Condition> more) {
        return new Typed(inner, type, Stream.concat(guards.stream(), more.stream()).toList());
    }

    /** Returns a condition on some terms that is false where one of them is undefined. */
    static Condition guarded(Condition condition, List<Typed> terms) {
        Stream<Condition> guards = terms.stream().flatMap(each -> each.guards.stream()).distinct();
        return Condition.and(Stream.concat(guards, Stream.of(condition)).toList());
    }
}
