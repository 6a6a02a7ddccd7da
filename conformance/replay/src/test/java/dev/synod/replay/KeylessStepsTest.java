package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.result.ReplayResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which steps without a key an instance with the shards 1 and 2, out of 1 to 3, skips. */
@NullMarked
class KeylessStepsTest {
    private static final String MODULE = """
            ---- MODULE Fenced ----
            EXTENDS Naturals, FiniteSets
            CONSTANT Shard
            VARIABLES epoch, alive, boots
            Init == epoch = 1 /\\ alive = Shard /\\ boots = [s \\in Shard |-> 0]
            Servers == Shard
            IsShard(s) == s \\in Shard
            Raise == epoch' = epoch + 1 /\\ UNCHANGED <<alive, boots>>
            Vote(e) == e = epoch /\\ UNCHANGED <<epoch, alive, boots>>
            Boot(s) == boots' = [boots EXCEPT ![s] = @ + 1] /\\ UNCHANGED <<epoch, alive>>
            One(x) == x = x /\\ Raise
            Two(x, y) == x = x /\\ y = y /\\ Raise
            Guarded(x) == IsShard(x) /\\ Raise
            Inner == epoch > 0 /\\ \\E x \\in Shard : x = x /\\ Raise
            Purge(x) == x = x /\\ alive' = {1} /\\ UNCHANGED <<epoch, boots>>
            Revoke(x) == x = x /\\ alive' = alive \\cup {3} /\\ UNCHANGED <<epoch, boots>>
            Join(x) == alive' = alive \\cup {x} /\\ UNCHANGED <<epoch, boots>>
            None == epoch > 0 /\\ Raise
            Next == (\\E e \\in 1..9 : Vote(e)) \\/ (\\E s \\in Shard : Boot(s)) \\/ (%s)
            ====
            """;
    private static final String HEADER = "{'format':'synod-trace/1','spec':'Fenced','constants':{'Shard':{'#set':[1,2,3]}},"
            + "'observed':['boots'],'instances':{'field':'tx','constants':['Shard']}";
    private static final String BEGIN = "'node':'1','stutter':true,'instance':'t','constants':{'Shard':{'#set':[1,2]}}";

    @TempDir
    private Path folder;

    private Replayer replayer(String disjunct) throws IOException {
        return Replayer.ofModule(Files.writeString(folder.resolve("Fenced.tla"), MODULE.formatted(disjunct)));
    }

    private Path trace(String header, String... events) throws IOException {
        List<String> lines = new ArrayList<>(List.of(header + "}"));
        for (String event : events) {
            lines.add("{'n':" + lines.size() + "," + event + "}");
        }
        lines.add("{'end':true,'events':" + events.length + "}");
        return Files.write(folder.resolve("run.ndjson"), lines.stream().map(line -> line.replace('\'', '"')).toList());
    }

    private static String vote(int epoch) {
        return "'node':'1','instance':'t','action':'Vote','args':{'e':" + epoch + "}";
    }

