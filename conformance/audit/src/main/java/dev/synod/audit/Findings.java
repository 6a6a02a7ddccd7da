package dev.synod.audit;

import dev.synod.files.OutputFile;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.values.InvalidMachineException;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Collects the results of an audit's checks, and the explanations of those that failed. */
@NullMarked
final class Findings {
    interface Check {
        void run() throws InterruptedException;
    }

    private final List<Row> all = new ArrayList<>();
    private final List<String> explanations = new ArrayList<>();
    private final List<String> symptoms = new ArrayList<>();
    private final List<String> bookkeeping = new ArrayList<>();
    /** For each row that differs only from a record, the kind of that record. */
    private final List<String> outdated = new ArrayList<>();
    /** The rows of single models and traces, which are too many for a summary. */
    private final List<Row> itemized = new ArrayList<>();
    private final Set<Omission> omissions = EnumSet.noneOf(Omission.class);
    /** Whether a check has failed and explained why. */
    private volatile boolean stopped;
    private volatile String running = "the start";
    private boolean skipped;
    private long models;
    private long proofs;
    private long traces;
    private String mainName = "";
    private Optional<MainResult> mainInvariant = Optional.empty();
    private Optional<String> simulatedActions = Optional.empty();
    private Optional<String> mainProof = Optional.empty();

    void add(Row finding) {
        all.add(finding);
    }

    void addModel(Row finding) {
        itemized.add(finding);
        add(finding);
        if (finding.standing() != Standing.NOT_RUN) {
            models++;
        }
    }

    void addRecordedTrace(Row finding) {
        itemized.add(finding);
        add(finding);
        traces++;
    }

    /** Adds a proof that has passed, with its invariants. Each is a name, which words about its premise may follow. */
    void addProof(Row finding, List<String> invariants) {
        add(finding);
        proofs++;
        invariants.stream().filter(each -> (each + " ").startsWith(mainName + " ")).findFirst()
                .ifPresent(stated -> mainProof = mainProof.or(() -> Optional.of(stated)));
    }

    /** Notes that the row which was added last differs only from a record, such as "pinned counts". */
    void noteOutdated(String records) {
        outdated.add(records);
    }

    /** Returns a line that says so and what still holds, if only records differ. */
    Optional<String> onlyOutdated() {
        long failed = all.stream().filter(row -> row.standing() == Standing.WRONG || row.standing() == Standing.UNDECIDED).count();
        if (failed == 0 || failed > outdated.size()) {
            return Optional.empty();
        }
        String ofModels = Words.of(models, "model") + " with the expected result"
                + (mainName.isEmpty() ? "" : ", so " + mainName + " holds in the main model");
        Stream<String> others = all.stream().filter(row -> row.standing() == Standing.GOOD && !itemized.contains(row)).map(Row::what);
        return Optional.of("only " + String.join(" and ", outdated.stream().distinct().toList()) + " differ. Still passing: "
                + Stream.concat(Stream.of(ofModels).filter(any -> models > 0), others).collect(Collectors.joining("; ")));
    }

    /** Notes a kind of check that is left out, so that the last line names it. */
    void omit(Omission omission) {
        omissions.add(omission);
    }

    /** Likewise, with a row that gives the reason. */
    void omit(Omission omission, String reason) {
        omit(omission);
        add(new Row(omission.label(), "not run: " + reason, Standing.NOT_RUN));
    }

    /** Notes how many of the specification's actions the simulated runs have taken. */
    void noteSimulated(long taken, long actions) {
        simulatedActions = Optional.of(taken == actions ? "all" : String.valueOf(taken));
    }

    void addMainInvariant(MainResult result) {
        Row finding = result.row();
        mainName = result.main().invariant();
        itemized.add(finding);
        add(finding);
        mainInvariant = Optional.of(result);
    }

    AuditTotals totals() {
        long events = all.stream().map(Row::events).filter(Objects::nonNull).mapToLong(Long::longValue).sum();
        return new AuditTotals(models, proofs, traces, events, Set.copyOf(omissions), mainInvariant, mainProof, simulatedActions);
    }

    void explain(String line) {
        explanations.add(line);
    }

    void explain(List<String> lines) {
        explanations.addAll(lines);
    }

    /** Explains an action that is never taken, or an open obligation. These follow a cause that a later check finds. */
    void explainSymptom(String line) {
        symptoms.add(line);
    }

    /** Makes the symptoms so far the cause, since the checks that could explain them have passed. */
    void stopAtSymptoms() {
        stopped = stopped || !symptoms.isEmpty();
    }

    /** Returns the check that was begun last. Any thread may ask. */
    String running() {
        return running;
    }

    /** Explains a changed count, a stale record or a warning. These follow all violations, of which they are often a consequence. */
    void explainLast(String line) {
        bookkeeping.add(line);
    }

    /**
     * Runs a check, unless an earlier one has found a cause: it has failed and explained why. An unknown result, a changed count or
     * a stale record is no cause, so the audit goes on after it. If the machine fails in a check, that is its result.
     */
    void check(String what, Check check) throws InterruptedException {
        if (stopped) {
            if (!skipped) {
                add(new Row("later checks", "not run: the audit stops at the first cause", Standing.NOT_RUN));
            }
            skipped = true;
            return;
        }
        running = what;
        int rows = all.size();
        int lines = explanations.size();
        try {
            check.run();
        } catch (FailedMachineException | InvalidMachineException e) {
            add(new Row(what, "FAILED: the machine failed", Standing.WRONG));
            explain(what + ": " + e.getMessage());
        }
        if (explanations.size() > lines && all.stream().skip(rows).anyMatch(finding -> finding.standing() == Standing.WRONG)) {
            stopped = true;
        }
    }

    boolean isStopped() {
        return stopped;
    }

    /** Ends the checks, because the code is still inside an action. */
    void abandon(String why, List<String> frames) {
        stopped = true;
        add(new Row("the code", "UNKNOWN: " + why, Standing.UNDECIDED));
        explain(why + ", and may loop forever:");
        explain(frames);
    }

    List<Row> all() {
        return all;
    }

    List<String> explanations() {
        return Stream.of(onlyOutdated().stream().toList(), explanations, symptoms, bookkeeping).flatMap(List::stream).toList();
    }

    /** Writes the trace of a failure. */
    static void write(Path file, byte[] bytes) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            OutputFile.write(file, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
