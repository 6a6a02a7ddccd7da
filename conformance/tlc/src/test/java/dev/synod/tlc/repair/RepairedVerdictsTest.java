package dev.synod.tlc.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.tlc.ModelRun;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.process.Tlc;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.Lasso;
import dev.synod.tlc.result.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Models on which the stock TLC 2.18 is wrong. TLC runs alone here, so that no other checker makes up for a missing repair. */
@NullMarked
@Tag("sweep")
class RepairedVerdictsTest {
    private static final String SAFETY = "INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE\n";
    private static final String LIVENESS = "SPECIFICATION Spec PROPERTY Live\n";
    /** TLC keeps a function on subsets or on Nat as a formula. */
    private static final String LAZY_FUNCTIONS = """
            Opened == [[s \\in SUBSET {1, 2} |-> FALSE] EXCEPT ![{1}] = TRUE]
            Closed == [[n \\in Nat |-> TRUE] EXCEPT ![1] = FALSE]
            Holds == [n \\in Nat |-> x = n]
            """;

    @TempDir
    private Path folder;

    private CheckResult check(String definitions, String config) throws IOException, InterruptedException {
        Path module = Files.writeString(folder.resolve("M.tla"),
                "---- MODULE M ----\nEXTENDS Naturals\nVARIABLES x, y\n" + definitions + "\n====\n");
        ModelRun run = ModelRun.of(module, Files.writeString(folder.resolve("M.cfg"), config)).brief(true).build();
        return new Tlc(TlaTools.bundled()).run(run, folder.resolve("log"), ProgressListener.NONE);
    }

    private static String cycle(int length) {
        return """
                Next == x' = (x + 1) %% %d /\\ y' = y
                Spec == x = 0 /\\ y = 0 /\\ [][Next]_<<x, y>> /\\ WF_x(Next)
                """.formatted(length);
    }

    /** Asserts that a step from x = 0 to x = 1 is taken, and gives y the value. */
    private void assertStep(String definitions, String action, String value) throws IOException, InterruptedException {
        CheckResult result = check(definitions + "Init == x = 0 /\\ y = 0\nNext == x = 0 /\\ x' = 1 /\\ " + action
                + "\nInv == ~(x = 1 /\\ y = " + value + ")", SAFETY);
        assertThat(result).isInstanceOf(CheckResult.SafetyViolation.class);
    }

    /** TLC's table grows at these sizes, and then loses each state with a chance of one half. The violation needs twenty of them. */
    @ParameterizedTest
    @ValueSource(ints = {96, 192})
    void allOfAComponentIsScanned(int length) throws IOException, InterruptedException {
        assertThat(check(cycle(length) + "Live == \\E k \\in 1..20 : <>[](x # k)", LIVENESS))
                .isInstanceOf(CheckResult.LivenessViolation.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "Opened[{1}] /\\ y' = 1",
        "y' = (IF ENABLED Opened[{1}] THEN 1 ELSE 2)",
        "y' = (IF ENABLED Closed[1] THEN 2 ELSE 1)",
        "Holds'[1] /\\ y' = 1",
        "y' = (IF ENABLED (x' = 5 /\\ Holds'[5]) THEN 1 ELSE 2)"})
    void aGuardAppliesTheFunctionWithItsExceptAndPrime(String action) throws IOException, InterruptedException {
        assertStep(LAZY_FUNCTIONS, action, "1");
    }

    @Test
    void aFunctionsBodyStillAssignsVariables() throws IOException, InterruptedException {
        assertStep("", "[n \\in Nat |-> y' = n][7]", "7");
    }

    @Test
    void anExceptAlsoClosesAGuard() throws IOException, InterruptedException {
        assertThat(check(LAZY_FUNCTIONS + """
                Init == x \\in 0..1 /\\ Closed[x] /\\ y = 0
                Next == \\E n \\in 0..2 : Closed[n] /\\ x' = n /\\ y' = y
                Inv == x # 1
                """, SAFETY)).isInstanceOf(CheckResult.Success.class);
    }

