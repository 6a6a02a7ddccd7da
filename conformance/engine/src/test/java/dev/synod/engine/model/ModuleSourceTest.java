package dev.synod.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.ResolvedSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModuleSourceTest {
    @TempDir
    private Path folder;

    private void write(String name, String body) throws IOException {
        Files.writeString(folder.resolve(name + ".tla"), "---- MODULE " + name + " ----\n" + body + "\n====\n");
    }

    private ResolvedSpec read() {
        return ModuleSource.of(folder.resolve("M.tla"), List.of()).resolve(Overrides.NONE);
    }

    @Test
    void aModuleIsParsedAgainOnlyWhenOneOfItsFilesChanges() throws IOException {
        write("M", "EXTENDS Naturals, Base, Folds");
        write("Base", "A == 1");
        ResolvedSpec first = read();
        assertThat(read()).isSameAs(first);

        write("Base", "B == 1");
        assertThat(read().names()).containsKey("B").doesNotContainKey("A");

        write("Folds", "Own == 1");
        assertThat(read().names()).containsKey("Own");
    }
}
