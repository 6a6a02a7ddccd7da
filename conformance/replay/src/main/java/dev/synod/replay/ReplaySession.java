package dev.synod.replay;

import dev.synod.engine.State;
import dev.synod.engine.model.Diagnosis;
import dev.synod.engine.model.Evaluation;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.replay.analysis.CoveragePoints;
import dev.synod.replay.estimate.ImpossibleEvents;
import dev.synod.replay.explanation.Blame;
import dev.synod.replay.explanation.Explainer;
import dev.synod.replay.explanation.GuardCauses;
import dev.synod.replay.explanation.RecentChanges;
import dev.synod.replay.explanation.Refutation;
import dev.synod.replay.messages.EarlierStates;
import dev.synod.replay.result.Cause;
import dev.synod.replay.result.Coverage;
import dev.synod.replay.result.Divergence;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Unlogged;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.result.Violation;
import dev.synod.replay.search.Assignment;
import dev.synod.replay.search.EventOrder;
import dev.synod.replay.search.EventReader;
import dev.synod.replay.search.InitialStates;
import dev.synod.replay.search.LoggingAdvice;
import dev.synod.replay.search.Miss;
import dev.synod.replay.search.OmittedArguments;
import dev.synod.replay.search.PropertyTracker;
import dev.synod.replay.search.ReducedStates;
import dev.synod.replay.search.RowDoubts;
import dev.synod.replay.search.TraceEnd;
import dev.synod.replay.search.TraceSearch;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.values.Encoding;
import dev.synod.spec.finding.Finding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;

/**
 * Gives the verdict on one trace: {@link TraceSearch} finds the states that explain its events, and {@link Explainer} says why there
 * are none.
 */
final class ReplaySession implements SpecSession, UncheckedMessages {
    private final Assignment assignment;
    private final LoadedSpecification specification;
    private final String trace;
    private final TraceHeader header;
    private final TraceSearch search;
    private RecentChanges changes;
    /** Whether the event taken last may come before others. */
    private boolean mayComeFirst;
    private boolean tooManyStates;
    /** The states before the event taken last. */
    private ReducedStates before;
    /** The difference that was reported last between the states; null where none was. */
    private StateDifference difference;
    private Blame closest;
    /** The event taken last, if it is optional and its line has no other action; otherwise null. */
    private OptionalStep optional;
    private long lastLine;
    /** The log of the next event, as in {@link Cause.Origin}. */
    private String log = "";
    /** The changes before and after each event that first violates a property, which is judged only at the end. */
    private List<RecentChanges> atViolations = List.of();
    private Map<String, Cause> causesByProperty = Map.of();
    /** Why the given first state may not be an initial one; null if there is no such doubt. */
    private String initialDoubt;

    /** @param trace what errors call it */
    ReplaySession(Assignment assignment, String trace, TraceHeader header) {
        this(assignment, trace, header, new TraceSearch(assignment, trace, header),
                new RecentChanges(assignment.specification().evaluator().engine().variables()));
    }

    private ReplaySession(Assignment assignment, String trace, TraceHeader header, TraceSearch search, RecentChanges changes) {
        this.assignment = assignment;
        this.specification = assignment.specification();
        this.trace = trace;
        this.header = header;
        this.search = search;
        this.changes = changes;
    }

    LoadedSpecification specification() {
        return specification;
    }

    @Override
    public SpecSession fork() {
        return continued(search.fork());
    }

    private ReplaySession continued(TraceSearch other) {
        ReplaySession copy = new ReplaySession(assignment, trace, header, other, changes.copy());
        copy.log = log;
        copy.initialDoubt = initialDoubt;
        copy.atViolations = atViolations;
        return copy;
    }

    /** Tells a session from which log its next events come, and returns it. */
    static SpecSession reading(String log, SpecSession session) {
        if (session instanceof ReplaySession replay) {
            replay.log = log;
        } else if (session instanceof DividedSession instances) {
            instances.reading(log);
        }
        return session;
    }

    /**
     * Where a session stands, so that it can serve many instances in turn.
     *
     * @param changes null if the history for diagnostics is not kept
     */
    record Snapshot(TraceSearch.Position position, RecentChanges changes, List<RecentChanges> atViolations, OptionalStep optional,
            EarlierStates earlier) {}

    Snapshot snapshot(boolean withHistory) {
        return new Snapshot(search.position(), withHistory ? changes.copy() : null, withHistory ? atViolations : List.of(), optional,
                search.reader().sends().earlier());
    }

    /** Goes on from one of its snapshots. */
    ReplaySession resume(Snapshot snapshot) {
        search.resume(snapshot.position());
        changes = snapshot.changes() != null ? snapshot.changes().copy() : changes.forgotten();
        atViolations = snapshot.atViolations();
        optional = snapshot.optional();
        search.reader().sends().resume(snapshot.earlier());
        return this;
    }

