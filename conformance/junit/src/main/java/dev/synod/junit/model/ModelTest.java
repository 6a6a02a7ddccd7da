package dev.synod.junit.model;

import dev.synod.engine.State;
import dev.synod.engine.model.ModuleSource;
import dev.synod.engine.value.LimitException;
import dev.synod.junit.support.FailureFrames;
import dev.synod.junit.support.SpecPaths;
import dev.synod.junit.threads.Undecided;
import dev.synod.runtime.system.Chance;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;

/**
 * Tests a {@link ModelDriver} against a specification, in any test framework. One thread uses it at a time.
 *
 * <p>A run fails with an {@link AssertionFailedError} if the driver throws, if no outcome of an action matches it, or if it reaches a
 * deadlock or a violation of an invariant or an action property
 * that the configuration checks. The message has the shrunk run as a JUnit test. A driver or
 * specification that cannot be used causes an {@link UnusableInputException}.
 */
@NullMarked
public final class ModelTest {
    private final String spec;
    private final Class<? extends ModelDriver> driver;
    /** The options by the names of their methods, from which a failure's test is printed. */
    private final Map<String, List<String>> options;
    private final List<Object> instances;
    private final @Nullable Supplier<? extends ModelDriver> supplier;
    private @Nullable CheckedModel checked;
    private @Nullable DrivenModel model;

    /**
     * What a passing test has done.
     *
     * @param calls          the number of calls of each action
     * @param refused        the number of disabled calls of each action that the driver has refused; see {@link Refuses}
     * @param untestedGuards the actions that were disabled in some state, but were never called while they were disabled
     */
    public record Summary(String description, int runs, Map<String, Long> calls, Map<String, Long> refused, Set<String> untestedGuards) {
        @Override
        public String toString() {
            return description + ": ok, " + Words.of(runs, "run") + ", calls " + calls + UntestedGuards.text(refused, untestedGuards);
        }
    }

    private ModelTest(String spec, Class<? extends ModelDriver> driver, Map<String, List<String>> options, List<Object> instances,
            @Nullable Supplier<? extends ModelDriver> supplier) {
        this.spec = spec;
        this.driver = driver;
        this.options = options;
        this.instances = instances;
        this.supplier = supplier;
    }

    /** Returns a test of a driver against a module. Paths are found in the working directory, above it, or on the class path. */
    public static ModelTest of(String spec, Class<? extends ModelDriver> driver) {
        return new ModelTest(spec, driver, Map.of(), List.of(), null);
    }

    /** Returns this test with a TLC configuration other than the one with the module's name. */
    public ModelTest cfg(String file) {
        return with("cfg", file);
    }

    /** Returns this test with directories of further modules. */
    public ModelTest library(String... directories) {
        return with("library", directories);
    }

    /** Returns this test with actions that are never taken, and so need no method. */
    public ModelTest skip(String... actions) {
        return with("skip", actions);
    }

    /** Returns this test with actions that the object may take by itself, any number of times, at the end of each call. */
    public ModelTest hidden(String... actions) {
        return with("hidden", actions);
    }

    /** Returns this test with the constant or definition that null and an empty {@code Optional} stand for. */
    public ModelTest nullIs(String name) {
        return with("nullIs", name);
    }

    /** Returns this test with further findings accepted, each written {@code ID NAME: REASON} as the failure prints it. */
    public ModelTest accept(String... acceptances) {
        return with("accept", Stream.concat(option("accept").stream(), Stream.of(acceptances)).toArray(String[]::new));
    }

    /**
     * Returns this test with the object that has the factory and converter methods, and that a driver of an inner class belongs to. For
     * a nested test, pass the enclosing instances first.
     */
    public ModelTest testInstance(Object... tests) {
        return new ModelTest(spec, driver, options, List.of(tests), supplier);
    }

    /** Returns this test with the name of the test instance's method that creates each run's driver. Its parameters have {@link From}. */
    public ModelTest factory(String method) {
        return new ModelTest(spec, driver, options, instances, null).with("factory", method);
    }

