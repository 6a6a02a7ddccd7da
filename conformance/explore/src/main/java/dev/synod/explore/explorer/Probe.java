package dev.synod.explore.explorer;

import dev.synod.explore.explorer.MachineSystem.Move;
import dev.synod.explore.explorer.MachineSystem.Sending;
import dev.synod.replay.stepping.Stepper;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.network.Letter;
import dev.synod.runtime.network.Network;
import dev.synod.runtime.system.SmallModel;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Looks for differences between machines and specification on random walks, and compares everything that can happen next in each
 * state.
 *
 * <p>In each state that a walk visits, every move of the machines must be a step of the specification after which both agree,
 * and every step of the specification must be a move of the machines. That is more than an exploration asks, which compares
 * states: a step that leads where others lead as well must be there too.
 */
final class Probe<S extends Record, M> {

    private final Stepper stepper;
    private final List<Run> runs;
    private final boolean everyStep;
    private final Map<String, Integer> taken = new HashMap<>();
    private final Map<Sending, Start> fresh = new HashMap<>();
    private Start start;

    /** What determines a walk: its seed, and how often each action was taken before it. */
    record Start(long seed, Map<String, Integer> taken) {}

    /**
     * A difference that was found.
     *
     * @param steps the steps that lead to the state, the last of which may be the one that is wrong
     * @param what  what is wrong, in a sentence
     */
    record Finding(List<String> steps, String what) {}

    /** A move and the state of the specification beside the machines' after it. */
    private record Next<S extends Record>(Move<S> move, int[] spec) {}

    /** The result of examining one state: a difference, or all moves. */
    private record Look<S extends Record>(Finding finding, List<Next<S>> moves) {}

    /**
     * @param ensembles the machines, or those of each instance of a sweep
     * @param everyStep whether every step of the specification must be a move of the machines
     */
    Probe(List<Ensemble<S, M>> ensembles, Stepper stepper, SmallModel model, boolean everyStep) {
        this.stepper = stepper;
        this.runs = ensembles.stream().map(ensemble -> new Run(ensemble, model)).toList();
        this.everyStep = everyStep;
    }

    /** Returns all that was sent on the way. */
    Map<Sending, Integer> sendings() {
        Map<Sending, Integer> all = new HashMap<>();
        runs.forEach(run -> run.system.sendings().forEach((sending, most) -> all.merge(sending, most, Math::max)));
        return all;
    }

    /** Returns the {@link #sendings()} that changed the network in some state, each with the first walk on which it did. */
    Map<Sending, Start> fresh() {
        return fresh;
    }

    /** Takes a walk of another probe again. */
    Optional<Finding> repeat(Start walk, int steps) {
        taken.putAll(walk.taken());
        return search(1, steps, walk.seed());
    }

    /** Returns the actions that could be taken somewhere on the way. */
    Set<String> possible() {
        return taken.keySet();
    }

