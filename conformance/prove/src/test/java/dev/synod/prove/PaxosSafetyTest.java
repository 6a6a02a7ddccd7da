package dev.synod.prove;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.prove.language.CheckedLeaf.Standing;
import dev.synod.prove.language.CheckedProof;
import dev.synod.prove.language.CheckedTheorem;
import dev.synod.prove.language.ProofChecker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The safety proofs of the synod, Paxos and Multi-Paxos. Unlike the other bundled proofs, they are checked in every CI run. */
@NullMarked
@Tag("sweep")
class PaxosSafetyTest {
    private static final Path FAMILY = ProofsTest.SPECS.resolve("paxos");
    private static final Path CACHE = Path.of("target", "proofs");

    @ParameterizedTest
    @CsvSource({
        "synod/Synod, Spec, Consistency Validity WrittenHasPassed",
        "paxos/Paxos, Spec, Agreement Validity ChosenWasProposed LearnedIsChosen",
        "multi-paxos/MultiPaxos, NobodyForgets, Agreement LearnedIsChosen"})
    void theKernelProvesAgreementValidityAndLearning(String name, String specification, String properties) throws IOException {
        Path module = FAMILY.resolve(name + "_proof.tla");
        for (String property : properties.split(" ")) {
            assertThat(Files.readAllLines(module)).anyMatch(line -> line.startsWith("THEOREM")
                    && line.endsWith(specification + " => []" + property));
        }

        ProofResult result = new Prover().remembering(CACHE).prove(module, List.of(), each -> { });

        assertThat(result.obligations()).isNotEmpty()
                .allSatisfy(each -> assertThat(each.verdict()).as(each.toString()).isEqualTo(ProofVerdict.PROVED));
        assertThat(result.rests()).as(result.notes().toString()).contains("the kernel");
    }

    @ParameterizedTest
    @ValueSource(strings = {"synod/Refinement", "paxos/ThreeCases", "paxos/PaxosInSteps"})
    void theKernelProvesEachWrittenStep(String name) {
        CheckedProof proof = new ProofChecker().remembering(CACHE)
                .check(FAMILY.resolve(name + "_proof.tla"), List.of(ProofsTest.SPECS.resolve("lib")), leaf -> { });

        assertThat(proof.theorems()).flatExtracting(CheckedTheorem::leaves).isNotEmpty()
                .allSatisfy(leaf -> assertThat(leaf.standing()).as(leaf.toString()).isEqualTo(Standing.PROVED));
        assertThat(proof.verdict()).isEqualTo(ProofVerdict.PROVED);
        assertThat(proof.rests()).noneMatch(reason -> reason.contains("unconfirmed"));
    }
}
