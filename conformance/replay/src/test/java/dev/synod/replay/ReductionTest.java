package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.report.TraceText;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.stepping.Stepper;
import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Hidden steps and states are left out only where the text of the specification shows that they cannot matter. */
class ReductionTest {
    private static final ReplayLimits REDUCED = ReplayLimits.DEFAULT.withReductionFrom(0);

    /** Each node has f and, on some keys, g; what is under way is in the bags b and the set s; m belongs to all. */
    private static final String MODULE = """
            ---- MODULE Stocks ----
            EXTENDS Integers, FiniteSets, Bags
            VARIABLES f, g, s, b, m
            Node == {"p", "q", "r"}
            Key == {"k", "l"}
            Init == /\\ f = [n \\in Node |-> 0]
                    /\\ g = [k \\in Key |-> [n \\in {} |-> 0]]
                    /\\ s = {1} /\\ b = [k \\in Key |-> SetToBag({0})] /\\ m = 0
            With(h, c, x) == [d \\in DOMAIN h \\cup {c} |-> IF d = c THEN x ELSE h[d]]
            Without(h, c) == [d \\in DOMAIN h \\ {c} |-> h[d]]
            Tell(c, x) == UNCHANGED <<f, g, s, b, m>>
            $ACTIONS
            Next == \\E k \\in Key :
              \\/ \\E c \\in Node : Tell(c, $SAID)
            $NEXT
            ====
            """;

    @TempDir
    private Path folder;

    /**
     * An action with the parameters c, k and x.
     *
     * @param among where its owner c is from; empty for an action without an owner
     * @param range where x is from
     * @param body  what it asks and does; a variable that it does not change stays as it is
     */
    private record Act(String name, String among, String range, List<String> body) {
        String definition() {
            List<String> all = new ArrayList<>(body);
            Stream.of("f", "g", "s", "b", "m").filter(v -> body.stream().noneMatch(part -> part.startsWith(v + "' =")))
                    .forEach(v -> all.add("UNCHANGED " + v));
            return name + parameters() + " == " + all.stream().map(part -> "(" + part + ")").collect(Collectors.joining(" /\\ "));
        }

        String disjunct() {
            return "  \\/ " + (owned() ? "\\E c \\in " + among + " : " : "") + "\\E x \\in " + range + " : " + name + parameters();
        }

        boolean owned() {
            return !among.isEmpty();
        }

        private String parameters() {
            return owned() ? "(c, k, x)" : "(k, x)";
        }
    }

    private static Act act(String name, String range, String... body) {
        return new Act(name, "Node", range, List.of(body));
    }

    private static String module(String said, List<Act> acts) {
        return MODULE.replace("$SAID", said)
                .replace("$ACTIONS", acts.stream().map(Act::definition).collect(Collectors.joining("\n")))
                .replace("$NEXT", acts.stream().map(Act::disjunct).collect(Collectors.joining("\n")));
    }

