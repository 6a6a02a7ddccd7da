package dev.synod.engine.vacuity;

import dev.synod.engine.model.Model;
import dev.synod.engine.model.SymmetricFormulas;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Symbol;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Decides whether a formula surely has one value on the states that a reduction identifies. A part of a symmetric formula need not be
 * symmetric: {@code Send(a)} in {@code Send(a) \/ Send(b)} may be enabled in no state that the reduced search keeps.
 */
@NullMarked
final class Invariance {

    private final Model model;

    Invariance(Model model) {
        this.model = model;
    }

    /** Returns whether some probes are symmetric in all states in which they have been evaluated. */
    boolean underSymmetry(List<Probe> probes) {
        return model.symmetry().isEmpty() || probes.stream().map(probe -> probe.formula).allMatch(new SymmetricFormulas(model)::include);
    }

    /** Returns whether the view lists every variable that a formula mentions. */
    boolean underView(Expr formula) {
        Set<Symbol> listed = new HashSet<>();
        list(Objects.requireNonNull(model.view()), listed);
        return Exprs.declared(formula).stream().filter(Symbol.Declared::isVariable).allMatch(listed::contains);
    }

    private static void list(Expr view, Set<Symbol> found) {
        Expr expr = Logic.unfolded(view);
        if (expr instanceof Expr.Call call) {
            found.add(call.symbol());
        } else if (expr.is(Builtin.TUPLE) || expr instanceof Expr.Fields fields && !fields.set()) {
            expr.parts().forEach(part -> list(part, found));
        }
    }
}
