package tlc2.tool.impl;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import tlc2.tool.EvalException;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnLambdaValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetOfFcnsValue;
import tlc2.value.impl.SetOfRcdsValue;
import tlc2.value.impl.SetOfTuplesValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.SubsetValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueEnumeration;
import util.Assert;
import util.UniqueString;

/**
 * Finds strings that occur in neither the specification nor its constants.
 *
 * <p>TLC orders strings by when it first saw them. For these that is the order in which traces, or its own search, happen to bring them up.
 */
@NullMarked
final class LateStrings {
    /** The token of the last string that was interned while the specification was loaded. */
    private final int last = UniqueString.internTbl.toMap().values().stream().mapToInt(UniqueString::getTok).max().orElse(0);

    /** Returns whether a value contains such a string. */
    boolean occurIn(Value value) {
        return !(value instanceof IntValue) && count(value) > 0;
    }

    /** Returns whether the order of two different values can depend on the order of such strings. */
    boolean decideOrder(Value one, Value other) {
        if (one instanceof TupleValue a && other instanceof TupleValue b) {
            return a.elems.length == b.elems.length && decideOrder(a.elems, b.elems);
        } else if (one instanceof RecordValue a && other instanceof RecordValue b && Arrays.equals(a.names, b.names)
                && Arrays.stream(a.names).allMatch(name -> name.getTok() <= last)) {
            return decideOrder(a.values, b.values);
        }
        return count(one, other) > 1;
    }

    /** The first components that differ decide. */
    private boolean decideOrder(Value[] one, Value[] other) {
        for (int i = 0; i < one.length; i++) {
            if (!one[i].equals(other[i])) {
                return decideOrder(one[i], other[i]);
            }
        }
        return false;
    }

    /** Returns how many such strings some values contain, up to two. */
    private int count(Value... values) {
        Set<UniqueString> found = new HashSet<>();
        try {
            collect(values, found);
        } catch (EvalException | Assert.TLCRuntimeException e) {
            // An infinite set, which TLC cannot order either.
            return found.size();
        }
        return found.size();
    }

    private void collect(Value value, Set<UniqueString> found) {
        if (found.size() > 1 || value instanceof IntervalValue) {
            return;
        } else if (value instanceof StringValue string) {
            add(string.val, found);
        } else if (value instanceof RecordValue record) {
            Arrays.stream(record.names).forEach(name -> add(name, found));
            collect(record.values, found);
        } else if (value instanceof TupleValue tuple) {
            collect(tuple.elems, found);
        } else if (value instanceof FcnRcdValue function) {
            collect(function.values, found);
            if (function.domain != null) {
                collect(function.domain, found);
            }
        } else if (value instanceof FcnLambdaValue function) {
            collect(function.toFcnRcd(), found);
        } else if (value instanceof SubsetValue subsets) {
            collect(subsets.set, found);
        } else if (value instanceof SetOfFcnsValue functions) {
            collect(functions.domain, found);
            collect(functions.range, found);
        } else if (value instanceof SetOfRcdsValue records) {
            collect(records.values, found);
        } else if (value instanceof SetOfTuplesValue tuples) {
            collect(tuples.sets, found);
        } else if (value instanceof Enumerable set) {
            ValueEnumeration all = set.elements();
            for (Value element = all.nextElement(); element != null && found.size() < 2; element = all.nextElement()) {
                collect(element, found);
            }
        }
    }

    private void collect(Value[] values, Set<UniqueString> found) {
        for (Value value : values) {
            collect(value, found);
        }
    }

    private void add(UniqueString string, Set<UniqueString> found) {
        if (string.getTok() > last) {
            found.add(string);
        }
    }
}
