package dev.synod.replay.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The calls without a response that have started so far. They have no deadline, so those of one kind are interchangeable, and each can
 * wait until right before a call that has a response. Such a sequence of pending calls is a <i>detour</i>.
 */
@NullMarked
final class PendingCalls<S> {
    /** A detour, linked from its last call. The empty one has the call -1. */
    static final class Detour<S> {
        final @Nullable Detour<S> previous;
        final int call;
        final S state;
        final Usage usage;
        final int length;

        Detour(@Nullable Detour<S> previous, int call, S state, Usage usage) {
            this.previous = previous;
            this.call = call;
            this.state = state;
            this.usage = usage;
            length = previous == null ? 0 : previous.length + 1;
        }
    }

    private final Sequential<S> specification;
    private final Effort effort;
    private final @Nullable CellRoutes routes;
    /** The calls of each kind, in the order of their starts. They are used in that order. */
    private final List<List<Integer>> calls = new ArrayList<>();
    private final Map<Object, Integer> kinds = new HashMap<>();
    private int total;
    private @Nullable Detour<S> closedFrom;
    private List<Detour<S>> closure = List.of();

    PendingCalls(Sequential<S> specification, Effort effort) {
        this.specification = specification;
        this.effort = effort;
        routes = specification instanceof Cell cell ? new CellRoutes(cell, calls, effort) : null;
    }

    /** Adds a call that has started, unless it can change nothing. */
    void add(int call) {
        if (specification.role(call) == Sequential.Role.READ) {
            return;
        }
        int kind = kinds.computeIfAbsent(Objects.requireNonNull(specification.kind(call)), key -> calls.size());
        if (kind == calls.size()) {
            calls.add(new ArrayList<>());
        }
        calls.get(kind).add(call);
        total++;
        closedFrom = null;
        if (routes != null) {
            routes.added(kind);
        }
    }

    /** Returns the detours, other than the empty one, that a call may need. The call need not be allowed after each. */
    List<Detour<S>> before(int call, S state, Usage usage) {
        if (total == 0 || specification.role(call) == Sequential.Role.OVERWRITE) {
            return List.of();
        }
        Detour<S> start = new Detour<>(null, -1, state, usage);
        List<List<Integer>> known = routes == null ? null : routes.before(call, state, usage);
        if (routes != null && known != null) {
            return known.isEmpty() ? List.of() : along(known, start, routes.amount(call, state));
        } else if (specification.role(call) == Sequential.Role.READ) {
            // What comes after the first state that allows a read can as well come after the read.
            return explore(start, reached -> specification.after(reached, call).isEmpty());
        } else if (closedFrom == null || closedFrom.usage != usage || !closedFrom.state.equals(state)) {
            closure = explore(start, reached -> true);
            closedFrom = start;
        }
        return closure;
    }

    /** Returns the detours by some sequences of kinds, which all lead to one state. */
    private List<Detour<S>> along(List<List<Integer>> routes, Detour<S> start, long amount) {
        List<Detour<S>> found = new ArrayList<>();
        for (List<Integer> route : routes) {
            Detour<S> detour = start;
            for (int kind : route) {
                int call = calls.get(kind).get(detour.usage.of(kind));
                detour = new Detour<>(detour, call, specification.after(detour.state, call).get(0), detour.usage.plus(kind, price(call)));
            }
            if (effort.merges()) {
                Usage certain = routes.size() == 1 ? detour.usage : start.usage;
                return List.of(new Detour<>(start, detour.call, detour.state, certain.adding(amount)));
            } else if (found.size() == effort.alternatives) {
                effort.dropped = true;
                break;
            }
            found.add(detour);
        }
        return found;
    }

    /** An overwrite can be used in every state, so it is worth more. */
    private int price(int call) {
        return specification.role(call) == Sequential.Role.OVERWRITE ? 3 : 2;
    }

    /** Searches breadth-first, and drops a detour if another reaches its state with a part of its calls. Merged detours use up nothing. */
    private List<Detour<S>> explore(Detour<S> start, Predicate<S> goOn) {
        List<Detour<S>> found = new ArrayList<>(List.of(start));
        Map<S, List<Usage>> reached = new HashMap<>();
        reached.put(start.state, List.of(start.usage));
        for (int i = 0; i < found.size() && !effort.isExhausted(); i++) {
            Detour<S> from = found.get(i);
            if (from.length == total || !goOn.test(from.state)) {
                continue;
            }
            for (int kind = 0; kind < calls.size(); kind++) {
                if (from.usage.of(kind) < calls.get(kind).size()) {
                    extend(from, kind, reached, found);
                }
            }
            effort.hold(found.size());
        }
        return found.subList(1, found.size());
    }

    private void extend(Detour<S> from, int kind, Map<S, List<Usage>> reached, List<Detour<S>> found) {
        int call = calls.get(kind).get(from.usage.of(kind));
        Sequential.Role role = specification.role(call);
        if (role == Sequential.Role.OVERWRITE ? from.length > 0 : specification.isSink(from.state)) {
            return;
        }
        effort.spend(1);
        for (S state : specification.after(from.state, call)) {
            if (state.equals(from.state)) {
                continue;
            }
            Usage usage = effort.merges() ? from.usage : from.usage.plus(kind, price(call));
            List<Usage> others = reached.computeIfAbsent(state, none -> new ArrayList<>());
            effort.spend(others.size() / 8);
            if (others.stream().anyMatch(other -> other.isWithin(usage))) {
                continue;
            } else if (!effort.merges() && others.size() == effort.alternatives) {
                effort.dropped = true;
                continue;
            }
            others.add(usage);
            found.add(new Detour<>(from, call, state, usage));
        }
    }

    /** Returns whether a call reaches a state also if the last call of its detour is left out, or comes after it. */
    boolean canPostpone(Detour<S> detour, int call, S result) {
        if (effort.merges()) {
            return false;
        }
        return specification.after(Objects.requireNonNull(detour.previous).state, call).stream()
                .anyMatch(early -> early.equals(result) || specification.after(early, detour.call).contains(result));
    }
}
