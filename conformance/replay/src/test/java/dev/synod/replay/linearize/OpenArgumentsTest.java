package dev.synod.replay.linearize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.replay.linearize.HistoryCheck.Verdict;
import dev.synod.replay.result.TraceRule;
import dev.synod.replay.source.SpecFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Arguments that a history does not give: the caller, and the results of calls that timed out. */
class OpenArgumentsTest {
    @TempDir
    private Path folder;

    private HistoryCheck.Result check(String action, String history, @Nullable String self) throws IOException {
        Path module = Files.writeString(folder.resolve("M.tla"), """
                ---- MODULE M ----
                EXTENDS Integers
                VARIABLE n
                Init == n = 3
                Is(a, b) == a = b
                Take(x) == %s
                Read(r) == r = n /\\ UNCHANGED n
                Step(a, b) == Take(a) \\/ Read(b)
                Next == \\E a, b \\in Nat : Step(a, b)
                ====
                """.formatted(action));
        return HistoryCheck.of(Files.writeString(folder.resolve("h.edn"), history), new HistoryCheck.Request(module,
                new SpecFolders(List.of()), null, List.of(), Set.of(), null, List.of(), 1_000), self, Duration.ZERO,
                TraceRule.DEFAULT);
    }

    private HistoryCheck.Result afterTimeout(String action, int read) throws IOException {
        return check(action, "{:process 0 :type :invoke :f :take} {:process 1 :type :invoke :f :read}\n"
                + "{:process 1 :type :ok :f :read :value " + read + "}\n", null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', value = {
        "x \\in {n + 1, 9} /\\ n' = x                                ; 9 ; 5",
        "IF x \\in 4..5 THEN n' = x ELSE x = 0 /\\ n' = 1            ; 5 ; 6",
        "Is(x, n + 2) /\\ n' = x                                     ; 5 ; 4",
        "<<1, x>> \\in {<<1, 5>>, <<2, 6>>} /\\ n' = x               ; 5 ; 6",
        "x < n /\\ n' = n - x                                        ; 1 ; 0",
        "n >= x /\\ x > 1 /\\ n' = n - x                             ; 0 ; 2",
        "x > n /\\ n' = n + 1                                        ; 4 ; 5",
        "n' = 7                                                      ; 7 ; 5",
        "\\E y \\in 1..n : x = 2 * y /\\ n' = x                      ; 6 ; 5",
        "IF x = 0 THEN n' = 8 ELSE x \\in 0..1 /\\ n' = x            ; 8 ; 0"})
    void aResultInAnInfiniteSetIsFound(String action, int possible, int impossible) throws IOException {
        assertThat(afterTimeout(action, possible).verdict()).isEqualTo(Verdict.LINEARIZABLE);
        assertThat(afterTimeout(action, impossible).verdict()).isEqualTo(Verdict.NOT_LINEARIZABLE);
    }

    @Test
    void aResultThatNothingLimitsRefutesNothing() throws IOException {
        assertThat(afterTimeout("x # n /\\ n' = x", 12).verdict()).isEqualTo(Verdict.LINEARIZABLE);
        assertThat(afterTimeout("IF x = 0 THEN n' = 1 ELSE n' = 2", 2).verdict()).isEqualTo(Verdict.LINEARIZABLE);
        assertThat(afterTimeout("n' = x + 5", 12).lines().get(0)).contains("unknown", "ranges over Nat", "M.tla:9");
    }

    @Test
    void theCallerIsAnArgument() throws IOException {
        String action = "x = n /\\ UNCHANGED n";
        String call = "{:process P :type :invoke :f :take} {:process P :type :ok :f :take}\n";
        assertThat(check(action, call.replace("P", "3"), "x").verdict()).isEqualTo(Verdict.LINEARIZABLE);
        assertThat(check(action, call.replace("P", "2"), "x").verdict()).isEqualTo(Verdict.NOT_LINEARIZABLE);
        assertThatThrownBy(() -> check(action, call.replace("P", "-1"), "x")).hasMessageContaining("range over all processes");
        assertThatThrownBy(() -> check(action, call.replace("P", "3"), "y")).hasMessageContaining("--self y");
        assertThatThrownBy(() -> check(action, call.replace("P", "3"), null)).hasMessageContaining("with --self");
    }
}
