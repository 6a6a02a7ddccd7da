package dev.synod.prove.language;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes random theorems over finite domains, each with a random proof that may be wrong. */
final class TheoremGenerator {
    static final String BOX = """
            ---- MODULE Box ----
            EXTENDS Integers
            CONSTANT Size
            VARIABLE v
            Last == Size - 1
            cap[i \\in 0 .. 1] == Size + i
            Sum == v + Size
            Step == v' = v + Size
            Can == ENABLED (v' = Size /\\ v' # v)
            ====
            """;
    static final String PRELUDE = """
            EXTENDS Integers, Sequences, TLAPS
            CONSTANT c
            VARIABLES x, y
            Same(e) == e' = e
            Later(e) == e'
            Try(Test(_), e) == Test(e)
            Twice(Map(_), e) == Map(Map(e))
            Calm(e) == Try(Same, e)
            Inc(e) == e + 1
            Shift(e) == e + x
            Both == x + y
            Moves(e) == x' = e
            Bump(g) == [g EXCEPT ![0] = Later(@)][0]
            tri[i \\in 0 .. 1] == IF i = 0 THEN c ELSE tri[i - 1] + 1
            RECURSIVE Down(_)
            Down(e) == IF e <= 0 THEN y ELSE Down(e - 1)
            A == INSTANCE Box WITH Size <- 1, v <- x
            B == INSTANCE Box WITH Size <- c + 2, v <- y
            J(e) == INSTANCE Box WITH Size <- e, v <- y
            """;
    private static final List<String> DEFINITIONS = List.of("Same", "Later", "Try", "Twice", "Calm", "Inc", "Shift", "Both", "Moves",
            "Bump",
            "tri", "Down", "A!Last", "A!cap", "A!Sum", "A!Step", "A!Can", "B!Last", "B!cap", "B!Sum", "B!Step", "J!Last", "J!Sum");
    /**
     * The grammar. {@code <N>}, {@code <P>}, {@code <S>}, {@code <Q>}, {@code <F>} and {@code <R>} are a number, formula, set of
     * numbers, sequence, function on 0 .. 1 and record. A lower-case letter excludes primes. {@code $} is a new name, which is in scope
     * where a {@code +} follows the letter. Rules that start with {@code '} have primes.
     */
    private static final Map<Character, List<String>> RULES = Map.of(
            'N', List.of("<N> + <N>", "<N> - <N>", "<N> * 2", "<N> % 2", "<N> \\div 2", "-<N>", "IF <P> THEN <N> ELSE <N>", "Inc(<N>)",
                    "Shift(<N>)", "Both", "<F>[<N> % 2]", "<R>.a", "<R>.b", "Len(<Q>)", "Head(Append(<Q>, <N>))", "tri[<N> % 2]",
                    "Down(<n> % 2)", "A!Last", "B!Last", "A!cap[1]", "B!cap[0]", "A!Sum", "B!Sum", "J(c + 1)!Last", "J(2)!Sum",
                    "LET $ == <n> IN <N+>", "LET $(o$) == o$ + <n> IN $(<N>)", "Twice(LAMBDA $ : <n+>, <n>)", "Twice(Inc, <N>)",
                    "LET $[i$ \\in 0 .. 1] == IF i$ = 0 THEN <n> ELSE $[0] + 1 IN $[1]", "CHOOSE $ \\in {<N>} : TRUE",
                    "CASE x = 0 -> <N> [] x # 0 -> <N>", "CASE <P> -> <N> [] OTHER -> <N>", "<<<N>, <N>>>[2]",
                    "[$ \\in 0 .. 1, o$ \\in {2} |-> <N+> + o$][1, 2]", "[<<$, o$>> \\in {<<1, 2>>} |-> <N+> - o$][<<1, 2>>]",
                    "'<n>'", "'Later(<n>)", "'Bump(<f>)", "'Try(LAMBDA $ : $' + <n+>, <n>)", "'[<r> EXCEPT !.a = @'].a"),
            'P', List.of("<N> = <N>", "<N> < <N>", "<N> >= <N>", "<N> \\in <S>", "<S> \\subseteq <S>", "<S> = <S>", "<Q> = <Q>",
            "<F> = <F>",
                    "<R> = <R>", "~<P>", "<P> /\\ <P>", "<P> \\/ <P>", "<P> => <P>", "<P> <=> <P>", "<P> = <P>", "\\A $ \\in <S> : <P+>",
                    "\\E $ \\in <S> : <P+>", "\\A $ \\in <S> : \\E o$ \\in <S+> : o$ = <N+>", "<F> \\in [0 .. 1 -> <S>]",
                    "<Q> \\in Seq(<S>)",
                    "<R> \\in [a : <S>, b : <S>]", "<<<N>, <N>>> \\in <S> \\X <S>", "<S> \\in SUBSET <S>", "<N> \\in Nat",
                    "\\E <<$, o$>> \\in <S> \\X <S> : o$ < <N+>", "IF <P> THEN <P> ELSE <P>", "A!Can",
                    "ENABLED (x' = <n> /\\ y' = y /\\ <p>')",
                    "ENABLED <<Moves(<n>) /\\ y' = y>>_x", "'<p>'", "'Same(<n>)", "'Calm(<n>)", "'Try(Same, <n>)", "'UNCHANGED <n>",
                    "'Moves(<N>)",
                    "'A!Step", "'B!Step", "'[<P>]_<<x, c>>", "'<<<P>>>_Both"),
            'S', List.of("{<N>, <N>}", "<N> .. <N>", "<S> \\cup <S>", "<S> \\cap <S>", "<S> \\ <S>", "{$ \\in <S> : <P+>}",
                    "{<N+> : $ \\in <S>}", "UNION {<S>, <S>}", "UNION {<S+> : $ \\in <S>}", "DOMAIN <Q>", "IF <P> THEN <S> ELSE <S>",
                    "'<s>'"),
            'Q', List.of("<<<N>, <N>>>", "Append(<Q>, <N>)", "<Q> \\o <Q>", "Tail(Append(<Q>, <N>))", "SubSeq(<Q> \\o <<1, 0>>, 1 + c, 2)",
                    "[$ \\in 1 .. <N> |-> <N+>]", "SelectSeq(<Q>, LAMBDA $ : <p+>)", "[Append(<Q>, 0) EXCEPT ![1] = <N>]", "'<q>'"),
            'F', List.of("[$ \\in 0 .. 1 |-> <N+>]", "[<F> EXCEPT ![<N>] = <N>]", "[<F> EXCEPT ![0] = @ + <N>, ![1] = <N>]", "'<f>'"),
            'R', List.of("[b |-> <N>, a |-> <N>]", "[<R> EXCEPT !.a = <N>]", "[[k |-> <R>] EXCEPT !.k.b = @ + 1].k", "'<r>'"));
    private static final Map<Character, List<String>> ATOMS = Map.of('N', List.of("0", "1", "2", "x", "y", "c", "x", "y"),
            'P', List.of("x = y", "x = 0", "c < y", "TRUE"), 'S', List.of("{}", "{x}", "0 .. 1", "{c, y}"), 'Q', List.of("<<>>", "<<x>>"),
            'F', List.of("[$ \\in 0 .. 1 |-> x]", "tri"), 'R', List.of("[a |-> x, b |-> c]", "[a |-> 0, b |-> y]"));
    private static final java.util.regex.Pattern SLOT = java.util.regex.Pattern.compile("<([NPSQFRnpsqfr])(\\+?)>");

