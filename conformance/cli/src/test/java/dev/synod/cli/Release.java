package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** A released commit, whose files tests read from the history. Without the history they are skipped, which fails CI. */
enum Release {
    FIRST("efa3bef2"), SECOND("ea131b17"), THIRD("4ea56ef2"), FOURTH("1235888c"), FIFTH("e8aa13d1"), SIXTH("35c0c396"),
    SEVENTH("8730d86a"), EIGHTH("12ee2d62"), NINTH("792b7078"), TENTH("832b2b9f"), ELEVENTH("1f818c519"), TWELFTH("114632d43");

    static final Path PROJECT = Path.of("..", "..").toAbsolutePath().normalize();
    /** What the releases printed or accepted, and programs written against them. */
    static final Path RESOURCES = Path.of("src", "test", "resources", "released");

    private final String commit;

    Release(String commit) {
        this.commit = commit;
    }

    /** Writes some directories of the release below a directory, and returns that. */
    Path extract(Path target, String... paths) throws IOException, InterruptedException {
        assumeTrue(isInHistory(), "commit " + commit + " is not in this clone");
        List<String> command = new ArrayList<>(List.of("git", "archive", "--format=zip", "-0", commit));
        command.addAll(List.of(paths));
        Process git = new ProcessBuilder(command).directory(PROJECT.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        try (ZipInputStream zip = new ZipInputStream(git.getInputStream())) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (!entry.isDirectory()) {
                    Files.createDirectories(target.resolve(entry.getName()).getParent());
                    Files.copy(zip, target.resolve(entry.getName()));
                }
            }
            git.getInputStream().readAllBytes();
        }
        assertThat(git.waitFor()).as(String.join(" ", command)).isZero();
        return target;
    }

    private boolean isInHistory() throws InterruptedException {
        try {
            return new ProcessBuilder("git", "cat-file", "-e", commit).directory(PROJECT.toFile()).start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the files below a directory whose names end in a given way. */
    static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(ending)).sorted().toList();
        }
    }

    /** Copies a key-value store that a release wrote to {@code store} in a directory, and returns the copy. */
    static Path store(String sample, Path folder) throws IOException {
        Path released = PROJECT.resolve("impl/cluster/src/test/resources/released").resolve(sample);
        for (Path file : files(released, "").stream().filter(Files::isRegularFile).toList()) {
            Path copy = folder.resolve("store").resolve(released.relativize(file));
            Files.copy(file, Files.createDirectories(copy.getParent()).resolve(copy.getFileName()));
        }
        return folder.resolve("store");
    }

    /** Copies a sample, whose files end in ".in" so that no other test takes them for the project's. */
    static void copy(String sample, Path folder) throws IOException {
        Path source = RESOURCES.resolve(sample);
        for (Path input : files(source, ".in")) {
            Path copy = folder.resolve(source.relativize(input).toString().replaceFirst("\\.in$", ""));
            Files.copy(input, Files.createDirectories(copy.getParent()).resolve(copy.getFileName()));
        }
    }

    /** Returns the lines of a list in {@link #RESOURCES}, without its comments. */
    static List<String> list(String name) throws IOException {
        return Files.readAllLines(RESOURCES.resolve(name)).stream().filter(line -> !line.startsWith("#")).toList();
    }

    @Override
    public String toString() {
        return commit;
    }
}
