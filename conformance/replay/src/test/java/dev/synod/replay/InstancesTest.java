package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.report.TraceText;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.PropertyChoice;
import dev.synod.replay.source.SpecFolders;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Tracer;
import dev.synod.trace.reader.Mapping;
import dev.synod.trace.reader.TraceReader;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One instance of a specification for each key. */
class InstancesTest {
    private static final String CELL = """
            ---- MODULE Cell ----
            EXTENDS Naturals
            CONSTANT Node
            VARIABLES members, count, msgs
            Begin == members = Node /\\ count = [n \\in Node |-> 0] /\\ msgs = {}
            Write(n) == /\\ n \\in members /\\ count' = [count EXCEPT ![n] = @ + 1]
                        /\\ msgs' = msgs \\cup {[from |-> n]} /\\ UNCHANGED members
            Read(n, m) == m \\in msgs /\\ UNCHANGED <<members, count, msgs>>
            Evict(n) == n \\in members /\\ members' = members \\ {n} /\\ UNCHANGED <<count, msgs>>
            Seal(n) == count[n] > 0 /\\ UNCHANGED <<members, count, msgs>>
            Step == \\E n \\in Node : Write(n) \\/ Evict(n) \\/ Seal(n) \\/ \\E m \\in [from : Node] : Read(n, m)
            Cells == Begin /\\ [][Step]_<<members, count, msgs>>
            Small == \\A n \\in Node : count[n] < 3
            Manned == members # {} \\/ \\E n \\in Node : count[n] > 0
            ====
            """;
    private static final String PLAIN = "{'format':'synod-trace/1','spec':'Cell','constants':{'Node':{'#set':['a','b','c']}},"
            + "'observed':['count'],'network':{'is':'msgs','to':'members \\\\ {node}'}";
    private static final String KEYED = PLAIN + ",'instances':{'field':'key','constants':['Node']}";
    private static final String AB = ",'constants':{'Node':{'#set':['b','a']}}";
    private static final String LAST = ",'last':true";

    @TempDir
    Path folder;
    private Replayer replayer;

    @BeforeEach
    void load() throws IOException {
        replayer = Replayer.ofModule(Files.writeString(folder.resolve("Cell.tla"), CELL));
    }

    private void check(String... invariants) {
        replayer = replayer.withProperties(PropertyChoice.NONE.and(List.of(invariants), List.of()));
    }

    private static String step(String key, String node, String action) {
        return "'node':'" + node + "','action':'" + action + "','args':{'n':'" + node + "'}" + in(key);
    }

    private static String in(String key) {
        return key == null ? "" : ",'instance':'" + key + "'";
    }

    private static String message(String key, String from) {
        return "{'from':'" + from + "'" + (key == null ? "" : ",'key':'" + key + "'") + "}";
    }

    private static String sent(String key, String from, String to) {
        return "{'to':[" + to.chars().mapToObj(node -> "'" + (char) node + "'").collect(Collectors.joining(",")) + "],'m':"
                + message(key, from) + "}";
    }

    private static String write(String key, String node, int count, String... sent) {
        return step(key, node, "Write") + ",'state':{'count':" + count + "},'sent':["
                + (sent.length == 0 ? sent(key, node, "abc".replace(node, "")) : String.join(",", sent)) + "]";
    }

    private static String read(String key, String node, String message) {
        return "'node':'" + node + "','action':'Read','args':{'n':'" + node + "','m':" + message + "}" + in(key);
    }

    private Path file(String name, String header, List<String> events) throws IOException {
        StringBuilder text = new StringBuilder(header + "}\n");
        for (int i = 0; i < events.size(); i++) {
            text.append("{'n':").append(i + 1).append(',').append(events.get(i)).append("}\n");
        }
        return Files.writeString(folder.resolve(name), (text + "{'end':true,'events':" + events.size() + "}\n").replace('\'', '"'));
    }

    private ReplayResult replay(String... events) throws IOException {
        return replayer.replay(file("run.ndjson", KEYED, List.of(events)));
    }

