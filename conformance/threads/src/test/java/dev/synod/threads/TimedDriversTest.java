package dev.synod.threads;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Waits that expire before, during and after the concurrent calls. */
@Tag("sweep")
class TimedDriversTest {
    static class Waiting implements Drivers.Opaque {
        final AtomicInteger count = new AtomicInteger();

        int increment() throws Exception {
            Thread.sleep(5_000);
            synchronized (this) {
                wait(5_000);
            }
            return new Semaphore(0).tryAcquire(5, TimeUnit.SECONDS) ? 0 : count.incrementAndGet();
        }
    }

    static final class Racy implements Drivers.Opaque {
        private int count;

        int increment() throws Exception {
            int next = count + 1;
            Thread.sleep(5_000);
            count = next;
            return next;
        }
    }

    private static void run(Class<? extends Drivers.Opaque> driver) {
        List<String> call = List.of("Increment");
        Drivers.of("Counter", driver).threads(2).schedules(20).run(call, List.of(call, call), call);
    }

    @Test
    void correctCodePasses() {
        assertThatCode(() -> run(Waiting.class)).doesNotThrowAnyException();
    }

    @Test
    void aRaceIsFound() {
        assertThatThrownBy(() -> run(Racy.class)).hasMessageContaining("not linearizable");
    }
}
