package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.PropertyChoice;
import dev.synod.trace.reader.Mapping;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Traces that too many states explain, and events that say only a part of a step. */
class SparseTraceTest {
    private static final long SEED = 36;
    private static final ReplayLimits FEW = ReplayLimits.DEFAULT.with(3, null, null, null, null);
    /** Nobody logs which coins go into the purse. */
    private static final String PURSE = """
            ---- MODULE Purse ----
            EXTENDS Naturals
            VARIABLES purse, shown
            Init == purse = 0 /\\ shown = 0
            Add == \\E coin \\in {2, 5, 11} : purse' = purse + coin /\\ UNCHANGED shown
            Show == shown' = purse /\\ UNCHANGED purse
            Next == Add \\/ Show
            Small == purse < 1000
            ====
            """;
    private static final String PURSES = """
            ---- MODULE Purses ----
            EXTENDS Naturals
            VARIABLE purse
            Key == {"a", "b"}
            Init == purse = [k \\in Key |-> 0]
            Add(k) == \\E coin \\in {2, 5, 11} : purse' = [purse EXCEPT ![k] = @ + coin]
            Show(k, sum) == sum = purse[k] /\\ UNCHANGED purse
            Next == \\E k \\in Key : Add(k) \\/ \\E sum \\in 0..99 : Show(k, sum)
            ====
            """;
    /** Stir has no end of successors. */
    private static final String TALLY = """
            ---- MODULE Tally ----
            EXTENDS Naturals
            VARIABLES round, pot
            Init == round = 0 /\\ pot = <<0, 0, 0>>
            Stir == \\E k \\in 1..3, more \\in 1..2 : pot' = [pot EXCEPT ![k] = @ + more] /\\ UNCHANGED round
            Raise == pot[1] >= 0 /\\ round' = round + 1 /\\ UNCHANGED pot
            Look == pot[2] > 0 /\\ UNCHANGED <<round, pot>>
            Reset == IF pot[1] >= 0 THEN round = 3 /\\ round' = 0 /\\ UNCHANGED pot ELSE FALSE
            Jump == LET to == pot[3] IN \\E r \\in {to} : round' = r /\\ UNCHANGED pot
            Next == Stir \\/ Raise \\/ Look \\/ Reset \\/ Jump
            ====
            """;
    private static final String POST = """
            ---- MODULE Post ----
            EXTENDS Naturals
            VARIABLES box, got
            Init == box = {[kind |-> "ask", n |-> 1], [kind |-> "tell", n |-> 2], [kind |-> "tell", n |-> 3]} /\\ got = 0
            Answer(m) == got' = m.n
            Note(m) == got' = m.n + 10
            Receive(m) == /\\ box' = box \\ {m}
                          /\\ \\/ m.kind = "ask" /\\ Answer(m)
                             \\/ m.kind = "tell" /\\ Note(m)
            Next == \\E m \\in box : Receive(m)
            ====
            """;

    @TempDir
    private Path folder;

    private Path purse(int adds, int shown) throws IOException {
        StringBuilder text = new StringBuilder(
                "{'format':'synod-trace/1','spec':'Purse','constants':{},'observed':[],'shared':['shown']}\n");
        for (int i = 1; i <= adds; i++) {
            text.append("{'n':" + i + ",'node':'n','action':'Add'}\n");
        }
        text.append("{'n':" + (adds + 1) + ",'node':'n','action':'Show','state':{'shown':" + shown + "}}\n");
        return Files.writeString(folder.resolve("purse.ndjson"), text.toString().replace('\'', '"'));
    }

    @Test
    void theSearchForOneBehaviourAgreesWithFollowingAll() throws IOException {
        Random random = new Random(SEED);
        Set<String> seen = new HashSet<>();
        try (Replayer all = Replayer.ofModule(Files.writeString(folder.resolve("Purse.tla"), PURSE)); Replayer one = all.withLimits(FEW)) {
            for (int i = 0; i < 30; i++) {
                int adds = 2 + random.nextInt(3);
                Path trace = purse(adds, 2 * adds + random.nextInt(6 * adds));
                String verdict = all.replay(trace).verdict().word();
                assertThat(one.replay(trace).verdict().word()).as("seed %d: %s", SEED, Files.readString(trace)).isEqualTo(verdict);
                seen.add(verdict);
            }
        }
        assertThat(seen).containsExactlyInAnyOrder("ok", "diverged");
    }

