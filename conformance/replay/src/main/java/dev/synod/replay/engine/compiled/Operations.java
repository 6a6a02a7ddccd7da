package dev.synod.replay.engine.compiled;

import tlc2.tool.EvalControl;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.EnumerableValue;
import tlc2.value.impl.FcnLambdaValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.Reducible;
import tlc2.value.impl.SetCapValue;
import tlc2.value.impl.SetCupValue;
import tlc2.value.impl.SetDiffValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetOfFcnsValue;
import tlc2.value.impl.SetOfRcdsValue;
import tlc2.value.impl.SetOfTuplesValue;
import tlc2.value.impl.SetPredValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.SubsetValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueEnumeration;
import tlc2.value.impl.ValueVec;
import util.UniqueString;

/**
 * Operators on TLC's values: direct ways for the frequent cases, and TLC's own for all others. The four kinds of functions are
 * named one by one, since the interface that they share has another name in newer releases.
 */
final class Operations {
    /** The most elements of a set that TLC would not go through. */
    private static final int MOST_FILTERED = 1 << 12;

    private Operations() {}

    static Value of(boolean truth) {
        return truth ? BoolValue.ValTrue : BoolValue.ValFalse;
    }

    static boolean truth(Value value) {
        if (value instanceof BoolValue truth) {
            return truth.val;
        }
        throw Undecided.HERE;
    }

    static int number(Value value) {
        if (value instanceof IntValue number) {
            return number.val;
        }
        throw Undecided.HERE;
    }

    static boolean same(Value a, Value b) {
        if (a == b) {
            return true;
        } else if (a instanceof IntValue i && b instanceof IntValue j) {
            return i.val == j.val;
        } else if (a instanceof StringValue s && b instanceof StringValue t) {
            return s.val.equals(t.val);
        }
        return a.equals(b);
    }

    /** Returns a function's value at an argument of its domain. */
    static Value apply(Value function, Value argument) {
        if (function instanceof FcnRcdValue table) {
            return table.values[index(table, argument)];
        } else if (function instanceof RecordValue rec) {
            return there(rec.apply(argument, EvalControl.Clear));
        } else if (function instanceof TupleValue tuple) {
            return there(tuple.apply(argument, EvalControl.Clear));
        } else if (function instanceof FcnLambdaValue formula) {
            return there(formula.apply(argument, EvalControl.Clear));
        }
        throw Undecided.HERE;
    }

    /** Returns the place of an argument in a table. */
    static int index(FcnRcdValue table, Value argument) {
        Value[] domain = table.domain;
        if (domain == null) {
            int place = number(argument) - table.intv.low;
            if (number(argument) >= table.intv.low && place >= 0 && place < table.values.length) {
                return place;
            }
            throw Undecided.HERE;
        }
        if (argument instanceof IntValue wanted && domain.length > 0 && domain[0] instanceof IntValue first) {
            int place = wanted.val - first.val;
            if (place >= 0 && place < domain.length && domain[place] instanceof IntValue there && there.val == wanted.val) {
                return place;
            }
        }
        for (int i = 0; i < domain.length; i++) {
            if (same(domain[i], argument)) {
                return i;
            }
        }
        throw Undecided.HERE;
    }

    private static Value there(Value value) {
        if (value == null) {
            throw Undecided.HERE;
        }
        return value;
    }

    static Value field(Value rec, UniqueString name) {
        if (rec instanceof RecordValue known) {
            UniqueString[] names = known.names;
            for (int i = 0; i < names.length; i++) {
                if (names[i].equals(name)) {
                    return known.values[i];
                }
            }
        }
        throw Undecided.HERE;
    }

    /** Returns a table with another value at one place. */
    static Value except(FcnRcdValue table, int place, Value value) {
        Value[] values = table.values.clone();
        values[place] = value;
        return table.domain == null ? new FcnRcdValue(table.intv, values) : new FcnRcdValue(table.domain, values, true);
    }

