package dev.synod.engine.search;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.MapValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Writes finite values as bytes and reads them back, also in another process. A part that occurs again is written once. */
@NullMarked
final class ValueCodec {
    private static final int INTEGER = 0;
    private static final int BOOLEAN = 1;
    private static final int EARLIER = 2;
    private static final int SET = 3;
    private static final int TUPLE = 4;
    private static final int MAP = 5;
    /** A function as a sequence of keys and values. */
    private static final int PAIRS = 6;
    /** A string, a model value or a large integer. */
    private static final int TEXT = 7;
    private static final int TAG_BITS = 3;
    private static final int SMALL_BITS = 56;

    private ValueCodec() {
    }

    static ByteBuffer encode(Value... values) {
        Output output = new Output();
        output.all(TUPLE, values);
        return output.bytes.flip();
    }

    static Value[] decode(ByteBuffer bytes, Atoms atoms) {
        return ((TupleValue) new Input(bytes, atoms, new ArrayList<>()).value()).values();
    }

    private static final class Output {
        private final Map<Value, Integer> earlier = new HashMap<>();
        private ByteBuffer bytes = ByteBuffer.allocate(1 << 6);

        void number(long number) {
            if (bytes.remaining() < 2 * Long.BYTES) {
                bytes = ByteBuffer.allocate(2 * bytes.capacity()).put(bytes.flip());
            }
            long left = number;
            for (; left >= 0x80; left >>>= 7) {
                bytes.put((byte) (left | 0x80));
            }
            bytes.put((byte) left);
        }

        void tagged(int tag, long number) {
            number(number << TAG_BITS | tag);
        }

        void all(int tag, Value[] values) {
            tagged(tag, values.length);
            for (Value value : values) {
                value(value);
            }
        }

        void value(Value value) {
            if (value instanceof IntValue integer && integer.isSmall() && integer.value() >> SMALL_BITS == integer.value() >> 63) {
                tagged(INTEGER, integer.value() << 1 ^ integer.value() >> 63);
            } else if (value instanceof BoolValue truth) {
                tagged(BOOLEAN, truth.value() ? 1 : 0);
            } else {
                Integer known = earlier.get(value);
                if (known == null) {
                    first(value instanceof FunctionValue function ? function.table() : value);
                    earlier.put(value, earlier.size());
                } else {
                    tagged(EARLIER, known);
                }
            }
        }

        private void first(Value value) {
            if (value instanceof SetValue set) {
                all(SET, set.explicit().toArray());
            } else if (value instanceof TupleValue tuple) {
                all(TUPLE, tuple.values());
            } else if (value instanceof MapValue map && hasOneOrder(map.domain())) {
                all(MAP, map.values());
                value(map.domain());
            } else if (value instanceof MapValue map) {
                all(PAIRS, map.values());
                map.domain().forEach(this::value);
            } else {
                String text = value instanceof Atom atom ? atom.text() : value.toString();
                tagged(TEXT, text.length());
                text.chars().forEach(this::number);
                number(value instanceof Atom ? Atom.isString(value) ? 's' : 'm' : 'i');
            }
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
    }

    private record Input(ByteBuffer bytes, Atoms atoms, List<Value> earlier) {
        long number() {
            long number = 0;
            for (int shift = 0; true; shift += 7) {
                byte part = bytes.get();
                number |= (part & 0x7FL) << shift;
                if (part >= 0) {
                    return number;
                }
            }
        }

        Value value() {
            long head = number();
            int tag = (int) head & (1 << TAG_BITS) - 1;
            long number = head >>> TAG_BITS;
            return switch (tag) {
                case INTEGER -> IntValue.of(number >>> 1 ^ -(number & 1));
                case BOOLEAN -> BoolValue.of(number != 0);
                case EARLIER -> earlier.get((int) number);
                default -> {
                    Value value = tag == TEXT ? text((int) number) : compound(tag, (int) number);
                    earlier.add(value);
                    yield value;
                }
            };
        }

        private Value text(int length) {
            char[] characters = new char[length];
            for (int i = 0; i < length; i++) {
                characters[i] = (char) number();
            }
            String text = new String(characters);
            return switch ((char) number()) {
                case 's' -> atoms.string(text);
                case 'm' -> atoms.model(text);
                default -> IntValue.of(new BigInteger(text));
            };
        }

        private Value compound(int tag, int count) {
            Value[] parts = new Value[count];
            for (int i = 0; i < count; i++) {
                parts[i] = value();
            }
            return switch (tag) {
                case SET -> ArraySet.of(parts).settled();
                case TUPLE -> TupleValue.of(parts);
                case MAP -> new MapValue(((SetValue) value()).explicit(), parts);
                default -> {
                    Map<Value, Value> entries = new HashMap<>();
                    for (Value part : parts) {
                        entries.put(value(), part);
                    }
                    yield FunctionValue.of(entries);
                }
            };
        }
    }
}
