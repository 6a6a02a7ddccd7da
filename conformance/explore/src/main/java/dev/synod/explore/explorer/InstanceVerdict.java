package dev.synod.explore.explorer;

import dev.synod.explore.explorer.Exploration.Departure;
import dev.synod.explore.explorer.Exploration.Difference;
import dev.synod.explore.explorer.Exploration.Impossible;
import dev.synod.explore.explorer.Exploration.Outcome;
import dev.synod.explore.explorer.Exploration.Refusal;
import dev.synod.explore.explorer.MachineSystem.Move;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.ModelFiles;
import dev.synod.replay.stepping.Stepper;
import dev.synod.runtime.FailedMachineException;
import dev.synod.trace.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Turns what the search of one instance has found into its result. */
@NullMarked
final class InstanceVerdict<S extends Record, M> {
    private final InstanceStates<S, M> states;
    private final SearchSettings settings;
    private final Stepper stepper;
    private final MachineSystem<S, M> system;
    private final StateTable specTable;
    private final StateTable systemTable;
    private final List<int[]> specLevels;
    private final int depth;
    private final Duration duration;
    private final long transitions;
    /** Whether states were left unexpanded. */
    private final boolean cut;
    private OptionalLong tlcStates = OptionalLong.empty();
    private OptionalLong orbits = OptionalLong.empty();
    private @Nullable Duration tlcDuration;
    private @Nullable Departure departure;
    private @Nullable Difference difference;
    private @Nullable Refusal refusal;
    private @Nullable Impossible impossible;

    InstanceVerdict(InstanceStates<S, M> states, List<int[]> specLevels, int depth, Duration duration, long transitions, boolean cut) {
        this.states = states;
        this.specLevels = specLevels;
        this.depth = depth;
        this.duration = duration;
        this.transitions = transitions;
        this.cut = cut;
        settings = states.settings;
        stepper = states.stepper;
        system = states.system;
        specTable = states.specTable;
        systemTable = states.systemTable;
    }

    /**
     * A transition that the specification does not explain, from a state of the search.
     *
     * @param move    the transition; null where a machine failed instead of saying what it does
     * @param failure how it failed, or null
     */
    record Unexplained<S extends Record>(int state, @Nullable Move<S> move, @Nullable FailedMachineException failure) {
        @Override
        public String toString() {
            return failure == null ? Objects.requireNonNull(move).transition().toString() : String.valueOf(failure.getMessage());
        }
    }

    /** A state in which machines and specification disagree; without a move if it is an initial one. */
    record Disagreement<S extends Record>(int state, @Nullable Move<S> move, Agreement.Unlike unlike) {}

    private long marked() {
        return specLevels.stream().flatMapToInt(Arrays::stream).filter(specTable::marked).count();
    }

    Exploration result(Outcome outcome, String reason) {
        return new Exploration(settings.algorithm().name(), settings.model(), outcome, reason, specTable.size(), marked(),
                systemTable.size(), transitions, depth, orbits, tlcStates, duration,
                Optional.ofNullable(tlcDuration), Optional.ofNullable(departure),
                Optional.ofNullable(difference), Optional.ofNullable(refusal), Optional.ofNullable(impossible), 1,
                Optional.empty());
    }

    Exploration departed(List<Unexplained<S>> unexplained) {
        // Several threads find them in any order.
        Unexplained<S> one = unexplained.stream()
                .min(Comparator.comparing(u -> u + Arrays.toString(systemTable.get(u.state()))))
                .orElseThrow();
        List<Move<S>> moves = states.path(one.state());
        if (one.failure() != null) {
            departure = states.departure(moves, Map.of(), one.failure());
            return result(Outcome.FAILED, one.toString());
        }
        Move<S> last = Objects.requireNonNull(one.move());
        moves.add(last);
        departure = states.departure(moves, Map.of());
        if (departure.result().verdict() instanceof Verdict.Ok) {
            return result(Outcome.BEYOND_THE_MODEL, "the code does " + last.transition()
                    + ", which the specification allows but the model's bounds do not");
        }
        return result(Outcome.MORE, "the code does what the specification does not allow");
    }

    /** Returns the result for code that begins in no initial state of the model. */
    Exploration beginsElsewhere() {
        departure = states.departure(List.of(), Map.of());
        return departure.result().verdict() instanceof Verdict.Ok
                ? result(Outcome.BEYOND_THE_MODEL, "the code starts in a state that the specification allows but "
                        + "the model's bounds do not")
                : result(Outcome.MORE, "the code starts in a state that is not an initial state of the specification");
    }

    Exploration different(List<Disagreement<S>> disagreements) {
        // Several threads find them in any order.
        Disagreement<S> one = disagreements.stream()
                .min(Comparator.comparing(d -> d.move() == null ? ""
                        : d.move().transition() + Arrays.toString(systemTable.get(d.state()))))
                .orElseThrow();
        List<Move<S>> moves = new ArrayList<>();
        if (one.move() != null) {
            moves.addAll(states.path(one.state()));
            moves.add(one.move());
        }
        difference = states.difference(moves, one.unlike());
        return result(Outcome.DIFFERENT, "after the same steps the code and the specification do not agree in "
                + one.unlike().variable());
    }

