package dev.synod.replay.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Guesses an order of a history's calls in which each, made alone, has the answer that it got. It goes through the history and
 * puts each call into the order when it ends, at the latest place where it makes no difference to the calls behind it, or at the
 * end; if need be, together with calls that have not ended yet. The orders that seem best are kept, a few for each state to which
 * they lead. Where all fail, it goes back some way and keeps more.
 *
 * <p>Many linearizable histories have too many orders to look at all, and nearly all of these are right for long. Whoever asks
 * must check what is found, and that nothing is found says nothing.
 */
@NullMarked
final class InsertionSearch {
    /** The number of orders that are kept for each state to which they lead. */
    private static final int WIDTH = 4;
    private static final int MOST_ORDERS = 16;
    /** The number of calls that are put into an order together, or fewer, before the search has gone back. */
    private static final int REACH = 3;
    /**
     * The number of events by which the search goes back first; it doubles each further time. No orders are kept of more than
     * {@link #FURTHEST_BACK} events.
     */
    private static final int BACK = 40;
    private static final int FURTHEST_BACK = 2_000;
    private static final int MAX_TRIES = 20;
    private static final int MAX_HARD = 4;
    /** The cost of a call without a place that no later call can make possible. */
    private static final int HOPELESS = 100;
    private static final BitSet NO_CALLS = new BitSet();

    /** A call in an order, and the state behind it. */
    private static final class Link {
        private final int call;
        private final int after;
        private final @Nullable Link before;

        Link(int call, int after, @Nullable Link before) {
            this.call = call;
            this.after = after;
            this.before = before;
        }

        /** Returns the link before this one; the empty order precedes itself. */
        Link previous() {
            return before == null ? this : before;
        }
    }

    /** An order of some calls. */
    private static final class Order {
        private final Link last;
        /** A hash of the set of calls. */
        private final long calls;
        /** A hash of the set of calls that have no place yet. */
        private long placeless;
        private int cost;

        /** The calls without a response that are in it. */
        private BitSet unanswered = NO_CALLS;

        Order(Link last, long calls) {
            this.last = last;
            this.calls = calls;
        }
    }

    private final History history;
    private final StepTable<?> steps;
    /** The calls that have begun and not ended, by their ends. */
    private final List<Integer> pending = new ArrayList<>();
    /** How often the search went back from this event. */
    private int hard;

    private InsertionSearch(History history, StepTable<?> steps) {
        this.history = history;
        this.steps = steps;
    }

    /** Returns a linearization from the first initial state, or null if none was found within some steps of the specification. */
    static <S> @Nullable Linearized<S> run(History history, Sequential<S> specification, long effort) {
        if (history.hasTies() || specification.initial().isEmpty()) {
            return null;
        }
        StepTable<S> steps = new StepTable<>(history, specification, effort);
        Link last = new InsertionSearch(history, steps).find();
        if (last == null || !specification.mayEnd(steps.state(last.after))) {
            return null;
        }
        Deque<Link> links = new ArrayDeque<>();
        for (Link link = last; link.before != null; link = link.previous()) {
            links.addFirst(link);
        }
        Linearized<S> order = Linearized.from(steps.state(0));
        for (Link link : links) {
            order = order.then(link.call, steps.state(link.after));
        }
        return order;
    }

    private @Nullable Link find() {
        List<Order> orders = List.of(new Order(new Link(StepTable.NONE, 0, null), 0));
        List<List<Order>> before = new ArrayList<>();
        int furthest = 0;
        int tries = 0;
        for (int event = 0; event < history.events(); event++) {
            if (steps.isExhausted()) {
                return null;
            }
            before.subList(event, before.size()).clear();
            before.add(orders);
            if (event >= FURTHEST_BACK) {
                before.set(event - FURTHEST_BACK, null);
            }
            int call = ~history.at(event);
            if (call < 0) {
                pending(~call);
                continue;
            }
            hard = event > furthest + BACK ? 0 : hard;
            List<Order> next = new ArrayList<>();
            for (Order order : orders) {
                put(call, order, next);
            }
            pending.remove((Integer) call);
            if (next.isEmpty()) {
                if (++tries > MAX_TRIES || !isPossible(call)) {
                    return null;
                }
                furthest = Math.max(furthest, event);
                event = Math.max(0, event - (BACK << Math.min(hard++, MAX_HARD)));
                orders = before.get(event);
                if (orders == null) {
                    return null;
                }
                pending.clear();
                for (int i = 0; i < history.size() && history.start(i) < event; i++) {
                    if (history.end(i) >= event) {
                        pending(i);
                    }
                }
                event--;
            } else {
                orders = best(next, event);
            }
        }
        return orders.get(0).last;
    }

