package dev.synod.explore.search;

import dev.synod.runtime.Ensemble;
import dev.synod.runtime.MachineAction.Transition;
import dev.synod.runtime.Treason;
import dev.synod.runtime.Ways;
import dev.synod.runtime.network.Letter;
import dev.synod.runtime.simulation.ManualRun;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The steps of each node in each of its states. They are computed on demand and only once, since the code may run in another process. */
@NullMarked
final class LocalSteps<S extends Record> {
    /** A supply of arguments may be infinite. */
    private static final int MOST_CANDIDATES = 256;
    private static final int MOST_ENABLED = 48;
    /** The elements of an infinite supply are much alike, and with few of them states repeat. */
    private static final int MOST_OF_INFINITELY_MANY = 6;

    private final Ensemble<S, ?> ensemble;
    private final Ways<S, ?> ways;
    private final Treason<S, ?> treason;
    private final Set<String> optional;
    private final List<Map<StateKey, Local>> locals = new ArrayList<>();
    private final IdentityHashMap<Move<S>, Local> targets = new IdentityHashMap<>();
    private final Map<StateKey, Letter> letters = new HashMap<>();
    /** The actions for which a supply was cut. */
    private final Set<String> infinite = new HashSet<>();
    private long evaluations;
    /** Where runs begin; null for the initial state. */
    private @Nullable ManualRun<S, ?> start;

    LocalSteps(ManualRun<S, ?> start) {
        this(start.ensemble());
        this.start = start;
    }

    LocalSteps(Ensemble<S, ?> ensemble) {
        this.ensemble = ensemble;
        this.ways = new Ways<>(ensemble, (action, parameter, state) -> first(action.name(), action.candidates(parameter, state)));
        this.treason = new Treason<>(ensemble);
        this.optional = Set.copyOf(ensemble.algorithm().optional());
        ensemble.nodes().forEach(node -> locals.add(new HashMap<>()));
    }

    private Iterator<?> first(String action, Iterator<?> all) {
        List<@Nullable Object> first = new ArrayList<>();
        while (first.size() < MOST_CANDIDATES && all.hasNext()) {
            first.add(all.next());
        }
        if (all.hasNext()) {
            infinite.add(action);
        }
        return first.iterator();
    }

    Ensemble<S, ?> ensemble() {
        return ensemble;
    }

    Optional<ManualRun<S, ?>> start() {
        return Optional.ofNullable(start);
    }

    /** Returns the one object for all equal letters. */
    Letter interned(Letter letter) {
        return letters.computeIfAbsent(new StateKey(letter), key -> letter);
    }

    Ways<S, ?> ways() {
        return ways;
    }

    Treason<S, ?> treason() {
        return treason;
    }

    /** Returns how often an action was evaluated in a new state or for a new message. */
    long evaluations() {
        return evaluations;
    }

    Local local(int node, S state) {
        return locals.get(node).computeIfAbsent(new StateKey(state), key -> new Local(node, state));
    }

    /** Returns the node after a step. */
    Local after(Move<S> move) {
        return targets.computeIfAbsent(move, key -> local(move.node(), move.transition().step().next()));
    }

    Move<S> move(int node, S before, List<Letter> taken, Transition<S> transition, Ways.Kind kind) {
        // Only messages to the same node have an order that matters, and that of a set's elements differs between processes.
        List<Letter> sent = new ArrayList<>(ensemble.letters(node, transition));
        sent.sort(Comparator.comparingInt(Letter::to));
        sent.replaceAll(this::interned);
        return new Move<>(node, before, taken, transition, kind, List.copyOf(sent));
    }

    /** A node in one state. */
    final class Local {
        final int node;
        final S state;
        private final Map<List<Letter>, List<Choice>> choices = new HashMap<>();
        /** Equal letters are one object, so a single one need not be hashed. */
        private final IdentityHashMap<Letter, List<Choice>> receiving = new IdentityHashMap<>(2);
        private @Nullable List<Choice> spontaneous;

        private Local(int node, S state) {
            this.node = node;
            this.state = state;
        }

        /** Returns the actions that could receive these messages, or that receive nothing. */
        List<Choice> choices(List<Letter> taken) {
            if (!taken.isEmpty()) {
                return choices.computeIfAbsent(taken, this::possible);
            } else if (spontaneous == null) {
                spontaneous = possible(taken);
            }
            return spontaneous;
        }

        /** Returns the actions that could receive a message in transit. */
        List<Choice> choices(Letter letter) {
            List<Choice> known = receiving.get(letter);
            if (known == null) {
                known = choices(List.of(letter));
                receiving.put(letter, known);
            }
            return known;
        }

        private List<Choice> possible(List<Letter> taken) {
            return ways.of(node, state, taken).stream().map(way -> new Choice(this, taken, way)).toList();
        }
    }

    /** An action of a node in one state and for given messages, with its arguments left open. */
    final class Choice {
        final Local from;
        final List<Letter> taken;
        final Ways.Way<S> way;
        final boolean isOptional;
        private @Nullable List<Move<S>> moves;

        private Choice(Local from, List<Letter> taken, Ways.Way<S> way) {
            this.from = from;
            this.taken = taken;
            this.way = way;
            this.isOptional = optional.contains(way.action().name());
        }

        boolean isKnownDisabled() {
            return moves != null && moves.isEmpty();
        }

        List<Move<S>> moves() {
            if (moves == null) {
                evaluations++;
                List<Move<S>> found = new ArrayList<>();
                Iterator<Transition<S>> all = way.transitions().iterator();
                int most = infinite.contains(way.action().name()) ? MOST_OF_INFINITELY_MANY : MOST_ENABLED;
                while (found.size() < most && all.hasNext()) {
                    found.add(move(from.node, from.state, taken, all.next(), way.kind()));
                }
                moves = List.copyOf(found);
            }
            return moves;
        }
    }
}
