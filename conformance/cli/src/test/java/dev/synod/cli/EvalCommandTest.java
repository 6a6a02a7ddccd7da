package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import synod.shaded.jackson.databind.JsonNode;

/** What {@code synod eval} prints, and its exit status. */
class EvalCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String... arguments) {
        return CommandRun.of(out, err, List.of(arguments)).status();
    }

    @Test
    void aValueInARecordedRunIsGivenAsJson() throws IOException {
        assertThat(run("eval", "<<vBal.p1, vVal.p1>>", "paxos/adopt", "--at", "7", "--json", "--specs", "../../specs")).isZero();
        JsonNode result = Json.MAPPER.readTree(out.toString());
        assertThat(result.get("text").asString()).isEqualTo("<<5, \"A\">>");
        assertThat(result.get("place").asString()).isEqualTo("after event 7");
    }

    @Test
    void anUndefinedValueIsInvalidAndAnInfiniteSearchUnknown() {
        assertThat(run("eval", "1 = 2")).isZero();
        assertThat(out.toString().strip()).isEqualTo("FALSE");
        assertThat(run("eval", "<<1>>[2]")).isEqualTo(2);
        assertThat(run("eval", "\\A n \\in Nat : n * n >= n")).isEqualTo(3);
        assertThat(err.toString()).doesNotContain("\tat ");
    }

    @Test
    void aTargetThatDoesNotExistIsInvalid() {
        assertThat(run("step", "paxoss", "--no-open")).isEqualTo(2);
        assertThat(err.toString()).contains("paxoss, which is neither a file nor an algorithm");
    }
}
