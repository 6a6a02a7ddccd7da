package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.explore.Mutants;
import dev.synod.files.Json;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import synod.shaded.jackson.databind.JsonNode;

/** What a user sees: output, exit status, and for every bad input a story instead of a stack trace. */
@Tag("sweep")
class CommandsTest {
    private static final String SPECS = "../../specs";
    private static final String TRACES = "../../traces";

    @TempDir
    static Path shared;

    @TempDir
    Path folder;

    private static List<String> good;

    @BeforeAll
    static void recordATrace() throws IOException {
        Path file = shared.resolve("good.ndjson");
        assertThat(CommandRun.of("run", "synod", "--seed", "5", "--steps", "60", "--out", file.toString()).status()).isZero();
        good = Files.readAllLines(file);
    }

    @Test
    void aRunIsRecordedAndReplayed() throws IOException {
        Path trace = folder.resolve("t.ndjson");
        Path again = folder.resolve("again.ndjson");

        CommandRun run = CommandRun.of("run", "synod", "--seed", "42", "--steps", "500", "--out", trace.toString());
        assertThat(run.status()).isZero();
        assertThat(run.out()).contains("seed 42").contains("500 events").contains("synod replay");
        CommandRun.of("run", "synod", "--seed", "42", "--steps", "500", "--out", again.toString());
        assertThat(again).hasSameBinaryContentAs(trace);

        CommandRun replay = CommandRun.of("replay", trace.toString(), "--specs", SPECS);
        assertThat(replay.status()).isZero();
        assertThat(replay.out()).contains("ok, 500 events");
    }

    @Test
    void aSeedThatIsNotGivenIsReported() {
        CommandRun run = CommandRun.of("run", "synod", "--steps", "10", "--out", folder.resolve("t.ndjson").toString());
        assertThat(run.out()).containsPattern("seed -?\\d+");
    }

    @Test
    void theDiameterOfAGraphIsReported() {
        String file = folder.resolve("t.ndjson").toString();
        assertThat(CommandRun.of("run", "raymond", "--nodes", "5", "--option", "graph=line", "--steps", "10", "--out", file).out())
                .contains("its diameter is 4");
        assertThat(CommandRun.of("run", "synod", "--steps", "10", "--out", file).out()).doesNotContain("diameter");
    }

    @Test
    void anAlgorithmInRoundsRunsAboveASynchronizerAndBothTracesConform() throws IOException {
        Path trace = folder.resolve("t.ndjson");
        Path synchronizers = folder.resolve("t.alpha-synchronizer.ndjson");
        CommandRun run = CommandRun.of("run", "flood-set", "--nodes", "4", "--seed", "1", "--synchronizer", "alpha", "--out", trace.toString());
        assertThat(run.status()).as(run::all).isZero();
        assertThat(run.out()).contains("16 events in 3 rounds").contains("ended: quiet").contains(synchronizers.toString());

        CommandRun replay = CommandRun.of("replay", trace.toString(), synchronizers.toString(), "--specs", SPECS);
        assertThat(replay.status()).as(replay::all).isZero();
        assertThat(replay.out()).contains("ok, 16 events");

        List<String> kept = Files.readAllLines(trace);
        CommandRun crash = CommandRun.of("run", "flood-set", "--synchronizer", "alpha", "--faults", "crash=0.01", "--out", trace.toString());
        assertThat(crash.status()).isEqualTo(2);
        assertThat(crash.err()).contains("no node may crash").contains("without a synchronizer");
        assertThat(trace).hasContent(String.join("\n", kept));
        assertThat(CommandRun.of("run", "synod", "--synchronizer", "alpha", "--out", trace.toString()).err())
                .contains("does not run in rounds");
        assertThat(CommandRun.of("run", "flood-set", "--synchronizer", "omega", "--out", trace.toString()).err())
                .contains("alpha-synchronizer");
    }

