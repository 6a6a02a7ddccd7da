package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.shaded.jackson.databind.JsonNode;

/** A failed proof names its real cause, and a successful one says what it has proved. */
@NullMarked
@Tag("sweep")
class ProofMessagesTest {
    private static final String EUCLID = """
            EXTENDS Integers
            Pos == Nat \\ {0}
            CONSTANTS M, N
            ASSUME M \\in Pos /\\ N \\in Pos
            Common(a, b) == {d \\in 1..a : \\E i \\in 1..a, j \\in 1..b : a = d * i /\\ b = d * j}
            Gcd(a, b) == CHOOSE d \\in Common(a, b) : \\A e \\in Common(a, b) : e <= d
            ASSUME \\A a, b \\in Pos : a < b => Gcd(a, b - a) = Gcd(a, b) /\\ Gcd(b - a, a) = Gcd(b, a)
            VARIABLES x, y
            Next == (x < y /\\ y' = y - x /\\ x' = x) \\/ (y < x /\\ x' = x - y /\\ y' = y)
            Spec == x = M /\\ y = N /\\ [][Next]_<<x, y>>
            Invariant == x \\in Pos /\\ y \\in Pos /\\ Gcd(x, y) = Gcd(M, N)
            Right == x = y => x = Gcd(M, N)
            """;

    @TempDir
    private Path folder;

    private void write(String name, String units) throws IOException {
        Files.writeString(folder.resolve(name + ".tla"), "---- MODULE " + name + " ----\n" + units + "\n====\n");
    }

    private String prove(String units, int status, String... options) throws IOException {
        write("A_proof", units);
        List<String> command = new ArrayList<>(List.of("prove", folder.resolve("A_proof.tla").toString(),
                "--specs", folder.toString(), "--time-limit", "1s"));
        command.addAll(List.of(options));
        return CommandRun.of(command).ending(status);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Nat  | 1..9 | None \\notin Nat
            Node | Node | None \\notin Node
            """)
    void aValueThatTheConfigurationExcludesGetsItsAssumption(String type, String values, String assumption)
            throws IOException {
        write("Slot", """
                EXTENDS Naturals CONSTANTS Node, None VARIABLES slot, full
                Spec == slot = None /\\ full = FALSE /\\ [][full' = TRUE /\\ slot' \\in %s]_<<slot, full>>
                Marked == full => slot # None""".formatted(values));
        Files.writeString(folder.resolve("Slot.cfg"), "CONSTANTS Node = {a, b} None = None SPECIFICATION Spec\n");
        String proof = "Invariant == slot \\in " + type + " \\cup {None} /\\ full \\in BOOLEAN /\\ Marked\n"
                + "THEOREM Spec => []Marked";

        assertThat(prove("EXTENDS Slot\n" + proof, 1)).contains("the configuration excludes", "ASSUME " + assumption)
                .doesNotContain("the algorithm or the property is wrong");
        prove("EXTENDS Slot\nASSUME " + assumption + "\n" + proof, 0);
    }

    @Test
    void aHiddenChoiceIsLeftToTheKernel() throws IOException {
        String theorem = "THEOREM Spec => []Right";
        String same = "ASSUME \\A a \\in Pos : Gcd(a, a) = a\n";

        assertThat(prove(EUCLID + same + theorem, 3)).contains("nothing to choose", "HIDE DEF");
        assertThat(prove(EUCLID + "HIDE DEF Gcd\n" + theorem, 3)).contains("LEMMA ImpliesRight")
                .doesNotContain("nothing to choose");
        assertThat(prove(EUCLID + same + "HIDE DEF Gcd\n" + theorem, 0)).contains("Always true", "Not checked");
    }

    @Test
    void anOpenGoalWithAVisibleChoiceIsPrintedAsALemma() throws IOException {
        String report = prove("""
                EXTENDS Integers VARIABLE x
                Root(n) == CHOOSE r \\in Nat : r * r <= n /\\ n < (r + 1) * (r + 1)
                Spec == x = 0 /\\ [][x' = x + 1]_x
                Invariant == x \\in Nat
                Fermat == \\A a, b \\in Nat \\ {0} : a * a * a + b * b * b # Root(x) * Root(x) * Root(x)
                THEOREM Spec => []Fermat""", 3);

        assertThat(report).contains("nothing to choose", "HIDE DEF", "LEMMA ImpliesFermat");
    }

