package dev.synod.engine.compile;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.Order;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Position;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The loop of a quantifier over one set. An element for which the body is undefined matters only if no other element decides, so the result
 * does not depend on the order. A model check reports that element, because TLC stops there.
 */
@NullMarked
final class Quantifier {
    /** A model check tries so many elements in TLC's order, so that it meets the errors that TLC meets. Sorting is too slow for all. */
    private static final int ORDERED_ELEMENTS = 20_000;

    private final Unit.Pattern pattern;
    private final Term body;
    private final boolean wanted;
    private final Position position;
    /** Threads share it without a lock; a lost update only sorts one more set. */
    private int leftToOrder;

    /** Takes the value of the body that decides, and whether the loop may spend time on TLC's order. */
    Quantifier(Unit.Pattern pattern, Term body, boolean wanted, Position position, boolean mayOrder) {
        this.pattern = pattern;
        this.body = body;
        this.wanted = wanted;
        this.position = position;
        leftToOrder = mayOrder ? ORDERED_ELEMENTS : 0;
    }

    /** Returns whether an element decides. */
    boolean find(Frame f, SetValue set) {
        if (!(set instanceof ArraySet array)) {
            return findLazily(f, set);
        }
        List<Value> ordered = leftToOrder > 0 && f.watch.isStrict() ? inTlcOrder(array) : null;
        EvalException failure = null;
        f.watch.tick();
        for (int i = 0; i < array.size(); i++) {
            boolean decides = false;
            try {
                pattern.bind(f, ordered == null ? array.get(i) : ordered.get(i));
                decides = body.test(f) == wanted;
            } catch (EvalException e) {
                failure = recovered(failure, e);
            }
            if (decides) {
                return result(f, true, failure);
            }
        }
        return result(f, false, failure);
    }

    private List<Value> inTlcOrder(ArraySet set) {
        leftToOrder -= set.size() + 1;
        return new Order().sort(set);
    }

    private boolean findLazily(Frame f, SetValue set) {
        EvalException[] failure = new EvalException[1];
        boolean found = set.anyMatch(element -> {
            f.watch.tick();
            try {
                pattern.bind(f, element);
                return body.test(f) == wanted;
            } catch (EvalException e) {
                failure[0] = recovered(failure[0], e);
                return false;
            }
        });
        return result(f, found, failure[0]);
    }

    private boolean result(Frame f, boolean found, @Nullable EvalException failure) {
        if (failure != null && !found) {
            throw failure;
        } else if (failure != null && failure.isOfSpecification()) {
            f.watch.noteUndefined(position, failure);
        }
        return found;
    }

    /** Returns the first of two errors. A failed assertion cannot be recovered from, and is thrown. */
    static EvalException recovered(@Nullable EvalException first, EvalException e) {
        if (e instanceof EvalException.FailedAssertion) {
            throw e;
        }
        return first == null ? e : first;
    }
}
