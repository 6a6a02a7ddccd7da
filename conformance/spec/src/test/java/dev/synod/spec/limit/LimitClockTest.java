package dev.synod.spec.limit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LimitClockTest {
    @Test
    void waitingCountsOnlyAFractionAndManyCoresCountOnce() throws Exception {
        long start = System.nanoTime();
        LimitClock waiting = LimitClock.ofCpuTime();
        waiting.count(() -> 7);
        LimitClock working = LimitClock.ofCpuTime();
        working.count(() -> 8 * (System.nanoTime() - start));
        long before = working.nanos();
        Thread.sleep(20);

        assertThat(waiting.nanos()).isPositive().isLessThan((System.nanoTime() - start) / 10);
        assertThat(working.nanos() - before).isBetween(10_000_000L, System.nanoTime() - start);
    }

    @Test
    void aTaskHasTheClockOfTheThreadThatStartsIt() throws Exception {
        LimitClock clock = LimitClock.ofCpuTime();
        Runnable restore = clock.use();
        TimedTask<LimitClock> task = new TimedTask<>("test", LimitClock::current);
        restore.run();

        assertThat(task.result()).isSameAs(clock);
        assertThat(LimitClock.current()).isNotSameAs(clock);
    }
}
