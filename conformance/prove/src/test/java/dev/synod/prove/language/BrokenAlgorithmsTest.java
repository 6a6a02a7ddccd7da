package dev.synod.prove.language;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A proof in steps fails for an algorithm with a seeded bug, in the lemma that relies on what was changed. */
@NullMarked
@Tag("deep")
class BrokenAlgorithmsTest {
    private static final Path SPECS = Path.of("..", "..", "specs");

    @ParameterizedTest
    @CsvSource(delimiter = '~', textBlock = """
            byzantine/pbft/Pbft ~ (Cardinality(Replica) + F + 2) ~ (Cardinality(Replica) + F + 1) ~ Certificates ~ Sizes
            byzantine/pbft/Pbft ~ X : y.view =< x.view ~ X : y.view >= x.view ~ Certificates ~ KeptIs
            byzantine/pbft/Pbft ~ Said(p, m.vote.says.n) = {} ~ TRUE ~ Moves ~ Preparing
            byzantine/pbft/Pbft ~ IsPrepared(Heard(p), x) ~ TRUE ~ Moves ~ Committing
            byzantine/pbft/Pbft ~ b.votes = Renewed(b.view, b.changes) ~ TRUE ~ Moves ~ JoiningAView
            byzantine/pbft/Pbft ~ s.by \\notin T => ~ FALSE => ~ Moves ~ Betraying
            byzantine/pbft/Pbft ~ c \\in V}) >= Quorum ~ c \\in V}) >= 1 ~ Pbft ~ ThreeCases
            time/chandy-lamport/ChandyLamport ~ SentToAll(chan, p, OutOf(p), Marker) ~ chan ~ ConsistentCut ~ EachStep
            """)
    void fails(String algorithm, String right, String wrong, String proof, String lemma, @TempDir Path folder) throws IOException {
        Path original = SPECS.resolve(algorithm + ".tla");
        try (Stream<Path> files = Files.list(original.toAbsolutePath().getParent())) {
            for (Path file : files.filter(each -> each.toString().endsWith("_proof.tla")).toList()) {
                Files.copy(file, folder.resolve(file.getFileName()));
            }
        }
        String text = Files.readString(original);
        assertThat(text).containsOnlyOnce(right);
        Files.writeString(folder.resolve(original.getFileName()), text.replace(right, wrong));

        Path cache = Path.of("target", "proofs");
        CheckedProof checked = new ProofChecker(new ModuleProofs.Settings(cache, Duration.ofSeconds(2), Duration.ZERO, null))
                .check(folder.resolve(proof + "_proof.tla"), List.of(SPECS.resolve("lib")), leaf -> { });

        assertThat(checked.theorems()).filteredOn(theorem -> !theorem.isProved()).extracting(CheckedTheorem::name).contains(lemma);
    }
}
