package dev.synod.prove.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.prove.language.Trial.Mode;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reference evaluator decides random theorems. No false one may be proved, and no true one refuted. */
@NullMarked
class GeneratedTheoremsTest {
    private static final int MODULE = 250;
    private static final int CYCLE = 25;

    @Test
    void aSample(@TempDir Path folder) throws IOException {
        long seed = Long.getLong("synod.seed", 1);
        Trial trial = new Trial(folder);
        trial.run(Mode.UNSORTED, seed, 150);
        trial.run(Mode.SORTED, seed + 1, 40);
        trial.run(Mode.REFUTING, seed + 2, 15);
        trial.run(Mode.AUTOMATIC, seed + 3, 10);

        judge(trial, seed);
    }

    /** The seed of a module determines its mode, so a run can be continued or repeated from any seed. */
    @Test
    @Tag("deep")
    void aHundredThousand(@TempDir Path folder) throws IOException {
        long first = Long.getLong("synod.seed", System.currentTimeMillis());
        Trial trial = new Trial(folder);
        for (long seed = first; trial.total() < Integer.getInteger("synod.theorems", 100_000) && trial.wrong().isEmpty(); seed++) {
            switch (Math.floorMod(seed, CYCLE)) {
                case 0 -> trial.run(Mode.SORTED, seed, MODULE);
                case 1 -> trial.run(Mode.WHOLE, seed, MODULE / 10);
                case 2 -> trial.run(Mode.AUTOMATIC, seed, MODULE / 10);
                case 3 -> trial.run(Mode.REFUTING, seed, MODULE / 5);
                default -> trial.run(Mode.UNSORTED, seed, MODULE);
            }
            System.out.println("After seed " + seed + ": " + trial.counts());
        }

        judge(trial, first);
    }

    private static void judge(Trial trial, long seed) {
        System.out.println("Generated theorems, from seed " + seed + ": " + trial.counts());
        assertThat(trial.wrong()).isEmpty();
        assertThat(trial.counts().getOrDefault("true and proved", 0)).as("a checker that proves nothing must fail")
                .isGreaterThan(trial.total() / 8);
        assertThat(trial.counts().getOrDefault("false and open", 0)).isGreaterThan(trial.total() / 4);
    }
}
