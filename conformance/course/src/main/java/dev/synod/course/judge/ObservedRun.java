package dev.synod.course.judge;

import dev.synod.course.lab.Settings;
import dev.synod.explore.Schedule;
import dev.synod.replay.source.SpecException;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Variant;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.trace.StepEvent;
import dev.synod.runtime.values.NodeId;
import dev.synod.trace.Printable;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A simulated run that is judged by the states it reaches, and not by whether its steps are those of the specification. */
@NullMarked
final class ObservedRun<S extends Record> {

    /** The settings that describe runs. */
    static final Set<String> SETTINGS =
            Stream.concat(Runs.SETTINGS.stream(), Stream.of("initial")).collect(Collectors.toUnmodifiableSet());

    private static final int STEPS_SHOWN = 12;

    private final Case one;
    private final Schedule schedule;
    private final Map<String, Integer> initial;
    private final Ensemble<S, ?> ensemble;
    private final List<StepEvent<? extends S>> events = new ArrayList<>();
    private final SimulationResult<S> result;

    /** A predicate that is false after a number of steps. */
    record Violation(String predicate, int steps, List<? extends Record> states) {
    }

    private <M> ObservedRun(Case one, AlgorithmProvider<S, M> algorithm, Schedule schedule, Map<String, Integer> initial) {
        this.one = one;
        this.schedule = schedule;
        this.initial = initial;
        AlgorithmProvider<S, M> started = algorithm;
        for (NodeId node : initial.isEmpty() ? List.<NodeId>of() : algorithm.nodes(schedule.nodes())) {
            started = Variant.beginning(started, node, this::withInitialValues);
        }
        this.ensemble = schedule.of(started).ensemble();
        this.result = schedule.of(started).record(events::add);
    }

    /** Returns the runs of a criterion; each is simulated when the stream reaches it. */
    static Stream<ObservedRun<?>> all(Case one) {
        AlgorithmProvider<?, ?> algorithm = one.algorithm();
        List<Schedule> schedules = Runs.schedules(algorithm, one.settings());
        return Stream.iterate(0, i -> i < schedules.size(), i -> i + 1).map(i ->
                new ObservedRun<>(one, algorithm, schedules.get(i), initial(one.settings(), i / algorithm.policies().size())));
    }

    /** Returns the values with which some components start; the values listed for each are taken in turn. */
    private static Map<String, Integer> initial(Settings settings, int turn) {
        Map<String, Integer> values = new LinkedHashMap<>();
        settings.map("initial").forEach((component, text) -> {
            String[] choices = text.split(",", -1);
            try {
                values.put(component, Integer.valueOf(choices[turn % choices.length].strip()));
            } catch (NumberFormatException e) {
                throw settings.wrongValue("initial", "\"" + text + "\"", "integers separated by commas");
            }
        });
        return values;
    }

    @SuppressWarnings("unchecked") // The copy has the class of the original.
    private S withInitialValues(S state) {
        RecordComponent[] components = state.getClass().getRecordComponents();
        List<String> counters = Arrays.stream(components).filter(c -> c.getType() == int.class).map(RecordComponent::getName).toList();
        if (!counters.containsAll(initial.keySet())) {
            throw one.settings().wrongValue("initial", String.join(", ", initial.keySet()), "int components of the state: " + counters);
        }
        try {
            Object[] values = new Object[components.length];
            for (int i = 0; i < values.length; i++) {
                String name = components[i].getName();
                values[i] = initial.containsKey(name) ? initial.get(name) : components[i].getAccessor().invoke(state);
            }
            return (S) state.getClass().getConstructor(Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw one.settings().wrongValue("initial", "a state that cannot be copied (" + e + ")", "a public record");
        }
    }

    SimulationResult<S> result() {
        return result;
    }

    /** Returns how often each action was taken, without those of the environment, such as a crash. */
    Map<String, Long> ownActions() {
        Map<String, Long> own = new LinkedHashMap<>(result.actions());
        own.keySet().removeIf(action -> ensemble.action(action).isEnvironment());
        return own;
    }

    /** Returns how often a node has taken an action. */
    long count(NodeId node, String action) {
        return events.stream().filter(event -> event.node().equals(node) && event.action().equals(action)).count();
    }

    /** Returns the first state of the run in which one of the predicates of a setting is false. */
    Optional<Violation> firstViolation(String setting) {
        List<S> states = new ArrayList<>(ensemble.machines().stream().map(Machine::initial).toList());
        Set<List<S>> seen = new HashSet<>();
        StatePredicates predicates = predicates(setting);
        for (int steps = 1; steps <= events.size(); steps++) {
            StepEvent<? extends S> event = events.get(steps - 1);
            states.set(ensemble.position(event.node()), event.after());
            Optional<Violation> found = seen.add(List.copyOf(states)) ? violation(predicates, setting, steps, states) : Optional.empty();
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Returns a predicate of a setting that is false at the end of the run. */
    Optional<Violation> lastViolation(String setting) {
        return !one.settings().has(setting) ? Optional.empty() : violation(predicates(setting), setting, events.size(), lastStates());
    }

    private List<S> lastStates() {
        return List.copyOf(result.states().values());
    }

    private StatePredicates predicates(String setting) {
        try {
            return new StatePredicates(one.replayers(), ensemble, one.settings().texts(setting, List.of()));
        } catch (SpecException e) {
            throw one.settings().wrongValue(setting, e.getMessage(), "state predicates of the specification");
        }
    }

    private static Optional<Violation> violation(StatePredicates predicates, String setting, int steps, List<? extends Record> states) {
        try {
            return predicates.violated(states).map(predicate -> new Violation(predicate, steps, List.copyOf(states)));
        } catch (SpecException e) {
            // A submission can produce any state, also one in which a predicate has no value.
            return Optional.of(new Violation(setting + " (" + Printable.line(String.valueOf(e.getMessage())) + ")", steps, states));
        }
    }

    /** Returns the diagnostic of an exception in the code, if the run ended with one. */
    Optional<Finding> failure() {
        return result.failure().map((FailedMachineException failure) -> {
            List<String> story = story("the code fails: " + Printable.line(String.valueOf(failure.getMessage())));
            story.addAll(Methods.of(one, failure.action()));
            return Finding.wrong(story).in(Runs.part(one, failure.action()));
        });
    }

    /** Returns a diagnostic that shows the end of the run. */
    List<String> story(String what) {
        return story(what, events.size(), lastStates());
    }

    /** Returns a diagnostic that shows the states after a number of steps, and the last of these steps. */
    List<String> story(String what, int steps, List<? extends Record> states) {
        List<String> story = new ArrayList<>();
        story.add("With " + schedule.nodes() + " nodes" + initial.entrySet().stream().map(e -> e.getKey() + " = " + e.getValue())
                .reduce((a, b) -> a + ", " + b).map(values -> " that start with " + values + ",").orElse("") + " " + what);
        story.add(Finding.SEED + schedule.seed());
        for (int node = 0; node < states.size(); node++) {
            story.add(String.format(Locale.ROOT, "  %-9s %s", ensemble.nodes().get(node), Printable.line(states.get(node).toString())));
        }
        if (steps > 0) {
            story.add(steps <= STEPS_SHOWN ? "  after these steps:" : "  the last steps:");
        }
        for (StepEvent<? extends S> event : events.subList(Math.max(0, steps - STEPS_SHOWN), steps)) {
            story.add(String.format(Locale.ROOT, "  %8d  %s%s", event.n(), Printable.line(event.transition().toString()),
                    Methods.place(one, event.action()).map(place -> "  at " + place).orElse("")));
        }
        return story;
    }
}
