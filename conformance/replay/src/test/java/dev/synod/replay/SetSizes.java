package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.LargeSet;
import dev.synod.engine.value.Value;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Sizes on either side of the one from which the engine keeps a set in another form. Each is a prime minus one. */
@NullMarked
final class SetSizes {
    static final int SMALL = 60;
    static final int LARGE = 306;

    private SetSizes() {
    }

    /** Fails if the engine's threshold has moved, so that tests with these sizes would vary nothing. */
    static void assertOneOfEachRepresentation() {
        assertThat(settled(SMALL)).isNotInstanceOf(LargeSet.class);
        assertThat(settled(LARGE)).isInstanceOf(LargeSet.class);
    }

    private static Value settled(int size) {
        return ArraySet.of(IntStream.range(0, size).mapToObj(IntValue::of).toList()).settled();
    }
}
