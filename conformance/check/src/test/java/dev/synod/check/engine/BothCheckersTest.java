package dev.synod.check.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.check.CheckedModel;
import dev.synod.check.Checker;
import dev.synod.check.ModelChecker;
import dev.synod.check.ModelVerdict;
import dev.synod.check.Outcome;
import dev.synod.check.ResultKind;
import dev.synod.check.TlcOptions;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.manifest.Expectation;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.SearchMode;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.Search;
import dev.synod.tlc.engine.EngineRunner;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.ProgressListener;
import dev.synod.tlc.result.RunDetails;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the engine with TLC on faulty models: their results, their warnings and the causes of their failures. */
class BothCheckersTest {
    private static final String MODULE = """
            ---- MODULE M ----
            EXTENDS Integers, Sequences, FiniteSets, TLC, Json, Combinatorics
            CONSTANTS P, Q, One
            VARIABLES x, f
            vars == <<x, f>>
            Init == x = 0 /\\ f = [a |-> 0, b |-> 0]
            Add(k) == x < 2 /\\ x' = x + 1 /\\ f' = [f EXCEPT ![k] = @ + 1]
            Ratio(k) == 6 \\div (2 - f[k])
            Next == Add("b") \\/ UNCHANGED vars
            Spec == Init /\\ [][Next]_vars /\\ WF_vars(Next)
            Low == x < 2
            Shown == [twice |-> 2 * x]
            Alike == Permutations(P) \\cup Permutations(Q)
            A == INSTANCE Abstract WITH n <- x + 1
            C == INSTANCE Abstract WITH n <- 1
            F == %s
            ====
            """;
    private static final String ABSTRACT = """
            ---- MODULE Abstract ----
            EXTENDS Naturals
            VARIABLE n
            Up == n < 9 /\\ n' = n + 1
            Fair == WF_n(Up)
            Doubles == [][n' = 2 * n]_n
            ====
            """;
    /** The configuration, the formula F, the result, the ids of the warnings, and parts of the cause. */
    private static final String COMPARED = """
            INVARIANT F ; x \\in Nat /\\ \\A k \\in DOMAIN f : x > 0 => f[k] < 2 ; SAFETY_FAILURE ; ; f[k] < 2 & 2 < 2 is false & k = "b"
            INVARIANT F ALIAS Shown ; f \\in [a : 0..1, b : 0..1] ; SAFETY_FAILURE ; ; f.b = 2 is not in 0..1
            INVARIANT F ; ToString(x) # CASE x > 0 -> (CHOOSE s \\in {"1", "7"} : TRUE) [] TRUE -> "9" ; SAFETY_FAILURE ; ; "1" # "1"
            INVARIANT F ; LET All(T(_)) == T("a") /\\ T("b") IN All(LAMBDA k : f[k] < 1) ; SAFETY_FAILURE ; ; 1 < 1 is false & k = "b"
            INVARIANT G ; x >= 0 /\\ Low G == F!2 ; SAFETY_FAILURE ; ; 2 < 2 is false
            INVARIANT G ; 1 RECURSIVE Lt(_, _) Lt(a, b) == a < b G == Lt(x, 2) ; SAFETY_FAILURE ; ; Lt(2, 2) is false
            PROPERTY F ; A!Doubles ; SAFETY_FAILURE ; ; n' = 2 * n & changes from 2 to 3
            INVARIANT F ; [i \\in 1..40 |-> (i \\div 40) * x] = [i \\in 1..40 |-> 0] ; SAFETY_FAILURE ; ; [40] & 1 on the left
            PROPERTY G ; [i \\in 1..40 |-> (i \\div 40) * x] G == [][x > 0]_F ; SAFETY_FAILURE ; ; F[40] & 0 before the step
            NEXT F ; \\E k \\in {"b"} : Add(k) /\\ Assert(x' < 2, "full") ; SAFETY_FAILURE ; ; Assert(x' < 2 & k = "b"
            NEXT F ; \\E j \\in {"b"} : Ratio(j) > 0 /\\ Add(j) ; EVALUATION_ERROR ; ; division by zero & in Ratio(k = "b") & in F
            NEXT F ; Next \\/ (x = 1 /\\ x' = 0) ; EVALUATION_ERROR ; ; x' = 0 & no value is given to
            CONSTRAINT F ; Ratio("b") > 0 ; EVALUATION_ERROR ; ; in Ratio
            PROPERTY F ; <>(1 \\div x = 1) ; EVALUATION_ERROR ; ; 1 \\div x & in F
            INIT F NEXT Next ; x \\in 0..1 /\\ f = <<5>>[x] ; EVALUATION_ERROR ; ; <<5>>[x] & 0 is not in the domain
            INVARIANT Low ; 1 ASSUME \\A n \\in 1..3 : n < 3 ; ASSUMPTION_FAILURE ; ; n = 3
            INVARIANT F ; "0" \\notin {x} \\cup {f.a} ; EVALUATION_ERROR ; ; cannot be compared
            INVARIANT F ; {x, 7} # {"a", "b"} ; EVALUATION_ERROR ; ; cannot be compared
            INVARIANT F ; {"a"} \\ (0..x) # {} ; EVALUATION_ERROR ; ; cannot be compared
            NEXT F ; Next \\/ (x' = "a" /\\ UNCHANGED vars) ; EVALUATION_ERROR ; changed-and-unchanged ; UNCHANGED vars
            NEXT F ; x' = x /\\ f' = {<<x>>, <<"a">>} ; EVALUATION_ERROR ; ;
            NEXT F ; x' = x /\\ f' = P \\cup {x} /\\ "none" \\in [a : {x}] \\cup {"none"} ; SUCCESS ; ;
            NEXT F ; Add("c") \\/ (x' = 2 /\\ UNCHANGED vars) ; SUCCESS ; changed-and-unchanged except-outside-domain ;
            INVARIANT F ; x > 0 \\/ choose(33, 16) = 1166803110 ; SUCCESS ; ;
            INVARIANT F ; LET Bad == x < 0 \\/ \\E k \\in DOMAIN f : f[k] > 1 IN ~Bad ; SAFETY_FAILURE ; ; must be false & k = "b" & in Bad
            INVARIANT F ; Cardinality({<<x>>, <<"a">>}) = 2 ; EVALUATION_ERROR ; ; cannot be compared
            INVARIANT F ; <<3, "1">> \\notin {<<i, x>> : i \\in 1..20} ; EVALUATION_ERROR ; ; cannot be compared
            INVARIANT F ; {<<i, x>> : i \\in 1..20} \\ {<<3, "1">>} # {} ; EVALUATION_ERROR ; ; cannot be compared
            INVARIANT F ; <<{"a", "b"}>> # <<{x, 7}>> ; EVALUATION_ERROR ; ; cannot be compared
            INVARIANT F ; f # (5 :> 0 @@ 6 :> 0) ; EVALUATION_ERROR ; ; cannot be compared
            NEXT F ; x' = x /\\ f' = {<<i, 0>> : i \\in 1..20} \\cup {<<7, "a">>} ; EVALUATION_ERROR ; ;
            NEXT F ; x' = x /\\ f' = {<<1, x>>, <<2, "a">>} /\\ <<2, "b">> \\notin f' /\\ Cardinality(f') = 2 ; SUCCESS ; ;
            INVARIANT F CONSTANT Low <- TRUE ; Low ; SUCCESS ; ;
            INVARIANT F CONSTANT Shown <- BOOLEAN ; Shown = {TRUE, FALSE} ; SUCCESS ; ;
            SYMMETRY F ; Permutations(One) ; SUCCESS ; trivial-symmetry ;
            CONSTRAINT F PROPERTY G ; x < 9 G == <>(x = 2) ; SUCCESS ; liveness-under-constraint ;
            """;

