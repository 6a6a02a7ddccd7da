package dev.synod.course.refinement;

import dev.synod.course.refinement.MappedSpec.Node;
import dev.synod.engine.value.Value;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Searches a behaviour of one specification whose views, apart from repetitions, are those of no behaviour of another. It follows the
 * set of all states in which the other may be, so the two need not have corresponding states. A large instance is searched breadth first
 * up to a limit.
 */
@NullMarked
final class Inclusion {
    /** The most states that steps which leave the view unchanged may reach. */
    private static final int MOST_HIDDEN = 3_000;
    /** The search ends early where states have more successors than this on average. */
    static final int SUCCESSORS = 15;

    private final MappedSpec including;
    private final Map<Set<Node>, Possible> known = new HashMap<>();
    private final Map<Value, Possible> beginnings = new HashMap<>();
    private boolean exhaustive;

    /** The states of the including specification after some views, before any step that leaves the last one unchanged. */
    static final class Possible {
        private final Set<Node> states;
        /** Whether some states are missing, here or before, because hidden steps go on without end. */
        private boolean cut;
        /** These states, and those that hidden steps reach from them, once the steps after them are known. */
        private List<Node> closure = List.of();
        private @Nullable Map<Value, Possible> after;

        private Possible(Set<Node> states, boolean cut) {
            this.states = states;
            this.cut = cut;
        }

        Set<Node> states() {
            return states;
        }

        List<Node> closure() {
            return closure;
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

    /** A behaviour of the included specification, and the states in which the including one may be after it. */
    record Prefix(@Nullable Prefix before, Node node, Possible possible, int steps) {
        List<Node> path() {
            List<Node> path = new ArrayList<>();
            for (Prefix at = this; at != null; at = at.before) {
                path.add(at.node);
            }
            Collections.reverse(path);
            return path;
        }

        Difference difference() {
            return new Difference(path(), !possible.isCut());
        }
    }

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

    /** Returns one of some possible states, as if it were known to be the actual one. */
    Possible only(Node node) {
        return possible(Set.of(node), false);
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
            before.closure = List.copyOf(states);
        }
        return before.after;
    }

    private Possible possible(Set<Node> states, boolean cut) {
        return cut ? new Possible(states, true) : known.computeIfAbsent(states, key -> new Possible(key, false));
    }

    List<Prefix> starts(MappedSpec included) {
        return included.initial().stream().map(node -> new Prefix(null, node, first(node.view), 0)).toList();
    }

    Prefix extended(Prefix prefix, Node node) {
        return new Prefix(prefix, node, next(prefix.possible(), prefix.node().view, node.view), prefix.steps() + 1);
    }

    Optional<Difference> breadthFirst(MappedSpec included, int mostStates, Predicate<Value> followed, List<Prefix> reached) {
        Set<Pair> seen = new HashSet<>();
        List<Prefix> next = starts(included);
        for (int expanded = 0; ; expanded++) {
            for (Prefix prefix : next) {
                if (prefix.possible().isEmpty()) {
                    return Optional.of(prefix.difference());
                } else if (followed.test(prefix.node().view) && seen.add(new Pair(prefix.node(), prefix.possible()))) {
                    reached.add(prefix);
                }
            }
            exhaustive = expanded == reached.size();
            if (exhaustive || expanded == mostStates || reached.size() >= SUCCESSORS * mostStates) {
                return Optional.empty();
            }
            Prefix from = reached.get(expanded);
            next = included.successors(from.node()).stream().map(node -> extended(from, node)).toList();
        }
    }

    /** Returns whether a search finds a behaviour of both specifications in which the view changes so many times. */
    boolean hasCommonSteps(MappedSpec other, int steps, int mostStates) {
        List<Prefix> level = starts(other);
        for (int i = 0; i < steps; i++) {
            Set<Pair> seen = new HashSet<>();
            level = level.stream().flatMap(from -> other.successors(from.node()).stream()
                            .filter(node -> !node.view.equals(from.node().view)).map(node -> extended(from, node)))
                    .filter(next -> !next.possible().isEmpty() && seen.add(new Pair(next.node(), next.possible())))
                    .limit(mostStates).toList();
        }
        return !level.isEmpty();
    }

    /** Counts the views on behaviours that both specifications allow, until there are enough. */
    int commonViews(MappedSpec other, int enough, int mostStates) {
        Set<Value> views = new HashSet<>();
        Set<Pair> seen = new HashSet<>();
        Deque<Prefix> waiting = new ArrayDeque<>(starts(other));
        while (!waiting.isEmpty() && views.size() < enough && seen.size() < mostStates) {
            Prefix from = waiting.remove();
            if (!from.possible().isEmpty() && seen.add(new Pair(from.node(), from.possible()))) {
                views.add(from.node().view);
                other.successors(from.node()).forEach(node -> waiting.add(extended(from, node)));
            }
        }
        return views.size();
    }
}