    /** Returns this test with a function that creates each run's driver. */
    public ModelTest factory(Supplier<? extends ModelDriver> factory) {
        return new ModelTest(spec, driver, with("factory").options, instances, factory);
    }

    private ModelTest with(String option, String... values) {
        Map<String, List<String>> changed = new LinkedHashMap<>(options);
        changed.put(option, Arrays.stream(values).filter(value -> !value.isEmpty()).toList());
        changed.values().removeIf(List::isEmpty);
        return new ModelTest(spec, driver, changed, instances, supplier);
    }

    private List<String> option(String name) {
        return options.getOrDefault(name, List.of());
    }

    /** Returns a test in which several threads call the driver at once. It checks that the object is linearizable. */
    public ThreadTest threads(int threads) {
        return evaluating(() -> new ThreadTest(new ThreadTest.Subject(spec, checked(), model(), driver.getName(), printed()), threads));
    }

    /** Runs random walks of at most {@code steps} calls each. It also fails if some action is never called. */
    public Summary walks(int walks, int steps, long seed) {
        if (walks < 1 || steps < 1) {
            throw new IllegalArgumentException("walks and steps must be positive; found " + walks + " and " + steps);
        }
        return evaluating(() -> {
            Tally tally = new Tally();
            for (int walk = 1; walk <= walks; walk++) {
                RandomCalls random = new RandomCalls(model(), new Chance(seed).split("walk " + walk));
                tally.run("walk " + walk + " of seed " + seed, true,
                        run -> run.calls().size() > steps ? null : random.next(run.states(), run.refusable()));
            }
            return tally.complete("seed " + seed);
        });
    }

    /** Makes every enabled call in every state that the object reaches. The model must be finite, with at most 100,000 states. */
    public Summary everyTransition() {
        return evaluating(() -> {
            Tally tally = new Tally();
            TransitionTour tour = new TransitionTour(model().transitions);
            boolean more = true;
            while (more) {
                more = !tally.run("the tour of all transitions", true, run -> tour.next(run.states(), run.refusable())).isEmpty();
            }
            if (tour.missed() > 0) {
                throw Undecided.failure(title() + ": unknown; " + Words.of(tour.missed(), "transition")
                        + " could not be tested, because the object does not return to their states. Use random walks.");
            }
            return tally.complete("every transition of " + Words.of(tour.states(), "state"));
        });
    }

    /**
     * Runs a counterexample of TLC, or an ITF behaviour. If the object follows it into a violation, the test fails.
     *
     * @throws AssertionFailedError also, as unknown, if the object takes other outcomes that the specification allows
     */
    public Summary counterexample(String file) {
        return evaluating(() -> {
            Counterexample behaviour = Counterexample.read(SpecPaths.file(file), model());
            List<Call> calls = behaviour.calls();
            Tally tally = new Tally();
            Set<State> end = tally.run(file, true, run -> run.calls().size() < calls.size()
                    && run.enabled(false).contains(calls.get(run.calls().size())) ? calls.get(run.calls().size()) : null);
            if (!end.contains(behaviour.end()) || model().transitions.violation(behaviour.end()) != null) {
                throw Undecided.failure(title() + ": unknown; the object conforms, but was not observed to follow " + file
                        + ". Pass the choices to the driver with @From, or return more variables from state().");
            }
            return tally.summary(file);
        });
    }

    /** Makes the given calls, written as a failure prints them, such as {@code "Put(1)"}. */
    public Summary run(String... calls) {
        return evaluating(() -> {
            List<String> left = new ArrayList<>(List.of(calls));
            Tally tally = new Tally();
            tally.run("the given calls", false, run -> {
                List<Call> enabled = Stream.concat(run.enabled(false).stream(), run.refusable().stream()).toList();
                boolean implied = run.calls().isEmpty() && enabled.size() == 1
                        && (left.isEmpty() || !left.get(0).matches(Call.INIT + "\\b.*"));
                return implied ? enabled.get(0) : left.isEmpty() ? null : named(left.remove(0), enabled, calls.length - left.size());
            });
            return tally.summary("the given calls");
        });
    }