    private void pending(int call) {
        if (history.isPending(call) && steps.changesNothing(call)) {
            return;
        }
        int at = 0;
        while (at < pending.size() && history.end(pending.get(at)) < history.end(call)) {
            at++;
        }
        pending.add(at, call);
    }

    // -- putting a call into an order ------------------------------------------------------------------------------

    /** Returns whether a call may come before a link: the link's call, or one behind it, has not ended when the call begins. */
    private boolean mayPrecede(int call, Link link) {
        return link.before != null && history.end(link.call) > history.start(call);
    }

    private boolean isIn(Order order, int call) {
        if (history.isPending(call)) {
            return order.unanswered.get(call);
        }
        Link link = order.last;
        while (mayPrecede(call, link) && link.call != call) {
            link = link.previous();
        }
        return link.call == call;
    }

    /** Returns whether the calls behind have the same effects though the state before them is another; null for none. */
    private boolean isSame(@Nullable Link next, int state) {
        return next == null || steps.after(next.call, state) == next.after;
    }

    /** Finds the places in an order at which a call that ends may have had its effect. */
    private void put(int call, Order order, List<Order> found) {
        if (isIn(order, call)) {
            found.add(order);
            return;
        }
        List<Link> behind = new ArrayList<>();
        boolean last = false;
        for (Link link = order.last; ; link = link.previous()) {
            Link next = behind.isEmpty() ? null : behind.get(behind.size() - 1);
            int state = steps.after(call, link.after);
            if (state != StepTable.NONE && isSame(next, state)) {
                found.add(order(order, link, List.of(call), behind));
                if (hard == 0 && (next != null || state == link.after)) {
                    return;
                }
                last |= next == null;
            }
            if (!mayPrecede(call, link)) {
                break;
            }
            behind.add(link);
        }
        if (steps.isOptional(call)) {
            found.add(order);
            return;
        }
        List<Integer> others = pending.stream().filter(p -> p != call && !isIn(order, p)).toList();
        int until = Integer.MAX_VALUE;
        Link link = order.last;
        for (int i = 0; i <= behind.size(); i++) {
            List<Integer> group = i == 0 && last && hard == 0 ? null
                    : group(call, others, link, i == 0 ? null : behind.get(i - 1), until);
            if (group != null) {
                found.add(order(order, link, group, behind.subList(0, i)));
                if (i > 0) {
                    return;
                }
            }
            until = Math.min(until, link.before == null ? until : history.end(link.call));
            link = link.previous();
        }
    }

    /** Returns an order with some more calls behind a link, and behind them those that were there. */
    private Order order(Order order, Link at, List<Integer> group, List<Link> behind) {
        Link last = at;
        long all = order.calls;
        for (int call : group) {
            last = new Link(call, steps.after(call, last.after), last);
            all ^= hash(call);
        }
        for (int i = behind.size() - 1; i >= 0; i--) {
            last = new Link(behind.get(i).call, behind.get(i).after, last);
        }
        Order longer = new Order(last, all);
        longer.unanswered = order.unanswered;
        for (int call : group) {
            if (history.isPending(call)) {
                longer.unanswered = (BitSet) longer.unanswered.clone();
                longer.unanswered.set(call);
            }
        }
        return longer;
    }

