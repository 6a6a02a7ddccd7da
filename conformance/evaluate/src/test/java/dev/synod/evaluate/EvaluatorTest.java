package dev.synod.evaluate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spec.sany.SpecificationReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Expressions have the value that Specifying Systems gives them, and none where it gives none. */
class EvaluatorTest {
    private static final String OPEN = "open";

    @TempDir
    static Path folder;

    private static Evaluator evaluator(String body, Map<String, Value> constants) throws IOException {
        Path module = Files.writeString(folder.resolve("M.tla"),
                "---- MODULE M ----\nEXTENDS Integers, Sequences, FiniteSets, Bags, TLC\n" + body + "\n====\n");
        return new Evaluator(SpecificationReader.read(module, List.of()), constants);
    }

    private static String shown(Evaluator evaluator, String name, Map<String, Value> now, Map<String, Value> next) {
        try {
            return evaluator.value(name, now, next).toString();
        } catch (Undetermined e) {
            return e.why() == Undetermined.Cause.UNSPECIFIED ? OPEN : "not found";
        }
    }

    /** Each line has an expression, and behind {@code ==>} its value. */
    private static void check(String table, Map<String, Value> now, Map<String, Value> next) throws IOException {
        Map<String, String> expected = new LinkedHashMap<>();
        StringBuilder body = new StringBuilder("VARIABLES x, y\n");
        for (String line : table.strip().lines().toList()) {
            body.append("E").append(expected.size()).append(" == ").append(line, 0, line.indexOf("==>")).append('\n');
            expected.put(line, line.substring(line.indexOf("==>") + 3).strip());
        }
        Evaluator evaluator = evaluator(body.toString(), Map.of());
        SoftAssertions all = new SoftAssertions();
        int[] i = {0};
        expected.forEach((line, value) -> all.assertThat(shown(evaluator, "E" + i[0]++, now, next)).as(line).isEqualTo(value));
        all.assertAll();
    }

    @Test
    void whatIsOpenCountsOnlyWhereItMatters() throws IOException {
        check("""
                (1 = "a") /\\ FALSE ==> FALSE
                (1 = "a") \\/ TRUE ==> TRUE
                (1 = "a") => (1 = "a") ==> open
                IF 1 = "a" THEN 3 ELSE 3 ==> 3
                IF 1 = "a" THEN 3 ELSE 4 ==> open
                IF 2 THEN 3 ELSE 3 ==> open
                IF 2 /\\ 1 = 1 THEN TRUE ELSE TRUE ==> open
                {1, "a"} = {"a", 1} ==> TRUE
                {1} = {"a", "b"} ==> FALSE
                <<"a", 1>> = <<1, 2>> ==> FALSE
                Cardinality({1, "a"}) ==> open
                Cardinality({{}, {1}, {2}, {1, 2}}) + Cardinality({<<1, "a">>, <<2, "a">>, << >>}) ==> 7
                Cardinality({<<1, "a">>, <<"a", 1>>}) ==> open
                Cardinality({<<1, 2>>, <<"a", 3>>}) ==> 2
                Cardinality({{1}, {"a"}}) ==> open
                2 \\in {1, "a"} ==> open
                <<1, 2>>[3] ==> open
                [a |-> 1].b ==> open
                "a" < "b" ==> open
                7 \\div 0 ==> open
                7 \\div (-2) ==> open
                0^0 ==> open
                """, Map.of(), Map.of());
    }

    @Test
    void numbersHaveAnySizeAndDivisionRoundsDown() throws IOException {
        check("""
                2147483647 + 1 ==> 2147483648
                3^40 ==> 12157665459056928801
                (-7) \\div 2 ==> (-4)
                (-7) % 2 ==> 1
                7 \\div 2 ==> 3
                BagCardinality((1 :> 2147483647) @@ (2 :> 1)) ==> 2147483648
                """, Map.of(), Map.of());
    }

