package dev.synod.engine.compile;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.Order;
import dev.synod.engine.value.OrderedSearch;
import dev.synod.engine.value.Release;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.spec.resolved.Position;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Evaluates CHOOSE: the first candidate in TLC's {@link Order}. */
@NullMarked
final class Choosing {
    /** Sorting a larger set may cost more than testing all of its elements. */
    private static final int LARGEST_SORTED = 16;

    private Choosing() {
    }

    static Value choose(Frame f, SetValue set, Unit.Pattern pattern, Term body, Position at, Atoms atoms) {
        Predicate<Value> holds = element -> {
            f.watch.tick();
            pattern.bind(f, element);
            return body.test(f);
        };
        try {
            boolean stops = stopsAtFirst(f.watch, set) && !atoms.modelValueOrder().needsCandidates(set);
            Value chosen = stops ? first(set, holds) : least(f, set, holds, at, atoms);
            if (chosen == null) {
                throw new EvalException.Undefined("no element of " + ValueText.brief(set) + " satisfies the condition of CHOOSE");
            }
            return chosen;
        } catch (EvalException e) {
            throw e.at(at);
        }
    }

    /** Returns whether the order is cheap and certain, and nobody needs to know of a second candidate. */
    private static boolean stopsAtFirst(Watch watch, SetValue set) {
        return watch.mayRemember() && set instanceof ArraySet few && few.size() <= LARGEST_SORTED ? Order.isCertain(few)
                : Sets.isAscending(set) && (!watch.isThorough() || Sets.staysLazy(set));
    }

    private static @Nullable Value first(SetValue set, Predicate<Value> holds) {
        Value[] last = new Value[1];
        return OrderedSearch.anyMatch(set, element -> {
            last[0] = element;
            return holds.test(element);
        }) ? last[0] : null;
    }

    /** An element for which the condition fails counts as a candidate: TLC would fail there unless it has chosen before. */
    private static @Nullable Value least(Frame f, SetValue set, Predicate<Value> holds, Position at, Atoms atoms) {
        List<Value> candidates = new ArrayList<>();
        Map<Value, EvalException> failures = new HashMap<>(0);
        set.forEach(element -> {
            try {
                if (holds.test(element)) {
                    candidates.add(element);
                }
            } catch (EvalException e) {
                candidates.add(element);
                failures.put(element, e);
            }
        });
        if (candidates.isEmpty()) {
            return null;
        }
        atoms.modelValueOrder().noteChoice(candidates);
        Release release = atoms.release();
        Order order = release.order();
        Value chosen = Collections.min(candidates, order);
        if (order.hasGuessed()) {
            Order again = release.order();
            candidates.forEach(other -> again.compare(chosen, other));
            if (again.hasGuessed()) {
                throw new EvalException.UndeterminedChoice();
            }
        }
        release.compare(order, chosen, other -> Collections.min(candidates, other));
        EvalException failure = failures.isEmpty() ? null : failures.get(chosen);
        if (failure != null) {
            throw failure;
        } else if (candidates.size() > 1) {
            f.watch.note(new Watch.Choice(at, set, false));
        }
        return chosen;
    }
}
