package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.spec.limit.LimitClock;
import dev.synod.trace.reader.Mapping;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logs and specifications that once got a wrong verdict, or none. JSON is written with single quotes. */
class WrongVerdictsTest {
    private static final String COUNTER = "VARIABLE x; Init == x = 0; Inc == x' = x + 1; Next == Inc";
    private static final String X = "'variables':{'x':'/x'}";

    @TempDir
    private Path folder;
    private SpecConfiguration configuration = SpecConfiguration.NONE;

    private Replayer replayer(String units, String cfg) throws IOException {
        Path module = Files.writeString(folder.resolve("M.tla"),
                "---- MODULE M ----\nEXTENDS Integers, FiniteSets, Sequences\n" + units.replace("; ", "\n") + "\n====\n");
        if (cfg != null) {
            configuration = SpecConfiguration.read(Files.writeString(folder.resolve("M.cfg"), "INIT Init NEXT Next\n" + cfg + "\n"));
        }
        return Replayer.ofModule(module).withConfiguration(configuration);
    }

    private Path file(String name, String json) throws IOException {
        return Files.writeString(folder.resolve(name), json.replace('\'', '"'));
    }

    private TraceFormats mapped(String keys) {
        String mapping = ("{'format':'synod-mapping/1'," + keys + "}").replace('\'', '"');
        return TraceFormats.of(Mapping.of(mapping.getBytes(StandardCharsets.UTF_8), "map.json"), configuration.constants());
    }

    private ReplayResult replay(Replayer replayer, String mapping, String log) throws IOException {
        return replayer.replay(file("run.log", log), mapped(mapping));
    }

    private static void expect(ReplayResult result, int status) {
        assertThat(result.exitCode()).as("%s", result.verdict()).isEqualTo(status);
    }