    private Replayer replayer(String text, ReplayLimits limits) {
        try {
            return Replayer.ofModule(Files.writeString(folder.resolve("Stocks.tla"), text)).withLimits(limits);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static TraceHeader header(List<String> hidden) {
        return TraceHeader.of("Stocks").withSelf("c").withHidden(hidden);
    }

    private static ReplayResult replay(Replayer replayer, TraceHeader header, List<TraceEvent> events) {
        return replay(replayer, header, events, null);
    }

    private static ReplayResult replay(Replayer replayer, TraceHeader header, List<TraceEvent> events, TraceEnding ending) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (TraceWriter writer = new TraceWriter(out, header)) {
            events.forEach(writer::write);
            writer.finish(ending);
        }
        try (TraceReader reader = TraceReader.of(new ByteArrayInputStream(out.toByteArray()), "trace")) {
            return replayer.replay(reader);
        }
    }

    /** An action, its node, and perhaps the value of x. */
    private static TraceEvent event(int n, String text) {
        String[] words = text.strip().split(" ");
        Map<String, Value> args = new TreeMap<>(Map.of("c", Value.of(words[1])));
        if (words.length > 2) {
            args.put("x", Value.of(Integer.parseInt(words[2])));
        }
        return new TraceEvent(n, words[1], null, words[0], args, Map.of());
    }

    // -- by hand -----------------------------------------------------------------------------------------------------

    /** Events that are explained only if a hidden step, H or another, comes before the first of them. */
    private record Hasty(String why, String said, String events, List<Act> acts) {}

    /** What p alone can do, and only once. */
    private static Act once(String name, String range, String... more) {
        return new Act(name, "{\"p\"}", range,
                Stream.concat(Stream.of("f[c] = 0", "f' = [f EXCEPT ![c] = 1]"), Stream.of(more)).toList());
    }

    private static final Act SEES = act("F", "{0}", "f[c] = 1");

    static Stream<Hasty> hasty() {
        return Stream.of(
                new Hasty("an event says the value of what the step changes", "m", "Tell q 1",
                        List.of(once("H", "{0}", "m' = 1"))),
                new Hasty("an event says how many there are", "Cardinality(s)", "Tell q 1, Tell q 2",
                        List.of(once("H", "{0}", "s' = s \\cup {x}"))),
                new Hasty("the step takes what it asks for, but not here", "0", "E q, F p",
                        List.of(once("H", "s", "s' = IF m = 1 THEN s \\ {x} ELSE s"), act("E", "s", "s' = s \\ {x}"), SEES)),
                new Hasty("nor from a bag", "0", "E q, E r, F p",
                        List.of(once("H", "BagToSet(b[k])", "b' = [b EXCEPT ![k] = IF m = 1 THEN @ (-) SetToBag({x}) ELSE @]"),
                                act("E", "BagToSet(b[k])", "b' = [b EXCEPT ![k] = @ (-) SetToBag({x})]"), SEES)),
                new Hasty("the step only asks", "0", "E q, F p",
                        List.of(once("H", "s"), act("E", "s", "s' = s \\ {x}"), SEES)),
                new Hasty("the step adds what the event takes", "0", "E q 2",
                        List.of(act("H", "{2}", "s' = s \\cup {x}"), act("E", "s", "s' = s \\ {x}"))),
                new Hasty("of a set the event adds what the step took", "0", "E q, F p 1",
                        List.of(once("H", "s", "s' = s \\ {x}"), act("E", "{1}", "s' = s \\cup {x}"), act("F", "s", "f[c] = 1"))),
                new Hasty("another hidden step, which has no owner, makes the step possible", "0", "F p",
                        List.of(new Act("H", "DOMAIN g[k]", "{0}", List.of("f' = [f EXCEPT ![c] = 1]")),
                                new Act("O", "", "{0}", List.of("g' = [g EXCEPT ![k] = [n \\in Node |-> 0]]")), SEES)),
                new Hasty("the two steps are the node's own, and the event another's", "0", "E p, F p 1",
                        List.of(act("H", "{1}", "g' = [g EXCEPT ![k] = With(@, c, x)]"),
                                act("E", "{0}", "c \\in DOMAIN g[k]"), act("F", "0..1", "c \\in DOMAIN g[k]", "g[k][c] = x"))));
    }

    @ParameterizedTest
    @MethodSource("hasty")
    void aStepThatMattersIsNotPutOff(Hasty hasty) {
        String text = module(hasty.said(), hasty.acts());
        List<String> hidden = hasty.acts().stream().map(Act::name).filter(n -> n.equals("H") || n.equals("O")).toList();
        List<TraceEvent> events = new ArrayList<>();
        for (String event : hasty.events().split(",")) {
            events.add(event(events.size() + 1, event));
        }
        try (Replayer replayer = replayer(text, REDUCED)) {
            ReplayResult result = replay(replayer, header(hidden), events);
            assertThat(result.verdict()).as(() -> hasty.why() + "\n" + text + String.join("\n", TraceText.of(result, "")))
                    .isInstanceOf(Verdict.Ok.class);
            ReplayResult without = replay(replayer, header(List.of()), events);
            assertThat(without.verdict().word()).as(hasty.why() + ", and did not happen").isEqualTo("diverged");
        }
    }

    /** That nothing more can happen is asked behind all hidden steps, whatever was left out before. */
    @Test
    void aRunEndsQuietlyBehindHiddenSteps() {
        TraceEnding quiet = new TraceEnding(TraceEnding.How.QUIET, null);
        Act adds = act("H", "0..3", "s' = s \\cup {x}");
        try (Replayer replayer = replayer(module("0", List.of(adds, once("E", "{0}"))), REDUCED)) {
            List<TraceEvent> events = List.of(event(1, "E p"));
            assertThat(replay(replayer, header(List.of("H")), events, quiet).verdict()).isInstanceOf(Verdict.Ok.class);
            assertThat(replay(replayer, header(List.of("H")), List.of(), quiet).verdict()).isInstanceOf(Verdict.Diverged.class);
        }
    }

    /** Nobody can try all of them; so the trace may be explained, and never refuted. */
    @Test
    void hiddenStepsWithoutEndEndTheSearch() {
        Act ticks = act("H", "{0}", "m' = m + 1");
        try (Replayer replayer = replayer(module("m", List.of(ticks, once("E", "{0}"))), REDUCED)) {
            List<TraceEvent> events = new ArrayList<>();
            for (int said : List.of(0, 3, 90, 90, 95)) {
                events.add(event(events.size() + 1, "Tell q " + said));
            }
            assertThat(replay(replayer, header(List.of("H")), events).verdict()).isInstanceOf(Verdict.Ok.class);
            events.add(event(events.size() + 1, "Tell q 94"));
            assertThat(replay(replayer, header(List.of("H")), events).verdict()).isInstanceOf(Verdict.Unknown.class);
        }
    }

    // -- random specifications and traces ----------------------------------------------------------------------------

    private static final List<String> GUARDS = List.of("TRUE", "f[c] = 0", "f[c] # x", "c \\in DOMAIN g[k]", "c \\notin DOMAIN g[k]",
            "m = x", "m = 0", "x \\in s", "x \\in BagToSet(b[k])", "f[c] < 2",
            "\\A n \\in Node : f[n] < 2", "x \\notin s", "Cardinality(s) < 2", "f[\"p\"] = 0", "c \\in DOMAIN g[k] /\\ g[k][c] = x",
            "m = f[c]", "BagCardinality(b[k]) < 2", "\\E n \\in s : n = m");
    private static final List<String> OF_F = List.of("", "", "f' = [f EXCEPT ![c] = x]", "f' = [f EXCEPT ![c] = (@ + 1) % 3]",
            "f' = IF m = 0 THEN f ELSE [f EXCEPT ![c] = m]", "f' = [n \\in Node |-> x]");
    private static final List<String> OF_G = List.of("", "", "g' = [g EXCEPT ![k] = With(@, c, x)]",
            "g' = [g EXCEPT ![k] = Without(@, c)]", "g' = [g EXCEPT ![k] = IF x = 0 THEN Without(@, c) ELSE With(@, c, m)]",
            "g' = [g EXCEPT ![k] = [n \\in Node |-> 0]]");
    private static final List<String> OF_S = List.of("", "", "s' = s \\cup {x}", "s' = s \\ {x}", "s' = IF f[c] = 0 THEN s \\ {x} ELSE s",
            "s' = s \\cup {m}", "s' = IF m = 0 THEN s \\cup {x} ELSE s \\ {x}", "s' = {x}");
    private static final List<String> OF_B = List.of("", "", "b' = [b EXCEPT ![k] = @ (+) SetToBag({x})]",
            "b' = [b EXCEPT ![k] = @ (-) SetToBag({x})]", "b' = [b EXCEPT ![k] = IF f[c] = 0 THEN @ (-) SetToBag({x}) ELSE @]",
            "b' = [b EXCEPT ![k] = IF x # m THEN @ (+) SetToBag({x, m}) ELSE @]", "b' = [b EXCEPT ![k] = SetToBag({x})]");
    private static final List<String> OF_M = List.of("", "", "", "m' = x", "m' = (m + 1) % 3", "m' = f[c]");
    private static final List<String> RANGES = List.of("0..1", "s", "BagToSet(b[k])", "s", "BagToSet(b[k])", "{n \\in s : n < 2}");

    /** @param wild how many of a hundred forms are taken of which nothing is known */
    private static Act random(Random random, String name, int wild) {
        String among = List.of("", "Node", "Node", "Node", "DOMAIN g[k]").get(random.nextInt(5));
        List<String> body = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            body.add(one(random, GUARDS, wild, 8));
        }
        body.add(one(random, OF_F, wild, 1));
        body.add(one(random, OF_G, wild, 1));
        body.add(one(random, OF_S, wild, 1));
        body.add(one(random, OF_B, wild, 1));
        body.add(one(random, OF_M, wild, 0));
        body.removeIf(part -> part.isEmpty() || among.isEmpty() && part.matches(".*\\bc\\b.*"));
        return new Act(name, among, one(random, RANGES, wild, 1), List.copyOf(body));
    }

