package dev.synod.check;

import dev.synod.check.expected.ExpectedViolations;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.manifest.Expectation;
import dev.synod.spec.manifest.ExpectedResult;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.SearchMode;
import dev.synod.spec.manifest.Workers;
import dev.synod.spec.text.Words;
import dev.synod.tlc.Checkpoints;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.Search;
import dev.synod.tlc.engine.EngineRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Compares what came of a model with what had to.
 *
 * <p>A property that a finite behaviour violates may be expected as a safety failure, which it is, or, where it stands
 * under PROPERTY, as a liveness failure, which is what TLC's exit status calls it and the public collection's tools
 * compare.
 *
 * <p>A failed {@code Assert} is no safety failure, unless the manifest names it: TLC's exit status is another, and a mistake that breaks
 * what an operator asks for is not the one that a property was to find.
 *
 * <p>The numbers of distinct and generated states after a complete search do not depend on the number of workers, and
 * are always compared. Those of a search that a violation cut short do; they are compared when a single worker
 * searched, which is the default for models that are expected to fail. The depth does, too, and manifests of the public
 * collection record it from runs with several workers (their tools leave it out of the comparison); it is compared
 * where the manifest itself says {@code "workers": 1}. A note tells of every pinned figure that is not compared.
 *
 * <p>Where only some behaviours were looked at, no figure is compared. If that is what the manifest asks for, finding no
 * violation is its success. If the caller asked for it instead of the exhaustive search of the manifest, finding none
 * does not contradict an expected success, and leaves an expected failure undecided.
 */
final class Comparison {

    /** One chance in ten thousand of a wrong verdict is worth a word. */
    private static final double COLLISION_THAT_MATTERS = 1e-4;

    private final Model model;
    private final Expectation expected;
    private final boolean exhaustive;
    private final boolean depthIsPinned;
    private final Figures figures;
    private final Outcome outcome;
    private final List<Finding> warnings;
    private final List<String> differences = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    private Comparison(Model model, Outcome outcome, List<Finding> warnings, Figures figures) {
        this.warnings = warnings;
        this.model = model;
        this.figures = figures;
        this.expected = model.expectation();
        this.exhaustive = model.mode() instanceof SearchMode.Exhaustive;
        this.depthIsPinned = model.workers().equals(Optional.of(Workers.of(1)));
        this.outcome = outcome;
    }

    /** Which figures of an outcome mean what the manifest's do. */
    enum Figures {
        /** Those of a search on one machine. */
        ALL,
        /** In a distributed search workers count some states more than once, and a resumed one counts anew. */
        DISTINCT,
        /** Only some behaviours were looked at. */
        NONE;

        /** Returns those of the search that the manifest asks for. */
        static Figures of(Model model) {
            return model.mode() instanceof SearchMode.Exhaustive ? ALL : NONE;
        }

        static Figures of(ModelRun run) {
            if (!(run.search() instanceof Search.Exhaustive)) {
                return NONE;
            }
            return run.distribution().isPresent() || run.checkpoints().filter(Checkpoints::resume).isPresent() ? DISTINCT : ALL;
        }
    }

    /** What the comparison came to: the differences explain a verdict, the notes say what was not compared. */
    record Result(ModelVerdict verdict, List<String> reasons, List<String> notes) {
    }

    /** Compares the outcome of the search that the manifest asks for. */
    static Result of(Model model, Outcome outcome) {
        return of(model, outcome, List.of(), Figures.of(model));
    }

    /**
     * Compares an outcome.
     *
     * @param figures which of its figures mean what the manifest's do
     */
    static Result of(Model model, Outcome outcome, List<Finding> warnings, Figures figures) {
        return new Comparison(model, outcome, warnings, figures).compare();
    }

