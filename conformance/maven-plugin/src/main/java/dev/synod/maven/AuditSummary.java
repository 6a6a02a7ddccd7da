package dev.synod.maven;

import dev.synod.audit.Audit;
import dev.synod.audit.Row;
import dev.synod.audit.Standing;
import dev.synod.spec.text.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The short form of an audit: a line or two for each algorithm, and one for all. */
@NullMarked
final class AuditSummary {
    private static final int MOST_FAILURES = 4;
    /** A line has 120 columns with Maven's label before it. */
    private static final int WIDTH = 120 - "[INFO] ".length();
    private static final int NAME_WIDTH = 26;
    /** A space that is neither within parentheses nor within a phrase such as "in 376 states". */
    private static final Pattern BREAK = Pattern.compile("(?<!\\d| in) (?![^(]*\\))");

    private AuditSummary() {
    }

    /** Returns the verdict beside the name, in as many lines as it needs. */
    static List<String> lines(String name, String verdict) {
        return wrapped(name + " ".repeat(Math.max(1, NAME_WIDTH - name.length())), verdict, NAME_WIDTH);
    }

    /** Breaks a text between its clauses, and within a clause only if it is too long for a line of its own. */
    static List<String> wrapped(String start, String text, int indent) {
        List<String> pieces = new ArrayList<>();
        for (String clause : text.split("(?<=;) ")) {
            pieces.addAll(indent + clause.length() <= WIDTH ? List.of(clause) : List.of(BREAK.split(clause)));
        }
        return Words.wrapped(start, pieces, WIDTH, indent);
    }

    /** Returns the build's last message. It lists some checks that did not pass, and first the cause, at which an audit stops. */
    static String failures(List<Audit.Report> failed) {
        StringBuilder text = new StringBuilder(String.join(", ", failed.stream().map(Audit.Report::algorithm).toList()));
        boolean anyWrong = failed.stream().anyMatch(report -> report.standing() == Standing.WRONG);
        text.append(anyWrong ? ": checks failed; see above for what went wrong.\n" : ": result unknown; see above for the reason.\n");
        for (Audit.Report report : failed) {
            List<Row> rows = new ArrayList<>(report.rows());
            Collections.reverse(rows);
            rows.stream().filter(row -> row.standing() == Standing.WRONG || row.standing() == Standing.UNDECIDED)
                    .limit(MOST_FAILURES)
                    .forEach(row -> text.append("  " + report.algorithm() + ", " + row.what() + ": " + row.verdict() + "\n"));
        }
        return text.toString();
    }

    /** Says how many of the specifications are implemented; empty if all are, or none. */
    static Optional<String> kinds(List<Audit.Report> reports, List<String> withoutMachine) {
        long others = reports.stream().filter(report -> withoutMachine.contains(report.algorithm())).count();
        long algorithms = reports.size() - others;
        if (others == 0 || algorithms == 0) {
            return Optional.empty();
        }
        return Optional.of(Words.of(algorithms, "algorithm") + ", and " + Words.of(others, "specification") + " without code");
    }

    static String total(Audit audit, List<Audit.Report> reports) {
        long good = reports.stream().filter(report -> report.standing() == Standing.GOOD).count();
        return good + " of " + Words.of(reports.size(), "specification") + " ok: " + audit.figures();
    }
}
