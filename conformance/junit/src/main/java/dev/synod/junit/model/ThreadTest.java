package dev.synod.junit.model;

import dev.synod.engine.State;
import dev.synod.engine.value.LimitException;
import dev.synod.junit.model.ScenarioRunner.Failed;
import dev.synod.junit.support.BuildTool;
import dev.synod.junit.support.FailureFrames;
import dev.synod.junit.threads.Scheduler;
import dev.synod.junit.threads.SchedulerFailure;
import dev.synod.junit.threads.Undecided;
import dev.synod.replay.result.Timeline;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/**
 * Tests that an object is linearizable: whatever several threads do with it at once, some order of their calls is a behaviour of the
 * sequential specification. {@link ModelTest#threads} creates it.
 *
 * <p>A scenario gives each thread some calls. Free threads execute it briefly, and the scheduler of the artifact {@code synod-threads}
 * with many interleavings; with {@link #stress}, only free threads do. A test fails with an {@link AssertionFailedError} if no
 * order explains the results and the final state, if a call throws, or if a call stays blocked although its action is enabled.
 * It also fails if the verdict is unknown, as when an
 * execution reaches a limit; with the system property {@code synod.skipUnknown}, it then ends with a {@link TestAbortedException}.
 */
@NullMarked
public final class ThreadTest {
    static final int SCENARIOS = 50;
    static final int CALLS = 3;
    static final int SCHEDULES = 300;
    /** The most small scenarios for each random one. */
    private static final int SMALL_PER_RANDOM = 4;
    /** The most smaller scenarios that are run for one failure. */
    private static final int MOST_SHRINKS = 100;
    private static final long SHRINK_SECONDS_UNDER_STRESS = 20;
    private static final int SHRINK_EXECUTIONS_OF_LONG_CALLS = 20;

    /** What is tested: the module, the driver's class, and the expression for the {@link ModelTest}. */
    record Subject(String spec, CheckedModel checked, DrivenModel model, String driver, String printed) {}

    /**
     * What a passing test has done.
     *
     * @param executions the number of executions of all scenarios
     * @param histories  how many of them differed in their results or in how their calls overlapped
     * @param skipped    how many were not judged, because a result from an infinite set left a later call without its precondition
     * @param exhausted  the number of scenarios for which the scheduler had no further schedule; it does not switch threads everywhere
     * @param calls      the number of calls of each action that returned
     * @param blocked    the actions of which some call rightly never returned
     * @param refused    the number of disabled calls of each action that the driver has refused; see {@link Refuses}
     * @param untestedGuards the actions that were disabled in some state, but were never called while they were disabled
     * @param remarks    what the text of the summary adds about the search
     */
    public record Summary(String description, int scenarios, long executions, long histories, long skipped, int exhausted,
            Map<String, Long> calls, Set<String> blocked, Map<String, Long> refused, Set<String> untestedGuards, String remarks) {
        private Summary with(String remark) {
            return new Summary(description, scenarios, executions, histories, skipped, exhausted, calls, blocked, refused, untestedGuards,
                    remarks + remark);
        }

        @Override
        public String toString() {
            return description + ": ok, " + Words.of(scenarios, "scenario") + ", "
                    + Words.of(executions, "execution") + ", " + histories + " different histories, calls " + calls
                    + (blocked.isEmpty() ? "" : ", blocked " + blocked) + UntestedGuards.text(refused, untestedGuards) + remarks
                    + (skipped == 0 ? "" : "; warning: " + Words.of(skipped, "execution") + " with a disabled call not judged");
        }
    }

    private final Subject subject;
    private final DrivenModel model;
    private final int threads;
    private final int calls;
    private final int schedules;
    private final boolean stress;

    ThreadTest(Subject subject, int threads) {
        this(subject, threads, CALLS, SCHEDULES, false);
    }

