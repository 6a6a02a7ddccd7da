package dev.synod.replay.stepping;

import dev.synod.replay.stepping.ActionTree.Branch;
import dev.synod.replay.stepping.ActionTree.Steps;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** All steps from one state, disjunct by disjunct. */
@NullMarked
public final class StepsFrom {
    final int[] from;
    final Steps[] steps;
    /** The index of the first step of each disjunct, and behind them the number of all steps. */
    final int[] first;
    private final int[][] after;

    StepsFrom(List<ActionTree> disjuncts, int[] from) {
        steps = new Steps[disjuncts.size()];
        first = new int[steps.length + 1];
        this.from = from;
        for (int i = 0; i < steps.length; i++) {
            ActionTree disjunct = disjuncts.get(i);
            steps[i] = disjunct.spent(from) ? Steps.NONE : disjunct.steps(from);
            first[i + 1] = first[i] + steps[i].next().length;
        }
        after = new int[first[steps.length]][];
        for (int i = 0; i < steps.length; i++) {
            int at = first[i];
            for (int[] step : steps[i].next()) {
                after[at++] = disjuncts.get(i).after(from, step);
            }
        }
    }

    /** Returns the number of steps. */
    public int size() {
        return after.length;
    }

    /** Returns the state after a step: the very array that the steps are from, if it changes nothing. */
    public int[] after(int index) {
        return after[index];
    }

    /** Returns the choice of identifiers with which a step is taken. */
    Branch leaf(int index) {
        int disjunct = 0;
        while (first[disjunct + 1] <= index) {
            disjunct++;
        }
        return steps[disjunct].leaves()[index - first[disjunct]];
    }
}
