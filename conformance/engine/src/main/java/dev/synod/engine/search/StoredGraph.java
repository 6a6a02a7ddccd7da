package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.compile.ForkingProgram;
import dev.synod.engine.liveness.StateGraph;
import dev.synod.engine.tree.Formula;
import dev.synod.engine.tree.PackedState;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Position;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives the search for fair cycles the stored states, and evaluates the atoms of temporal formulas on them. */
@NullMarked
final class StoredGraph implements StateGraph.States {
    private final ExactStates states;
    private final StateSpace space;
    private final List<Item> atoms;
    private final @Nullable Predicates[] negations;
    private final PackedState from = new PackedState();
    private final PackedState to = new PackedState();

    StoredGraph(ExactStates states, StateSpace space, List<Item> atoms) {
        this.states = states;
        this.space = space;
        this.atoms = atoms;
        negations = new Predicates[atoms.size()];
        from.number = -1;
        to.number = -1;
    }

    @Override
    public int end() {
        return states.end();
    }

    @Override
    public State values(int state) {
        return space.values(loaded(state, from));
    }

    @Override
    public boolean holdsIn(int atom, int state) {
        return negation(atom, false).violatedIn(loaded(state, from), null) != null;
    }

    @Override
    public boolean holdsOn(int atom, int state, int successor) {
        return negation(atom, true).violatedOn(loaded(state, from), loaded(successor, to)) != null;
    }

    private PackedState loaded(int state, PackedState buffer) {
        if (buffer.number != state) {
            states.load(state, buffer, space.width());
        }
        return buffer;
    }

    /** Trees look for a way in which a formula is false. For the negation of ENABLED, those are the alternatives of the action. */
    private Predicates negation(int atom, boolean ofSteps) {
        Predicates known = negations[atom];
        if (known == null) {
            Item item = atoms.get(atom);
            Position at = item.expr().position();
            Item negated = new Item(new Expr.Op(Builtin.NOT, List.of(item.expr()), at), item.context());
            Conjuncts one = new Conjuncts(List.of(new Formula("the formula at " + at, negated, null)), space.steps.evaluator());
            known = space.predicates("atom " + atom, one, ForkingProgram.Aim.FALSITY, ofSteps);
            negations[atom] = known;
        }
        return known;
    }
}