    /** Returns a snapshot from which hidden actions have only one value of an argument. Nothing is lost if the parts are separable. */
    Snapshot part(Snapshot whole, String argument, dev.synod.trace.Value value) {
        return new Snapshot(whole.position().withHidden(argument, specification.values().decode(value)), whole.changes(), List.of(), null,
                whole.earlier());
    }

    void join(Snapshot other) {
        search.join(other.position());
        search.reader().sends().resume(search.reader().sends().earlier().with(other.earlier()));
    }

    /** Returns whether one of its snapshots is known to have all states of another. */
    boolean includes(Snapshot one, Snapshot other) {
        return search.includes(one.position(), other.position());
    }

    /** Passes on how many events each action has explained since the last call. */
    void drainCounts(ObjLongConsumer<String> to) {
        search.drainCounts(to);
    }

    StateDifference differenceFor(StateChanges to) {
        return new StateDifference(to, specification.values());
    }

    @Override
    public void join(SpecSession session) {
        search.join(((ReplaySession) session).search);
    }

    // -- verdicts ----------------------------------------------------------------------------------------------------

    @Override
    public Verdict begin() {
        InitialStates initial = new InitialStates(specification, header);
        try {
            boolean begins = search.begin(initial);
            initialDoubt = initial.doubt();
            return begins ? null : new Verdict.Diverged(initial.divergence());
        } catch (SpecException e) {
            return new Verdict.Malformed(trace + ":1: " + e.getMessage());
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
            return new Verdict.Unknown("Synod cannot compare the initial state: " + Evaluation.message(e), List.of());
        }
    }

    @Override
    public Verdict accept(TraceEvent event, long line) {
        return take(event, line, true);
    }

    @Override
    public Verdict advance(TraceEvent event, long line) {
        return take(event, line, false);
    }

    private Verdict take(TraceEvent event, long line, boolean explain) {
        closest = null;
        mayComeFirst = false;
        tooManyStates = false;
        specification.progress().lazySet(specification.progress().get() + 1);
        try {
            before = search.states();
            TraceSearch.Outcome outcome = search.take(event, line);
            if (outcome instanceof TraceSearch.Undecided undecided) {
                tooManyStates = undecided.cause() != Miss.Cause.OTHER;
                return undecided.verdict();
            }
            if (outcome instanceof TraceSearch.Explained) {
                noteChanges(event, line);
            }
            if (assignment.independence() != null && (EventReader.isDetailed(event) || search.reader().sends().readsState())) {
                assignment.independence().revoke();
            }
            boolean first = search.mayComeFirst() && !assignment.independence().isRevoked();
            if (explain && optional != null && outcome instanceof TraceSearch.Refused carrier) {
                outcome = optional.blamed(carrier, line, search.reader());
            }
            noteOptional(event, line);
            Verdict verdict = outcome instanceof TraceSearch.Refused refused
                    ? refutation().of(refused, line, explain) : null;
            // Where the evaluators disagree, no order of the events is refuted.
            mayComeFirst = first && !(verdict instanceof Verdict.Unknown);
            return verdict;
        } catch (SpecException e) {
            throw new TraceFormatException(trace, line, 0, e.getMessage(), "a value that the specification accepts",
                    "Correct the event, or record the trace again");
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
            return new Verdict.Unknown("Synod cannot evaluate the specification at event " + event.n() + " ("
                    + event.describe() + "): " + Evaluation.message(e), List.of());
        }
    }

    /** Returns the state that explains the trace; null if there may be several. */
    private State only(ReducedStates states) {
        return states.plain() && states.states().size() == 1 && search.hasAllStates() ? states.states().get(0) : null;
    }

    private void noteChanges(TraceEvent event, long line) {
        State after = only(search.states());
        boolean violates = after != null && header.hidden().isEmpty() && search.isFirstViolation(event, after);
        RecentChanges earlier = violates ? changes.copy() : null;
        changes.add(new Cause.Origin(event, log, line), only(before), after);
        if (violates) {
            atViolations = Stream.concat(atViolations.stream(), Stream.of(earlier, changes.copy())).toList();
        }
    }

    /** Returns what lies behind the verdict that a session has just given, as {@link ReplayResult#causes} has it. */
    static Map<String, Cause> causes(SpecSession session, Verdict verdict) {
        if (verdict instanceof Verdict.Diverged diverged && diverged.divergence() != null) {
            return Map.of(ReplayResult.DIVERGENCE, cause(session, diverged.divergence()));
        }
        if (session instanceof DividedSession instances) {
            return instances.causesByProperty();
        }
        return session instanceof ReplaySession replay ? replay.causesByProperty : Map.of();
    }

