package dev.synod.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.trace.Tracer;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.BeforeTry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

class ConformsScopeTest {
    private static final String SPECS = "src/test/resources/conforms";
    private static final Tracer.Description STOCK = Tracer.of("Stock").share("n").initially("n", 0);
    private static volatile Tracer kept;

    private static void add(Tracer tracer, int... values) {
        Arrays.stream(values).forEach(n -> tracer.step("Add").at("p").set("n", n).log());
    }

    private static void clear(Tracer tracer) {
        tracer.step("Clear").at("p").set("n", 0).log();
    }

    private static List<String> messages(EngineExecutionResults results) {
        assertThat(Kit.names(results)).isNotEmpty();
        return Kit.failures(results).stream().map(failure -> failure + " " + failure.getCause()).distinct().toList();
    }

    private static List<String> failures(Class<?> type) {
        return messages(Kit.run("junit-jupiter", type));
    }

    @Conforms(specs = SPECS)
    static class OnlyAdds {
        Tracer tracer;

        @BeforeEach
        void trace(TraceRecorder recorder) {
            tracer = recorder.tracer(STOCK);
        }

        @RepeatedTest(2)
        void adds() {
            add(tracer, 1);
        }

        @Test
        void logsNothing() {
        }

        @Test
        @DisabledIfSystemProperty(named = "java.version", matches = ".*")
        void skipped() {
            clear(tracer);
        }
    }

    static class AlsoClears extends OnlyAdds {
        @Nested
        class Inner {
            @TestFactory
            Stream<DynamicTest> clears() {
                return Stream.of(DynamicTest.dynamicTest("once", () -> clear(tracer)));
            }
        }
    }

    @Conforms(specs = SPECS)
    static class Silent {
        @Test
        void logsNothing() {
        }
    }

    @Conforms(specs = SPECS, unseen = "Move")
    static class ExcusesAHelper {
        @Test
        void starts(TraceRecorder recorder) {
            recorder.tracer(Tracer.of("Moves").share("n").initially("n", 0)).step("Start").at("p").set("n", 1).log();
        }
    }

    @Test
    void aHelperUnderUnseenExcusesOnlyItsActions() {
        assertThat(failures(ExcusesAHelper.class)).singleElement().asString().contains("1 of 3 actions never occurred: Clear.");
    }

    @Test
    void actionsAreCountedOverTheWholeClass() {
        assertThat(failures(AlsoClears.class)).isEmpty();
        assertThat(failures(OnlyAdds.class)).singleElement().asString().contains("never occurred: Clear");
        assertThat(failures(Silent.class)).singleElement().asString().contains("nothing to validate");
        assertThat(messages(EngineTestKit.engine("junit-jupiter").selectors(DiscoverySelectors.selectMethod(OnlyAdds.class, "adds"))
                .execute())).isEmpty();
    }

    @Conforms(specs = SPECS, unseen = "*")
    static class Shared {
        @BeforeAll
        static void trace(TraceRecorder recorder) {
            kept = recorder.tracer(STOCK);
        }

        @Test
        @Conforms
        void adds() {
            add(kept, 1);
        }
    }

    static class SharedTwice extends Shared {
        @Test
        void addsAgain() {
            add(kept, 1);
        }
    }

    @Test
    void aTraceOfBeforeAllSpansTheTests() {
        assertThat(failures(Shared.class)).isEmpty();
        assertThat(failures(SharedTwice.class)).singleElement().asString().contains("leaves the specification");
    }

    static class Aborted {
        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        @Conforms(specs = SPECS)
        void givesUp(boolean afterAWrongStep, TraceRecorder recorder) {
            Tracer tracer = recorder.tracer(STOCK);
            Assumptions.assumeTrue(afterAWrongStep);
            add(tracer, 7);
            Assumptions.abort();
        }
    }

    @Test
    void anAbortedTestFailsOnlyForAWrongStep() {
        assertThat(failures(Aborted.class)).singleElement().asString().contains("leaves the specification");
    }

    static class SharedWithNested extends Shared {
        @Nested
        @Conforms(invariant = "Small")
        class Stricter {
            @Test
            void addsTooMuch() {
                add(kept, 2);
            }
        }

