package dev.synod.check.adopt;

import dev.synod.check.CheckedModel;
import dev.synod.check.ResultKind;
import dev.synod.check.adopt.AdoptionReport.Row;
import dev.synod.check.adopt.AdoptionReport.Status;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** An {@link AdoptionReport} as text and as JSON. */
@NullMarked
public final class AdoptionOutput {
    private AdoptionOutput() { }

    /** Returns the configurations by status, the manifests and the summary. */
    public static List<String> lines(AdoptionReport report) {
        List<String> lines = new ArrayList<>();
        for (Status status : Status.values()) {
            List<Row> rows = report.with(status);
            if (!rows.isEmpty()) {
                lines.add(heading(status, report.dryRun()));
                rows.forEach(row -> describe(row, lines));
                lines.add("");
            }
        }
        report.manifests().forEach(file -> lines.add((report.dryRun() ? "would write " : "wrote ") + Words.path(file)));
        lines.add(summary(report));
        return lines;
    }

    /** Returns the number of configurations with each status. */
    public static String summary(AdoptionReport report) {
        return Words.of(report.rows().size(), "configuration") + (report.dryRun() ? ", in a dry run: " : ": ")
                + Stream.of(Status.values()).filter(status -> !report.with(status).isEmpty())
                        .map(status -> count(report.with(status).size(), status)).collect(Collectors.joining(", "));
    }

    private static String count(int count, Status status) {
        return switch (status) {
            case EXPECTED_FAILURE -> Words.of(count, status.label());
            case UNUSABLE -> count + " invalid";
            case UNDECIDED -> count + " unknown";
            default -> count + " " + status.label();
        };
    }

    private static String heading(Status status, boolean dryRun) {
        String recorded = dryRun ? "Would be recorded" : "Recorded";
        return switch (status) {
            case RECORDED -> recorded;
            case EXPECTED_FAILURE -> recorded + " as expected failures";
            case EXCLUDED -> recorded + " as excluded";
            case KEPT -> "Already in a manifest, which is not changed";
            case FAILING -> "NOT RECORDED: these fail. If that is intended, repeat with --accept-failures, or name some with --accept";
            case UNUSABLE -> "NOT RECORDED: these cannot be checked. Correct them, or give NAME=REASON to --exclude";
            case DOUBTFUL -> "NOT RECORDED: these results may mislead. Correct the models, or name them with --accept";
            case UNDECIDED -> "NOT RECORDED: these have no result. Raise the limit, or give NAME=REASON to --exclude";
        };
    }

    private static void describe(Row row, List<String> lines) {
        String module = row.check().map(check -> " with " + check.model().module().getFileName()).orElse("");
        List<String> text = new ArrayList<>((Words.path(row.config()) + module + ": " + row.detail()).lines().toList());
        row.findings().stream().filter(finding -> !row.detail().contains(finding.message()))
                .forEach(finding -> text.add(finding.labelled().replaceAll("\\s+", " ")));
        if (row.check().flatMap(CheckedModel::outcome).filter(outcome -> outcome.kind() == ResultKind.DEADLOCK_FAILURE).isPresent()) {
            text.add("if the suite is run with TLC's -deadlock, adopt it with --no-deadlock");
        }
        lines.add("  " + text.get(0));
        text.stream().skip(1).filter(line -> !line.isBlank()).forEach(line -> lines.add("      " + line));
    }

    /** Returns a report as one JSON object. */
    public static String json(AdoptionReport report) {
        String verdict = switch (report.verdict()) {
            case UNUSABLE, UNDECIDED -> report.verdict().name();
            default -> report.verdict().label();
        };
        ObjectNode root = JsonNodeFactory.instance.objectNode().put("verdict", verdict.toLowerCase(Locale.ROOT))
                .put("dryRun", report.dryRun()).putPOJO("manifests", report.manifests().stream().map(Words::path).toList());
        ArrayNode rows = root.putArray("configurations");
        for (Row row : report.rows()) {
            ObjectNode node = rows.addObject().put("config", Words.path(row.config())).put("status", row.status().label())
                    .put("detail", row.detail()).putPOJO("findings", row.findings().stream().map(Finding::fields).toList());
            row.check().ifPresent(check -> node.put("module", Words.path(check.model().module())));
            row.check().flatMap(CheckedModel::log).ifPresent(log -> node.put("log", Words.path(log)));
            row.check().flatMap(CheckedModel::outcome).ifPresent(outcome -> node.put("result", outcome.kind().label())
                    .putPOJO("violates", outcome.properties()).put("distinctStates", outcome.distinct()));
        }
        return root.toPrettyString();
    }
}
