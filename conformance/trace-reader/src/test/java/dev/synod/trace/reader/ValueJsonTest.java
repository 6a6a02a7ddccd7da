package dev.synod.trace.reader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.files.Json;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.Value;
import dev.synod.trace.ValueJson;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import synod.shaded.jackson.databind.ObjectMapper;

/** What is written is JSON as a well-kept library reads it, and comes back. */
class ValueJsonTest {
    private static final ObjectMapper JACKSON = Json.MAPPER;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void everyValueComesBack(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < 2_000; i++) {
            Value value = value(random, 4);
            byte[] json = ValueJson.text(value).getBytes(StandardCharsets.UTF_8);
            assertThat(ValueJson.read(json, "t")).as("seed %d: %s", seed, value).isEqualTo(value);
            assertThat(TraceReader.value(json, "t")).as("seed %d: %s", seed, value).isEqualTo(value);
        }
    }

    /** The lengths cross those at which the reader's buffer grows, and at which it stops remembering values. */
    @Test
    void aStringOfAnyLengthComesBack() {
        long seed = Long.getLong("synod.seed", 1);
        SplittableRandom random = new SplittableRandom(seed);
        for (int length = 0; length < 600; length++) {
            StringBuilder mixed = new StringBuilder();
            while (mixed.length() < length) {
                mixed.append(text(random));
            }
            for (String text : List.of(mixed.toString(), "\"".repeat(length), "a".repeat(length) + "\n", "\n" + "a".repeat(length))) {
                Value value = new Value.Tup(List.of(new Value.Tup(List.of(Value.of(text))), Value.of(text)));
                byte[] json = ValueJson.text(value).getBytes(StandardCharsets.UTF_8);
                assertThat(ValueJson.read(json, "t")).as("seed %d", seed).isEqualTo(value);
                byte[] cut = Arrays.copyOf(json, random.nextInt(json.length));
                assertThatThrownBy(() -> ValueJson.read(cut, "t"), "seed %d", seed).isInstanceOf(TraceFormatException.class);
            }
        }
    }

    @Test
    void everyCharacterIsWrittenAsJsonHasIt() throws Exception {
        for (int c = 0; c < Character.MAX_CODE_POINT; c += c < 0x3000 ? 1 : 97) {
            if (c < Character.MIN_SURROGATE || c > Character.MAX_SURROGATE) {
                String text = "a" + Character.toString(c) + "b";
                String json = ValueJson.text(Value.of(text));
                assertThat(JACKSON.readTree(json).stringValue()).isEqualTo(text);
                assertThat(json).isEqualTo(JACKSON.writeValueAsString(text));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\ud800", "\udc00", "a\ud800b", "\udc00\ud800"})
    void halfACharacterIsNotWritten(String text) {
        assertThatThrownBy(() -> ValueJson.text(Value.of(text)))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("Half of a character");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " 1", "1 ", "[1, 2]", "{\"b\":1,\"b\":2}", "\"a", "\"\\x\"", "{\"#set\":[1]", "1.0", "-0", "01", "[1]]"})
    void whatTheWriterNeverWritesIsRefusedWithItsPlace(String json) {
        assertThatThrownBy(() -> ValueJson.read(json.getBytes(StandardCharsets.UTF_8), "wire"))
                .isInstanceOf(TraceFormatException.class).hasMessageStartingWith("wire:1:");
    }

    @Test
    void bytesThatAreNotUtf8AreRefused() {
        for (byte[] bytes : List.of(new byte[] {'"', (byte) 0xc0, (byte) 0x80, '"'}, new byte[] {'"', (byte) 0xff, '"'},
                new byte[] {'"', (byte) 0xc3, '\\', 'n', (byte) 0xa4, '"'},
                new byte[] {'"', (byte) 0xed, (byte) 0xa0, (byte) 0x80, '"'})) {
            assertThatThrownBy(() -> ValueJson.read(bytes, "wire")).isInstanceOf(TraceFormatException.class);
        }
    }

    private static Value value(SplittableRandom random, int depth) {
        Supplier<Value> inner = () -> value(random, depth - 1);
        return switch (random.nextInt(depth == 0 ? 6 : 12)) {
            case 0 -> Value.of(random.nextInt(-3, 3));
            case 1 -> new Value.Int(random.nextLong() >> random.nextInt(64));
            case 2 -> new Value.Bool(random.nextBoolean());
            case 3 -> Value.NULL;
            case 4 -> Value.of(text(random));
            case 5 -> random.nextBoolean() ? new Value.Model("m" + random.nextInt(3))
                    : new Value.BigInt(BigInteger.valueOf(random.nextLong()).pow(random.nextInt(1, 4)));
            case 6, 7 -> new Value.Tup(some(random, inner));
            case 8 -> new Value.SetOf(some(random, inner));
            case 9 -> new Value.Fun(some(random, () -> new Value.Entry(inner.get(), inner.get())));
            default -> {
                Map<String, Value> fields = new LinkedHashMap<>();
                for (int i = random.nextInt(random.nextInt(50) == 0 ? 200 : 4); i > 0; i--) {
                    fields.put("f" + i + text(random), inner.get());
                }
                yield new Value.Rec(fields);
            }
        };
    }

    private static <T> List<T> some(SplittableRandom random, Supplier<T> each) {
        List<T> some = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            some.add(each.get());
        }
        return some;
    }

    private static String text(SplittableRandom random) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(6); i > 0; i--) {
            text.append(List.of("a", "Z", "\"", "\\", "\n", "\u0001", "\u00e4", "\u20ac", "\ud83d\ude00", "{", "]", ",", "#")
                    .get(random.nextInt(13)));
        }
        return text.toString();
    }
}
