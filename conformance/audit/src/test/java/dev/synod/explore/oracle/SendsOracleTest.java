package dev.synod.explore.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.audit.measure.StockTlc;
import dev.synod.replay.Replayer;
import dev.synod.replay.convert.Explained;
import dev.synod.replay.convert.LoggedTrace;
import dev.synod.replay.convert.TlaConverter;
import dev.synod.replay.convert.TlaModule;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceNetwork;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Stock TLC and the replay reject the same event of traces with wrong messages. TLC may only get further at an action of which the
 * converter warns that its states do not show all that it sends.
 */
@NullMarked
@Tag("sweep")
class SendsOracleTest {
    private static final long SEED = 1;
    private static final List<Value> NODES = List.of(Value.of("a"), Value.of("b"), Value.of("c"));

    private static LoggedTrace withFault(LoggedTrace trace, List<Value> nodes, Random random) {
        List<TraceEvent> events = new ArrayList<>(trace.events());
        List<TraceEvent> sending = events.stream().filter(event -> !event.sent().isEmpty()).toList();
        TraceEvent event = sending.get(random.nextInt(sending.size()));
        List<SentMessage> sent = new ArrayList<>(event.sent());
        SentMessage first = sent.get(0);
        switch (random.nextInt(5)) {
            case 0 -> sent.remove(0);
            case 1 -> sent.add(first);
            case 2 -> sent.set(0, new SentMessage(List.of(nodes.get(random.nextInt(nodes.size()))), first.message()));
            case 3 -> sent.set(0, sending.get(random.nextInt(sending.size())).sent().get(0));
            default -> Collections.reverse(sent);
        }
        events.set(events.indexOf(event), event.withSent(sent));
        return new LoggedTrace(trace.name(), trace.header(), events);
    }

    private static void compare(Path spec, LoggedTrace correct, List<Value> nodes, int faults) {
        Random random = new Random(SEED);
        List<LoggedTrace> traces = new ArrayList<>(List.of(correct));
        while (traces.size() <= faults) {
            traces.add(withFault(correct, nodes, random));
        }
        List<Integer> replayed = new ArrayList<>();
        try (Replayer replayer = Replayer.ofModule(spec)) {
            for (LoggedTrace trace : traces) {
                ByteArrayOutputStream out = new ByteArrayOutputStream();
                TraceWriter writer = new TraceWriter(out, trace.header());
                trace.events().forEach(writer::write);
                writer.finish();
                replayed.add((int) replayer.replay(TraceReader.of(new ByteArrayInputStream(out.toByteArray()), "trace"))
                        .events());
            }
        }
        TlaModule module = TlaConverter.of(spec, List.of()).convert("T", traces);
        StockTlc.Run run = new StockTlc(spec, Duration.ofMinutes(2)).brief().run(module);
        assertThat(run.exit()).as(String.join("\n", run.output())).isZero();
        List<String> weaker = module.warnings().stream().filter(warning -> warning.startsWith("TLC compares only the states"))
                .flatMap(warning -> Stream.of(warning.substring(warning.lastIndexOf(": ") + 2).split(", "))).toList();
        List<Integer> explained = Explained.of(run.output(), traces.size()).all();
        assertThat(explained).hasSameSizeAs(replayed);
        for (int i = 0; i < traces.size(); i++) {
            int valid = replayed.get(i);
            boolean mayGoOn = valid < correct.events().size() && weaker.contains(correct.events().get(valid).action());
            assertThat(explained.get(i)).as("seed %d, trace %d", SEED, i).isBetween(valid, mayGoOn ? correct.events().size() : valid);
        }
        assertThat(replayed).startsWith(correct.events().size()).anyMatch(events -> events < correct.events().size());
    }

    private static SentMessage note(int k, String... to) {
        return new SentMessage(List.of(to).stream().<Value>map(Value::of).toList(),
                Value.rec(Map.of("type", Value.of("Note"), "k", Value.of(k))));
    }

    private static void add(List<TraceEvent> events, String action, Map<String, Value> args, SentMessage... sent) {
        events.add(new TraceEvent(events.size() + 1, "a", null, action, args, Map.of())
                .withSent(List.of(sent)));
    }

    @Test
    void onNetworksOfEveryShape() {
        TraceHeader header = TraceHeader.of("Channels").withConstants(Map.of("Node", Value.set(NODES))).withSelf("p")
                .withNetworks(List.of("pool", "bag", "fifo", "inbox", "parts").stream().map(TraceNetwork::of).toList());
        List<TraceEvent> events = new ArrayList<>();
        add(events, "Two", Map.of("q", Value.of("b")), note(1, "b"), note(2, "b"));
        add(events, "Two", Map.of("q", Value.of("a")), note(1, "a"), note(2, "a"));
        add(events, "Rotate", Map.of(), note(1, "a"));
        add(events, "Ask", Map.of("k", Value.of(2)), new SentMessage(List.of(), Value.of(2)));
        add(events, "Ask", Map.of("k", Value.of(0)), new SentMessage(List.of(), Value.of(0)));
        add(events, "Put", Map.of("k", Value.of(0)), note(0));
        add(events, "Put", Map.of("k", Value.of(0)), note(0));
        add(events, "Tell", Map.of("k", Value.of(2)), note(2, "b", "c"));
        add(events, "Post", Map.of("k", Value.of(1)), note(1));
        add(events, "Post", Map.of("k", Value.of(1)), note(1));
        compare(Path.of("../replay/src/test/resources/specs/Channels.tla"), new LoggedTrace("run", header, events), NODES,
                60);
    }

    @Test
    void onUnusualKeysAndOnActionsThatTake() {
        TraceHeader header = TraceHeader.of("Links").withConstants(Map.of("Node", Value.set(NODES))).withSelf("p")
                .withNetworks(List.of("link", "wire", "server", "counted", "inbox").stream().map(TraceNetwork::of)
                        .toList());
        Value server = Value.tup(List.of(Value.of("S"), Value.of(2)));
        List<TraceEvent> events = new ArrayList<>();
        add(events, "Link", Map.of("q", Value.of("b")), note(1, "b"));
        add(events, "Wire", Map.of("q", Value.of("c")), note(1, "c"));
        add(events, "Serve", Map.of(), new SentMessage(List.of(server), note(1).message()));
        add(events, "Count", Map.of(), note(1));
        add(events, "Count", Map.of(), note(1));
        add(events, "Again", Map.of(), note(1));
        compare(Path.of("../replay/src/test/resources/specs/Links.tla"), new LoggedTrace("run", header, events), NODES,
                40);
    }

    @ParameterizedTest
    @ValueSource(strings = {"synod", "ricart-agrawala", "flood-set"})
    void onSimulatedRuns(String algorithm) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Simulation.of(Algorithms.all().stream().filter(one -> one.name().equals(algorithm)).findFirst().orElseThrow())
                .nodes(3).seed(SEED).steps(20).record(out);
        LoggedTrace trace = LoggedTrace.read(TraceReader.of(new ByteArrayInputStream(out.toByteArray()), "run"));
        compare(SpecFolders.near(Path.of("")).module(trace.header().spec()), trace,
                List.of(Value.of("p1"), Value.of("p2")), 12);
    }
}
