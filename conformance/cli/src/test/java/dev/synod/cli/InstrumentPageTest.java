package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.FileAppender;
import dev.synod.trace.Tracer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs that the page on instrumenting one's own lists, taken from the page as it stands there, and run by its commands. */
class InstrumentPageTest {

    private static final Path PAGE = Path.of("../docs/trace-validation.md");
    private static final Path PROOF = Path.of("../docs/first-proof.md");
    private static final Path MAPPINGS = Path.of("../docs/mappings.md");

    @TempDir
    Path folder;

    @BeforeEach
    void takeTheListing() throws IOException {
        assertThat(Listing.write(Files.readString(PAGE) + Files.readString(PROOF) + Files.readString(MAPPINGS), folder))
                .containsExactly("specs/commit/TwoPhase.tla", "TwoPhaseCommit.java", "TwoThreads.java",
                        "specs/commit/TwoPhase_proof.tla", "slf4j.mapping.json");
    }

    private String run(String file, String... arguments) throws Exception {
        Path tracer = Path.of(Tracer.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        File output = folder.resolve("output").toFile();
        Process program = new ProcessBuilder(Stream.concat(
                Stream.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1", "-cp",
                        tracer.toString(), file), Stream.of(arguments)).toList())
                .directory(folder.toFile()).redirectErrorStream(true).redirectOutput(output).start();
        try {
            assertThat(program.waitFor(10, TimeUnit.MINUTES)).isTrue();
        } finally {
            program.destroyForcibly();
        }
        assertThat(program.exitValue()).as(Files.readString(output.toPath())).isZero();
        return Files.readString(output.toPath()).strip();
    }

    private String replay(int status) {
        return replay(status, folder.resolve("specs"));
    }

    private String replay(int status, Path specs) {
        return synod(status, "replay", folder.resolve("run.ndjson").toString(), "--specs", specs.toString());
    }

    private static String synod(int status, String... arguments) {
        return CommandRun.of(List.of(arguments)).ending(status);
    }

    @Tag("sweep")
    @Test
    void itsPropertyIsProvedForAnyNumberOfManagersAndEachPartOfTheInvariantIsNeeded() throws IOException {
        Path specs = folder.resolve("specs");
        // What was proved is remembered beside the project's file, and not in the user's home.
        Files.writeString(folder.resolve("pom.xml"), "");
        String commit = specs.resolve("commit").toString();
        List<String> page = Files.readString(PROOF).lines().toList();

        String proved = synod(0, "prove", commit, "--specs", specs.toString());
        String said = proved.lines().filter(line -> line.contains("obligations proved")).findFirst().orElseThrow().strip();
        assertThat(page).anyMatch(line -> line.contains("`" + said.substring(0, said.indexOf('.')) + "`"));

        assertThat(synod(0, "prove", commit, "--specs", specs.toString(), "--kernel-only")).contains("; the kernel");
        synod(2, "prove", commit, "--specs", specs.toString(), "--kernel-only", "--suggest");

        String refuted = synod(1, "prove", commit, "--specs", specs.toString(), "--without", "DecisionBinds");
        assertThat(page.stream().dropWhile(line -> !line.contains("--without DecisionBinds")).skip(2).limit(2).map(String::strip))
                .isNotEmpty().allMatch(refuted::contains);
    }

    @Test
    void theFirstAttemptAtAProofFailsAsShown() throws IOException {
        Path specs = folder.resolve("specs");
        Files.writeString(folder.resolve("pom.xml"), "");
        String page = Files.readString(PROOF);
        Files.writeString(specs.resolve("commit/TwoPhase_proof.tla"), page.substring(page.indexOf("---- MODULE"), page.indexOf("====") + 4));

        String refuted = synod(1, "prove", specs.resolve("commit").toString(), "--specs", specs.toString());

        // Which manager plays which part is the solver's choice.
        assertThat(page.lines().dropWhile(line -> !line.startsWith("    false: Obey")).takeWhile(line -> !line.isEmpty())
                .filter(line -> !line.contains("=")).map(String::strip)).hasSize(4).allMatch(refuted::contains);
    }