    /** Returns whether a function equals another one with one value replaced, without building that. */
    static boolean isExcept(FcnRcdValue after, FcnRcdValue table, int place, Value value) {
        for (int i = 0; i < table.values.length; i++) {
            if (i != place && after.values[i] != table.values[i] && !same(after.values[i], table.values[i])) {
                return false;
            }
        }
        return same(after.values[place], value);
    }

    /** Returns whether two tables are seen at once to have the same arguments at the same places. */
    static boolean isAlike(FcnRcdValue a, FcnRcdValue b) {
        return a.domain == null ? b.domain == null && a.intv.low == b.intv.low && a.values.length == b.values.length
                : a.domain == b.domain;
    }

    static boolean contains(Value set, Value element) {
        return set.member(element);
    }

    static boolean isSubset(Value some, Value all) {
        return truth(set(some).isSubsetEq(all));
    }

    static Enumerable set(Value value) {
        if (value instanceof Enumerable set) {
            return set;
        }
        throw Undecided.HERE;
    }

    static ValueEnumeration elements(Value value) {
        if (!value.isFinite()) {
            throw Undecided.HERE;
        }
        return set(value).elements();
    }

    /**
     * Returns the elements of a set that is filtered. TLC goes through few kinds of sets for that, and asks the others for single elements
     * later, so that they may be large.
     */
    static ValueEnumeration filtered(Value value) {
        if (!isSmall(value)) {
            throw Undecided.HERE;
        }
        return elements(value);
    }

    private static boolean isSmall(Value set) {
        if (set instanceof SetCapValue both) {
            return isSmall(both.set1) && isSmall(both.set2);
        } else if (set instanceof SetCupValue either) {
            return isSmall(either.set1) && isSmall(either.set2);
        } else if (set instanceof SetDiffValue less) {
            return isSmall(less.set1) && isSmall(less.set2);
        } else if (set instanceof SetPredValue some) {
            return isSmall(some.inVal);
        }
        // Of the others TLC knows the size without going through them, or has gone through them.
        return set instanceof Reducible || !(set instanceof SubsetValue) && !(set instanceof SetOfFcnsValue)
                && !(set instanceof SetOfRcdsValue) && !(set instanceof SetOfTuplesValue) || ((EnumerableValue) set).size() <= MOST_FILTERED;
    }

    /** Returns the elements in the order in which CHOOSE looks at them. */
    static ValueEnumeration ordered(Value value) {
        if (!value.isFinite()) {
            throw Undecided.HERE;
        }
        Enumerable set = set(value);
        value.normalize();
        return set.elements(Enumerable.Ordering.NORMALIZED);
    }

    static Value intersection(Value left, Value right) {
        return left instanceof Reducible set ? set.cap(right) : right instanceof Reducible set ? set.cap(left)
                : new SetCapValue(left, right);
    }

    static Value difference(Value left, Value right) {
        return left instanceof Reducible set ? set.diff(right) : new SetDiffValue(left, right);
    }

    static Value domain(Value function) {
        if (function instanceof FcnRcdValue table) {
            return table.getDomain();
        } else if (function instanceof RecordValue rec) {
            return rec.getDomain();
        } else if (function instanceof TupleValue tuple) {
            return tuple.getDomain();
        } else if (function instanceof FcnLambdaValue formula) {
            return formula.getDomain();
        }
        throw Undecided.HERE;
    }

    /** Returns the function over a set with these values, in the order in which the set enumerates. */
    static Value function(Value domain, ValueVec arguments, ValueVec values) {
        // TLC itself keeps only sequences by their interval, and some of its methods fail on any other.
        Value function = domain instanceof IntervalValue interval && interval.low == 1 ? new FcnRcdValue(interval, values.toArray())
                : new FcnRcdValue(arguments.toArray(), values.toArray(), false);
        function.normalize();
        return function;
    }

    static Value set(ValueVec elements) {
        return new SetEnumValue(elements, false);
    }
}
