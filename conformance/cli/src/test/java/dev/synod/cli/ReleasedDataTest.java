package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.course.grade.Grader;
import dev.synod.course.lab.Lab;
import dev.synod.course.submission.Limits;
import dev.synod.course.submission.Submission;
import dev.synod.kv.KvClient;
import dev.synod.kv.KvServer;
import dev.synod.replay.result.KnownDivergences;
import dev.synod.tlc.manifest.ManifestReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files in the stored formats of the releases still open. {@link ReleasedTracesTest} has the traces. */
class ReleasedDataTest {
    private static final Path STORES = Release.PROJECT.resolve("impl/cluster/src/test/resources/released");
    private static final Path TWO_PHASE = Release.PROJECT.resolve("conformance/replay/src/test/resources/specs/TwoPhase.tla");

    @TempDir
    Path folder;

    @Tag("sweep")
    @ParameterizedTest
    @EnumSource
    void manifestsAndSpecificationMutantsAreRead(Release release) throws Exception {
        List<Path> manifests = Release.files(release.extract(folder, "specs"), "manifest.json");

        assertThat(manifests).hasSizeGreaterThan(9).allSatisfy(file -> assertThat(ManifestReader.read(file).models()).isNotEmpty());
    }

    @Tag("sweep")
    @ParameterizedTest
    @EnumSource(names = {"SECOND", "THIRD", "FOURTH", "FIFTH"})
    void labsAreRead(Release release) throws Exception {
        List<Path> labs = Release.files(release.extract(folder, "conformance/course/labs"), "lab.json");

        assertThat(labs).hasSizeGreaterThan(7).allSatisfy(file -> assertThat(Lab.read(file.getParent()).specifications()).isNotNull());
    }

    @ParameterizedTest
    @EnumSource(names = {"FIRST", "THIRD", "FOURTH", "FIFTH"})
    void aMappedLogKeepsItsVerdict(Release release) throws Exception {
        Path mapped = release.extract(folder, "traces/mapped").resolve("traces/mapped");

        assertThat(CommandRun.of(List.of("replay", mapped.resolve("updates.log"), "--mapping", mapped.resolve("updates.mapping.json"),
                "--cfg", mapped.resolve("TwoPhase.cfg"), "--spec", TWO_PHASE, "--incomplete")).ending(0)).contains(": ok");
    }

    @ParameterizedTest
    @ValueSource(strings = {"labs/raymond-implement", "labs/chang-roberts-specify", "e8aa13d1/labs/chang-roberts-specify",
        "e8aa13d1/labs/chang-roberts-prove"})
    @Tag("sweep")
    void theReferenceOfAGeneratedLabGetsAllPoints(String name) throws Exception {
        Lab lab = Lab.read(Release.RESOURCES.resolve(name));

        try (Grader grader = Grader.of(lab, Release.PROJECT.resolve("specs"), Limits.USUAL)) {
            assertThat(grader.grade(new Submission("reference", lab.reference())).points()).isEqualTo(100);
        }
    }

    /** The manifest pins counts of a search that stops at a violation, and a configuration accepts a warning. */
    @Test
    @Tag("sweep")
    void anAdoptedSuitePassesAStrictCheckAndStaysUnchanged() throws IOException {
        List<Path> inputs = Release.files(Release.RESOURCES.resolve("e8aa13d1/suite"), ".in");
        for (Path input : inputs) {
            Files.copy(input, folder.resolve(input.getFileName().toString().replace(".in", "")));
        }

        assertThat(CommandRun.of(List.of("check", folder, "--strict", "--rerun")).ending(0)).contains("2 models: 2 ok");
        assertThat(inputs).allSatisfy(input ->
                assertThat(folder.resolve(input.getFileName().toString().replace(".in", ""))).hasSameBinaryContentAs(input));
    }

    @Test
    void aTimelineIsShown() {
        CommandRun.of(List.of("report", Release.RESOURCES.resolve("stale-read.timeline.json"), "--out", folder)).ending(1);

        assertThat(folder.resolve("index.html")).content().contains("Put(1)", "Get(0)", "1 = 0 is false");
    }

    @Test
    void aWrittenRunKeepsItsVerdict() throws IOException {
        Path module = Files.copy(Release.RESOURCES.resolve("inputs/Count.tla.in"), folder.resolve("Count.tla"));
        Path run = Files.writeString(folder.resolve("run.txt"), "# Once too often\nUp()\nn = 1\nUp\nUp\n");

        assertThat(CommandRun.of(List.of("replay", run, "--spec", module)).ending(1)).contains("run.txt:5", "n < 2");
    }

    @Test
    void knownDivergencesAreRead() throws IOException {
        Path file = Files.writeString(folder.resolve("known.json"), """
                {"format":"synod-known/1","known":[{"spec":"c/C","action":"Up","false":"n < 2","args":{"p":"\\"p1\\""},"reason":"why"}]}
                """);

        assertThat(KnownDivergences.read(file).entries()).singleElement().satisfies(entry -> assertThat(entry.args()).containsKey("p"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ledger-1", "ledger-2", "ledger-3", "4ea56ef2", "1235888c", "e8aa13d1"})
    @Tag("sweep")
    void aStorePassesItsAuditBeforeAndAfterItRunsAgain(String sample) throws Exception {
        Path store = store(sample);
        assertThat(audit(store).ending(0)).contains(": ok");

        try (KvServer server = KvServer.start(3, store, 0, UnaryOperator.identity());
                KvClient client = new KvClient(server.places(), Duration.ofMinutes(1))) {
            assertThat(client.put("a", "4")).contains("3");
        }

        assertThat(audit(store).ending(0)).contains(": ok");
    }

    @Tag("sweep")
    @Test
    void theAuditRejectsAnEarlierPromiseThatHidesVotes() throws Exception {
        Path store = store("ledger-1");
        try (Connection ledger = DriverManager.getConnection("jdbc:sqlite:" + store.resolve("p3/ledger.db"));
                Statement statement = ledger.createStatement()) {
            assertThat(statement.executeUpdate("update events set args = json_set(args, '$.m.votes', json('{\"#set\":[]}'))"
                    + " where action = 'ReceivePromise'")).isOne();
        }

        assertThat(audit(store).ending(1)).contains("ReceivePromise");
    }

    private Path store(String sample) throws IOException {
        Path released = STORES.resolve(sample);
        for (Path file : Release.files(released, "").stream().filter(Files::isRegularFile).toList()) {
            Path copy = folder.resolve("store").resolve(released.relativize(file));
            Files.copy(file, Files.createDirectories(copy.getParent()).resolve(copy.getFileName()));
        }
        return folder.resolve("store");
    }

    private CommandRun audit(Path store) {
        return CommandRun.of(List.of("kv", "audit", "--dir", store, "--out", folder.resolve("traces"), "--specs",
                Release.PROJECT.resolve("specs")));
    }
}
