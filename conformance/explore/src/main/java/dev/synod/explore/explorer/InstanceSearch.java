package dev.synod.explore.explorer;

import dev.synod.explore.explorer.Exploration.Outcome;
import dev.synod.explore.explorer.InstanceVerdict.Disagreement;
import dev.synod.explore.explorer.InstanceVerdict.Unexplained;
import dev.synod.explore.explorer.MachineSystem.Move;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.ModelFiles;
import dev.synod.replay.stepping.Stepper;
import dev.synod.replay.stepping.StepsFrom;
import dev.synod.runtime.FailedMachineException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Visits the states of the machines and of the specification in one instance, level by level. */
@NullMarked
final class InstanceSearch<S extends Record, M> {
    private final InstanceStates<S, M> states;
    private final SearchSettings settings;
    private final Stepper stepper;
    private final MachineSystem<S, M> system;
    private final Agreement<S, M> agreement;
    private final StateTable specTable;
    private final StateTable systemTable;
    private final List<Disagreement<S>> disagreements = new ArrayList<>();
    private final LongAdder transitions = new LongAdder();
    private final long start = System.nanoTime();
    private final long statesLeft;
    private final long timeLeft;
    private boolean cut;

    InstanceSearch(InstanceStates<S, M> states, long statesLeft, long timeLeft) {
        this.states = states;
        this.statesLeft = statesLeft;
        this.timeLeft = timeLeft;
        settings = states.settings;
        stepper = states.stepper;
        system = states.system;
        agreement = states.agreement;
        specTable = states.specTable;
        systemTable = states.systemTable;
    }

    /** Returns whether a limit has cut the search short. */
    boolean isCut() {
        return cut;
    }

    private InstanceVerdict<S, M> verdict(List<int[]> specLevels, int depth) {
        return new InstanceVerdict<>(states, specLevels, depth, Duration.ofNanos(System.nanoTime() - start), transitions.sum(), cut);
    }

    Exploration explore() throws InterruptedException {
        ModelFiles forTlc = settings.tlc() && !settings.model().isSweep() ? stepper.model() : null;
        int[] specLevel = initialStates();
        int[] systemLevel = initialSystems();
        List<int[]> specLevels = new ArrayList<>(List.of(specLevel));
        List<int[]> systemLevels = new ArrayList<>(List.of(systemLevel));
        if (systemLevel.length == 0 && disagreements.isEmpty()) {
            return verdict(specLevels, 0).beginsElsewhere();
        }
        String limit = null;
        int depth = 0;
        int lastGrowth = 0;
        List<Unexplained<S>> unexplained = new ArrayList<>();
        try (Levels levels = new Levels(settings.workers())) {
            while (specLevel.length + systemLevel.length > 0 && depth < settings.mostDepth() && disagreements.isEmpty()) {
                limit = limitReached();
                if (limit != null) {
                    break;
                }
                // What the machines have reached is expanded together with them.
                int[] alone = Arrays.stream(specLevel).filter(id -> !specTable.marked(id)).toArray();
                int[] afterAlone = levels.expand(alone, this::expandSpec);
                int[][] next = levels.expand(systemLevel,
                        (id, systems, specStates) -> new Pair(id, systems, specStates, unexplained).expand());
                specLevel = IntStream.concat(Arrays.stream(afterAlone), Arrays.stream(next[1])).toArray();
                specLevels.add(specLevel);
                systemLevel = next[0];
                systemLevels.add(systemLevel);
                depth++;
                if (specLevel.length > 0) {
                    lastGrowth = depth;
                }
                settings.progress().level(depth, specTable.size(), systemTable.size());
                if (!unexplained.isEmpty()) {
                    break;
                }
            }
        }
        cut = specLevel.length + systemLevel.length > 0;
        settings.progress().took(Set.copyOf(system.possible()));
        InstanceVerdict<S, M> found = verdict(specLevels, lastGrowth);
        if (!unexplained.isEmpty()) {
            return found.departed(unexplained);
        }
        if (!disagreements.isEmpty()) {
            return found.different(disagreements);
        }
        if (limit != null) {
            return found.result(Outcome.UNDECIDED, limit + "; up to there every transition of the code was a step of "
                    + "the specification");
        }
        Exploration compared = found.compared(forTlc);
        return cut || compared.outcome() != Outcome.EQUAL ? compared : found.stillPossible(compared, systemLevels);
    }

    /**
     * Adds the initial states of the specification to its table, and returns their numbers.
     *
     * @throws SpecException if none is within the model
     */
    private int[] initialStates() {
        Numbers first = new Numbers();
        // Where no initial state is that of the instance, all show what is missing.
        List<int[]> own = settings.model().isSweep() ? states.beginnings() : List.of();
        for (int[] initial : own.isEmpty() ? stepper.initial() : own) {
            int id = stepper.inModel(initial) ? specTable.add(initial, -1) : -1;
            if (id >= 0) {
                first.add(id);
            }
        }
        if (first.toArray().length == 0) {
            throw new SpecException("the model's constraint " + settings.model().constraint()
                    + " is false in every initial state, so there is nothing to explore");
        }
        return first.toArray();
    }

