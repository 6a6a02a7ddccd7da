package dev.synod.replay.search;

import dev.synod.engine.State;
import dev.synod.engine.model.Plan;
import dev.synod.replay.analysis.Independence;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.values.InterchangeableValues;
import dev.synod.replay.values.StateSet;
import dev.synod.trace.TraceFormatException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Takes the steps that an event logs.
 *
 * @param successors   finds the next states
 * @param reader       tells what an event says of the next state
 * @param symmetry     watches over states that count as one
 * @param histories    keeps what is known of the ways to each state; null where nothing is judged or counted
 * @param independence tells which events may come before others; null where that is not asked
 */
record EventSteps(Successors successors, EventReader reader, SymmetryWatch symmetry, PropertyTracker histories,
        Independence independence) {

    /**
     * What came of an event.
     *
     * @param states       the states behind it; none if it is not explained
     * @param actions      the names of the actions that explain it
     * @param missed       why states may be missing, or null
     * @param mayComeFirst whether the event may come before all later events of other nodes, as far as is known
     */
    record Taken(ReducedStates states, List<String> actions, Miss missed, boolean mayComeFirst) {}

    /**
     * Returns the states behind an event.
     *
     * @param from the states before it
     * @param most the most states that are looked for
     * @throws SearchEnd.TooManyStates if there are more
     */
    Taken from(ReducedStates from, DecodedEvent event, int most, long line) {
        // The search for hidden actions leaves the event itself as much as there is without one.
        successors.beginCounting();
        Collector collector = new Collector(from, event, most, line);
        symmetry.begin(from);
        from.states().forEach(collector::step);
        symmetry.check(from);
        return collector.taken();
    }

    /** Collects the states behind one event, from one state after another. */
    private final class Collector {
        private final ReducedStates from;
        private final DecodedEvent event;
        private final int most;
        private final long line;
        private final PropertyTracker.Occasion occasion;
        private final StateSet after = new StateSet();
        private final List<String> actions = new ArrayList<>(1);
        /** Where the action that the event names leads from the current state. Other actions that apply it get no credit for these. */
        private final Set<State> ownSuccessors = new HashSet<>();
        private Miss missed;
        private boolean mayComeFirst;
        /** Whether the event's changes make sense in some state. */
        private boolean fits;
        /** Why they make none in another. */
        private RuntimeException unfit;

        Collector(ReducedStates from, DecodedEvent event, int most, long line) {
            this.from = from;
            this.event = event;
            this.most = most;
            this.line = line;
            occasion = histories == null ? null : new PropertyTracker.Occasion(event.event(), line, false);
            mayComeFirst = independence != null && from.plain() && event.plans().stream().allMatch(independence::mayMove);
        }

        void step(State state) {
            SearchNotes notes = new SearchNotes();
            if (successors.isOutside(state, notes)) {
                missed = missed == null ? notes.missed() : missed;
                fits = true;
                return;
            }
            State given;
            try {
                given = reader.given(state, event.event(), event.node(), line);
                fits = true;
            } catch (SpecException | TraceFormatException e) {
                // What changes relative to this state cannot be so. It is the log's fault only if it fits no state.
                unfit = e;
                return;
            }
            InterchangeableValues interchangeable = SymmetryWatch.interchangeable(from, state);
            Successors.Demands demands = reader.demands(event, state, given, line);
            boolean explained = false;
            ownSuccessors.clear();
            for (Plan plan : event.plans()) {
                if (step(plan, state, given, interchangeable, demands, notes)) {
                    explained = true;
                    if (!actions.contains(plan.disjunct().name()) && !reader.stutters(plan)) {
                        actions.add(plan.disjunct().name());
                    }
                }
            }
            if (reader.mayBeLeftOut(event, explained, state, successors, notes)) {
                State kept = after.keep(state);
                if (histories != null) {
                    histories.step(state, kept, occasion, new int[0]);
                }
            }
            mayComeFirst &= notes.missed() == null && !notes.dependsOnElements();
            // Where the trace logs every variable there is but one next state: once found, nothing has been missed.
            if (!(given.isComplete() && explained && !event.event().details().optional()) && missed == null) {
                missed = notes.missed();
            }
        }

        /** Takes the steps that one disjunct allows, and returns whether there are any. */
        private boolean step(Plan plan, State state, State given, InterchangeableValues interchangeable, Successors.Demands demands,
                SearchNotes notes) {
            boolean[] any = new boolean[1];
            String action = event.event().action();
            boolean ownBeforeOthers = plan.disjunct().name().equals(action)
                    && !event.plans().get(event.plans().size() - 1).disjunct().name().equals(action);
            successors.find(new Successors.Question(plan, event.event().action(), reader.arguments(event, plan),
                    () -> reader.hints(event), state, given, interchangeable, demands), notes, (next, taken, context) -> {
                        State kept = after.keep(SymmetryWatch.canonical(from, next));
                        if (ownBeforeOthers) {
                            ownSuccessors.add(kept);
                        } else if (!ownSuccessors.isEmpty() && ownSuccessors.contains(kept)) {
                            return;
                        }
                        any[0] = true;
                        if (histories != null) {
                            histories.step(state, kept, occasion, taken);
                        }
                        if (after.size() > most) {
                            throw new SearchEnd.TooManyStates(from.with(after.list()));
                        }
                    });
            return any[0];
        }

        /** @throws RuntimeException if the event's changes make sense in none of the states */
        Taken taken() {
            if (unfit != null && !fits) {
                throw unfit;
            }
            // A message that is wrong here may be right after another node has put it into a set. One that is right stays so, since the
            // events that this one may move past only add to the set. Nothing of the kind is known of a computed network.
            boolean dependsOnOrder = reader.sends().hasRefused(event.event()) || reader.sends().variables() == null;
            return new Taken(from.with(after.list()), actions, missed, mayComeFirst && unfit == null && !dependsOnOrder);
        }
    }
}
