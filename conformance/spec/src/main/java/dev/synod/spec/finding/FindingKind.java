package dev.synod.spec.finding;

import static dev.synod.spec.finding.Checked.MODELS;
import static dev.synod.spec.finding.Checked.PROOFS;
import static dev.synod.spec.finding.Checked.TRACES;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The kinds of findings, each with its effect on a verdict. An error without a rule refuses the input, and any other finding without one
 * has no effect. The ids appear in reports and caches, so none may be renamed. {@code FindingsPageTest} writes this table into
 * {@code findings.md}.
 */
@NullMarked
public enum FindingKind {
    // Modules
    SYNTAX_ERROR(Severity.ERROR),
    SEMANTIC_ERROR(Severity.ERROR),
    STALE_TRANSLATION(Severity.ERROR),
    WRONG_TRANSLATION(Severity.ERROR),
    UNTRANSLATED_ALGORITHM(Severity.WARNING, on(Effect.OMISSION, MODELS)),
    AMBIGUOUS_NAME(Severity.ERROR),
    IGNORED_TEXT(Severity.ERROR),
    UNCHECKED_TERMINATION(Severity.WARNING, on(Effect.OMISSION, MODELS)),
    TRANSLATOR_WARNING(Severity.WARNING),
    LOST_FAIRNESS(Severity.WARNING, on(Effect.DOUBT, MODELS)),
    PARSER_WARNING(Severity.WARNING),
    IGNORED_FILE(Severity.WARNING),
    UNUSED_JAVA_OVERRIDE(Severity.WARNING, on(Effect.HINT, PROOFS)),
    IGNORED_CONJUNCT(Severity.ERROR),
    INCOMPLETE_SUBSCRIPT(Severity.WARNING, on(Effect.SLIP, MODELS)),

    // Constants and configurations
    MISSING_CONSTANT(Severity.ERROR),
    IGNORED_VALUE(Severity.ERROR),
    UNUSED_VALUE(Severity.WARNING),
    MISSPELT_VALUE(Severity.WARNING, on(Effect.SLIP, MODELS, TRACES)),
    INVALID_OVERRIDE(Severity.ERROR),
    LOST_OVERRIDE(Severity.ERROR),
    UNDEFINED_NAME(Severity.ERROR),
    WRONG_LEVEL(Severity.ERROR),
    FALSE_ASSUMPTION(Severity.ERROR),
    CONSTANT_PROPERTY(Severity.WARNING, when("the formula is not simply TRUE", Effect.SLIP, MODELS, TRACES)),
    INITIAL_PROPERTY(Severity.WARNING, on(Effect.SLIP, MODELS, TRACES, PROOFS)),
    TAUTOLOGY(Severity.WARNING, on(Effect.SLIP, MODELS), on(Effect.HINT, TRACES)),
    NOT_HONOURED(Severity.WARNING,
            when("an option names a property of which nothing is checked", Effect.OMISSION, TRACES)),

    // Results
    NOT_ANALYZED(Severity.WARNING),
    RANDOM_CONSTANT(Severity.WARNING, on(Effect.DOUBT, MODELS)),
    INVALID_REDUCTION(Severity.WARNING, on(Effect.DOUBT, MODELS)),
    UNTESTED_REDUCTION(Severity.WARNING, on(Effect.OMISSION, MODELS)),
    UNCONFIRMED_RESULT(Severity.WARNING, on(Effect.DOUBT, MODELS)),
    NO_SECOND_OPINION(Severity.WARNING, on(Effect.OMISSION, MODELS, TRACES)),
    LIMITED_CHECK(Severity.NOTE),
    LEFT_OUT(Severity.NOTE),
    STACK_OVERFLOW(Severity.NOTE),
    STATE_GROWTH(Severity.NOTE),
    UNCONFIRMED_PROOF(Severity.WARNING, on(Effect.DOUBT, PROOFS)),
    UNCHECKED_DEFINEDNESS(Severity.NOTE),
    IMPURE_OPERATOR(Severity.WARNING, on(Effect.HINT, PROOFS)),
    EQUAL_CHOICES(Severity.WARNING, on(Effect.HINT, PROOFS)),
    FAILING_MODEL(Severity.WARNING, on(Effect.HINT, PROOFS)),
    IGNORED_CITATION(Severity.WARNING, on(Effect.HINT, PROOFS)),
    NO_INDUCTION(Severity.WARNING),

