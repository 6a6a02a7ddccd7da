package dev.synod.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A durable tracer lets no step return and no message leave that it could not write. */
@NullMarked
class DurableFailureTest {
    private static final Tracer.Description DURABLE = Tracer.of("Ping").network("msgs").outside(String.class)
            .durable(Tracer.Durability.PROCESS);

    private final Disk disk = new Disk();
    private final List<Object> left = new CopyOnWriteArrayList<>();

    private static final class Disk extends OutputStream {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private volatile int room = Integer.MAX_VALUE;
        private volatile Runnable whenFull = () -> { };

        @Override
        public void write(int b) throws IOException {
            if (bytes.size() >= room) {
                whenFull.run();
                throw new IOException("No space left on device");
            }
            bytes.write(b);
        }

        void leaveRoomFor(int more) {
            room = bytes.size() + more;
        }

        String text() {
            return bytes.toString(StandardCharsets.UTF_8);
        }
    }

    private static void assertUnwritten(Runnable call) {
        assertThatThrownBy(call::run).isInstanceOf(UncheckedIOException.class).hasMessageContaining("No space left");
    }

    @Test
    void whatHasReturnedOrLeftIsWrittenWhereverTheDiskEnds() {
        for (int room = 0; room < 400; room += 7) {
            Disk small = new Disk();
            List<Integer> logged = new ArrayList<>();
            List<Integer> sent = new ArrayList<>();
            Tracer tracer = DURABLE.to(small);
            small.leaveRoomFor(room);
            assertUnwritten(() -> {
                try (tracer) {
                    Consumer<Integer> network = tracer.sending(sent::add);
                    for (int i = 1; i <= 10; i++) {
                        tracer.step("Serve").at("a").log();
                        logged.add(i);
                        network.accept(i);
                    }
                }
            });
            String wholeLines = small.text().substring(0, small.text().lastIndexOf('\n'));
            assertThat(logged).allMatch(i -> wholeLines.contains("{\"n\":" + i + ","));
            assertThat(sent).allMatch(i -> wholeLines.contains("{\"m\":" + i + "}"));
        }
    }

    @Test
    void eachLaterCallThrowsAndWritesNothingEvenIfThereIsRoomAgain() {
        Tracer tracer = DURABLE.to(disk);
        Consumer<Object> network = tracer.sending(left::add);
        disk.leaveRoomFor(10);
        assertUnwritten(() -> tracer.step("Serve").at("a").log());
        String written = disk.text();
        disk.leaveRoomFor(10_000);

        assertUnwritten(() -> network.accept(1));
        assertUnwritten(() -> tracer.stutter().at("a").log());
        assertUnwritten(() -> tracer.step("Serve").at("a").logUncertain());
        Tracer.Step unlogged = tracer.step("Serve").at("a");
        assertUnwritten(() -> network.accept(2));
        unlogged.discard();
        network.accept("heartbeat");
        assertUnwritten(tracer::close);
        assertThat(left).containsExactly("heartbeat");
        assertThat(disk.text()).isEqualTo(written);
    }

    @Test
    void allThreadsThatWaitForTheDiskThrow() throws InterruptedException {
        Tracer tracer = DURABLE.to(disk);
        CompletableFuture<Boolean> allWait = new CompletableFuture<>();
        disk.whenFull = allWait::join;
        disk.leaveRoomFor(0);
        List<Throwable> thrown = new CopyOnWriteArrayList<>();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            Thread thread = Thread.ofPlatform().uncaughtExceptionHandler((failed, e) -> thrown.add(e))
                    .start(() -> tracer.step("Serve").at("a").log());
            threads.add(thread);
            while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
                Thread.sleep(1);
            }
        }
        allWait.complete(true);
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(thrown).hasSize(8).hasOnlyElementsOfType(UncheckedIOException.class).doesNotHaveDuplicates();
        assertUnwritten(tracer::close);
    }

    @Test
    void aPrintStreamCannotHideTheFailure() {
        Tracer tracer = DURABLE.to(new PrintStream(disk, false, StandardCharsets.UTF_8));
        disk.leaveRoomFor(0);
        assertThatThrownBy(() -> tracer.step("Serve").at("a").log()).isInstanceOf(UncheckedIOException.class);
        assertThatThrownBy(tracer::close).isInstanceOf(UncheckedIOException.class);
    }

    @Test
    void anErrorOfTheStreamReachesTheStep() {
        Tracer tracer = DURABLE.to(disk);
        disk.whenFull = () -> {
            throw new NoClassDefFoundError("Codec");
        };
        disk.leaveRoomFor(0);
        assertThatThrownBy(() -> tracer.step("Serve").at("a").log()).hasRootCauseInstanceOf(NoClassDefFoundError.class);
        assertThatThrownBy(tracer::close).hasMessageContaining("incomplete");
    }
}
