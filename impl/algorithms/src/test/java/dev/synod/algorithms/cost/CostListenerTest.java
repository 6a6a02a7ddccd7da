package dev.synod.algorithms.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.synod.runtime.Algorithms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

class CostListenerTest {

    private static final String BURNING = "synod.cost.burning";

    /** Tests that take time of whoever they name. */
    @EnabledIfSystemProperty(named = BURNING, matches = "true")
    static class Burning {

        static Stream<Object> providers() {
            return Stream.of(Algorithms.named("chang-roberts"));
        }

        @ParameterizedTest
        @ValueSource(strings = {"traces/agreement/flood-set", "flood-sets", "about synod and paxos", "traces/paxos/synod"})
        void burns(String what) {
            burn();
        }

        @ParameterizedTest
        @MethodSource("providers")
        void burnsForAProvider(Object provider) {
            burn();
        }

        private static void burn() {
            long end = CostListenerTest.threadNanos() + 30_000_000;
            while (CostListenerTest.threadNanos() < end) {
                Math.sqrt(end);
            }
        }
    }

    /** Two that run side by side, of which one does next to nothing. */
    @EnabledIfSystemProperty(named = BURNING, matches = "true")
    @Execution(ExecutionMode.CONCURRENT)
    static class SideBySide {
        private static final CyclicBarrier BOTH = new CyclicBarrier(2);

        @ParameterizedTest
        @ValueSource(strings = {"synod", "paxos"})
        @Execution(ExecutionMode.CONCURRENT)
        void meet(String algorithm) throws Exception {
            BOTH.await(1, TimeUnit.MINUTES);
            for (int i = 0; i < 20 && algorithm.equals("synod"); i++) {
                Burning.burn();
            }
            BOTH.await(1, TimeUnit.MINUTES);
        }
    }

    private static long threadNanos() {
        return java.lang.management.ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    @Test
    void timeIsWhoseTheTestTells(@TempDir Path folder) throws IOException {
        String written = measured(Burning.class, folder);
        // Two of them name nobody, or more than one.
        assertThat(written).containsPattern("\"\": ([6-9]\\d|\\d{3,})").containsPattern("\"flood-set\": ([3-9]\\d|\\d{3,})")
                .containsPattern("\"chang-roberts\": ([3-9]\\d|\\d{3,})").containsPattern("\"synod\": ([3-9]\\d|\\d{3,})").doesNotContain("\"paxos\"");
    }

    @Tag("sweep")
    @Test
    void ofTwoSideBySideEachHasItsOwn(@TempDir Path folder) throws IOException {
        Matcher costs = Pattern.compile("\\{\"paxos\": (\\d+), \"synod\": (\\d+)}\n").matcher(measured(SideBySide.class, folder));

        assertThat(costs.matches()).isTrue();
        assertThat(Long.parseLong(costs.group(2))).isGreaterThanOrEqualTo(600).isGreaterThan(Long.parseLong(costs.group(1)));
    }

    private static String measured(Class<?> type, Path folder) throws IOException {
        String before = System.getProperty(CostListener.FOLDER);
        System.setProperty(CostListener.FOLDER, folder.toString());
        System.setProperty(BURNING, "true");
        try {
            LauncherFactory.create(LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false)
                            .addTestExecutionListeners(new CostListener()).build())
                    .execute(LauncherDiscoveryRequestBuilder.request().selectors(selectClass(type))
                            .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                            .configurationParameter("junit.jupiter.execution.parallel.config.strategy", "fixed")
                            .configurationParameter("junit.jupiter.execution.parallel.config.fixed.parallelism", "2").build());
        } finally {
            System.clearProperty(BURNING);
            if (before == null) {
                System.clearProperty(CostListener.FOLDER);
            } else {
                System.setProperty(CostListener.FOLDER, before);
            }
        }
        return Files.readString(folder.resolve(type.getName() + ".json"));
    }
}
