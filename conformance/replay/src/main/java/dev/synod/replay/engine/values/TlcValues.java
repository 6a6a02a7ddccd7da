package dev.synod.replay.engine.values;

import dev.synod.replay.source.SpecException;
import dev.synod.trace.Fields;
import dev.synod.trace.Value.BigInt;
import dev.synod.trace.Value.Bool;
import dev.synod.trace.Value.Except;
import dev.synod.trace.Value.Fun;
import dev.synod.trace.Value.Int;
import dev.synod.trace.Value.Model;
import dev.synod.trace.Value.Null;
import dev.synod.trace.Value.Rec;
import dev.synod.trace.Value.SetOf;
import dev.synod.trace.Value.Str;
import dev.synod.trace.Value.Tup;
import dev.synod.trace.Value.Unlogged;
import dev.synod.trace.Value.Updates;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.FcnLambdaValue;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.LargeSetValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetCapValue;
import tlc2.value.impl.SetCupValue;
import tlc2.value.impl.SetDiffValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetPredValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.UnionValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueEnumeration;
import tlc2.value.impl.ValueVec;
import util.UniqueString;

/** Turns a trace's values into TLC's, and values that TLC computed into the form in which a state keeps them. */
public final class TlcValues {
    private static final int MAX_SHOWN = 300;
    private static final int SLOTS = 1 << 12;
    private static final int SHAPES = 1 << 6;
    /** How many times as large as the sets that share structure a set must be to be packed. */
    private static final int PACK_FROM = 16;
    private static final Value[] NONE = {};

    private final Map<String, StringValue> strings = new HashMap<>();
    private final Map<List<String>, UniqueString[]> shapes = new HashMap<>();
    private final String[][] shapeFields = new String[SHAPES][];
    private final UniqueString[][] shapeNames = new UniqueString[SHAPES][];
    private final int large;
    private Value nullValue;
    /** The strings and composed values that were decoded last: a reader gives the same object for the same text. */
    private final dev.synod.trace.Value[] encoded = new dev.synod.trace.Value[SLOTS];
    private final Value[] decoded = new Value[SLOTS];

    /** @param large sets from this size on are kept with structural sharing */
    public TlcValues(int large) {
        this.large = large;
    }

    /** Sets the value for which {@code null} stands; null where the trace names no null constant. */
    public void nullIs(Value value) {
        nullValue = value;
        Arrays.fill(encoded, null);
    }

    /**
     * Returns the TLC value that a trace's value encodes.
     *
     * @throws SpecException if TLC has no such value
     */
    public Value decode(dev.synod.trace.Value value) {
        if (value instanceof Int i) {
            if (i.value() != (int) i.value()) {
                throw tooLarge(BigInteger.valueOf(i.value()));
            }
            return IntValue.gen((int) i.value());
        }
        int slot = System.identityHashCode(value) & SLOTS - 1;
        if (encoded[slot] == value) {
            return decoded[slot];
        } else if (value instanceof Null) {
            if (nullValue == null) {
                throw new SpecException("a null value, but the header does not say which constant it stands for. "
                        + "Add \"null\":\"NAME\" to the header, with a constant of the specification");
            }
            return nullValue;
        } else if (value instanceof Bool b) {
            return b.value() ? BoolValue.ValTrue : BoolValue.ValFalse;
        } else if (value instanceof Model m) {
            return model(m.name());
        } else if (value instanceof BigInt b) {
            if (b.value().bitLength() >= Integer.SIZE) {
                throw tooLarge(b.value());
            }
            return IntValue.gen(b.value().intValue());
        } else if (value instanceof Updates || value instanceof Unlogged) {
            throw new SpecException("changes of a variable (" + value + ") in the place of a value. They may stand only "
                    + "as the value of a variable in an event's state");
        } else if (value instanceof Except) {
            throw new SpecException("a change of a function ({\"#except\":...}) in the place of a whole value. "
                    + "It may stand only as the value of a variable in an event's state");
        }
        Value made = made(value);
        encoded[slot] = value;
        decoded[slot] = made;
        return made;
    }

    private Value made(dev.synod.trace.Value value) {
        if (value instanceof Str s) {
            return string(s.value());
        } else if (value instanceof Rec r) {
            return record(r);
        } else if (value instanceof SetOf s) {
            Value set = new SetEnumValue(decode(s.elements()), false);
            set.normalize();
            return set;
        } else if (value instanceof Tup t) {
            return new TupleValue(decode(t.elements()));
        } else if (value instanceof Fun f) {
            return function(f);
        }
        throw new IllegalArgumentException("a value of no known kind: " + value);
    }

