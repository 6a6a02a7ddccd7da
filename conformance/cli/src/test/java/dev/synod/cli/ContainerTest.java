package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The command line in the environments of containers and CI runners. A path below a file is one that not even root can write. */
@Tag("sweep")
@EnabledOnOs(OS.LINUX)
class ContainerTest {
    private static final String MODULE = """
            ---- MODULE M ----
            EXTENDS Naturals
            VARIABLE n
            Init == n = 0
            Up == n' = (n + 1) % 3
            Next == Up
            Spec == Init /\\ [][Next]_n
            Small == n < 3
            ====
            """;

    @TempDir
    private Path folder;
    private Path temporary;
    private Path unwritable;

    @BeforeEach
    void write() throws IOException {
        temporary = Files.createDirectory(folder.resolve("tmp"));
        unwritable = Files.createFile(folder.resolve("file")).resolve("below");
        Files.writeString(folder.resolve("M.tla"), MODULE);
        Files.writeString(folder.resolve("M.cfg"), "SPECIFICATION Spec\nINVARIANT Small\n");
        Files.writeString(folder.resolve("M_proof.tla"),
                "---- MODULE M_proof ----\nEXTENDS M\nInvariant == n \\in 0..2\nTHEOREM Spec => []Small\n====\n");
        Files.writeString(folder.resolve("run.ndjson"), "{\"format\":\"synod-trace/1\",\"spec\":\"M\",\"observed\":[]}\n");
    }

    /** Takes Java's options and the command in one list. */
    private Child synod(String... words) {
        List<String> arguments = new ArrayList<>(List.of("-Djava.io.tmpdir=" + temporary, "-cp", System.getProperty("java.class.path")));
        Stream.of(words).filter(word -> word.startsWith("-D")).forEach(arguments::add);
        arguments.add(Main.class.getName());
        Stream.of(words).filter(word -> !word.startsWith("-D")).forEach(arguments::add);
        return Child.java(folder, arguments.toArray(String[]::new));
    }

    private static Child inShell(Child child, String script, String... wrapper) {
        List<String> prefix = new ArrayList<>(List.of(wrapper));
        prefix.addAll(List.of("sh", "-c", script, "sh"));
        child.builder().command().addAll(0, prefix);
        return child;
    }

    @Test
    void neitherAHomeNorABuildDirectoryIsNeeded() throws Exception {
        Files.createFile(folder.resolve("pom.xml"));
        Files.createFile(folder.resolve("target"));
        for (List<String> command : List.of(List.of("check", "M.tla"), List.of("prove", "M_proof.tla"))) {
            // This is what Java reports for a user without an entry in /etc/passwd.
            synod("-Duser.home=?", "-Duser.name=?", command.get(0), command.get(1)).with("XDG_CACHE_HOME", "")
                    .with("HOME", unwritable.toString()).ending(0);
        }
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files).noneMatch(file -> file.toString().contains("?"));
        }
    }

    @Test
    void anUnusableTemporaryDirectoryIsNamedWithTheRemedy() throws Exception {
        for (String[] command : List.of(new String[] {"check", "M.tla"}, new String[] {"prove", "M_proof.tla"},
                new String[] {"replay", "run.ndjson", "--spec", "M.tla"})) {
            String[] words = Stream.concat(Stream.of("-Djava.io.tmpdir=" + unwritable), Stream.of(command)).toArray(String[]::new);
            assertThat(synod(words).ending(2)).contains(unwritable.toString(), "TMPDIR").doesNotContain("\tat ", "cannot be read");
        }
        assertThat(synod("-Djava.io.tmpdir=" + unwritable, "-Duser.home=" + unwritable, "check", "M.tla").with("XDG_CACHE_HOME", "")
                .with("HOME", "").ending(2)).contains("XDG_CACHE_HOME", "TMPDIR");
    }

    /** Runs a command with a small file system of its own on a directory, and then lists that. */
    private String onSmallDisk(Child child, Path directory, String size) throws Exception {
        String mount = "mount -t tmpfs -o size=" + size + " none '" + directory + "'";
        assumeTrue(Child.of(folder, List.of("sh", "-c", "unshare -rm " + mount + " && echo mounted; true")).ending(0).contains("mounted"),
                "this user cannot mount a file system in a namespace");
        return inShell(child, mount + "; \"$@\"; status=$?; echo \"left:[$(ls -A '" + directory + "')]\"; exit $status", "unshare", "-rm")
                .ending(2);
    }

    @Test
    void aFullTemporaryDirectoryIsNotBlamedOnTheTrace() throws Exception {
        assertThat(onSmallDisk(synod("replay", "run.ndjson", "--spec", "M.tla"), temporary, "8k"))
                .contains("No space left", "TMPDIR", "left:[]").doesNotContain("cannot be read");
    }

    @Test
    void aProjectThatDoesNotFitIsRemoved() throws Exception {
        Path projects = Files.createDirectory(folder.resolve("projects"));
        assertThat(onSmallDisk(synod("new", "lock", "--in", "projects/mine"), projects, "12k")).contains("No space left", "left:[]");
    }

    @Test
    void aPlatformWithoutZ3IsNamed() throws Exception {
        assertThat(synod("-Dos.arch=riscv64", "prove", "M_proof.tla").ending(3)).contains("unknown", "Z3", "riscv64", "GCC 12")
                .doesNotContain("\tat ");
    }

    @Test
    void namesThatTheLocaleCannotEncodeGetTheRemedy() throws Exception {
        String make = "name=models/$(printf '\\303\\251'); trap 'rm -r \"$top/models\"' EXIT; top=$PWD; mkdir -p $name; cp M.* $name; ";
        assertThat(inShell(synod("new", "lock"), make + "cd $name; \"$@\"").with("LC_ALL", "C").ending(2))
                .contains("working directory", "LC_ALL=C.UTF-8");
        assertThat(inShell(synod("check", "models"), make + "\"$@\"").with("LC_ALL", "C").ending(2)).contains("LC_ALL=C.UTF-8");
    }

    @Test
    void tlcEndsWithAKilledParentAndLeavesNoFiles() throws Exception {
        Files.writeString(folder.resolve("M.tla"), MODULE.replace(" % 3", ""));
        Files.writeString(folder.resolve("M.cfg"), "SPECIFICATION Spec\n");
        Process parent = synod("check", "M.tla").builder().redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        List<ProcessHandle> children = new ArrayList<>();
        try {
            await(() -> isSearching() || !parent.isAlive());
            children.addAll(parent.descendants().toList());
            assertThat(children).hasSizeGreaterThan(1);
            parent.destroyForcibly();
            await(() -> children.stream().noneMatch(child -> child.info().command().isPresent()));
            try (Stream<Path> left = Files.list(temporary)) {
                assertThat(left).map(file -> file.getFileName().toString()).containsExactly("synod-" + Files.getOwner(temporary).getName());
            }
        } finally {
            parent.destroyForcibly();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private boolean isSearching() {
        try (Stream<Path> files = Files.walk(temporary)) {
            return files.anyMatch(file -> file.toString().contains("/states/") && file.toString().endsWith(".st"));
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(50);
        }
    }
}
