package dev.synod.explore.steps;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Parameter;
import dev.synod.runtime.trace.ValueDecoder;
import dev.synod.runtime.trace.ValueEncoder;
import dev.synod.trace.Value.BigInt;
import dev.synod.trace.Value.Bool;
import dev.synod.trace.Value.Entry;
import dev.synod.trace.Value.Fun;
import dev.synod.trace.Value.Int;
import dev.synod.trace.Value.Rec;
import dev.synod.trace.Value.SetOf;
import dev.synod.trace.Value.Str;
import dev.synod.trace.Value.Tup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Translates between the objects of machines and the values of the engine. */
@NullMarked
final class EngineValues {

    private final Atoms atoms;
    private final Value none;
    private final ValueEncoder encoder;
    private final ValueDecoder decoder;
    private final Map<Record, Value> messages = new HashMap<>();

    EngineValues(Atoms atoms, Machine<?, ?> machine) {
        this.atoms = atoms;
        this.none = atoms.model(Objects.requireNonNullElse(machine.nullConstant(), "null"));
        this.encoder = new ValueEncoder(machine.messageType());
        this.decoder = new ValueDecoder(machine);
    }

    /** Collects the strings in a value, in the order in which they are written. */
    static void strings(dev.synod.trace.Value value, List<String> found) {
        if (value instanceof Str text) {
            found.add(text.value());
        } else if (value instanceof SetOf set) {
            set.elements().forEach(element -> strings(element, found));
        } else if (value instanceof Tup tuple) {
            tuple.elements().forEach(element -> strings(element, found));
        } else if (value instanceof Rec record) {
            record.fields().values().forEach(field -> strings(field, found));
        } else if (value instanceof Fun function) {
            function.entries().forEach(entry -> List.of(entry.key(), entry.value()).forEach(part -> strings(part, found)));
        }
    }

    /** Returns the value of a part of a state, of an argument or of a constant. */
    Value of(@Nullable Object object) {
        return translated(encoder.encode(object));
    }

    /** Returns the value of a message, which is translated once. */
    Value ofMessage(Record message) {
        return messages.computeIfAbsent(message, this::of);
    }

    Value translated(dev.synod.trace.Value value) {
        Map<Value, Value> entries = new HashMap<>();
        if (value instanceof Int number) {
            return IntValue.of(number.value());
        } else if (value instanceof BigInt number) {
            return IntValue.of(number.value());
        } else if (value instanceof Bool truth) {
            return BoolValue.of(truth.value());
        } else if (value instanceof Str text) {
            return atoms.string(text.value());
        } else if (value instanceof SetOf set) {
            return ArraySet.of(set.elements().stream().map(this::translated).toList());
        } else if (value instanceof Tup tuple) {
            return TupleValue.of(tuple.elements().stream().map(this::translated).toList());
        } else if (value instanceof Rec record) {
            record.fields().forEach((name, field) -> entries.put(atoms.string(name), translated(field)));
        } else if (value instanceof Fun function) {
            function.entries().forEach(entry -> entries.put(translated(entry.key()), translated(entry.value())));
        } else {
            return none;
        }
        return FunctionValue.of(entries);
    }

    /**
     * Returns the argument that a value stands for.
     *
     * @throws IllegalArgumentException if it does not have the parameter's type
     */
    @Nullable Object argument(Parameter parameter, Value value) {
        return decoder.argument(parameter, encoded(value));
    }

    private dev.synod.trace.Value encoded(Value value) {
        if (value instanceof IntValue number) {
            return number.isSmall() ? new Int(number.value()) : new BigInt(number.toBig());
        } else if (value instanceof BoolValue truth) {
            return new Bool(truth.value());
        } else if (value instanceof Atom atom) {
            return Atom.isString(atom) ? new Str(atom.text()) : dev.synod.trace.Value.NULL;
        }
        List<dev.synod.trace.Value> parts = new ArrayList<>();
        if (value instanceof SetValue set) {
            set.forEach(element -> parts.add(encoded(element)));
            return new SetOf(parts);
        }
        FunctionValue function = FunctionValue.cast(value);
        List<Entry> entries = new ArrayList<>();
        function.keys().forEach(key -> entries.add(new Entry(encoded(key), encoded(function.apply(key)))));
        if (function instanceof TupleValue) {
            return new Tup(entries.stream().map(Entry::value).toList());
        } else if (function.keys().allMatch(Atom::isString)) {
            Map<String, dev.synod.trace.Value> fields = new LinkedHashMap<>();
            entries.forEach(entry -> fields.put(((Str) entry.key()).value(), entry.value()));
            return new Rec(fields);
        }
        return new Fun(entries);
    }
}
