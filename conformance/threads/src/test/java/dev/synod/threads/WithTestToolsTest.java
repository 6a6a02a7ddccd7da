package dev.synod.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import ch.qos.logback.classic.Logger;
import dev.synod.junit.model.ModelDriver;
import dev.synod.junit.model.ThreadTest;
import dev.synod.threads.OrdinaryCodeTest.PassesReference;
import dev.synod.threads.OrdinaryCodeTest.WithComparator;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.jacoco.agent.rt.RT;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;
import org.mockito.Mockito;
import org.slf4j.LoggerFactory;

/** Runs tests with threads in a JVM with JaCoCo's agent, on code that uses Mockito and Logback. */
@Tag("sweep")
class WithTestToolsTest {
    /** All that runs under the scheduler. SLF4J is compiled for Java 8, for which JaCoCo fetches its probes in another way. */
    private static final String COVERED = "dev.synod.threads.*:dev.synod.junit.*:org.mockito.*:org.slf4j.*:ch.qos.logback.*";
    private static final List<List<String>> TWICE = List.of(List.of("Increment"), List.of("Increment"));

    static class Audited implements Drivers.Opaque {
        private static final Logger LOG = (Logger) LoggerFactory.getLogger(Audited.class);
        private final Runnable audit = Mockito.mock(Runnable.class);
        private int last;

        int increment() {
            audit.run();
            LOG.info("Issuing a number");
            int number = ++last;
            LOG.info("Issued {}", number);
            audit.run();
            return number;
        }
    }

    static final class LockedAndAudited extends Audited {
        @Override
        synchronized int increment() { return super.increment(); }
    }

    static class Counter {
        private int last;

        int next() { return ++last; }
    }

    static final class Spied implements Drivers.Opaque {
        private final Counter metric = Mockito.mock(Counter.class);
        private final Counter counter = Mockito.spy(new Counter());

        int increment() { return metric.next() + counter.next(); }
    }

    static final class Stubbed implements Drivers.Opaque {
        private final IntSupplier numbers = Mockito.mock(IntSupplier.class);
        private int last;

        Stubbed() {
            Mockito.when(numbers.getAsInt()).thenAnswer(call -> ++last);
        }

        int increment() { return numbers.getAsInt(); }
    }

    static final class Locked implements Drivers.Opaque {
        private int last;

        synchronized int increment() { return ++last; }
    }

    /** Surefire does not run nested classes. */
    static class UnderTheAgent {
        private static ThreadTest.Summary incrementTwice(Class<? extends ModelDriver> driver) {
            return Drivers.of("Counter", driver).threads(2).run(List.of(), TWICE, List.of());
        }

        @ParameterizedTest
        @ValueSource(classes = {Spied.class, Audited.class, Stubbed.class, PassesReference.class, WithComparator.class})
        void theSchedulerFindsTheRace(Class<? extends ModelDriver> driver) {
            RT.getAgent().reset();
            assertThatThrownBy(() -> incrementTwice(driver)).message().contains("not linearizable")
                    .doesNotContain("free threads", "BooleanArray", "Mock", "Logger");
            // The data names the classes that have a probe that was hit.
            assertThat(RT.getAgent().getExecutionData(false)).asString(StandardCharsets.ISO_8859_1)
                    .contains(driver.getName().replace('.', '/'));
        }

        @Test
        void probesMocksAndLoggingAddNoSchedules() {
            ThreadTest.Summary summary = incrementTwice(LockedAndAudited.class);
            assertThat(summary.exhausted()).isOne();
            assertThat(summary.executions()).isEqualTo(incrementTwice(Locked.class).executions());
        }
    }

    public static void main(String[] arguments) {
        Events tests = EngineTestKit.engine("junit-jupiter").selectors(selectClass(UnderTheAgent.class)).execute().testEvents();
        tests.failed().debug();
        tests.assertStatistics(statistics -> statistics.succeeded(6).failed(0));
    }

    @Test
    void racesAreFoundBesideThem(@TempDir Path folder) throws Exception {
        Path agent = Path.of(RT.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        Path output = folder.resolve("output");
        Process child = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC", "-javaagent:" + agent + "=output=none,includes=" + COVERED,
                "-cp", System.getProperty("java.class.path"), WithTestToolsTest.class.getName())
                .redirectErrorStream(true).redirectOutput(output.toFile()).start();
        try {
            assertThat(child.waitFor(10, TimeUnit.MINUTES)).isTrue();
            assertThat(child.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            child.destroyForcibly();
        }
    }
}
