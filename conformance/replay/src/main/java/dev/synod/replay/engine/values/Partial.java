package dev.synod.replay.engine.values;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.ProductSet;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.UnionSet;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A function, record or sequence of which a trace gives some entries. It is only matched against values, never computed with. */
@NullMarked
public final class Partial extends Value {
    private final Map<Value, Value> entries;

    /** Creates a pattern. An entry's value may be partial too. */
    public Partial(Map<Value, Value> entries) {
        super(Kind.UNKNOWN);
        this.entries = entries;
    }

    /** Returns the entries that are known. */
    public Map<Value, Value> entries() {
        return entries;
    }

    /** Returns whether a value is what a trace gives, wholly or in part. */
    public static boolean matches(Value given, @Nullable Value value) {
        if (!(given instanceof Partial partial)) {
            return given.equals(value);
        }
        return value instanceof FunctionValue function
                && partial.entries.entrySet().stream().allMatch(entry -> matches(entry.getValue(), function.get(entry.getKey())));
    }

    /** Returns a subset that has all elements of a set that match, without enumerating a set of records or functions. */
    public static SetValue narrowed(SetValue set, Value given) {
        if (!(given instanceof Partial partial)) {
            return set.contains(given) ? ArraySet.of(given) : ArraySet.EMPTY;
        } else if (set instanceof UnionSet union) {
            return union.operands().stream().map(operand -> narrowed(operand, given)).reduce(ArraySet.EMPTY, Sets::union);
        } else if (set instanceof ProductSet product) {
            return !partial.entries.keySet().stream().allMatch(product.domain()::contains) ? ArraySet.EMPTY
                    : product.narrowed((key, range) -> {
                Value known = partial.entries.get(key);
                return known == null ? range : narrowed(range, known);
            });
        }
        return set;
    }

    /** Returns what a trace gives, for a message. */
    public static String show(Value given) {
        return !(given instanceof Partial partial) ? ValueText.brief(given) : partial.entries.entrySet().stream()
                .map(entry -> (entry.getKey() instanceof Atom name ? name.text() : entry.getKey()) + " |-> " + show(entry.getValue()))
                .collect(Collectors.joining(", ", "[", ", ...]"));
    }

    @Override
    protected long computeHash() {
        return entries.hashCode() | 1;
    }

    @Override
    protected boolean equalTo(Value other) {
        return other instanceof Partial partial && entries.equals(partial.entries);
    }
}
