package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.value.EvalException;
import dev.synod.spec.resolved.Position;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Ends a search, from the place where the reason is found. */
@NullMarked
final class Stop extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final SearchResult.Verdict verdict;
    final String reason;
    /** The last states of the behaviour. The first of them is an initial state, or one that the search has kept. */
    final transient List<State> last;
    final @Nullable EvalException failure;

    Stop(SearchResult.Verdict verdict, String reason, List<State> last) {
        this(verdict, reason, last, null);
    }

    private Stop(SearchResult.Verdict verdict, String reason, List<State> last, @Nullable EvalException failure) {
        super(reason, null, false, false);
        this.failure = failure;
        this.verdict = verdict;
        this.reason = reason;
        this.last = last;
    }

    static Stop outOfTime() {
        return new Stop(SearchResult.Verdict.OUT_OF_TIME, "the search takes too long", List.of());
    }

    static Stop ofAssumption(Position at, EvalException failure) {
        return new Stop(SearchResult.Verdict.ASSUMPTION, "the assumption at " + at, List.of(), failure);
    }

    /** Returns the end for an evaluation that failed. */
    static Stop of(RuntimeException failure, List<State> last) {
        return new Stop(failure instanceof EvalException.FailedAssertion ? SearchResult.Verdict.ASSERTION : SearchResult.Verdict.UNKNOWN,
                String.valueOf(failure.getMessage()), last, failure instanceof EvalException error ? error : null);
    }
}
