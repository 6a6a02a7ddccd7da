package dev.synod.engine.liveness;

import dev.synod.engine.State;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** States with the steps between them. The first step of each state is the stuttering one. */
@NullMarked
public final class StateGraph {
    private final State[] states;
    private final int initial;
    private final int[] firstEdge;
    private final Ints targets = new Ints();
    /** A hash table from fingerprints to the numbers of states plus one. */
    private final long[] keys;
    private final int[] numbers;

    /** A state with its fingerprint and those of its successors. */
    @SuppressWarnings("ArrayRecordComponent")
    public record Node(State state, long fingerprint, long[] successors) {
    }

    /**
     * Numbers some states. A step to a state that is not among them is left out.
     *
     * @param initial how many of the first nodes are the initial states
     */
    public StateGraph(List<Node> nodes, int initial) {
        this.initial = initial;
        states = nodes.stream().map(Node::state).toArray(State[]::new);
        keys = new long[Math.multiplyExact(Integer.highestOneBit(states.length + 1), 4)];
        numbers = new int[keys.length];
        for (int i = 0; i < states.length; i++) {
            int slot = slot(nodes.get(i).fingerprint());
            keys[slot] = nodes.get(i).fingerprint();
            numbers[slot] = i + 1;
        }
        firstEdge = new int[states.length + 1];
        int[] lastSource = new int[states.length];
        for (int from = 0; from < states.length; from++) {
            targets.add(from);
            lastSource[from] = from + 1;
            for (long successor : nodes.get(from).successors()) {
                int to = numbers[slot(successor)] - 1;
                if (to >= 0 && lastSource[to] != from + 1) {
                    lastSource[to] = from + 1;
                    targets.add(to);
                }
            }
            firstEdge[from + 1] = targets.size();
        }
    }

    private int slot(long fingerprint) {
        int at = (int) (fingerprint >>> 1) & keys.length - 1;
        while (numbers[at] != 0 && keys[at] != fingerprint) {
            at = at + 1 & keys.length - 1;
        }
        return at;
    }

    int size() {
        return states.length;
    }

    int initial() {
        return initial;
    }

    State state(int number) {
        return states[number];
    }

    /** Returns the first step of a state; those up to the first of the next state are its own. */
    int firstEdge(int state) {
        return firstEdge[state];
    }

    int target(int edge) {
        return targets.get(edge);
    }
}
