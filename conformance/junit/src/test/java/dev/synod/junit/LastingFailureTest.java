package dev.synod.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import dev.synod.junit.model.ModelBasedTest;
import dev.synod.junit.model.ModelDriver;
import dev.synod.trace.Tracer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.Filter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.testkit.engine.EngineExecutionResults;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Neither a rerun, nor a filter, nor a method that JUnit skips turns a failure into a pass. */
class LastingFailureTest {
    private static final String SPECS = "src/test/resources/conforms";
    private static final Tracer.Description STOCK = Tracer.of("Stock").share("n").initially("n", 0);

    /** Runs a class as Surefire repeats it: by its id, which every engine is asked for. */
    private static EngineExecutionResults launch(Class<?> type) {
        EngineTestKit.engine("synod").selectors(selectUniqueId("[engine:junit-jupiter]/[class:" + type.getName() + "]")).execute();
        return Kit.run("junit-jupiter", type);
    }

    static class WrongOnce {
        static Path first;

        @Test
        @Conforms(specs = SPECS, unseen = "*")
        void adds(TraceRecorder recorder) {
            recorder.tracer(STOCK).step("Add").at("p").set("n", first == null ? 7 : 1).log();
            first = first == null ? recorder.files().get(0) : first;
        }
    }

    @Test
    void aRerunFailsUnlessItIsAllowedAndKeepsTheTrace() {
        assertThat(Kit.failures(launch(WrongOnce.class))).hasSize(1);
        assertThat(Kit.failures(launch(WrongOnce.class))).singleElement().asString()
                .contains("An earlier run of this test failed", "0 -> 7", "-Dsynod.allowRerun=true");
        System.setProperty("synod.allowRerun", "true");
        try {
            launch(WrongOnce.class).testEvents().assertStatistics(tests -> tests.succeeded(1));
        } finally {
            System.clearProperty("synod.allowRerun");
        }
        assertThat(WrongOnce.first).content().contains("\"n\":7");
    }

    static class IncompleteOnce {
        static Path first;

        @Test
        @Conforms(specs = SPECS, unseen = "*")
        void adds(TraceRecorder recorder) {
            Tracer tracer = recorder.tracer(STOCK);
            tracer.step("Add").at("p").set("n", first == null ? 7 : 1).log();
            if (first == null) {
                first = recorder.files().get(0);
                assertThatIllegalStateException().isThrownBy(() -> tracer.step("Add").log());
            }
        }
    }

    @Test
    void aRerunDoesNotReplaceATraceThatWasNeverValidated() {
        assertThat(Kit.failures(launch(IncompleteOnce.class))).singleElement().asString().contains("The trace is not complete");
        assertThat(Kit.failures(launch(IncompleteOnce.class))).singleElement().asString()
                .contains("An earlier run of this test failed", "The trace is not complete");
        assertThat(IncompleteOnce.first).content().contains("\"n\":7");
    }

    @Conforms(specs = SPECS, unseen = "*")
    static class WrongClass {
        @BeforeAll
        static void trace(TraceRecorder recorder) {
            recorder.tracer(STOCK).step("Add").at("p").set("n", 7).log();
        }

        @Test
        void passes() {
        }
    }

    @Test
    void theTestsOfAFailedClassFailInARerun() {
        launch(WrongClass.class).testEvents().assertStatistics(tests -> tests.succeeded(1));
        launch(WrongClass.class).testEvents().assertStatistics(tests -> tests.failed(1));
    }

    @Conforms(specs = SPECS)
    static class Unwired {
        @BeforeEach
        void trace(TraceRecorder recorder) {
            recorder.tracer(STOCK);
        }

        @Test
        void one() {
        }

        @Test
        void other() {
        }

        @Test
        @Tag("slow")
        void soaks() {
        }
    }

    @Test
    void aFilterOfTagsDoesNotExcuseAClassWithoutSteps() {
        for (Filter<?> filter : List.of(TagFilter.excludeTags("slow"), TagFilter.includeTags("slow"))) {
            assertThat(Kit.failures(EngineTestKit.engine("junit-jupiter").selectors(selectClass(Unwired.class)).filters(filter).execute()))
                    .singleElement().asString().contains("logs a step");
        }
        assertThat(Kit.failures(EngineTestKit.engine("junit-jupiter").selectors(selectMethod(Unwired.class, "one")).execute())).isEmpty();
    }

    static class NeverRun {
        @ModelBasedTest(spec = "Stock.tla", driver = ModelDriver.class)
        static void shared() {
        }

        class Inner {
            @ModelBasedTest(spec = "Stock.tla", driver = ModelDriver.class)
            void inside() {
            }
        }
    }

    @Test
    void aModelBasedTestThatNeverRunsFails() {
        assertThat(Kit.failures(Kit.run("synod", NeverRun.class))).hasSize(2).asString()
                .contains("@ModelBasedTest never checks NeverRun.shared", "Inner has no @Nested");
    }
}
