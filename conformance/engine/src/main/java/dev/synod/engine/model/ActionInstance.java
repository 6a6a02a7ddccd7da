package dev.synod.engine.model;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.compile.Probes;
import dev.synod.engine.value.Value;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A disjunct of the next-state relation with a value for each of its identifiers.
 *
 * @param conjuncts the body, with the conjuncts that stand beside it on the path
 * @param context   the context of the body
 */
@NullMarked
public record ActionInstance(Plan plan, List<Item> conjuncts, Context context) {
    /** Enumerates the successors that agree with a partial state, and returns whether the sink stopped it. They may be partial too. */
    public boolean successors(Evaluator evaluator, State from, State given, Evaluator.Sink sink) {
        return evaluator.nextStates(conjuncts, from, given, sink);
    }

    /**
     * Enumerates successors as the other method does.
     *
     * @param filters for each variable by index, a test that its next value must pass, or null; may be shorter
     * @param probes  the arms to record in the evaluator's watch; null for none
     */
    public boolean successors(Evaluator evaluator, State from, State given, List<? extends @Nullable Predicate<Value>> filters,
            @Nullable Probes probes, Evaluator.Sink sink) {
        return evaluator.nextStates(conjuncts, from, given, filters, probes, sink);
    }

    /** Returns this instance with other conjuncts, such as a part of its own. */
    public ActionInstance with(List<Item> others) {
        return new ActionInstance(plan, others, context);
    }

    /** Returns the action's name with its arguments. */
    public String shown() {
        return plan.shown(context);
    }
}
