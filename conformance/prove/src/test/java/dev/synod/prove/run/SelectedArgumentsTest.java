package dev.synod.prove.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.sany.ProofReader;
import dev.synod.spec.sany.ResolvedReader;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A selector is no way around the rule that {@link CapturedArgumentsTest} checks. */
@NullMarked
class SelectedArgumentsTest {
    private static final String CELL = """
            ---- MODULE Cell ----
            VARIABLE x
            CONSTANT C
            CanSetWith(A) == ENABLED (x' = "one" /\\ A)
            Labelled(A) == x' = "one" /\\ can:: ENABLED (x' = "one" /\\ A)
            Local == LET Can(A) == ENABLED (x' = "one" /\\ A) IN Can(TRUE)
            Some == \\E a \\in BOOLEAN : ENABLED (x' = "one" /\\ a)
            Weak(A) == WF_x(x' = "one" /\\ A)
            Strong(A) == SF_x(x' = "one" /\\ A)
            Then(A) == (x' = "one" /\\ A) \\cdot (x' = x)
            RECURSIVE Again(_, _)
            Again(done, A) == IF done THEN CanSetWith(A) ELSE Again(TRUE, A)
            CanSet == ENABLED (x' = "one" /\\ C)
            ====
            """;
    private static final String WRAPPER = "---- MODULE Wrapper ----\nVARIABLE y\nK == INSTANCE Cell WITH x <- y, C <- TRUE\n====\n";
    private static final String SELECTING = """
            ---- MODULE Selecting ----
            EXTENDS TLAPS
            VARIABLE z
            I == INSTANCE Cell WITH x <- z, C <- TRUE
            P(c) == INSTANCE Cell WITH x <- z, C <- c
            W == INSTANCE Wrapper WITH y <- z
            Two == z' = "two"
            Apply(Op(_), A) == Op(A)
            Selected == %s
            THEOREM Holds == Selected BY ExpandENABLED DEF Selected, Apply, Two
            ====
            """;

    @TempDir
    private Path folder;

    private Path selecting(String formula) throws IOException {
        Files.writeString(folder.resolve("Cell.tla"), CELL);
        Files.writeString(folder.resolve("Wrapper.tla"), WRAPPER);
        return Files.writeString(folder.resolve("Selecting.tla"), SELECTING.formatted(formula));
    }

    @ParameterizedTest
    @ValueSource(strings = {"~I!CanSetWith(Two)!:", "~I!Labelled(Two)!can", "~I!Labelled(Two)!2", "~I!Local!:!Can(Two)", "~I!Some!(Two)",
        "I!Weak(Two)!:", "I!Strong(Two)!:", "I!Then(Two)!:", "~I!Again(TRUE, Two)!2", "~W!K!CanSetWith(Two)!:",
        "~P(TRUE)!CanSetWith(Two)!:", "~Apply(I!CanSetWith!:, Two)", "~Apply(I!Labelled!can, Two)", "~Apply(I!Some!@, Two)",
        "\\A c \\in BOOLEAN : LET J == INSTANCE Cell WITH x <- z, C <- c IN J!CanSet!:"})
    void onlyTheProverRefusesASelectedBinderWithArguments(String formula) throws IOException {
        Path module = selecting(formula);

        assertThatThrownBy(() -> ProofReader.read(module, List.of())).isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("Selecting.tla:9:").hasMessageContaining("a subexpression with arguments");
        assertThat(ResolvedReader.read(module, List.of(), Overrides.NONE, false).definition("Selected")).isPresent();
    }

    @Tag("sweep")
    @Test
    void otherSubexpressionsOfAnInstanceAreStillUsed() throws IOException {
        Path module = selecting("I!CanSet!: /\\ (I!Labelled(Two)!1 <=> z' = \"one\")");

        assertThat(new ProverFixture().check(module, List.of(), leaf -> { }).theorems()).singleElement().matches(CheckedTheorem::isProved);
    }
}
