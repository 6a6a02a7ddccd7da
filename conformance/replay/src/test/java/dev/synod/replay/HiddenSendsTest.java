package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.result.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logged messages beside hidden steps: the reduction and the refutation without a search agree with brute force. */
@NullMarked
class HiddenSendsTest {
    private static final long SEED = 1;
    private static final int MESSAGES = 4;
    private static final String GOSSIP = """
            ---- MODULE Gossip ----
            EXTENDS Naturals
            VARIABLE msgs
            Init == msgs = {}
            Say(p, k) == msgs' = msgs \\cup {k}
            Mutter(p, k) == msgs' = msgs \\cup {k}
            Take(p, k) == msgs' = msgs \\ {k}
            Lose(p, k) == msgs' = msgs \\ {k}
            Idle(p) == UNCHANGED msgs
            Next == \\E p \\in {"a", "b"} : \\/ \\E k \\in 0..3 : Say(p, k)
                                          \\/ \\E k \\in 0..1 : Mutter(p, k)
                                          \\/ \\E k \\in msgs : Take(p, k) \\/ Lose(p, k)
                                          \\/ Idle(p)
            ====
            """;

    /** An event whose messages are the bits of a number. */
    private record Event(String node, String action, int k, int sent) {
    }

    /**
     * Returns the number of the first event that no behaviour explains, or 0. A set of messages is the bits of a
     * number.
     */
    private static int bruteForce(List<Event> events, List<String> hidden) {
        Set<Integer> states = Set.of(0);
        for (int n = 0; n < events.size(); n++) {
            Event event = events.get(n);
            int bit = 1 << event.k();
            Set<Integer> next = new HashSet<>();
            for (int state : states) {
                for (int before = 0; before < 1 << MESSAGES; before++) {
                    boolean reachable = (before & ~state & ~(hidden.contains("Mutter") ? 0b11 : 0)) == 0
                            && (hidden.contains("Lose") || (state & ~before) == 0);
                    boolean takes = event.action().equals("Take");
                    int after = event.action().equals("Say") ? before | bit : takes ? before & ~bit : before;
                    boolean logsAllNew = (after & ~before & ~event.sent()) == 0;
                    if (reachable && (!takes || after != before) && logsAllNew && (event.sent() & ~after) == 0) {
                        next.add(after);
                    }
                }
            }
            if (next.isEmpty()) {
                return n + 1;
            }
            states = next;
        }
        return 0;
    }

    private static List<Event> randomEvents(Random random) {
        List<Event> events = new ArrayList<>();
        for (int n = 2 + random.nextInt(6); n > 0; n--) {
            String action = List.of("Say", "Say", "Say", "Take", "Idle").get(random.nextInt(5));
            int k = random.nextInt(MESSAGES);
            int sent = action.equals("Say") && random.nextInt(4) > 0 ? 1 << k : 0;
            events.add(new Event(random.nextBoolean() ? "a" : "b", action, k, random.nextInt(6) > 0 ? sent
                    : 1 << random.nextInt(MESSAGES)));
        }
        return events;
    }

    private static Verdict verdict(Path folder, List<Event> events, List<String> hidden, ReplayLimits limits) {
        TestTrace trace = TestTrace.of(folder, GOSSIP).header("'self':'p','network':'msgs'")
                .hidden(hidden.toArray(String[]::new)).limits(limits);
        for (Event event : events) {
            trace.event(event.node(), event.action(), event.action().equals("Idle") ? null
                    : "{'k':" + event.k() + "}", null)
                    .sent(IntStream.range(0, MESSAGES).filter(k -> (event.sent() >> k & 1) == 1)
                            .mapToObj(k -> "{'m':" + k + "}")
                            .collect(Collectors.joining(",")));
        }
        return (limits.candidates() == 1 ? trace.fromFile() : trace).replay().verdict();
    }

    @Test
    @Tag("sweep")
    void everySearchAgreesWithBruteForce(@TempDir Path folder) {
        Random random = new Random(SEED);
        ReplayLimits tight = new ReplayLimits(1, 1_000_000, 8).withoutReduction();
        int accepted = 0;
        for (int run = 0; run < 600; run++) {
            List<String> hidden = List.of(List.of("Mutter"), List.of("Lose"), List.of("Mutter", "Lose")).get(run % 3);
            List<Event> events = randomEvents(random);
            int expected = bruteForce(events, hidden);
            accepted += expected == 0 ? 1 : 0;
            for (ReplayLimits limits : List.of(ReplayLimits.DEFAULT.withoutReduction(),
                    ReplayLimits.DEFAULT.withReductionFrom(1), tight)) {
                Verdict verdict = verdict(folder, events, hidden, limits);
                if (limits.equals(tight) && verdict instanceof Verdict.Unknown) {
                    continue;
                }
                long found = verdict instanceof Verdict.Diverged diverged ? diverged.divergence().event().n()
                        : verdict.exitCode() == 0 ? 0 : -1;
                assertThat(found).as("seed %d: %s, hiding %s, %s: %s", SEED, events, hidden, limits, verdict)
                        .isEqualTo(expected);
            }
        }
        assertThat(accepted).isBetween(100, 500);
    }

    private static TestTrace thirtyNotes(Path folder, String initial, String post, String lose) {
        TestTrace trace = TestTrace.of(folder, """
                ---- MODULE Notes ----
                EXTENDS Naturals, Sequences, Bags
                VARIABLES posted, net
                Note == [type |-> "Note", n |-> posted + 1]
                Init == posted = 0 /\\ net = %s
                Post == posted' = posted + 1 /\\ net' = %s
                Lose == UNCHANGED posted /\\ %s
                Next == Post \\/ Lose
                ====
                """.formatted(initial, post, lose)).shared("posted").hidden("Lose").header("'network':'net'");
        for (int n = 1; n <= 30; n++) {
            trace.event("a", "Post", null, "{'posted':" + n + "}").sent("{'m':{'type':'Note','n':" + n + "}}");
        }
        return trace.fromFile().limits(new ReplayLimits(200, 1_000_000, 8)).event("a", "Post", null, "{'posted':31}");
    }

    @Test
    @Tag("sweep")
    void aMissingSendIsRefutedWhateverWasLost(@TempDir Path folder) {
        thirtyNotes(folder, "{}", "net \\cup {Note}", "\\E m \\in net : net' = net \\ {m}").diverges();
        thirtyNotes(folder, "EmptyBag", "net (+) SetToBag({Note})",
                "\\E m \\in DOMAIN net : net' = net (-) SetToBag({m})").diverges();
        thirtyNotes(folder, "[q \\in {\"b\"} |-> << >>]", "[net EXCEPT ![\"b\"] = Append(@, Note)]",
                "\\E i \\in DOMAIN net[\"b\"] : net' = [net EXCEPT ![\"b\"] = SubSeq(@, 1, i - 1) \\o SubSeq(@, "
                        + "i + 1, Len(@))]").diverges();
    }

    @Test
    @Tag("sweep")
    void aHiddenSendOfTheSameMessageExcusesIt(@TempDir Path folder) {
        thirtyNotes(folder, "{}", "net \\cup {Note}",
                "(net' = net \\cup {Note} \\/ \\E m \\in net : net' = net \\ {m})").isOk();
    }
}