    @Test
    void aSearchThatGivesUpIsUnknownAndOneBehaviourProvesNoInvariant() throws IOException {
        try (Replayer one = Replayer.ofModule(Files.writeString(folder.resolve("Purse.tla"), PURSE)).withLimits(FEW);
                Replayer judging = one.withProperties(PropertyChoice.NONE.and(List.of("Small"), List.of()))) {
            ReplayResult hopeless = one.replay(purse(40, 81));
            assertThat(hopeless.events()).isEqualTo(40);
            assertThat(hopeless.verdict()).isInstanceOfSatisfying(Verdict.Unknown.class,
                    unknown -> assertThat(unknown.variables()).contains("purse"));
            assertThat(judging.replay(purse(4, 8)).verdict()).isInstanceOfSatisfying(Verdict.Unknown.class,
                    unknown -> assertThat(unknown.reason()).contains("satisfies Small", "only one behaviour"));
        }
    }

    private ReplayResult logged(String mapping, String log) throws IOException {
        return logged(TALLY, mapping, log);
    }

    private ReplayResult logged(String module, String mapping, String log) throws IOException {
        Path keys = Files.writeString(folder.resolve("m.json"), ("{'format':'synod-mapping/1'," + mapping + "}").replace('\'', '"'));
        try (Replayer replayer = Replayer.ofModule(Files.writeString(folder.resolve(module.split(" ")[2] + ".tla"), module))) {
            return replayer.replay(Files.writeString(folder.resolve("run.log"), log.replace('\'', '"')),
                    TraceFormats.of(Mapping.of(keys), Map.of()));
        }
    }

    @Test
    void aStepThatTheLoggedValuesRuleOutDivergesWithoutAnExhaustedSearch() throws IOException {
        String mapping = "'hidden':['Stir'],'action':'/e','variables':{'round':{'at':'/round'}}";
        String start = "{'e':'Raise','round':1}\n{'e':'Look','round':1}\n{'e':'Raise','round':2}\n";
        assertThat(logged(mapping, start + "{'e':'Jump','round':6}\n").verdict()).isInstanceOf(Verdict.Ok.class);
        for (String last : List.of("{'e':'Raise','round':4}", "{'e':'Look','round':3}", "{'e':'Reset','round':0}")) {
            assertThat(logged(mapping, start + last + "\n").verdict()).as(last).isInstanceOfSatisfying(Verdict.Diverged.class,
                    diverged -> assertThat(diverged.divergence().event().n()).isEqualTo(4));
        }
    }

    @Test
    void aVariableThatSomeEventLeavesOpenRulesNothingOut() throws IOException {
        String mapping = "'hidden':['Stir'],'absent':'any','action':'/e','variables':{'round':{'at':'/round'}}";
        assertThat(logged(mapping, "{'e':'Raise','round':1}\n{'e':'Look'}\n{'e':'Jump'}\n{'e':'Raise','round':8}\n").verdict())
                .isInstanceOf(Verdict.Ok.class);
    }

