package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.kv.KvClient;
import dev.synod.kv.KvServer;
import dev.synod.kv.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The store on real processes, used by clients while processes are killed. */
class KvTrialCommandTest {

    private static final Pattern KILLS = Pattern.compile("(\\d+) kill");

    @TempDir
    private Path folder;
    private String out;
    private String err;

    private int run(String arguments) {
        CommandRun run = CommandRun.of(List.of(arguments.split(" ")));
        out = run.out();
        err = run.err();
        return run.status();
    }

    private int trial(String arguments) {
        return run("kv trial --specs ../../specs --out " + folder.resolve("run") + " " + arguments);
    }

    private int kills() {
        Matcher matcher = KILLS.matcher(out);
        return matcher.find() ? Integer.parseInt(matcher.group(1)) : 0;
    }

    /** Then a history that has lost an acknowledged write is made of it: that one must be seen. */
    @Test
    @Tag("sweep")
    void whatClientsSeeUnderFireIsAMap() throws IOException {
        assertThat(trial("--nodes 3 --for 3s --seed 2 --nemesis kill=1200ms --clients 3 --keys 2 --pause 5ms"))
                .as(() -> out + err).isZero();
        assertThat(kills()).isPositive();
        assertThat(out).contains("3 clients: ").contains("traces/p1.ndjson and others: ok, ").contains("history.ndjson: ok, ");
        Path history = folder.resolve("run").resolve("history.ndjson");
        List<String> events = new ArrayList<>(Files.readAllLines(history));
        int last = lastRead(events);
        assertThat(events.get(last)).contains("\"reader\"").containsPattern("\"value\":(null|\"c)");
        events.set(last, events.get(last).replaceAll("\"value\":(null|\"[^\"]*\")", "\"value\":\"c1-0\""));
        Files.write(history, events);
        assertThat(run("replay --specs ../../specs --by k " + history)).as(() -> out + err).isEqualTo(1);
    }

    /** The others refuse it as long as it takes itself for a new one; then it comes back as one that has lost its ledger. */
    @Test
    @Tag("sweep")
    void aNodeThatLosesItsLedgerIsRefusedAndComesBack() throws IOException {
        assertThat(trial("--nodes 3 --for 3s --seed 1 --nemesis wipe=300ms --clients 2 --keys 2 --pause 20ms")).as(() -> out + err)
                .isZero();
        String log = Files.readString(folder.resolve("run").resolve("nemesis.log"));
        assertThat(log).containsSubsequence(" wipe p", "has a different ledger than before", "It must not take part",
                "is started to come back");
        // Meanwhile no other one is struck, and that is told.
        long missed = log.lines().filter(line -> line.contains(": not done, ")).count();
        assertThat(missed).isPositive();
        assertThat(out).contains("; " + missed + " more were planned and could not be injected");
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void whatADiskDamagesIsFoundOrHarmless(long seed) {
        assertThat(trial("--nodes 3 --for 10s --nemesis corrupt=1s --clients 3 --keys 3 --seed " + seed)).as(() -> out + err)
                .isZero();
        assertThat(out).containsPattern("\\d+ corrupt");
    }

    @Test
    @Tag("sweep")
    void aStoreThatDoesNotAnswerInTimeHasFailed() {
        assertThat(trial("--nodes 3 --for 1s --seed 1 --clients 1 --keys 1 --longest-gap 1ms --longest-calm-gap 2ms"
                + " --least-calls 1000000")).as(() -> out + err).isEqualTo(1);
        assertThat(out).contains("without a response", "failed, expected at most 1ms", "after the last fault",
                "failed, expected at most 2ms", "failed: expected at least 1", "history.ndjson: ok, ");
    }

    /** Events are added while the traces are written, one node after another. */
    @Test
    @Tag("sweep")
    void aStoreIsAuditedWhileItRuns() throws Exception {
        try (KvServer server = KvServer.start(3, folder.resolve("store"), 0, s -> s)) {
            KvClient client = new KvClient(server.places(), Duration.ofMinutes(5));
            client.put("a", "0");
            AtomicBoolean over = new AtomicBoolean();
            CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> {
                for (int i = 0; !over.get(); i++) {
                    server.nodes().forEach(node -> node.execute(Operation.put("a", "1"), 60_000));
                    LockSupport.parkNanos(10_000_000);
                }
            });
            try {
                for (int i = 1; i <= 3; i++) {
                    assertThat(run("kv audit --specs ../../specs --dir " + folder.resolve("store") + " --out "
                            + folder.resolve("audit" + i))).as(() -> out + err).isZero();
                    assertThat(out).contains("3 logs").contains(": ok, ");
                }
            } finally {
                over.set(true);
                writing.join();
            }
        }
        assertThat(run("kv audit --dir " + folder.resolve("nosuch") + " --out " + folder.resolve("none"))).isEqualTo(2);
    }

