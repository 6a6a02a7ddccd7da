package dev.synod.engine.compile;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.Order;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.Value;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Expr;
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
    private static final int SMALL_SET = 16;

    private final Unit.Pattern pattern;
    private final Term body;
    private final boolean wanted;
    private final Position position;
    /** Threads share it without a lock; a lost update only sorts one more set. */
    private int leftToOrder;
    private final int alwaysOrdered;
    private @Nullable Sorted last;

    /** Which sets a model check tries in TLC's order. */
    enum Ordering {
        NONE,
        /** The first ones, and the last of them whenever it comes again, as a constant does. */
        FIRST_SETS,
        /** All small ones, for a tree, whose paths must not depend on when they were learnt. */
        SMALL_SETS
    }

    private record Sorted(ArraySet set, List<Value> elements) {
    }

    /** Takes the value of the body that decides. */
    Quantifier(Unit.Pattern pattern, Term body, boolean wanted, Position position, Ordering ordering) {
        this.pattern = pattern;
        this.body = body;
        this.wanted = wanted;
        this.position = position;
        leftToOrder = ordering == Ordering.FIRST_SETS ? ORDERED_ELEMENTS : 0;
        alwaysOrdered = ordering == Ordering.SMALL_SETS ? SMALL_SET : 0;
    }

    /** Returns the term of a quantifier with several sets. A model check nests the loops as TLC does: at first, or always if reversible. */
    static Term nested(Expr.Bind bind, Term[] sets, Unit.Pattern[] patterns, Term body, boolean reversible) {
        boolean wanted = bind.binder() == Binder.EXISTS;
        Term asWritten = body;
        for (int i = sets.length - 1; i >= 0; i--) {
            asWritten = new Quantifier(patterns[i], asWritten, wanted, bind.position(), Ordering.NONE).over(sets[i]);
        }
        Quantifier innermost = new Quantifier(patterns[0], body, wanted, bind.position(), Ordering.FIRST_SETS);
        Term reversed = innermost.over(sets[0]);
        for (int i = 1; i < sets.length; i++) {
            reversed = new Quantifier(patterns[i], reversed, wanted, bind.position(), Ordering.FIRST_SETS).over(sets[i]);
        }
        return innermost.whileOrdering(sets, reversed, asWritten, reversible ? reversed : asWritten);
    }

    private Term.Guard whileOrdering(Term[] sets, Term reversed, Term asWritten, Term later) {
        return f -> {
            if (!f.watch.isStrict()) {
                return asWritten.test(f);
            } else if (leftToOrder <= 0) {
                return later.test(f);
            }
            leftToOrder--;
            try {
                for (Term set : sets) {
                    if (!SetValue.cast(set.eval(f)).isEnumerable()) {
                        return asWritten.test(f);
                    }
                }
                return reversed.test(f);
            } catch (EvalException e) {
                // A set may be undefined only where an earlier one is empty.
                EvalException failure = recovered(null, e);
                boolean value = asWritten.test(f);
                result(f, true, failure);
                return value;
            }
        };
    }

    /** Returns the term of this quantifier over an ordinary set. */
    Term.Guard over(Term set) {
        return f -> find(f, Sets.forLoop(SetValue.cast(set.eval(f)))) == wanted;
    }

    /** Returns whether an element decides. */
    boolean find(Frame f, SetValue set) {
        if (!(set instanceof ArraySet array)) {
            return findLazily(f, set);
        }
        List<Value> ordered = f.watch.isStrict() ? inTlcOrder(array) : null;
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

    /** Returns null if that is not worth the time. */
    @SuppressWarnings("ReferenceEquality")
    private @Nullable List<Value> inTlcOrder(ArraySet set) {
        Sorted known = last;
        if (known != null && known.set() == set) {
            return known.elements();
        } else if (leftToOrder > 0) {
            leftToOrder -= set.size() + 1;
        } else if (set.size() < 2 || set.size() > alwaysOrdered) {
            return null;
        }
        known = new Sorted(set, new Order().sort(set));
        last = known;
        return known.elements();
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
