package dev.synod.prove.counterexamples;

import dev.synod.engine.State;
import dev.synod.prove.obligations.induction.ProofModule;
import dev.synod.trace.Value;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Looks for counterexamples to induction where the solver finds none: among states that differ a little from reachable ones.
 *
 * <p>Messages that hold sequences and functions make a world too large for the solver. But a conjunct that is needed forbids a state that
 * is like a reachable one. So what the conjunct speaks of is changed until the conjunct is false. Most often others are false
 * then, too; so more is changed, as long as that makes fewer of them false (Minton's min-conflicts). From a state in which
 * only the missing one is false it goes some steps.
 */
final class Mixing {
    private static final int NANOSECONDS = 1_000_000;
    /** How many changes may make the missing conjunct false, and how many the others true again. */
    private static final int CHANGES = 5;
    private static final int REPAIRS = 60;
    /** How many states to look at from one in which only the missing conjunct is false: first of the nearest, then far away. */
    private static final int NEAR = 10;
    private static final int FAR = 30;
    /** How many steps to try from each of those that are far away. */
    private static final int FEW = 2;
    /** How many times to try whether something can be left out of a counterexample. */
    private static final int LEFT_OUT = 500;
    /** How many such states to keep, from which to go on. */
    private static final int KEPT = 1000;

    private final BoundedInstance stepper;
    private final List<State> reached;
    /** What is true before the step, and is to be false after it. */
    private final List<ProofModule.Conjunct> held;
    private final List<ProofModule.Conjunct> properties;
    private final Variations variations;
    /** For each predicate the places of the variables that it speaks of. */
    private final List<List<Integer>> spoken;
    /** States in which only the missing conjunct is false. */
    private final List<State> kept = new ArrayList<>();
    private final Random random;

    /**
     * Prepares to look.
     *
     * @param stepper    knows the conjuncts that are held, then the properties, and then the one that is missing
     * @param reached    states that are reached
     * @param held       the invariant without the missing conjunct
     * @param properties what the invariant implies
     * @param speaksOf   the variables of which each of these speaks
     * @param missing    the conjunct that is missing
     * @param variations changes the values of variables
     */
    Mixing(BoundedInstance stepper, List<State> reached, List<ProofModule.Conjunct> held, List<ProofModule.Conjunct> properties,
            ProofModule.Conjunct missing, Function<ProofModule.Conjunct, Set<String>> speaksOf, Variations variations, Random random) {
        this.stepper = stepper;
        this.reached = reached;
        this.held = held;
        this.properties = properties;
        this.variations = variations;
        this.random = random;
        List<ProofModule.Conjunct> all = new ArrayList<>(held);
        all.addAll(properties);
        all.add(missing);
        spoken = all.stream().map(c -> speaksOf.apply(c).stream().map(stepper.variables()::indexOf).filter(i -> i >= 0).toList()).toList();
        // States that are deep have parts that others lack.
        reached.forEach(state -> IntStream.range(0, stepper.variables().size())
                .forEach(i -> variations.learn(stepper.variables().get(i), stepper.value(state, i))));
    }

    /**
     * Returns a counterexample that is confirmed.
     *
     * @param constants    the values of the constants
     * @param isConfirmed  whether the evaluators agree to what was found
     * @param milliseconds how long to look for it, in milliseconds of processor time
     */
    Optional<Candidate> search(Map<String, Value> constants, Predicate<Candidate> isConfirmed, int milliseconds) {
        long end = spent() + milliseconds;
        while (spent() < end && !reached.isEmpty()) {
            State state = repaired(refuting(kept.isEmpty() || random.nextInt(3) > 0 ? any(reached) : any(kept)));
            if (state != null) {
                keep(state);
                Optional<Candidate> found = from(state, constants);
                if (found.filter(isConfirmed).isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private static long spent() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / NANOSECONDS;
    }

    private State any(List<State> states) {
        return states.get(random.nextInt(states.size()));
    }

    /** Returns whether a predicate is true; it is not where it has no meaning. */
    private boolean holds(int predicate, State state) {
        try {
            return stepper.holds(predicate, state);
        } catch (NoAnswerException e) {
            return false;
        }
    }

    private boolean isMissing(State state) {
        return !holds(held.size() + properties.size(), state);
    }

    /** Changes what the missing conjunct speaks of until it is false; returns null if it stays true. */
    private State refuting(State from) {
        State state = from;
        for (int changes = 0; changes < CHANGES && !isMissing(state); changes++) {
            state = changed(state, held.size() + properties.size());
        }
        return isMissing(state) ? state : null;
    }

    /** Changes something that a predicate speaks of. */
    private State changed(State from, int predicate) {
        List<Integer> places = spoken.get(predicate);
        int place = places.isEmpty() || random.nextInt(CHANGES) == 0 ? random.nextInt(stepper.variables().size())
                : places.get(random.nextInt(places.size()));
        try {
            return stepper.with(from, place, variations.of(stepper.variables().get(place), stepper.value(from, place)));
        } catch (NoAnswerException e) {
            // The model has no such value.
            return from;
        }
    }

    /** Changes a state until all is true that is held, and the missing conjunct still false; returns null if it does not come to that. */
    private State repaired(State from) {
        State state = from;
        List<Integer> wrong = state == null ? null : wrong(state, held.size());
        for (int repairs = 0; state != null && !wrong.isEmpty(); repairs++) {
            if (repairs == REPAIRS) {
                return null;
            }
            State next = changed(state, wrong.get(random.nextInt(wrong.size())));
            List<Integer> then = next == state || !isMissing(next) ? null : wrong(next, wrong.size());
            if (then != null) {
                state = next;
                wrong = then;
            }
        }
        return state;
    }

    /** Returns which of those that are held are not true; null if there are more than so many. */
    private List<Integer> wrong(State state, int most) {
        List<Integer> wrong = new ArrayList<>();
        for (int i = 0; i < held.size(); i++) {
            if (!holds(i, state)) {
                wrong.add(i);
                if (wrong.size() > most) {
                    return null;
                }
            }
        }
        return wrong;
    }

    /** Goes steps from a state in which all is true that is held, until something is not: all of the nearest first, then some far ones. */
    private Optional<Candidate> from(State first, Map<String, Value> constants) {
        Deque<State> open = new ArrayDeque<>(List.of(first));
        for (int states = 0; states < NEAR + FAR && !open.isEmpty(); states++) {
            State state = states < NEAR ? open.removeFirst() : open.removeLast();
            List<State> next = new ArrayList<>();
            Optional<Candidate> found = at(state, constants, states < NEAR ? Integer.MAX_VALUE : FEW, next);
            if (found.isPresent()) {
                return Optional.of(smallest(state, found.get(), constants));
            }
            // Where the missing conjunct is true the whole invariant is, and no step leads out of that.
            next.stream().filter(this::isMissing).forEach(open::addLast);
        }
        if (!open.isEmpty()) {
            keep(open.removeLast());
        }
        return Optional.empty();
    }

    /**
     * Returns the counterexample that begins in a state in which all is true that is held, if there is one.
     *
     * @param most how many steps to try
     * @param next receives the states to which these lead, until one is found
     */
    private Optional<Candidate> at(State state, Map<String, Value> constants, int most, List<State> next) {
        try {
            for (int i = 0; i < properties.size(); i++) {
                if (!stepper.holds(held.size() + i, state)) {
                    return Optional.of(new Candidate(constants, stepper.values(state), "", Map.of(), Map.of(), properties.get(i).name(), "",
                            Optional.empty(), ""));
                }
            }
            List<State> all = stepper.successors(state);
            Collections.shuffle(all, random);
            for (State after : all.subList(0, Math.min(all.size(), most))) {
                for (int i = 0; i < held.size(); i++) {
                    if (!stepper.holds(i, after)) {
                        String goal = held.get(i).name();
                        return stepper.taken(state, after).map(step -> new Candidate(constants, stepper.values(state), step.action(),
                                step.arguments(), stepper.values(after), goal, "", Optional.empty(), ""));
                    }
                }
                next.add(after);
            }
        } catch (NoAnswerException e) {
            // Something has no meaning in that state, or the model has no such value.
            next.clear();
        }
        return Optional.empty();
    }

    /** Leaves out of a state what is not needed for a counterexample, so that a person has less to read. */
    private Candidate smallest(State from, Candidate found, Map<String, Value> constants) {
        State state = from;
        Candidate smallest = found;
        int tried = 0;
        for (boolean isSmaller = true; isSmaller;) {
            isSmaller = false;
            for (int place = 0; place < stepper.variables().size(); place++) {
                for (Value less : variations.less(stepper.variables().get(place), stepper.value(state, place))) {
                    State smaller = stepper.with(state, place, less);
                    if (tried++ < LEFT_OUT && wrong(smaller, 0) != null) {
                        Optional<Candidate> still = at(smaller, constants, Integer.MAX_VALUE, new ArrayList<>());
                        if (still.isPresent()) {
                            state = smaller;
                            smallest = still.get();
                            isSmaller = true;
                            break;
                        }
                    }
                }
            }
        }
        return smallest;
    }

    private void keep(State state) {
        if (kept.size() < KEPT) {
            kept.add(state);
        } else {
            kept.set(random.nextInt(KEPT), state);
        }
    }
}
