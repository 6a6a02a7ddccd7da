package dev.synod.explore;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** The algorithms for the slowest sweeps: all, or a quarter of them if the property {@code tests.sample} is a seed. */
final class AlgorithmSample {
    private static final List<String> NAMES = draw(Long.getLong("tests.sample"));

    private AlgorithmSample() {
    }

    private static List<String> draw(@Nullable Long seed) {
        List<String> names = new ArrayList<>(Algorithms.all().stream().map(AlgorithmProvider::name).sorted().toList());
        if (seed == null) {
            return names;
        }
        Collections.shuffle(names, new Random(seed));
        List<String> sample = names.subList(0, (names.size() + 3) / 4);
        System.out.println("Compared with TLC under -Dtests.sample=" + seed + ": " + String.join(", ", sample));
        return sample;
    }

    /** Skips the running test unless the algorithm is in the sample. */
    static void assumeContains(String algorithm) {
        assumeTrue(NAMES.contains(algorithm), "not in the sample");
    }
}
