package dev.synod.trace.reader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.Tracer;
import dev.synod.trace.Value;
import dev.synod.trace.reader.syntax.LogRecords;
import dev.synod.trace.reader.syntax.LogSyntax;
import dev.synod.trace.reader.syntax.Records;
import dev.synod.trace.reader.syntax.WholeRecords;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import synod.shaded.jackson.databind.JsonNode;

/** Readers see each event with all its messages, wherever these were written. {@code synod.seed} selects the interleavings. */
@NullMarked
@Timeout(300)
class SendLinesTest {
    private static final long SEED = Long.getLong("synod.seed", 1);
    private static final Tracer.Description NETWORK = Tracer.of("S").network("msgs");
    private static final String HEADER = "{'format':'synod-trace/1','spec':'S','constants':{},'observed':[],'network':'msgs'}\n";

    private record Step(String node, List<Long> sent, boolean interrupted) {
        Step(String node) {
            this(node, new ArrayList<>(), false);
        }

        Step asInterrupted() {
            return new Step(node, sent, true);
        }
    }

    private static InputStream stream(String trace) {
        return new ByteArrayInputStream(trace.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the steps of a trace, on which the reader of events and that of a mapping's records must agree. */
    private static List<Step> read(String trace) {
        List<Step> steps = new ArrayList<>();
        List<String> lines = trace.replace('\'', '"').lines().toList();
        try (TraceReader reader = TraceReader.of(stream(trace), "t"); Records records = LogRecords.of(stream(trace), "t", LogSyntax.JSON)) {
            records.next();
            for (TraceEvent event = reader.next(); event != null; event = reader.next()) {
                List<Long> sent = event.sent().stream().map(message -> ((Value.Int) message.message()).value()).toList();
                Step step = new Step(event.node(), sent, event.interrupted());
                steps.add(step);
                assertThat(lines.get((int) reader.line() - 1)).startsWith("{\"n\":" + steps.size() + ",");

                JsonNode record = records.next();
                List<Long> recorded = record.path("sent").findValues("m").stream().map(JsonNode::asLong).toList();
                assertThat(new Step(record.get("node").asString(), recorded, record instanceof WholeRecords.Unfinished)).isEqualTo(step);
                assertThat(records.line()).isEqualTo(reader.line());
            }
            assertThat(reader.complete()).isEqualTo(lines.get(lines.size() - 1).endsWith("\"events\":" + steps.size() + "}"));
        }
        return steps;
    }

    @Test
    @Tag("sweep")
    void interleavedThreadsGetTheirMessagesBackAlsoAfterAKill() throws Exception {
        List<ExecutorService> threads = Stream.generate(Executors::newSingleThreadExecutor).limit(4).toList();
        try {
            for (long seed = SEED; seed < SEED + 60; seed++) {
                checkInterleaving(seed, threads);
            }
        } finally {
            threads.forEach(ExecutorService::shutdown);
        }
    }

    private static void checkInterleaving(long seed, List<ExecutorService> threads) throws Exception {
        Random random = new Random(seed * 7919);
        boolean durable = seed % 2 == 0;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        List<Step> steps = new ArrayList<>();
        Map<Integer, Step> last = new HashMap<>();
        try (Tracer tracer = NETWORK.durable(durable ? Tracer.Durability.PROCESS : Tracer.Durability.SOON)
                .to(new BufferedOutputStream(out))) {
            Consumer<Long> network = tracer.sending(message -> { });
            for (long i = 0; i < 60; i++) {
                int thread = random.nextInt(1 + random.nextInt(threads.size()));
                long message = i;
                if (last.containsKey(thread) && random.nextBoolean()) {
                    last.get(thread).sent().add(message);
                    threads.get(thread).submit(() -> network.accept(message)).get();
                } else {
                    Step step = new Step("t" + thread);
                    steps.add(step);
                    last.put(thread, step);
                    List<Long> early = random.nextInt(4) == 0 ? List.of(message) : List.of();
                    step.sent().addAll(early);
                    threads.get(thread).submit(() -> {
                        Tracer.Step begun = tracer.step("A").at(step.node());
                        early.forEach(network);
                        begun.log();
                    }).get();
                }
                if (durable) {
                    List<Step> killed = steps.stream()
                            .map(step -> last.values().stream().anyMatch(open -> open == step) ? step.asInterrupted() : step).toList();
                    assertThat(read(out.toString(StandardCharsets.UTF_8))).as("synod.seed=%d", seed).isEqualTo(killed);
                } else if (random.nextInt(12) == 0) {
                    Thread.sleep(6);
                }
            }
        }
        String trace = out.toString(StandardCharsets.UTF_8);
        assertThat(read(trace)).as("synod.seed=%d", seed).isEqualTo(steps);
        for (int cut = 0; cut < 10; cut++) {
            String written = trace.substring(0, random.nextInt(trace.indexOf('\n') + 1, trace.length()));
            // A lone brace does not tell a mapping that its log is cut short.
            List<Step> survived = read(written.endsWith("\n{") ? written + "'" : written);
            for (int i = 0; i < survived.size(); i++) {
                Step step = survived.get(i);
                List<Long> all = steps.get(i).sent();
                assertThat(step.sent()).as("synod.seed=%d", seed).isEqualTo(step.interrupted() ? all.subList(0, step.sent().size()) : all);
            }
        }
    }

    @Test
    @Tag("sweep")
    void aMessageIsJoinedAcrossMoreEventsThanStayInMemory() {
        Random random = new Random(SEED);
        StringBuilder trace = new StringBuilder(HEADER);
        List<Step> steps = new ArrayList<>();
        int[] last = new int[3];
        for (long i = 0; i < 120_000; i++) {
            int thread = i < 2 ? (int) i + 1 : random.nextInt(20_000) == 0 ? 1 + random.nextInt(2) : 0;
            if (last[thread] > 0 && random.nextBoolean()) {
                steps.get(last[thread] - 1).sent().add(i);
                trace.append("{'of':" + last[thread] + ",'sent':[{'m':" + i + "}],'open':true}\n");
            } else {
                trace.append(last[thread] > 0 ? "{'of':" + last[thread] + "}\n" : "");
                steps.add(new Step("t" + thread));
                last[thread] = steps.size();
                trace.append("{'n':" + steps.size() + ",'node':'t" + thread + "','open':true}\n");
            }
        }
        trace.append("{'end':true,'events':" + steps.size() + "}\n");
        assertThat(read(trace.toString())).as("synod.seed=%d", SEED).isEqualTo(steps);
    }

    @Test
    void anIdleThreadHoldsNoEventBack() throws InterruptedException {
        CountDownLatch unwritten = new CountDownLatch(1 + 101);
        ByteArrayOutputStream out = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int from, int length) {
                super.write(bytes, from, length);
                new String(bytes, from, length, StandardCharsets.UTF_8).lines().filter(line -> !line.startsWith("{\"of\""))
                        .forEach(line -> unwritten.countDown());
            }
        };
        try (Tracer tracer = NETWORK.to(new BufferedOutputStream(out))) {
            Consumer<Long> network = tracer.sending(message -> { });
            tracer.step("A").at("idle").log();
            new Thread(() -> Stream.generate(() -> tracer.step("A").at("busy")).limit(100).forEach(Tracer.Step::log)).start();
            unwritten.await();
            assertThat(read(out.toString(StandardCharsets.UTF_8))).hasSize(101).startsWith(new Step("idle").asInterrupted());
            network.accept(7L);
        }
        assertThat(read(out.toString(StandardCharsets.UTF_8))).hasSize(101).startsWith(new Step("idle", List.of(7L), false));
    }

