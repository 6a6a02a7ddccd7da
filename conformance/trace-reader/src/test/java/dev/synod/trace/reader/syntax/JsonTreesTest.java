package dev.synod.trace.reader.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.shaded.jackson.databind.JsonNode;

/** A log may have any value in any field, and Jackson's own accessors throw for some. */
class JsonTreesTest {
    private static final String HUGE = "9".repeat(400);

    private static List<JsonNode> elements(String array) {
        byte[] bytes = array.getBytes(StandardCharsets.UTF_8);
        return JsonTrees.read(bytes, 0, bytes.length, _ -> { }).valueStream().toList();
    }

    @Test
    void everyValueHasAText() {
        assertThat(elements("[\"a\", 1, 1.5, true, null, [1], {\"a\": 1}]")).map(JsonTrees::text)
                .containsExactly("a", "1", "1.5", "true", "null", "", "");
    }

    @Test
    void onlyANumberThatADoubleHoldsIsFinite() {
        assertThat(elements("[1, 1.5, " + HUGE + ", 1e999, NaN, \"1\", null]")).map(JsonTrees::isFinite)
                .containsExactly(true, true, false, false, false, false, false);
    }
}
