package dev.synod.spec.sany;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModuleFilesTest {
    @TempDir
    private Path folder;

    @Test
    void aUsersModuleWinsOverABundledOne() throws IOException {
        try (ModuleFiles files = ModuleFiles.unpacking(List.of(folder), name -> null)) {
            assertThat(files.isBundled("Folds")).isTrue();
            Path own = Files.writeString(folder.resolve("Folds.tla"), "---- MODULE Folds ----\n====\n");
            assertThat(files.isBundled("Folds")).isFalse();
            assertThat(files.resolve("Folds", true).toPath()).isEqualTo(own);
            assertThat(files.isBundled("Naturals")).isFalse();
        }
    }

    @Test
    void unicodeAppendedModulesAndOwnDefinitionsOfLibraryNamesParse() throws IOException {
        Path module = Files.writeString(folder.resolve("M.tla"), """
                ---- MODULE M ----
                EXTENDS SequencesExt, Later
                Max(a, b) ≜ IF a ≥ b THEN a ELSE b
                Top ≜ Max(Last(⟨1⟩), Two)
                ====
                ---- MODULE Later ----
                EXTENDS Naturals
                Two ≜ 2
                ====
                """, StandardCharsets.UTF_16);

        assertThat(SpecificationReader.read(module, List.of()).modules()).containsKeys("M", "Later", "SequencesExt");
    }
}
