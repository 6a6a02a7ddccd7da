package dev.synod.web.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.replay.Replayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stepping through specifications and traces. */
class SessionTest {
    @TempDir
    private Path folder;

    private User bank() throws IOException {
        return new User(Targets.of(Targets.bank(folder))).send("try", "action", "Init", "values",
                Map.of("balance", "a1 :> 2 @@ a2 :> 0")).take("");
    }

    @Test
    void aSavedRunIsValidAndATamperedOneIsNot() throws IOException {
        Path run = bank().take("Withdraw a1, 1)").send("try", "action", "Deposit", "values", Map.of("a", "a2", "n", "6 * 7")).take("")
                .save(folder);
        try (Replayer replayer = Replayer.ofModule(folder.resolve("Bank.tla"))) {
            assertThat(replayer.replay(run).verdict().word()).isEqualTo("ok");
            assertThat(replayer.replay(run).events()).isEqualTo(2);
            Files.writeString(run, Files.readString(run).replace("\"n\":42", "\"n\":43"));
            assertThat(replayer.replay(run).verdict().word()).isEqualTo("diverged");
        }
    }

    @Test
    void constantArgumentsAndSeveralSuccessorsAreToldApart() throws IOException {
        User user = new User(Targets.of(Targets.counter(folder, """
                Init == x = 0
                Add(n) == x' = x + n
                Any == x' \\in {7, 8}
                Next == Add(1) \\/ Add(2) \\/ Add(1) \\/ Any
                """)));
        assertThat(user.labels()).containsExactly("Add(n = 1)", "Add(n = 2)", "Any", "Any");
        assertThat(user.take("x = 8").value("x")).isEqualTo("8");
    }

    @Test
    void infiniteSetsOfInitialAndNextValuesAskForOne() throws IOException {
        User user = new User(Targets.of(Targets.counter(folder, "Init == x \\in Nat\nNext == x' \\in Nat /\\ x' > x")));
        assertThat(user.view.at("/actions/0/open").asString()).contains("Nat");
        assertThat(user.send("try", "action", "Init", "values", Map.of("x", "-1")).answer.at("/why/text").asString())
                .startsWith("No initial");
        user.send("try", "action", "Init", "values", Map.of("x", "5")).take("");
        assertThat(user.send("try", "action", "Next", "values", Map.of("x'", "x - 1")).answer.at("/why/obstacle/conjunct").asString())
                .isEqualTo("x' > x");
        assertThat(user.send("try", "action", "Next", "values", Map.of("x'", "x + 4")).take("").value("<<x, x'>>")).isEqualTo("<<5, 9>>");
    }

    @Test
    void aSearchSaysUnreachableOnlyIfItHasTriedEverything() throws IOException, InterruptedException {
        User finite = new User(Targets.of(Targets.counter(folder, "Init == x = 0\nNext == x' \\in {(x + 1) % 9, (x + 3) % 9}")));
        assertThat(finite.find("x = 10", 100)).isEqualTo("Impossible from here. It holds in none of 9 states.");
        assertThat(finite.find("x = 10", 3)).startsWith("Unknown");
        assertThat(finite.find("x = 7", 100)).isEqualTo("Found after 3 steps.");
        assertThat(finite.find("x' < x", 100)).isEqualTo("Found after 1 step.");
        assertThat(finite.find("x", 100)).startsWith("Unknown");
        assertThat(bank().find("balance[a1] > 5", 100)).isEqualTo("Found after 1 step.");
    }

