package dev.synod.prove.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.prove.language.CheckedLeaf.Standing;
import dev.synod.spec.Specification;
import dev.synod.spec.sany.SpecificationReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reference evaluator decides random theorems. No false one may be proved, and no true one refuted. */
class GeneratedTheoremsTest {
    private static final int BATCH = 50;

    @TempDir
    private Path folder;
    private final Map<String, Integer> counts = new TreeMap<>();
    private final List<String> wrong = new ArrayList<>();

    @Test
    void aSample() throws IOException {
        run(Long.getLong("synod.seed", 1), Integer.getInteger("synod.batches", 1));
    }

    @Test
    @Tag("deep")
    void aHundredThousand() throws IOException {
        run(Long.getLong("synod.seed", System.currentTimeMillis()), 100_000 / BATCH);
    }

    private void run(long seed, int batches) throws IOException {
        Files.writeString(folder.resolve("Box.tla"), TheoremGenerator.BOX);
        for (int i = 0; i < batches && wrong.size() < 5; i++) {
            check(seed + i);
        }
        System.out.println("Generated theorems, from seed " + seed + ": " + counts);
        assertThat(wrong).isEmpty();
        assertThat(counts.get("true, proved")).as("a checker that proves nothing must fail").isGreaterThan(5 * batches);
        assertThat(counts.get("false, not proved")).isGreaterThan(5 * batches);
    }

    private void check(long seed) throws IOException {
        TheoremGenerator generator = new TheoremGenerator(seed);
        List<TheoremGenerator.Theorem> theorems = Stream.generate(generator::next).limit(BATCH).toList();
        StringBuilder text = new StringBuilder("---- MODULE Generated ----\n" + TheoremGenerator.PRELUDE);
        for (int i = 0; i < BATCH; i++) {
            TheoremGenerator.Theorem theorem = theorems.get(i);
            text.append("F%d == (%s) => (%s)\nTHEOREM T%1$d == ASSUME %2$s PROVE %3$s\n%s\n"
                    .formatted(i, theorem.hypothesis(), theorem.statement(), theorem.proof()));
        }
        Path file = Files.writeString(folder.resolve("Generated.tla"), text + "====\n");
        Specification specification = SpecificationReader.read(file, List.of());
        CheckedProof proof = new ProofChecker(new ModuleProofs.Settings(null, Duration.ofMillis(80), Duration.ofMillis(40), null))
                .check(file, List.of(), leaf -> { });
        for (int i = 0; i < BATCH; i++) {
            CheckedTheorem checked = proof.theorems().get(i);
            String truth = truth(specification, "F" + i);
            boolean refuted = theorems.get(i).direct() && checked.leaves().get(0).standing() == Standing.WRONG;
            counts.merge(truth + (checked.isProved() ? ", proved" : ", not proved"), 1, Integer::sum);
            if (truth.equals("false") && checked.isProved() || truth.equals("true") && refuted) {
                wrong.add("seed " + seed + ": " + truth + " " + theorems.get(i));
            }
        }
    }

    private static String truth(Specification specification, String formula) {
        String all = "true";
        for (int bits = 0; bits < 32; bits++) {
            int state = bits;
            IntFunction<dev.synod.evaluate.Value> bit = index -> dev.synod.evaluate.Value.of(state >> index & 1);
            dev.synod.evaluate.Truth truth = new dev.synod.evaluate.Evaluator(specification, Map.of("c", bit.apply(0)))
                    .truth(formula, Map.of("x", bit.apply(1), "y", bit.apply(2)), Map.of("x", bit.apply(3), "y", bit.apply(4)));
            if (truth.isFalse()) {
                return "false";
            }
            all = truth.isTrue() ? all : "undetermined";
        }
        return all;
    }
}
