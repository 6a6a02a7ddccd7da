package dev.synod.web.step;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;

/** The slides of the narrated runs show what their sentences claim. */
@Tag("sweep")
class NarratedRunsTest {
    private static final String NONE = "\u2013";

    private static List<JsonNode> slides(String run) throws IOException {
        Subject subject = Subjects.open(Targets.of(run));
        Slides slides = new Slides(subject, new Watches(subject), Display.DEFAULT);
        return subject.start().last().path().stream().<JsonNode>map(slides::at).toList();
    }

    private static JsonNode saying(List<JsonNode> slides, String words) {
        return slides.stream().filter(slide -> slide.get("sentence").asString().contains(words)).findFirst().orElseThrow();
    }

    private static JsonNode last(List<JsonNode> slides) {
        return slides.get(slides.size() - 1);
    }

    /** Returns the values that a slide shows under a label, in the order of the nodes. */
    private static List<String> shown(JsonNode slide, String label) {
        return slide.findParents("text").stream().filter(each -> each.path("name").asString().equals(label))
                .map(each -> each.get("text").asString()).toList();
    }

    private static List<String> drawn(JsonNode slide) {
        return slide.get("messages").findValuesAsString("text");
    }

    @Test
    void aProposerTakesTheValueWithTheHigherNumber() throws IOException {
        List<JsonNode> run = slides("paxos/highest-number");
        assertThat(drawn(run.get(2))).contains("Promise(3, " + NONE + ")");
        assertThat(drawn(saying(run, "It reports (4, B)"))).contains("Promise(11, (3, A))", "Promise(11, (4, B))");
        assertThat(saying(run, "It reports (4, B)").findValuesAsString("named")).contains("Promise(n: 11, (vBal: 4, vVal: B))");
        assertThat(saying(run, "4 is higher than 3").findValuesAsString("named")).contains("Accept(n: 11, val: B)");
        assertThat(shown(saying(run, "reports two values"), "heard")).contains("{[3, A], [4, B]}");
        assertThat(drawn(saying(run, "4 is higher than 3"))).contains("Accept(11, B)");
        assertThat(shown(saying(run, "B is chosen, while"), "chosen")).containsExactly("{B}");
        assertThat(shown(last(run), "chosen")).containsExactly("{B}");
    }

    @Test
    void oneBallotFillsAllLedgers() throws IOException {
        assertThat(shown(last(slides("synod/ledgers")), "ledger decree")).containsExactly("olive", "olive", "olive");
    }

    @Test
    void theLedgersOutliveTheSlip() throws IOException {
        List<JsonNode> run = slides("synod/lost-slip");
        JsonNode loss = saying(run, "loses its slip");
        assertThat(shown(run.get(run.indexOf(loss) - 1), "slip").get(1)).contains("olive");
        assertThat(shown(loss, "slip")).containsOnly(NONE);
        assertThat(shown(loss, "ledger").get(1)).contains("tried: 1");
        assertThat(drawn(saying(run, "had lost is back"))).contains("LastVote(4, (1, olive))");
        assertThat(shown(last(run), "ledger decree")).containsExactly(NONE, "olive", NONE);
    }

    @Test
    void votesConflictAndDecreesDoNot() throws IOException {
        List<JsonNode> run = slides("synod/conflicting-votes");
        assertThat(shown(saying(run, "one for wine"), "slip").get(0)).contains("[1, olive]", "[2, wine]");
        assertThat(shown(last(run), "ledger decree")).containsExactly("wine", NONE, "wine");
    }

    @Test
    void eachSentenceNamesTheClockOfItsEvent() throws IOException {
        List<JsonNode> run = slides("vector-clock/concurrent");
        for (JsonNode slide : run.subList(1, run.size())) {
            int actor = slide.findValuesAsString("acts").indexOf("true");
            assertThat(slide.get("sentence").asString()).contains(shown(slide, "clock").get(actor));
        }
        assertThat(shown(last(run), "clock")).containsExactly("[3, 0, 0]", "[2, 2, 0]", "[2, 2, 3]");
    }