    @TempDir
    private Path folder;

    private Model model(String name, String configuration, String formula) throws IOException {
        return model(name, configuration, formula, new SearchMode.Exhaustive());
    }

    private Model model(String name, String configuration, String formula, SearchMode mode) throws IOException {
        Path own = Files.createDirectories(folder.resolve(name));
        Files.writeString(own.resolve("Abstract.tla"), ABSTRACT);
        String behaviour = configuration.startsWith("INIT") ? "" : configuration.startsWith("NEXT") ? "INIT Init " : "SPECIFICATION Spec ";
        Files.writeString(own.resolve("M.cfg"), "CONSTANTS P = {p1, p2} Q = {q1, q2, q3} One = {o} " + behaviour + configuration);
        return new Model(name + "/M", Files.writeString(own.resolve("M.tla"), MODULE.formatted(formula)), own.resolve("M.cfg"),
                mode, Expectation.success(), Optional.of(Duration.ofSeconds(1)), Optional.empty(), false, Optional.empty());
    }

    private List<CheckedModel> check(ModelChecker checker, List<Model> models) throws IOException, InterruptedException {
        CheckSettings settings = CheckSettings.defaults(folder.resolve("work"));
        List<CheckedModel> reports = new ArrayList<>();
        for (CheckedModel report : new Checker(settings, CheckListener.NONE).with(checker).run(models).models()) {
            reports.add(new Explanations(settings, checker, TlcOptions.NONE).of(report));
        }
        return reports;
    }

