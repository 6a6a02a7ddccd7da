package dev.synod.audit;

import dev.synod.spec.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Prints the findings of an audit. */
@NullMarked
final class AuditTable {
    /** So wide is the table: a terminal of 80 columns has room for what Maven puts before each line. */
    private static final int WIDTH = 73;
    /** What has a longer name has its result on the next line. */
    private static final int LONGEST_NAME = 34;

    private AuditTable() {
    }

    /** Returns the result as a table that fits a narrow terminal, and a summary. */
    static List<String> of(String algorithm, List<Row> rows) {
        int column = rows.stream().mapToInt(row -> row.what().length()).filter(length -> length <= LONGEST_NAME).max()
                .orElse(LONGEST_NAME) + 2;
        List<String> lines = new ArrayList<>();
        lines.add(algorithm);
        for (Row row : rows) {
            String begun = row.what();
            if (begun.length() + 2 > column) {
                lines.add(begun);
                begun = "";
            }
            for (String part : Words.wrapped("", List.of(text(row).split(" ")), WIDTH - column, 0)) {
                lines.add(begun + " ".repeat(column - begun.length()) + part);
                begun = "";
            }
        }
        lines.add(algorithm + ": " + summary(rows));
        return lines;
    }

    /** Returns the outcome of an examination, with its figures. */
    private static String text(Row row) {
        return Stream.of(row.verdict(), figure(row.states(), " states"), figure(row.events(), " events"),
                        row.rate() == null ? "" : figure(Math.round(row.rate()), " a second"), row.actions() == null ? ""
                        : row.actions() + " actions")
                .filter(text -> !text.isEmpty()).collect(Collectors.joining(", "));
    }

    private static String figure(@Nullable Long n, String what) {
        return n == null ? "" : String.format(Locale.ROOT, "%,d%s", n, what);
    }

    private static String summary(List<Row> rows) {
        long wrong = count(rows, Standing.WRONG);
        long undecided = count(rows, Standing.UNDECIDED);
        long notRun = count(rows, Standing.NOT_RUN);
        String none = rows.stream().filter(r -> r.standing() == Standing.NONE).map(Row::what)
                .collect(Collectors.joining(", "));
        String passed = undecided > 0 ? "no check failed" : "all checks that ran passed";
        return (wrong > 0 ? wrong + " of " + rows.size() + " checks failed" : passed)
                + (undecided == 0 ? "" : "; unknown: " + undecided)
                + (notRun == 0 ? "" : "; not run: " + notRun)
                + (none.isEmpty() ? "" : "; absent: " + none);
    }

    private static long count(List<Row> rows, Standing standing) {
        return rows.stream().filter(row -> row.standing() == standing).count();
    }
}
