package dev.synod.replay.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.Value;
import dev.synod.replay.engine.specification.LoadedSpecification;
import dev.synod.replay.source.SpecException;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Explains a history of calls by guessing their order, and checks each step of the guess as usual. */
@NullMarked
record CallGuess(LoadedSpecification specification, EventReader reader, CandidateSteps steps, String self) implements Calls.Steps {
    /**
     * Returns the states after all events; none if the guess fails, which says nothing about the trace.
     *
     * @param trial takes the steps by which the order is searched
     */
    List<State> explain(State first, List<TraceEvent> events, CallGuess trial) {
        try {
            List<DecodedEvent> decoded = events.stream().map(event -> reader.read(event, event.n(), first)).toList();
            Calls calls = new Calls(reader, trial, first, decoded);
            List<Integer> order = Linearization.of(calls);
            return order == null ? List.of() : follow(first, decoded, calls, order);
        } catch (SpecException | TraceFormatException | SearchEnd | EvalException | LimitException e) {
            return List.of();
        }
    }

    /** Takes the events and, each as late as its place in an order allows, the hidden steps of the calls. */
    private List<State> follow(State first, List<DecodedEvent> events, Calls calls, List<Integer> order) {
        Map<Integer, Deque<Integer>> effects = new HashMap<>();
        int latest = events.size();
        for (int i = order.size() - 1; i >= 0; i--) {
            latest = Math.min(latest, calls.end(order.get(i)));
            effects.computeIfAbsent(latest, k -> new ArrayDeque<>()).addFirst(order.get(i));
        }
        List<State> states = List.of(first);
        for (int i = 0; i < events.size(); i++) {
            for (int call : effects.getOrDefault(i, new ArrayDeque<>())) {
                states = behindHidden(reader.whose(events.get(calls.begin(call))), states);
            }
            states = behind(events.get(i), states);
            if (states.isEmpty()) {
                return states;
            }
        }
        return states;
    }

    @Override
    public List<State> behind(DecodedEvent event, List<State> from) {
        specification.progress().incrementAndGet();
        return steps.step(event, ReducedStates.of(from), event.event().n()).states();
    }

    @Override
    public List<State> behindHidden(Value owner, List<State> from) {
        return steps.hiddenStep(self, owner, from);
    }
}