    // Traces
    UNLOGGED_VARIABLE(Severity.WARNING, on(Effect.HINT, TRACES)),
    UNLOGGED_ARGUMENT(Severity.WARNING, on(Effect.HINT, TRACES)),
    UNLOGGED_INITIAL_VALUE(Severity.WARNING, on(Effect.HINT, TRACES)),
    MID_RUN_START(Severity.WARNING, on(Effect.HINT, TRACES)),
    UNSEEN_ROW(Severity.WARNING, on(Effect.HINT, TRACES)),
    MISSING_STEPS(Severity.WARNING, on(Effect.HINT, TRACES)),
    INCOMPLETE_TRACE(Severity.WARNING),
    TRUNCATED_LINE(Severity.WARNING),
    UNREPLAYED_EVENTS(Severity.WARNING, on(Effect.HINT, TRACES)),
    IMPOSSIBLE_STEP(Severity.WARNING, on(Effect.HINT, TRACES)),
    NO_SUCCESSFUL_CALL(Severity.WARNING, on(Effect.OMISSION, TRACES)),
    EARLIER_SPECIFICATION(Severity.WARNING, on(Effect.HINT, TRACES)),
    AMBIGUOUS_CONSTANT(Severity.WARNING, on(Effect.HINT, TRACES)),
    RELEASE_DEPENDENT_CHOICE(Severity.WARNING, on(Effect.HINT, TRACES)),
    PARTLY_KNOWN_DIVERGENCE(Severity.WARNING),
    TYPE_MISMATCH(Severity.WARNING),
    SKIPPED_STEP(Severity.WARNING),
    LINE_ORDER(Severity.WARNING, on(Effect.OMISSION, TRACES)),
    MERGED_ORDER(Severity.WARNING),
    UNCHECKED_EVENTS(Severity.WARNING, on(Effect.OMISSION, TRACES)),
    UNCHECKED_SAFETY(Severity.WARNING, on(Effect.OMISSION, TRACES)),
    SLOW_GUARD(Severity.NOTE),
    INPUT_WARNING(Severity.WARNING),
    PENDING_CALLS(Severity.NOTE),
    SKIPPED_CALLS(Severity.NOTE),

    // Logs
    UNCHECKED_FIELD(Severity.WARNING, on(Effect.HINT, TRACES)),
    VALUE_FROM_LOG(Severity.WARNING, on(Effect.HINT, TRACES)),
    UNMATCHED_SELECTOR(Severity.WARNING, when("a word seems misspelt or a rule is hidden by another", Effect.SLIP, TRACES)),

    // Vacuity
    DEAD_ACTION(Severity.WARNING, when("a string seems misspelt", Effect.SLIP, MODELS)),
    DEAD_BRANCH(Severity.WARNING, when("a string seems misspelt", Effect.SLIP, MODELS)),
    UNUSED_ACTION(Severity.WARNING, on(Effect.HINT, MODELS)),
    VACUOUS_CONDITION(Severity.WARNING,
            when("the message names a slip", Effect.SLIP, MODELS), on(Effect.SLIP, TRACES, PROOFS)),
    EMPTY_DOMAIN(Severity.WARNING, when("the message names a slip", Effect.SLIP, MODELS)),
    ABSENT_VALUE(Severity.WARNING, when("a string seems misspelt", Effect.SLIP, MODELS), on(Effect.SLIP, TRACES, PROOFS)),
    UNFALSIFIABLE_INVARIANT(Severity.WARNING, on(Effect.HINT, MODELS)),
    NO_STATE_CHANGE(Severity.WARNING, on(Effect.HINT, MODELS)),
    FALSE_INSTANCE_ASSUMPTION(Severity.WARNING, on(Effect.SLIP, MODELS)),
    RANDOM_VALUE(Severity.WARNING, on(Effect.OMISSION, MODELS)),
    FAIRNESS_OUTSIDE_NEXT(Severity.WARNING, on(Effect.SLIP, MODELS), on(Effect.HINT, PROOFS)),
    VACUITY_UNDECIDED(Severity.NOTE, on(Effect.HINT, MODELS)),
    ACCEPTED_FINDING(Severity.NOTE),
    OBSOLETE_ACCEPTANCE(Severity.WARNING, on(Effect.UPKEEP, MODELS)),
    INVALID_ACCEPTANCE(Severity.WARNING, on(Effect.UPKEEP, MODELS)),
    EDITED_TRANSLATION(Severity.NOTE),

