package dev.synod.prove.language;

import dev.synod.prove.logic.Deadline;
import dev.synod.prove.search.Search;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Ends the search on a leaf that is shown not to follow. The question is asked once, when the first short attempts have failed, and its
 * time is not taken from the search. So no proof is lost that the search would find.
 */
@NullMarked
final class EarlyEnd {
    private static final int ROUNDS = 2;
    private static final Duration SHORT = Duration.ofMillis(500);
    private static final Duration LONG = Duration.ofSeconds(2);

    private final Predicate<Duration> unprovable;
    private final Duration limit;
    private int rounds;
    private boolean asked;
    private boolean ended;

    /**
     * Prepares the question.
     *
     * @param unprovable tries for some time to show that the leaf does not follow
     * @param limit      the time for explaining a failure; with none, the question is not asked
     */
    EarlyEnd(Predicate<Duration> unprovable, Duration limit) {
        this.unprovable = unprovable;
        this.limit = limit;
        asked = limit.isZero();
    }

    static EarlyEnd never() {
        return new EarlyEnd(time -> false, Duration.ZERO);
    }

    /** Returns whether to stop after a round that has failed. A saturated search seldom succeeds, so the question then gets more time. */
    boolean afterRound(Search search) {
        if (!asked && (search.isSaturated() || ++rounds >= ROUNDS)) {
            asked = true;
            Duration time = Collections.min(search.isSaturated() ? List.of(LONG, limit.dividedBy(2)) : List.of(SHORT, limit.dividedBy(8)));
            ended = Deadline.aside(() -> unprovable.test(time));
        }
        return ended;
    }

    boolean hasEnded() {
        return ended;
    }
}
