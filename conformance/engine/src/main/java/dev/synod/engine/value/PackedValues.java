package dev.synod.engine.value;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** A list of values in a compact encoding. Strings, model values and the domains of functions are numbers in a dictionary. */
@NullMarked
final class PackedValues {
    private static final int CHUNK_BITS = 16;
    private static final int CHUNK = 1 << CHUNK_BITS;
    private static final int TAG_BITS = 3;
    private static final int SHARED = 0;
    private static final int INTEGER = 1;
    private static final int TUPLE = 2;
    private static final int FUNCTION = 3;
    private static final int SET = 4;

    private final List<byte[]> bytes = new ArrayList<>();
    private final List<int[]> offsets = new ArrayList<>();
    private final List<Value> dictionary = new ArrayList<>();
    private final Map<Value, Integer> numbers = new HashMap<>();
    private int size;
    private int end;
    private int cursor;

    void add(Value value) {
        if (size % CHUNK == 0) {
            offsets.add(new int[CHUNK]);
        }
        offsets.get(size >>> CHUNK_BITS)[size++ % CHUNK] = end;
        write(value);
    }

    Value get(int index) {
        cursor = offsets.get(index >>> CHUNK_BITS)[index % CHUNK];
        return read();
    }

    private void write(Value value) {
        if (value instanceof IntValue number && number.isSmall() && number.value() >>> 56 == 0) {
            write(INTEGER, number.value());
        } else if (value instanceof TupleValue tuple) {
            write(TUPLE, tuple.size());
            writeAll(tuple.values());
        } else if (value instanceof MapValue map) {
            write(FUNCTION, number(map.domain()));
            writeAll(map.valuesAlong((ArraySet) dictionary.get(number(map.domain()))));
        } else if (value instanceof ArraySet set) {
            write(SET, set.size());
            writeAll(set.elements);
        } else {
            write(SHARED, number(value));
        }
    }

    private void writeAll(Value[] values) {
        for (Value value : values) {
            write(value);
        }
    }

    private int number(Value value) {
        Integer known = numbers.putIfAbsent(value, dictionary.size());
        if (known == null) {
            dictionary.add(value);
        }
        return known == null ? dictionary.size() - 1 : known;
    }

    private void write(int tag, long number) {
        long rest = number << TAG_BITS | tag;
        do {
            if (end % CHUNK == 0) {
                bytes.add(new byte[CHUNK]);
            }
            bytes.get(end >>> CHUNK_BITS)[end % CHUNK] = (byte) (rest > 0x7F ? rest | 0x80 : rest);
            if (++end == Integer.MAX_VALUE) {
                throw new LimitException("a set takes more than 2 GiB");
            }
            rest >>>= 7;
        } while (rest != 0);
    }

    private Value read() {
        long code = 0;
        byte next;
        int shift = 0;
        do {
            next = bytes.get(cursor >>> CHUNK_BITS)[cursor++ % CHUNK];
            code |= (next & 0x7FL) << shift;
            shift += 7;
        } while (next < 0);
        long number = code >>> TAG_BITS;
        return switch ((int) code & (1 << TAG_BITS) - 1) {
            case INTEGER -> IntValue.of(number);
            case TUPLE -> TupleValue.of(readAll((int) number));
            case SET -> ArraySet.of(readAll((int) number));
            case FUNCTION -> {
                ArraySet domain = (ArraySet) dictionary.get((int) number);
                yield new MapValue(domain, readAll(domain.size()));
            }
            default -> dictionary.get((int) number);
        };
    }

    private Value[] readAll(int count) {
        Value[] values = new Value[count];
        for (int i = 0; i < count; i++) {
            values[i] = read();
        }
        return values;
    }
}
