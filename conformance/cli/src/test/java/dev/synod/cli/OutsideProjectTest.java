package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A project outside of this one, built by a real Maven against the kit installed into a repository of its own: what
 * {@code synod new} makes passes, and fails where one guard is gone from the machine or from the specification.
 *
 * <p>The kit is built from a copy of the sources, so that nothing here is touched. What is not the kit's comes from the
 * user's own repository where it is there, and from Central where it is not.
 */
@Tag("deep")
class OutsideProjectTest {

    private static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();
    private static final Set<String> NOT_SOURCES = Set.of("target", ".git", "states", ".idea", ".vscode");

    @TempDir
    static Path temp;

    private static Path maven;
    private static Path settings;

    private record Build(int status, String output) {
    }

    @BeforeAll
    static void installTheKit() throws IOException, InterruptedException {
        maven = maven();
        assumeTrue(maven != null, "There is no mvn on the PATH (nor in MAVEN_HOME): the outside project is not built.");
        settings = temp.resolve("settings.xml");
        Path users = Path.of(System.getProperty("localRepository",
                Path.of(System.getProperty("user.home"), ".m2", "repository").toString()));
        Files.writeString(settings, """
                <settings>
                  <localRepository>%1$s</localRepository>
                  <profiles>
                    <profile>
                      <id>users-own</id>
                      <repositories>
                        <repository>
                          <id>users-own</id><url>%2$s</url>
                          <!-- Maven keeps none there for what it has fetched, and would complain of each file. -->
                          <releases><checksumPolicy>ignore</checksumPolicy></releases><snapshots><enabled>false</enabled></snapshots>
                        </repository>
                      </repositories>
                      <pluginRepositories>
                        <pluginRepository>
                          <id>users-own</id><url>%2$s</url>
                          <!-- Maven keeps none there for what it has fetched, and would complain of each file. -->
                          <releases><checksumPolicy>ignore</checksumPolicy></releases><snapshots><enabled>false</enabled></snapshots>
                        </pluginRepository>
                      </pluginRepositories>
                    </profile>
                  </profiles>
                  <activeProfiles><activeProfile>users-own</activeProfile></activeProfiles>
                </settings>
                """.formatted(temp.resolve("repository"), users.toUri()));
        Path kit = temp.resolve("kit");
        copySources(ROOT, kit);

        Build build = build(kit, "install", "-DskipTests", "-pl", "conformance/junit,conformance/maven-plugin", "-am");

        assertThat(build.status()).as(build.output()).isZero();
        assertThat(temp.resolve("repository/dev/synod/synod-junit")).isDirectory();
    }

    @Test
    void passesAsItIsMade() throws IOException, InterruptedException {
        Path project = make("outside");

        Build build = build(project, "verify");

        assertThat(build.status()).as(build.output()).isZero();
        assertThat(build.output())
                .contains("Tests run: 9, Failures: 0, Errors: 0, Skipped: 0")
                .contains("1 of 1 specification ok: 4 models");
        assertThat(project.resolve("target/synod/traces")).isEmptyDirectory();
        assertThat(project.resolve("target/surefire-reports")).isDirectoryContaining("glob:**TEST-*OutsideTest.xml");
    }

    @Test
    void aGuardMissingInTheMachineIsFoundByTheReplay() throws IOException, InterruptedException {
        Path project = make("no-guard");
        edit(project.resolve("src/main/java/org/example/noguard/NoGuard.java"), ".and(m.epoch() > p.epoch())", "");

        Build build = build(project, "verify");

        assertThat(build.status()).as(build.output()).isNotZero();
        assertThat(build.output())
                .contains("the trace leaves the specification")
                .contains("false     m.epoch > epoch[p]")
                .containsPattern("at +specs.no-guard.NoGuard\\.tla:\\d+:\\d+")
                .contains("mvn test -Dtest=NoGuardTest#everyStepIsAllowed");
        assertThat(project.resolve("target/synod/traces")).isNotEmptyDirectory();
    }

