package dev.synod.engine.search;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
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
        for (int i = 0; i < formulas.size(); i++) {
            Item item = formulas.get(i).item();
            if (!recent.passes(i, formulas.get(i).reads(), from, to, () -> evaluator.holds(item.expr(), item.context(), from, to))) {
                return i;
            }
        }
        return -1;
    }

    /** Returns the name of one; null for -1. */
    @Nullable String name(int index) {
        return index < 0 ? null : formulas.get(index).name();
    }
}
