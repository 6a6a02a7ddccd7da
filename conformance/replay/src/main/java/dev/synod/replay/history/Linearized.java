package dev.synod.replay.history;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of calls that the specification allows, as a list that is linked from its last call.
 *
 * @param <S> the states
 */
@NullMarked
public final class Linearized<S> {
    private final @Nullable Linearized<S> previous;
    private final int call;
    private final S state;

    Linearized(@Nullable Linearized<S> previous, int call, S state) {
        this.previous = previous;
        this.call = call;
        this.state = state;
    }

    /** Returns the empty sequence in a state. */
    public static <S> Linearized<S> from(S initial) {
        return new Linearized<>(null, -1, initial);
    }

    /** Returns this sequence with one more call. */
    public Linearized<S> then(int next, S after) {
        return new Linearized<>(this, next, after);
    }

    /** Takes some calls in their order, each to the last of its successors; null if one has none. */
    public static <S> @Nullable Linearized<S> following(List<Integer> calls, Sequential<S> specification) {
        Linearized<S> order = from(specification.initial().get(0));
        for (int call : calls) {
            List<S> after = specification.after(order.state(), call);
            if (after.isEmpty()) {
                return null;
            }
            order = order.then(call, after.get(after.size() - 1));
        }
        return order;
    }

    /** Returns the last call, or -1 if the sequence is empty. */
    public int call() {
        return call;
    }

    /** Returns the state after the last call. */
    public S state() {
        return state;
    }

    /** Returns all prefixes, from the empty one to this one. */
    public List<Linearized<S>> prefixes() {
        Deque<Linearized<S>> all = new ArrayDeque<>();
        for (Linearized<S> prefix = this; prefix != null; prefix = prefix.previous) {
            all.addFirst(prefix);
        }
        return List.copyOf(all);
    }

    /** Returns the calls in their order. */
    public List<Integer> calls() {
        return prefixes().stream().skip(1).map(Linearized::call).toList();
    }
}
