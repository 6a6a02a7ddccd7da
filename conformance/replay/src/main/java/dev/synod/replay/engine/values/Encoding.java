package dev.synod.replay.engine.values;

import dev.synod.engine.value.Atom;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.Order;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.replay.source.SpecException;
import dev.synod.trace.Value.Entry;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Turns the engine's values into those of a trace. */
@NullMarked
public final class Encoding {
    private final TraceValues values;

    public Encoding(TraceValues values) {
        this.values = values;
    }

    /**
     * Returns the trace's value for one of the engine's, so that {@link TraceValues#decode} gives this again.
     *
     * @throws SpecException if it is infinite
     */
    public dev.synod.trace.Value of(Value value) {
        if (value instanceof Atom && value.equals(values.nullValue()) || value == values.nullValue() && !(value instanceof IntValue)) {
            return dev.synod.trace.Value.NULL;
        } else if (value instanceof BoolValue bool) {
            return dev.synod.trace.Value.of(bool.value());
        } else if (value instanceof IntValue number) {
            return number.isSmall() ? dev.synod.trace.Value.of(number.value()) : new dev.synod.trace.Value.BigInt(number.toBig());
        } else if (value instanceof Atom atom) {
            return Atom.isString(atom) ? dev.synod.trace.Value.of(atom.text()) : new dev.synod.trace.Value.Model(atom.text());
        } else if (value instanceof SetValue set && set.isEnumerable()) {
            return new dev.synod.trace.Value.SetOf(Order.sorted(set).stream().map(this::of).toList());
        } else if (value instanceof FunctionValue function && function.domain().isEnumerable()) {
            return function(function.table());
        }
        throw new SpecException("a value that is not finite: " + ValueText.brief(value));
    }

    private dev.synod.trace.Value function(FunctionValue function) {
        if (function instanceof TupleValue tuple) {
            return new dev.synod.trace.Value.Tup(Arrays.stream(tuple.values()).map(this::of).toList());
        }
        List<Value> keys = Order.sorted(function.keys());
        if (!values.isRecord(function)) {
            return new dev.synod.trace.Value.Fun(keys.stream().map(key -> new Entry(of(key), of(function.apply(key)))).toList());
        }
        Map<String, dev.synod.trace.Value> fields = new LinkedHashMap<>();
        keys.forEach(key -> fields.put(Atom.string(key), of(function.apply(key))));
        return new dev.synod.trace.Value.Rec(fields);
    }
}
