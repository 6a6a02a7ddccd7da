package dev.synod.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.engine.EngineRunner;
import dev.synod.tlc.engine.RunResult;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.ProgressListener;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Errors at which TLC stops are reported, although the value of the formula does not depend on them. */
class PassedOverErrorsTest {
    @TempDir
    private Path folder;

    private RunResult check(String keyword, String formula, int last) throws Exception {
        Path module = Files.writeString(folder.resolve("M.tla"), """
                ---- MODULE M ----
                EXTENDS Integers, TLC
                CONSTANTS a, b
                VARIABLES x, y
                N == %d
                Next == x < N /\\ ((y < N /\\ y' = y + 1 /\\ x' = x) \\/ (x' = x + 1 /\\ y' = y))
                Up == x < N /\\ x' = x + 1 /\\ y' = y
                Chain == x = 0 /\\ y = 0 /\\ [][Up]_<<x, y>> /\\ WF_x(Up)
                Spec == x = 0 /\\ y = 0 /\\ [][Next]_<<x, y>> /\\ WF_<<x, y>>(Next)
                F == %s
                ====
                """.formatted(last, formula));
        Path config = Files.writeString(folder.resolve("M.cfg"),
                "CONSTANTS a = a b = b SPECIFICATION Spec CHECK_DEADLOCK FALSE " + keyword + " F");
        return EngineRunner.load().run(ModelRun.of(module, config).build(), folder.resolve("M.log"), ProgressListener.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            1   ; \\E i, j \\in 1..2 : i # j /\\ <<x>>[j - i] = x
            1   ; \\E i \\in 1..2, j \\in 1..(x + 2) : i # j /\\ <<x>>[j - i] = x
            1   ; \\A i \\in 1..x, j \\in {1 \\div x} : i = j
            150 ; \\E i \\in 1..2, j \\in 1..3 : i # j /\\ <<x>>[IF x = N THEN j - i ELSE 1] = x
            150 ; \\E i, j \\in 1..2 : i # j /\\ <<x>>[IF x = N THEN j - i ELSE 1] = x
            """)
    void anUndefinedElementInTlcsOrderIsAWarning(int last, String formula) throws Exception {
        assertThat(check("INVARIANT", formula, last).warnings()).extracting(Finding::kind).containsExactly(FindingKind.UNDEFINED_ELEMENT);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            CONSTANT Spec <- Chain PROPERTY ; []<>(Assert(x # 1, "one") /\\ x = N) ; cannot be evaluated in some state
            SYMMETRY ; Permutations({1, 2})                 ; not a permutation of model values
            SYMMETRY ; {a :> b @@ b :> b}                   ; not a permutation of model values
            """)
    void otherErrorsAreLeftToTlc(String keyword, String formula, String reason) {
        assertThatThrownBy(() -> check(keyword, formula, 2)).isInstanceOf(EngineRunner.Declined.class).hasMessageContaining(reason);
    }

    @Test
    void anEmptySetHidesNoUndefinedOneFromTheTrees() throws Exception {
        assertThat(check("INVARIANT", "x = N => (\\A i \\in {1 \\div 0}, j \\in {} : i = j + x) = TRUE", 150).result())
                .isInstanceOf(CheckResult.SpecError.class);
    }
}
