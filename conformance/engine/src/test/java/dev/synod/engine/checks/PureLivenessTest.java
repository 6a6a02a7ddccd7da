package dev.synod.engine.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.TemporalFormula;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelLoader;
import dev.synod.engine.model.ModuleSource;
import dev.synod.spec.resolved.Expr;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.IntBinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No finite run violates a formula that counts as pure liveness. The oracle evaluates it in Kleene's logic, with an open future. */
class PureLivenessTest {
    private static final long SEED = Long.getLong("synod.seed", 1);
    private static final int FORMULAS = 1500;
    private static final int FALSE = -1;
    private static final int OPEN = 0;
    private static final int TRUE = 1;
    private static final int STATES = 4;
    /** Each bit of a run is the value of x in one state. */
    private static final int RUNS = 1 << STATES;

    private final Random random = new Random(SEED);

    /** A formula and its value in a run from some state on. The state after the last stands for the whole future. */
    private record Formula(String text, IntBinaryOperator value) {
        int at(int run, int state) {
            return value.applyAsInt(run, state);
        }

        IntStream from(int run, int state) {
            return IntStream.rangeClosed(state, STATES).map(later -> at(run, later));
        }
    }

    /** A goal has leaves of one kind, because {@link PureLiveness} takes one that mentions a variable to be satisfiable. */
    private enum Leaves { ANY, CONSTANTS, VARIABLES }

    private String oneOf(String... forms) {
        return forms[random.nextInt(forms.length)];
    }

    private Formula leaf(Leaves leaves) {
        int bit = random.nextInt(2);
        if (leaves == Leaves.CONSTANTS || (leaves == Leaves.ANY && random.nextInt(4) == 0)) {
            return new Formula(bit == 1 ? oneOf("TRUE", "(1 = 1)") : oneOf("FALSE", "(1 = 2)", "Never(x)"), (_, _) -> 2 * bit - 1);
        }
        return new Formula("(x = " + bit + ")", (run, state) -> state == STATES ? OPEN : ((run >> state) & 1) == bit ? TRUE : FALSE);
    }

    private Formula formula(int depth, Leaves leaves) {
        if (depth == 0 || random.nextInt(8) == 0) {
            return leaf(leaves);
        }
        Leaves ofGoal = leaves != Leaves.ANY ? leaves : random.nextInt(4) == 0 ? Leaves.CONSTANTS : Leaves.VARIABLES;
        Formula one = formula(depth - 1, leaves);
        Formula other = formula(depth - 1, leaves);
        Formula goal = formula(depth - 1, ofGoal);
        return switch (random.nextInt(9)) {
            case 0 -> always(one);
            case 1, 2 -> eventually(goal);
            case 3 -> new Formula("(" + one.text + " ~> " + goal.text + ")", always(or(not(one), eventually(goal))).value);
            case 4 -> not(random.nextBoolean() ? always(goal) : goal);
            case 5 -> or(one, other);
            case 6 -> new Formula("(" + one.text + " /\\ " + other.text + ")", not(or(not(one), not(other))).value);
            case 7 -> new Formula("(" + one.text + " => " + other.text + ")", or(not(one), other).value);
            default -> conditional(leaf(leaves), one, other);
        };
    }

    private Formula always(Formula inner) {
        return new Formula(oneOf("[]", "Always", "Forever") + "(" + inner.text + ")",
                (run, state) -> inner.from(run, state).min().orElseThrow());
    }

    private Formula eventually(Formula goal) {
        return new Formula(oneOf("<>", "Eventually", "Await") + "(" + goal.text + ")",
                (run, state) -> goal.from(run, state).max().orElseThrow());
    }

    private static Formula not(Formula inner) {
        return new Formula("(~" + inner.text + ")", (run, state) -> -inner.at(run, state));
    }

    private static Formula or(Formula one, Formula other) {
        return new Formula("(" + one.text + " \\/ " + other.text + ")", (run, state) -> Math.max(one.at(run, state), other.at(run, state)));
    }

    private static Formula conditional(Formula condition, Formula then, Formula otherwise) {
        return new Formula("(IF " + condition.text + " THEN " + then.text + " ELSE " + otherwise.text + ")",
                (run, state) -> switch (condition.at(run, state)) {
                    case TRUE -> then.at(run, state);
                    case FALSE -> otherwise.at(run, state);
                    default -> then.at(run, state) == otherwise.at(run, state) ? then.at(run, state) : OPEN;
                });
    }

    @Test
    void noFiniteRunViolatesIt(@TempDir Path folder) throws IOException {
        List<Formula> formulas = Stream.generate(() -> formula(3, Leaves.ANY)).limit(FORMULAS).toList();
        Path module = Files.writeString(folder.resolve("Forms.tla"), """
                ---- MODULE Forms ----
                VARIABLE x
                Never(v) == FALSE
                Always(F) == []F
                Forever(F) == LET G == F IN Always(G)
                Eventually(F) == <>F
                Await(F) == LET G(unused) == F IN <>G(0)
                %s
                ====
                """.formatted(IntStream.range(0, FORMULAS).mapToObj(index -> "P" + index + " == " + formulas.get(index).text)
                .collect(Collectors.joining("\n"))));
        Engine engine = ModelLoader.of(ModuleSource.of(module, List.of()), LoadRequest.NO_CONFIGURATION).engine();
        int excused = 0;
        for (int index = 0; index < FORMULAS; index++) {
            Formula formula = formulas.get(index);
            Expr property = Model.formula(engine, "P" + index);
            TemporalFormula divided = TemporalFormula.of(property, engine, new Evaluator(engine));
            boolean restIsLiveness = divided.rest().stream().allMatch(rest -> PureLiveness.is(rest.withArguments()));
            if (PureLiveness.is(property) || (restIsLiveness && divided.parts().isEmpty())) {
                excused++;
                assertThat(IntStream.range(0, RUNS).map(run -> formula.at(run, 0))).as("seed %d: %s", SEED, formula.text)
                        .doesNotContain(FALSE);
                assertThat(restIsLiveness).as("seed %d: the parts of %s are liveness too", SEED, formula.text).isTrue();
            }
        }
        assertThat(excused).as("seed %d: formulas that count as liveness", SEED).isGreaterThan(FORMULAS / 5);
    }
}