    @Test
    void aStepIfEnabledIsLeftOutOnlyWhereItIsImpossible() throws IOException {
        String mapping = "'variables':{'round':{'at':'/round'}},'rules':[{'steps':['Raise',{'action':'Reset','%s':true}]}]";
        String reset = "{'round':1}\n{'round':2}\n{'round':0}\n";
        String kept = "{'round':1}\n{'round':2}\n{'round':3}\n";
        assertThat(logged(mapping.formatted("ifEnabled"), reset).verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(logged(mapping.formatted("ifEnabled"), kept).verdict()).isInstanceOf(Verdict.Diverged.class);
        assertThat(logged(mapping.formatted("optional"), kept).verdict()).isInstanceOf(Verdict.Ok.class);
    }

    @Test
    void aLoggedNameMustNotHideOneOfTheSpecification() throws IOException {
        assertThat(logged("'action':'/e','let':{'round':'/round'},'checks':['round > 0']", "{'e':'Raise','round':-5}\n").verdict())
                .isInstanceOfSatisfying(Verdict.Malformed.class, malformed -> assertThat(malformed.toString()).contains("round under"));
    }

    @Test
    void aFieldThatTheSpecificationLacksIsAnErrorOfTheMapping() throws IOException {
        String log = "{'e':'Note','n':2}\n";
        assertThat(logged(POST, "'action':'/e','arguments':{'Note':{'m.n':'/n'}}", log).verdict()).isInstanceOf(Verdict.Ok.class);
        for (String keys : List.of("'arguments':{'Note':{'m.num':'/n'}}", "'checks':[{'expr':'m.num','at':'/n'}]")) {
            assertThat(logged(POST, "'action':'/e'," + keys, log).verdict()).as(keys).isInstanceOfSatisfying(Verdict.Malformed.class,
                    malformed -> assertThat(malformed.toString()).contains("the field num", "kind, n"));
        }
    }

    @Test
    void aConditionThatNeverHoldsIsReported() throws IOException {
        String mapping = "'action':'/e','checks':[{'expr':'round','at':'/round','when':{'/e':'%s'}}]";
        assertThat(logged(mapping.formatted("raise"), "{'e':'Raise','round':7}\n").warnings())
                .anyMatch(warning -> warning.contains("held for no event") && warning.contains("raise"));
        assertThat(logged(mapping.formatted("Raise"), "{'e':'Raise','round':1}\n").warnings())
                .noneMatch(warning -> warning.contains("held for no event"));
    }

    @Test
    void aCheckOfAnArgumentChoosesAmongItsValues() throws IOException {
        String mapping = "'action':'/e','checks':[{'expr':'m.n - 1','at':'/n'},{'expr':'got','at':'/got'}]";
        assertThat(logged(POST, mapping, "{'e':'Note','n':2,'got':13}\n").verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(logged(POST, mapping, "{'e':'Note','n':2,'got':12}\n").verdict()).isInstanceOf(Verdict.Diverged.class);
    }

    private Path purses(int first, int second) throws IOException {
        StringBuilder text = new StringBuilder("{'format':'synod-trace/1','spec':'Purses','constants':{},'observed':[]}\n");
        for (int i = 1; i <= 8; i++) {
            text.append("{'n':" + i + ",'node':'n','action':'Add','args':{'k':'" + (i % 2 == 0 ? "a" : "b") + "'}}\n");
        }
        text.append("{'n':9,'node':'n','action':'Show','args':{'k':'a','sum':" + first + "}}\n");
        text.append("{'n':10,'node':'n','action':'Show','args':{'k':'b','sum':" + second + "}}\n");
        return Files.writeString(folder.resolve("purses.ndjson"), text.toString().replace('\'', '"'));
    }

    @Test
    void eachPartOfAPartitionedTraceNeedsABehaviour() throws IOException {
        try (Replayer one = Replayer.ofModule(Files.writeString(folder.resolve("Purses.tla"), PURSES)).withLimits(FEW).separatedBy("k")) {
            for (int sum : new int[] {8, 23, 29, 38, 44}) {
                assertThat(one.replay(purses(sum, 32)).verdict()).as("sum %d", sum).isInstanceOf(Verdict.Ok.class);
                assertThat(one.replay(purses(sum, 33)).exitCode()).as("sum %d", sum).isIn(1, 3);
                assertThat(one.replay(purses(33, sum)).exitCode()).as("sum %d", sum).isIn(1, 3);
            }
        }
    }

    @Test
    void aNestedActionMustBeTheBranchThatIsTaken() {
        TestTrace.of(folder, POST).shared("got").event("n", "Answer", null, "{'got':1}").event("n", "Note", null, "{'got':13}").isOk();
        TestTrace.of(folder, POST).shared("got").event("n", "Answer", null, "{'got':12}").diverges();
        TestTrace.of(folder, POST).event("n", "Answer", null, null).event("n", "Answer", null, null).diverges();
    }

    @Test
    void anArgumentMayBeGivenInPart() {
        String tell = "{'m':{'#partial':{'kind':'tell'}}}";
        TestTrace.of(folder, POST).shared("got").event("n", "Receive", tell, "{'got':13}").event("n", "Note", tell, "{'got':12}").isOk();
        TestTrace.of(folder, POST).shared("got").event("n", "Receive", tell, "{'got':1}").diverges();
        TestTrace.of(folder, POST).event("n", "Answer", tell, null).diverges();
    }
}
