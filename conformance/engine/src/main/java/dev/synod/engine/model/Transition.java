package dev.synod.engine.model;

import dev.synod.engine.State;
import dev.synod.engine.value.Value;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** A step of a model: the instance of an action, and the state to which it leads. */
@NullMarked
public record Transition(ActionInstance instance, State to) {
    /** Returns the name of the action. */
    public String action() {
        return instance.plan().disjunct().name();
    }

    /** Returns the values of the quantified identifiers, by the names of the parameters to which they are passed. */
    public Map<String, Value> arguments() {
        return instance.plan().bindings(instance.context());
    }
}