    @Test
    void functionsRecordsTuplesAndStringsAreOneThing() throws IOException {
        check("""
                [a |-> 1, b |-> 2] = ("a" :> 1) @@ ("b" :> 2) ==> TRUE
                <<1, 2>> = [i \\in 1..2 |-> i] ==> TRUE
                "" = << >> ==> TRUE
                DOMAIN "abc" ==> {1, 2, 3}
                "abc"[1] = "axc"[1] ==> TRUE
                "abc"[2] = "axc"[2] ==> FALSE
                <<"a">> = "a" ==> open
                [[a |-> <<1, 2>>] EXCEPT !.a[2] = @ * 5, !.a = Append(@, 9)] ==> [a |-> <<1, 10, 9>>]
                [<<1, 2>> EXCEPT ![3] = 1] ==> <<1, 2>>
                [[u \\in {1, 2}, v \\in {3} |-> u + v] EXCEPT ![1, 3] = 0][1, 3] ==> 0
                """, Map.of(), Map.of());
    }

    @Test
    void setsNeedNotBeGoneThroughToBeAsked() throws IOException {
        check("""
                [i \\in 1..3 |-> {i}] \\in [1..3 -> SUBSET Nat] ==> TRUE
                <<[a |-> 1], [a |-> -1]>> \\in Seq([a : Nat]) ==> FALSE
                (Nat \\cup {-1}) \\cap {1, -1, -2} ==> {1, (-1)}
                Nat \\subseteq Int ==> TRUE
                IsFiniteSet([{} -> Nat]) /\\ IsFiniteSet([Nat -> {1}]) /\\ IsFiniteSet(Seq({})) ==> TRUE
                IsFiniteSet([Nat -> {1, 2}]) ==> FALSE
                [{1} -> {}] = [{2} -> {}] ==> TRUE
                \\E n \\in Nat : x = n ==> TRUE
                \\A n \\in Nat : x # n ==> FALSE
                \\E n \\in Nat : n < 0 ==> not found
                """, Map.of("x", Value.of(3)), Map.of());
    }

    @Test
    void chooseIsWhatItsAxiomSays() throws IOException {
        check("""
                CHOOSE i \\in 1..3 : i > 2 ==> 3
                CHOOSE i \\in 1..3 : i > 1 ==> open
                CHOOSE i \\in 1..3 : i > 3 ==> open
                (CHOOSE i \\in 1..3 : i > 1) > 1 ==> TRUE
                (CHOOSE i \\in {1, 2} : TRUE) = (CHOOSE j \\in 1..3 : j < 3) ==> TRUE
                (CHOOSE i \\in {1, 2} : TRUE) = (CHOOSE j \\in 1..3 : TRUE) ==> open
                LET F(i) == (CHOOSE j \\in {i, 2} : TRUE) > 0 IN F(1) /\\ (CHOOSE j \\in {3, 4, 5} : F(1)) > 2 /\\ F(1) ==> TRUE
                LET F(i) == (CHOOSE j \\in {i, 2} : TRUE) > 0 IN F(1) /\\ (CHOOSE j \\in {3, 4, 5} : F(1)) > 3 /\\ F(1) ==> open
                LET f[T \\in SUBSET (1..4)] == IF T = {} THEN 0 ELSE LET i == CHOOSE i \\in T : TRUE IN i + f[T \\ {i}] IN f[1..4] ==> 10
                CASE x = 3 -> 1 [] x > 2 -> 1 [] OTHER -> 0 ==> 1
                CASE x = 3 -> 1 [] x > 2 -> 2 [] OTHER -> 0 ==> open
                (CASE x = 3 -> 1 [] x > 2 -> 2) \\in {1, 2} ==> TRUE
                (CASE x = 3 -> 1 [] x > 2 -> 2) = (CHOOSE i \\in {2, 1} : TRUE) ==> TRUE
                CASE x = 3 -> TRUE [] x > 2 -> FALSE ==> open
                (CASE x = 3 -> TRUE [] x > 2 -> FALSE) \\in BOOLEAN ==> TRUE
                """, Map.of("x", Value.of(3)), Map.of());
    }

    /** Each row has an expression with a value, one that the language leaves open, and one whose value is not found. */
    @Test
    void theDefinitionsAreWhatThePageSays() throws IOException {
        StringBuilder table = new StringBuilder();
        for (String line : Files.readAllLines(Path.of("src/test/resources/definitions.md"))) {
            String[] cells = line.split("(?<!\\\\)\\|", -1);
            if (cells.length == 7 && cells[1].matches(" 1\\d\\..*")) {
                String exact = cells[3].strip().replace("\\|", "|");
                table.append(exact.isEmpty() ? "" : exact.substring(1, exact.length() - 1).replace("` == `", " ==> ") + "\n")
                        .append(row(cells[4], OPEN)).append(row(cells[5], "not found"));
            }
        }
        assertThat(table.toString().lines().count()).isGreaterThan(60);
        check(table.toString(), Map.of("x", Value.of(3)), Map.of("x", Value.of(3)));
    }

