package dev.synod.check;

import dev.synod.check.vacuity.Union;
import dev.synod.spec.analysis.Acceptance;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.limit.TimedTask;
import dev.synod.spec.manifest.ExpectedResult;
import dev.synod.spec.manifest.Model;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The vacuity analysis of a check. Each model is analyzed briefly while it is checked. Afterwards a search goes on only for what none of
 * the models has exercised. Several checkers may share one object, one after the other; their models then count together.
 */
@NullMarked
public final class Vacuity {

    private record Started(VacuityRun run, Future<?> task) {
        /** The thread may take a while to notice its interruption, but writes no file once this has returned. */
        void cancel() {
            if (!task.isDone()) {
                run.abandon();
                task.cancel(true);
            }
        }
    }

    /** A part of one model's analysis. */
    private interface Work {
        void run() throws IOException;
    }

    /** Receives each report once its findings have been applied. */
    interface Recorder {
        void record(CheckedModel judged) throws IOException;
    }

    private final boolean enabled;
    private final boolean strict;
    /** Whether the findings that leave a pass standing are reported, too. */
    private final boolean hints;
    private final ThreadPoolExecutor pool;
    /** By the model as the user wrote it, and as it was checked. */
    private final Map<Model, Started> started = new ConcurrentHashMap<>();
    /** The reports of the models that have passed, without vacuity findings. */
    private final Map<VacuityRun, CheckedModel> passed = new LinkedHashMap<>();
    /** The models that are expected to fail, by the same keys as the started ones. They are analyzed only on demand. */
    private final Map<Model, VacuityRun> negatives = new ConcurrentHashMap<>();
    private final Map<VacuityRun, CheckedModel> failedAsExpected = new LinkedHashMap<>();
    private final Set<Started> tasks = ConcurrentHashMap.newKeySet();
    private final List<Recorder> recorders = new CopyOnWriteArrayList<>();
    private volatile boolean stopped;

    private Vacuity(boolean enabled, boolean strict, boolean hints) {
        this.hints = hints;
        this.enabled = enabled;
        this.strict = strict;
        int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        pool = new ThreadPoolExecutor(threads, threads, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
                task -> TimedTask.thread("vacuity", task));
        pool.allowCoreThreadTimeOut(true);
    }

    /**
     * Returns an analysis whose hints are warnings, or failures if it is strict. A strict one always looks for hints. The findings that
     * keep any model from passing cannot be turned off.
     */
    public static Vacuity of(boolean hints, boolean strict) {
        return new Vacuity(true, strict, hints || strict);
    }

    /** Returns no analysis, for a caller that wants the result of a search and presents no verdict. */
    static Vacuity none() {
        return new Vacuity(false, false, false);
    }

    /** Returns an analysis that reports only the findings that keep a model from passing. */
    public static Vacuity ofGaps() {
        return of(false, false);
    }

    void recordWith(Recorder recorder) {
        recorders.add(recorder);
    }

    boolean wantsHints() {
        return hints;
    }

    /** Starts on a model, unless it is expected to fail. The review is that of a model that is being run, and not up to date. */
    void begin(OptionedModel model, VacuityRun run, Optional<Review> running) {
        if (enabled && isAnalyzed(model.given())) {
            Started task = submit(run, () -> run.begin(running));
            started.put(model.given(), task);
            started.put(model.model(), task);
        } else if (enabled && isNegative(model.given())) {
            negatives.put(model.given(), run);
            negatives.put(model.model(), run);
        }
    }

    /** Returns whether a model must fail in its search. */
    private static boolean isNegative(Model model) {
        ExpectedResult expected = model.expectation().result();
        return model.refusal().isEmpty() && expected != ExpectedResult.SUCCESS && expected != ExpectedResult.UNKNOWN
                && expected != ExpectedResult.ASSUMPTION_FAILURE;
    }

    /** The steps of a sibling do not count: they are those of a specification mutant. */
    private static boolean hasOwnFile(Model model) {
        return model.config().line().isEmpty();
    }

