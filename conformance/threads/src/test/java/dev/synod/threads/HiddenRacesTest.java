package dev.synod.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.junit.model.ModelDriver;
import dev.synod.junit.model.Refuses;
import dev.synod.junit.model.ThreadTest;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Races that need a timeout, a switch in a constructor or a disabled call. */
class HiddenRacesTest {
    static class IgnoredTimeout implements Drivers.Opaque {
        final Lock lock = new ReentrantLock();
        private int count;

        boolean acquire() throws InterruptedException { return lock.tryLock(1, TimeUnit.MINUTES); }

        int increment() throws InterruptedException {
            boolean locked = acquire();
            int next = ++count;
            if (locked) {
                lock.unlock();
            }
            return next;
        }
    }

    static final class Retrying extends IgnoredTimeout {
        @Override
        boolean acquire() throws InterruptedException {
            while (!super.acquire()) {
                TimeUnit.SECONDS.sleep(1);
            }
            return true;
        }
    }

    static class Ticket {
        final int number;

        Ticket(int number) { this.number = number; }

        Ticket(AtomicInteger last) {
            this(last.get() + 1);
            last.set(number);
        }
    }

    static final class InConstructor implements Drivers.Opaque {
        private final AtomicInteger last = new AtomicInteger();

        int increment() { return new Ticket(last).number; }
    }

    static final class LockedInConstructor implements Drivers.Opaque {
        private final AtomicInteger last = new AtomicInteger();

        final class Locked extends Ticket {
            private final int own;

            Locked() {
                super(new Ticket(last.get() > 0 ? last.get() : 0).number);
                synchronized (last) {
                    own = new Ticket(last).number;
                }
            }
        }

        int increment() { return new Locked().own; }
    }

    static final class WithExecutor implements Drivers.Opaque {
        private final ExecutorService worker = Executors.newSingleThreadExecutor();
        private int count;

        int increment() throws Exception { return worker.submit(() -> ++count).get(); }
    }

    private static ThreadTest.Summary count(Class<? extends ModelDriver> driver) {
        return Drivers.of("Counter", driver).threads(2).calls(1).schedules(100).scenarios(2, 1);
    }

    @Tag("environment")
    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(classes = {IgnoredTimeout.class, InConstructor.class})
    void theSmallestScenarioShowsTheRace(Class<? extends ModelDriver> driver) {
        assertThatThrownBy(() -> count(driver)).hasMessageContainingAll("not linearizable", "small scenario 1,", "HiddenRacesTest.java:");
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(classes = {Retrying.class, LockedInConstructor.class})
    void theCorrectionPasses(Class<? extends ModelDriver> driver) {
        assertThat(count(driver).histories()).isGreaterThan(1);
    }

    @Tag("sweep")
    @Test
    void anExecutorOfTheObjectIsNoDeadlock() {
        assertThatThrownBy(() -> count(WithExecutor.class)).hasMessageContainingAll("unknown", "executor", "stress mode");
    }

    @Refuses(returning = "false")
    static class Stock implements Drivers.Opaque {
        private final AtomicInteger left = new AtomicInteger(12);

        boolean reserve() {
            boolean available = left.get() > 0;
            left.addAndGet(available ? -1 : 0);
            return available;
        }
    }

    static final class LockedStock extends Stock {
        @Override
        synchronized boolean reserve() { return super.reserve(); }
    }

    @Tag("sweep")
    @Test
    void threadsCompeteForTheLastItem() {
        assertThatThrownBy(() -> Drivers.of("Stock", Stock.class).threads(2).scenarios(2, 1))
                .hasMessageContainingAll("was not refused", "left > 0");
        assertThat(Drivers.of("Stock", LockedStock.class).threads(2).schedules(50).scenarios(2, 1).refused()).containsKey("Reserve");
    }
}
