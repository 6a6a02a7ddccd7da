package dev.synod.engine.vacuity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelLoader;
import dev.synod.engine.model.ModuleSource;
import dev.synod.engine.search.ModelSearch;
import dev.synod.engine.search.SearchOptions;
import dev.synod.engine.search.SearchResult;
import dev.synod.engine.tree.Budgets;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.analysis.VacuityAnalysis;
import dev.synod.spec.config.Configuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each row is a model with a seeded fault, or a sound one that looks similar. Both searches must give exactly its findings. */
class ModelVacuityTest {

    private static final Duration AMPLE = Duration.ofMinutes(1);
    private static final String COUNTER = """
            CONSTANTS a, b
            VARIABLES x, s
            vars == <<x, s>>
            Init == x = 0 /\\ s = "idle"
            Step == x < 3 /\\ x' = x + 1 /\\ s' = "busy"
            """;

    @TempDir
    Path folder;

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '?', textBlock = """
            A == s = "Busy" /\\ x' = 0 /\\ s' = s | Next == Step \\/ A ; ; the action A is never taken: `s = "Busy"` is never true
            A == x = 0 /\\ s = "busy" /\\ x' = 1 /\\ s' = s | Next == Step \\/ A ; ; `s = "busy"` is never true when the conditions
            A(n) == x = n /\\ x' = 0 /\\ s' = s | Next == Step \\/ A(1) \\/ A(7) ; ; the branch `A(7)` of Next is never taken
            A(n) == x' = n /\\ s' = s | Next == Step \\/ \\E n \\in 5..x : A(n) ; ; the set `5..x` (line 9) is always empty
            A(G(_)) == LET y == x + 1 IN G(y) /\\ x' = 0 /\\ s' = s | Next == Step \\/ A(LAMBDA n : n > 4) ; ; `n > 4` (line 9) is never
            A(G(_)) == LET y == x + 1 IN G(y) /\\ x' = 0 /\\ s' = s | Next == Step \\/ A(LAMBDA n : n > 3) ; ;
            A(n) == x = n /\\ x' = 0 /\\ s' = s | Next == Step \\/ A(7) \\/ \\A n \\in {1} : A(n) ; ; the branch `A(7)`
            Next == Step \\/ (s' = s /\\ IF x > 3 THEN x' = 1 ELSE x' = 0) ; ; the branch `x' = 1` of Next is never taken: `x > 3`
            Next == Step \\/ (s' = s /\\ x' = CASE x > 3 -> 1 [] x < 9 -> 0 [] OTHER -> 2) ; ; the branch `1`
            Next == Step \\/ (s' = s /\\ IF a = b THEN x' = 1 ELSE x' = 0) \\/ (x = 9 /\\ UNCHANGED vars) ; ;
            A == x' = 9 /\\ s' = s | Next == Step \\/ A | C == x < 5 ; CONSTRAINT C ; the constraints allow none of its steps
            A == x = 3 /\\ x' = 0 /\\ s' = s | Next == Step \\/ A | C == x < 3 ; CONSTRAINT C ; `x = 3` is never true
            A == x = 3 /\\ x' = 0 /\\ s' = s | Next == Step \\/ A | C == x' < 3 ; ACTION_CONSTRAINT C ; the action A is never taken
            A == x = 3 /\\ x' = 0 /\\ s' = s | Next == Step \\/ A | C == TLCGet("level") < 3 ; CONSTRAINT C ; the action A is never
            A == x' = 0 /\\ s' = s | Next == Step \\/ A | C == ~A ; ACTION_CONSTRAINT C ;
            Crash == x' = 0 /\\ UNCHANGED s | Next == Step ; ; the action Crash is defined, but nothing uses it
            Crash == s = "busy" /\\ x' = 0 | Next == Step ; ; the action Crash is defined, but nothing uses it
            Grows == x' > x | Reset == x' = 0 | Next == Step ; ;
            Crash == x' = 0 /\\ UNCHANGED s | Next == Step | THEOREM Crash => x' = 0 ; ;
            I == INSTANCE Lib WITH N <- 9, v <- x | Next == Step \\/ (I!Back /\\ s' = s) ; ; `N < 5` of Lib is false & action Back is never
            I(n) == INSTANCE Lib WITH N <- n, v <- x | Next == Step \\/ \\E n \\in {1, 9} : I(n)!Back /\\ s' = s ; ; false in the instance I
            I(n) == INSTANCE Lib WITH N <- n, v <- x | Next == Step \\/ \\E n \\in {1, 9} : n < 5 /\\ I(n)!Back /\\ s' = s ; ;
            Next == Step \\/ (x' = RandomElement({0, 1}) /\\ s' = s) ; ; is random, so the search is not exhaustive & incomplete
            """)
    void actions(String definitions, String config, String expected) throws Exception {
        assertFindings(COUNTER + definitions, config, expected);
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '?', textBlock = """
            P == s = "Busy" => x > 0 ; INVARIANT P ; in P, the antecedent `s = "Busy"` is never true (is "busy" meant
            P == s = "busy" => x > 0 ; INVARIANT P ;
            P == x # 7 \\/ s = "idle" ; INVARIANT P ; the disjunct `x # 7` is never false
            P == ~(s = "idle" /\\ x = 7) ; INVARIANT P ; the conjunct `x = 7` is never true
            P == ~(s = "idle" /\\ x = 2) ; INVARIANT P ;
            P == x = 0 \\/ 6 \\div x > 0 ; INVARIANT P ;
            P == x # 7 /\\ s \\in {"idle", "busy", "spare"} ; INVARIANT P ;
            P == s # "Busy" ; INVARIANT P ; the value `"Busy"` is never matched
            P == [k |-> "bussy"] \\notin {[k |-> s]} ; INVARIANT P ; is never matched
            P == x \\in {1, 7} => s = "busy" ; INVARIANT P ; the value `7` is never matched
            P == \\A n \\in 5..x : n = 0 ; INVARIANT P ; the domain `5..x` is always empty
            P == Cardinality({n \\in 5..6 : n = x}) <= 1 ; INVARIANT P ; the filter `n = x` is never true
            P == Len(SelectSeq(<<x>>, LAMBDA n : n > 5)) < 2 ; INVARIANT P ; the filter `n > 5` is never true
            Bad == {n \\in 5..6 : n = x} | P == Bad = {} /\\ Cardinality(Bad) = 0 ; INVARIANT P ;
            P == IF x > 5 THEN s = "idle" ELSE TRUE ; INVARIANT P ; the condition `x > 5` is never true
            At(n) == LET m == n IN x = m => s = "busy" | P == At(1) /\\ At(7) ; INVARIANT P ; in At (used by P, through `At(7)`)
            P == x = 3 => s = "busy" | C == x < 3 ; INVARIANT P CONSTRAINT C ;
            P == \\A n \\in {7, 8} : x = n ~> s = "idle" ; PROPERTY P ; the left side `x = n` is never true
            P == x = 2 ~> s = "busy" ; PROPERTY P ; as soon as the left side is
            P == x = 0 ~> s = "busy" ; PROPERTY P ;
            P == x = 2 => <>(x = 3) ; PROPERTY P ; is never true in an initial state
            P == [](x = 1 => [](x = 2 => s = "busy")) ; PROPERTY P ;
            P == []<>(x = 7) => <>(x = 3) ; PROPERTY P ; the premise `x = 7` is never true
            P == <>(x = 0) ; PROPERTY P ; is never false in an initial state
            P == [][x' < x => s = "idle"]_vars ; PROPERTY P ; the antecedent `x' < x` is never true
            P == [][x' = 3 => s = "busy"]_vars ; PROPERTY P ;
            I == INSTANCE Lib WITH N <- 1, v <- x \\div 9 | P == I!Spec ; PROPERTY P ; is never changed
            P == <>(x = 2) | C == x < 3 ; PROPERTY P CONSTRAINT C ; the constraint C cuts steps
            P == <>(x = 2) | C == x < 4 ; PROPERTY P CONSTRAINT C ;
            """)
    void properties(String definitions, String config, String expected) throws Exception {
        assertFindings(COUNTER + "Next == Step | " + definitions, config, expected);
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '?', textBlock = """
            P == s = "busy" => x = x ; `x = x` seems true whatever the state is when
            P == x < 4 /\\ (x < 3 \\/ x > 1) ; `x < 3 \\/ x > 1` seems true
            P == x > 1 => x > 0 ; `x > 0` seems true
            P == Cardinality({n \\in 1..2 : n <= x}) <= 2 ; seems true
            P == \\E m, n \\in 1..2 : x + m = x + n ; seems true
            P == Len(SelectSeq(<<x, x>>, LAMBDA n : n > 1)) >= 0 ; seems true
            Same(u, v) == u \\in {u} | P == Same(x, s) ; in Same (used by P, through `Same(x, s)`)
            Same(u, v) == u = v | P == Same(x, x % 4) /\\ Same(x, x) ; through `Same(x, x)`
            Low == x < 5 | P == Low /\\ (x < 2 => Low) ; in Low (used by P)
            P == Cardinality({n \\in 1..2 : n <= x}) # 3 ; seems true
            P == 10 >= Cardinality({n \\in 1..2 : n <= x}) ; seems true
            P == Cardinality({n \\in 1..20 : n <= x}) # 20 ;
            P == \\A n \\in 1..x : s = "busy" => s # "idle" ; `s # "idle"` seems true
            P == x < 1000000 /\\ x \\in Nat /\\ s \\in STRING /\\ IsFiniteSet({x}) ;
            P == (s = "idle" \\/ s = "busy") /\\ (x = 0) = (s = "idle") ;
            P == x * x * x # 1860867 ;
            P == x \\div 1000 <= 1000 ;
            P == x < 3 => ENABLED Step ;
            """)
    void invariantsThatCannotFail(String definitions, String expected) throws Exception {
        assertFindings(COUNTER + "Next == Step | " + definitions, "INVARIANT P", expected);
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(strings = {"Len(q) \\in 0..255", "Len(q) + 1000 > 2 * Len(q)", "Len(q) \\div 1024 = 0", "\\E n \\in 0..999 : Len(q) = n"})
    void aDistantBoundCanFail(String invariant) throws Exception {
        assertThat(load("CONSTANTS a, b | VARIABLE q | Init == q = <<>> | Next == q' = <<1>> | P == " + invariant, "INVARIANT P")
                .explore(AMPLE).gaps()).isEmpty();
    }

    @Test
    void aModelThatNeverChangesItsStateIsReported() throws Exception {
        String start = "CONSTANTS a, b | VARIABLE x | Init == x \\in 0..1 | C == x < 2 | ";
        assertFindings(start + "Next == x' = x * x", "INVARIANT C", "never leaves its initial states");
        assertFindings(start + "Next == x' \\in {x, 2}", "INVARIANT C CONSTRAINT C", "no step within the constraints");
        assertFindings(start + "Next == x' = 1 - x", "INVARIANT C", null);
    }

    @Test
    void aModelThatReadsTheEnvironmentIsAnalyzed() throws Exception {
        String limit = "IO == INSTANCE IOUtils | N == IF \"SYNOD_UNSET\" \\in DOMAIN IO!IOEnv THEN 2 ELSE 9 | ";
        assertFindings(COUNTER + limit + "Next == Step | P == x = N => s = \"busy\"", "INVARIANT P", "`x = N` is never true");
    }

    @Test
    void symmetryHidesNoWitness() throws Exception {
        assertFindings("""
                CONSTANTS a, b
                VARIABLE x
                Init == x = {}
                Drop(p) == x = {p} /\\ x' = {}
                Lost(p) == Cardinality(x) = 2 /\\ x' = {p}
                Next == Drop(a) \\/ Drop(b) \\/ \\E p \\in {a, b} : x' = {p} \\/ Lost(p)
                P == (a \\in x => b \\notin x) /\\ (b \\in x => a \\notin x)
                S == Permutations({a, b})
                """, "SYMMETRY S INVARIANT P", "the action Lost is never taken");
    }

    @Test
    void symmetryHidesNoWitnessOfAChoice() throws Exception {
        assertFindings("""
                CONSTANTS a, b
                VARIABLE x
                Init == x = {}
                First == CHOOSE p \\in {a, b} \\cup x : TRUE
                DropFirst == x = {First} /\\ x' = {}
                DropOther == x = {a, b} \\ {First} /\\ x' = {}
                Next == DropFirst \\/ DropOther \\/ \\E p \\in {a, b} : x' = {p}
                S == Permutations({a, b})
                """, "SYMMETRY S", null);
    }

    @Test
    void whatAViewHidesIsNotCalledNever() throws Exception {
        ModelVacuity analysis = load("""
                CONSTANTS a, b
                VARIABLES x, h
                Init == x = 0 /\\ h = 0
                Next == x' = 1 - x /\\ h' = h + 1
                P == (x = 2 => h > 0) /\\ (h = 1000000000 => x < 2)
                V == <<x>>
                """, "VIEW V INVARIANT P");
        assertThat(messages(search(analysis))).containsExactly("in P, the antecedent `x = 2` is never true",
                "in P, the antecedent `h = 1000000000` is not true, in a sample of 2 states");
    }

    @Test
    void aSimulationGivesItsNumberOfStates() throws Exception {
        ModelVacuity analysis = load(COUNTER + "Next == Step | P == x = 3 => s = \"busy\"", "INVARIANT P");
        assertThat(messages(analysis.simulate(5, 2, 7, AMPLE)))
                .containsExactly("in P, the antecedent `x = 3` is not true, in a sample of 3 states (seed 7)");
        assertThat(analysis.simulate(5, 3, 7, AMPLE).gaps()).isEmpty();
    }

    @Test
    void anInfiniteModelEndsAtTheLastWitness() throws Exception {
        String module = COUNTER + "Next == Step \\/ (x' = x + 1 /\\ s' = s) | P == x = 500 => s = \"busy\"";
        assertThat(load(module, "INVARIANT P").explore(AMPLE).gaps()).isEmpty();
        assertThat(search(load(module, "INVARIANT P")).gaps()).isEmpty();
    }

    /** The claims that apply in no state share their copies. That must not cost another claim its finding. */
    @Test
    void manyClaimsThatNeverApplyLeaveTheOthersTheirCopies() throws Exception {
        String never = IntStream.range(1_000, 1_012).mapToObj(far -> "(x = " + far + " => s = \"busy\")")
                .collect(Collectors.joining(" /\\ "));
        String module = COUNTER + "Next == Step | P == " + never + " /\\ (x > 0 => x + 1 > x)";

        assertThat(messages(load(module, "INVARIANT P").explore(AMPLE))).filteredOn(message -> message.contains("seems true"))
                .singleElement().asString().contains("x + 1 > x");
    }

    private void assertFindings(String module, String config, String expected) throws Exception {
        List<String> parts = expected == null ? List.of() : List.of(expected.split(" & "));
        for (Exercise found : List.of(load(module, config).explore(AMPLE), search(load(module, config)), afterCheck(module, config))) {
            assertThat(messages(found)).zipSatisfy(parts, (message, part) -> assertThat(message).contains(part));
        }
    }

    /** Analyzes a model on the packed states of a search, which has loaded it separately. */
    private Exercise afterCheck(String module, String config) throws Exception {
        ModelVacuity analysis = load(module, config);
        Model loaded = ModelLoader.load(folder.resolve("M.tla"), configuration(config), List.of());
        Model unchecked = new Model(loaded.engine(), loaded.behaviour(), loaded.actions(), List.of(), List.of(), List.of(),
                loaded.constraints(), loaded.actionConstraints(), loaded.view(), loaded.symmetry(), false);
        List<VacuityAnalysis.Reached> kept = new ArrayList<>();
        SearchOptions.Listener keeping = new SearchOptions.Listener() {
            @Override
            public void accept(SearchResult.Counts counts) {
            }

            @Override
            public boolean wantsStates() {
                return true;
            }

            @Override
            public void completed(VacuityAnalysis.Reached states) {
                kept.add(states);
            }
        };
        Budgets packing = new Budgets(1, 1, 8, 1 << 20, 1 << 20, 1 << 20, 400, true);
        SearchOptions options = new SearchOptions(1, AMPLE, 1 << 27, folder, 0, false, false, SearchOptions.NO_LISTENER, keeping);
        SearchResult check = ModelSearch.run(unchecked, options.with(packing));
        assertThat(kept).hasSize(check.verdict() == SearchResult.Verdict.SAFE ? 1 : 0);
        kept.forEach(analysis::reuse);
        return search(analysis);
    }

    private static Configuration configuration(String config) {
        return Configuration.parse("M.cfg", "CONSTANTS a = a b = b INIT Init NEXT Next " + Objects.toString(config, ""));
    }

    private Exercise search(ModelVacuity analysis) throws InterruptedException {
        return analysis.search(key -> true, true, new VacuityAnalysis.Resources(AMPLE, 1, 1 << 27, folder, 0));
    }

    private static List<String> messages(Exercise exercise) {
        return exercise.gaps().stream().map(gap -> gap.finding().message()).toList();
    }

    private ModelVacuity load(String definitions, String config) throws IOException {
        Files.writeString(folder.resolve("Lib.tla"), """
                ---- MODULE Lib ----
                EXTENDS Naturals
                CONSTANT N
                ASSUME N < 5
                VARIABLE v
                Back == v = N /\\ v' = 0
                Spec == v = 0 /\\ [][Back]_v
                ====
                """);
        Path module = Files.writeString(folder.resolve("M.tla"),
                "---- MODULE M ----\nEXTENDS Naturals, FiniteSets, Sequences, TLC\n" + definitions.replace(" | ", "\n") + "\n====\n");
        ModuleSource source = ModuleSource.of(module, List.of());
        Configuration configuration = configuration(config);
        return new ModelVacuity(ModelLoader.load(source, configuration), configuration, source);
    }
}
