package dev.synod.replay.search;

import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.LargeFunction;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.Value;
import dev.synod.replay.analysis.Footprints;
import dev.synod.replay.history.Linearizer;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.values.StateSet;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/**
 * Searches for the states that explain a trace, event by event.
 *
 * <p>A step of the trace fixes the next value of every variable that the header lists, since one that the event does not
 * give has not changed. The action is evaluated against these values; what it does to the other variables comes out of
 * it. An event is explained only by a disjunct of the next-state relation, never by stuttering.
 */
public final class TraceSearch {
    /** Up to so many states before an event are no burden. */
    private static final int FEW = 16;
    private static final int CROWDED = 2_000;
    private static final int[] NOTHING = {};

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

    private static final Outcome EXPLAINED = new Explained();

    private final Assignment assignment;
    private final LoadedSpecification specification;
    private final SearchLimits limits;
    private final TraceHeader header;
    private final EventReader reader;
    private final Candidates known;
    private final CandidateSteps steps;
    /** Takes the steps that need no search; null where every step needs one. */
    private final DirectSteps direct;
    /** The line of which only some steps were taken; null if there is none. */
    private OpenLine openLine;
    /** The states before each event, summed over the events with more than a few. */
    private long crowd;
    private long earlierRows;
    /** Whether uncertain steps may wait. Nobody may then rely on having all states. */
    private boolean mayPostpone;
    /** Null until a step waits. */
    private PostponedSteps postponed;

    /** @param trace what errors call it */
    public TraceSearch(Assignment assignment, String trace, TraceHeader header) {
        this(assignment, header, new EventReader(assignment.specification(), trace, header),
                header.hidden().stream().flatMap(action -> assignment.specification().named(action).stream()).distinct().toList(),
                Map.of(), new Candidates(assignment.places() == null && assignment.properties().isEmpty() ? null
                        : new PropertyTracker(assignment.specification(), assignment.properties(), assignment.places())));
        // What is known of the ways to a state need not be alike for states that differ only in names.
        known.symmetric = limits.symmetryFrom() < Integer.MAX_VALUE && known.histories == null && !specification.isConstrained()
                && reader.tables().variables().isEmpty() && !reader.sends().isOn();
        mayPostpone = steps.allLogged && steps.hidden.isEmpty() && !reader.sends().isOn() && !specification.isConstrained()
                && !assignment.second().isThere() && assignment.independence() == null
                && (!header.observed().isEmpty() || !reader.tables().variables().isEmpty());
    }

    /** Creates a copy of a search, which goes on by itself with these arguments of hidden actions. */
    private TraceSearch(TraceSearch other, Map<String, Value> hiddenArguments) {
        this(other.assignment, other.header, new EventReader(other.reader), other.steps.hidden, hiddenArguments, other.known.copy());
        openLine = other.openLine;
        earlierRows = other.earlierRows;
    }

    private TraceSearch(Assignment assignment, TraceHeader header, EventReader reader, List<Plan> hidden,
            Map<String, Value> hiddenArguments, Candidates known) {
        this.assignment = assignment;
        this.header = header;
        this.reader = reader;
        this.known = known;
        specification = assignment.specification();
        limits = assignment.limits();
        steps = new CandidateSteps(assignment, header, reader, hidden, hiddenArguments, known);
        direct = !hidden.isEmpty() || known.histories != null || specification.isConstrained() || assignment.second().isThere()
                || assignment.independence() != null ? null : new DirectSteps(specification, reader);
    }

    /** Returns a copy that goes on by itself. */
    public TraceSearch fork() {
        stopPostponing();
        return new TraceSearch(this, steps.hiddenArguments);
    }

    /** Where a search stands. It never changes, and is small, so that one search can serve many instances of a specification in turn. */
    public static final class Position {
        private final Candidates known;
        private final OpenLine openLine;
        private final Map<String, Value> hiddenArguments;

        private Position(Candidates known, OpenLine openLine, Map<String, Value> hiddenArguments) {
            this.known = known;
            this.openLine = openLine;
            this.hiddenArguments = hiddenArguments;
        }

