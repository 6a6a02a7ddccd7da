package dev.synod.replay.engine.explanation;

import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.LargeFunction;
import dev.synod.engine.value.MapValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The last changes of each variable, from which a diagnostic finds the event that set a value. It knows them only while
 * one state explains the trace. A trace is streamed, so the memory is bounded: old changes are forgotten.
 */
@NullMarked
public final class RecentChanges {
    /** Between once and twice so many changes of a variable are kept. */
    private static final int KEPT = 256;
    /** A step may copy a larger table, so that only a few of its versions are kept. */
    private static final int LARGEST_TABLE = 1_024;
    private static final int FEW = 16;

    /** The lists are immutable, so that the searches for an order of merged logs share them. */
    private record Change(Cause.Origin event, Value before, @Nullable Change earlier, int count) {
    }

    private final List<Variable> variables;
    private final @Nullable Change[] latest;
    /** The state after the last event; null if there were several. */
    private @Nullable State state;

    /** Starts without changes. */
    public RecentChanges(List<Variable> variables) {
        this.variables = variables;
        latest = new Change[variables.size()];
    }

    /** Returns a copy that goes on by itself. */
    public RecentChanges copy() {
        RecentChanges copy = new RecentChanges(variables);
        System.arraycopy(latest, 0, copy.latest, 0, latest.length);
        copy.state = state;
        return copy;
    }

    /** Notes an event, with the states that explain the trace before and after it; null for several. */
    @SuppressWarnings("ReferenceEquality")
    public void add(Cause.Origin event, @Nullable State before, @Nullable State after) {
        if (before == null || after == null || before != state && !before.equals(state)) {
            Arrays.fill(latest, null);
        }
        state = after;
        for (int i = 0; i < latest.length && before != null && after != null; i++) {
            Value old = before.find(variables.get(i));
            if (old != null && old != after.find(variables.get(i))) {
                Change earlier = shortened(latest[i]);
                latest[i] = new Change(event, old, earlier, earlier == null ? 1 : earlier.count() + 1);
            }
        }
    }

    private static @Nullable Change shortened(@Nullable Change changes) {
        if (changes == null || changes.count() % FEW != 0) {
            return changes;
        }
        return isBulky(changes.before()) ? newest(changes, FEW / 2)
                : changes.count() >= 2 * KEPT ? newest(changes, KEPT) : changes;
    }

    private static @Nullable Change newest(@Nullable Change changes, int count) {
        return changes == null || count == 0 ? null
                : new Change(changes.event(), changes.before(), newest(changes.earlier(), count - 1), count);
    }

    private static boolean isBulky(Value value) {
        if (value instanceof LargeFunction large) {
            return large.hasTable();
        } else if (value instanceof TupleValue || value instanceof MapValue) {
            FunctionValue table = (FunctionValue) value;
            double size = table.domain().bound();
            return size > LARGEST_TABLE
                    || (size <= FEW && Arrays.stream(table.values()).anyMatch(RecentChanges::isBulky));
        }
        return false;
    }

    /** Returns whether the last event led to this very state, and not only to an equal one. */
    @SuppressWarnings("ReferenceEquality")
    public boolean endsIn(State other) {
        return state == other;
    }

    /** Returns the last event before which a variable's value passed a test; empty if none is known. */
    Optional<Cause.Origin> lastAfter(Variable variable, State now, Predicate<Value> test) {
        Change change = now.equals(state) ? latest[variables.indexOf(variable)] : null;
        while (change != null && !test.test(change.before())) {
            change = change.earlier();
        }
        return Optional.ofNullable(change).map(Change::event);
    }
}
