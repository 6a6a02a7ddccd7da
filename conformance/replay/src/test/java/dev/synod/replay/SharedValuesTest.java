package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.trace.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a skipped step may log for an instance that lacks the shard c. */
class SharedValuesTest {
    private static final Value A = Value.of("a");
    private static final Value B = Value.of("b");
    private static final Value C = Value.of("c");

    private final SharedValues values = new SharedValues(C::equals);

    private static Value.Entry entry(Value key, int value) {
        return new Value.Entry(key, Value.of(value));
    }

    @Test
    void aSetMayDifferOnlyByOutsiders() {
        Value known = Value.set(List.of(new Value.Model("a"), new Value.Model("b")));

        assertThat(values.keeps(Value.set(List.of(C, B, A)), known)).isTrue();
        assertThat(values.keeps(Value.plus(List.of(C)), known)).isTrue();
        assertThat(values.keeps(Value.set(List.of(C, A)), known)).isFalse();
        assertThat(values.keeps(Value.plus(List.of(C, B)), Value.set(List.of(A)))).isFalse();
    }

    @Test
    void aFunctionMayDifferOnlyAtOutsiders() {
        Value known = new Value.Fun(List.of(entry(A, 1)));

        assertThat(values.keeps(new Value.Rec(Map.of("a", Value.of(1), "c", Value.of(2))), known)).isTrue();
        assertThat(values.keeps(new Value.Except(List.of(entry(A, 1), entry(C, 2)), List.of()), known)).isTrue();
        assertThat(values.keeps(new Value.Rec(Map.of("a", Value.of(2), "c", Value.of(2))), known)).isFalse();
        assertThat(values.keeps(new Value.Except(List.of(entry(A, 2)), List.of()), known)).isFalse();
        assertThat(values.keeps(new Value.Except(List.of(), List.of(A)), known)).isFalse();
    }

    @Test
    void anEpochInsideOfAValueIsCompared() {
        assertThat(values.keeps(new Value.Tup(List.of(Value.of(2), A)), new Value.Tup(List.of(Value.of(1), A)))).isFalse();
        assertThat(values.keeps(new Value.Rec(Map.of("leader", C)), new Value.Rec(Map.of("leader", A)))).isFalse();
        assertThat(values.keeps(Value.UNLOGGED, A)).isTrue();
    }
}