    private static String row(String cell, String value) {
        String text = cell.strip().replace("\\|", "|");
        return text.isEmpty() ? "" : text.substring(1, text.length() - 1) + " ==> " + value + "\n";
    }

    /** A set that was returned with a property for its elements is asked later, and takes its time then. */
    @Test
    void whatTakesTooLongIsOpenWheneverItIsAsked() throws IOException {
        Evaluator evaluator = evaluator("""
                Sum[i \\in Nat] == IF i = 0 THEN 0 ELSE i + Sum[i - 1]
                E == {i \\in Nat : Sum[i] > 10}
                F == Sum[50]
                """, Map.of());
        SetValue endless = (SetValue) evaluator.value("E", Map.of(), Map.of());
        evaluator.limit(100);
        assertThat(endless.contains(Value.of(4)).isFalse()).isTrue();
        assertThat(endless.contains(Value.of(50)).open()).hasMessageContaining("takes too long");
        assertThat(shown(evaluator, "F", Map.of(), Map.of())).isEqualTo("not found");
    }

    /** What was found for one choice is not taken for known under another. */
    @Test
    void aDefinitionMayDependOnWhatWasChosenBefore() throws IOException {
        Evaluator evaluator = evaluator("""
                I == CHOOSE i \\in {1, 2} : TRUE
                K == IF (CHOOSE j \\in {3, 4} : TRUE) > 2 THEN I ELSE 0
                E == <<I, K>>""", Map.of());
        assertThat(evaluator.possible("E", Map.of(), Map.of())).extracting(Object::toString)
                .containsExactlyInAnyOrder("<<1, 1>>", "<<2, 2>>");
    }

    /** Two choices from the same set are one. */
    @Test
    void allThatMayBeChosenIsKnown() throws IOException {
        Evaluator evaluator = evaluator("E == LET i == CHOOSE i \\in 1..3 : i > 1 IN <<i, CHOOSE j \\in {3, 2} : TRUE>>", Map.of());
        assertThat(evaluator.possible("E", Map.of(), Map.of())).extracting(Object::toString)
                .containsExactlyInAnyOrder("<<2, 2>>", "<<3, 3>>");
    }

    @Tag("sweep")
    @Test
    void aPrimeReachesAllThatAnExpressionStandsFor() throws IOException {
        check("""
                LET Up(i) == i' = i + 1 IN Up(x) ==> TRUE
                (LET both == <<x, y>> IN both)' ==> <<4, 0>>
                UNCHANGED y /\\ ~ UNCHANGED <<x, y>> ==> TRUE
                [x' = 5]_y ==> TRUE
                <<x' = 4>>_y ==> FALSE
                {i \\in 1..9 : i > x}' = 5..9 ==> TRUE
                [<<x>> EXCEPT ![1] = <<@, @', @>>] ==> <<<<3, 4, 3>>>>
                [<<<<5, x>>>> EXCEPT ![1][x - 2] = 7, ![1][2] = @'] ==> <<<<7, 7>>>>
                LET Up(i) == i' - i IN [<<x>> EXCEPT ![1] = Up(@)] ==> <<1>>
                LET f[n \\in 0..2] == IF n = 0 THEN x ELSE f[n - 1] + 1 IN <<f[2], f[2]'>> ==> <<5, 6>>
                LET f == [n \\in Nat |-> n + x] IN <<f[2], f[2]'>> ==> <<5, 6>>
                LET zero == [n \\in Nat |-> 0] f == [zero EXCEPT ![2] = x] IN <<f[2], f[2]'>> ==> <<3, 4>>
                LET above == {n \\in Nat : n > x} IN <<4 \\in above, 4 \\in above'>> ==> <<TRUE, FALSE>>
                """, Map.of("x", Value.of(3), "y", Value.of(0)), Map.of("x", Value.of(4), "y", Value.of(0)));
    }

