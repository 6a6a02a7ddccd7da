package dev.synod.engine.compile;

import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Position;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** What the evaluations of a model check have met that is legal but probably a mistake, once for each place. Any thread may use it. */
@NullMarked
public final class Anomalies {
    private final Map<Position, Integer> changed = new ConcurrentHashMap<>();
    private final Map<Position, Value> absent = new ConcurrentHashMap<>();
    private final Map<Position, String> undefined = new ConcurrentHashMap<>();

    boolean hasChanged(Position unchanged) {
        return changed.containsKey(unchanged);
    }

    boolean hasAbsent(Position except) {
        return absent.containsKey(except);
    }

    boolean hasUndefined(Position quantifier) {
        return undefined.containsKey(quantifier);
    }

    /** Adds an entry to {@link #changed}. */
    public void noteChanged(Position unchanged, int variable) {
        changed.computeIfAbsent(unchanged, at -> variable);
    }

    /** Adds an entry to {@link #absent}. */
    public void noteAbsent(Position except, Value key) {
        absent.computeIfAbsent(except, at -> key);
    }

    /** Adds an entry to {@link #undefined}. */
    public void noteUndefined(Position quantifier, String error) {
        undefined.putIfAbsent(quantifier, error);
    }

    /** Returns, for each quantifier or set that one element decided although it was undefined for another, that error. */
    public Map<Position, String> undefined() {
        return Map.copyOf(undefined);
    }

    /** Returns, for each UNCHANGED that contradicted an earlier conjunct, the index of a variable that this had changed. */
    public Map<Position, Integer> changed() {
        return Map.copyOf(changed);
    }

    /** Returns, for each EXCEPT that had no effect, an argument that was outside of the domain. */
    public Map<Position, Value> absent() {
        return Map.copyOf(absent);
    }
}