    private CheckResult byEngine(Model model, Search search) throws IOException, InterruptedException, EngineRunner.Declined {
        return new EngineChecker().run(ModelRun.of(model.module(), model.config().source()).search(search).build(),
                folder.resolve("M.log"), ProgressListener.NONE).result();
    }

    private static String cause(CheckedModel report) {
        return report.notes().stream().filter(note -> note.kind() == FindingKind.CAUSE).findFirst().map(Finding::message).orElse("");
    }

    @Tag("sweep")
    @Test
    void theEngineGivesTheResultsWarningsAndCauses() throws Exception {
        compare(ModelChecker.SYNOD);
    }

    @Test
    @Tag("sweep")
    void tlcGivesTheSame() throws Exception {
        compare(ModelChecker.TLC);
    }

    /** These warnings of TLC get a place and the engine's words. */
    private static boolean isPlaced(Finding found) {
        return found.kind() == FindingKind.CHANGED_AND_UNCHANGED || found.kind() == FindingKind.EXCEPT_OUTSIDE_DOMAIN;
    }

    private void compare(ModelChecker checker) throws IOException, InterruptedException {
        List<String[]> rows = COMPARED.lines().map(line -> line.split(" *; *", -1)).toList();
        List<Model> models = new ArrayList<>();
        for (String[] row : rows) {
            models.add(model("m" + models.size(), row[0], row[1]));
        }
        List<CheckedModel> reports = check(checker, models);

        assertThat(IntStream.range(0, rows.size())).allSatisfy(i -> {
            String[] row = rows.get(i);
            CheckedModel report = reports.get(i);
            assertThat(report.outcome().map(Outcome::kind)).as(row[1] + report.reasons()).contains(ResultKind.valueOf(row[2]));
            RunDetails details = report.result().orElseThrow().details();
            boolean foundByEngine = details.toolVersion().equals(EngineRunner.TOOL)
                    || row[2].equals("EVALUATION_ERROR") && report.notes().toString().contains("the engine's error is not confirmed");
            assertThat(foundByEngine).as(row[1] + report.notes()).isEqualTo(checker != ModelChecker.TLC);
            assertThat(report.warnings().stream().filter(found -> details.warnings().contains(found.toString()) || isPlaced(found))
                    .map(found -> found.kind().id()).sorted().distinct()
                    .collect(Collectors.joining(" "))).as(row[1]).isEqualTo(row[3]);
            assertThat(cause(report)).as(row[1]).contains(row[4].split(" & ", -1));
        });
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            PROPERTY F                                 ; A!Fair                                                   ; 3
            PROPERTY F                                 ; C!Fair                                                   ; 3
            INIT F NEXT G INVARIANT Low SYMMETRY Alike ; x = 0 /\\ f \\in [P -> Q] G == x' = x + 1 /\\ UNCHANGED f ; 3
            """)
    void theEnginesCounterexampleIsConfirmedWithoutTlc(String configuration, String formula, int length) throws Exception {
        assertThat(byEngine(model("m", configuration, formula), new Search.Exhaustive()).states()).hasSize(length);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ~\\A i \\in 1..2 : <<2, 1>>[i - 1] <= <<2, 1>>[i]                       ; true
            \\E m \\in {[a |-> x], [a |-> x, val |-> 1]} : m.val = 1                ; true
            \\E m \\in {[b |-> x + 1], [b |-> x + 2, val |-> 1]} : m.val = 1        ; true
            \\E k \\in {"b", "a"} : (k = "b" \\/ 1 \\div (x - x) = 0)                 ; true
            \\E i \\in 1..3 : <<x, x>>[i] = x                                       ; false
            \\E m \\in {[a |-> x], [val |-> 1, a |-> x]} : "val" \\in DOMAIN m /\\ m.val = 1 ; false
            """)
    void anErrorThatAnotherElementHidesIsAWarning(String formula, boolean warned) throws Exception {
        CheckResult result = byEngine(model("m", "INVARIANT F", formula), new Search.Exhaustive());

        assertThat(result).isInstanceOf(CheckResult.Success.class);
        assertThat(result.details().warnings().stream().anyMatch(warning -> warning.contains("is undefined for"))).isEqualTo(warned);
    }

