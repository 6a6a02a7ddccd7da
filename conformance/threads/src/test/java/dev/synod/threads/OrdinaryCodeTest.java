package dev.synod.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.junit.model.ModelDriver;
import dev.synod.junit.model.Refuses;
import dev.synod.junit.model.ThreadTest;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Races in code that was not written with the scheduler in mind. */
@Tag("sweep")
class OrdinaryCodeTest {
    static final class PassesReference implements Drivers.Opaque {
        private final AtomicInteger last = new AtomicInteger();

        int increment() {
            int next = last.get() + 1;
            Optional.of(next).ifPresent(last::set);
            return next;
        }
    }

    static final class KeepsReferences implements Drivers.Opaque {
        private final AtomicInteger last = new AtomicInteger();
        private final IntSupplier load = last::get;
        private final IntConsumer store = last::set;

        int increment() {
            int next = load.getAsInt() + 1;
            store.accept(next);
            return next;
        }
    }

    static class WithComparator implements Drivers.Opaque {
        private static final Comparator<String> ORDER = Comparator.comparing(String::length);
        private final Predicate<String> valid = Predicate.not(String::isBlank);
        private int last;

        int increment() { return last += valid.test("a") ? ORDER.compare("ab", "a") : 0; }
    }

    static final class LockedWithComparator extends WithComparator {
        @Override
        synchronized int increment() { return super.increment(); }
    }

    private static ThreadTest.Summary incrementTwice(Class<? extends ModelDriver> driver) {
        return Drivers.of("Counter", driver).threads(2).run(List.of(), List.of(List.of("Increment"), List.of("Increment")), List.of());
    }

    @ParameterizedTest
    @ValueSource(classes = {PassesReference.class, KeepsReferences.class, WithComparator.class})
    void theSchedulerFindsTheRace(Class<? extends ModelDriver> driver) {
        assertThatThrownBy(() -> incrementTwice(driver)).hasMessageContaining("not linearizable").hasMessageNotContaining("free threads");
    }

    @Test
    void aPassingSearchIsFollowedByFreeThreads() {
        assertThat(incrementTwice(LockedWithComparator.class).toString()).contains("on free threads").doesNotContain("schedule left");
    }

    /** The scheduler does not look into a digest. The update is long, so that two free threads overlap even on one core. */
    static final class SharedDigest implements Drivers.Opaque {
        private static final byte[] DATA = new byte[2_000_000];
        private static final byte[] RIGHT = digest().digest(DATA);
        private final MessageDigest shared = digest();
        private final AtomicInteger last = new AtomicInteger();

        private static MessageDigest digest() {
            try {
                return MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException(e);
            }
        }

        int increment() { return MessageDigest.isEqual(shared.digest(DATA), RIGHT) ? last.incrementAndGet() : 0; }
    }

    @Test
    void freeThreadsFindWhatTheSchedulerCannotSee() {
        assertThatThrownBy(() -> incrementTwice(SharedDigest.class)).hasMessageContainingAll("on free threads", ".stress()");
    }

    @Refuses(returning = "false")
    static final class Climber implements Drivers.Opaque {
        private final AtomicInteger height = new AtomicInteger();

        synchronized boolean climb() { return height.get() < 120 && height.incrementAndGet() > 0; }

        boolean claim() { return height.get() == 120 && height.getAndSet(121) > 0; }
    }

    static final class NeverRefuses implements ModelDriver {
        private int left = 12;

        synchronized void reserve() { left--; }

        @Override
        public Map<String, ?> state() { return Map.of("left", left); }
    }

    @Test
    void actionsThatCompeteFarFromTheStartAreRacedOrNamed() {
        assertThatThrownBy(() -> Drivers.of("Summit", Climber.class).threads(2).calls(1).schedules(20).scenarios(1, 1))
                .hasMessageContaining("was not refused");
        assertThat(Drivers.of("Stock", NeverRefuses.class).threads(2).stress().schedules(1).scenarios(1, 1).toString())
                .contains("not raced where they compete: Reserve with Reserve");
    }
}