    private final Random random;
    private int names;

    /**
     * A theorem.
     *
     * @param hypothesis restricts c, x, y, x' and y' to 0 .. 1, or further
     * @param direct     whether its proof is one leaf, so that a counterexample to the leaf is one to the theorem
     */
    record Theorem(String hypothesis, String statement, String proof, boolean direct) {
    }

    TheoremGenerator(long seed) {
        random = new Random(seed);
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String expression(char slot, int depth, List<String> scope) {
        char sort = Character.toUpperCase(slot);
        boolean primes = slot == sort;
        if (depth == 0 && sort == 'N' && !scope.isEmpty() && random.nextBoolean()) {
            return any(scope);
        }
        String rule = any((depth == 0 ? ATOMS : RULES).get(sort).stream().filter(each -> primes || !each.startsWith("'")).toList());
        return "(" + filled(rule.replaceFirst("^'", ""), primes, depth - 1, scope) + ")";
    }

    private String filled(String rule, boolean primes, int depth, List<String> scope) {
        String name = "k" + names++;
        List<String> inner = Stream.concat(scope.stream(), Stream.of(name)).toList();
        return SLOT.matcher(rule.replace("$", name)).replaceAll(slot -> java.util.regex.Matcher.quoteReplacement(expression(
                primes ? slot.group(1).charAt(0) : Character.toLowerCase(slot.group(1).charAt(0)), Math.max(0, depth - random.nextInt(2)),
                slot.group(2).isEmpty() ? scope : inner)));
    }

    private String formula(List<String> scope) {
        return expression('P', 1 + random.nextInt(3), scope);
    }

    Theorem next() {
        boolean pinned = random.nextInt(3) > 0;
        String hypothesis = Stream.of("c", "x", "y", "x'", "y'").map(name -> name + (pinned ? " = " + random.nextInt(2) : " \\in 0 .. 1"))
                .collect(Collectors.joining(" /\\ "));
        boolean hiding = random.nextInt(3) == 0;
        String by = " BY SMT DEF " + DEFINITIONS.stream().filter(name -> name.equals("Inc") || !hiding || random.nextBoolean())
                .collect(Collectors.joining(", "));
        String p = formula(List.of());
        String q = formula(List.of());
        String open = formula(List.of("w"));
        String set = expression('S', 1, List.of());
        String other = random.nextBoolean() ? set : expression('S', 1, List.of());
        String state = expression('n', 2, List.of("w"));
        String number = expression('n', 1, List.of());
        List<List<String>> forms = List.of(List.of(p, ""), List.of(p, ""), List.of("~" + p, ""),
                // Equal values may be exchanged, and constants primed, only where that is valid.
                List.of("x = y => (" + open.replaceAll("\\bw\\b", "x") + " <=> " + open.replaceAll("\\bw\\b", "y") + ")", ""),
                List.of("\\A w \\in {x} : " + state + "' = " + state, ""),
                List.of(p + " => " + q, "<1> HAVE " + (random.nextBoolean() ? p : q) + "\n<1> QED@"),
                List.of("\\A w \\in " + set + " : " + open, "<1> TAKE w \\in " + other + "\n<1> QED@"),
                List.of("\\E w \\in " + set + " : " + open, "<1> USE@\n<1> WITNESS " + number + " \\in " + other + "\n<1> QED@"),
                List.of("\\E w \\in {x} : " + open, "<1> WITNESS x \\in {x}\n<1> QED@"),
                List.of(p, "<1>1. CASE " + q + "\n  BY <1>1#\n<1>2. CASE ~" + q + "\n  BY <1>2#\n<1> QED BY <1>1, <1>2"),
                List.of(p, "<1>1. SUFFICES ASSUME NEW w \\in " + set + ", " + open + " PROVE " + p + "@\n<1> QED BY <1>1#"),
                List.of(p, "<1>1. PICK w \\in " + set + " : " + open + "@\n<1> QED BY <1>1#"),
                List.of(p, "<1>1. ASSUME NEW w \\in " + set + " PROVE " + open + "@\n<1> QED BY <1>1, " + q + "#"),
                List.of(p, "<1> DEFINE D(w) == " + open + "\n<1>1. D(x)@\n<1> HIDE DEF D\n<1>2. D(y) BY <1>1\n<1> QED BY <1>2#, D"),
                List.of(state.replaceAll("\\bw\\b", "x") + "' = " + number,
                        "<1>1. " + state.replaceAll("\\bw\\b", "x") + " = " + number + "@\n<1> QED BY <1>1, PTL"));
        List<String> form = forms.get(random.nextInt(forms.size()));
        String definitions = by.substring(" BY SMT".length());
        String proof = form.get(1).replace("USE@", "USE" + definitions).replaceAll("(?<![=(] |\\()@(?=\n|$)", "\n " + by)
                .replaceAll("(?<=[\\d)])#(?=\n|$|,)", definitions);
        return new Theorem(hypothesis, form.get(0), proof.isEmpty() ? by : proof, proof.isEmpty());
    }
}