    @Test
    void aSimulationReportsItsFailedAssertion() throws Exception {
        CheckResult result = byEngine(model("m", "NEXT F", "Assert(Low, \"full\") /\\ Next"), new Search.Simulation(20, 10, 7));

        assertThat(Outcome.of(result, 1).properties()).containsExactly("\"full\"");
        assertThat(result.states().get(result.states().size() - 1).variables().get("x")).hasToString("2");
    }

    /** The engine takes the first disjunct in every other step, and TLC once in 100. The reference evaluator has no Any. */
    @Tag("sweep")
    @Test
    void anUnconfirmedFindingThatTlcMissesIsUndecided() throws Exception {
        Model model = model("m", "NEXT N INVARIANT G", "x' = x + 1 /\\ f' = 0\nSet(k) == x' = 0 /\\ f' = k\n"
                + "N == F \\/ \\E k \\in 1..99 : Set(k)\nG == TLCGet(\"level\") > 1 /\\ x \\in Any => x < 5",
                new SearchMode.Simulate(10));
        CheckedModel report = check(ModelChecker.SYNOD, List.of(model)).get(0);

        assertThat(report.verdict()).isEqualTo(ModelVerdict.UNDECIDED);
        assertThat(report.reasons().get(0)).contains("TLC did not find this failure");
        assertThat(report.result().orElseThrow().states()).last().asString().contains("x = 5");
    }

    @Test
    void anOperatorThatWritesFilesIsLeftToTlc() {
        assertThatThrownBy(() -> byEngine(model("m", "INVARIANT F", "JsonSerialize(\"n.json\", <<x>>)"), new Search.Exhaustive()))
                .hasMessageContaining("JsonSerialize of module Json");
    }

    @Test
    void aWriteIsLeftToTlcOnlyIfItIsEvaluated() {
        String write = " => JsonSerialize(\"n.json\", <<x>>)";

        assertThatCode(() -> byEngine(model("m", "INVARIANT F", "x < 0" + write), new Search.Exhaustive())).doesNotThrowAnyException();
        assertThatCode(() -> byEngine(model("m", "INVARIANT F", "Assert(x < 0" + write + ", 0) /\\ PrintT(x)"), new Search.Exhaustive()))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> byEngine(model("m", "INVARIANT F", "x > 0" + write), new Search.Exhaustive()))
                .hasMessageContaining("JsonSerialize of module Json");
        assertThatThrownBy(() -> byEngine(model("m", "ALIAS F", "x < 0" + write), new Search.Exhaustive()))
                .hasMessageContaining("JsonSerialize of module Json");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            \\E i \\in 1..2 : i = 1 => WRITE
            PrintT(<<x, WRITE>>)
            Print(WRITE, x < 9)
            Assert(x < 9, WRITE)
            LET Log(v) == PrintT(v) IN Log(WRITE)
            LET Apply(Op(_), v) == Op(v) IN Apply(PrintT, WRITE)
            """)
    void noWriteIsPassedOver(String formula) {
        String written = formula.replace("WRITE", "JsonSerialize(\"n.json\", <<x>>)");

        assertThatThrownBy(() -> byEngine(model("m", "INVARIANT F", written), new Search.Exhaustive()))
                .hasMessageContaining("JsonSerialize of module Json");
    }

    @Tag("sweep")
    @Test
    void theEngineIsRecommendedOnlyWhereItWorks() throws Exception {
        List<CheckedModel> reports = check(ModelChecker.TLC, List.of(model("action", "PROPERTY F", "<><<x' > x>>_x"),
                model("infinite", "INVARIANT F", "\\A n \\in Nat : n + x >= 0")));

        assertThat(reports).extracting(CheckedModel::verdict).containsOnly(ModelVerdict.UNSUPPORTED);
        assertThat(reports).extracting(report -> report.notes().toString().contains("--engine synod")).containsExactly(true, false);
    }

    /** The engine cannot assign a variable inside a function's definition. */
    @Tag("sweep")
    @Test
    void anErrorThatOnlyTheEngineFindsLeavesTheModelToTlc() throws Exception {
        String formula = "LET Set[n \\in 0..1] == x' = n IN f' = f /\\ \\E k \\in 0..1 : Set[k]";
        List<CheckedModel> reports = check(ModelChecker.SYNOD,
                List.of(model("searched", "NEXT F", formula), model("simulated", "NEXT F", formula, new SearchMode.Simulate(2))));
        assertThat(reports).allSatisfy(report -> {
            assertThat(report.verdict()).isEqualTo(ModelVerdict.AS_EXPECTED);
            assertThat(report.notes()).asString().contains("checked by TLC, because the engine's error is not confirmed");
        });
    }
}
