package dev.synod.junit.model;

import dev.synod.engine.State;
import dev.synod.engine.value.EvalException;
import dev.synod.junit.model.Transitions.Outcome;
import dev.synod.runtime.system.Chance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the calls of one walk. Each walk weighs the actions differently, so that some fill a queue and others drain it. Calls that undo
 * the walk's progress or lead into a dead end are rare, unless the user has weighted their action.
 */
@NullMarked
final class RandomCalls {
    /** The mean of the random weights 1, 2, 4 and 8. */
    private static final double MEAN = 3.75;
    private static final int TICKETS = 1 << 30;
    private static final double RESET = 0.25;
    private static final double DEAD_END = 0.02;
    /** The share of walks that go on in a final state, where the object may have state that the specification lacks, such as a cache. */
    private static final double STAYING = 0.05;
    /** The share of calls that must be refused, where there are any. */
    private static final double DISABLED = 0.25;
    /** The most states of a dead end. */
    private static final int FEW = 8;

    private final DrivenModel model;
    private final Chance chance;
    private final Map<String, Double> weights = new HashMap<>();
    private @Nullable Set<State> first;
    private int idle;
    /** The disabled calls that are left to make at the end of the walk; null before the end. */
    private @Nullable List<Call> last;

    RandomCalls(DrivenModel model, Chance chance) {
        this.model = model;
        this.chance = chance;
    }

    /** Returns the next call, which is enabled or one of those that the driver must refuse; null at the end of the walk. */
    @Nullable Call next(Collection<State> states, List<Call> refusable) {
        if (last == null) {
            Call call = !refusable.isEmpty() && chance.happens(DISABLED) ? among(refusable) : enabled(states);
            if (call != null) {
                return call;
            }
            last = new ArrayList<>(refusable);
        }
        last.retainAll(refusable);
        return last.isEmpty() ? null : last.remove(chance.below(last.size()));
    }

    /** Returns an enabled call, or null if there is none, or if the walk has come to a final state and made some calls there. */
    private @Nullable Call enabled(Collection<State> states) {
        List<Call> enabled = model.transitions.enabled(states, true);
        if (enabled.isEmpty()) {
            return null;
        } else if (states.isEmpty()) {
            return enabled.get(chance.below(enabled.size()));
        }
        first = first == null ? Set.copyOf(states) : first;
        if (!first.equals(Set.copyOf(states)) && isFinal(states)
                && idle++ == 2 * enabled.stream().map(Call::action).distinct().count() && !chance.happens(STAYING)) {
            return null;
        }
        Call call = among(enabled);
        while (model.driver.weight(call.action()).isEmpty() && enabled.size() > 1 && !chance.happens(appeal(states, call))) {
            call = among(enabled);
        }
        return call;
    }

    private boolean isFinal(Collection<State> states) {
        return states.stream().allMatch(state -> model.transitions.isExact(state) && successors(state).allMatch(state::equals));
    }

    /** Returns the probability with which a chosen call is made. */
    private double appeal(Collection<State> states, Call call) {
        List<State> after = model.transitions.outcomes(states, call).stream().map(Outcome::state).toList();
        if (after.stream().anyMatch(states::contains)) {
            return 1;
        } else if (after.stream().allMatch(model.transitions::isInitial)) {
            return RESET;
        }
        return isDeadEnd(after, states) && !isDeadEnd(states, Set.of()) ? DEAD_END : 1;
    }

    /** Returns whether only a few states can be reached from some states, and none of the others. */
    private boolean isDeadEnd(Collection<State> start, Collection<State> others) {
        List<State> reached = new ArrayList<>(start.stream().distinct().limit(FEW + 1).toList());
        try {
            for (int i = 0; i < reached.size() && reached.size() <= FEW; i++) {
                if (others.contains(reached.get(i))) {
                    return false;
                }
                reached.addAll(successors(reached.get(i)).distinct().filter(state -> !reached.contains(state)).limit(FEW).toList());
            }
        } catch (EvalException e) {
            // It is reported if a run gets there.
            return false;
        }
        return reached.size() <= FEW;
    }

    private Stream<State> successors(State state) {
        Transitions.Steps steps = model.transitions.from(state);
        return Stream.concat(steps.hidden().stream(),
                steps.calls().values().stream().flatMap(Set::stream).filter(Outcome::inModel).map(Outcome::state));
    }

    /** Chooses an action, and then its arguments. */
    Call among(List<Call> calls) {
        Map<String, List<Call>> byAction = calls.stream()
                .collect(Collectors.groupingBy(Call::action, LinkedHashMap::new, Collectors.toList()));
        double ticket = byAction.keySet().stream().mapToDouble(this::weight).sum() * chance.below(TICKETS) / TICKETS;
        List<Call> chosen = calls;
        for (Map.Entry<String, List<Call>> action : byAction.entrySet()) {
            chosen = action.getValue();
            ticket -= weight(action.getKey());
            if (ticket < 0) {
                break;
            }
        }
        return chosen.get(chance.below(chosen.size()));
    }

    private double weight(String action) {
        return weights.computeIfAbsent(action, key -> model.driver.weight(key).orElseGet(() -> (1 << chance.below(4)) / MEAN));
    }
}
