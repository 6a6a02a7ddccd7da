package dev.synod.prove.run;

import dev.synod.spec.analysis.Acceptance;
import dev.synod.spec.analysis.Exercise.Gap;
import dev.synod.spec.finding.Checked;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Ruling;
import dev.synod.spec.finding.Severity;
import dev.synod.spec.resolved.ResolvedSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Applies the effects of a proof's findings, and the acceptances in its modules. */
@NullMarked
final class ProofRule {
    private final String module;
    private final boolean strict;
    private final List<Acceptance> acceptances = new ArrayList<>();

    ProofRule(ResolvedSpec spec, boolean strict) {
        this.module = spec.name();
        this.strict = strict;
        // A malformed acceptance has no effect, so its finding is still reported.
        spec.sources().forEach((name, lines) ->
                acceptances.addAll(Acceptance.in(Path.of(name + ".tla"), String.join("\n", lines), malformed -> { })));
    }

    /** Returns a finding as it is reported: as a note if it is accepted. */
    Finding reported(Finding found) {
        return ruling(found) == Ruling.ACCEPTED ? acceptance(found).orElseThrow().noted(found) : found;
    }

    /** Returns why a finding keeps the module from being proved; empty if it does not. */
    Optional<String> objection(Finding found) {
        // The remedy for a fair action has the acceptance that quotes it.
        String advice = found.kind() == FindingKind.FAIRNESS_OUTSIDE_NEXT ? found.remedy()
                : "To accept it, write in the proof module " + Acceptance.template(Gap.ofCheck(found, module));
        return ruling(found) == Ruling.BLOCKS ? Optional.of(found.kind().id() + " is not accepted. " + advice)
                : Optional.empty();
    }

    private Ruling ruling(Finding found) {
        return found.severity() != Severity.WARNING ? Ruling.REPORTED
                : found.kind().effect(Checked.PROOFS, false).ruling(acceptance(found).isPresent(), strict);
    }

    private Optional<Acceptance> acceptance(Finding found) {
        return acceptances.stream().filter(each -> each.fits(Gap.ofCheck(found, module))).findFirst();
    }
}
