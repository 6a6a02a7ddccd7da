package dev.synod.spec.finding;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps typed data beside the instances of a released record, which cannot get another component. The data belongs to one instance and
 * lives as long as that does; an equal copy has none.
 */
@NullMarked
public final class Attachments<K, V> {
    private final Map<Reference<?>, V> values = new HashMap<>();
    private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

    /** Attaches a value, which must not refer to its owner, and returns the owner. */
    public synchronized K attach(K owner, V value) {
        for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) {
            values.remove(gone);
        }
        values.put(new Key(owner, collected), value);
        return owner;
    }

    /** Returns what is attached to an instance. */
    public synchronized Optional<V> of(K owner) {
        return Optional.ofNullable(values.get(new Key(owner, null)));
    }

    private static final class Key extends WeakReference<Object> {
        private final int hash;

        Key(Object owner, @Nullable ReferenceQueue<Object> queue) {
            super(owner, queue);
            hash = System.identityHashCode(owner);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Object owner = get();
            return this == other || owner != null && other instanceof Key key && key.refersTo(owner);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }
}