    /** @param last how many at the end of the list are wild */
    private static String one(Random random, List<String> of, int wild, int last) {
        return of.get(random.nextInt(random.nextInt(100) < wild ? of.size() : of.size() - last));
    }

    @Test
    @Tag("sweep")
    void theVerdictIsThatOfAllBehaviours() {
        theVerdictIsThatOfAllBehaviours(Long.getLong("synod.seed", 1), 30);
    }

    @Test
    @Tag("deep")
    void theVerdictIsThatOfAllBehavioursOfManySpecifications() {
        theVerdictIsThatOfAllBehaviours(Long.getLong("synod.reduction.seed", 10_000), 1_500);
    }

    private void theVerdictIsThatOfAllBehaviours(long first, int specifications) {
        Map<String, Integer> verdicts = new TreeMap<>();
        for (long seed = first; seed < first + specifications; seed++) {
            Random random = new Random(seed);
            int wild = seed % 3 == 0 ? 20 : 0;
            List<Act> acts = Stream.of("H", "I", "A", "B", "C").map(name -> random(random, name, wild)).toList();
            String text = module(one(random, List.of("0", "0", "0", "f[c]", "m", "Cardinality(s)"), 0, 0), acts);
            TraceHeader header = header(List.of("H", "I"));
            ReplayLimits limits = seed % 4 == 0 ? REDUCED.withReductionFrom(4) : seed % 4 == 1 ? REDUCED.withSymmetryFrom(2) : REDUCED;
            try (Replayer replayer = replayer(text, limits)) {
                Behaviours behaviours = new Behaviours(replayer.checker(header).stepper(header), header.hidden(),
                        acts.stream().filter(a -> !a.owned()).map(Act::name).toList());
                for (int run = 0; run < 30; run++) {
                    List<TraceEvent> events = behaviours.events(random);
                    long explained = behaviours.explained(events);
                    if (explained < 0) {
                        continue;
                    }
                    String expected = explained == events.size() ? "ok" : "diverged";
                    ReplayResult result = replay(replayer, header, events);
                    String word = result.verdict().word();
                    verdicts.merge(word, 1, Integer::sum);
                    if (!word.equals("unknown")) {
                        assertThat(word + " after " + result.events()).as("seed %d\n%s\n%s", seed, text, events)
                                .isEqualTo(expected + " after " + explained);
                    }
                }
            }
        }
        System.out.println(specifications + " specifications: " + verdicts);
        assertThat(verdicts.get("ok")).isGreaterThan(3 * specifications);
        assertThat(verdicts.get("diverged")).isGreaterThan(3 * specifications);
        assertThat(verdicts.getOrDefault("unknown", 0)).isLessThan(specifications);
    }

