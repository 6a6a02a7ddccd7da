package dev.synod.replay.search;

import dev.synod.engine.State;
import dev.synod.engine.value.Value;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.reader.mapping.StepGroup;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * A line of a log of which some steps were taken. The variables that it omits may change between its steps if they are restored by
 * the last one, so they are compared with their values at its start.
 *
 * @param start the values at its start. A variable in which the states differed there has none, and is compared at every step
 * @param last  the step that was taken last
 */
@NullMarked
record OpenLine(State start, TraceEvent last) {
    /** Returns whether an event is a step of a line that has further steps. */
    static boolean isContinued(TraceEvent event) {
        StepGroup group = StepGroup.of(event);
        return group != null && group.following() > 0;
    }

    /** Returns the values that all states agree on. */
    static State common(List<State> states) {
        Value[] common = states.get(0).toArray();
        for (State state : states) {
            Value[] values = state.toArray();
            for (int i = 0; i < common.length; i++) {
                common[i] = Objects.equals(common[i], values[i]) ? common[i] : null;
            }
        }
        return new State(common);
    }

    /** Returns whether an event is the next step of this line. */
    boolean continuesWith(TraceEvent event) {
        StepGroup group = Objects.requireNonNull(StepGroup.of(last));
        return event.node().equals(last.node()) && new StepGroup(group.line(), group.following() - 1).equals(StepGroup.of(event));
    }

    /** Returns what is equal for two searches that can go on together. */
    Object key() {
        return List.of(start, last.withN(1));
    }
}
