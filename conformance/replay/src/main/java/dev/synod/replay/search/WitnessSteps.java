package dev.synod.replay.search;

import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.Value;
import dev.synod.replay.messages.MissingSends;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The steps that a {@link WitnessSearch} can take through the events of one trace. */
@NullMarked
final class WitnessSteps implements WitnessSearch.Steps {
    private final LoadedSpecification specification;
    private final EventReader reader;
    private final Successors successors;
    private final List<Plan> hidden;
    private final List<TraceEvent> events;
    private final long[] lines;
    private final SearchNotes notes;
    private final Map<Integer, DecodedEvent> decoded = new HashMap<>();
    /** The variables whose values may differ between the behaviours that explain the events so far. */
    private final Set<Variable> open = new HashSet<>();
    /** Null before {@link #begin}. */
    private @Nullable MissingSends missingSends;

    WitnessSteps(LoadedSpecification specification, EventReader reader, Successors successors, List<Plan> hidden, List<TraceEvent> events,
            long[] lines, SearchNotes notes) {
        this.specification = specification;
        this.reader = reader;
        this.successors = successors;
        this.hidden = hidden;
        this.events = events;
        this.lines = lines;
        this.notes = notes;
    }

    /** Notes the variables in which the initial states differ, and those that a hidden step may change. */
    void begin(List<State> initial) {
        missingSends = new MissingSends(specification.engine(), reader.sends(), hidden, initial);
        State first = initial.get(0);
        State kept = hidden.isEmpty() ? first : reader.unchanged(first);
        specification.variables().values().stream().filter(variable -> kept.find(variable) == null
                || initial.stream().anyMatch(state -> !state.get(variable).equals(first.get(variable)))).forEach(open::add);
    }

    @Override
    public boolean isImpossible(int position, State from) {
        DecodedEvent event = decoded(position, from);
        State given;
        try {
            given = reader.given(from, event.event(), event.node(), lines[position]);
        } catch (SpecException | TraceFormatException e) {
            given = specification.unknown();
        }
        boolean optional = event.event().details().optional();
        for (Variable variable : specification.variables().values()) {
            if (given.find(variable) == null || optional && !given.get(variable).equals(from.get(variable))) {
                open.add(variable);
            }
        }
        MissingSends missing = Objects.requireNonNull(missingSends);
        LoggedGuards guards = new LoggedGuards(specification, open, from, given, missing.of(event.event(), event.node(), from));
        boolean impossible = !optional && !event.plans().isEmpty()
                && event.plans().stream().noneMatch(plan -> guards.mayAllow(plan, event.event().action(), reader.arguments(event, plan)));
        if (reader.sends().isOn()) {
            missing.passed(event.event());
        }
        return impossible;
    }

    DecodedEvent decoded(int position, State state) {
        return decoded.computeIfAbsent(position, key -> {
            specification.progress().incrementAndGet();
            return reader.read(events.get(position), lines[position], state);
        });
    }

    @Override
    public void event(int position, State from, WitnessSearch.Found found) {
        take(decoded(position, from), position, from, found);
    }

    /** Takes an event as if the node of another had logged it. */
    void eventBy(int owner, int position, State from, WitnessSearch.Found found) {
        take(reader.by(decoded(owner, from), decoded(position, from)), position, from, found);
    }

    /** Returns a key that is equal for events that differ only in their nodes. */
    Object kind(int position) {
        return reader.withoutOwner(events.get(position));
    }

    private void take(DecodedEvent event, int position, State from, WitnessSearch.Found found) {
        successors.beginCounting();
        if (successors.isOutside(from, notes)) {
            return;
        } else if (event.plans().isEmpty() && specification.isUndivided(Objects.requireNonNull(event.event().action()))) {
            notes.miss(event.event().action() + " is applied inside another action in a way that the replay cannot decompose");
            return;
        }
        SearchNotes own = new SearchNotes();
        List<Step> steps = new ArrayList<>();
        try {
            State given = reader.given(from, event.event(), event.node(), lines[position]);
            Successors.Demands demands = reader.demands(event, from, given, lines[position]);
            for (Plan plan : event.plans()) {
                successors.find(new Successors.Question(plan, event.event().action(), reader.arguments(event, plan), () ->
                        reader.hints(event),
                        from, given, null, demands), own, (next, places, context) ->
                        steps.add(new Step(next, reader.stutters(plan) ? "" : plan.disjunct().name(), places, changed(from, next))));
            }
        } catch (SpecException | TraceFormatException e) {
            own.miss("the changes of event " + event.event().n() + " do not fit a state: " + e.getMessage());
        }
        // A program most likely logs what it changes, so the steps that change least are tried first.
        steps.sort(Comparator.comparingLong(Step::changed));
        steps.forEach(step -> found.step(step.to(), step.action(), step.places()));
        if (reader.mayBeLeftOut(event, !steps.isEmpty(), from, successors, own)) {
            found.step(from, "", new int[0]);
        }
        if (own.missed() != null) {
            notes.miss(own.missed());
        }
    }

    @SuppressWarnings("ArrayRecordComponent")
    private record Step(State to, String action, int[] places, long changed) {}

    private long changed(State from, State to) {
        return specification.variables().values().stream().filter(variable -> !from.get(variable).equals(to.get(variable))).count();
    }

    @Override
    public void hidden(State from, WitnessSearch.Found found) {
        hidden(Map.of(), from, found);
    }

    /** Takes the hidden steps of a part. Where hidden actions name their node, it is that of an event. */
    void hiddenOf(int position, Map<String, Value> part, State from, WitnessSearch.Found found) {
        specification.progress().incrementAndGet();
        Map<String, Value> arguments = new HashMap<>(reader.owner(decoded(position, from)));
        arguments.keySet().removeIf(self -> hidden.stream().allMatch(plan -> plan.target(null, self) == null));
        arguments.putAll(part);
        hidden(arguments, from, found);
    }

    private void hidden(Map<String, Value> arguments, State from, WitnessSearch.Found found) {
        successors.beginCounting();
        State given = reader.unchanged(from);
        for (Plan plan : successors.isOutside(from, notes) ? List.<Plan>of() : hidden) {
            successors.find(Successors.Question.hidden(plan, arguments, from, given, null), notes,
                    (next, places, context) -> found.step(next, plan.disjunct().name(), places));
        }
    }

    /** Goes through the behaviour that ends in a node, and reports the action of each event. */
    void follow(WitnessSearch.Node last, @Nullable PropertyTracker histories, Consumer<String> explained) {
        Deque<WitnessSearch.Node> path = new ArrayDeque<>();
        for (WitnessSearch.Node node = last; node != null; node = node.previous()) {
            path.addFirst(node);
        }
        State from = path.removeFirst().state();
        List<Integer> taken = path.stream().filter(node -> node.depth() == 0).map(node -> node.last().event()).toList();
        int count = 0;
        for (WitnessSearch.Node node : path) {
            int position = taken.get(count) < 0 ? count : taken.get(count);
            TraceEvent event = events.get(position);
            if (histories != null) {
                histories.step(from, node.state(), new PropertyTracker.Occasion(event, lines[position], node.depth() > 0),
                        node.places());
                histories.advance();
            }
            if (node.depth() == 0 && !node.action().isEmpty() && !event.details().stutter() && !OptionalSteps.isUncertain(event)) {
                explained.accept(node.action());
            }
            count += node.depth() == 0 ? 1 : 0;
            from = node.state();
        }
    }
}
