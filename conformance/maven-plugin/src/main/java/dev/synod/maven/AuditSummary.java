package dev.synod.maven;

import dev.synod.explore.audit.Audit;
import dev.synod.tlc.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The short form of an audit: one line for each algorithm, and one for all. */
@NullMarked
final class AuditSummary {
    private static final int MOST_FAILURES = 4;

    private AuditSummary() {
    }

    static String line(Audit audit, Audit.Report report) {
        return String.format(Locale.ROOT, "%-26s %s", report.algorithm(), audit.verdictLine(report));
    }

    /** Returns the build's last message. It lists some checks that did not pass, and first the cause, at which an audit stops. */
    static String failures(List<Audit.Report> failed) {
        StringBuilder text = new StringBuilder(String.join(", ", failed.stream().map(Audit.Report::algorithm).toList()));
        boolean anyWrong = failed.stream().anyMatch(report -> report.standing() == Audit.Standing.WRONG);
        text.append(anyWrong ? ": checks failed; see above for what went wrong.\n" : ": result unknown; see above for the reason.\n");
        for (Audit.Report report : failed) {
            List<Audit.Row> rows = new ArrayList<>(report.rows());
            Collections.reverse(rows);
            rows.stream().filter(row -> row.standing() == Audit.Standing.WRONG || row.standing() == Audit.Standing.UNDECIDED)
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
        long good = reports.stream().filter(report -> report.standing() == Audit.Standing.GOOD).count();
        return good + " of " + Words.of(reports.size(), "specification") + " ok: " + audit.figures();
    }
}