    @Test
    void aKilledTraceHasTheIdsOfItsLastMessage() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (Tracer tracer = NETWORK.rows("t").constantOfLogged("Job", Long.class).durable(Tracer.Durability.PROCESS).to(out)) {
            Consumer<Long> network = tracer.sending(message -> { });
            tracer.step("A").arg("j", 1L).log();
            network.accept(2L);
            try (TraceReader reader = TraceReader.of(new ByteArrayInputStream(out.toByteArray()), "t")) {
                assertThat(reader.header().constants()).containsEntry("Job", Value.set(List.of(Value.of(1), Value.of(2))));
            }
        }
    }

    @Test
    void aSendLineThatCannotBeJoinedIsAnError() {
        String open = HEADER + "{'n':1,'node':'a','open':true}\n";
        Map.of(HEADER + "{'n':1,'node':'a'}\n{'of':1,'sent':[{'m':1}]}\n", "t:3",
                open + "{'of':1}\n{'of':1,'sent':[{'m':1}]}\n", "t:4",
                open + "{'of':2,'sent':[{'m':1}]}\n", "t:3").forEach((trace, place) -> {
                    assertThatThrownBy(() -> read(trace)).isInstanceOf(TraceFormatException.class)
                            .hasMessageContaining(place).hasMessageContaining("which is not open");
                });
        assertThatThrownBy(() -> read(open + "{'of':1,'state':{}}\n")).hasMessageContaining("a send line that is also an event");
        assertThatThrownBy(() -> read(open + "{'of':1}\n{'end':true,'events':2}\n")).hasMessageContaining("counts 2 events");
    }
}
