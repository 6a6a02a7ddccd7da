package dev.synod.engine.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Each test uses more keys than the table has slots, so that some must share one. */
class RecentImagesTest {
    private static final int KEYS = 20_000;

    private final Atoms atoms = new Atoms(List.of());
    private final Value first = atoms.string("first");
    private final RecentImages images = new RecentImages();

    private static Value nested(Value atom, int number) {
        return TupleValue.of(new Value[] {ArraySet.of(new Value[] {atom}), IntValue.of(number)});
    }

    @Test
    void eachValueHasItsOwnImage() {
        Value second = atoms.string("second");
        Map<Value, Value> swap = Map.of(first, second, second, first);
        for (int i = 0; i < KEYS; i++) {
            assertThat(images.of(nested(first, i), swap)).isEqualTo(nested(second, i));
        }
    }

    @Test
    void eachPermutationGivesItsOwnImage() {
        Value value = nested(first, 0);
        for (int i = 0; i < KEYS; i++) {
            Value other = atoms.string("other" + i % 50);
            assertThat(images.of(value, Map.of(first, other, other, first))).isEqualTo(nested(other, 0));
        }
    }
}