    @Test
    void onlyMergingRaisesALevelAndTheHeaviestEdgeStaysOut() throws IOException {
        List<JsonNode> run = slides("gallager-humblet-spira/fragments");
        assertThat(shown(saying(run, "n5 reaches level 1"), "level and name"))
                .containsExactly("[1, 1]", "[1, 1]", "[1, 1]", "[1, 2]", "[1, 2]");
        assertThat(shown(last(run), "level and name")).containsOnly("[2, 4]");
        assertThat(shown(last(run), "rejected")).containsExactly("{n5}", "{}", "{}", "{}", "{n1}");
        assertThat(shown(last(run), "status")).containsExactly("found", "found", "halted", "halted", "found");
        assertThat(last(run).get("arrows")).hasSize(2 * 4);
    }

    @Test
    void oneTraitorDefeatsThreeGeneralsButNotFour() throws IOException {
        List<JsonNode> three = slides("oral-messages/three-generals");
        assertThat(drawn(three.get(1))).containsOnly("Oral([], attack)");
        assertThat(drawn(last(three))).contains("Oral([p1], retreat)");
        assertThat(last(three).findValuesAsString("traitor")).containsExactly("false", "false", "true");
        assertThat(shown(last(three), "decision")).startsWith("retreat");
        JsonNode twin = last(slides("oral-messages/three-lying-commander"));
        assertThat(twin.findValuesAsString("traitor")).containsExactly("true", "false", "false");
        assertThat(twin.at("/nodes/1").findValuesAsString("text")).isEqualTo(last(three).at("/nodes/1").findValuesAsString("text"));
        assertThat(shown(last(slides("oral-messages/four-generals")), "decision")).containsExactly("attack", NONE, "attack");
        assertThat(shown(last(slides("oral-messages/four-lying-commander")), "decision")).containsExactly("attack", "attack", "attack");
    }

    /** A template may leave out the names of nodes, which the arrow shows, and nothing else. */
    @Test
    void noTemplateHidesAFieldOfAReceivedMessage() throws IOException {
        ObjectMapper json = Json.MAPPER;
        List<String> checked = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Targets.ROOT.resolve("traces"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".ndjson")).toList()) {
                List<String> lines = Files.readAllLines(file);
                if (lines.isEmpty() || !lines.get(0).contains("\"lecture\"")) {
                    continue;
                }
                JsonNode templates = json.readTree(lines.get(0)).at("/source/lecture/messages");
                for (JsonNode message : json.readTree(lines.toString()).findParents("type")) {
                    String type = message.get("type").asString();
                    if (templates.has(type)) {
                        assertThat(hidden(templates.get(type).asString(), "", message)).as("%s in %s", type, file).isEmpty();
                        checked.add(type);
                    }
                }
            }
        }
        assertThat(checked).contains("Promise", "LastVote", "Vote", "Probe", "Oral");
        assertThat(hidden("Promise({n}, {report.vVal})", "", json.readTree("{\"n\":11,\"report\":{\"vBal\":5,\"vVal\":\"A\"}}")))
                .containsExactly("report.vBal");
    }

    private static Stream<String> hidden(String template, String path, JsonNode value) {
        if (value.has("#map")) {
            JsonNode pairs = value.get("#map");
            return IntStream.range(0, pairs.size()).mapToObj(pairs::get)
                    .flatMap(pair -> hidden(template, path + "." + pair.get(0).asString(), pair.get(1)));
        }
        if (value.isNull() && template.contains(path + ".")) {
            // The fields of null are shown as a dash.
            return Stream.empty();
        }
        List<String> hidden = new ArrayList<>();
        if (value.has("#set")) {
            value.get("#set").forEach(element -> hidden(template, path, element).forEach(hidden::add));
        } else if (value.isObject() && !value.has("#tup")) {
            value.propertyNames().forEach(name -> hidden(template, path.isEmpty() ? name : path + "." + name, value.get(name))
                    .forEach(hidden::add));
        } else if (!path.equals("type") && !value.asString("").matches("[pn]\\d") && !List.of(template.split("[{},|]")).contains(path)) {
            hidden.add(path);
        }
        return hidden.stream();
    }
}
