package dev.synod.step;

import dev.synod.engine.value.BoolValue;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.tlc.Words;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * What becomes of an algorithm whose reliable network loses or duplicates messages. Its specification does not explain
 * such a run, so the invariants are evaluated on the states of the code.
 *
 * @param lines    what to tell the user
 * @param isHarmed whether an invariant is violated, or the run is stuck
 */
@NullMarked
public record OutsideModelRun(List<String> lines, boolean isHarmed) {

    /** Repeats a simulation and judges it; empty if its faults are within the system model. */
    public static Optional<OutsideModelRun> of(Simulation<?, ?> simulation, Supplier<SpecFolders> specs) {
        if (!(simulation.header().source().get("outsideModel") instanceof Value.Str faults)) {
            return Optional.empty();
        }
        String name = simulation.ensemble().algorithm().name();
        List<String> lines = new ArrayList<>(List.of("outside the system model: " + name + " assumes a network without "
                + faults.value() + ", so this trace cannot show that the code conforms"));
        Subject subject = Subjects.open(new StepTarget.Algorithm(simulation.ensemble(),
                new StepTarget.Options(null, null, null, specs.get(), List.of(), List.of(), null, Map.of(), null)));
        boolean isHarmed = judge(simulation, subject, lines);
        return Optional.of(new OutsideModelRun(List.copyOf(lines), isHarmed));
    }

    private static <S extends Record> boolean judge(Simulation<S, ?> simulation, Subject subject, List<String> lines) {
        Expressions expressions = Expressions.of(subject.specification());
        Map<String, Expressions.Parsed> holding = new LinkedHashMap<>();
        subject.invariants().forEach(name -> holding.put(name, expressions.parse(name)));
        List<String> violations = new ArrayList<>();
        List<String> unevaluated = new ArrayList<>();
        Position[] now = {subject.start().position()};
        SimulationResult<S> result = simulation.run(event -> {
            now[0] = subject.code().withProcess(now[0], event.node(), event.transition().step().next());
            holding.values().removeIf(invariant -> {
                try {
                    return !BoolValue.truth(invariant.value(null, now[0])) && violations.add("violated: "
                            + invariant.text() + ", first by event " + event.n() + ", " + event.transition().action().name()
                            + " at " + event.node());
                } catch (StepException readsWhatTheCodeLacks) {
                    return unevaluated.add(invariant.text());
                }
            });
        });
        lines.addAll(violations);
        // Some algorithms state no goal, and come to rest without one anyway.
        boolean isAtRest = endsWithoutGoal(simulation, result);
        boolean isStuck = isAtRest && !endsWithoutGoal(simulation, withinModel(simulation));
        if (isStuck) {
            lines.add("stuck: after " + Words.of(result.events(), "event")
                    + " no node takes another step; without these faults the run goes on or reaches its goal");
        } else if (isAtRest) {
            lines.add("progress not judged: the run comes to rest without a stated goal, also without these faults");
        }
        if (!holding.isEmpty()) {
            lines.add("not violated in this run: " + String.join(", ", holding.keySet()) + "; try other seeds");
        }
        if (!unevaluated.isEmpty()) {
            lines.add("not evaluated, as the nodes' states do not decide them: " + String.join(", ", unevaluated));
        }
        return isStuck || !violations.isEmpty();
    }

    private static <S extends Record> SimulationResult<S> withinModel(Simulation<S, ?> simulation) {
        Value.Str written = (Value.Str) Objects.requireNonNull(simulation.header().source().get("faults"));
        FaultPlan asked = FaultPlan.parse(written.value());
        try {
            return simulation.faults(asked.possible(simulation.ensemble())).run();
        } finally {
            simulation.faults(asked);
        }
    }

    private static <S extends Record> boolean endsWithoutGoal(Simulation<S, ?> simulation, SimulationResult<S> result) {
        boolean isOver = result.ending() == SimulationResult.Ending.QUIET
                || result.ending() == SimulationResult.Ending.STALLED;
        return isOver && !simulation.ensemble().algorithm().done(result.states().values());
    }
}