    @Tag("sweep")
    @Test
    void theProgramObeysItsSpecificationUntilItsCoordinatorIsImpatient() throws Exception {
        assertThat(run("TwoPhaseCommit.java")).isIn("commit", "abort");
        assertThat(replay(0)).contains("run.ndjson: ok, ");

        assertThat(run("TwoPhaseCommit.java", "2")).isEqualTo("commit");
        String story = replay(1);
        List<String> page = Files.readString(PAGE).lines().dropWhile(text -> !text.contains("the trace leaves the specification"))
                .takeWhile(text -> text.startsWith("    ")).map(String::strip).toList();
        assertThat(page).hasSize(3).allSatisfy(text ->
                assertThat(story).contains(text.replaceFirst("^run.ndjson:\\d+: |^event +\\d+ ", "")));
    }

    @Test
    void whatIsLoggedThroughSlf4jIsReplayed() {
        assertThat(replayLogged(0, "disk", "mail")).contains("ok, 7 events", "skipped   1 line: 1 \"{} managers are there\"");
        assertThat(replayLogged(1, "disk")).contains("event     4 at coordinator: Decide(d = \"commit\")", "votes = Manager");
    }

    /** Replays what a commit logs whose coordinator hears these managers. */
    private String replayLogged(int status, String... heard) {
        LoggerContext context = new LoggerContext();
        LogbackMDCAdapter diagnostic = new LogbackMDCAdapter();
        context.setMDCAdapter(diagnostic);
        JsonEncoder encoder = new JsonEncoder();
        encoder.setContext(context);
        encoder.start();
        Path file = folder.resolve("commit-" + heard.length + ".log");
        FileAppender<ILoggingEvent> appender = new FileAppender<>();
        appender.setContext(context);
        appender.setFile(file.toString());
        appender.setEncoder(encoder);
        appender.start();
        Logger log = context.getLogger("commit");
        log.addAppender(appender);

        log.info("{} managers are there", 2);
        for (String manager : List.of("disk", "mail")) {
            diagnostic.put("node", manager);
            log.atInfo().addKeyValue("state", "prepared").log("prepared");
        }
        diagnostic.put("node", "coordinator");
        for (String manager : heard) {
            log.atInfo().addKeyValue("from", manager).log("heard");
        }
        log.atInfo().addKeyValue("decision", "commit").log("decided");
        for (String manager : List.of("disk", "mail")) {
            diagnostic.put("node", manager);
            log.atInfo().addKeyValue("state", "committed").log("obeyed");
        }
        log.info("over");
        context.stop();
        return synod(status, "replay", file.toString(), "--mapping", folder.resolve("slf4j.mapping.json").toString(),
                "--specs", folder.resolve("specs").toString());
    }

    @Tag("sweep")
    @Test
    void threadsThatTakeTheirLocksCrosswiseAreDeadlockedAndKeepToTheSpecification() throws Exception {
        Path specs = Path.of("../../specs");
        Path trace = folder.resolve("run.ndjson");
        assertThat(run("TwoThreads.java", "ordered")).isEqualTo("done");
        assertThat(replay(0, specs)).contains("run.ndjson: ok, 1200 events");

        assertThat(run("TwoThreads.java")).isEqualTo("deadlock");
        assertThat(replay(0, specs)).contains("run.ndjson: ok, ");
        List<String> events = Files.readAllLines(trace).stream().filter(line -> line.contains("\"action\"")).toList();
        assertThat(events.subList(events.size() - 2, events.size())).allMatch(line -> line.contains("TakeFirst"));

        // Were it no deadlock, one of them could go on.
        String last = events.get(events.size() - 1);
        String process = last.contains("\"node\":\"p1\"") ? "p1" : "p2";
        int next = events.size() + 1;
        Files.writeString(trace, Files.readString(trace).replace(last, last + "\n{\"n\":" + next + ",\"node\":\"" + process
                + "\",\"action\":\"TakeSecond\",\"state\":{\"pc\":\"inside\"}}").replace("\"events\":" + events.size(), "\"events\":" + next));
        assertThat(replay(1, specs)).contains("owner[Second(p)] = FREE");
    }
}
