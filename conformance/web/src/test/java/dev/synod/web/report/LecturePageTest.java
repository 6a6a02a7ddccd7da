package dev.synod.web.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.cost.AlgorithmSample;
import dev.synod.files.Json;
import dev.synod.web.step.Session;
import dev.synod.web.step.StepServer;
import dev.synod.web.step.StepTarget;
import dev.synod.web.step.Targets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.Keys;

/** The lecture view in a real browser, on a projector of 1366 by 768. */
@Tag("sweep")
class LecturePageTest {
    /** Goes through an exported lecture, and returns what a student could not read. */
    private static final String UNREADABLE = Labels.COLLISIONS + Geometry.ARROWS + """
            return (async () => {
              const found = [];
              const { slides } = JSON.parse(document.getElementById('data').textContent);
              const all = (selector) => [...document.querySelectorAll(selector)];
              const box = (element) => element.getBoundingClientRect();
              const [forward, caption] = [...all('#slide-forward'), ...all('.caption')];
              const place = JSON.stringify(box(forward));
              for (let slide = 0; ; slide++) {
                const report = (wrong, what) => wrong && found.push(slide + ': ' + what);
                for (const text of all('.stage text')) {
                  report(text.getAttribute('font-size') * text.getScreenCTM().a < 19.5, 'small ' + text.textContent);
                  report(text.textContent.includes('\u2026'), 'cut ' + text.textContent);
                }
                all('.stage .frame, .stage .wire text').map(box).forEach((a, i, boxes) => {
                  report(a.left < 0 || a.right > innerWidth || a.bottom > box(caption).top, 'outside');
                  report(boxes.slice(0, i).some((b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom),
                      'overlap');
                });
                const { messages } = slides[slide];
                const ofStep = messages.filter((m) => m.state === 'sent' || m.state === 'received');
                report(all('.way.sent, .way.received').length !== ofStep.length, 'a message is missing');
                report(ofStep.some((m) => !all('.slip text').some((label) => label.textContent === m.text)), 'a label is missing');
                const used = messages.filter((m) => m.state === 'used');
                report(all('.slip.used').length < Math.min(2, used.length), 'a message that the step uses is missing');
                collisions().forEach((what) => report(true, what));
                report(arrows().some(({ touched }) => touched.length > 0), 'an arrow touches another event');
                const labels = all('.history .label:not(.folded)');
                const folded = all('.history .folded').reduce((sum, fold) => sum + Number(/\\d+/.exec(fold.textContent)), 0);
                report(all('.history .event, .history .crash').length !== labels.length, 'an event has no label');
                report(labels.length + folded < slides[slide].history.length, 'an event is missing');
                report(parseFloat(getComputedStyle(caption).fontSize) < 26 || !caption.textContent.endsWith('.'), caption.textContent);
                report(/unknown|Violated/.test(all('.lecture')[0].textContent), all('.invariants, .shared').map((e) => e.textContent));
                report(JSON.stringify(box(forward)) !== place || box(forward).bottom > innerHeight, 'the button has moved');
                if (forward.disabled) {
                  return slide === slides.length - 1 ? found : ['it ends early'];
                }
                await forward.click();
              }
            })();
            """;

    @TempDir
    private static Path folder;
    private static Browser browser;

