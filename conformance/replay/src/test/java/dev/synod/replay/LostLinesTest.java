package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.result.ReplayResult;
import dev.synod.trace.reader.Mapping;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Splitting a log into runs and taking values from it neither loses a line nor gives it to the wrong run. */
class LostLinesTest {
    private static final String STOCK = """
            ---- MODULE M ----
            EXTENDS Integers
            CONSTANT Most
            VARIABLE have
            Init == have = 0
            Add(u) == have + u <= Most /\\ have' = have + u
            Next == \\E u \\in 1..3 : Add(u)
            ====
            """;
    private static final String ADD = "'action':'/e','variables':{'have':'/have'},";
    private static final String NINE = ADD + "'constants':{'Most':9},";
    private static final String BOOT = NINE + "'setup':{'/e':'boot'},'start':'mid-run','initial':{'have':{'#setup':'/have','else':0}},";
    private static final String BY_ID = "'end':{'/e':'end'},'runs':{'by':'/id'}";

    @TempDir
    private Path folder;
    private List<ReplayResult> results = List.of();

    private static byte[] bytes(String text) {
        return text.replace('\'', '"').replace('|', '\n').getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the name and exit status of each run; lines are separated by bars. */
    private List<String> runs(String mapping, String... logs) throws IOException {
        return runs(mapping, Stream.of(logs).map(LostLinesTest::bytes).toList());
    }

    private List<String> runs(String mapping, List<byte[]> logs) throws IOException {
        List<Path> files = new ArrayList<>();
        for (byte[] log : logs) {
            files.add(Files.write(folder.resolve("log" + files.size()), log));
        }
        TraceFormats formats = TraceFormats.of(Mapping.of(bytes("{'format':'synod-mapping/1'," + mapping + "}"), "mapping"), Map.of());
        try (Replayer replayer = Replayer.ofModule(Files.writeString(folder.resolve("M.tla"), STOCK))) {
            results = replayer.replayRuns(files, files.size() > 1, formats);
        }
        return results.stream().map(result -> result.trace().replaceFirst("^[^\\[]*", "") + result.exitCode()).toList();
    }

    private void assertRefused(String reason, String mapping, String... logs) throws IOException {
        assertThat(runs(mapping, logs)).singleElement().asString().endsWith("2");
        assertThat(results.get(0).verdict().toString()).contains(reason);
    }

    @Test
    void aSetupLineMustAgreeWithTheFirstState() throws IOException {
        String mapping = NINE + "'setup':{'/e':'boot'},'initial':{'have':0}";
        assertThat(runs(mapping, "{'e':'boot','have':7}|{'e':'Add','have':1}")).containsExactly("3");
        assertThat(runs(mapping, "{'e':'boot','have':7}|{'e':'boot','have':0}|{'e':'Add','have':1}")).containsExactly("0");
    }

    @Test
    void aNodeThatStartsLateDoesNotRewriteTheFirstState() throws IOException {
        String log = "{'n':'a','e':'boot','have':%d}|{'n':'a','e':'Add','have':9}|{'n':'b','e':'boot','have':7}";
        assertRefused("after the first step", BOOT + "'node':'/n'", log.formatted(0));
        assertThat(runs(BOOT + "'node':'/n'", log.formatted(7))).containsExactly("0");
    }

    @Test
    void mergedLogsMustAgreeOnAValue() throws IOException {
        String mapping = ADD + "'node':'/n','time':'/t','constants':{'Most':{'#first':'/most'}}";
        String ofA = "{'n':'a','t':2,'e':'Add','have':6,'most':9}";
        String ofB = "{'n':'b','t':1,'e':'Add','have':3,'most':%d}";
        assertRefused("the same value", mapping, ofA, ofB.formatted(3));
        assertThat(runs(mapping, ofA, ofB.formatted(9))).containsExactly("0");
    }

    @Test
    void aRestartThatIsWrittenEarlyIsNoSetup() throws IOException {
        String clocks = "{'n':'a','c':{'a':%d},'e':'boot','have':7}|{'n':'a','c':{'a':%d},'e':'Add','have':9}";
        String byClock = BOOT + "'node':'/n','clock':'/c','order':'clock'";
        assertRefused("before the setup", byClock, clocks.formatted(2, 1));
        assertThat(runs(byClock, clocks.formatted(1, 2))).containsExactly("0");
        String byTime = BOOT + "'node':'/n','time':{'at':'/c/a','shuffled':true},'order':'time'";
        assertRefused("before the setup", byTime, clocks.formatted(2, 1));
        assertThat(runs(byTime, clocks.formatted(1, 2))).containsExactly("0");
    }

    @Test
    void aSetupLineGivesWholeNumbers() throws IOException {
        assertRefused("takes only 2", BOOT + "'pattern':'(?<e>[A-Za-z]+) (?<have>[0-9]+)'", "boot 2.5|Add 5");
    }

    @Test
    void unusedFieldsAndValuesOfAConstantAreReported() throws IOException {
        String mapping = ADD + "'setup':{'/e':'boot'},'constants':{'Most':{'#first':'/most','else':9}}";
        assertThat(runs(mapping, "{'e':'boot','Most':1}|{'e':'Add','have':3}")).containsExactly("3");
        assertThat(runs(mapping, "{'e':'boot'}|{'e':'Add','have':3}")).containsExactly("0");
        assertThat(results.get(0).warnings()).anyMatch(warning -> warning.contains("no line gives Most at /most"));
        assertThat(runs(mapping, "{'e':'boot','most':5}|{'e':'Add','have':3,'most':1}")).containsExactly("0");
        assertThat(results.get(0).warnings()).anyMatch(warning -> warning.contains("log0:2 gives Most another value"));
        assertThat(runs(mapping, "{'e':'boot','most':5}|{'e':'Add','have':3,'most':5}")).containsExactly("0");
        assertThat(results.get(0).warnings()).noneMatch(warning -> warning.contains("gives Most"));
    }

    @Test
    void theSetupOfAnUnfinishedRunIsNotThatOfTheRunBefore() throws IOException {
        assertThat(runs(BOOT + "'node':'/n','end':{'/e':'end'},'runs':'end'",
                "{'n':'a','e':'Add','have':9}|{'e':'end'}|{'n':'b','e':'boot','have':7}")).containsExactly("[run 1]1", "[run 2]3");
    }

    @Test
    void aSetupLineBeginsTheNextRunOfItsObject() throws IOException {
        assertThat(runs(BOOT + BY_ID, "{'id':1,'e':'Add','have':1}|{'id':1,'e':'end'}|{'id':1,'e':'boot','have':7}|"
                + "{'id':1,'e':'Add','have':1}")).containsExactly("[id=1]0", "[id=1 #2]1");
    }

    @Test
    void theSetupOfOneObjectIsNotThatOfAnother() throws IOException {
        assertThat(runs(BOOT + "'runs':{'by':'/id','delimiter':'^==$'}", "{'id':1,'e':'boot','have':0}|{'id':2,'e':'boot','have':7}|==|"
                + "{'id':1,'e':'Add','have':9}|{'id':2,'e':'Add','have':9}")).containsExactly("[id=1]1", "[id=2]0");
    }

    @Test
    void theStartOfOneObjectDoesNotRestartTheOthers() throws IOException {
        assertThat(runs(NINE + "'runs':{'by':'/id','start':{'/e':'open'}}", "{'id':1,'e':'open'}|{'id':1,'e':'Add','have':3}|"
                + "{'id':2,'e':'open'}|{'id':1,'e':'Add','have':1}|{'id':2,'e':'Add','have':3}|{'id':2,'e':'open'}|"
                + "{'id':2,'e':'Add','have':1}")).containsExactly("[id=1]1", "[id=2]0", "[id=2 #2]0");
    }

    @Test
    void everyEndOfAnObjectIsLookedAt() throws IOException {
        String step = "{'id':1,'n':'a','t':1,'e':'Add','have':1}|";
        String mapping = NINE + BY_ID + ",'node':'/n','time':'/t'";
        assertThat(runs(mapping + ",'order':'time'", step + "{'id':1,'e':'end','have':9}|{'id':1,'e':'end'}")).containsExactly("[id=1]3");
        assertThat(runs(mapping, step + "{'id':1,'e':'end'}|{'e':'end','have':9}")).containsExactly("[id=1]3");
        assertThat(runs(mapping, step + "{'id':1,'e':'end'}|{'e':'end'}")).containsExactly("[id=1]0");
    }

    @Test
    void aTruncatedLineAfterTheEndOfEveryObjectIsNotLost() throws IOException {
        assertRefused("another line", NINE + BY_ID, "{'id':1,'e':'Add','have':1}|{'id':1,'e':'end'}|{'id':2,'e':'Add','ha");
    }

    @Test
    void objectsAreMergedWhateverTheirDelimitersSay() throws IOException {
        String log = "== N|{'id':1,'n':'N','t':1,'e':'Add','have':3}|";
        assertThat(runs(NINE + "'node':'/n','time':'/t','runs':{'by':'/id','delimiter':'^== (?<name>.*)'}",
                log.replace('N', 'a').repeat(2), log.replace('N', 'b').repeat(2))).containsExactly("[run 1, id=1]1", "[run 2, id=1]1");
    }

    @Test
    void runsOfOneObjectAreMergedOnlyIfTheyCanBePaired() throws IOException {
        String run = "{'id':1,'n':'%s','t':%d,'e':'Add','have':%d}|{'id':1,'e':'end'}|";
        assertRefused("different numbers of runs", NINE + BY_ID + ",'node':'/n','time':'/t'",
                run.formatted("a", 1, 3) + run.formatted("a", 2, 1), run.formatted("b", 3, 6));
    }

    @Test
    void aDelimiterDoesNotSwallowARecord() throws IOException {
        String mapping = NINE + "'ignore':['/key'],'runs':{'delimiter':'=='}";
        assertRefused("delimiter", mapping, "{'e':'Add','have':1}|{'e':'Add','have':99,'key':'QQ=='}|{'e':'Add','have':1}");
        assertRefused("delimiter", mapping + ",'pattern':'(?<e>Add) (?<have>[0-9]+)'", "Add 1|Add 99==|Add 1");
        assertThat(runs(NINE + "'runs':{'delimiter':'^==.*'}", "== {'seed':1}|{'e':'Add','have':1}")).containsExactly("0");
    }

    @Test
    void skippedTextOverSeveralLinesHidesNoStep() throws IOException {
        String mapping = NINE + "'multiline':'^[0-9]','prefix':'[0-9] ','text':'skip'";
        assertThat(runs(mapping, "1 {'e':'Add','have':1}|22 hello|x {'e':'Add','have':99}|  more")).containsExactly("3");
        assertThat(runs(mapping, "1 {'e':'Add','have':1}|22 hello|  more")).containsExactly("0");
    }

    @Test
    void aDamagedRecordOverSeveralLinesIsNotSkipped() throws IOException {
        String mapping = NINE + "'multiline':'^do','text':'skip','pattern':";
        assertThat(runs(mapping + "'do (?<e>[A-Za-z]+)\\\\n have (?<have>[0-9]+)'", "do Add| have 1|do Add| have -1")).containsExactly("3");
        assertThat(runs(mapping + "'do\\\\n (?<e>[A-Za-z]+) have (?<have>[0-9]+)'", "do| Add have 1|do| Add have -1")).containsExactly("3");
    }

    @Test
    void anAmbiguousSelectorIsAnErrorOfItsLine() throws IOException {
        assertRefused("several elements", NINE + BY_ID + ",'skip':[{'/kv/[k=a]/v':0}]",
                "{'id':1,'e':'Add','have':1}|{'id':1,'e':'end'}|{'id':1,'kv':[{'k':'a','v':1},{'k':'a','v':2}]}");
    }

    @Test
    void aMisspeltSelectorIntoAnIgnoredArrayIsSuspect() throws IOException {
        assertThat(runs("'constants':{'Most':9},'action':'/e','absent':'any','variables':{'have':'/kv/[k=hav]/v'},'ignore':['/kv/*/k',"
                + "'/kv/*/v']", "{'e':'Add','kv':[{'k':'have','v':99}]}")).containsExactly("3");
    }

    @Test
    void anyStepOrNoneIsAtMostOneStep() throws IOException {
        String mapping = "'constants':{'Most':9},'variables':{'have':'/have'},'rules':[{'optional':true}]";
        assertThat(runs(mapping, "{'have':0}|{'have':3}|{'have':3}|{}|{'have':6}")).containsExactly("0");
        assertThat(runs(mapping, "{'have':0}|{}|{'have':6}")).containsExactly("1");
        String ordered = mapping + ",'node':'/n','time':'/t','order':'time'";
        assertThat(runs(ordered, "{'n':'a','t':1,'have':6}|{'n':'b','t':1,'have':3}")).containsExactly("0");
        assertThat(runs(ordered, "{'n':'a','t':1,'have':6}|{'n':'b','t':1,'have':6}")).containsExactly("1");
        String named = ordered.replace("{'optional':true}", "{'action':'Add','optional':true}");
        assertThat(runs(named, "{'n':'a','t':1,'have':6}|{'n':'b','t':1,'have':3}")).containsExactly("0");
        assertThat(runs(named, "{'n':'a','t':1,'have':6}|{'n':'b','t':1,'have':6}")).containsExactly("1");
    }

    @Test
    void nothingAfterAGzipMemberIsLost() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(bytes("{'e':'Add','have':1}|{'e':'end'}|"));
        }
        byte[] member = out.toByteArray();
        assertThat(runsOfJoined(member, bytes("{'e':'Add','have':99}|"))).contains("2");
        assertThat(runsOfJoined(member, Arrays.copyOf(member, 5))).contains("2");
        assertThat(runsOfJoined(member, new byte[512])).containsExactly("0");
        assertThat(runsOfJoined(member, new byte[512], member)).containsExactly("[run 1]0", "[run 2]0");
    }

    private List<String> runsOfJoined(byte[]... parts) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        Stream.of(parts).forEach(all::writeBytes);
        return runs(NINE + "'end':{'/e':'end'},'runs':'end'", List.of(all.toByteArray()));
    }
}