    /** Each trace is held to its own specification: the synchronizer is not to blame for the election. */
    @Test
    void aPlantedBugAboveASynchronizerIsFoundInOneTraceOnly() {
        Path trace = folder.resolve("t.ndjson");
        Path synchronizers = folder.resolve("t.beta-synchronizer.ndjson");
        String mutant = Mutants.of("time-slice").get(0).name();
        CommandRun.of("run", "time-slice", "--nodes", "4", "--seed", "1", "--synchronizer", "beta", "--mutant", mutant, "--out",
                trace.toString());
        assertThat(CommandRun.of("replay", trace.toString(), "--specs", SPECS).status()).isEqualTo(1);
        assertThat(CommandRun.of("replay", synchronizers.toString(), "--specs", SPECS).status()).isZero();
    }

    /** Ricart and Agrawala's algorithm is made for nodes that do not fail. Here one does, and the others wait for its reply. */
    @Test
    void aNodeThatStopsForEverLeavesTheOthersWaiting() {
        Path trace = folder.resolve("stopped.ndjson");
        CommandRun run = CommandRun.of("run", "ricart-agrawala", "--seed", "1", "--faults", "stops=1", "--steps", "5000", "--out",
                trace.toString());
        assertThat(run.status()).as(run::all).isZero();
        assertThat(run.out()).containsPattern("stopped permanently: p\\d, which the system model of ricart-agrawala forbids")
                .contains("ended: quiet");

        CommandRun replay = CommandRun.of("replay", trace.toString(), "--specs", SPECS);
        assertThat(replay.status()).as(replay::all).isEqualTo(1);
        assertThat(replay.out()).contains("the specification can continue with");
    }

    @Test
    void aPlantedBugIsFoundAndExplained() {
        Path trace = folder.resolve("bug.ndjson");
        CommandRun.of("run", "synod", "--mutant", "votesBelowItsPromise", "--seed", "1", "--steps", "2000", "--faults",
                "loss=0.1,duplication=0.3,delay=1..60", "--out", trace.toString());

        CommandRun replay = CommandRun.of("replay", trace.toString(), "--specs", SPECS);

        assertThat(trace).content().contains("\"mutant\":\"votesBelowItsPromise\"");
        assertThat(replay.status()).isEqualTo(1);
        assertThat(replay.out())
                .contains("the trace leaves the specification")
                .contains("ReceiveBeginBallot")
                .contains("m.bal = nextBal[p]")
                .containsPattern("\\d+ = \\d+ is false")
                .containsPattern("Synod\\.tla:\\d+:\\d+")
                .contains("rerun     synod replay");
    }

    @Test
    void oneMutantIsTriedByItself() {
        CommandRun tried = CommandRun.of("audit", "chang-roberts", "--mutant", "winsWithASmallerIdentity", "--specs", SPECS);

        assertThat(tried.status()).isZero();
        assertThat(tried.out()).contains("the trace leaves the specification")
                .contains("mutant winsWithASmallerIdentity: ok: rejected in ")
                .doesNotContain("model ");
        assertThat(CommandRun.of("audit", "--mutant", "winsWithASmallerIdentity", "--specs", SPECS).err()).contains("no algorithm");
        CommandRun unknown = CommandRun.of("audit", "chang-roberts", "--mutant", "nothing", "--specs", SPECS);
        assertThat(unknown.status()).isEqualTo(2);
        assertThat(unknown.err()).contains("winsWithASmallerIdentity");
    }

    @Test
    void tracesAreRecordedAsTheyAre() throws IOException {
        Path traces = folder.resolve("traces");
        CommandRun first = CommandRun.of("record", "chang-roberts", "--specs", SPECS, "--traces", traces.toString());
        assertThat(first.status()).isZero();
        assertThat(first.out()).contains("new        ").contains("diverged at event ").contains("Review every verdict");
        Path recorded = Path.of(TRACES, "election", "chang-roberts");
        for (Path file : Files.list(recorded).toList()) {
            assertThat(traces.resolve("election/chang-roberts").resolve(file.getFileName())).hasSameBinaryContentAs(file);
        }

        CommandRun again = CommandRun.of("record", "chang-roberts", "--specs", SPECS, "--traces", traces.toString());
        assertThat(again.out()).contains("as before  ").doesNotContain("new    ").doesNotContain("changed  ");
        CommandRun unknown = CommandRun.of("record", "voting", "--specs", SPECS);
        assertThat(unknown.status()).isEqualTo(2);
        assertThat(unknown.err()).contains("no recordings of \"voting\"").contains("the nearest are ");
    }