    private ThreadTest(Subject subject, int threads, int calls, int schedules, boolean stress) {
        if (threads < 1 || calls < 1 || schedules < 1) {
            throw new IllegalArgumentException("threads, calls and schedules must be positive; found " + threads + ", " + calls + " and "
                    + schedules);
        }
        this.subject = subject;
        this.model = subject.model();
        this.threads = threads;
        this.calls = calls;
        this.schedules = schedules;
        this.stress = stress;
    }

    /** Returns this test with the most calls that each thread makes in a scenario; by default 3. */
    public ThreadTest calls(int most) {
        return new ThreadTest(subject, threads, most, schedules, stress);
    }

    /** Returns this test with the most executions of each scenario; by default 300. */
    public ThreadTest schedules(int most) {
        return new ThreadTest(subject, threads, calls, most, stress);
    }

    /** Returns this test on free threads. It needs no scheduler and sees the real memory model, but finds a race only by luck. */
    public ThreadTest stress() {
        return new ThreadTest(subject, threads, calls, schedules, true);
    }

    /**
     * Runs the smallest scenarios, and then so many random ones. Those of three calls stop at the number of executions that
     * the random ones may take. It also fails if some action is never called, or if no calls can be made at once.
     */
    public Summary scenarios(int scenarios, long seed) {
        return search((int) Math.min(Integer.MAX_VALUE, (long) SMALL_PER_RANDOM * scenarios), scenarios, seed);
    }

    /** Runs only the random ones of {@link #scenarios}. The smallest are the same for every seed, so further seeds can omit them. */
    public Summary randomScenarios(int scenarios, long seed) {
        return search(0, scenarios, seed);
    }

    private Summary search(int small, int scenarios, long seed) {
        if (scenarios < 1) {
            throw new IllegalArgumentException("scenarios must be positive; found " + scenarios);
        }
        return running(scheduler -> {
            ScenarioPlan plan = new ScenarioPlan(model, threads, calls, small, scenarios, seed);
            if (scheduler == null) {
                return free(runner -> follow(plan, runner));
            }
            StressPass pass = threads == 1 ? StressPass.NONE : StressPass.before(model, plan, schedules);
            Failed failed = pass.failed();
            if (failed != null && StressPass.hasLongCalls(model, failed.scenario())) {
                ThreadTest brief = stress().schedules(Math.min(schedules, SHRINK_EXECUTIONS_OF_LONG_CALLS));
                throw stress().report(brief.shrunk(new ScenarioRunner(model, null), failed), "a run on free threads; it may not repeat");
            }
            return completed(scheduled(scheduler, runner -> follow(plan, runner), pass), pass);
        });
    }

    private Summary follow(ScenarioPlan plan, ScenarioRunner runner) {
        Set<Scenario> tried = new LinkedHashSet<>();
        long executionsOfTriples = (long) plan.randomCount * schedules;
        for (Scenario scenario : plan.small) {
            boolean pair = scenario.threads().get(0).size() == 1;
            if (runner.undecided == null && (pair || runner.executions < executionsOfTriples) && tried.add(scenario)) {
                check(runner, scenario, "small scenario " + tried.size());
            }
        }
        for (int number = 1; number <= plan.randomCount && runner.undecided == null; number++) {
            Scenario scenario = plan.random(number);
            if (tried.add(scenario)) {
                check(runner, scenario, "scenario " + number + " of seed " + plan.seed);
            }
        }
        Summary summary = summary(runner, "seed " + plan.seed, tried);
        requireCoverage(runner, tried, summary.description());
        return summary.with(plan.gaps);
    }

    private void check(ScenarioRunner runner, Scenario scenario, String origin) {
        LimitException.checkInterrupt();
        runner.progress.at("now " + origin);
        Failed failed = runner.run(scenario, schedules, false);
        if (failed != null) {
            Failed smallest = shrunk(runner, failed);
            runner.refuted = true;
            throw report(smallest, origin + ", with " + Words.of(scenario.calls().size(), "call"));
        }
    }

