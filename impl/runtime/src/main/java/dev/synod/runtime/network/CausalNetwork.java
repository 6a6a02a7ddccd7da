package dev.synod.runtime.network;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A network with causal delivery: every message arrives once, and none arrives before another one to the same node that its
 * sender knew of. The specification is {@code specs/lib/CausalNetwork.tla}. Messages to a node of which neither sender could know
 * of the other's arrive in any order.
 *
 * <p>A node knows of a message under way that it has sent, or of which the sender of a message that it has received knew.
 * Of the messages over one edge it knows of the first so many. So what a node knows, and what was known when a message was
 * sent, is a number for each edge, which becomes less as messages arrive. All that is sent in one step is sent at once.
 */
public final class CausalNetwork implements Network {

    private record Edge(int from, int to) {}

    /** A letter under way, and how many of those under way over each edge were known when it was sent, itself included. */
    private record Sent(Letter letter, Map<Edge, Integer> past) {}

    /** What the module calls a message under way. The names are the module's. */
    private record UnderWay(Record msg, Map<List<Object>, Object> past) {}

    /** What the module calls the network. */
    private record State(Map<List<Object>, Object> sent, Map<Object, Object> knows) {}

    private final Links links;
    private final Map<Edge, List<Sent>> queues;
    /** By node; what it knows of no message under way is left out. */
    private final Map<Integer, Map<Edge, Integer>> knows;

    /** Creates a network in which nothing was sent. */
    public CausalNetwork(Links links) {
        this(links, Map.of(), Map.of());
    }

    private CausalNetwork(Links links, Map<Edge, List<Sent>> queues, Map<Integer, Map<Edge, Integer>> knows) {
        this.links = links;
        this.queues = queues;
        this.knows = knows;
    }

    private static Edge edge(Letter letter) {
        return new Edge(letter.from(), letter.to());
    }

    @Override
    public boolean isLocal() {
        // What the others knew does not come over the link.
        return false;
    }

    @Override
    public boolean isCausal() {
        return true;
    }

    @Override
    public Stream<Letter> underWayTo(int node) {
        return queues.entrySet().stream().filter(e -> e.getKey().to() == node)
                .flatMap(e -> e.getValue().stream().map(Sent::letter));
    }

    @Override
    public boolean mayArrive(Letter letter, Predicate<Letter> waits) {
        List<Sent> queue = queues.getOrDefault(edge(letter), List.of());
        return !queue.isEmpty() && queue.get(0).letter().equals(letter) && queue.get(0).past().keySet().stream()
                .noneMatch(edge -> edge.to() == letter.to() && edge.from() != letter.from());
    }

    @Override
    public Network step(int node, List<Letter> taken, List<Letter> sent) {
        if (taken.isEmpty() && sent.isEmpty()) {
            return this;
        }
        CausalNetwork next = this;
        for (Letter letter : taken) {
            next = next.received(letter);
        }
        return next.sent(node, sent);
    }

    private CausalNetwork received(Letter letter) {
        Edge edge = edge(letter);
        Map<Edge, List<Sent>> left = new LinkedHashMap<>();
        // The letters of one step share their past.
        Map<Map<Edge, Integer>, Map<Edge, Integer>> pasts = new IdentityHashMap<>();
        queues.forEach((other, queue) -> {
            List<Sent> later = other.equals(edge) ? queue.subList(1, queue.size()) : queue;
            if (!later.isEmpty()) {
                left.put(other, later.stream()
                        .map(one -> new Sent(one.letter(), pasts.computeIfAbsent(one.past(), past -> oneLess(past, edge)))).toList());
            }
        });
        Map<Integer, Map<Edge, Integer>> known = new LinkedHashMap<>();
        knows.forEach((node, what) -> put(known, node, oneLess(what, edge)));
        Map<Edge, Integer> all = new LinkedHashMap<>(known.getOrDefault(letter.to(), Map.of()));
        oneLess(queues.get(edge).get(0).past(), edge).forEach((e, n) -> all.merge(e, n, Math::max));
        put(known, letter.to(), all);
        return new CausalNetwork(links, left, known);
    }

    private static void put(Map<Integer, Map<Edge, Integer>> known, int node, Map<Edge, Integer> what) {
        if (!what.isEmpty()) {
            known.put(node, what);
        }
    }

    private static Map<Edge, Integer> oneLess(Map<Edge, Integer> numbers, Edge edge) {
        if (!numbers.containsKey(edge)) {
            return numbers;
        }
        Map<Edge, Integer> less = new LinkedHashMap<>(numbers);
        less.computeIfPresent(edge, (e, n) -> n == 1 ? null : n - 1);
        return less;
    }

    private CausalNetwork sent(int node, List<Letter> letters) {
        if (letters.isEmpty()) {
            return this;
        }
        Map<Edge, Integer> known = new LinkedHashMap<>(knows.getOrDefault(node, Map.of()));
        letters.forEach(letter -> known.merge(edge(letter), 1, Integer::sum));
        Map<Edge, Integer> past = Collections.unmodifiableMap(known);
        Map<Edge, List<Sent>> more = new LinkedHashMap<>(queues);
        for (Letter letter : letters) {
            List<Sent> queue = new ArrayList<>(more.getOrDefault(edge(letter), List.of()));
            queue.add(new Sent(letter, past));
            more.put(edge(letter), Collections.unmodifiableList(queue));
        }
        Map<Integer, Map<Edge, Integer>> all = new LinkedHashMap<>(knows);
        put(all, node, past);
        return new CausalNetwork(links, more, all);
    }

    @Override
    public Object value(IntFunction<?> names) {
        Map<List<Object>, Object> sent = links.function(names, (from, to) ->
                queues.getOrDefault(new Edge(from, to), List.of()).stream()
                        .map(one -> new UnderWay(one.letter().message(), value(one.past(), names))).toList());
        Map<Object, Object> known = new LinkedHashMap<>();
        for (int node = 0; node < links.nodes(); node++) {
            if (!links.successors().get(node).isEmpty() || !links.predecessors().get(node).isEmpty()) {
                known.put(names.apply(node), value(knows.getOrDefault(node, Map.of()), names));
            }
        }
        return new State(sent, known);
    }

    private Map<List<Object>, Object> value(Map<Edge, Integer> numbers, IntFunction<?> names) {
        return links.function(names, (from, to) -> numbers.getOrDefault(new Edge(from, to), 0));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CausalNetwork network && queues.equals(network.queues) && knows.equals(network.knows);
    }

    @Override
    public int hashCode() {
        return 31 * queues.hashCode() + knows.hashCode();
    }
}
