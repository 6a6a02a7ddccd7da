package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.trace.Value;
import dev.synod.trace.reader.Mapping;
import dev.synod.trace.reader.TraceSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A plain trace is opened once for its replay: for short traces, opening is much of the work. */
@NullMarked
class TraceFormatsTest {
    private static final String HEADER = "{\"format\":\"synod-trace/1\",\"spec\":\"S\",\"observed\":[]";
    private static final String PLAIN = HEADER + "}\n{\"n\":1,\"node\":\"a\",\"action\":\"A\"}\n";

    @Test
    void theFirstReaderIsTheOneThatRecognisedTheFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("t.ndjson"), PLAIN);
        Supplier<TraceSource> readers = TraceFormats.OWN.readersInOrder(file).orElseThrow();
        Files.delete(file);

        try (TraceSource first = readers.get()) {
            assertThat(first.next().action()).isEqualTo("A");
        }
        assertThatThrownBy(readers::get).isInstanceOf(UncheckedIOException.class);
    }

    @Test
    void everyReaderStartsAtTheFirstEventAndHasTheConfiguredConstants(@TempDir Path folder) throws IOException {
        Map<String, Value> constants = Map.of("N", Value.of(3));
        Supplier<TraceSource> readers = TraceFormats.of((Mapping) null, constants)
                .readersInOrder(Files.writeString(folder.resolve("t.ndjson"), PLAIN)).orElseThrow();

        for (int i = 0; i < 2; i++) {
            try (TraceSource reader = readers.get()) {
                assertThat(reader.header().constants()).isEqualTo(constants);
                assertThat(reader.next().n()).isOne();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {HEADER + ",\"source\":{\"intervals\":true}}\n",
        "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\na {\"a\":1}\nA\n", HEADER, ""})
    void unorderedAndMalformedFilesAreLeftToTheGeneralRoute(String text, @TempDir Path folder) throws IOException {
        assertThat(TraceFormats.OWN.readersInOrder(Files.writeString(folder.resolve("t.log"), text))).isEmpty();
    }
}