        /** Returns this position for a search in which an argument of all hidden actions has one value only. */
        public Position withHidden(String argument, Value value) {
            return new Position(known, openLine, Map.of(argument, value));
        }
    }

    /** Returns where the search stands. From now on no step waits. */
    public Position position() {
        stopPostponing();
        return new Position(known.withoutCounts(), openLine, steps.hiddenArguments);
    }

    /** Goes on from a position of this search. */
    public void resume(Position position) {
        known.become(position.known);
        openLine = position.openLine;
        steps.hiddenArguments = position.hiddenArguments;
    }

    /** Adds the states of a position that has seen the same events, perhaps in another order. */
    public void join(Position other) {
        known.join(other.known, limits);
    }

    /** Returns whether one position is known to have all states of another. */
    public boolean includes(Position one, Position other) {
        ReducedStates own = one.known.states.dissolved(limits.candidates());
        ReducedStates others = other.known.states.dissolved(limits.candidates());
        return own != null && others != null && Set.copyOf(own.states()).containsAll(others.states());
    }

    /** Passes on how many events each action has explained since the last call. */
    public void drainCounts(ObjLongConsumer<String> to) {
        known.drainCounts(to);
    }

    /** Adds the states of a copy that has seen the same events, perhaps in another order. */
    public void join(TraceSearch other) {
        stopPostponing();
        other.stopPostponing();
        known.join(other.known, limits);
    }

    // -- what was found ----------------------------------------------------------------------------------------------

    /** Returns the reader of the trace's events, which knows what they have been so far. */
    public EventReader reader() {
        return reader;
    }

    /** Returns the states that explain the events so far. */
    public ReducedStates states() {
        if (known.states.states().isEmpty()) {
            // Nobody has compared the header's initial values.
            start(specification.initial());
        }
        return known.states;
    }

    /** Returns how many states explain the events so far; where some were left out, at least two. */
    public BigInteger count() {
        return states().count().max(known.reduced ? BigInteger.TWO : BigInteger.ZERO);
    }

    /** Returns whether states were dropped because there were too many. Those that a reduction leaves out do not count. */
    public boolean hasDroppedStates() {
        return known.lost != null && !known.reduced
                && (known.lost.cause() == Miss.Cause.CANDIDATES || known.states.states().size() > limits.candidates() / 2);
    }

    /** Returns whether no state was lost or left out. */
    public boolean hasAllStates() {
        return known.lost == null && !known.reduced;
    }

    /** Returns whether following all states has become so costly that a search for one behaviour is worth a try. */
    public boolean isCrowded() {
        return crowd > CROWDED;
    }

    /** Returns how many rows do not start at their initial value. */
    public long earlierRows() {
        return earlierRows;
    }

    /** Returns how many events each action explained. */
    public Map<String, Long> explained() {
        return known.explained();
    }

    /**
     * Returns whether no behaviour is lost if the event that was taken last comes before all later events of other nodes. False
     * where it is not known.
     */
    public boolean mayComeFirst() {
        return known.mayComeFirst;
    }

    /** Returns the variables in which the states differ, or in which those that were left out may differ. */
    public Set<String> open() {
        Set<String> open = new HashSet<>(known.states.plain() && known.states.states().size() == 1 ? Set.of() : differing(known.states));
        if (known.reduced) {
            Footprints footprints = assignment.footprints();
            specification.variables().forEach((name, v) -> {
                if (known.lost != null || footprints.isStock(v) || steps.hidden.stream().anyMatch(plan -> footprints.mayChange(plan, v))) {
                    open.add(name);
                }
            });
        }
        return open;
    }

    /** Returns the judgements on the properties that not every way to the states has kept. */
    public List<PropertyTracker.Judged> judged() {
        return known.histories == null ? List.of()
                : known.histories.judged(known.states.states(), known.lost == null ? null : known.lost.text());
    }

    /** Returns whether the last event is the first to violate some property on the way to one of the states. */
    public boolean isFirstViolation(TraceEvent event, State state) {
        return !assignment.properties().isEmpty() && known.histories.isFirstViolatedAt(event, state);
    }

