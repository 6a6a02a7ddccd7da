package dev.synod.audit;

import dev.synod.audit.steps.Conjuncts;
import dev.synod.audit.steps.StepCheck;
import dev.synod.explore.RecordedTraces.Outcome;
import dev.synod.explore.Schedule;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.spec.text.Words;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The part of an audit that asks whether the code can take the steps that the specification allows. */
@NullMarked
final class StepChecks {
    /** The compared runs are drawn from at least so many schedules, so that they include large and long ones. */
    static final int DRAWN_FROM = 500;
    /** How many of the schedules supply states in which steps are compared, without and with exploration. */
    private static final int FEW_COMPARED = 3;
    private static final int MANY_COMPARED = 40;
    /** The most instances of actions in the guided search, with and without exploration. */
    static final int GUIDED_STEPS = 150_000;
    private static final int FEWER_GUIDED_STEPS = 50_000;
    /** The most states of each search from a deep state. */
    static final int DEEP_STATES = 60;
    /** How often the search goes on for conjuncts that are left, how far apart its seeds are, and the most steps of its runs. */
    private static final int FURTHER_ROUNDS = 5;
    private static final int FURTHER_SEEDS = 10_000;
    private static final int FURTHER_STEPS = 60;

    private StepChecks() {
    }

    /** Returns whether the events that a replay has counted are steps of the specification. */
    static boolean isFollowed(Outcome outcome) {
        return outcome.asExpected() && Set.of("ok", "diverged").contains(outcome.result().verdict().word());
    }

    /** Returns the runs in whose states steps are compared: some of all schedules, beginning with the last and largest. */
    static List<Schedule> compared(AlgorithmProvider<?, ?> algorithm, int schedules, long seed, long steps, boolean explored) {
        int all = Math.max(schedules, DRAWN_FROM);
        return Stream.concat(Sizes.spread(Sizes.schedules(algorithm, all, seed, steps), explored ? MANY_COMPARED : FEW_COMPARED).stream(),
                explored ? Sizes.more(algorithm, seed + all, steps).stream() : Stream.empty()).toList();
    }

    /** Compares the steps of code and specification along traces and runs; with exploration, also on walks from them. */
    static StepCheck<?, ?> along(AlgorithmProvider<?, ?> algorithm, Path module, List<Path> library, Map<Path, Long> recorded,
            List<Schedule> schedules, boolean explored) {
        StepCheck<?, ?> check = new StepCheck<>(algorithm, new StepCheck.Specification(module, library), true);
        recorded.forEach((trace, events) -> check.recorded(trace, events, explored ? 1 : 0));
        schedules.forEach(schedule -> check.simulated(schedule, explored ? 1 : 0));
        return check;
    }

    /** Continues such a comparison in rare and deep states, and with large numbers. That takes several times as long. */
    static void search(AlgorithmProvider<?, ?> algorithm, StepCheck<?, ?> check, long seed, boolean explored) {
        check.guided(explored ? GUIDED_STEPS : FEWER_GUIDED_STEPS, seed);
        // A conjunct that is neither reached nor explained gets further runs, each time followed by a guided search.
        for (int round = 1; explored && round <= FURTHER_ROUNDS && check.isOpen(); round++) {
            long next = seed + (long) round * FURTHER_SEEDS;
            Schedule.sweep(algorithm, MANY_COMPARED, next, FURTHER_STEPS).forEach(schedule -> check.simulated(schedule, 1));
            check.guided(GUIDED_STEPS, next);
        }
        check.deep(DEEP_STATES, seed);
        check.large(seed);
    }

    /** Reports a comparison along so many runs. */
    static void enabledSteps(StepCheck<?, ?> check, int runs, Findings findings) {
        StepCheck.Result result = check.result();
        report("enabled steps", result, "the same along " + Words.of(result.traces(), "recorded trace") + " and " + Words.of(runs, "run"),
                findings);
    }

    /** Continues a comparison with the searches, unless it is not supported, and reports them. */
    static void guidedSearch(AlgorithmProvider<?, ?> algorithm, StepCheck<?, ?> check, long seed, boolean explored, Findings findings) {
        if (check.result().unsupported().isPresent()) {
            return;
        }
        search(algorithm, check, seed, explored);
        StepCheck.Result result = check.result();
        String others = result.notCompared().isEmpty() ? "" : "; not compared: " + String.join(", ", result.notCompared());
        if (report("guided search", result, "the same steps on walks from rare states" + others, findings)) {
            conjuncts(check.conjuncts(), explored, findings);
            findings.add(new Row("searches from deep states", check.deepStates(), Standing.GOOD));
            findings.add(new Row("large numbers", check.largeNumbers(), Standing.GOOD));
        }
    }

    /** Adds the result of a comparison, and returns whether it has passed. */
    private static boolean report(String what, StepCheck.Result result, String extent, Findings findings) {
        findings.explain(result.difference());
        if (result.unsupported().isPresent()) {
            findings.omit(Omission.UNSUPPORTED_STEPS);
            findings.add(new Row(what, "not run: " + result.unsupported().get(), Standing.NOT_RUN));
        } else if (!result.difference().isEmpty()) {
            findings.add(new Row(what, "FAILED: code and specification differ", Standing.WRONG));
        } else {
            findings.add(new Row(what, "ok: " + extent, Standing.GOOD, result.states(), null, null, null));
            return true;
        }
        return false;
    }

    /**
     * A conjunct that is neither reached nor explained is a gap in the check, and no fault of the code. The reasons are written for the
     * long search, so after the short one a reason that seems stale is only a note.
     */
    static void conjuncts(Conjuncts conjuncts, boolean explored, Findings findings) {
        boolean stale = explored && !conjuncts.stale().isEmpty();
        findings.add(new Row("conjuncts of guards", (stale ? "FAILED: stale reasons; " : "") + conjuncts.summary(), Standing.of(!stale)));
        conjuncts.stale().forEach(line -> findings.explainLast(explored ? line : "note: " + line));
        conjuncts.explained().forEach(conjunct -> findings.add(new Row("conjunct", "explained: " + conjunct, Standing.GOOD)));
        conjuncts.open().forEach(conjunct -> findings.add(new Row("conjunct", "NEITHER REACHED NOR EXPLAINED: " + conjunct,
                Standing.NOT_RUN)));
    }
}