    /**
     * Takes walks until something is wrong, each in the next of the instances.
     *
     * @param walks how many at most
     * @param steps the most steps of each
     * @param seed  the seed of the first; each has the next one
     */
    Optional<Finding> search(int walks, int steps, long seed) {
        for (int i = 0; i < walks; i++) {
            Run run = runs.get((int) Math.floorMod(seed + i, (long) runs.size()));
            start = new Start(seed + i, Map.copyOf(taken));
            Optional<Finding> found = run.walk(steps, new SplittableRandom(seed + i));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Returns a random move. Actions that were taken seldom are preferred, and those of the environment are rare. */
    private Next<S> choose(List<Next<S>> moves, SplittableRandom random) {
        List<Next<S>> some = moves;
        List<Next<S>> own = moves.stream().filter(next -> !next.move().transition().action().isEnvironment()).toList();
        if (!own.isEmpty() && random.nextInt(20) > 0) {
            some = own;
            if (random.nextInt(3) > 0) {
                int least = own.stream().mapToInt(next -> taken.get(name(next.move()))).min().orElseThrow();
                some = own.stream().filter(next -> taken.get(name(next.move())) == least).toList();
            }
        }
        Next<S> chosen = some.get(random.nextInt(some.size()));
        taken.merge(name(chosen.move()), 1, Integer::sum);
        return chosen;
    }

    private static String name(Move<?> move) {
        return move.transition().action().name();
    }

    /** The machines of one instance. */
    private final class Run {
        private final MachineSystem<S, M> system;
        private final Agreement<S, M> agreement;
        private final Map<IntBuffer, Look<S>> looks = new HashMap<>();

        Run(Ensemble<S, M> ensemble, SmallModel model) {
            this.system = new MachineSystem<>(ensemble, stepper, model.without());
            this.agreement = new Agreement<>(system, stepper);
        }

        private Optional<Finding> walk(int most, SplittableRandom random) {
            int[] state = system.initial();
            List<int[]> beginnings = stepper.initial();
            int[] from = state;
            List<int[]> agreeing = beginnings.stream().filter(spec -> agreement.unlike(from, spec).isEmpty()).toList();
            if (agreeing.isEmpty()) {
                return Optional.of(new Finding(List.of(), agreement.unlike(from, beginnings.get(0)).orElseThrow() + " at first"));
            }
            int[] spec = agreeing.get(0);
            List<String> steps = new ArrayList<>();
            for (int step = 0; step < most; step++) {
                Look<S> look = look(state, spec);
                if (look.finding() != null) {
                    List<String> all = new ArrayList<>(steps);
                    all.addAll(look.finding().steps());
                    return Optional.of(new Finding(all, look.finding().what()));
                } else if (look.moves().isEmpty()) {
                    break;
                }
                Next<S> next = choose(look.moves(), random);
                steps.add(next.move().transition().toString());
                state = system.after(state, next.move(), 0);
                spec = next.spec();
            }
            return Optional.empty();
        }

        private Look<S> look(int[] state, int[] spec) {
            int[] both = Arrays.copyOf(state, state.length + spec.length);
            System.arraycopy(spec, 0, both, state.length, spec.length);
            return looks.computeIfAbsent(IntBuffer.wrap(both), key -> looked(state, spec));
        }

        private Look<S> looked(int[] state, int[] spec) {
            List<Next<S>> moves = new ArrayList<>();
            List<Finding> findings = new ArrayList<>();
            Set<IntBuffer> reached = new LinkedHashSet<>();
            try {
                system.moves(state, move -> {
                    if (findings.isEmpty() && !move.event().spent(spec)) {
                        compare(state, spec, move, moves, findings, reached);
                    }
                });
            } catch (FailedMachineException refused) {
                // The runtime refuses what no network of that kind can do.
                findings.add(new Finding(List.of(), refused.getMessage()));
            }
            if (everyStep && findings.isEmpty()) {
                stepper.successors(spec, after -> {
                    if (findings.isEmpty() && !Arrays.equals(after, spec) && stepper.inModel(after)
                            && !reached.contains(IntBuffer.wrap(after))) {
                        findings.add(new Finding(List.of(), "the code does not do "
                                + stepper.step(spec, after).orElse("a step of the specification")));
                    }
                });
            }
            return new Look<>(findings.isEmpty() ? null : findings.get(0), moves);
        }

        private void compare(int[] state, int[] spec, Move<S> move, List<Next<S>> moves, List<Finding> findings,
                Set<IntBuffer> reached) {
            taken.putIfAbsent(name(move), 0);
            note(state, move);
            int[] next = system.after(state, move, 0);
            List<int[]> agreeing = new ArrayList<>();
            List<Agreement.Unlike> unlikes = new ArrayList<>();
            move.event().from(spec, after -> agreement.unlike(next, after)
                    .ifPresentOrElse(unlikes::add, () -> agreeing.add(after)));
            if (agreeing.isEmpty()) {
                String what = unlikes.isEmpty() ? "the specification does not allow the last step"
                        : "then " + unlikes.get(0).variable() + " is " + unlikes.get(0).spec() + " in the specification and "
                                + unlikes.get(0).code() + " in the code";
                findings.add(new Finding(List.of(move.transition().toString()), what));
                return;
            }
            for (int[] after : agreeing) {
                reached.add(IntBuffer.wrap(after));
                if (stepper.inModel(after)) {
                    moves.add(new Next<>(move, after));
                }
            }
        }

        /** Notes which of the messages that the move sends make a difference to the network. */
        private void note(int[] state, Move<S> move) {
            for (Letter letter : move.sent()) {
                if (letter.message() != null) {
                    Sending sending = new Sending(name(move), letter.message().getClass().getSimpleName());
                    Network network = system.networkOf(state);
                    if (!fresh.containsKey(sending) && (!network.repeats()
                            || !network.step(move.node(), List.of(), List.of(letter)).equals(network))) {
                        fresh.put(sending, start);
                    }
                }
            }
        }
    }
}
