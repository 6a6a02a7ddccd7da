package dev.synod.engine.liveness;

import dev.synod.engine.State;
import org.jspecify.annotations.NullMarked;

/** States with the steps between them. The first step of each state is the stuttering one. */
@NullMarked
public final class StateGraph {
    private final States stored;
    /** The number that each state has in the store. */
    private final Ints numbers;
    private final int initial;
    private final Ints firstEdge;
    private final Ints targets;
    private final IntPages pages;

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
        private final Ints entries;

        /** Creates a list in the heap. */
        public Steps() {
            this(IntPages.inHeap());
        }

        /** Creates a list that may move to disk. */
        public Steps(IntPages pages) {
            entries = new Ints(pages);
        }

        /** Returns whether there are enough steps to be moved. */
        public boolean isLarge() {
            return entries.size() > IntPages.SIZE / 2;
        }

        /** Starts the next state. */
        public void addState(int state) {
            entries.add(~state);
        }

        /** Adds a step of that state. */
        public void addSuccessor(int state) {
            entries.add(state);
        }

        /** Appends these steps to others, and forgets them. Several threads may append to one list. */
        public void moveTo(Steps others) {
            others.append(entries.removeFrom(0));
        }

        private synchronized void append(int[] more) {
            for (int entry : more) {
                entries.add(entry);
            }
        }
    }

    /**
     * Numbers the expanded states in their order. A step to another state is left out.
     *
     * @param initial how many of the first are the initial states
     * @param pages   the memory of the graph and of its analysis
     */
    public StateGraph(Steps steps, int initial, IntPages pages, States stored) {
        this.initial = initial;
        this.stored = stored;
        this.pages = pages;
        numbers = new Ints(pages);
        firstEdge = new Ints(pages);
        targets = new Ints(pages);
        Ints positions = number(steps.entries);
        Ints lastSource = new Ints(pages, numbers.size());
        for (int i = 0; i < steps.entries.size(); i++) {
            int entry = steps.entries.get(i);
            if (entry < 0) {
                firstEdge.add(targets.size());
            }
            int to = positions.get(entry < 0 ? ~entry : entry) - 1;
            if (to >= 0 && lastSource.get(to) != firstEdge.size()) {
                lastSource.set(to, firstEdge.size());
                targets.add(to);
            }
        }
        firstEdge.add(targets.size());
    }

    /** Returns for each state of the store its number here plus one. */
    private Ints number(Ints entries) {
        Ints positions = new Ints(pages, stored.end());
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i) < 0) {
                numbers.add(~entries.get(i));
                positions.set(~entries.get(i), numbers.size());
            }
        }
        return positions;
    }

    IntPages pages() {
        return pages;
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
