package dev.synod.engine.vacuity;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The quantifiers, LETs and conditions around a subformula, outermost first. */
@NullMarked
record Surroundings(List<Layer> layers) {

    static final Surroundings NONE = new Surroundings(List.of());

    /** One of them. */
    sealed interface Layer { }

    private record Range(Expr.Range range) implements Layer { }

    private record Local(List<Definition> definitions) implements Layer { }

    private record Before(Expr condition) implements Layer { }

    private record After(List<Expr> conjuncts) implements Layer { }

    Surroundings over(Expr.Range range) {
        return with(new Range(range));
    }

    Surroundings over(Expr.Bind quantifier) {
        Surroundings inside = this;
        for (Expr.Range range : quantifier.ranges()) {
            inside = inside.over(range);
        }
        return inside;
    }

    Surroundings in(Expr.Let let) {
        return with(new Local(let.definitions()));
    }

    Surroundings given(Expr condition) {
        return with(new Before(condition));
    }

    /** Adds the conjuncts of an action that come after the subformula. */
    Surroundings followedBy(List<Expr> conjuncts) {
        return conjuncts.isEmpty() ? this : with(new After(conjuncts));
    }

    private Surroundings with(Layer inner) {
        List<Layer> all = new ArrayList<>(layers);
        all.add(inner);
        return new Surroundings(all);
    }

    /** Returns words that restrict a statement about the subformula to these surroundings; empty if they have no condition. */
    String qualifier() {
        return layers.stream().anyMatch(Before.class::isInstance) ? " when the conditions before it hold" : "";
    }

    /** Returns what still applies in later states; empty if a quantifier ranges over a set that changes. */
    Optional<Surroundings> later() {
        List<Layer> kept = new ArrayList<>();
        for (Layer layer : layers) {
            if (layer instanceof Range over && Objects.requireNonNull(over.range().set()).level() != Level.CONSTANT) {
                return Optional.empty();
            } else if (!(layer instanceof Before before) || before.condition().level() == Level.CONSTANT) {
                kept.add(layer);
            }
        }
        return Optional.of(new Surroundings(kept));
    }

    /** Returns the conjuncts of the conditions. */
    List<Expr> conditions() {
        return layers.stream().filter(Before.class::isInstance).map(layer -> Logic.unfolded(((Before) layer).condition()))
                .flatMap(condition -> Exprs.conjuncts(condition).stream()).map(Logic::unfolded).toList();
    }

    Surroundings withoutStateConditions() {
        return new Surroundings(layers.stream()
                .filter(layer -> !(layer instanceof Before before) || before.condition().level() == Level.CONSTANT).toList());
    }

    /** Returns the formula that says that the subformula is reached and true, for some values of the bound identifiers. */
    Expr reached(Expr formula) {
        return close(formula, false);
    }

    /** Returns the same with the conjuncts that follow. */
    Expr completed(Expr action) {
        return close(action, true);
    }

    private Expr close(Expr formula, boolean whole) {
        Expr closed = formula;
        for (int i = layers.size() - 1; i >= 0; i--) {
            Layer layer = layers.get(i);
            if (layer instanceof Range over) {
                closed = new Expr.Bind(Binder.EXISTS, List.of(over.range()), closed, Position.NONE);
            } else if (layer instanceof Local local) {
                closed = new Expr.Let(local.definitions(), closed, Position.NONE);
            } else if (layer instanceof Before before) {
                closed = Logic.op(Builtin.AND, before.condition(), closed);
            } else if (whole && layer instanceof After after) {
                closed = Logic.op(Builtin.AND, closed, Logic.and(after.conjuncts()));
            }
        }
        return closed;
    }
}
