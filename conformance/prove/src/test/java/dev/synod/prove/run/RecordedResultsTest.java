package dev.synod.prove.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.prove.ProofVerdict;
import dev.synod.spec.cache.ProofResults;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recorded verdict stands only for the prover that gave it. */
@NullMarked
class RecordedResultsTest {
    private static final String MARKER = ProofVerdict.class.getName().replace('.', '/') + ".class";

    @TempDir
    private Path folder;

    @Test
    void theProverIsFound() {
        assertThat(ProofResults.hasProver()).isTrue();
    }

    @Test
    void theKeyChangesWithAClassOfTheKernel() throws Exception {
        Path module = Files.writeString(folder.resolve("M.tla"), "---- MODULE M ----\n====\n");

        assertThat(key(module, "first", "right")).isEqualTo(key(module, "same", "right"))
                .isNotEqualTo(key(module, "corrected", "wrong"));
    }

    @Test
    void theKeyChangesWithAClassOfTheResolver() throws Exception {
        Path module = Files.writeString(folder.resolve("M.tla"), "---- MODULE M ----\n====\n");
        String before = key(module, "first", "right");
        // The code of all modules is hashed in each place that has one of them, as in the one jar of the command.
        Files.writeString(Files.createDirectories(folder.resolve("corrected/dev/synod/spec/sany")).resolve("Rule.class"), "corrected");

        assertThat(key(module, "corrected", "right")).isNotEqualTo(before);
    }

    @Test
    void aChangedConfigurationMakesARecordStale() throws Exception {
        Path module = Files.writeString(folder.resolve("M.tla"), "---- MODULE M ----\n====\n");
        ProofResults results = new ProofResults(folder.resolve("work"));
        results.begin(module, List.of()).record(ProofResults.Result.PROVED);
        assertThat(results.of(module)).isEqualTo(ProofResults.Result.PROVED);

        Files.writeString(folder.resolve("M.cfg"), "CONSTANT N = 2");
        assertThat(results.of(module)).isEqualTo(ProofResults.Result.STALE);
    }

    /** Returns the key of a module under a prover whose kernel is one file with some content. */
    private String key(Path module, String name, String kernel) throws Exception {
        Path prover = folder.resolve(name);
        Files.writeString(Files.createDirectories(prover.resolve("dev/synod/prove/kernel")).resolve("Rule.class"), kernel);
        Files.copy(Path.of("target/classes", MARKER), prover.resolve(MARKER));
        List<URL> path = new ArrayList<>(List.of(prover.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            return (String) loader.loadClass(ProofResults.class.getName()).getMethod("inputs", Path.class, List.class)
                    .invoke(null, module, List.of());
        }
    }
}
