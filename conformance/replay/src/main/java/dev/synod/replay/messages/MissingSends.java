package dev.synod.replay.messages;

import dev.synod.engine.Engine;
import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.compile.Context;
import dev.synod.engine.model.Partial;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Refutes an event without a search if it omits a message that its action adds in every behaviour.
 *
 * <p>A message that is put on top of a bag or a sequence is always added. One that is put into a set is added if the
 * set cannot have it yet: no initial state has it, no hidden action sends it, and no earlier event has logged it. An
 * earlier event cannot have added it in silence, for that event would have been refused.
 */
@NullMarked
public final class MissingSends {
    private final Engine engine;
    private final SendCheck check;
    private final List<Plan> hidden;
    private final List<State> initial;
    private final Map<Variable, HiddenSends> hiddenSends = new HashMap<>();
    private final Set<Value> sentWhole = new HashSet<>();
    private final List<Value> sentInPart = new ArrayList<>();
    /** Whether an interrupted event may have added messages that it does not log. */
    private boolean afterInterruption;

    /** Creates the analysis of one trace. */
    public MissingSends(Engine engine, SendCheck check, List<Plan> hidden, List<State> initial) {
        this.engine = engine;
        this.check = check;
        this.hidden = hidden;
        this.initial = initial;
    }

    /** Notes the messages of an event. It must be called for each event before the next one is examined. */
    public void passed(TraceEvent event) {
        afterInterruption |= event.interrupted();
        for (Send send : check.sends(event)) {
            if (send.message() instanceof Partial) {
                sentInPart.add(send.message());
            } else {
                sentWhole.add(send.message());
            }
        }
    }

    /** Returns the test of assignments for an event, with a state that may come before it. */
    public Assignments of(TraceEvent event, Value sender, State from) {
        if (event.interrupted()) {
            return (variable, assigned, known) -> false;
        }
        return (variable, assigned, known) -> check.networks().stream()
                // The state is not certain here, and with it a message may have no addressee.
                .filter(network -> variable.equals(network.variable()) && !network.isAddressedByStep())
                .anyMatch(network -> new CertainSends(engine, variable, network.depth(), from, known)
                        .in(assigned.expr(), assigned.context(), List.of()).stream()
                        .anyMatch(certain -> isMissing(certain, network, variable, check.sends(event),
                                new Addressees.Occasion(from, sender, () -> TupleValue.EMPTY))));
    }

    /** Tests the assignments of an action against one event. */
    public interface Assignments {
        /**
         * Returns whether giving a variable the value of an expression certainly adds a message that the event does not
         * log.
         */
        boolean addUnlogged(Variable variable, Context.Item assigned, KnownValues known);
    }

    private boolean isMissing(CertainSends.Certain certain, Network network, Variable variable, List<Send> logged,
            Addressees.Occasion occasion) {
        Channel channel = Channel.of(network, certain.path(), null, ArraySet.EMPTY);
        try {
            return Matching.copies(channel, ChannelKind.SET, certain.message(), occasion, logged).stream()
                    .anyMatch(copy -> logged.stream().noneMatch(copy::isLoggedAs))
                    && (certain.isFurtherCopy() || isNew(certain.message(), network, variable));
        } catch (EvalException e) {
            // The message has no addressee by the header's expression. The search reports that.
            return false;
        }
    }

    private boolean isNew(Value message, Network network, Variable variable) {
        boolean isInitial = initial.stream().flatMap(state -> Channel.between(network, state, state, true).stream())
                .anyMatch(channel -> !(channel.after() instanceof SetValue set) || set.contains(message));
        return !isInitial && !afterInterruption && !sentWhole.contains(message)
                && sentInPart.stream().noneMatch(part -> Partial.matches(part, message))
                && !hiddenSends.computeIfAbsent(variable, own -> new HiddenSends(engine, own, hidden)).mayAdd(message);
    }
}
