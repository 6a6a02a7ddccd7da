package dev.synod.replay.history;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on a history.
 *
 * @param <S> the states
 */
@NullMarked
public sealed interface Linearizability<S> {
    /** Returns this verdict with its orders replayed on a more exact specification; null if that does not allow one of them. */
    default <T> @Nullable Linearizability<T> on(Sequential<T> exact) {
        if (this instanceof Yes<S> yes) {
            Linearized<T> order = Linearized.following(yes.order().calls(), exact);
            return order == null ? null : new Yes<>(order);
        } else if (this instanceof No<S> no) {
            List<Linearized<T>> attempts = no.attempts().stream()
                    .flatMap(order -> Stream.ofNullable(Linearized.following(order.calls(), exact))).toList();
            return attempts.size() < no.attempts().size() ? null : new No<>(no.event(), attempts);
        }
        return new Unknown<>(((Unknown<S>) this).event());
    }

    /** The history has this linearization. */
    record Yes<S>(Linearized<S> order) implements Linearizability<S> {}

    /**
     * The history has no linearization.
     *
     * @param event    the response that cannot be explained, or the number of events if no linearization may end where it does
     * @param attempts some linearizations of the events before it; empty if none was found
     */
    record No<S>(int event, List<Linearized<S>> attempts) implements Linearizability<S> {}

    /** A limit was reached at an event. */
    record Unknown<S>(int event) implements Linearizability<S> {}
}
