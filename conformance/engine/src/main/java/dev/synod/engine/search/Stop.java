package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.value.EvalException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Ends a search, from the place where the reason is found. */
@NullMarked
final class Stop extends RuntimeException {
    private static final long serialVersionUID = 1L;

    final SearchResult.Verdict verdict;
    final String reason;
    /** The last states of the behaviour. The first of them is an initial state, or one that the search has kept. */
    final transient List<State> last;

    Stop(SearchResult.Verdict verdict, String reason, List<State> last) {
        super(reason, null, false, false);
        this.verdict = verdict;
        this.reason = reason;
        this.last = last;
    }

    /** Returns the end for an evaluation that failed. */
    static Stop of(RuntimeException failure, List<State> last) {
        return new Stop(failure instanceof EvalException.FailedAssertion ? SearchResult.Verdict.ASSERTION : SearchResult.Verdict.UNKNOWN,
                String.valueOf(failure.getMessage()), last);
    }
}