    @Test
    void anInitialPredicateObeysAnExcept() throws IOException, InterruptedException {
        assertThat(check(LAZY_FUNCTIONS + """
                Init == x = 0 /\\ (y = 0 \\/ (Opened[{1}] /\\ y = 1))
                Next == UNCHANGED <<x, y>>
                Inv == y = 0
                """, SAFETY)).isInstanceOf(CheckResult.SafetyViolation.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | <>Closed[1]
            true  | <>Opened[{1}]
            true  | []<>Holds[2]
            false | <>Holds[3]
            """)
    void aTemporalFormulaAppliesTheFunction(boolean holds, String property) throws IOException, InterruptedException {
        assertThat(check(LAZY_FUNCTIONS + cycle(3) + "Live == [](x = 1 => " + property + ")", LIVENESS))
                .isInstanceOf(holds ? CheckResult.Success.class : CheckResult.LivenessViolation.class);
    }

    @Test
    void aQuotientIsRoundedDownWithoutIntegers() throws IOException, InterruptedException {
        assertStep("", "y' = <<(x - 1) \\div 4, (x - 5) \\div 4, (x - 4) \\div 4, 3 \\div 4>>", "<<0 - 1, 0 - 2, 0 - 1, 0>>");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            <<1>>        ; [<<x>> EXCEPT ![1] = @']
            <<10>>       ; [<<x>> EXCEPT ![1] = @ + (10 * @)']
            <<1>>        ; [<<x>> EXCEPT ![1] = Primed(@)]
            <<1>>        ; [<<x>> EXCEPT ![1] = LET old == @ IN old + old']
            <<2>>        ; [<<x>> EXCEPT ![1] = IF UNCHANGED @ THEN 1 ELSE 2]
            <<6, 6>>     ; [<<5, 6>> EXCEPT ![x + 1] = @']
            <<4>>        ; [<<x>> EXCEPT ![1] = @ + 3, ![1] = @']
            <<<<1>>>>    ; [<<<<x>>>> EXCEPT ![1] = [@ EXCEPT ![1] = @']]
            <<<<3>>>>    ; [<<<<x>>>> EXCEPT ![1] = [@ EXCEPT ![1] = @ + 2]']
            <<1>>        ; [<<x>> EXCEPT ![1] = IF ENABLED (x' = 7 /\\ @' = 7) THEN 1 ELSE 2]
            <<TRUE>>     ; [<<x>> EXCEPT ![1] = (ENABLED (@ = 1))']
            <<<<0, 1>>>> ; [<<x>> EXCEPT ![1] = [k \\in 1..2 |-> IF k = 1 THEN @ ELSE @']]
            """)
    void aPrimeReachesTheAt(String value, String expression) throws IOException, InterruptedException {
        assertStep("Primed(v) == v'\n", "y' = " + expression, value);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LET Add(n) == n + @ IN [<<5>> EXCEPT ![1] = Add(@)]", "Updated(<<5>>, LAMBDA n : n + @)"})
    void anAtBelongsToTheExceptInWhichItIsWritten(String inner) throws IOException, InterruptedException {
        assertStep("Updated(f, Op(_)) == [f EXCEPT ![1] = Op(@)]\n", "y' = [<<x + 10>> EXCEPT ![1] = " + inner + "]", "<<<<15>>>>");
    }

    @Test
    void aGuardHasNoValueWithTooManyArguments() throws IOException, InterruptedException {
        assertThat(check("""
                Init == x = 0 /\\ y = 0
                Next == [a, b \\in Nat |-> a < b][x, 1, 2] /\\ UNCHANGED <<x, y>>
                Inv == x = 0
                """, SAFETY)).isInstanceOf(CheckResult.SpecError.class);
    }

    @Test
    void aChainOfExceptsUnderAPrimeTakesLinearTime() throws IOException, InterruptedException {
        assertStep("""
                RECURSIVE Raised(_)
                Raised(n) == IF n = 0 THEN <<<<x>>>> ELSE [Raised(n - 1) EXCEPT ![1] = [@ EXCEPT ![1] = @ + 1]]
                """, "y' = Raised(60)'", "<<<<61>>>>");
    }

    @Test
    void aConfigurationHasTheEscapesOfAModule() throws IOException, InterruptedException {
        String strings = "{\"a\\\\b\", \"a\\\"b\", \"\\t\\n\\f\\r\", \"\\\\n\"}";
        String definitions = "CONSTANT C\nInit == x = C /\\ y = 0\nNext == UNCHANGED <<x, y>>\nInv == x # " + strings;
        assertThat(check(definitions, SAFETY + "CONSTANT C = " + strings)).isInstanceOf(CheckResult.SafetyViolation.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"LAMBDA n : n <= x", "IsReached"})
    void aSubstitutionMayReadAVariableInAnOperatorArgument(String test) throws IOException, InterruptedException {
        CheckResult result = check("""
                CONSTANT Allowed
                All(S, Test(_)) == \\A e \\in S : Test(e)
                IsReached(n) == n <= x
                Reached == {s \\in SUBSET {1, 2} : All(s, %s)}
                Init == x = 0 /\\ y = {}
                Next == x < 2 /\\ x' = x + 1 /\\ y' \\in Allowed
                Inv == y # {1}
                """.formatted(test), SAFETY + "CONSTANT Allowed <- Reached");
        assertThat(result).isInstanceOf(CheckResult.SafetyViolation.class);
    }

    @Test
    void aCycleIsNotPrintedAsStuttering() throws IOException, InterruptedException {
        Lasso lasso = ((CheckResult.LivenessViolation) check(cycle(3) + "Live == ~(x = 2 ~> x = 0)", LIVENESS)).lasso();
        assertThat(lasso.loopStart()).isPresent();
    }

    @Test
    void stutteringIsStillPrinted() throws IOException, InterruptedException {
        Lasso lasso = ((CheckResult.LivenessViolation) check("""
                Next == x' = 1 /\\ y' = y
                Spec == x = 0 /\\ y = 0 /\\ [][Next]_<<x, y>> /\\ WF_x(Next)
                Live == <>(x = 2)
                """, LIVENESS)).lasso();
        assertThat(lasso.loopStart()).isEmpty();
        assertThat(lasso.states()).hasSize(2);
    }
}
