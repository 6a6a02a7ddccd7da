package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.audit.Mistakes;
import dev.synod.files.Json;
import dev.synod.spec.manifest.ManifestReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.JsonNode;

/** The commands in a directory without specifications, as this module's is, and with a user's own algorithm. */
class InstalledTest {

    @TempDir
    Path folder;

    @Tag("sweep")
    @Test
    void listShowsTheBundledAlgorithmsWithTheirTraces() throws IOException {
        JsonNode all = Json.MAPPER.readTree(CommandRun.of("list", "--json").ending(0));

        assertThat(all).hasSizeGreaterThanOrEqualTo(44).filteredOn(one -> one.get("machine").asBoolean())
                .allSatisfy(one -> assertThat(one.get("traces").asInt()).isPositive());
    }

    @Test
    @Tag("sweep")
    void commandsTakeTheNameOfABundledAlgorithm() {
        assertThat(CommandRun.of("check", "tarry", "--model", "MCTarry").ending(0)).contains("tarry/MCTarry");
        assertThat(CommandRun.of("explore", "two-locks", "--no-tlc").ending(0)).contains("two-locks");
        assertThat(CommandRun.of("prove", "chang-roberts").ending(0)).contains("ChangRoberts_proof");
        assertThat(CommandRun.of("check", "no-such-algorithm").ending(2)).contains("no-such-algorithm");
    }

    @Test
    void labsAreListedAsJson() throws IOException {
        JsonNode all = Json.MAPPER.readTree(CommandRun.of("course", "list", "--json").ending(0));

        assertThat(all).filteredOn(lab -> lab.get("name").asString().equals("mutual-exclusion")).singleElement()
                .satisfies(lab -> assertThat(lab.get("points").asInt()).isEqualTo(100));
    }

    @Tag("sweep")
    @Test
    void theClassPathAddsAnAlgorithmForOneCommand() throws IOException {
        CommandRun.of(List.of("new", "lock", "--in", folder)).ending(0);
        Path project = folder.resolve("lock");
        Path classes = folder.resolve("classes");
        ForeignAlgorithm.compile(List.of(project.resolve("src/main/java")), classes);
        ForeignAlgorithm.copy(project.resolve("src/main/resources"), classes);
        Path trace = folder.resolve("lock.ndjson");
        Path specs = project.resolve("specs");

        CommandRun.of(List.of("run", "lock", "--classpath", classes, "--seed", 1, "--out", trace)).ending(0);
        CommandRun.of(List.of("replay", trace, "--specs", specs)).ending(0);
        CommandRun.of(List.of("explore", "lock", "--classpath", classes, "--specs", specs, "--no-tlc")).ending(0);
        assertThat(Mistakes.passedOver(ManifestReader.read(specs.resolve("lock/manifest.json")))).isEmpty();

        assertThat(CommandRun.of(List.of("run", "lock", "--out", trace)).ending(2)).contains("Unknown algorithm");
        assertThat(CommandRun.of(List.of("run", "lock", "--classpath", project.resolve("src/main/resources"), "--out", trace)).ending(2))
                .contains("cannot be loaded", "LockProvider");
        assertThat(CommandRun.of("run", "lock", "--classpath", "nowhere", "--out", "-").ending(2))
                .contains("nowhere, which does not exist");
    }

    @Test
    void mutantsAndRecordingsThatCannotBeLoadedAreErrorsOfTheClassPath() throws IOException {
        Path services = Files.createDirectories(folder.resolve("META-INF/services"));
        Files.writeString(services.resolve("dev.synod.runtime.MutantProvider"), "lock.LockMutants");
        Files.writeString(services.resolve("dev.synod.recordings.Recordings"), "lock.LockRecordings");

        assertThat(CommandRun.of(List.of("mutate", "tarry", "--code-only", "--specs", "../../specs", "--classpath", folder)).ending(2))
                .contains("cannot be loaded", "LockMutants");
        assertThat(CommandRun.of(List.of("record", "tarry", "--traces", folder, "--classpath", folder)).ending(2))
                .contains("cannot be loaded", "LockRecordings");

        Files.writeString(Files.createDirectories(folder.resolve("lock")).resolve("LockRecordings.class"), "no class file");
        assertThat(CommandRun.of(List.of("record", "tarry", "--traces", folder, "--classpath", folder)).ending(2))
                .contains("cannot be loaded", "lock/LockRecordings");
    }

    @Test
    void aProjectGetsTheArtifactsOfTheArchive() throws IOException {
        CommandRun.of(List.of("course", "new", "time", "--out", folder.resolve("lab"))).ending(0);
        Files.writeString(Files.createDirectories(folder.resolve("repository/dev/synod/a/1")).resolve("a-1.jar"), "abc");

        ProjectRepository.copy(folder.resolve("repository"), folder.resolve("lab"));

        assertThat(folder.resolve("lab/.mvn/repository/dev/synod/a/1/a-1.jar.sha1")).hasContent("a9993e364706816aba3e25717850c26c9cd0d89d");
        assertThat(folder.resolve("lab/pom.xml")).content().contains("<pluginRepository>", "z3-turnkey</artifactId></exclusion>");
    }
}
