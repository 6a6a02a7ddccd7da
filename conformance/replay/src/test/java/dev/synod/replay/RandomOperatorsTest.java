package dev.synod.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A random operator allows each value that TLC could draw, and no other. */
class RandomOperatorsTest {
    /** An action, the values of x that it allows, and those that it does not; or the values for which the verdict is unknown. */
    private static final List<String[]> ROWS = """
            x' = RandomElement(1..3) ; 1 3 ; 0 4
            x' = RandomElement(1..2000000000) ; 1999999999 ; 0
            x' = 2 * RandomElement({1, 2}) + RandomElement({0, 10}) ; 2 14 ; 3
            x' = Die + Die ; 2 3 4 ; 5
            x' = (IF {} = {} THEN 7 ELSE RandomElement({})) ; 7 ; 1
            x' = [i \\in 1..2 |-> RandomElement({i, 5})] ; [1,5] [5,2] ; [2,2] [1]
            x' = [<<1, 1>> EXCEPT ![RandomElement(1..2)] = @ + RandomElement({1, 3})] ; [2,1] [1,4] ; [2,2] [3,1]
            x' = [a |-> RandomElement(1..2)].a ; 2 ; 3
            x' = {RandomElement({i, 3}) : i \\in 1..2} ; {'#set':[3]} {'#set':[1,2]} ; {'#set':[1]}
            x' = UNION {RandomElement({{i}, {}}) : i \\in 1..2} ; {'#set':[]} {'#set':[1,2]} ; {'#set':[3]}
            x' = RandomSubset(2, 1..3) ; {'#set':[1,3]} ; {'#set':[1]} {'#set':[1,4]}
            x' = RandomSubset(5, 1..2) ; {'#set':[1,2]} ; {'#set':[1]}
            x' \\in RandomSubset(2, 1..100) ; 1 100 ; 101
            x' \\in RandomSubset(0, 1..3) \\cup {9} ; 9 ; 1
            x' \\in RandomSetOfSubsets(3, 1, 1..40) ; {'#set':[]} {'#set':[1,40]} ; {'#set':[41]}
            x' \\in RandomSetOfSubsets(1, 2, 1..2) ; {'#set':[1,2]} ; {'#set':[1]}
            \\E r \\in {RandomElement(1..2)} : x' = <<r, r>> ; [2,2] ; [1,2]
            IF RandomElement(BOOLEAN) THEN x' = 1 ELSE x' = 2 ; 1 2 ; 3
            (RandomElement(1..3) > 2 /\\ x' = 1) \\/ (RandomElement(1..3) > 3 /\\ x' = 2) ; 1 ; 2
            Becomes(RandomElement(1..2)) ; 2 ; 3
            LET r == RandomElement(1..2) IN x' = r ; 2 ; 3
            LET r == RandomElement(1..2) IN x' = <<r, r>> ; [1,1] [1,2]
            LET r == RandomElement(1..2) IN x' = [i \\in 1..2 |-> r] ; [1,2]
            x' = Twice(RandomElement(1..2)) ; [1,2]
            x' = RandomElement({}) ; 1
            x' = RandomElement(Nat) ; 1
            x' = 1 /\\ ENABLED (x' = RandomElement(1..2)) ; 1
            """.lines().map(line -> line.split(" ; ")).toList();

    @TempDir
    Path folder;

    @Tag("sweep")
    @Test
    void eachPossibleValueIsAllowed() {
        String module = """
                ---- MODULE Draws ----
                EXTENDS Integers, TLC, Randomization
                VARIABLE x
                Init == x = 0
                Die == RandomElement({1, 2} \\ {x})
                Becomes(v) == x' = v
                Twice(v) == <<v, v>>
                """ + IntStream.range(0, ROWS.size()).mapToObj(i -> "A" + i + " == " + ROWS.get(i)[0] + "\n").collect(Collectors.joining())
                + "Next == " + IntStream.range(0, ROWS.size()).mapToObj(i -> "A" + i).collect(Collectors.joining(" \\/ ")) + "\n====\n";
        SoftAssertions all = new SoftAssertions();
        for (int i = 0; i < ROWS.size(); i++) {
            String[] row = ROWS.get(i);
            for (int column = 1; column < row.length; column++) {
                for (String value : row[column].split(" ")) {
                    TestTrace trace = TestTrace.of(folder, module).shared("x").event("n", "A" + i, null, "{'x':" + value + "}");
                    all.assertThat(trace.replay().verdict().word()).as(row[0] + " with " + value)
                            .isEqualTo(row.length == 2 ? "unknown" : column == 1 ? "ok" : "diverged");
                }
            }
        }
        all.assertAll();
    }

    @Test
    void anAssumptionAboutTlcIsPassedOver() {
        String module = """
                ---- MODULE Settings ----
                EXTENDS Integers, TLC
                CONSTANT N
                VARIABLE x
                ASSUME TLCGet("config").mode = "bfs" /\\ TLCSet(1, 0) /\\ N > 0
                Init == x = 0
                Next == x' = N
                ====
                """;
        TestTrace.of(folder, module).constants("{'N':1}").shared("x").event("n", "Next", null, "{'x':1}").isOk();
        assertThat(TestTrace.of(folder, module).constants("{'N':0}").shared("x").event("n", "Next", null, "{'x':0}").isMalformed())
                .contains("is false");
    }

    @Test
    void aRandomConstantThatDependsOnAnotherIsNotDrawnAgain() {
        TestTrace.of(folder, """
                ---- MODULE Nested ----
                EXTENDS Integers, TLC
                VARIABLE x
                Most == RandomElement(2..3)
                Pick == RandomElement(1..Most)
                Init == x = 0
                Next == x' = Pick
                ====
                """).shared("x").event("n", "Next", null, "{'x':1}").event("n", "Next", null, "{'x':2}").isUnknown();
    }

    private TestTrace steps(int... values) {
        TestTrace trace = TestTrace.of(folder, """
                ---- MODULE Stride ----
                EXTENDS Integers, TLC, Randomization
                VARIABLES x, y
                Stride == RandomElement(1..3)
                Init == x = 0 /\\ y \\in RandomSubset(1, 0..1)
                Walk == x' = x + Stride + y /\\ y' = y
                Stay == UNCHANGED <<x, y>>
                Spec == Init /\\ [][Walk \\/ Stay]_<<x, y>>
                Short == Stride < 3
                ====
                """).shared("x");
        for (int value : values) {
            trace.event("n", "Walk", null, "{'x':" + value + "}");
        }
        return trace;
    }

    @Test
    void aRandomConstantHasOneValueInAWholeTrace() {
        steps(1, 2, 3).isOk();
        steps(4, 8).isOk();
        steps(1, 3).diverges();
        steps(5).diverges();
        assertThat(steps(4).judging(List.of("Short"), List.of()).isViolated()).hasSize(1);
    }
}