    /** TLC takes the value that stands first in the configuration, whatever names the module has. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "S = {a, b} T = {}         | {'#model':'a'} | {'#model':'b'}",
        "S = {b, a} T = {}         | {'#model':'b'} | {'#model':'a'}",
        "T = {c, b} S = {a, b}     | {'#model':'b'} | {'#model':'a'}",
        "S = {\"p\", \"q\"} T = {} | 'p'            | 'q'",
        "T = {\"p\"} S <- Texts    | 'p'            | 'q'",
        "T = {} S <- Texts         | 'q'            | 'p'",
    })
    void chooseTakesWhatTlcTakes(String constants, String chosen, String other) throws IOException {
        try (Replayer replayer = replayer("CONSTANTS S, T; VARIABLE x; Id(b, q) == b; Texts == {\"q\", \"p\"}; Init == x = {}; "
                + "Next == x' = {CHOOSE s \\in S : TRUE}", "CONSTANTS " + constants)) {
            expect(replay(replayer, X, "{'x':{'#set':[" + chosen + "]}}\n"), 0);
            expect(replay(replayer, X, "{'x':{'#set':[" + other + "]}}\n"), 1);
        }
    }

    @Test
    void aChoiceAmongStringsOfTracesIsUnknownWhateverRanBefore() throws IOException {
        String both = "'variables':{'x':'/x','y':'/y'}";
        try (Replayer replayer = replayer("VARIABLES x, y; Init == x = {} /\\ y = 0; "
                + "Next == x' \\in SUBSET (Nat \\X STRING) /\\ y' = (CHOOSE s \\in x' : TRUE)[2]", null)) {
            expect(replay(replayer, both, "{'x':{'#set':[[1,'u']]},'y':'u'}\n"), 0);
            expect(replay(replayer, both, "{'x':{'#set':[[1,'v'],[2,'u']]},'y':'v'}\n"), 0);
            for (String chosen : List.of("u", "v")) {
                ReplayResult result = replay(replayer, both, "{'x':{'#set':[[1,'v'],[1,'u']]},'y':'" + chosen + "'}\n");
                expect(result, 3);
                assertThat(result.verdict().toString()).contains("TLC's choice is not determined");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "\\E r \\in 1 .. 3 : On(r)                        | 2    | 0",
        "\\E r \\in 1 .. 3 : On(r)                        | '2'  | 0",
        "\\E r \\in 1 .. 3 : On(r)                        | 4    | 1",
        "\\E r \\in {-1, 0} : On(r)                       | -1   | 0",
        "\\E r \\in {\"1\", \"2\"} : On(r)                | 2    | 0",
        "\\E r \\in Rooms : On(r)                         | 'r2' | 0",
        "On(1) \\/ On(2)                                  | 2    | 0",
        "\\E n \\in {3} : \\E r \\in 1 .. n : On(r)       | 2    | 0",
        "\\E n \\in {{\"2\"}} : \\E r \\in n : On(r)      | 2    | 0",
    })
    void aNodeIsTheValueThatTheActionTakes(String next, String node, int status) throws IOException {
        try (Replayer replayer = replayer("CONSTANT Rooms; VARIABLE x; Init == x = {}; On(r) == r \\notin x /\\ x' = x \\cup {r}; Next == "
                + next, "CONSTANT Rooms = {r1, r2}")) {
            String line = "{'at':" + node + ",'event':'On'}\n";
            expect(replay(replayer, "'node':'/at','self':'r','action':'/event'", line), status);
            expect(replay(replayer, "'node':'/at','self':'r','action':'/event'", line + line), 1);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "/now/count | '/now'       | 1",
        "/now/cuont | '/now'       | 3",
        "/now/total | '/now'       | 3",
        "/count     | '/now'       | 3",
        "/now/Count | '/now/count' | 3",
        "/rare      | '/now'       | 0",
    })
    void aMisspeltPointerIsNotOk(String pointer, String ignored, int status) throws IOException {
        try (Replayer replayer = replayer(COUNTER, null)) {
            expect(replay(replayer, "'action':{'at':'/do'},'absent':'any','variables':{'x':'" + pointer + "'},'ignore':[" + ignored + "]",
                    "{'do':'Inc','now':{'count':7}}\n"), status);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "{'x':2}        | 0", "{'x':         | 0", "{'x':tr       | 0", "{'x':-       | 0", "{'x':'é    | 0",
        "{'x':2}{'x':9} | 2", "{'x':9}{'x'   | 2", "{'x':9} done  | 2", "{'x':9,'x':2} | 2", "{'x':9,}  | 2", "{'x':{'x':9 3 | 2",
    })
    void onlyATruncatedLastLineIsLeftOut(String last, int status) throws IOException {
        try (Replayer replayer = replayer(COUNTER, null)) {
            expect(replay(replayer, X, "{'x':1}\n" + last), status);
            expect(replayer.replay(file("own.ndjson", "{'format':'synod-trace/1','spec':'M','constants':{},'observed':[],'shared':['x'],"
                    + "'source':{}}\n{'n':1,'node':'a','state':{'x':1}}\n{'n':2,'node':'a','state':{'x':9}} done")), 2);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {"'S':{'#set':[2,1]}, | 0", "` ` | 0", "'S':{'#set':[1]}, | 2"})
    void aParameterOfAnItfTraceMustNotChange(String later, int status) throws IOException {
        try (Replayer replayer = replayer("CONSTANT S; " + COUNTER, null)) {
            expect(replayer.replay(file("p.itf.json",
                    "{'params':['S'],'vars':['x'],'states':[{'S':{'#set':[1,2]},'x':0},{" + later + "'x':1}]}")), status);
        }
    }

    @Test
    void aFolderYieldsItsLogsAndNamesTheRest() throws IOException {
        for (String name : List.of("a.ndjson", "b.JSONL", "c.log.1", "d.txt", "e.ndjson.gz")) {
            file(name, "{'x':1}\n");
        }
        file("map.json", "{\n'format':'synod-mapping/1'\n}");
        file("notes.txt", "nothing");
        List<String> warnings = new ArrayList<>();
        assertThat(mapped(X).tracesIn(folder, warnings::add)).map(path -> path.getFileName().toString())
                .containsExactly("a.ndjson", "b.JSONL", "c.log.1", "d.txt", "e.ndjson.gz");
        assertThat(warnings).singleElement().asString().contains(": notes.txt.");
        assertThat(TraceFormats.of(null, Map.of()).tracesIn(folder, warnings::add)).hasSize(3);
        assertThat(warnings.get(1)).contains("c.log.1, d.txt, notes.txt");
    }

    @ParameterizedTest
    @CsvSource({"0 .. 2", "-1 .. 1", "2 .. 3", "1 .. 2"})
    void aLateDivergenceIsFoundWhateverDomainAFunctionHas(String domain) throws IOException {
        String log = IntStream.rangeClosed(1, 60).mapToObj(i -> "{'x':" + i + "}\n").collect(Collectors.joining()) + "{'x':7}\n";
        try (Replayer replayer = replayer("VARIABLES x, f; Init == x = 0 /\\ f = [i \\in " + domain + " |-> 0]; "
                + "Next == x' = x + 1 /\\ f' = [i \\in " + domain + " |-> f[i] + 1]", null)) {
            ReplayResult result = replay(replayer, X, log);
            expect(result, 1);
            assertThat(result.events()).isEqualTo(60);
            assertThat(result.verdict().toString()).doesNotContain("cannot print");
        }
    }

    @Test
    void aGuardMayQuantifyOverManyElements() throws IOException {
        try (Replayer replayer = replayer("VARIABLES x, y; Init == x = 0 /\\ y = 0; "
                + "Next == x' = x + 1 /\\ (\\A i, j \\in 1 .. 400 : i + j > x') /\\ \\A k \\in {1} : y' = k", null)) {
            expect(replay(replayer, X, "{'x':1}\n"), 0);
            expect(replay(replayer, X, "{'x':1}\n{'x':2}\n"), 1);
        }
    }

    /** No two calls have the same arguments, so remembering their values does not help. */
    private static final String SLOW = "RECURSIVE Tree(_, _); "
            + "Tree(n, k) == IF n < 2 THEN n ELSE Tree(n - 1, 2 * k) + Tree(n - 2, 2 * k + 1); Fib(n) == Tree(n, 1); ";

