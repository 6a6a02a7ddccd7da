package dev.synod.explore.explorer;

import dev.synod.explore.explorer.Exploration.Departure;
import dev.synod.explore.explorer.Exploration.Difference;
import dev.synod.explore.explorer.Exploration.Refusal;
import dev.synod.explore.explorer.LoadedModel.Instance;
import dev.synod.explore.explorer.MachineSystem.Move;
import dev.synod.replay.source.SpecFolders;
import dev.synod.replay.stepping.Stepper;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.FailedMachineException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The states that were reached in one instance of a model: those of the specification, and those of the machines beside them. */
@NullMarked
final class InstanceStates<S extends Record, M> {
    final LoadedModel<S, M> loaded;
    final SearchSettings settings;
    final TraceHeader header;
    final Stepper stepper;
    final MachineSystem<S, M> system;
    final Agreement<S, M> agreement;
    final StateTable specTable;
    /** Each state of the machines, followed by the number of the specification's state beside it. */
    final StateTable systemTable;
    private final Ensemble<S, M> ensemble;

    InstanceStates(LoadedModel<S, M> loaded, Instance<S, M> instance) {
        this.loaded = loaded;
        settings = loaded.settings();
        stepper = loaded.stepper();
        ensemble = instance.ensemble();
        header = instance.header();
        system = new MachineSystem<>(ensemble, stepper, settings.model().without());
        agreement = new Agreement<>(system, stepper);
        specTable = new StateTable(stepper.width());
        systemTable = new StateTable(system.width() + 1);
    }

    /** Returns the initial states of the specification that are those of the machines. */
    List<int[]> beginnings() {
        int[] first = system.initial();
        return stepper.initial(header).stream()
                .filter(initial -> stepper.inModel(initial) && agreement.unlike(first, initial).isEmpty()).toList();
    }

    int[] beside(int[] state, int specState) {
        int[] both = Arrays.copyOf(state, system.width() + 1);
        both[system.width()] = specState;
        return both;
    }
    /** Returns the steps of the specification that lead to one of its states. */
    List<String> behaviour(int id) {
        List<String> steps = new ArrayList<>();
        int at = id;
        for (; specTable.parent(at) >= 0; at = specTable.parent(at)) {
            steps.add(0, stepper.step(specTable.get(specTable.parent(at)), specTable.get(at)).orElseThrow());
        }
        loaded.beginning(specTable.get(at)).ifPresent(choice -> steps.add(0, choice));
        return steps;
    }

    /** Returns the moves that lead to a state of the system. */
    List<Move<S>> path(int id) {
        List<Move<S>> path = new ArrayList<>();
        for (int at = id; systemTable.parent(at) >= 0; at = systemTable.parent(at)) {
            path.add(0, between(systemTable.get(systemTable.parent(at)), systemTable.get(at)));
        }
        return path;
    }

    private Move<S> between(int[] from, int[] to) {
        List<Move<S>> found = new ArrayList<>();
        system.moves(from, move -> {
            if (found.isEmpty() && Arrays.equals(system.after(from, move, 0), 0, system.width(),
                    to, 0, system.width())) {
                move.event().from(specTable.get(from[system.width()]), after -> {
                    if (found.isEmpty() && specTable.find(after) == to[system.width()]) {
                        found.add(move);
                    }
                });
            }
        });
        return found.get(0);
    }

    /** Returns the trace of the moves and its replay against the unbounded specification. */
    Departure departure(List<Move<S>> moves, Map<String, Value> source) {
        return departure(moves, source, null);
    }

    /** @param failure how a machine failed behind the moves, or null */
    Departure departure(List<Move<S>> moves, Map<String, Value> source, @Nullable FailedMachineException failure) {
        Map<String, Value> from = new LinkedHashMap<>(header.source());
        from.putAll(source);
        return Steps.of(ensemble, moves).trace(header.withSource(from), failure, settings.specs());
    }

    Difference difference(List<Move<S>> moves, Agreement.Unlike unlike) {
        reportRun(moves, unlike.place() + " is " + unlike.code() + " in the code, and " + unlike.spec() + " in the specification");
        return new Difference(moves.stream().map(move -> move.transition().toString()).toList(),
                unlike.variable(), unlike.network(), unlike.place(), unlike.spec(), unlike.code());
    }

    /** Returns the refusal of the last of some steps, which starts in a state of the specification unless that is negative. */
    Refusal refusal(List<String> steps, long missing, int from) {
        if (from >= 0 && specTable.marked(from)) {
            reportRun(path(specTable.mark(from)),
                    "The specification allows " + steps.get(steps.size() - 1) + " here, and the code does not take it");
        }
        return new Refusal(steps, missing);
    }

    private void reportRun(List<Move<S>> moves, String failure) {
        Map<String, Value> source = new LinkedHashMap<>(header.source());
        source.put("failure", Value.of(failure));
        // The listener must not keep the tables of states alive.
        TraceHeader failing = header.withSource(source);
        Steps<S, M> steps = Steps.of(ensemble, moves);
        SpecFolders specs = settings.specs();
        settings.progress().differs(() -> steps.trace(failing, null, specs));
    }
}
