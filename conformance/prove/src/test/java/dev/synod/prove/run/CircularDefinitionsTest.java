package dev.synod.prove.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No detour gives the kernel the equation of a recursive function without a proof of termination. */
@Tag("sweep")
@NullMarked
class CircularDefinitionsTest {
    /** No function satisfies {@code f[0] = ~f[0]}, so f is unspecified, and one of the steps does not follow. */
    private static final String ABSURD = """

            THEOREM Absurd == FALSE
            <1>1. f[0] = AtZero BY DEF f, AtZero
            <1>2. AtZero = ~f[0] BY DEF AtZero, %s
            <1> QED BY <1>1, <1>2""";

    @TempDir
    private Path folder;

    @BeforeEach
    void write() throws IOException {
        module("Box", "CONSTANT C Val == C");
        module("Call", "CONSTANT Op(_) Val(n) == Op(n)");
        module("Outer", "CONSTANT C K == INSTANCE Box Val == K!Val");
    }

    private Path module(String name, String units) throws IOException {
        return Files.writeString(folder.resolve(name + ".tla"), "---- MODULE " + name + " ----\n" + units + "\n====\n");
    }

    private List<CheckedTheorem> check(String units) throws IOException {
        return new ProverFixture().kernelOnly().within(Duration.ofSeconds(1)).check(module("Liar", units), List.of(), leaf -> { })
                .theorems();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            LET I == INSTANCE Box WITH C <- f IN ~I!Val[n]                    ; f!(0)   ; Box WITH C <- 0
            LET I == INSTANCE Box WITH C <- f[0] IN ~I!Val                    ; f!(0)   ; Box WITH C <- 0
            LET I(p) == INSTANCE Box WITH C <- f IN ~I(1)!Val[n]              ; f!(0)   ; Box WITH C <- 0
            at(n):: LET I == INSTANCE Box WITH C <- f IN ~I!Val[n]            ; f!at(0) ; Box WITH C <- 0
            LET I == INSTANCE Call WITH Op <- LAMBDA k : f[k] IN ~I!Val(n)    ; f!(0)   ; Call WITH Op <- LAMBDA k : k
            LET I == INSTANCE Outer WITH C <- f IN ~I!Val[n]                  ; f!(0)   ; Outer WITH C <- 0
            """)
    void theNameOfAFunctionIsBoundAlsoInASubstitution(String body, String selected, String instance) {
        String units = "f[n \\in {0}] == " + body + "\nAtZero == " + selected + "\nI == INSTANCE " + instance + ABSURD.formatted("I!Val");

        assertThatThrownBy(() -> check(units)).isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("this use of f is not supported");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            RECURSIVE f G == f                                  ; G[n]     ; ''           ; G
            RECURSIVE f I == INSTANCE Box WITH C <- f           ; I!Val[n] ; ''           ; I!Val
            RECURSIVE f, g g[k \\in {0}] == IF TRUE THEN f[k] ELSE g[k] ; g[n] ; ''       ; g
            RECURSIVE R(_)                                      ; R(n)     ; R(n) == f[n] ; R
            """)
    void aFunctionThatIsDeclaredFirstDoesNotReachItselfThroughOthers(String before, String detour, String after, String opened)
            throws IOException {
        String function = "\nf[n \\in {0}] == IF TRUE THEN ~" + detour + " ELSE f[n]\n";
        String atZero = "\nAtZero == ~" + detour.replace("n", "0");

        assertThat(check(before + function + after + atZero + ABSURD.formatted(opened))).isNotEmpty().noneMatch(CheckedTheorem::isProved);
    }

    @Test
    void aRecursiveFunctionMayStillUseAnInstanceAndBePassedToOne() throws IOException {
        List<CheckedTheorem> theorems = check("""
                EXTENDS Naturals
                One == INSTANCE Box WITH C <- 1
                f[n \\in Nat] == IF n = 0 THEN One!Val ELSE f[n - 1]
                I == INSTANCE Box WITH C <- f
                THEOREM Same == I!Val = f BY DEF I!Val
                THEOREM First == f[0] = 1 BY DEF f, One!Val""");

        assertThat(theorems).hasSize(2).allMatch(CheckedTheorem::isProved);
    }
}
