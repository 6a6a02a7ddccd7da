package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.result.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On sets that are large enough to be indexed, an invariant gets the verdict of a copy that an IF keeps from being divided. */
@Tag("sweep")
class IncrementalInvariantTest {
    private static final long SEED = Long.getLong("synod.seed", 1);
    private static final List<String> INVARIANTS = """
            \\A m \\in s[1], n \\in s[2] : m.k = n.k => m.v = n.v
            \\A m \\in s[2], n \\in s[1] : n.k = m.k + 1 => m.v >= n.v
            \\A p \\in 1..2 : \\A m \\in s[p] : m.v > 0 => \\A n \\in s[p] : n.id = m.id => m = n
            LET T == {x \\in s[1] : x.v > 0} IN \\A m, n \\in T : m.id[1] = n.k => m.v = n.v
            ~ \\E m \\in s[2] : \\E n \\in s[1] : m.v = 2 /\\ m.k = n.k /\\ n.v = 1
            \\A m \\in s[1] : m.v <= top
            \\A m \\in {x \\in s[1] : x.v > top} : m.k = 1
            \\A m \\in s[2] : \\E n \\in s[1] : n.k = m.k
            s[2] \\subseteq s[1]
            s[1] \\subseteq [k : Nat, v : 0..1, id : Nat \\X {"a"}] /\\ top > 0
            \\A p \\in {1, 2} \\ {top} : \\A m \\in s[p] : \\A i \\in 1..m.v : i + p < 4
            \\A m \\in s[2] : m.v = 2 => \\A n \\in s[1] : n.k = "x" => FALSE
            \\A m \\in s[2] : m.v = 2 => \\A n \\in s[1] : n.absent = m.k => FALSE
            """.lines().toList();
    private static final String MODULE = """
            ---- MODULE Growing ----
            EXTENDS Integers
            VARIABLES s, top
            R(k, v) == [k |-> k, v |-> v, id |-> <<k, "a">>]
            Init == s = <<{R(k, 0) : k \\in 1..300}, {}>> /\\ top = 2
            Add(p, k, v) == s' = [s EXCEPT ![p] = @ \\cup {R(k, v)}] /\\ UNCHANGED top
            Both(k, v) == s' = [p \\in 1..2 |-> s[p] \\cup {R(k, (v + p) % 3)}] /\\ UNCHANGED top
            Drop(p, k) == s' = [s EXCEPT ![p] = @ \\ {R(k, v) : v \\in 0..2}] /\\ UNCHANGED top
            Limit(v) == top' = v /\\ UNCHANGED s
            Read(m) == UNCHANGED <<s, top>>
            Next == \\/ \\E p \\in 1..2, k \\in Nat, v \\in 0..2 : Add(p, k, v) \\/ Both(k, v) \\/ Drop(p, k) \\/ Limit(v)
                    \\/ \\E m \\in s[1] : Read(m)
            """;

    @TempDir
    private Path folder;

    private static TestTrace step(TestTrace trace, String action, int p, int k, int v) {
        return trace.event("a", action, "{'p':%d,'k':%d,'v':%d}".formatted(p, k, v), "{}");
    }

    @Test
    void bothChecksFindTheSameFirstViolation() {
        StringBuilder module = new StringBuilder(MODULE);
        List<String> names = new ArrayList<>();
        for (int i = 0; i < INVARIANTS.size(); i++) {
            module.append("Fast%d == %s\nPlain%1$d == IF Fast%1$d THEN TRUE ELSE FALSE\n".formatted(i, INVARIANTS.get(i)));
            names.addAll(List.of("Fast" + i, "Plain" + i));
        }
        Random random = new Random(SEED);
        Set<String> failed = new HashSet<>();
        for (int round = 0; round < 20; round++) {
            TestTrace trace = TestTrace.of(folder, module + "====\n").judging(names, List.of());
            for (int i = 0; i < 80; i++) {
                String action = List.of("Add", "Add", "Add", "Add", "Drop", "Limit", "Both").get(random.nextInt(7));
                step(trace, action, 1 + random.nextInt(2), 290 + random.nextInt(25), random.nextInt(3));
            }
            Verdict.Violated verdict = (Verdict.Violated) trace.replay().verdict();
            Map<String, Object> found = new TreeMap<>();
            verdict.violations().forEach(violation -> found.put(violation.property(), violation.event().n()));
            names.forEach(name -> verdict.undecided().stream().filter(why -> why.contains(name + " "))
                    .forEach(why -> found.put(name, why.replace(name, "").replaceFirst("\\(Growing.tla.*", ""))));
            for (int i = 0; i < INVARIANTS.size(); i++) {
                assertThat(found.get("Fast" + i)).as("%s, seed %d", INVARIANTS.get(i), SEED).isEqualTo(found.get("Plain" + i));
            }
            failed.addAll(found.keySet());
        }
        assertThat(failed).as("seed %d", SEED).containsAll(names);
    }

    private TestTrace reading(String fields) {
        TestTrace trace = TestTrace.of(folder, MODULE + "====\n");
        for (int k = 301; k <= 330; k++) {
            step(trace, "Add", 1, k, 1).event("a", "Read", "{'m':{'#partial':{'k':" + (k - 9) + "}}}", "{}");
        }
        return step(trace, "Drop", 1, 7, 0).event("a", "Read", "{'m':{'#partial':{" + fields + "}}}", "{}");
    }

    @Test
    void anElementIsFoundByItsLoggedFieldsOnlyIfItIsThere() {
        List.of("'k':330", "'v':1,'k':305", "'v':0", "'id':{'#partial':[[1,8]]}").forEach(fields -> reading(fields).isOk());
        List.of("'k':7", "'k':331", "'v':0,'k':305", "'id':{'#partial':[[1,7]]}").forEach(fields -> reading(fields).diverges());
    }
}