    private static int lastRead(List<String> events) {
        int last = events.size() - 1;
        while (!events.get(last).contains("Respond")) {
            last--;
        }
        return last;
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kv trial --clients 0                | needs clients and keys
            kv trial --keys 0                   | needs clients and keys
            kv trial --pause 3d                 | a time such as
            kv trial --longest-gap long         | a time such as
            kv trial --longest-calm-gap long    | a time such as
            kv trial --calm -1s                 | a time such as
            kv trial --nemesis flood            | names no fault
            kv trial --nodes 0                  | at least one node
            kv trial --mutant none              | no mutant none
            bench kv --rounds 0                 | 1 or more
            bench kv --clients 0                | needs nodes, clients and rounds
            bench kv --nodes 0                  | needs nodes, clients and rounds
            bench kv --for 3d                   | a time such as
            bench kv --dir nosuch               | no such directory
            """)
    void whatCannotRunIsReportedAndNothingIsStarted(String command, String why) {
        String out = command.startsWith("kv") ? " --out " + folder.resolve("run") : "";
        assertThat(run(command + out)).isEqualTo(2);
        assertThat(err).contains(why).contains("  fix  ");
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void aMinuteUnderFireLosesNoAcknowledgedWrite(long seed) {
        assertThat(trial("--nodes 5 --for 60s --nemesis kill=800ms,pause,partition,reset,loss,duplication,delay,reordering --seed "
                + seed)).as(() -> out + err).isZero();
        assertThat(kills()).as(out).isGreaterThanOrEqualTo(50);
    }

    /** The classic mistakes, each of which shows in what the nodes did, whatever the clients saw. */
    @Tag("deep")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            --nodes 3 --for 12s --nemesis power=1s --skip-fsync               | UNCHANGED <<stable, msgs, executed>>
            --nodes 3 --for 5s --nemesis kill=1s --mutant leadsWithoutPhase1  | status' = [status EXCEPT ![p] = "candidate"]
            --nodes 5 --for 4s --mutant trustsAMinority                       | polls[p][v.slot] \\in Majority
            """)
    void whatIsPlantedIsSeen(String planted, String broken) {
        assertThat(trial("--seed 1 --clients 3 --keys 2 --pause 5ms " + planted)).as(() -> out + err).isEqualTo(1);
        assertThat(out).contains("the trace leaves the specification", broken);
    }

    @Tag("deep")
    @Test
    void theBenchMeasuresWithTracingAndWithout() {
        assertThat(run("bench kv --for 2s --rounds 1 --warm-up 6s --clients 2,1 --dir " + folder)).as(() -> out + err).isZero();
        for (String line : new String[] {"2 +on", "1 +on", "2 +off", "1 +off"}) {
            // Something was answered, and something committed beside it.
            assertThat(out).containsPattern(line + " +\\d+ s +[1-9][\\d,]* .* [1-9][\\d,]* +\\d+\\.\\d\\d");
        }
        assertThat(out).contains("tracing costs", "requests that do nothing");
        assertThat(folder).isEmptyDirectory();
    }
}
