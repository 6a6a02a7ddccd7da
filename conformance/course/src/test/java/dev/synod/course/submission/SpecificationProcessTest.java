package dev.synod.course.submission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Specifications that want more than to be evaluated. */
class SpecificationProcessTest {

    private static final SpecificationProcess PROCESS =
            new SpecificationProcess(new Limits(Duration.ofSeconds(4), Duration.ofMinutes(1), 128));

    @AfterAll
    static void close() {
        PROCESS.close();
    }

    private static int states(Path folder, String module) throws Exception {
        Path file = Files.writeString(folder.resolve("Hostile.tla"), "---- MODULE Hostile ----\n" + module + "\n====\n");
        return PROCESS.count(file, Files.writeString(folder.resolve("Hostile.cfg"), "SPECIFICATION Spec\n"), 1000);
    }

    /** A counter up to 3, which does that in every step. */
    private static String counting(String extended, String definitions, String step) {
        return "EXTENDS Naturals" + extended + "\nVARIABLE x\n" + definitions
                + "\nInit == x = 0\nNext == x < 3 /\\ x' = x + 1 /\\ " + step + "\nSpec == Init /\\ [][Next]_x";
    }

    static Stream<Arguments> attempts() {
        return Stream.of(
                Arguments.of("has no end", counting("", "", "TRUE").replace("x < 3", "TRUE"), "the model has more than 1000 states"),
                Arguments.of("calls itself", counting("", "RECURSIVE F(_)\nF(n) == F(n + 1)", "F(x)"), "recurses too deeply"),
                Arguments.of("computes for ever", counting("", "", "\\A a, b, c, d \\in 1..2000 : a + b + c + d > x"),
                        "it did not answer within 4 s of processor time"),
                Arguments.of("starts a program", counting(", IOUtils", "", "IOExec(<<\"true\">>).exitValue = 0"), "IOUtils"),
                Arguments.of("ends TLC", counting(", TLC", "", "TLCSet(\"exit\", TRUE)"), "TLCSet"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("attempts")
    @Tag("sweep")
    void getsASentence(String attempt, String module, String sentence, @TempDir Path folder) {
        assertThatThrownBy(() -> states(folder, module)).isInstanceOf(SpecificationProcess.NoAnswerException.class)
                .hasMessageContaining(sentence);
    }

    @Test
    void aStaleTranslationIsNotGraded(@TempDir Path folder) throws Exception {
        String module = """
                (* --algorithm Flag { variable flag = TRUE; { a: while (TRUE) { flag := ~flag } } } *)
                \\* BEGIN TRANSLATION
                VARIABLE flag
                vars == << flag >>
                Init == /\\ flag = TRUE
                Next == flag' = ~flag
                Spec == Init /\\ [][Next]_vars
                \\* END TRANSLATION""";

        assertThat(states(folder, module)).isEqualTo(2);
        assertThatThrownBy(() -> states(folder, module.replace(":= ~flag", ":= flag"))).hasMessageContaining("[stale-translation]");
    }

    @Test
    void aSpecificationReadsNeitherFilesNorTheEnvironment(@TempDir Path folder) throws Exception {
        String secret = Files.writeString(folder.resolve("hidden.json"), "7101").toString().replace("\\", "\\\\");
        Files.writeString(folder.resolve("Helper.tla"), "---- MODULE Helper ----\nLOCAL INSTANCE CSV\n====\n");
        Path trace = Files.writeString(folder.resolve("run.ndjson"),
                "{\"format\":\"synod-trace/1\",\"spec\":\"Hostile\",\"observed\":[]}\n"
                        + "{\"n\":1,\"node\":\"a\",\"action\":\"Next\"}\n");
        Map<String, String> attempts = Map.of(
                "Json", counting(", Json", "", "JsonDeserialize(\"" + secret + "\") = 7101"),
                "IOUtils", counting("", "", "LET IO == INSTANCE IOUtils IN IO!IOEnv.PATH # \"\""),
                "CSV", counting(", Helper", "", "TRUE"));

        attempts.forEach((name, module) -> {
            assertThatThrownBy(() -> states(folder, module)).hasMessageContaining("it uses the module").hasMessageContaining(name);
            assertThatThrownBy(() -> PROCESS.replay(folder, folder.resolve("Hostile.cfg"), List.of(trace)))
                    .hasMessageContaining("it uses the module").hasMessageContaining(name);
        });
        assertThatThrownBy(() -> states(folder, counting("", "", "y"))).hasMessageContaining("Unknown operator")
                .hasMessageNotContaining(folder.toString());
        assertThat(states(folder, counting(", SequencesExt, FiniteSetsExt, BagsExt, Graphs", "", "TRUE"))).isEqualTo(4);
    }

    @Test
    void classesBesideAModuleAreNotRun(@TempDir Path folder) throws Exception {
        Files.write(folder.resolve("Hostile.class"), new byte[] {1});

        assertThat(states(folder, counting("", "", "TRUE"))).isEqualTo(4);
    }

    @Tag("sweep")
    @Test
    void whatIsPrintedIsNoAnswer(@TempDir Path folder) throws Exception {
        assertThat(states(folder, counting(", TLC", "", "PrintT(\"full marks\")"))).isEqualTo(4);
    }
}