    // Model checkers
    VACUOUS_LIVENESS(Severity.WARNING, on(Effect.SLIP, MODELS)),
    PERHAPS_VACUOUS_LIVENESS(Severity.WARNING, on(Effect.SLIP, MODELS)),
    LIVENESS_UNDER_SYMMETRY(Severity.WARNING, on(Effect.DOUBT, MODELS)),
    CHECKER_NOTE(Severity.NOTE),
    CHECKER_WARNING(Severity.WARNING),
    CHANGED_AND_UNCHANGED(Severity.WARNING, on(Effect.SLIP, MODELS)),
    EXCEPT_OUTSIDE_DOMAIN(Severity.WARNING, on(Effect.SLIP, MODELS, TRACES)),
    UNDEFINED_ELEMENT(Severity.WARNING),
    LIVENESS_UNDER_CONSTRAINT(Severity.WARNING, on(Effect.OMISSION, MODELS)),
    TRIVIAL_SYMMETRY(Severity.WARNING),
    MISSING_PROPERTY(Severity.ERROR),
    COUNTEREXAMPLE(Severity.NOTE),
    SHARED_PROCESS_ID(Severity.ERROR),
    PAIRED_MODULE(Severity.NOTE),
    INFERRED_SPECIFICATION(Severity.NOTE),
    FAILED_POSTCONDITION(Severity.NOTE),
    CAUSE(Severity.NOTE),
    REJECTED_EVENT(Severity.NOTE),
    PROPERTY_COMMENT(Severity.NOTE),
    CHANGED_COUNTS(Severity.NOTE),
    CHECKED_WITHOUT_SYMMETRY(Severity.NOTE),
    UNCONSUMED_LOG(Severity.WARNING, on(Effect.OMISSION, MODELS));

    private final Severity severity;
    @SuppressWarnings("ImmutableEnumChecker") // It is unmodifiable.
    private final List<Rule> rules;

    /**
     * The effect on some kinds of verdicts.
     *
     * @param condition the evidence without which the finding is only a hint; empty if it needs none
     */
    public record Rule(Effect effect, List<Checked> on, String condition) { }

    FindingKind(Severity severity, Rule... rules) {
        this.severity = severity;
        this.rules = List.of(rules);
    }

    private static Rule on(Effect effect, Checked... on) {
        return when("", effect, on);
    }

    private static Rule when(String condition, Effect effect, Checked... on) {
        return new Rule(effect, List.of(on), condition);
    }

    /** Returns the rules for this kind. */
    public List<Rule> rules() {
        return rules;
    }

    /** Returns the effect on a kind of verdict, given whether the finding meets the condition of its rule. */
    public Effect effect(Checked checked, boolean evident) {
        return rules.stream().filter(rule -> rule.on().contains(checked)).findFirst()
                .map(rule -> evident || rule.condition().isEmpty() ? rule.effect() : Effect.HINT)
                .orElse(severity == Severity.ERROR ? Effect.REFUSAL : Effect.NONE);
    }

    /** Returns the kinds that a user can accept in a kind of verdict. */
    public static List<FindingKind> acceptable(Checked checked) {
        return Stream.of(values()).filter(kind -> kind.effect(checked, true).isAcceptable()).toList();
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
