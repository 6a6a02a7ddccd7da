package dev.synod.junit.model;

import dev.synod.engine.State;
import dev.synod.engine.value.LimitException;
import dev.synod.junit.model.ScenarioRunner.Failed;
import dev.synod.junit.support.BuildTool;
import dev.synod.junit.support.FailureFrames;
import dev.synod.junit.threads.Scheduler;
import dev.synod.junit.threads.Undecided;
import dev.synod.replay.history.Timeline;
import dev.synod.runtime.system.Chance;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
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
 * <p>A scenario gives each thread some calls. The scheduler of the artifact {@code synod-threads} executes it with many interleavings,
 * and then free threads do so briefly; with {@link #stress}, only they do. A test fails with an {@link AssertionFailedError} if no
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
    /** The executions on free threads that follow a passing search, and the time after which they stop. */
    private static final int FREE_EXECUTIONS = 1_000;
    private static final Duration FREE_TIME = Duration.ofSeconds(1);

    /** What is tested: the module, the driver's class, and the expression for the {@link ModelTest}. */
    record Subject(String spec, DrivenModel model, String driver, String printed) {}

    /**
     * What a passing test has done.
     *
     * @param executions the number of executions of all scenarios
     * @param histories  how many of them differed in their results or in how their calls overlapped
     * @param skipped    how many were not judged, because a result from an infinite set left a later call without its precondition
     * @param exhausted  the number of scenarios for which the scheduler had no further schedule; it does not switch threads everywhere
     * @param calls      the number of calls of each action that returned
     * @param blocked    the actions of which some call rightly never returned
     */
    public record Summary(String description, int scenarios, long executions, long histories, long skipped, int exhausted,
            Map<String, Long> calls, Set<String> blocked) {
        /** Returns the number of disabled calls of each action that the driver has refused; see {@link Refuses}. */
        public Map<String, Long> refused() {
            return CallCounts.of(calls).refused;
        }

        /** Returns the actions that were disabled in some state, but were never called while they were disabled. */
        public Set<String> untestedGuards() {
            return CallCounts.of(calls).untestedGuards;
        }

        private Summary with(String remark) {
            return new Summary(description, scenarios, executions, histories, skipped, exhausted, CallCounts.of(calls).with(remark),
                    blocked);
        }

        @Override
        public String toString() {
            return description + ": ok, " + Words.of(scenarios, "scenario") + ", "
                    + Words.of(executions, "execution") + ", " + histories + " different histories, calls " + calls
                    + (blocked.isEmpty() ? "" : ", blocked " + blocked) + CallCounts.of(calls).guards() + CallCounts.of(calls).remarks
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
        Set<Scenario> tried = new LinkedHashSet<>();
        return running(tried, runner -> {
            String gaps = threads == 1 || small == 0 ? "" : checkSmall(runner, tried, small, (long) scenarios * schedules);
            for (int number = 1; number <= scenarios && runner.undecided == null; number++) {
                Scenario scenario = RandomScenarios.next(model, new Chance(seed).split("scenario " + number), threads, calls);
                if (tried.add(scenario)) {
                    check(runner, scenario, "scenario " + number + " of seed " + seed);
                }
            }
            Summary summary = summary(runner, "seed " + seed, tried);
            requireCoverage(runner, tried, summary.description());
            return summary.with(gaps);
        });
    }

    /** Runs the smallest scenarios and those for each pair of actions, and returns what was not raced. */
    private String checkSmall(ScenarioRunner runner, Set<Scenario> tried, int most, long executionsOfTriples) {
        SmallScenarios small = new SmallScenarios(model, most);
        List<Scenario> near = small.list(calls);
        Consumer<Scenario> run = scenario -> {
            boolean pair = scenario.threads().get(0).size() == 1;
            if (runner.undecided == null && (pair || runner.executions < executionsOfTriples) && tried.add(scenario)) {
                check(runner, scenario, "small scenario " + tried.size());
            }
        };
        near.forEach(run);
        ActionPairs pairs = new ActionPairs(model, small, near);
        pairs.scenarios().forEach(run);
        return pairs.gaps();
    }

    private void check(ScenarioRunner runner, Scenario scenario, String origin) {
        LimitException.checkInterrupt();
        Failed failed = runner.run(scenario, schedules, false);
        if (failed != null) {
            throw report(shrunk(runner, failed), origin + ", with " + Words.of(scenario.calls().size(), "call"));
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
        Set<Scenario> tried = new HashSet<>();
        return running(tried, runner -> {
            Scenario scenario = written(before, concurrent, after);
            tried.add(scenario);
            Failed failed = runner.run(scenario, schedules, true);
            if (failed != null) {
                throw report(failed, "the given calls");
            }
            return summary(runner, "the given calls", tried);
        });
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

    /** Does some work, which adds the scenarios that it runs to a set. */
    private Summary running(Set<Scenario> tried, Function<ScenarioRunner, Summary> work) {
        try {
            Files.deleteIfExists(timelineFile());
        } catch (IOException e) {
            // A timeline of an earlier failure remains in the report.
        }
        Scheduler scheduler = stress ? null : Scheduler.load(title(), "use the stress mode");
        ScenarioRunner runner = new ScenarioRunner(model, scheduler);
        return DrivenModel.evaluating(subject.spec(), () -> scheduler == null ? work.apply(runner)
                : scheduler.session(() -> work.apply(runner)).with(threads == 1 ? "" : stress().checkBriefly(tried)));
    }

    /**
     * Runs scenarios that have passed under the scheduler, which does not see every access. Waits take real time here, so an execution
     * without a verdict only ends this run.
     */
    private String checkBriefly(Set<Scenario> scenarios) {
        ScenarioRunner runner = new ScenarioRunner(model, null);
        long start = System.nanoTime();
        runner.timeLimit = FREE_TIME;
        runner.late = () -> runner.undecided != null || System.nanoTime() - start > FREE_TIME.toNanos();
        int each = Math.min(schedules, 1 + FREE_EXECUTIONS / scenarios.size());
        for (Scenario scenario : scenarios) {
            Failed failed = runner.run(scenario, each, false);
            if (failed != null) {
                throw report(failed, "a run on free threads, after the scheduler had found nothing; it may not repeat");
            }
        }
        return "; then " + Words.of(runner.executions - (runner.undecided == null ? 0 : 1), "execution") + " on free threads";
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
        CallCounts counts = CallCounts.of(runner.calls, runner.refused,
                action -> !model.driver.blocks(action) && model.guards.isGuarded(action, states));
        return new Summary(title() + ", " + Words.of(threads, stress ? "free thread" : "thread") + ", " + how, scenarios, runner.executions,
                runner.histories, runner.skipped, runner.exhausted, counts, Collections.unmodifiableSet(runner.blocked));
    }

    private AssertionFailedError unknown(Failed failed, String why) {
        return Undecided.failure(title() + ": unknown; " + why + "\n" + Timeline.labelled("calls",
                new Timeline("", failed.finding().calls(), List.of(), List.of()).bars()).stream().map(line -> "  " + line)
                .collect(Collectors.joining("\n")));
    }

    /** Removes calls and threads while the failure remains of the same kind. */
    private Failed shrunk(ScenarioRunner runner, Failed first) {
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
                Failed failed = runner.run(simpler, schedules, false);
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
        Failed explained = runner.run(smallest.scenario(), schedules, true);
        return explained != null ? explained : smallest;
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
