package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.result.ReplayResult;
import dev.synod.trace.reader.Mapping;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs with several runs, values that the lines give, selected elements, records over several lines, and sparse ordered logs. */
class UnpreparedLogsTest {
    private static final String STOCK = """
            EXTENDS Integers
            CONSTANT Most
            VARIABLES have, steps
            Init == have = 0 /\\ steps = 0
            Add(u) == have + u <= Most /\\ have' = have + u /\\ steps' = steps + 1
            Next == \\E u \\in 1..3 : Add(u)
            """;
    private static final String ADD = "'action':'/e','variables':{'have':'/have'},";
    private static final String NINE = ADD + "'constants':{'Most':9},";

    @TempDir
    private Path folder;

    /** Returns the name and exit status of each run; lines are separated by bars. */
    private List<String> runs(String spec, String mapping, String... logs) throws IOException {
        Path module = Files.writeString(folder.resolve("M.tla"), "---- MODULE M ----\n" + spec + "====\n");
        List<Path> files = new ArrayList<>();
        for (String log : logs) {
            files.add(Files.writeString(folder.resolve("log" + files.size()), log.replace('\'', '"').replace('|', '\n') + "\n"));
        }
        TraceFormats formats = TraceFormats.of(Mapping.of(("{'format':'synod-mapping/1'," + mapping + "}").replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8), "mapping"), Map.of());
        try (Replayer replayer = Replayer.ofModule(module).withLimits(ReplayLimits.DEFAULT.with(500, null, null, null, null))) {
            List<ReplayResult> results = replayer.replayRuns(files, files.size() > 1, formats);
            if (files.size() == 1) {
                assertThat(replayer.replay(files.get(0), formats).exitCode() == 0)
                        .isEqualTo(results.stream().allMatch(r -> r.exitCode() == 0));
            }
            return results.stream().map(result -> result.trace().replaceFirst("^[^\\[]*", "") + result.exitCode()).toList();
        }
    }

    @Test
    void eachRunStartsInTheInitialState() throws IOException {
        assertThat(runs(STOCK, NINE + "'end':{'/e':'end'},'runs':'end'",
                "{'e':'Add','have':2}|{'e':'end'}|{'e':'Add','have':5}|{'e':'end'}|{'e':'Add','have':1}"))
                .containsExactly("[run 1]0", "[run 2]1", "[run 3]0");
        assertThat(runs(STOCK, NINE + "'runs':{'delimiter':'^== (?<name>.*)'}", "== a|{'e':'Add','have':3}|== b|{'e':'Add','have':4}|== c"))
                .containsExactly("[run 1, a]0", "[run 2, b]1", "[run 3, c]3");
        assertThat(runs(STOCK, NINE + "'runs':{'first':{'/new':true}}",
                "{'e':'Add','have':3,'new':true}|{'e':'Add','have':4}|{'e':'Add','have':5,'new':true}"))
                .containsExactly("[run 1]0", "[run 2]1");
    }

    @Test
    void aMalformedLineFailsOnlyItsRun() throws IOException {
        String good = "{'e':'Add','have':2}|";
        assertThat(runs(STOCK, NINE + "'end':{'/e':'end'},'runs':'end'", good + "{'e':?}|{'e':'end'}|" + good + "{'e':'end'}|"
                + "{'e':'Add','have':5}|{'e':?}|{'e':'end'}|{'e':?}")).containsExactly("[run 1]2", "[run 2]0", "[run 3]1", "[run 4]2");
        assertThat(runs(STOCK, NINE + "'runs':{'delimiter':'^=='}", "{'e':?}|==|" + good + "==|{'e':'Add','have':1}"))
                .containsExactly("[run 1]2", "[run 2]2");
        assertThat(runs(STOCK, NINE + "'runs':{'by':'/id'}", "{'id':1,'e':'Add','have':3}|{'e':?}")).containsExactly("2");
    }

    @Test
    void aSkippedLineAfterTheLastRunIsNotLost() throws IOException {
        assertThat(runs(STOCK, NINE + "'end':{'/e':'end'},'runs':'end','skip':[{'/e':'note'}]",
                "{'e':'Add','have':2}|{'e':'end'}|{'e':'note','have':7}")).containsExactly("3");
    }

    @Test
    void aStepAfterTheEndOfEveryObjectIsNotLost() throws IOException {
        String mapping = NINE + "'end':{'/e':'end'},'runs':{'by':'/id'}";
        String ended = "{'id':1,'e':'Add','have':2}|{'id':1,'e':'end'}";
        assertThat(runs(STOCK, mapping, ended)).containsExactly("[id=1]0");
        assertThat(runs(STOCK, mapping, ended + "|{'e':'Add','have':99}")).containsExactly("2");
        String skipping = mapping + ",'skip':[{'/e':'note'}]";
        assertThat(runs(STOCK, skipping, ended + "|{'e':'note'}")).containsExactly("[id=1]0");
        assertThat(runs(STOCK, skipping, ended + "|{'e':'note','have':7}")).containsExactly("[id=1]3");
    }

    @Test
    void objectsAreSplitByAFieldAlsoAcrossLogs() throws IOException {
        String byId = NINE + "'runs':{'by':'/id'}";
        assertThat(runs(STOCK, byId, "{'id':1,'e':'Add','have':3}|{'id':2,'e':'Add','have':4}|{'id':1,'e':'Add','have':6}"))
                .containsExactly("[id=1]0", "[id=2]1");
        assertThat(runs(STOCK, byId, "{'e':'Add','have':3}")).containsExactly("2");
        assertThat(runs(STOCK, byId + ",'node':'/n','clock':'/c'", "{'id':1,'n':'a','c':{'a':1},'e':'Add','have':3}",
                "{'id':2,'n':'b','c':{'a':1,'b':1},'e':'Add','have':4}|{'id':1,'n':'b','c':{'a':1,'b':2},'e':'Add','have':6}"))
                .containsExactly("[id=1]0", "[id=2]1");
    }

    @Test
    void aClockMayCountALineOfAnotherObjectThatIsNoStep() throws IOException {
        String mapping = NINE + "'runs':{'by':'/id'},'node':'/n','clock':'/c','skip':[{'/e':'note'}],'end':{'/e':'end'}";
        String ofB = "{'id':2,'n':'b','c':{'a':%d,'b':1},'e':'Add','have':2}";
        for (String kind : List.of("note", "end")) {
            String ofA = "{'id':1,'n':'a','c':{'a':1},'e':'Add','have':3}|{'id':1,'n':'a','c':{'a':2},'e':'" + kind + "'}";
            assertThat(runs(STOCK, mapping, ofA, ofB.formatted(2))).containsExactly("[id=1]0", "[id=2]0");
            assertThat(runs(STOCK, mapping, ofA, ofB.formatted(3)).get(1)).doesNotEndWith("0");
        }
        assertThat(runs(STOCK, mapping, "{'id':1,'n':'a','c':true,'e':'Add','have':3}")).containsExactly("[id=1]2");
    }

    @Test
    void aSpaceAfterADelimiterDoesNotJoinTwoRuns() throws IOException {
        assertThat(runs(STOCK, NINE + "'text':'skip','runs':{'delimiter':'^==$'}", "==|{'e':'Add','have':3}|== |{'e':'Add','have':6}"))
                .containsExactly("[run 1]0", "[run 2]1");
    }

    @Test
    void goVectorLogsHaveRunsInEitherOrderOfTheirLines() throws IOException {
        String mapping = "'log':'shiviz','runs':{'delimiter':'^==$'},'constants':{'Most':9},"
                + "'variables':{'have':{'at':'/event','type':'Int'}}";
        for (String log : List.of("==|a {'a':1}|3|==|a {'a':1}|6", "==|3|a {'a':1}|==|6|a {'a':1}", "|a {'a':1} |3|== |a {'a':1} |6",
                "==|a {'a':1}|\033[32m3\033[0m|\uFEFF==|a {'a':1}|6", "==\ra {'a':1}\r3\r==\ra {'a':1}\r6")) {
            assertThat(runs(STOCK, mapping, log)).as(log).containsExactly("[run 1]0", "[run 2]1");
        }
        String anyStep = "'log':'shiviz','runs':{'delimiter':'^==$'},'constants':{'Most':9},'rules':[{'action':'Add'}],'ignore':['']";
        assertThat(runs(STOCK, anyStep, "a {'a':1}|x|==|b {'b':1}|x")).containsExactly("[run 1]0", "[run 2]0");
        assertThat(runs(STOCK, anyStep, "a {'a':1}|==|b {'b':1}|x")).containsExactly("2");
    }

    @Test
    void eachRunGivesItsConstantsAndItsFirstState() throws IOException {
        String mapping = ADD + "'runs':{'start':{'/e':'boot'}},'constants':{'Most':{'#first':'/most','else':3}},'start':'mid-run',"
                + "'initial':{'have':{'#setup':'/have'},'*':'init'}";
        assertThat(runs(STOCK, mapping, "{'e':'boot','most':9,'have':6}|{'e':'Add','have':9}|{'e':'boot','most':8,'have':6}|"
                + "{'e':'Add','have':9}|{'e':'boot','have':1}|{'e':'Add','have':3}|{'e':'boot'}|{'e':'Add','have':1}"))
                .containsExactly("[run 1]0", "[run 2]1", "[run 3]0", "[run 4]2");
    }

    @Test
    void setupEndsAtTheFirstStepOfEachNode() throws IOException {
        String spec = """
                EXTENDS Integers
                CONSTANT Node
                VARIABLE term
                Init == term = [n \\in Node |-> 0]
                Tick(n) == term' = [term EXCEPT ![n] = @ + 1]
                Next == \\E n \\in Node : Tick(n)
                """;
        String mapping = "'node':'/n','self':'n','action':{'at':'/e','names':{'boot':'Tick'}},'setup':{'/e':'boot'},"
                + "'variables':{'term':{'at':'/t','as':'node'}},'constants':{'Node':{'#all':['/n','/peers/*']}}";
        String initial = ",'start':'mid-run','initial':{'term':{'#setup':'/t','by':'/n'},'*':'init'}";
        String log = "{'n':'a','e':'boot','t':4,'peers':['c']}|{'n':'a','e':'Tick','t':5}|{'n':'b','e':'boot','t':7}|"
                + "{'n':'b','e':'Tick','t':8}";
        assertThat(runs(spec, mapping + initial, log + "|{'n':'a','e':'boot','t':6}")).containsExactly("0");
        assertThat(runs(spec, mapping + initial, log + "|{'n':'a','e':'boot','t':4}")).containsExactly("1");
        assertThat(runs(spec, mapping, "{'n':'a','e':'boot','t':4}|{'n':'a','e':'Tick','t':1}")).containsExactly("3");
    }

    @Test
    void anElementIsSelectedByItsContent() throws IOException {
        String mapping = "'constants':{'Most':9},'action':'/kv/[k=e]/v','variables':{'have':'/kv/%s[k=have]/v'}";
        String twice = "{'kv':[{'k':'have','v':7},{'k':'e','v':'Add'},{'k':'have','v':2}]}";
        assertThat(runs(STOCK, mapping.formatted("last") + ",'ignore':['/kv/*[k=have]']", twice)).containsExactly("0");
        assertThat(runs(STOCK, mapping.formatted("first") + ",'ignore':['/kv/*[k=have]']", twice)).containsExactly("1");
        assertThat(runs(STOCK, mapping.formatted(""), twice)).containsExactly("2");
        assertThat(runs(STOCK, mapping.formatted(""), "{'kv':[{'k':'e','v':'Add'},{'k':'have','v':2}]}")).containsExactly("0");
        assertThat(runs(STOCK, mapping.formatted(""), "{'kv':[{'k':'e','v':'Add'},{'k':'hav','v':9}]}")).containsExactly("2");
    }

    @Test
    void aRecordSpansLinesAndHidesNoStep() throws IOException {
        String mapping = NINE + "'multiline':'^\\\\d','pattern':'do (?<e>\\\\w+)\\\\n  have (?<have>\\\\d+)'";
        assertThat(runs(STOCK, mapping, "1 do Add|  have 2|2 do Add|  have 5")).containsExactly("0");
        assertThat(runs(STOCK, mapping, "1 do Add|  have 2|2 do Add|  have 6")).containsExactly("1");
        assertThat(runs(STOCK, mapping, "1 do Add|  have 2|x do Add|  have 9")).containsExactly("2");
        assertThat(runs(STOCK, NINE + "'multiline':'^\\\\d','prefix':true", "1 {|'e':'Add',|'have':2}|2 {'e':'Add',|'have':6}"))
                .containsExactly("1");
    }

    @Test
    void sparseLogsAreSearchedDepthFirstInEveryOrder() throws IOException {
        String spec = """
                EXTENDS Sequences, Integers
                VARIABLES rolls, open
                Init == rolls = <<>> /\\ open = FALSE
                Roll == open /\\ \\E d \\in 1..6 : rolls' = Append(rolls, d) /\\ UNCHANGED open
                Open == open' = TRUE /\\ UNCHANGED rolls
                Next == Roll \\/ Open
                """;
        String mapping = "'action':'/e','node':'/n','time':{'at':'/t','skew':5}";
        String rolls = IntStream.range(0, 30).mapToObj(t -> "{'n':'a','e':'Roll','t':" + t + "}").collect(Collectors.joining("|"));
        String open = "{'n':'b','e':'Open','t':%d}";
        assertThat(runs(spec, mapping, rolls, open.formatted(3))).containsExactly("0");
        assertThat(runs(spec, mapping + ",'order':'time'", rolls + "|" + open.formatted(3))).containsExactly("0");
        assertThat(runs(spec, mapping, rolls, open.formatted(9))).containsExactly("1");
    }
}
