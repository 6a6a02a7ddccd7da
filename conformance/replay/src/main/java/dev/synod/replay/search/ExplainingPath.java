package dev.synod.replay.search;

import dev.synod.engine.State;
import dev.synod.engine.model.Partial;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.Value;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One behaviour that explains a prefix of a trace, with its hidden steps.
 *
 * @param events how many events it explains
 */
@NullMarked
public record ExplainingPath(State initial, List<Step> steps, int events) {
    /**
     * One step of the behaviour.
     *
     * @param action    null if no action was taken
     * @param arguments those that the trace gives as whole values
     * @param event     the index of the event that it explains; -1 for a hidden step
     */
    public record Step(@Nullable String action, Map<String, Value> arguments, State to, int event) {
    }

    /** Returns a behaviour for as many of the events as the search explains; empty if no initial state fits the header. */
    public static Optional<ExplainingPath> of(LoadedSpecification specification, SearchLimits limits, String trace, TraceHeader header,
            List<TraceEvent> events, long[] lines) {
        return search(specification, limits, trace, header, events, lines, EventOrder.LISTED, events.size());
    }

    /** Returns a behaviour for at most so many events, in one of the orders that are allowed. */
    public static Optional<ExplainingPath> search(LoadedSpecification specification, SearchLimits limits, String trace, TraceHeader header,
            List<TraceEvent> events, long[] lines, EventOrder order, int most) {
        List<State> initial = new InitialStates(specification, header).states();
        if (initial.isEmpty()) {
            return Optional.empty();
        }
        List<Plan> hidden = header.hidden().stream().flatMap(action -> Objects.requireNonNull(specification.named(action)).stream())
                .distinct().toList();
        Successors successors = new Successors(specification, limits, new SecondJudge(specification, null), null, null, null);
        int length = most;
        while (true) {
            SearchNotes notes = new SearchNotes();
            WitnessSteps moves = new WitnessSteps(specification, new EventReader(specification, trace, header), successors, hidden, events,
                    lines, notes);
            moves.begin(initial);
            WitnessSearch search = new WitnessSearch(moves, order, length, limits,
                    (long) WitnessSearch.EFFORT * limits.candidates(), !hidden.isEmpty(), notes);
            WitnessSearch.Node last = search.find(initial);
            if (last != null) {
                return Optional.of(endingIn(last, moves));
            }
            length = search.furthest();
        }
    }

    private static ExplainingPath endingIn(WitnessSearch.Node last, WitnessSteps moves) {
        Deque<WitnessSearch.Node> nodes = new ArrayDeque<>();
        for (WitnessSearch.Node node = last; node != null; node = node.previous()) {
            nodes.addFirst(node);
        }
        State initial = nodes.removeFirst().state();
        List<Step> steps = new ArrayList<>();
        int position = 0;
        for (WitnessSearch.Node node : nodes) {
            if (node.depth() > 0) {
                steps.add(new Step(node.action(), Map.of(), node.state(), -1));
                continue;
            }
            DecodedEvent decoded = moves.decoded(node.last().event(), initial);
            Map<String, Value> arguments = new LinkedHashMap<>(decoded.args());
            arguments.values().removeIf(Partial.class::isInstance);
            boolean stutters = node.action().isEmpty() || decoded.event().details().stutter();
            steps.add(new Step(stutters ? null : Objects.requireNonNullElse(decoded.event().action(), node.action()), arguments,
                    node.state(), node.last().event()));
            position++;
        }
        return new ExplainingPath(initial, steps, position);
    }
}
