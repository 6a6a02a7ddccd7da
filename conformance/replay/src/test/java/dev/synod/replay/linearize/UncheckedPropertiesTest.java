package dev.synod.replay.linearize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.replay.linearize.HistoryCheck.Verdict;
import dev.synod.replay.result.TraceRule;
import dev.synod.replay.source.SpecFolders;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A property that is not checked leaves a pass only if no finite run violates it. In the history, x goes from 0 to 5 to 1. */
class UncheckedPropertiesTest {
    @TempDir
    Path folder;

    private Path module(String formula, String configuration) throws IOException {
        Files.writeString(folder.resolve("Cell.cfg"), "INIT Init NEXT Next " + configuration);
        return Files.writeString(folder.resolve("Cell.tla"), """
                ---- MODULE Cell ----
                EXTENDS Naturals
                VARIABLE x
                Init == x = 0
                Write(v) == x' = v
                Next == \\E v \\in 0..9 : Write(v)
                Not(F) == ~F
                Never == FALSE
                Ends == <>(x = 9)
                P == %s
                ====
                """.formatted(formula));
    }

    private Verdict verdict(String formula, String configuration, String... acceptances) throws IOException {
        Path history = Files.writeString(folder.resolve("history.json"), """
                {"process":0,"type":"invoke","f":"write","value":5}
                {"process":0,"type":"ok","f":"write","value":5}
                {"process":0,"type":"invoke","f":"write","value":1}
                {"process":0,"type":"ok","f":"write","value":1}
                """);
        return HistoryCheck.of(history, new HistoryCheck.Request(module(formula, configuration), new SpecFolders(List.of()), null,
                List.of(), Set.of(), null, List.of(), 100), null, Duration.ZERO, new TraceRule(List.of(acceptances), false, "--accept"))
                .verdict();
    }

    @ParameterizedTest
    @ValueSource(strings = {"x = 1", "[](x < 3)", "[][x' >= x]_x", "Ends /\\ [](x < 3)", "\\A v \\in 1..2 : [](x # v)", "~<>(x = 5)",
        "~<><<x' < x>>_x", "Not(<>(x = 5))", "x = 0 => [](x < 3)", "<>(x = 5) => FALSE", "<>(x = 5) => [](x # 1)",
        "[](x = 5 => [](x = 5))", "\\E v \\in 3..4 : [](x < v)", "<>(x = 5) <=> FALSE", "IF <>(x = 5) THEN FALSE ELSE TRUE",
        "x = 5 ~> FALSE", "[](x < 3 /\\ <>(x = 0))", "[][](x < 3)", "[](\\A v \\in 3..5 : [](x # v))", "TRUE => [](x < 3)",
        "IF 1 = 1 THEN [](x < 3) ELSE TRUE", "[](x < 3) \\/ [](x > 7)", "~(<>(x = 5) /\\ <>(x = 1))", "~([](x < 9) => <>(x = 5))",
        "LET Q == [](x < 3) IN Q", "x = 5 ~> Never", "x = 5 ~> 1 = 2", "x = 5 ~> []FALSE", "[](x = 5 => ~[]TRUE)",
        "[](\\E v \\in {0} \\cap {x} : <>(x = v))", "x = 5 ~> (Never /\\ x = 0)", "~[](x < 9) \\/ [](x < 3)"})
    void aHistoryThatViolatesThePropertyIsNoPass(String formula) throws IOException {
        assertThat(verdict(formula, "PROPERTY Ends P")).isEqualTo(Verdict.UNKNOWN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRUE", "Ends", "[]<>(x = 0) /\\ <>[](x < 3)", "\\A v \\in Nat : x = v ~> x = 0", "[](x = 5 => Ends)",
        "WF_x(Next) => SF_x(Write(1))", "x = 5 ~> [](x = 0)", "[](x < 3) \\/ Ends", "[]<>(x = 1) => []<>(x = 2)",
        "[](IF x = 5 THEN Ends ELSE TRUE)"})
    void livenessIsLeftToTheModel(String formula) throws IOException {
        assertThat(verdict(formula, "PROPERTY P")).isEqualTo(Verdict.LINEARIZABLE);
    }

    @Test
    void anOverrideAndAMisspeltNameCount() throws IOException {
        assertThat(verdict("[](x < 3)", "CONSTANT Ends <- P PROPERTY Ends")).isEqualTo(Verdict.UNKNOWN);
        assertThat(verdict("[](x < 3)", "CONSTANT P <- Ends PROPERTY P")).isEqualTo(Verdict.LINEARIZABLE);
        assertThatThrownBy(() -> verdict("TRUE", "PROPERTY Endz")).isInstanceOf(UnusableInputException.class)
                .hasMessageContainingAll("[undefined-name]", "Ends");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [](x < 3)                     | PROPERTY P  | unchecked-safety P
            1 < 3                         | INVARIANT P | constant-property P
            \\A v \\in 1..2 : x + v = x + v | INVARIANT P | vacuous-condition P
            """)
    void aFindingLeavesTheHistoryUnknownUntilItIsAccepted(String formula, String configuration, String finding) throws IOException {
        assertThat(verdict(formula, configuration)).isEqualTo(Verdict.UNKNOWN);
        assertThat(verdict(formula, configuration, finding + "2: another name")).isEqualTo(Verdict.UNKNOWN);
        assertThat(verdict(formula, configuration, finding + ": intended")).isEqualTo(Verdict.LINEARIZABLE);
    }
}
