package dev.synod.web.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import dev.synod.replay.Replayer;
import dev.synod.replay.TraceFormats;
import dev.synod.trace.reader.TraceSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.JsonNode;

/** The network here never changes, and the traces have no clocks, so only {@code sent} can give an arrow. */
@NullMarked
class LoggedMessagesTest {
    @TempDir
    private Path folder;

    private static String send(String node, String to, String message) {
        return "'node':'" + node + "','action':'Send','args':{},'sent':[{"
                + (to.isEmpty() ? "" : "'to':['" + to.replace(",", "','") + "'],") + "'m':" + message + "}]";
    }

    private static String take(String node, String message) {
        return "'node':'" + node + "','action':'Take','args':{'m':" + message + "}";
    }

    private JsonNode index(String... events) throws IOException {
        Path module = Files.writeString(folder.resolve("Talk.tla"), """
                ---- MODULE Talk ----
                EXTENDS Naturals
                VARIABLES x, msgs
                Init == x = 0 /\\ msgs = [v : 1..2]
                Send == x' = x + 1 /\\ msgs' = msgs \\cup [v : 1..2]
                Take(m) == x' = x + 1 /\\ UNCHANGED msgs
                Next == \\/ Send
                        \\/ \\E m \\in [v : 1..2] : Take(m)
                        \\/ \\E m \\in [{"a", "b"} -> [v : 1..2]] : Take(m)
                ====
                """);
        StringBuilder text = new StringBuilder(
                "{'format':'synod-trace/1','spec':'Talk','constants':{},'observed':[],'network':'msgs'}\n");
        for (int i = 0; i < events.length; i++) {
            text.append("{'n':").append(i + 1).append(',').append(events[i]).append("}\n");
        }
        Path trace = Files.writeString(folder.resolve("talk.ndjson"), text.toString().replace('\'', '"'));
        try (Replayer replayer = Replayer.ofModule(module); TraceSource source = TraceFormats.OWN.open(trace)) {
            TraceRecord.Recorded recorded = TraceRecord.of(source, replayer, 1, 100);
            assertThat(recorded.result().verdict().word()).isEqualTo("ok");
            byte[] index = Base64.getDecoder().decode(recorded.index());
            return Json.MAPPER.readTree(new GZIPInputStream(new ByteArrayInputStream(index)));
        }
    }

    @Test
    void equalMessagesAreToldApartByTheirAddressees() throws IOException {
        JsonNode index = index(send("a", "c", "{'v':1}"), send("b", "b,d", "{'v':1}"), take("d", "{'v':1}"),
                take("c", "{'v':1}"), take("b", "{'v':1}"), take("e", "{'v':1}"));
        assertThat(index.get("from")).hasToString("[-1,-1,1,0,1,-1]");
    }

    @Test
    void overtakenRepeatedAndLostMessagesAreMarked() throws IOException {
        JsonNode index = index(send("a", "b", "{'v':1}"), send("a", "b", "{'v':2}"), send("a", "c", "{'v':2}"),
                take("b", "{'v':2}"), take("b", "{'v':1}"), take("b", "{'v':1}"));
        assertThat(index.get("from")).hasToString("[-1,-1,-1,1,0,0]");
        assertThat(index.get("arrival")).hasToString("[0,0,0,0,1,2]");
        assertThat(index.get("unheard")).hasToString("[2]");
    }

    @Test
    void anUncertainSenderGetsNoArrowAndIsNotCalledUnheard() throws IOException {
        JsonNode index = index(send("a", "c", "{'v':1}"), send("b", "c", "{'v':1}"), take("c", "{'v':1}"),
                send("a", "c", "{'v':2}"), take("c", "{'v':2}"));
        assertThat(index.get("from")).hasToString("[-1,-1,-1,-1,3]");
        assertThat(index.get("unheard")).isEmpty();
    }

    @Test
    void aMessageWithoutAnAddresseeIsNewToEachReader() throws IOException {
        JsonNode index = index(send("a", "", "{'v':1}"), take("b", "{'v':1}"), take("c", "{'v':1}"),
                take("c", "{'v':1}"));
        assertThat(index.get("from")).hasToString("[-1,0,0,0]");
        assertThat(index.get("arrival")).hasToString("[0,0,0,2]");
    }

    @Test
    void aForwardedCopyIsNoDuplicate() throws IOException {
        JsonNode index = index(send("a", "c", "{'v':1}"), take("c", "{'v':1}"), send("b", "c", "{'v':1}"),
                take("c", "{'v':1}"));
        assertThat(index.get("from")).hasToString("[-1,0,-1,2]");
        assertThat(index.get("arrival")).hasToString("[0,0,0,0]");
    }

    @Test
    void aRoundHasAnArrowFromEachSender() throws IOException {
        JsonNode index = index(send("a", "a", "{'v':1}"), send("b", "a", "{'v':1}"),
                take("a", "{'a':{'v':1},'b':{'v':1}}"));
        assertThat(index.get("from")).hasToString("[-1,-1,0]");
        assertThat(index.get("further")).hasToString("[[1,2]]");
    }
}
