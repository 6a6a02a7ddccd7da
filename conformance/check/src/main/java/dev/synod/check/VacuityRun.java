package dev.synod.check;

import dev.synod.check.vacuity.ExerciseCache;
import dev.synod.check.vacuity.ModelFiles;
import dev.synod.check.vacuity.Union;
import dev.synod.spec.analysis.Acceptance;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.analysis.ModelFacts;
import dev.synod.spec.analysis.VacuityAnalysis;
import dev.synod.spec.config.ConfigParser;
import dev.synod.spec.config.Statements;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.manifest.Model;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.Search;
import dev.synod.tlc.engine.EngineRunner;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The vacuity analysis of one model of a check, with its time limits and its record. One thread uses it at a time. */
@NullMarked
final class VacuityRun {

    /** The processor time of the analysis beside the check. */
    private static final Duration BESIDE = Duration.ofMillis(250);
    /** A long check allows it this share of its time in all. */
    private static final double SHARE = 0.06;
    /** The engine's own search is faster than the exploration, but begins again and has to warm up. */
    private static final Duration WORTH_A_SEARCH = Duration.ofMillis(700);
    /** After a search of the engine within these limits, there is time to test all states for the missing witnesses. */
    private static final Duration REPEATABLE = Duration.ofSeconds(10);
    private static final long REPEATABLE_STATES = 500_000;
    private static final int REPEAT_FACTOR = 2;
    /** A strict analysis may have to search without the model's symmetry. */
    private static final int STRICT_FACTOR = 20;
    private static final int GENERATED_BEHAVIOURS = 100;
    /** For about so long the engine's search and the JIT compiler keep two cores busy. */
    private static final Duration WARM_UP = Duration.ofMillis(2500);

    private final Model given;
    private final ModelRun run;
    private final CheckSettings settings;
    private final ExerciseCache cache;
    /** Whether the model depends only on what the record has a hash of, and not on files or the environment. */
    private final boolean pure;
    /** Whether the findings that leave a pass standing are wanted, too. */
    private final boolean hints;
    private final Supplier<Review> review;
    private @Nullable ModelFiles files;
    private @Nullable VacuityAnalysis analysis;
    private @Nullable Exercise exercise;
    /** Many models may wait for their analysis. If memory is short, the states are searched again. */
    private volatile SoftReference<VacuityAnalysis.Reached> reached = new SoftReference<>(null);
    private boolean recalled;
    private boolean searched;
    private CountDownLatch postponement = new CountDownLatch(0);

    /** The review is asked for only if a recorded analysis has to be continued. */
    VacuityRun(Model given, ModelRun run, CheckSettings settings, InputDigest inputs, boolean hints, Supplier<Review> review) {
        this.given = given;
        this.run = run;
        this.settings = settings;
        this.review = review;
        this.pure = inputs.pure();
        this.hints = hints;
        Path records = settings.work().resolve(hints ? "vacuity" : "gaps");
        this.cache = new ExerciseCache(records.resolve(WorkFiles.nameOf(given) + ".json"), inputs.hash());
    }

    /** Lets the analysis wait for the engine's search to warm up or end, unless a third core is free for it. */
    void postpone() {
        postponement = new CountDownLatch(Runtime.getRuntime().availableProcessors() > 2 ? 0 : 1);
    }

    /** Ends that wait, and takes the states of the search. Another thread calls it. */
    void searchEnded(Optional<VacuityAnalysis.Reached> states) {
        reached = new SoftReference<>(states.orElse(null));
        postponement.countDown();
    }

    /** Analyzes the model briefly, or recalls its analysis if the model is up to date. */
    void begin(Optional<Review> running) throws IOException {
        readFiles();
        exercise = running.isPresent() || !pure ? null : cache.find(ResultCache.Mapper.JSON).orElse(null);
        recalled = exercise != null;
        if (!recalled) {
            attempt(() -> {
                postponement.await(WARM_UP.toMillis(), TimeUnit.MILLISECONDS);
                return explore(running.orElseGet(review));
            });
        }
    }

