package dev.synod.replay.linearize;

import dev.synod.engine.State;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.Value;
import dev.synod.replay.engine.analysis.Separability;
import dev.synod.replay.engine.specification.LoadedSpecification;
import dev.synod.replay.engine.values.TraceValues;
import dev.synod.replay.history.Cell;
import dev.synod.replay.history.History;
import dev.synod.replay.history.Linearizability;
import dev.synod.replay.history.Linearized;
import dev.synod.replay.history.Linearizer;
import dev.synod.replay.history.Parts;
import dev.synod.replay.source.SpecException;
import dev.synod.spec.resolved.Expr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Gives a history to the {@link Linearizer} in the simplest form that its specification allows: key by key, and each key as a {@link Cell}.
 *
 * <p>Both forms leave out the invariants, and so allow at least what the specification does. What they refute is refuted. An order that
 * they find is replayed on the whole specification, and if that fails, the whole is searched.
 */
@NullMarked
final class HistorySearch {
    /**
     * The end of a search.
     *
     * @param failure the part without a linearization; null if there is none
     * @param order   the calls in the order of a linearization, unless there is a failure
     * @param key     the key of that part; null if the history was not split
     */
    record Outcome(Parts.@Nullable Part<State> failure, List<Integer> order, @Nullable Value key) {}

    private final LoadedSpecification specification;
    private final History history;
    private final List<ActionCall> calls;
    private final List<State> initial;
    private final int candidates;
    private @Nullable String missed;

    HistorySearch(LoadedSpecification specification, History history, List<ActionCall> calls, List<State> initial, int candidates) {
        this.specification = specification;
        this.history = history;
        this.calls = calls;
        this.initial = initial;
        this.candidates = candidates;
    }

    /** Returns why the last search may have missed steps, so that its refutation does not count; null if it has not. */
    @Nullable String missed() {
        return calls.stream().anyMatch(call -> call.plans().isEmpty()) ? "calls without a response were left out, because parts of their "
                + "arguments are not known" : missed;
    }

    Outcome run(List<Plan> hidden, List<Expr> invariants) {
        Outcome outcome = hidden.isEmpty() && initial.size() == 1 ? simplified(invariants) : null;
        if (outcome != null) {
            return outcome;
        }
        // Hidden steps may never end, as those of a clock, and a few are often enough.
        for (int reach : hidden.isEmpty() ? List.<Integer>of() : List.of(8, 128)) {
            outcome = whole(hidden, reach, invariants, Math.min(candidates, 10 * reach));
            if (outcome.failure() == null || missed == null && outcome.failure().verdict() instanceof Linearizability.No) {
                return outcome;
            }
        }
        return whole(hidden, ActionCalls.MOST_HIDDEN, invariants, candidates);
    }

    private Outcome whole(List<Plan> hidden, int reach, List<Expr> invariants, int most) {
        missed = null;
        ActionCalls steps = new ActionCalls(specification, initial, calls, hidden, reach, invariants, why -> missed = why);
        Linearizability<State> verdict = new Linearizer<>(history, steps, most).decide();
        return verdict instanceof Linearizability.Yes<State> yes ? new Outcome(null, yes.order().calls(), null)
                : new Outcome(new Parts.Part<>(IntStream.range(0, calls.size()).boxed().toList(), history, verdict), List.of(), null);
    }

    private ActionCalls steps(List<ActionCall> some, List<Expr> invariants) {
        return new ActionCalls(specification, initial, some, List.of(), 0, invariants, why -> missed = why);
    }

    /** Returns null if the whole specification has to be searched. */
    private @Nullable Outcome simplified(List<Expr> invariants) {
        List<Value> keys = history.hasTies() ? List.of() : keys();
        Optional<Cell> only = keys.isEmpty() ? CellAccesses.of(specification, steps(calls, List.of()), history, null) : Optional.empty();
        if (keys.isEmpty() && only.isEmpty()) {
            return null;
        }
        Parts<State> parts;
        try {
            parts = new Parts<>(history, call -> keys.isEmpty() ? "" : keys.get(call), (part, own) -> {
                ActionCalls steps = steps(part.stream().map(calls::get).toList(), List.of());
                return decide(own, steps, keys.isEmpty() ? only : CellAccesses.of(specification, steps, own, keys.get(part.get(0))));
            });
        } catch (EvalException e) {
            // An invariant, or a failure on another key, may keep the whole from getting there.
            return null;
        }
        Parts.Part<State> failure = parts.failure().orElse(null);
        if (failure != null) {
            boolean mayBeEasier = !invariants.isEmpty() && failure.verdict() instanceof Linearizability.Unknown;
            return mayBeEasier ? null : new Outcome(failure, List.of(), keys.isEmpty() ? null : keys.get(failure.lastCall()));
        }
        Linearized<State> order = Linearized.from(initial.get(0));
        for (Parts.Placed<State> step : parts.order()) {
            order = order.then(step.call(), keys.isEmpty() ? step.state() : withEntry(order.state(), keys.get(step.call()), step.state()));
        }
        return new Linearizer<>(history, steps(calls, invariants), candidates).isLinearization(order)
                ? new Outcome(null, order.calls(), null) : null;
    }

    private Linearizability<State> decide(History part, ActionCalls steps, Optional<Cell> cell) {
        Linearizability<Object> coarse = cell.map(simple -> new Linearizer<>(part, simple, candidates).decide()).orElse(null);
        Linearizability<State> verdict = coarse == null ? null : coarse.on(steps);
        verdict = verdict != null ? verdict : new Linearizer<>(part, steps, candidates).decide();
        return verdict instanceof Linearizability.Unknown && coarse instanceof Linearizability.No<Object> no
                ? new Linearizability.No<>(no.event(), List.of()) : verdict;
    }

    /** Returns the key of each call, if each reads and changes the variables only at one of its arguments; otherwise none. */
    private List<Value> keys() {
        Map<List<Object>, Optional<String>> names = new HashMap<>();
        List<Value> keys = new ArrayList<>();
        for (ActionCall call : calls) {
            Optional<String> name = names.computeIfAbsent(List.of(call.action(), call.arguments().keySet()),
                    kind -> call.arguments().keySet().stream().filter(argument -> isKey(call, argument)).findFirst());
            if (name.isEmpty()) {
                return List.of();
            }
            keys.add(Objects.requireNonNull(call.arguments().get(name.get())));
        }
        return keys;
    }

    private boolean isKey(ActionCall call, String argument) {
        try {
            Separability.check(specification, call.plans(), argument);
            return call.plans().stream()
                    .allMatch(plan -> Objects.equals(plan.target(null, argument), plan.target(call.action(), argument)));
        } catch (SpecException e) {
            return false;
        }
    }

    /** Returns a state with the entries that another has at a key. */
    private static State withEntry(State whole, Value key, State part) {
        Value[] values = whole.toArray();
        Value[] others = part.toArray();
        for (int i = 0; i < values.length; i++) {
            Value entry = TraceValues.apply(others[i], key);
            if (entry != null && !entry.equals(TraceValues.apply(values[i], key))) {
                values[i] = FunctionValue.cast(values[i]).with(key, entry);
            }
        }
        return new State(values);
    }
}
