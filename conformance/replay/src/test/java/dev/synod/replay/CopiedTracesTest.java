package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.replay.convert.LoggedTrace;
import dev.synod.replay.convert.TlaConverter;
import dev.synod.replay.minimise.Minimiser;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.trace.EventDetails;
import dev.synod.trace.HeaderOptions;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import dev.synod.trace.reader.ForwardingTrace;
import dev.synod.trace.reader.ListedTrace;
import dev.synod.trace.reader.Mapping;
import dev.synod.trace.reader.TraceReader;
import dev.synod.trace.reader.TraceSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No way of copying gets a trace with a wrong message accepted. */
@NullMarked
class CopiedTracesTest {
    private static final Path MODULE = Path.of("src", "test", "resources", "specs", "Channels.tla");
    private static final Replayer REPLAYER = Replayer.ofModule(MODULE);
    private static final String CONSTANTS = "'constants':{'Node':{'#set':['a','b','c']}},'self':'p'";

    @TempDir
    Path folder;

    @AfterAll
    static void forgetTheSpecification() {
        REPLAYER.close();
    }

    private Path file(String name, String... lines) throws IOException {
        return Files.writeString(folder.resolve(name), (String.join("\n", lines) + "\n").replace('\'', '"'));
    }

    /** Returns a trace whose only fault is the message of its only step. */
    private Path wrongSend() throws IOException {
        return wrongSend("a");
    }

    private Path wrongSend(String node) throws IOException {
        return file(node + ".ndjson", "{'format':'synod-trace/1','spec':'Channels'," + CONSTANTS + ",'observed':[],'network':'pool'}",
                "{'n':1,'node':'%s','clock':{'%<s':1},'action':'Post','args':{'k':1},'state':{},".formatted(node)
                        + "'sent':[{'m':{'type':'Note','k':2}}]}",
                "{'end':true,'events':1}");
    }

    private Path copy(TraceSource source, UnaryOperator<TraceHeader> change) throws IOException {
        Path copy = Files.createTempFile(folder, "copy", ".ndjson");
        try (source; TraceWriter writer = TraceWriter.to(copy, change.apply(source.header()))) {
            for (TraceEvent event = source.next(); event != null; event = source.next()) {
                writer.write(event);
            }
            writer.finish();
        }
        return copy;
    }

    /** Returns a copy of {@link #wrongSend} as an earlier release stored it when a program had dropped the messages. */
    private Path dropped(String node) throws IOException {
        return file(node + "-dropped.ndjson",
                "{'format':'synod-trace/1','spec':'Channels'," + CONSTANTS + ",'observed':[],'source':{'droppedMessages':true}}",
                "{'n':1,'node':'%s','clock':{'%<s':1},'action':'Post','args':{'k':1},'state':{}}".formatted(node),
                "{'end':true,'events':1}");
    }

    private static TraceHeader rebuilt(TraceHeader header) {
        return header.withSource(Map.of()).withSelf("p").withOptions(HeaderOptions.DEFAULT).withConstants(header.constants())
                .withNullConstant(null).withObserved(List.of()).withShared(List.of()).withHidden(List.of()).withOptional(List.of())
                .withInitial(Map.of()).asSampled();
    }

    private static void assertDropped(ReplayResult result) {
        assertThat(result.verdict()).isEqualTo(new Verdict.Unknown(TraceHeader.DROPPED, List.of()));
        assertThat(result.exitCode()).isEqualTo(3);
    }

    private static void assertRejected(ReplayResult result) {
        assertThat(result.verdict()).isInstanceOf(Verdict.Diverged.class);
    }

    @Test
    void noChangeOfTheHeaderForgetsTheMessages() throws IOException {
        assertRejected(REPLAYER.replay(copy(TraceReader.of(wrongSend()), header -> header)));
        assertRejected(REPLAYER.replay(copy(TraceReader.of(wrongSend()), CopiedTracesTest::rebuilt)));
    }

    @Test
    void noChangeOfAnEventForgetsItsMessages() throws IOException {
        TraceEvent event = LoggedTrace.read(wrongSend()).events().getFirst();

        assertThat(event.sent()).hasSize(1);
        assertThat(event.withN(2).withClock(null).withState(Map.of()).withDetails(EventDetails.NONE).sent()).isEqualTo(event.sent());
    }

