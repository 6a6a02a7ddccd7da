package dev.synod.replay.stepping;

import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/** The steps that one event may be. */
@NullMarked
public interface EventSteps {
    /**
     * Reports all states to which the event can lead: by a disjunct of the next-state relation that has its name and arguments, with
     * the values that it gives, while the other variables that the trace logs stay as they are. A state may come more than once.
     */
    void from(int[] state, Consumer<int[]> found);

    /** Reports the index of each such step among all steps from a state. */
    void among(StepsFrom all, IntConsumer found);

    /** Returns whether the model allows the event's action no more times in a state. */
    boolean spent(int[] state);
}
