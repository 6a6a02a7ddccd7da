package dev.synod.course.refinement;

import dev.synod.course.refinement.MappedSpec.Node;
import dev.synod.engine.value.Value;
import dev.synod.runtime.system.Chance;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Searches a behaviour of one specification whose views, apart from repetitions, are those of no behaviour of another. It follows the
 * set of all states in which the other may be, so the two need not have corresponding states. A large instance is searched breadth first
 * up to a limit, and then by random walks.
 */
@NullMarked
final class Inclusion {
    /** The most states that steps which leave the view unchanged may reach. */
    private static final int MOST_HIDDEN = 3_000;
    private static final int WALK = 80;
    private static final int[] WEIGHTS = {1, 16, 128, 128};
    /** The search ends early where states have more successors than this on average. */
    private static final int SUCCESSORS = 15;

    private final MappedSpec including;
    private final Map<Set<Node>, Possible> known = new HashMap<>();
    private final Map<Value, Possible> beginnings = new HashMap<>();
    private boolean exhaustive;

    /** The states of the including specification after some views, before any step that leaves the last one unchanged. */
    static final class Possible {
        private final Set<Node> states;
        /** Whether some states are missing, here or before, because hidden steps go on without end. */
        private boolean cut;
        private @Nullable Map<Value, Possible> after;

        private Possible(Set<Node> states, boolean cut) {
            this.states = states;
            this.cut = cut;
        }

        boolean isEmpty() {
            return states.isEmpty();
        }

        boolean isCut() {
            return cut;
        }
    }

    /** A behaviour whose last state the including specification cannot reach; not certainly so if the search was cut. */
    record Difference(List<Node> path, boolean certain) { }

    private record Pair(Node node, Possible possible) { }

    Inclusion(MappedSpec including) {
        this.including = including;
    }

    /** Returns whether the last search has visited every state. */
    boolean wasExhaustive() {
        return exhaustive;
    }

    Possible first(Value view) {
        return beginnings.computeIfAbsent(view, key -> possible(including.initial().stream().filter(node -> node.view.equals(key))
                .collect(Collectors.toCollection(LinkedHashSet::new)), false));
    }

    Possible next(Possible before, Value from, Value view) {
        Possible next = view.equals(from) ? before : after(before).get(view);
        return next != null ? next : possible(Set.of(), before.cut);
    }

    /** Returns the possible states for each other view that can follow. */
    Map<Value, Possible> after(Possible before) {
        if (before.after == null) {
            Map<Value, Set<Node>> next = new HashMap<>();
            Set<Node> states = new HashSet<>(before.states);
            Deque<Node> waiting = new ArrayDeque<>(before.states);
            for (int expanded = 0; !waiting.isEmpty() && expanded < MOST_HIDDEN; expanded++) {
                Node from = waiting.remove();
                for (Node node : including.successors(from)) {
                    if (!node.view.equals(from.view)) {
                        next.computeIfAbsent(node.view, view -> new LinkedHashSet<>(2)).add(node);
                    } else if (states.add(node)) {
                        waiting.add(node);
                    }
                }
            }
            before.cut |= !waiting.isEmpty();
            Map<Value, Possible> after = new HashMap<>();
            next.forEach((view, nodes) -> after.put(view, possible(nodes, before.cut)));
            before.after = after;
        }
        return before.after;
    }

    private Possible possible(Set<Node> states, boolean cut) {
        return cut ? new Possible(states, true) : known.computeIfAbsent(states, key -> new Possible(key, false));
    }

    Optional<Difference> search(MappedSpec included, int mostStates, long seed) {
        return breadthFirst(included, mostStates, view -> true)
                .or(() -> exhaustive ? Optional.empty() : walks(included, mostStates, new Chance(seed)));
    }

