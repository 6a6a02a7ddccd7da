package dev.synod.engine.tree;

import dev.synod.engine.State;
import dev.synod.engine.model.Model;
import dev.synod.engine.trace.Effects;
import dev.synod.engine.trace.Nodes;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import org.jspecify.annotations.NullMarked;

/** The trees of some actions. */
@NullMarked
public final class ActionForest extends Forest {
    private final Model model;

    /** Creates empty trees for one thread. */
    public ActionForest(Learner learner, Roots roots, Model model) {
        super(learner, roots);
        this.model = model;
    }

    /** Enumerates the successors of a packed state, as the plain evaluator would, and with its errors. */
    public void successors(PackedState from, Successors sink) {
        learner.refresh();
        for (int group = 0; group < gates.length; group++) {
            for (long open = gates[group].open(from.words); open != 0; open &= open - 1) {
                LearntTree learnt = trees[group * Long.SIZE + Long.numberOfTrailingZeros(open)];
                if (!walk(learnt, from.words)) {
                    byEvaluator(learnt, from, sink);
                } else if (walker.count() > 0) {
                    byLeaves(learnt, from, sink);
                }
            }
        }
    }

    private void byLeaves(LearntTree learnt, PackedState from, Successors sink) {
        // The sink may cause the tree to be discarded.
        Nodes nodes = learnt.tree.nodes();
        for (int i = 0; i != walker.count(); i++) {
            PackedState to = sink.buffer();
            int width = tables.width();
            to.set(from.words, 0, width, width);
            Effects.apply(nodes, walker.leaf(i), to.words);
            sink.accept(learnt.root.formula());
        }
    }

    private void byEvaluator(LearntTree learnt, PackedState from, Successors sink) {
        RuntimeException failure = null;
        try {
            evaluate(learnt, learner.values(from), unknown());
        } catch (EvalException | LimitException e) {
            failure = e;
        }
        for (State to : results) {
            model.requireComplete(to);
            learner.pack(to, from, sink.buffer());
            sink.accept(learnt.root.formula());
        }
        if (failure != null) {
            throw failure;
        }
    }
}
