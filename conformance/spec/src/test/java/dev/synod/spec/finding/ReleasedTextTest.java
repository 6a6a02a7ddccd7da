package dev.synod.spec.finding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReleasedTextTest {
    private static final List<Finding> FINDINGS = List.of(
            Finding.of(FindingKind.IGNORED_VALUE, new Place("C:\\my specs\\M.cfg", 2, 1), "f[x] is: [a-b] ignored", "Correct it [now]"),
            Finding.of(FindingKind.NOT_HONOURED, new Place("M.cfg", 3, 0), "two\nlines", ""),
            Finding.of(FindingKind.TRIVIAL_SYMMETRY, Place.of("M.tla"), "no line", ""));

    @Test
    void theTextOfAFindingIsReadBack() {
        assertThat(List.of(FINDINGS.get(1), FINDINGS.get(2)))
                .allSatisfy(each -> assertThat(ReleasedText.finding(each.toString(), FindingKind.CHECKER_NOTE)).isEqualTo(each));
        assertThat(ReleasedText.findings(String.join("\n", Finding.texts(FINDINGS)))).isEqualTo(FINDINGS);
    }

    @Test
    void otherTextIsKeptWhole() {
        String text = "M.tla: the value of f [no-such-id]";

        assertThat(ReleasedText.finding(text, FindingKind.CHECKER_NOTE)).isEqualTo(Finding.of(FindingKind.CHECKER_NOTE, text));
    }

    @Test
    void aFindingWithoutAPlaceKeepsItsIdAndRemedy() {
        for (FindingKind kind : FindingKind.values()) {
            Finding finding = Finding.of(kind, Place.NONE, "not confirmed: f[x]\nis odd", kind == FindingKind.CHECKER_NOTE ? "" : "Fix it");
            String text = ReleasedText.text(finding, FindingKind.CHECKER_NOTE);

            assertThat(ReleasedText.finding(text, FindingKind.CHECKER_NOTE)).isEqualTo(finding);
        }
    }
}