    /** Gives an outcome its verdict and notes. A doubt makes it undecided, unless the user has recorded this failure. */
    static CheckedModel judge(CheckedModel found, Figures figures, Optional<String> doubt) {
        Model model = found.model();
        Outcome outcome = found.outcome().orElseThrow();
        Result compared = of(model, outcome, found.warnings(), figures);
        List<String> notes = new ArrayList<>(compared.notes());
        doubt.filter(text -> outcome.kind() != ResultKind.SUCCESS).ifPresent(notes::add);
        if (outcome.collision() != null && outcome.collision() >= COLLISION_THAT_MATTERS) {
            notes.add(String.format(Locale.ROOT, "the probability that two states had the same fingerprint, and one was "
                    + "missed, is %.1e; to confirm, %s", outcome.collision(),
                    EngineRunner.TOOL.equals(outcome.toolVersion()) ? "check with TLC" : "run with another -fp"));
        }
        CheckedModel noted = found.with(notes.stream().map(note -> Finding.of(FindingKind.CHECKER_NOTE, note)).toList())
                .with(UncheckedModels.note(model, outcome).stream().toList());
        if (Doubts.warning(found.warnings(), FindingKind.UNTESTED_REDUCTION).isPresent()) {
            noted = noted.with(List.of(CheckedModel.limitedBy("the reduction was not confirmed")));
        }
        if (doubt.isPresent() && !Doubts.isPinned(found, compared.verdict())) {
            return noted.judged(ModelVerdict.UNDECIDED, List.of(doubt.get()));
        }
        CheckedModel judged = noted.judged(compared.verdict(), compared.reasons());
        boolean onlyCountsDiffer = compared.verdict() == ModelVerdict.UNEXPECTED && model.expectation().pinsCounts()
                && new ResultMatch(model.expectation(), outcome).isExpected();
        return onlyCountsDiffer ? judged.with(List.of(Finding.of(FindingKind.CHANGED_COUNTS, "only the pinned counts differ"))) : judged;
    }

    private boolean byEngine() {
        return EngineRunner.TOOL.equals(outcome.toolVersion());
    }

    private Result compare() {
        if (byEngine()) {
            notes.add("checked by " + EngineRunner.TOOL);
            if (outcome.kind() == ResultKind.SUCCESS && Double.valueOf(0).equals(outcome.collision())) {
                notes.add(EngineRunner.STORED_EXACTLY);
            }
        }
        warnings.stream().filter(each -> each.kind() == FindingKind.PARSER_WARNING || each.kind() == FindingKind.CHECKER_NOTE)
                .forEach(each -> notes.add(each.toString()));
        switch (outcome.kind()) {
            case PARSE_ERROR, CONFIG_ERROR -> {
                return new Result(ModelVerdict.UNUSABLE, List.of(
                        Doubts.warning(warnings, FindingKind.UNTRANSLATED_ALGORITHM).orElse(outcome.kind().label())), notes);
            }
            case UNSUPPORTED -> {
                return new Result(ModelVerdict.UNSUPPORTED, List.of(outcome.message()), notes);
            }
            case NO_VIOLATION_FOUND -> {
                return withoutViolation();
            }
            case LIMIT_REACHED, TOOL_CRASH -> {
                return new Result(ModelVerdict.UNDECIDED, List.of(outcome.kind().label() + ": " + outcome.message()),
                        notes);
            }
            default -> compareResult();
        }
        if (differences.isEmpty() && outcome.properties().size() > 1 && expected.violates().isPresent()
                && !ExpectedViolations.of(expected).containsAll(outcome.properties())) {
            return new Result(ModelVerdict.UNDECIDED, List.of("expected a violation of " + expected.violates().get()
                    + ", and cannot tell which of " + String.join(", ", outcome.properties())
                    + " is violated; list it alone under PROPERTY"), notes);
        }
        return new Result(differences.isEmpty() ? ModelVerdict.AS_EXPECTED : ModelVerdict.UNEXPECTED, differences, notes);
    }

    private Result withoutViolation() {
        boolean holds = expected.result() == ExpectedResult.SUCCESS || expected.result() == ExpectedResult.UNKNOWN;
        if (exhaustive) {
            notes.add("only random behaviours were checked; " + (holds ? "other behaviours may differ"
                    : "a " + expected.result().label() + " is expected"));
        }
        if (holds) {
            return new Result(ModelVerdict.AS_EXPECTED, List.of(), notes);
        }
        String difference = "expected " + expected.result().label() + ", found no violation";
        return new Result(exhaustive ? ModelVerdict.UNDECIDED : ModelVerdict.UNEXPECTED, List.of(difference), notes);
    }

