package dev.synod.engine.liveness;

import dev.synod.engine.State;
import org.jspecify.annotations.NullMarked;

/** States with the steps between them. The first step of each state is the stuttering one. */
@NullMarked
public final class StateGraph {
    private final States stored;
    /** The number that each state has in the store. */
    private final Ints numbers = new Ints();
    private final int initial;
    private final Ints firstEdge = new Ints();
    private final Ints targets = new Ints();

    /** The store of the states, which knows them by its own numbers. Atoms are those of {@code Liveness}, by index. */
    public interface States {
        /** Returns a number above all that are in use. */
        int end();

        /** Returns a state. */
        State values(int state);

        /** Returns the truth of a state predicate. */
        boolean holdsIn(int atom, int state);

        /** Returns the truth of an action. */
        boolean holdsOn(int atom, int state, int successor);
    }

    /** The expanded states of a store, each with its successors. */
    public static final class Steps {
        /** The complement of a state's number, followed by the numbers of its successors. */
        private Ints entries = new Ints();

        /** Starts the next state. */
        public void addState(int state) {
            entries.add(~state);
        }

        /** Adds a step of that state. */
        public void addSuccessor(int state) {
            entries.add(state);
        }

        /** Appends these steps to others, and forgets them. */
        public void moveTo(Steps others) {
            others.entries.addAll(entries);
            entries = new Ints();
        }
    }

    /**
     * Numbers the expanded states in their order. A step to another state is left out.
     *
     * @param initial how many of the first are the initial states
     */
    public StateGraph(Steps steps, int initial, States stored) {
        this.initial = initial;
        this.stored = stored;
        int[] positions = number(steps.entries);
        int[] lastSource = new int[numbers.size()];
        for (int i = 0; i < steps.entries.size(); i++) {
            int entry = steps.entries.get(i);
            if (entry < 0) {
                firstEdge.add(targets.size());
            }
            int to = positions[entry < 0 ? ~entry : entry] - 1;
            if (to >= 0 && lastSource[to] != firstEdge.size()) {
                lastSource[to] = firstEdge.size();
                targets.add(to);
            }
        }
        firstEdge.add(targets.size());
    }

    /** Returns for each state of the store its number here plus one. */
    private int[] number(Ints entries) {
        int[] positions = new int[stored.end()];
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) < 0) {
                numbers.add(~entries.get(i));
                positions[~entries.get(i)] = numbers.size();
            }
        }
        return positions;
    }

    int size() {
        return numbers.size();
    }

    int initial() {
        return initial;
    }

    State state(int number) {
        return stored.values(numbers.get(number));
    }

    boolean holdsIn(int atom, int state) {
        return stored.holdsIn(atom, numbers.get(state));
    }

    boolean holdsOn(int atom, int state, int edge) {
        return stored.holdsOn(atom, numbers.get(state), numbers.get(target(edge)));
    }

    /** Returns the first step of a state; those up to the first of the next state are its own. */
    int firstEdge(int state) {
        return firstEdge.get(state);
    }

    int target(int edge) {
        return targets.get(edge);
    }
}
