package dev.synod.replay.explanation;

import dev.synod.engine.State;
import dev.synod.engine.model.Partial;
import dev.synod.replay.result.Divergence;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.search.DecodedEvent;
import dev.synod.replay.search.EventReader;
import dev.synod.replay.search.ReducedStates;
import dev.synod.replay.search.SecondJudge;
import dev.synod.replay.search.TraceSearch;
import dev.synod.replay.search.TraceSearch.Refused;
import dev.synod.replay.specification.LoadedSpecification;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Refutes a trace at an event that no state explains, once every evaluator that judges the steps of the trace agrees.
 *
 * @param specification the specification to which the trace is held
 * @param second        who else judges each step
 * @param search        the search that refused the event
 * @param closest       receives the disjunct that is closest to explaining the event
 */
public record Refutation(LoadedSpecification specification, SecondJudge second, TraceSearch search, Consumer<Blame> closest) {
    /** The greatest number of states from which the second judge is asked about a refused event. */
    private static final int MOST_ASKED = 100;

    /**
     * Returns the verdict on a trace that leaves the specification at this event.
     *
     * @param explain whether to say why. If not, a divergence has no reason
     * @return a divergence; unknown where the evaluators disagree on the event, or one cannot judge it
     */
    public Verdict of(Refused refused, long line, boolean explain) {
        if (isDisputed(refused, line)) {
            return new Verdict.Unknown(second.disagreement(divergence(refused, line)), List.of());
        }
        return new Verdict.Diverged(explain ? divergence(refused, line) : null);
    }

    private Divergence divergence(Refused refused, long line) {
        DecodedEvent event = refused.event();
        Explainer explainer = new Explainer(specification, search.reader(), closest);
        if (event.plans().isEmpty()) {
            return explainer.notADisjunct(event.event(), refused.from(), line);
        }
        ReducedStates fitting = search.reader().fitting(event, refused.from(), line);
        List<State> withOldValues = withOldValues(event, fitting, line);
        if (withOldValues.isEmpty() && !fitting.states().isEmpty()) {
            closest.accept(Blame.of(event.plans().get(0)));
            return new WrongOldValue(specification, search.reader().tables()).explain(event, fitting.states(), line);
        }
        return explainer.explain(event, fitting.with(withOldValues), line);
    }

    private List<State> withOldValues(DecodedEvent event, ReducedStates states, long line) {
        return states.states().stream().filter(state -> search.reader().tables().mismatch(state, event.event(), line) == null).toList();
    }

    /** Returns whether the second judge takes the event for a step from one of the states before it. */
    private boolean isDisputed(Refused refused, long line) {
        DecodedEvent event = refused.event();
        if (!second.isThere() || EventReader.isDetailed(event.event()) || EventReader.isPartial(event.event()) || event.plans().isEmpty()) {
            return false;
        }
        EventReader reader = search.reader();
        if (reader.sends().hasRefused(event.event())) {
            // Both evaluators allow the step. Its messages are wrong, and the second judge does not look at those.
            return false;
        }
        return withOldValues(event, reader.fitting(event, refused.from(), line), line).stream().limit(MOST_ASKED).anyMatch(state -> {
            State given = reader.given(state, event.event(), event.node(), line);
            return Arrays.stream(reader.logged(state, event.event(), event.node(), line)).noneMatch(Partial.class::isInstance)
                    && event.plans().stream()
                            .anyMatch(plan -> second.allows(plan, event.event().action(), reader.arguments(event, plan), state, given));
        });
    }
}
