package dev.synod.check.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.check.CheckedModels;
import dev.synod.check.Checker;
import dev.synod.check.JsonReport;
import dev.synod.files.Json;
import dev.synod.spec.manifest.Expectation;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.SearchMode;
import dev.synod.tlc.Specs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import synod.shaded.jackson.databind.JsonNode;

@Tag("sweep")
class ReportsTest {

    @TempDir
    private static Path folder;
    private static CheckedModels report;

    @BeforeAll
    static void check() throws InterruptedException {
        report = new Checker(CheckSettings.defaults(folder), CheckListener.NONE).run(
                List.of(model("Counter", false), model("CounterSmall", false), model("CounterLasso", false),
                        model("CounterMissingConstant", false), model("CounterNeverDown", true)));
    }

    private static Model model(String config, boolean deep) {
        return new Model("specs/" + config, Specs.path("Counter.tla"), Specs.path(config + ".cfg"),
                new SearchMode.Exhaustive(), Expectation.success(), Optional.empty(), Optional.empty(), deep,
                Optional.empty());
    }

    @Test
    void tableFitsTheTerminal() {
        List<String> wide = TextReport.lines(report, 200, false);
        assertThat(wide).isEqualTo(TextReport.lines(report, Integer.MAX_VALUE, false));
        int width = wide.subList(0, 6).stream().mapToInt(String::length).max().orElseThrow();
        assertThat(TextReport.lines(report, width, false)).isEqualTo(wide);
        for (int narrow : new int[] {width - 1, 80, 60}) {
            // Two lines for the header and each model; behind them are sentences, which a terminal breaks.
            List<String> table = TextReport.lines(report, narrow, false).subList(0, 12);
            assertThat(table).filteredOn(line -> !line.startsWith(" "))
                    .containsExactly("model", "specs/Counter", "specs/CounterSmall", "specs/CounterLasso", "specs/CounterMissingConstant",
                            "specs/CounterNeverDown");
            assertThat(table).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(narrow));
            assertThat(table.get(3)).startsWith("  success").endsWith("  ok");
        }
        assertThat(TextReport.lines(report, 60, false).get(1)).contains("verdict").doesNotContain("generated");
    }

    @Test
    void tableHasALineForEachModel() {
        List<String> lines = TextReport.lines(report, Integer.MAX_VALUE, false);
        assertThat(lines).hasSize(8);
        assertThat(lines.get(0)).startsWith("model").endsWith("verdict");
        assertThat(lines.get(1)).matches("specs/Counter +success +9 +8 +8 +\\d.* s +ok");
        assertThat(lines.get(2)).contains("safety failure: Small").endsWith("FAILED");
        assertThat(lines.get(3)).contains("liveness failure: StaysDown");
        assertThat(lines.get(4)).contains("configuration error").endsWith("INVALID");
        assertThat(lines.get(5)).endsWith("skipped: deep");
        assertThat(lines.get(6)).startsWith("error: Counter.tla:4:10: ").contains("[missing-constant]");
        assertThat(lines.get(7)).startsWith("5 models: 1 ok, 2 FAILED, 1 INVALID, 1 skipped, in ");
    }

    @Test
    void storyEndsWithTheCommandThatShowsItAgain() {
        List<String> lines = ModelStory.lines(report.models().get(1), "synod check it");
        assertThat(lines.get(0)).isEqualTo("specs/CounterSmall: expected success, found safety failure");
        assertThat(lines).contains("  property  Small is false in state 3", "            3 Up  Counter.tla:7:7",
                "    /\\ x = 2");
        assertThat(lines.get(lines.size() - 1)).isEqualTo("  rerun     synod check it");
    }

    @Test
    void storyOfALassoSaysWhereItGoesBack() {
        assertThat(ModelStory.lines(report.models().get(2), "again"))
                .contains("  property  StaysDown",
                        "  then      back to state 1 by Reset");
    }

    @Test
    void jsonHasTheSameFacts() throws IOException {
        JsonNode json = Json.MAPPER.readTree(JsonReport.text(report));
        assertThat(json.get("verdict").asString()).isEqualTo("UNEXPECTED");
        JsonNode failed = json.get("models").get(1);
        assertThat(failed.get("outcome").get("kind").asString()).isEqualTo("SAFETY_FAILURE");
        assertThat(failed.get("behaviour")).hasSize(3);
        assertThat(failed.get("behaviour").get(2).get("variables").get("x").asString()).isEqualTo("2");
        assertThat(json.get("models").get(0).get("outcome").get("distinct").asLong()).isEqualTo(8);
    }

    @Test
    void junitXmlTellsFailuresErrorsAndSkipped() throws Exception {
        new JUnitReport(Model::name).write(report, folder.resolve("junit"));
        Element suite = DocumentBuilderFactory.newInstance().newDocumentBuilder()
                .parse(folder.resolve("junit/TEST-synod.specs.xml").toFile()).getDocumentElement();
        assertThat(suite.getAttribute("tests")).isEqualTo("5");
        assertThat(suite.getAttribute("failures")).isEqualTo("2");
        assertThat(suite.getAttribute("errors")).isEqualTo("1");
        assertThat(suite.getAttribute("skipped")).isEqualTo("1");
        assertThat(suite.getElementsByTagName("failure").item(0).getTextContent()).contains("Small is false");
    }
}