    private Call named(String text, List<Call> enabled, int number) {
        return enabled.stream().filter(call -> call.isWritten(text.strip())).findFirst().orElseThrow(() ->
                new UnusableInputException(title() + ", call " + number, text, "an enabled call, such as "
                        + enabled.stream().limit(10).toList(), "correct the call"));
    }

    /** Returns a random behaviour of the specification with at most {@code steps} calls, for a property-based testing library. */
    public Behaviour behaviour(int steps, long seed) {
        return evaluating(() -> {
            Chance chance = new Chance(seed);
            RandomCalls random = new RandomCalls(model(), chance);
            Transitions transitions = model().transitions;
            List<Call> calls = new ArrayList<>();
            List<State> state = List.of();
            Set<Guards.Element> met = new LinkedHashSet<>();
            for (Call call = random.next(state, List.of()); call != null && calls.size() <= steps;
                    call = random.next(state, model().guards.refusable(state, met))) {
                calls.add(call);
                List<State> outcomes = List.copyOf(transitions.withHiddenSteps(
                        transitions.outcomes(state, call).stream().map(Transitions.Outcome::state).toList()));
                state = outcomes.isEmpty() ? state : List.of(outcomes.get(chance.below(outcomes.size())));
            }
            return new Behaviour(calls);
        });
    }

    /** A sequence of calls that was generated without running the driver. */
    public final class Behaviour {
        private final List<Call> calls;

        private Behaviour(List<Call> calls) {
            this.calls = calls;
        }

        /** Makes the calls on a new driver, adapting those that the object's own choices have disabled. */
        public void run() {
            Failure failure = evaluating(() -> Execution.attempt(model(), calls));
            if (failure != null) {
                throw report(failure, "a generated behaviour");
            }
            checked().requireNoGap();
        }

        /** Returns the number of calls after the constructor's. */
        public int size() {
            return calls.size() - 1;
        }

        /** Returns behaviours with fewer calls. */
        public Stream<Behaviour> shrink() {
            return Shrinker.shorter(calls).map(Behaviour::new);
        }

        @Override
        public String toString() {
            return shown(calls).toString();
        }
    }

    /** Runs drivers and counts their calls. */
    private final class Tally {
        private static final int MOST_VISITED = 100_000;

        private final Map<String, Long> calls = new LinkedHashMap<>();
        private final Map<String, Long> refused = new TreeMap<>();
        private final Set<State> visited = new LinkedHashSet<>();
        private int runs;
        private boolean compared;

        Tally() {
            model().actions.forEach(action -> calls.put(action, 0L));
        }

        /** Makes calls until the strategy returns null, and returns the final states. */
        Set<State> run(String origin, boolean shrink, Function<Execution, @Nullable Call> strategy) {
            Failure failure;
            try (Execution run = new Execution(model())) {
                for (Call call = strategy.apply(run); call != null && run.make(call); call = strategy.apply(run)) {
                    if (run.wasRefused()) {
                        refused.merge(call.action(), 1L, Long::sum);
                    } else {
                        calls.computeIfPresent(call.action(), (action, count) -> count + 1);
                    }
                    if (visited.size() < MOST_VISITED) {
                        visited.addAll(run.states());
                    }
                    LimitException.checkInterrupt();
                }
                failure = run.failure();
                if (failure == null) {
                    runs += run.calls().isEmpty() ? 0 : 1;
                    compared |= run.hasCompared();
                    return run.states();
                }
            }
            // After a timeout, the call that blocked would block again.
            if (!shrink || failure.cause() instanceof InterruptedException || Thread.currentThread().isInterrupted()) {
                throw report(failure, origin);
            }
            boolean repeats = Execution.attempt(model(), failure.calls()) != null;
            throw report(new Shrinker(model()).shrink(failure), origin + ", after " + Words.of(failure.calls().size() - 1L, "call")
                    + (repeats ? "" : "; the same calls do not always fail, so the object or its driver is nondeterministic"));
        }