    /** Votes in both epochs show what the instance has made of a step, whether it begins before the step or after it. */
    private void assertOutcome(String disjunct, String header, String step, String outcome) throws IOException {
        List<Integer> expected = switch (outcome) {
            case "skips" -> List.of(0, 1);
            case "takes" -> List.of(1, 0);
            case "rejects" -> List.of(1, 1);
            default -> List.of(3, 3);
        };
        try (Replayer replayer = replayer(disjunct)) {
            for (int epoch = 1; epoch <= 2; epoch++) {
                ReplayResult early = replayer.replay(trace(header, BEGIN, step, vote(epoch)));
                assertThat(early.exitCode()).as("%s", early.verdict()).isEqualTo(expected.get(epoch - 1));
                ReplayResult late = replayer.replay(trace(header, step, BEGIN, vote(epoch)));
                assertThat(late.exitCode()).as("late: %s", late.verdict()).isEqualTo(expected.get(epoch - 1));
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            \\E x \\in 1..9 : One(x);                        c; One;     'x':3;              takes
            \\E x \\in 1..9 : One(x);                        3; One;     'x':4;              takes
            \\E x \\in SUBSET (1..4) : One(x);               c; One;     'x':{'#set':[3]};   takes
            \\E x \\in Shard \\cup 1..9 : One(x);            c; One;     'x':3;              takes
            \\E x \\in 1..(epoch + 2) : One(x);              c; One;     'x':3;              takes
            \\E x \\in Shard : One(x) \\/ None;              3; None;    ;                   takes
            \\E x \\in Shard : One(x);                       3; One;     'x':1;              takes
            \\E x \\in Shard : One(x);                       c; One;     'x':3;              skips
            \\E x \\in Shard : One(x);                       1; One;     'x':3;              skips
            \\E x \\in Servers \\ {1} : One(x);              c; One;     'x':3;              skips
            \\E x \\in {s \\in Shard : s > 1} : One(x);      c; One;     'x':3;              skips
            \\E x \\in alive \\cap Shard : One(x);           c; One;     'x':3;              skips
            \\E x \\in Shard \\cup {0} : One(x);             c; One;     'x':3;              skips
            One(0) \\/ \\E x \\in Shard : One(x);            c; One;     'x':3;              skips
            \\E x \\in SUBSET Shard : One(x);                c; One;     'x':{'#set':[3]};   skips
            \\E x \\in [s : Shard, e : 1..9] : One(x);       c; One;     'x':{'s':3,'e':1};  skips
            \\E <<x, y>> \\in Shard \\X (1..9) : Two(x, y);  c; Two;     'x':3,'y':1;        skips
            \\E x \\in Shard, y \\in 1..9 : Two(x, y);       c; Two;     'x':3,'y':1;        skips
            \\E x \\in 1..9 : Guarded(x);                    c; Guarded; 'x':3;              skips
            Inner;                                           c; Inner;   'x':3;              skips
            \\E x, y \\in Shard : Two(x, y);                 c; Two;     'x':3,'y':1;        rejects
            \\E x \\in SUBSET Shard : One(x);                c; One;     'x':{'#set':[1,3]}; rejects
            \\E x \\in 1..2 : One(x);                        c; One;     'x':3;              rejects
            \\E x \\in alive : One(x);                       c; One;     'x':3;              unknown
            \\E x \\in 1..Cardinality(Shard) : One(x);       c; One;     'x':3;              unknown
            \\E x \\in Shard, y \\in alive : Two(x, y);      c; Two;     'x':3,'y':1;        unknown
            \\E x \\in Shard : One(x);                       3; One;     ;                   unknown
            Inner;                                           3; Inner;   ;                   unknown
            """)
    void theRangeOfAnArgumentDecides(String disjunct, String node, String action, String arguments, String outcome) throws IOException {
        String step = "'node':'" + node + "','action':'" + action + "','args':{" + (arguments == null ? "" : arguments) + "}";
        assertOutcome(disjunct, HEADER, step, outcome);
    }

    @Test
    void theNodeCountsAsTheActingArgumentOrAsAnIndex() throws IOException {
        String overShards = "\\E x \\in Shard : One(x)";
        assertOutcome(overShards, HEADER + ",'self':'x'", "'node':'3','action':'One'", "skips");
        assertOutcome("\\E x \\in 1..9 : One(x)", HEADER + ",'self':'x'", "'node':'3','action':'One'", "takes");
        assertOutcome(overShards, HEADER, "'node':'3','action':'Boot','state':{'boots':1}", "skips");
        assertOutcome(overShards, HEADER, "'node':'3','stutter':true,'state':{'boots':0}", "skips");
    }

    @Test
    void aSkippedStepCannotChangeWhatAllShare() throws IOException {
        String header = HEADER + ",'shared':['epoch']";
        String overShards = "\\E x \\in Shard : One(x)";
        assertOutcome(overShards, header, "'node':'3','action':'One','args':{'x':3},'state':{'epoch':2}", "unknown");
        assertOutcome(overShards, header, "'node':'3','action':'Boot','args':{'s':3},'state':{'boots':1,'epoch':1}", "skips");
        String withSet = HEADER + ",'shared':['alive']";
        String purge = "'node':'3','action':'Purge','args':{'x':3},'state':{'alive':{'#set':[1]}}";
        assertOutcome("\\E x \\in Shard : Purge(x)", withSet, purge, "unknown");
        assertOutcome(overShards, withSet, "'node':'3','action':'One','args':{'x':3},'state':{'alive':{'#set':[3,2,1]}}", "skips");
    }

    @Test
    void anElementIsAnOutsidersOnlyIfTheActionTakesItFromItsArgument() throws IOException {
        String header = HEADER + ",'shared':['alive']";
        String step = "'node':'3','action':'%s','args':{'x':3},'state':{'alive':{'#set':[1,2,3]}}";
        assertOutcome("\\E x \\in Shard : Join(x)", header, step.formatted("Join"), "skips");
        assertOutcome("\\E x \\in Shard : Revoke(x)", header, step.formatted("Revoke"), "unknown");
    }

    @ParameterizedTest
    @CsvSource({"1, 3", "0, 0"})
    void aSkippedStepCannotChangeTheEntryOfANodeThatTheInstanceHas(int raise, int status) throws IOException {
        Path module = Files.writeString(folder.resolve("Fenced.tla"), """
                ---- MODULE Fenced ----
                EXTENDS Naturals
                CONSTANT Shard
                VARIABLE boots
                Init == boots = [c \\in {"c"} |-> 0]
                Evict(s) == s = s /\\ boots' = [boots EXCEPT !["c"] = @ + %d]
                Commit(e) == e = boots["c"] /\\ UNCHANGED boots
                Next == (\\E s \\in Shard : Evict(s)) \\/ (\\E e \\in 0..1 : Commit(e))
                ====
                """.formatted(raise));
        Path run = trace(HEADER, BEGIN.replace("'1'", "'c'"), "'node':'c','action':'Evict','args':{'s':3},'state':{'boots':" + raise + "}",
                "'node':'c','instance':'t','action':'Commit','args':{'e':0}");

        try (Replayer replayer = Replayer.ofModule(module)) {
            assertThat(replayer.replay(run).exitCode()).isEqualTo(status);
        }
    }

    @Test
    void theStepperShowsTheStepsThatTheInstanceTakes() throws IOException {
        try (Replayer replayer = replayer("\\E x \\in 1..9 : One(x) \\/ Guarded(x)")) {
            Path run = trace(HEADER, BEGIN, "'node':'1','action':'Guarded','args':{'x':3}", "'node':'c','action':'One','args':{'x':3}",
                    vote(2));
            assertThat(TraceWalk.of(replayer, List.of(run), false, "t", TraceFormats.OWN).events()).extracting(event -> event.action())
                    .containsExactly(null, "One", "Vote");
        }
    }
}
