package dev.synod.web.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import dev.synod.replay.Replayer;
import dev.synod.replay.TraceFormats;
import dev.synod.replay.result.ReplayResult;
import dev.synod.trace.reader.ForwardingTrace;
import dev.synod.trace.reader.Mapping;
import dev.synod.trace.reader.TraceSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The page must not say ok of a trace of which the replay does not. */
class TraceRecordTest {

    @TempDir
    private Path folder;

    private Path module() throws IOException {
        return Files.writeString(folder.resolve("Count.tla"), """
                ---- MODULE Count ----
                EXTENDS Naturals
                VARIABLE x
                Init == x = 0
                Up == x' = x + 1
                Next == Up
                ====
                """);
    }

    private static void assertSame(Replayer replayer, Path trace, TraceFormats formats, String verdict) {
        ReplayResult replayed = replayer.replay(trace, formats);
        assertThat(replayed.verdict().word()).isEqualTo(verdict);
        try (TraceSource source = formats.open(trace)) {
            assertThat(TraceRecord.of(source, replayer, 1, 100).result().verdict()).isEqualTo(replayed.verdict());
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                                                                       | ok
            ,"ended":"quiet"                                                                         | diverged
            ,"ended":"failed","failure":{"node":"p","action":"Up","reason":"java.lang.Error: boom"}  | failed
            """)
    void howARunEndedCounts(String ended, String verdict) throws IOException {
        Path trace = Files.writeString(folder.resolve("up.ndjson"), """
                {"format":"synod-trace/1","spec":"Count","constants":{},"observed":[],"shared":["x"]}
                {"n":1,"node":"p","action":"Up","state":{"x":1}}
                """ + "{\"end\":true,\"events\":1" + ended + "}\n");
        try (Replayer replayer = Replayer.ofModule(module())) {
            assertSame(replayer, trace, TraceFormats.OWN, verdict);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"a":"tick"}      | ok
            {"a":"wup","x":7} | unknown
            """)
    void whatAMappingSkipsCounts(String skipped, String verdict) throws IOException {
        Path log = Files.writeString(folder.resolve("up.log"), "{\"a\":\"up\",\"x\":1}\n" + skipped + "\n");
        Mapping mapping = Mapping.of("""
                {"format":"synod-mapping/1","variables":{"x":"/x"},"action":{"at":"/a","names":{"up":"Up"},"others":"skip"}}
                """.getBytes(StandardCharsets.UTF_8), "m");
        try (Replayer replayer = Replayer.ofModule(module())) {
            assertSame(replayer, log, TraceFormats.of(mapping, Map.of()), verdict);
        }
    }

    @Test
    void theMailboxesOfNumberedNodesAreNoQueue() throws IOException {
        Path module = Files.writeString(folder.resolve("Mail.tla"), """
                ---- MODULE Mail ----
                VARIABLE box
                Init == box = [n \\in {1, 2} |-> <<>>]
                Send(n) == box' = [box EXCEPT ![n] = [type |-> "go"]]
                Take(n, m) == box' = [box EXCEPT ![n] = <<>>]
                Next == \\E n \\in {1, 2} : Send(n) \\/ \\E m \\in {box[n]} : Take(n, m)
                ====
                """);
        Path trace = Files.writeString(folder.resolve("mail.ndjson"), """
                {"format":"synod-trace/1","spec":"Mail","constants":{},"observed":[]}
                {"n":1,"node":"3","action":"Send","args":{"n":1}}
                {"n":2,"node":"4","action":"Send","args":{"n":2}}
                {"n":3,"node":"2","action":"Take","args":{"n":2,"m":{"type":"go"}}}
                {"n":4,"node":"1","action":"Take","args":{"n":1,"m":{"type":"go"}}}
                """);
        try (Replayer replayer = Replayer.ofModule(module); TraceSource source = TraceFormats.OWN.open(trace)) {
            byte[] index = Base64.getDecoder().decode(TraceRecord.of(source, replayer, 1, 100).index());
            assertThat(Json.MAPPER.readTree(new GZIPInputStream(new ByteArrayInputStream(index))).get("from"))
                    .hasToString("[-1,-1,1,0]");
        }
    }

    /** What a trace learns to tell one day is told by those that forward it, too. */
    @Test
    void everythingIsForwarded() {
        assertThat(Stream.of(ForwardingTrace.class, ForwardingTrace.class)
                .flatMap(type -> Arrays.stream(type.getDeclaredMethods())).map(Method::getName))
                .containsAll(Arrays.stream(TraceSource.class.getMethods()).map(Method::getName).toList());
    }
}
