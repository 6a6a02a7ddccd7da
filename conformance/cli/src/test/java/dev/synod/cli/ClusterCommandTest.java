package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.shaded.jackson.databind.JsonNode;

/** Real processes with real sockets and disks. How fast they are no test asks. */
class ClusterCommandTest {

    private static final Pattern KILLS = Pattern.compile("(\\d+) kill");

    @TempDir
    private Path folder;
    private Path run;
    private String out;
    private String err;

    /** What must hold of a run in the end. */
    private interface End {
        boolean isReached() throws IOException;
    }

    /** Runs it for longer and longer until it has come to its end: on a busy machine it may get nowhere in a few seconds. */
    private void clusterUntil(End end, int seconds, String arguments) throws IOException {
        int time = seconds;
        do {
            run = folder.resolve("run" + time);
            assertThat(cluster(arguments + " --for " + time + "s")).as(() -> out + err).isZero();
            time *= 3;
        } while (!end.isReached() && time < 40 * seconds);
    }

    @BeforeEach
    void inAFolderOfItsOwn() {
        run = folder.resolve("run");
    }

    private int cluster(String arguments) {
        List<String> all = new ArrayList<>(List.of("cluster", "--specs", "../../specs", "--out", run.toString()));
        all.addAll(List.of(arguments.split(" ")));
        CommandRun command = CommandRun.of(all);
        out = command.out();
        err = command.err();
        return command.status();
    }

    @AfterEach
    void noProcessIsLeft() {
        assertThat(ProcessHandle.current().descendants().filter(ProcessHandle::isAlive)
                .map(process -> process.info().commandLine().orElse("")).filter(line -> line.contains("NodeProcess"))).isEmpty();
    }

    private int kills() {
        Matcher matcher = KILLS.matcher(out);
        return matcher.find() ? Integer.parseInt(matcher.group(1)) : 0;
    }

