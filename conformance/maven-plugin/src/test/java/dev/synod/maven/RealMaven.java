package dev.synod.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.synod.files.OutputFile;
import dev.synod.files.TemporaryFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** Runs Maven with a local repository that has this build's classes as Synod's artifacts, and shares other downloads with the user's. */
final class RealMaven {
    static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();
    static final String VERSION = element(ROOT.resolve("pom.xml"), "version");
    private static final String SHORT_RUN = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:MetaspaceSize=256m"
            + " -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages -Xlog:disable";
    private static Path repository;

    record Build(int status, String output) {
        String passed() {
            assertThat(status).as(output).isZero();
            return output;
        }

        String failed() {
            assertThat(status).as(output).isNotZero();
            assertThat(output).doesNotContain("COMPILATION ERROR");
            return output;
        }
    }

    private RealMaven() {
    }

    static Build build(Path directory, String... arguments) throws IOException, InterruptedException {
        Path log = Files.createTempFile(repository().getParent(), "build", ".log");
        ProcessBuilder builder = command(directory, arguments).redirectOutput(log.toFile());
        builder.environment().put("MAVEN_OPTS", SHORT_RUN + classArchive());
        Process process = builder.start();
        try {
            return new Build(process.waitFor(), Files.readString(log));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    /** Returns the options with which the first build archives its classes, and later ones use them. */
    private static String classArchive() throws IOException {
        Path archive = repository().resolveSibling("classes.jsa");
        // Maven splits its options at spaces, and Java can only extend an archive that the JDK has.
        if (archive.toString().contains(" ") || !System.getProperty("java.vm.info", "").contains("sharing")) {
            return "";
        }
        return (Files.exists(archive) ? " -XX:SharedArchiveFile=" : " -XX:ArchiveClassesAtExit=") + archive;
    }

    static ProcessBuilder command(Path directory, String... arguments) throws IOException {
        assumeTrue(maven() != null, "mvn is neither on the PATH nor in MAVEN_HOME");
        List<String> command = new ArrayList<>(List.of(maven().toString(), "-B", "-ntp", "-Dmaven.repo.local=" + repository(),
                "-DargLine=" + SHORT_RUN));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeAll(Set.of("MAVEN_BASEDIR", "MAVEN_PROJECTBASEDIR", "MAVEN_CONFIG", "MAVEN_CMD_LINE_ARGS"));
        builder.environment().put("MAVEN_OPTS", SHORT_RUN);
        return builder;
    }

    private static synchronized Path repository() throws IOException {
        if (repository == null) {
            Path made = Files.createDirectory(TemporaryFiles.directory("maven").resolve("repository"));
            try (Stream<Path> groups = Files.list(Path.of(System.getProperty("localRepository",
                    System.getProperty("user.home") + "/.m2/repository")))) {
                for (Path group : groups.filter(path -> !path.endsWith("dev")).toList()) {
                    Files.createSymbolicLink(made.resolve(group.getFileName()), group);
                }
            }
            install(ROOT, made);
            repository = made;
        }
        return repository;
    }

    /** Installs the POMs of a module and its submodules, and the classes of those on this test's class path. */
    private static void install(Path module, Path target) throws IOException {
        Path pom = module.resolve("pom.xml");
        String name = element(pom, "artifactId");
        Path jar = target.resolve(Path.of("dev", "synod", name, VERSION, name + "-" + VERSION + ".jar"));
        OutputFile.copy(pom, jar.resolveSibling(name + "-" + VERSION + ".pom"));
        if (Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .anyMatch(entry -> Path.of(entry).startsWith(module.resolve("target")) || Path.of(entry).endsWith(jar.getFileName()))) {
            assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, "--create", "--no-compress", "--file",
                    jar.toString(), "-C", module.resolve("target/classes").toString(), ".")).isZero();
        }
        for (MatchResult child : Pattern.compile("<module>(.*?)</module>").matcher(Files.readString(pom)).results().toList()) {
            install(module.resolve(child.group(1)), target);
        }
    }

    static String element(Path pom, String name) {
        try {
            return Files.readString(pom).replaceFirst("(?s)<parent>.*?</parent>", "").split("</?" + name + ">")[1];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The mvn of MAVEN_HOME or of the PATH, or null. */
    private static Path maven() {
        String name = System.getProperty("os.name").toLowerCase(Locale.ROOT).contains("windows") ? "mvn.cmd" : "mvn";
        Stream<String> homes = Stream.of(System.getenv("MAVEN_HOME"), System.getProperty("maven.home"))
                .filter(home -> home != null && !home.isBlank()).map(home -> home + File.separator + "bin");
        Stream<String> path = Arrays.stream(String.valueOf(System.getenv("PATH")).split(File.pathSeparator))
                .filter(entry -> !entry.isBlank());
        return Stream.concat(homes, path).map(entry -> Path.of(entry).resolve(name)).filter(Files::isExecutable)
                .findFirst().orElse(null);
    }
}