    /** Compares all steps from the states whose views pass a test. */
    Optional<Difference> breadthFirst(MappedSpec included, int mostStates, Predicate<Value> followed) {
        Map<Pair, @Nullable Pair> parents = new HashMap<>();
        Deque<Pair> waiting = new ArrayDeque<>();
        for (Node node : included.initial()) {
            Pair pair = new Pair(node, first(node.view));
            if (followed.test(node.view)) {
                parents.put(pair, null);
                waiting.add(pair);
            }
            if (pair.possible().isEmpty()) {
                return Optional.of(new Difference(List.of(node), true));
            }
        }
        for (int expanded = 0; !waiting.isEmpty() && expanded < mostStates && parents.size() < SUCCESSORS * mostStates; expanded++) {
            Pair from = waiting.remove();
            for (Node node : included.successors(from.node())) {
                Pair pair = new Pair(node, next(from.possible(), from.node().view, node.view));
                if ((pair.possible().isEmpty() || followed.test(node.view)) && !parents.containsKey(pair)) {
                    parents.put(pair, from);
                    waiting.add(pair);
                }
                if (pair.possible().isEmpty()) {
                    List<Node> path = new ArrayList<>();
                    for (Pair at = pair; at != null; at = parents.get(at)) {
                        path.add(at.node());
                    }
                    Collections.reverse(path);
                    return Optional.of(new Difference(path, !from.possible().isCut()));
                }
            }
        }
        exhaustive = waiting.isEmpty();
        return Optional.empty();
    }

    /** Counts the views on behaviours that both specifications allow, until there are enough. */
    int commonViews(MappedSpec other, int enough, int mostStates) {
        Set<Value> views = new HashSet<>();
        Set<Pair> seen = new HashSet<>();
        Deque<Pair> waiting = new ArrayDeque<>();
        other.initial().forEach(node -> waiting.add(new Pair(node, first(node.view))));
        while (!waiting.isEmpty() && views.size() < enough && seen.size() < mostStates) {
            Pair from = waiting.remove();
            if (!from.possible().isEmpty() && seen.add(from)) {
                views.add(from.node().view);
                other.successors(from.node())
                        .forEach(node -> waiting.add(new Pair(node, next(from.possible(), from.node().view, node.view))));
            }
        }
        return views.size();
    }

    private Optional<Difference> walks(MappedSpec included, int steps, Chance chance) {
        Set<Pair> seen = new HashSet<>();
        for (int walk = 0; walk < 2 * steps / WALK && seen.size() < SUCCESSORS * steps; walk++) {
            List<Node> path = new ArrayList<>(List.of(included.initial().get(chance.below(included.initial().size()))));
            Possible possible = first(path.get(0).view);
            Map<BitSet, Integer> weights = new HashMap<>();
            for (Node at = path.get(0); path.size() < WALK && !included.successors(at).isEmpty(); at = path.get(path.size() - 1)) {
                for (Node node : included.successors(at)) {
                    Possible after = next(possible, at.view, node.view);
                    seen.add(new Pair(node, after));
                    if (after.isEmpty()) {
                        path.add(node);
                        return Optional.of(new Difference(path, !possible.isCut()));
                    }
                }
                Node chosen = weighted(at, included.successors(at), weights, chance);
                possible = next(possible, at.view, chosen.view);
                path.add(chosen);
            }
        }
        return Optional.empty();
    }

    /** Each walk draws a weight for each kind of step. With equal weights, crashes and new ballots keep every walk from getting far. */
    private static Node weighted(Node from, List<Node> successors, Map<BitSet, Integer> weights, Chance chance) {
        Map<BitSet, List<Node>> kinds = successors.stream()
                .collect(Collectors.groupingBy(node -> Views.changed(from.view, node.view), LinkedHashMap::new, Collectors.toList()));
        List<Node> chosen = successors;
        int total = 0;
        for (Map.Entry<BitSet, List<Node>> kind : kinds.entrySet()) {
            int weight = weights.computeIfAbsent(kind.getKey(), key -> WEIGHTS[chance.below(WEIGHTS.length)]);
            total += weight;
            chosen = chance.below(total) < weight ? kind.getValue() : chosen;
        }
        return chosen.get(chance.below(chosen.size()));
    }
}