    /** Returns the model value of this name, which one of the constants must hold. */
    private static Value model(String name) {
        for (ModelValue model : ModelValue.mvs) {
            if (model.val.toString().equals(name)) {
                return model;
            }
        }
        throw new SpecException("the model value " + name + ", which none of the constants holds. The model values are "
                + (ModelValue.mvs.length == 0 ? "none" : String.join(", ",
                        Arrays.stream(ModelValue.mvs).map(m -> m.val.toString()).sorted().toList())));
    }

    /** Returns the value for which {@code null} stands; null where the trace names no null constant. */
    Value nullValue() {
        return nullValue;
    }

    public StringValue string(String s) {
        return strings.computeIfAbsent(s, StringValue::new);
    }

    private Value[] decode(List<dev.synod.trace.Value> values) {
        Value[] decoded = new Value[values.size()];
        for (int i = 0; i < decoded.length; i++) {
            decoded[i] = decode(values.get(i));
        }
        return decoded;
    }

    private Value record(Rec r) {
        Fields<dev.synod.trace.Value> fields = r.fields() instanceof Fields<dev.synod.trace.Value> given ? given
                : Fields.of(r.fields(), value -> value);
        UniqueString[] names = names(fields.names());
        Value[] values = new Value[names.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = decode(fields.value(i));
        }
        // A record sorts its arrays in place: it must not sort those that all records of this shape share.
        Value rcd = new RecordValue(isSorted(names) ? names : names.clone(), values, false);
        rcd.normalize();
        return rcd;
    }

    /** Returns TLC's names for those of a record; records that a reader has read mostly share the array. */
    private UniqueString[] names(String[] fields) {
        int slot = System.identityHashCode(fields) & SHAPES - 1;
        if (shapeFields[slot] != fields) {
            shapeNames[slot] = shapes.computeIfAbsent(List.of(fields), TlcValues::uniqueStrings);
            shapeFields[slot] = fields;
        }
        return shapeNames[slot];
    }

    private static UniqueString[] uniqueStrings(List<String> names) {
        return names.stream().map(UniqueString::uniqueStringOf).toArray(UniqueString[]::new);
    }

    private static boolean isSorted(UniqueString[] names) {
        for (int i = 1; i < names.length; i++) {
            if (names[i - 1].compareTo(names[i]) >= 0) {
                return false;
            }
        }
        return true;
    }

    private Value function(Fun f) {
        int size = f.entries().size();
        Value[] domain = new Value[size];
        Value[] values = new Value[size];
        for (int i = 0; i < size; i++) {
            domain[i] = decode(f.entries().get(i).key());
            values[i] = decode(f.entries().get(i).value());
        }
        Value fcn = new FcnRcdValue(domain, values, false);
        if (((SetEnumValue) new SetEnumValue(domain.clone(), false).normalize()).size() != size) {
            throw new SpecException("a function ({\"#map\":...}) with the same key twice. Give each key once");
        }
        fcn.normalize();
        return fcn;
    }

    private static SpecException tooLarge(BigInteger value) {
        return new SpecException("the number " + value + ", but TLC's integers end at " + Integer.MAX_VALUE
                + ". Use smaller numbers in the run");
    }

    /** Returns the function with another value at one argument, or null if the argument is not in its domain. */
    public static Value except(Value function, Value argument, Value value) {
        FcnRcdValue fcn = (FcnRcdValue) function.toFcnRcd();
        if (fcn == null) {
            return null;
        }
        Value[] domain = fcn.getDomainAsValues();
        for (int i = 0; i < domain.length; i++) {
            if (sameKind(domain[i], argument) && domain[i].equals(argument)) {
                Value[] values = fcn.values.clone();
                values[i] = value;
                Value changed = new FcnRcdValue(domain, values, fcn.isNormalized());
                changed.normalize();
                return changed;
            }
        }
        return null;
    }

    /** Returns the function's value at an argument, or null if it is no function or the argument is not in its domain. */
    public static Value apply(Value function, Value argument) {
        FcnRcdValue fcn = (FcnRcdValue) function.toFcnRcd();
        if (fcn == null) {
            return null;
        }
        Value[] domain = fcn.getDomainAsValues();
        for (int i = 0; i < domain.length; i++) {
            if (sameKind(domain[i], argument) && domain[i].equals(argument)) {
                return fcn.values[i];
            }
        }
        return null;
    }

    /**
     * Returns whether two values are of the same kind: TLC refuses to compare a string with a number, which are simply not equal
     * here.
     */
    private static boolean sameKind(Value a, Value b) {
        return a.getKind() == b.getKind();
    }

