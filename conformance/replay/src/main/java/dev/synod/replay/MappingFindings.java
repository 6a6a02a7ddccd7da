package dev.synod.replay;

import dev.synod.replay.result.Verdict;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.finding.Remarks;
import dev.synod.trace.reader.mapping.MappingGap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Turns what a mapping did not check into findings. */
@NullMarked
final class MappingFindings {
    /** The last question and its answer. Most runs of a log have the same. */
    private List<List<?>> lastKey = List.of();
    private Remarks last = Remarks.NONE;

    /** Returns some warnings, and for an accepted log a finding for each gap. A warning that is one of the gaps is not repeated. */
    Remarks with(List<String> warnings, Verdict verdict, Supplier<List<MappingGap>> gaps) {
        List<MappingGap> found = verdict.exitCode() == 0 ? gaps.get() : List.of();
        List<List<?>> key = List.of(List.copyOf(warnings), found);
        if (!key.equals(lastKey)) {
            lastKey = key;
            last = joined(warnings, found);
        }
        return last;
    }

    private static Remarks joined(List<String> warnings, List<MappingGap> gaps) {
        List<String> others = new ArrayList<>(warnings);
        List<Finding> findings = new ArrayList<>();
        for (MappingGap gap : gaps) {
            FindingKind kind = switch (gap.kind()) {
                case UNCHECKED_FIELD -> FindingKind.UNCHECKED_FIELD;
                case VALUE_FROM_LOG -> FindingKind.VALUE_FROM_LOG;
                case UNMATCHED_SELECTOR -> FindingKind.UNMATCHED_SELECTOR;
            };
            findings.add(Finding.of(kind, new Place(gap.mapping(), gap.line(), 0), gap.message(), ""));
            others.remove(gap.message());
        }
        return Remarks.copyOf(others).plus(Remarks.of(findings));
    }
}
