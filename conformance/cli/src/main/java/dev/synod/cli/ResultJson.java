package dev.synod.cli;

import dev.synod.audit.Audit;
import dev.synod.audit.Row;
import dev.synod.audit.Standing;
import dev.synod.cluster.processes.ClusterResult;
import dev.synod.explore.TraceRecording;
import dev.synod.kv.StoreTrial;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.spec.text.Words;
import dev.synod.tlc.ModuleReport;
import java.util.Locale;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The JSON of results that only the command line prints in that form. */
@NullMarked
final class ResultJson {
    private ResultJson() {
    }

    static ObjectNode of(Audit.Report report) {
        ObjectNode node = object().put("algorithm", report.algorithm()).put("verdict", verdict(report.standing()));
        ArrayNode checks = node.putArray("checks");
        for (Row row : report.rows()) {
            checks.addObject().put("name", row.what()).put("verdict", verdict(row.standing())).put("message", row.verdict())
                    .put("states", row.states()).put("events", row.events());
        }
        report.stories().forEach(node.putArray("diagnostics")::add);
        return node;
    }

    static ObjectNode of(ModuleReport report) {
        ObjectNode node = object().put("file", Words.path(report.module())).put("verdict", switch (report.status()) {
            case DONE -> "ok";
            case WRONG -> "failed";
            default -> report.status().isFailure() ? "unknown" : "skipped";
        });
        report.location().ifPresent(at -> node.putObject("location").put("module", at.module()).put("line", at.beginLine())
                .put("column", at.beginColumn()));
        report.log().ifPresent(log -> node.put("log", Words.path(log)));
        return node.put("message", report.message());
    }

    static ObjectNode of(SimulationResult<?> result) {
        ObjectNode node = object().put("events", result.events()).put("sent", result.sent()).put("lost", result.lost())
                .put("crashes", result.crashes()).put("ended", result.ending().name().toLowerCase(Locale.ROOT));
        result.stopped().stream().map(Object::toString).forEach(node.putArray("stopped")::add);
        result.failure().ifPresent(failure -> node.putObject("failure").put("node", String.valueOf(failure.node()))
                .put("action", failure.action()).put("reason", failure.reason()));
        return node;
    }

    static ObjectNode of(ClusterResult result) {
        ObjectNode node = object().put("events", result.events()).put("sent", result.total().sent()).put("lost", result.total().lost())
                .put("rejected", result.total().rejected()).putPOJO("faults", new TreeMap<>(result.faults()))
                .put("missedFaults", result.missed());
        result.logs().stream().map(Words::path).forEach(node.putArray("traces")::add);
        result.failures().forEach(node.putArray("failures")::add);
        return node;
    }

    static ObjectNode of(StoreTrial.Outcome outcome) {
        ObjectNode node = object().put("history", Words.path(outcome.history())).put("gets", outcome.gets()).put("writes", outcome.writes())
                .put("abandoned", outcome.givenUp()).put("longestGapMillis", outcome.gap().toMillis())
                .put("longestCalmGapMillis", outcome.calmGap().toMillis());
        outcome.unread().forEach(node.putArray("unread")::add);
        outcome.failures().forEach(node.putArray("failures")::add);
        return node;
    }

    static ObjectNode of(TraceRecording.Recorded trace) {
        return object().put("name", trace.name()).put("verdict", trace.now().verdict()).put("event", trace.now().event())
                .put("action", trace.now().action()).put("false", trace.now().conjunct()).put("new", trace.before() == null)
                .put("changed", trace.changed());
    }

    private static String verdict(Standing standing) {
        return switch (standing) {
            case GOOD -> "ok";
            case WRONG -> "failed";
            case UNDECIDED -> "unknown";
            default -> "skipped";
        };
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
