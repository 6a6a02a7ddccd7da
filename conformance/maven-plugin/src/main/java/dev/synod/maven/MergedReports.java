package dev.synod.maven;

import dev.synod.check.ModelVerdict;
import dev.synod.check.report.JUnitXml;
import dev.synod.files.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.SerializationFeature;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Joins the reports of several checks into the one that a single check of all their models would have written. */
@NullMarked
final class MergedReports {
    private static final ObjectMapper JSON = Json.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    private MergedReports() {
    }

    static String json(List<String> parts) throws IOException {
        ObjectNode merged = JSON.createObjectNode();
        ArrayNode models = JSON.createArrayNode();
        List<ModelVerdict> verdicts = new ArrayList<>();
        long millis = 0;
        for (String text : parts) {
            JsonNode part = JSON.readTree(text);
            verdicts.add(ModelVerdict.valueOf(part.path("verdict").asString("")));
            millis += part.path("millis").asLong(0);
            part.path("models").forEach(models::add);
        }
        merged.put("verdict", ModelVerdict.gravest(verdicts).name()).put("millis", millis).set("models", models);
        return JSON.writeValueAsString(merged);
    }

    /** The result has one run, since review tools refuse several runs of one tool in a file. */
    static String sarif(List<String> parts) throws IOException {
        JsonNode merged = JSON.readTree(parts.get(0));
        ArrayNode rules = (ArrayNode) merged.at("/runs/0/tool/driver/rules");
        ArrayNode results = (ArrayNode) merged.at("/runs/0/results");
        ObjectNode invocation = (ObjectNode) merged.at("/runs/0/invocations/0");
        for (String text : parts.subList(1, parts.size())) {
            JsonNode run = JSON.readTree(text).at("/runs/0");
            // The rules to which results refer by index come first, and are the same in every part.
            for (JsonNode rule : run.at("/tool/driver/rules")) {
                if (!rules.findValues("id").contains(rule.path("id"))) {
                    rules.add(rule);
                }
            }
            run.path("results").forEach(results::add);
            if (!run.at("/invocations/0/executionSuccessful").asBoolean(false)) {
                invocation.put("executionSuccessful", false);
            }
        }
        return JSON.writeValueAsString(merged) + "\n";
    }

    /** Takes the parts of one test suite, each with the fields of its test cases. */
    static String junit(String suite, List<List<List<String>>> parts) throws IOException {
        return JUnitXml.text(suite, parts.stream().flatMap(List::stream).map(JUnitXml.TestCase::of).toList());
    }
}
