package dev.synod.replay.history;

import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** What the results of calls say about the {@linkplain Sequential#revision revision}: it is never above one that a call still needs. */
@NullMarked
final class RevisionLimits {
    private final History history;
    private final long[] limits;
    /** For each event, the limit of the calls that start at it or later. */
    private final long[] ahead;

    RevisionLimits(History history, Sequential<?> specification) {
        this.history = history;
        limits = new long[history.size()];
        long reached = Long.MIN_VALUE;
        for (int event = 0; event < history.events(); event++) {
            int call = history.at(event);
            if (call >= 0) {
                // A call that goes back in time sets no limit. It then fails itself, and no earlier call is blamed.
                long last = specification.lastRevision(call);
                limits[call] = history.isPending(call) || last < reached ? Long.MAX_VALUE : last;
            } else if (limits[~call] != Long.MAX_VALUE) {
                reached = limits[~call] + (specification.role(~call) == Sequential.Role.READ ? 0 : 1);
            }
        }
        ahead = new long[history.events() + 1];
        ahead[history.events()] = Long.MAX_VALUE;
        for (int event = history.events() - 1; event >= 0; event--) {
            ahead[event] = Math.min(ahead[event + 1], history.at(event) >= 0 ? of(history.at(event)) : Long.MAX_VALUE);
        }
    }

    /** Returns the limit until a call has taken effect. */
    long of(int call) {
        return limits[call];
    }

    long from(int event) {
        return ahead[event];
    }

    /** Returns the first response from an event on whose call a revision rules out, among the calls that pass a test; -1 if none. */
    int missed(long revision, int event, IntPredicate among) {
        return IntStream.range(event, history.events())
                .filter(at -> history.at(at) < 0 && of(~history.at(at)) < revision && among.test(~history.at(at))).findFirst().orElse(-1);
    }
}
