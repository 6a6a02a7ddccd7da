package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import dev.synod.junit.Conforms;
import dev.synod.junit.TraceRecorder;
import dev.synod.replay.source.SpecFolders;
import dev.synod.web.step.Session;
import dev.synod.web.step.StepTarget;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;

/** One failure has its rule and its cause, however the trace is read and wherever the result is shown. */
@Tag("sweep")
@NullMarked
class EveryRouteTest {
    /** Constants, because annotations name them. */
    private static final String DIR = "target/every-route/";
    private static final String MODULE = DIR + "Orders.tla";
    private static final String RULE = "IsOpen: Only an open order can be paid.";
    private static final String FACT = "phase[1] = \"cancelled\"";
    /** Event 3 changes the variable again, for another order. */
    private static final List<String> ACTIONS = List.of("Pay", "Cancel", "Pay", "Pay");
    private static final List<Integer> ORDERS = List.of(2, 1, 3, 1);

    private static String lines(BiFunction<Integer, String, String> line) {
        return IntStream.range(0, ACTIONS.size()).mapToObj(i -> line.apply(i + 1, ACTIONS.get(i)) + "\n")
                .collect(Collectors.joining());
    }

    private static int order(int event) {
        return ORDERS.get(event - 1);
    }

    private static void write(String name, String text) throws IOException {
        Files.writeString(Path.of(DIR, name), text.replace('\'', '"'));
    }

    private static void mapping(String name, String keys) throws IOException {
        write(name + ".mapping.json",
                "{'format':'synod-mapping/1','spec':'Orders','action':'/e','arguments':{'*':{'o':'/o'}}" + keys + "}");
    }

    @BeforeAll
    static void writeFiles() throws IOException {
        Files.createDirectories(Path.of(DIR));
        Files.writeString(Path.of(MODULE), """
                ---- MODULE Orders ----
                EXTENDS Naturals
                VARIABLE phase
                Init == phase = [o \\in 1..3 |-> "new"]
                \\* Only an open order can be paid.
                IsOpen(o) == phase[o] = "new"
                Pay(o) == IsOpen(o) /\\ phase' = [phase EXCEPT ![o] = "paid"]
                Cancel(o) == phase[o] = "new" /\\ phase' = [phase EXCEPT ![o] = "cancelled"]
                Next == \\E o \\in 1..3 : Pay(o) \\/ Cancel(o)
                ====
                """);
        String header = "{'format':'synod-trace/1','spec':'Orders','constants':{},'observed':[]}\n";
        String event = "{'n':%d,'node':'%s','clock':{%s},'action':'%s','args':{'o':%d},'state':{}}";
        write("own.ndjson", header + lines((n, action) -> event.formatted(n, "a", "'a':" + n, action, order(n)))
                + "{'end':true,'events':4}\n");
        write("a.ndjson", header + event.formatted(1, "a", "'a':1", "Pay", 2) + "\n"
                + event.formatted(2, "a", "'a':2", "Cancel", 1) + "\n{'end':true,'events':2}\n");
        write("b.ndjson", header + event.formatted(1, "b", "'a':2,'b':1", "Pay", 3) + "\n"
                + event.formatted(2, "b", "'a':2,'b':2", "Pay", 1) + "\n{'end':true,'events':2}\n");
        try (OutputStream zipped = new GZIPOutputStream(Files.newOutputStream(Path.of(DIR, "own.ndjson.gz")))) {
            zipped.write(Files.readString(Path.of(DIR, "own.ndjson")).getBytes(StandardCharsets.UTF_8));
        }
        write("written.txt", lines((n, action) -> action + "(o = " + order(n) + ")"));

        String json = lines((n, action) -> "{'e':'%s','o':%d,'id':7,'t':%d,'p':'a'}".formatted(action, order(n), n));
        write("json.log", json);
        mapping("json", ",'ignore':['']");
        mapping("runs", ",'ignore':[''],'runs':{'by':'/id'}");
        mapping("time", ",'ignore':[''],'node':'/p','time':'/t','order':'time'");
        mapping("time-runs", ",'ignore':[''],'node':'/p','time':'/t','order':'time','runs':{'by':'/id'}");
        write("app.log.1", json.lines().limit(3).collect(Collectors.joining("\n", "", "\n")));
        write("app.log", json.lines().skip(3).collect(Collectors.joining("\n", "", "\n")));
        mapping("rotated", ",'ignore':[''],'rotated':true");
        String indented = json.strip().replace("}\n", "\n},\n");
        write("array.json", "[\n" + indented + "\n]\n");
        write("batch.json", "{\n'events': [\n" + indented + "\n]}\n");
        mapping("batch", ",'ignore':[''],'records':'/events/*'");
        mapping("batch-runs", ",'ignore':[''],'records':'/events/*','runs':{'by':'/id'}");
        write("logfmt.log", lines((n, action) -> "e=" + action + " o=" + order(n)));
        mapping("logfmt", ",'log':'logfmt'");
        write("text.log", lines((n, action) -> action + " of " + order(n)));
        mapping("text", ",'log':'regex','pattern':'(?<e>[A-Za-z]+) of (?<o>[0-9])'");
        write("tla.log", lines((n, action) -> "[e |-> '" + action + "', o |-> " + order(n) + "]"));
        mapping("tla", ",'log':'tla'");
        write("edn.log", lines((n, action) -> "{:e '" + action + "' :o " + order(n) + "}"));
        mapping("edn", ",'log':'edn'");
        write("states.itf.json", """
                {'vars':['phase','e','o'],
                 'states':[
                  {'e':'Pay','o':1,'phase':['new','new','new']},
                  {'e':'Pay','o':2,'phase':['new','paid','new']},
                  {'e':'Cancel','o':1,'phase':['cancelled','paid','new']},
                  {'e':'Pay','o':3,'phase':['cancelled','paid','paid']},
                  {'e':'Pay','o':1,'phase':['paid','paid','paid']}]}
                """);
        mapping("itf", ",'log':'itf','variables':{'phase':'/phase'}");
    }