    @BeforeAll
    static void start() {
        browser = Browser.start(folder);
        browser.size(1366, 768);
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    @AfterEach
    void noComplaints() {
        assertThat(browser.complaints()).isEmpty();
    }

    private static void export(StepTarget target) throws IOException {
        browser.open(Files.writeString(folder.resolve("lecture.html"), new Session(target).export()), "").untilText("output", "step 0");
    }

    /** Returns the runs that the manual lists for the algorithms of the sample. */
    static Stream<String> narrated() throws IOException {
        String manual = Files.readString(Targets.ROOT.resolve("conformance/docs/stepping.md"));
        String table = manual.substring(manual.indexOf("| Narrated runs |"), manual.indexOf("To narrate a run"));
        Stream<String> runs = Pattern.compile("`([a-z-]+/[a-z-]+)`").matcher(table).results().map(row -> row.group(1));
        return runs.filter(run -> AlgorithmSample.contains(run.substring(0, run.indexOf('/'))));
    }

    @ParameterizedTest
    @MethodSource("narrated")
    void everySlideOfANarratedRunIsReadableOffline(String run) throws IOException {
        export(Targets.of(run));
        List<?> found = (List<?>) browser.run(UNREADABLE);
        if (run.equals("oral-messages/three-generals")) {
            assertThat(found).as("three generals must fail").singleElement().asString().startsWith("4: Violated: IC2,");
        } else {
            assertThat(found).isEmpty();
        }
        assertThat(browser.number("JSON.parse(data.textContent).slides.flatMap(slide => slide.messages).length")).isPositive();
        assertThat(browser.number("performance.getEntriesByType('resource').length")).isZero();
    }

    @Test
    void theDecisiveStepShowsTheVotesThatItUsesAndTheRunSoFar() throws IOException {
        Path file = Files.writeString(folder.resolve("votes.html"), new Session(Targets.of("synod/conflicting-votes")).export());
        browser.open(file, "16").untilText(".caption", "The vote of the higher ballot decides");

        assertThat(browser.run("return [...document.querySelectorAll('.slip text')].map((label) => label.textContent).sort()"))
                .isEqualTo(List.of("LastVote(3, (1, olive))", "LastVote(3, (2, wine))"));
        assertThat(browser.text(".slide-number")).isEqualTo("slide 17 of 20");
        assertThat(browser.number("document.querySelectorAll('.history .event.used').length")).isEqualTo(2);
    }

    @Test
    void theLogIsAGridInWhichAGapDiffersFromANoOp() throws IOException {
        Path file = Files.writeString(folder.resolve("log.html"), new Session(Targets.of("multi-paxos/new-president")).export());
        String slots = "return [...document.querySelectorAll('[data-node=p3] .slot')].map((slot) => slot.textContent)";
        browser.open(file, "11").untilText(".caption", "has not voted in slot 1");
        assertThat(browser.run(slots)).isEqualTo(List.of("", "op2ballot 0voted", ""));
        browser.open(file, "18").untilText(".caption", "the gap is closed");
        assertThat(browser.run(slots)).isEqualTo(List.of("NoOpballot 1voted", "op2ballot 1voted", ""));
    }

    @Test
    void theSmallestTextOfTheLiveLectureIsThatOfTheExport() throws IOException {
        String smallest = """
                Math.round(Math.min(...[...document.querySelectorAll('.lecture svg text')]
                    .map((text) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a)))""";
        long live;
        try (StepServer server = new StepServer(new Session(Targets.of("paxos/leader-fails")), 0)) {
            browser.open(server.address(true)).untilText("output", "step 0").press(Keys.PAGE_DOWN);
            browser.untilText("output", "step 1");
            live = browser.number(smallest);
            export(Targets.of("paxos/leader-fails"));
        }
        browser.press(Keys.PAGE_DOWN);
        browser.untilText("output", "step 1");

        assertThat(live).isEqualTo(browser.number(smallest)).isGreaterThanOrEqualTo(12);
    }

    @Test
    void aSlideShowsAllThatItsStepChangesAndAllViolatedInvariants() throws IOException {
        String names = "a, b, c, d, e, f";
        String invariants = String.join(" ", Stream.of(names.split(", ")).map("TheInvariantWithALongName_"::concat).toList());
        Path module = Targets.module(folder, """
                ---- MODULE Wide ----
                VARIABLES %s
                Same == [n \\in {"p", "q"} |-> FALSE]
                Init == a = Same /\\ b = a /\\ c = a /\\ d = a /\\ e = a /\\ f = a
                First == ~a["p"] /\\ a' = [a EXCEPT !["p"] = TRUE] /\\ b' = a' /\\ c' = a' /\\ d' = a' /\\ UNCHANGED <<e, f>>
                Last == a["p"] /\\ f' = a /\\ UNCHANGED <<a, b, c, d, e>>
                Next == First \\/ Last
                %s
                ====
                """.formatted(names, invariants.replaceAll("\\w+", "$0 == f = Same")), "INIT Init NEXT Next INVARIANTS " + invariants);
        Session session = new Session(Targets.of(module));
        session.execute(Json.MAPPER.createObjectNode().put("command", "random").put("count", 2));
        browser.open(Files.writeString(folder.resolve("wide.html"), session.export()), "2").untilText(".violated", "Name_f");

        assertThat(browser.run("return JSON.parse(data.textContent).slides[2].nodes[0].values.filter(v => v.changed).map(v => v.name)"))
                .isEqualTo(List.of("f"));
        assertThat(browser.number("document.querySelector('.violated').scrollWidth - document.querySelector('.violated').clientWidth"))
                .isZero();
    }

    @Test
    void stepsInWhichNothingIsSaidTakeNoClick() throws IOException {
        try (StepServer server = new StepServer(new Session(Targets.of("oral-messages/three-generals")), 0)) {
            browser.open(server.address(true)).untilText("output", "step 0");
            browser.press(Keys.PAGE_DOWN, Keys.PAGE_DOWN);
            browser.untilText("output", "step 5").press(Keys.PAGE_UP);
            browser.untilText("output", "step 1");
            export(Targets.of("oral-messages/three-generals"));
            browser.press(Keys.PAGE_DOWN, Keys.PAGE_DOWN);
            browser.untilText("output", "step 5");
        }
    }

    @Test
    void aClickerGoesFromTheElectionToTheTreeAndBack() {
        try (StepServer server = new StepServer(new Session(Targets.of("chang-roberts/elect")), 0)) {
            browser.open(server.address(true)).untilText("h1", "elect a leader");
            browser.press(Keys.PAGE_UP, Keys.PAGE_DOWN);
            browser.untilText(".slip.sent text", "Elect(7)");
            browser.press(Keys.END, Keys.PAGE_DOWN);
            browser.untilText("h1", "builds a tree").untilText("[data-node=n1] .role", "leader");
            browser.press(Keys.PAGE_UP);
            browser.untilText(".caption", "All know the leader");
            browser.click("[name=export]");
            browser.until("it is saved", page -> folder.resolve("run.html").toFile().length() > 0);
            browser.open(folder.resolve("run.html"), "1000").untilText(".caption", "Pulse 2 begins");
        }
    }

    @Test
    void aSpecificationsPictureIsDrawnAndRunsNoScript() throws IOException {
        Path module = Targets.counter(folder, """
                INSTANCE SVG
                Init == x = 10
                Next == x' = x + 10
                Run == "window.ran = 1"
                AnimView == Group(<<Circle(0, 0, x, [stroke_width |-> "2", onclick |-> Run, style |-> "fill: red", id |-> "page"]),
                                    Text(0, 50, "</script><b>", <<>>), SVGElem("script", <<>>, <<>>, Run),
                                    Image(0, 0, 1, 1, "missing.png", [onerror |-> Run])>>, <<>>)""");
        try (StepServer server = new StepServer(new Session(Targets.of(module)), 0)) {
            browser.open(server.address()).untilText(".own-picture text", "</script><b>");
            browser.click("a[href='#lecture']");
            browser.untilText(".caption", "The initial state").click("option[value='0']");
            browser.untilText("output", "step 1");
            assertDrawnWithoutScript(20);
            export(Targets.of(module));
            assertDrawnWithoutScript(10);
        }
    }

    private static void assertDrawnWithoutScript(int radius) {
        browser.click("circle[r='" + radius + "'][fill=red][stroke-width='2']");
        assertThat(browser.one("circle").getSize().getHeight()).isGreaterThan(100);
        assertThat(browser.text("figcaption")).isEqualTo("Left out of the picture: <script>, href, onclick, onerror.");
        assertThat(browser.run("return window.ran")).isNull();
    }
}
