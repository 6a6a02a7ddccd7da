package example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.synod.junit.Conforms;
import dev.synod.junit.ModelCheck;
import dev.synod.junit.TraceRecorder;
import dev.synod.junit.TraceReplay;
import dev.synod.junit.model.ModelBasedTest;
import dev.synod.junit.model.ModelDriver;
import dev.synod.trace.Tracer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** A user's tests, of which two fail on purpose. OtherBuildsTest expects their line numbers. */
class CountTest {

    @Conforms
    @Test
    void counts(TraceRecorder recorder) {
        tracer(recorder).step("Inc").at("t").set("n", 1).log();
    }

    @Conforms
    @Test
    void skips(TraceRecorder recorder) {
        tracer(recorder).step("Inc").at("t").set("n", 2).log();
    }

    @Conforms(module = "specs/Two.tla")
    @RepeatedTest(2)
    void neverCounts(TraceRecorder recorder) {
        recorder.tracer(Tracer.of("Two").share("n").initially("n", 0)).step("Reset").at("t").set("n", 0).log();
    }

    static Tracer tracer(TraceRecorder recorder) {
        return recorder.tracer(Tracer.of("Count").share("n").initially("n", 0));
    }

    @Conforms(module = "specs/Count.tla", mapping = "specs/log.json")
    @Test
    void readsAMapping(TraceRecorder recorder) throws Exception {
        Files.writeString(recorder.file(), "{\"event\": \"Inc\", \"n\": 1}\n{\"event\": \"end\"}\n");
    }

    @Test
    void limitsNesting() throws Exception {
        Path trace = Files.writeString(Path.of("deep.ndjson"), "{\"format\":\"synod-trace/1\",\"spec\":\"Count\",\"constants\":{\"c\":"
                + "[".repeat(50_000) + "]".repeat(50_000) + "}}\n");
        try (TraceReplay replay = new TraceReplay()) {
            assertTrue(replay.failure(trace, true, null).orElseThrow().contains("nested more than 256 deep"));
        }
    }

    class Driver implements ModelDriver {
        int n;

        void inc() {
            n++;
        }

        @Override
        public Map<String, ?> state() {
            return Map.of("n", n);
        }
    }

    @ModelBasedTest(spec = "specs/Count.tla", driver = Driver.class, walks = 2)
    void followsTheModel() {
    }

    @ModelCheck("specs/Count.tla")
    void holds() {
    }

    @Conforms
    @Nested
    class Outer {
        @Nested
        class Inner {
            @Test
            void inheritsTheAnnotation(TraceRecorder recorder) {
                counts(recorder);
            }
        }
    }
}
