package dev.synod.engine.compile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.value.Atoms;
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
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Generated expressions read variables whole and by element, through every kind of binding. Caching must change no value. */
class GeneratedMemoTest {
    private static final long SEED = Long.getLong("synod.seed", 1);
    private static final int EXPRESSIONS = Integer.getInteger("synod.seeds", 150);
    private static final String MODULE = """
            ---- MODULE M ----
            EXTENDS Integers, FiniteSets
            VARIABLES x, f, g
            D == 0..2
            Init == x \\in 0..1 /\\ f \\in [D -> D] /\\ g \\in {[n \\in D |-> n], [n \\in D |-> n %% 2]}
            At(p) == f[p]
            Of(h, p) == h[p]
            Count(P(_)) == Cardinality({n \\in D : P(n)}) %% 3
            RECURSIVE Walk(_, _, _)
            Walk(h, p, n) == IF n = 0 THEN p ELSE Walk(h, h[p], n - 1)
            %s====
            """;
    /** Each is a number in D. E stands for such a number, F for a function on D, and N for a new name that is bound from there on. */
    private static final List<String> FORMS = List.of("F[E]", "F[E]", "At(E)", "Of(F, E)", "((E + 2 * E) % 3)", "Walk(F, E, 2)",
            "(IF E < E THEN E ELSE E)", "(IF \\E N \\in D : E = E THEN 1 ELSE 0)", "(IF \\A N \\in D : E <= E THEN 2 ELSE 0)",
            "Count(LAMBDA N : E < E)", "(Cardinality({N \\in D : E # E}) % 3)", "(CHOOSE N \\in D : E <= E \\/ n = 2)",
            "(LET N == B IN E)", "(LET O(N) == E IN (o(B) + o(B)) % 3)", "[N \\in D |-> E][B]", "[F EXCEPT ![E] = (@ + E) % 3][E]");

    private final Random random = new Random(SEED);
    private int names;

    private String number(int depth, List<String> outside, boolean primed) {
        if (depth == 0 || random.nextInt(8) == 0) {
            String name = outside.get(random.nextInt(outside.size()));
            return random.nextBoolean() ? name : (random.nextInt(3) == 0 ? "g[" : "f[") + name + "]";
        } else if (!primed && random.nextInt(12) == 0) {
            return "(" + number(depth - 1, outside, true) + ")'";
        }
        String name = "n" + names++;
        String form = FORMS.get(random.nextInt(FORMS.size())).replace("\\/ n =", "\\/ " + name + " =").replace("O(N)", "o(N)")
                .replace("o(", "o" + name + "(");
        List<String> inside = outside;
        StringBuilder text = new StringBuilder();
        // B is a number in which the new name is not bound.
        for (String token : form.split("(?<![\\\\A-Za-z])(?=[EFNB]\\b)|(?<=(?<![\\\\A-Za-z])[EFNB]\\b)", -1)) {
            inside = token.equals("N") ? Stream.concat(outside.stream(), Stream.of(name, name)).toList() : inside;
            text.append(switch (token) {
                case "E" -> number(depth - 1, inside, primed || form.contains("Walk") || form.contains("Count"));
                case "B" -> number(depth - 1, outside, true);
                case "F" -> random.nextInt(3) == 0 ? "g" : "f";
                case "N" -> name;
                default -> token;
            });
        }
        return text.toString();
    }

    @Test
    void cachingChangesNoValue(@TempDir Path folder) throws IOException {
        System.out.println("seed " + SEED);
        List<String> texts = Stream.generate(() -> "[p \\in D |-> " + number(3, List.of("p", "p", "x", "1"), false) + "]")
                .limit(EXPRESSIONS).toList();
        ResolvedSpec spec = ResolvedReader.read(Files.writeString(folder.resolve("M.tla"), MODULE.formatted(IntStream.range(0, EXPRESSIONS)
                .mapToObj(i -> "E" + i + " == " + texts.get(i) + "\n").collect(Collectors.joining()))), List.of(), Overrides.NONE, false);
        Engine engine = new Engine(spec, Map.of(), new Atoms(spec.words()), source -> null);
        Evaluator evaluating = new Evaluator(engine);
        evaluating.watch().watchChoices(true);
        List<State> states = new ArrayList<>();
        evaluating.initialStates(List.of(new Context.Item(spec.definition("Init").orElseThrow().body(), engine.top())), engine.unknown(),
                state -> !states.add(state));
        for (int i = 0; i < EXPRESSIONS; i++) {
            // An engine has room for a limited number of caches.
            Engine fresh = new Engine(spec, Map.of(), engine.atoms(), source -> null);
            Evaluator caching = new Evaluator(fresh);
            caching.watch().alwaysRemember();
            Expr expr = spec.definition("E" + i).orElseThrow().body();
            for (State from : states) {
                State to = states.get(random.nextInt(states.size()));
                assertThat(caching.value(expr, fresh.top(), from, to)).as("%s from %s to %s, seed %d", texts.get(i), from, to, SEED)
                        .isEqualTo(evaluating.value(expr, engine.top(), from, to));
            }
        }
    }
}
