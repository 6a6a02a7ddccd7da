package dev.synod.explore.strength;

import dev.synod.explore.edit.ModelMutant;
import dev.synod.explore.mutation.Explanation;
import dev.synod.explore.strength.Trial.Status;
import dev.synod.spec.finding.Finding;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.check.ModelVerdict;
import dev.synod.tlc.manifest.Model;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The result of mutation tests on some models.
 *
 * @param generated the number of mutants before any were selected
 * @param unmatched a text of the selection that is in no mutant's name, in which case no mutant was tried
 * @param sources   the lines of the mutated modules, as the parser read them
 * @param threshold the percentage of mutants that must be killed
 */
@NullMarked
public record StrengthReport(List<ModelRow> models, List<MutantRow> mutants, List<PropertyRow> properties, int generated,
        List<String> unmatched, Map<Path, List<String>> sources, double threshold, Duration duration) {

    /**
     * The result of an unchanged model. Only one that is as expected is mutated.
     *
     * @param detail its size, or why it was not mutated
     */
    public record ModelRow(Model model, ModelVerdict verdict, String detail, List<Finding> findings) { }

    /**
     * The result of a mutant.
     *
     * @param model       the model that gave the result
     * @param explanation what {@code mutants.json} says about it; null if nothing
     */
    public record MutantRow(ModelMutant mutant, Model model, Trial trial, @Nullable Explanation explanation) {
        /** Returns whether the mutant would lower the score, but the user has given a reason for it. */
        public boolean isExplained() {
            return explanation != null && explanation.kind() != Explanation.Kind.GAP
                    && (trial.status() == Status.SURVIVED || trial.status() == Status.UNDECIDED);
        }
    }

    /**
     * What a property catches.
     *
     * @param first     the number of mutants on which it was the first to fail
     * @param hidden    if that is 0, a mutant that it catches when checked alone; else null
     * @param undecided if it catches nothing, the number of mutants on which it was checked only up to a limit
     */
    public record PropertyRow(Property property, int first, @Nullable ModelMutant hidden, int undecided) {
        /** Returns whether the property is known to catch a mutant. */
        public boolean catches() {
            return first > 0 || hidden != null;
        }
    }

    /** Returns this report, or throws an {@link UnusableInputException} if the selection names a mutant that does not exist. */
    public StrengthReport requireMatches() {
        if (!unmatched.isEmpty()) {
            throw new UnusableInputException("--only", "no mutant whose name contains " + unmatched.get(0), "a part of a mutant's name",
                    "list the names with --show-killed");
        }
        return this;
    }

    /** Returns the mutants with a status, apart from the explained ones. */
    public List<MutantRow> with(Status status) {
        return mutants.stream().filter(row -> row.trial().status() == status && !row.isExplained()).toList();
    }

    /** Returns the explained mutants. */
    public List<MutantRow> explained() {
        return mutants.stream().filter(MutantRow::isExplained).toList();
    }

    /** Returns the number of mutants that the score counts. */
    public int counted() {
        return with(Status.KILLED).size() + with(Status.SURVIVED).size() + with(Status.UNDECIDED).size();
    }

    /** Returns the percentage of the counted mutants that were killed, rounded down to a tenth; 0 if none counts. */
    public double score() {
        return counted() == 0 ? 0 : Math.floor(1000.0 * with(Status.KILLED).size() / counted()) / 10;
    }

    /** Returns the verdict on the score. It is undecided if it depends on the undecided mutants, or if no mutant counts. */
    public ModelVerdict scoreVerdict() {
        int killed = with(Status.KILLED).size();
        if (counted() > 0 && 100.0 * killed >= threshold * counted()) {
            return ModelVerdict.AS_EXPECTED;
        }
        return 100.0 * (killed + with(Status.UNDECIDED).size()) < threshold * counted() ? ModelVerdict.UNEXPECTED : ModelVerdict.UNDECIDED;
    }

    /** Returns the worst of the verdicts on the unchanged models and on the score. */
    public ModelVerdict verdict() {
        return Stream.of(ModelVerdict.UNEXPECTED, ModelVerdict.UNUSABLE, ModelVerdict.UNDECIDED)
                .filter(verdict -> verdict == scoreVerdict() || models.stream().anyMatch(model -> model.verdict() == verdict))
                .findFirst().orElse(ModelVerdict.AS_EXPECTED);
    }
}
