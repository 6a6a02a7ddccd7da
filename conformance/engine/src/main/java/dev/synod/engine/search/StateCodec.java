package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.LargeSet;
import dev.synod.engine.value.MapValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Writes states as bytes and reads them back, within one search. A part that several states of a block share is written once. Strings,
 * model values and what has no finite form stay in memory, and are written as numbers.
 */
@NullMarked
final class StateCodec {
    private static final int INTEGER = 0;
    private static final int KEPT = 1;
    private static final int EARLIER = 2;
    private static final int SET = 3;
    private static final int TUPLE = 4;
    private static final int MAP = 5;
    private static final int TAG_BITS = 3;
    private static final int SMALL_BITS = 56;

    private final int variables;
    private final Map<Value, Integer> numbers = new ConcurrentHashMap<>();
    private final List<Value> kept = Collections.synchronizedList(new ArrayList<>());

    StateCodec(int variables) {
        this.variables = variables;
    }

    ByteBuffer encode(Batch batch) {
        Writer writer = new Writer();
        writer.number(batch.size);
        for (int i = 0; i < batch.size; i++) {
            writer.room().putLong(batch.fingerprints[i]);
            for (Value value : batch.states[i].toArray()) {
                writer.value(value);
            }
        }
        return writer.bytes.flip();
    }

    Batch decode(ByteBuffer bytes) {
        List<Value> earlier = new ArrayList<>();
        int size = (int) number(bytes);
        Batch batch = new Batch(size);
        for (int i = 0; i < size; i++) {
            long fingerprint = bytes.getLong();
            batch.add(new State(values(variables, bytes, earlier)), fingerprint);
        }
        return batch;
    }

    private final class Writer {
        private final Map<Value, Integer> earlier = new HashMap<>();
        private ByteBuffer bytes = ByteBuffer.allocate(1 << 12);

        ByteBuffer room() {
            if (bytes.remaining() < 2 * Long.BYTES) {
                bytes = ByteBuffer.allocate(2 * bytes.capacity()).put(bytes.flip());
            }
            return bytes;
        }

        void number(long number) {
            long left = number;
            room();
            for (; left >= 0x80; left >>>= 7) {
                bytes.put((byte) (left | 0x80));
            }
            bytes.put((byte) left);
        }

        void tagged(int tag, long number) {
            number(number << TAG_BITS | tag);
        }

        void value(Value value) {
            if (value instanceof IntValue integer && integer.isSmall() && integer.value() >> SMALL_BITS == integer.value() >> 63) {
                tagged(INTEGER, integer.value() << 1 ^ integer.value() >> 63);
                return;
            } else if (!(value instanceof ArraySet || value instanceof LargeSet || value instanceof TupleValue
                    || value instanceof MapValue map && hasOneOrder(map.domain()))) {
                tagged(KEPT, numbers.computeIfAbsent(value, this::keep));
                return;
            }
            Integer known = earlier.get(value);
            if (known != null) {
                tagged(EARLIER, known);
                return;
            } else if (value instanceof SetValue set) {
                tagged(SET, set.explicit().size());
                set.explicit().forEach(this::value);
            } else if (value instanceof MapValue map) {
                tagged(MAP, 0);
                value(map.domain());
                Arrays.stream(map.values()).forEach(this::value);
            } else {
                Value[] items = ((TupleValue) value).values();
                tagged(TUPLE, items.length);
                Arrays.stream(items).forEach(this::value);
            }
            earlier.put(value, earlier.size());
        }

        /** A set is sorted by hash, so elements with the same hash may come in another order when it is read. */
        private static boolean hasOneOrder(ArraySet set) {
            for (int i = 1; i < set.size(); i++) {
                if (set.get(i - 1).hash() == set.get(i).hash()) {
                    return false;
                }
            }
            return true;
        }

        private int keep(Value value) {
            synchronized (kept) {
                kept.add(value);
                return kept.size() - 1;
            }
        }
    }

    private static long number(ByteBuffer bytes) {
        long number = 0;
        for (int shift = 0; true; shift += 7) {
            byte part = bytes.get();
            number |= (part & 0x7FL) << shift;
            if (part >= 0) {
                return number;
            }
        }
    }

    private Value[] values(int count, ByteBuffer bytes, List<Value> earlier) {
        Value[] values = new Value[count];
        for (int i = 0; i < count; i++) {
            values[i] = value(bytes, earlier);
        }
        return values;
    }

    private Value value(ByteBuffer bytes, List<Value> earlier) {
        long head = number(bytes);
        int tag = (int) head & (1 << TAG_BITS) - 1;
        long number = head >>> TAG_BITS;
        if (tag == INTEGER) {
            return IntValue.of(number >>> 1 ^ -(number & 1));
        } else if (tag == KEPT || tag == EARLIER) {
            return (tag == KEPT ? kept : earlier).get((int) number);
        }
        Value value;
        if (tag == MAP) {
            ArraySet domain = ((SetValue) value(bytes, earlier)).explicit();
            value = new MapValue(domain, values(domain.size(), bytes, earlier));
        } else {
            Value[] parts = values((int) number, bytes, earlier);
            value = tag == SET ? ArraySet.of(parts).settled() : TupleValue.of(parts);
        }
        earlier.add(value);
        return value;
    }
}