    @Test
    @Tag("sweep")
    void whatProcessesDoThatAreKilledIsABehaviour() throws IOException {
        assertThat(cluster("synod --nodes 3 --for 4s --seed 2 --nemesis kill=700ms,pause,loss,duplication,delay,reordering"))
                .as(() -> out + err).isZero();
        assertThat(out).contains("seed 2").contains("ok, ");
        assertThat(kills()).isPositive();
        Path traces = run.resolve("traces");
        assertThat(traces.resolve("p3.ndjson")).exists();
        assertThat(Files.readString(traces.resolve("p1.ndjson"))).contains("\"planned\"").contains("kill p");
        assertThat(Files.readString(run.resolve("nemesis.log"))).contains("is started again");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nosuch                                     | Unknown algorithm
            ricart-agrawala --nemesis kill             | names no action for a crash
            chandy-lamport --nemesis reordering        | keeps messages in order
            synod --nemesis flood                      | names no fault
            synod --nemesis loss=3s                    | an invalid time
            synod --for 3d                             | a time such as
            synod --for 0s                             | must be positive
            synod --nodes 0                            | at least one node
            synod --policy lazy                        | Unknown policy
            synod --mutant none                        | no mutant none
            synod --option a=b                         | Unknown option a
            synod --synchronizer alpha                 | does not run in rounds
            time-slice                                 | here above a synchronizer
            time-slice --synchronizer omega            | Unknown synchronizer
            time-slice --synchronizer gamma --nemesis kill | would wait for it forever
            """)
    void whatCannotRunIsReportedAndNothingIsStarted(String arguments, String why) {
        assertThat(cluster(arguments)).isEqualTo(2);
        assertThat(err).contains(why).contains("  fix  ");
    }

    @Test
    void aFolderWithSomethingInItIsLeftAlone() throws IOException {
        Files.createDirectories(run);
        Files.writeString(run.resolve("precious"), "kept");
        assertThat(cluster("synod")).isEqualTo(2);
        assertThat(err).contains("is not empty");
        assertThat(run).isDirectoryContaining("glob:**/precious");
    }

    /** Two traces of one run: the election's, and that of the synchronizer beneath it. */
    private void electsAboveASynchronizer(int seconds, String arguments) throws IOException {
        clusterUntil(() -> rounds().stream().anyMatch(ClusterCommandTest::elects), seconds, arguments);
        assertThat(out.split("ok, ", -1)).as(out).hasSize(3);
        assertThat(rounds()).hasSize(4).allMatch(trace -> trace.contains("\"end\":true"));
        assertThat(rounds()).filteredOn(ClusterCommandTest::elects).hasSize(1);
    }

    private static boolean elects(String trace) {
        return trace.contains("\"status\":\"elected\"");
    }

    /** The traces of what runs above the synchronizer. */
    private List<String> rounds() throws IOException {
        List<String> rounds = new ArrayList<>();
        try (Stream<Path> traces = Files.list(run.resolve("rounds"))) {
            for (Path trace : traces.toList()) {
                rounds.add(Files.readString(trace));
            }
        }
        return rounds;
    }

    @Test
    @Tag("sweep")
    void anElectionInRoundsRunsOnProcessesAboveASynchronizer() throws IOException {
        electsAboveASynchronizer(4, "time-slice --synchronizer gamma --nodes 4 --seed 3 --option identities=ascending");
    }

    /** One general lies, with real signatures: both traces are behaviours, and the loyal lieutenants agree. */
    @Test
    @Tag("sweep")
    void aTraitorInRoundsMakesNobodyDisagreeOnProcesses() throws IOException {
        clusterUntil(() -> loyalDecisions().stream().allMatch(order -> order.matches("attack|retreat")), 4,
                "signed-messages --synchronizer alpha --nodes 4 --seed 3 --nemesis treason,delay");
        assertThat(loyalDecisions()).hasSizeBetween(2, 3).allMatch(loyalDecisions().get(0)::equals)
                .allMatch(order -> order.matches("attack|retreat"));
    }

    /** What the loyal lieutenants have decided; the whole trace of one that has decided nothing. */
    private List<String> loyalDecisions() throws IOException {
        return rounds().stream()
                .filter(trace -> !trace.contains("\"action\":\"Betray\"") && !trace.contains("\"action\":\"Command\""))
                .map(trace -> trace.replaceAll("(?s).*\"decision\":\"(\\w+)\".*", "$1")).toList();
    }

    /** What the services of loyal replicas came to after each request; one of the four replicas lies. */
    @Tag("deep")
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void aLyingReplicaMakesNobodyDisagreeInAMinute(long seed) throws IOException {
        assertThat(cluster("pbft --nodes 5 --for 60s --seed " + seed + " --nemesis treason,delay,loss,duplication,reordering"))
                .as(() -> out + err).isZero();
        Map<Integer, Set<JsonNode>> services = new TreeMap<>();
        int loyal = 0;
        try (Stream<Path> traces = Files.list(run.resolve("traces"))) {
            for (Path trace : traces.toList()) {
                String text = Files.readString(trace);
                if (!text.contains("\"action\":\"Betray\"") && text.contains("\"action\":\"Execute\"")) {
                    loyal++;
                    for (String line : text.lines().skip(1).toList()) {
                        JsonNode service = Json.MAPPER.readTree(line).path("state").path("service");
                        if (service.isObject()) {
                            services.computeIfAbsent(service.path("n").asInt(), n -> new HashSet<>()).add(service);
                        }
                    }
                }
            }
        }
        assertThat(loyal).as("loyal replicas that executed requests").isEqualTo(3);
        assertThat(services.values()).hasSizeGreaterThan(1).allMatch(same -> same.size() == 1);
    }

    @Tag("deep")
    @ParameterizedTest
    @CsvSource({"time-slice,alpha", "time-slice,beta", "variable-speeds,alpha", "variable-speeds,beta", "variable-speeds,gamma",
        "afek-gafni-synchronous,alpha", "afek-gafni-synchronous,beta", "afek-gafni-synchronous,gamma"})
    void everyElectionInRoundsRunsAboveEverySynchronizer(String election, String synchronizer) throws IOException {
        electsAboveASynchronizer(8, election + " --synchronizer " + synchronizer + " --nodes 4 --seed 3 --nemesis all");
    }

    @Tag("deep")
    @Test
    void aLedgerThatIsNotSyncedForgetsPromisesInAPowerCut() {
        assertThat(cluster("synod --nodes 3 --for 10s --seed 1 --nemesis power=2s --skip-fsync")).as(() -> out + err).isEqualTo(1);
        assertThat(out).contains("LoseSlip").contains("in the specification").contains("nextBal");
    }

    @Tag("deep")
    @Test
    void onePromiseThatIsNotStableIsSeenInACluster() {
        assertThat(cluster("synod --nodes 3 --for 10s --seed 1 --nemesis kill=2s --mutant forgetsThePromiseOnRestart"))
                .as(() -> out + err).isEqualTo(1);
        assertThat(out).contains("LoseSlip").contains("nextBal");
    }

    @Tag("deep")
    @ParameterizedTest
    @CsvSource({"synod,power=2s", "chandy-lamport,all", "chang-roberts,all", "ricart-agrawala,all", "lamport-mutex,all",
        "maekawa,all", "generalized-mutex,all", "suzuki-kasami,all", "singhal,all", "raymond,all", "token-regeneration,all",
        "peterson,all", "franklin,all", "hirschberg-sinclair,all", "all-to-all-election,all", "afek-gafni,all", "itai-rodeh,all",
        "lamport-clock,all", "vector-clock,all", "causal-broadcast,all", "alpha-synchronizer,all", "beta-synchronizer,all",
        "gamma-synchronizer,all"})
    void everyKindOfNetworkKeepsItsPromises(String algorithm, String nemesis) {
        assertThat(cluster(algorithm + " --nodes 4 --for 15s --seed 3 --nemesis " + nemesis)).as(() -> out + err).isZero();
    }

    @Tag("deep")
    @Test
    void aMinuteUnderFireIsABehaviour() {
        assertThat(cluster("synod --nodes 5 --for 60s --seed 1 --nemesis kill=800ms,pause,partition,reset,loss,duplication,delay,"
                + "reordering")).as(() -> out + err).isZero();
        assertThat(kills()).as(out).isGreaterThan(5);
    }
}
