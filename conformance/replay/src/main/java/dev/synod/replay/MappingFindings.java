package dev.synod.replay;

import dev.synod.replay.result.Verdict;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.trace.reader.mapping.MappingGap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Turns what a mapping did not check into findings. */
@NullMarked
final class MappingFindings {
    private MappingFindings() {
    }

    /** Returns a reader's warnings, and for an accepted log a finding for each gap. A warning that is one of the gaps is not repeated. */
    static List<Finding> of(List<String> warnings, Verdict verdict, Supplier<List<MappingGap>> gaps) {
        List<String> others = new ArrayList<>(warnings);
        List<Finding> findings = new ArrayList<>();
        for (MappingGap gap : verdict.exitCode() == 0 ? gaps.get() : List.<MappingGap>of()) {
            FindingKind kind = switch (gap.kind()) {
                case UNCHECKED_FIELD -> FindingKind.UNCHECKED_FIELD;
                case VALUE_FROM_LOG -> FindingKind.VALUE_FROM_LOG;
                case UNMATCHED_SELECTOR -> FindingKind.UNMATCHED_SELECTOR;
            };
            Finding found = Finding.of(kind, new Place(gap.mapping(), gap.line(), 0), gap.message(),
                    gap.slip().isEmpty() ? "" : "Correct it");
            findings.add(gap.slip().isEmpty() ? found : found.aboutText(gap.slip()));
            others.remove(gap.message());
        }
        findings.addAll(0, Finding.each(FindingKind.INPUT_WARNING, others));
        return findings;
    }
}
