package dev.synod.junit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.synod.files.Json;
import dev.synod.replay.Replayer;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.trace.Tracer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import synod.shaded.jackson.databind.JsonNode;

/** A simulation checks the nodes' messages once the trace names its network, and keeps their fates for the pages. */
@NullMarked
class SimulatedSendsTest {
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final String MODULE = """
            ---- MODULE Gossip ----
            EXTENDS Naturals
            CONSTANT Node
            VARIABLES msgs, heard
            Init == msgs = {} /\\ heard = {}
            Tell(n, v) == msgs' = msgs \\cup {[dest |-> d, value |-> v] : d \\in Node \\ {n}} /\\ UNCHANGED heard
            Hear(n, v) == [dest |-> n, value |-> v] \\in msgs /\\ heard' = heard \\cup {v} /\\ UNCHANGED msgs
            Next == \\E n \\in Node, v \\in Nat : Tell(n, v) \\/ Hear(n, v)
            ====
            """;

    @TempDir
    Path folder;

    record News(String dest, int value) {
    }

    enum Habit {
        LOGS_FIRST, SENDS_FIRST, RETRANSMITS, DROPS, CHANGES, MISADDRESSES, INVENTS_LATER, HESITATES_AND_DROPS
    }

    private record Gossip(Host<News> host, Habit habit) implements SimulatedNode<News> {
        @Override
        public void start() {
        }

        @Override
        public void request(int number) {
            List<String> others = NODES.stream().filter(node -> !node.equals(host.name())).toList();
            if (habit == Habit.HESITATES_AND_DROPS) {
                hear(number).reserve().discard();
                hear(number).logUncertain();
                log("Tell", number);
                host.send(others.get(0), new News(others.get(0), number));
                return;
            }
            if (habit != Habit.SENDS_FIRST) {
                log("Tell", number);
            }
            for (String node : habit == Habit.DROPS ? others.subList(0, 1) : others) {
                host.send(habit == Habit.MISADDRESSES ? others.get(0) : node,
                        new News(node, habit == Habit.CHANGES ? 0 : number));
            }
            if (habit == Habit.SENDS_FIRST) {
                log("Tell", number);
            } else if (habit == Habit.RETRANSMITS || habit == Habit.INVENTS_LATER) {
                News again = new News(others.get(0), habit == Habit.RETRANSMITS ? number : 0);
                host.schedule(() -> host.send(again.dest(), again), 5, TimeUnit.MILLISECONDS);
            }
        }

        @Override
        public void receive(String from, News news) {
            log("Hear", news.value());
        }

        private Tracer.Step hear(int value) {
            return host.step("Hear").arg("n", host.name()).arg("v", value);
        }

        private void log(String action, int value) {
            host.step(action).arg("n", host.name()).arg("v", value).log();
        }
    }

    private SimulationTest<News> gossip(Habit habit) throws IOException {
        Tracer.Description trace = Tracer.of("Gossip").constant("Node", Set.copyOf(NODES)).network("msgs", "m.dest");
        Replayer replayer = Replayer.ofModule(Files.writeString(folder.resolve("Gossip.tla"), MODULE));
        return SimulationTest.<News>of(replayer, trace, NODES, host -> new Gossip(host, habit)).typicalFaults()
                .crashAfterSend(habit == Habit.SENDS_FIRST ? 0 : 0.1).duration(Duration.ofMillis(400))
                .requestsEvery(Duration.ofMillis(20));
    }

    @ParameterizedTest
    @EnumSource(names = {"LOGS_FIRST", "SENDS_FIRST", "RETRANSMITS"})
    void correctSendsPassAlsoIfACrashCutsThemShort(Habit habit) throws IOException {
        try (var test = gossip(habit)) {
            assertThat(test.check(1, 10).steps()).isGreaterThan(100);
            // In real time, a receiver could log its step before a sender that sends first has logged its own.
            if (habit != Habit.SENDS_FIRST) {
                assertThat(BusyMachine.outlasting(() -> test.realTime().search(1, 1).finding())).isEmpty();
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"DROPS", "CHANGES", "MISADDRESSES"})
    void aWrongSendIsRejectedAtItsStepWithItsJavaLine(Habit habit) throws IOException {
        try (var test = gossip(habit)) {
            assertThat(catchThrowable(() -> test.check(1, 10)).getMessage()).containsPattern("event +1 at .: Tell")
                    .containsPattern("code .*Gossip.log\\(SimulatedSendsTest.java:\\d+\\), called from .*request");
        }
    }

    @Test
    void aSendWithoutAStepIsCheckedToo() throws IOException {
        try (var test = gossip(Habit.INVENTS_LATER)) {
            assertThat(test.search(1, 10).finding().orElseThrow().details()).contains("value |-> 0");
            assertThat(catchThrowable(() -> test.check(1, 10)).getMessage()).containsPattern("code .*Gossip.lambda.request");
        }
    }

    @Test
    void uncertainAndDiscardedStepsShiftNoJavaLineTimeOrMessage() throws IOException {
        try (var test = gossip(Habit.HESITATES_AND_DROPS).faults(FaultPlan.NONE)) {
            String message = catchThrowable(() -> test.check("seed=1 end=50 request(a)@10")).getMessage();
            JsonNode run = keptRun(message);

            assertThat(message).containsPattern("event +3 at a: Tell").containsPattern("code .*Gossip.log\\(");
            assertThat(run.get("times")).hasToString("[10,10,10,11]");
            assertThat(run.at("/messages/0/sentAfter").asInt()).isEqualTo(3);
            assertThat(run.at("/messages/0/arrivedAfter").asInt()).isEqualTo(3);
        }
    }

    private static JsonNode keptRun(String failure) throws IOException {
        Path kept = Path.of(failure.replaceFirst("(?s).*\n  trace +([^\n]*).*", "$1"));
        return Json.MAPPER.readTree(Files.readAllLines(kept).get(0)).at("/source/simulation");
    }

    @Test
    void theKeptTraceHasTheFatesOfMessagesAndTheFaults() throws IOException {
        try (var test = gossip(Habit.LOGS_FIRST).faults(FaultPlan.NONE)) {
            String message = catchThrowable(() -> test.check("seed=1 end=50 request(a)@10 lose(a,b)@10 "
                    + "duplicate(a,c)@10+7 crash(c)@15+99 cut(b,a)@20+5 request(b)@21 healthy(a,b)@50+900"))
                    .getMessage();
            JsonNode run = keptRun(message);

            assertThat(run.get("messages").findValuesAsString("fate"))
                    .startsWith("lost", "delivered", "down", "cut", "down", "delivered");
            assertThat(run.at("/messages/1")).hasToString("""
                    {"from":"a","to":"c","text":"News[dest=c, value=1]","sent":10,"sentAfter":1,"fate":"delivered",\
                    "arrived":11,"arrivedAfter":1,"arrival":1}""");
            assertThat(run.get("faults")).hasToString("""
                    [{"kind":"crash","nodes":["c"],"from":15,"until":50},\
                    {"kind":"cut","nodes":["b","a"],"from":20,"until":25}]""");
            assertThat(run.get("times").toString()).startsWith("[10,11,21,");
            assertThat(run.get("faultsEnd").asLong()).isEqualTo(50);
        }
    }
}