        Summary complete(String how) {
            List<String> never = calls.keySet().stream().filter(action -> calls.getOrDefault(action, 0L) == 0).toList();
            if (!never.isEmpty()) {
                throw new AssertionFailedError(title() + ", " + how + ": never called " + String.join(", ", never) + ". An action is called"
                        + " only if it is enabled in every state that matches state()."
                        + " Return more variables, take more steps, or skip it.");
            } else if (!compared) {
                throw new AssertionFailedError(title() + ": nothing was compared. Return a variable from state().");
            }
            return summary(how);
        }

        Summary summary(String how) {
            checked().requireNoGap();
            return new Summary(title() + ", " + how, runs, Collections.unmodifiableMap(calls), Collections.unmodifiableMap(refused),
                    UntestedGuards.of(calls.keySet(), refused.keySet(), action -> model().guards.isGuarded(action, visited)));
        }
    }

    private AssertionFailedError report(Failure failure, String origin) {
        List<String> calls = shown(failure.calls());
        List<String> lines = new ArrayList<>(List.of(title() + ": failed at call " + (failure.calls().size() - 1) + ", "
                + failure.calls().get(failure.calls().size() - 1)));
        failure.details().forEach(line -> lines.add("  " + line));
        model().position(failure.calls().get(failure.calls().size() - 1)).map(position -> "  at        " + position)
                .filter(line -> !lines.contains(line)).ifPresent(lines::add);
        lines.addAll(List.of("  found by  " + origin, "", "@Test", "void reproducesTheFailure() {",
                "    " + printed(),
                "            .run(" + Call.literals(calls) + ");", "}"));
        return FailureFrames.failure(String.join("\n", lines), failure.cause());
    }

    /** Returns the expression for this test. */
    private String printed() {
        return "ModelTest.of(" + Call.literals(List.of(spec)) + ", " + driver.getSimpleName() + ".class)" + creation()
                + options.entrySet().stream().map(option -> "." + option.getKey() + "(" + Call.literals(option.getValue()) + ")")
                .collect(Collectors.joining());
    }

    /** Returns the calls that a printed test needs to create the driver. */
    private String creation() {
        boolean inner = driver.isMemberClass() && !Modifier.isStatic(driver.getModifiers());
        boolean needed = inner || options.containsKey("factory") || model().values.converters.usesTestInstance();
        return (needed && !instances.isEmpty() ? ".testInstance(this)" : "") + (supplier == null ? "" : ".factory(factory)");
    }

    /** Leaves out the constructor's call if there is only one. */
    private List<String> shown(List<Call> calls) {
        return calls.stream().skip(model().transitions.enabled(List.of(), false).size() == 1 ? 1 : 0).map(Call::toString).toList();
    }

    private String title() {
        return driver.getSimpleName() + " against " + model().name();
    }

    private <T extends @Nullable Object> T evaluating(Supplier<T> work) {
        return DrivenModel.evaluating(spec, work);
    }

    private CheckedModel checked() {
        if (checked == null) {
            Path module = SpecPaths.file(spec);
            Path cfg = SpecPaths.file(option("cfg").isEmpty() ? module.toString().replaceFirst("(\\.tla)?$", ".cfg")
                    : option("cfg").get(0));
            checked = CheckedModel.load(ModuleSource.of(module, SpecPaths.library(module, option("library"))),
                    Configuration.read(cfg), option("accept"));
        }
        return checked;
    }

    private DrivenModel model() {
        if (model == null) {
            model = new DrivenModel(checked().model(), driver, source(), new Converters(driver, instances),
                    option("skip"), option("hidden"), String.join("", option("nullIs")));
        }
        return model;
    }

    private DriverSource source() {
        if (supplier != null) {
            return DriverSource.of(supplier);
        }
        return option("factory").isEmpty() ? DriverSource.ofConstructor(driver, instances)
                : DriverSource.ofMethod(driver, option("factory").get(0), instances);
    }
}
