package dev.synod.junit.simulation;

import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import dev.synod.junit.TraceReplay;
import dev.synod.junit.support.FailureFrames;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Keeps the files of a failed run, and writes the message of the test's failure. */
@NullMarked
final class FailureReport {
    private final Finding finding;
    private final @Nullable ObjectNode simulation;
    private final Path traceFile;

    /** Takes, beside the finding, the messages, times and faults of its run; null if these are not known. */
    FailureReport(Finding finding, @Nullable ObjectNode simulation) {
        this.finding = finding;
        this.simulation = simulation;
        String name = "simulation-" + Integer.toHexString(finding.trace().hashCode()) + ".ndjson";
        this.traceFile = TraceReplay.traces().resolve(name);
    }

    /**
     * Returns the failure.
     *
     * @param rule   the broken rule's sentence; empty if there is none
     * @param notes  further rows, each after a line break
     * @param origin which run it was
     */
    AssertionFailedError failure(String rule, String notes, String origin, boolean repeatable) {
        String details = finding.details()
                .replace("replay " + RunJudge.TRACE, "replay " + Words.shell(Words.path(traceFile)))
                .replace(RunJudge.TRACE + ":", Words.path(traceFile) + ":");
        String message = (rule.isEmpty() ? "" : rule + "\n") + finding.reason() + "\n" + details + notes
                + "\n  found by  " + origin + "\n  trace     " + keepTrace() + "\n"
                + (repeatable ? "  repeat    check(\"" + finding.schedule() + "\")" : keepSchedule());
        return FailureFrames.failure(message, finding.thrown());
    }

    private String keepTrace() {
        try {
            return Words.path(OutputFile.writeString(traceFile, traceToKeep(finding, simulation)));
        } catch (IOException e) {
            return "not written: " + Words.why(e);
        }
    }

    /** Adds to the header what pages show of the run. The events of a stall break no rule, so it says what is wrong. */
    static String traceToKeep(Finding finding, @Nullable ObjectNode simulation) throws IOException {
        boolean isStall = finding.reason().equals(Finding.NO_PROGRESS);
        if (!isStall && simulation == null) {
            return finding.trace();
        }
        int end = finding.trace().indexOf('\n');
        ObjectNode header = (ObjectNode) Json.MAPPER.readTree(finding.trace().substring(0, end));
        ObjectNode source = header.get("source") instanceof ObjectNode present ? present : header.putObject("source");
        if (isStall) {
            source.put("failure", finding.reason() + "\n" + finding.details());
        }
        if (simulation != null) {
            source.set("simulation", simulation);
        }
        return header + finding.trace().substring(end);
    }

    /** A schedule that was not shrunk is too long for a message, or for a string in a Java class. */
    private String keepSchedule() {
        String limit = "  note      a run in real time cannot be repeated or shrunk. Its schedule gives similar faults,"
                + " so try it several times\n";
        Path file = traceFile.resolveSibling(traceFile.getFileName().toString().replace(".ndjson", ".schedule"));
        try {
            String path = Words.path(OutputFile.writeString(file, finding.schedule() + "\n")).replace("\\", "/");
            return limit + "  retry     check(Files.readString(Path.of(\"" + path + "\")))";
        } catch (IOException e) {
            return limit + "  retry     check(\"" + finding.schedule() + "\")";
        }
    }
}
