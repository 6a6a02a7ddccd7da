package dev.synod.spec.finding;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** The kinds of findings. Their ids appear in reports and caches, so none may be renamed. Each has a row in {@code findings.md}. */
@NullMarked
public enum FindingKind {
    // Modules
    SYNTAX_ERROR(Severity.ERROR),
    SEMANTIC_ERROR(Severity.ERROR),
    STALE_TRANSLATION(Severity.ERROR),
    WRONG_TRANSLATION(Severity.ERROR),
    UNTRANSLATED_ALGORITHM(Severity.WARNING),
    AMBIGUOUS_NAME(Severity.ERROR),
    IGNORED_TEXT(Severity.ERROR),
    TRANSLATOR_WARNING(Severity.WARNING),
    LOST_FAIRNESS(Severity.WARNING),
    PARSER_WARNING(Severity.WARNING),
    IGNORED_FILE(Severity.WARNING),
    UNUSED_JAVA_OVERRIDE(Severity.WARNING),
    IGNORED_CONJUNCT(Severity.ERROR),
    INCOMPLETE_SUBSCRIPT(Severity.WARNING),

    // Constants and configurations
    MISSING_CONSTANT(Severity.ERROR),
    IGNORED_VALUE(Severity.ERROR),
    UNUSED_VALUE(Severity.WARNING),
    INVALID_OVERRIDE(Severity.ERROR),
    LOST_OVERRIDE(Severity.ERROR),
    UNDEFINED_NAME(Severity.ERROR),
    WRONG_LEVEL(Severity.ERROR),
    FALSE_ASSUMPTION(Severity.ERROR),
    CONSTANT_PROPERTY(Severity.WARNING),
    INITIAL_PROPERTY(Severity.WARNING),
    TAUTOLOGY(Severity.WARNING),
    NOT_HONOURED(Severity.WARNING),

    // Results
    NOT_ANALYZED(Severity.WARNING),
    RANDOM_CONSTANT(Severity.WARNING),
    INVALID_REDUCTION(Severity.WARNING),
    UNTESTED_REDUCTION(Severity.WARNING),
    UNCONFIRMED_RESULT(Severity.WARNING),
    LIMITED_CHECK(Severity.NOTE),
    LEFT_OUT(Severity.NOTE),
    STACK_OVERFLOW(Severity.NOTE),
    STATE_GROWTH(Severity.NOTE),
    UNCONFIRMED_PROOF(Severity.WARNING),
    UNCHECKED_DEFINEDNESS(Severity.NOTE),
    IMPURE_OPERATOR(Severity.WARNING),
    EQUAL_CHOICES(Severity.WARNING),
    FAILING_MODEL(Severity.WARNING),
    IGNORED_CITATION(Severity.WARNING),
    NO_INDUCTION(Severity.WARNING),

    // Traces
    UNLOGGED_VARIABLE(Severity.WARNING),
    UNLOGGED_ARGUMENT(Severity.WARNING),
    UNLOGGED_INITIAL_VALUE(Severity.WARNING),
    MID_RUN_START(Severity.WARNING),
    UNSEEN_ROW(Severity.WARNING),
    MISSING_STEPS(Severity.WARNING),
    INCOMPLETE_TRACE(Severity.WARNING),
    TRUNCATED_LINE(Severity.WARNING),
    UNREPLAYED_EVENTS(Severity.WARNING),
    IMPOSSIBLE_STEP(Severity.WARNING),
    NO_SUCCESSFUL_CALL(Severity.WARNING),
    EARLIER_SPECIFICATION(Severity.WARNING),
    AMBIGUOUS_CONSTANT(Severity.WARNING),
    RELEASE_DEPENDENT_CHOICE(Severity.WARNING),
    PARTLY_KNOWN_DIVERGENCE(Severity.WARNING),
    TYPE_MISMATCH(Severity.WARNING),
    SKIPPED_STEP(Severity.WARNING),
    LINE_ORDER(Severity.WARNING),
    MERGED_ORDER(Severity.WARNING),
    SLOW_GUARD(Severity.NOTE),
    INPUT_WARNING(Severity.WARNING),
    PENDING_CALLS(Severity.NOTE),
    SKIPPED_CALLS(Severity.NOTE),

    // Logs
    UNCHECKED_FIELD(Severity.WARNING),
    VALUE_FROM_LOG(Severity.WARNING),
    UNMATCHED_SELECTOR(Severity.WARNING),

    // Vacuity
    DEAD_ACTION(Severity.WARNING),
    DEAD_BRANCH(Severity.WARNING),
    UNUSED_ACTION(Severity.WARNING),
    VACUOUS_CONDITION(Severity.WARNING),
    EMPTY_DOMAIN(Severity.WARNING),
    ABSENT_VALUE(Severity.WARNING),
    UNFALSIFIABLE_INVARIANT(Severity.WARNING),
    NO_STATE_CHANGE(Severity.WARNING),
    FALSE_INSTANCE_ASSUMPTION(Severity.WARNING),
    RANDOM_VALUE(Severity.WARNING),
    FAIRNESS_OUTSIDE_NEXT(Severity.WARNING),
    VACUITY_UNDECIDED(Severity.NOTE),
    ACCEPTED_FINDING(Severity.NOTE),
    OBSOLETE_ACCEPTANCE(Severity.WARNING),
    INVALID_ACCEPTANCE(Severity.WARNING),
    EDITED_TRANSLATION(Severity.NOTE),

    // Model checkers
    VACUOUS_LIVENESS(Severity.WARNING),
    PERHAPS_VACUOUS_LIVENESS(Severity.WARNING),
    LIVENESS_UNDER_SYMMETRY(Severity.WARNING),
    CHECKER_NOTE(Severity.NOTE),
    CHECKER_WARNING(Severity.WARNING),
    CHANGED_AND_UNCHANGED(Severity.WARNING),
    EXCEPT_OUTSIDE_DOMAIN(Severity.WARNING),
    UNDEFINED_ELEMENT(Severity.WARNING),
    LIVENESS_UNDER_CONSTRAINT(Severity.WARNING),
    TRIVIAL_SYMMETRY(Severity.WARNING),
    MISSING_PROPERTY(Severity.ERROR),
    COUNTEREXAMPLE(Severity.NOTE),
    SHARED_PROCESS_ID(Severity.ERROR),
    PAIRED_MODULE(Severity.NOTE),
    FAILED_POSTCONDITION(Severity.NOTE),
    CAUSE(Severity.NOTE),
    REJECTED_EVENT(Severity.NOTE),
    PROPERTY_COMMENT(Severity.NOTE),
    CHANGED_COUNTS(Severity.NOTE),
    CHECKED_WITHOUT_SYMMETRY(Severity.NOTE),
    UNCONSUMED_LOG(Severity.WARNING);

    private final Severity severity;

    FindingKind(Severity severity) {
        this.severity = severity;
    }

    /** Returns the stable id, such as {@code stale-translation}. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the usual severity. */
    public Severity severity() {
        return severity;
    }
}