    /** All behaviours of a specification, state by state; nothing is left out. */
    private static final class Behaviours {
        private static final int MOST = 400;
        private final Stepper stepper;
        private final List<String> hidden;
        private final List<String> ownerless;
        private final Map<List<Object>, Collection<int[]>> known = new HashMap<>();

        Behaviours(Stepper stepper, List<String> hidden, List<String> ownerless) {
            this.stepper = stepper;
            this.hidden = hidden;
            this.ownerless = ownerless;
        }

        private Collection<int[]> after(int[] state, String action, String node, Value x) {
            return known.computeIfAbsent(List.of(key(state), action, node, String.valueOf(x)), k -> {
                Map<List<Integer>, int[]> found = new LinkedHashMap<>();
                stepper.event(new TraceEvent(1, node, null, action, args(action, node, x), Map.of()))
                        .from(state, next -> found.put(key(next), next));
                return found.values();
            });
        }

        private Map<String, Value> args(String action, String node, Value x) {
            Map<String, Value> args = new TreeMap<>();
            if (!ownerless.contains(action)) {
                args.put("c", Value.of(node));
            }
            if (x != null) {
                args.put("x", x);
            }
            return args;
        }

        private static List<Integer> key(int[] state) {
            return Arrays.stream(state).boxed().toList();
        }

