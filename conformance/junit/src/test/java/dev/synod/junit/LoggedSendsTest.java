package dev.synod.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.trace.Tracer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A test names the network and wraps the transport, and a failure points at the code. */
@NullMarked
@Tag("sweep")
class LoggedSendsTest {
    private static final String MODULE = "src/test/resources/Notices.tla";
    private static final Tracer.Description TRACE = Tracer.of("Notices").constant("Node", Set.of("a", "b"))
            .nullIs("None").share("seen");

    private record Notice(String dest) {
    }

    private static void announce(Tracer tracer, List<String> nodes) {
        BiConsumer<String, Notice> network = tracer.sendingTo((to, notice) -> { });
        tracer.step("Announce").at("a").log();
        nodes.forEach(node -> network.accept(node, new Notice(node)));
    }

    @Conforms(module = MODULE, unseen = "*")
    static final class OneNodeIsNotTold {
        @Test
        void runs(TraceRecorder recorder) {
            announce(recorder.tracer(TRACE.typed(Notice.class).network("msgs", "m.dest")), List.of("a"));
        }
    }

    @Conforms(module = MODULE, unseen = "*")
    static final class Untyped {
        @Test
        void runs(TraceRecorder recorder) {
            Tracer tracer = recorder.tracer(TRACE);
            tracer.step("Announce").at("a").log();
            tracer.step("Read").at("a").arg("m", new Notice("a")).log();
        }
    }

    @Conforms(module = MODULE, unseen = "*")
    static final class Sparse {
        @Test
        void runs(TraceRecorder recorder) {
            Tracer tracer = recorder.tracer(TRACE.typed(Notice.class));
            tracer.step("Announce").at("a").log();
            tracer.step("Read").at("a").arg("m", new Notice("a")).set("seen", Map.of("a", 1)).log();
        }
    }

    @Conforms(module = MODULE, unseen = "*", atRest = true)
    static final class NotAtRest {
        @Test
        void runs(TraceRecorder recorder) {
            recorder.tracer(TRACE).step("Announce").at("a").log();
        }
    }

    @Conforms(module = MODULE, unseen = "*")
    static final class WithoutNull {
        @Test
        void runs(TraceRecorder recorder) {
            recorder.tracer(Tracer.of("Notices").constant("Node", Set.of("a"))).step("Announce").at("a").log();
        }
    }

    private static String failure(Class<?> test) {
        return String.valueOf(Kit.failures(Kit.run("junit-jupiter", test)).get(0).getMessage());
    }

    @Test
    void anUnsentMessageFailsAtTheLineThatLoggedItsStep() {
        assertThat(failure(OneNodeIsNotTold.class)).contains("to \"b\", and the code did not (it sent 1 of 2 messages)")
                .containsPattern("code +\\S+LoggedSendsTest.announce\\(LoggedSendsTest.java:\\d+\\), called "
                        + "from \\S+OneNodeIsNotTold.runs");
    }

    @Test
    void commonSlipsNameTheirRemedy() {
        assertThat(failure(Untyped.class)).contains("typed(Message.class)");
        assertThat(failure(Sparse.class)).contains("sparse(keys, value, variables)");
        assertThat(failure(NotAtRest.class)).contains("network(\"msgs\")");
        assertThat(failure(WithoutNull.class)).contains("nullIs");
    }
}
