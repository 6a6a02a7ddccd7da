package dev.synod.explore.explorer;

import dev.synod.explore.explorer.NetworkStates.Effect;
import dev.synod.explore.explorer.NetworkStates.Offer;
import dev.synod.explore.explorer.NetworkStates.Offers;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.stepping.EventSteps;
import dev.synod.replay.stepping.StateMemo;
import dev.synod.replay.stepping.Stepper;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.MachineAction;
import dev.synod.runtime.MachineAction.Transition;
import dev.synod.runtime.Parameter;
import dev.synod.runtime.Traitors;
import dev.synod.runtime.Ways;
import dev.synod.runtime.network.Letter;
import dev.synod.runtime.network.Network;
import dev.synod.runtime.trace.StepEvent;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.runtime.trace.ValueDecoder;
import dev.synod.runtime.trace.VectorClock;
import dev.synod.runtime.values.NodeId;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The state machine that machines and the network between them form together, with all possible schedules.
 *
 * <p>A state is an array: the number of each node's state, then that of the network, as {@link NetworkStates} numbers it,
 * then that of who is a traitor, and what signatures are known.
 *
 * <p>A machine is a function of its state and what it takes in. So what a node can do in one of its states is asked of the
 * machine once, whatever the other nodes do.
 */
final class MachineSystem<S extends Record, M> {
    private static final int MOST_CANDIDATES = 100_000;

    private final Ensemble<S, M> ensemble;
    private final Function<TraceEvent, EventSteps> stepsOf;
    private final Set<String> without;
    private final TraceSink encoder;
    private final VectorClock zero;
    private final List<Numbering<S, Local>> locals = new ArrayList<>();
    private final NetworkStates networks;
    private final Ways<S, M> ways;
    private final Map<String, List<Object>> bounded = new HashMap<>();
    private final Numbering<Traitors, Traitorous> traitors = new Numbering<>();
    /** Whether the network counts the copies of a message. */
    private final boolean countsCopies;
    private final ConcurrentHashMap<Sending, Integer> sendings = new ConcurrentHashMap<>();
    private final Set<String> possible = ConcurrentHashMap.newKeySet();

    MachineSystem(Ensemble<S, M> ensemble, Stepper stepper, List<String> without) {
        this(ensemble, stepper::event, stepper::bounded, without);
    }

    /** Takes the two questions that it asks of a specification: {@link Stepper#event} and {@link Stepper#bounded}. */
    MachineSystem(Ensemble<S, M> ensemble, Function<TraceEvent, EventSteps> stepsOf,
            BiFunction<String, String, Optional<List<Value>>> bounds, List<String> without) {
        this.ensemble = ensemble;
        this.stepsOf = stepsOf;
        this.without = Set.copyOf(without);
        this.encoder = new TraceSink(ensemble, event -> { });
        this.zero = VectorClock.zero(ensemble.nodes());
        this.networks = new NetworkStates(ensemble.start(ensemble.asksForSenders()), ensemble.nodes().size());
        this.ways = new Ways<>(ensemble, this::candidates);
        this.countsCopies = ensemble.network().isReliable() && !ensemble.network().inRounds();
        for (MachineAction<S> action : ensemble.actions()) {
            for (Parameter parameter : action.parameters()) {
                if (parameter.kind() == Parameter.Kind.CHOSEN) {
                    bounds.apply(action.name(), parameter.name()).ifPresent(set -> bounded.put(
                            action.name() + "." + parameter.name(),
                            set.stream().map(v -> argument(action, parameter, v)).toList()));
                }
            }
        }
        ensemble.nodes().forEach(node -> locals.add(new Numbering<>()));
    }

    /** An action that sends messages of a type. */
    record Sending(String action, String message) {}

    /** Returns the kinds of messages sent so far, by action, each with the largest number of receivers. */
    Map<Sending, Integer> sendings() {
        return sendings;
    }

