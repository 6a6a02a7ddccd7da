package dev.synod.replay.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A jar with the layout of the CommunityModules. */
class CommunityJarTest {
    @Test
    void itsCodeAndTheModulesThatNeedItGiveWayToTheBundledOnes(@TempDir Path folder) throws IOException {
        Path jar = folder.resolve("CommunityModules.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (String name : List.of("tlc2/overrides/TLCOverrides.class", "tlc2/overrides/SequencesExt.class", "SequencesExt.tla",
                    "Relation.tla")) {
                out.putNextEntry(new JarEntry(name));
            }
        }
        Library library = new Library(folder.resolve("M.tla"), List.of(jar), List.of());
        library.check(List.of("M", "SequencesExt"));
        assertThat(library.read("tlc2/overrides/TLCOverrides.class")).isNull();
        assertThat(library.read("SequencesExt.tla")).isNull();
        assertThat(library.read("Relation.tla")).isNotNull();
        assertThat(new Library(folder.resolve("M.tla"), List.of(jar), List.of("SequencesExt")).read("SequencesExt.tla")).isNotNull();
    }
}