    private static boolean isAnalyzed(Model model) {
        ExpectedResult expected = model.expectation().result();
        // The explorer's model only counts states, and has no file of the user's in which to accept a finding.
        boolean generated = model.config().line().isPresent() && model.sibling().isEmpty();
        return model.refusal().isEmpty() && !generated && (expected == ExpectedResult.SUCCESS || expected == ExpectedResult.UNKNOWN);
    }

    private Started submit(VacuityRun run, Work work) {
        Started task = new Started(run, pool.submit(() -> {
            work.run();
            return run;
        }));
        tasks.add(task);
        if (stopped) {
            task.cancel();
        }
        return task;
    }

    /** Ends all analyses. */
    void stop() {
        stopped = true;
        tasks.forEach(Started::cancel);
    }

    /** Adds the findings to some reports. A report that has been through here before gets those that are left now. */
    public CheckedModels judge(CheckedModels report) throws IOException, InterruptedException {
        if (!enabled) {
            throw new IllegalStateException("the models were checked without an analysis");
        }
        long start = System.nanoTime();
        List<CheckedModel> judged = new ArrayList<>();
        try {
            for (CheckedModel model : report.models()) {
                collect(model);
            }
            resume();
            Union union = union();
            for (CheckedModel model : report.models()) {
                Started task = started.get(model.model());
                judged.add(task != null && passed.containsKey(task.run()) ? judge(task.run(), union).of(model.model())
                        : withCause(model));
            }
            for (Recorder recorder : recorders) {
                for (CheckedModel model : judged) {
                    recorder.record(model);
                }
            }
        } catch (CancellationException e) {
            report.models().forEach(model -> judged.add(isUnjudged(model) ? VacuityVerdict.stopped(model) : model));
        } finally {
            tasks.forEach(Started::cancel);
        }
        return CheckedModels.of(judged, report.duration().plusNanos(System.nanoTime() - start));
    }

    /** Returns whether a pass cannot stand without the analysis that was stopped. */
    private boolean isUnjudged(CheckedModel report) {
        String module = report.model().base().moduleName();
        return hasPassed(report)
                && (strict || report.warnings().stream().anyMatch(warning -> Exercise.Gap.ofCheck(warning, module).effect().isGap()));
    }

    /** Names the fair actions that the relation lacks, if a model is undecided because no behaviour is fair. */
    private CheckedModel withCause(CheckedModel report) throws IOException, InterruptedException {
        Started task = started.get(report.model());
        if (task == null || Doubts.vacuous(report.warnings()).isEmpty()) {
            return report;
        }
        await(task.task());
        return report.withWarnings(Stream.concat(report.warnings().stream(), task.run().ofFairness()).distinct().toList());
    }

    /** Combines the models. Suites keep faulty actions behind a constant that only a failing configuration sets; these are not dead. */
    private Union union() throws IOException, InterruptedException {
        Union union = new Union(passed.keySet().stream().map(this::member).toList());
        for (Map.Entry<VacuityRun, CheckedModel> failed : failedAsExpected.entrySet()) {
            VacuityRun run = failed.getKey();
            List<String> violated = failed.getValue().outcome().orElseThrow().properties();
            boolean forSteps = hasOwnFile(failed.getValue().model())
                    && union.lacks(run.readFiles(), gap -> Union.isAboutStep(gap.finding()));
            boolean forProperty = violated.size() == 1 && union.lacks(run.readFiles(), gap -> gap.properties().contains(violated.get(0)));
            if (forSteps || forProperty) {
                await(submit(run, run::analyzeOnce).task());
            }
            if (forSteps) {
                union.includeSteps(run.member(failed.getValue()), violated);
            }
            if (forProperty) {
                union.includeViolation(run.member(failed.getValue()), violated.get(0));
            }
        }
        return union;
    }

    private CheckedModel judge(VacuityRun run, Union union) throws IOException {
        CheckedModel report = checked(run);
        Union.Member member = strict ? union.withUnfinished(member(run), report.model().base().moduleName()) : member(run);
        Union.Findings findings = union.findings(member);
        return VacuityVerdict.of(report, member, hints ? findings : new Union.Findings(findings.open(), findings.accepted(), List.of()),
                strict);
    }