    @Test
    void aDivergenceIsReportedToMachinesToo() throws IOException {
        CommandRun replay = CommandRun.of("replay", TRACES + "/paxos/synod/forged-message.ndjson", "--json", "--specs", SPECS);

        assertThat(replay.status()).isEqualTo(1);
        JsonNode result = Json.MAPPER.readTree(replay.out()).get(0);
        assertThat(result.get("verdict").asString()).isEqualTo("diverged");
        JsonNode closest = result.at("/divergence/attempts/0");
        assertThat(closest.get("action").asString()).isEqualTo("ReceiveLastVote");
        assertThat(closest.get("conjunct").asString()).isEqualTo("m \\in msgs");
        assertThat(closest.at("/location/line").asInt()).isPositive();
        assertThat(result.at("/divergence/before").size()).isEqualTo(13);
    }

    @Test
    void anIncompleteTraceIsNotOkUnlessAsked() throws IOException {
        Path trace = write(good.subList(0, good.size() - 1));

        assertThat(CommandRun.of("replay", trace.toString(), "--specs", SPECS).status()).isEqualTo(2);
        assertThat(CommandRun.of("replay", trace.toString(), "--specs", SPECS).out()).contains("no footer").contains("  fix  ");
        assertThat(CommandRun.of("replay", trace.toString(), "--specs", SPECS, "--incomplete").status()).isZero();
    }

    @Test
    void whatCannotBeDecidedIsUnknown() throws IOException {
        List<String> withoutArguments = good.stream()
                .map(l -> l.replaceAll("\"args\":\\{.*\\},\"state\"", "\"state\"").replaceAll("\"state\":\\{.*\\}\\}", "\"state\":{}}")
                        .replaceAll("\"observed\":\\[.*?\\]", "\"observed\":[]"))
                .toList();

        CommandRun replay = CommandRun.of("replay", write(withoutArguments).toString(), "--specs", SPECS, "--candidates", "1");

        assertThat(replay.status()).isEqualTo(3);
        assertThat(replay.out()).contains("unknown");
    }

    @Test
    void oneTraceThatLeavesTheSpecificationOutweighsAll() {
        CommandRun replay = CommandRun.of("replay", TRACES + "/paxos/synod", "--specs", SPECS);

        assertThat(replay.status()).isEqualTo(1);
        assertThat(replay.out()).containsPattern("\\d+ traces: \\d+ ok, \\d+ incomplete, \\d+ diverged, \\d+ invalid");
    }

    static Stream<Arguments> malformed() {
        return Stream.of(
                Arguments.of("no JSON", 3, "this is not JSON"),
                Arguments.of("no JSON", 3, "{\"n\":2,\"node\":\"p1\""),
                Arguments.of("an array", 3, "[]"),
                Arguments.of("the string \"two\"", 3, "{\"n\":\"two\",\"node\":\"p1\"}"),
                Arguments.of("the node \"p9\"", 3, "{\"n\":2,\"node\":\"p9\"}"),
                Arguments.of("a value of \"balance\" in state", 3, "{\"n\":2,\"node\":\"p1\",\"state\":{\"balance\":1}}"),
                Arguments.of("the action Vote", 3, "{\"n\":2,\"node\":\"p1\",\"action\":\"Vote\"}"),
                Arguments.of("the argument x", 3, "{\"n\":2,\"node\":\"p1\",\"action\":\"LoseSlip\",\"args\":{\"x\":1}}"),
                Arguments.of("the key \"stat\"", 3, "{\"n\":2,\"node\":\"p1\",\"stat\":{}}"),
                Arguments.of("event number 7", 3, "{\"n\":7,\"node\":\"p1\"}"),
                Arguments.of("a second header", 3, "{\"format\":\"synod-trace/1\"}"),
                Arguments.of("an event", 1, "{\"n\":1,\"node\":\"p1\"}"),
                Arguments.of("no JSON", 1, "%!PS"),
                Arguments.of("format \"synod-trace/9\"", 1, "{\"format\":\"synod-trace/9\"}"));
    }

