package dev.synod.check.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.check.CheckedModels;
import dev.synod.check.Checker;
import dev.synod.files.Json;
import dev.synod.spec.manifest.Expectation;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.spec.manifest.PublishedSchema;
import dev.synod.tlc.Specs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

@Tag("sweep")
class SarifReportTest {

    private static final ObjectMapper JSON = Json.MAPPER;

    /** The columns of the parser count tabs by stops. */
    private static final String TABBED = """
            prose in which Never == is no definition
            ---- MODULE Tabbed ----
            EXTENDS Naturals
            (* Never == neither is this *)
            VARIABLE x
            Init == x = 0
            Next == LET	Never == 1 IN x' = IF x < 2 THEN x + Never ELSE x
            NEVER == LET
            		Never == 2 IN x < Never
            	Never == x < 1
            	Odd ==	x \\in "no set {0}"
            ====
            """;

    @TempDir
    private static Path folder;
    private static JsonNode log;
    private static final PublishedSchema SCHEMA = new PublishedSchema(SarifReportTest.class, "/schema/sarif-schema-2.1.0.json");

    @BeforeAll
    static void check() throws Exception {
        List<Model> models = new ArrayList<>();
        models.add(model("Counter", "Counter"));
        for (String config : List.of("CounterSmall", "CounterLasso", "CounterMissingConstant", "CounterNeverDown")) {
            models.add(model("Counter", config));
        }
        models.add(model("ParseError", "ParseError"));
        models.add(model("Deadlock", "Deadlock"));
        Path tabbed = Files.createDirectories(folder.resolve("tabbed"));
        Files.writeString(tabbed.resolve("Tabbed.tla"), TABBED);
        Files.writeString(tabbed.resolve("Tabbed.cfg"), "INIT Init\nNEXT Next\nINVARIANT Never\n");
        Files.writeString(tabbed.resolve("TabbedOdd.cfg"), "INIT Init\nNEXT Next\nINVARIANT Odd\n");
        Files.writeString(tabbed.resolve("Fine.cfg"), "INIT Init\nNEXT Next\n");
        Files.writeString(tabbed.resolve("manifest.json"), """
                {"sources": [], "authors": [], "tags": [], "modules": [{"path": "tabbed/Tabbed.tla", "features": [],
                 "models": [
                  {"path": "tabbed/Tabbed.cfg", "runtime": "00:00:01", "mode": "exhaustive search",
                   "result": "safety failure"},
                  {"path": "tabbed/TabbedOdd.cfg", "runtime": "00:00:01", "mode": "exhaustive search",
                   "result": "success"},
                  {"path": "tabbed/Fine.cfg", "runtime": "00:00:01", "mode": "exhaustive search",
                   "result": "safety failure"}]}]}
                """);
        models.addAll(ModelFinder.models(tabbed));
        models.add(Model.of(tabbed.resolve("Tabbed.tla"), tabbed.resolve("Tabbed.cfg"), Expectation.success()));
        CheckedModels report = new Checker(CheckSettings.defaults(folder.resolve("work")), CheckListener.NONE)
                .run(models);
        Path file = folder.resolve("new/report.sarif");
        SarifReport.write(report, file, model -> "synod check it");
        log = JSON.readTree(file.toFile());
    }

    private static Model model(String module, String config) {
        return Model.of(Specs.path(module + ".tla"), Specs.path(config + ".cfg"), Expectation.success());
    }

    @Test
    void fitsThePublishedSchema() {
        assertThat(SCHEMA.errors(log)).isEmpty();
        ObjectNode wrong = (ObjectNode) log.deepCopy();
        ((ObjectNode) wrong.at("/runs/0/results/0")).remove("message");
        ((ObjectNode) wrong.at("/runs/0/results/1")).put("level", "fatal");
        assertThat(SCHEMA.errors(wrong)).as("the validator can fail").hasSize(2);
    }

    @Test
    void everyFailureIsAtItsLineAndColumn() {
        Map<String, String> places = new TreeMap<>();
        for (JsonNode result : log.at("/runs/0/results")) {
            JsonNode at = result.at("/locations/0/physicalLocation");
            String uri = at.at("/artifactLocation/uri").asString();
            JsonNode region = at.path("region");
            places.put(result.at("/partialFingerprints/synodModel~1v1").asString(result.get("ruleId").asString()),
                    uri.substring(uri.lastIndexOf('/') + 1) + ":" + region.path("startLine").asString() + ":"
                            + region.path("startColumn").asString() + "-" + region.path("endColumn").asString());
        }
        assertThat(places).containsExactlyInAnyOrderEntriesOf(Map.ofEntries(
                Map.entry("specs/CounterSmall safety-failure", "Counter.tla:14:1-6"),
                Map.entry("specs/CounterLasso liveness-failure", "Counter.tla:18:1-10"),
                Map.entry("specs/CounterMissingConstant configuration-error", "CounterMissingConstant.cfg::-"),
                Map.entry("specs/CounterNeverDown safety-failure", "Counter.tla:15:1-10"),
                Map.entry("specs/ParseError parse-error", "ParseError.tla:4:17-18"),
                Map.entry("missing-constant", "Counter.tla:4:10-13"),
                Map.entry("syntax-error", "ParseError.tla:4:17-18"),
                Map.entry("specs/Deadlock deadlock-failure", "Deadlock.tla:5:9-28"),
                Map.entry("tabbed/Fine missing-failure", "manifest.json:7:12-29"),
                Map.entry("tabbed/Tabbed safety-failure", "Tabbed.tla:10:2-7"),
                Map.entry("tabbed/TabbedOdd evaluation-error", "Tabbed.tla:11:9-27")));
    }

    @Test
    void everyRuleHasTheTextsThatGitHubRequires() {
        assertThat(log.at("/runs/0/tool/driver/rules")).hasSizeGreaterThan(14).allSatisfy(rule ->
                assertThat(List.of("shortDescription", "fullDescription", "help")).allMatch(key -> rule.path(key).hasNonNull("text")));
    }

    @Test
    void noBraceCanBeTakenForAPlaceholder() {
        assertThat(log.findValuesAsString("text")).anyMatch(text -> text.contains("{{0}}"))
                .noneMatch(text -> text.replaceAll("\\{\\{|}}", "").matches("(?s).*[{}].*"));
    }

    @Test
    void counterexampleIsACodeFlow() {
        JsonNode small = log.at("/runs/0/results/0");
        assertThat(small.at("/message/text").asString()).isEqualTo("specs/CounterSmall: expected success, found safety "
                + "failure\nSmall is false in state 3\nRerun: synod check it");
        assertThat(small.at("/relatedLocations/0/message/text").asString()).isEqualTo("the last step, Up");
        assertThat(small.at("/relatedLocations/0/physicalLocation/region/startLine").asInt()).isEqualTo(7);
        JsonNode steps = small.at("/codeFlows/0/threadFlows/0/locations");
        assertThat(steps).hasSize(3);
        assertThat(steps.at("/2/state/x/text").asString()).isEqualTo("2");
        assertThat(log.at("/runs/0/results/1/codeFlows/0/message/text").asString())
                .isEqualTo("The counterexample, 3 states; then back to state 1 by Reset");
    }
}
