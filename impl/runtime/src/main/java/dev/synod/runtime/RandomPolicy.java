package dev.synod.runtime;

import dev.synod.runtime.MachineAction.Transition;
import dev.synod.runtime.system.Chance;
import dev.synod.runtime.system.Options;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Takes random enabled actions at random times, and sleeps until a message comes where none is enabled.
 *
 * @param <S> the state record of a process
 */
public final class RandomPolicy<S extends Record> implements Policy<S> {

    /** The longest pause between two actions, in ticks. */
    private static final int LONGEST_PAUSE = 20;
    /** The most choices of arguments that are considered for an action; a supply may be infinite. */
    private static final int MOST_CHOICES = 200;

    private final List<MachineAction<S>> actions;
    private final Map<String, Integer> left = new HashMap<>();
    private final Map<String, ToIntFunction<Chance>> rests = new HashMap<>();
    private final Map<String, Integer> resting = new HashMap<>();
    private final Map<String, Predicate<Transition<S>>> liked = new HashMap<>();
    private boolean awake;
    /** The actions that were enabled when this was last asked. They stay the same as long as the state and the memory do. */
    private List<Transition<S>> known = List.of();
    private S knownState;
    private Record knownMemory;

    /** Creates a policy for the node of a given machine. */
    public RandomPolicy(Machine<S, ?> machine) {
        actions = machine.actions().stream().filter(a -> !a.receives() && !a.isEnvironment()).toList();
    }

    /** Limits how many times an action is taken. */
    public RandomPolicy<S> atMost(int times, String action) {
        mustKnow(action);
        left.put(action, times);
        return this;
    }

    private void mustKnow(String action) {
        if (actions.stream().noneMatch(a -> a.name().equals(action))) {
            throw new IllegalArgumentException("No policy takes an action " + action + ".");
        }
    }

    /**
     * Limits how many times an action is taken to the value of an option: a number, or {@code any} number.
     *
     * @throws IllegalArgumentException if the option is neither; the message says what it may be
     */
    public RandomPolicy<S> atMost(Options options, String option, String action) {
        return options.text(option).equals("any") ? this : atMost(options.integer(option, 0, Integer.MAX_VALUE), action);
    }

    /**
     * Makes the policy wait before it takes an action, for a number of its pauses that is drawn anew each time, during which the
     * action stays enabled. A pause lasts about ten ticks.
     */
    public RandomPolicy<S> rests(String action, ToIntFunction<Chance> pauses) {
        mustKnow(action);
        rests.put(action, pauses);
        return this;
    }

    /** Restricts an action to arguments that a predicate accepts. */
    public RandomPolicy<S> only(String action, Predicate<Transition<S>> likes) {
        mustKnow(action);
        liked.put(action, likes);
        return this;
    }

    @Override
    public void start(Turn<S> turn) {
        pause(turn);
    }

    @Override
    public void received(Turn<S> turn, Record message) {
        pause(turn);
    }

    @Override
    public void timeout(Turn<S> turn) {
        awake = false;
        List<Transition<S>> enabled = enabled(turn);
        boolean rested = enabled.removeIf(transition -> rests(transition.action().name(), turn.chance()));
        resting.replaceAll((action, pauses) -> pauses - 1);
        if (!enabled.isEmpty()) {
            Transition<S> chosen = enabled.get(turn.chance().below(enabled.size()));
            String name = chosen.action().name();
            List<Object> arguments = chosen.arguments();
            turn.take(name, arguments.subList(1, arguments.size()).toArray());
            left.computeIfPresent(name, (action, times) -> times - 1);
            // A step that only sends leaves the same steps enabled, unless it was the last of its action or a filter has seen it.
            if (left.containsKey(name) || !liked.isEmpty()) {
                knownState = null;
            }
            resting.remove(name);
        }
        if (rested || !enabled.isEmpty()) {
            pause(turn);
        }
    }

    private boolean rests(String action, Chance chance) {
        return rests.containsKey(action)
                && resting.computeIfAbsent(action, name -> rests.get(name).applyAsInt(chance)) > 0;
    }

    private void pause(Turn<S> turn) {
        if (!awake) {
            awake = true;
            turn.wakeAfter(turn.chance().between(1, LONGEST_PAUSE));
        }
    }

    private List<Transition<S>> enabled(Turn<S> turn) {
        S state = turn.state();
        Record memory = turn.memory();
        if (state != knownState || memory != knownMemory) {
            known = enabled(state, memory);
            knownState = state;
            knownMemory = memory;
        }
        return new ArrayList<>(known);
    }

    private List<Transition<S>> enabled(S state, Record memory) {
        List<Transition<S>> enabled = new ArrayList<>();
        for (MachineAction<S> action : actions) {
            if (left.getOrDefault(action.name(), 1) > 0) {
                int choices = 0;
                for (Transition<S> transition : action.enabledWith(state, memory)) {
                    if (liked.getOrDefault(action.name(), any -> true).test(transition)) {
                        enabled.add(transition);
                    }
                    if (++choices == MOST_CHOICES) {
                        break;
                    }
                }
            }
        }
        return enabled;
    }
}
