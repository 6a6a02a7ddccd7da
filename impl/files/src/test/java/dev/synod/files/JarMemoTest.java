package dev.synod.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JarMemoTest {
    @TempDir
    private Path folder;

    @Test
    void aValueIsKeptUntilItsJarChangesOrItsFileIsDamaged() throws IOException {
        List<Path> jars = List.of(Files.writeString(folder.resolve("a.jar"), "one"));
        assertThat(JarMemo.text("test", jars, () -> "first")).isEqualTo("first");
        assertThat(JarMemo.text("test", jars, () -> "second")).isEqualTo("first");

        Files.writeString(jars.get(0), "another");
        assertThat(JarMemo.text("test", jars, () -> "third")).isEqualTo("third");

        Path file = JarMemo.file("test", jars);
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) - 1));
        assertThat(JarMemo.text("test", jars, () -> "fourth")).isEqualTo("fourth");
        Files.delete(file);
    }

    @Test
    void nothingIsKeptForADirectory() {
        JarMemo.text("test", List.of(folder), () -> "first");
        assertThat(JarMemo.text("test", List.of(folder), () -> "second")).isEqualTo("second");
    }
}
