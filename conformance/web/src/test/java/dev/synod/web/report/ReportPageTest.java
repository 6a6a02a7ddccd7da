package dev.synod.web.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.synod.audit.LastResults;
import dev.synod.audit.measure.MessageBench;
import dev.synod.audit.mutation.Explanation;
import dev.synod.audit.mutation.MutationReport;
import dev.synod.audit.mutation.MutationReport.Row;
import dev.synod.audit.mutation.MutationReport.Side;
import dev.synod.audit.mutation.MutationReport.Status;
import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.check.Checker;
import dev.synod.check.RunOptions;
import dev.synod.explore.Algorithm;
import dev.synod.explore.Mutants;
import dev.synod.explore.RecordedTraces;
import dev.synod.explore.explorer.Explorer;
import dev.synod.files.Json;
import dev.synod.replay.TraceFormats;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.spec.manifest.ModelFinder;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.w3c.dom.Document;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The page in a real browser. The trace with the planted bug is the one of the README. */
@Tag("sweep")
class ReportPageTest {
    private static final Path ROOT = Path.of("..", "..").toAbsolutePath().normalize();
    private static final Path SPECS = ROOT.resolve("specs");
    private static final String MUTANT = "winsWithASmallerIdentity";
    private static final String SENDER = "letsSmallerIdentitiesPass";
    private static final int MANY = 100_000;

    @TempDir
    static Path temp;

    private static Path downloads;
    private static Path page;
    private static Path large;
    private static Browser browser;

    @BeforeAll
    static void makeThePages() throws IOException, InterruptedException {
        downloads = Files.createDirectory(temp.resolve("downloads"));
        browser = Browser.start(downloads);
        Path work = temp.resolve("work");
        Path bug = temp.resolve("bug.ndjson");
        run(Mutants.named("synod", "votesBelowItsPromise").algorithm(), "loss=0.1,duplication=0.3,delay=1..60", 2_000, bug);
        new Checker(CheckSettings.defaults(work).with(RunOptions.DEFAULTS.withCoverage()), CheckListener.NONE)
                .run(ModelFinder.filter(ModelFinder.models(SPECS), List.of("chang-roberts/MCChangRobertsUnfair", "synod/MCSynodB3")));
        new LastResults(work, SPECS).record(Explorer.of(Mutants.named("chang-roberts", MUTANT).algorithm(), specs()).tlc(false).run(), MUTANT);
        new LastResults(work, SPECS).record("chang-roberts", mutation());
        new LastResults(work, SPECS).record(new MessageBench(List.of(2, 4, 12), 6, 1)
                .measure(Algorithms.named("chang-roberts"), "election", line -> { }));
        page = Report.of(SPECS).recorded(ROOT.resolve("traces")).traces(List.of(bug)).algorithms(List.of("synod", "chang-roberts"))
                .work(work).gather(line -> { }).write(temp.resolve("page"));
        Path many = temp.resolve("many.ndjson");
        run(Algorithms.named("ricart-agrawala"), "delay=1..20", MANY, many);
        Path other = temp.resolve("other");
        new LastResults(other, SPECS).record(Explorer.of(Mutants.named("chang-roberts", SENDER).algorithm(), specs()).tlc(false).run(), SENDER);
        large = Report.of(SPECS).traces(List.of(many)).algorithms(List.of("ricart-agrawala", "chang-roberts")).work(other).gather(line -> { })
                .write(temp.resolve("large"));
    }

    /** A mutation with all that can come of a mutant. */
    private static MutationReport mutation() {
        return new MutationReport("chang-roberts/ChangRoberts", List.of(
                new Row(Side.SPEC, "Forward: < to =<", "Line 1", Status.CAUGHT, "replay", "accepts event 7", null),
                new Row(Side.SPEC, "Elect: drop UNCHANGED", "Line 2", Status.SURVIVES, null, "", null),
                new Row(Side.SPEC, "Init: 0 to 1", "Line 3", Status.SURVIVES, null, "",
                        new Explanation(Explanation.Kind.EQUIVALENT, "Nobody reads it.")),
                new Row(Side.SPEC, "Pass: 1 to 2", "Line 4", Status.SURVIVES, null, "",
                        new Explanation(Explanation.Kind.GAP, "No model has it.")),
                new Row(Side.SPEC, "Next: never Pass", "Line 5", Status.UNDECIDED, null, "model: 5 minutes were not enough", null),
                new Row(Side.CODE, MUTANT, "Forward", Status.CAUGHT, "replay", "rejects event 3", null)), List.of());
    }

    private static SpecFolders specs() {
        return new SpecFolders(List.of(SPECS));
    }