    /** Returns the actions of all moves that were found so far. */
    Set<String> possible() {
        return possible;
    }

    /** The traitors of a state, with their number. */
    private record Traitorous(int number, Traitors traitors) {}

    /** A node in one of its states. */
    private final class Local {
        private final int node;
        private final int number;
        private final S state;
        private final ConcurrentHashMap<Integer, List<Move<S>>> moves = new ConcurrentHashMap<>();
        /** The moves with all that the node may take in, by the number of these offers. */
        private final StateMemo<List<Move<S>>> all = new StateMemo<>(0);
        private final ConcurrentHashMap<List<Integer>, List<Move<S>>> treasons = new ConcurrentHashMap<>();

        Local(int node, int number, S state) {
            this.node = node;
            this.number = number;
            this.state = state;
        }

        List<Move<S>> moves(Offers offers) {
            return offers.key() == null ? concatenated(offers) : all.get(offers.key(), key -> concatenated(offers));
        }

        private List<Move<S>> concatenated(Offers offers) {
            return offers.all().stream().flatMap(offer -> moves(offer).stream()).toList();
        }

        List<Move<S>> moves(Offer offer) {
            List<Move<S>> known = moves.get(offer.number());
            if (known == null) {
                known = movesOf(this, offer.letters());
                moves.put(offer.number(), known);
            }
            return known;
        }

        /** Returns the moves that the node can make as a traitor. It depends on what is known only where something is signed. */
        List<Move<S>> treasons(Offer offer, Traitorous traitorous) {
            List<Integer> key = List.of(offer.number(), ensemble.signs() ? traitorous.number() : -1);
            List<Move<S>> known = treasons.get(key);
            if (known == null) {
                known = treasonsOf(this, offer.letters(), traitorous.traitors());
                treasons.put(key, known);
            }
            return known;
        }

        /** Returns whether no action wants a message. */
        boolean waits(Letter letter) {
            return ways.of(node, state, List.of(letter)).stream().noneMatch(w -> w.transitions().iterator().hasNext());
        }
    }

    /**
     * A move that a node can make.
     *
     * @param node       its position
     * @param before     its state before
     * @param after      the number of its state after
     * @param received   what it takes in
     * @param sent       what it sends
     * @param effect     the number of what that does to the network
     * @param kind       what becomes of the node
     * @param transition the action, with arguments
     * @param event      the event of it, for the specification
     */
    record Move<S extends Record>(int node, S before, int after, List<Letter> received, List<Letter> sent, int effect,
            Ways.Kind kind, Transition<S> transition, EventSteps event) {}

    Ensemble<S, M> ensemble() {
        return ensemble;
    }

    /** Returns how many numbers a state has. */
    int width() {
        return locals.size() + 2;
    }

    /** Returns where in a state the number of the network stands. */
    int network() {
        return locals.size();
    }

    private int traitorous() {
        return locals.size() + 1;
    }

    /** Returns the number of a state's network. */
    int network(int[] state) {
        return state[network()];
    }

    /** Returns a state's network. */
    Network networkOf(int[] state) {
        return networks.get(state[network()]).network();
    }

    /** Returns the number of a state's traitors. */
    int traitors(int[] state) {
        return state[traitorous()];
    }

    /** Returns a state's traitors. */
    Traitors traitorsOf(int[] state) {
        return traitors.get(state[traitorous()]).traitors();
    }

    private int number(Traitors those) {
        return traitors.of(those, n -> new Traitorous(n, those)).number();
    }

    /** Returns the state of a node. */
    S state(int[] state, int node) {
        return locals.get(node).get(state[node]).state;
    }

    int[] initial() {
        int[] state = new int[width()];
        for (int i = 0; i < locals.size(); i++) {
            state[i] = local(i, ensemble.machines().get(i).initial()).number;
        }
        state[network()] = networks.first().number();
        state[traitorous()] = number(ways.noTraitors());
        return state;
    }

