package tlc2.value.impl;

import java.io.IOException;
import java.util.Arrays;
import tlc2.module.Integers;
import tlc2.output.EC;
import tlc2.tool.EvalControl;
import tlc2.tool.EvalException;
import tlc2.tool.TLCStateFun;
import tlc2.util.FP64;
import tlc2.value.Values;
import util.IDataInputStream;
import util.IDataOutputStream;
import util.UniqueString;

/**
 * What methods of TLC's values ask first where TLC does otherwise than TLA+ says. Where a method returns an object, null
 * leaves the rest to TLC. Each belongs to the fault that names it.
 */
public final class RepairedValues {
    /** The byte that stands for any character from this one on, which then follows in full. */
    private static final char WIDE = 0xFF;

    private RepairedValues() {}

    private static boolean hasFrom(char least, String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) >= least) {
                return true;
            }
        }
        return false;
    }

    /** Extends a fingerprint by both bytes of each wide character. Other strings keep the fingerprints that TLC gives them. */
    public static Object fingerprint(long before, String text) {
        if (!hasFrom(WIDE, text)) {
            return null;
        }
        long extended = before;
        for (char character : text.toCharArray()) {
            extended = character < WIDE ? FP64.Extend(extended, character) : FP64.Extend(FP64.Extend(extended, WIDE), (int) character);
        }
        return extended;
    }

    /** Writes one byte for each character, and then the wide characters in full. */
    public static void write(IDataOutputStream out, String text) throws IOException {
        if (!hasFrom(WIDE, text)) {
            out.writeString(text);
            return;
        }
        StringBuilder narrow = new StringBuilder();
        text.chars().forEach(character -> narrow.append((char) Math.min(character, WIDE)));
        out.writeString(narrow.toString());
        for (int character : text.chars().filter(each -> each >= WIDE).toArray()) {
            out.writeInt(character);
        }
    }

    /** Reads what {@link #write} wrote. TLC extends the sign of each byte. */
    public static String read(IDataInputStream in, int length) throws IOException {
        String narrow = in.readString(length);
        if (!hasFrom(WIDE, narrow)) {
            return narrow;
        }
        char[] characters = narrow.toCharArray();
        for (int i = 0; i < characters.length; i++) {
            int lower = characters[i] & WIDE;
            characters[i] = (char) (lower == WIDE ? in.readInt() : lower);
        }
        return new String(characters);
    }

    /** Returns the function as a sequence, its EXCEPTs obeyed. */
    public static Object sequence(FcnLambdaValue function) {
        if (Internals.parameters(function).length() != 1) {
            return null;
        }
        if (function.getDomain() instanceof IntervalValue interval) {
            if (interval.high < interval.low) {
                return TupleValue.EmptyTuple;
            } else if (interval.low != 1) {
                return null;
            }
        }
        // TLC would evaluate all values for the sequence too.
        return Internals.excepts(function) == null ? null : function.toFcnRcd().toTuple();
    }

    /** Returns the function written out, with copies of its EXCEPTs, which TLC uses up. */
    public static Object writtenOut(FcnLambdaValue function) {
        if (function.fcnRcd != null || Internals.excepts(function) == null) {
            return null;
        }
        FcnLambdaValue bare = new FcnLambdaValue(function);
        Internals.forgetExcepts(bare);
        Value written = bare.toFcnRcd();
        for (ValueExcept except : Internals.excepts(function)) {
            written = written.takeExcept(new ValueExcept(except, except.idx));
        }
        function.fcnRcd = (FcnRcdValue) written.toFcnRcd();
        return function.fcnRcd;
    }

    /**
     * Returns whether a value is a lazy function whose body may stand for its application in an initial predicate or an action. If not, TLC
     * applies it like any other function.
     */
    public static boolean isGivenByItsBody(Object value) {
        return value instanceof FcnLambdaValue function && Internals.excepts(function) == null && !Internals.isPrimed(function);
    }

    /** Returns the quotient as the module Integers has it, which extends Naturals and so has the same operator. */
    public static Object quotient(IntValue dividend, IntValue divisor) {
        return Integers.Divide(dividend, divisor);
    }

    /** Refuses a string in the place of a sequence: TLA+ does not say what its characters are. */
    public static Value noSequence(StringValue string) {
        return null;
    }

    /** Refuses the first character of a string. */
    public static Object noHead(Value sequence) {
        if (sequence instanceof StringValue) {
            throw new EvalException(EC.TLC_MODULE_ONE_ARGUMENT_ERROR, new String[] {"Head", "sequence",
                    Values.ppr(sequence.toString())});
        }
        return null;
    }

    /** Refuses to append to a string. */
    public static Object noAppend(Value sequence, Value last) {
        if (sequence instanceof StringValue) {
            throw new EvalException(EC.TLC_MODULE_EVALUATING, new String[] {"Append(s, v)", "sequence",
                    Values.ppr(sequence.toString())});
        }
        return null;
    }

    /** Returns whether sets of functions are the same, where one is over the empty set or into it. */
    public static Object sameFunctionSets(SetOfFcnsValue functions, Object other) {
        if (!(other instanceof SetOfFcnsValue others)) {
            return null;
        }
        boolean fromNone = isEmpty(functions.domain);
        boolean othersFromNone = isEmpty(others.domain);
        boolean intoNone = isEmpty(functions.range);
        boolean othersIntoNone = isEmpty(others.range);
        if (fromNone || othersFromNone) {
            // One element, the empty function; a set into the empty set from another one has none.
            return fromNone && othersFromNone;
        }
        return intoNone || othersIntoNone ? (Object) (intoNone && othersIntoNone) : null;
    }

    /** Returns whether the set of functions has no or one element, whatever else it is made of. */
    public static Object fewFunctions(SetOfFcnsValue functions) {
        return isEmpty(functions.domain) || isEmpty(functions.range)
                || !functions.domain.isFinite() && isSingleton(functions.range) ? true : null;
    }

    /** Returns whether there is no such record. */
    public static Object fewRecords(SetOfRcdsValue records) {
        return Arrays.stream(records.values).anyMatch(RepairedValues::isEmpty) ? true : null;
    }

    /** Returns whether there is no such tuple. */
    public static Object fewTuples(SetOfTuplesValue tuples) {
        return Arrays.stream(tuples.sets).anyMatch(RepairedValues::isEmpty) ? true : null;
    }

    private static boolean isEmpty(Value set) {
        if (set instanceof IntervalValue interval) {
            return interval.high < interval.low;
        }
        return isEnumerated(set) && ((Enumerable) set).elements().nextElement() == null;
    }

    private static boolean isSingleton(Value set) {
        return isEnumerated(set) && set.size() == 1;
    }

    private static boolean isEnumerated(Value set) {
        return set instanceof SetEnumValue || set instanceof IntervalValue
                || set instanceof EnumerableValue && set.isFinite();
    }

    /** Puts the function in order, so that it and its copy do not exchange the values of one another. */
    public static Object inOrder(FcnRcdValue function) {
        function.normalize();
        return null;
    }

    /** Returns whether functions are the same; false where the domains differ, whatever the values are. */
    public static Object sameFunctions(FcnRcdValue function, Object other) {
        if (!(other instanceof Value value) || !(value.toFcnRcd() instanceof FcnRcdValue another)) {
            return null;
        }
        int length = function.values.length;
        if (length != another.values.length) {
            return false;
        }
        function.normalize();
        another.normalize();
        return length == 0 || sameDomain(function, another) && same(function.values, another.values);
    }

    private static boolean sameDomain(FcnRcdValue function, FcnRcdValue another) {
        if (function.intv != null && another.intv != null) {
            return function.intv.low == another.intv.low;
        } else if (function.intv == null && another.intv == null) {
            return function.domain == another.domain || same(function.domain, another.domain);
        }
        for (int i = 0; i < function.values.length; i++) {
            if (!argument(function, i).equals(argument(another, i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean same(Value[] values, Value[] others) {
        for (int i = 0; i < values.length; i++) {
            if (!values[i].equals(others[i])) {
                return false;
            }
        }
        return true;
    }

    private static Value argument(FcnRcdValue function, int index) {
        return function.intv == null ? function.domain[index] : IntValue.gen(function.intv.low + index);
    }

    /** Returns whether records are the same; false where the names of the fields differ, whatever the values are. */
    public static Object sameRecords(RecordValue record, Object other) {
        if (!(other instanceof Value value) || !(value.toRcd() instanceof RecordValue another)) {
            return null;
        }
        if (record.names.length != another.names.length) {
            return false;
        }
        record.normalize();
        another.normalize();
        return sameNames(record.names, another.names) && same(record.values, another.values);
    }

    /** Strings are unique by their numbers: one that comes back from TLC's queue on the disk is another object. */
    private static boolean sameNames(UniqueString[] names, UniqueString[] others) {
        for (int i = 0; i < names.length; i++) {
            if (!names[i].equals(others[i])) {
                return false;
            }
        }
        return true;
    }

    /** Compares functions in TLC's order, if one or both are over intervals; integers are compared and not subtracted. */
    public static Object order(FcnRcdValue function, Object other) {
        if (!(other instanceof Value value) || !(value.toFcnRcd() instanceof FcnRcdValue another)
                || function.intv == null && another.intv == null) {
            return null;
        }
        function.normalize();
        another.normalize();
        int length = function.values.length;
        if (length != another.values.length) {
            return Integer.compare(length, another.values.length);
        }
        for (int i = 0; i < length; i++) {
            int order = argument(function, i).compareTo(argument(another, i));
            if (order == 0) {
                order = function.values[i].compareTo(another.values[i]);
            }
            if (order != 0) {
                return order;
            }
        }
        return 0;
    }

    private static boolean endsLast(IntervalValue interval) {
        return interval.high == Integer.MAX_VALUE && interval.low <= interval.high;
    }

    /** Returns the elements of an interval up to the greatest integer. */
    public static Object elements(IntervalValue interval) {
        return endsLast(interval) ? new LastElements(interval) : null;
    }

    /** Counts further than an int can. */
    private static final class LastElements implements ValueEnumeration {
        private final IntervalValue interval;
        private long next;

        LastElements(IntervalValue interval) {
            this.interval = interval;
            next = interval.low;
        }

        @Override
        public void reset() {
            next = interval.low;
        }

        @Override
        public Value nextElement() {
            return next <= interval.high ? IntValue.gen((int) next++) : null;
        }
    }

    /** Returns the difference with an interval up to the greatest integer. */
    public static Object difference(IntervalValue interval, Value other) {
        return endsLast(interval) ? ((SetEnumValue) interval.toSetEnum()).diff(other) : null;
    }

    /** Returns the intersection with an interval up to the greatest integer. */
    public static Object intersection(IntervalValue interval, Value other) {
        return endsLast(interval) ? ((SetEnumValue) interval.toSetEnum()).cap(other) : null;
    }

    /** Returns the union with an interval up to the greatest integer. */
    public static Object union(IntervalValue interval, Value other) {
        return endsLast(interval) ? ((SetEnumValue) interval.toSetEnum()).cup(other) : null;
    }

    /** Returns the fingerprint of an interval up to the greatest integer. */
    public static Object fingerprint(IntervalValue interval, long fingerprint) {
        return endsLast(interval) ? interval.toSetEnum().fingerPrint(fingerprint) : null;
    }

    /** Returns an enumeration of the subsets of the empty set, which is its only one; null for the subsets of any other set. */
    public static Object subsetsOfNothing(SubsetValue subsets) {
        return subsets.set.size() == 0 ? onlyTheEmptySet() : null;
    }

    /** Returns an enumeration of the subsets without elements, of which there is one; null for the subsets of any other size. */
    public static Object subsetsWithNothing(SubsetValue subsets, int size) {
        return size == 0 ? onlyTheEmptySet() : null;
    }

    private static ValueEnumeration onlyTheEmptySet() {
        return new SetEnumValue(new Value[] {new SetEnumValue()}, true).elements();
    }

    /**
     * Returns the arguments of a function where some set has several names. For a tuple of names after these TLC takes the set by the
     * number of the binding, and means that of the argument.
     */
    public static Object arguments(FcnParams parameters) {
        if (parameters.argLen == parameters.domains.length) {
            return null;
        }
        Value[] sets = new Value[parameters.argLen];
        int next = 0;
        for (int i = 0; i < parameters.domains.length; i++) {
            int end = next + (parameters.isTuples[i] ? 1 : parameters.formals[i].length);
            Arrays.fill(sets, next, end, parameters.domains[i]);
            next = end;
        }
        return new SetOfTuplesValue(sets).elements();
    }

    /** Ends the evaluation if a bag has more elements than TLC's integers can count. */
    public static Object countable(Value bag) {
        countable("BagCardinality", copies(bag));
        return null;
    }

    /** Ends the evaluation if two bags may have more copies of an element than TLC's integers can count. */
    public static Object countable(Value bag, Value other) {
        countable("(+)", copies(bag) + copies(other));
        return null;
    }

    /** Ends the evaluation if the bags in a set may have more copies of an element than TLC's integers can count. */
    public static Object countableInAll(Value bags) {
        if (bags.toSetEnum() instanceof SetEnumValue all) {
            all.normalize();
            long copies = 0;
            for (int i = 0; i < all.elems.size(); i++) {
                copies += copies(all.elems.elementAt(i));
            }
            countable("BagUnion", copies);
        }
        return null;
    }

    /** Ends the evaluation if an operator may make more copies of an element than TLC's integers can count. */
    public static Object countableImage(Value operator, Value bag) {
        countable("BagOfAll", copies(bag));
        return null;
    }

    private static long copies(Value bag) {
        long copies = 0;
        if (bag.toFcnRcd() instanceof FcnRcdValue function) {
            for (Value value : function.values) {
                copies += value instanceof IntValue number ? Math.abs((long) number.val) : 0;
            }
        }
        return copies;
    }

    private static void countable(String operator, long copies) {
        if (copies > Integer.MAX_VALUE) {
            throw new EvalException(EC.TLC_MODULE_OVERFLOW, operator + " of " + copies + " elements");
        }
    }

    /** Returns whether an element is in the domain of a bag. */
    public static Object isInBag(Value element, Value bag) {
        return bag.toFcnRcd() instanceof FcnRcdValue function ? truth(function.select(element) != null) : null;
    }

    /** Returns whether the domain of a bag is within that of another one, which has as many copies of each element. */
    public static Object isSubBag(Value some, Value all) {
        if (!(some.toFcnRcd() instanceof FcnRcdValue part) || !(all.toFcnRcd() instanceof FcnRcdValue whole)) {
            return null;
        }
        Value[] copies = new Value[part.values.length];
        for (int i = 0; i < copies.length; i++) {
            copies[i] = whole.select(argument(part, i));
            if (copies[i] == null) {
                return BoolValue.ValFalse;
            }
        }
        for (int i = 0; i < copies.length; i++) {
            if (!(part.values[i] instanceof IntValue few) || !(copies[i] instanceof IntValue many)) {
                return null;
            } else if (few.val > many.val) {
                return BoolValue.ValFalse;
            }
        }
        return BoolValue.ValTrue;
    }

    private static BoolValue truth(boolean value) {
        return value ? BoolValue.ValTrue : BoolValue.ValFalse;
    }

    /** Returns TRUE for the empty string, which is the empty bag. TLA+ does not say what the characters of others are. */
    public static Object isBagOfCharacters(Value value) {
        if (!(value instanceof StringValue string)) {
            return null;
        } else if (string.length() > 0) {
            throw new EvalException(EC.TLC_MODULE_ONE_ARGUMENT_ERROR, new String[] {"IsABag", "bag", Values.ppr(string.toString())});
        }
        return BoolValue.ValTrue;
    }

    /** Returns the set of the empty sequence, if there are no elements for others. */
    public static Object sequencesOfNothing(Value elements) {
        return isEmpty(elements) ? new SetEnumValue(new Value[] {TupleValue.EmptyTuple}, true) : null;
    }

    /** Returns a function over an interval with one update, as EXCEPT makes it. */
    public static Object exceptOnInterval(FcnRcdValue function, ValueExcept except) {
        if (function.intv == null || except.idx >= except.path.length
                || !(except.path[except.idx] instanceof IntValue argument)) {
            return null;
        }
        if (argument.val < function.intv.low || argument.val > function.intv.high) {
            return function;
        }
        Value[] values = function.values.clone();
        int index = argument.val - function.intv.low;
        except.idx++;
        values[index] = values[index].takeExcept(except);
        return new FcnRcdValue(function.intv, values);
    }

    /** Returns the operator applied as inside of ENABLED, if that is where it was made. */
    public static Object insideOfEnabled(OpLambdaValue operator, Value[] arguments, int control) {
        return operator.pstate instanceof TLCStateFun && !EvalControl.isEnabled(control)
                ? Internals.apply(operator, arguments, EvalControl.setEnabled(control)) : null;
    }
}