    @ParameterizedTest
    @MethodSource("malformed")
    void aMalformedTraceIsReportedWithItsPlaceAndWhatToDo(String found, int line, String text) throws IOException {
        Path trace = write(Stream.concat(good.subList(0, line - 1).stream(), Stream.of(text)).toList());

        CommandRun replay = CommandRun.of("replay", trace.toString(), "--specs", SPECS);

        assertThat(replay.status()).isEqualTo(2);
        assertThat(replay.out()).contains(trace + ":" + line).contains("found " + found).contains("expected ");
        assertThat(replay.out().strip()).as("a remedy after the facts").containsPattern("\\. [A-Z].*$");
    }

    @Test
    void aNumberBeyond32BitsIsJudgedLikeAnyOther() throws IOException {
        Path trace = write(Stream.concat(good.subList(0, 2).stream(),
                Stream.of("{\"n\":2,\"node\":\"p1\",\"action\":\"TryNewBallot\",\"args\":{\"b\":3000000000}}")).toList());

        CommandRun replay = CommandRun.of("replay", trace.toString(), "--specs", SPECS);

        assertThat(replay.status()).isEqualTo(1);
        assertThat(replay.out()).contains(trace + ":3: the trace leaves the specification", "b = 3000000000");
    }

    static Stream<Arguments> badHeaders() {
        return Stream.of(
                Arguments.of("\"spec\":\"synod/Synod\"", "\"spec\":\"synod/Senate\"", "there is no synod/Senate.tla"),
                Arguments.of("\"spec\":\"synod/Synod\"", "\"spec\":\"../../etc/passwd\"", "there is no"),
                Arguments.of(",\"Decree\":{\"#set\":[\"honey\",\"olive\",\"wine\"]}", "",
                        "no value for the constant Decree"),
                Arguments.of("\"Decree\"", "\"Law\":1,\"Decree\"", "Law, which is not a constant"),
                Arguments.of("[[\"p1\",0],", "[[\"p1\",7],", "do not satisfy an ASSUME"),
                Arguments.of("\"null\":\"BLANK\"", "\"null\":\"NONE\"", "NONE, which is not a constant"),
                Arguments.of("\"null\":\"BLANK\",", "", "no value for the constant BLANK"),
                Arguments.of("\"observed\":[", "\"observed\":[\"bribes\",", "bribes as observed, which is not a variable"));
    }

    @ParameterizedTest
    @MethodSource("badHeaders")
    void aHeaderThatDoesNotFitTheSpecificationIsReported(String before, String after, String found) throws IOException {
        String header = good.get(0).replace(before, after);
        assertThat(header).isNotEqualTo(good.get(0));

        CommandRun replay = CommandRun.of("replay",
                write(Stream.concat(Stream.of(header), good.stream().skip(1)).toList()).toString(), "--specs", SPECS);

        assertThat(replay.status()).as(replay.all()).isEqualTo(2);
        assertThat(replay.out()).contains(":1: ").contains(found);
    }

    @Test
    void aSpecificationThatDoesNotParseIsReportedWithItsPlace() throws IOException {
        Path module = folder.resolve("Broken.tla");
        Files.writeString(module, "---- MODULE Broken ----\nVARIABLE x\nInit == x = \nNext == x' = x\n====\n");

        CommandRun replay = CommandRun.of("replay", write(good).toString(), "--spec", module.toString());

        assertThat(replay.status()).isEqualTo(2);
        assertThat(replay.out()).contains("Broken.tla").contains("does not parse").contains("at line 3, column 11");
    }