    private Local local(int node, S state) {
        return locals.get(node).of(state, n -> new Local(node, n, state));
    }

    /** Finds all moves from a state. */
    void moves(int[] state, Consumer<Move<S>> found) {
        NetworkStates.State network = networks.get(state[network()]);
        Traitorous traitorous = traitors.get(state[traitorous()]);
        for (int node = 0; node < locals.size(); node++) {
            Local local = locals.get(node).get(state[node]);
            boolean obeys = ways.isPossible(Ways.Kind.HONEST, node, network.network(), traitorous.traitors());
            boolean mayCrash = ways.isPossible(Ways.Kind.CRASH, node, network.network(), traitorous.traitors());
            boolean mayBetray = ensemble.mostTraitors() > 0
                    && ways.isPossible(Ways.Kind.TREASON, node, network.network(), traitorous.traitors());
            Offers offers = network.offered(node, local::waits);
            for (Move<S> move : obeys || mayCrash ? local.moves(offers) : List.<Move<S>>of()) {
                if (move.kind() == Ways.Kind.CRASH ? mayCrash : obeys) {
                    found.accept(move);
                }
            }
            for (Offer offer : mayBetray ? offers.all() : List.<Offer>of()) {
                for (Move<S> move : local.treasons(offer, traitorous)) {
                    if (!isRepeated(network.network(), move.sent())) {
                        found.accept(move);
                    }
                }
            }
        }
    }

    /** Returns whether a traitor would repeat what is still under way. It can repeat it when that has arrived. */
    private boolean isRepeated(Network network, List<Letter> said) {
        return countsCopies && said.stream()
                .anyMatch(letter -> network.underWayTo(letter.to()).anyMatch(letter::equals));
    }

    /** Returns the state after a move, in an array with room for more. */
    int[] after(int[] state, Move<S> move, int room) {
        int[] next = new int[width() + room];
        after(state, move, next);
        return next;
    }

    /** Writes the state after a move into an array that may have room for more. */
    void after(int[] state, Move<S> move, int[] next) {
        System.arraycopy(state, 0, next, 0, width());
        next[move.node()] = move.after();
        next[network()] = networks.get(state[network()]).after(move.effect());
        Traitors before = traitorsOf(state);
        Traitors after = ways.after(before, move.node(), move.kind(), move.received(), move.sent());
        if (after != before) {
            next[traitorous()] = number(after);
        }
    }

    /** Finds the messages that may arrive next and that no action of their receivers accepts. */
    void unwanted(int[] state, Consumer<Letter> found) {
        NetworkStates.State network = networks.get(state[network()]);
        for (int node = 0; node < locals.size(); node++) {
            Local local = locals.get(node).get(state[node]);
            for (Offer offer : network.offered(node, local::waits).all()) {
                if (!offer.letters().isEmpty() && local.moves(offer).isEmpty()) {
                    found.accept(offer.letters().get(0));
                }
            }
        }
    }

    /** Returns the state after a message has arrived and was ignored. */
    int[] without(int[] state, Letter letter) {
        int[] next = state.clone();
        next[network()] = networks.get(state[network()])
                .after(networks.effect(new Effect(letter.to(), List.of(letter), List.of(), false)));
        return next;
    }

    /** Returns the state with the given states of the processes and messages under way, and without traitors. */
    int[] state(List<S> states, List<Letter> letters) {
        int[] state = new int[width()];
        for (int i = 0; i < locals.size(); i++) {
            state[i] = local(i, states.get(i)).number;
        }
        int sent = networks.effect(new Effect(0, List.of(), letters, false));
        state[network()] = networks.first().after(sent);
        state[traitorous()] = number(ways.noTraitors());
        return state;
    }

    private List<Move<S>> movesOf(Local local, List<Letter> taken) {
        return moves(local, taken, ways.of(local.node, local.state, taken));
    }

