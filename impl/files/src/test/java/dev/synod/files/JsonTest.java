package dev.synod.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import synod.shaded.jackson.databind.exc.UnrecognizedPropertyException;

/** The settings that differ from Jackson's defaults. */
class JsonTest {
    enum Verdict {
        OK;

        @Override
        public String toString() {
            return "all is well";
        }
    }

    record Stored(int zone, Verdict answer) {
    }

    @Test
    void propertiesKeepTheirOrderAndEnumsTheirNames() {
        assertThat(Json.MAPPER.writeValueAsString(new Stored(1, Verdict.OK))).isEqualTo("{\"zone\":1,\"answer\":\"OK\"}");
    }

    @Test
    void anUnknownKeyIsAnError() {
        assertThatThrownBy(() -> Json.MAPPER.readValue("{\"zone\":1,\"anser\":\"OK\"}", Stored.class))
                .isInstanceOf(UnrecognizedPropertyException.class);
    }

    @Test
    void theDeepestValueOfATraceFitsInAnyFormat() {
        String nested = "[".repeat(3 * 256) + "]".repeat(3 * 256);

        assertThat(Json.MAPPER.writeValueAsString(Json.MAPPER.readTree(nested))).isEqualTo(nested);
    }
}
