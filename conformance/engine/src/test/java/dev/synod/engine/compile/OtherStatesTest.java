package dev.synod.engine.compile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.sany.ResolvedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Arguments, {@code @} and the variables of instances mean the right thing in the states that ENABLED and composition introduce. */
class OtherStatesTest {
    /** Each line has an expression and its value over the step from x = 3 to x = 5. */
    private static final List<String[]> ROWS = """
            <<Can(x' = 9, 2), Can(x' = 5 /\\ x' = 9, 2)>> ==> <<TRUE, FALSE>>
            LET RECURSIVE R(_, _) R(A, n) == IF n = 0 THEN <<A, ENABLED A>> ELSE R(A, n - 1) IN R(x' = 9, 2) ==> <<FALSE, TRUE>>
            Apply(LAMBDA A : ENABLED A, x' = 9, 2) ==> TRUE
            \\A k \\in 1..3 : LET m == k + x IN Can(x' = m /\\ x' > x, k) ==> TRUE
            [<<x'>> EXCEPT ![1] = <<@, ENABLED (x' = 9 /\\ @ = 9)>>] ==> <<<<5, TRUE>>>>
            LET RECURSIVE R(_) R(n) == IF n = 0 THEN TRUE ELSE ENABLED (x' = n /\\ R(n - 1)) IN R(9) ==> TRUE
            <<Times(x' = x + 1, 2), Times(x' = x + 1, 3)>> ==> <<TRUE, FALSE>>
            [n \\in 1..2 |-> Wrap(LAMBDA z : z + x, 5 * n)] ==> <<18, 58>>
            <<Wrap(LAMBDA z : z + x, 7), Wrap(LAMBDA z : z + x', 7)>> ==> <<31, 33>>
            Ignored ==> 0
            <<Shifted!Twice, Five!Twice>> ==> <<TRUE, FALSE>>
            <<Shifted!CanTwice, Five!CanTwice>> ==> <<TRUE, TRUE>>
            <<Shifted!Later(6), Five!Later(6), Five!Later(5)>> ==> <<TRUE, TRUE, FALSE>>
            <<Five!Reaches(3, 8), Five!Reaches(3, 9)>> ==> <<TRUE, FALSE>>
            Seq({n \\in Nat : FALSE}) = {<<>>} ==> unknown
            """.lines().map(line -> line.split(" ==> ")).toList();

    private static Engine engine;

    @BeforeAll
    static void load(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("Inner.tla"), """
                ---- MODULE Inner ----
                EXTENDS Integers
                VARIABLE w
                Inc == w' = w + 1
                Twice == Inc \\cdot Inc
                CanTwice == ENABLED Twice
                Later(n) == ENABLED (Inc /\\ (ENABLED (w = n /\\ w' = 0))')
                RECURSIVE Often(_)
                Often(n) == IF n = 1 THEN Inc ELSE Inc \\cdot Often(n - 1)
                Reaches(n, end) == ENABLED (Often(n) /\\ w' = end)
                ====
                """);
        ResolvedSpec spec = ResolvedReader.read(Files.writeString(folder.resolve("M.tla"), """
                ---- MODULE M ----
                EXTENDS Integers, Sequences
                VARIABLE x
                Shifted == INSTANCE Inner WITH w <- x + 2
                Five == INSTANCE Inner WITH w <- 5
                RECURSIVE Can(_, _), Apply(_, _, _), Times(_, _), Wrap(_, _), Ignore(_, _)
                Can(A, n) == IF n = 0 THEN ENABLED A ELSE Can(A, n - 1)
                Apply(Op(_), A, n) == IF n = 0 THEN Op(A) ELSE Apply(Op, A, n - 1)
                Times(A, n) == IF n = 1 THEN A ELSE A \\cdot Times(A, n - 1)
                Wrap(Op(_), n) == IF n = 0 THEN Op(0) ELSE Wrap(LAMBDA z : Op(z) + n, n - 1)
                Ignore(a, n) == IF n = 0 THEN 0 ELSE Ignore(a, n - 1)
                Ignored == Ignore(x, 2)
                Next == \\E n \\in 1..2 : Times(x' \\in {x + 1, x + 10}, n) /\\ x' # 13
                %s====
                """.formatted(IntStream.range(0, ROWS.size()).mapToObj(i -> "E" + i + " == " + ROWS.get(i)[0] + "\n")
                .collect(Collectors.joining()))), List.of(), Overrides.NONE, false);
        engine = new Engine(spec, Map.of(), new Atoms(spec.words()), definition -> null);
    }

    private static State state(int x) {
        return new State(new Value[] {IntValue.of(x)});
    }

    private static Expr body(String name) {
        return engine.spec().definition(name).orElseThrow().body();
    }

    private static String value(Evaluator evaluator, String name, int now, int next) {
        try {
            return evaluator.value(body(name), engine.top(), state(now), state(next)).toString();
        } catch (EvalException e) {
            return "unknown";
        }
    }

    @Test
    void eachExpressionHasItsValueWhateverWasEvaluatedBefore() {
        Evaluator evaluator = new Evaluator(engine);
        evaluator.watch().alwaysRemember();
        SoftAssertions all = new SoftAssertions();
        for (int i = 0; i < ROWS.size(); i++) {
            value(evaluator, "E" + i, 4, 5);
            value(evaluator, "E" + i, 3, 9);
            all.assertThat(value(evaluator, "E" + i, 3, 5)).as(ROWS.get(i)[0]).isEqualTo(ROWS.get(i)[1]);
        }
        all.assertAll();
    }

    @Test
    void aRecursiveCompositionHasAllItsSuccessors() {
        List<State> found = new ArrayList<>();
        new Evaluator(engine).nextStates(List.of(new Context.Item(body("Next"), engine.top())), state(3), engine.unknown(),
                next -> !found.add(next));

        assertThat(found).containsOnly(state(4), state(5), state(14), state(23));
    }
}
