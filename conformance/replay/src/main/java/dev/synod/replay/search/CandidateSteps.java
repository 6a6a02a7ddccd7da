package dev.synod.replay.search;

import dev.synod.engine.State;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.Value;
import dev.synod.replay.analysis.Footprints;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.values.StateSet;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Takes an event, and the hidden steps before it, from many states at once. It uses symmetry and partial-order reduction. */
@NullMarked
final class CandidateSteps {
    /** Symmetry is looked for as soon as there are so many times {@link SearchLimits#symmetryFrom()} next states. */
    private static final int MANY = 4;
    /** The greatest number of events for which symmetry is not looked for again after none was found. */
    private static final int MAX_WAIT = 64;

    final Successors successors;
    final SymmetryWatch symmetry;
    /** The disjuncts whose steps nobody logs. */
    final List<Plan> hidden;
    /** Arguments that all hidden actions have. */
    Map<String, Value> hiddenArguments;
    final boolean allLogged;
    private final Candidates known;
    private final SearchLimits limits;
    private final TraceHeader header;
    private final EventSteps eventSteps;
    private final HiddenSteps hiddenSteps;
    /** The search that leaves out hidden steps which need not be tried; null where nothing may be left out. */
    private final @Nullable HiddenReduction reduction;
    private int failedLooks;
    private int wait;

    CandidateSteps(Assignment assignment, TraceHeader header, EventReader reader, List<Plan> hidden, Map<String, Value> hiddenArguments,
            Candidates known) {
        LoadedSpecification specification = assignment.specification();
        this.header = header;
        this.hidden = hidden;
        this.hiddenArguments = hiddenArguments;
        this.known = known;
        limits = assignment.limits();
        successors = new Successors(specification, limits, assignment.second(), assignment.places(), assignment.independence(),
                reader.tables().doubts());
        symmetry = new SymmetryWatch(specification, reader);
        Set<String> logged = new HashSet<>(header.observed());
        logged.addAll(header.shared());
        allLogged = logged.containsAll(specification.variables().keySet());
        eventSteps = new EventSteps(successors, reader, symmetry, known.histories, assignment.independence());
        hiddenSteps = new HiddenSteps(specification, hidden, limits, reader, successors, symmetry);
        reduction = assignment.footprints() == null || reader.sends().variables() == null ? null
                : new HiddenReduction(specification, assignment.footprints(), reader, successors, limits, hidden);
    }

    /** Returns the states after an event without those that the reduction makes superfluous. */
    ReducedStates needed(ReducedStates after) {
        return !known.reduced || reduction == null ? after
                : ReducedStates.of(reduction.withoutSuperfluous(after.states(), hiddenArguments, known.lost == null));
    }

    private boolean isWorthALook(ReducedStates states) {
        return states.states().size() >= limits.symmetryFrom() && --wait < 0;
    }

    /** Returns a set of states in a more reduced form, if one is found and symmetry may be used. */
    private ReducedStates coarser(ReducedStates states, TraceEvent event) {
        return known.symmetric ? symmetry.coarser(states, event) : states;
    }

    @SuppressWarnings("ReferenceEquality") // The same object means that no symmetry was found.
    ReducedStates step(DecodedEvent decoded, ReducedStates before, long line) {
        if (isWorthALook(before)) {
            ReducedStates from = coarser(before, decoded.event());
            failedLooks = from == before ? failedLooks + 1 : 0;
            wait = Math.min(MAX_WAIT, failedLooks * limits.symmetryFrom() / MAX_WAIT);
            return step(decoded, from, limits.candidates(), line);
        }
        int most = known.symmetric && before.states().size() < limits.symmetryFrom()
                ? (int) Math.min((long) MANY * limits.symmetryFrom(), limits.candidates())
                : limits.candidates();
        try {
            return step(decoded, before, most, line);
        } catch (SearchEnd.TooManyStates e) {
            if (!known.symmetric) {
                throw e;
            }
            return step(decoded, coarser(before, decoded.event()), limits.candidates(), line);
        }
    }

    private ReducedStates step(DecodedEvent decoded, ReducedStates from, int most, long line) {
        EventSteps.Taken taken = eventSteps.from(from, decoded, most, line);
        known.mayComeFirst = taken.mayComeFirst();
        known.lose(taken.missed());
        if (!OptionalSteps.isUncertain(decoded.event())) {
            taken.actions().forEach(known::count);
        }
        return taken.states();
    }

