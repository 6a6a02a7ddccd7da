package dev.synod.tlc.output;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import tlc2.output.EC;
import tlc2.tool.extension.Launch;
import tlc2.tool.liveness.RepairedLiveness;

/** Gives each warning that TLC's process prints its kind. */
@NullMarked
final class TlcWarnings {
    private static final Map<Integer, FindingKind> BY_CODE = Map.of(
            EC.TLC_UNCHANGED_VARIABLE_CHANGED, FindingKind.CHANGED_AND_UNCHANGED,
            EC.TLC_EXCEPT_APPLIED_TO_UNKNOWN_FIELD, FindingKind.EXCEPT_OUTSIDE_DOMAIN,
            EC.TLC_FEATURE_LIVENESS_CONSTRAINTS, FindingKind.LIVENESS_UNDER_CONSTRAINT,
            EC.TLC_FEATURE_UNSUPPORTED_LIVENESS_SYMMETRY, FindingKind.LIVENESS_UNDER_SYMMETRY,
            EC.TLC_SYMMETRY_SET_TOO_SMALL, FindingKind.TRIVIAL_SYMMETRY,
            EC.TLC_SUBSCRIPT_CONTAIN_NO_STATE_VAR, FindingKind.INCOMPLETE_SUBSCRIPT);
    /** Synod's additions to TLC share TLC's general code, so a fixed beginning identifies each of their warnings between the processes. */
    private static final List<Map.Entry<String, FindingKind>> BY_BEGINNING = List.of(
            Map.entry(RepairedLiveness.VACUOUS, FindingKind.VACUOUS_LIVENESS),
            Map.entry(RepairedLiveness.PERHAPS_VACUOUS, FindingKind.PERHAPS_VACUOUS_LIVENESS),
            Map.entry(Launch.LOG_LINE, FindingKind.CAUSE),
            Map.entry("ALIAS ", FindingKind.CHECKER_NOTE));

    private TlcWarnings() {
    }

    static Finding of(ToolMessage warning) {
        String text = MessageBodies.gist(warning.body());
        return Finding.of(BY_BEGINNING.stream().filter(entry -> text.startsWith(entry.getKey())).map(Map.Entry::getValue).findFirst()
                .orElse(BY_CODE.getOrDefault(warning.code(), FindingKind.CHECKER_WARNING)), text);
    }
}
