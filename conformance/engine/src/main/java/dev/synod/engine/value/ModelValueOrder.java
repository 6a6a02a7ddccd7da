package dev.synod.engine.value;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Records whether the order of model values may have decided any evaluation of one specification so far. Any thread may use it. */
@NullMarked
public final class ModelValueOrder {
    private volatile boolean watched;
    private volatile boolean mattered;

    /** Starts to examine choices, which takes time. Before that, every choice counts as one that the order has decided. */
    public void watch() {
        watched = true;
    }

    /** Returns whether a choice from a set must look for a second candidate, and then call {@link #noteChoice}. */
    public boolean needsCandidates(SetValue set) {
        if (!watched && !mattered) {
            mattered = true;
        }
        return !mattered && mayHaveModelValue(set);
    }

    /** Notes that a result depends on the order of some values. */
    public void noteChoice(List<Value> candidates) {
        if (!mattered && candidates.size() > 1 && (!watched || candidates.stream().anyMatch(ModelValueOrder::mayHaveModelValue))) {
            mattered = true;
        }
    }

    /** Returns false if all evaluations so far would have given the same results with the model values in any other order. */
    public boolean mayHaveMattered() {
        return mattered;
    }

    private static boolean mayHaveModelValue(Value value) {
        if (value instanceof ArraySet set) {
            return set.anyMatch(ModelValueOrder::mayHaveModelValue);
        } else if (value instanceof SetValue lazy) {
            return !Renaming.isNumeric(lazy);
        } else if (value instanceof TupleValue tuple) {
            return !tuple.allMatch(item -> !mayHaveModelValue(item));
        } else if (value instanceof MapValue map) {
            return mayHaveModelValue(map.domain()) || mayHaveModelValue(TupleValue.of(map.values()));
        }
        return value.kind() == Value.Kind.MODEL || value.kind() == Value.Kind.FUNCTION;
    }
}