    /** Returns a function changed as an {@code #except} says: new and changed entries, and keys that left. */
    public Value except(Value function, Except change) {
        FcnRcdValue fcn = (FcnRcdValue) function.toFcnRcd();
        if (fcn == null) {
            return null;
        }
        Map<Value, Value> entries = new java.util.LinkedHashMap<>();
        Value[] domain = fcn.getDomainAsValues();
        for (int i = 0; i < domain.length; i++) {
            entries.put(domain[i], fcn.values[i]);
        }
        for (dev.synod.trace.Value key : change.gone()) {
            if (entries.remove(decode(key)) == null) {
                throw new SpecException("the key " + key + " among those that left (#gone), but the function has no "
                        + "such key. Its keys are " + Arrays.toString(domain));
            }
        }
        Set<Value> given = new HashSet<>();
        for (dev.synod.trace.Value key : change.gone()) {
            given.add(decode(key));
        }
        for (dev.synod.trace.Value.Entry e : change.changed()) {
            Value key = decode(e.key());
            if (!given.add(key)) {
                throw new SpecException("the key " + e.key() + " twice in a change of a function ({\"#except\":...}). "
                        + "Give each key once");
            }
            entries.put(key, decode(e.value()));
        }
        Value changed = new FcnRcdValue(
                entries.keySet().toArray(Value[]::new), entries.values().toArray(Value[]::new), false);
        changed.normalize();
        return changed;
    }

    /** Returns a value that TLC computed, evaluated to the end, compact, and with structural sharing where it is large. */
    public Value settle(Value computed) {
        if (computed instanceof IntValue || computed instanceof StringValue || computed instanceof BoolValue
                || computed instanceof LargeSetValue) {
            return computed;
        }
        Value value = evaluated(computed);
        if (!(value instanceof LargeSetValue) && value instanceof tlc2.value.impl.Enumerable) {
            Value set = value.toSetEnum();
            value = set == null ? value : set;
        }
        value.deepNormalize();
        if (value instanceof FcnRcdValue function) {
            // What is a set at each node grows as sets of the whole state do.
            for (int i = 0; i < function.values.length; i++) {
                function.values[i] = compact(function.values[i]);
            }
        }
        return compact(value);
    }

    /**
     * Returns the value with every function in it, also in the fields of a record, as a table, and every set that was made of others as
     * its elements. TLC leaves one that was given by a formula unevaluated; where each step's formula looks at the last step's, that
     * takes longer with every step.
     */
    private static Value evaluated(Value value) {
        if (isUnevaluatedSet(value)) {
            return value.toSetEnum();
        }
        Value table = value instanceof FcnLambdaValue ? value.toFcnRcd() : value;
        Value[] parts = table instanceof FcnRcdValue function ? function.values
                : table instanceof RecordValue rec ? rec.values : table instanceof TupleValue tuple ? tuple.elems : NONE;
        for (int i = 0; i < parts.length; i++) {
            parts[i] = evaluated(parts[i]);
        }
        return table;
    }

    /** Returns whether the value is a set that TLC has by others, and those have their elements; what may be endless stays as it is. */
    private static boolean isUnevaluatedSet(Value value) {
        return value instanceof SetCupValue cup && hasElements(cup.set1) && hasElements(cup.set2)
                || value instanceof SetCapValue cap && hasElements(cap.set1)
                || value instanceof SetDiffValue difference && hasElements(difference.set1)
                || value instanceof SetPredValue some && hasElements(some.inVal)
                || value instanceof UnionValue union && union.set instanceof SetEnumValue sets
                        && IntStream.range(0, sets.elems.size()).allMatch(i -> hasElements(sets.elems.elementAt(i)));
    }

    private static boolean hasElements(Value set) {
        return set instanceof SetEnumValue || set instanceof LargeSetValue || isUnevaluatedSet(set);
    }

    /** Returns the value, evaluated and normalised; with structural sharing if it is a large set. */
    private Value compact(Value value) {
        if (value instanceof SetEnumValue set && set.size() >= large) {
            ValueVec compact = new ValueVec(set.size());
            ValueEnumeration all = set.elements();
            for (Value v = all.nextElement(); v != null; v = all.nextElement()) {
                compact.addElement(v);
            }
            return LargeSetValue.of(new SetEnumValue(compact, true), PACK_FROM * large);
        }
        return value;
    }

    /** Returns a hash of a settled value that agrees with TLC's equality and needs no pass over large sets. */
    public static long hash(Value value) {
        if (value instanceof LargeSetValue set) {
            return set.sum();
        }
        if (value instanceof SetEnumValue set) {
            return LargeSetValue.sumOf(set);
        }
        return value.fingerPrint(tlc2.util.FP64.New());
    }

    /** Returns the value in TLA+ notation, shortened in the middle where it is long. */
    public static String show(Value value) {
        if (value instanceof LargeSetValue set) {
            return "a set of " + set.size() + " elements";
        }
        String s;
        try {
            s = ValueText.of(value);
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
            // A verdict must not be lost for the sake of its explanation.
            return "a value that TLC cannot print";
        }
        return s.length() <= MAX_SHOWN ? s : s.substring(0, MAX_SHOWN) + "... (" + s.length() + " characters)";
    }

    /** Returns the value in TLA+ notation on one line, however long. */
    public static String whole(Value value) {
        return ValueText.whole(value);
    }
}