    /**
     * Returns the fewest calls that may come behind a link, a given one among them.
     *
     * @param others the calls that may be among them
     * @param next   what is behind the link now and is to stay as it is, or null
     * @param until  where the first ends of the calls behind
     * @return null if there are none
     */
    private @Nullable List<Integer> group(int call, List<Integer> others, Link at, @Nullable Link next, int until) {
        Set<List<Object>> seen = new HashSet<>();
        Deque<Link> open = new ArrayDeque<>(List.of(at));
        for (int length = 1; length <= REACH + hard; length++) {
            for (int left = open.size(); left > 0; left--) {
                Link link = open.remove();
                boolean has = isBetween(at, link, call);
                for (int i = has ? 0 : -1; i < others.size(); i++) {
                    int other = i < 0 ? call : others.get(i);
                    int state = history.start(other) > until ? StepTable.NONE : steps.after(other, link.after);
                    if (state == StepTable.NONE || state == link.after && i >= 0 || isBetween(at, link, other)) {
                        continue;
                    }
                    Link longer = new Link(other, state, link);
                    if ((has || i < 0) && (hard == 0 || length > 1) && isSame(next, state)) {
                        List<Integer> group = new ArrayList<>();
                        for (Link l = longer; l != at; l = l.previous()) {
                            group.add(0, l.call);
                        }
                        return group;
                    } else if (seen.add(List.of(state, has || i < 0))) {
                        open.add(longer);
                    }
                }
            }
        }
        return null;
    }

    private static boolean isBetween(Link at, Link last, int call) {
        Link link = last;
        while (link != at && link.call != call) {
            link = link.previous();
        }
        return link != at;
    }

    // -- which orders are kept -------------------------------------------------------------------------------------

    private List<Order> best(List<Order> orders, int event) {
        for (Order order : orders) {
            order.cost = 0;
            order.placeless = 0;
            for (int call : pending) {
                if (!steps.isOptional(call) && !hasPlace(call, order.last)) {
                    order.cost += isHopeless(call, order, event) ? HOPELESS : 1;
                    order.placeless ^= hash(call);
                }
            }
        }
        orders.sort(Comparator.comparingInt(order -> order.cost));
        int more = Math.min(hard, MAX_HARD);
        Map<Integer, Integer> kept = new HashMap<>();
        Set<List<Object>> seen = new HashSet<>();
        return orders.stream().filter(order -> seen.add(List.of(order.last.after, order.calls, order.placeless))
                && kept.merge(order.last.after, 1, Integer::sum) <= WIDTH << more).limit(MOST_ORDERS << more).toList();
    }

    /** Returns whether a call is in an order or could be without an effect on the calls behind it. */
    private boolean hasPlace(int call, Link last) {
        Link next = null;
        for (Link link = last; ; link = link.previous()) {
            int state = steps.after(call, link.after);
            if (link.call == call || state != StepTable.NONE && isSame(next, state)) {
                return true;
            } else if (!mayPrecede(call, link)) {
                return false;
            }
            next = link;
        }
    }

    /** Returns whether no call outside the order is known to lead to a state in which a call is possible. */
    private boolean isHopeless(int call, Order order, int event) {
        for (int other : pending) {
            if (makesPossible(other, call) && !isIn(order, other)) {
                return false;
            }
        }
        for (int i = event + 1; i < Math.min(history.end(call), history.events()); i++) {
            if (history.at(i) >= 0 && makesPossible(history.at(i), call)) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a call is possible in the first state or in one to which a call is known to lead. */
    private boolean isPossible(int call) {
        return steps.after(call, 0) != StepTable.NONE
                || IntStream.range(0, history.size()).anyMatch(other -> makesPossible(other, call));
    }

    private boolean makesPossible(int other, int call) {
        return steps.result(other) != StepTable.NONE && steps.after(call, steps.result(other)) != StepTable.NONE;
    }

    private static long hash(int call) {
        long hash = (call + 1) * 0x9E3779B97F4A7C15L;
        hash = (hash ^ hash >>> 32) * 0xD6E8FEB86659FD93L;
        return hash ^ hash >>> 29;
    }
}
