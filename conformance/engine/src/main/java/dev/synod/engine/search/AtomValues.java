package dev.synod.engine.search;

import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.compile.ForkingProgram;
import dev.synod.engine.tree.Formula;
import dev.synod.engine.tree.PackedState;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Position;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Evaluates the atoms of temporal formulas, by their numbers. For one thread. */
@NullMarked
final class AtomValues {
    final StateSpace space;
    private final List<Item> atoms;
    private final @Nullable Predicates[] negations;

    AtomValues(StateSpace space, List<Item> atoms) {
        this.space = space;
        this.atoms = atoms;
        negations = new Predicates[atoms.size()];
    }

    boolean holdsIn(int atom, PackedState state) {
        return negation(atom, false).violatedIn(state, null) != null;
    }

    boolean holdsOn(int atom, PackedState from, PackedState to) {
        return negation(atom, true).violatedOn(from, to) != null;
    }

    /** Trees look for a way in which a formula is false. For the negation of ENABLED, those are the alternatives of the action. */
    private Predicates negation(int atom, boolean ofSteps) {
        Predicates known = negations[atom];
        if (known == null) {
            Item item = atoms.get(atom);
            Position at = item.expr().position();
            Item negated = new Item(new Expr.Op(Builtin.NOT, List.of(item.expr()), at), item.context());
            Conjuncts one = new Conjuncts(List.of(new Formula("the formula at " + at, negated, null, false)), space.steps.evaluator());
            known = space.predicates("atom " + atom, one, ForkingProgram.Aim.FALSITY, ofSteps);
            negations[atom] = known;
        }
        return known;
    }
}
