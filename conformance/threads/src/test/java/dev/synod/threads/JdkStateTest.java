package dev.synod.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.junit.model.ThreadTest;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.text.DateFormat;
import java.text.SimpleDateFormat;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.opentest4j.AssertionFailedError;

/** Counters whose shared state only code of the JDK outside {@code java.util} touches. */
@Tag("sweep")
class JdkStateTest {
    enum Kind { BUILDER, ARRAY_COPY, CLONE_AND_FILL, POSITION, DIRECT_BUFFER, STREAM, DATE_FORMAT }

    static class Counter implements Drivers.Opaque {
        private final Kind kind;
        private final StringBuilder text = new StringBuilder();
        private final int[] cell = {0};
        private final ByteBuffer numbers = ByteBuffer.wrap(new byte[] {1, 2});
        private final ByteBuffer direct = ByteBuffer.allocateDirect(Integer.BYTES);
        private final ByteArrayOutputStream stream = new ByteArrayOutputStream();
        private final AtomicInteger count = new AtomicInteger();
        private final DateFormat format;

        Counter(Kind kind) {
            this.kind = kind;
            format = kind == Kind.DATE_FORMAT ? new SimpleDateFormat("S", Locale.ROOT) : null;
        }

        int increment() {
            return switch (kind) {
                case BUILDER -> text.append('x').length();
                case ARRAY_COPY -> {
                    int[] copy = new int[1];
                    System.arraycopy(cell, 0, copy, 0, 1);
                    copy[0]++;
                    System.arraycopy(copy, 0, cell, 0, 1);
                    yield copy[0];
                }
                case CLONE_AND_FILL -> {
                    int next = cell.clone()[0] + 1;
                    Arrays.fill(cell, next);
                    yield next;
                }
                case POSITION -> numbers.get();
                case DIRECT_BUFFER -> {
                    int next = direct.getInt(0) + 1;
                    direct.putInt(0, next);
                    yield next;
                }
                case STREAM -> {
                    stream.write(0);
                    yield stream.size();
                }
                case DATE_FORMAT -> Integer.parseInt(format.format(new Date(count.incrementAndGet())));
            };
        }
    }

    static final class Locked extends Counter {
        Locked(Kind kind) {
            super(kind);
        }

        @Override
        synchronized int increment() { return super.increment(); }
    }

    private static ThreadTest.Summary incrementTwice(Kind kind, boolean locked) {
        return Drivers.of("Counter", Counter.class).factory(() -> locked ? new Locked(kind) : new Counter(kind)).threads(2).schedules(50)
                .run(List.of(), List.of(List.of("Increment"), List.of("Increment")), List.of());
    }

    @ParameterizedTest
    @EnumSource
    void theRaceIsFoundAndALockRemovesIt(Kind kind) {
        assertThatThrownBy(() -> incrementTwice(kind, false)).isInstanceOf(AssertionFailedError.class)
                .hasMessageContainingAll("not linearizable", "JdkStateTest.java:");
        assertThat(incrementTwice(kind, true).executions()).isGreaterThan(1);
    }
}
