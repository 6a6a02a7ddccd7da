package dev.synod.check.counterexample;

import dev.synod.check.CheckedModel;
import dev.synod.check.CheckedModels;
import dev.synod.check.diagnostic.ModelDiagnostic;
import dev.synod.replay.BoundedSpec;
import dev.synod.replay.CounterexampleTrace;
import dev.synod.replay.Replayer;
import dev.synod.replay.source.PrintedValues;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.stepping.Stepper;
import dev.synod.replay.stepping.Stepper.Taken;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.config.TlaValue;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.Lasso;
import dev.synod.tlc.result.Location;
import dev.synod.tlc.result.State;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceSource;
import java.io.Closeable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the action and the arguments of each step of a counterexample.
 *
 * <p>TLC takes a next-state relation apart only as far as its quantifiers range over constants. It calls most steps by the
 * name of the relation, such as {@code Next}, and never tells an argument. So the model is loaded into the replay's engine,
 * which looks for the action that leads from each state to the one after it. Not safe for use by several threads at once.
 */
public final class StepNames implements Closeable {
    private final List<Path> library;

    /** @param library folders and jars in which modules that a model extends or instantiates may be, besides its own folder */
    public StepNames(List<Path> library) {
        this.library = List.copyOf(library);
    }

    /**
     * Returns the actions that lead to the states of a behaviour.
     *
     * @param states each variable's value, state by state, as TLC prints them
     * @return one for each state; empty for the first, and wherever none is found
     */
    public List<Optional<Taken>> of(Model model, List<Map<String, TlaValue>> states) {
        return located(model, states).stream().map(step -> step.map(Located::taken)).toList();
    }

    /** A step with the position of its action. */
    private record Located(Taken taken, Optional<Location> location) {
    }

    private List<Optional<Located>> located(Model model, List<Map<String, TlaValue>> states) {
        List<Optional<Located>> steps = new ArrayList<>();
        try {
            SpecConfiguration configuration = configuration(model);
            TraceHeader header = configuration.applied(header(model));
            BoundedSpec specification = BoundedSpec.configured(model.module(), library, header, SpecBounds.NONE, configuration);
            Stepper stepper = specification.stepper();
            int[] before = null;
            for (Map<String, TlaValue> state : states) {
                int[] now = numbers(stepper, state);
                steps.add(before == null || now == null ? Optional.empty() : taken(stepper, before, now));
                before = now;
            }
        } catch (SpecException | UnusableInputException e) {
            // What the engine does not take apart keeps the names that TLC gives.
        }
        while (steps.size() < states.size()) {
            steps.add(Optional.empty());
        }
        return steps;
    }

    private static SpecConfiguration configuration(Model model) {
        return SpecConfiguration.of(Configuration.parse(model.config().place(), model.config().text()));
    }

    private static TraceHeader header(Model model) {
        return TraceHeader.of(model.moduleName());
    }

    /**
     * Returns a behaviour as a trace, to be replayed by {@link #replayer}.
     *
     * @param states each variable's value, state by state, as TLC prints them
     * @param steps  the actions that led to them, as {@link #of} finds them
     * @return the trace; empty if no state can be read, or there is none
     */
    public Optional<TraceSource> trace(Model model, List<Map<String, TlaValue>> states, List<Optional<Taken>> steps) {
        List<Map<String, Value>> read = states.stream().flatMap(state -> CounterexampleTrace.state(state).stream()).toList();
        return read.isEmpty() || read.size() < states.size() ? Optional.empty()
                : Optional.of(new CounterexampleTrace(model.name(), header(model), read, steps));
    }

    /** Returns a replayer that holds traces to a model. Close it before this is asked for anything else. */
    public Replayer replayer(Model model) {
        return Replayer.ofModule(model.module()).withLibrary(library).withConfiguration(configuration(model));
    }

    private static Optional<Located> taken(Stepper stepper, int[] from, int[] to) {
        try {
            Optional<Location> location = stepper.positionOfTaken(from, to).filter(at -> at.line() > 0)
                    .map(at -> new Location(at.module(), at.line(), at.writtenColumn(), at.endLine(), at.writtenEnd()));
            return stepper.taken(from, to).map(taken -> new Located(taken, location));
        } catch (SpecException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns a printed state as the stepper has it; null if an ALIAS has changed what TLC prints, or a value is not written out.
     */
    private static int[] numbers(Stepper stepper, Map<String, TlaValue> state) {
        List<String> variables = stepper.variables();
        int[] numbers = new int[variables.size()];
        for (int i = 0; i < numbers.length; i++) {
            Optional<Value> value = Optional.ofNullable(state.get(variables.get(i))).flatMap(PrintedValues::read);
            if (value.isEmpty()) {
                return null;
            }
            numbers[i] = stepper.number(value.get());
        }
        return numbers;
    }

    /** Returns a report with the actions and their arguments added to the counterexamples of all unexpected results. */
    public static CheckedModels named(CheckedModels checked, List<Path> library) {
        List<CheckedModel> models = new ArrayList<>();
        try (StepNames names = new StepNames(library)) {
            for (CheckedModel model : checked.models()) {
                Optional<CheckResult> failure = model.result().filter(result -> model.failed() && !ModelDiagnostic.rejectsEvent(model));
                models.add(failure.map(result -> model.with(names.named(model.model(), result))).orElse(model));
            }
        }
        return CheckedModels.of(models, checked.duration());
    }

    private CheckResult named(Model model, CheckResult result) {
        if (result instanceof CheckResult.LivenessViolation violation && !violation.lasso().stuttering()
                && violation.lasso().loopStart().getAsInt() <= result.states().size()) {
            return new CheckResult.LivenessViolation(violation.candidates(), namedLoop(model, violation.lasso()), violation.details());
        }
        return result.withBehaviour(states -> namedStates(model, states));
    }

    /** Also names the step that closes the loop. */
    private Lasso namedLoop(Model model, Lasso lasso) {
        int length = lasso.states().size();
        State start = lasso.states().get(lasso.loopStart().getAsInt() - 1);
        List<State> closed = new ArrayList<>(lasso.states());
        closed.add(new State(length + 1, lasso.loopAction(), Optional.empty(), start.variables()));
        List<State> named = namedStates(model, closed);
        return new Lasso(named.subList(0, length), lasso.loopStart(), named.get(length).action());
    }

    private List<State> namedStates(Model model, List<State> states) {
        List<Optional<Located>> steps = located(model, states.stream().map(State::variables).toList());
        List<State> named = new ArrayList<>();
        for (int i = 0; i < states.size(); i++) {
            State state = states.get(i);
            named.add(steps.get(i).map(step -> new State(state.number(), step.taken().toString(), step.location().or(state::location),
                    state.variables())).orElse(state));
        }
        return named;
    }

    @Override
    public void close() {
        // It holds nothing but memory.
    }
}
