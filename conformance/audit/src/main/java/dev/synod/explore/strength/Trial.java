package dev.synod.explore.strength;

import dev.synod.engine.search.SearchResult;
import dev.synod.engine.search.SearchResult.Verdict;
import dev.synod.engine.value.EvalException;
import dev.synod.tlc.Words;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What one model says about one mutant.
 *
 * @param detail    what killed it, or else an explanation of the status
 * @param violation how it was killed; null if it was not
 */
@NullMarked
public record Trial(Status status, String detail, @Nullable Verdict violation) {

    /** The possible results. Of those of several models, the first in this order counts. */
    public enum Status {
        /** A property, an assertion or the deadlock check fails. */
        KILLED,
        /** The search reached a limit. */
        UNDECIDED,
        /** The behaviours differ, and a complete search finds nothing. */
        SURVIVED,
        /** The mutant cannot be evaluated or has no fair behaviour, which says nothing about the properties. */
        INVALID,
        /** No reachable step differs. */
        EQUIVALENT;

        /** Returns the word in reports. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    Trial(Status status, String detail) {
        this(status, detail.strip().replaceAll("\\s+", " "), null);
    }

    static Trial of(SearchResult found) {
        Verdict verdict = found.verdict();
        if (verdict.isUndecided()) {
            return found.failure() == null ? new Trial(Status.UNDECIDED, found.reason()) : of(found.failure());
        }
        return switch (verdict) {
            case SAFE -> {
                String vacuous = found.distinct() == 0 ? "there is no initial state" : found.reason();
                yield vacuous.isEmpty() ? new Trial(Status.SURVIVED, Words.of(found.distinct(), "state"))
                        : new Trial(Status.INVALID, vacuous);
            }
            case ASSUMPTION -> new Trial(Status.INVALID, found.reason() + " does not hold");
            case ASSERTION -> new Trial(Status.KILLED, "an assertion", verdict);
            case DEADLOCK -> new Trial(Status.KILLED, "the deadlock check", verdict);
            default -> new Trial(Status.KILLED, found.reason(), verdict);
        };
    }

    static Trial of(EvalException failure) {
        return new Trial(failure.isOfSpecification() ? Status.INVALID : Status.UNDECIDED, failure.reason());
    }

    /** Returns the invariant or property that killed the mutant; empty if none did. */
    public Optional<String> property() {
        return violation == null || violation == Verdict.ASSERTION || violation == Verdict.DEADLOCK
                ? Optional.empty() : Optional.of(detail);
    }
}
