package dev.synod.engine.compile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.library.Operator;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each expression hides one of its inputs somewhere. A remembered value must be the evaluated one in every state. */
class MemoTest {
    private static final List<String> EXPRESSIONS = """
            {n + x : n \\in S}
            [p \\in 1..2 |-> {n + f[p] : n \\in S}]
            [p \\in 1..2 |-> {n + f[p] + f[3 - p] : n \\in S}]
            [p \\in 1..2 |-> {f[p] - f[n] : n \\in S}]
            [p \\in 1..2 |-> {n + At(p) + p : n \\in S}]
            [p \\in 1..3 |-> \\E n \\in S : n = 1 \\/ Of(f, p) = n]
            [p \\in 1..2 |-> {Of(f, n) + p : n \\in S}]
            LET k == x + 1 IN {n * k : n \\in S}
            LET Add(n) == n + x IN {Add(n) : n \\in S}
            Map(LAMBDA n : n + f[1], S)
            Sum(S, x)
            LET RECURSIVE Down(_) Down(n) == IF n = 0 THEN x ELSE Down(n - 1) + f[2] IN {Down(n) : n \\in S}
            LET g[n \\in 0..2] == IF n = 0 THEN x ELSE CHOOSE m \\in 0..9 : m > g[n - 1] IN {g[n] : n \\in S}
            {Steps[n] : n \\in S}
            [f EXCEPT ![1] = {@ + n : n \\in S}]
            <<{n + x : n \\in S}', {n + x' : n \\in S}>>
            LET near == {n + x : n \\in S} IN <<near, near'>>
            {n \\in S : ENABLED (x = n /\\ x' = n)}
            {n \\in S : UNCHANGED f[n]}
            <<S \\subseteq 1..x, f \\in [1..2 -> S]>>
            {{ToString(T) : n \\in S} : T \\in {IF x = 0 THEN 1..2 ELSE {1, 2}}}
            {Large(n, m) : n \\in S, m \\in {x, f[1]}}
            {LET Near(k) == Large(k, m) IN Near(n) : n \\in S, m \\in {x}}
            {Twice(LAMBDA k : Large(k, m), n) : n \\in S, m \\in {x'}}
            {Large(n, 1 \\div m) : n \\in S, m \\in {x}}
            """.lines().toList();
    private static final String MODULE = """
            ---- MODULE M ----
            EXTENDS Integers, TLC
            VARIABLES x, f, S
            Init == x \\in 0..1 /\\ f \\in [1..2 -> 0..1] /\\ S \\in SUBSET (1..2)
            At(p) == f[p]
            Of(g, p) == g[p]
            Map(Op(_), T) == {Op(n) : n \\in T}
            RECURSIVE Sum(_, _)
            Sum(T, rest) == IF T = {} THEN rest + f[1] ELSE LET n == CHOOSE m \\in T : TRUE IN n + Sum(T \\ {n}, rest)
            Steps[n \\in 0..2] == IF n = 0 THEN x ELSE CHOOSE m \\in 0..9 : m > Steps[n - 1] + f[1]
            Large(p, q) == LET h[i \\in Nat] == IF i = 0 THEN p ELSE h[i - 1] + i IN IF p = 1 THEN h[2] ELSE (h[q] * h[1] + p + q) %% 5
            Twice(Op(_), n) == <<Op(Op(n))>>
            Helped == LET Both(n) == <<Large(n, 1), Large(n, 2)>> IN [n \\in S |-> <<Both(n), x>>]
            Counter(n) == n
            Counted == {Counter(n) : n \\in S}
            Chosen == CHOOSE n \\in S : TRUE
            %s====
            """;

    @TempDir
    private Path folder;
    private Engine engine;
    private Evaluator remembering;
    private final List<State> states = new ArrayList<>();
    private int calls;

    @BeforeEach
    void load() throws IOException {
        ResolvedSpec spec = ResolvedReader.read(Files.writeString(folder.resolve("M.tla"), MODULE.formatted(IntStream
                .range(0, EXPRESSIONS.size()).mapToObj(i -> "E" + i + " == " + EXPRESSIONS.get(i) + "\n").collect(Collectors.joining()))),
                List.of(), Overrides.NONE, false);
        Operator counter = arguments -> IntValue.of(++calls);
        engine = new Engine(spec, Map.of(), new Atoms(spec.words()), source -> source.name().equals("Counter") ? counter : null);
        remembering = new Evaluator(engine);
        remembering.watch().alwaysRemember();
        remembering.initialStates(List.of(new Context.Item(body("Init"), engine.top())), engine.unknown(), state -> !states.add(state));
    }

    private Expr body(String name) {
        return engine.spec().definition(name).orElseThrow().body();
    }

    private Value value(Evaluator evaluator, String name, State from, State to) {
        return evaluator.value(body(name), engine.top(), from, to);
    }

    private Object answer(Evaluator evaluator, String name, State from, State to) {
        try {
            return value(evaluator, name, from, to).settled();
        } catch (EvalException e) {
            return "undefined";
        }
    }

    @Test
    void aRememberedValueIsTheEvaluatedOne() {
        Evaluator evaluating = new Evaluator(engine);
        evaluating.watch().watchChoices(true);
        assertThat(states).hasSize(32);
        for (int i = 0; i < EXPRESSIONS.size(); i++) {
            for (State from : states) {
                for (State to : states) {
                    assertThat(answer(remembering, "E" + i, from, to)).as("%s from %s to %s", EXPRESSIONS.get(i), from, to)
                            .isEqualTo(answer(evaluating, "E" + i, from, to));
                }
            }
        }
    }

    @Test
    void aValueIsRememberedAcrossStatesThatDifferElsewhere() {
        List<State> alike = states.stream().filter(state -> state.toString().matches("\\[1, .*\\{1, 2}]")).toList();
        value(remembering, "E0", alike.get(0), alike.get(0));

        assertThat(value(remembering, "E0", alike.get(1), alike.get(1))).isSameAs(value(remembering, "E0", alike.get(2), alike.get(2)));
    }

    @Test
    void aLargeOperatorIsRememberedByItsArguments() {
        List<Value> results = states.stream().filter(state -> state.toString().endsWith("{1}]"))
                .map(state -> FunctionValue.cast(value(remembering, "Helped", state, state)).apply(IntValue.of(1)))
                .map(pair -> FunctionValue.cast(pair).apply(IntValue.of(1))).skip(1).toList();

        assertThat(results).hasSize(7).allSatisfy(result -> assertThat(result).isSameAs(results.get(0)));
    }

    @Test
    void aUsersOperatorInJavaIsAlwaysCalled() {
        State state = states.stream().filter(each -> each.toString().endsWith("{1}]")).findFirst().orElseThrow();

        assertThat(IntStream.range(0, 4).mapToObj(i -> value(remembering, "Counted", state, state).toString()))
                .containsExactly("{1}", "{2}", "{3}", "{4}");
    }

    @Test
    void aWatchedChoiceIsMadeAgain() {
        State state = states.stream().filter(each -> each.toString().endsWith("{1, 2}]")).findFirst().orElseThrow();
        IntStream.range(0, 3).forEach(i -> value(remembering, "Chosen", state, state));
        remembering.watch().watchChoices(true);
        value(remembering, "Chosen", state, state);

        assertThat(remembering.watch().ambiguousChoice()).isNotNull();
    }
}
