package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs with one run for each object, and with records of several lines. */
class ServiceLogsTest {
    private static final String JOB = """
            ---- MODULE Job ----
            EXTENDS Integers
            VARIABLE phase
            Init == phase = 0
            Start == phase = 0 /\\ phase' = 1
            Finish == phase = 1 /\\ phase' = 2
            Spin == (\\E a, b \\in 1..1000000 : a + b + phase < 0) /\\ UNCHANGED phase
            Next == Start \\/ Finish
            Endless == Next \\/ phase' = phase + 1
            Slow == Next \\/ Spin
            ====
            """;
    private static final String BY_ID = "'skip':[{'/e':'View'}],'runs':{'by':'/id','last':{'/e':'Finish'}}";
    private static final String WHOLE = "{'id':1,'e':'Start'}|{'id':1,'e':'Finish'}|";

    @TempDir
    private Path folder;

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text.replace('\'', '"').replace('|', '\n'));
    }

    private CommandRun replay(String mapping, String log, String... options) throws IOException {
        List<Object> arguments = new ArrayList<>(List.of("replay", write("run.log", log), "--spec",
                Files.writeString(folder.resolve("Job.tla"), JOB), "--mapping",
                write("m.json", "{'format':'synod-mapping/1','action':'/e'," + mapping + "}")));
        arguments.addAll(List.of(options));
        return CommandRun.of(arguments);
    }

    @Tag("sweep")
    @Test
    void aFailureAmongManyRunsComesFirstAndEachWarningOnce() throws IOException {
        String log = IntStream.range(0, 3_000).mapToObj(id -> WHOLE.replace("1", Integer.toString(id)) + "{'e':'View'}|")
                .collect(Collectors.joining()) + "{'id':5,'e':'View'}|{'id':7,'e':'Finish'}|";
        String out = replay(BY_ID, log).ending(1);
        assertThat(out.lines().findFirst().orElseThrow()).contains("[id=7 #2]:9002: the trace leaves");
        assertThat(out).contains("3000 ok, 1 diverged", "3001 lines").containsOnlyOnce("it does not log phase");
        assertThat(out.lines()).hasSizeLessThan(20);
        assertThat(Json.MAPPER.readTree(replay(BY_ID, log, "--json").ending(1))).hasSize(3_001);
    }

    @Test
    void aSkippedLineLongAfterItsRunIsComparedWithIt() throws IOException {
        String log = IntStream.range(0, 600).mapToObj("{'id':%d,'e':'Start','p':1}|{'id':%<d,'e':'Finish','p':2}|"::formatted)
                .collect(Collectors.joining()) + "{'id':5,'e':'View','p':%d}|";
        assertThat(replay(BY_ID + ",'variables':{'phase':'/p'}", log.formatted(2)).ending(0)).contains("600 runs: 600 ok");
        replay(BY_ID + ",'variables':{'phase':'/p'}", log.formatted(1)).ending(3);
    }

    @Test
    void theLastStepIsValidatedAndEndsItsRun() throws IOException {
        assertThat(replay(BY_ID, WHOLE + "{'id':2,'e':'Finish'}").ending(1)).contains("[id=1]: ok, 2 events");
        assertThat(replay(BY_ID, WHOLE + "{'id':2,'e':'Start'}").ending(2)).contains("lacks its last step");
        replay(BY_ID, WHOLE + "{'id':2,'e':'Fin").ending(2);
        assertThat(replay("'ignore':['/id'],'runs':{'last':{'/e':'Finish'}}", WHOLE + WHOLE).ending(0)).contains("2 runs: 2 ok");
    }

    @Test
    void anIdMayHaveTwoFieldsWhichADraftFinds() throws IOException {
        String starts = "{'shop':1,'id':1,'e':'Start'}|{'shop':2,'id':1,'e':'Start'}|{'shop':1,'id':2,'e':'Start'}|";
        assertThat(replay(BY_ID.replace("'/id'", "['/shop','/id']"), starts + starts.replace("Start", "Finish")).ending(0))
                .contains("[shop=2, id=1]: ok", "3 runs: 3 ok");
        assertThat(CommandRun.of(List.of("draft", folder.resolve("run.log"), "--spec", folder.resolve("Job.tla"))).ending(0))
                .contains("\"runs\": {\"by\": [\"/shop\", \"/id\"]}", "it explains the log");
    }

    @Test
    void skippedLinesBeginNoRunUnlessTheyMayBeSteps() throws IOException {
        assertThat(replay(BY_ID, WHOLE + "{'id':2,'e':'View'}").ending(0)).contains("1 run: 1 ok", "skipped   1 line");
        replay(BY_ID + ",'variables':{'phase':'/p'},'absent':'any'", WHOLE + "{'id':2,'e':'View','p':2}").ending(3);
        replay(BY_ID, "{'id':2,'e':'View'}").ending(3);
    }

    private static String window(String earlier) {
        return "'runs':{'by':'/id','first':{'/e':'Start'},'last':{'/e':'Finish'},'earlier':'" + earlier + "'}";
    }

    @Test
    void runsThatBeganBeforeTheLogAreCounted() throws IOException {
        String log = "{'id':7,'e':'Finish'}|" + WHOLE + "{'id':8,'e':'Finish'}|";
        assertThat(replay(window("none"), log).ending(1)).contains("lacks its \"first\" line", "\"earlier\"");
        assertThat(replay(BY_ID, log).ending(1)).contains("\"earlier\"");
        assertThat(replay(window("check"), log).ending(0)).contains("3 ok", "2 runs only in part");
        assertThat(replay(window("skip"), log).ending(0)).contains("1 run: 1 ok", "not checked: 2 runs that began before the log");
        replay(window("skip"), "{'id':7,'e':'Finish'}").ending(3);
        replay("'runs':{'first':{'/e':'Start'},'earlier':'check'}", "{'e':'Finish'}|{'e':'Start'}", "--incomplete").ending(0);
        assertThat(replay("'runs':{'by':'/id','earlier':'skip'}", log).ending(2)).contains("Say which line begins a run");
    }

    @Test
    void anEarlierRunWithTooManyPossibleStatesStartsAtItsFirstLine() throws IOException {
        Path module = Files.writeString(folder.resolve("Tab.tla"), """
                ---- MODULE Tab ----
                EXTENDS Naturals
                VARIABLE owed
                Init == owed = 0
                Charge == owed' = owed + 3
                Next == Charge
                ====
                """);
        Object mapping = write("m.json", "{'format':'synod-mapping/1','action':'/e','variables':{'owed':'/o'},"
                + "'runs':{'by':'/id','first':{'/o':3},'earlier':'check'}}");
        for (int wrong = 0; wrong <= 1; wrong++) {
            Object log = write("run.log", "{'id':1,'e':'Charge','o':12}|{'id':1,'e':'Charge','o':" + (15 + wrong) + "}");
            CommandRun.of(List.<Object>of("replay", log, "--spec", module, "--mapping", mapping, "--incomplete")).ending(wrong);
        }
    }

    @Test
    void aWindowSaysWhatItCannotCheck() throws IOException {
        assertThat(replay(window("check"), WHOLE + "{'e':'Finish'}").ending(0)).contains("is not checked if there is none")
                .doesNotContain("no run begins");
        assertThat(replay(window("check").replace("Start", "start"), WHOLE).ending(0)).contains("no run begins in the log");
        assertThat(replay(window("check") + ",'constants':{'Id':{'#all':'/id'}}", "{'id':1,'e':'Finish'}").ending(2))
                .contains("may lack some of the values");
    }

    @Test
    void aWindowExcusesOnlyAMissingBeginning() throws IOException {
        for (String earlier : List.of("skip", "check")) {
            replay(window(earlier), WHOLE + "{'id':1,'e':'Finish'}").ending(1);
            replay(window(earlier).replace("Finish", "Purge"), "{'id':1,'e':'Finish'}|" + WHOLE, "--incomplete").ending(1);
            replay(window(earlier) + ",'time':'/t','order':'time'", "{'id':1,'e':'Finish','t':1}|{'id':1,'e':'Start','t':2}").ending(1);
        }
        replay(window("check") + ",'variables':{'phase':'/p'}", "{'id':1,'e':'Finish','p':1}").ending(1);
        assertThat(replay(window("check"), "{'id':1,'e':'Finish'}", "--next", "Endless").ending(3)).contains("more than 10000");
    }

    @Test
    void aRunIsEarlierOnlyIfNoMergedLogHasItsFirstLine() throws IOException {
        String other = write("other.log", "{'id':1,'e':'Start','t':5,'n':'b'}").toString();
        String log = "{'id':7,'e':'Finish','t':1,'n':'a'}|{'id':1,'e':'Finish','t':%d,'n':'a'}";
        for (String earlier : List.of("skip", "check")) {
            String keys = window(earlier) + ",'time':'/t','node':'/n'";
            assertThat(replay(keys, log.formatted(6), "--merge", "--incomplete", other).ending(0)).contains("began before the log");
            replay(keys, log.formatted(4), "--merge", "--incomplete", other).ending(1);
        }
    }

    @Test
    void eachElementOfABatchIsAnEvent() throws IOException {
        String keys = "'records':'/jobs/*/events/*'," + BY_ID.replace("/id", "/../id");
        String log = "{'jobs':[{'id':1,'events':[{'e':'Start'}%s]},{'id':2}]}|{'e':'View'}|{'jobs':[{'id':1,'events':[{'e':'Finish'}]}]}";
        assertThat(replay(keys, log.formatted("")).ending(0)).contains("ok, 2 events", "nothing at /jobs/1/events");
        replay(keys, log.formatted(",{'e':'Start'}")).ending(1);
        assertThat(replay(keys, log.formatted(",7")).ending(2)).contains("a JSON number at /jobs/0/events/1");
        replay(keys, log.formatted(",{'e':'Start','e':'View'}")).ending(2);
        replay(keys.replace("jobs/*", "jobs/0"), log.formatted("")).ending(2);
        replay(keys.replace("events", "evnts"), log.formatted("")).ending(3);
    }

    @Test
    void aBatchIsSortedByTimesWithAnyFormOfOffset() throws IOException {
        String keys = "'records':'/events/*','time':'/t','order':'time'," + window("none");
        String log = "{'events':[{'id':1,'e':'Finish','t':'2026-01-31T10:00:00.000+0000'},{'id':1,'e':'Start','t':'2026-01-31%s'}]}";
        for (String time : List.of("T10:30:00+0100", " 09:00:00 +0000", " 09:00:00.5 +0000 UTC", "T10:00:00Z")) {
            replay(keys, log.formatted(time)).ending(0);
        }
        replay(keys, log.formatted("T09:30:00-0100")).ending(1);
    }

    @Test
    void theOffsetsInAHistoryNeedNoColon() throws IOException {
        String call = "{'process':%d,'type':'invoke','f':'%s','time':'2026-01-31T%s'}|"
                + "{'process':%1$d,'type':'ok','f':'%2$s','time':'2026-01-31T%3$s'}|";
        Path module = Files.writeString(folder.resolve("Job.tla"), JOB);
        for (String offset : List.of("+0000", " +0100")) {
            Path history = write("history.json",
                    call.formatted(1, "Start", "10:00:00+0000") + call.formatted(2, "Finish", "10:30:00" + offset));
            CommandRun run = CommandRun.of(List.of("linearize", history, "--spec", module));
            if (offset.equals("+0000")) {
                run.ending(0);
            } else {
                assertThat(run.ending(2)).contains("ends before an earlier call starts");
            }
        }
    }

    @Test
    void aDraftSaysWhenItCannotHelp() throws IOException {
        List<Object> draft = List.of("draft", write("run.log", WHOLE), "--spec", Files.writeString(folder.resolve("Job.tla"), JOB));
        assertThat(CommandRun.of(draft).ending(0)).doesNotContain("cannot help");
        for (String log : List.of("{'colour':'red'}|{'colour':'blue'}", "{'events':[{'e':'Start'},{'e':'Finish'}]}")) {
            write("run.log", log);
            assertThat(CommandRun.of(draft).ending(0)).containsOnlyOnce("cannot help");
        }
    }

    @Test
    void aStepWithoutAnIdIsReported() throws IOException {
        assertThat(replay(BY_ID, "{'e':'Start'}|{'id':1,'e':'Finish'}").ending(1)).contains("run.log:1 is a step without /id");
        assertThat(replay(BY_ID, WHOLE + "{'e':'Finish'}|" + WHOLE).ending(0))
                .contains("run.log:3 is a step without /id", "not checked if");
    }

    @Test
    @Tag("deep")
    void aRunThatNeverEndsLeavesTheOthersTheirVerdicts() throws IOException {
        assertThat(replay(BY_ID, WHOLE + "{'id':2,'e':'Spin'}|" + WHOLE, "--init", "Init", "--next", "Slow", "--time-limit", "3").ending(3))
                .contains("3 runs: 2 ok, 1 unknown");
    }

    @Test
    void anIndentedRecordIsNoText() throws IOException {
        String keys = "'prefix':true,'text':'skip'";
        String log = "1 Config {|1 {'e':'Start'}|2 INFO {|  'e': '%s'|}|Failure: late|  in a.B.c|";
        for (String mapping : List.of(keys, keys + ",'multiline':'^[0-9]'")) {
            assertThat(replay(mapping, log.formatted("Finish"), "--incomplete").ending(0)).contains("2 events", "3 of other text");
            replay(mapping, log.formatted("Start"), "--incomplete").ending(1);
        }
        replay(keys, "1 {'e':'Start'}|2 {|2   'e': 'Start'|2 }|", "--incomplete").ending(2);
        replay(keys, "1 {'e':'Start'}|2 {|  'e': 'Start',|3 {'e':'Finish'}", "--incomplete").ending(2);
    }

    @Test
    void skippedTextWithBrokenJsonSwallowsNoStep() throws IOException {
        String keys = "'prefix':' INFO ','text':'skip'";
        replay(keys, " INFO {'e':'Start'}|ERROR bad request {'a': 1| INFO {'e':'Start'}|", "--incomplete").ending(1);
        replay("'text':'skip'", "{'e':'Start'}|ERROR bad request {'a': 1| {'e':'Start'}|", "--incomplete").ending(1);
        replay(keys, " INFO {'e':'Start'}|DEBUG {|DEBUG   'a': 1|DEBUG }|", "--incomplete").ending(0);
    }

    @Test
    void anInterruptedRecordIsNoText() throws IOException {
        String keys = "'prefix':true,'text':'skip'";
        for (String mapping : List.of(keys, keys + ",'multiline':'^[0-9]'")) {
            for (String other : List.of("other thread", "3 other thread", "3 {'e':'Finish'}")) {
                assertThat(replay(mapping, "1 {'e':'Start'}|2 {|" + other + "|  'e': 'Start'|}|", "--incomplete").ending(2))
                        .contains("that line 2 opens");
            }
            replay(mapping, "1 {'e':'Start'}|2 settings {|  # defaults|  'port' : 1|}|", "--incomplete").ending(0);
        }
    }

    @Test
    void aMisspeltCheckIsAnErrorOfTheMapping() throws IOException {
        assertThat(replay("|'checks':['fase > 0']", "{'e':'Start'}").ending(2)).contains("m.json:2", "/checks/0").doesNotContain("again",
                "rerun");
    }

    @Test
    void onlyTimesOrderTheSpansOfOneService() throws IOException {
        String keys = "'records':'/scopes/*/spans/*','node':'/../../service','order':'time'," + BY_ID;
        String start = "{'spans':[{'id':1,'e':'Start','t':%d}]}";
        String finish = "{'spans':[{'id':1,'e':'Finish','t':5}]}";
        String oneBatch = "{'service':'a','scopes':[%s,%s]}";
        String twoBatches = "{'service':'a','scopes':[%s]}|{'service':'a','scopes':[%s]}";
        for (String form : List.of(oneBatch, twoBatches)) {
            for (String log : List.of(form.formatted(start, finish), form.formatted(finish, start))) {
                assertThat(replay(keys + ",'time':'/t'", log.formatted(2)).ending(0)).doesNotContain("goes back");
                assertThat(replay(keys + ",'time':'/t'", log.formatted(7)).ending(1)).contains("Finish");
            }
        }
        String clockSetBack = oneBatch.formatted(start.formatted(7), finish);
        assertThat(replay(keys + ",'time':{'at':'/t','shuffled':false}", clockSetBack).ending(0)).contains("goes back");
    }
}
