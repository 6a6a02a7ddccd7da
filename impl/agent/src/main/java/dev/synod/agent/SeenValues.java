package dev.synod.agent;

import dev.synod.trace.Value;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The values that steps last read from the fields of their receivers. A step that later reads another value from the same field made
 * its change afterwards, however much the calls overlap.
 */
@NullMarked
final class SeenValues {
    private final Map<Field, Reading> last = new ConcurrentHashMap<>();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

    /** A value, the end of the step that logged it, and a time at which it had been read. */
    private record Reading(Value value, long end, long read) {}

    /** A path from one object. It neither keeps the object alive nor calls its methods. */
    private static final class Field extends WeakReference<Object> {
        private final String path;
        private final int hash;

        Field(Object owner, String path, ReferenceQueue<Object> collected) {
            super(owner, collected);
            this.path = path;
            hash = System.identityHashCode(owner) ^ path.hashCode();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Field field && hash == field.hash && refersTo(field.get()) && path.equals(field.path);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /**
     * Notes what a step logs, and returns the earliest time at which it can have taken effect.
     *
     * @param end the end of the step, at which it began to read the values or still held their lock
     */
    long note(PlannedStep step, @Nullable Object self, Map<ValuePath, Value> values, long end) {
        long earliest = Long.MIN_VALUE;
        if (self == null || step.timed) {
            return earliest;
        }
        for (Object gone = collected.poll(); gone != null; gone = collected.poll()) {
            last.remove(gone);
        }
        for (ValuePath path : step.changes.values()) {
            Value value = values.get(path);
            if (value != null && path.readsOnlyThis()) {
                Reading before = last.put(new Field(self, path.text(), collected), new Reading(value, end, StepClock.now(step)));
                if (before != null && before.read < end && !before.value.equals(value)) {
                    earliest = Math.max(earliest, before.end + 1);
                }
            }
        }
        return earliest;
    }
}