    private List<Move<S>> treasonsOf(Local local, List<Letter> taken, Traitors traitors) {
        return moves(local, taken, ways.asTraitor(local.node, local.state, taken, traitors).stream().toList());
    }

    private List<Move<S>> moves(Local local, List<Letter> taken, List<Ways.Way<S>> all) {
        List<Move<S>> moves = new ArrayList<>();
        for (Ways.Way<S> way : all) {
            if (without.contains(way.action().name())) {
                continue;
            }
            int count = 0;
            for (Transition<S> transition : way.transitions()) {
                moves.add(move(local, transition, way.kind(), taken));
                checkFew(++count, way.action(), way.kind() == Ways.Kind.TREASON ? "said" : "choices",
                        "bound what it ranges over, or what a traitor may say, or its destinations");
            }
        }
        return List.copyOf(moves);
    }

    private static void checkFew(int count, MachineAction<?> action, String parameter, String remedy) {
        if (count > MOST_CANDIDATES) {
            throw new UnusableInputException(action + ", argument " + parameter,
                    "more than " + MOST_CANDIDATES + " candidates", "a small set of them", remedy);
        }
    }

    /**
     * Returns the candidates for an argument. If the model bounds it, they are all values of the bound, and the action's guard
     * rejects some.
     */
    private Iterator<?> candidates(MachineAction<?> action, Parameter parameter, Record state) {
        List<Object> set = bounded.get(action.name() + "." + parameter.name());
        Iterator<?> own = set != null ? set.iterator() : action.candidates(parameter, state);
        return new Iterator<Object>() {
            private int count;

            @Override
            public boolean hasNext() {
                return own.hasNext();
            }

            @Override
            public Object next() {
                checkFew(++count, action, parameter.name(),
                        "bound the set that it ranges over in the specification (--bound NAME=SET)");
                return own.next();
            }
        };
    }

    private Move<S> move(Local local, Transition<S> transition, Ways.Kind kind, List<Letter> taken) {
        possible.add(transition.action().name());
        List<Letter> sent = ensemble.letters(local.node, transition);
        if (!transition.action().isEnvironment()) {
            sent.stream().filter(letter -> letter.message() != null)
                    .collect(Collectors.groupingBy(letter -> letter.message().getClass().getSimpleName(), Collectors.counting()))
                    .forEach((message, count) -> sendings.merge(new Sending(transition.action().name(), message),
                            count.intValue(), Math::max));
        }
        StepEvent<S> event = new StepEvent<>(1, 0, ensemble.nodes().get(local.node), zero, transition, local.state);
        return new Move<>(local.node, local.state, local(local.node, transition.step().next()).number, taken, sent,
                networks.effect(new Effect(local.node, taken, sent, kind == Ways.Kind.CRASH)), kind, transition,
                stepsOf.apply(encoder.encode(event)));
    }

    private Object argument(MachineAction<S> action, Parameter parameter, Value value) {
        Class<?> type = parameter.type();
        if (value instanceof Value.Int i) {
            if (type == Integer.class) {
                return Math.toIntExact(i.value());
            } else if (type == Long.class) {
                return i.value();
            }
        } else if (value instanceof Value.Str s) {
            if (type == String.class) {
                return s.value();
            } else if (type == NodeId.class) {
                return NodeId.of(s.value());
            }
        } else if (value instanceof Value.Bool b && type == Boolean.class) {
            return b.value();
        } else if (value instanceof Value.Rec && type.isRecord()) {
            return new ValueDecoder(ensemble.machines().get(0)).state(type.asSubclass(Record.class), value);
        } else if (value instanceof Value.SetOf && Set.class.isAssignableFrom(type)) {
            return new ValueDecoder(ensemble.machines().get(0)).argument(parameter, value);
        }
        throw new SpecException("the bound gives " + value + " to the argument " + parameter.name() + " of " + action
                + ", which is a " + type.getSimpleName());
    }
}
