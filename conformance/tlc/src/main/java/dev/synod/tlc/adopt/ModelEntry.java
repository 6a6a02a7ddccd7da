package dev.synod.tlc.adopt;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.pluscal.Renewal;
import dev.synod.tlc.ModuleScan;
import dev.synod.tlc.check.CheckedModel;
import dev.synod.tlc.check.ModelVerdict;
import dev.synod.tlc.check.Outcome;
import dev.synod.tlc.check.Pinning;
import dev.synod.tlc.manifest.ExpectedResult;
import dev.synod.tlc.manifest.Model;
import dev.synod.tlc.manifest.ModelExtras;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Turns the result of a model into its entry in a manifest. */
@NullMarked
final class ModelEntry {
    /** Findings about a result that rests on a reduction which is invalid, unsound or untested. */
    private static final Set<FindingKind> DOUBTS = Set.of(FindingKind.INVALID_REDUCTION, FindingKind.LIVENESS_UNDER_SYMMETRY,
            FindingKind.UNTESTED_REDUCTION, FindingKind.UNCONFIRMED_RESULT);
    /** Findings because of which a violation may be spurious. */
    private static final Set<FindingKind> DOUBTS_OF_FAILURE =
            Set.of(FindingKind.IGNORED_CONJUNCT, FindingKind.RANDOM_CONSTANT, FindingKind.LOST_FAIRNESS);
    private static final Pattern RANDOM = Pattern.compile("\\b(RandomElement|RandomSubset|RandomSetOfSubsets|JavaTime)\\b");

    private ModelEntry() { }

    /** Returns the result to expect; empty for an error or an unfinished search, which no manifest can expect. */
    static Optional<ExpectedResult> result(CheckedModel report) {
        return report.outcome().filter(outcome -> report.verdict() == ModelVerdict.AS_EXPECTED).flatMap(outcome -> switch (outcome.kind()) {
            case SUCCESS -> Optional.of(ExpectedResult.SUCCESS);
            case SAFETY_FAILURE -> Optional.of(ExpectedResult.SAFETY_FAILURE);
            case LIVENESS_FAILURE -> Optional.of(ExpectedResult.LIVENESS_FAILURE);
            case DEADLOCK_FAILURE -> Optional.of(ExpectedResult.DEADLOCK_FAILURE);
            case ASSUMPTION_FAILURE -> Optional.of(ExpectedResult.ASSUMPTION_FAILURE);
            default -> Optional.empty();
        });
    }

    static boolean isDoubtful(CheckedModel report, ExpectedResult result) {
        return report.findings().stream().map(Finding::kind)
                .anyMatch(kind -> DOUBTS.contains(kind) || result != ExpectedResult.SUCCESS && DOUBTS_OF_FAILURE.contains(kind));
    }

    /** Returns the fields of the entry, apart from its path. */
    static ObjectNode fields(Model model, String options, Outcome outcome, ExpectedResult result, List<Path> library) throws IOException {
        ObjectNode entry = JsonNodeFactory.instance.objectNode().put("runtime", Pinning.runtime(outcome))
                .put("mode", model.mode().label()).put("result", result.label());
        // How far a search got before a violation depends on the order of the disjuncts.
        if (result == ExpectedResult.SUCCESS
                && ModuleScan.texts(model.module(), library).values().stream().map(Renewal::code).noneMatch(RANDOM.asPredicate())) {
            Pinning.figures(model, outcome).forEach(entry::put);
        }
        ObjectNode own = entry.putObject("synod");
        if (outcome.properties().size() == 1) {
            own.put("violates", outcome.properties().get(0));
        }
        if (!options.isEmpty()) {
            own.put("options", options);
        }
        ModelExtras.checkedBy(model).forEach((key, names) -> names.forEach(own.putArray(key)::add));
        if (outcome.millis() > Model.QUICK.toMillis()) {
            // Its runtime alone would take it out of every build, unasked.
            own.put("deep", false);
        }
        return entry;
    }
}