    /** 16.2.3: ENABLED is true if there is a state to go to, and a composition if there is one between its two steps. */
    @Test
    void aStateIsLookedForWhereTheFormulaSaysWhichItMayBe() throws IOException {
        check("""
                ENABLED (x' = 1) ==> TRUE
                ENABLED (x > 3 /\\ x' = 1) ==> FALSE
                ENABLED (x' = 1 /\\ x' = 2) ==> FALSE
                ENABLED (x' \\in 1..3 /\\ x' > 2 /\\ y' = x') ==> TRUE
                ENABLED (x' \\in 1..3 /\\ x' > 3) ==> FALSE
                ENABLED (\\E i \\in 1..3 : UNCHANGED <<x, y>> /\\ x' = i) ==> TRUE
                ENABLED (\\E i \\in 1..2 : UNCHANGED <<x, y>> /\\ x' = i) ==> FALSE
                ENABLED <<y' = 0>>_y ==> FALSE
                ENABLED [FALSE]_x ==> TRUE
                ENABLED (IF x = 3 THEN FALSE ELSE x' = 1) ==> FALSE
                ENABLED (LET both == <<x, y>> IN both' = <<y, x>> /\\ x' # y) ==> FALSE
                ENABLED (x' = 0 \\/ x' = 7) /\\ ENABLED (CASE x = 3 -> x' = 2) ==> TRUE
                ENABLED (x' \\in Nat /\\ x' > 100) ==> not found
                ENABLED (x' \\in Nat) ==> TRUE
                (ENABLED (x = 4 /\\ x' = 1))' ==> TRUE
                (x' = x + 2) \\cdot (x' = x - 1) ==> TRUE
                (x' = x + 1) \\cdot (x' = x - 1) ==> FALSE
                (x' \\in 1..9) \\cdot (x = 9 /\\ x' = 4) ==> TRUE
                (x' \\in 1..8) \\cdot (x = 9 /\\ x' = 4) ==> FALSE
                (x' > 0) \\cdot (UNCHANGED x) ==> TRUE
                """, Map.of("x", Value.of(3), "y", Value.of(0)), Map.of("x", Value.of(4), "y", Value.of(0)));
    }

    /** 17.8: the formula below ENABLED speaks of the variables of its own module, whatever is put in their place. */
    @Test
    void enabledIsNotWhatItSaysWithOtherExpressionsInThePlaceOfVariables() throws IOException {
        Files.writeString(folder.resolve("Two.tla"),
                "---- MODULE Two ----\nVARIABLES u, v\nApart == ENABLED (u' = TRUE /\\ v' = FALSE)\n"
                        + "Torn == ENABLED (u' = v /\\ u' # u)\n====\n");
        Evaluator evaluator = evaluator("""
                VARIABLES x, y
                Renamed == INSTANCE Two WITH u <- y, v <- x
                Same == INSTANCE Two WITH u <- x, v <- x
                A == Renamed!Apart
                B == Same!Apart
                C == Same!Torn
                """, Map.of());
        Map<String, Value> now = Map.of("x", Value.of(3), "y", Value.of(0));
        assertThat(shown(evaluator, "A", now, null)).isEqualTo("TRUE");
        assertThat(shown(evaluator, "B", now, null)).isEqualTo("TRUE");
        assertThat(shown(evaluator, "C", now, null)).isEqualTo("FALSE");
    }

