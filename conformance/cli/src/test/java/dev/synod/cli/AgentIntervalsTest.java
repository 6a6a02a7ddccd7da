package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

@Tag("sweep")
class AgentIntervalsTest {
    private static final String INTERVAL = "\"time\":\\[-?\\d+,-?\\d+]";

    @TempDir
    Path folder;

    /** The first call counts first, and returns only after the second has returned. */
    static final class Overtaken {
        private final CountDownLatch counted = new CountDownLatch(1);
        private final CountDownLatch overtaken = new CountDownLatch(1);
        private final AtomicInteger count = new AtomicInteger();

        int increment(boolean slow) {
            int next = count.incrementAndGet();
            counted.countDown();
            await(slow ? overtaken : counted);
            return next;
        }

        private static void await(CountDownLatch latch) {
            try {
                latch.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }

        public static void main(String[] arguments) throws InterruptedException {
            Overtaken counter = new Overtaken();
            Thread first = new Thread(() -> counter.increment(true));
            first.start();
            await(counter.counted);
            counter.increment(false);
            counter.overtaken.countDown();
            first.join();
        }
    }

    private static int synod(String... arguments) {
        return new CommandLine(new SynodCommand()).setOut(new PrintWriter(new StringWriter())).execute(arguments);
    }

    @ParameterizedTest
    @ValueSource(strings = {"interval", ""})
    void intervalsExplainStepsThatAreLoggedOutOfOrder(String option) throws Exception {
        Path trace = folder.resolve("run.ndjson");
        Path module = Files.writeString(folder.resolve("Counter.tla"), """
                ---- MODULE Counter ----
                EXTENDS Naturals
                VARIABLE count
                Init == count = 0
                Increment(n) == n = count + 1 /\\ count' = n
                Next == \\E n \\in Nat : Increment(n)
                ====
                """);
        Path steps = Files.writeString(folder.resolve("steps.txt"), "spec Counter\ntrace " + trace + "\nstep Increment "
                + Overtaken.class.getName() + ".increment\n  arg n result\n  " + option + "\n");
        AgentRun.run(steps, Overtaken.class, "");

        String logged = Files.readString(trace);
        assertThat(logged.indexOf("{\"n\":2}")).isPositive().isLessThan(logged.indexOf("{\"n\":1}"));
        Path wrong = Files.writeString(folder.resolve("wrong.ndjson"), logged.replace("{\"n\":2}", "{\"n\":1}"));
        Path apart = Files.writeString(folder.resolve("apart.ndjson"),
                logged.replaceFirst(INTERVAL, "\"time\":1").replaceFirst(INTERVAL, "\"time\":[2,3]"));
        for (String command : List.of("replay", "linearize")) {
            assertThat(synod(command, trace.toString(), "--spec", module.toString())).as(command).isZero();
            assertThat(synod(command, wrong.toString(), "--spec", module.toString())).as(command).isOne();
            assertThat(synod(command, apart.toString(), "--spec", module.toString())).as(command).isOne();
        }
        String page = folder.resolve("report").toString();
        assertThat(synod("report", trace.toString(), "--spec", module.toString(), "--out", page)).isZero();
        assertThat(synod("report", wrong.toString(), "--spec", module.toString(), "--out", page)).isOne();
    }

    /** Has values that need a converter and a spelling. */
    public static final class Valued {
        void sleep(Duration time, TimeUnit unit) {
        }

        public static void main(String[] args) {
            new Valued().sleep(Duration.ofSeconds(2), TimeUnit.DAYS);
        }
    }

    @Test
    void thePlanGivesConvertersSpellingAndLoggedIds() throws Exception {
        Path trace = folder.resolve("run.ndjson");
        AgentRun.run(Files.writeString(folder.resolve("steps.txt"), """
                spec Sleeper
                trace %s
                enums NAME
                convert java.time.Duration this.toMillis
                logged Time t
                step Sleep %s.sleep
                  arg t 1
                  arg u 2
                """.formatted(trace, Valued.class.getName())), Valued.class, "");
        assertThat(trace).content().contains("\"Time\":{\"#set\":[2000]}", "{\"t\":2000,\"u\":\"DAYS\"}");
    }

    /** Is cancelled between the check and the change of a payment. */
    public static final class Order {
        private volatile String status = "open";

        void pay(Runnable meanwhile) throws InterruptedException {
            if (status.equals("open")) {
                Thread other = new Thread(meanwhile);
                other.start();
                other.join();
                status = "paid";
            }
        }

        void cancel() {
            status = "cancelled";
        }

        void cancelLocked() {
            synchronized (this) {
                status = "cancelled";
            }
        }

        public static void main(String[] args) throws InterruptedException {
            Order order = new Order();
            order.pay(args[0].equals("cancel") ? order::cancel : order::cancelLocked);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cancel", "cancelLocked"})
    void overlappingStepsKeepTheOrderInWhichAFieldHadTheirValues(String cancel) throws Exception {
        Path trace = folder.resolve("run.ndjson");
        Path module = Files.writeString(folder.resolve("Order.tla"), """
                ---- MODULE Order ----
                VARIABLE status
                Init == status = "open"
                Pay == status = "open" /\\ status' = "paid"
                Cancel == status # "cancelled" /\\ status' = "cancelled"
                Next == Pay \\/ Cancel
                ====
                """);
        AgentRun.run(Files.writeString(folder.resolve("steps.txt"), """
                spec Order
                trace %s
                share status
                step Pay %s.pay
                  at "customer"
                  set status this.status
                step Cancel %<s.%s
                  at "shop"
                  set status this.status
                """.formatted(trace, Order.class.getName(), cancel)), Order.class, cancel);
        assertThat(synod("replay", trace.toString(), "--spec", module.toString())).as(Files.readString(trace)).isOne();
    }
}
