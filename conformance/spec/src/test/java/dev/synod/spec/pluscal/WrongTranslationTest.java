package dev.synod.spec.pluscal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls and ranges are refused where the translator gets them wrong, and their correct neighbours are not. */
class WrongTranslationTest {
    private static final String REST = "procedure Rest() { r: return } ";
    private static final String START = " { s: call Visit(1) }";

    private static List<String> errors(String algorithm) {
        String module = "---- MODULE M ----\nEXTENDS Naturals, Sequences\n(* --algorithm M { " + algorithm + " } *)\n====\n";
        List<Finding> findings = new TranslationCheck("M.tla", PlusCalModule.of(module).orElseThrow()).findings(false);
        assertThat(findings).filteredOn(Finding::refuses).allMatch(finding -> finding.kind() == FindingKind.WRONG_TRANSLATION);
        return findings.stream().filter(Finding::refuses).map(Finding::toString).toList();
    }

    @Test
    void aLostParameterIsExplained() {
        assertThat(errors(REST + "procedure Visit(n) { a: call Visit(2); b: call Rest(); return }" + START)).containsExactly(
                "M.tla:3: the PlusCal translation is wrong: the call of Rest before the return in line 3 does not restore n for an outer"
                        + " call of Visit (tlaplus/tlaplus#1562) [wrong-translation]. Put a label before that return, and translate again");
    }

    @Test
    void aRenamedLabelIsExplained() {
        assertThat(errors(REST + "process (p = 1) { a: call Rest(); goto b; b: skip } process (q = 2) { b: skip }")).containsExactly(
                "M.tla:3: the PlusCal translation is wrong: the goto after the call of Rest in line 3 leads to b, although the translator"
                        + " has renamed that label to b_ (tlaplus/tlaplus#1524) [wrong-translation]. Give the label a name of its own,"
                        + " and translate again");
    }

    @Test
    void aSharedRangeIsExplained() {
        assertThat(errors("process (Worker \\in 1..3) variables most = self, load \\in 0..most; { a: skip }")).containsExactly(
                "M.tla:3: the PlusCal translation is wrong: the range of load in line 3 depends on most, and the translator uses the range"
                        + " of one process for every Worker (tlaplus/tlaplus#1536) [wrong-translation]. Give load a fixed first value,"
                        + " draw it in the first step (with v \\in ...), and translate again");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            1 ¦ procedure Visit(n) { a: call Visit(2); goto b; b: call Rest(); return }
            1 ¦ procedure Back() { c: call Visit(2); return } procedure Visit(n) { a: call Back(); b: call Rest(); return }
            1 ¦ macro Again() { call Visit(2) } procedure Visit(n) { a: Again(); b: call Rest(); return }
            1 ¦ procedure Visit(n) { a: call Rest(); goto nowhere; b: return }
            0 ¦ procedure Visit(n) { a: call Visit(2); b: call Rest(); c: return }
            0 ¦ procedure Visit(n) { a: call Visit(2); b: call Visit(3); return }
            0 ¦ procedure Visit(n) { a: call Rest(); b: call Rest(); return }
            0 ¦ procedure Back() { c: call Visit(2); return } procedure Visit(n) { a: call Back(); return }
            0 ¦ procedure Loop() { c: call Loop(); d: call Rest(); return } procedure Visit(n) { a: call Loop(); b: return }
            0 ¦ procedure Visit(n) { a: call Rest(); goto b; b: call Rest(); goto Done }
            """)
    void aCallIsRefusedOnlyIfItIsMistranslated(int expected, String procedures) {
        assertThat(errors(procedures + " " + REST + START)).hasSize(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '¦', textBlock = """
            1 ¦ process (p \\in S) variables a \\in 0..1, b \\in 0..a; { l: skip }
            1 ¦ process (p \\in S) variables a = self, b = a + 1, c \\in 0..b; { l: skip }
            1 ¦ process (p \\in S) variables a = self, b \\in 0..a; { l: skip } process (q \\in T) variable a = 0; { m: skip }
            1 ¦ procedure F() variable a = self; { f: return } process (p \\in S) variable b \\in 0..a; { l: call F() }
            0 ¦ process (p \\in S) variables a = 3, b \\in 0..a; { l: skip }
            0 ¦ process (p \\in S) variables a = self, b \\in {"a"}; { l: skip }
            0 ¦ process (p \\in S) variables a = [role |-> "self", most |-> 2], b \\in 0..a.most; { l: skip }
            0 ¦ process (p = 1) variables a \\in 0..1, b \\in 0..a; { l: skip }
            0 ¦ variable a \\in 0..1; process (p \\in S) variables b = a, c \\in 0..b; { l: skip }
            0 ¦ process (p \\in S) variables a = self, b = 0; { l: with (v \\in 0..a) { b := v } }
            """)
    void aRangeIsRefusedOnlyIfItIsMistranslated(int expected, String algorithm) {
        assertThat(errors(algorithm)).hasSize(expected);
    }
}