    @Test
    void unusedDefinitionsAreNotEvaluated() throws IOException {
        try (Replayer replayer = replayer(SLOW + "Big == Fib(60); Bigger == Big + 1; Sets == {s : s \\in SUBSET (1 .. 40)}; " + COUNTER,
                null)) {
            expect(replay(replayer, X, "{'x':1}\n"), 0);
        }
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"x = 0 /\\ Fib(60) > 0 | TRUE | 0", "x = 0 | x = 0 \\/ Fib(60 + x) > 0 | 1"})
    void anEndlessEvaluationIsUnknownAtTheTimeLimit(String init, String guard, int events) throws IOException {
        try (Replayer loading = replayer(SLOW + "VARIABLE x; Init == " + init + "; Next == x' = x + 1 /\\ IF " + guard
                + " THEN TRUE ELSE FALSE", null); Replayer replayer = loading.withTimeLimit(Duration.ofSeconds(2))) {
            ReplayResult result = replay(replayer, X, "{'x':1}\n{'x':2}\n");
            assertThat(result.verdict()).isInstanceOf(Verdict.Unknown.class).asString().contains("--time-limit 2");
            assertThat(result.events()).isLessThanOrEqualTo(events);
        }
    }

    @Test
    void waitingDoesNotCountTowardsTheTimeLimit() {
        Watchdog watchdog = new Watchdog(Duration.ofMillis(1));
        assertThat(watchdog.run(() -> {
            LockSupport.parkNanos(Duration.ofMillis(400).toNanos());
            return "done";
        }, () -> "late")).isEqualTo("done");
        long[] events = {0};
        Watchdog following = new Watchdog(Duration.ofMillis(1));
        assertThat(following.run(() -> {
            following.follow(() -> events[0]++);
            following.start();
            LockSupport.parkNanos(Duration.ofMillis(400).toNanos());
            return "done";
        }, () -> "late")).isEqualTo("done");
    }

    @Test
    void aReplayKeepsItsLimitsOnAClockOfItsOwn() {
        assertThat(new Watchdog(Duration.ofHours(1)).run(LimitClock::current, LimitClock::current)).isNotSameAs(LimitClock.current());
    }
}
