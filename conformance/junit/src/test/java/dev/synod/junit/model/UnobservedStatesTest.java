package dev.synod.junit.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnobservedStatesTest {
    @TempDir
    Path specs;

    static class FlushesWhenFull implements ModelDriver {
        int size;

        synchronized void put() { size = (size + 1) % 2; }

        @Override
        public Map<String, ?> state() { return Map.of("size", size); }
    }

    static class FlushesWhenRefusing extends FlushesWhenFull {
        @Override
        @Refuses(IllegalStateException.class)
        synchronized void put() {
            if (++size > 2) {
                size = 0;
                throw new IllegalStateException("full");
            }
        }
    }

    private ModelTest test(Class<? extends ModelDriver> driver, String checks) throws IOException {
        Files.writeString(specs.resolve("Batch.cfg"), "INIT Init NEXT Next " + checks);
        return ModelTest.of(Files.writeString(specs.resolve("Batch.tla"), """
                ---- MODULE Batch ----
                EXTENDS Naturals
                VARIABLE size
                Init == size = 0
                Put == size < 2 /\\ size' = size + 1
                Flush == size = 2 /\\ size' = 0
                Next == Put \\/ Flush
                NeverFull == size < 2
                ====
                """).toString(), driver).hidden("Flush");
    }

    private static ThreadTest.Summary twoPutsAfter(ModelTest test, String... before) {
        return test.threads(2).stress().schedules(3).run(List.of(before), List.of(List.of("Put"), List.of("Put")), List.of());
    }

    @Test
    void aHiddenStepMayFollowARefusal() throws IOException {
        ModelTest test = test(FlushesWhenRefusing.class, "");
        assertThat(test.run("Put", "Put", "Put").refused()).containsKey("Put");
        assertThat(twoPutsAfter(test, "Put").refused()).containsKey("Put");
    }

    @Test
    void aHiddenStepDoesNotHideAViolatedInvariant() throws IOException {
        ModelTest test = test(FlushesWhenFull.class, "INVARIANT NeverFull");
        assertThatThrownBy(() -> test.run("Put", "Put")).hasMessageContaining("a violation of NeverFull");
        assertThatThrownBy(() -> twoPutsAfter(test)).hasMessageContaining("a violation of NeverFull");
    }
}