    private String text(String... events) throws IOException {
        return String.join("\n", TraceText.of(replay(events), "", false));
    }

    @Test
    void keysAreCheckedApartAndAFailureNamesItsKey() throws IOException {
        assertThat(text(write("x", "a", 1), write("y", "a", 1), write("x", "a", 2))).contains("ok, 3 events")
                .contains("the specification is Cells");
        assertThat(text(write("x", "a", 1), write("y", "a", 2))).contains("event     2 at a: Write(n = \"a\") in instance \"y\"");
    }

    @Test
    void aMessageOfAnotherKeyPassesOnlyAsARetransmission() throws IOException {
        String both = write("x", "a", 1, sent("x", "a", "bc"), sent("y", "a", "b"));
        assertThat(text(both)).contains("leaves the specification", "(stuttering step) in instance \"y\"");
        assertThat(text(write("y", "a", 1), both)).contains(": ok");
        assertThat(text(write("y", "a", 1), write("x", "a", 1, sent("y", "a", "bc")))).contains("sent a message with key = \"y\"");
        assertThat(text(write("x", "a", 1), write("y", "a", 1), read("x", "b", message("y", "a")))).contains("leaves the specification");
    }

    @Test
    void aLateKeyHasSeenTheSharedSteps() throws IOException {
        assertThat(text(step(null, "c", "Evict"), write("x", "a", 1, sent("x", "a", "b")))).contains(": ok");
        assertThat(text(step(null, "c", "Evict"), write("x", "c", 1))).contains("n \\in members");
        assertThat(text(write("x", "a", 1), step(null, "a", "Seal"))).contains(": ok");
        assertThat(text(write("x", "a", 1), step(null, "a", "Seal"), write("y", "a", 1)))
                .contains("event     2 at a: Seal(n = \"a\") in instance \"y\"");
    }

    @Test
    void aSharedStepOrMessageThatNoKeyChecksIsStillChecked() throws IOException {
        assertThat(replay(step(null, "a", "Seal")).exitCode()).isOne();
        assertThat(replay(write("x", "a", 1) + LAST, step(null, "a", "Seal")).exitCode()).isOne();
        assertThat(replay(write(null, "a", 1, sent("x", "a", "bc"), sent(null, "b", "c"))).exitCode()).isOne();
        assertThat(replay(write(null, "a", 1, sent("x", "a", "bc"), sent(null, "a", "bc"))).exitCode()).isZero();
    }

    @Test
    void invariantsHoldInLateAndEndedInstances() throws IOException {
        check("Small", "Manned");
        assertThat(text(write("x", "a", 1), write("x", "a", 2), write("x", "a", 3) + LAST, write("y", "a", 1)))
                .contains("violates the invariant Small", "3 at a: Write(n = \"a\") in instance \"x\"");
        List<String> events = new ArrayList<>(List.of(write("x", "a", 1), step(null, "a", "Evict"), step(null, "b", "Evict"),
                step(null, "c", "Evict")));
        assertThat(text(events.toArray(String[]::new))).contains(": ok");
        events.add("'node':'a','stutter':true" + in("y"));
        assertThat(text(events.toArray(String[]::new))).contains("violates the invariant Manned", "in instance \"y\"");
    }

    @Test
    void nothingPassesAfterTheEndOfAnInstance() throws IOException {
        assertThat(text(write("x", "a", 1) + LAST, write("x", "a", 1))).contains("unknown", "after the last step in instance \"x\"");
        assertThat(replay(write("x", "a", 1) + LAST, write("y", "a", 1, sent("y", "a", "bc"), sent("x", "a", "b"))).exitCode())
                .isEqualTo(3);
        assertThat(replay(write("x", "a", 1) + LAST, write("x", "a", 1), write("y", "a", 2)).exitCode()).isOne();
    }