    @Test
    void theCheckCanBeGivenUpOnPurpose() throws IOException {
        LoggedTrace trace = LoggedTrace.read(wrongSend()).withoutMessages();

        assertThat(REPLAYER.replay(ListedTrace.of("listed", trace.header(), trace.events())).verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(REPLAYER.replay(copy(TraceReader.of(dropped("a")), TraceHeader::withoutMessages)).exitCode()).isZero();
    }

    @Test
    void aCopyOfAMappedLogHasItsMessages() throws IOException {
        String mapping = "{'format':'synod-mapping/1'," + CONSTANTS + ",'network':'inbox','node':'/node','action':'/event',"
                + "'arguments':{'Tell':{'k':'/k'}},'sent':[{'each':'/out','to':'/peer','fields':{'k':'/n'}}]}";
        TraceFormats formats = TraceFormats.of(Mapping.of(mapping.replace('\'', '"').getBytes(StandardCharsets.UTF_8), "m"), Map.of());
        Path log = file("app.log", "{'node':'a','event':'Tell','k':1,'out':[{'peer':'b','n':1},{'peer':'c','n':2}]}");

        assertRejected(REPLAYER.replay(log, formats));
        assertRejected(REPLAYER.replay(copy(formats.open(log), header -> header)));
    }

    @Test
    void aStoredTraceThatDroppedItsMessagesStaysUnknown() throws IOException {
        assertDropped(REPLAYER.replay(dropped("a")));
        assertDropped(REPLAYER.replay(copy(TraceReader.of(dropped("a")), CopiedTracesTest::rebuilt)));
        assertThatThrownBy(() -> TlaConverter.of(MODULE, List.of()).convert("Traces", List.of(LoggedTrace.read(dropped("a")))))
                .hasMessageContaining(TraceHeader.DROPPED);
    }

    @Test
    void suchTracesAreUnknownWhenMergedAndDoNotMixWithOtherLogs() throws IOException {
        assertDropped(REPLAYER.replayMerged(List.of(dropped("a"), dropped("b")), TraceFormats.OWN));
        Path unchecked = copy(TraceReader.of(dropped("a")), TraceHeader::withoutMessages);
        assertThat(REPLAYER.replayMerged(List.of(unchecked, dropped("b")), TraceFormats.OWN).verdict())
                .isInstanceOfSatisfying(Verdict.Malformed.class, refused -> assertThat(refused.error()).contains("droppedMessages"));
    }

    @Test
    void anEventThatIsBuiltWithoutMessagesIsRefusedUnderAHeaderWithANetwork() throws IOException {
        TraceHeader header = LoggedTrace.read(wrongSend()).header();
        List<TraceEvent> events = List.of(new TraceEvent(1, "a", null, "Post", Map.of("k", Value.of(1)), Map.of()));
        String silence = "does not say which messages it sends";

        try (TraceWriter writer = new TraceWriter(new ByteArrayOutputStream(), header)) {
            assertThatThrownBy(() -> writer.write(events.getFirst())).hasMessageContaining(silence);
        }
        assertThat(REPLAYER.replay(ListedTrace.of("listed", header, events)).verdict())
                .isInstanceOfSatisfying(Verdict.Malformed.class, refused -> assertThat(refused.error()).contains(silence));
        assertThatThrownBy(() -> TlaConverter.of(MODULE, List.of()).convert("Traces", List.of(new LoggedTrace("listed", header, events))))
                .hasMessageContaining(silence);
    }

    @Test
    void sentMessagesAreRefusedUnderAHeaderWithoutANetwork() throws IOException {
        assertThat(REPLAYER.replay(copy(TraceReader.of(wrongSend()), TraceHeader::withoutMessages)).exitCode()).isEqualTo(2);
    }

    @Test
    void aForwardingTracePassesTheMessagesOn() throws IOException {
        try (TraceSource forwarded = new ForwardingTrace(TraceReader.of(wrongSend())) { }) {
            assertRejected(REPLAYER.replay(forwarded));
        }
    }

    @Test
    void aMinimisedTraceHasItsMessages() throws IOException {
        Path trace = wrongSend();
        Path small = folder.resolve("small.ndjson");
        try (OutputStream out = Files.newOutputStream(small)) {
            new Minimiser(REPLAYER, Minimiser.Limits.DEFAULT).minimise(trace, REPLAYER.replay(trace)).orElseThrow().write(out);
        }
        assertRejected(REPLAYER.replay(small));
    }
}