    private static <S extends Record, M> void run(AlgorithmProvider<S, M> algorithm, String faults, long steps, Path file)
            throws IOException {
        Simulation<S, M> simulation = Simulation.of(algorithm).nodes(3).seed(3).steps(steps);
        simulation.faults(FaultPlan.parse(faults, simulation.ensemble()));
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            assertThat(simulation.record(out).events()).isEqualTo(steps);
        }
    }

    @AfterAll
    static void close() {
        if (browser != null) {
            browser.close();
        }
    }

    @Test
    void aMessageThatValidationHasInferredIsDrawnAsReceived() throws IOException {
        Path trace = Files.writeString(temp.resolve("inferred.ndjson"), """
                {"format":"synod-trace/1","spec":"paxos/Paxos","null":"NONE","self":"p","observed":[],"constants":{\
                "Node":{"#set":["a","b"]},"Proposer":{"#set":["a"]},"Acceptor":{"#set":["b"]},"Learner":{"#set":["a"]},\
                "Id":{"#map":[["a",0],["b",1]]},"Value":{"#set":["A"]}}}
                {"n":1,"node":"a","action":"Prepare","args":{"r":0}}
                {"n":2,"node":"b","action":"ReceivePrepare"}
                {"end":true,"events":2}
                """);
        Path drawn = Report.of(SPECS).traces(List.of(trace)).work(temp.resolve("none")).gather(line -> { }).write(temp.resolve("inferred"));
        browser.open(drawn, "").untilText(".inspector", "Event 1");
        assertThat(browser.all(".spacetime .message")).hasSize(1);
        assertThat(browser.text(".inspector")).doesNotContain("received by no event");
    }

    @Test
    void aLessonShowsItsGraph() {
        browser.open(page, "learn/chang-roberts").until("the ring is drawn", b -> !b.all(".happening .topology .link path").isEmpty());
        assertThat(browser.one(".happening .topology svg").getDomAttribute("aria-label")).startsWith("The graph: ");
    }

    @BeforeEach
    void onADesk() {
        browser.size(1280, 900);
        browser.prefers("light");
    }

    @Test
    void opensWithTheDivergenceAndSaysWhichMessageBrokeWhichRule() throws IOException {
        browser.open(page, "").untilText("h1", "bug.ndjson").untilText(".inspector", "Event 52").untilText(".causes", "since");
        assertThat(browser.text("#verdict")).isEqualTo("Event 52 is a step that the specification does not allow");
        assertThat(browser.text(".story")).contains("p1 took the step ReceiveBeginBallot, on a message that p2 sent in event 29")
                .contains("m.bal = nextBal[p]", "1 = 2 is false", "since event 31: ReceiveNextBallot at p1, line 32")
                .contains("Asked for its vote, p votes if this is the very ballot that it promised to wait for")
                .contains("SendNextBallot(p = \"p1\")");
        assertThat(browser.text(".story .module .line.false")).contains("m.bal = nextBal[p]")
                .startsWith(Long.toString(lineOf("  /\\ m.bal = nextBal[p]", SPECS.resolve("paxos/synod/Synod.tla"))));
        assertThat(browser.all(".story .module .line.holds")).hasSize(2);
        assertThat(browser.one(".row.selected").getDomAttribute("aria-label")).startsWith("event 52 at p1: ReceiveBeginBallot")
                .endsWith("not allowed by the specification");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void theFirstScreenHasTheCauseAndOneClickUnfoldsTheRest() {
        browser.size(1366, 768);
        browser.open(page, "").untilText(".inspector", "Event 52").untilText(".diagram", "NextBallot");
        assertThat(Labels.inView(browser, ".row .n")).isEqualTo(List.of("21", "29", "31", "52"));
        assertThat(Labels.inView(browser, ".rule")).isEqualTo(List.of("m.bal = nextBal[p]"));
        assertThat(browser.text("#event-30")).contains("nextBal[p1] = 2");
        assertThat(browser.all(".message-name")).extracting(WebElement::getText).containsExactlyInAnyOrder("NextBallot", "BeginBallot");
        assertThat(Labels.collisions(browser)).isEmpty();
        assertThat(Geometry.of(browser)).isEqualTo(new Geometry.Seen(2, 0, List.of()));

        browser.click(".fold");
        browser.until("the first events are shown", b -> !b.all("#event-0").isEmpty() && b.all(".fold").isEmpty());
        assertThat(browser.all(".message-name")).isNotEmpty();
        assertThat(Labels.collisions(browser)).isEmpty();
        browser.click("[name=fold]");
        browser.until("they are folded again", b -> b.all(".row").size() == 4);
        assertThat(browser.complaints()).isEmpty();
    }

    /** A guard on a set, a condition of an assignment, and a guard that reads a channel through an operator. */
    @ParameterizedTest
    @CsvSource({"mutex/lamport-mutex/enters-on-replies-alone, 3 5 14", "time/chandy-lamport/records-behind-the-marker, 3 9 12 18",
        "traversal/gallager-humblet-spira/names-by-level, 5 6"})
    void otherFailuresOpenWithTheirCauses(String run, String events) throws IOException {
        Path drawn = Report.of(SPECS).traces(List.of(withoutMessages(run))).work(temp.resolve("none"))
                .gather(line -> { }).write(temp.resolve("cause"));
        browser.size(1366, 768);
        browser.open(drawn, "").untilText(".inspector", "Not allowed");
        assertThat(Labels.inView(browser, ".causal .row .n")).isEqualTo(List.of(events.split(" ")));
        assertThat(Labels.inView(browser, ".rule")).hasSize(1);
        assertThat(Labels.collisions(browser)).isEmpty();
    }

    /** With its messages, a wrong one is rejected at its sender, before any guard reads it. */
    private Path withoutMessages(String run) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line : Files.readAllLines(ROOT.resolve("traces/" + run + ".ndjson"))) {
            lines.add(((ObjectNode) Json.MAPPER.readTree(line)).remove(List.of("network", "sent")).toString());
        }
        return Files.write(Files.createTempFile(temp, "run", ".ndjson"), lines);
    }

    @Test
    void aRuleWithASentenceOpensWithItAndFoldsItsFormula() throws IOException {
        Path drawn = Report.of(SPECS).traces(List.of(ROOT.resolve("traces/paxos/any-raft/ignores-the-logs.ndjson")))
                .work(temp.resolve("none")).gather(line -> { }).write(temp.resolve("sentence"));
        browser.open(drawn, "").untilText(".causal", "breaks LeaderIsUpToDate");
        assertThat(browser.text("#verdict + p")).startsWith("LeaderIsUpToDate: A ");
        assertThat(browser.text(".story")).contains("since event").doesNotContain("\\A ", "\\E ");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void theReportOfOneAlgorithmOpensWithItsClaims() throws IOException {
        Path one = Report.of(SPECS).recorded(temp.resolve("none")).algorithms(List.of("synod")).work(temp.resolve("none"))
                .gather(line -> { }).write(temp.resolve("one"));
        browser.size(1366, 768);
        browser.open(one, "").untilText("h1", "synod");
        assertThat(Labels.inView(browser, ".about, .not-run, .claims tbody tr").toString())
                .contains("chooses one decree", "synod audit synod", "Spec => []Consistency");
    }

    private static long lineOf(String text, Path file) throws IOException {
        return Files.readAllLines(file).indexOf(text) + 1;
    }

    /** What need not have been evaluated gets no tick: the other arm of an IF, a disjunct, a definition of a LET. */
    @Test
    void ticksOnlyConjunctsThatHold() throws IOException {
        String script = Files.readString(Path.of("src", "main", "resources", "dev", "synod", "web", "report", "trace.js"));
        int from = script.indexOf("function linesThatHold(");
        String function = script.substring(from, script.indexOf("\n}\n", from) + 3);
        List<String> text = """
                A(p) ==
                  /\\ one
                  /\\ IF /\\ c
                        /\\ d
                     THEN /\\ x
                          /\\ y
                     ELSE /\\ u
                          /\\ v
                          /\\ w
                  /\\ \\/ k
                     \\/ /\\ l
                        /\\ m
                  /\\ LET q ==
                         /\\ q1
                         /\\ q2
                     IN  /\\ r
                         /\\ s
                  /\\ last""".lines().toList();
        Map.of(6, List.of(2), 9, List.of(8, 2), 12, List.of(3, 2), 17, List.of(10, 3, 2), 18, List.of(13, 10, 3, 2))
                .forEach((line, ticked) -> assertThat(browser.run(function + """
                        return linesThatHold(arguments[0].map(text => ({ text, comment: false })), 1,
                            { line: arguments[1], column: arguments[2] }).join()""", text, line, text.get(line - 1).length()))
                        .as("line %d is false", line)
                        .isEqualTo(ticked.stream().map(String::valueOf).collect(Collectors.joining(","))));
    }

    @Test
    void showsWhatAStepChangedThatViolatesAProperty() throws IOException {
        Path folder = Files.createDirectories(temp.resolve("count"));
        Path specs = Files.createDirectories(folder.resolve("specs").resolve("count"));
        Files.writeString(specs.resolve("Count.tla"), """
                ---- MODULE Count ----
                EXTENDS Naturals
                VARIABLES x, y
                Init == x = 0 /\\ y = 0
                Up == x' = x + 1 /\\ UNCHANGED y
                Next == Up
                Small == x < 2 /\\ y = 0
                ====
                """);
        Path trace = Files.writeString(folder.resolve("up.ndjson"), """
                {"format":"synod-trace/1","spec":"count/Count","constants":{},"observed":[],"shared":["x","y"]}
                {"n":1,"node":"p","action":"Up","state":{"x":1}}
                {"n":2,"node":"p","action":"Up","state":{"x":2}}
                {"end":true,"events":2}
                """);
        Path cfg = Files.writeString(folder.resolve("count.cfg"), "INIT Init\nNEXT Next\nINVARIANT Small\n");
        Path violated = Report.of(folder.resolve("specs")).traces(List.of(trace)).work(folder)
                .formats(TraceFormats.OWN, SpecConfiguration.read(cfg)).gather(line -> { }).write(folder.resolve("page"));
        browser.open(violated, "").untilText(".verdict", "Small is violated");
        assertThat(browser.text(".changes")).contains("before after", "x 1 2").doesNotContain("y");
        assertThat(browser.complaints()).isEmpty();
    }

    /** Which variable it is nobody says: it holds nodes for each node, and tells more than who is linked with whom. */
    @Test
    void drawsWhoWaitsForWhomAfterEachEvent() throws IOException {
        Path folder = Files.createDirectories(temp.resolve("wait"));
        Path specs = Files.createDirectories(folder.resolve("specs").resolve("wait"));
        Files.writeString(specs.resolve("Wait.tla"), """
                ---- MODULE Wait ----
                CONSTANT P
                VARIABLES asked, adjacent, awaits
                Init == asked = [p \\in P |-> FALSE] /\\ adjacent = [p \\in P |-> P \\ {p}] /\\ awaits = [p \\in P |-> {}]
                Ask(p, q) == /\\ awaits' = [awaits EXCEPT ![p] = @ \\cup {q}]
                             /\\ asked' = [asked EXCEPT ![p] = TRUE]
                             /\\ UNCHANGED adjacent
                Next == \\E p, q \\in P : Ask(p, q)
                ====
                """);
        Path trace = Files.writeString(folder.resolve("asks.ndjson"), """
                {"format":"synod-trace/1","spec":"wait/Wait","constants":{"P":{"#set":["p1","p2","p3"]}},"observed":["asked"]}
                {"n":1,"node":"p1","action":"Ask","args":{"p":"p1","q":"p2"},"state":{"asked":true}}
                {"n":2,"node":"p2","action":"Ask","args":{"p":"p2","q":"p3"},"state":{"asked":true}}
                {"n":3,"node":"p3","action":"Ask","args":{"p":"p3","q":"p2"},"state":{"asked":true}}
                {"n":4,"node":"p1","action":"Ask","args":{"p":"p1","q":"p1"},"state":{"asked":true}}
                {"end":true,"events":4}
                """);
        Path waits = Report.of(folder.resolve("specs")).traces(List.of(trace)).work(folder).gather(line -> { })
                .write(folder.resolve("page"));
        browser.open(waits, "trace/asks/event/1").untilText(".inspector", "Event 1");
        assertThat(browser.one(".graph svg").getDomAttribute("aria-label")).isEqualTo("awaits: p1 \u2192 p2");
        assertThat(browser.all(".graph .cycle")).isEmpty();
        // p1 and p2 are connected, and p3 is alone.
        List<String> colours = browser.all(".graph .node circle").stream().map(node -> node.getDomAttribute("style")).toList();
        assertThat(colours.get(0)).contains("fill").isEqualTo(colours.get(1));
        assertThat(colours.get(2)).isNullOrEmpty();
        assertThat(browser.all(".graph option")).extracting(WebElement::getText).containsExactly("awaits", "adjacent");
        browser.open(waits, "trace/asks/event/3").untilText(".inspector", "Event 3");
        assertThat(browser.one(".graph svg").getDomAttribute("aria-label"))
                .isEqualTo("awaits: p1 \u2192 p2, p2 \u2192 p3, p3 \u2192 p2; in a circle: p2 \u2192 p3, p3 \u2192 p2");
        assertThat(browser.all(".graph .cycle")).hasSize(2);
        // The root of a tree may be its own parent, and that is no circle.
        browser.open(waits, "trace/asks/event/4").untilText(".inspector", "Event 4");
        assertThat(browser.all(".graph .self")).hasSize(1);
        assertThat(browser.one(".graph svg").getDomAttribute("aria-label")).endsWith("in a circle: p2 \u2192 p3, p3 \u2192 p2");
        assertThat(browser.complaints()).isEmpty();
    }

    /** In rounds an event receives from several: from one general to three, and from each of these to the two others. */
    @Test
    void drawsEveryMessageOfARound() throws IOException {
        Path rounds = Report.of(temp.resolve("nowhere")).traces(List.of(ROOT.resolve("traces/agreement/oral-messages/loyal.ndjson")))
                .work(temp).gather(line -> { }).write(temp.resolve("rounds"));
        browser.open(rounds, "").untilText(".inspector", "Event 1");
        assertThat(browser.all(".spacetime .message")).hasSize(9);
        assertThat(browser.complaints()).isEmpty();
    }

    /** The run that shows what an algorithm gives up is marked, and can be followed: to two decisions, or round and round. */
    @Test
    void drawsWhatCanStillBeDecidedAndTheRunThatGivesSomethingUp() throws Exception {
        Path work = temp.resolve("valences");
        for (String name : List.of("set-agreement", "paxos")) {
            AlgorithmProvider<?, ?> algorithm = Algorithms.named(name);
            new LastResults(work, SPECS).record(Explorer.of(algorithm, specs()).model(algorithm.valenceModel()).valences());
        }
        Path valences = Report.of(SPECS).algorithms(List.of("set-agreement", "paxos")).work(work).gather(line -> { })
                .write(temp.resolve("valence"));
        String on = ".inspector p button:nth-of-type(2)";

        browser.open(valences, "algorithm/set-agreement").untilText("main", "gives up agreement");
        browser.open(valences, "valence/set-agreement").untilText("h1", "set-agreement gives up agreement");
        assertThat(browser.text(".inspector h3")).isEqualTo("bivalent the initial configuration");
        assertThat(browser.text(".inspector")).contains("0 can be decided in", "1 can be decided in");
        int steps = 0;
        for (; browser.one(on).isEnabled(); steps++) {
            browser.click(on);
        }
        assertThat(steps).isEqualTo(browser.all("path.run").size()).isPositive();
        assertThat(browser.text(".inspector")).contains("Decided: 0 and 1");

        browser.open(valences, "valence/paxos").untilText("h1", "paxos gives up termination");
        int drawn = browser.all("path.run:not(.back)").size();
        for (int i = 0; i < drawn; i++) {
            browser.click(on);
            assertThat(browser.text(".inspector h3")).startsWith("bivalent");
        }
        assertThat(browser.text(".inspector h3")).isEqualTo("bivalent after " + drawn + " steps");
        browser.click(on);
        assertThat(browser.text(".inspector h3")).as("the loop leads back up").isNotEqualTo("bivalent after " + drawn + " steps");
        assertThat(browser.one(on).isEnabled()).as("it has no end").isTrue();
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void stepsThroughTheEventsByKeyboard() {
        browser.open(page, "trace/bug").untilText(".inspector", "Event 52");
        browser.one(".events").sendKeys(Keys.ARROW_UP);
        browser.untilText(".inspector", "Event 51");
        assertThat(browser.hash()).isEqualTo("#trace/bug/event/51");
        browser.one(".events").sendKeys("d", "[");
        browser.untilText(".inspector", "Event 29");
        browser.one(".events").sendKeys("]", Keys.ARROW_LEFT);
        browser.untilText(".inspector", "Event 51");
        browser.one(".events").sendKeys(Keys.HOME);
        browser.untilText(".inspector", "Event 1");
        assertThat(browser.text("[role=option][aria-selected=true]")).contains("TryNewBallot");
        assertThat(browser.one(".events").getDomAttribute("aria-activedescendant"))
                .isEqualTo(browser.one("[role=option][aria-selected=true]").getDomAttribute("id"));
    }

    @Test
    void playsTheEventsOfANodeOrAnAction() {
        browser.open(page, "trace/bug/event/1").untilText(".inspector", "Event 1");
        browser.one(".chosen:nth-of-type(1) select").sendKeys("p2");
        browser.one(".events").sendKeys(Keys.ARROW_DOWN);
        browser.until("the event is one of p2", b -> b.one(".row.selected").getDomAttribute("aria-label").contains(" at p2: "));
        browser.one(".events").sendKeys(Keys.HOME, Keys.SPACE);
        browser.until("it plays", b -> b.text(".player").contains("Pause"));
        String begun = browser.hash();
        browser.until("it goes on by itself", b -> !b.hash().equals(begun)
                && b.one(".row.selected").getDomAttribute("aria-label").contains(" at p2: "));
        browser.one(".events").sendKeys(Keys.SPACE);
        browser.until("it stops", b -> b.text(".player").contains("Play"));
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void linksReopenAtTheEventAndShowWhatItChanged() {
        browser.open(page, "trace/bug/event/31").untilText(".inspector", "Event 31");
        assertThat(browser.text(".matrix td.changed")).isEqualTo("1 \u2192 2");
        assertThat(browser.all(".matrix td.changed")).hasSize(1);
        assertThat(browser.text(".matrix tr.changed th")).isEqualTo("nextBal");
        assertThat(browser.text(".inspector .module")).contains("nextBal' = [nextBal EXCEPT ![p] = m.bal]");
        // Backwards and forwards again the state is the same.
        String state = browser.text(".state");
        browser.one(".events").sendKeys(Keys.HOME);
        browser.untilText(".inspector", "Event 1");
        browser.open(page, "trace/bug/event/31").untilText(".inspector", "Event 31");
        assertThat(browser.text(".state")).isEqualTo(state);
    }

    @Test
    void findsEvents() {
        browser.open(page, "trace/bug").untilText(".inspector", "Event 52");
        browser.type(".search input", "TryNewBallot");
        browser.untilText(".search output", "5 of 6 events");
        browser.type(".search input", Keys.ENTER);
        browser.until("the event is one of those found", b -> b.text("[role=option][aria-selected=true]").contains("TryNewBallot"));
        browser.one(".search input").clear();
        browser.type(".search input", "31");
        browser.untilText(".inspector", "Event 31");
    }

    @Test
    void findsItsWayInAModule() {
        String module = "module/paxos/synod/Synod.tla";
        browser.open(page, module).untilText("h1", "Synod");
        assertThat(browser.all(".outline li").stream().map(WebElement::getText)).contains("Init", "ReceiveBeginBallot", "Next");
        browser.all(".outline a").stream().filter(a -> a.getText().equals("ReceiveBeginBallot")).findFirst().orElseThrow().click();
        browser.until("its line is marked", b -> b.text(".module .line.here").contains("ReceiveBeginBallot(p, m) =="));
        assertThat(browser.text(".outline a[aria-current]")).isEqualTo("ReceiveBeginBallot");

        browser.type(".search input", "prevbal");
        browser.until("lines are found", b -> b.all(".module .line.found").size() > 5);
        assertThat(browser.text(".search output")).matches("\\d+ lines");
        browser.type(".search input", Keys.ENTER);
        browser.until("the next of them is marked", b -> b.text(".module .line.here").contains("prevBal"));
        browser.one(".search input").clear();
        browser.type(".search input", "nothing of the kind");
        browser.untilText(".search output", "0 lines");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void savesAPicture() throws Exception {
        browser.open(page, "trace/bug/event/52").untilText(".inspector", "Event 52");
        browser.click(".save button");
        Path file = downloads.resolve("bug-37-57.svg");
        browser.until("the picture is saved", b -> Files.isRegularFile(file));
        DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
        factory.setNamespaceAware(true);
        Document svg = factory.newDocumentBuilder().parse(file.toFile());
        assertThat(svg.getDocumentElement().getNamespaceURI()).isEqualTo("http://www.w3.org/2000/svg");
        assertThat(svg.getElementsByTagName("circle").getLength()).isGreaterThanOrEqualTo(21);
        assertThat(svg.getDocumentElement().getTextContent()).contains("ReceiveBeginBallot  to \"p1\", bal 1, dec \"wine\"");
    }

    @Test
    void leadsFromTheOverviewToACounterexample() {
        browser.open(page, "overview").untilText("h1", "2 problems");
        assertThat(browser.text(".first")).contains("bug.ndjson leaves the specification at event 52");
        browser.type("main input[type=search]", "chang");
        browser.until("one algorithm is left", b -> b.all(".overview tbody tr").size() == 1);
        browser.click(".overview tbody a");
        browser.untilText("h1", "chang-roberts");
        browser.one("a[href='#model/chang-roberts/MCChangRobertsUnfair']").click();
        browser.untilText("h1", "MCChangRobertsUnfair violates EveryoneLearns");
        assertThat(browser.text("main")).contains("it stutters forever", "Derived from MCChangRoberts", "Nothing need arrive.");
        browser.one(".states").sendKeys(Keys.HOME);
        browser.untilText(".inspector h3", "State 1");
        assertThat(browser.hash()).isEqualTo("#model/chang-roberts/MCChangRobertsUnfair/state/1");
        browser.one(".states").sendKeys(Keys.ARROW_DOWN);
        browser.untilText(".inspector h3", "State 2");
        assertThat(browser.all(".inspector .changed")).isNotEmpty();
        assertThat(browser.text(".inspector .module")).contains("Start(p) ==");
    }

    /** TLC calls most steps Next and draws nothing. */
    @Test
    void drawsACounterexampleAsATrace() {
        browser.open(page, "model/chang-roberts/MCChangRobertsUnfair").untilText("h1", "MCChangRobertsUnfair")
                .untilText(".short", "ReceiveElect");
        assertThat(browser.all(".short .message")).isNotEmpty();
        assertThat(browser.text("main")).containsSubsequence("Properties", "violated", "Counterexample", "distinct states");
        assertThat(browser.text(".states")).contains("ReceiveElect(p = ");
        browser.one(".short .row").click();
        browser.untilText(".inspector h3", "State 2");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void drawsTheCounterexampleOfAnInvariantToo() {
        browser.open(page, "model/synod/MCSynodB3").untilText("h1", "MCSynodB3").untilText(".short", "Script");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void saysWhatWasNotRun() {
        browser.open(page, "model/synod/MCSynod").untilText("h1", "MCSynod not run");
        assertThat(browser.text("main")).contains("manifest.json --model synod/MCSynod --deep", "100,164 are pinned");
        browser.open(page, "algorithm/synod").untilText("h1", "synod");
        assertThat(browser.text(".not-run")).contains("synod audit synod", "synod explore synod");
    }

    @Test
    void paintsCoverageOnTheText() {
        browser.open(page, "coverage/election/chang-roberts/ChangRoberts.tla").untilText("h1", "ChangRoberts");
        assertThat(browser.text(".module")).contains("ReceiveLeader: \u00d7");
        assertThat(browser.all(".module .line.taken")).isNotEmpty();
    }

    @Test
    void showsTheShortestBehaviourThatOnlyTheCodeHas() {
        browser.open(page, "algorithm/chang-roberts").untilText(".exploration", "With the mutant " + MUTANT + ": more");
        browser.one(".exploration a[href^='#trace/']").click();
        browser.until("the verdict is shown", b -> b.text("#verdict").contains("is a step that the specification does not allow"));
    }

    @Test
    void showsAfterWhatCodeAndSpecificationDoNotAgree() {
        browser.open(large, "algorithm/chang-roberts").untilText(".exploration", "With the mutant " + SENDER + ": different");
        assertThat(browser.text(".exploration")).contains("The shortest behaviour after which they do not agree")
                .contains("ReceiveElect(").contains("chan").contains("in the specification", "in the code");
        assertThat(browser.complaints()).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("PAGES")
    void hasAReadableLightAndADarkTheme(String hash) {
        openDrawn(hash);
        assertThat(luminance()).isGreaterThan(0.8);
        assertThat(poorContrast()).isEmpty();
        browser.prefers("dark");
        assertThat(luminance()).isLessThan(0.1);
        assertThat(poorContrast()).isEmpty();
    }

    @Test
    void theThemeMayBeChosen() {
        browser.prefers("dark");
        openDrawn("trace/bug");
        browser.one(".theme select").sendKeys("light");
        browser.until("the theme is light", b -> luminance() > 0.8);
        browser.open(large, "overview").until("it is remembered", b -> luminance() > 0.8);
        browser.one(".theme select").sendKeys("auto");
    }

    private static final String COLOURS = """
            const channel = (c) => c <= 0.03928 ? c / 12.92 : Math.pow((c + 0.055) / 1.055, 2.4);
            const parse = (text) => (text.match(/[\\d.]+/g) || []).map(Number);
            const light = (c) => 0.2126 * channel(c[0] / 255) + 0.7152 * channel(c[1] / 255) + 0.0722 * channel(c[2] / 255);
            const ground = (e) => {
              for (; e; e = e.parentElement) {
                const c = parse(getComputedStyle(e).backgroundColor);
                if (c.length === 3) return c;
              }
              return [255, 255, 255];
            };
            """;

    private static double luminance() {
        return ((Number) browser.run(COLOURS + "return light(ground(document.querySelector('main')))")).doubleValue();
    }

    /** Texts whose contrast is below 4.5 to 1 (WCAG 2.2, level AA). */
    private static List<?> poorContrast() {
        return (List<?>) browser.run(COLOURS + """
                const poor = [];
                for (const e of document.querySelectorAll("main *, nav *")) {
                  const own = [...e.childNodes].some((n) => n.nodeType === 3 && n.textContent.trim());
                  if (!own || e.closest("svg, [hidden], :disabled, option")) continue;
                  const a = light(parse(getComputedStyle(e).color)), b = light(ground(e));
                  const ratio = (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05);
                  if (ratio < 4.5) poor.push(e.textContent.slice(0, 40) + " " + ratio.toFixed(2));
                }
                return poor;
                """);
    }

    /** A page of each kind. */
    private static final List<String> PAGES = List.of("overview", "trace/bug", "algorithm/chang-roberts",
            "model/chang-roberts/MCChangRobertsUnfair", "coverage/paxos/synod/Synod.tla", "module/paxos/synod/Synod.tla",
            "learn", "learn/chang-roberts");

    private static void openDrawn(String hash) {
        browser.open(page, hash).until("the page is drawn", b -> !b.text("h1").isEmpty()
                && (!hash.startsWith("trace") || b.text(".inspector").contains("Event 52"))
                && (!hash.startsWith("learn/") || b.all(".happening .pair").size() == 2));
    }

    /** The rule and the method that does what it says stand beside the step; keys lead from one step to the next. */
    @Test
    void teachesAnAlgorithmStepByStep() {
        browser.open(page, "learn").untilText("h1", "Learn");
        browser.one("a[href='#learn/chang-roberts']").click();
        browser.untilText(".words", "A node lets pass what is larger than its own and swallows what is smaller.")
                .until("both runs are drawn", b -> b.all(".happening .pair").size() == 2);
        assertThat(browser.text(".happening")).contains("Start(p) ==", "Step<Member> start(Member p) {", "Elect id");
        browser.press(Keys.ARROW_DOWN, Keys.ARROW_DOWN);
        browser.untilText(".steer", "event 3 of ");
        assertThat(browser.hash()).matches("#learn/chang-roberts\\..*/event/3");
        List<WebElement> runs = browser.all(".lesson");
        assertThat(runs.get(1).getText()).contains("The specification does not allow this step", "without the mistake");
        runs.get(1).findElement(By.cssSelector(".events")).sendKeys(Keys.ARROW_UP);
        browser.until("the second run goes back by itself", b -> !b.all(".lesson").get(1).getText().contains("does not allow"));
        assertThat(browser.text(".steer")).contains("event 3 of ");
        assertThat(browser.text("main")).contains("An identity has only come past smaller ones", "N H(N) + N", "Ernest Chang and Rosemary Roberts");
        assertThat(browser.complaints()).isEmpty();
    }

    /** Whoever writes an algorithm writes what is needed; nothing is written for the page. */
    @Test
    void everyAlgorithmCanBeLearnt() throws IOException {
        List<Algorithm> algorithms = Algorithm.all(SPECS, ROOT.resolve("traces")).stream().filter(a -> a.traces() > 0)
                // These rules have traces, but are no algorithm to learn.
                .filter(a -> !a.name().equals("any-raft")).toList();
        Path all = Report.of(SPECS).recorded(temp.resolve("none")).work(temp.resolve("nothing")).gather(line -> { }).write(temp.resolve("all"));
        browser.open(all, "learn").untilText("h1", "Learn");
        assertThat(browser.all(".lessons dt").stream().map(WebElement::getText).sorted().toList())
                .isEqualTo(algorithms.stream().map(Algorithm::name).sorted().toList());
        for (Algorithm algorithm : algorithms) {
            browser.run("location.hash = arguments[0]", "learn/" + algorithm.name());
            browser.until("the page is that of " + algorithm.name(), b -> b.text("h1").equals(algorithm.name()));
            assertThat(browser.text(".headline")).as(algorithm.name()).hasSizeGreaterThan(30);
            assertThat(browser.text(".words section")).as("the idea of " + algorithm.name()).hasSizeGreaterThan(80);
            assertThat(browser.text("main > section:last-child")).as("what to read on " + algorithm.name()).containsPattern("\\d{4}|There is no paper");
            Path recorded = RecordedTraces.folder(ROOT.resolve("traces"), SPECS, algorithm.folder());
            assertThat(RecordedTraces.expectations(recorded).values()).extracting(RecordedTraces.Expectation::verdict)
                    .as("runs of " + algorithm.name()).contains("ok", "diverged");
        }
        assertThat(browser.complaints()).isEmpty();

        Map.of("paxos", "CompletePaxos", "synod", "Refinement", "gallager-humblet-spira", "ChosenEdges",
                "maekawa", "LocksComeBack", "tarry", "TarryTerminates", "lamport-clock", "ClockCondition",
                "vector-clock", "PastCounted", "chandy-lamport", "ConsistentCut", "two-locks", "Leaving").forEach((name, proof) -> {
                    browser.run("location.hash = arguments[0]", "learn/" + name);
                    browser.untilText(".proofs", proof + "_proof");
                    String article = ".proofs article:has(h3 a[href$='/" + proof + "_proof.tla'])";
                    assertThat(browser.text(article)).contains("not run", "step by step").doesNotContain("QED");
                    browser.one(article + " summary").click();
                    browser.untilText(article, "QED");
                });
        browser.run("location.hash = 'learn/pbft'");
        browser.untilText(".proofs", "Two quorums share more than F");
        assertThat(browser.all(".proofs h3")).extracting(WebElement::getText)
                .hasSize(5).containsSubsequence("Certificates_proof", "Moves_proof", "Pbft_proof", "EqualServices_proof");
        assertThat(browser.complaints()).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("PAGES")
    void fitsANarrowWindow(String hash) {
        browser.size(320, 800);
        openDrawn(hash);
        assertThat(tooWide(320)).isEmpty();
        browser.run(TEXT_SPACING);
        assertThat(tooWide(320)).as("with the reader's own spacing").isEmpty();
    }

    @Test
    void aModuleIsReadOnAPhoneWithoutScrollingSideways() {
        browser.size(390, 800);
        openDrawn("module/paxos/synod/Synod.tla");
        assertThat(browser.number("document.querySelector('.module').scrollWidth")).isLessThanOrEqualTo(390);
    }

    /** What a page must bear (WCAG 2.2, success criterion 1.4.12), and what a wider font than this machine's does to it. */
    private static final String TEXT_SPACING = """
            const style = document.createElement("style");
            style.textContent = "* { letter-spacing: .12em !important; word-spacing: .16em !important; line-height: 1.5 !important; }";
            document.head.append(style);
            """;

    /** What makes the page wider than that many pixels: the innermost elements, each with its right edge and its text. */
    private static List<?> tooWide(int width) {
        return (List<?>) browser.run("const width = " + width + ";" + """
                if (document.documentElement.scrollWidth <= width) return [];
                const wide = [...document.querySelectorAll("body *")].filter((e) => {
                  if (e.getBoundingClientRect().right <= width) return false;
                  for (let up = e.parentElement; up; up = up.parentElement) {
                    if (getComputedStyle(up).overflowX !== "visible") return false;
                  }
                  return true;
                });
                return wide.filter((e) => !wide.some((other) => other !== e && e.contains(other)))
                    .map((e) => `${e.tagName} ${e.className} to ${Math.round(e.getBoundingClientRect().right)}: ${e.textContent.slice(0, 60)}`);
                """);
    }

    @Test
    void drawsTheMessagesBesideWhatTheLiteratureSays() {
        browser.open(page, "overview").untilText("h1", "2 problems");
        assertThat(browser.text(".plot .curves")).contains("chang-roberts").contains("N H(N) + N");
        assertThat(browser.all(".plot > svg .mean")).as("messages of chang-roberts and synod, and time of synod").hasSize(3);
        assertThat(browser.all(".plot > svg .bound")).hasSize(3);
        assertThat(browser.all(".plot > svg .mark")).hasSize(3 + 4 + 4);
        assertThat(browser.all(".plot .axis")).extracting(WebElement::getText).hasSize(2 * 3)
                .containsOnly("nodes N (log scale)", "messages (log scale)", "time in rounds or hops (log scale)");
        browser.open(page, "algorithm/chang-roberts").untilText("h1", "chang-roberts");
        assertThat(browser.text("[aria-label='Messages, descending identities'] tbody")).contains("90 90 90");
        assertThat(browser.text("[aria-label='Messages, random identities'] tbody")).contains("6, all inputs", "\u2264 14");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void tellsWhichPlantedBugsNothingNotices() {
        browser.open(page, "overview").untilText(".first", "a mutant survives Elect: drop UNCHANGED");
        assertThat(browser.text(".overview")).contains("1 of 5 noticed, 1 survive, 1 unknown, 1 gap, 1 explained");
        browser.open(page, "algorithm/chang-roberts").untilText("main", "Elect: drop UNCHANGED");
        assertThat(browser.all(".mutation tbody tr").stream().map(WebElement::getText).toList()).hasSize(6)
                .first(STRING).contains("survives").contains("Line 2");
        browser.one(".mutation input").sendKeys("nobody reads");
        browser.until("the filter is applied", b -> b.all(".mutation tbody tr").size() == 1);
        assertThat(browser.text(".mutation tbody")).contains("equivalent").contains("Nobody reads it.");
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void drawsOnlyWhatIsInView() {
        browser.open(large, "trace/many").untilText(".inspector", "Event 1");
        long few = browser.number("document.querySelectorAll('.diagram *').length");
        assertThat(few).isBetween(50L, 1_500L);
        browser.one(".events").sendKeys(Keys.END);
        browser.untilText(".inspector", "Event " + MANY);
        assertThat(browser.number("document.querySelectorAll('.diagram *').length")).isBetween(50L, 1_500L);
        assertThat(browser.text(".state")).contains("outstanding");
        browser.open(large, "trace/many/event/50000").untilText(".inspector", "Event 50000");
        assertThat(browser.number("document.querySelectorAll('*').length")).isLessThan(3_000);
        assertThat(browser.complaints()).isEmpty();
    }

    @Test
    void drawsThePictureWholeOnPaper() {
        browser.open(page, "trace/bug/event/52").untilText(".inspector", "Event 52");
        browser.run("window.dispatchEvent(new Event('beforeprint'))");
        browser.until("the picture is there", b -> b.all("svg.printed circle.event").size() > 20);
        browser.run("window.dispatchEvent(new Event('afterprint'))");
        browser.until("the picture is gone", b -> b.all("svg.printed").isEmpty());
    }

    @Test
    void namesNothingElsewhere() {
        browser.open(page, "").untilText("h1", "bug.ndjson");
        assertThat(browser.number("document.querySelectorAll('[src], link[href], img, iframe').length")).isZero();
        assertThat(browser.number("performance.getEntriesByType('resource').length")).isZero();
    }
}