    @Test
    void anInstanceHasItsOwnConstants() throws IOException {
        String small = write("x", "a", 1, sent("x", "a", "b"));
        assertThat(replay(small).exitCode()).isOne();
        assertThat(replay(small + AB, write("y", "c", 1), step(null, "c", "Evict"), step("x", "a", "Seal") + AB).exitCode()).isZero();
        assertThat(replay(small + AB, step("x", "c", "Evict")).exitCode()).isOne();
        assertThat(replay(step(null, "c", "Evict"), step(null, "a", "Evict"), small + AB).exitCode()).isOne();
        assertThat(text(write("x", "a", 1), step("x", "a", "Seal") + AB)).contains("other constants for the instance \"x\"");
        assertThat(text(small + ",'constants':{'Other':1}")).contains("the constant Other");
    }

    @Test
    void keysThatCannotBeComparedAreRefused() throws IOException {
        assertThat(text(write("1", "a", 1), write(null, "a", 1) + ",'instance':1")).contains("one type for each key");
        assertThat(replay(write(null, "a", 1) + ",'instance':{'#set':[1]}").exitCode()).isEqualTo(2);
        assertThat(replay(write(null, "a", 1) + LAST).exitCode()).isEqualTo(2);
        assertThat(replayer.replay(file("plain.ndjson", PLAIN, List.of(write("x", "a", 1)))).exitCode()).isEqualTo(2);
    }

    @Test
    void theStepperShowsTheInstanceThatFailsOrIsNamed() throws IOException {
        List<Path> run = List.of(file("run.ndjson", KEYED, List.of(write("x", "a", 1), write("y", "a", 1, sent("y", "a", "b")) + AB,
                step(null, "b", "Evict"), write("x", "a", 2), write("y", "b", 1))));
        TraceWalk walk = TraceWalk.of(replayer, run, false, null, TraceFormats.OWN);
        assertThat(walk.events()).extracting(TraceEvent::action).containsExactly("Write", "Evict", "Write");
        assertThat(walk.path().events()).isEqualTo(2);
        assertThat(((Verdict.Diverged) walk.result().verdict()).divergence().event().n()).isEqualTo(3);
        assertThat(TraceWalk.of(replayer, run, false, "x", TraceFormats.OWN).path().events()).isEqualTo(3);

        List<Path> logs = List.of(file("a.ndjson", KEYED, List.of(write("x", "a", 1) + ",'time':1", write("y", "a", 1) + ",'time':2")),
                file("b.ndjson", KEYED, List.of(write("y", "b", 2) + ",'time':3")));
        TraceWalk merged = TraceWalk.of(replayer, logs, true, null, TraceFormats.OWN);
        assertThat(merged.events()).extracting(TraceEvent::node).containsExactly("a", "b");
        assertThat(merged.path().events()).isOne();
        assertThat(((Verdict.Diverged) merged.result().verdict()).divergence().event().n()).isEqualTo(2);
    }