    @Test
    void aFileThatIsNotThereIsReported() {
        CommandRun replay = CommandRun.of("replay", folder.resolve("none.ndjson").toString());
        assertThat(replay.status()).isEqualTo(2);
        assertThat(replay.out()).contains("none.ndjson").contains("cannot be read");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "run nothing --out F                         | the nearest are ",
        "run synod                                   | --out",
        "run synod --out F --nodes 0                 | nodes",
        "run synod --out F --steps 0                 | at least one step",
        "run synod --out F --faults rain=1           | names no fault",
        "run ricart-agrawala --out F --faults partition=0.1 | reliable",
        "run synod --out F --policy lazy             | restless",
        "run synod --out F --mutant perfect          | forgetsThePromiseOnRestart",
        "run synod --out F --option colour=red       | colour",
        "run synod --out F --seed soon               | soon",
        "replay                                      | TRACE",
        "replay F --spec none.tla                    | none.tla",
        "replay F --specs none                       | none",
        "audit nothing --specs ../../specs           | the nearest are ",
        "audit --specs none                          | none",
        "bench                                       | no benchmark is named",
        "bench explore nothing                       | the nearest are ",
        "bench explore synod --specs none            | none",
        "check none.json                             | none.json",
        "list --specs none                           | none",
        "dance                                       | dance",
    })
    void aWrongUseIsReported(String line, String expected) {
        CommandRun result = CommandRun.of(line.replace(" F", " " + folder.resolve("f.ndjson")).split(" +"));
        assertThat(result.status()).as(result.all()).isEqualTo(2);
        assertThat(result.all()).contains(expected);
    }

    @Test
    void theListTellsWhatThereIs() throws IOException {
        CommandRun list = CommandRun.of("list", "--specs", SPECS, "--traces", TRACES, "--json");

        assertThat(list.status()).isZero();
        JsonNode algorithms = Json.MAPPER.readTree(list.out());
        List<String> names = new ArrayList<>();
        for (JsonNode algorithm : algorithms) {
            Path traces = Path.of(TRACES, algorithm.get("family").asString(), algorithm.get("name").asString());
            if (algorithm.get("machine").asBoolean()) {
                names.add(algorithm.get("name").asString());
                assertThat(algorithm.get("mutants").size()).as(algorithm.toString()).isGreaterThanOrEqualTo(3);
            } else {
                assertThat(algorithm.get("mutants")).as(algorithm.toString()).isEmpty();
            }
            assertThat(algorithm.get("siblings").asInt()).as(algorithm.toString())
                    .isGreaterThanOrEqualTo(algorithm.get("machine").asBoolean() ? 3 : 1);
            assertThat(algorithm.get("traces").asInt()).as(algorithm.toString()).isEqualTo(!Files.isDirectory(traces) ? 0 :
                    (int) Files.list(traces).filter(p -> p.toString().endsWith(".ndjson")).count());
        }
        assertThat(names).contains("synod").isEqualTo(Algorithms.all().stream().map(AlgorithmProvider::name).toList());
        assertThat(algorithms.findValuesAsString("name")).contains("linearizable-map").doesNotHaveDuplicates();
        assertThat(names).doesNotContain("linearizable-map");
    }

    @Test
    void aHistoryIsLookedAtKeyByKey() {
        CommandRun good = CommandRun.of("replay", "--by", "k", TRACES + "/paxos/linearizable-map/two-keys.ndjson");
        CommandRun bad = CommandRun.of("replay", "--by", "k", TRACES + "/paxos/linearizable-map/both-missed.ndjson");
        CommandRun other = CommandRun.of("replay", "--by", "c", TRACES + "/paxos/linearizable-map/two-keys.ndjson");

        assertThat(good.status()).as(good.all()).isZero();
        assertThat(bad.status()).as(bad.all()).isEqualTo(1);
        assertThat(bad.out()).contains("event     7 at a: Respond", "possible  map[\"y\"] = \"1\"", "--by k");
        assertThat(other.status()).as(other.all()).isEqualTo(2);
        assertThat(other.out()).contains("cannot be partitioned by their argument c");
        CommandRun merged = CommandRun.of("replay", "--by", "k", "--merge", TRACES + "/paxos/linearizable-map/two-keys.ndjson");
        assertThat(merged.status()).isEqualTo(2);
        assertThat(merged.all()).contains("--by");
    }

    private Path write(List<String> lines) throws IOException {
        Path file = folder.resolve("trace.ndjson");
        Files.write(file, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
        return file;
    }

    @Test
    void anExplorationThatFindsTheStatesOfTheSpecificationIsAsExpected() {
        CommandRun equal = CommandRun.of("explore", "synod", "--specs", SPECS, "--bound", "Nat={1}", "--no-tlc");

        assertThat(equal.status()).isZero();
        assertThat(equal.out()).contains("synod: equal, the code reaches exactly the states of the specification")
                .contains("spec      842 states; TLC was not run").contains("code      842 of them")
                .contains("3 nodes, decrees=olive, Nat <- {1}");
    }

    @Test
    void aLargerModelIsExploredByItsName() {
        CommandRun larger = CommandRun.of("explore", "synod", "--specs", SPECS, "--model", "two-values", "--depth", "2");
        CommandRun unknown = CommandRun.of("explore", "synod", "--specs", SPECS, "--model", "huge");

        assertThat(larger.status()).as(larger.all()).isZero();
        assertThat(larger.out()).contains("decrees=olive,wine");
        assertThat(unknown.status()).isEqualTo(2);
        assertThat(unknown.err()).contains("huge", "name one of two-values");
    }

    @Test
    void aBudgetAConstraintAndSymmetryArePartOfTheModel() throws IOException {
        CommandRun equal = CommandRun.of("explore", "synod", "--specs", SPECS, "--bound", "Nat={1}", "--no-tlc", "--json",
                "--option", "decrees=olive,wine", "--crashes", "1", "--symmetry", "Decree", "--constraint",
                "Cardinality(msgs) < 4");

        assertThat(equal.status()).as(equal.all()).isZero();
        JsonNode facts = Json.MAPPER.readTree(equal.out());
        assertThat(facts.at("/model/atMost/LoseSlip").asInt()).isEqualTo(1);
        assertThat(facts.at("/model/symmetry/0").asString()).isEqualTo("Decree");
        assertThat(facts.at("/model/constraint").asString()).isEqualTo("Cardinality(msgs) < 4");
        assertThat(facts.get("orbits").asLong()).isPositive().isLessThan(facts.get("specStates").asLong());
    }

    @Test
    void theExplorerIsMeasured() throws IOException {
        CommandRun bench = CommandRun.of("bench", "explore", "synod", "--specs", SPECS, "--bound", "Nat={1}", "--no-tlc", "--workers",
                "2", "--json");

        assertThat(bench.status()).as(bench.all()).isZero();
        JsonNode row = Json.MAPPER.readTree(bench.out()).at("/rows/0");
        assertThat(row.get("states").asLong()).isEqualTo(842);
        assertThat(row.get("workers").asInt()).isEqualTo(2);
        assertThat(row.get("firstSeconds").asDouble()).isPositive();
    }

    @Test
    void anExplorationOfAMutantWritesTheShortestTrace() {
        CommandRun more = CommandRun.of("explore", "synod", "--specs", SPECS, "--mutant", "promisesALowerBallot", "--no-tlc",
                "--counterexamples", folder.toString());

        assertThat(more.status()).isEqualTo(1);
        Path trace = folder.resolve("synod-explored.ndjson");
        assertThat(more.out()).contains("more, the code does what the specification does not allow")
                .contains("false     m.bal >= nextBal[p]").contains("rerun     synod replay " + trace);
        CommandRun replay = CommandRun.of("replay", trace.toString(), "--specs", SPECS);
        assertThat(replay.status()).isEqualTo(1);
        assertThat(replay.out()).contains("false     m.bal >= nextBal[p]");
        assertThat(explanation(more.out())).anyMatch(row -> row.startsWith("  cause")).isEqualTo(explanation(replay.out()));
    }

    /** Returns the rows of the first failure, from its event to before its command. */
    private static List<String> explanation(String out) {
        return out.lines().dropWhile(row -> !row.startsWith("  event")).takeWhile(row -> !row.startsWith("  rerun")).toList();
    }

    @Test
    void aTriedMutantShowsItsCause() {
        CommandRun tried = CommandRun.of("audit", "synod", "--mutant", "promisesALowerBallot", "--specs", SPECS);

        assertThat(explanation(tried.out())).anyMatch(row -> row.startsWith("  cause"));
    }

    @Test
    void whatAnAlgorithmForConsensusGivesUpIsReportedWithATraceThatReplays() throws IOException {
        CommandRun valence = CommandRun.of("explore", "set-agreement", "--specs", SPECS, "--valence", "--option", "inputs=0,1,1", "--counterexamples",
                folder.toString());
        assertThat(valence.status()).isZero();
        assertThat(valence.out()).startsWith("set-agreement gives up agreement").contains("the initial configuration is bivalent");
        Path trace = folder.resolve("set-agreement-without-agreement.ndjson");
        assertThat(valence.out()).contains("synod replay " + trace);
        assertThat(CommandRun.of("replay", trace.toString(), "--specs", SPECS).status()).isZero();

        CommandRun json = CommandRun.of("explore", "set-agreement", "--specs", SPECS, "--valence", "--json", "--option", "inputs=0,1,1", "--option",
                "f=0", "--counterexamples", folder.toString());
        JsonNode facts = Json.MAPPER.readTree(json.out());
        assertThat(facts.at("/properties/agreement/standing").asString()).isEqualTo("kept");
        assertThat(facts.at("/properties/termination/standing").asString()).isEqualTo("given up");
        assertThat(facts.at("/properties/termination/run/crashed").asString()).isNotEmpty();

        assertThat(CommandRun.of("explore", "maekawa", "--specs", SPECS, "--valence").err()).contains("does not say what it decides");
    }

    @Test
    void anExplorationThatReachesALimitIsUndecided() throws IOException {
        CommandRun limited = CommandRun.of("explore", "synod", "--specs", SPECS, "--max-states", "300", "--json");

        assertThat(limited.status()).isEqualTo(3);
        JsonNode facts = Json.MAPPER.readTree(limited.out());
        assertThat(facts.get("outcome").asString()).isEqualTo("undecided");
        assertThat(facts.get("specStates").asLong()).isGreaterThanOrEqualTo(300);
        assertThat(facts.get("model").get("bounds").get("Nat").asString()).isEqualTo("0..1");
    }

    @Test
    void randomWalksTellTheirSeeds() {
        CommandRun walks = CommandRun.of("explore", "synod", "--specs", SPECS, "--bound", "Nat=0..9", "--random", "3", "--depth", "50",
                "--seed", "11");

        assertThat(walks.status()).isZero();
        assertThat(walks.out()).contains("3 random walks, 150 transitions").contains("13 was the last; continue from 14");
    }

    @ParameterizedTest
    @CsvSource({
        "paxso, the nearest are ",
        "synod --mutant none, Known: ",
        "synod --nodes 0, at least one node",
        "synod --bound Nut=0..1, Nut",
        "synod --bound Nat=0.., the bounds Nat <- 0..",
        "synod --without Lose, LoseSlip",
        "synod --crashes -1, -1 times",
        "synod --at-most Foo=1, not a disjunct",
        "synod --symmetry Priest, Seat",
        "synod --constraint x=, CONSTRAINT x=",
        "synod --option colour=red, Unknown option colour",
        "synod --workers 0, --workers",
        "synod --depth 0, --depth",
        "synod --random 0, --random",
        "synod --specs nowhere, nowhere"})
    void anExplorationThatMakesNoSenseIsReportedAsAStory(String arguments, String expected) {
        List<String> all = new java.util.ArrayList<>(List.of("explore", "--no-tlc"));
        all.addAll(List.of(arguments.split(" ")));
        if (!arguments.contains("--specs")) {
            all.addAll(List.of("--specs", SPECS));
        }
        CommandRun refused = CommandRun.of(all.toArray(String[]::new));

        assertThat(refused.status()).isEqualTo(2);
        assertThat(refused.all()).contains(expected);
    }
}
