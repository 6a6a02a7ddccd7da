package dev.synod.web.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.trace.reader.TraceReader;
import dev.synod.trace.reader.TraceSource;
import dev.synod.web.report.SimulationRecord.MalformedException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.shaded.jackson.databind.JsonNode;

@NullMarked
class SimulationRecordTest {
    private static final String RECORD = """
            {"nodes":["a","b"],"times":[1,5],"end":9,"faults":[{"kind":"crash","nodes":["b"],"from":6,"until":8}],\
            "messages":[{"from":"a","to":"b","text":"M","sent":1,"sentAfter":1,"fate":"delivered",\
            "arrived":5,"arrivedAfter":1,"arrival":1}]}""";

    private static JsonNode read(String record) throws MalformedException {
        String header = """
                {"format":"synod-trace/1","spec":"S","constants":{},"observed":[],"source":{"simulation":%s}}
                """.formatted(record);
        byte[] bytes = header.getBytes(StandardCharsets.UTF_8);
        try (TraceSource trace = TraceReader.of(new ByteArrayInputStream(bytes), "t")) {
            return SimulationRecord.read(trace.header().source().get(SimulationRecord.KEY), 2);
        }
    }

    @Test
    void aRecordReachesThePageUnchanged() throws MalformedException {
        assertThat(read(RECORD)).hasToString(RECORD);
    }

    @Test
    void aRecordIsAnObject() {
        assertThatThrownBy(() -> read("7")).hasMessage("source.simulation is 7; expected an object");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [1,5]            | [1]              | .times is [1]; expected a time for each of 2 events
            [1,5]            | [5,1]            | .times[1] is 1; expected an integer of at least 5
            "end":9          | "end":null       | .end is null
            "to":"b"         | "to":"z"         | .messages[0].to is "z"; expected one of the record's nodes
            "text":"M",      | ``               | .messages[0].text is missing
            "delivered"      | "eaten"          | .messages[0].fate is "eaten"
            "arrivedAfter":1 | "arrivedAfter":0 | .messages[0].arrivedAfter is 0
            "arrived":5,     | ``               | .messages[0].arrived is missing
            "messages":[     | "messages":[3,   | .messages[0].from is missing
            "until":8        | "until":2        | .faults[0].until is 2
            "nodes":["b"]    | "nodes":"b"      | .faults[0].nodes is "b"; expected an array
            """)
    void theWrongPartIsNamed(String right, String wrong, String message) {
        assertThatThrownBy(() -> read(RECORD.replace(right, wrong))).isInstanceOf(MalformedException.class)
                .hasMessageStartingWith("source.simulation" + message);
    }
}
