package dev.synod.explore.explorer;

import dev.synod.explore.explorer.MachineSystem.Move;
import dev.synod.replay.stepping.Stepper;
import dev.synod.runtime.Consensus;
import dev.synod.runtime.Consensus.Ballots;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Ways;
import dev.synod.runtime.network.Letter;
import java.nio.IntBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;

/**
 * The configurations that processes can reach from one initial configuration, as Fischer, Lynch and Paterson have them (section
 * 2): the state of each process, and the messages under way. An event is a step of one process, which receives a message or none.
 *
 * <p>A crash is no event. Who has crashed takes no more steps, and that a configuration can be reached without steps of a process
 * can be seen in the graph.
 *
 * <p>Where the algorithm counts {@link Ballots}, they are numbered anew after each step, as low as their order and their owners
 * allow. So what is one configuration here stands for infinitely many, and a run without end is a way that comes back to where it
 * was. Each way through the graph is a run of the algorithm; {@link Steps} has it with its true numbers.
 */
final class Configurations<S extends Record, M> {

    /** Stands for a configuration outside of the model. */
    static final int BEYOND = -1;

    /**
     * A step of a process.
     *
     * @param letter what it receives; null in a step of its own
     * @param action the name of the action in a step of its own; null if it receives something, whatever it does with it
     */
    record Event(int node, Letter letter, String action) {

        /** Stands for events that were not examined because of a limit. */
        static final Event UNKNOWN = new Event(-1, null, null);
    }

    /** The numbers of all ballots that are alive before and after a renumbering, both ascending. */
    record Names(int[] before, int[] after) {

        static final Names NONE = new Names(new int[0], new int[0]);

        boolean changesNothing() {
            return Arrays.equals(before, after);
        }

        /** Returns the new number of a ballot; of one that is not alive any more a number that no ballot has. */
        int of(int ballot) {
            int at = Arrays.binarySearch(before, ballot);
            return at < 0 ? Integer.MIN_VALUE : after[at];
        }
    }

    /** An event that leads from one configuration to another, or {@link #BEYOND} the model. */
    record Edge<S extends Record>(int from, int to, Event event, Move<S> move, Names names) {}

    private final Ensemble<S, M> ensemble;
    private final MachineSystem<S, M> system;
    private final Consensus<S, M> consensus;
    private final Ballots<S, M> ballots;
    /** Whether a message is lost that its receiver cannot use when it arrives. */
    private final boolean forgets;

    private final Map<IntBuffer, Integer> numbers = new HashMap<>();
    private final List<int[]> states = new ArrayList<>();
    private final List<List<Edge<S>>> edges = new ArrayList<>();
    private final List<Edge<S>> first = new ArrayList<>();
    private final Map<Long, int[]> aliveInStates = new HashMap<>();
    private final Map<Integer, int[]> aliveInNetworks = new HashMap<>();
    private final List<Object> values = new ArrayList<>();
    private long[] decided = new long[0];
    private long[] valence = new long[0];
    private BitSet open = new BitSet();
    private int[][] predecessors;
    private final Map<Integer, Set<Event>> possible = new HashMap<>();

    /** @param forgets whether the network may lose what nobody wants */
    Configurations(Ensemble<S, M> ensemble, Stepper stepper, List<String> without, Consensus<S, M> consensus, boolean forgets) {
        this(ensemble, new MachineSystem<>(ensemble, stepper, without), consensus, forgets);
    }

    Configurations(Ensemble<S, M> ensemble, MachineSystem<S, M> system, Consensus<S, M> consensus, boolean forgets) {
        this.ensemble = ensemble;
        this.system = system;
        this.consensus = consensus;
        this.ballots = consensus.ballots().orElse(null);
        this.forgets = forgets;
    }

    // -- the graph -------------------------------------------------------------------------------------------------------

    /**
     * Visits all reachable configurations, breadth first. Those that a limit keeps from being visited lead {@link #BEYOND} the
     * model.
     */
    void visit(long most, long end) {
        add(numbered(forgotten(system.initial()), null), null);
        for (int id = 0; id < states.size(); id++) {
            if (states.size() >= most || System.nanoTime() >= end) {
                edges.add(List.of(new Edge<>(id, BEYOND, Event.UNKNOWN, null, Names.NONE)));
            } else {
                edges.add(edgesFrom(id));
            }
        }
        valences();
    }

    private List<Edge<S>> edgesFrom(int id) {
        List<Edge<S>> found = new ArrayList<>();
        system.moves(states.get(id), move -> {
            if (move.kind() == Ways.Kind.HONEST) {
                Event event = move.received().isEmpty() ? new Event(move.node(), null, move.transition().action().name())
                        : new Event(move.node(), move.received().get(0), null);
                Names[] names = {Names.NONE};
                int[] next = numbered(forgotten(system.after(states.get(id), move, 0)), names);
                int to = next == null ? BEYOND : add(next, new Edge<>(id, states.size(), event, move, names[0]));
                found.add(new Edge<>(id, to, event, move, names[0]));
            }
        });
        return found;
    }

