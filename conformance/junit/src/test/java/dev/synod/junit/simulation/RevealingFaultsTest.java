package dev.synod.junit.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.replay.Replayer;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.trace.Tracer;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each fault reveals a bug that the other faults leave hidden. */
class RevealingFaultsTest {
    /** What wrong code takes for granted. */
    private enum Bug {
        NO_NOTICE_WITHOUT_ENTRY, ENTRY_BEFORE_NOTICE, ARRIVES_ONCE, COPIES_COME_SOON, NEVER_RESTARTS,
        WRITES_AFTER_SENDING, RUNNING_PEER_IS_HEARD, PEER_COMES_BACK
    }

    private enum Fault {
        NONE(plan("none")),
        LOSS(plan("loss=0.1"), Bug.NO_NOTICE_WITHOUT_ENTRY),
        DELAY(plan("delay=1..9"), Bug.ENTRY_BEFORE_NOTICE),
        DUPLICATION(plan("duplication=0.1"), Bug.ARRIVES_ONCE),
        LATE_DUPLICATES(test -> plan("duplication=0.1").apply(test).lateDuplicates(Duration.ofMillis(500)),
                Bug.ARRIVES_ONCE, Bug.COPIES_COME_SOON),
        CRASH(plan("crash=0.002"), Bug.NEVER_RESTARTS),
        CRASH_AFTER_SEND(test -> test.crashAfterSend(0.01), Bug.NEVER_RESTARTS, Bug.WRITES_AFTER_SENDING),
        PARTITION(plan("partition=0.001,healing=200"), Bug.RUNNING_PEER_IS_HEARD),
        STOPS(plan("stops=1"), Bug.PEER_COMES_BACK);

        @SuppressWarnings("ImmutableEnumChecker")
        final UnaryOperator<SimulationTest<Message>> setting;
        @SuppressWarnings("ImmutableEnumChecker")
        final List<Bug> reveals;

        Fault(UnaryOperator<SimulationTest<Message>> setting, Bug... reveals) {
            this.setting = setting;
            this.reveals = Arrays.asList(reveals);
        }

        private static UnaryOperator<SimulationTest<Message>> plan(String text) {
            return test -> test.faults(FaultPlan.parse(text));
        }
    }

    private record Message(boolean notice, long sent, int starts) {
    }

    /** Every 10 ms, it sends its peer an entry and then its notice. It notes each assumption that turns out wrong. */
    private static final class Peer implements SimulatedNode<Message> {
        private final Host<Message> host;
        private final Set<Bug> revealed;
        private final Set<Message> received = new HashSet<>();
        private Message last = new Message(false, 0, 1);
        private int starts;
        private boolean unwritten;

        Peer(Host<Message> host, Set<Bug> revealed) {
            this.host = host;
            this.revealed = revealed;
        }

        private void assume(Bug bug, boolean holds) {
            if (!holds) {
                revealed.add(bug);
            }
        }

        private long now() {
            return host.clock().millis() % 100_000;
        }

        @Override
        public void start() {
            host.step("Tick").log();
            assume(Bug.NEVER_RESTARTS, ++starts == 1);
            assume(Bug.WRITES_AFTER_SENDING, !unwritten);
            beat();
        }

        private void beat() {
            assume(Bug.PEER_COMES_BACK, now() - last.sent() < 800);
            String peer = host.name().equals("a") ? "b" : "a";
            unwritten = true;
            host.send(peer, new Message(false, now(), starts));
            host.send(peer, new Message(true, now(), starts));
            unwritten = false;
            host.schedule(this::beat, 10, TimeUnit.MILLISECONDS);
        }

        @Override
        public void receive(String from, Message message) {
            if (!received.add(message)) {
                assume(Bug.ARRIVES_ONCE, false);
                assume(Bug.COPIES_COME_SOON, now() - message.sent() < 100);
                return;
            }
            Message other = new Message(!message.notice(), message.sent(), message.starts());
            if (message.notice()) {
                host.schedule(() -> assume(Bug.NO_NOTICE_WITHOUT_ENTRY, received.contains(other)), 50,
                        TimeUnit.MILLISECONDS);
            } else {
                assume(Bug.ENTRY_BEFORE_NOTICE, !received.contains(other));
            }
            boolean bothRan = starts == 1 && message.starts() == 1;
            assume(Bug.RUNNING_PEER_IS_HEARD, !bothRan || message.sent() - last.sent() < 150);
            last = message;
        }
    }

    private static <M> SimulationTest<M> test(Function<Host<M>, SimulatedNode<M>> factory) {
        return SimulationTest.of(Replayer.ofModule(Path.of("src/test/resources/model/Stages.tla")), Tracer.of("Stages"),
                List.of("a", "b"), factory).duration(Duration.ofSeconds(2));
    }