    private void requireCoverage(ScenarioRunner runner, Set<Scenario> tried, String title) {
        List<String> never = runner.calls.entrySet().stream().filter(action -> action.getValue() == 0).map(Map.Entry::getKey).toList();
        String rule = " A call is made only if its action is enabled in every interleaving, or if its method has @Blocking or @Refuses.";
        if (!never.isEmpty()) {
            throw new AssertionFailedError(title + ": never called " + String.join(", ", never) + "." + rule
                    + " Run more scenarios, or skip it.");
        } else if (tried.stream().noneMatch(scenario -> scenario.threads().size() == threads)) {
            throw new AssertionFailedError(title + ": no scenario has calls for " + threads + " threads." + rule
                    + " Each thread needs a value of its own for @Caller. Use fewer threads.");
        } else if (!runner.compared) {
            throw new AssertionFailedError(title + ": nothing was compared. Return a variable from state().");
        }
    }

    /**
     * Runs one scenario, with calls that are written as a failure prints them, such as {@code "Put(1)"}.
     *
     * @param before     the calls before the threads start
     * @param concurrent the calls of each thread
     * @param after      the calls after all threads have finished
     */
    public Summary run(List<String> before, List<List<String>> concurrent, List<String> after) {
        if (concurrent.size() != threads) {
            throw new IllegalArgumentException("the test has " + Words.of(threads, "thread") + "; found calls for " + concurrent.size());
        }
        return running(scheduler -> {
            Scenario scenario = written(before, concurrent, after);
            if (scheduler == null) {
                return free(runner -> follow(scenario, runner));
            }
            // Given calls are there to reproduce a failure, so the scheduler comes first.
            Summary summary = scheduled(scheduler, runner -> follow(scenario, runner), StressPass.NONE);
            return threads == 1 ? summary : completed(summary, StressPass.after(model, scenario, schedules));
        });
    }

    private Summary follow(Scenario given, ScenarioRunner runner) {
        Failed failed = runner.run(given, schedules, true);
        if (failed != null) {
            throw report(failed, "the given calls");
        }
        return summary(runner, "the given calls", Set.of(given));
    }

    private Scenario written(List<String> before, List<List<String>> concurrent, List<String> after) {
        List<List<String>> parts = new ArrayList<>(concurrent);
        List<Call> starts = model.transitions.enabled(List.of(), false);
        boolean named = !before.isEmpty() && before.get(0).matches(Call.INIT + "\\b.*");
        Call start = !named && starts.size() == 1 ? starts.get(0) : starts.stream()
                .filter(call -> named && call.isWritten(before.get(0).strip())).findFirst()
                .orElseThrow(() -> unusable("no call that creates the driver", "one of " + starts + " as the first call"));
        parts.add(0, before.subList(named ? 1 : 0, before.size()));
        parts.add(after);
        Scenario scenario = Scenario.empty(start, threads);
        // A call may become possible only through a later one of another thread.
        for (boolean grown = true; grown;) {
            grown = false;
            for (int part = 0; part < parts.size(); part++) {
                int made = scenario.parts().get(part).size();
                Call call = made == parts.get(part).size() ? null : find(scenario, part, parts.get(part).get(made).strip());
                if (call != null) {
                    scenario = scenario.plus(part, call);
                    grown = true;
                }
            }
        }
        for (int part = 0; part < parts.size(); part++) {
            if (scenario.parts().get(part).size() < parts.get(part).size()) {
                throw unusable(parts.get(part).get(scenario.parts().get(part).size()), "a call that is enabled in some interleaving");
            }
        }
        String problem = new Interleavings(model, scenario).problem();
        if (problem != null) {
            throw unusable("that " + problem, "a scenario that the specification allows");
        }
        return scenario;
    }

