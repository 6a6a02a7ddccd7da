package dev.synod.explore.search;

import dev.synod.replay.source.SpecException;
import dev.synod.replay.stepping.Stepper;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.trace.ValueEncoder;
import dev.synod.runtime.values.RecordShape;
import dev.synod.trace.Printable;
import dev.synod.trace.Value;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Evaluates TLA+ predicates on the states of processes, whether or not the specification can reach these states. */
@NullMarked
public final class StatePredicates {
    /** Stands for the network and for history variables, so that a predicate which reads them fails. */
    private static final Value UNOBSERVED = Value.of("(not part of the processes' states)");
    private static final int ABSENT = -1;

    private final Ensemble<?, ?> ensemble;
    private final List<String> predicates;
    private final Stepper stepper;
    private final List<String> variables;
    private final ValueEncoder encoder;
    private final List<Value> values = new ArrayList<>();
    private final Map<StateKey, Integer> indexes = new HashMap<>();
    /** For the state of a process, the index of its value for each variable. */
    private final IdentityHashMap<Record, int[]> components = new IdentityHashMap<>();
    /** The stepper's number of a variable's value, by the indexes of its values at the nodes. */
    private final Map<IntBuffer, Integer> functions = new HashMap<>();
    /** The components of the last call, and the stepper's state for them. A step changes few of them. */
    private int[][] lastComponents = {};
    private int[] lastState;
    private Set<Integer> lastTraitors = Set.of();
    private boolean lastHolds;

    /** Takes a stepper that was loaded with the constants of the ensemble, and asked for these predicates. */
    public StatePredicates(Stepper stepper, Ensemble<?, ?> ensemble, List<String> predicates) {
        this.ensemble = ensemble;
        this.predicates = predicates;
        this.stepper = stepper;
        this.lastState = new int[stepper.width()];
        this.variables = stepper.variables();
        this.encoder = new ValueEncoder(ensemble.machines().get(0).messageType());
    }

    /**
     * Returns the first predicate that is false or has no value, the latter with the reason.
     *
     * @param states   the states of the processes, in the order of the nodes
     * @param traitors the positions of the traitors
     */
    public Optional<String> violated(List<? extends Record> states, Set<Integer> traitors) {
        int[][] all = new int[states.size()][];
        Arrays.setAll(all, node -> components.computeIfAbsent(states.get(node), this::indexed));
        if (lastHolds && Arrays.equals(all, lastComponents) && traitors.equals(lastTraitors)) {
            return Optional.empty();
        }
        int[] state = lastState.clone();
        for (int variable = 0; variable < variables.size(); variable++) {
            int[] column = new int[all.length];
            boolean changed = lastComponents.length != all.length;
            for (int node = 0; node < all.length; node++) {
                column[node] = all[node][variable];
                changed = changed || column[node] != lastComponents[node][variable];
            }
            if (changed) {
                state[variable] = functions.computeIfAbsent(IntBuffer.wrap(column), key -> stepper.number(function(column)));
            }
        }
        lastComponents = all;
        lastState = state;
        ensemble.algorithm().traitorsVariable().ifPresent(name -> state[variables.indexOf(name)] = stepper.number(
                new Value.SetOf(traitors.stream().sorted().map(node -> encoder.encode(ensemble.nodes().get(node))).toList())));
        Optional<String> violated = violated(state);
        lastTraitors = Set.copyOf(traitors);
        lastHolds = violated.isEmpty();
        return violated;
    }

    private Optional<String> violated(int[] state) {
        for (int i = 0; i < predicates.size(); i++) {
            try {
                if (!stepper.holds(i, state)) {
                    return Optional.of(predicates.get(i));
                }
            } catch (SpecException e) {
                return Optional.of(predicates.get(i) + " (" + Printable.line(String.valueOf(e.getMessage())) + ")");
            }
        }
        return Optional.empty();
    }

    private int[] indexed(Record state) {
        RecordShape shape = RecordShape.of(state.getClass());
        return variables.stream().mapToInt(shape.names()::indexOf).map(at -> at < 0 ? ABSENT
                : indexes.computeIfAbsent(new StateKey(shape.value(state, at)), key -> {
                    values.add(encoder.encode(shape.value(state, at)));
                    return values.size() - 1;
                })).toArray();
    }

    private Value function(int[] column) {
        List<Value.Entry> entries = new ArrayList<>();
        for (int node = 0; node < column.length; node++) {
            if (column[node] != ABSENT) {
                entries.add(new Value.Entry(encoder.encode(ensemble.nodes().get(node)), values.get(column[node])));
            }
        }
        return entries.isEmpty() ? UNOBSERVED : new Value.Fun(entries);
    }
}