    private Exercise explore(Review of) {
        Optional<ModelFacts> facts = of.facts();
        if (facts.isEmpty()) {
            return Exercise.undecided(given.base().moduleName(), of.failure());
        }
        VacuityAnalysis loaded = facts.get().vacuity();
        analysis = loaded;
        Optional<Exercise> unsearched = hints ? Optional.empty() : loaded.gapsWithoutSearch(run.search() instanceof Search.Exhaustive);
        return unsearched.orElseGet(() -> run.search() instanceof Search.Exhaustive ? loaded.explore(BESIDE) : simulate(loaded, BESIDE));
    }

    private Exercise simulate(VacuityAnalysis loaded, Duration time) {
        if (run.search() instanceof Search.Simulation random) {
            return loaded.simulate(random.behaviours(), random.depth(), random.seed(), time);
        }
        Search.Generation generation = (Search.Generation) run.search();
        return loaded.simulate(GENERATED_BEHAVIOURS, generation.depth(), generation.seed(), time);
    }

    /** Searches on for the witnesses of some keys, once, after the check has passed. */
    void resume(Set<String> keys, CheckedModel checked, boolean strict) throws IOException {
        Outcome outcome = checked.outcome().orElseThrow();
        Duration time = strict ? settings.timeLimit().orElse(Duration.ofMillis(outcome.millis() * STRICT_FACTOR).plusMinutes(1))
                : allowance(outcome);
        if (searched || !strict && (recalled || time.isNegative())) {
            return;
        }
        searched = true;
        if (recalled) {
            attempt(() -> explore(review.get()));
        }
        VacuityAnalysis loaded = analysis;
        if (loaded != null && !(run.search() instanceof Search.Exhaustive)) {
            attempt(() -> simulate(loaded, time));
        } else if (loaded != null && !strict && time.compareTo(WORTH_A_SEARCH) < 0) {
            attempt(() -> loaded.explore(time));
        } else if (loaded != null) {
            boolean valid = Stream.of(FindingKind.INVALID_REDUCTION, FindingKind.UNTESTED_REDUCTION, FindingKind.UNCONFIRMED_RESULT)
                    .allMatch(kind -> Doubts.warning(checked.warnings(), kind).isEmpty());
            VacuityAnalysis.Resources resources = new VacuityAnalysis.Resources(time, settings.cores(), memory(), settings.work(),
                    run.diskReserve());
            Optional.ofNullable(reached.get()).ifPresent(loaded::reuse);
            attempt(() -> loaded.search(keys::contains, valid, resources));
        }
        analysis = null;
        reached.clear();
    }

    /** Returns the time that is left after a check that is not strict. It may be negative. */
    private Duration allowance(Outcome outcome) {
        if (EngineRunner.TOOL.equals(outcome.toolVersion()) && run.search() instanceof Search.Exhaustive
                && outcome.millis() <= REPEATABLE.toMillis() && outcome.distinct() != null && outcome.distinct() <= REPEATABLE_STATES) {
            return Duration.ofMillis(outcome.millis() * REPEAT_FACTOR).plusSeconds(1);
        }
        // The search takes all cores, of which the check may have had only some.
        double cores = Math.min(1, (double) outcome.workers() / settings.cores());
        return Duration.ofMillis(Math.round(outcome.millis() * SHARE * cores)).minus(BESIDE);
    }

    /** Recalls or makes a brief analysis that will not be continued, unless there is one. */
    void analyzeOnce() throws IOException {
        if (exercise == null) {
            begin(Optional.empty());
            analysis = null;
        }
    }

    private long memory() {
        long allowed = (long) settings.options().memoryMegabytes().orElse(Integer.MAX_VALUE) << 20;
        return Math.min(allowed, Runtime.getRuntime().maxMemory() / 2);
    }

    /** A part of the analysis. */
    private interface Step {
        Exercise run() throws InterruptedException;
    }

