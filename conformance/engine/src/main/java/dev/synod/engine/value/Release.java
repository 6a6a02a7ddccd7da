package dev.synod.engine.value;

import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * The release of TLC whose {@link Order} the choices of one specification follow, and whether another release would have chosen
 * differently so far. Any thread may use it.
 */
@NullMarked
public final class Release {
    private final boolean later;
    private volatile boolean mattered;

    /** Follows the releases after the bundled one, or that one. */
    public Release(boolean later) {
        this.later = later;
    }

    /** Returns the order of this release. */
    public Order order() {
        return new Order(later);
    }

    /** Notes whether the other release would give another result than an order of this one has given. */
    public <T> void compare(Order used, T result, Function<Order, T> choice) {
        if (!mattered && used.hasComparedDomains() && !choice.apply(new Order(!later)).equals(result)) {
            mattered = true;
        }
    }

    /** Returns whether some choice so far would have been another in the other release. */
    public boolean hasMattered() {
        return mattered;
    }
}