    @Test
    void anAnswerNamesItsBoundsAndStartsFromTheUsersState() throws IOException, InterruptedException {
        User user = new User(Targets.of(Targets.counter(folder, "Init == x = 0\nNext == \\E n \\in Nat : n > x /\\ x' = n\nBig == x > 7")));
        assertThat(user.view.get("goals").toString()).contains("Big").doesNotContain("Next");
        assertThat(user.find("Big", 100, "bounds", "Nat <- 0..5")).startsWith("Not found within the bounds. The question is open")
                .contains("Nat <- 0..5", "6 states");
        assertThat(user.find("Big", 100, "bounds", "Nat <- 0..8")).isEqualTo("Found after 1 step.");
        assertThat(user.find("x = 3", 100)).startsWith("Not found within the bounds").contains("cut off at 16");
        assertThat(user.find("x = 9", 100, "bounds", "Nat <- 0..5")).startsWith("Unknown").contains("Step 1", "outside the bounds");
        assertThat(user.find("x = 9", 100, "bounds", "x < 5")).startsWith("Unknown").contains("outside the bounds");
        assertThat(user.find("x = 9 /\\ <<1>>[x] = 1", 100)).contains("domain").doesNotContain("raise");
        for (String bounds : List.of("Net <- 0..5", "Next <- FALSE", "Nat <- x", "Nat <-", "1), (2")) {
            assertThat(user.find("x = 9", 100, "bounds", bounds)).startsWith("Correct the bounds");
        }
    }

    @Test
    void theSameSeedGivesTheSameRun() throws IOException {
        Path module = Targets.counter(folder, "Init == x = 0\nNext == \\E n \\in 1..1000 : x' = x + n");
        List<String> ends = Stream.of(1, 1, 2)
                .map(seed -> new User(Targets.of(module)).send("random", "count", 20, "seed", seed).value("x")).toList();
        assertThat(ends.get(0)).isEqualTo(ends.get(1)).isNotEqualTo(ends.get(2));
    }

