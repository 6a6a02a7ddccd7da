package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.report.TraceText;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.source.SpecFolders;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import dev.synod.trace.reader.Mapping;
import dev.synod.trace.reader.TraceSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nothing in a log or a mapping is dropped or retyped silently. JSON is written with single quotes. */
@NullMarked
class NothingDroppedTest {
    private static final String STEPS = "'action':'/e','arguments':{'*':{'u':'/u'}},";
    private static final String OWN = "'node':'/n','self':'n','action':'/e','variables':{'count':{'at':'/c','as':'node'}},";
    private static final String ADOPTING = "'rules':[{'steps':[{'action':'Adopt','ifEnabled':true,'arguments':{'u':'/u'}},'Idle']}],";
    private static final Map<String, Value> CONSTANTS = Map.of("Node",
            Value.set(List.of(new Value.Model("a"), new Value.Model("b"), new Value.Model("client"))),
            "Server", Value.set(List.of(new Value.Model("a"), new Value.Model("b"))));

    @TempDir
    private static Path folder;
    private static Replayer shop;

    @BeforeAll
    static void load() throws IOException {
        shop = Replayer.ofModule(Files.writeString(folder.resolve("Shop.tla"), """
                ---- MODULE Shop ----
                EXTENDS Integers, Sequences
                CONSTANTS Node, Server
                VARIABLES have, count, seated, items
                Init == have = 0 /\\ count = [n \\in Server |-> 0] /\\ seated = {} /\\ items = <<>>
                Add(u) == have' = have + u /\\ UNCHANGED <<count, seated, items>>
                Take(u) == u <= have /\\ have' = have - u /\\ UNCHANGED <<count, seated, items>>
                Adopt(u) == u > have /\\ have' = u /\\ UNCHANGED <<count, seated, items>>
                Idle == UNCHANGED <<have, count, seated, items>> /\\ have' = have
                Spare == have' = 9 /\\ UNCHANGED <<count, seated, items>>
                Bump(n) == count' = [count EXCEPT ![n] = @ + 1] /\\ UNCHANGED <<have, seated, items>>
                Nudge(n) == count' = [s \\in Server |-> count[s] + 1] /\\ UNCHANGED <<have, seated, items>>
                Sit(n) == n \\notin seated /\\ seated' = seated \\cup {n} /\\ UNCHANGED <<have, count, items>>
                Put(u) == items' = Append(items, {[id |-> u, size |-> 1], [id |-> u, size |-> 2]}) /\\ UNCHANGED <<have, count, seated>>
                Next == \\/ \\E u \\in 1..3 : Add(u) \\/ Take(u) \\/ Adopt(u) \\/ Put(u)
                        \\/ \\E n \\in Server : Bump(n) \\/ Nudge(n)
                        \\/ \\E n \\in Node : Sit(n)
                        \\/ Idle
                ====
                """));
    }

    @AfterAll
    static void close() {
        shop.close();
    }

