package dev.synod.engine.liveness;

import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Computes the {@link Labels} of the states that one worker expands, so that most predicates are evaluated in parallel. */
@NullMarked
public final class Labeller {
    /** In so many states it tests all fair actions, to meet the errors of one that is no part of the next-state relation. */
    private static final int FULLY_EVALUATED = 1_000;

    private final Labels labels;
    /** The one that held last comes first. */
    private final int[] enabling;
    private int fullyEvaluated;
    private boolean failed;
    private @Nullable EvalException error;

    Labeller(Labels labels) {
        this.labels = labels;
        enabling = labels.enabling.clone();
    }

    /** Labels the next state of some steps, given the truth of each state predicate in it. */
    public void label(IntPredicate holds, StateGraph.Steps steps) {
        if (failed) {
            return;
        }
        try {
            testAllFairActions(holds);
            int word = mustMove(holds) ? 1 << Labels.MUST_MOVE : 0;
            for (int bit = 1; bit <= labels.predicates.length; bit++) {
                if (bit % Integer.SIZE == 0) {
                    steps.addLabels(word);
                    word = 0;
                }
                word |= holds.test(labels.predicates[bit - 1]) ? 1 << bit % Integer.SIZE : 0;
            }
            steps.addLabels(word);
        } catch (EvalException | LimitException e) {
            // The analysis ignores incomplete labels. It meets the error itself if it needs that atom in that state.
            failed = true;
            error = e instanceof EvalException failure && failure.isOfSpecification() ? failure : null;
        }
    }

    /** Returns the error of the specification that ended the labelling. */
    public Optional<EvalException> error() {
        return Optional.ofNullable(error);
    }

    /** Only an error matters here. */
    @SuppressWarnings("ReturnValueIgnored")
    private void testAllFairActions(IntPredicate holds) {
        if (fullyEvaluated < FULLY_EVALUATED) {
            fullyEvaluated++;
            Arrays.stream(enabling).forEach(holds::test);
        }
    }

    private boolean mustMove(IntPredicate holds) {
        for (int i = 0; i < enabling.length; i++) {
            int atom = enabling[i];
            if (holds.test(atom)) {
                System.arraycopy(enabling, 0, enabling, 1, i);
                enabling[0] = atom;
                return true;
            }
        }
        return false;
    }
}
