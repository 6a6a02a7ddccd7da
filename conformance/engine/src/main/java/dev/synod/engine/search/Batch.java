package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.tree.PackedState;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import java.nio.ByteBuffer;
import org.jspecify.annotations.NullMarked;

/** Some states on the queue, which one worker fills or expands. */
@NullMarked
final class Batch {
    final Rows rows = new Rows();
    final long[] fingerprints = new long[Rows.CAPACITY];
    final int[] numbers = new int[Rows.CAPACITY];
    /** Whether it was filled before the search began to pack, so that its states and fingerprints must be converted. */
    boolean early;
    /** The union of {@link PackedState#unsure}. */
    long unsure;
    /** How many of the states have been expanded. */
    int expanded;

    int size() {
        return rows.size;
    }

    void add(PackedState state, int width) {
        fingerprints[rows.size] = state.fingerprint;
        numbers[rows.size] = state.number;
        rows.add(state, width);
    }

    /** Empties a batch that has been expanded, so that it can be filled again. */
    void clear() {
        rows.clear();
        unsure = 0;
        expanded = 0;
    }

    ByteBuffer encode() {
        Value[] unpacked = new Value[rows.values.length == 0 ? 0 : size()];
        for (int row = 0; row < unpacked.length; row++) {
            State state = rows.values(row);
            unpacked[row] = state == null ? BoolValue.FALSE : TupleValue.of(state.toArray());
        }
        ByteBuffer values = ValueCodec.encode(unpacked);
        int longs = size() * (rows.width() + 1);
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES * (longs + 1) + Integer.BYTES * (size() + 4) + values.remaining());
        bytes.putInt(size()).putInt(expanded).putInt(rows.width()).putInt(early ? 1 : 0).putLong(unsure);
        bytes.asLongBuffer().put(fingerprints, 0, size()).put(rows.words, 0, longs - size());
        bytes.position(bytes.position() + Long.BYTES * longs).asIntBuffer().put(numbers, 0, size());
        return bytes.position(bytes.position() + Integer.BYTES * size()).put(values).flip();
    }

    static Batch decode(ByteBuffer bytes, Atoms atoms) {
        Batch batch = new Batch();
        int size = bytes.getInt();
        batch.rows.size = size;
        batch.expanded = bytes.getInt();
        batch.rows.words = new long[bytes.getInt() << Rows.BITS];
        batch.early = bytes.getInt() != 0;
        batch.unsure = bytes.getLong();
        int longs = size * (batch.rows.width() + 1);
        bytes.asLongBuffer().get(batch.fingerprints, 0, size).get(batch.rows.words, 0, longs - size);
        bytes.position(bytes.position() + Long.BYTES * longs).asIntBuffer().get(batch.numbers, 0, size);
        Value[] unpacked = ValueCodec.decode(bytes.position(bytes.position() + Integer.BYTES * size), atoms);
        for (int row = 0; row < unpacked.length; row++) {
            if (unpacked[row] instanceof TupleValue state) {
                batch.rows.setValues(row, new State(state.values()));
            }
        }
        return batch;
    }
}
