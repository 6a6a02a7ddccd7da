package dev.synod.prove.kernel.obligations;

import dev.synod.prove.kernel.logic.UnsupportedException;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Refuses definitions that depend on themselves without a RECURSIVE operator in between.
 *
 * <p>The kernel unfolds such an operator only after a proof of termination, and all other definitions freely. A cycle of the others
 * would thus give it an equation that may have no solution, such as {@code f[0] = ~f[0]}. A recursive function may mention itself only
 * in its own body, where the name is bound by a CHOOSE.
 */
@NullMarked
final class DefinitionCycles {
    /** Whether a cycle can be reached from a definition. It is true also while the search is inside the definition. */
    private final Map<Definition, Boolean> reachesCycle = new HashMap<>();

    /**
     * Checks a definition whose body is about to be translated.
     *
     * @throws UnsupportedException if it lies on a cycle, or leads to one
     */
    void check(Definition definition) {
        if (leadsToCycle(definition)) {
            throw new UnsupportedException("The definition " + definition.name() + ", which rests on a circular definition,");
        }
    }

    private boolean leadsToCycle(Definition definition) {
        // The body of a LET's definition is searched as a part of the expression around it.
        if (definition.kind() == Definition.Kind.RECURSIVE || definition.isNested()) {
            return false;
        }
        Boolean known = reachesCycle.putIfAbsent(definition, true);
        if (known != null) {
            return known;
        }
        boolean found = leadsToCycle(definition.body(), definition);
        reachesCycle.put(definition, found);
        return found;
    }

    private boolean leadsToCycle(Expr expr, Definition owner) {
        if (expr instanceof Expr.Call call && call.symbol() instanceof Definition called) {
            boolean isBoundByChoose = called.equals(owner) && owner.kind() == Definition.Kind.RECURSIVE_FUNCTION;
            if (!isBoundByChoose && leadsToCycle(called)) {
                return true;
            }
        }
        return expr.parts().stream().anyMatch(part -> leadsToCycle(part, owner));
    }
}