    /** What a trace says of a step need not be all of it. */
    @Test
    void aStepMayBeKnownInPart() throws IOException {
        Evaluator evaluator = evaluator("""
                VARIABLES x, y
                Up(n) == x' = x + n /\\ y' = {n}
                Down == x > 5 /\\ x' = x - 1 /\\ UNCHANGED y
                Next == Down \\/ \\E n \\in 1..3 : Up(n)
                Endless == \\E n \\in Nat : Up(n)
                """, Map.of());
        dev.synod.spec.Formula next = new dev.synod.spec.Formula.Apply(new dev.synod.spec.Operator.Defined("Next"), List.of(),
                dev.synod.spec.Origin.NONE);
        Map<String, Value> now = Map.of("x", Value.of(3), "y", Value.of(0));
        assertThat(evaluator.leads(next, "Up", Map.of(), now, Map.of("x", Value.of(5))).isTrue()).isTrue();
        assertThat(evaluator.leads(next, "Up", Map.of("n", Value.of(1)), now, Map.of("x", Value.of(5))).isFalse()).isTrue();
        assertThat(evaluator.leads(next, "Up", Map.of("n", Value.of(2)), now, Map.of()).isTrue()).isTrue();
        dev.synod.spec.Formula endless = new dev.synod.spec.Formula.Apply(new dev.synod.spec.Operator.Defined("Endless"), List.of(),
                dev.synod.spec.Origin.NONE);
        assertThat(evaluator.leads(endless, "Up", Map.of("n", Value.of(2)), now, Map.of("x", Value.of(5))).isTrue()).isTrue();
        assertThat(evaluator.leads(endless, "Up", Map.of("n", Value.of(3)), now, Map.of("x", Value.of(5))).isFalse()).isTrue();
        assertThat(evaluator.leads(endless, "Up", Map.of("n", Value.of(-8)), now, Map.of("x", Value.of(-5))).isFalse())
                .as("with what is not in an endless set").isTrue();
        assertThat(evaluator.leads(endless, "Up", Map.of("n", Value.of("a")), now, Map.of("x", Value.of(-5))).open()).isNotNull();
        assertThat(evaluator.leads(endless, "Up", Map.of(), now, Map.of("x", Value.of(-5))).open()).isNotNull();
        assertThat(evaluator.leads(next, "Down", Map.of(), now, Map.of()).isFalse()).isTrue();
        assertThat(evaluator.explained(next, "Up", Map.of("n", Value.of(2)), now, Map.of("x", Value.of(5)), "M:4:10"))
                .isEqualTo("TRUE of 5 and 5");
    }

    @Test
    void anInstanceHasItsOwnConstantsAndVariables() throws IOException {
        Files.writeString(folder.resolve("Inner.tla"), """
                ---- MODULE Inner ----
                EXTENDS Integers
                CONSTANT c
                VARIABLE v
                Up == v' = v + c
                More(n) == c + n
                ====
                """);
        Evaluator evaluator = evaluator("""
                CONSTANT c
                VARIABLE x
                I(k) == INSTANCE Inner WITH c <- k, v <- 2 * x
                J == INSTANCE Inner WITH v <- x
                A == I(2)!Up
                B == J!Up
                C == I(10)!More(1) + J!More(1)
                D == LET K == INSTANCE Inner WITH v <- x, c <- 1 IN K!Up
                """, Map.of("c", Value.of(5)));
        BiConsumer<String, String> is = (name, value) -> assertThat(
                shown(evaluator, name, Map.of("x", Value.of(3)), Map.of("x", Value.of(4)))).as(name).isEqualTo(value);
        is.accept("A", "TRUE");
        is.accept("B", "FALSE");
        is.accept("C", "17");
        is.accept("D", "TRUE");
    }

    /** Of a disjunction only the action that is asked for counts, though another one allows the step too. */
    @Test
    void aStepIsJudgedByTheActionThatItIsSaidToBe() throws IOException {
        Evaluator evaluator = evaluator("""
                VARIABLE x
                Up(n) == x' = x + n
                Down == x > 5 /\\ x' = x - 1
                Next == Down \\/ \\E n \\in Int : Up(n)
                Stay == ~ (Down \\/ x' = 2) \\/ Down
                """, Map.of());
        Map<String, Value> three = Map.of("x", Value.of(3));
        Map<String, Value> two = Map.of("x", Value.of(2));
        dev.synod.spec.Formula next = new dev.synod.spec.Formula.Apply(new dev.synod.spec.Operator.Defined("Next"), List.of(),
                dev.synod.spec.Origin.NONE);
        assertThat(evaluator.truth(next, "Down", List.of(), three, two).isFalse()).isTrue();
        assertThat(evaluator.truth(new dev.synod.spec.Formula.Apply(new dev.synod.spec.Operator.Defined("Stay"), List.of(),
                dev.synod.spec.Origin.NONE), "Down", List.of(), three, two).isFalse()).as("all counts below a negation").isTrue();
        assertThat(evaluator.refutation(next, "Down", three, two)).isEqualTo("x > 5 (M:5:9) of 3 and 5");
        assertThat(evaluator.truth(next, "Up", List.of(), three, two).open()).hasMessageContaining("too many elements");
        assertThat(evaluator.truth(next, "Up", List.of(Value.of(-1)), three, two).isTrue()).isTrue();
    }
}
