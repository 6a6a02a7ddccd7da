package dev.synod.prove.certificate;

import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A formula that a caller wants proved, whatever theorems the module states: {@code Spec => []P} or {@code Spec => F}.
 *
 * @param specification the name of the definition Spec
 * @param property      the name of the definition P or F
 * @param always        whether it is P
 */
@NullMarked
public record Question(String specification, String property, boolean always) {
    /** Returns the formula in a module that has both definitions. */
    public Expr statement(ResolvedSpec spec, Position position) {
        Expr premise = Exprs.name(spec.definition(specification).orElseThrow());
        Expr conclusion = Exprs.name(spec.definition(property).orElseThrow());
        if (always) {
            conclusion = new Expr.Op(Builtin.ALWAYS, List.of(conclusion), position);
        }
        return new Expr.Op(Builtin.IMPLIES, List.of(premise, conclusion), position);
    }
}
