package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.result.Verdict;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import dev.synod.trace.reader.CausalMerge;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An event that is called impossible without trying orders is explained by none, for generated specifications and logs. */
@NullMarked
class ImpossibleEventTest {
    private static final ReplayLimits EXHAUSTIVE = ReplayLimits.DEFAULT.with(null, null, 50, null, null);
    private static final List<String> NODES = List.of("p", "q", "r");
    private static final List<String> ACTIONS = List.of("A", "B", "C", "D");

    /** A function of the node, a set, a bag, a queue for each node, a record and a counter. */
    private static final String MODULE = """
            ---- MODULE Cells ----
            EXTENDS Integers, FiniteSets, Sequences, Bags, TLC
            VARIABLES a, g, b, s, t, c
            Node == {"p", "q", "r"}
            Peer(p) == IF p = "p" THEN "q" ELSE "p"
            Init == /\\ a = [n \\in Node |-> 0] /\\ g = {0} /\\ b = EmptyBag /\\ s = [n \\in Node |-> <<>>]
                    /\\ t = [x |-> {}, y |-> 0] /\\ c \\in $FIRST
            With(set, m) == set \\cup {m}
            Above(k) == {n \\in g : n > k}
            Set(p, x) == a' = [a EXCEPT ![p] = x]
            Becomes(v, x) == v' = x
            Among(x) == x \\in g
            Via(Op(_), x) == Op(x)
            RECURSIVE Sum(_)
            Sum(set) == IF set = {} THEN 0 ELSE LET n == CHOOSE n \\in set : TRUE IN n + Sum(set \\ {n})
            $ACTIONS
            Next == \\E p \\in Node : $NEXT
            ====
            """;

    private static final List<String> GUARDS = List.of("m \\in g", "m \\notin g", "a[p] = m", "a[p] # m", "a[Peer(p)] = m", "c = m",
            "c < 1", "\\E n \\in g : n > m", "\\A n \\in g : n # m + 1", "m \\in Above(a[p])", "Above(m) = {}", "Cardinality(g) < 3",
            "Sum(g) < 2", "BagIn(m, b)", "~BagIn(m, b)", "m \\in DOMAIN b", "\\E n \\in BagToSet(b) : n = m", "CopiesIn(m, b) < 1",
            "s[p] = <<>>",
            "s[p] # <<>> /\\ Head(s[p]) = m", "s[p] # <<>> /\\ m # Head(s[p])", "Len(s[p]) > 0 /\\ s[p][1] = m", "m \\in t.x", "t.y = m",
            "m \\notin t.x", "a[p] > m => m \\in g", "\\A n \\in Node : a[n] # m + 1", "\\E n, k \\in g : n + k = m + 1", "Via(Among, m)",
            "\\E n \\in Node : n # p /\\ a[n] = m", "(IF c = 0 THEN a[p] ELSE 1) = m", "LET k == a[p] IN k + 1 \\in g \\/ k = m",
            "ENABLED (m \\in g /\\ Becomes(c, 1))", "{m} \\subseteq g", "\\E n \\in Above(0) : n \\notin t.x", "m \\in DOMAIN s[p]");
    private static final List<List<String>> CHANGES = List.of(
            List.of("a", "Set(p, m)", "Set(p, (a[p] + 1) % 3)", "Set(p, c)", "Set(Peer(p), m)", "Set(p, a[Peer(p)])",
                    "Set(p, 0) \\/ Set(p, m)",
                    "a' = [n \\in Node |-> m]", "a' = IF c = 0 THEN a ELSE [a EXCEPT ![p] = 2]", "\\E n \\in g : Set(p, n)",
                    "Set(IF m \\in g THEN p ELSE Peer(p), 1)", "a' = [a EXCEPT ![p] = m, ![\"q\"] = (@ + 1) % 3]",
                    "CASE m \\in g -> Set(p, 1) [] OTHER -> Set(p, 2)", "a' = (p :> m) @@ a"),
            List.of("g", "g' = g \\cup {m}", "g' = With(g, a[p])", "g' = {m} \\cup g", "g' = g \\ {m}", "g' = With(g \\ {0}, m)",
                    "g' = {m}",
                    "g' = g \\cup {c}", "g' = t.x \\cup g", "g' = IF c = 0 THEN g ELSE g \\cup {m}", "g' = Above(0)",
                    "IF m \\in t.x THEN g' = g \\ {m} ELSE g' = g \\cup {m}", "Becomes(g, g \\cup {m})"),
            List.of("b", "b' = b (+) SetToBag({m})", "b' = b (-) SetToBag({m})", "b' = SetToBag({a[p]}) (+) b", "b' = EmptyBag",
                    "b' = IF m \\in DOMAIN b THEN [b EXCEPT ![m] = 1] ELSE b @@ (m :> 1)"),
            List.of("s", "s' = [s EXCEPT ![Peer(p)] = IF Len(@) < 2 THEN Append(@, m) ELSE @]",
                    "Len(s[p]) < 2 /\\ s' = [s EXCEPT ![p] = Append(s[p], a[p])]", "s[p] # <<>> /\\ s' = [s EXCEPT ![p] = Tail(@)]",
                    "s' = [s EXCEPT ![p] = s[Peer(p)]]", "s[\"p\"] # <<>> /\\ s' = [s EXCEPT ![\"p\"][1] = m]"),
            List.of("t", "t' = [t EXCEPT !.x = @ \\cup {m}]", "t' = [t EXCEPT !.y = m]", "t' = [t EXCEPT !.x = g]",
                    "t' = [t EXCEPT !.x = @ \\ {m}, !.y = a[p]]", "t' = [t EXCEPT !.x = {m}, !.x = @ \\cup {2}]"),
            List.of("c", "c' = (c + 1) % 3", "c' = m", "c' \\in {0, m}", "Becomes(c, a[p])", "Among(c')",
                    "(m = 0 /\\ c' = 1) \\/ (m = 1 /\\ c' = 0)", "(m \\in g /\\ c' = 1) \\/ (a[p] = m /\\ c' = 0)",
                    "(m = 2 /\\ c' = c) \\/ (p # \"r\" /\\ ((m = 0 /\\ c' = 1) \\/ (m = 1 /\\ c' = 0)))"));
    /** How the relation calls an action, whose name takes the place of X. */
    private static final List<String> CALLS = List.of("\\E m \\in 0..2 : X(p, m)", "\\E m \\in 0..2 : X(p, m)", "\\E m \\in 0..2 : X(p, m)",
            "\\E m \\in 0..2 : X(p, m)", "\\E m \\in g : X(p, m)", "\\E m \\in BagToSet(b) : X(p, m)", "s[p] # <<>> /\\ X(p, Head(s[p]))",
            "\\E n \\in {k \\in Node : s[k] # <<>>} : X(p, Head(s[n]))", "\\E m \\in 0..2 : IF m \\in g THEN X(p, m) ELSE X(p, 1)",
            "X(p, c)");