    private static List<String> command(String name, String files, String mapping, String... more) {
        List<String> words = new ArrayList<>(List.of(name));
        for (String word : files.split(" ")) {
            words.add(word.startsWith("--") ? word : DIR + word);
        }
        words.addAll(List.of("--spec", MODULE));
        if (!mapping.isEmpty()) {
            words.addAll(List.of("--mapping", DIR + mapping + ".mapping.json"));
        }
        words.addAll(List.of(more));
        return words;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            own.ndjson                | ''         | 3 | 5
            own.ndjson.gz             | ''         | 3 | 5
            own.ndjson --follow       | ''         | 3 | 5
            own.ndjson --by=o         | ''         | 3 | 5
            a.ndjson b.ndjson --merge | ''         | 3 | 3
            written.txt               | ''         | 2 | 4
            json.log                  | json       | 2 | 4
            json.log                  | runs       | 2 | 4
            json.log                  | time       | 2 | 4
            json.log                  | time-runs  | 2 | 4
            app.log                   | rotated    | 2 | 4
            array.json                | json       | 4 | 8
            batch.json                | batch      | 5 | 9
            batch.json                | batch-runs | 5 | 9
            logfmt.log                | logfmt     | 2 | 4
            text.log                  | text       | 2 | 4
            tla.log                   | tla        | 2 | 4
            edn.log                   | edn        | 2 | 4
            states.itf.json           | itf        | 5 | 7
            """)
    void theCommandShowsThemWithTheirLines(String files, String mapping, int causeLine, int line) throws IOException {
        assertThat(CommandRun.of(command("replay", files, mapping, "--incomplete")).ending(1))
                .contains(":" + line + ": the trace leaves", RULE, FACT + " since event 2");

        String json = CommandRun.of(command("replay", files, mapping, "--incomplete", "--json")).out();
        JsonNode divergence = Json.MAPPER.readTree(json).findValue("divergence");
        assertThat(divergence.get("rule").asString()).isEqualTo(RULE);
        assertThat(divergence.at("/causes/0/text").asString()).isEqualTo(FACT);
        assertThat(divergence.at("/causes/0/since/line").asInt()).isEqualTo(causeLine);
    }

    @ParameterizedTest
    @CsvSource({"own.ndjson, ''", "json.log, json", "json.log, runs", "batch.json, batch", "states.itf.json, itf"})
    void theReportShowsThem(String file, String mapping) throws IOException {
        CommandRun.of(command("report", file, mapping, "--specs", DIR, "--out", DIR + "page" + mapping));
        assertThat(Files.readString(Path.of(DIR, "page" + mapping, "index.html"))).contains(RULE, "since event 2");
    }

    @Test
    void aConversionThatFailsShowsThem() {
        CommandRun run = CommandRun.of(command("convert", "own.ndjson", "", "--to", "itf", "--out", DIR + "out.json"));
        assertThat(run.out() + run.err()).contains(RULE, FACT + " since event 2");
    }

    @Test
    void theStepperShowsThem() throws IOException {
        Session session = new Session(StepTarget.of(DIR + "own.ndjson", new StepTarget.Options(null, null, null,
                new SpecFolders(List.of(Path.of(DIR))), List.of(), List.of(), null, Map.of(), null)));
        JsonNode failure = session.execute(JsonNodeFactory.instance.objectNode().put("command", "view"))
                .findValue("failure");
        assertThat(failure.get("rule").asString()).isEqualTo(RULE);
        assertThat(failure.get("causes").findValuesAsString("n")).containsExactly("2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"own", "mapped", "runs"})
    void aTestShowsThem(String method) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectMethod(Annotated.class, method, TraceRecorder.class.getName()))
                .build(), listener);
        assertThat(listener.getSummary().getFailures().get(0).getException().getMessage())
                .contains(RULE, FACT + " since event 2");
    }

    static class Annotated {
        @Test
        @Conforms(module = MODULE)
        void own(TraceRecorder recorder) throws IOException {
            Files.write(recorder.file(), Files.readAllBytes(Path.of(DIR, "own.ndjson")));
        }

        @Test
        @Conforms(module = MODULE, mapping = DIR + "json.mapping.json", incomplete = true)
        void mapped(TraceRecorder recorder) throws IOException {
            Files.write(recorder.file(), Files.readAllBytes(Path.of(DIR, "json.log")));
        }

        @Test
        @Conforms(module = MODULE, mapping = DIR + "runs.mapping.json", incomplete = true)
        void runs(TraceRecorder recorder) throws IOException {
            mapped(recorder);
        }
    }
}
