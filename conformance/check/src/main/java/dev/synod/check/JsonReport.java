package dev.synod.check;

import dev.synod.files.Json;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.PlusCalPlace;
import dev.synod.spec.manifest.Expectation;
import dev.synod.tlc.result.ActionCoverage;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.Lasso;
import dev.synod.tlc.result.Location;
import dev.synod.tlc.result.State;
import java.util.List;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.SerializationFeature;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** A check report as JSON: the same facts as the table and the stories, for machines. */
public final class JsonReport {

    private static final ObjectMapper JSON = Json.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    private JsonReport() {
    }

    /**
     * Writes the report.
     *
     * @param report the report
     * @return JSON; never null
     */
    public static String text(CheckedModels report) {
        ObjectNode root = JSON.createObjectNode();
        root.put("verdict", report.verdict().name());
        root.put("millis", report.duration().toMillis());
        ArrayNode models = root.putArray("models");
        report.models().forEach(model -> models.add(of(model)));
        return JSON.writeValueAsString(root);
    }

    /** Returns one model's report as an object. */
    public static ObjectNode of(CheckedModel report) {
        ObjectNode node = JSON.createObjectNode();
        node.put("name", report.model().name());
        node.put("module", report.model().base().module().toString());
        node.put("config", report.model().config().source().toString());
        if (!report.model().constants().isEmpty()) {
            report.model().constants().forEach(node.putObject("constants")::put);
        }
        report.model().sibling().ifPresent(sibling -> {
            ObjectNode of = node.putObject("sibling");
            of.put("of", sibling.of());
            of.put("story", sibling.story());
        });
        node.put("mode", report.model().mode().label());
        node.put("deep", report.model().deep());
        node.set("expected", of(report.model().expectation()));
        node.put("verdict", report.verdict().name());
        node.put("upToDate", report.upToDate());
        strings(node.putArray("reasons"), report.reasons());
        strings(node.putArray("notes"), Finding.texts(report.notes()));
        node.set("findings", JSON.valueToTree(report.findings().stream().map(Finding::fields).toList()));
        report.outcome().ifPresent(outcome -> node.set("outcome", JSON.valueToTree(outcome)));
        if (node.get("outcome") instanceof ObjectNode outcome) {
            report.errorLocation().ifPresent(at -> plusCal(outcome, report, at));
        }
        report.result().ifPresent(result -> details(node, report, result));
        report.log().ifPresent(log -> node.put("log", log.toString()));
        return node;
    }

    /** Returns what was expected of a model, as an object. */
    public static ObjectNode of(Expectation expectation) {
        ObjectNode node = JSON.createObjectNode();
        node.put("result", expectation.result().label());
        expectation.violates().ifPresent(name -> node.put("violates", name));
        expectation.distinctStates().ifPresent(count -> node.put("distinctStates", count));
        expectation.totalStates().ifPresent(count -> node.put("totalStates", count));
        expectation.stateDepth().ifPresent(count -> node.put("stateDepth", count));
        return node;
    }

    private static void details(ObjectNode node, CheckedModel report, CheckResult result) {
        if (result instanceof CheckResult.SafetyViolation violation) {
            states(node, report, violation.behaviour());
        } else if (result instanceof CheckResult.Deadlock deadlock) {
            states(node, report, deadlock.behaviour());
        } else if (result instanceof CheckResult.SpecError error) {
            states(node, report, error.behaviour());
        } else if (result instanceof CheckResult.LivenessViolation violation) {
            Lasso lasso = violation.lasso();
            states(node, report, lasso.states());
            node.put("stuttering", lasso.stuttering());
            lasso.loopStart().ifPresent(number -> node.put("loopStart", number));
        }
        if (!result.details().coverage().isEmpty()) {
            ArrayNode coverage = node.putArray("coverage");
            result.details().coverage().forEach(action -> coverage.add(plusCal(coverage(action), report, action.location())));
        }
    }

    private static ObjectNode coverage(ActionCoverage action) {
        return JSON.createObjectNode().put("action", action.action()).put("location", action.location().toString())
                .put("distinct", action.distinct()).put("generated", action.generated());
    }

    /** Adds the source of a location in a PlusCal translation, and returns the node. */
    private static ObjectNode plusCal(ObjectNode node, CheckedModel report, Location at) {
        PlusCalPlace source = report.place(at).pluscal();
        return source == null ? node : node.set("pluscal", JSON.valueToTree(source.fields()));
    }

    private static void states(ObjectNode node, CheckedModel report, List<State> states) {
        ArrayNode behaviour = node.putArray("behaviour");
        for (State state : states) {
            ObjectNode item = behaviour.addObject();
            item.put("number", state.number());
            item.put("action", state.action());
            state.location().ifPresent(at -> plusCal(item.put("location", at.toString()), report, at));
            ObjectNode variables = item.putObject("variables");
            state.variables().forEach((name, value) -> variables.put(name, value.toString()));
        }
    }

    private static void strings(ArrayNode array, List<String> strings) {
        strings.forEach(array::add);
    }
}
