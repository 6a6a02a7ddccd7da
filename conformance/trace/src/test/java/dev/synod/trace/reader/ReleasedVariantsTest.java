package dev.synod.trace.reader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.trace.Value;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The released method {@link LogFiles#withVariants} keeps its meaning. */
@SuppressWarnings("deprecation")
class ReleasedVariantsTest {
    private static TraceSource read(String value) {
        String text = "{\"vars\":[\"x\"],\"states\":[{\"x\":" + value + "}]}";
        return ItfReader.of(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "run.itf.json", Map.of());
    }

    @Test
    void aVariantBecomesAFunctionFromItsTag() {
        assertThat(LogFiles.withVariants(read("{\"tag\":\"Some\",\"value\":3}")).header().initial())
                .containsEntry("x", Value.rec(Map.of("Some", Value.of(3))));
        assertThat(LogFiles.withVariants(read("3"))).isNull();
    }
}
