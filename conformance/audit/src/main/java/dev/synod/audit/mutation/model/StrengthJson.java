package dev.synod.audit.mutation.model;

import dev.synod.audit.mutation.Explanation;
import dev.synod.audit.mutation.ModelMutant;
import dev.synod.audit.mutation.MutantStatus;
import dev.synod.audit.mutation.Scorecard;
import dev.synod.audit.mutation.ScorecardText;
import dev.synod.audit.mutation.model.StrengthReport.ModelRow;
import dev.synod.audit.mutation.model.StrengthReport.MutantRow;
import dev.synod.audit.mutation.model.StrengthReport.PropertyRow;
import dev.synod.check.ModelVerdict;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.text.Words;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The JSON of a {@link StrengthReport}. */
@NullMarked
public final class StrengthJson {
    private StrengthJson() { }

    /** Returns a report as one object. */
    public static String text(StrengthReport report) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        root.put("verdict", label(report.verdict())).put("threshold", report.threshold()).put("millis", report.duration().toMillis());
        Scorecard card = report.card();
        if (card.counted() > 0) {
            root.put("score", card.score());
        }
        ObjectNode counts = root.putObject("counts").put("generated", report.generated());
        for (MutantStatus status : MutantStatus.values()) {
            counts.put(label(status), counts.path(label(status)).asInt(0) + card.count(status));
        }
        counts.put("setApart", card.count(MutantStatus.SET_APART));
        ArrayNode models = root.putArray("models");
        report.models().forEach(row -> model(row, models.addObject()));
        ArrayNode properties = root.putArray("properties");
        report.properties().forEach(row -> property(row, properties.addObject()));
        ArrayNode mutants = root.putArray("mutants");
        report.mutants().forEach(row -> mutant(row, mutants.addObject()));
        return root.toPrettyString();
    }

    private static String label(ModelVerdict verdict) {
        return ScorecardText.label(verdict).toLowerCase(Locale.ROOT);
    }

    /** A mutant that is set apart is a survivor with one more key, so that the released statuses are the only ones. */
    private static String label(MutantStatus status) {
        return (status == MutantStatus.SET_APART ? MutantStatus.SURVIVED : status).name().toLowerCase(Locale.ROOT);
    }

    private static void model(ModelRow row, ObjectNode node) {
        node.put("name", row.model().name()).put("verdict", label(row.verdict())).put("detail", row.detail());
        node.putPOJO("findings", row.findings().stream().map(Finding::fields).toList());
    }

    private static void property(PropertyRow row, ObjectNode node) {
        node.put("name", row.property().name()).put("file", Words.path(row.property().file())).put("line", row.property().line())
                .put("catches", row.catches()).put("kills", row.first()).put("undecided", row.undecided());
        if (row.hidden() != null) {
            node.put("example", row.hidden().key());
        }
        explanation(row.explanation(), node);
    }

    private static void mutant(MutantRow row, ObjectNode node) {
        ModelMutant mutant = row.mutant();
        Position at = mutant.position();
        node.put("mutant", mutant.key()).put("kind", mutant.kind().label()).put("file", Words.path(mutant.file()))
                .put("line", at.line()).put("column", at.column()).put("endLine", at.endLine()).put("endColumn", at.endColumn())
                .put("status", label(row.status())).put("setApart", row.status() == MutantStatus.SET_APART).put("model", row.model().name())
                .put(row.trial().status() == MutantStatus.KILLED ? "by" : "detail", row.trial().detail());
        explanation(row.explanation(), node);
    }

    private static void explanation(@Nullable Explanation explanation, ObjectNode node) {
        if (explanation != null) {
            node.putObject("explanation").put("kind", explanation.kind().word()).put("why", explanation.why());
        }
    }
}
