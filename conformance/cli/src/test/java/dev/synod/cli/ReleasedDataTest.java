package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.course.grade.Grader;
import dev.synod.course.lab.Lab;
import dev.synod.course.lab.Specifications;
import dev.synod.course.submission.Limits;
import dev.synod.course.submission.Submission;
import dev.synod.kv.KvClient;
import dev.synod.kv.KvServer;
import dev.synod.replay.result.KnownDivergences;
import dev.synod.spec.manifest.ManifestReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files in the stored formats of the releases still open. {@link ReleasedTracesTest} has the traces. */
@Tag("core")
class ReleasedDataTest {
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
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FIRST")
    void labsAreRead(Release release) throws Exception {
        List<Path> labs = Release.files(release.extract(folder, "conformance/course/labs"), "lab.json");

        assertThat(labs).hasSizeGreaterThan(7).allSatisfy(file -> assertThat(Lab.read(file.getParent()).specifications()).isNotNull());
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SECOND")
    void aMappedLogKeepsItsVerdict(Release release) throws Exception {
        Path mapped = release.extract(folder, "traces/mapped").resolve("traces/mapped");

        assertThat(CommandRun.of(List.of("replay", mapped.resolve("updates.log"), "--mapping", mapped.resolve("updates.mapping.json"),
                "--cfg", mapped.resolve("TwoPhase.cfg"), "--spec", TWO_PHASE, "--incomplete")).ending(0)).contains(": ok");
    }

    @ParameterizedTest
    @ValueSource(strings = {"labs/raymond-implement", "labs/chang-roberts-specify", "e8aa13d1/labs/chang-roberts-specify",
        "e8aa13d1/labs/chang-roberts-prove", "35c0c396/labs/chang-roberts-specify", "35c0c396/labs/chang-roberts-prove",
        "8730d86a/labs/Turnstile-specify", "8730d86a/labs/cidon-prove", "12ee2d62/labs/cidon-prove",
        "12ee2d62/labs/Countdown-prove", "12ee2d62/labs/Turnstile-specify", "792b7078/labs/two-locks-prove", "792b7078/labs/quiz",
        "832b2b9f/labs/quiz"})
    @Tag("sweep")
    void theReferenceOfAGeneratedLabGetsAllPoints(String name) throws Exception {
        Lab lab = Lab.read(Release.RESOURCES.resolve(name));

        try (Grader grader = Grader.of(lab, Release.PROJECT.resolve("specs"), Limits.USUAL)) {
            assertThat(grader.grade(new Submission("reference", lab.reference())).points()).isEqualTo(100);
        }
    }

    @Tag("deep")
    @Test
    void aTeachersCopyOfTheReplicatedLogGivesItsReferenceAllPoints() throws Exception {
        String path = "conformance/course/labs/replicated-log";
        Lab lab = Lab.read(Files.move(Release.ELEVENTH.extract(folder, path).resolve(path), folder.resolve("own-log")));

        try (Grader grader = Grader.of(lab, Release.PROJECT.resolve("specs"), Limits.USUAL)) {
            assertThat(grader.grade(new Submission("reference", lab.reference())).points()).isEqualTo(100);
        }
    }

    /** The manifest pins counts of a search that stops at a violation, and a configuration accepts a warning. */
    @ParameterizedTest
    @ValueSource(strings = {"e8aa13d1", "35c0c396"})
    @Tag("sweep")
    void anAdoptedSuitePassesAStrictCheckAndStaysUnchanged(String release) throws IOException {
        List<Path> inputs = Release.files(Release.RESOURCES.resolve(release + "/suite"), ".in");
        for (Path input : inputs) {
            Files.copy(input, folder.resolve(input.getFileName().toString().replace(".in", "")));
        }

        assertThat(CommandRun.of(List.of("check", folder, "--strict", "--rerun")).ending(0)).contains("2 models: 2 ok");
        assertThat(inputs).allSatisfy(input ->
                assertThat(folder.resolve(input.getFileName().toString().replace(".in", ""))).hasSameBinaryContentAs(input));
    }

    /** The tracer wrote an insert, a delete, a discarded step, an uncertain one and a read. */
    @Test
    void aTraceWithRowsKeepsItsVerdict() throws IOException {
        copy("8730d86a/rows");

        assertThat(CommandRun.of(List.of("replay", folder.resolve("rows.ndjson"), "--spec", folder.resolve("Stock.tla"))).ending(0))
                .contains("ok, 8 events");
    }

    @Tag("sweep")
    @Test
    void claimsAreCheckedAndShown(@TempDir Path page) throws IOException {
        copy("8730d86a/claims");

        assertThat(CommandRun.of(List.of("check", folder, "--strict", "--rerun")).ending(0)).contains("2 models: 2 ok");
        CommandRun.of(List.of("report", "--specs", folder, "--out", page)).ending(0);
        assertThat(page.resolve("index.html")).content().contains("At most one client holds the lock.",
                "Without the guard, two clients hold it.", "The specification has no fairness.");
    }

    @Tag("sweep")
    @Test
    void anEditedTranslationStaysAccepted() throws IOException {
        copy("8730d86a/pluscal");

        assertThat(CommandRun.of(List.of("check", folder, "--strict", "--rerun", "--json")).ending(0)).contains("edited-translation");
    }

    @Tag("sweep")
    @Test
    void gradingGoesOnWithTheRowThatIsNotGraded() throws IOException {
        copy("8730d86a/grading");
        String points = Files.readString(folder.resolve("grades/points.csv"));

        assertThat(CommandRun.of(List.of("grade", "--lab", "Turnstile-specify", "--labs", Release.RESOURCES.resolve("8730d86a/labs"),
                "--all", folder.resolve("download"), "--out", folder.resolve("grades"))).ending(3)).contains("bob");
        assertThat(folder.resolve("grades/points.csv")).hasContent(points);
        assertThat(folder.resolve("grades/ann/index.html")).as("the page of a submission that was graded again").doesNotExist();
    }

    /** The reference of such a lab passes with either version, but a student's proof need not. */
    @ParameterizedTest
    @CsvSource({"FOURTH, election/franklin/Franklin_proof.tla, election/lib/RingDistance_proof.tla",
        "FIFTH, election/franklin/Franklin_proof.tla, election/lib/RingDistance_proof.tla",
        "FOURTH, traversal/cidon/Cidon_proof.tla, traversal/lib/ParentTree_proof.tla",
        "FIFTH, traversal/cidon/Cidon_proof.tla, traversal/lib/ParentTree_proof.tla",
        "SEVENTH, traversal/cidon/Cidon_proof.tla, traversal/lib/ParentTree_proof.tla",
        "EIGHTH, traversal/cidon/Cidon_proof.tla, traversal/lib/ParentTree_proof.tla"})
    void aProofLabGetsTheLemmasOfItsRelease(Release release, String proof, String lemmas) throws Exception {
        Path reference = release.extract(folder.resolve("lab/reference"), "specs/" + proof);
        Path released = release.extract(folder.resolve("release"), "specs/" + lemmas).resolve("specs");
        Lab lab = new Lab("lab", reference.getParent(), "Prove", "", List.of(lemmas), List.of(), Map.of(), List.of());

        Specifications.copy(lab, Release.PROJECT.resolve("specs"), folder.resolve("given"));

        assertThat(folder.resolve("given").resolve(lemmas)).hasSameTextualContentAs(released.resolve(lemmas));
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rows    | replay DIR/from-init.ndjson --spec DIR/Seats.tla | ok, 3 events
            suite   | check DIR --strict --rerun                       | 2 models: 2 ok
            pluscal | check DIR --strict --rerun                       | 1 model: 1 ok
            ranks   | prove DIR --kernel-only --specs DIR              | Mailbox_proof
            student | watch --once DIR                                 | 100 of 100 points
            grading | grade --lab Turnstile-specify --labs LABS --all DIR/download --out DIR/grades | 0 submissions graded
            """)
    void aSampleOfTheEighthReleasePassesAndStaysUnchanged(String sample, String command, String printed) throws IOException {
        assertResult("12ee2d62/" + sample, command, 0, printed);
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            logs     | replay DIR/every-action.ndjson      | 0 | : ok
            logs     | replay DIR/flexible.ndjson          | 0 | : ok
            logs     | replay DIR/quorums.ndjson           | 0 | : ok
            logs     | replay DIR/too-few-votes.ndjson     | 1 | ValueIsChosen
            logs     | replay DIR/outside-model.ndjson     | 3 | unknown after 4 events
            mixed    | prove DIR --kernel-only --specs DIR | 0 | Jobs_proof
            fairness | prove DIR --kernel-only --specs DIR | 0 | Bell_proof
            fairness | check DIR --strict --rerun --json   | 0 | fairness-outside-next
            pluscal  | check DIR --strict --rerun --json   | 0 | translator-warning
            """)
    void aSampleOfTheNinthReleaseKeepsItsResult(String sample, String command, int status, String printed) throws IOException {
        assertResult("792b7078/" + sample, command, status, printed);
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            logs      | replay DIR                              | 0 | 8 traces: 8 ok
            rejected  | replay DIR/lost-vote.ndjson             | 1 | DiskKeepsVote
            rejected  | replay DIR/stale-read.ndjson            | 1 | ReadIsFresh
            merged    | replay --merge DIR --merge-steps 50     | 3 | n2.ndjson:3
            faults    | replay DIR/duplication.ndjson           | 1 | event     31
            proofs    | prove DIR/Steps_proof.tla --kernel-only | 0 | Safe
            proofs    | prove DIR/Citing_proof.tla              | 3 | Positive
            questions | replay DIR/found.ndjson                 | 0 | ok, 15 events
            """)
    void aSampleOfTheTenthReleaseKeepsItsResult(String sample, String command, int status, String printed)
            throws IOException {
        assertResult("832b2b9f/" + sample, command, status, printed);
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replay DIR/synod.ndjson DIR/channels.ndjson                                                    | 2 traces: 2 ok
            replay DIR/behaviour.ndjson --spec DIR/Grants.tla --cfg DIR/Grants.cfg                         | ok, 7 events
            replay DIR/server.log --mapping DIR/server.map.json --spec DIR/Grants.tla --cfg DIR/Grants.cfg | ok, 3 events
            """)
    void theMessagesOfTheEleventhReleaseKeepTheirVerdicts(String command, String printed) throws IOException {
        assertResult("1f818c519/messages", command, 0, printed);
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            traces | replay DIR/instances.ndjson --spec DIR/Vote.tla --strict              | ok, 6 events
            traces | replay DIR/changes.ndjson --spec DIR/Stock.tla --strict               | ok, 4 events
            traces | replay DIR/votes.log --mapping DIR/votes.map.json --spec DIR/Vote.tla | ok, 6 events
            suite  | check DIR --strict --rerun                                            | 1 model: 1 ok (1 limited)
            suite  | check DIR --constant Limit=3,4 --rerun                                | 2 models: 2 ok (2 limited)
            proofs | prove DIR --strict                                                    | Starts is proved
            """)
    void aSampleOfTheTwelfthReleasePassesAndStaysUnchanged(String sample, String command, String printed) throws IOException {
        assertResult("114632d43/" + sample, command, 0, printed);
    }

    private void assertResult(String sample, String command, int status, String printed) throws IOException {
        copy(sample);
        Map<String, String> before = Lab.texts(folder);
        String labs = Release.RESOURCES.resolve("12ee2d62/labs").toString();
        List<String> arguments = Stream.of(command.split(" "))
                .map(word -> word.replace("LABS", labs).replace("DIR", folder.toString())).toList();

        assertThat(CommandRun.of(arguments).ending(status)).contains(printed).doesNotContain("unseen-row");
        assertThat(Lab.texts(folder)).containsAllEntriesOf(before);
    }

    @Test
    void conditionalInvariantsAreRead() throws IOException {
        CommandRun.of(List.of("new", "lock", "--in", folder)).ending(0);
        Path specs = folder.resolve("lock/specs/lock");
        Files.write(specs.resolve("siblings.json"),
                Files.readAllBytes(Release.RESOURCES.resolve("12ee2d62/conditional/siblings.json.in")));

        assertThat(ManifestReader.read(specs.resolve("manifest.json")).main().orElseThrow().conditional()).containsOnlyKeys("OneHolder");
    }

    private void copy(String sample) throws IOException {
        Release.copy(sample, folder);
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

    @ParameterizedTest
    @CsvSource({"Reset, 0, ': ok'", "Up, 1, Up"})
    void aTraceThatEndsAtRestKeepsItsVerdict(String fairAction, int status, String printed) throws IOException {
        String count = Files.readString(Release.RESOURCES.resolve("inputs/Count.tla.in"));
        String specification = "Spec == Init /\\ [][Next]_n /\\ WF_n(" + fairAction + ")\n";
        Path module = Files.writeString(folder.resolve("Count.tla"), count.replace("====", specification + "===="));
        Path trace = Files.writeString(folder.resolve("rest.ndjson"), """
                {"format":"synod-trace/1","spec":"Count","constants":{},"observed":[],"shared":["n"],"source":{"atRest":true}}
                {"n":1,"node":"a","action":"Up","state":{"n":1}}
                {"end":true,"events":1,"ended":"quiet"}
                """);

        assertThat(CommandRun.of(List.of("replay", trace, "--spec", module)).ending(status)).contains(printed);
    }

    @Test
    void knownDivergencesAreRead() throws IOException {
        Path file = Files.writeString(folder.resolve("known.json"), """
                {"format":"synod-known/1","known":[{"spec":"c/C","action":"Up","false":"n < 2","args":{"p":"\\"p1\\""},"reason":"why"}]}
                """);

        assertThat(KnownDivergences.read(file).entries()).singleElement().satisfies(entry -> assertThat(entry.args()).containsKey("p"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ledger-1", "ledger-2", "ledger-3", "4ea56ef2", "1235888c", "e8aa13d1", "35c0c396"})
    @Tag("sweep")
    void aStorePassesItsAuditBeforeAndAfterItRunsAgain(String sample) throws Exception {
        Path store = Release.store(sample, folder);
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
        Path store = Release.store("ledger-1", folder);
        try (Connection ledger = DriverManager.getConnection("jdbc:sqlite:" + store.resolve("p3/ledger.db"));
                Statement statement = ledger.createStatement()) {
            assertThat(statement.executeUpdate("update events set args = json_set(args, '$.m.votes', json('{\"#set\":[]}'))"
                    + " where action = 'ReceivePromise'")).isOne();
        }

        assertThat(audit(store).ending(1)).contains("ReceivePromise");
    }

    private CommandRun audit(Path store) {
        return CommandRun.of(List.of("kv", "audit", "--dir", store, "--out", folder.resolve("traces"), "--specs",
                Release.PROJECT.resolve("specs")));
    }
}