    /** Returns the candidates and what hidden actions make of them while the variables of the header stay as they are. */
    @SuppressWarnings("ReferenceEquality")
    HiddenSteps.Reached behindHiddenSteps(DecodedEvent decoded, long line) {
        TraceEvent event = decoded.event();
        successors.beginCounting();
        if (known.reduced) {
            return new HiddenSteps.Reached(known.states, List.of());
        }
        if (isWorthALook(known.states)) {
            known.states = coarser(known.states, event);
        }
        List<PropertyTracker.Hidden> steps = known.histories == null ? null : new ArrayList<>();
        SearchNotes notes = new SearchNotes();
        try {
            return behindHiddenSteps(known.states, steps, reduction != null && !known.detailed, notes);
        } catch (SearchEnd.Reducible e) {
            known.reduced = true;
            // Of states that differ in names one stands for the others: for its own stocks, not for theirs.
            known.symmetric = false;
            successors.beginCounting();
            return new HiddenSteps.Reached(known.states, List.of());
        } catch (SearchEnd.TooManyStates e) {
            ReducedStates coarser = coarser(known.states, event);
            if (coarser != known.states) {
                known.states = coarser;
                successors.beginCounting();
                notes = new SearchNotes();
                try {
                    return behindHiddenSteps(known.states, steps, false, notes);
                } catch (SearchEnd.TooManyStates again) {
                    e = again;
                }
            }
            symmetry.check(e.states());
            notes.miss(Miss.hiddenStates(limits));
            known.lose(notes.missed());
            return new HiddenSteps.Reached(e.states(), List.of());
        } finally {
            if (known.histories != null) {
                known.histories.hidden(Objects.requireNonNull(steps), new PropertyTracker.Occasion(event, line, true));
            }
        }
    }

    HiddenSteps.Reached behindHiddenSteps(ReducedStates from, @Nullable List<PropertyTracker.Hidden> steps, boolean reducible,
            SearchNotes notes) {
        HiddenSteps.Reached reached = hiddenSteps.from(from, hiddenArguments, steps, reducible, notes);
        // Where every variable is logged, a hidden action changes nothing.
        if ((!allLogged || header.sampled() || header.options().othersOpen()) && known.lost == null) {
            known.lost = notes.missed();
        }
        return reached;
    }

    /**
     * Tries more hidden actions, namely those that may matter to the event, where no state reached so far explains it.
     *
     * @return the states after the event; none where it is not explained this way either
     */
    ReducedStates further(DecodedEvent decoded, HiddenSteps.Reached before, long line) {
        ReducedStates around = before.states();
        List<Plan> towards = hiddenSteps.towards(decoded.plans());
        StateSet all = new StateSet();
        around.states().forEach(all::keep);
        List<State> frontier = before.edge();
        ReducedStates after = around.with(List.of());
        for (int depth = limits.hiddenSteps(); !frontier.isEmpty() && after.states().isEmpty(); depth++) {
            if (depth >= limits.hiddenReach()) {
                known.lost = Miss.hiddenSteps("only " + Math.max(depth, limits.hiddenSteps()) + " hidden actions were tried towards it",
                        "hidden-reach", limits.hiddenReach());
                break;
            }
            List<State> next = new ArrayList<>();
            boolean full = false;
            List<PropertyTracker.Hidden> steps = known.histories == null ? null : new ArrayList<>();
            SearchNotes notes = new SearchNotes();
            symmetry.begin(around);
            try {
                hiddenSteps.take(new HiddenSteps.Layer(around, frontier, all, next, steps, false), towards, hiddenArguments, notes);
            } catch (SearchEnd.TooManyStates e) {
                known.lost = Miss.hiddenStates(limits);
                full = true;
            }
            symmetry.check(around);
            if (known.histories != null) {
                known.histories.hidden(Objects.requireNonNull(steps), new PropertyTracker.Occasion(decoded.event(), line, true));
            }
            known.lose(notes.missed());
            after = step(decoded, around.with(next), line);
            frontier = full ? List.of() : next;
        }
        known.mayComeFirst = false;
        return after;
    }

    /**
     * Returns as many of the states before an event as suffice to explain it: see {@link Footprints}. Once something was lost,
     * the trace cannot be refuted any more, and to look for all of them is no use.
     */
    Frontier frontierBefore(DecodedEvent decoded) {
        return known.lost == null ? frontier(decoded, farthest(), limits.candidates())
                : frontier(decoded, limits.hiddenSteps(), HiddenReduction.LOOKED_AT);
    }

    private int farthest() {
        return Math.max(limits.hiddenSteps(), limits.hiddenReach());
    }

    /** Returns the states after an event; those before it are looked for farther away if it is not explained by these. */
    ReducedStates reducedStep(DecodedEvent decoded, Frontier before, boolean all, long line) {
        ReducedStates after = step(decoded, ReducedStates.of(before.targets()), line);
        if (after.states().isEmpty() && !all) {
            Frontier wider = frontier(decoded, farthest(), limits.candidates());
            after = step(decoded, ReducedStates.of(wider.targets()), line);
        }
        return after;
    }

    private Frontier frontier(DecodedEvent decoded, int steps, int states) {
        SearchNotes notes = new SearchNotes();
        Frontier frontier = Objects.requireNonNull(reduction).before(decoded, known.states.states(), hiddenArguments, steps, states,
                notes);
        known.lose(notes.missed());
        return frontier;
    }
}
