package dev.synod.replay.explanation;

import dev.synod.engine.State;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.replay.result.Attempt;
import dev.synod.replay.result.Divergence;
import dev.synod.replay.search.DecodedEvent;
import dev.synod.replay.search.Tables;
import dev.synod.replay.specification.LoadedSpecification;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Explains that an event finds a row with another value than the trace has left. */
@NullMarked
public record WrongOldValue(LoadedSpecification specification, Tables tables) {
    /** Takes the states before the event, none of which has its old values. */
    public Divergence explain(DecodedEvent event, List<State> states, long line) {
        State state = states.get(0);
        Tables.Mismatch wrong = Objects.requireNonNull(tables.mismatch(state, event.event(), line));
        String row = wrong.variable().name() + "[" + ValueText.brief(wrong.key()) + "]";
        // With both values in the claim, minimising cannot replace this mismatch by one that it has caused itself.
        String claim = "the old value of " + row + ", " + shown(wrong.logged()) + ", is its last logged value, " + shown(wrong.actual());
        Plan plan = event.plans().get(0);
        Attempt attempt = new Attempt(plan.disjunct().name(), Map.of(), claim, specification.location(plan.disjunct().body()),
                "a change was logged but not saved, or saved but not logged, or the read is stale"
                        + (tables.startIsKnown(wrong.variable()) ? "; or the table did not start in its initial state" : ""),
                List.of(), List.of(), 0);
        Map<String, String> before = new LinkedHashMap<>();
        specification.variables().forEach((name, variable) -> before.put(name, ValueText.brief(state.get(variable))));
        return new Divergence(event.event(), line, List.of(attempt), states.size(), states.size(), before, List.of(),
                new Divergence.Enabled(List.of(), 0, List.of(), true));
    }

    private static String shown(@Nullable Value value) {
        return value == null ? "no row" : ValueText.brief(value);
    }
}
