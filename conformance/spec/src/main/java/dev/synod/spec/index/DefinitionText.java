package dev.synod.spec.index;

import dev.synod.spec.index.Declaration.Span;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Where the parts of a definition stand in a module's text.
 *
 * @param parameters   the names in parentheses after its name, or the operands of an infix operator
 * @param at           its name
 * @param head         all up to and including {@code ==}
 * @param body         all after that
 * @param topLevel     whether it belongs to the module, and not to a LET or a proof
 * @param instantiated the module of which it is an instance; otherwise empty
 */
@NullMarked
public record DefinitionText(String name, List<String> parameters, Span at, Span head, Span body, boolean topLevel,
        String instantiated) {
    /** Returns whether an offset lies in its head or body. */
    public boolean contains(int offset) {
        return head.start() <= offset && offset < body.end();
    }
}
