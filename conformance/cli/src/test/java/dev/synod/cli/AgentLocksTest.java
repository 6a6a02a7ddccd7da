package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The agent logs methods that lock internally in the order of their critical sections, with the values at their ends. */
@Tag("sweep")
class AgentLocksTest {
    @TempDir
    Path folder;

    /** Each method runs {@code pause} after it has released its lock. */
    static final class Counter {
        private final Lock lock = new ReentrantLock();
        private final ReadWriteLock halves = new ReentrantReadWriteLock();
        private final Object statistics = new Object();
        private int count;
        private int calls;

        int increment(String kind, Runnable pause) {
            int next = switch (kind) {
                case "block", "two locks", "many threads" -> {
                    synchronized (this) {
                        yield ++count;
                    }
                }
                case "nested" -> {
                    synchronized (this) {
                        count++;
                        yield add(0);
                    }
                }
                case "method", "getter", "projection" -> add(1);
                case "lock" -> under(lock, 1);
                case "read-write" -> under(halves.writeLock(), 1);
                default -> add(0) + 1;
            };
            pause.run();
            switch (kind) {
                case "two locks", "nested", "getter" -> {
                    synchronized (statistics) {
                        calls++;
                    }
                }
                case "lost update" -> set(next);
                case "second section" -> next = add(1);
                case "outside", "first outside", "first observed" -> next = ++count;
                default -> { }
            }
            return next;
        }

        int read(Runnable pause) {
            int seen = under(halves.readLock(), 0);
            pause.run();
            return seen;
        }

        /** It would deadlock with a thread that takes the two locks in the other order. */
        synchronized int lockedCount() {
            if (Thread.holdsLock(statistics)) {
                throw new AssertionError("the getter is called under another lock");
            }
            return count;
        }

        static int countOf(Counter counter) {
            return counter.count;
        }

        private synchronized int add(int amount) {
            count += amount;
            return count;
        }

        private synchronized void set(int value) {
            count = value;
        }

        private int under(Lock which, int amount) {
            which.lock();
            try {
                count += amount;
                return count;
            } finally {
                which.unlock();
            }
        }

        public static void main(String[] arguments) throws InterruptedException {
            String kind = arguments[0];
            Counter counter = new Counter();
            Runnable increment = () -> counter.increment(kind, Thread::yield);
            Runnable other = kind.equals("first observed") ? counter::lockedCount : increment;
            Runnable overtake = () -> CompletableFuture.runAsync(other, task -> new Thread(task).start()).join();
            if (!kind.startsWith("first")) {
                increment.run();
            }
            counter.increment(kind, overtake);
            if (kind.equals("read-write")) {
                counter.read(overtake);
            }
            List<Thread> threads = Stream.generate(() -> new Thread(() -> {
                for (int i = 0; i < 500; i++) {
                    increment.run();
                }
            })).limit(kind.equals("many threads") ? 4 : 0).toList();
            threads.forEach(Thread::start);
            for (Thread thread : threads) {
                thread.join();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"block,3,0", "method,3,0", "lock,3,0", "read-write,5,0", "two locks,3,0", "second section,3,0", "outside,3,0",
        "many threads,2003,0", "lost update,3,1", "nested,3,0", "getter,3,0", "projection,3,0", "first outside,2,0", "first observed,1,0"})
    void onlyARealRaceDiverges(String kind, int events, int status) throws Exception {
        Path trace = folder.resolve("run.ndjson");
        Path module = Files.writeString(folder.resolve("Counter.tla"), """
                ---- MODULE Counter ----
                EXTENDS Naturals
                VARIABLE count
                Init == count = 0
                Increment(n) == n = count + 1 /\\ count' = n
                Read(n) == n = count /\\ UNCHANGED count
                Next == \\E n \\in Nat : Increment(n) \\/ Read(n)
                ====
                """);
        String argument = kind.equals("projection") ? Counter.class.getName() + "::countOf(this)" : "result";
        String count = kind.equals("getter") ? "lockedCount" : "count";
        AgentRun.run(Files.writeString(folder.resolve("steps.txt"), """
                spec Counter
                trace %s
                share count
                step Increment %s.increment
                  arg n %s
                  set count this.%s
                step Read %2$s.read
                  arg n result
                """.formatted(trace, Counter.class.getName(), argument, count)), Counter.class, kind);

        StringWriter output = new StringWriter();
        int seen = new CommandLine(new SynodCommand()).setOut(new PrintWriter(output))
                .execute("replay", trace.toString(), "--spec", module.toString());
        assertThat(seen).as(output::toString).isEqualTo(status);
        assertThat(trace).content().contains("\"events\":" + events + "}");
    }
}