    private @Nullable Call find(Scenario scenario, int part, String text) {
        for (State state : new Interleavings(model, scenario, false).atEndOf(part)) {
            for (Call call : model.guards.callable(state, false)) {
                if (call.isWritten(text)) {
                    return call;
                }
            }
        }
        return null;
    }

    private UnusableInputException unusable(String found, String expected) {
        return new UnusableInputException(title(), found, expected, "correct the calls");
    }

    /** Does some work, which gets the scheduler, or null in the stress mode. */
    private Summary running(Function<@Nullable Scheduler, Summary> work) {
        try {
            Files.deleteIfExists(timelineFile());
        } catch (IOException e) {
            // A timeline of an earlier failure remains in the report.
        }
        Scheduler scheduler = stress ? null : Scheduler.load(title(), "use the stress mode");
        Summary summary = DrivenModel.evaluating(subject.spec(), () -> work.apply(scheduler));
        subject.checked().requireNoGap();
        return summary;
    }

    private Summary free(Function<ScenarioRunner, Summary> work) {
        ScenarioRunner runner = new ScenarioRunner(model, null);
        return runner.progress.during(title() + ", on free threads", () -> work.apply(runner));
    }

    /** Does some work under the scheduler. Its failure repeats and has a schedule, so only that replaces one of the earlier pass. */
    private Summary scheduled(Scheduler scheduler, Function<ScenarioRunner, Summary> work, StressPass earlier) {
        ScenarioRunner runner = new ScenarioRunner(model, scheduler);
        try {
            return runner.progress.during(title() + ", under the scheduler", () -> scheduler.session(() -> work.apply(runner)));
        } catch (SchedulerFailure e) {
            requirePassed(earlier);
            throw e.undecided(title(), "Use the stress mode");
        } catch (AssertionFailedError | TestAbortedException e) {
            if (!runner.refuted) {
                requirePassed(earlier);
            }
            throw e;
        }
    }

    private Summary completed(Summary scheduled, StressPass pass) {
        requirePassed(pass);
        return threads == 1 ? scheduled : scheduled.with("; also " + Words.of(pass.executions(), "execution") + " on free threads");
    }

    private void requirePassed(StressPass pass) {
        Failed failed = pass.failed();
        if (failed != null) {
            throw stress().report(failed, "a run on free threads, while the scheduler found nothing; it may not repeat");
        }
    }

    private Summary summary(ScenarioRunner runner, String how, Set<Scenario> tried) {
        int scenarios = tried.size();
        if (runner.undecided != null) {
            throw unknown(runner.undecided, runner.undecided.finding().headline());
        } else if (runner.skipped > 0 && (runner.skipped == runner.executions || scenarios > 1 && runner.calls.containsValue(0L))) {
            throw Undecided.failure(title() + ": unknown; the calls are chosen before the threads start, and those that depend on "
                    + "a result from an infinite set were disabled. Take the results from a finite set, or skip those actions");
        }
        List<State> states = tried.stream().flatMap(scenario -> new Interleavings(model, scenario).states().stream()).distinct().toList();
        Set<String> untested = UntestedGuards.of(runner.calls.keySet(), runner.refused.keySet(),
                action -> !model.driver.blocks(action) && model.guards.isGuarded(action, states));
        return new Summary(title() + ", " + Words.of(threads, stress ? "free thread" : "thread") + ", " + how, scenarios, runner.executions,
                runner.histories, runner.skipped, runner.exhausted, Collections.unmodifiableMap(runner.calls),
                Collections.unmodifiableSet(runner.blocked), Collections.unmodifiableMap(runner.refused), untested, "");
    }

    private AssertionFailedError unknown(Failed failed, String why) {
        return Undecided.failure(title() + ": unknown; " + why + "\n" + Timeline.labelled("calls",
                new Timeline("", failed.finding().calls(), List.of(), List.of()).bars()).stream().map(line -> "  " + line)
                .collect(Collectors.joining("\n")));
    }