    private int add(int[] state, Edge<S> edge) {
        Integer known = numbers.putIfAbsent(IntBuffer.wrap(state), states.size());
        if (known != null) {
            return known;
        }
        states.add(state);
        first.add(edge);
        return states.size() - 1;
    }

    private int[] forgotten(int[] state) {
        int[] left = state;
        while (forgets) {
            List<Letter> unwanted = new ArrayList<>();
            system.unwanted(left, unwanted::add);
            if (unwanted.isEmpty()) {
                return left;
            }
            left = system.without(left, unwanted.get(0));
        }
        return left;
    }

    /** Returns the state with its ballots numbered as low as may be; null if more are alive than the model has. */
    private int[] numbered(int[] state, Names[] renaming) {
        if (ballots == null) {
            return state;
        }
        int[] alive = alive(state);
        if (alive.length > ballots.most()) {
            return null;
        }
        int[] low = new int[alive.length];
        for (int i = 0; i < low.length; i++) {
            low[i] = ballots.above(i == 0 ? -1 : low[i - 1], alive[i]);
        }
        Names names = new Names(alive, low);
        if (renaming != null) {
            renaming[0] = names;
        }
        if (names.changesNothing()) {
            return state;
        }
        List<S> renumbered = new ArrayList<>();
        for (int node = 0; node < nodes(); node++) {
            renumbered.add(ballots.renumbered(node, system.state(state, node), names::of));
        }
        return system.state(renumbered, underWay(state).stream().map(letter -> renumbered(letter, names::of)).toList());
    }

    private int[] alive(int[] state) {
        Set<Integer> all = new TreeSet<>();
        for (int i = 0; i < nodes(); i++) {
            int node = i;
            Arrays.stream(aliveInStates.computeIfAbsent((long) node << 32 | state[node],
                    key -> alive(add -> ballots.renumbered(node, system.state(state, node), add)))).forEach(all::add);
        }
        Arrays.stream(aliveInNetworks.computeIfAbsent(system.network(state),
                key -> alive(add -> underWay(state).forEach(letter -> renumbered(letter, add))))).forEach(all::add);
        return all.stream().mapToInt(Integer::intValue).toArray();
    }

    /** Returns the ballots that a state mentions. */
    private static int[] alive(Consumer<IntUnaryOperator> asking) {
        Set<Integer> found = new TreeSet<>();
        asking.accept(ballot -> {
            found.add(ballot);
            return ballot;
        });
        return found.stream().mapToInt(Integer::intValue).toArray();
    }

    /** Returns the letter with other numbers for its ballots. */
    @SuppressWarnings("unchecked") // What is under way is a message of the algorithm.
    Letter renumbered(Letter letter, IntUnaryOperator names) {
        return ballots == null ? letter
                : new Letter(letter.from(), letter.to(), (Record) ballots.renumbered((M) letter.message(), names));
    }

    /** Returns the event that corresponds to a given one after a step, which may have renumbered its ballots. */
    Event after(Event event, Edge<S> step) {
        return event.letter() == null || step.names().changesNothing() ? event
                : new Event(event.node(), renumbered(event.letter(), step.names()::of), null);
    }

    // -- valences --------------------------------------------------------------------------------------------------------

    private void valences() {
        decided = new long[size()];
        valence = new long[size()];
        for (int id = 0; id < size(); id++) {
            for (Object value : consensus.decided(statesOf(id))) {
                if (!values.contains(value)) {
                    values.add(value);
                }
                decided[id] |= 1L << values.indexOf(value);
            }
        }
        for (int value = 0; value < values.size(); value++) {
            long bit = 1L << value;
            BitSet from = leadingTo(id -> (decided[id] & bit) != 0, edge -> true);
            from.stream().forEach(id -> valence[id] |= bit);
        }
        open = leadingTo(id -> edges.get(id).stream().anyMatch(edge -> edge.to() == BEYOND), edge -> true);
    }

    /** Returns the configurations from which one of the given ones can be reached over edges that a predicate accepts. */
    BitSet leadingTo(IntPredicate those, Predicate<Edge<S>> over) {
        int[][] before = before();
        BitSet found = new BitSet();
        Deque<Integer> next = new ArrayDeque<>();
        for (int id = 0; id < size(); id++) {
            if (those.test(id)) {
                found.set(id);
                next.add(id);
            }
        }
        while (!next.isEmpty()) {
            int id = next.poll();
            for (int from : before[id]) {
                if (!found.get(from) && edges.get(from).stream().anyMatch(edge -> edge.to() == id && over.test(edge))) {
                    found.set(from);
                    next.add(from);
                }
            }
        }
        return found;
    }

    private int[][] before() {
        if (predecessors == null) {
            List<Set<Integer>> all = new ArrayList<>();
            for (int id = 0; id < size(); id++) {
                all.add(new TreeSet<>());
            }
            edges.forEach(some -> some.stream().filter(edge -> edge.to() != BEYOND).forEach(edge -> all.get(edge.to()).add(edge.from())));
            predecessors = all.stream().map(some -> some.stream().mapToInt(Integer::intValue).toArray()).toArray(int[][]::new);
        }
        return predecessors;
    }

