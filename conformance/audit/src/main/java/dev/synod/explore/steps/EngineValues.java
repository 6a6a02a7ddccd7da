package dev.synod.explore.steps;

import dev.synod.engine.model.PlainValues;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.Value;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Parameter;
import dev.synod.runtime.trace.ValueDecoder;
import dev.synod.runtime.trace.ValueEncoder;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Translates between the objects of machines and the values of the engine. */
@NullMarked
final class EngineValues {

    private final PlainValues plain;
    private final ValueEncoder encoder;
    private final ValueDecoder decoder;
    private final Map<Record, Value> messages = new HashMap<>();

    EngineValues(Atoms atoms, Machine<?, ?> machine) {
        this.plain = new PlainValues(atoms, domain -> domain.allMatch(Atom::isString), atoms.model(nullName(machine)));
        this.encoder = new ValueEncoder(machine.messageType());
        this.decoder = new ValueDecoder(machine);
    }

    static String nullName(Machine<?, ?> machine) {
        return Objects.requireNonNullElse(machine.nullConstant(), "null");
    }

    /** Returns the value of a part of a state, of an argument or of a constant. */
    Value of(@Nullable Object object) {
        return plain.of(encoder.encode(object));
    }

    /** Returns the value of a message, which is translated once. */
    Value ofMessage(Record message) {
        return messages.computeIfAbsent(message, this::of);
    }

    /**
     * Returns the argument that a value stands for.
     *
     * @throws IllegalArgumentException if it does not have the parameter's type
     */
    @Nullable Object argument(Parameter parameter, Value value) {
        return decoder.argument(parameter, plain.plain(value));
    }
}
