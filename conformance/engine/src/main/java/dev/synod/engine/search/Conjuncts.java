package dev.synod.engine.search;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.tree.Formula;
import dev.synod.engine.tree.RecentValues;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Some predicates that the plain evaluator tests, for one thread. One is not evaluated again on values on which it held recently. */
@NullMarked
final class Conjuncts {
    final List<Formula> formulas;
    private final Evaluator evaluator;
    private final RecentValues recent = new RecentValues();

    Conjuncts(List<Formula> formulas, Evaluator evaluator) {
        this.formulas = formulas;
        this.evaluator = evaluator;
    }

    /** Returns the index of the first one that is false; -1 if all hold. */
    int firstFalse(State from, State to) {
        return firstFalse(from, to, null);
    }

    /** Does the same for state predicates, given a state in which all hold, or null. */
    int firstFalse(State from, State to, @Nullable State passed) {
        for (int i = 0; i < formulas.size(); i++) {
            if (passed != null && shareValues(formulas.get(i).reads(), from, passed)) {
                continue;
            }
            Item item = formulas.get(i).item();
            if (!recent.passes(i, formulas.get(i).reads(), from, to, () -> evaluator.holds(item.expr(), item.context(), from, to))) {
                return i;
            }
        }
        return -1;
    }

    @SuppressWarnings("ReferenceEquality")
    private static boolean shareValues(Variable @Nullable [] variables, State one, State other) {
        if (variables == null) {
            return false;
        }
        for (Variable variable : variables) {
            if (one.get(variable) != other.get(variable)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the name of one; null for -1. */
    @Nullable String name(int index) {
        return index < 0 ? null : formulas.get(index).name();
    }
}