    /** Returns the variables in which the states differ; if there are none, those that the trace does not log. */
    public List<String> toBlame() {
        List<String> differing = differing(known.states);
        return differing.isEmpty() ? reader.unobserved() : differing;
    }

    /** Returns how often the ways to the states took each place that is counted. */
    public long[] taken() {
        return known.histories.taken(known.states.states());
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
        earlierRows = initial.rows.earlier();
        RowDoubts doubts = reader.tables().doubts();
        if (doubts != null) {
            initial.rows.forEachKey(doubts::see);
            doubts.begin(earlierRows);
        }
        if (known.histories != null) {
            known.histories.consult(doubts);
        }
        start(possible);
        return true;
    }

    private void start(List<State> initial) {
        initial.stream().limit(1).forEach(reader.sends()::begin);
        // Several states are told apart by hashing, which reads all entries anyway.
        List<State> states = initial.size() > 1 ? initial
                : List.of(new State(Arrays.stream(initial.get(0).toArray()).map(LargeFunction::ifLarge).toArray(Value[]::new)));
        known.states = ReducedStates.of(states);
        if (known.histories != null) {
            known.histories.begin(states);
        }
    }

    /**
     * Takes the next event. The states are as before if it is not explained.
     *
     * @throws TraceFormatException if the event names what the specification does not know
     */
    public Outcome take(TraceEvent event, long line) {
        if (mayPostpone && OpenLine.isContinued(event)) {
            stopPostponing();
        }
        boolean waits = mayPostpone && OptionalSteps.isUncertain(event) && states().plain();
        if (waits || hasPostponed()) {
            DecodedEvent decoded = reader.read(event, line, states().states().get(0));
            if (waits && !decoded.plans().isEmpty()) {
                postpone(decoded, line);
                return EXPLAINED;
            } else if (hasPostponed()) {
                catchUp(postponed.removeBefore(decoded, line));
            }
        }
        return takeNow(event, line);
    }

    private void postpone(DecodedEvent event, long line) {
        if (postponed == null) {
            postponed = new PostponedSteps(new EventFootprints(assignment, reader, header));
        }
        known.symmetric = false;
        postponed.add(event, line);
    }

    private boolean hasPostponed() {
        return postponed != null && !postponed.isEmpty();
    }

    /** Takes uncertain steps. If one cannot be followed, the states are those in which it and the rest did not happen. */
    private boolean catchUp(Collection<PostponedSteps.Step> waiting) {
        for (PostponedSteps.Step step : waiting) {
            if (takeNow(step.event(), step.line()) instanceof Undecided undecided) {
                known.lose(new Miss(undecided.cause(), undecided.verdict().reason() + ", because of steps that may not have happened"));
                return false;
            }
        }
        return true;
    }

    /** Takes the uncertain steps that wait, and from now on each at once, so that {@link #states} has all states. */
    public void stopPostponing() {
        mayPostpone = false;
        while (hasPostponed()) {
            boolean followed = catchUp(postponed.removeGroup());
            if (!followed) {
                postponed = null;
            }
        }
    }

    /** Ends the trace. The uncertain steps that still wait may violate a property, so each group of them is tried by itself. */
    public void finish() {
        while (hasPostponed()) {
            StateSet without = new StateSet();
            known.states.states().forEach(without::keep);
            catchUp(postponed.removeGroup());
            List<State> kept = known.states.states().stream().filter(without::contains).toList();
            if (kept.isEmpty()) {
                // The logged changes fit none of the earlier states.
                continue;
            } else if (known.histories != null) {
                known.histories.absorb(kept.get(0), known.states.states());
            }
            known.states = ReducedStates.of(kept);
        }
    }

