package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.Tracer;
import dev.synod.trace.reader.Mapping;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verdict on a durable tracer's send lines is the same for a single trace, merged logs and a mapping. */
@NullMarked
@Tag("sweep")
class LateSendsTest {
    private static final Tracer.Description DURABLE = Tracer.of("Pair").network("msgs").durable(Tracer.Durability.PROCESS);
    private static final Mapping MAPPING = Mapping.of("""
            {"format":"synod-mapping/1","network":"msgs","node":"/node","action":"/action","ignore":["/n","/clock","/args","/state"],
             "sent":[{"each":{"at":"/sent","optional":true},"m":"/m"}],
             "rules":[{"when":{"/format":"synod-trace/1"},"steps":[]},{"when":{"/end":true},"steps":[]}]}
            """.getBytes(StandardCharsets.UTF_8), "mapping");

    @TempDir
    private Path folder;

    /** Returns the trace of a step that sends some messages after it is logged, as it is after a kill or at the end. */
    private Path trace(String messages, boolean killed) throws IOException {
        Path whole = folder.resolve("whole.ndjson");
        try (Tracer tracer = DURABLE.to(whole)) {
            Consumer<String> network = tracer.sending(message -> { });
            tracer.step("Tell").at("a").log();
            Stream.of(messages.split(" ")).forEach(network);
            return killed ? Files.copy(whole, folder.resolve("killed.ndjson")) : whole;
        }
    }

    @ParameterizedTest
    @CsvSource({"x y, false, 0", "x y, true, 0", "x, true, 0", "x, false, 1", "x z, true, 1", "x y z, false, 1"})
    void onlyAKillExcusesAMissingMessageAndNothingAWrongOne(String messages, boolean killed, int status) throws IOException {
        Path trace = trace(messages, killed);
        Path other = folder.resolve("other.ndjson");
        try (Tracer tracer = DURABLE.to(other)) {
            tracer.stutter().at("b").log();
        }
        TraceFormats plain = TraceFormats.of(null, Map.of());
        try (Replayer replayer = Replayer.ofModule(Files.writeString(folder.resolve("Pair.tla"), """
                ---- MODULE Pair ----
                VARIABLE msgs
                Init == msgs = {}
                Tell == msgs' = msgs \\cup {"x", "y"}
                Next == Tell
                ====
                """))) {
            assertThat(List.of(replayer.replay(trace), replayer.replayMerged(List.of(trace, other), plain),
                    replayer.replay(trace, TraceFormats.of(MAPPING, Map.of()))))
                    .allSatisfy(result -> assertThat(result.verdict().exitCode()).as("%s", result.verdict()).isEqualTo(status));
        }
    }

    @Test
    void aSendLineSaysThatAnEarlierMessageFailed() throws IOException {
        Path trace = folder.resolve("failed.ndjson");
        try (Tracer tracer = DURABLE.to(trace)) {
            Consumer<String> network = tracer.sending(message -> {
                throw new IllegalStateException("full");
            });
            tracer.step("Tell").at("a").log();
            assertThatThrownBy(() -> network.accept("x")).hasMessage("full");
        }
        try (TraceReader reader = TraceReader.of(trace)) {
            TraceEvent event = Objects.requireNonNull(reader.next());
            assertThat(event.failed()).hasSize(1).isEqualTo(event.sent());
        }
    }

    @Test
    void aMinimisedLogKeepsTheMessagesOfSendLines() throws IOException {
        ByteArrayOutputStream part = new ByteArrayOutputStream();
        try (InputStream log = Files.newInputStream(trace("x y", false))) {
            MAPPING.copy(log, Map.of(2L, new TraceEvent(1, "a", null, "Tell", null, Map.of())), part);
            assertThat(log.read()).isNegative();
        }
        assertThat(part.toString(StandardCharsets.UTF_8)).hasLineCount(1).endsWith("\"sent\":[{\"m\":\"x\"},{\"m\":\"y\"}]}\n");
    }
}
