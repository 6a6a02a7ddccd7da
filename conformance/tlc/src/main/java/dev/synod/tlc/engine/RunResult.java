package dev.synod.tlc.engine;

import dev.synod.spec.analysis.ReadInputs;
import dev.synod.spec.analysis.VacuityAnalysis;
import dev.synod.spec.finding.Finding;
import dev.synod.tlc.result.CheckResult;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The result of one search by TLC or the engine, and its warnings, of which the result's details have only the texts.
 *
 * @param notes     what explains the result
 * @param read      all that the result depends on besides the modules and the configuration; empty if that is not known
 * @param reached   the states of a complete search by the engine, unless they are too many
 * @param symmetric whether the search has shown that the model's SYMMETRY is valid, so that it needs no test
 */
@NullMarked
public record RunResult(CheckResult result, List<Finding> warnings, List<Finding> notes, Optional<ReadInputs> read,
        Optional<VacuityAnalysis.Reached> reached, boolean symmetric) {
    /** Creates a result without notes, whose inputs are not known. */
    public RunResult(CheckResult result, List<Finding> warnings) {
        this(result, warnings, List.of(), Optional.empty(), Optional.empty(), false);
    }

    /** Returns whether a module or the configuration was refused before any search. */
    public boolean isInputError() {
        return result instanceof CheckResult.ConfigError
                || result instanceof CheckResult.SpecError error && error.stage() != CheckResult.Stage.EVALUATION;
    }
}
