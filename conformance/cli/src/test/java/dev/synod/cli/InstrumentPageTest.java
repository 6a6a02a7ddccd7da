package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.FileAppender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The programs that the page on instrumenting one's own lists, taken from the page as it stands there, and run by its commands. */
@Tag("core")
class InstrumentPageTest {

    private static final Path PAGE = Path.of("../docs/your-own-paxos.md");
    private static final Path PROOF = Path.of("../docs/first-proof.md");
    private static final Path MAPPINGS = Path.of("../docs/mappings.md");

    @TempDir
    Path folder;

    @BeforeEach
    void takeTheListing() throws IOException {
        assertThat(Listing.write(Files.readString(PAGE) + Files.readString(PROOF) + Files.readString(MAPPINGS), folder))
                .containsExactly("src/main/java/Replica.java", "src/test/java/Adapter.java", "src/test/java/ReplicaTest.java", "run.ndjson",
                        "specs/commit/TwoPhase.tla",
                        "specs/commit/TwoPhase_proof.tla", "specs/ends/Ends_proof.tla", "slf4j.mapping.json");
    }

    private String replay(int status) {
        return synod(status, "replay", folder.resolve("run.ndjson").toString(), "--specs", folder.resolve("specs").toString());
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
        int start = page.indexOf("---- MODULE TwoPhase_proof");
        Files.writeString(specs.resolve("commit/TwoPhase_proof.tla"), page.substring(start, page.indexOf("====", start) + 4));

        String refuted = synod(1, "prove", specs.resolve("commit").toString(), "--specs", specs.toString());

        // Which manager plays which part is the solver's choice.
        assertThat(page.lines().dropWhile(line -> !line.startsWith("    false: Obey")).takeWhile(line -> !line.isEmpty())
                .filter(line -> !line.contains("=")).map(String::strip)).hasSize(4).allMatch(refuted::contains);
    }

    @Test
    void aLogOfAnyPaxosIsRejectedAsShown() throws IOException {
        assertThat(replay(1)).contains(Files.readString(PAGE).lines().dropWhile(line -> !line.equals("$ synod replay run.ndjson"))
                .skip(1).findFirst().orElseThrow());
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
}