    @Test
    void aMoveOfAnOutdatedListIsRefused() throws IOException {
        User user = bank();
        long list = user.view.at("/choices/list").asLong();
        assertThat(user.take("Withdraw a1, 1)").send("take", "index", 0, "list", list).answer.get("error").asString())
                .contains("has changed");
        assertThat(user.send("view").step()).isEqualTo(1);
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(strings = {"JsonDeserialize(\"Io.cfg\")", "Load(\"Io.cfg\")", "IOEnv.PATH", "LET f == ndJsonDeserialize(\"Io.cfg\") IN f",
        "LET Call(Op(_)) == Op(\"Io.cfg\") IN Call(Load)", "LET J == INSTANCE Json IN 1", "IOExec(<<\"true\">>)",
        "JsonSerialize(\"out.json\", <<1>>)", "1) Other == (2", "1) + (2", "Fn[\"Io.cfg\"]", "G[\"Io.cfg\"]",
        "Hidden!Load(\"Io.cfg\")"})
    void anExpressionReachesNoFileOrProgram(String expression) throws IOException {
        Files.writeString(folder.resolve("Inner.tla"), "---- MODULE Inner ----\nEXTENDS Json\nLoad(f) == JsonDeserialize(f)\n====\n");
        Path data = Files.writeString(folder.resolve("data.json"), "[7]");
        User user = new User(Targets.of(Targets.module(folder, """
                ---- MODULE Io ----
                EXTENDS Json, IOUtils
                VARIABLE x
                Hidden == INSTANCE Inner
                Load(f) == JsonDeserialize(f)
                Fn == [f \\in STRING |-> JsonDeserialize(f)]
                G[f \\in STRING] == JsonDeserialize(f)
                Data == Load("%s")
                Init == x = Data
                Next == x' = x
                ====
                """.formatted(data.toString().replace('\\', '/')), "INIT Init NEXT Next")));
        assertThat(user.value("Data[1]")).isEqualTo("7");
        assertThat(user.value(expression.replace("Io.cfg", data.toString().replace('\\', '/'))))
                .containsAnyOf("An expression cannot", "supported only in model checking", "Write one expression");
        assertThat(Path.of("out.json")).doesNotExist();
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(strings = {"\\A a, b, c \\in 1..100000 : a + b + c > 0", "LET RECURSIVE F(_) F(n) == F(n + 1) + 1 IN F(0)",
        "LET RECURSIVE F(_) F(s) == IF Len(s) < 0 THEN s ELSE F(s \\o s) IN F(<<1>>)", "{s \\cup {0} : s \\in SUBSET (1..28)}",
        "LET RECURSIVE F(_) F(n) == IF n < 0 THEN n ELSE F(n * n) IN F(3)"})
    void anExpressionThatRunsAwayIsStopped(String expression) throws IOException {
        StepTarget target = Targets.of(Targets.bank(folder));
        assertThatThrownBy(() -> ExpressionValue.of(expression, target, null, Duration.ofSeconds(1)))
                .isInstanceOfSatisfying(StepException.class, stopped -> assertThat(stopped.isLimit()).as(stopped.getMessage()).isTrue());
        assertThat(ExpressionValue.of("Cardinality(Account)", target, null, Duration.ofSeconds(60)).texts()).containsExactly("2");
    }

    @Test
    void reloadingKeepsTheBranchesThatAreStillValid() throws IOException {
        User user = bank().take("Withdraw a1, 2)").send("back").take("Withdraw a1, 1)").take("Withdraw a1, 1)");
        Path module = folder.resolve("Bank.tla");
        Files.writeString(module, Targets.BANK.replace("balance[a] >= n", "balance[a] >= )"));
        assertThat(user.send("poll").answer.get("broken").asString()).contains("does not parse");
        assertThat(user.value("Solvent")).isEqualTo("FALSE");
        assertThat(user.value("balance[a2]")).contains("while the module does not parse");
        Files.writeString(module, Targets.BANK.replace("balance[a] >= n", "balance[a] = 2"));
        assertThat(user.send("poll").answer.get("message").asString()).contains("Step 2, Withdraw", "is not valid now");
        assertThat(user.answer.get("broken").isNull()).isTrue();
        assertThat(user.value("balance[a1]")).isEqualTo("1");
        assertThat(user.view.get("branches")).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            Up == x < 9 ; Up == x < "9"       ; Step 1, Up, is not valid now: ; "9"
            Up == x < 9 ; Up == x < 1         ; Step 2, Up, is not valid now: ; 1 later step depends
            Up          ; Raise               ; Step 1, Up, is not valid now: ; no action Up
            x = 0       ; x = 1 \\div 0       ; The initial state is not valid ; 5 later steps
            x' = x - 1  ; FALSE               ; Step 2, Down, is not valid    ; does not allow it
            x' \\in {x + 1, x + 2} ; x' = x + 2 ; All your steps are valid  ; Reloaded
            """)
    void anEditThatIsUndoneLosesNoStep(String right, String typo, String message, String reason) throws IOException {
        Path module = Targets.counter(folder, "Init == x = 0\nUp == x < 9 /\\ x' \\in {x + 1, x + 2}\n"
                + "Down == x' = x - 1\nNext == Up \\/ Down");
        String text = Files.readString(module);
        User user = new User(Targets.of(module)).take("Up").take("Down").take("Down").send("go", "step", 1).take("Up").take("Up");
        List<String> branches = user.view.get("branches").findValuesAsString("label");
        String value = user.value("x");

        Files.writeString(module, text.replace(right, typo) + "\n".repeat(50));
        assertThat(user.send("poll").answer.get("message").asString()).contains(message, reason);
        assertThat(user.view.get("invalid").isEmpty()).isEqualTo(message.startsWith("All"));
        Files.writeString(module, text);
        assertThat(user.send("poll").answer.get("message").asString()).contains("All your steps are valid");

        assertThat(user.view.get("branches").findValuesAsString("label")).isEqualTo(branches).hasSize(3);
        assertThat(user.step()).isEqualTo(3);
        assertThat(user.value("x")).isEqualTo(value);
    }

    private Path hiddenTrace() throws IOException {
        Targets.counter(folder, "Init == x \\in {0, 1}\nTick == x < 3 /\\ x' = x + 1\nReset == x >= 2 /\\ x' = 0\nNext == Tick \\/ Reset");
        return Files.writeString(folder.resolve("t.ndjson"), """
                {"format":"synod-trace/1","spec":"Count","constants":{},"observed":[],"hidden":["Tick"]}
                {"n":1,"node":"p","action":"Reset"}
                {"end":true,"events":1}
                """);
    }

    @Test
    void aTraceShowsItsHiddenSteps() throws IOException {
        User user = new User(Targets.trace(hiddenTrace(), folder.resolve("Count.tla"), null));
        assertThat(user.view.at("/run/rows").findValuesAsString("action")).startsWith("Init", "Tick").endsWith("Reset");
        assertThat(user.view.at("/trace/candidates").asInt()).isEqualTo(2);
    }

    @Test
    void aValueThatTheTraceLeavesOpenIsNotDecided() throws IOException {
        StepTarget trace = Targets.trace(hiddenTrace(), folder.resolve("Count.tla"), null);
        BiFunction<String, Integer, ExpressionValue> at = (text, event) -> ExpressionValue.of(text, trace, event, Duration.ofMinutes(1));
        assertThat(at.apply("x", 0).isDecided()).isFalse();
        assertThat(at.apply("x", 0).texts()).containsExactlyInAnyOrder("0", "1");
        assertThat(at.apply("x < 2", 0).isDecided()).isTrue();
        assertThat(at.apply("x", 1).texts()).containsExactly("0");
        assertThat(at.apply("x - x'", 1).isDecided()).isFalse();
        assertThatThrownBy(() -> at.apply("x", 2)).hasMessageContaining("no state after event 2");
    }

    @Test
    void aValueIsNotDecidedWhereTheSearchHasLostStates() throws IOException {
        Path module = Targets.counter(folder, """
                Init == x = 0
                Put == x' = 1 \\/ \\E k \\in Nat : x' = k
                Draw == x' \\in Nat
                Next == Put \\/ Draw""");
        Function<Path, ExpressionValue> atTheEnd = run -> ExpressionValue.of("x", Targets.trace(run, module, null), null,
                Duration.ofMinutes(1));
        assertThat(atTheEnd.apply(Files.writeString(folder.resolve("put.txt"), "Put()\n")).isDecided()).isFalse();
        Path unknown = Files.writeString(folder.resolve("draw.txt"), "Draw()\n");
        assertThatThrownBy(() -> atTheEnd.apply(unknown)).hasMessageContaining("verdict is unknown");
        assertThatThrownBy(() -> ExpressionValue.of("1'", null, null, Duration.ofMinutes(1))).hasMessageContaining("needs a state");
    }

    @Tag("sweep")
    @Test
    void aSearchSendsADroppedMessageAgain() throws InterruptedException {
        User user = new User(Targets.of("synod")).take("TryNewBallot p1 0)").take("SendNextBallot");
        IntStream.range(0, 3).forEach(message -> user.send("drop", "index", 0));
        assertThat(user.find("nextBal.p2 = 0", 1_500)).startsWith("Found after 2 steps");
    }

    @Test
    void aMappedLogAndACounterexampleOfTlcOpen() throws IOException {
        Path module = Targets.counter(folder, "Init == x = 0\nAdd(n) == x' = x + n\nNext == \\E n \\in 1..3 : Add(n)");
        Path printed = Files.writeString(folder.resolve("tlc.out"), """
                State 1: <Initial predicate>
                x = 0

                State 2: <Add line 5, col 11 to line 5, col 20 of module Count>
                x = 3
                """);
        assertThat(new User(Targets.trace(printed, module, null)).send("forward").view.at("/move/label").asString())
                .isEqualTo("Add(n = 3)");
        Path log = Files.writeString(folder.resolve("app.log"), "{\"op\":\"Add\",\"by\":2}\n{\"op\":\"Add\",\"by\":7}\n");
        Path mapping = Files.writeString(folder.resolve("app.json"), """
                {"format":"synod-mapping/1","spec":"Count","action":"/op","arguments":{"Add":{"n":"/by"}}}""");
        User user = new User(StepTarget.of(log.toString(), Targets.options(module, null, mapping, Map.of(), null)));
        assertThat(user.view.at("/trace/divergence/event/n").asInt()).isEqualTo(2);
        assertThat(user.value("x")).isEqualTo("2");
    }

    @Test
    void anOptionThatCannotTakeEffectIsRefused() throws IOException {
        String module = Targets.bank(folder).toString();
        assertThatThrownBy(() -> StepTarget.of(module, Targets.options(null, null, null, Map.of(), "forgets")))
                .hasMessageContaining("applies only to");
        assertThatThrownBy(() -> Targets.of("paxos/chose")).hasMessageContaining("back-off, ");
        Files.writeString(folder.resolve("Bank.cfg"), "CONSTANT Account = {a1} INIT Init NEXT Next INVARIANT Solvant");
        assertThatThrownBy(() -> new Session(Targets.of(module))).hasMessageContaining("Solvant");
    }
}
