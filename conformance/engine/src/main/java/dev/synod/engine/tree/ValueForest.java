package dev.synod.engine.tree;

import dev.synod.engine.value.Value;
import org.jspecify.annotations.NullMarked;

/** The trees of some state functions, one for each. */
@NullMarked
public final class ValueForest extends Forest {
    /** Creates empty trees for one thread. */
    public ValueForest(Learner learner, Roots roots) {
        super(learner, roots);
    }

    /** Returns the value of a function in a packed state. */
    public Value value(int formula, PackedState state) {
        learner.refresh();
        LearntTree learnt = trees[formula];
        if (walk(learnt, state.words)) {
            return learnt.tree.value(walker.leaf(0));
        }
        evaluate(learnt, learner.values(state), unknown());
        return results.get(0).toArray()[0];
    }
}