    private Outcome takeNow(TraceEvent event, long line) {
        ReducedStates before = states();
        State lineStart = null;
        if (openLine != null && openLine.continuesWith(event)) {
            lineStart = openLine.start();
        } else if (openLine != null) {
            known.states = settled();
            if (known.states.states().isEmpty()) {
                known.states = before;
                throw new SpecException("an event between the steps of a line");
            }
        }
        if (lineStart == null && OpenLine.isContinued(event)) {
            lineStart = known.states.plain() ? OpenLine.common(known.states.states()) : specification.unknown();
        }
        reader.lineStartsWith(lineStart);
        Outcome outcome = null;
        try {
            outcome = withDoubts(onLoggedRows(() -> takeStep(event, line)), line);
            return outcome;
        } finally {
            if (outcome instanceof Explained) {
                openLine = OpenLine.isContinued(event) ? new OpenLine(lineStart, event) : null;
            } else if (openLine != null) {
                known.states = before;
            }
        }
    }

    /** A refusal stands unless a variable that is not logged may have got its value from a row that the trace never gives. */
    private Outcome withDoubts(Outcome outcome, long line) {
        RowDoubts doubts = reader.tables().doubts();
        if (doubts != null && outcome instanceof Explained) {
            doubts.endEvent();
        }
        String doubt = doubts == null ? null : doubts.aboutUnloggedVariables();
        if (doubt != null && outcome instanceof Refused refused && !refused.event().plans().isEmpty()) {
            TraceEvent event = refused.event().event();
            if (refused.from().states().stream().anyMatch(state -> reader.tables().mismatch(state, event, line) == null)) {
                return new Undecided(new Verdict.Unknown("no explanation was found for event " + event.n() + " (" + event.describe()
                        + "), but " + doubt, reader.unobserved()), Miss.Cause.OTHER);
            }
        }
        return outcome;
    }

    /** Runs a search. With rows, an EXCEPT outside of the domain is no harmless step: the code may have forgotten that row. */
    private <T> T onLoggedRows(Supplier<T> search) {
        specification.evaluator().watch().requireKeys(!reader.tables().variables().isEmpty());
        try {
            return search.get();
        } finally {
            specification.evaluator().watch().requireKeys(false);
        }
    }

    /** Returns whether an event may come next: it does not interrupt a line, or some state allows that. */
    public boolean admits(TraceEvent event) {
        return openLine == null || openLine.continuesWith(event) || !settled().states().isEmpty();
    }

    private ReducedStates settled() {
        return known.states.with(known.states.states().stream().filter(state -> reader.isSettled(openLine, state)).toList());
    }

    /** Returns what is equal for searches that are in the same line; null between lines. */
    public Object unfinishedLine() {
        return openLine == null ? null : openLine.key();
    }

    private Outcome takeStep(TraceEvent event, long line) {
        known.mayComeFirst = false;
        ReducedStates before = states();
        Miss lostBefore = known.lost;
        try {
            return advance(event, line);
        } catch (SearchEnd.NoSymmetry e) {
            // Once more, with every state for itself.
            known.symmetric = false;
            known.lost = lostBefore;
            known.states = before.dissolved(limits.candidates());
            return known.states == null ? tooMany(event, before) : advance(event, line);
        } finally {
            steps.symmetry.end();
        }
    }