    @Test
    void theReportGetsEachVariableForEachKey() throws IOException {
        List<Object> changes = new ArrayList<>();
        StateChanges listener = (StateChanges) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {StateChanges.class},
                (self, method, arguments) -> changes.add(List.of(arguments).toString()));
        try (TraceReader trace = TraceReader.of(file("run.ndjson", KEYED, List.of(write("x", "a", 1), write("y", "b", 1))))) {
            replayer.replay(trace, (events, session) -> session.changes(listener));
        }
        assertThat(changes).contains("[[count in \"x\", \"a\"], 1]", "[[count in \"y\", \"a\"], 0]");
    }

    @Test
    void aMappingNamesKeysConstantsAndEnds() throws IOException {
        Path mapping = Files.writeString(folder.resolve("map.json"), """
                {"format":"synod-mapping/1","spec":"Cell","constants":{"Node":{"#set":["a","b","c"]}},"node":"/at","action":"/do",
                 "arguments":{"*":{"n":"/at"}},"variables":{"count":{"at":"/count","as":"node"}},
                 "instances":{"by":"/tx","constants":{"Node":{"at":"/nodes","type":"Set(Str)"}},"last":{"/do":"Seal"}}}""");
        String start = "{'at':'a','do':'Write','tx':1,'nodes':['a','b'],'count':1}\n{'at':'a','do':'Write','tx':2,'count':1}\n"
                + "{'at':'b','do':'Evict'}\n{'at':'a','do':'Seal','tx':2}\n";
        Map<String, Integer> exits = Map.of("{'at':'c','do':'Write','tx':3,'count':1}", 0, "{'at':'b','do':'Write','tx':3,'count':1}", 1,
                "{'at':'c','do':'Evict','tx':1}", 1, "{'at':'a','do':'Write','tx':2,'count':1}", 3);
        for (Map.Entry<String, Integer> last : exits.entrySet()) {
            Path log = Files.writeString(folder.resolve("run.log"), (start + last.getKey() + "\n").replace('\'', '"'));
            ReplayResult result = replayer.replay(log, TraceFormats.of(Mapping.of(mapping), Map.of()));
            assertThat(result.exitCode()).as("%s", result.verdict()).isEqualTo(last.getValue());
        }
    }

    /** The oracle: an interleaving is accepted exactly if each key's own and shared steps are, as a trace without instances. */
    @Test
    @Tag("sweep")
    void anInterleavingIsAcceptedExactlyIfEachProjectionIs() throws IOException {
        long first = Long.getLong("synod.seed", 1);
        Set<Boolean> outcomes = new HashSet<>();
        check("Small");
        for (long seed = first; seed < first + 150; seed++) {
            Random random = new Random(seed);
            Map<String, List<String>> projections = new TreeMap<>(Map.of("x", new ArrayList<>(), "y", new ArrayList<>(), "z",
                    new ArrayList<>()));
            Map<String, List<String>> logs = new TreeMap<>();
            Map<String, Integer> counts = new HashMap<>();
            List<String> all = new ArrayList<>();
            Set<String> used = new TreeSet<>();
            for (int time = 0; time < 8; time++) {
                String key = time > 0 && random.nextInt(8) == 0 ? null : List.of("x", "y", "z").get(random.nextInt(3));
                String node = List.of("a", "b", "c").get(random.nextInt(3));
                Function<String, String> event = randomStep(random, key, node, counts);
                all.add(event.apply(key));
                logs.computeIfAbsent(node, log -> new ArrayList<>()).add(event.apply(key) + ",'time':" + time);
                (key == null ? projections.keySet() : Set.of(key)).forEach(each -> projections.get(each).add(event.apply(null)));
                Stream.ofNullable(key).forEach(used::add);
            }
            boolean expected = true;
            for (String key : used) {
                int exit = replayer.replay(file("one.ndjson", PLAIN, projections.get(key))).exitCode();
                assertThat(exit).as("seed %d", seed).isLessThan(2);
                expected &= exit == 0;
            }
            outcomes.add(expected);
            assertThat(replay(all.toArray(String[]::new)).exitCode()).as("seed %d", seed).isEqualTo(expected ? 0 : 1);
            List<Path> files = new ArrayList<>();
            for (String node : logs.keySet()) {
                files.add(file(node + ".ndjson", KEYED, logs.get(node)));
            }
            assertThat(replayer.replayMerged(files, TraceFormats.OWN).exitCode()).as("merged, seed %d", seed).isEqualTo(expected ? 0 : 1);
        }
        assertThat(outcomes).hasSize(2);
    }

    /** Returns a step that is mostly right, as a function of the key with which it is logged. */
    private static Function<String, String> randomStep(Random random, String key, String node, Map<String, Integer> counts) {
        if (key == null) {
            String action = random.nextBoolean() ? "Evict" : "Seal";
            return logged -> step(null, node, action);
        } else if (random.nextInt(counts.containsKey(key + node) ? 2 : 30) == 0) {
            return logged -> read(logged, node, message(logged, node));
        }
        int count = counts.merge(key + node, random.nextInt(40) == 0 ? 2 : 1, Integer::sum);
        return logged -> write(logged, node, count);
    }

    @Test
    void mergedLogsAreTriedInEachOrderThatTheirTimesAllow() throws IOException {
        Path a = file("a.ndjson", KEYED, List.of(read("x", "a", message("x", "b")) + ",'time':[1,9]",
                write("y", "a", 1) + ",'time':[2,9]"));
        for (String key : List.of("x", "y")) {
            Path b = file("b.ndjson", KEYED, List.of(write("z", "b", 1) + ",'time':[3,9]", write(key, "b", 1) + LAST + ",'time':[4,9]"));
            assertThat(replayer.replayMerged(List.of(a, b), TraceFormats.OWN).exitCode()).isEqualTo(key.equals("x") ? 0 : 1);
        }
    }

    @Test
    void hiddenStepsAreEachInstancesOwn() throws IOException {
        String header = KEYED + ",'hidden':['Evict']";
        List<String> events = new ArrayList<>(List.of(write("x", "a", 1, sent("x", "a", "b")), write("y", "c", 1)));
        assertThat(replayer.replay(file("run.ndjson", header, events)).exitCode()).isZero();
        events.add(write("x", "c", 1));
        assertThat(replayer.replay(file("run.ndjson", header, events)).exitCode()).isOne();
    }

    @Test
    void theSecondEvaluatorAgrees() throws IOException {
        check("Small");
        replayer = replayer.withSecondOpinion();
        assertThat(text(write("x", "a", 1), step(null, "c", "Evict"), write("y", "a", 1) + LAST)).contains(": ok", "two evaluators");
        assertThat(replay(write("x", "a", 1), write("x", "a", 2), write("x", "a", 3)).exitCode()).isOne();
        assertThat(replay(write("x", "a", 1) + AB).exitCode()).isEqualTo(3);
    }

    @Test
    void aTracerWritesKeysConstantsAndEnds() {
        Path file = folder.resolve("traced.ndjson");
        try (Tracer tracer = Tracer.of("Cell").constant("Node", Set.of("a", "b", "c")).observe("count").instances("key", "Node")
                .initially("count", Map.of("a", 0, "b", 0, "c", 0)).network("msgs", "members \\ {node}").outside(Integer.class).to(file)) {
            BiConsumer<String, Object> network = tracer.sendingTo((to, message) -> { });
            network.accept("b", 7);
            tracer.stutter().instance(1).constant("Node", Set.of("a", "b")).at("a").log();
            tracer.step("Write").instance(1).endsInstance().at("a").arg("n", "a").set("count", 1).log();
            network.accept("b", Map.of("from", "a", "key", 1));
            network.accept("c", 7);
        }
        assertThat(replayer.replay(file).verdict()).isEqualTo(new Verdict.Ok());
        assertThat(file).content().contains("\"last\":true");
    }

    @Test
    void aVoteNeedNotLogTheValueOfItsProposal() throws IOException {
        String header = "{'format':'synod-trace/1','spec':'any-paxos/AnyPaxos','constants':{'Node':{'#set':['n1']},'FirstSlot':0},"
                + "'observed':[]";
        for (String vote : List.of("'b':4,'s':0", "'b':5,'s':0", "'b':4,'s':1")) {
            ReplayResult result = Replayer.of(new SpecFolders(List.of())).replay(file("vote.ndjson", header, List.of(
                    "'node':'n1','action':'Promise','args':{'a':'n1','b':4}",
                    "'node':'n1','action':'Propose','args':{'b':4,'s':0,'v':'tea'}",
                    "'node':'n1','action':'Accept','args':{'a':'n1'," + vote + "}")));
            assertThat(result.exitCode()).as("%s", result.verdict()).isEqualTo(vote.equals("'b':4,'s':0") ? 0 : 1);
        }
    }

    @Test
    void twoFormulasOfTheFormOfASpecificationAreNotGuessedBetween() throws IOException {
        Files.writeString(folder.resolve("Cell.tla"), CELL.replace("Small ==", "Idle == Begin /\\ [][FALSE]_count\nSmall =="));
        assertThat(text(write("x", "a", 1))).contains("Cells and Idle each have the form of a specification");
    }
}
