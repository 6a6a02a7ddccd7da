package dev.synod.replay.linearize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.replay.Replayer;
import dev.synod.replay.history.Linearizer;
import dev.synod.replay.linearize.HistoryCheck.Verdict;
import dev.synod.replay.source.SpecFolders;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryCheckTest {
    @TempDir
    Path folder;

    /** An insertion or a removal. A removal from a set names its item; one that finds nothing returns 0. */
    private record Op(int thread, boolean adds, int item, int result, int start, int end) {}

    private static int apply(String kind, List<Integer> items, boolean adds, int item) {
        if (kind.equals("Set")) {
            return (adds ? !items.contains(item) && items.add(item) : items.remove(Integer.valueOf(item))) ? 1 : 0;
        } else if (adds) {
            items.add(item);
            return 0;
        }
        return items.isEmpty() ? 0 : items.remove(kind.equals("Queue") ? 0 : items.size() - 1);
    }

    /** Lets four threads invoke, take effect and respond in a random order. */
    private static List<Op> generate(String kind, int calls, Random random) {
        List<Op> all = new ArrayList<>();
        List<Integer> items = new ArrayList<>();
        Op[] open = new Op[4];
        for (int time = 0, started = 0; all.size() < calls; time++) {
            int thread = random.nextInt(open.length);
            Op op = open[thread];
            if (op == null && started < calls) {
                started++;
                open[thread] = new Op(thread, random.nextBoolean(),
                        kind.equals("Set") ? random.nextInt(1 + calls / 50) : started, -1, time, 0);
            } else if (op != null && op.result < 0) {
                open[thread] = new Op(thread, op.adds, op.item, apply(kind, items, op.adds, op.item), op.start, 0);
            } else if (op != null) {
                all.add(new Op(thread, op.adds, op.item, op.result, op.start, time));
                open[thread] = null;
            }
        }
        return all;
    }

    private static boolean bruteForce(String kind, List<Op> left, List<Integer> items) {
        int deadline = left.stream().mapToInt(Op::end).min().orElse(0);
        return left.isEmpty() || left.stream().filter(op -> op.start < deadline).anyMatch(op -> {
            List<Integer> after = new ArrayList<>(items);
            return apply(kind, after, op.adds, op.item) == op.result
                    && bruteForce(kind, left.stream().filter(other -> !other.equals(op)).toList(), after);
        });
    }

    private Path write(String kind, List<Op> ops) throws IOException {
        TreeMap<Integer, String> lines = new TreeMap<>();
        String line = "{\"process\":%d,\"type\":\"%s\",\"f\":\"%s\",\"value\":%s}";
        for (Op op : ops) {
            String f = op.adds ? "add" : "remove";
            lines.put(op.start, line.formatted(op.thread, "invoke", f, op.adds || kind.equals("Set") ? op.item : null));
            lines.put(op.end, line.formatted(op.thread, "ok", f, op.adds && !kind.equals("Set") ? null : op.result));
        }
        return Files.write(folder.resolve("history.json"), lines.values());
    }

    private HistoryCheck.Result check(String kind, Path history, int candidates) throws IOException {
        String actions = kind.equals("Set") ? """
                Init == s = {}
                Add(x, r) == r = (IF x \\in s THEN 0 ELSE 1) /\\ s' = s \\cup {x}
                Remove(x, r) == r = (IF x \\in s THEN 1 ELSE 0) /\\ s' = s \\ {x}
                Next == \\E x, r \\in Nat : Add(x, r) \\/ Remove(x, r)
                """ : """
                Init == s = <<>>
                Add(x) == s' = %s
                Remove(x) == IF s = <<>> THEN x = 0 /\\ UNCHANGED s ELSE x = Head(s) /\\ s' = Tail(s)
                Next == \\E x \\in Nat : Add(x) \\/ Remove(x)
                """.formatted(kind.equals("Queue") ? "Append(s, x)" : "<<x>> \\o s");
        Path module = Files.writeString(folder.resolve(kind + ".tla"),
                "---- MODULE " + kind + " ----\nEXTENDS Naturals, Sequences\nVARIABLE s\n" + actions + "====\n");
        return HistoryCheck.of(history,
                new HistoryCheck.Request(module, new SpecFolders(List.of()), null, List.of(), Set.of(), null, List.of(), candidates));
    }

    @Test
    void theValueOfAnInvocationIsNotTakenForItsResult() throws IOException {
        Path history = Files.writeString(folder.resolve("history.json"), """
                {"process":0,"type":"invoke","f":"remove"}
                {"process":0,"type":"ok","f":"remove","value":0}
                {"process":0,"type":"invoke","f":"add","value":1}
                {"process":0,"type":"ok","f":"add"}
                {"process":0,"type":"invoke","f":"remove","value":1}
                {"process":0,"type":"ok","f":"remove","value":null}
                """);
        assertThatThrownBy(() -> check("Stack", history, 100)).hasMessageContainingAll("history.json:6", "the result of other calls");
    }

    /** A low limit on candidates sends small histories through the guess and the abstraction. */
    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(strings = {"Stack", "Queue", "Set"})
    void agreesWithBruteForce(String kind) throws IOException {
        List<Verdict> seen = new ArrayList<>();
        for (int seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            List<Op> ops = generate(kind, 10, random);
            ops.replaceAll(op -> op.adds || random.nextInt(5) > 0 ? op
                    : new Op(op.thread, false, op.item, random.nextInt(kind.equals("Set") ? 2 : 8), op.start, op.end));
            Verdict right = bruteForce(kind, ops, List.of()) ? Verdict.LINEARIZABLE : Verdict.NOT_LINEARIZABLE;
            Path history = write(kind, ops);
            assertThat(check(kind, history, Linearizer.CANDIDATES).verdict()).as("seed %d", seed).isEqualTo(right);
            assertThat(check(kind, history, 12).verdict()).as("seed %d", seed).isIn(right, Verdict.UNKNOWN);
            seen.add(right);
        }
        assertThat(seen).contains(Verdict.LINEARIZABLE, Verdict.NOT_LINEARIZABLE);
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(strings = {"Stack", "Queue", "Set"})
    void decidesTenThousandCallsOfFourThreads(String kind) throws IOException {
        List<Op> ops = generate(kind, 10_000, new Random(1));
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        assertThat(check(kind, write(kind, ops), Linearizer.CANDIDATES).verdict()).isEqualTo(Verdict.LINEARIZABLE);
        System.out.println(kind + ": " + (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / 1_000_000 + " ms");

        List<Op> removals = ops.stream().filter(op -> !op.adds && op.result > 0).sorted(Comparator.comparingInt(Op::end)).toList();
        Op op = removals.get(removals.size() / 2);
        int wrong = kind.equals("Set") ? 2 : removals.get(removals.size() / 4).result;
        ops.set(ops.indexOf(op), new Op(op.thread, false, op.item, wrong, op.start, op.end));
        HistoryCheck.Result result = check(kind, write(kind, ops), Linearizer.CANDIDATES);
        assertThat(result.verdict()).isEqualTo(Verdict.NOT_LINEARIZABLE);
        assertThat(String.join("\n", result.lines())).contains(wrong + ") by process " + op.thread, "<==", "  false     ");
    }

    @Test
    void aPendingCallMayTakeEffectWithAnyResult() throws IOException {
        String calls = """
                {:process 0 :type :invoke :f :add :value 1} {:process 0 :type :ok :f :add :value 1}
                {:process 1 :type :invoke :f :remove} {:process 1 :type :%s :f :remove}
                {:process 0 :type :invoke :f :remove} {:process 0 :type :ok :f :remove :value 0}
                """;
        Path file = folder.resolve("history.edn");
        assertThat(check("Stack", Files.writeString(file, calls.formatted("info")), 100).verdict()).isEqualTo(Verdict.LINEARIZABLE);
        assertThat(check("Stack", Files.writeString(file, calls.formatted("fail")), 100).verdict()).isEqualTo(Verdict.NOT_LINEARIZABLE);
        assertThatThrownBy(() -> check("Stack", Files.writeString(file, calls.formatted("info").replace(":add", ":put")), 100))
                .hasMessageContaining("history.edn:1: found a call of put");
    }

    @Test
    void aResultOrATimeUnderAnotherNameIsRefused() throws IOException {
        String calls = """
                {:process 0 :type :invoke :f :add :value 1 :ts 10} {:process 0 :type :ok :f :add :value 1 :ts 20}
                {:process 1 :type :invoke :f :remove :ts %d} {:process 1 :type :ok :f :remove :%s 1 :ts 40}
                """;
        Path file = folder.resolve("history.edn");
        assertThat(check("Stack", Files.writeString(file, calls.formatted(30, "value")), 100).lines().getFirst())
                .contains(": linearizable");
        for (String field : List.of("result", "vaule", "Value")) {
            assertThatThrownBy(() -> check("Stack", Files.writeString(file, calls.formatted(30, field)), 100))
                    .hasMessageContainingAll("history.edn:2", "the field " + field, "expected the field value");
        }
        assertThatThrownBy(() -> check("Stack", Files.writeString(file, calls.formatted(5, "value")), 100))
                .hasMessageContainingAll("history.edn:2", "the field ts", "expected the field time");
    }

    @Test
    void otherFieldsAreNamedAndTimesMustAgreeWithTheLines() throws IOException {
        String calls = """
                {:process 0 :type :invoke :f :add :value 1 :time 30} {:process 0 :type :ok :f :add :worker 7 :time 40}
                {:process 1 :type :invoke :f :remove :time 10} {:process 1 :type :ok :f :remove :value 1 :time %d}
                """;
        Path file = folder.resolve("history.edn");
        assertThat(check("Stack", Files.writeString(file, calls.formatted(35)), 100).lines())
                .anyMatch(line -> line.contains("ignored the fields worker;"));
        assertThatThrownBy(() -> check("Stack", Files.writeString(file, calls.formatted(20)), 100))
                .hasMessageContainingAll("history.edn:2", "lines in real-time order");
    }

    /** Checks a trace of a lock. Each call is a node, an action, its arguments and its time. */
    private Verdict lock(String header, String... calls) throws IOException {
        Path module = Files.writeString(folder.resolve("Lock.tla"), """
                ---- MODULE Lock ----
                VARIABLE owner
                Init == owner = 0
                Lock(t) == owner = 0 /\\ owner' = t
                Unlock(t) == owner = t /\\ owner' = 0
                Idle == UNCHANGED owner
                Next == Idle \\/ \\E t \\in {1, 2} : Lock(t) \\/ Unlock(t)
                ====
                """);
        List<String> lines = new ArrayList<>(List.of("{\"format\":\"synod-trace/1\",\"spec\":\"Lock\",\"constants\":{}," + header
                + ",\"observed\":[],\"source\":{}}"));
        for (String call : calls) {
            lines.add("{\"n\":" + lines.size() + ",\"node\":\"%s\",\"action\":\"%s\",\"args\":%s,\"time\":%s,\"state\":{}}"
                    .formatted((Object[]) call.split(" ")));
        }
        lines.add("{\"end\":true,\"events\":" + calls.length + "}");
        return HistoryCheck.of(Files.write(folder.resolve("lock.ndjson"), lines),
                new HistoryCheck.Request(module, new SpecFolders(List.of()), null, List.of(), Set.of(), null, List.of(), 100)).verdict();
    }

    @Test
    void theNodeIsTheArgumentThatTheHeaderNames() throws IOException {
        String self = "\"self\":\"t\"";
        assertThat(lock(self, "1 Lock {} 1", "2 Unlock {} 2")).isEqualTo(Verdict.NOT_LINEARIZABLE);
        assertThat(lock(self, "1 Lock {} 1", "2 Idle {} 2", "1 Unlock {\"t\":1} 3")).isEqualTo(Verdict.LINEARIZABLE);
        assertThatThrownBy(() -> lock(self, "1 Lock {\"t\":2} 1")).hasMessageContaining("t is the acting node");
        assertThatThrownBy(() -> lock("\"self\":\"p\"", "1 Lock {} 1")).hasMessageContaining("an argument of some action");
    }

    @Test
    void theCallsOfOneNodeKeepTheirOrder() throws IOException {
        String skew = "\"skew\":10";
        assertThat(lock(skew, "1 Unlock {} [0,5]", "1 Idle {} [1,20]", "1 Lock {} [6,7]")).isEqualTo(Verdict.NOT_LINEARIZABLE);
        assertThat(lock(skew, "1 Unlock {} [0,5]", "1 Idle {} [1,20]", "2 Lock {} [6,7]")).isEqualTo(Verdict.LINEARIZABLE);
        assertThatThrownBy(() -> lock(skew, "1 Unlock {} 9", "1 Lock {} 3")).hasMessageContaining("a time of 1 that goes back");
    }

    @Test
    void replayUsesLaterResponsesForAWrapperModule() throws IOException {
        Path module = Files.writeString(folder.resolve("Wrapper.tla"), """
                ---- MODULE Wrapper ----
                EXTENDS Naturals, Sequences
                VARIABLES s, call
                Init == s = <<>> /\\ call = [t \\in {"a", "b"} |-> <<"idle", 0>>]
                Invoke(t, op, x) == call[t][1] = "idle" /\\ call' = [call EXCEPT ![t] = <<op, x>>] /\\ UNCHANGED s
                Effect(t) == \\/ call[t][1] = "push" /\\ s' = <<call[t][2]>> \\o s /\\ call' = [call EXCEPT ![t] = <<"done", 0>>]
                             \\/ call[t][1] = "pop" /\\ s # <<>> /\\ s' = Tail(s) /\\ call' = [call EXCEPT ![t] = <<"done", Head(s)>>]
                Respond(t, x) == call[t] = <<"done", x>> /\\ call' = [call EXCEPT ![t] = <<"idle", 0>>] /\\ UNCHANGED s
                Next == \\E t \\in {"a", "b"} : Effect(t) \\/ \\E x \\in Nat : Respond(t, x)
                                                        \\/ \\E op \\in {"push", "pop"} : Invoke(t, op, x)
                ====
                """);
        List<String> lines = new ArrayList<>(List.of("{\"format\":\"synod-trace/1\",\"spec\":\"Wrapper\",\"constants\":{},"
                + "\"observed\":[],\"hidden\":[\"Effect\"],\"source\":{}}"));
        for (int x = 1; x < 60; x += 2) {
            event(lines, "a", "push", x);
            event(lines, "b", "push", x + 1);
            event(lines, "a", null, 0);
            event(lines, "b", null, 0);
        }
        for (int x = 60; x > 0; x--) {
            event(lines, "a", "pop", 0);
            event(lines, "a", null, (x - 1) / 2 % 2 == 0 ? x : ((x - 1) ^ 1) + 1);
        }
        lines.add("{\"end\":true,\"events\":" + (lines.size() - 1) + "}");
        try (Replayer replayer = Replayer.ofModule(module)) {
            assertThat(replayer.replay(Files.write(folder.resolve("run.ndjson"), lines)).exitCode()).isZero();
        }
    }

    private static void event(List<String> lines, String thread, String op, int x) {
        lines.add("{\"n\":%d,\"node\":\"%s\",\"action\":\"%s\",\"args\":{\"t\":\"%s\",%s\"x\":%d},\"state\":{}}".formatted(lines.size(),
                thread, op == null ? "Respond" : "Invoke", thread, op == null ? "" : "\"op\":\"" + op + "\",", x));
    }
}