    /** Returns what lies behind the false conjunct for which a session has just rejected an event. */
    static Cause cause(SpecSession session, Divergence divergence) {
        if (session instanceof DividedSession instances) {
            return instances.cause();
        }
        if (!(session instanceof ReplaySession replay) || replay.closest == null) {
            return Cause.NONE;
        }
        LoadedSpecification loaded = replay.specification;
        String advice = LoggingAdvice.onMembership(loaded.engine().spec(), replay.closest.plan(),
                exists -> loaded.location(exists.bound().position()).equals(divergence.closest().location()));
        if (!advice.isEmpty()) {
            return new Cause(advice, List.of());
        }
        // Hidden steps, and the steps of an unfinished line, lead to other states than the one before the event.
        boolean isPlain = replay.header.hidden().isEmpty() && replay.optional == null && divergence.candidates() == 1;
        return GuardCauses.of(loaded.evaluator(), replay.closest,
                isPlain ? replay.only(replay.search.states()) : null, replay.changes);
    }

    private void noteOptional(TraceEvent event, long line) {
        OptionalStep step = event.details().optional() && !event.details().ifEnabled() ? new OptionalStep(event, line, before) : null;
        optional = step != null && (line != lastLine || step.repeats(optional)) ? step : null;
        lastLine = line;
    }

    @Override
    public boolean isCrowded() {
        return search.isCrowded();
    }

    @Override
    public boolean hasDroppedStates() {
        return search.hasDroppedStates();
    }

    @Override
    public boolean hasAllStates() {
        return search.hasAllStates();
    }

    @Override
    public boolean hasTooManyStates() {
        return tooManyStates;
    }

    @Override
    public boolean admits(TraceEvent event) {
        return search.admits(event);
    }

    @Override
    public Object unfinishedLine() {
        return search.unfinishedLine();
    }

    /** Returns the analysis of logs that begin in the present states; null unless these are all listed. */
    ImpossibleEvents impossibleEvents() {
        return search.hasAllStates() && search.states().plain()
                ? new ImpossibleEvents(specification, header, new EventReader(search.reader()), search.states().states()) : null;
    }

    /** Returns whether a step was refused for an event only because of its messages. */
    boolean hasRefusedMessages(TraceEvent event) {
        return search.reader().sends().hasRefused(event);
    }

    @Override
    public List<String> uncheckedMessages() {
        return search.reader().sends().notes();
    }

    @Override
    public List<Finding> slipsInChecks() {
        return search.reader().checks().slips();
    }

    @Override
    public List<String> notes(Verdict verdict) {
        if (verdict.exitCode() == 0) {
            return search.reader().notes();
        }
        String namesake = verdict.exitCode() == 1 ? search.reader().namesake() : null;
        return namesake == null ? List.of() : List.of(namesake);
    }

    @Override
    public boolean mayComeFirst() {
        return mayComeFirst;
    }

    /**
     * Tries to guess an explanation of all events, and checks each of its steps as usual. It is quick where there are too many states to
     * follow them all.
     *
     * @return whether all events are explained; if not, that says nothing, and the session's states are of no more use
     */
    boolean guess(List<TraceEvent> events) {
        return search.guess(events);
    }

    @Override
    public SpecSession.Witness findWitness(List<TraceEvent> events, long[] lines, boolean brief) {
        return witness(events, lines, EventOrder.LISTED, brief);
    }

    /** Looks for one behaviour that explains the events in any of some orders. Unless that is the listed one, they are numbered from 1. */
    SpecSession.Witness witness(List<TraceEvent> events, long[] lines, EventOrder order, boolean brief) {
        try {
            TraceSearch.Searched searched = search.witness(events, lines, order, brief);
            return new SpecSession.Witness(searched.events(), searched.outcome() instanceof TraceSearch.Refused refused
                    ? refutation().of(refused,
                            lines[order.equals(EventOrder.LISTED) ? searched.events() : (int) refused.event().event().n() - 1], true)
                    : searched.outcome() instanceof TraceSearch.Undecided undecided ? undecided.verdict() : null);
        } catch (EvalException | LimitException e) {
            return new SpecSession.Witness(0, new Verdict.Unknown("Synod cannot evaluate the specification: " + Evaluation.message(e),
                    List.of()));
        }
    }

    @Override
    public boolean adopt(TraceEvent event, long line) {
        return search.adopt(event, line);
    }

    @Override
    public Verdict quiet(long events, long line) {
        TraceEnd.Rest rest = search.rest();
        if (rest.undecided() != null) {
            return new Verdict.Unknown("the footer says that the run ended because nothing more could happen, and whether anything can "
                    + "is not known: " + rest.undecided(), search.reader().unobserved());
        }
        return rest.onward() == null ? null
                : new Verdict.Diverged(explainer().goesOn(events, search.states(), rest.onward(), line));
    }

