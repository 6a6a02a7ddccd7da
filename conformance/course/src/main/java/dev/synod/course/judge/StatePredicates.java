package dev.synod.course.judge;

import dev.synod.replay.SpecStepper;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.runtime.trace.ValueEncoder;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Evaluates TLA+ predicates on the states of processes, whether or not the specification can reach these states. */
@NullMarked
final class StatePredicates {

    /** Stands for the network and for history variables, so that a predicate which reads them fails. */
    private static final Value UNOBSERVED = Value.of("(not part of the processes' states)");

    private final Ensemble<?, ?> ensemble;
    private final List<String> predicates;
    private final SpecStepper stepper;
    private final ValueEncoder encoder;

    StatePredicates(Replayers replayers, Ensemble<?, ?> ensemble, List<String> predicates) {
        this.ensemble = ensemble;
        this.predicates = predicates;
        this.stepper = replayers.evaluating(TraceSink.header(ensemble, Map.of()), predicates);
        this.encoder = new ValueEncoder(ensemble.machines().get(0).messageType());
    }

    /** Returns the first predicate that is false when the processes, in the order of the nodes, are in these states. */
    Optional<String> violated(List<? extends Record> states) {
        Map<String, List<Value.Entry>> variables = new LinkedHashMap<>();
        for (int node = 0; node < states.size(); node++) {
            Value name = encoder.encode(ensemble.nodes().get(node));
            TraceSink.values(states.get(node), encoder).forEach((variable, value) ->
                    variables.computeIfAbsent(variable, v -> new ArrayList<>()).add(new Value.Entry(name, value)));
        }
        int[] state = Arrays.copyOf(stepper.variables().stream().map(variables::get)
                .mapToInt(entries -> stepper.number(entries == null ? UNOBSERVED : new Value.Fun(entries))).toArray(), stepper.width());
        return IntStream.range(0, predicates.size()).filter(i -> !stepper.holds(i, state)).mapToObj(predicates::get).findFirst();
    }
}