    private static Set<Bug> revealedBy(UnaryOperator<SimulationTest<Message>> setting) {
        Set<Bug> revealed = EnumSet.noneOf(Bug.class);
        try (SimulationTest<Message> test = test(host -> new Peer(host, revealed))) {
            // The nodes send when they start, and each run is repeated from its schedule.
            assertThat(setting.apply(test).search(1, 4).finding()).isEmpty();
        }
        return revealed;
    }

    @ParameterizedTest
    @EnumSource(Fault.class)
    void aFaultRevealsItsOwnBug(Fault fault) {
        assertThat(revealedBy(fault.setting)).containsExactlyInAnyOrderElementsOf(fault.reveals);
    }

    /** {@code SimulationTestTest} has the bug that separates FIFO links from causal delivery. */
    @ParameterizedTest
    @CsvSource({"LOSSY, true", "RELIABLE, true", "FIFO, false", "DEFERRING, false", "CAUSAL, false"})
    void onlyAnUnorderedNetworkReordersTheMessagesOfOneHandler(NetworkKind kind, boolean reorders) {
        assertThat(revealedBy(test -> Fault.DELAY.setting.apply(test).network(kind)))
                .isEqualTo(reorders ? Set.of(Bug.ENTRY_BEFORE_NOTICE) : Set.of());
    }

    /** Returns what b receives when a, asked at time 10, sends it 1, 2 and 3. */
    private static List<Integer> received(String events, boolean catches) {
        List<Integer> received = new ArrayList<>();
        try (SimulationTest<Integer> test = test(host -> new SimulatedNode<Integer>() {
            @Override
            public void start() {
                received.clear();
                host.step("Tick").log();
            }

            @Override
            public void request(int number) {
                for (int message = 1; message <= 3; message++) {
                    try {
                        host.send("b", message);
                    } catch (Error e) {
                        if (!catches) {
                            throw new IllegalStateException(e);
                        }
                        host.execute(() -> received.add(0));
                    }
                }
            }

            @Override
            public void receive(String from, Integer message) {
                received.add(message);
            }
        })) {
            test.faults(FaultPlan.parse("delay=1..30")).check("seed=1 end=200 request(a)@10 " + events);
        }
        return received;
    }

    @Test
    void anEventConcernsOneMessageOnlyIfItHasItsNumber() {
        assertThat(received("", false)).containsExactly(1, 2, 3);
        assertThat(received("lose(a,b)@10", false)).isEmpty();
        assertThat(received("duplicate(a,b)@10+90", false)).containsExactly(1, 2, 3, 1, 2, 3);
        assertThat(received("lose(a,b,2)@10", false)).containsExactly(1, 3);
        assertThat(received("delay(a,b,1)@10+90 duplicate(a,b,3)@10+50", false)).containsExactly(2, 3, 3, 1);
        assertThatThrownBy(() -> Schedule.parse("seed=1 end=9 lose(a,b,0)@1")).hasMessageContaining("wrong number");
    }

    @Test
    void codeThatWrapsOrCatchesItsCrashReachesNobodyAfterIt() {
        assertThat(received("crash(a,2)@10+900", false)).containsExactly(1, 2);
        assertThat(received("crash(a,2)@10+900", true)).containsExactly(1, 2);
    }

    @Test
    void anEmptyRunFailsOnlyIfAllAreEmpty() {
        try (SimulationTest<Integer> test = test(host -> new SimulatedNode<Integer>() {
            @Override
            public void start() {
                host.send(host.name().equals("a") ? "b" : "a", 1);
            }

            @Override
            public void receive(String from, Integer message) {
                host.step("Tick").log();
            }
        })) {
            SimulationTest.Result some = test.faults(FaultPlan.parse("loss=0.8")).search(1, 30);
            assertThat(some.finding()).isEmpty();
            assertThat(some.steps()).isBetween(1L, 29L);
            assertThat(test.faults(FaultPlan.parse("loss=0.999999")).search(1, 3).finding().orElseThrow().details())
                    .contains("no events");
        }
    }

    @Test
    void aCheckSaysThatNoCrashFellAfterASend() {
        PrintStream out = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        try (SimulationTest<Message> test = test(host -> new Peer(host, new HashSet<>()))) {
            System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
            test.faults(FaultPlan.parse("crash=0.001")).unseen("Stage1", "Stage2", "Stage3").check(1, 1);
            test.crashAfterSend(0.01).check(1, 1);
        } finally {
            System.setOut(out);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8)).containsOnlyOnce("not simulated: a crash directly after");
    }
}
