package dev.synod.web.step;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engine.State;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** Questions of the form "can this happen?", each of which <i>Find a path</i> answers. */
@NullMarked
@Tag("sweep")
class ExamQuestionsTest {
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        paxos; 3; \\E a \\in Node : learned[a] # NONE
        paxos; 3; Chosen # {}
        paxos; 5; \\E a \\in Node : learned[a] # NONE
        paxos; 3; \\E a, b, c \\in Node : a # b /\\ vBal[a] = vBal[b] /\\ vVal[a] = "X" /\\ vVal[c] = "Y"
        paxos; 5; \\E a, b, c \\in Node : a # b /\\ vBal[a] = vBal[b] /\\ vVal[a] = "X" /\\ vVal[c] = "Y"
        synod; 3; \\E p, q \\in Priest : outcome[p] # BLANK /\\ prevDec[q] \\notin {BLANK, outcome[p]}
        synod; 5; \\A p \\in Priest : outcome[p] # BLANK
        multi-paxos; 3; \\E p, q \\in Node : p # q /\\ status[p] = "leader" /\\ status[q] = "leader"
        multi-paxos; 3; \\E p, q \\in Node : applied[p] >= 2 /\\ votes[q] = {} /\\ applied[q] = 0
        ricart-agrawala; 4; \\E p \\in Process : mode[p] = "critical" /\\ deferred[p] = Process \\ {p}
        chandy-lamport; 3; Complete /\\ \\E p \\in Process : \\A q \\in Into(p) : recorded[p][q] # << >>
        """)
    void isAnswered(String algorithm, int nodes, String question) throws InterruptedException {
        StepTarget.Options usual = Targets.options(null, null, null, Map.of(), null);
        Map<String, String> settings = algorithm.equals("paxos") ? Map.of("values", "X,Y") : Map.of();
        User user = new User(StepTarget.of(algorithm,
                new StepTarget.Options(null, null, null, usual.specs(), List.of(), List.of(), nodes, settings, null)));

        long start = System.nanoTime();
        String answer = user.find(question, 100_000);
        System.out.printf("%.1f s, %s with %d nodes: %s%n", (System.nanoTime() - start) / 1e9, algorithm, nodes, answer);

        assertThat(answer).startsWith("Found");
        assertThat(user.value(question)).isEqualTo("TRUE");
        assertThat(user.step()).isLessThan(12 * nodes);
    }

    /** A question whose instance is too large stays unknown, and none gets the wrong answer. */
    @Tag("deep")
    @ParameterizedTest
    @CsvFileSource(resources = "/exam-questions.csv", delimiter = ';', quoteCharacter = '`')
    void isAnsweredWithYesOrNo(String algorithm, @Nullable String option, String right, String goal) throws Exception {
        Map<String, String> settings = option == null ? Map.of() : Map.of(option.split("=")[0], option.split("=")[1]);
        User user = new User(Targets.mutant(algorithm, null, settings));
        boolean isTooLarge = algorithm.equals("chandy-lamport");
        Duration start = ProcessHandle.current().info().totalCpuDuration().orElseThrow();

        String answer = user.find(goal, isTooLarge ? 10_000 : 10_000_000);

        Duration spent = ProcessHandle.current().info().totalCpuDuration().orElseThrow().minus(start);
        System.out.printf("%.1f CPU-s, %s: %s%n", spent.toMillis() / 1e3, algorithm, answer);
        if (right.equals("yes")) {
            assertThat(answer).startsWith("Found");
            assertThat(user.value(goal)).isEqualTo("TRUE");
        } else {
            assertThat(answer).matches(isTooLarge ? "Unknown.*" : "(Not found|Impossible) .*");
        }
    }

    @Test
    void whatATraitorMaySayIsBounded() throws InterruptedException {
        assertThat(new User(Targets.of("oral-messages")).find("Cardinality(traitors) > 1", 100_000))
                .startsWith("Not found").contains("Sayable(p, n, Q) <- Listened(p, n, Q)");
    }

    @Test
    void anAnswerSaysIfTheBoundsExcludeANodeOfTheGoal() throws InterruptedException {
        String bounds = "Learner <- {}; Proposer <- {}; Nat <- {0}";

        assertThat(new User(Targets.of("paxos")).find("learned.p1 = \"red\" /\\ msgs = {}", 100, "bounds", bounds))
                .startsWith("Not found with no ballot, no learner and no proposer.")
                .contains("names p1, which the bounds take out of Learner");
    }

    /** With a third ballot it is possible. */
    @Test
    void aSearchThatABoundHasCutLeavesTheQuestionOpenInTheAlgorithmsTerms() throws InterruptedException {
        String bounds = "Learner <- {}; Nat <- 0..0; Proposer <- {\"p1\", \"p2\"}; Cardinality(msgs) < 4";

        assertThat(new User(Targets.of("paxos")).find("maxBal.p1 = 4000", 100_000, "bounds", bounds))
                .startsWith("Not found with two ballots, no learner and two proposers. The question is open")
                .contains(bounds).doesNotContain("Impossible");
        assertThat(new User(Targets.of("ricart-agrawala")).find("highest.p1 = 4000", 100_000, "bounds", "Nat <- 0..1"))
                .startsWith("Not found with one request number. The question is open");
    }

    @Test
    void theUsualBoundsOfEachAlgorithmCanBeCountedAndKeepItsInitialState() {
        for (AlgorithmProvider<?, ?> algorithm : Algorithms.all()) {
            Subject subject = Subjects.open(Targets.of(algorithm.name()));
            Expressions.Parsed goal = Expressions.of(subject.specification()).parse("FALSE");
            BoundedQuestion question = new BoundedQuestion(subject, goal, SearchForm.of(subject).bounds());
            State first = subject.stepping().initial(Map.of()).moves().get(0).to().state();

            assertThat(question.isInitial(first)).as(algorithm.name()).isTrue();
            if (!algorithm.countedSets().isEmpty()) {
                assertThat(BoundTerms.of(question.counted, question.model(first, definition -> null)).orElseThrow())
                        .contains(algorithm.countedSets().keySet());
            }
        }
    }

    @Test
    void boundsWithAnotherInitialStateGiveNoAnswer(@TempDir Path folder) throws Exception {
        Path module = Targets.module(folder, """
                ---- MODULE Permits ----
                EXTENDS Naturals
                CONSTANT K
                VARIABLES free, inside
                Init == free = K /\\ inside = 0
                Next == free > 0 /\\ free' = free - 1 /\\ inside' = inside + 1
                ====
                """, "CONSTANT K = 1 INIT Init NEXT Next");
        User user = new User(Targets.of(module));

        assertThat(user.find("inside = 2", 100)).startsWith("Impossible from here with these constants.");
        assertThat(user.find("inside = 2", 100, "bounds", "K <- 2")).startsWith("Unknown")
                .contains("Change the constants in the configuration");
        assertThat(user.find("inside = 1", 100, "bounds", "K <- 2")).isEqualTo("Found after 1 step.");
        assertThat(user.find("inside = 2", 100, "bounds", "K <- 2")).startsWith("Unknown");
    }

    @Test
    void aStringThatAnExpressionNeverHasIsNamedWithThoseThatItHas() throws InterruptedException {
        User user = new User(Targets.of("chang-roberts"));

        assertThat(user.find("status[\"n3\"] = \"leader\"", 100_000)).contains("never has \"leader\", only", "\"elected\"")
                .doesNotContain("\"Leader\"");
        assertThat(user.find("\\E n \\in DOMAIN status : status[n] = \"Leader\"", 100_000)).contains("status never has \"Leader\"");
        assertThat(user.answer.get("goal").asString()).endsWith("status[n] = \"Leader\"");
        assertThat(user.find("status.n3 = \"elected\" /\\ 1 = 2", 100_000)).doesNotContain("never has");
    }

    @Test
    void aStringThatTheSpecificationLacksIsNamed() throws InterruptedException {
        User user = new User(Targets.of("raymond"));

        assertThat(user.find("mode[\"p2\"] = \"Critical\"", 100_000)).startsWith("Check the goal's spelling.")
                .endsWith("\"Critical\" occurs neither in the modules nor in the constants; did you mean \"critical\"?");
        assertThat(user.find("mode.p2 # \"Critical\"", 100)).startsWith("It holds in this state. The string");
        assertThat(user.find("mode.p9 = \"critical\"", 100)).startsWith("Unknown").contains("The string \"p9\"");
        assertThat(user.find("mode.p2 = \"critical\"", 100_000)).startsWith("Found").doesNotContain("string");
    }

    @Test
    void aPathThatRestartsACrashedNodeSaysSo() throws InterruptedException {
        User user = new User(Targets.of("paxos")).take("Crash p2").take("Crash p3");

        assertThat(user.find("Chosen # {}", 100_000)).startsWith("Found").containsPattern("The path restarts p[23]");
        assertThat(new User(Targets.of("paxos")).find("maxBal.p1 = 0", 100_000)).doesNotContain("restart");
    }

    @Test
    void boundsThatBreakAnAssumptionGiveNoAnswer(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("Few.tla"), """
                ---- MODULE Few ----
                EXTENDS Integers
                CONSTANT N
                ASSUME N > 1
                VARIABLE x
                Init == x = 0
                Next == x < N /\\ x' = x + 1
                ====
                """);
        Path model = Files.writeString(folder.resolve("Few.cfg"), "INIT Init NEXT Next CONSTANT N = 3");

        assertThat(new User(Targets.of(model.toString())).find("x = 5", 100, "bounds", "N <- 1"))
                .startsWith("Unknown").contains("the assumption at Few.tla:4");
        assertThat(new User(Targets.of(model.toString())).find("x = 5", 100, "bounds", "N <- 2"))
                .startsWith("Not found").doesNotContain("assumption");
    }

    @Test
    void theReplacementsOfAConfigurationAreBounds(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("Cut.tla"), """
                ---- MODULE Cut ----
                EXTENDS Integers
                VARIABLE x
                Small == 0..2
                Off == FALSE /\\ UNCHANGED x
                Jump == x' = -1
                Init == x = 0
                Next == Jump \\/ x' \\in Nat
                ====
                """);
        String configuration = "INIT Init NEXT Next CONSTANTS Nat <- Small Jump <- Off";
        User user = new User(Targets.of(Files.writeString(folder.resolve("Cut.cfg"), configuration)));

        assertThat(user.find("x = -1", 100)).contains("within these bounds: Jump <- Off; Nat <- Small");
        assertThat(user.find("x = 5", 100, "bounds", "Small <- 0..5")).contains("Bound Nat instead of Small");
        assertThat(user.find("x = 5", 100, "bounds", "Nat <- 0..5")).startsWith("Unknown")
                .contains("has a path of 1 step", "raise them in the configuration");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        INIT Init NEXT Up;                            Unknown;       open it without Up.
        SPECIFICATION Calm;                           Unknown;       open it without Calm.
        SPECIFICATION Scripted;                       Unknown;       open it without Scripted.
        SPECIFICATION Spec ACTION_CONSTRAINT Script;  Unknown;       open it without Script.
        SPECIFICATION Spec CONSTANT Crash <- Off;     Unknown;       open it without Crash <- Off.
        SPECIFICATION Spec CONSTANT Crash = FALSE;    Unknown;       open it without the value for Crash.
        SPECIFICATION Spec;                           Impossible;    none of 7 states
        INIT Init NEXT Next;                          Impossible;    none of 7 states
        """)
    void aScriptOrAMissingActionMakesNothingImpossible(String configuration, String answer, String detail,
            @TempDir Path folder) throws Exception {
        Path module = Targets.module(folder, """
                ---- MODULE Steered ----
                EXTENDS Integers
                VARIABLE x
                Init == x = 0
                Up == x \\in 0..2 /\\ x' = x + 1
                Crash == x > 0 /\\ x' = -x
                Off == FALSE
                Script == x' > 0
                Next == Up \\/ Crash
                Spec == Init /\\ [][Next]_x /\\ WF_x(Up)
                Calm == Init /\\ [][Up]_x
                Scripted == Init /\\ [][Next /\\ Script]_x
                ====
                """, configuration);

        assertThat(new User(Targets.of(module)).find("x = 4", 100)).startsWith(answer).contains(detail);
    }

    @Test
    void whatTheSpecificationRulesOutIsUnknownForAMutant() throws InterruptedException {
        User user = new User(Targets.mutant("chang-roberts", "letsSmallerIdentitiesPass", Map.of()));

        assertThat(user.find("status.n1 = \"lost\"", 1_000)).startsWith("Unknown").contains("for this code");
    }

    @Test
    void theBoundsHaveTheSizesOfAModelButNotItsScript() {
        assertThat(new User(Targets.of("paxos")).view.get("bounds").asString())
                .isEqualTo("Learner <- {\"p3\"}; Nat <- 0..0; Proposer <- {\"p1\", \"p2\"}");
        assertThat(new User(Targets.of("pbft")).view.get("bounds").asString()).isEqualTo("Nat <- 0..1");
    }

    @Test
    void aSearchGoesOnFromTheUsersState() throws InterruptedException {
        User user = new User(Targets.of("synod")).take("TryNewBallot p1 0)").take("SendNextBallot").send("drop", "index", 0);

        assertThat(user.find("outcome.p1 # BLANK /\\ lastTried.p1 = 0", 100_000)).startsWith("Found");
        assertThat(user.value("outcome.p1 # BLANK")).isEqualTo("TRUE");
    }

    /** Breadth-first search would need a million states, and a random walk wanders. */
    @Test
    void aWalkOfASpecificationIsShortened(@TempDir Path folder) throws Exception {
        Path module = Files.writeString(folder.resolve("Deep.tla"), """
                ---- MODULE Deep ----
                EXTENDS Integers
                VARIABLES x, noise
                Init == x = 0 /\\ noise = 0
                Up == x' = x + 1 /\\ UNCHANGED noise
                Noise(n) == noise' = (7 * noise + n) % 100003 /\\ UNCHANGED x
                Next == Up \\/ \\E n \\in 1..7 : Noise(n)
                ====
                """);

        assertThat(new User(Targets.of(module)).find("x = 20", 5_000)).startsWith("Found after 20 steps").contains("random run");
    }
}
