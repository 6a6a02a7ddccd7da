package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import org.jspecify.annotations.NullMarked;

/** Estimates from a sample how much memory the states take that are not packed, as if they shared nothing. Any thread may use it. */
@NullMarked
final class ValueBytes {
    private static final int SAMPLE_EVERY = 64;
    private static final int OBJECT_BYTES = 48;
    private static final int REFERENCE_BYTES = 8;
    /** Counting ends here, since a value with shared parts may have exponentially many. */
    private static final int LARGEST = 1 << 22;

    private long states;
    private long bytesOfState;
    private volatile long total;

    long total() {
        return total;
    }

    synchronized void clear() {
        total = 0;
    }

    synchronized void add(Rows rows) {
        long added = 0;
        for (int row = 0; rows.values.length > 0 && row < rows.size; row++) {
            State state = rows.values(row);
            if (state != null) {
                bytesOfState = states++ % SAMPLE_EVERY == 0 ? bytes(state.toArray()) : bytesOfState;
                added += bytesOfState;
            }
        }
        total += added;
    }

    private static long bytes(Value[] parts) {
        long bytes = OBJECT_BYTES + (long) REFERENCE_BYTES * parts.length;
        for (Value part : parts) {
            if (bytes > LARGEST) {
                break;
            } else if (part instanceof FunctionValue function) {
                bytes += bytes(function.values());
            } else if (part instanceof SetValue set) {
                bytes += bytes(set.explicit().toArray());
            }
        }
        return bytes;
    }
}
