package dev.synod.replay.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.model.Evaluation;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.Value;
import dev.synod.replay.ReplayLimits;
import dev.synod.replay.engine.analysis.CoveragePoints;
import dev.synod.replay.engine.analysis.Footprints;
import dev.synod.replay.engine.analysis.Independence;
import dev.synod.replay.engine.analysis.Property;
import dev.synod.replay.engine.specification.LoadedSpecification;
import dev.synod.replay.engine.values.StateSet;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecException;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Searches for the states that explain a trace, event by event.
 *
 * <p>A step of the trace fixes the next value of every variable that the header lists, since one that the event does not
 * give has not changed. The action is evaluated against these values; what it does to the other variables comes out of
 * it. An event is explained only by a disjunct of the next-state relation, never by stuttering.
 */
public final class TraceSearch {
    /** Symmetry is looked for as soon as there are so many times {@link ReplayLimits#symmetryFrom()} next states. */
    private static final int MANY = 4;
    /** The greatest number of events for which symmetry is not looked for again after none was found. */
    private static final int MAX_WAIT = 64;
    /** Up to so many states before an event are no burden. */
    private static final int FEW = 16;
    private static final int CROWDED = 2_000;
    private static final int[] NOTHING = {};

    /**
     * What a trace is held to, and within which limits.
     *
     * @param specification the specification that it holds the trace to
     * @param limits        how far it searches
     * @param properties    the properties to be judged
     * @param places        the places of the next-state relation to be counted, or null
     * @param second        who else judges each step
     * @param independence  tells which events may come before others; null where that is not asked, or none may
     * @param footprints    what hidden actions need not be tried; null where nothing may be left out
     */
    public record Assignment(LoadedSpecification specification, ReplayLimits limits, List<Property> properties,
            CoveragePoints places, SecondJudge second, Independence independence, Footprints footprints) {}

    /** What the search found out about an event. */
    public sealed interface Outcome {}

    /** Some states explain the event. */
    public record Explained() implements Outcome {}

    /** It is not known whether a state explains the event, for a reason of some kind. */
    public record Undecided(Verdict.Unknown verdict, Miss.Cause cause) implements Outcome {}

    /**
     * No state explains the event.
     *
     * @param event       the event; it has no plans if its action is no disjunct of the next-state relation
     * @param from        the states before it
     */
    public record Refused(DecodedEvent event, ReducedStates from) implements Outcome {}

    /**
     * The answer to whether nothing more can happen.
     *
     * @param onward    a step that can still happen from the first state; null where there is a state from which none can
     * @param undecided why there is no answer, or null
     */
    public record Rest(Quiescence.Outcome onward, String undecided) {}

    private static final Outcome EXPLAINED = new Explained();

    private final Assignment assignment;
    private final LoadedSpecification specification;
    private final ReplayLimits limits;
    private final TraceHeader header;
    private final EventReader reader;
    private final Successors successors;
    private final SymmetryWatch symmetry;
    private final EventSteps eventSteps;
    private final HiddenSteps hiddenSteps;
    /** Takes the steps that need no search; null where every step needs one. */
    private final DirectSteps direct;
    /** How many events each action explained, each count in an array of its own. */
    private final Map<String, long[]> explained = new HashMap<>();
    /** The disjuncts whose steps nobody logs. */
    private final List<Plan> hidden;
    /** Arguments that all hidden actions have. */
    private final Map<String, Value> hiddenArguments;
    private ReducedStates candidates;
    /** Whether symmetry may be used: not where the limits forbid it, nor once it turned out not to hold. */
    private boolean symmetric;
    private int failedLooks;
    private int wait;
    /** Why the candidates may not be all states that explain the trace; null as long as they are. */
    private Miss lost;
    /** The line of which only some steps were taken; null if there is none. */
    private OpenLine openLine;
    private final boolean allLogged;
    /** What is known of the ways to the candidates; null where nothing is judged and counted. */
    private final PropertyTracker histories;
    /** Whether the event looked at last may come before others. */
    private boolean mayComeFirst;
    /** The search that leaves out hidden steps which need not be tried; null where nothing may be left out. */
    private final HiddenReduction reduction;
    /** Whether something was left out: the candidates are enough to explain the rest of the trace, and not all. */
    private boolean reduced;
    /** Whether an event was seen that the analyses behind the reductions do not account for. */
    private boolean detailed;
    /** The states before each event, summed over the events with more than a few. */
    private long crowd;

