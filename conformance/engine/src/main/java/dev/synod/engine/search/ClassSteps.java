package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.model.Model;
import dev.synod.engine.tree.Budgets;
import dev.synod.engine.tree.PackedState;
import dev.synod.engine.tree.Successors;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Expands single states for the test of a reduction, and gives each successor its class. */
@NullMarked
final class ClassSteps implements Successors {
    final StateSpace space;

    private final Model model;
    private final PackedState from = new PackedState();
    private final PackedState to = new PackedState();
    private final RecentImages images = new RecentImages();
    private List<Node> successors = List.of();
    private @Nullable String violation;
    private int level;
    private int generated;

    /**
     * A state, as values if it is not packed.
     *
     * @param level       the length of the path by which it was reached
     * @param identity    the fingerprint of its class
     * @param fingerprint that of the state within its class
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Node(long[] words, @Nullable State values, int level, long identity, long fingerprint) {
    }

    /** What a state violates, or an empty string; its successors within the constraints; and how many were generated. */
    record Expansion(String violation, List<Node> successors, int generated) {
    }

    ClassSteps(Model model, StateSpace space) {
        this.model = model;
        this.space = space;
    }

    Node initial(State state) {
        space.level(1);
        space.load(state, null, to);
        return node(1, space.fingerprint(to, null));
    }

    /** Returns a permuted state, in the class of the original. */
    Node image(Node node, Map<Value, Value> permutation) {
        Value[] values = state(node).toArray();
        Arrays.asList(values).replaceAll(value -> images.of(value, permutation));
        space.load(new State(values), from, to);
        return node(node.level(), node.identity());
    }

    private Node node(int depth, long identity) {
        return new Node(Arrays.copyOf(to.words, space.width()), to.isPacked ? null : to.values, depth, identity,
                Value.mix(space.ownFingerprint(to)) + identity | 1);
    }

    State state(Node node) {
        load(node);
        return space.values(from);
    }

    private void load(Node node) {
        if (node.values() == null) {
            from.set(node.words(), 0, node.words().length, space.width());
        } else {
            from.set(node.values());
        }
    }

    Expansion expand(Node node) {
        load(node);
        return expandLoaded(node.level());
    }

    /** Expands a state without trees, so that the evaluator sees every choice. */
    void evaluate(Node node) {
        ClassSteps plain = new ClassSteps(model, new StateSpace(model, space.steps.evaluator(), List.of(), Budgets.of(0, 1), null));
        plain.from.set(state(node));
        plain.expandLoaded(node.level());
    }

    private Expansion expandLoaded(int depth) {
        level = depth;
        generated = 0;
        violation = null;
        successors = new ArrayList<>();
        space.level(level);
        try {
            String own = space.invariants.violatedIn(from, null);
            if (own != null) {
                return failed("violates " + own);
            }
            space.successors(from, this);
        } catch (EvalException.FailedAssertion e) {
            return failed("fails an assertion (" + e.getMessage() + ")");
        }
        if (violation != null) {
            return failed("has a step that violates " + violation);
        }
        return generated == 0 && model.deadlock() ? failed("is a deadlock") : new Expansion("", successors, generated);
    }

    private Expansion failed(String how) {
        return new Expansion(how, List.of(), generated);
    }

    @Override
    public PackedState buffer() {
        return to;
    }

    /** As in TLC, a successor outside the constraints is checked but not kept. */
    @Override
    public void accept(int action) {
        generated++;
        if (violation != null) {
            return;
        }
        space.level(level + 1);
        boolean kept = space.constraints.violatedIn(to, null) == null;
        space.level(level);
        kept = kept && space.actionConstraints.violatedOn(from, to) == null;
        violation = space.violatedOn(from, to);
        space.level(level + 1);
        if (violation == null && kept) {
            successors.add(node(level + 1, space.fingerprint(to, from)));
        } else if (violation == null) {
            violation = space.invariants.violatedIn(to, from);
        }
        space.level(level);
    }
}