    @TempDir
    Path folder;
    private int impossible;
    private int needingAnotherOrder;

    private static <T> T one(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static String action(Random random) {
        List<String> conjuncts = new ArrayList<>();
        for (int guards = random.nextInt(3); guards > 0; guards--) {
            conjuncts.add(one(random, GUARDS));
        }
        for (List<String> changes : CHANGES) {
            conjuncts.add(random.nextInt(3) == 0 ? one(random, changes.subList(1, changes.size())) : "UNCHANGED " + changes.get(0));
        }
        return conjuncts.stream().map(conjunct -> "(" + conjunct + ")").collect(Collectors.joining(" /\\ "));
    }

    private static String module(Random random) {
        return MODULE.replace("$FIRST", random.nextInt(5) == 0 ? "{0, 1}" : "{0}")
                .replace("$ACTIONS", ACTIONS.stream().map(name -> name + "(p, m) == " + action(random)).collect(Collectors.joining("\n")))
                .replace("$NEXT", ACTIONS.stream().map(name -> "(" + one(random, CALLS).replace("X", name) + ")")
                        .collect(Collectors.joining(" \\/ ")));
    }

    @Test
    @Tag("sweep")
    void noOrderExplainsAnImpossibleEvent() throws IOException {
        long first = Long.getLong("synod.seed", 1);
        int specifications = Integer.getInteger("synod.specifications", 16);
        for (long seed = first; seed < first + specifications; seed++) {
            Random random = new Random(seed);
            String module = module(random);
            TraceHeader header = TraceHeader.of("Cells").withSelf(seed % 7 == 0 ? null : "p")
                    .withObserved(seed % 3 == 0 ? List.of("a") : List.of()).withHidden(seed % 10 == 0 ? List.of("D") : List.of());
            try (Replayer usual = Replayer.ofModule(Files.writeString(folder.resolve("Cells.tla"), module));
                    Replayer replayer = usual.withLimits(EXHAUSTIVE)) {
                for (int run = 0; run < 10; run++) {
                    compare(replayer, header, logs(random, replayer, header), "seed " + seed + "\n" + module + header);
                }
            }
        }
        System.out.println(impossible + " impossible events, and " + needingAnotherOrder + " that only some orders explain");
        assertThat(impossible).isGreaterThan(specifications);
        assertThat(needingAnotherOrder).isGreaterThan(specifications);
    }

    private void compare(Replayer replayer, TraceHeader header, List<List<TraceEvent>> logs, String context) {
        ReplaySession initial = (ReplaySession) replayer.checker(header).open("order", header);
        assertThat(initial.begin()).isNull();
        AllOrders orders = new AllOrders(logs);
        orders.from(initial.fork(), new int[logs.size()]);
        OrderlessRefutation refutation = new OrderlessRefutation(() -> merge(header, logs), initial::impossibleEvents);
        for (List<Integer> place : orders.explained) {
            assertThat(refutation.isImpossible(place.get(0), place.get(1)))
                    .as("%s\n%s\nlog and position %s", context, logs, place).isFalse();
        }
        for (List<Integer> place : orders.rejected) {
            if (orders.explained.contains(place)) {
                needingAnotherOrder++;
            } else if (refutation.isImpossible(place.get(0), place.get(1))) {
                impossible++;
            }
        }
        if (!orders.isUndecided) {
            Verdict merged = new MergedReplay(replayer::loaded, EXHAUSTIVE, 100_000, false)
                    .replay("logs", () -> merge(header, logs)).verdict();
            assertThat(merged.word()).as("%s\n%s", context, logs).isEqualTo(orders.reachesEnd ? "ok" : "diverged");
        }
    }

    /** Tries every order, and notes the log and position of the events that one explains or rejects. */
    private static final class AllOrders {
        private final List<List<TraceEvent>> logs;
        private final Set<List<Object>> visited = new HashSet<>();
        private final Set<List<Integer>> explained = new HashSet<>();
        private final Set<List<Integer>> rejected = new HashSet<>();
        private boolean reachesEnd;
        private boolean isUndecided;

        AllOrders(List<List<TraceEvent>> logs) {
            this.logs = logs;
        }

        void from(SpecSession session, int[] cut) {
            if (!visited.add(List.of(Arrays.toString(cut), Set.copyOf(session.states())))) {
                return;
            }
            reachesEnd |= Arrays.stream(cut).sum() == logs.stream().mapToInt(List::size).sum();
            for (int log = 0; log < cut.length; log++) {
                if (isAllowed(log, cut)) {
                    SpecSession next = session.fork();
                    Verdict verdict = next.advance(logs.get(log).get(cut[log]), 1);
                    isUndecided |= verdict instanceof Verdict.Unknown;
                    (verdict == null ? explained : rejected).add(List.of(log, cut[log]));
                    if (verdict == null) {
                        cut[log]++;
                        from(next, cut);
                        cut[log]--;
                    }
                }
            }
        }

        private boolean isAllowed(int log, int[] cut) {
            boolean allowed = cut[log] < logs.get(log).size();
            for (int other = 0; other < cut.length && allowed; other++) {
                Map<String, Long> clock = Objects.requireNonNull(logs.get(log).get(cut[log]).clock());
                allowed = other == log || clock.getOrDefault(logs.get(other).get(0).node(), 0L) <= cut[other];
            }
            return allowed;
        }
    }

    private static CausalMerge merge(TraceHeader header, List<List<TraceEvent>> logs) {
        return new CausalMerge(logs.stream().map(log -> {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            try (TraceWriter writer = new TraceWriter(out, header)) {
                log.forEach(writer::write);
                writer.finish();
            }
            return TraceReader.ofPart(new ByteArrayInputStream(out.toByteArray()), log.get(0).node());
        }).toList());
    }

    /** Returns the logs of a behaviour, and a last event of each node that is drawn blindly. */
    private static List<List<TraceEvent>> logs(Random random, Replayer replayer, TraceHeader header) {
        SpecSession session = replayer.checker(header).open("run", TraceHeader.of("Cells").withSelf(header.self()));
        Map<String, List<TraceEvent>> logs = new TreeMap<>();
        Map<String, Map<String, Long>> clocks = new TreeMap<>();
        List<String> turns = Stream.concat(Stream.generate(() -> one(random, NODES)).limit(30), NODES.stream()).toList();
        int events = 0;
        for (int turn = 0; turn < turns.size(); turn++) {
            String node = turns.get(turn);
            boolean isBlind = turn >= turns.size() - NODES.size();
            String action = one(random, ACTIONS);
            Map<String, Value> args = new TreeMap<>(Map.of("p", Value.of(node), "m", Value.of(random.nextInt(3))));
            TraceEvent drawn = new TraceEvent(1, node, null, action, args, Map.of());
            if (!isBlind && (events == 6 || session.advance(drawn, 1) != null)) {
                continue;
            }
            events++;
            Map<String, Long> clock = clocks.computeIfAbsent(node, key -> new TreeMap<>());
            if (random.nextInt(4) == 0) {
                clocks.getOrDefault(one(random, NODES), Map.of()).forEach((other, count) -> clock.merge(other, count, Math::max));
            }
            clock.merge(node, 1L, Long::sum);
            Value.Fun ofAll = (Value.Fun) Objects.requireNonNull(one(random, session.states()).get("a"));
            Value own = ofAll.entries().stream().filter(entry -> entry.key().equals(Value.of(node))).findAny().orElseThrow().value();
            if (random.nextInt(8) == 0) {
                args.remove("m");
            }
            List<TraceEvent> log = logs.computeIfAbsent(node, key -> new ArrayList<>());
            log.add(new TraceEvent(log.size() + 1, node, new TreeMap<>(clock), random.nextInt(12) == 0 ? null : action, args,
                    header.observed().isEmpty() ? Map.of() : Map.of("a", own)));
        }
        return List.copyOf(logs.values());
    }
}
