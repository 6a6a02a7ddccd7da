package dev.synod.course.refinement;

import dev.synod.course.refinement.MappedSpec.Node;
import dev.synod.engine.value.Value;
import dev.synod.runtime.system.Chance;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private static final int WALK = 50;
    /** The search ends early where states have more successors than this on average. */
    private static final int SUCCESSORS = 15;

    private final MappedSpec including;
    private final Map<Set<Node>, Possible> known = new HashMap<>();
    private final Map<Value, Possible> beginnings = new HashMap<>();
    private boolean exhaustive;

    /** The states of the including specification after some views. */
    static final class Possible {
        private final Set<Node> states;
        /** Whether some states are missing, here or before, because hidden steps go on without end. */
        private final boolean cut;
        private final Map<Value, Possible> after = new HashMap<>();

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
        return beginnings.computeIfAbsent(view, key -> closure(including.initial(), key, false));
    }

    Possible next(Possible before, Value from, Value view) {
        return view.equals(from) ? before : before.after.computeIfAbsent(view,
                key -> closure(before.states.stream().flatMap(state -> including.successors(state).stream()).toList(), key, before.cut));
    }

    private Possible closure(List<Node> candidates, Value view, boolean cutBefore) {
        Set<Node> states = new LinkedHashSet<>();
        Deque<Node> waiting = new ArrayDeque<>(candidates);
        while (!waiting.isEmpty() && states.size() < MOST_HIDDEN) {
            Node node = waiting.remove();
            if (node.view.equals(view) && states.add(node)) {
                waiting.addAll(including.successors(node));
            }
        }
        return cutBefore || !waiting.isEmpty() ? new Possible(states, true)
                : known.computeIfAbsent(states, key -> new Possible(key, false));
    }

    Optional<Difference> search(MappedSpec included, int mostStates, long seed) {
        Map<Pair, @Nullable Pair> parents = new HashMap<>();
        Deque<Pair> waiting = new ArrayDeque<>();
        for (Node node : included.initial()) {
            Pair pair = new Pair(node, first(node.view));
            parents.put(pair, null);
            waiting.add(pair);
            if (pair.possible().isEmpty()) {
                return Optional.of(new Difference(List.of(node), true));
            }
        }
        for (int expanded = 0; !waiting.isEmpty() && expanded < mostStates && parents.size() < SUCCESSORS * mostStates; expanded++) {
            Pair from = waiting.remove();
            for (Node node : included.successors(from.node())) {
                Pair pair = new Pair(node, next(from.possible(), from.node().view, node.view));
                if (!parents.containsKey(pair)) {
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
        return exhaustive ? Optional.empty() : walks(included, mostStates, new Chance(seed));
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
        for (int walk = 0; walk < steps / WALK && seen.size() < SUCCESSORS * steps; walk++) {
            List<Node> path = new ArrayList<>(List.of(included.initial().get(chance.below(included.initial().size()))));
            Possible possible = first(path.get(0).view);
            for (Node at = path.get(0); path.size() < WALK && !included.successors(at).isEmpty(); at = path.get(path.size() - 1)) {
                for (Node node : included.successors(at)) {
                    Possible after = next(possible, at.view, node.view);
                    seen.add(new Pair(node, after));
                    if (after.isEmpty()) {
                        path.add(node);
                        return Optional.of(new Difference(path, !possible.isCut()));
                    }
                }
                Node chosen = included.successors(at).get(chance.below(included.successors(at).size()));
                possible = next(possible, at.view, chosen.view);
                path.add(chosen);
            }
        }
        return Optional.empty();
    }
}
