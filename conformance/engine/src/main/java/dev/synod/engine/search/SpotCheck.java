package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.model.Model;
import dev.synod.engine.search.SearchResult.Verdict;
import dev.synod.engine.tree.Budgets;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;

/** Chooses the answers of the trees that are compared with the plain evaluator's: many of the first, and then fewer. For one thread. */
@NullMarked
final class SpotCheck {
    static final long SEED = 1;
    private static final int LONGEST_GAP = 1 << 14;

    private final Random random = new Random(SEED);
    private final boolean all;
    private int gap = 16;
    private int left;

    SpotCheck(Budgets budgets) {
        all = budgets.thorough();
    }

    boolean isDue() {
        return left-- == 0 && draw();
    }

    private boolean draw() {
        gap = Math.min(LONGEST_GAP, gap + gap / 16);
        left = all ? 0 : random.nextInt(gap);
        return true;
    }

    /** Returns the end of a search in which a comparison has failed. */
    static Stop difference(String what, Model model, State state) {
        return new Stop(Verdict.INCONSISTENT, "the engine's decision trees and its evaluator disagree on " + what + " in the state ("
                + model.shown(state) + ") (seed " + SEED + ")", List.of());
    }
}
