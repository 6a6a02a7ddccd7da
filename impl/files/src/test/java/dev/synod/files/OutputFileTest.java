package dev.synod.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs({OS.LINUX, OS.MAC})
class OutputFileTest {

    @TempDir
    Path folder;

    @Test
    void aFailureLeavesTheOldFileAndNoOther() throws IOException {
        Path file = Files.writeString(folder.resolve("manifest.json"), "old");

        assertThatThrownBy(() -> OutputFile.write(file, out -> {
            out.write(new byte[200_000]);
            throw new IOException("the source is gone");
        })).hasMessage("the source is gone");

        assertThat(file).hasContent("old");
        assertThat(folder.toFile().list()).containsExactly("manifest.json");
    }

    @Tag("sweep")
    @Test
    void severalThreadsWriteIntoOneNewDirectory() throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(2);
        AtomicInteger next = new AtomicInteger();
        Callable<Integer> writer = () -> {
            int opened = 0;
            for (int i = next.getAndIncrement(); i < 10_000; i = next.getAndIncrement()) {
                OutputFile.open(folder.resolve(i / 2 + "/" + i + ".cfg")).close();
                opened++;
            }
            return opened;
        };
        try {
            List<Future<Integer>> opened = pool.invokeAll(List.of(writer, writer));
            assertThat(opened.get(0).get() + opened.get(1).get()).isEqualTo(10_000);
        } finally {
            pool.shutdownNow();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-r--r--", "rw-------", "rwxrwxr-x"})
    void permissionsStay(String mode) throws IOException {
        Path file = Files.writeString(folder.resolve("A.tla"), "old");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));

        OutputFile.writeString(file, "grüß");

        assertThat(Files.readString(file)).isEqualTo("grüß");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo(mode);
    }

    @Test
    void aNewFileHasTheUsualPermissionsAndItsDirectories() throws IOException {
        Path file = OutputFile.writeString(folder.resolve("a/b/new"), "text");

        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(Files.getPosixFilePermissions(Files.createFile(folder.resolve("usual"))));
    }

    @Test
    void symbolicLinksStayAlsoWhenTheyLeadNowhereYet() throws IOException {
        Path inner = Files.createSymbolicLink(folder.resolve("inner"), Path.of("real"));
        Path outer = Files.createSymbolicLink(folder.resolve("outer"), inner);

        OutputFile.writeString(outer, "first");
        OutputFile.writeString(outer, "second");

        assertThat(outer).isSymbolicLink();
        assertThat(inner).isSymbolicLink();
        assertThat(folder.resolve("real")).hasContent("second");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "new", "longer than the old content"})
    void hardLinksStay(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("one"), "old content");
        Path other = Files.createLink(folder.resolve("other"), file);

        OutputFile.writeString(file, text);

        assertThat(Files.readString(other)).isEqualTo(text);
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("one", "other");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFullDiskIsNamedEvenIfAWriterSwallowedTheFailure() {
        assertThatThrownBy(() -> OutputFile.write(Path.of("/dev/full"), out -> {
            PrintWriter swallowing = new PrintWriter(out);
            swallowing.print("text");
            swallowing.close();
        })).isInstanceOf(OutputException.class).hasMessageStartingWith("cannot write /dev/full: ");
        assertThat(Files.isRegularFile(Path.of("/dev/full"))).isFalse();
    }

    @Test
    void anInputIsRecognizedUnderAnyName() throws IOException {
        Path input = Files.writeString(folder.resolve("trace"), "events");
        for (Path alias : List.of(input, folder.resolve("./trace"), Files.createSymbolicLink(folder.resolve("soft"), input),
                Files.createLink(folder.resolve("hard"), input))) {
            assertThatThrownBy(() -> OutputFile.copy(input, alias)).hasMessageContaining("cannot write " + alias + ": it is an input");
        }
        assertThat(input).hasContent("events");
    }

    @Test
    void aDirectoryOrAFileInTheWayIsNamed() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "old");

        assertThatThrownBy(() -> OutputFile.writeString(folder, "")).hasMessageContaining("it is a directory");
        assertThatThrownBy(() -> OutputFile.writeString(file.resolve("below"), "")).hasMessageContaining(file + " is not a directory");
    }
}