        @Nested
        class Plain {
            @Test
            void logsNothing() {
            }
        }
    }

    @Test
    void theInvariantOfANestedClassIsNotIgnored() {
        assertThat(failures(SharedWithNested.class)).singleElement().asString().contains("Stricter has no trace of its own");
    }

    @Conforms(specs = SPECS, invariant = "Small")
    static class Invariants {
        @Test
        @Conforms(invariant = "Natural", unseen = "Clear")
        void adds(TraceRecorder recorder) {
            add(recorder.tracer(STOCK), 1, 2);
        }
    }

    @Test
    void aMethodKeepsTheInvariantsOfItsClass() {
        assertThat(failures(Invariants.class)).singleElement().asString().contains("violates the invariant Small");
    }

    @Conforms(specs = SPECS, unseen = "*")
    static class OwnTracers {
        @Test
        void right() {
            add(STOCK.to(OutputStream.nullOutputStream()), 1);
        }

        @Test
        void wrong(@TempDir Path folder) {
            try (Tracer tracer = STOCK.to(folder.resolve("own.ndjson"))) {
                add(tracer, 7);
            }
        }
    }

    @Conforms(specs = SPECS, unseen = "*")
    static class FieldTracer {
        private final Tracer tracer = STOCK.to(OutputStream.nullOutputStream());

        @Test
        void wrong() {
            add(tracer, 7);
        }
    }

    @Conforms(specs = SPECS, unseen = "*")
    static class UsesKept {
        @Test
        void adds() {
            add(kept, 1);
        }
    }

    @Test
    void tracersThatAreNotFromTheRecorderAreValidatedOrRefused() {
        assertThat(failures(OwnTracers.class)).singleElement().asString().contains("OwnTracers.wrong", "0 -> 7");
        assertThat(failures(FieldTracer.class)).singleElement().asString().contains("0 -> 7");
        try (Tracer earlier = STOCK.to(OutputStream.nullOutputStream())) {
            kept = earlier;
            assertThat(failures(UsesKept.class)).singleElement().asString().contains("made outside this test");
        }
    }

    static class Keeps {
        @Test
        @Conforms(specs = SPECS, unseen = "*")
        void adds(TraceRecorder recorder) {
            kept = recorder.tracer(STOCK);
            add(kept, 1);
        }
    }

    static class Retries {
        @Test
        void retries() {
            CompletableFuture.runAsync(() -> add(kept, 7)).exceptionally(e -> null).join();
        }
    }

    static class Late extends Keeps {
        @AfterAll
        static void drain() {
            new Retries().retries();
        }
    }

    @Test
    void aLateStepFailsItsClassOrTheRun() {
        assertThat(failures(Late.class)).singleElement().asString().contains("logged after", "Late.adds", "step Add");
        assertThat(messages(EngineTestKit.engine("junit-jupiter").selectors(DiscoverySelectors.selectClass(Keeps.class),
                DiscoverySelectors.selectClass(Retries.class)).execute())).singleElement().asString().contains("Keeps.adds", "step Add");
    }

    @Conforms(specs = SPECS, unseen = "*")
    static class Workers {
        @ParameterizedTest
        @ValueSource(ints = {1, 0, 1, 1})
        void divides(int divisor) throws InterruptedException {
            Tracer tracer = STOCK.to(OutputStream.nullOutputStream());
            ExecutorService pool = Executors.newSingleThreadExecutor();
            pool.execute(() -> add(tracer, 1 / divisor));
            pool.shutdown();
            assertThat(pool.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "true"})
    void anExceptionInAWorkerFailsOnlyItsTest(String parallel) {
        Thread.UncaughtExceptionHandler before = Thread.getDefaultUncaughtExceptionHandler();
        EngineExecutionResults results = EngineTestKit.engine("junit-jupiter").selectors(DiscoverySelectors.selectClass(Workers.class))
                .configurationParameter("junit.jupiter.execution.parallel.enabled", parallel)
                .configurationParameter("junit.jupiter.execution.parallel.mode.default", "concurrent").execute();
        assertThat(messages(results)).singleElement().asString().contains("An exception ended the thread", "ArithmeticException");
        assertThat(results.testEvents().failed().map(event -> event.getTestDescriptor().getDisplayName())).singleElement()
                .asString().startsWith("[2]");
        assertThat(Thread.getDefaultUncaughtExceptionHandler()).isSameAs(before);
    }