    private static Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text.replace('\'', '"'));
    }

    private static TraceFormats formats(String keys, Map<String, Value> constants) throws IOException {
        return TraceFormats.of(keys.isEmpty() ? null : Mapping.of(file("map.json", "{" + keys + "'format':'synod-mapping/1'}")), constants);
    }

    /** Validates one log, or merges several. */
    private static ReplayResult replay(String keys, String... logs) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String log : logs) {
            files.add(file(files.size() + ".log", log + "\n"));
        }
        return logs.length == 1 ? shop.replay(files.get(0), formats(keys, CONSTANTS)) : shop.replayMerged(files, formats(keys, CONSTANTS));
    }

    private static void expect(ReplayResult result, int status, String... printed) {
        String text = String.join("\n", TraceText.of(result, "")) + result.warnings();
        assertThat(result.exitCode()).as(text).isEqualTo(status);
        Stream.of(printed).forEach(part -> assertThat(text).contains(part));
    }

    private static String pattern(String pattern) {
        return STEPS + "'text':'skip','pattern':'" + pattern.replace("\\", "\\\\") + "',";
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "(?<e>\\w+) (?<u>\\d+)         ; Add 2.5    ; 2", "(?<e>\\w+) (?<u>\\d+).*      ; Add 2e3  ; 2",
        "(?<e>\\w+) (?<u>\\d+)         ; Add 2,000  ; 2", "(?<e>\\w+) \\D*(?<u>\\d+)    ; Add -2   ; 2",
        "(?<e>\\w+) .*(?<u>\\d+)       ; Add 12     ; 2", "(?<u>\\d+) (?<e>Add)         ; 2 Added  ; 2",
        "(?<e>\\w+) (?<u>\\d+)\\.      ; Add 2.5.   ; 2", "(?<e>\\w+) (?<u>\\d+)        ; Add 2.   ; 0",
        "(?<e>\\w+) (?<u>\\d+)\\.\\d+  ; Add 2.5    ; 0", "(?<e>\\w+) \\D*(?<u>\\d+)    ; Add n-2  ; 0",
        "(?<e>\\w+) (?<u>\\d+)         ; Add 2kg    ; 0", "(?<e>\\w+) -(?<u>\\d+)       ; Add -2   ; 0",
        "(?<e>\\w+) (?<u>\\d+).*      ; Add 2,000 kg ; 2", "(?<e>\\w+),(?<u>\\d+)    ; Add,2,17 ; 0",
        "(?<e>\\w+) (?<u>\\d+),.*     ; Add 2,17 ; 0", "(?<e>\\w+) \\D*(?<u>\\d+)    ; Add .2   ; 2"})
    void aGroupTakesAWholeNumberOrWord(String pattern, String line, int status) throws IOException {
        expect(replay(pattern(pattern), line), status, status == 0 ? "" : "takes only");
    }

    @Test
    void digitsThatAnotherGroupReadsAreNoPartOfANumber() throws IOException {
        expect(replay(pattern("(?<e>\\w+) (?<u>\\d+)\\D(?<h>\\d+)") + "'variables':{'have':'/h'},", "Add 2,2"), 0);
    }

    @Test
    void aLineThatBeginsLikeAStepIsNotSkippedSilently() throws IOException {
        String named = pattern("INFO (?<e>\\w+) (?<u>\\d+)");
        expect(replay(named, "INFO starting\nINFO Add 2\n at Shop.Take(Shop.java:1)"), 0);
        expect(replay(named, "INFO Add 2\nINFO Take -3"), 3, "line 2 begins like a step Take");
        expect(replay(named, "INFO Add 2\nINFO\u00a0 Take 3"), 3, "line 2");
        expect(replay(pattern("INFO (?<u>\\d+) by (?<e>Add|Take)"), "INFO 2 by Add\nINFO -3 by Take"), 3, "line 2");
        expect(replay("'text':'skip','pattern':'stock is (?<h>[0-9]+)','variables':{'have':'/h'},", "stock is 2\nstock is -1"), 3);
        expect(replay("'parse':{'/m':{'pattern':'(?<e>[a-z]+) (?<u>[0-9]+)'}},'arguments':{'*':{'u':'/m/u'}},"
                + "'action':{'at':'/m/e','others':'skip','names':{'add':'Add'}},", "{'m':'add 2'}\n{'m':'add -2'}"), 3, "line 2");
    }

    @Test
    void whatALineOmitsIsComparedAcrossAllOfItsSteps() throws IOException {
        String have = "'variables':{'have':'/h'},";
        expect(replay(ADOPTING + have, "{'u':3}"), 1);
        expect(replay(ADOPTING + have, "{'u':3,'h':3}\n{'u':2}"), 0);
        String undone = "'rules':[{'steps':['Add','Take']}],'arguments':{'*':{'u':'/u'}},";
        expect(replay(undone + have, "{'u':3}"), 0);
        expect(replay(undone + have + "'node':'/n','time':'/t',", "{'u':3,'n':'a','t':1}", "{'u':2,'n':'b','t':1}"), 0);
        expect(replay(undone.replace("Take", "Add") + have, "{'u':3}"), 1);
        expect(replay(OWN + "'rules':[{'steps':['Nudge','Bump']}],", "{'n':'a','c':2}"), 1);
    }

    @Test
    void aConvertedTraceKeepsWhatTheMappingSays() throws IOException {
        TraceFormats formats = formats("'rules':[{'steps':['Add','Take','Put']}],'arguments':{'*':{'u':'/u'}},"
                + "'variables':{'have':'/h','items':{'at':'/i','type':'Seq(Set({id: Int}))','partial':true}},", CONSTANTS);
        for (int id : List.of(2, 3)) {
            ByteArrayOutputStream converted = new ByteArrayOutputStream();
            try (TraceSource log = formats.open(file("run.log", "{'u':2,'i':[[{'id':2},{'id':" + id + "}]]}\n"));
                    TraceWriter writer = new TraceWriter(converted, log.header())) {
                Stream.generate(log::next).takeWhile(Objects::nonNull).forEach(writer::write);
            }
            expect(shop.replay(Files.write(folder.resolve("converted.ndjson"), converted.toByteArray())), id == 2 ? 0 : 1);
        }
    }

    @Test
    void aStepOfATraceIsEnabledWhateverItSaysOfTheVariables() throws IOException {
        expect(replay("", "{'format':'synod-trace/1','spec':'Shop','constants':{},'observed':[],'shared':['have']}\n"
                + "{'n':1,'node':'a','action':'Adopt','args':{'u':3},'ifEnabled':true}\n{'end':true,'events':1}"), 1);
    }

    @Test
    void anOptionalStepThatIsNeverTakenIsReported() throws IOException {
        expect(replay("'rules':[{'steps':[{'action':'Spare','optional':true},'Idle']}],", "{}"), 2, "optional step Spare");
        expect(replay(ADOPTING, "{'u':0}"), 0, "never possible", "Adopt");
        expect(replay(ADOPTING, "{'u':'3'}"), 3, "3 without quotes");
    }

    @Test
    void nodesAndInitialValuesHaveTheirDeclaredTypes() throws IOException {
        String sit = "'action':'/e','arguments':{'*':{'n':{'at':'/n','type':'NODE'}}},";
        String line = "{'e':'Sit','n':'a'}";
        for (String node : List.of("'node':'/n',", "'node':{'at':'/n','type':'NODE'},")) {
            expect(replay(sit + node + "'checks':['node \\\\in seated'],", line), 0);
            expect(replay(sit + node + "'checks':['node \\\\notin seated'],", line), 1);
        }
        expect(replay(sit + "'node':{'at':'/n','type':'Int'},", line), 2, "integer");
        expect(replay(sit + "'checks':['node \\\\notin seated'],", line), 2, "uses node");
        String midRun = "'start':'mid-run','initial':{'have':0,'items':[],'seated':{'#set':%s},'count':{'a':4,'b':0}},";
        expect(replay(OWN.replace("'/n'", "{'at':'/n','type':'NODE'}") + midRun.formatted("[]"), "{'e':'Bump','n':'a','c':5}"), 0);
        expect(replay(sit + midRun.formatted("['a']"), line), 3, "differs from its model value a");
        expect(replay(sit + "'let':{'who':'/n'},'checks':['who \\\\notin seated'],", line), 3, "differs from its model value a");
        expect(replay(sit + "'variables':{'seated':{'at':'/s','type':'Set(NODE)','values':{'first':{'#set':['a']}}}},",
                "{'e':'Sit','n':'a','s':'first'}"), 0);
    }

    @Test
    void recordsInSequencesAndSetsMayBePartial() throws IOException {
        String keys = "'action':'/e','variables':{'items':{'at':'/i','type':'Seq(Set({id: Int, size: Int}))','partial':true}},";
        expect(replay(keys, "{'e':'Put','i':[[{'id':1},{'size':1}]]}"), 0);
        for (String wrong : List.of("[[{'id':1}]]", "[[{'size':1},{'size':1}]]", "[[{'id':1},{'id':2}]]", "[[{'id':1},{'id':1}],[]]")) {
            expect(replay(keys, "{'e':'Put','i':" + wrong + "}"), 1);
        }
        expect(replay(keys, "{'e':'Put','i':[[{'id':1},{'id':1}]]}\n{'e':'Put','i':[[{'id':1},{'id':1}]]}"), 1);
    }

    @Test
    void aSkippedLineCountsInTheClocks() throws IOException {
        String keys = OWN + "'clock':'/v','skip':[{'/e':'beat'}],";
        String first = "{'n':'a','v':{'a':1},'e':'Bump','c':1}\n";
        String beat = "{'n':'a','v':{'a':2},'e':'beat'}";
        String later = "{'n':'b','v':{'a':2,'b':1},'e':'Bump','c':%d}";
        for (int count : List.of(1, 7)) {
            int status = count == 1 ? 0 : 1;
            expect(replay(keys, first + beat, later.formatted(count)), status);
            expect(replay(keys, beat, later.formatted(count)), status);
            expect(replay(keys, first + beat + "\n" + later.formatted(count)), status);
            expect(replay(keys + "'order':'clock',", later.formatted(count) + "\n" + first + beat), status);
        }
        expect(replay(keys, first + "{'e':'beat'}", later.formatted(7)), 3, "skipped lines without a clock");
    }

    @Test
    void unusedPartsOfAMappingAreReportedForTheWholeRun() throws IOException {
        String keys = OWN + "'time':'/t','let':{'idle':'/t'},'checks':[{'expr':'have','at':'/h','optional':true},"
                + "{'expr':'have = 0','when':{'/n':'b'}},{'expr':'FALSE','when':{'/e':'drop'}}],";
        ReplayResult merged = replay(keys, "{'n':'a','t':1,'e':'Bump','c':1}", "{'n':'b','t':2,'e':'Bump','c':1}");
        expect(merged, 0, "not checked: /e = \"drop\"", "which the mapping reads: /h", "not checked: idle");
        assertThat(merged.warnings()).noneMatch(warning -> warning.contains("/n = "));
        expect(replay(keys.replace("drop", "bump"), "{'n':'a','t':1,'e':'Bump','c':1}", "{'n':'b','t':2,'e':'Bump','c':1}"), 3,
                "unmatched-selector bump: REASON");
        expect(replay("'rules':[{'when':{'/e':'ad'},'steps':['Add']},{'steps':['Idle']}],", "{'e':'add'}"), 0, "/e = \"ad\"");
    }

    @Test
    void anEventThatCannotBeReadRefutesNoOrder() throws IOException {
        String keys = OWN + "'time':{'at':'/t','skew':9},";
        expect(replay(keys, "{'n':'client','t':1,'e':'Sit'}", "{'n':'a','t':1,'e':'Bump','c':1}"), 0);
        expect(replay(keys, "{'n':'b','t':1,'e':'Ad'}", "{'n':'a','t':1,'e':'Bump','c':1}\n{'n':'a','t':1,'e':'Bump','c':7}"), 2, "Ad");
    }

    @Test
    void timesDoNotReorderTheLinesOfOneNode() throws IOException {
        String line = "{'n':'a','t':%s,'e':'Bump','c':%d}\n";
        String keys = OWN + "'order':'time','time':{'at':'/t','skew':%d},";
        expect(replay(keys.formatted(2), line.formatted(5, 1) + line.formatted(4, 2)), 0);
        expect(replay(keys.formatted(2), line.formatted(5, 2) + line.formatted(4, 1)), 1);
        expect(replay(keys.formatted(0), line.formatted(5, 2) + line.formatted(4, 1)), 2, "shuffled");
        expect(replay(keys.formatted(0), line.formatted(6, 3) + line.formatted(5, 2) + line.formatted(4, 1)), 0, "sorted too");
        expect(replay(keys.formatted(0), line.formatted("'23:59:59'", 1), line.replace("'a'", "'b'").formatted("'00:00:01'", 1)),
                2, "midnight");
        expect(replay(OWN + "'time':'/t',", line.formatted(5, 1) + line.formatted(4, 2)), 0, "the specification allows both");
    }

    @Test
    void aLogThatIsValidInTheOrderOfItsLinesSurvivesAClockThatWasSetBack() throws IOException {
        String own = "{'n':'a','t':%s,'e':'Bump','c':%d}\n";
        String keys = OWN + "'order':'time','time':{'at':'/t','skew':%d},";
        expect(replay(keys.formatted(0), own.formatted(5, 1) + own.formatted(4, 2)), 0, "goes back", "line 2");
        expect(replay(keys.formatted(1), own.formatted(5, 1) + own.formatted(4, 2) + own.formatted(3, 3)), 0, "line 3");
        expect(replay(keys.formatted(0), own.formatted(6, 1) + own.formatted(5, 2) + own.formatted(4, 3)), 0, "kept in their order");
        expect(replay(keys.formatted(0), own.formatted(6, 1) + own.formatted(5, 2) + own.formatted(4, 7)), 1);
        expect(replay(keys.formatted(0), own.formatted("'03:00:00'", 1) + own.formatted("'21:00:00'", 2)), 0);
        expect(replay(keys.formatted(0), own.formatted("'00:00:01'", 2) + own.formatted("'23:59:59'", 1) + own.formatted("'00:00:02'", 3)),
                2, "midnight");
        expect(replay(keys.formatted(4).replace("'skew'", "'unit':'ms','skew'"),
                own.formatted("'00:00:00.001'", 1) + own.formatted("'23:59:59.998'", 2)), 2, "midnight");
        expect(replay(keys.formatted(0), own.formatted("'00:10:00'", 1) + own.formatted("'23:10:00'", 2)), 0);
        expect(replay(keys.formatted(0), own.formatted("'00:00:01'", 1) + own.formatted("'12:00:00'", 2)
                + own.formatted("'23:59:59'", 3)), 0);
        expect(replay(keys.formatted(0), own.formatted("'16:30:00'", 1) + own.formatted("'23:59:59'", 2)
                + own.replace("'a'", "'b'").formatted("'00:00:01'", 1)), 2, "midnight");
        String shared = STEPS + "'node':'/n','order':'time','time':'/t',";
        String log = "{'n':'a','t':8,'e':'Add','u':1}\n{'n':'a','t':4,'e':'Add','u':1}\n{'n':'b','t':%d,'e':'Take','u':2}";
        expect(replay(shared, log.formatted(6)), 0, "goes back");
        expect(replay(shared, log.formatted(3)), 2, "no order explains");
    }

    @Test
    void aNodeOfAnotherTypeIsRefusedOnlyWhereItIsCompared() throws IOException {
        String keys = OWN.replace("'/n'", "{'at':'/n','type':'NODE'}");
        expect(replay(keys, "{'n':'boss','e':'Add'}"), 0);
        expect(replay(keys, "{'n':'boss','e':'Sit'}"), 2, "boss");
        expect(replay(keys + "'checks':[{'expr':'node \\\\notin seated','when':{'/k':1}}],",
                "{'n':'boss','e':'Add'}\n{'n':'boss','e':'Add','k':1}"), 2, "boss");
    }

    @Test
    void anInitialValueNeedNotBeOneThatIsLogged() throws IOException {
        String keys = "'node':{'at':'/n','type':'NODE'},'self':'n','action':'/e','variables':{'count':{'at':'/c','as':'node',%s}},";
        String line = "{'n':'a','e':'Bump','c':%d}";
        expect(replay(keys.formatted("'values':{'0':1}") + "'initial':{'count':{'a':0,'b':0}},", line.formatted(0)), 0);
        String midRun = keys.formatted("'type':'Int'")
                + "'start':'mid-run','initial':{'have':0,'items':[],'seated':{'#set':[]},'count':{'a':0,'b':{'#model':'client'}}},";
        expect(replay(midRun, line.formatted(1)), 0);
        expect(replay(keys.formatted("'initially':0"), line.formatted(1)), 0, "has no effect on count");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"DOMAIN P = {\"Some\"} ; P[\"Some\"]", "P.tag = \"Some\" ; P.value", "TRUE ; P.value"})
    void variantsAmongTheConstantsAreReadAsTheSpecificationUsesThem(String assumption, String step) throws IOException {
        try (Replayer replayer = Replayer.ofModule(Files.writeString(folder.resolve("Step.tla"), """
                ---- MODULE Step ----
                EXTENDS Integers
                CONSTANT P
                ASSUME %s
                VARIABLE x
                Init == x = 0
                Next == x' = x + %s
                ====
                """.formatted(assumption, step)))) {
            String itf = "{'params':['P'],'vars':['x'],'states':[{'P':%1$s,'x':0},{'P':%1$s,'x':%2$d}]}";
            expect(replayer.replay(file("p.itf.json", itf.formatted("{'tag':'Some','value':2}", 2))), 0);
            expect(replayer.replay(file("p.itf.json", itf.formatted("{'tag':'Some','value':2}", 3))), 1);
        }
    }

    @Test
    void qualifiedVariablesOfQuintAreCompared() throws IOException {
        String itf = "{'vars':['m::S::have'],'states':[{'m::S::have':0},{'m::S::have':%d}]}";
        expect(replay("", itf.formatted(2)), 0);
        expect(replay("", itf.formatted(77)), 1);
        expect(replay("", itf.replace("have", "had").formatted(2)), 2, "m::S::had");
        expect(replay("", itf.replace("m::S", "mbt").formatted(2)), 2, "no variable");
        expect(replay("", "{'vars':['a::have','b::have'],'states':[{'a::have':0,'b::have':0}]}"), 2, "second name");
    }

    @Test
    void aCompletionIsOfTheOperationThatWasInvoked() throws IOException {
        String history = "{:process 0 :type :invoke :f :read :value [1 nil]}\n{:process 0 :type :ok :f :read :value [%d nil]}\n"
                + "{:process 0 :type :invoke :f :write :value [1 5]}\n{:process 0 :type :ok :f :write :value [1 %d]}\n";
        try (Replayer replayer = Replayer.of(new SpecFolders(List.of()))) {
            expect(replayer.replay(file("h.edn", history.formatted(1, 5))), 0);
            expect(replayer.replay(file("h.edn", history.formatted(2, 5))), 2, "the key 1");
            expect(replayer.replay(file("h.edn", history.formatted(1, 6))), 2, "as in the invocation");
        }
    }

    @Test
    void aTraceMayFollowTheChoicesOfEitherReleaseOfTlcButNotOfBoth() throws IOException {
        try (Replayer replayer = Replayer.ofModule(Files.writeString(folder.resolve("Pick.tla"), """
                ---- MODULE Pick ----
                VARIABLE kind
                Fields(m) == <<m.kind, m.origin>>
                Init == kind = "none"
                Next == kind' = (CHOOSE m \\in {[kind |-> "ack", target |-> 1], [kind |-> "req", origin |-> 2]} : TRUE).kind
                ====
                """))) {
            TraceFormats formats = formats("'variables':{'kind':'/k'},", Map.of());
            expect(replayer.replay(file("p.log", "{'k':'ack'}\n"), formats), 0);
            expect(replayer.replay(file("p.log", "{'k':'req'}\n"), formats), 0, "later releases");
            try (TraceSource stream = formats.open(folder.resolve("p.log"))) {
                expect(replayer.replay(stream), 3, "later releases");
            }
            expect(replayer.replay(file("p.log", "{'k':'req'}\n{'k':'ack'}\n"), formats), 1);
            expect(replayer.replay(file("p.log", "{'k':'other'}\n"), formats), 1);
        }
    }
}