    /**
     * Puts the state in which the machines begin beside each initial state of the specification that agrees with it, and returns
     * the numbers of these pairs. If there are none, {@code disagreements} says why.
     */
    private int[] initialSystems() {
        Numbers first = new Numbers();
        for (int[] initial : stepper.initial(states.header)) {
            int id = specTable.find(initial);
            if (id < 0 || specTable.marked(id)) {
                continue;
            }
            Optional<Agreement.Unlike> unlike = agreement.unlike(system.initial(), initial);
            if (unlike.isPresent()) {
                disagreements.add(new Disagreement<>(-1, null, unlike.get()));
            } else {
                int added = systemTable.add(states.beside(system.initial(), id), -1);
                specTable.mark(id, added);
                first.add(added);
            }
        }
        if (first.toArray().length > 0) {
            // Of several initial states the machines begin in some.
            disagreements.clear();
        }
        return first.toArray();
    }

    private @Nullable String limitReached() {
        if (Math.max(specTable.size(), systemTable.size()) >= statesLeft) {
            return "the limit of " + settings.mostStates() + " states was reached";
        }
        if (System.nanoTime() - start >= timeLeft) {
            return "the time limit of " + settings.mostTime().toSeconds() + " s was reached";
        }
        return null;
    }

    private void expandSpec(int id, Numbers next) {
        int[] state = specTable.get(id);
        reached(id, state, stepper.allSteps(state), next);
    }

    /**
     * Adds the states to which the specification's steps from a state lead.
     *
     * @return the number of the state after each step, or -1 where it is out of the model
     */
    @SuppressWarnings("ReferenceEquality")
    private int[] reached(int id, int[] state, StepsFrom steps, Numbers next) {
        int[] reached = new int[steps.size()];
        for (int i = 0; i < reached.length; i++) {
            int[] after = steps.after(i);
            if (after == state) {
                reached[i] = id;
            } else if (!stepper.inModel(after)) {
                reached[i] = -1;
            } else {
                int added = specTable.add(after, id);
                reached[i] = added >= 0 ? added : ~added;
                if (added >= 0) {
                    next.add(added);
                }
            }
        }
        return reached;
    }

    /** Returns whether a state of the machines is there. Mostly it is the one that the state beside it was marked with. */
    private boolean isKnown(int specState, int[] state) {
        int beside = specTable.mark(specState);
        return beside >= 0 && (systemTable.is(beside, state) || systemTable.find(state) >= 0);
    }

    /** A state of the machines with the state of the specification beside it, from where both go on together. */
    private final class Pair {
        private final int id;
        private final int[] state;
        private final int[] beside;
        private final StepsFrom steps;
        private final int[] reached;
        private final Numbers next;
        private final List<Unexplained<S>> unexplained;
        private final IntConsumer compared = this::compare;
        private int moves;
        /** The machines' state after the move that is compared, and what has come of that so far. */
        private final int[] after = new int[system.width() + 1];
        private boolean explained;
        private boolean agreed;
        private Agreement.@Nullable Unlike unlike;

        /** Takes the specification's steps. */
        Pair(int id, Numbers next, Numbers nextSpec, List<Unexplained<S>> unexplained) {
            this.id = id;
            this.next = next;
            this.unexplained = unexplained;
            this.state = systemTable.get(id);
            int specState = state[system.width()];
            this.beside = specTable.get(specState);
            this.steps = stepper.allSteps(beside);
            this.reached = reached(specState, beside, steps, nextSpec);
        }

        /** Finds all moves of the machines, each among the specification's steps, and notes a machine's failure. */
        void expand() {
            try {
                system.moves(state, this::take);
            } catch (FailedMachineException e) {
                synchronized (unexplained) {
                    unexplained.add(new Unexplained<>(id, null, e));
                }
            }
            transitions.add(moves);
        }

        private void take(Move<S> move) {
            if (move.event().spent(beside)) {
                return;
            }
            moves++;
            explained = false;
            agreed = false;
            unlike = null;
            system.after(state, move, after);
            move.event().among(steps, compared);
            if (!explained) {
                synchronized (unexplained) {
                    unexplained.add(new Unexplained<>(id, move, null));
                }
            } else if (!agreed) {
                synchronized (disagreements) {
                    disagreements.add(new Disagreement<>(id, move, Objects.requireNonNull(unlike)));
                }
            }
        }

        /** Compares the machines' state after the move with that of the specification after one of its steps. */
        private void compare(int step) {
            explained = true;
            int specAfter = reached[step];
            after[system.width()] = specAfter;
            if (specAfter >= 0 && isKnown(specAfter, after)) {
                // Whatever is there has been compared.
                agreed = true;
                return;
            }
            Optional<Agreement.Unlike> found = agreement.unlike(after, steps.after(step));
            if (found.isPresent()) {
                unlike = unlike == null ? found.get() : unlike;
                return;
            }
            agreed = true;
            if (specAfter < 0) {
                // A step of the specification, but out of the model: TLC does not go there either.
                return;
            }
            int added = systemTable.add(after, id);
            specTable.mark(specAfter, added >= 0 ? added : ~added);
            if (added >= 0) {
                next.add(added);
            }
        }
    }
}