    Exploration compared(@Nullable ModelFiles forTlc) throws InterruptedException {
        String within = cut ? " within " + settings.mostDepth() + " steps" : "";
        if (!cut && !settings.model().isSweep() && stepper.permutations() > 0) {
            orbits = OptionalLong.of(countOrbits(specLevels));
        }
        if (forTlc != null && !cut) {
            TlcCount.Result counted = settings.counter().count(forTlc, states.loaded.module(), settings.workers(), settings.mostTime(),
                    specTable.size() <= SearchSettings.FEW_STATES);
            tlcDuration = counted.duration();
            if (counted.problem() != null) {
                return result(Outcome.UNDECIDED, "TLC did not count the states: " + counted.problem());
            }
            tlcStates = OptionalLong.of(counted.states());
            if (counted.states() != orbits.orElse(specTable.size())) {
                return result(Outcome.TLC_DIFFERS, "TLC finds " + counted.states()
                        + " states of the specification, the explorer " + orbits.orElse(specTable.size())
                        + (orbits.isEmpty() ? ": please report this defect"
                        : " up to symmetry in " + String.join(", ", settings.model().symmetry()) + ": the specification's steps "
                        + "are not symmetric in it (explore without), or else please report this defect"));
            }
        }
        for (int[] level : specLevels) {
            for (int id : level) {
                if (!specTable.marked(id)) {
                    refusal = states.refusal(states.behaviour(id), specTable.size() - marked(), specTable.parent(id));
                    return result(Outcome.LESS, "the code does not do all that the specification allows"
                            + within);
                }
            }
        }
        Optional<Refusal> idle = neverTaken(specLevels);
        if (idle.isPresent()) {
            refusal = idle.get();
            return result(Outcome.LESS, "the code reaches all states of the specification" + within
                    + ", but never takes one of its actions");
        }
        if (settings.model().isSweep()) {
            return result(Outcome.EQUAL, "the code reaches exactly the states of the specification" + within);
        }
        if (!cut && settings.pinned().isPresent() && settings.pinned().getAsLong() != specTable.size()) {
            return result(Outcome.NOT_AS_PINNED, "the code reaches exactly the states of the specification, but "
                    + "the manifest pins " + settings.pinned().getAsLong() + " for this model: pin the new count if you can"
                    + " explain the change");
        }
        return result(Outcome.EQUAL, "the code reaches exactly the states of the specification" + within
                + (cut || settings.pinned().isEmpty() ? "" : ", the pinned number") + settings.possible(cut));
    }

    /**
     * Returns a behaviour of the specification that ends with an action which the code never takes; empty if there is none. Other
     * actions may lead to the same states, so that the states do not show it.
     */
    private Optional<Refusal> neverTaken(List<int[]> levels) {
        Set<String> taken = new HashSet<>(system.possible());
        taken.addAll(settings.model().without());
        // From the states of the last level nobody has gone on if the search was cut short.
        return levels.stream().limit(cut ? levels.size() - 1 : levels.size()).flatMapToInt(Arrays::stream)
                .mapToObj(id -> stepper.beside(taken, specTable.get(id)).filter(stepper::inModel).map(after -> {
                    List<String> steps = states.behaviour(id);
                    steps.add(stepper.step(specTable.get(id), after).orElseThrow());
                    return states.refusal(steps, 0, id);
                })).flatMap(Optional::stream).findFirst();
    }

    /** Looks for a state from which a predicate can no longer become true that must stay possible. */
    Exploration stillPossible(Exploration equal, List<int[]> levels) throws InterruptedException {
        for (int i = 0; i < settings.model().possible().size(); i++) {
            List<int[]> without = new Possibility<>(states).withoutWay(i, levels);
            Optional<int[]> nearest = without.stream().filter(level -> level.length > 0).findFirst();
            if (nearest.isPresent()) {
                // Several threads find them in any order.
                int id = Arrays.stream(nearest.get()).boxed()
                        .min(Comparator.comparing(
                                at -> stepper.show(specTable.get(systemTable.get(at)[system.width()])).toString()))
                        .orElseThrow();
                List<Move<S>> moves = states.path(id);
                departure = states.departure(moves, Map.of("failure",
                        Value.of("From the last state, none can be reached in which " + settings.model().possible().get(i))));
                impossible = new Impossible(settings.model().possible().get(i),
                        moves.stream().map(move -> move.transition().toString()).toList(),
                        without.stream().mapToLong(level -> level.length).sum());
                return result(Outcome.IMPOSSIBLE, "there is a state from which none can be reached in which "
                        + settings.model().possible().get(i));
            }
        }
        return equal;
    }

    /**
     * Returns the number of orbits: states that differ only by a permutation of interchangeable elements count once.
     *
     * @throws SpecException if a state becomes one that is not reachable
     */
    private long countOrbits(List<int[]> levels) {
        long orbits = 0;
        for (int[] level : levels) {
            for (int id : level) {
                int[] state = specTable.get(id);
                boolean least = true;
                for (int i = 0; i < stepper.permutations(); i++) {
                    int[] image = stepper.image(state, i);
                    if (specTable.find(image) < 0) {
                        throw new SpecException("the model is declared symmetric in " + String.join(", ", settings.model().symmetry())
                                + ", but of two states that differ only by a permutation of its elements, one is "
                                + "reachable and the other is not:\n  " + stepper.show(state) + "\n  "
                                + stepper.show(image) + "\nLeave the symmetry out");
                    }
                    least &= Arrays.compare(state, image) <= 0;
                }
                orbits += least ? 1 : 0;
            }
        }
        return orbits;
    }
}