    /** Returns whether checking another model may remove a finding from a judged report. */
    public boolean mayChange(CheckedModel report, Model other) throws IOException {
        Started task = started.get(report.model());
        List<Finding> findings = report.findings().stream().filter(finding -> Acceptance.OF_ANALYSIS.contains(finding.kind())
                || finding.kind() == FindingKind.OBSOLETE_ACCEPTANCE).toList();
        boolean counts = isAnalyzed(other) || isNegative(other) && (hasOwnFile(other) || !findings.stream().allMatch(Union::isAboutStep));
        return task != null && passed.containsKey(task.run()) && !findings.isEmpty() && counts
                && Files.isReadable(other.module()) && Files.isReadable(other.config().source()) && task.run().shares(findings, other);
    }

    /** Returns the warnings of a judged report, with those about dead actions and branches moved to the guards that are never true. */
    public List<Finding> atGuards(CheckedModel report) {
        Started task = started.get(report.model());
        if (task == null || !passed.containsKey(task.run())) {
            return report.warnings();
        }
        Map<List<Object>, Place> guards = new HashMap<>();
        for (Exercise.Gap gap : member(task.run()).exercise().gaps()) {
            if (gap.guard() != null) {
                guards.putIfAbsent(List.of(gap.finding().kind(), gap.finding().place()), gap.guard());
            }
        }
        return report.warnings().stream().map(found -> {
            Place guard = guards.get(List.of(found.kind(), found.place()));
            return guard == null ? found : new Finding(found.kind(), found.severity(), guard, found.message(), found.remedy());
        }).toList();
    }

    boolean isStrict() {
        return strict;
    }

    /** Returns whether a search has found no fault, so that the verdict depends on {@link #judge}. */
    public static boolean hasPassed(CheckedModel report) {
        return report.verdict() == ModelVerdict.AS_EXPECTED && report.outcome().map(Outcome::kind)
                .filter(kind -> kind == ResultKind.SUCCESS || kind == ResultKind.NO_VIOLATION_FOUND).isPresent();
    }

    private void collect(CheckedModel report) throws IOException, InterruptedException {
        Started task = started.get(report.model());
        if (task != null && hasPassed(report)) {
            await(task.task());
            task.run().readFiles();
            passed.putIfAbsent(task.run(), report);
        }
        VacuityRun negative = negatives.get(report.model());
        if (negative != null && report.verdict() == ModelVerdict.AS_EXPECTED && report.outcome().isPresent()) {
            failedAsExpected.putIfAbsent(negative, report);
        }
    }

    /** Searches on where that may change a finding. Small models come first, because their witnesses are the cheapest. */
    private void resume() throws IOException, InterruptedException {
        Union union = union();
        for (VacuityRun run : passed.keySet().stream().sorted(Comparator.comparingLong(this::millis)).toList()) {
            Set<String> keys = union.pending(member(run));
            // The verdict must not depend on how far a brief analysis gets.
            boolean decisive = !strict && union.awaitsCut(member(run));
            if (decisive || (strict ? !keys.isEmpty() : union.awaits(member(run)))) {
                await(submit(run, () -> run.resume(keys, checked(run), strict || decisive)).task());
                union.include(member(run));
            }
        }
    }

    private long millis(VacuityRun run) {
        return checked(run).outcome().orElseThrow().millis();
    }

    private CheckedModel checked(VacuityRun run) {
        return Objects.requireNonNull(passed.get(run));
    }

    private Union.Member member(VacuityRun run) {
        Union.Member all = run.member(checked(run));
        List<Exercise.Gap> gaps = all.exercise().gaps().stream().filter(gap -> hints || gap.effect().isGap()).toList();
        return new Union.Member(all.files(), all.exercise().with(gaps));
    }

    private static void await(Future<?> task) throws IOException, InterruptedException {
        try {
            task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            } else if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException(e.getCause());
        }
    }
}