    @Override
    public Verdict finish() {
        search.finish();
        causesByProperty = new LinkedHashMap<>();
        List<Violation> violations = new ArrayList<>();
        List<String> undecided = new ArrayList<>();
        for (PropertyTracker.Judged judged : search.judged()) {
            if (judged.violated()) {
                violations.add(explainer().violation(judged.property(), judged.witness(), candidates(),
                        (conjunct, state) -> noteCause(judged.property().name(), conjunct, state)));
            } else {
                undecided.add(judged.open());
            }
        }
        if (initialDoubt != null) {
            undecided.add(initialDoubt);
        }
        String namesake = search.reader().namesake();
        if (namesake != null) {
            return new Verdict.Unknown(namesake, List.of());
        } else if (!violations.isEmpty()) {
            return new Verdict.Violated(violations, undecided);
        }
        return undecided.isEmpty() ? null : new Verdict.Unknown(String.join("; ", undecided), search.toBlame());
    }

    private void noteCause(String property, Diagnosis.Guard conjunct, State state) {
        atViolations.stream().filter(then -> then.endsIn(state)).findFirst()
                .ifPresent(then -> causesByProperty.put(property,
                        GuardCauses.ofProperty(specification.evaluator(), conjunct, state, then)));
    }

    private Explainer explainer() {
        return new Explainer(specification, search.reader(), blame -> closest = blame);
    }

    private Refutation refutation() {
        return new Refutation(specification, assignment.second(), search, blame -> closest = blame);
    }

    /** Returns the disjunct of the closest attempt at the last event; null if there was no such attempt. */
    Blame closest() {
        return closest;
    }

    // -- what is known so far ----------------------------------------------------------------------------------------

    @Override
    public int candidates() {
        search.stopPostponing();
        return search.count().min(BigInteger.valueOf(Integer.MAX_VALUE)).intValue();
    }

    @Override
    public List<Map<String, dev.synod.trace.Value>> states() {
        search.stopPostponing();
        Encoding encoding = new Encoding(specification.values());
        int most = assignment.limits().candidates();
        ReducedStates plain = search.states().dissolved(most);
        if (plain == null) {
            throw new SpecException("more than " + most + " states explain the trace " + ReplayLimits.limit("candidates", most));
        }
        return plain.states().stream().map(state -> {
            Map<String, dev.synod.trace.Value> values = new LinkedHashMap<>();
            specification.variables().forEach((name, v) -> values.put(name, encoding.of(state.find(v))));
            return values;
        }).toList();
    }

    @Override
    public void changes(StateChanges to) {
        search.stopPostponing();
        if (difference == null || !difference.tells(to)) {
            difference = differenceFor(to);
        }
        report(difference);
    }

    /** Reports the present states as changes of those that were reported before. */
    void report(StateDifference since) {
        Set<String> open = search.open();
        State state = search.states().states().get(0);
        specification.variables().forEach((name, v) -> since.now(name, open.contains(name) ? null
                : state.find(v)));
    }

    @Override
    public List<Map<String, dev.synod.trace.Value>> possibleArguments(TraceEvent event) {
        return event.action() != null && !search.reader().open().containsKey(event.action()) ? List.of()
                : header.hidden().isEmpty() ? OmittedArguments.of(specification, search.reader(), event, before, search.states()) : null;
    }

    @Override
    public Unlogged unlogged() {
        return new Unlogged(search.reader().open(), search.reader().neverGiven(), null);
    }

    @Override
    public Map<String, Long> coverage() {
        Map<String, Long> explained = search.explained();
        Map<String, Long> coverage = new LinkedHashMap<>();
        specification.actions().stream().filter(action -> !CoveragePoints.isTermination(specification, action))
                .forEach(action -> coverage.put(action, explained.getOrDefault(action, 0L)));
        // Actions inside of others, where the trace names them.
        explained.forEach(coverage::putIfAbsent);
        return coverage;
    }

    @Override
    public Coverage places() {
        CoveragePoints places = assignment.places();
        return places == null ? null : places.coverage(search.taken());
    }

    /** Returns what passed in a session only with some values of rows that its trace never gives. */
    static List<String> uncheckedByRows(SpecSession session) {
        RowDoubts doubts = session instanceof ReplaySession whole ? whole.search.reader().tables().doubts() : null;
        return doubts == null ? List.of() : doubts.warnings();
    }

    /** Returns how many rows of a session's trace do not start at their initial value. */
    static long earlierRows(SpecSession session) {
        return session instanceof ReplaySession whole ? whole.search.earlierRows() : 0;
    }
}
