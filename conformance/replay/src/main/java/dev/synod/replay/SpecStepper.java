package dev.synod.replay;

import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecException;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/**
 * Computes steps of a specification from any of its states.
 *
 * <p>A state is an array with one number for each variable, which stands for the variable's value: two states are equal
 * if and only if their arrays are. The numbers mean nothing outside of this stepper. Nobody writes to such an array.
 *
 * <p>Each part of an action is evaluated once for each choice of values of the variables that it speaks of; what an
 * action leaves {@code UNCHANGED} is handed on. May be used by several threads at once.
 */
public interface SpecStepper {

    /** Returns the variables in the order of their declaration, which is also the order of the first numbers of a state. */
    List<String> variables();

    /**
     * Returns the number of a value. States hold such numbers instead of values, and equal values have equal numbers.
     *
     * @throws SpecException if the specification cannot hold such a value
     */
    int number(Value value);

    /** Returns the value with a given number, as a trace has it. */
    Value value(int number);

    /** Returns the value of each variable of a state, as a trace has it. */
    default Map<String, Value> values(int[] state) {
        Map<String, Value> values = new LinkedHashMap<>();
        for (int i = 0; i < variables().size(); i++) {
            values.put(variables().get(i), value(state[i]));
        }
        return values;
    }

    /** Returns the length of a state: a number for each variable, and a count for each action whose steps the model limits. */
    int width();

    /** Returns the initial states, also those in which the model's constraint is false. */
    List<int[]> initial();

    /**
     * Returns the initial states that agree with a trace's header.
     *
     * @throws SpecException if the header gives a value that the specification cannot have
     */
    List<int[]> initial(TraceHeader header);

    /**
     * Returns whether the model's constraint is true in a state. One in which it is false is no state of the model.
     *
     * @throws SpecException if the constraint cannot be evaluated
     */
    boolean inModel(int[] state);

    /**
     * Returns whether one of the predicates that the {@link SpecBounds#asked() model asks for} is true in a state.
     *
     * @param predicate its place among them, from 0
     * @throws SpecException if it cannot be evaluated
     */
    boolean holds(int predicate, int[] state);

    /**
     * Prepares an event, so that it can be tried from many states.
     *
     * @throws SpecException if the event names what the specification does not know
     */
    Event event(TraceEvent event);

    /** An event that {@link #event(TraceEvent)} has prepared. */
    interface Event {
        /**
         * Returns all states to which the event can lead: by a disjunct of the next-state relation that has its name and
         * arguments, with the values that it gives, while the other variables that the trace logs stay as they are. A state may
         * come more than once.
         *
         * @throws SpecException if an action cannot be evaluated
         */
        void from(int[] state, Consumer<int[]> found);

        /**
         * Finds the event among all steps from a state.
         *
         * @param all   what {@link #allSteps} has returned
         * @param found receives the index of each step that is the event
         * @throws SpecException if an action cannot be evaluated
         */
        void among(AllSteps all, IntConsumer found);

        /** Returns whether the model allows no more steps of the event's action. */
        boolean spent(int[] state);
    }

    /**
     * Returns all successors of a state, also those in which the model's constraint is false; a state may occur more than once.
     *
     * @throws SpecException if an action cannot be evaluated, or ranges over a set that cannot be enumerated
     */
    void successors(int[] state, Consumer<int[]> found);

    /**
     * Returns all steps from a state at once, so that events can be looked for among them.
     *
     * @throws SpecException as {@link #successors} does
     */
    AllSteps allSteps(int[] state);

    /** All steps from one state, in a fixed order. */
    interface AllSteps {

        /** Returns how many there are. */
        int size();

        /** Returns the state to which a step leads: the very array that the steps are from, if it changes nothing. */
        int[] after(int index);
    }

    /** Returns a state to which an action leads that is none of these, and that is not the same; empty if there is none. */
    Optional<int[]> beside(Set<String> actions, int[] state);

    /** Returns the action, with its arguments, that leads from one state to the other; the first if there are several. */
    Optional<String> step(int[] from, int[] to);

    /** Returns the action as a trace has it, without arguments that cannot be written because they are infinite. */
    Optional<Taken> taken(int[] from, int[] to);

    /**
     * An action that leads from one state to another.
     *
     * @param action    its name
     * @param arguments what its parameters are, by name
     */
    record Taken(String action, Map<String, Value> arguments) {
        /** Copies the arguments; keeps their order. */
        public Taken {
            arguments = Collections.unmodifiableMap(new LinkedHashMap<>(arguments));
        }

        @Override
        public String toString() {
            return action + (arguments.isEmpty() ? "" : arguments.entrySet().stream()
                    .map(argument -> argument.getKey() + " = " + argument.getValue())
                    .collect(Collectors.joining(", ", "(", ")")));
        }
    }

    /**
     * Returns the set over which a parameter of an action ranges, if the model's bounds have changed it.
     *
     * @return its elements; empty if the bounds do not concern it
     */
    Optional<List<Value>> bounded(String action, String parameter);

    /** Returns the number of permutations of the elements that the model declares interchangeable, without the identity. */
    int permutations();

    /**
     * Returns the image of a state under a permutation.
     *
     * @param permutation from 0
     */
    int[] image(int[] state, int permutation);

    /** Returns the value with a given number in TLA+ notation. */
    String shown(int number);

    /** Returns the value of each variable of a state in TLA+ notation. */
    Map<String, String> show(int[] state);

    /**
     * Returns the model as a module for TLC.
     *
     * @throws SpecException if there is no way to write it
     */
    SpecModel model();

    /** Returns the warnings of loading the specification. */
    default List<String> warnings() {
        return List.of();
    }
}