    // -- ways ------------------------------------------------------------------------------------------------------------

    /** Returns the shortest way from the initial configuration. */
    List<Edge<S>> wayTo(int id) {
        List<Edge<S>> way = new ArrayList<>();
        for (Edge<S> edge = first.get(id); edge != null; edge = first.get(edge.from())) {
            way.add(0, edge);
        }
        return way;
    }

    /** Returns the shortest way, if there is one, from a configuration over such edges to one of those; it may have no step. */
    List<Edge<S>> way(int from, IntPredicate those, Predicate<Edge<S>> over) {
        Map<Integer, Edge<S>> reached = new HashMap<>();
        reached.put(from, null);
        Deque<Integer> next = new ArrayDeque<>(List.of(from));
        while (!next.isEmpty()) {
            int id = next.poll();
            if (those.test(id)) {
                List<Edge<S>> way = new ArrayList<>();
                for (Edge<S> edge = reached.get(id); edge != null; edge = reached.get(edge.from())) {
                    way.add(0, edge);
                }
                return way;
            }
            for (Edge<S> edge : edges.get(id)) {
                if (edge.to() != BEYOND && over.test(edge) && !reached.containsKey(edge.to())) {
                    reached.put(edge.to(), edge);
                    next.add(edge.to());
                }
            }
        }
        return null;
    }

    /** Returns the shortest way that ends with a given event in an accepted step. */
    List<Edge<S>> following(int from, Event event, Predicate<Edge<S>> over, BiPredicate<Edge<S>, Event> wanted) {
        record Place(int id, Event event) {}
        Map<Place, Edge<S>> reached = new HashMap<>();
        Map<Place, Place> before = new HashMap<>();
        Place start = new Place(from, event);
        reached.put(start, null);
        Deque<Place> next = new ArrayDeque<>(List.of(start));
        while (!next.isEmpty()) {
            Place place = next.poll();
            for (Edge<S> edge : edges.get(place.id())) {
                if (wanted.test(edge, place.event())) {
                    List<Edge<S>> way = new ArrayList<>(List.of(edge));
                    for (Place at = place; reached.get(at) != null; at = before.get(at)) {
                        way.add(0, reached.get(at));
                    }
                    return way;
                }
                if (edge.to() != BEYOND && over.test(edge) && !edge.event().equals(place.event())) {
                    Place there = new Place(edge.to(), after(place.event(), edge));
                    if (!reached.containsKey(there)) {
                        reached.put(there, edge);
                        before.put(there, place);
                        next.add(there);
                    }
                }
            }
        }
        return null;
    }

    // -- what is known of a configuration --------------------------------------------------------------------------------

    int size() {
        return states.size();
    }

    int nodes() {
        return ensemble.nodes().size();
    }

    Ensemble<S, M> ensemble() {
        return ensemble;
    }

    Ballots<S, M> ballots() {
        return ballots;
    }

    List<Edge<S>> edges(int id) {
        return edges.get(id);
    }

    /** Returns all values that can be decided. */
    List<Object> values() {
        return values;
    }

    /** Returns the values that are decided in a configuration, a bit for each of the {@link #values()}. */
    long decided(int id) {
        return decided[id];
    }

    /** Returns the values that can still be decided from a configuration, a bit for each. */
    long valence(int id) {
        return valence[id];
    }

    boolean isBivalent(int id) {
        return Long.bitCount(valence[id]) > 1;
    }

    /**
     * Returns whether a configuration is bivalent and nothing is decided in it yet. If no run decides two values that is so of
     * every bivalent one.
     */
    boolean isUnsettled(int id) {
        return isBivalent(id) && decided[id] == 0;
    }

    /** Returns whether a configuration has a step out of the model. Then more decisions may be reachable than are known. */
    boolean isOpen(int id) {
        return open.get(id);
    }

    /**
     * Returns the events that are possible in a configuration: messages under way may arrive, and processes may take steps of
     * their own.
     */
    Set<Event> possible(int id) {
        Set<Event> known = possible.get(id);
        return known != null ? known : possible(id, new LinkedHashSet<>());
    }

    private Set<Event> possible(int id, Set<Event> possible) {
        this.possible.put(id, possible);
        edges.get(id).stream().map(Edge::event).filter(event -> event.letter() == null).forEach(possible::add);
        underWay(id).forEach(letter -> possible.add(new Event(letter.to(), letter, null)));
        return possible;
    }

    /** Returns the state of each process. */
    List<S> statesOf(int id) {
        List<S> all = new ArrayList<>();
        for (int node = 0; node < nodes(); node++) {
            all.add(system.state(states.get(id), node));
        }
        return all;
    }

    /** Returns the messages under way. */
    List<Letter> underWay(int id) {
        return underWay(states.get(id));
    }

    private List<Letter> underWay(int[] state) {
        List<Letter> letters = new ArrayList<>();
        for (int node = 0; node < nodes(); node++) {
            system.networkOf(state).underWayTo(node).forEach(letters::add);
        }
        return letters;
    }
}
