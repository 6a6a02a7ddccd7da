package dev.synod.engine.model;

import dev.synod.spec.resolved.Position;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The part of a formula that is false or undefined.
 *
 * @param reason  what is wrong with it, with the values of its operands
 * @param values  the identifiers that quantifiers bind on the way to it, each with its value
 * @param callers the definitions around it with their arguments and positions, the innermost first
 */
@NullMarked
public record Culprit(String text, Position position, String reason, List<String> values, List<String> callers) {
    Culprit(String text, Position position, String reason) {
        this(text, position, reason, List.of(), List.of());
    }

    /** Returns this part with more values, which come first. */
    Culprit where(List<String> outer) {
        return new Culprit(text, position, reason, Stream.concat(outer.stream(), values.stream()).distinct().toList(), callers);
    }

    /** Returns this part inside of one more definition. */
    Culprit in(String caller) {
        return new Culprit(text, position, reason, values, Stream.concat(callers.stream(), Stream.of(caller)).toList());
    }
}
