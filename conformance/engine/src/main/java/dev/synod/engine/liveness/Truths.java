package dev.synod.engine.liveness;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.TemporalFormula;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.value.EvalException;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Level;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Evaluates propositional formulas on the steps of a graph. Each atom is evaluated at most once on each state or step. */
@NullMarked
final class Truths {
    private final StateGraph graph;
    private final Evaluator evaluator;
    private final Atom[] atoms;

    /** A state predicate or an action, with the states or steps on which it is known and on which it holds. */
    private record Atom(Item formula, boolean ofSteps, boolean changes, BitSet known, BitSet holds) {
    }

    Truths(StateGraph graph, Evaluator evaluator, List<Item> formulas) {
        this.graph = graph;
        this.evaluator = evaluator;
        atoms = formulas.stream().map(item -> new Atom(item, !TemporalFormula.level(item.expr(), item.context()).atMost(Level.STATE),
                item.expr().is(Builtin.ANGLE_ACTION), new BitSet(), new BitSet())).toArray(Atom[]::new);
    }

    /** Returns whether a formula holds on a step of a state. */
    boolean holds(Ltl formula, int state, int edge) {
        if (formula instanceof Ltl.Literal literal) {
            return holds(atoms[literal.atom()], state, edge) == literal.positive();
        }
        Ltl.Junction junction = (Ltl.Junction) formula;
        for (Ltl part : junction.parts()) {
            if (holds(part, state, edge) != junction.all()) {
                return !junction.all();
            }
        }
        return junction.all();
    }

    private boolean holds(Atom atom, int state, int edge) {
        if (atom.changes() && graph.target(edge) == state) {
            return false;
        }
        int at = atom.ofSteps() ? edge : state;
        if (!atom.known().get(at)) {
            atom.known().set(at);
            State from = graph.state(state);
            State to = atom.ofSteps() ? graph.state(graph.target(edge)) : evaluator.engine().unknown();
            try {
                if (evaluator.holds(atom.formula().expr(), atom.formula().context(), from, to)) {
                    atom.holds().set(at);
                }
            } catch (EvalException e) {
                throw new FailedAtom(e, atom.ofSteps() && !from.equals(to) ? List.of(from, to) : List.of(from));
            }
        }
        return atom.holds().get(at);
    }
}
