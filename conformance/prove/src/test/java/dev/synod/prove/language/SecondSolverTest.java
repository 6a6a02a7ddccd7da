package dev.synod.prove.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.synod.prove.ProofVerdict;
import dev.synod.prove.Prover;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** cvc5 accepts the exported obligations of bundled proofs, and finds a model of none. */
@Tag("deep")
class SecondSolverTest {
    @TempDir
    private Path folder;

    private static List<String> answers(Path scripts) throws IOException, InterruptedException {
        Process solver = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("java.class.path"), "src/test/resources/Cvc5.java", scripts.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
        String output = new String(solver.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(solver.waitFor()).as(output).isZero();
        return output.lines().toList();
    }

    @BeforeAll
    static void cvc5IsThere() {
        assumeTrue(SecondSolverTest.class.getResource("/io/github/cvc5/Solver.class") != null, "cvc5 is a dependency of the profile deep");
    }

    /** The larger automatic proofs export hundreds of megabytes. */
    @Test
    void agreesWithAutomaticProofs() throws IOException, InterruptedException {
        for (String module : List.of("lib/Voting", "agreement/set-agreement/SetAgreement", "deadlock/two-locks/TwoLocks",
                "election/chang-roberts/ChangRoberts", "mutex/lamport-mutex/LamportMutex", "mutex/raymond/Raymond",
                "mutex/ricart-agrawala/RicartAgrawala", "traversal/tarry/Tarry")) {
            assertThat(new Prover().export(Path.of("..", "..", "specs", module + "_proof.tla"), List.of(), folder)).isPositive();
        }
        agreesAsFarAsItDecides();
    }

    @Test
    void agreesWithProofsInSteps() throws IOException, InterruptedException {
        for (Path module : WrittenProofsTest.inSteps()) {
            assertThat(new ProofChecker().remembering(Path.of("target", "proofs")).exporting(folder)
                    .check(module, List.of(Path.of("..", "..", "specs", "lib")), leaf -> { }).verdict()).isEqualTo(ProofVerdict.PROVED);
        }
        agreesAsFarAsItDecides();
    }

    private void agreesAsFarAsItDecides() throws IOException, InterruptedException {
        Files.writeString(folder.resolve("false.smt2"), "(set-logic ALL) (declare-const x Int) (assert (not (> x 0))) (check-sat)");
        List<String> answers = new ArrayList<>(answers(folder));

        assertThat(answers.remove("sat false.smt2")).as("the seeded false obligation is refuted").isTrue();
        assertThat(answers).allMatch(answer -> answer.startsWith("unsat ") || answer.startsWith("unknown "));
        long proved = answers.stream().filter(answer -> answer.startsWith("unsat ")).count();
        System.out.println("cvc5 proves " + proved + " of " + answers.size() + " obligations");
        assertThat(proved).isGreaterThan(answers.size() / 2);
    }
}