    /** Takes and records the result of a step. A fault of the analysis must not cost the result of the check. */
    private void attempt(Step step) throws IOException {
        try {
            exercise = step.run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return;
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            exercise = Exercise.undecided(given.base().moduleName(), Objects.requireNonNullElse(e.getMessage(), e.toString()));
        }
        if (exercise.pending().isEmpty()) {
            analysis = null;
        }
        if (run.search() instanceof Search.Exhaustive) {
            cache.record(ResultCache.Mapper.JSON, exercise);
        }
    }

    /** Keeps an analysis that was stopped from writing its record later. Another thread calls it. */
    void abandon() {
        cache.close();
    }

    /** Returns the analysis so far, with those warnings of the check that are about vacuity too. */
    Union.Member member(CheckedModel checked) {
        Exercise known = Objects.requireNonNull(exercise);
        List<Exercise.Gap> gaps = new ArrayList<>(known.gaps());
        gaps.addAll(known.turnedOff());
        if (Doubts.vacuous(checked.warnings()).isPresent()) {
            // Such a model passes only if its author has accepted that no behaviour is fair, which covers the cause.
            gaps.removeIf(gap -> gap.finding().kind() == FindingKind.FAIRNESS_OUTSIDE_NEXT);
        }
        if (Doubts.warning(checked.warnings(), FindingKind.LIVENESS_UNDER_CONSTRAINT).isEmpty()) {
            // The checker has found the constraint harmless, as where it bounds the queue of a trace specification.
            gaps.removeIf(gap -> gap.finding().kind() == FindingKind.LIVENESS_UNDER_CONSTRAINT && !gap.certain());
        } else if (has(gaps, FindingKind.VACUITY_UNDECIDED) && !has(gaps, FindingKind.LIVENESS_UNDER_CONSTRAINT)) {
            gaps.addAll(possibleCuts());
        }
        checked.warnings().stream().filter(finding -> Acceptance.OF_CHECKS.contains(finding.kind()))
                .forEach(finding -> gaps.add(Exercise.Gap.ofCheck(finding, given.base().moduleName())));
        return new Union.Member(files(), known.with(gaps));
    }

    private static boolean has(List<Exercise.Gap> gaps, FindingKind kind) {
        return gaps.stream().anyMatch(gap -> gap.finding().kind() == kind);
    }

    /** Returns a finding for each constraint, because only a complete analysis shows that one cuts no step. */
    private List<Exercise.Gap> possibleCuts() {
        Statements config = ConfigParser.parse(given.config().text());
        return Stream.of("CONSTRAINT", "ACTION_CONSTRAINT").flatMap(keyword -> config.names(keyword).stream()).map(name -> {
            Finding mayCut = Finding.of(FindingKind.LIVENESS_UNDER_CONSTRAINT, Place.of(given.config().place()),
                    "the constraint " + name + " may cut steps, and liveness is not checked on the behaviours that take them",
                    "Bound the model in its actions");
            return Exercise.Gap.of(name, mayCut).with(mayCut, false);
        }).toList();
    }

    /** Returns the findings about fair actions so far. */
    Stream<Finding> ofFairness() {
        return Stream.ofNullable(exercise).flatMap(known -> known.gaps().stream()).map(Exercise.Gap::finding)
                .filter(finding -> finding.kind() == FindingKind.FAIRNESS_OUTSIDE_NEXT);
    }

    /** Returns the model's files, which are read at the first call. */
    ModelFiles readFiles() throws IOException {
        if (files == null) {
            files = new ModelFiles(given, settings.library());
        }
        return files;
    }

    ModelFiles files() {
        return Objects.requireNonNull(files);
    }

    /** Returns whether another model has a file that one of some findings of this model is in. */
    boolean shares(List<Finding> findings, Model other) throws IOException {
        ModelFiles theirs = new ModelFiles(other, settings.library());
        return findings.stream().anyMatch(finding -> theirs.shares(finding, files()));
    }
}
