package dev.synod.explore.strength;

import dev.synod.explore.edit.ModelMutant;
import dev.synod.explore.mutation.Explanation;
import dev.synod.explore.strength.StrengthReport.ModelRow;
import dev.synod.explore.strength.StrengthReport.MutantRow;
import dev.synod.explore.strength.StrengthReport.PropertyRow;
import dev.synod.explore.strength.Trial.Status;
import dev.synod.spec.resolved.Position;
import dev.synod.tlc.Words;
import dev.synod.tlc.check.ModelVerdict;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The text of a {@link StrengthReport}, with the survivors marked in the source. */
@NullMarked
public final class StrengthText {
    private static final int TAB = 8;

    private final StrengthReport report;
    private final List<String> lines = new ArrayList<>();

    private StrengthText(StrengthReport report) {
        this.report = report;
    }

    /** Returns the lines, which list the killed and the invalid mutants only on request. */
    public static List<String> lines(StrengthReport report, boolean showKilled) {
        StrengthText text = new StrengthText(report);
        report.models().forEach(text::model);
        if (showKilled) {
            text.list("Killed", report.with(Status.KILLED), row -> "by " + row.trial().detail());
            text.list("Invalid: they have an error or no behaviour", report.with(Status.INVALID), row -> row.trial().detail());
        }
        text.list("Equivalent: they change no reachable step", report.with(Status.EQUIVALENT), row -> "");
        text.list("Explained in " + Explanation.FILE_NAME, report.explained(), row -> Objects.requireNonNull(row.explanation()).why());
        text.list("Killed, so remove them from " + Explanation.FILE_NAME,
                report.with(Status.KILLED).stream().filter(row -> row.explanation() != null).toList(), row -> "by " + row.trial().detail());
        text.list("Unknown: bound the model with a CONSTRAINT or an invariant, or raise --max-states or the time limit",
                report.with(Status.UNDECIDED), row -> row.trial().detail());
        text.survivors();
        if (!report.mutants().isEmpty()) {
            text.properties();
            text.heading(text.counts());
        }
        text.lines.add(verdict(report));
        return text.lines;
    }

    /** Returns the last line: the verdict and its reason. */
    public static String verdict(StrengthReport report) {
        String score = report.counted() == 0 ? "no mutant tests the properties"
                : report.with(Status.KILLED).size() + " of " + Words.of(report.counted(), "mutant") + " killed (" + percent(report.score())
                        + "); the threshold is " + percent(report.threshold());
        long failed = report.models().stream()
                .filter(row -> row.verdict() != ModelVerdict.AS_EXPECTED && row.verdict() != ModelVerdict.SKIPPED).count();
        String reason = failed == 0 ? score
                : Words.of(failed, "model") + " could not be mutated" + (report.counted() == 0 ? "" : "; " + score);
        return label(report.verdict()) + ": " + reason;
    }

    static String label(ModelVerdict verdict) {
        return switch (verdict) {
            case AS_EXPECTED -> "ok";
            case UNEXPECTED -> "FAILED";
            case UNUSABLE -> "INVALID";
            case UNDECIDED, UNSUPPORTED -> "UNKNOWN";
            case SKIPPED -> "skipped";
        };
    }

    private static String percent(double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString() + "%";
    }

    private void model(ModelRow row) {
        String verdict = row.verdict() == ModelVerdict.AS_EXPECTED ? "" : label(row.verdict()) + ": ";
        (row.model().name() + ": " + verdict + row.detail()).lines().forEach(lines::add);
        row.findings().forEach(finding -> lines.add("  " + finding.labelled()));
    }

    private void heading(String text) {
        lines.add("");
        lines.add(text);
    }

    private void list(String title, List<MutantRow> rows, Function<MutantRow, String> detail) {
        if (!rows.isEmpty()) {
            heading(title);
        }
        for (MutantRow row : rows) {
            String text = detail.apply(row);
            lines.add("  " + row.mutant().position() + "  " + row.mutant().key() + (text.isEmpty() ? "" : "  (" + text + ")"));
        }
    }

    private void survivors() {
        Path file = null;
        int shown = 0;
        for (MutantRow row : report.with(Status.SURVIVED)) {
            ModelMutant mutant = row.mutant();
            Position at = mutant.position();
            if (!mutant.file().equals(file)) {
                file = mutant.file();
                shown = 0;
                heading("Survivors in " + Words.path(file));
            }
            String source = withoutTabs(Objects.requireNonNull(report.sources().get(file)).get(at.line() - 1)).stripTrailing();
            int indent = source.length() - source.stripLeading().length();
            if (at.line() != shown) {
                shown = at.line();
                lines.add(String.format(Locale.ROOT, "%5d | %s", shown, source.substring(indent)));
            }
            int end = at.endLine() == at.line() ? at.endColumn() : source.length();
            lines.add("      | " + " ".repeat(Math.max(0, at.column() - 1 - indent)) + "^".repeat(Math.max(1, end - at.column() + 1))
                    + " " + mutant.key() + "  (" + mutant.kind().label() + "; " + row.trial().detail() + ")");
        }
    }

    /** Expands tabs as the parser does when it counts columns. */
    private static String withoutTabs(String line) {
        StringBuilder expanded = new StringBuilder();
        line.chars().forEach(c -> expanded.append(c == '\t' ? " ".repeat(TAB - expanded.length() % TAB) : String.valueOf((char) c)));
        return expanded.toString();
    }

    private void properties() {
        heading(report.properties().isEmpty() ? "No invariant or property is checked" : "Properties");
        for (PropertyRow row : report.properties()) {
            Property property = row.property();
            lines.add("  " + property.file().getFileName() + ":" + property.line() + "  " + property.name() + " " + catches(row));
        }
        report.with(Status.KILLED).stream().map(MutantRow::trial).filter(trial -> trial.property().isEmpty())
                .collect(Collectors.groupingBy(Trial::detail, TreeMap::new, Collectors.counting()))
                .forEach((check, count) -> lines.add("  " + check + " kills " + count));
    }

    private String catches(PropertyRow row) {
        if (row.first() > 0) {
            return "kills " + row.first();
        } else if (row.hidden() != null) {
            return "never fails first, but catches " + row.hidden().key();
        }
        return "catches nothing" + (report.mutants().size() < report.generated() ? " among the selected mutants" : "")
                + (row.undecided() == 0 ? "" : " within the limits, which " + Words.of(row.undecided(), "mutant") + " reached");
    }

    private String counts() {
        String selection = report.mutants().size() < report.generated() ? report.mutants().size() + " of " : "";
        return selection + Words.of(report.generated(), "mutant") + " in " + Words.duration(report.duration()) + ": "
                + Stream.of(Status.KILLED, Status.SURVIVED, Status.UNDECIDED, Status.EQUIVALENT, Status.INVALID)
                        .map(status -> report.with(status).size() + " " + (status == Status.UNDECIDED ? "unknown" : status.label()))
                        .collect(Collectors.joining(", "))
                + (report.explained().isEmpty() ? "" : ", " + report.explained().size() + " explained");
    }
}
