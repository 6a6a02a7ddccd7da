package dev.synod.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.management.OperatingSystemMXBean;
import dev.synod.junit.model.ModelTest;
import dev.synod.junit.model.ThreadTest;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares Synod's tests with those of Lincheck alone on the same classes, until each reports the race or has run its scenarios. The
 * printed CPU times are only a guide: the tools choose different scenarios, Synod's first round includes the JVM's warm-up, and Lincheck
 * alone spins while a thread waits.
 */
class BesideLincheckTest {
    private static final int ALL = 10_000;
    private static final int SCENARIOS = 10;
    private static final int SCHEDULES = 300;

    /** One more switch point would give more interleavings, and one fewer would give fewer. */
    @Tag("sweep")
    @Test
    void recordingAddsNoSwitchPoints() throws NoSuchMethodException {
        Actor push = new Actor(LincheckAlone.Stack.class.getMethod("push", int.class), List.of(1));
        Actor pop = new Actor(LincheckAlone.Stack.class.getMethod("pop"), List.of());
        LincheckAlone.STACKS.set(0);
        new ModelCheckingOptions().iterations(0).invocationsPerIteration(ALL).sequentialSpecification(LincheckAlone.SequentialStack.class)
                .addCustomScenario(new ExecutionScenario(List.of(), List.of(List.of(push), List.of(pop)), List.of(), null))
                .check(LincheckAlone.Stack.class);

        ThreadTest.Summary summary = Drivers.seeded("stack", false).threads(2).schedules(ALL)
                .run(List.of(), List.of(List.of("Push(1)"), List.of("Pop")), List.of());
        assertThat(summary.exhausted()).isOne();
        assertThat(summary.executions()).isGreaterThan(2).isEqualTo(LincheckAlone.STACKS.get());
    }

    /** Prints processor times. The first round warms both up. Lincheck alone spins while a thread waits, which counts against it. */
    @Tag("deep")
    @ParameterizedTest
    @ValueSource(strings = {"racy stack", "racy cache", "stack", "ConcurrentLinkedQueue", "ConcurrentHashMap"})
    void bothGiveTheSameVerdict(String name) {
        boolean racy = name.startsWith("racy");
        ModelTest synod = name.startsWith("Concurrent") ? Drivers.jdk(name) : Drivers.seeded(name.replace("racy ", ""), racy);
        Class<?> alone = switch (name) {
            case "racy stack" -> LincheckAlone.RacyStack.class;
            case "racy cache" -> LincheckAlone.RacyCache.class;
            case "stack" -> LincheckAlone.Stack.class;
            case "ConcurrentLinkedQueue" -> LincheckAlone.Queue.class;
            default -> LincheckAlone.HashMap.class;
        };
        int scenarios = racy ? 50 : SCENARIOS;
        for (int round = 1; round <= 2; round++) {
            double with = seconds(racy, () -> synod.threads(3).schedules(SCHEDULES).randomScenarios(scenarios, 1));
            double without = seconds(racy, () -> new ModelCheckingOptions().threads(3).actorsPerThread(3).actorsBefore(2).actorsAfter(2)
                    .iterations(scenarios).invocationsPerIteration(SCHEDULES).check(alone));
            System.out.printf("%s, round %d: Synod %.1f s of CPU, Lincheck alone %.1f s%n", name, round, with, without);
        }
    }

    private static double seconds(boolean fails, Runnable test) {
        double start = cpuSeconds();
        Throwable failure = catchThrowable(test::run);
        if (fails) {
            assertThat(failure).isInstanceOf(AssertionError.class);
        } else {
            assertThat(failure).isNull();
        }
        return cpuSeconds() - start;
    }

    static double cpuSeconds() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime() / 1e9;
    }
}
