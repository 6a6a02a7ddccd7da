package dev.synod.prove.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.prove.run.CheckedTheorem;
import dev.synod.prove.run.ProverFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A release that could prove false theorems may have left them in the cache. */
@NullMarked
class ProofCacheTest {
    /** Begins the names of the entries that such releases have written. */
    private static final String UNSOUND_GENERATIONS = "g[1-6]-.*";

    @Tag("sweep")
    @Test
    void noEntryHasTheNameOfOneThatAnUnsoundReleaseWrote(@TempDir Path folder) throws IOException {
        Path module = Files.writeString(folder.resolve("Steady.tla"), """
                ---- MODULE Steady ----
                EXTENDS Naturals
                VARIABLE x
                Invariant == x \\in Nat
                LEMMA \\A n \\in Nat : n + 1 > n OBVIOUS
                THEOREM x = 0 /\\ [][x' = x + 1]_x => []Invariant
                ====
                """);
        Path cache = folder.resolve("cache");

        assertThat(new ProverFixture().remembering(cache).check(module, List.of(), leaf -> { }).theorems())
                .allMatch(CheckedTheorem::isProved);

        try (Stream<Path> entries = Files.walk(cache).filter(Files::isRegularFile)) {
            assertThat(entries.map(entry -> String.valueOf(entry.getFileName()))).isNotEmpty()
                    .allMatch(name -> name.matches("g\\d+-.*")).noneMatch(name -> name.matches(UNSOUND_GENERATIONS));
        }
    }
}