    static class NeverRun {
        @Conforms
        void noTest() {
        }

        @Conforms
        @Test
        private void hidden() {
        }

        @Conforms
        @Test
        static void shared() {
        }

        @Conforms
        @Test
        int returns() {
            return 0;
        }

        @Conforms
        class Inner {
            @Test
            void inside() {
            }
        }
    }

    @Test
    void methodsThatNeverRunFail() {
        assertThat(messages(Kit.run("synod", NeverRun.class))).hasSize(5).asString().contains("noTest, because it is not a test",
                "hidden, because it is private", "shared, because it is static", "it returns a value", "Inner has no @Nested");
        assertThat(Kit.names(Kit.run("synod", AlsoClears.class))).isEmpty();
        assertThat(Kit.names(Kit.run("synod", Properties.class))).isEmpty();
    }

    static class Properties {
        @Property
        @Conforms(specs = SPECS, unseen = "*")
        void right(@ForAll @IntRange(max = 5) int most, TraceRecorder recorder) {
            add(recorder.tracer(STOCK), IntStream.rangeClosed(1, most).toArray());
        }

        @Property(seed = "1")
        @Conforms(specs = SPECS, invariant = "Small")
        void tooMany(@ForAll @IntRange(max = 5) int most, TraceRecorder recorder) {
            right(most, recorder);
        }

        @Example
        @Conforms(specs = SPECS)
        void neverClears(TraceRecorder recorder) {
            right(1, recorder);
        }
    }

    @Conforms(specs = SPECS)
    static class TwoEngines {
        @BeforeTry
        @BeforeEach
        void trace(TraceRecorder recorder) {
            kept = recorder.tracer(STOCK);
        }

        @Property
        void property(@ForAll boolean ignored) {
            add(kept, 1);
        }

        @Test
        void test() {
            add(kept, 1);
        }
    }

    @Test
    void eachTryOfAPropertyIsValidated() {
        assertThat(messages(Kit.run("jqwik", Properties.class))).hasSize(2).asString()
                .contains("violates the invariant Small", "never occurred: Clear");
        assertThat(failures(TwoEngines.class)).isEmpty();
        assertThat(messages(Kit.run("jqwik", TwoEngines.class))).singleElement().asString().contains("never occurred: Clear");
    }

    @Conforms(specs = SPECS)
    static class Ids {
        private static void submit(TraceRecorder recorder, String node, UUID id) {
            recorder.tracer(Tracer.of("Jobs").constantOfLogged("Job", UUID.class)).step("Submit").at(node).arg("j", id).log();
        }

        @Test
        @Conforms(merge = true)
        void different(TraceRecorder recorder) {
            submit(recorder, "a", new UUID(0, 1));
            submit(recorder, "b", new UUID(0, 2));
        }

        @Test
        @Conforms(merge = true)
        void same(TraceRecorder recorder) {
            submit(recorder, "a", new UUID(0, 1));
            submit(recorder, "b", new UUID(0, 1));
        }
    }

    @Test
    void mergedTracesUniteTheirLoggedIds() {
        assertThat(failures(Ids.class)).singleElement().asString().contains("Ids.same", "notin queued");
    }

    static class Options {
        @Test
        @Conforms(specs = SPECS, coverageThreshold = 100)
        void plusCal(TraceRecorder recorder) {
            recorder.tracer(Tracer.of("Once").share("x")).step("Write").at("p").set("x", 1).log();
        }

        @Test
        @Conforms(specs = SPECS)
        void noModule(TraceRecorder recorder) {
            add(recorder.tracer(Tracer.of("Missing").share("n")), 1);
        }
    }

    @Test
    void terminatingNeedNotOccurAndMessagesNameAttributes() {
        assertThat(failures(Options.class)).singleElement().asString().contains("Missing", "--spec is the attribute module");
    }
}