    /** @param trace what errors call it */
    public TraceSearch(Assignment assignment, String trace, TraceHeader header) {
        this(assignment, header, new EventReader(assignment.specification(), trace, header),
                header.hidden().stream().flatMap(action -> assignment.specification().named(action).stream()).distinct().toList(),
                Map.of(), assignment.places() == null && assignment.properties().isEmpty() ? null
                        : new PropertyTracker(assignment.specification(), assignment.properties(), assignment.places()));
        candidates = ReducedStates.of(List.of());
        // What is known of the ways to a state need not be alike for states that differ only in names.
        symmetric = limits.symmetryFrom() < Integer.MAX_VALUE && histories == null && !specification.isConstrained();
    }

    /** Creates a copy of a search, which goes on by itself with these arguments of hidden actions. */
    private TraceSearch(TraceSearch other, Map<String, Value> hiddenArguments) {
        this(other.assignment, other.header, new EventReader(other.reader), other.hidden, hiddenArguments,
                other.histories == null ? null : other.histories.copy());
        other.explained.forEach((action, count) -> explained.put(action, count.clone()));
        candidates = other.candidates;
        symmetric = other.symmetric;
        lost = other.lost;
        openLine = other.openLine;
        reduced = other.reduced;
        detailed = other.detailed;
    }

    private TraceSearch(Assignment assignment, TraceHeader header, EventReader reader, List<Plan> hidden,
            Map<String, Value> hiddenArguments, PropertyTracker histories) {
        this.assignment = assignment;
        this.header = header;
        this.reader = reader;
        this.hidden = hidden;
        this.hiddenArguments = hiddenArguments;
        this.histories = histories;
        specification = assignment.specification();
        limits = assignment.limits();
        successors = new Successors(specification, limits, assignment.second(), assignment.places(), assignment.independence());
        symmetry = new SymmetryWatch(specification, reader);
        Set<String> logged = new HashSet<>(header.observed());
        logged.addAll(header.shared());
        allLogged = logged.containsAll(specification.variables().keySet());
        eventSteps = new EventSteps(successors, reader, symmetry, histories, assignment.independence());
        hiddenSteps = new HiddenSteps(specification, hidden, limits, reader, successors, symmetry);
        direct = !hidden.isEmpty() || histories != null || specification.isConstrained() || assignment.second().isThere()
                || assignment.independence() != null ? null : new DirectSteps(specification, reader);
        reduction = assignment.footprints() == null ? null
                : new HiddenReduction(specification, assignment.footprints(), reader, successors, limits, hidden);
    }

    /** Returns a copy that goes on by itself. */
    public TraceSearch fork() {
        return new TraceSearch(this, hiddenArguments);
    }

    /** Returns a copy that goes on by itself, and in which the argument of all hidden actions has this value only. */
    public TraceSearch part(String argument, Value value) {
        return new TraceSearch(this, Map.of(argument, value));
    }

    /** Adds the states of a copy that has seen the same events, perhaps in another order. */
    public void join(TraceSearch other) {
        ReducedStates own = candidates.dissolved(limits.candidates());
        ReducedStates others = other.candidates.dissolved(limits.candidates());
        lost = lost == null ? other.lost : lost;
        reduced |= other.reduced;
        if (own == null || others == null) {
            lost = lost == null ? Miss.candidates("more than " + limits.candidates() + " states explain it", limits) : lost;
            return;
        }
        StateSet all = new StateSet();
        own.states().forEach(all::keep);
        if (histories != null) {
            histories.join(other.histories, others.states(), all);
        }
        others.states().forEach(all::keep);
        candidates = ReducedStates.of(all.list());
    }