        /** The states to which hidden steps lead; null if there are too many. */
        private Collection<int[]> closure(Collection<int[]> from) {
            Map<List<Integer>, int[]> all = new LinkedHashMap<>();
            Deque<int[]> open = new ArrayDeque<>();
            from.forEach(s -> {
                if (all.putIfAbsent(key(s), s) == null) {
                    open.add(s);
                }
            });
            while (!open.isEmpty()) {
                int[] state = open.remove();
                for (String action : hidden) {
                    for (String node : List.of("p", "q", "r")) {
                        for (int[] next : after(state, action, node, null)) {
                            if (all.putIfAbsent(key(next), next) == null) {
                                open.add(next);
                            }
                        }
                    }
                }
                if (all.size() > MOST) {
                    return null;
                }
            }
            return all.values();
        }

        /** How many of the events some behaviour explains; -1 where there are too many behaviours. */
        long explained(List<TraceEvent> events) {
            Collection<int[]> states = stepper.initial();
            for (int i = 0; i < events.size(); i++) {
                Collection<int[]> before = closure(states);
                if (before == null) {
                    return -1;
                }
                TraceEvent event = events.get(i);
                Map<List<Integer>, int[]> next = new LinkedHashMap<>();
                for (int[] state : before) {
                    after(state, event.action(), event.node(), event.args().get("x")).forEach(s -> next.put(key(s), s));
                }
                if (next.isEmpty()) {
                    return i;
                }
                states = next.values();
            }
            return events.size();
        }

        /** The events of a behaviour, or of one with a few things changed. */
        List<TraceEvent> events(Random random) {
            List<TraceEvent> events = new ArrayList<>();
            int[] state = stepper.initial().get(0);
            int changes = random.nextInt(3);
            for (int tries = 0; tries < 40 && events.size() < 7; tries++) {
                String action = List.of("H", "I", "A", "B", "C", "A", "B", "C", "Tell").get(random.nextInt(9));
                String node = List.of("p", "q", "r").get(random.nextInt(3));
                Value x = Value.of(random.nextInt(3));
                List<int[]> next = List.copyOf(after(state, action, node, x));
                boolean changed = next.isEmpty() && changes > 0 && random.nextInt(5) == 0 && !hidden.contains(action);
                if (next.isEmpty() && !changed) {
                    continue;
                }
                if (changed) {
                    changes--;
                } else {
                    state = next.get(random.nextInt(next.size()));
                }
                if (!hidden.contains(action)) {
                    events.add(new TraceEvent(events.size() + 1, node, null, action,
                            args(action, node, random.nextInt(3) > 0 ? x : null), Map.of()));
                }
            }
            return events;
        }
    }
}
