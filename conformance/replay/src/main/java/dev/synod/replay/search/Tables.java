package dev.synod.replay.search;

import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.LargeFunction;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.syntax.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Gives the rows of a trace their meaning. A row is an entry of a function. One that does not exist has the value that the initial
 * predicate gives to its key, or is outside the domain if it gives none.
 */
@NullMarked
public final class Tables {
    /** A row whose logged old value is not the one that it has. Null stands for a key outside the domain. */
    public record Mismatch(Variable variable, Value key, @Nullable Value actual, @Nullable Value logged) {}

    private record Change(Value key, @Nullable Value before, @Nullable Value after) {}

    private final LoadedSpecification specification;
    private final String trace;
    private final List<Variable> variables;
    private final TraceHeader header;
    private final @Nullable RowDoubts doubts;

    Tables(LoadedSpecification specification, String trace, TraceHeader header) {
        this.specification = specification;
        this.trace = trace;
        variables = Row.variables(header).stream().map(specification.variables()::get).toList();
        this.header = header;
        doubts = RowDoubts.of(specification, header);
    }

    /** Returns whether the first value of each row of a variable is known without its old values. */
    public boolean startIsKnown(Variable variable) {
        return RowDoubts.startIsKnown(header, variable.name());
    }

    /** Returns what depends on rows that the trace never gives; null if there can be none. */
    public @Nullable RowDoubts doubts() {
        return doubts;
    }

    /** Returns the variables that are logged row by row. */
    List<Variable> variables() {
        return variables;
    }

    /** Returns the value of such a variable after an event, whatever its old values say. */
    Value after(Variable variable, State from, TraceEvent event, long line) {
        FunctionValue table = table(variable, from);
        for (Change change : changes(variable, event, line)) {
            table = with(table, change.key(), change.after());
        }
        return table;
    }

    /** Returns the first row of an event whose old value does not fit a state; null if all do. */
    public @Nullable Mismatch mismatch(State from, TraceEvent event, long line) {
        for (Variable variable : variables) {
            Map<Value, Change> earlier = new HashMap<>();
            for (Change change : changes(variable, event, line)) {
                Change previous = earlier.put(change.key(), change);
                Value actual = previous == null ? table(variable, from).get(change.key()) : previous.after();
                if (!Objects.equals(actual, change.before())) {
                    return new Mismatch(variable, change.key(), actual, change.before());
                }
            }
        }
        return null;
    }

    /** Returns the keys of an event's rows, each with whether it changes. */
    Map<Value, Boolean> keys(Variable variable, TraceEvent event, long line) {
        Map<Value, Boolean> keys = new HashMap<>();
        for (Change change : changes(variable, event, line)) {
            keys.merge(change.key(), !Objects.equals(change.before(), change.after()), Boolean::logicalOr);
        }
        return keys;
    }

    private List<Change> changes(Variable variable, TraceEvent event, long line) {
        List<Change> changes = new ArrayList<>();
        for (Row row : Row.of(event, variable.name(), trace, line)) {
            Value key = specification.values().decode(row.key());
            if (doubts != null) {
                doubts.see(variable, key);
            }
            changes.add(new Change(key, decoded(variable, key, row.before()), decoded(variable, key, row.after())));
        }
        return changes;
    }

    private @Nullable Value decoded(Variable variable, Value key, dev.synod.trace.@Nullable Value logged) {
        if (logged != null) {
            return specification.values().decode(logged);
        }
        List<State> initial = specification.initial();
        Value absent = table(variable, initial.get(0)).get(key);
        for (State other : initial.subList(1, initial.size())) {
            if (!Objects.equals(absent, table(variable, other).get(key))) {
                throw new SpecException("an insert or delete of " + variable.name() + "[" + ValueText.brief(key) + "], which has several "
                        + "initial values. Log the value that stands for a missing row");
            }
        }
        return absent;
    }

    static FunctionValue table(Variable variable, State state) {
        if (state.get(variable) instanceof FunctionValue function && function.domain().isEnumerable()) {
            return function;
        }
        throw new SpecException("rows of " + variable.name() + ", whose value is not a finite function: "
                + ValueText.brief(state.get(variable)) + ". Make it a function of the key, or log it whole");
    }

    /** Returns a function with a value at a key, or without the key if the value is null. */
    static FunctionValue with(FunctionValue table, Value key, @Nullable Value value) {
        if (Objects.equals(table.get(key), value)) {
            return table;
        }
        return (FunctionValue) LargeFunction.ifLarge(value == null ? table.remove(key) : table.put(key, value));
    }
}