    @Test
    void aGuardMissingInTheSpecificationIsFoundByTlc() throws IOException, InterruptedException {
        Path project = make("no-safety");
        edit(project.resolve("specs/no-safety/NoSafety.tla"), "  /\\ m.epoch > epoch[p]\n", "");

        Build build = build(project, "verify", "-DskipTests");

        assertThat(build.status()).as(build.output()).isNotZero();
        assertThat(build.output())
                .contains("no-safety/MCNoSafety: expected success, found safety failure")
                .contains("OneHolder is false in state 8")
                .contains("synod check");
    }

    /** No run leaves the specification, so the project's tests pass. */
    @Test
    void aStepThatTheMachineRefusesIsFoundByTheAudit() throws IOException, InterruptedException {
        Path project = make("lost");
        edit(project.resolve("src/main/java/org/example/lost/Lost.java"), ".and(m.epoch() > p.epoch())",
                ".and(m.epoch() > p.epoch()).and(p.heir() == null)");

        Build build = build(project, "verify");

        assertThat(build.status()).as(build.output()).isNotZero();
        assertThat(build.output()).contains("Failures: 0", "ReceiveTransfer", "code and specification differ");
    }

    /** Synod is compiled against JUnit 6, and leaves the version to the project. */
    @Test
    void passesWithJUnit5() throws IOException, InterruptedException {
        Path project = make("junit-five");

        Build build = build(project, "test", "-Djunit.version=5.14.5");

        assertThat(build.status()).as(build.output()).isZero();
        assertThat(build.output()).contains("Tests run: 9, Failures: 0, Errors: 0, Skipped: 0");
        assertThat(temp.resolve("repository/org/junit/jupiter/junit-jupiter-engine/5.14.5")).isDirectory();
    }

    /** Spring Boot imposes its versions of JUnit and Jackson. Jackson 3 would fail with the annotations of Spring Boot 3. */
    @ParameterizedTest
    @ValueSource(strings = {"3.5.16", "4.2.1"})
    void passesUnderTheBomOfSpringBoot(String version) throws IOException, InterruptedException {
        Path project = make("boot" + version.charAt(0));
        edit(project.resolve("pom.xml"), "<groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}",
                "<groupId>org.springframework.boot</groupId><artifactId>spring-boot-dependencies</artifactId><version>" + version);
        edit(project.resolve("pom.xml"), "\n  <dependencies>", "\n  <dependencies><dependency><groupId>org.springframework.boot</groupId>"
                + "<artifactId>spring-boot-starter-json</artifactId></dependency>");

        Build build = build(project, "verify");

        assertThat(build.status()).as(build.output()).isZero();
        assertThat(build.output()).contains("Tests run: 9, Failures: 0, Errors: 0, Skipped: 0", "1 of 1 specification ok");
    }

