package dev.synod.tlc.engine;

import dev.synod.spec.finding.Finding;
import dev.synod.tlc.result.CheckResult;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The result of one search by TLC or the engine, and its warnings, of which the result's details have only the texts. */
@NullMarked
public record RunResult(CheckResult result, List<Finding> warnings) {
    /** Returns whether a module or the configuration was refused before any search. */
    public boolean isInputError() {
        return result instanceof CheckResult.ConfigError
                || result instanceof CheckResult.SpecError error && error.stage() != CheckResult.Stage.EVALUATION;
    }
}
