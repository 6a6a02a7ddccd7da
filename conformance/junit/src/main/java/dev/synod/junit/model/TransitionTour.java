package dev.synod.junit.model;

import dev.synod.engine.State;
import dev.synod.engine.value.LimitException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Chooses calls until each enabled call has been made in each state that the object reaches. The graph is learned from the runs, because
 * the object decides which of the allowed outcomes occur. A run continues while an untried call is nearby.
 */
@NullMarked
final class TransitionTour {
    private static final int MAX_STATES = 100_000;
    private static final int NEARBY = 64;
    /** How often a nondeterministic object may leave the route to one state before that state is given up. */
    private static final int MAX_DETOURS = 100;

    private static final class Node {
        final Deque<Call> untried;
        final Map<Node, Call> edges = new LinkedHashMap<>();
        /** The run that first reached it, which a deterministic object repeats even if it has state that is not observed. */
        @Nullable Path discovery;
        final Set<Call> refused = new HashSet<>();
        int detours;

        Node(List<Call> enabled) {
            untried = new ArrayDeque<>(enabled);
        }

        boolean isWanted() {
            return !untried.isEmpty() && detours < MAX_DETOURS;
        }
    }

    /** A path by its last step. The empty path has no call. */
    private static final class Path {
        final @Nullable Path before;
        final @Nullable Call call;
        final Node end;

        Path(@Nullable Path before, @Nullable Call call, Node end) {
            this.before = before;
            this.call = call;
            this.end = end;
        }
    }

    private final Transitions transitions;
    private final Map<Set<State>, Node> nodes = new HashMap<>();
    /** Shortest paths from the start to states with untried calls. They are computed together, which keeps the tour nearly linear. */
    private final Deque<Path> targets = new ArrayDeque<>();
    private final Deque<Path> route = new ArrayDeque<>();
    private @Nullable Path run;
    private @Nullable Call last;

    TransitionTour(Transitions transitions) {
        this.transitions = transitions;
    }

    /** Returns the next call of a run, or null to end it. The tour is over when a run ends before its first call. */
    @Nullable Call next(Set<State> states, List<Call> refusable) {
        Node here = nodes.computeIfAbsent(states, key -> new Node(transitions.enabled(key, true)));
        if (nodes.size() > MAX_STATES) {
            throw new LimitException("the model has more than " + MAX_STATES + " states, too many to cover every transition");
        }
        // A refused call stays in its state, so it is no part of a route.
        for (Call call : refusable) {
            if (here.refused.add(call)) {
                return call;
            }
        }
        if (run != null && last != null) {
            run.end.edges.putIfAbsent(here, last);
        }
        run = new Path(last == null ? null : run, last, here);
        if (here.discovery == null) {
            here.discovery = run;
        }
        if (!route.isEmpty() && !route.getFirst().end.equals(here)) {
            route.getLast().end.detours++;
            route.clear();
        }
        route.poll();
        if (route.isEmpty() && here.untried.isEmpty()) {
            for (Path path = states.isEmpty() ? fromStart(here) : nearby(here); path != null && path.call != null; path = path.before) {
                route.addFirst(path);
            }
        }
        last = route.isEmpty() ? here.untried.poll() : route.getFirst().call;
        return last;
    }

    private @Nullable Path nearby(Node here) {
        return search(here, NEARBY).stream().filter(path -> path.end.detours == 0).findFirst().orElse(null);
    }

    private @Nullable Path fromStart(Node start) {
        while (!targets.isEmpty() && !targets.getFirst().end.isWanted()) {
            targets.remove();
        }
        if (targets.isEmpty()) {
            targets.addAll(search(start, Integer.MAX_VALUE));
        }
        Path shortest = targets.peek();
        return shortest == null || shortest.end.detours % 2 == 0 ? shortest : shortest.end.discovery;
    }

    /** Returns shortest paths to the wanted states among the nearest ones. */
    private static List<Path> search(Node start, int limit) {
        Map<Node, Path> reached = new LinkedHashMap<>(Map.of(start, new Path(null, null, start)));
        Deque<Path> left = new ArrayDeque<>(reached.values());
        while (!left.isEmpty() && reached.size() < limit) {
            Path path = left.remove();
            path.end.edges.forEach((to, call) -> reached.computeIfAbsent(to, key -> {
                left.add(new Path(path, call, to));
                return left.getLast();
            }));
        }
        return reached.values().stream().filter(path -> path.end.isWanted()).toList();
    }

    /** Returns the number of calls that could not be made because the object did not return to their state. */
    int missed() {
        return nodes.values().stream().mapToInt(node -> node.untried.size()).sum();
    }

    /** Returns the number of states that were reached. */
    int states() {
        return nodes.size() - 1;
    }
}
