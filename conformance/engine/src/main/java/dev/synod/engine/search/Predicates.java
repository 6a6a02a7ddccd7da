package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.model.Model;
import dev.synod.engine.tree.Budgets;
import dev.synod.engine.tree.PackedState;
import dev.synod.engine.tree.PredicateForest;
import dev.synod.engine.value.EvalException;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the first of some predicates that is false in a state or on a step: by trees if the states are packed. For one thread. */
@NullMarked
final class Predicates {
    private static final int FAILS = -2;

    private final Model model;
    private final Conjuncts conjuncts;
    private final boolean isEmpty;
    private final Function<PackedState, State> values;
    private final @Nullable PredicateForest forest;
    private final SpotCheck spotCheck;

    Predicates(Model model, Conjuncts conjuncts, Function<PackedState, State> values, @Nullable PredicateForest forest, Budgets budgets) {
        this.model = model;
        this.conjuncts = conjuncts;
        this.isEmpty = conjuncts.formulas.isEmpty();
        this.values = values;
        this.forest = forest;
        this.spotCheck = new SpotCheck(budgets);
    }

    /**
     * Returns the name of the first one that a state violates; null if there is none.
     *
     * @param passed a state that has passed the same test, or null
     */
    @Nullable String violatedIn(PackedState state, @Nullable PackedState passed) {
        if (isEmpty) {
            return null;
        } else if (forest != null && forest.isInUse() && state.isPacked) {
            try {
                return compared(forest.ofState(state, passed != null && passed.isPacked ? passed : null), state, null);
            } catch (EvalException e) {
                // The formulas as they are written decide whether the error matters.
            }
        }
        state.unsure = -1;
        State before = passed == null ? null : passed.values;
        return conjuncts.name(conjuncts.firstFalse(values.apply(state), model.engine().unknown(), before));
    }

    /** Returns the name of the first one that a step violates; null if there is none. */
    @Nullable String violatedOn(PackedState from, PackedState to) {
        if (isEmpty) {
            return null;
        } else if (forest != null && forest.isInUse() && from.isPacked && to.isPacked) {
            try {
                return compared(forest.ofStep(from, to), from, to);
            } catch (EvalException e) {
                // As for a state.
            }
        }
        return conjuncts.name(byEvaluator(from, to));
    }

    private int byEvaluator(PackedState from, @Nullable PackedState to) {
        return conjuncts.firstFalse(values.apply(from), to == null ? model.engine().unknown() : values.apply(to));
    }

    private @Nullable String compared(int byTrees, PackedState from, @Nullable PackedState to) {
        if (spotCheck.isDue()) {
            compare(byTrees, from, to);
        }
        return conjuncts.name(byTrees);
    }

    private void compare(int byTrees, PackedState from, @Nullable PackedState to) {
        int expected;
        try {
            expected = byEvaluator(from, to);
        } catch (EvalException e) {
            expected = FAILS;
        }
        if (expected != byTrees) {
            String name = conjuncts.name(Math.max(expected, byTrees));
            throw SpotCheck.difference(name == null ? "an error" : name, model, values.apply(from));
        }
    }
}
