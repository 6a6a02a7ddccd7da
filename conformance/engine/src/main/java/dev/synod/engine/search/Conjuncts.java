package dev.synod.engine.search;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.tree.Formula;
import dev.synod.engine.tree.RecentValues;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Some predicates that the plain evaluator tests, for one thread. One is not evaluated again on values on which it held recently. */
@NullMarked
final class Conjuncts {
    final List<Formula> formulas;
    private final Evaluator evaluator;
    private final RecentValues recent = new RecentValues();
    /** For each one, the end of the run of those that read the same variables. Such a group is looked up once. */
    private final int[] groupEnds;

    Conjuncts(List<Formula> formulas, Evaluator evaluator) {
        this.formulas = formulas;
        this.evaluator = evaluator;
        groupEnds = new int[formulas.size()];
        for (int i = groupEnds.length - 1; i >= 0; i--) {
            boolean joinsNext = i + 1 < groupEnds.length && Arrays.equals(formulas.get(i).reads(), formulas.get(i + 1).reads());
            groupEnds[i] = joinsNext ? groupEnds[i + 1] : i + 1;
        }
    }

    /** Returns the index of the first one that is false; -1 if all hold. */
    int firstFalse(State from, State to) {
        return firstFalse(from, to, null);
    }

    /** Does the same for state predicates, given a state in which all hold, or null. */
    int firstFalse(State from, State to, @Nullable State passed) {
        for (int start = 0; start < groupEnds.length; start = groupEnds[start]) {
            Variable[] reads = formulas.get(start).reads();
            if (passed != null && shareValues(reads, from, passed) || recent.hasPassed(start, reads, from, to)) {
                continue;
            }
            for (int i = start; i < groupEnds[start]; i++) {
                Item item = formulas.get(i).item();
                if (!evaluator.holds(item.expr(), item.context(), from, to)) {
                    return i;
                }
            }
            recent.add(start, reads, from, to);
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