    @Test
    void aSuccessCountsTheLemmasThatItUses() throws IOException {
        String units = "LEMMA One == 1 = 1 OBVIOUS LEMMA Two == 2 = 2 BY One THEOREM Three == 3 = 3 BY Two\n";

        assertThat(prove(units, 0)).contains("Three is proved", "Lemmas that are proved and used: 2")
                .doesNotContain("One", "Two");
        assertThat(prove(units + "THEOREM Open == 4 = 4", 3)).contains("One is proved", "Two is proved");
    }

    @Test
    void anOpenCountIsPrintedAsALemma() throws IOException {
        assertThat(prove("""
                EXTENDS Naturals, FiniteSets CONSTANTS N, K VARIABLE c
                ASSUME N \\in Nat /\\ N > 1 /\\ K \\in Nat /\\ K > N
                Node == 0..(N - 1)
                Token(i) == IF i = 0 THEN c[0] = c[N - 1] ELSE c[i] # c[i - 1]
                Move(i) == Token(i) /\\ c' = [c EXCEPT ![i] = IF i = 0 THEN (c[0] + 1) % K ELSE c[i - 1]]
                Spec == c = [i \\in Node |-> 0] /\\ [][\\E i \\in Node : Move(i)]_c
                OneToken == Cardinality({i \\in Node : Token(i)}) = 1
                Legal == \\E j \\in Node : /\\ \\A i \\in 0..j : c[i] = c[0]
                                         /\\ \\A i \\in (j + 1)..(N - 1) : c[i] = c[N - 1] /\\ c[i] # c[0]
                Invariant == c \\in [Node -> 0..(K - 1)] /\\ Legal
                THEOREM Spec => []OneToken""", 3)).contains("LEMMA ImpliesOneToken").doesNotContain("infinite set");
    }

    @Test
    void theEngineRefutesWhatTheSolverLeavesOpen() throws IOException {
        write("Table", """
                EXTENDS Integers, Sequences CONSTANTS Guest, Wish VARIABLE eats
                ASSUME \\A g \\in Guest : Len(Wish[g]) = 2 /\\ Wish[g][1] # Wish[g][2]
                ASSUME DOMAIN Wish = Guest
                Forks(g) == {Wish[g][1], Wish[g][2]}
                Sit(g) == (\\A h \\in Guest : eats[h] => Forks(g) \\cap Forks(h) = {})
                  /\\ eats' = [eats EXCEPT ![g] = TRUE]
                Spec == eats = [g \\in Guest |-> FALSE] /\\ [][\\E g \\in Guest : Sit(g)]_eats""");
        write("MCTable", "EXTENDS Table Wishes == [g \\in Guest |-> <<\"left\", \"right\">>]");
        Files.writeString(folder.resolve("MCTable.cfg"),
                "CONSTANTS Guest = {g1, g2} Wish <- Wishes SPECIFICATION Spec");

        assertThat(prove("""
                EXTENDS Table
                Invariant == eats \\in [Guest -> BOOLEAN]
                Apart == \\A g, h \\in Guest : eats[g] /\\ eats[h] /\\ Forks(g) \\cap Forks(h) # {} => g = h
                THEOREM Spec => []Apart""", 1)).contains("false: the invariant implies Apart", "--suggest")
                .doesNotContain("LEMMA");
    }

    @Test
    void aSuccessGivesItsStatementsAndHints() throws IOException {
        String counter = "EXTENDS Integers, TLAPS CONSTANT N VARIABLE x Spec == x = N /\\ [][x' = x + 1]_x\n"
                + "Invariant == x \\in Int\nLEMMA Stays == Invariant => Invariant' BY Invariant\n"
                + "THEOREM Typed == Spec => []Invariant\nTHEOREM First == Spec => Invariant\n<1> QED BY Typed, PTL";

        assertThat(prove(counter, 0)).contains("Hints, which are not checked and prove nothing: Stays",
                "provided that N is an integer:", "First == Spec => Invariant");
        JsonNode module = Json.MAPPER.readTree(prove(counter, 0, "--json")).at("/modules/0");
        assertThat(module.get("hints")).hasToString("[\"Stays\"]");
        assertThat(module.at("/theorems/1/provisos")).hasToString("[\"N is an integer\"]");
    }

    @Test
    void aLongListOfAssumptionsIsWrapped() throws IOException {
        List<String> names = IntStream.range(0, 40).mapToObj(i -> "Assumption" + i).toList();
        String assumptions = names.stream().map(name -> "ASSUME " + name + " == TRUE\n").collect(Collectors.joining());

        assertThat(prove(assumptions + "THEOREM T == 1 = 1 BY " + String.join(", ", names), 0))
                .contains("T == 1 = 1", "Assumption39")
                .satisfies(report -> assertThat(report.lines()).allMatch(line -> line.length() <= 120));
    }
}
