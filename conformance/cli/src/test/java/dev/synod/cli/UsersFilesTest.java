package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No command damages a file of the user's. */
@EnabledOnOs({OS.LINUX, OS.MAC})
class UsersFilesTest {

    private static final String HEADER = "{\"format\":\"synod-trace/1\",\"spec\":\"Count\",\"constants\":{},\"observed\":[\"n\"]}\n";

    @TempDir
    Path folder;

    @BeforeEach
    void writeProject() throws IOException {
        write("Base.tla", "---- MODULE Base ----\nEXTENDS Naturals\n====\n");
        write("Count.tla", "---- MODULE Count ----\nEXTENDS Base\nVARIABLE n\nInit == n = 0\nUp == n < 2 /\\ n' = n + 1\n"
                + "Next == Up\n====\n");
        write("Count.cfg", "INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n");
        write("Model.cfg", "INIT Init\nNEXT Next\n");
        write("good.ndjson", HEADER + "{\"n\":1,\"node\":\"a\",\"action\":\"Up\",\"state\":{\"n\":1}}\n");
        write("broken.ndjson", HEADER + "{\"n\":1,\"node\":}\n");
        write("earlier.out", "an earlier result");
        Files.createSymbolicLink(folder.resolve("link.ndjson"), Path.of("good.ndjson"));
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(strings = {
        "convert @good.ndjson --spec @Count.tla --to tla --out @Count.tla",
        "convert @good.ndjson --spec @Count.tla --to tla --out @Base.tla",
        "convert @good.ndjson --spec @Count.tla --to tla --out @Model.tla",
        "convert @good.ndjson --spec @Count.tla --to itf --out @Base.tla",
        "convert @good.ndjson --to trace --out @good.ndjson",
        "convert @good.ndjson --to shiviz --out @link.ndjson",
        "convert @broken.ndjson --to trace --out @earlier.out",
        "convert @broken.ndjson --to shiviz --out @earlier.out",
        "convert @broken.ndjson --spec @Count.tla --to itf --out @earlier.out",
        "run tarry --seed 1 --out @Count.tla",
        "check @Count.tla --sarif @Count.tla",
        "typeset @Count.tla --latex true --out @."})
    void aRefusedCommandChangesNothing(String command) throws IOException {
        Map<String, String> before = files();

        run(command).ending(2);

        assertThat(files()).isEqualTo(before);
    }

    @Test
    void aConversionReplacesItsOwnEarlierOutputAndQuotesItsCommand() {
        List<Object> command = List.of("convert", folder.resolve("good.ndjson"), "--spec", folder.resolve("Count.tla"), "--to", "tla",
                "--out", folder.resolve("a b; c/Run.tla"));
        CommandRun.of(command).ending(0);

        assertThat(CommandRun.of(command).ending(0)).contains("cd \"" + folder.resolve("a b; c") + "\" && java");
    }

    @Test
    void typesettingBesideTheModuleAddsTheDocumentAlone() throws IOException {
        Path latex = write("latex.sh", "#!/bin/sh\nn=${1%.tex}\necho 'This is pdfTeX' > $n.log\necho document > $n.pdf\n");
        Files.setPosixFilePermissions(latex, PosixFilePermissions.fromString("rwx------"));
        write("Count.tex", "the user's own paper");
        write("Count.log", "the user's own log");
        Map<String, String> expected = files();
        expected.put("Count.pdf", "document\n");

        run("typeset @Count.tla --latex @latex.sh --out @.").ending(0);

        assertThat(files()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "ISO-8859-1"})
    void aTranslationKeepsLinkPermissionsEncodingAndLineEnds(String encoding) throws IOException {
        String comment = new String("\\* Grüße\r\n".getBytes(encoding), StandardCharsets.ISO_8859_1);
        Path real = write("real.txt", "---- MODULE Algo ----\r\n" + comment
                + "(* --algorithm Algo { variable x = 0; { a: x := 1 } } *)\r\n====\r\n");
        Files.setPosixFilePermissions(real, PosixFilePermissions.fromString("rw-rw-r--"));
        Path link = Files.createSymbolicLink(folder.resolve("Algo.tla"), real);

        run("translate @Algo.tla").ending(0);

        assertThat(link).isSymbolicLink();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(real))).isEqualTo("rw-rw-r--");
        assertThat(files().get("real.txt")).contains(comment, "BEGIN TRANSLATION").doesNotContainPattern("[^\r]\n");
    }

    @Tag("sweep")
    @Test
    @EnabledOnOs(OS.LINUX)
    void outputThatCannotBeWrittenIsAFailure() throws Exception {
        Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-cp", System.getProperty("java.class.path"), Main.class.getName(), "course", "list")
                .redirectOutput(new File("/dev/full")).start();

        assertThat(process.getErrorStream()).asString(StandardCharsets.UTF_8).contains("cannot write the standard output");
        assertThat(process.waitFor()).isEqualTo(2);
    }

    private CommandRun run(String command) {
        return CommandRun.of(Arrays.stream(command.split(" "))
                .map(word -> word.startsWith("@") ? folder.resolve(word.substring(1)).toString() : word).toList());
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text, StandardCharsets.ISO_8859_1);
    }

    private Map<String, String> files() throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.list(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file.getFileName().toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return files;
    }
}
