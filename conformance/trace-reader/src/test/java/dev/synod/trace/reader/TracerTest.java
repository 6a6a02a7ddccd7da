package dev.synod.trace.reader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.trace.ObjectValues;
import dev.synod.trace.Stamp;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Tracer;
import dev.synod.trace.Tracer.Durability;
import dev.synod.trace.Value;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TracerTest {
    private static final int THREADS = 4;
    private static final int STEPS = 20_000;

    @TempDir
    Path folder;

    private enum Mood { IN_DOUBT }

    private record Vote(int ballot, Mood mood) { }

    private static List<TraceEvent> events(TraceReader reader) {
        List<TraceEvent> events = new ArrayList<>();
        try (reader) {
            for (TraceEvent event = reader.next(); event != null; event = reader.next()) {
                events.add(event);
            }
            assertThat(reader.complete()).isTrue();
        }
        return events;
    }

    @Test
    void whatIsReportedIsInTheTrace() throws IOException {
        Path file = folder.resolve("new/run.ndjson");
        try (Tracer tracer = Tracer.of("commit/TwoPhase").constant("RM", Set.of("r1")).nullIs("None").observe("state")
                .share("votes").hide("Lose").initially("votes", Set.of()).source("seed", 7).to(file)) {
            Stamp sent = tracer.step("Prepare").at("r1").arg("r", "r1").set("state", Mood.IN_DOUBT).log();
            tracer.step("Vote").at("tm").after(Stamp.parse(sent.toString())).set("votes", List.of(new Vote(1, null))).log();
        }

        assertThat(Files.readAllLines(file)).containsExactly(
                "{\"format\":\"synod-trace/1\",\"spec\":\"commit/TwoPhase\",\"constants\":{\"RM\":{\"#set\":[\"r1\"]}},"
                        + "\"null\":\"None\",\"observed\":[\"state\"],\"shared\":[\"votes\"],\"hidden\":[\"Lose\"],"
                        + "\"initial\":{\"votes\":{\"#set\":[]}},\"source\":{\"seed\":7}}",
                "{\"n\":1,\"node\":\"r1\",\"clock\":{\"r1\":1},\"action\":\"Prepare\",\"args\":{\"r\":\"r1\"},"
                        + "\"state\":{\"state\":\"inDoubt\"}}",
                "{\"n\":2,\"node\":\"tm\",\"clock\":{\"r1\":1,\"tm\":1},\"action\":\"Vote\",\"args\":{},"
                        + "\"state\":{\"votes\":{\"#tup\":[{\"ballot\":1,\"mood\":null}]}}}",
                "{\"end\":true,\"events\":2}");
    }

    /** The order of a lock is the order of the trace, and no event is lost or written twice. */
    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void threadsThatLogUnderALockAreLoggedInItsOrder(boolean locked) throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ReentrantLock lock = new ReentrantLock();
        int[] counter = new int[1];
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try (Tracer tracer = Tracer.of("Counter").share("count").to(out)) {
            List<Future<?>> running = new ArrayList<>();
            for (int t = 0; t < THREADS; t++) {
                String name = "t" + t;
                running.add(threads.submit(() -> {
                    for (int i = 1; i <= STEPS; i++) {
                        if (locked) {
                            lock.lock();
                            tracer.step("Increment").at(name).set("count", ++counter[0]).log();
                            lock.unlock();
                        } else {
                            tracer.step("Increment").at(name).set("count", i).log();
                        }
                    }
                }));
            }
            for (Future<?> one : running) {
                one.get();
            }
        } finally {
            threads.shutdownNow();
        }

        List<TraceEvent> events = events(TraceReader.of(new ByteArrayInputStream(out.toByteArray()), "run"));
        assertThat(events).hasSize(THREADS * STEPS);
        Map<String, Long> own = new HashMap<>();
        for (TraceEvent event : events) {
            long count = own.merge(event.node(), 1L, Long::sum);
            assertThat(event.clock()).containsEntry(event.node(), count);
            assertThat(event.state()).containsEntry("count", Value.of(locked ? event.n() : count));
        }
    }

    @ParameterizedTest
    @EnumSource(value = Durability.class, names = {"PROCESS", "DISK"})
    void anEventThatIsToSurviveIsInTheFileAtOnce(Durability durability) throws IOException {
        Path file = folder.resolve("run.ndjson");
        try (Tracer tracer = Tracer.of("Counter").durable(durability).to(file)) {
            for (int i = 1; i <= 20; i++) {
                tracer.step("Increment").at("p").log();
                assertThat(Files.readAllLines(file)).hasSize(1 + i);
            }
        }
    }

    @Test
    void whatCannotBeWrittenIsReportedAtTheEndAndHindersNobodyBefore() {
        OutputStream full = new OutputStream() {
            private int room = 500;

            @Override
            public void write(int b) throws IOException {
                if (--room < 0) {
                    throw new IOException("No space left on device");
                }
            }
        };
        Tracer tracer = Tracer.of("Counter").to(full);
        for (int i = 0; i < 100; i++) {
            tracer.step("Increment").at("p").log();
        }
        assertThatThrownBy(tracer::close).isInstanceOf(UncheckedIOException.class).hasMessageContaining("No space left");
        tracer.close();
    }

    @Test
    void mistakesAreExplained() {
        Tracer tracer = Tracer.of("Counter").to(new ByteArrayOutputStream());
        assertThatThrownBy(() -> tracer.step("Increment").log()).hasMessageContaining("Increment has no node");
        assertThatThrownBy(() -> tracer.step("Increment").arg("x", new Object())).hasMessageContaining("java.lang.Object has no value");
        assertThatThrownBy(() -> Tracer.of("Counter").durable(Durability.DISK).to(new ByteArrayOutputStream()))
                .hasMessageContaining("give the trace a path");
        assertThatThrownBy(tracer::close).hasMessageContaining("The trace is not complete");
        assertThatThrownBy(() -> tracer.step("Increment").at("p").log()).hasMessageContaining("The trace is closed");
    }

    /** Whoever catches the exception, or dies of it in a thread of its own, has lost a step; the rest of the trace may look right. */
    @Test
    void aTraceThatLacksAStepHasNoFooter() throws IOException {
        Map<String, Consumer<Tracer>> mistakes = Map.of(
                "Decide was refused, decision: ", tracer -> tracer.step("Decide").at("p").set("decision", new Object()).log(),
                "Obey was refused, it has no node", tracer -> tracer.step("Obey").log(),
                "Prepare, Vote was begun with step()", tracer -> {
                    tracer.step("Vote").at("p");
                    tracer.step("Prepare").at("p").arg("x", 1);
                });
        for (Map.Entry<String, Consumer<Tracer>> mistake : mistakes.entrySet()) {
            Path file = folder.resolve("run.ndjson");
            Tracer tracer = Tracer.of("Counter").to(file);
            tracer.step("Vote").at("p").log();
            try {
                mistake.getValue().accept(tracer);
            } catch (RuntimeException e) {
                assertThat(mistake.getKey()).contains("refused");
            }
            assertThatThrownBy(tracer::close).isInstanceOf(IllegalStateException.class).hasMessageContaining(mistake.getKey());
            assertThat(Files.readAllLines(file)).as("the header and one event").hasSize(2);
        }
    }

    /** A step that another thread is about to log when the tracer is closed belongs to the run. */
    @Test
    void whoClosesWaitsForStepsThatAreUnderWay() throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Tracer tracer = Tracer.of("Counter").to(out);
        Tracer.Step step = tracer.step("Increment").at("p");
        Thread closing = new Thread(tracer::close);
        closing.start();
        while (closing.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        step.log();
        closing.join();
        assertThat(out.toString(StandardCharsets.UTF_8)).endsWith("{\"end\":true,\"events\":1}\n");
    }

    /** Also where log() has been called, and other threads keep it from adding the step. */
    @Test
    void aStepThatIsBeingLoggedIsNotLostWithoutATrace() throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Tracer tracer = Tracer.of("Counter").to(out);
        Thread closing = new Thread(tracer::close);
        BigInteger slow = new BigInteger("7") {
            @Override
            public String toString() {
                closing.start();
                while (closing.getState() != Thread.State.TIMED_WAITING && closing.isAlive()) {
                    Thread.onSpinWait();
                }
                return super.toString();
            }
        };
        tracer.step("Increment").at("p").arg("by", slow).log();
        closing.join();
        assertThat(out.toString(StandardCharsets.UTF_8)).endsWith("{\"end\":true,\"events\":1}\n");
    }

    @Test
    void twoTracersDoNotShareAFile() throws IOException {
        Path file = folder.resolve("run.ndjson");
        try (Tracer tracer = Tracer.of("Counter").to(file)) {
            tracer.step("Increment").at("p").log();
            System.gc();
            assertThatThrownBy(() -> Tracer.of("Counter").to(file)).hasMessageStartingWith("Another tracer writes to " + file);
        }
        assertThat(Files.readAllLines(file)).hasSize(3);
        // The next run replaces it.
        Tracer.of("Counter").to(file).close();
        assertThat(Files.readAllLines(file)).hasSize(2);
    }

    @Test
    void aStampFitsIntoAHeader() {
        Stamp stamp = new Stamp(Map.of("Zürich, 1=2", 3L));
        assertThat(stamp.toString()).matches("[\\x21-\\x7e]+");
        assertThat(Stamp.parse(stamp.toString())).isEqualTo(stamp);
        assertThat(Stamp.parse("")).isEqualTo(new Stamp(Map.of()));
        for (String wrong : List.of("p", "p=", "=1", "p=0", "p=1,", "p=x\u001b[31m", "%zz=1")) {
            assertThatThrownBy(() -> Stamp.parse(wrong)).as(wrong).hasMessageStartingWith("A stamp is written like p1=3,p2=1")
                    .message().doesNotContain("\u001b");
        }
    }

    @Test
    void objectsHaveTheValuesThatOneExpects() {
        assertThat(ObjectValues.of(Map.of("a", new int[0].length))).hasToString("(\"a\" :> 0)");
        assertThat(ObjectValues.of(Optional.empty())).isEqualTo(Value.NULL);
        assertThat(ObjectValues.of(new Object[] {'c', BigInteger.TEN, true, (short) 2, Set.of(Value.of(1))}))
                .hasToString("<<\"c\", 10, TRUE, 2, {1}>>");
        assertThat(ObjectValues.of(new Vote(2, Mood.IN_DOUBT))).hasToString("[ballot |-> 2, mood |-> \"inDoubt\"]");
    }

    @Test
    void aValueThatIsGivenAfterTheLastLogMakesTheTraceIncomplete() {
        Tracer tracer = Tracer.of("Counter").observe("count").to(new ByteArrayOutputStream());
        Tracer.Step step = tracer.step("Increment").at("p");
        step.log();
        step.set("count", 1);
        assertThatThrownBy(tracer::close).hasMessageContaining("Increment was begun");
    }

    @Test
    void aReplacedValueIsReportedOnceUnlessItWasLogged() {
        List<String> warnings = new ArrayList<>();
        Logger logger = Logger.getLogger(Tracer.class.getName());
        logger.setFilter(warning -> !warnings.add(warning.getMessage()));
        try (Tracer tracer = Tracer.of("Counter").observe("count").to(new ByteArrayOutputStream())) {
            Tracer.Step reused = tracer.step("Increment");
            reused.at("p").set("count", 1).set("count", 1).log();
            reused.at("q").set("count", 2).log();
            assertThat(warnings).isEmpty();
            Tracer.Step step = tracer.step("Increment").at("p");
            for (int value = 0; value < 3; value++) {
                step.set("count", value).arg("by", value).let("old", value);
            }
            step.log();
        } finally {
            logger.setFilter(null);
        }
        assertThat(warnings).hasSize(3).asString().contains("set(\"count\") twice", "arg(\"by\") twice", "let(\"old\") twice");
    }
}