    private void compareResult() {
        ResultMatch match = new ResultMatch(expected, outcome);
        if (expected.result() == ExpectedResult.UNKNOWN && outcome.kind() != ResultKind.SUCCESS && model.manifest().isPresent()) {
            differences.add("found " + found() + ", and the manifest's result is \"unknown\". If the failure is intended, write it there");
            return;
        } else if (expected.result() == ExpectedResult.UNKNOWN) {
            notes.add("the manifest expects nothing; found " + outcome.kind().label());
        } else if (!match.isOfExpectedKind()) {
            differences.add("expected " + expected.result().label() + ", found " + found());
            return;
        } else if (match.isUnexpectedAssertion()) {
            differences.add("expected " + expected.result().label() + ", found a failed assertion: " + String.join(" ", outcome.properties()));
            return;
        }
        compareProperty();
        compareCounts();
    }

    /** TLC's exit status, and therefore a manifest, counts a false postcondition as a failed assumption. */
    private String found() {
        return warnings.stream().filter(each -> each.kind() == FindingKind.FAILED_POSTCONDITION).findFirst().map(Finding::message)
                .orElse(outcome.kind().label());
    }

    private void compareProperty() {
        if (expected.violates().isEmpty()) {
            return;
        }
        String name = String.join(" or ", ExpectedViolations.of(expected));
        List<String> found = outcome.properties();
        if (!ExpectedViolations.includes(expected, found)) {
            differences.add("expected a violation of " + name + ", found one of " + String.join(" or ", found));
        }
    }

    private void compareCounts() {
        if (!expected.pinsCounts()) {
            return;
        }
        boolean complete = outcome.kind() == ResultKind.SUCCESS;
        if (figures == Figures.NONE) {
            notes.add("a simulation has no counts to compare");
            return;
        }
        if (figures == Figures.DISTINCT) {
            if (complete) {
                compareCount("distinctStates", expected.distinctStates(), outcome.distinct());
            }
            notes.add("for a distributed or resumed search only distinctStates is compared, and only if it was complete");
            return;
        }
        if (byEngine()) {
            compareEngineCounts(complete);
            return;
        }
        boolean deterministic = outcome.workers() == 1;
        if (complete || deterministic) {
            compareCount("distinctStates", expected.distinctStates(), outcome.distinct());
            compareCount("totalStates", expected.totalStates(), outcome.generated());
        } else {
            notes.add("the counts of a search that ends at a violation are compared only with one worker");
        }
        if (expected.stateDepth().isPresent() && deterministic && depthIsPinned) {
            compareCount("stateDepth", OptionalLong.of(expected.stateDepth().getAsInt()),
                    outcome.depth() == null ? null : Long.valueOf(outcome.depth()));
        } else if (expected.stateDepth().isPresent()) {
            notes.add("stateDepth is compared only when the manifest says \"workers\": 1 and one worker searches");
        }
    }

    /** The other counts depend on the order and the repetitions in which TLC generates successors. */
    private void compareEngineCounts(boolean complete) {
        if (complete) {
            compareCount("distinctStates", expected.distinctStates(), outcome.distinct());
        }
        if (complete && depthIsPinned && expected.stateDepth().isPresent()) {
            compareCount("stateDepth", OptionalLong.of(expected.stateDepth().getAsInt()), Long.valueOf(outcome.depth()));
        }
        notes.add("totalStates, and the counts of a search that ends at a violation, are TLC's own and were not compared");
    }

    private void compareCount(String name, OptionalLong pinned, Long found) {
        if (pinned.isEmpty()) {
            return;
        }
        if (found == null) {
            differences.add(name + " is pinned at " + Words.count(pinned.getAsLong()) + ", and TLC printed none");
        } else if (found != pinned.getAsLong()) {
            differences.add(name + " is pinned at " + Words.count(pinned.getAsLong()) + ", found "
                    + Words.count(found));
        }
    }
}
