package dev.synod.replay;

import dev.synod.replay.result.Coverage;
import dev.synod.replay.result.Unlogged;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecException;
import dev.synod.spec.finding.Finding;
import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.Value;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The states of the specification that explain a trace so far. */
@NullMarked
public interface SpecSession {
    /**
     * The end of a search for one behaviour.
     *
     * @param events  the length of the longest prefix that was explained
     * @param verdict null if that is the whole trace
     */
    record Witness(long events, @Nullable Verdict verdict) {}

    /**
     * Checks what the header says of the initial state, before the first event.
     *
     * @return null if the specification has such an initial state, or else the verdict on the whole trace
     */
    @Nullable Verdict begin();

    /** Returns whether following all states has become so costly that a search for one behaviour is worth a try. */
    default boolean isCrowded() {
        return false;
    }

    /** Returns whether there were more states than the limit on candidates, so that the trace can no longer be refuted. */
    default boolean hasDroppedStates() {
        return false;
    }

    /** Returns whether it is certain that no state which explains the events so far is missing. */
    default boolean hasAllStates() {
        return false;
    }

    /** Returns whether the last verdict is unknown only because of a limit on the states that are kept or on hidden steps. */
    default boolean hasTooManyStates() {
        return false;
    }

    /** Returns whether an event may come next in merged logs. It may not interrupt a line whose steps are yet to undo a change. */
    default boolean admits(TraceEvent event) {
        return true;
    }

    /** Returns what must be equal for a copy to be {@linkplain #join joined}: the line that is half taken, or null. */
    default @Nullable Object unfinishedLine() {
        return null;
    }

    /** Returns the slips in the checks of the events so far. */
    default List<Finding> slipsInChecks() {
        return List.of();
    }

    /** Returns warnings on the events so far, given the verdict. */
    default List<String> notes(Verdict verdict) {
        return List.of();
    }

    /**
     * Takes the next event.
     *
     * @param line the line on which it stands
     * @return null if the event is explained, or else the verdict on the whole trace
     * @throws TraceFormatException if the event names what the specification does not know
     */
    @Nullable Verdict accept(TraceEvent event, long line);

    /**
     * Takes the next event as {@link #accept} does, but does not explain a divergence: there is none in the verdict.
     * The states are as before if the event is not explained.
     *
     * @throws TraceFormatException if the event names what the specification does not know
     */
    @Nullable Verdict advance(TraceEvent event, long line);

    /**
     * Returns whether no behaviour is lost if the event that was last given to {@link #advance} comes before all later events
     * of other nodes. If it was explained, the behaviours in which it comes later have one each in which it comes here, and
     * leads to the same. If it was not, there are no such behaviours. Always false unless the session is that of merged logs;
     * false wherever it is not known.
     */
    boolean mayComeFirst();

    /**
     * Checks that the specification has come to rest, as the trace says. Of the states that explain the events, only those
     * are kept from which every step may stay undone for ever or changes nothing.
     *
     * @param events how many events the trace has
     * @param line   the line on which it says so
     * @return null if there is such a state, or else the verdict on the whole trace
     */
    @Nullable Verdict quiet(long events, long line);

    /**
     * Ends the trace.
     *
     * @return null if nothing speaks against it, or else the verdict on the properties that were to be judged
     */
    @Nullable Verdict finish();

    /**
     * Ends the trace, whose events are all explained, as the run ended.
     *
     * @param ending how the run ended, or null if the trace does not say
     * @param events how many events the trace has
     * @param line   the line on which it says how the run ended
     * @return null if nothing speaks against it, or else the verdict on the whole trace
     */
    default @Nullable Verdict ended(@Nullable TraceEnding ending, long events, long line) {
        boolean quiet = ending != null && ending.how() == TraceEnding.How.QUIET;
        Verdict verdict = quiet ? quiet(events, line) : null;
        if (verdict == null) {
            verdict = finish();
        }
        return verdict == null && ending != null && ending.failure() != null ? new Verdict.Failed(ending.failure())
                : verdict;
    }

    /**
     * Goes on after an event that diverged, from the state that the trace itself gives. Only where it logs every variable are
     * these no guess; otherwise nothing is done.
     *
     * @return whether it could
     */
    boolean adopt(TraceEvent event, long line);

    /** Returns how often the events took each place of the next-state relation; null if that is not counted. */
    @Nullable Coverage places();

    /** Returns how often each action explained an event. */
    Map<String, Long> coverage();

    /** Returns what the events left open: any values that allow the steps explain them. */
    Unlogged unlogged();

    /**
     * Returns the arguments that the event which was explained last may have had, where it leaves some out.
     *
     * @return empty if it gives them all; null if they are not known
     */
    default @Nullable List<Map<String, Value>> possibleArguments(TraceEvent event) {
        return null;
    }

    /** Returns how many states explain the events so far. */
    int candidates();

    /**
     * Returns the states that explain the events so far, each as the values of all variables in the order of their
     * declaration.
     *
     * @throws SpecException if a value cannot be written
     */
    List<Map<String, Value>> states();

    /**
     * Reports how the states that explain the events have changed since the last call with the same listener; the first call
     * reports all. A variable in which several states differ is reported as open.
     */
    void changes(StateChanges to);

    /** Returns an independent copy of this session. */
    SpecSession fork();

    /**
     * Searches depth-first for one behaviour that explains all events, right after {@link #begin}.
     *
     * @param lines the line of each event
     * @param brief whether to give up early, because another search is still to come
     */
    Witness findWitness(List<TraceEvent> events, long[] lines, boolean brief);

    /**
     * Adds the states of a copy that has seen the same events, perhaps in another order. The counts of {@link #coverage()}
     * stay those of this session's order.
     */
    void join(SpecSession other);
}
