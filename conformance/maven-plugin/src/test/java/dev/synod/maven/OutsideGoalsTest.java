package dev.synod.maven;

import static dev.synod.maven.RealMaven.build;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.maven.RealMaven.Build;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The goals in a project outside of this one, which has specifications and no Java, run by a real Maven with the plugin
 * installed into a repository of its own. What is not the kit's comes from the user's own repository where it is there.
 */
@Tag("sweep")
class OutsideGoalsTest {

    private static final String POM = """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              <groupId>org.example</groupId><artifactId>lights</artifactId><version>1</version>
              <packaging>pom</packaging>
              <build><plugins><plugin>
                <groupId>dev.synod</groupId><artifactId>synod-maven-plugin</artifactId><version>0.1.0-SNAPSHOT</version>
                <executions>
                  <execution><id>models</id><phase>verify</phase><goals><goal>check</goal></goals></execution>
                </executions>
              </plugin></plugins></build>
            </project>
            """;

    private static final String LIGHT = """
            ---- MODULE Light ----
            EXTENDS Naturals
            VARIABLE on
            Init == on = FALSE
            Toggle == on' = ~on
            Next == Toggle
            Dark == ~on
            ====
            """;

    @TempDir
    static Path temp;

    private static Path project;

    @BeforeAll
    static void writeTheProject() throws IOException {
        project = Files.createDirectories(temp.resolve("lights"));
        Files.writeString(project.resolve("pom.xml"), POM);
        Path specs = Files.createDirectories(project.resolve("specs"));
        Files.writeString(specs.resolve("Light.tla"), LIGHT);
        Files.writeString(specs.resolve("Light.cfg"), "INIT Init\nNEXT Next\n");
        Files.writeString(specs.resolve("Count.tla"), """
                ---- MODULE Count ----
                EXTENDS Naturals
                (* --algorithm Count
                variables x = 0;
                begin
                A: while x < 3 do x := x + 1; end while;
                end algorithm; *)
                ====
                """);
    }

    @Test
    void checkBoundToAPhaseIsIncremental() throws Exception {
        Build first = build(project, "verify");
        assertThat(first.status()).as(first.output()).isZero();
        assertThat(first.output()).contains("1 model: 1 ok");
        assertThat(build(project, "verify").output()).contains("1 model: 1 ok (1 up to date)");
        assertThat(project.resolve("target/surefire-reports/TEST-synod.specs.xml")).exists();
    }

    @Test
    void aReleasedPomThatAllowsDeadlockStillPasses(@TempDir Path copy) throws Exception {
        for (String name : List.of("pom.xml", "Once.tla", "Once.cfg")) {
            Files.copy(Path.of("src/test/resources/released/12ee2d62", name), copy.resolve(name));
        }
        Build released = build(copy, "verify");
        assertThat(released.status()).as(released.output()).isZero();
        assertThat(released.output()).contains("1 model: 1 ok");
    }

    @Test
    void checkByHandFindsTheSpecificationsFromBelow() throws Exception {
        // There is no pom here from which Maven could know what "synod" is.
        Build build = build(project.resolve("specs"), "dev.synod:synod-maven-plugin:0.1.0-SNAPSHOT:check",
                "-Dsynod.model=Light", "-Dsynod.rerun");
        assertThat(build.status()).as(build.output()).isZero();
        assertThat(build.output()).contains("1 model: 1 ok,");
        Build unknown = build(project, "synod:check", "-Dsynod.model=Dark");
        assertThat(unknown.status()).isNotZero();
        assertThat(unknown.output()).contains("no model of that name").contains("one of specs/Light");
    }

    @Test
    void otherGoalsDoTheirWork() throws Exception {
        Build stale = build(project, "synod:translate", "-Dsynod.write=false");
        assertThat(stale.status()).isNotZero();
        assertThat(stale.output()).contains("the translation does not match the algorithm");
        Build goals = build(project, "synod:translate", "synod:parse", "synod:simulate", "synod:coverage",
                "synod:graph", "synod:typeset", "synod:prove", "-Dsynod.latex=no-such-latex",
                "-Dsynod.tlapm=no-such-tlapm");
        assertThat(goals.status()).as(goals.output()).isZero();
        assertThat(goals.output())
                .contains("Count.tla: ok, translated")
                .contains("2 modules: 2 ok")
                .contains("no violation found")
                .contains("2 of 2 actions taken")
                .contains("state graph: ")
                .contains("2 skipped").contains("no-such-latex is not installed")
                .contains("2 nothing to do");
        assertThat(project.resolve("specs/Count.tla")).content().contains("BEGIN TRANSLATION");
        try (Stream<Path> graphs = Files.list(project.resolve("target/synod/graphs"))) {
            assertThat(graphs.map(Path::toString)).anyMatch(name -> name.endsWith(".svg"));
        }
        Build help = build(project, "synod:help", "-Ddetail", "-Dgoal=check");
        assertThat(help.output()).contains("synod.libraryPath").contains("synod.checkpoint");
    }

    @Test
    void theReportTellsOfTheViolationAndFailsNoBuild() throws Exception {
        Path dark = Files.createDirectories(temp.resolve("dark"));
        Files.writeString(dark.resolve("pom.xml"), POM);
        Files.writeString(dark.resolve("Light.tla"), LIGHT);
        Files.writeString(dark.resolve("Light.cfg"), "INIT Init\nNEXT Next\nINVARIANT Dark\n");
        assertThat(build(dark, "synod:check").status()).isNotZero();
        Build report = build(dark, "synod:report");
        assertThat(report.status()).as(report.output()).isZero();
        assertThat(dark.resolve("target/synod/report/index.html")).content()
                .contains("\"verdict\":\"UNEXPECTED\"").contains("\"number\":2,").contains("Dark == ~on");
    }

    @Test
    void violationFailsTheBuildWithTheCommandThatShowsItAgain() throws Exception {
        Path broken = Files.createDirectories(temp.resolve("broken"));
        Files.writeString(broken.resolve("pom.xml"), POM);
        Files.writeString(broken.resolve("Light.tla"), LIGHT);
        Files.writeString(broken.resolve("Light.cfg"), "INIT Init\nNEXT Next\nINVARIANT Dark\n");
        Build build = build(broken, "verify");
        assertThat(build.status()).isNotZero();
        assertThat(build.output()).contains("Dark is false in state 2")
                .contains("mvn verify -Dsynod.model=broken/Light -Dsynod.rerun");
        Build skipped = build(broken, "verify", "-Dsynod.check.skip");
        assertThat(skipped.status()).isZero();
        assertThat(skipped.output()).contains("synod:check is skipped");
    }

    @Test
    void stepServesAModule() throws Exception {
        Process process = RealMaven.command(project, "synod:step", "-Dsynod.open=false", "-Dsynod.target=specs/Light.tla").start();
        try {
            List<String> output = new ArrayList<>();
            String line = process.inputReader().lines().peek(output::add).filter(each -> each.contains("step: http")).findFirst()
                    .orElseThrow(() -> new AssertionError(String.join("\n", output)));
            assertThat(SteppingClient.randomSteps(URI.create(line.substring(line.indexOf("http"))), 3)).isEqualTo(3);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }
}