    @Test
    void aStrangersModuleAndLogGetOneVerdictFromMavenJUnitAndTheCommandLine() throws IOException, InterruptedException {
        assertThat(Main.commandLine().execute("new", "--spec", "src/test/resources/own/Lease.tla", "--in", temp.toString())).isZero();
        Path project = temp.resolve("lease");
        Path mapping = Files.writeString(project.resolve("lease.json"), """
                {
                  "format": "synod-mapping/1",
                  "spec": "lease/Lease",
                  "constants": {"Client": {"#set": ["alice", "bob"]}, "MaxTerm": 3},
                  "null": "NOBODY",
                  "node": "/who",
                  "action": {"at": "/what", "names": {"asks": "Ask", "gets": "Grant", "has": "Take", "leaves": "GiveBack"},
                             "others": "skip"},
                  "arguments": {"*": {"c": "/who"}},
                  "variables": {"term": {"at": "/term"}},
                  "end": {"at": "/what", "is": "stops"}
                }
                """);
        Files.writeString(project.resolve("src/test/java/org/example/lease/LogTest.java"), """
                package org.example.lease;

                import dev.synod.junit.Conforms;
                import dev.synod.junit.TraceRecorder;
                import java.io.IOException;
                import java.nio.file.Files;
                import java.nio.file.Path;
                import org.junit.jupiter.api.Test;

                class LogTest {
                    @Conforms(mapping = "lease.json", unseen = "*")
                    @Test
                    void whatTheProgramHasLogged(TraceRecorder recorder) throws IOException {
                        Files.copy(Path.of("run.log"), recorder.file());
                    }
                }
                """);
        Path log = project.resolve("run.log");
        String begin = """
                {"who":"alice","what":"asks"}
                {"who":"alice","what":"gets","term":1}
                {"beat":7,"what":"heartbeat"}
                {"who":"bob","what":"asks"}
                """;
        String end = "{\"who\":\"alice\",\"what\":\"stops\"}\n";
        List<String> replay = List.of("replay", log.toString(), "--mapping", mapping.toString(), "--specs", project.resolve("specs").toString());

        Files.writeString(log, begin + "{\"who\":\"alice\",\"what\":\"has\"}\n" + end);
        String skipped = "skipped   1 line: 1 \"heartbeat\"";
        assertThat(replayed(0, replay)).contains("ok, 4 events", skipped);
        Build good = build(project, "verify");
        assertThat(good.status()).as(good.output()).isZero();
        assertThat(good.output()).contains("Tests run: 2, Failures: 0", "ok, skipped 1 line: 1 \"heartbeat\"", "example-1.ndjson: ok, 5 events");
        // Not in the same build, whose phases would read the project's own traces by the mapping, too.
        Build byHand = build(project, "synod:replay", "-Dsynod.trace=run.log", "-Dsynod.mapping=lease.json");
        assertThat(byHand.status()).as(byHand.output()).isZero();
        assertThat(byHand.output()).contains("run.log: ok, 4 events", skipped);

        // The server gives the lease to bob while alice has it.
        Files.writeString(log, begin + "{\"who\":\"bob\",\"what\":\"gets\",\"term\":2}\n" + end);
        List<String> story = List.of("event     4 at bob: Grant(c = \"bob\")", "false     owner = NOBODY", "\"alice\" = NOBODY is false",
                "Lease.tla:35:6", "where     owner = \"alice\"");
        assertThat(replayed(1, replay)).contains(story);
        Build maven = build(project, "synod:replay", "-Dsynod.trace=run.log", "-Dsynod.mapping=lease.json");
        assertThat(maven.status()).isNotZero();
        assertThat(maven.output()).contains(story);
        Build junit = build(project, "test", "-Dtest=LogTest");
        assertThat(junit.status()).isNotZero();
        assertThat(junit.output()).contains(story);
    }

    private static String replayed(int status, List<String> arguments) {
        return CommandRun.of(arguments).ending(status);
    }

    private static Path make(String name) {
        assertThat(Main.commandLine().execute("new", name, "--in", temp.toString())).isZero();
        return temp.resolve(name);
    }

    private static void edit(Path file, String before, String after) throws IOException {
        String text = Files.readString(file);
        assertThat(text).contains(before);
        Files.writeString(file, text.replace(before, after));
    }

    private static Build build(Path folder, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(maven.toString(), "-B", "-s", settings.toString()));
        command.addAll(List.of(arguments));
        Path log = Files.createTempFile(temp, "build", ".log");
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).redirectOutput(log.toFile());
        // The second compiler does not pay for itself in builds as short as these.
        builder.environment().putIfAbsent("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        Process process = builder.start();
        if (!process.waitFor(40, TimeUnit.MINUTES)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
        return new Build(process.exitValue(), Files.readString(log));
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

    private static void copySources(Path from, Path to) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                if (!folder.equals(from) && NOT_SOURCES.contains(folder.getFileName().toString())) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                Files.createDirectories(to.resolve(from.relativize(folder).toString()));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
