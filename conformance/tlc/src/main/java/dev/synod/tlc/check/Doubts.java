package dev.synod.tlc.check;

import dev.synod.tlc.config.ConfigParser;
import dev.synod.tlc.config.Statements;
import dev.synod.tlc.manifest.Expectation;
import dev.synod.tlc.manifest.Model;
import dev.synod.tlc.result.CheckResult;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import tlc2.tool.liveness.RepairedLiveness;

/** Recognizes the results of TLC that do not decide a model. */
@NullMarked
final class Doubts {
    private static final String SYMMETRY_WARNING = "symmetry during liveness checking";

    private Doubts() {
    }

    /** Returns whether a verdict only confirms a result that the user recorded. It then stands, with TLC's warning beside it. */
    static boolean isPinned(Model model, ModelVerdict verdict) {
        return verdict == ModelVerdict.AS_EXPECTED && hasRecordedResult(model);
    }

    private static boolean hasRecordedResult(Model model) {
        return model.manifest().isPresent() || !model.expectation().equals(Expectation.success());
    }

    /** Returns whether a result rests on a liveness check under SYMMETRY, which can miss violations and invent them. */
    static boolean needsRunWithoutSymmetry(Model model, CheckResult result) {
        return !hasRecordedResult(model) && result.details().warnings().stream().anyMatch(warning -> warning.contains(SYMMETRY_WARNING))
                && (result instanceof CheckResult.Success || result instanceof CheckResult.LivenessViolation
                        || result instanceof CheckResult.ToolCrash);
    }

    /** Returns why an outcome does not decide the model; empty if it does. */
    static Optional<String> about(Model model, Outcome outcome) {
        return switch (outcome.kind()) {
            case SUCCESS -> hasRecordedResult(model) ? Optional.empty() : vacuity(outcome.warnings());
            case SAFETY_FAILURE, DEADLOCK_FAILURE -> {
                Statements config = ConfigParser.parse(model.config().text());
                yield assumption(model, config).or(() -> randomConstant(model, config));
            }
            default -> Optional.empty();
        };
    }

    private static Optional<String> vacuity(List<String> warnings) {
        if (warnings.stream().anyMatch(warning -> warning.startsWith(RepairedLiveness.VACUOUS))) {
            return Optional.of("the liveness properties hold only vacuously: no behavior of the model is fair. Check that each action"
                    + " under WF or SF is part of the next-state relation, and that no constraint cuts off every fair behavior");
        }
        return warnings.stream().filter(warning -> warning.startsWith(RepairedLiveness.PERHAPS_VACUOUS)).findFirst();
    }

    /** TLC uses a conjunct {@code []P} of the specification only where it looks for infinite behaviors. */
    private static Optional<String> assumption(Model model, Statements config) {
        return config.names("SPECIFICATION").stream().findFirst().flatMap(formula -> PropertyPlace.assumed(model.module(), formula)
                .map(assumption -> formula + " assumes " + assumption + ", which TLC ignores when it checks invariants, steps"
                        + " and deadlocks: the behaviour may be none of " + formula + " (tlaplus/tlaplus#525)"));
    }

    /** TLC 2.18 evaluates a definition once for itself and once for the constant that it replaces, even under TLCEval. */
    private static Optional<String> randomConstant(Model model, Statements config) {
        return config.constants().stream().filter(constant -> constant.replaces()
                        && PropertyPlace.uses(model.module(), constant.valueText(), "Random")
                        && PropertyPlace.uses(model.module(), constant.valueText(), "TLCEval"))
                .findFirst().map(constant -> "TLC may draw different random values for " + constant.name().text() + " and "
                        + constant.valueText() + " despite TLCEval, so the violation may be spurious (tlaplus/tlaplus#648)");
    }
}