    // -- what was found ----------------------------------------------------------------------------------------------

    /** Returns the reader of the trace's events, which knows what they have been so far. */
    public EventReader reader() {
        return reader;
    }

    /** Returns the states that explain the events so far. */
    public ReducedStates states() {
        if (candidates.states().isEmpty()) {
            // Nobody has compared the header's initial values.
            start(specification.initial());
        }
        return candidates;
    }

    /** Returns how many states explain the events so far; where some were left out, at least two. */
    public BigInteger count() {
        return states().count().max(reduced ? BigInteger.TWO : BigInteger.ZERO);
    }

    /** Returns whether states were dropped because there were too many. Those that a reduction leaves out do not count. */
    public boolean hasDroppedStates() {
        return lost != null && !reduced && (lost.cause() == Miss.Cause.CANDIDATES || candidates.states().size() > limits.candidates() / 2);
    }

    /** Returns whether following all states has become so costly that a search for one behaviour is worth a try. */
    public boolean isCrowded() {
        return crowd > CROWDED;
    }

    /** Returns how many events each action explained. */
    public Map<String, Long> explained() {
        return explained.entrySet().stream().collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, count -> count.getValue()[0]));
    }

    /**
     * Returns whether no behaviour is lost if the event that was taken last comes before all later events of other nodes. False
     * where it is not known.
     */
    public boolean mayComeFirst() {
        return mayComeFirst;
    }

    /** Returns the variables in which the states differ, or in which those that were left out may differ. */
    public Set<String> open() {
        Set<String> open = new HashSet<>(candidates.plain() && candidates.states().size() == 1 ? Set.of() : differing(candidates));
        if (reduced) {
            Footprints footprints = assignment.footprints();
            specification.variables().forEach((name, v) -> {
                if (lost != null || footprints.isStock(v) || hidden.stream().anyMatch(plan -> footprints.mayChange(plan, v))) {
                    open.add(name);
                }
            });
        }
        return open;
    }

    /** Returns the judgements on the properties that not every way to the states has kept. */
    public List<PropertyTracker.Judged> judged() {
        return histories == null ? List.of() : histories.judged(candidates.states(), lost == null ? null : lost.text());
    }

    /** Returns the variables in which the states differ; if there are none, those that the trace does not log. */
    public List<String> toBlame() {
        List<String> differing = differing(candidates);
        return differing.isEmpty() ? reader.unobserved() : differing;
    }

    /** Returns how often the ways to the states took each place that is counted. */
    public long[] taken() {
        return histories.taken(candidates.states());
    }

    // -- events ------------------------------------------------------------------------------------------------------

    /**
     * Keeps the initial states that have the values which the header gives.
     *
     * @return whether there are any; if not, nothing is changed
     */
    public boolean begin(InitialStates initial) {
        List<State> possible = initial.states();
        if (possible.isEmpty()) {
            return false;
        }
        start(possible);
        return true;
    }

    private void start(List<State> states) {
        candidates = ReducedStates.of(states);
        if (histories != null) {
            histories.begin(states);
        }
    }

    /**
     * Takes the next event. The states are as before if it is not explained.
     *
     * @throws TraceFormatException if the event names what the specification does not know
     */
    public Outcome take(TraceEvent event, long line) {
        ReducedStates before = states();
        State lineStart = null;
        if (openLine != null && openLine.continuesWith(event)) {
            lineStart = openLine.start();
        } else if (openLine != null) {
            candidates = settled();
            if (candidates.states().isEmpty()) {
                candidates = before;
                throw new SpecException("an event between the steps of a line");
            }
        }
        if (lineStart == null && OpenLine.isContinued(event)) {
            lineStart = candidates.plain() ? OpenLine.common(candidates.states()) : specification.unknown();
        }
        reader.lineStartsWith(lineStart);
        Outcome outcome = null;
        try {
            outcome = takeStep(event, line);
            return outcome;
        } finally {
            if (outcome instanceof Explained) {
                openLine = OpenLine.isContinued(event) ? new OpenLine(lineStart, event) : null;
            } else if (openLine != null) {
                candidates = before;
            }
        }
    }

    /** Returns whether an event may come next: it does not interrupt a line, or some state allows that. */
    public boolean admits(TraceEvent event) {
        return openLine == null || openLine.continuesWith(event) || !settled().states().isEmpty();
    }

    private ReducedStates settled() {
        return candidates.with(candidates.states().stream().filter(state -> reader.isSettled(openLine, state)).toList());
    }

    /** Returns what is equal for searches that are in the same line; null between lines. */
    public Object unfinishedLine() {
        return openLine == null ? null : openLine.key();
    }

    private Outcome takeStep(TraceEvent event, long line) {
        mayComeFirst = false;
        ReducedStates before = states();
        Miss lostBefore = lost;
        try {
            return advance(event, line);
        } catch (SearchEnd.NoSymmetry e) {
            // Once more, with every state for itself.
            symmetric = false;
            lost = lostBefore;
            candidates = before.dissolved(limits.candidates());
            return candidates == null ? tooMany(event, before) : advance(event, line);
        } finally {
            symmetry.end();
        }
    }

    private Outcome advance(TraceEvent event, long line) {
        DecodedEvent read = null;
        if (direct != null && candidates.states().size() == 1 && candidates.plain() && !EventReader.isDetailed(event)) {
            read = reader.read(event, line, candidates.states().get(0));
            State next = direct.take(read, candidates.states().get(0), line);
            if (next != null) {
                explained.computeIfAbsent(read.plans().get(0).disjunct().name(), action -> new long[1])[0]++;
                candidates = ReducedStates.of(List.of(next));
                return EXPLAINED;
            }
        }
        if (EventReader.isDetailed(event)) {
            if (!hiddenArguments.isEmpty() && !event.details().checks().isEmpty()) {
                throw new SpecException("a logged expression, which may tie together the parts that --by separates");
            }
            detailed = true;
            lost = reduced && lost == null ? Miss.other("hidden steps were left out that a logged expression may depend on") : lost;
        }
        if (symmetric && (detailed || (!hidden.isEmpty() || !allLogged || header.leavesOthersOpen(event))
                && EventReader.isPartial(event))) {
            throw new SearchEnd.NoSymmetry();
        }
        if (!candidates.plain()) {
            ReducedStates fewer = candidates.respecting(reader.alike(event), limits.candidates());
            if (fewer == null) {
                return tooMany(event, candidates);
            }
            candidates = fewer;
        }
        DecodedEvent decoded = read != null ? read : reader.read(event, line, candidates.states().get(0));
        if (decoded.plans().isEmpty()) {
            if (specification.isUndivided(event.action())) {
                return new Undecided(new Verdict.Unknown("event " + event.n() + " is called " + event.action()
                        + ", which is applied inside of another action in a way that the replay cannot take apart", List.of()),
                        Miss.Cause.OTHER);
            }
            mayComeFirst = assignment.independence() != null;
            return new Refused(decoded, candidates);
        }
        HiddenSteps.Reached before = hidden.isEmpty() ? new HiddenSteps.Reached(candidates, List.of())
                : behindHiddenSteps(decoded, line);
        ReducedStates known = before.states();
        crowd += known.states().size() > FEW ? known.states().size() : 0;
        ReducedStates after;
        try {
            if (reduced) {
                boolean all = lost == null;
                Frontier frontier = frontierBefore(decoded);
                after = reducedStep(decoded, frontier, all, line);
                known = ReducedStates.of(frontier.states());
            } else {
                after = step(decoded, before.states(), line);
            }
            if (after.states().isEmpty() && !before.edge().isEmpty()) {
                after = further(decoded, before, line);
            }
        } catch (SearchEnd.TooManyStates e) {
            if (!reduced) {
                return tooMany(event, e.states());
            }
            // Some of them may explain the rest; that none does nobody will know.
            lost = lost == null ? new Miss(Miss.Cause.CANDIDATES, tooMany(event, e.states()).verdict().reason()) : lost;
            after = e.states();
        }
        if (after.states().isEmpty()) {
            if (lost != null) {
                // Not a divergence: perhaps a state that was not looked at explains the event.
                mayComeFirst = false;
                return new Undecided(new Verdict.Unknown("no explanation was found for event " + event.n() + " ("
                        + event.describe() + "), but " + lost, reader.unobserved()), lost.cause());
            }
            return new Refused(decoded, known);
        }
        candidates = !reduced ? after
                : ReducedStates.of(reduction.withoutSuperfluous(after.states(), hiddenArguments, lost == null));
        if (histories != null) {
            histories.advance();
        }
        return EXPLAINED;
    }

    /**
     * Goes on after a refused event from the states that the trace itself gives. Only where it logs every variable are these no
     * guess; otherwise nothing is done.
     *
     * @return whether it could
     */
    public boolean adopt(TraceEvent event, long line) {
        if (!allLogged || lost != null || !candidates.plain()
                || !reader.given(candidates.states().get(0), event, reader.node(event), line).isComplete()) {
            return false;
        }
        StateSet adopted = new StateSet();
        for (State state : candidates.states()) {
            State given = reader.given(state, event, reader.node(event), line);
            State kept = adopted.keep(given);
            if (histories != null) {
                histories.step(state, kept, new PropertyTracker.Occasion(event, line, false), NOTHING);
            }
        }
        candidates = ReducedStates.of(adopted.list());
        if (histories != null) {
            histories.advance();
        }
        return true;
    }

    private Undecided tooMany(TraceEvent event, ReducedStates states) {
        Miss miss = Miss.candidates("more than " + limits.candidates() + " states explain the trace up to event " + event.n()
                + (states.plain() ? "" : ", even where those that differ only in names count as one"), limits);
        return new Undecided(new Verdict.Unknown(miss.text(), differing(states)), miss.cause());
    }

    private List<String> differing(ReducedStates states) {
        List<String> names = new ArrayList<>();
        State first = states.states().get(0);
        for (Variable variable : specification.variables().values()) {
            Value value = first.find(variable);
            if (states.moves(variable) || states.states().stream()
                    .anyMatch(s -> !Objects.equals(value, s.find(variable)))) {
                names.add(variable.name());
            }
        }
        return names;
    }

    // -- steps -------------------------------------------------------------------------------------------------------

    private boolean isWorthALook(ReducedStates states) {
        return states.states().size() >= limits.symmetryFrom() && --wait < 0;
    }

    /** Returns a set of states in a more reduced form, if one is found and symmetry may be used. */
    private ReducedStates coarser(ReducedStates states, TraceEvent event) {
        return symmetric ? symmetry.coarser(states, event) : states;
    }

    private ReducedStates step(DecodedEvent decoded, ReducedStates before, long line) {
        if (isWorthALook(before)) {
            ReducedStates from = coarser(before, decoded.event());
            failedLooks = from == before ? failedLooks + 1 : 0;
            wait = Math.min(MAX_WAIT, failedLooks * limits.symmetryFrom() / MAX_WAIT);
            return step(decoded, from, limits.candidates(), line);
        }
        int most = symmetric && before.states().size() < limits.symmetryFrom()
                ? (int) Math.min((long) MANY * limits.symmetryFrom(), limits.candidates())
                : limits.candidates();
        try {
            return step(decoded, before, most, line);
        } catch (SearchEnd.TooManyStates e) {
            if (!symmetric) {
                throw e;
            }
            return step(decoded, coarser(before, decoded.event()), limits.candidates(), line);
        }
    }

    private ReducedStates step(DecodedEvent decoded, ReducedStates from, int most, long line) {
        EventSteps.Taken taken = eventSteps.from(from, decoded, most, line);
        mayComeFirst = taken.mayComeFirst();
        lost = lost == null ? taken.missed() : lost;
        taken.actions().forEach(action -> explained.computeIfAbsent(action, a -> new long[1])[0]++);
        return taken.states();
    }

    /** Returns the candidates and what hidden actions make of them while the variables of the header stay as they are. */
    private HiddenSteps.Reached behindHiddenSteps(DecodedEvent decoded, long line) {
        TraceEvent event = decoded.event();
        successors.beginCounting();
        if (reduced) {
            return new HiddenSteps.Reached(candidates, List.of());
        }
        if (isWorthALook(candidates)) {
            candidates = coarser(candidates, event);
        }
        List<PropertyTracker.Hidden> steps = histories == null ? null : new ArrayList<>();
        SearchNotes notes = new SearchNotes();
        try {
            return behindHiddenSteps(candidates, steps, reduction != null && !detailed, notes);
        } catch (SearchEnd.Reducible e) {
            reduced = true;
            // Of states that differ in names one stands for the others: for its own stocks, not for theirs.
            symmetric = false;
            successors.beginCounting();
            return new HiddenSteps.Reached(candidates, List.of());
        } catch (SearchEnd.TooManyStates e) {
            ReducedStates coarser = coarser(candidates, event);
            if (coarser != candidates) {
                candidates = coarser;
                successors.beginCounting();
                notes = new SearchNotes();
                try {
                    return behindHiddenSteps(candidates, steps, false, notes);
                } catch (SearchEnd.TooManyStates again) {
                    e = again;
                }
            }
            symmetry.check(e.states());
            notes.miss(Miss.hiddenStates(limits));
            lost = lost == null ? notes.missed() : lost;
            return new HiddenSteps.Reached(e.states(), List.of());
        } finally {
            if (histories != null) {
                histories.hidden(steps, new PropertyTracker.Occasion(event, line, true));
            }
        }
    }

    private HiddenSteps.Reached behindHiddenSteps(ReducedStates from, List<PropertyTracker.Hidden> steps, boolean reducible,
            SearchNotes notes) {
        HiddenSteps.Reached reached = hiddenSteps.from(from, hiddenArguments, steps, reducible, notes);
        // Where every variable is logged, a hidden action changes nothing.
        if ((!allLogged || header.sampled() || header.options().othersOpen()) && lost == null) {
            lost = notes.missed();
        }
        return reached;
    }

    /**
     * Tries more hidden actions, namely those that may matter to the event, where no state reached so far explains it.
     *
     * @return the states after the event; none where it is not explained this way either
     */
    private ReducedStates further(DecodedEvent decoded, HiddenSteps.Reached before, long line) {
        ReducedStates around = before.states();
        List<Plan> towards = hiddenSteps.towards(decoded.plans());
        StateSet all = new StateSet();
        around.states().forEach(all::keep);
        List<State> frontier = before.edge();
        ReducedStates after = around.with(List.of());
        for (int depth = limits.hiddenSteps(); !frontier.isEmpty() && after.states().isEmpty(); depth++) {
            if (depth >= limits.hiddenReach()) {
                lost = Miss.hiddenSteps("only " + Math.max(depth, limits.hiddenSteps()) + " hidden actions were tried towards it",
                        "hidden-reach", limits.hiddenReach());
                break;
            }
            List<State> next = new ArrayList<>();
            boolean full = false;
            List<PropertyTracker.Hidden> steps = histories == null ? null : new ArrayList<>();
            SearchNotes notes = new SearchNotes();
            symmetry.begin(around);
            try {
                hiddenSteps.take(new HiddenSteps.Layer(around, frontier, all, next, steps, false), towards, hiddenArguments, notes);
            } catch (SearchEnd.TooManyStates e) {
                lost = Miss.hiddenStates(limits);
                full = true;
            }
            symmetry.check(around);
            if (histories != null) {
                histories.hidden(steps, new PropertyTracker.Occasion(decoded.event(), line, true));
            }
            lost = lost == null ? notes.missed() : lost;
            after = step(decoded, around.with(next), line);
            frontier = full ? List.of() : next;
        }
        mayComeFirst = false;
        return after;
    }

    // -- leaving out what cannot matter ------------------------------------------------------------------------------

    /**
     * Returns as many of the states before an event as suffice to explain it: see {@link Footprints}. Once something was lost,
     * the trace cannot be refuted any more, and to look for all of them is no use.
     */
    private Frontier frontierBefore(DecodedEvent decoded) {
        return lost == null ? frontier(decoded, farthest(), limits.candidates())
                : frontier(decoded, limits.hiddenSteps(), HiddenReduction.LOOKED_AT);
    }

    private int farthest() {
        return Math.max(limits.hiddenSteps(), limits.hiddenReach());
    }

    /** Returns the states after an event; those before it are looked for farther away if it is not explained by these. */
    private ReducedStates reducedStep(DecodedEvent decoded, Frontier before, boolean all, long line) {
        ReducedStates after = step(decoded, ReducedStates.of(before.targets()), line);
        if (after.states().isEmpty() && !all) {
            Frontier wider = frontier(decoded, farthest(), limits.candidates());
            after = step(decoded, ReducedStates.of(wider.targets()), line);
        }
        return after;
    }

    private Frontier frontier(DecodedEvent decoded, int steps, int states) {
        SearchNotes notes = new SearchNotes();
        Frontier frontier = reduction.before(decoded, candidates.states(), hiddenArguments, steps, states, notes);
        lost = lost == null ? notes.missed() : lost;
        return frontier;
    }

    // -- a guess -----------------------------------------------------------------------------------------------------

    /**
     * Tries to guess an explanation of all events of a trace, and checks each of its steps as usual. It is quick where there are
     * too many states to follow them all.
     *
     * @return whether all events are explained; if not, that says nothing, and the search is of no more use
     */
    public boolean guess(List<TraceEvent> events) {
        if (header.self() == null || hidden.isEmpty() || histories != null || !candidates.plain()
                || candidates.states().size() != 1) {
            return false;
        }
        try {
            State first = candidates.states().get(0);
            List<DecodedEvent> decoded = events.stream().map(event -> reader.read(event, event.n(), first)).toList();
            Calls calls = new Calls(reader, fork().new CallSteps(), first, decoded);
            List<Integer> order = Linearization.of(calls);
            return order != null && guess(decoded, calls, order);
        } catch (SpecException | TraceFormatException | SearchEnd e) {
            return false;
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
            return false;
        }
    }

    /** Takes the events and, each as late as its place in an order allows, the hidden steps of the calls. */
    private boolean guess(List<DecodedEvent> events, Calls calls, List<Integer> order) {
        Map<Integer, Deque<Integer>> effects = new HashMap<>();
        int latest = events.size();
        for (int i = order.size() - 1; i >= 0; i--) {
            latest = Math.min(latest, calls.end(order.get(i)));
            effects.computeIfAbsent(latest, k -> new ArrayDeque<>()).addFirst(order.get(i));
        }
        Calls.Steps steps = new CallSteps();
        List<State> states = candidates.states();
        for (int i = 0; i < events.size(); i++) {
            for (int call : effects.getOrDefault(i, new ArrayDeque<>())) {
                states = steps.behindHidden(reader.whose(events.get(calls.begin(call))), states);
            }
            states = steps.behind(events.get(i), states);
            if (states.isEmpty()) {
                return false;
            }
        }
        candidates = ReducedStates.of(states);
        return true;
    }

    private final class CallSteps implements Calls.Steps {
        @Override
        public List<State> behind(DecodedEvent event, List<State> from) {
            specification.progress().incrementAndGet();
            return step(event, ReducedStates.of(from), event.event().n()).states();
        }

        @Override
        public List<State> behindHidden(Value owner, List<State> from) {
            Map<String, Value> arguments = new HashMap<>(hiddenArguments);
            arguments.put(header.self(), owner);
            successors.beginCounting();
            List<State> found = new ArrayList<>();
            hiddenSteps.take(new HiddenSteps.Layer(ReducedStates.of(from), from, new StateSet(), found, null, false), hidden, arguments,
                    new SearchNotes());
            return found;
        }
    }

    /**
     * Looks for one behaviour that explains all events, from the initial states.
     *
     * @param lines the line of each event
     * @param brief whether to give up early, because another search is still to come
     */
    public Searched witness(List<TraceEvent> events, long[] lines, boolean brief) {
        SearchNotes notes = new SearchNotes();
        WitnessSteps steps = new WitnessSteps(specification, reader, successors, hidden, events, lines, notes);
        steps.begin(candidates.states());
        WitnessSearch search = new WitnessSearch(steps, events.size(), limits,
                (long) (brief ? 2 : WitnessSearch.EFFORT) * limits.candidates(), !hidden.isEmpty(), notes);
        WitnessSearch.Node last = search.find(candidates.states());
        int at = search.furthest();
        if (last == null) {
            candidates = ReducedStates.of(search.furthestStates());
            TraceEvent event = events.get(at);
            // This search compares an omitted variable at every step of a line, which is more than the line says.
            boolean strict = events.subList(0, at + 1).stream().anyMatch(OpenLine::isContinued);
            if (search.isRefuted() && !strict) {
                return new Searched(at, new Refused(steps.decoded(at, candidates.states().get(0)), candidates));
            }
            notes.miss("variables that change and change back within one line were not followed");
            return new Searched(at, new Undecided(new Verdict.Unknown("no explanation was found for event " + event.n() + " ("
                    + event.describe() + "), but " + notes.missed(), toBlame()), notes.missed().cause()));
        }
        steps.follow(last, histories, action -> explained.computeIfAbsent(action, a -> new long[1])[0]++);
        candidates = ReducedStates.of(List.of(last.state()));
        lost = Miss.other("only one behaviour that explains the trace was followed");
        return new Searched(at, EXPLAINED);
    }

    /** The end of a search for one behaviour, with the number of events that some behaviour explains. */
    public record Searched(int events, Outcome outcome) {}

    // -- the end -----------------------------------------------------------------------------------------------------

    /** Keeps of the states those from which every step may stay undone for ever or changes nothing, if there are any. */
    public Rest rest() {
        ReducedStates plain = candidates.dissolved(limits.candidates());
        if (plain == null) {
            return new Rest(null, "more than " + limits.candidates() + " states explain the trace");
        }
        Quiescence quiescence = new Quiescence(specification, header.optional(), limits.choices());
        List<State> left = new ArrayList<>();
        Quiescence.Outcome onward = null;
        String open = null;
        for (State state : plain.states()) {
            Quiescence.Outcome outcome = hidden.isEmpty() ? quiescence.of(state) : behindHiddenSteps(quiescence, state);
            if (outcome.plan() == null) {
                left.add(state);
                open = open == null ? outcome.open() : open;
            }
            onward = onward == null ? outcome : onward;
        }
        if (left.isEmpty() && reduced) {
            return new Rest(null, "states were left out that explain the trace as well as others and in which it may differ");
        } else if (left.isEmpty() && lost == null) {
            candidates = plain;
            return new Rest(onward, null);
        } else if (left.isEmpty() || open != null) {
            return new Rest(null, open == null ? lost.text() : open);
        }
        candidates = ReducedStates.of(left);
        return new Rest(null, null);
    }

    /** Returns whether hidden steps lead from a state to one in which nothing can happen any more. */
    private Quiescence.Outcome behindHiddenSteps(Quiescence quiescence, State state) {
        ReducedStates all;
        Miss before = lost;
        try {
            all = behindHiddenSteps(ReducedStates.of(List.of(state)), null, false, new SearchNotes()).states();
        } catch (SearchEnd.TooManyStates e) {
            return new Quiescence.Outcome(null, null, "hidden actions lead to too many states");
        }
        Quiescence.Outcome best = null;
        for (State reached : all.states()) {
            Quiescence.Outcome outcome = quiescence.of(reached);
            if (outcome.quiet()) {
                return outcome;
            }
            best = best == null || best.plan() != null && outcome.plan() == null ? outcome : best;
        }
        return lost != before && best.plan() != null ? new Quiescence.Outcome(null, null, lost.text()) : best;
    }
}