    /** Removes calls and threads while the failure remains of the same kind. */
    private Failed shrunk(ScenarioRunner runner, Failed first) {
        runner.progress.at("now shrinking a failure");
        Failed smallest = first;
        Set<Scenario> tried = new HashSet<>();
        long start = System.nanoTime();
        for (Failed last = null; !smallest.equals(last);) {
            last = smallest;
            for (Scenario simpler : (Iterable<Scenario>) smallest.scenario().simpler()::iterator) {
                // On free threads, each call that stays blocked takes seconds to recognise.
                boolean late = stress && (System.nanoTime() - start) / 1e9 > SHRINK_SECONDS_UNDER_STRESS;
                if (late || tried.size() == MOST_SHRINKS || new Interleavings(model, simpler).problem() != null || !tried.add(simpler)) {
                    continue;
                }
                Failed failed = rerun(runner, simpler, false);
                if (failed != null && String.valueOf(failed.finding().kind()).equals(first.finding().kind())) {
                    smallest = failed;
                    break;
                }
            }
        }
        if (stress) {
            return smallest;
        } else if (smallest.scenario().threads().size() == 1
                && new ScenarioRunner(model, null).run(smallest.scenario(), 1, false) == null) {
            throw unknown(smallest, "one thread fails under the scheduler and passes without it. The scheduler replaces identity hash "
                    + "codes, random numbers and the clock. Use the stress mode");
        }
        Failed explained = rerun(runner, smallest.scenario(), true);
        return explained != null ? explained : smallest;
    }

    /** Runs a scenario to improve the report of a failure, which stands even if the scheduler now breaks down. */
    private @Nullable Failed rerun(ScenarioRunner runner, Scenario scenario, boolean explained) {
        try {
            return runner.run(scenario, schedules, explained);
        } catch (SchedulerFailure e) {
            return null;
        }
    }

    private AssertionFailedError report(Failed failed, String origin) {
        ScenarioJudge.Finding finding = failed.finding();
        Timeline timeline = new Timeline(title() + ": " + finding.headline(), finding.calls(), finding.details(), failed.steps());
        List<String> details = new ArrayList<>(Timeline.labelled("calls", timeline.bars()));
        details.addAll(finding.details());
        details.addAll(Timeline.labelled("schedule", timeline.steps()));
        details.add("found by  " + origin);
        try {
            timeline.write(timelineFile());
            details.add("timeline  synod report " + Words.shell(Words.path(timelineFile())));
        } catch (IOException e) {
            details.add("timeline  not written: " + Words.why(e));
        }
        return FailureFrames.failure(timeline.title() + details.stream().map(line -> "\n  " + line).collect(Collectors.joining())
                + "\n\n" + printed(failed.scenario()), finding.cause());
    }

    private String printed(Scenario scenario) {
        Function<List<Call>, String> list = some -> "List.of(" + Call.literals(some.stream().map(Call::toString).toList()) + ")";
        List<Call> before = new ArrayList<>(scenario.parts().get(Scenario.BEFORE));
        if (model.transitions.enabled(List.of(), false).size() > 1) {
            before.add(0, scenario.start());
        }
        return "@Test\nvoid reproducesTheFailure() {\n    " + subject.printed() + ".threads(" + scenario.threads().size() + ")"
                + (schedules == SCHEDULES ? "" : ".schedules(" + schedules + ")") + (stress ? ".stress()" : "") + "\n            .run("
                + list.apply(before) + ", "
                + scenario.threads().stream().map(list).collect(Collectors.joining(", ", "List.of(", ")")) + ", "
                + list.apply(scenario.parts().get(scenario.after())) + ");\n}";
    }

    private Path timelineFile() {
        return BuildTool.current().output().resolve("timelines").resolve(subject.driver().replace('$', '.') + "-"
                + Integer.toHexString(subject.printed().hashCode()) + Timeline.EXTENSION);
    }

    private String title() {
        return model.driver.name() + " against " + model.name();
    }
}
