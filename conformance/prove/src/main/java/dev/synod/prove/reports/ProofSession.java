package dev.synod.prove.reports;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** What the last check of a module leaves besides its verdict. */
@NullMarked
public final class ProofSession {
    private final Map<String, Map<String, Diagnosis.Result>> failures = new ConcurrentHashMap<>();
    private final AtomicInteger reused = new AtomicInteger();
    private final boolean repeated;
    private List<Outline> outline = List.of();
    private List<String> warnings = List.of();

    /** Creates a session for one check. */
    public ProofSession() {
        this(false);
    }

    /** Creates a session that keeps its failures if further checks with the same limits follow. That unfolds all their definitions. */
    public ProofSession(boolean repeated) {
        this.repeated = repeated;
    }

    /** Starts a check of a module that was read with some warnings. */
    public void begin(List<String> ofParser) {
        warnings = ofParser;
        outline = List.of();
        reused.set(0);
    }

    /** Returns the report of a leaf that has failed before and has not changed. */
    public Optional<Diagnosis.Result> recall(String step, Diagnosis leaf) {
        Optional<Diagnosis.Result> known = Optional.ofNullable(failures.get(step)).map(reports -> reports.get(leaf.signature()));
        known.ifPresent(failure -> reused.incrementAndGet());
        return known;
    }

    /** Keeps the report of a failed leaf, without the positions that an edit may move. Proved leaves are in the kernel's cache. */
    public void remember(String step, Diagnosis leaf, Diagnosis.Result report) {
        if (!repeated) {
            return;
        }
        List<String> lines = report.lines().stream().map(line -> line.replaceAll(" \\([\\w.]+:\\d+:\\d+\\)", "")).toList();
        failures.computeIfAbsent(step, key -> new ConcurrentHashMap<>())
                .put(leaf.signature(), new Diagnosis.Result(report.refuted(), lines));
    }

    /** Ends a check. */
    public void end(List<Outline> theorems) {
        outline = theorems;
    }

    /** Returns the module's theorems with their steps. */
    public List<Outline> outline() {
        return outline;
    }

    /** Returns where the module was read otherwise than SANY reads it. */
    public List<String> warnings() {
        return warnings;
    }

    /** Returns how many failed leaves were not tried again. */
    public int reused() {
        return reused.get();
    }
}