    private Outcome advance(TraceEvent event, long line) {
        DecodedEvent read = null;
        if (direct != null && known.states.states().size() == 1 && known.states.plain() && !EventReader.isDetailed(event)) {
            read = reader.read(event, line, known.states.states().get(0));
            State next = direct.take(read, known.states.states().get(0), line);
            if (next != null) {
                known.count(read.plans().get(0).disjunct().name());
                known.states = ReducedStates.of(List.of(next));
                return EXPLAINED;
            }
        }
        if (EventReader.isDetailed(event)) {
            if (!steps.hiddenArguments.isEmpty() && !event.details().checks().isEmpty()) {
                throw new SpecException("a logged expression, which may tie together the parts that --by separates");
            }
            known.detailed = true;
            known.lose(known.reduced ? Miss.other("hidden steps were left out that a logged expression may depend on") : null);
        }
        if (known.symmetric && (known.detailed || (!steps.hidden.isEmpty() || !steps.allLogged || header.leavesOthersOpen(event))
                && EventReader.isPartial(event))) {
            throw new SearchEnd.NoSymmetry();
        }
        if (!known.states.plain()) {
            ReducedStates fewer = known.states.respecting(reader.alike(event), limits.candidates());
            if (fewer == null) {
                return tooMany(event, known.states);
            }
            known.states = fewer;
        }
        DecodedEvent decoded = read != null ? read : reader.read(event, line, known.states.states().get(0));
        if (decoded.plans().isEmpty()) {
            if (specification.isUndivided(event.action())) {
                return new Undecided(new Verdict.Unknown("event " + event.n() + " is called " + event.action()
                        + ", which is applied inside another action in a way that the replay cannot decompose", List.of()),
                        Miss.Cause.OTHER);
            }
            known.mayComeFirst = assignment.independence() != null;
            return new Refused(decoded, known.states);
        }
        boolean failedEarlier = known.lost != null && known.lost.text().startsWith(Successors.CANNOT_EVALUATE);
        HiddenSteps.Reached before = steps.hidden.isEmpty() ? new HiddenSteps.Reached(known.states, List.of())
                : steps.behindHiddenSteps(decoded, line);
        ReducedStates tried = before.states();
        crowd += tried.states().size() > FEW ? tried.states().size() : 0;
        ReducedStates after;
        try {
            if (known.reduced) {
                boolean all = known.lost == null;
                Frontier frontier = steps.frontierBefore(decoded);
                after = steps.reducedStep(decoded, frontier, all, line);
                tried = ReducedStates.of(frontier.states());
            } else {
                after = steps.step(decoded, before.states(), line);
            }
            if (after.states().isEmpty() && !before.edge().isEmpty()) {
                after = steps.further(decoded, before, line);
            }
        } catch (SearchEnd.TooManyStates e) {
            if (!known.reduced) {
                return tooMany(event, e.states());
            }
            // Some of them may explain the rest; that none does nobody will know.
            known.lose(new Miss(Miss.Cause.CANDIDATES, tooMany(event, e.states()).verdict().reason()));
            after = e.states();
        }
        if (after.states().isEmpty()) {
            if (known.lost != null) {
                // Not a divergence: perhaps a state that was not looked at explains the event.
                known.mayComeFirst = false;
                // Logging more would not make an expression defined in the only state that there can be.
                boolean undefined = count().equals(BigInteger.ONE) && steps.hidden.isEmpty()
                        && known.lost.text().startsWith(Successors.CANNOT_EVALUATE);
                List<String> toLog = HelpfulVariables.bestFirst(reader.worthLogging(), specification.variables(), known.states.states());
                return new Undecided(new Verdict.Unknown("no explanation was found for event " + event.n() + " ("
                        + event.describe() + "), but " + (failedEarlier ? "at an earlier event " : "") + known.lost,
                        undefined ? List.of() : toLog), known.lost.cause());
            }
            return new Refused(decoded, tried);
        }
        known.states = steps.needed(after);
        if (known.histories != null) {
            known.histories.advance();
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
        if (!steps.allLogged || known.lost != null || !known.states.plain()
                || !reader.given(known.states.states().get(0), event, reader.node(event), line).isComplete()) {
            return false;
        }
        StateSet adopted = new StateSet();
        for (State state : known.states.states()) {
            State given = reader.given(state, event, reader.node(event), line);
            State kept = adopted.keep(given);
            if (known.histories != null) {
                known.histories.step(state, kept, new PropertyTracker.Occasion(event, line, false), NOTHING);
            }
        }
        known.states = ReducedStates.of(adopted.list());
        if (known.histories != null) {
            known.histories.advance();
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
        return HelpfulVariables.bestFirst(names, specification.variables(), states.states());
    }

    /**
     * Tries to guess an explanation of all events of a trace, and checks each of its steps as usual. It is quick where there are
     * too many states to follow them all.
     *
     * @return whether all events are explained; if not, that says nothing, and the search is of no more use
     */
    public boolean guess(List<TraceEvent> events) {
        if (header.self() == null || steps.hidden.isEmpty() || known.histories != null || !known.states.plain()
                || known.states.states().size() != 1) {
            return false;
        }
        WitnessSteps moves = new WitnessSteps(specification, reader, steps.successors, steps.hidden, events,
                events.stream().mapToLong(TraceEvent::n).toArray(), new SearchNotes());
        WitnessSearch.Node last;
        try {
            last = onLoggedRows(() -> HistoryWitness.find(moves, steps.hiddenArguments, known.states.states(), events,
                    Linearizer.CANDIDATES, Linearizer::guessByInsertion));
        } catch (LimitException e) {
            return false;
        }
        if (last != null) {
            moves.follow(last, null, known::count);
            known.states = ReducedStates.of(List.of(last.state()));
        }
        return last != null;
    }

    /**
     * Looks for one behaviour that explains all events, from the initial states.
     *
     * @param lines the line of each event
     * @param brief whether to give up early, because another search is still to come
     */
    public Searched witness(List<TraceEvent> events, long[] lines, EventOrder order, boolean brief) {
        return onLoggedRows(() -> findWitness(events, lines, order, brief));
    }

    private Searched findWitness(List<TraceEvent> events, long[] lines, EventOrder order, boolean brief) {
        SearchNotes notes = new SearchNotes();
        WitnessSteps moves = new WitnessSteps(specification, reader, steps.successors, steps.hidden, events, lines, notes);
        moves.begin(known.states.states());
        WitnessSearch search = new WitnessSearch(moves, order, events.size(), limits,
                (long) (brief ? 2 : WitnessSearch.EFFORT) * limits.candidates(), !steps.hidden.isEmpty(), notes);
        WitnessSearch.Node guessed = steps.hidden.isEmpty() ? null
                : HistoryWitness.find(new WitnessSteps(specification, reader, steps.successors, steps.hidden, events, lines,
                        new SearchNotes()), steps.hiddenArguments, known.states.states(), events,
                brief ? limits.candidates() / 5 : 10 * limits.candidates(), Linearizer::guess);
        WitnessSearch.Node last = guessed != null ? guessed : search.find(known.states.states());
        int at = guessed != null ? events.size() : search.furthest();
        if (last == null) {
            known.states = ReducedStates.of(search.furthestStates());
            int index = search.unexplained();
            TraceEvent event = events.get(index);
            // This search compares an omitted variable at every step of a line, which is more than the line says.
            boolean strict = (order.equals(EventOrder.LISTED) ? events.subList(0, at + 1) : events).stream()
                    .anyMatch(OpenLine::isContinued);
            if (search.isRefuted() && !strict) {
                return new Searched(at, new Refused(moves.decoded(index, known.states.states().get(0)), known.states));
            }
            notes.miss("variables that change and change back within one line were not followed");
            return new Searched(at, new Undecided(new Verdict.Unknown("no explanation was found for event " + event.n() + " ("
                    + event.describe() + "), but " + notes.missed(), toBlame()), notes.missed().cause()));
        }
        moves.follow(last, known.histories, known::count);
        known.states = ReducedStates.of(List.of(last.state()));
        known.lost = Miss.other("only one behaviour that explains the trace was followed");
        return new Searched(at, EXPLAINED);
    }

    /** The end of a search for one behaviour, with the number of events that some behaviour explains. */
    public record Searched(int events, Outcome outcome) {}

    /** Keeps of the states those from which every step may stay undone for ever or changes nothing, if there are any. */
    public TraceEnd.Rest rest() {
        Quiescence quiescence = dev.synod.trace.Value.of(true).equals(header.source().get("atRest"))
                ? new Quiescence(specification, specification.fairness(), limits.choices())
                : new Quiescence(specification, header.optional(), limits.choices());
        // Every choice of the uncertain steps counts, unless the run is at rest without them and no property tells the choices apart.
        if (hasPostponed() && assignment.properties().isEmpty() && quiescence.of(known.states.states().get(0)).quiet()) {
            return new TraceEnd.Rest(null, null);
        }
        stopPostponing();
        TraceEnd.Rest rest = new TraceEnd(known, steps, quiescence, limits).rest();
        RowDoubts doubts = reader.tables().doubts();
        String doubt = doubts == null || rest.onward() == null ? null
                : doubts.enabled(rest.onward().plan(), rest.onward().context(), known.states.states().get(0));
        return doubt == null ? rest : new TraceEnd.Rest(null, doubt);
    }
}
