package dev.synod.engine.value;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * TLC's order of values, in which CHOOSE takes the first candidate. Strings and model values are ordered by their first occurrence. Sets
 * are ordered by size and then by elements, and functions by the size of their domain and then by each argument and its value in turn.
 * That is the order of the bundled TLC 2.18. Later releases compare whole domains before any value, and so does {@link #sorted}.
 */
@NullMarked
public final class Order implements Comparator<Value> {
    private final boolean domainsFirst;
    private boolean guessed;
    private boolean comparedDomains;

    /** Creates the order of CHOOSE. */
    public Order() {
        this(false);
    }

    Order(boolean domainsFirst) {
        this.domainsFirst = domainsFirst;
    }

    /** Returns the elements of a set for display and enumeration, in which records with the same fields stay together. */
    public static List<Value> sorted(SetValue set) {
        return new Order(true).sort(set);
    }

    /** Returns the elements of a set in this order. */
    public List<Value> sort(SetValue set) {
        return Arrays.asList(elements(set.explicit()).clone());
    }

    /** Returns the elements in the order in which the bundled TLC tries them. The array must not be changed. */
    public static Value[] of(ArraySet set) {
        return set.size() < 2 ? set.elements : remembered(set).elements();
    }

    /** Returns whether that order is the same in all runs and releases of TLC. */
    public static boolean isCertain(ArraySet set) {
        return set.size() < 2 || remembered(set).isCertain();
    }

    private static ArraySet.Sorted remembered(ArraySet set) {
        ArraySet.Sorted known = set.sorted;
        if (known == null) {
            Order order = new Order();
            known = new ArraySet.Sorted(order.sortedCopy(set), order.guessed, order.comparedDomains);
            set.sorted = known;
        }
        return known;
    }

    private Value[] sortedCopy(ArraySet set) {
        Value[] all = set.elements.clone();
        Arrays.sort(all, this);
        return all;
    }

    private Value[] elements(ArraySet set) {
        if (domainsFirst) {
            return sortedCopy(set);
        }
        ArraySet.Sorted known = remembered(set);
        guessed |= known.guessed();
        comparedDomains |= known.comparedDomains();
        return known.elements();
    }

    /** Returns whether a comparison has met two strings whose order in TLC depends on the run. They are ordered alphabetically. */
    public boolean hasGuessed() {
        return guessed;
    }

    /** Returns whether a comparison has met functions with different domains, which releases order differently. */
    boolean hasComparedDomains() {
        return comparedDomains;
    }

    @Override
    public int compare(Value a, Value b) {
        if (a.kind() != b.kind()) {
            return a.kind().compareTo(b.kind());
        } else if (a instanceof IntValue number) {
            return number.compare((IntValue) b);
        } else if (a instanceof BoolValue bool) {
            return Boolean.compare(bool.value(), ((BoolValue) b).value());
        } else if (a instanceof Atom left && b instanceof Atom right) {
            if (left.rank() != right.rank()) {
                return left.equals(right) ? 0 : Integer.compare(left.rank(), right.rank());
            }
            guessed |= !left.equals(right);
            return left.text().compareTo(right.text());
        } else if (a.equals(b)) {
            return 0;
        }
        return a instanceof SetValue set ? sets(set, (SetValue) b) : functions((FunctionValue) a, (FunctionValue) b);
    }

    private int sets(SetValue a, SetValue b) {
        if (!a.isEnumerable() || !b.isEnumerable()) {
            guessed = true;
            return a.isEnumerable() == b.isEnumerable() ? a.toString().compareTo(b.toString()) : a.isEnumerable() ? -1 : 1;
        }
        int bySize = a.cardinality().compare(b.cardinality());
        return bySize != 0 ? bySize : lists(elements(a.explicit()), elements(b.explicit()));
    }

    private int functions(FunctionValue a, FunctionValue b) {
        if (a instanceof TupleValue left && b instanceof TupleValue right) {
            return left.size() != right.size() ? Integer.compare(left.size(), right.size()) : lists(left.values(), right.values());
        }
        if (!a.domain().equals(b.domain())) {
            comparedDomains = true;
            return !domainsFirst && a.domain().isEnumerable() && b.domain().isEnumerable() ? entries(a, b)
                    : compare(a.domain(), b.domain());
        }
        ArraySet.Sorted keys = remembered(a.keys());
        if (keys.isCertain()) {
            int result = 0;
            for (int i = 0; result == 0 && i < keys.elements().length; i++) {
                result = compare(a.apply(keys.elements()[i]), b.apply(keys.elements()[i]));
            }
            return result;
        }
        // An uncertain order matters only among the arguments at which the functions differ.
        Value first = null;
        for (Value key : a.keys().elements) {
            if (!a.apply(key).equals(b.apply(key)) && (first == null || compare(key, first) < 0)) {
                first = key;
            }
        }
        return first == null ? 0 : compare(a.apply(first), b.apply(first));
    }

    private int entries(FunctionValue a, FunctionValue b) {
        int result = a.domain().cardinality().compare(b.domain().cardinality());
        if (result != 0) {
            return result;
        }
        Value[] left = elements(a.keys());
        Value[] right = elements(b.keys());
        for (int i = 0; result == 0 && i < left.length; i++) {
            int byKey = compare(left[i], right[i]);
            result = byKey != 0 ? byKey : compare(a.apply(left[i]), b.apply(right[i]));
        }
        return result;
    }

    private int lists(Value[] a, Value[] b) {
        int result = 0;
        for (int i = 0; result == 0 && i < a.length; i++) {
            result = compare(a[i], b[i]);
        }
        return result;
    }
}
