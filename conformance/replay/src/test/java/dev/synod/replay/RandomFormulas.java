package dev.synod.replay;

import dev.synod.spec.Binding;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.Formula.Apply;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.Formula.Field;
import dev.synod.spec.Operator;
import dev.synod.spec.Origin;
import dev.synod.spec.Parameter;
import dev.synod.spec.Unit;
import dev.synod.trace.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Expressions of TLA+ by chance: over all operators of the language and of the standard modules, mostly of fitting types, and now
 * and then not. Actions too, in the forms in which people write them. They are made as trees, since to parse one takes longer than
 * all that is done with it.
 */
final class RandomFormulas {
    /** What an expression should be; a type of TLA+ there is none. */
    enum Kind { INT, BOOL, STR, SET, SEQ, FUN, REC, PAIR, BAG }

    /** @param of the elements, or arguments and values */
    record Type(Kind kind, Type... of) {}

    /** A name that is known; one that speaks of the next state may not be primed. */
    private record Name(Supplier<Formula> formula, Type type, boolean ofStep) {}

    private static final Type INT = new Type(Kind.INT);
    private static final Type BOOL = new Type(Kind.BOOL);
    private static final Type STR = new Type(Kind.STR);
    private static final Type INTS = set(INT);
    private static final Type REC = new Type(Kind.REC);
    /** How often something stands where another type is expected. */
    private static final double MISFITS = 0.02;
    /** Where TLC's integers end, and where a square no longer fits. */
    private static final List<Integer> EDGES = List.of(Integer.MAX_VALUE, Integer.MAX_VALUE - 1, 1 << 30, 46_341, 65_536);

    /** The variables of the module, in which the expressions stand. */
    static final Map<String, Type> VARIABLES = new LinkedHashMap<>();

    static {
        VARIABLES.put("vn", INT);
        VARIABLES.put("vs", INTS);
        VARIABLES.put("vq", seq(INT));
        VARIABLES.put("vf", fun(STR, INT));
        VARIABLES.put("vr", REC);
        VARIABLES.put("vm", set(REC));
        VARIABLES.put("vg", fun(STR, seq(REC)));
    }

    /** What the expressions may use, besides the standard modules. TLC knows only those literals that a module has when it is loaded. */
    static final String PRELUDE = """
            Literals == <<TRUE, FALSE, BOOLEAN, STRING>>
            Twice(F(_), x) == F(F(x))
            Plus(x, y) == x + y
            RECURSIVE Sum(_)
            Sum(S) == IF S = {} THEN 0 ELSE LET x == CHOOSE x \\in S : TRUE IN x + Sum(S \\ {x})
            Fold(F(_, _), x, S) == LET f[T \\in SUBSET S] == IF T = {} THEN x ELSE LET y == CHOOSE y \\in T : TRUE IN F(f[T \\ {y}], y) IN f[S]
            RECURSIVE FoldSeq(_, _, _)
            FoldSeq(F(_, _), x, s) == IF s = << >> THEN x ELSE FoldSeq(F, F(x, s[1]), Tail(s))
            RECURSIVE Even(_), Odd(_)
            Even(n) == n = 0 \\/ (n > 0 /\\ Odd(n - 1))
            Odd(n) == n > 0 /\\ Even(n - 1)
            Factorial[n \\in Nat] == IF n = 0 THEN 1 ELSE n * Factorial[n - 1]
            a ** b == [x \\in DOMAIN a \\cap DOMAIN b |-> <<a[x], b[x]>>]
            In(c, v) == INSTANCE Inner
            Machine == INSTANCE Counter WITH w <- vn
            All == <<vn, vs, vq, vf, vr, vm, vg>>
            Put(x, e) == x' = e
            Among(x, S) == x' \\in S
            Keep(x) == UNCHANGED x
            Either(A, B) == A \\/ B
            RECURSIVE Each(_, _)
            Each(A(_), S) == S # {} /\\ LET x == CHOOSE x \\in S : \\A y \\in S : x \\leq y IN (A(x) \\/ Each(A, S \\ {x}))
            """;
    /** The modules that they instantiate. */
    static final Map<String, String> MODULES = Map.of("Inner", """
            ---- MODULE Inner ----
            EXTENDS Integers
            CONSTANTS c, v
            Shifted(i) == i + c
            Same == v = c
            Pairs(S) == {<<x, c>> : x \\in S}
            ====
            """, "Counter", """
            ---- MODULE Counter ----
            EXTENDS Integers
            VARIABLE w
            Up(k) == w' = w + k
            Next == w < 3 /\\ Up(1)
            Can == ENABLED Next
            ====
            """);

    private final Random random;
    private final Set<Formula> misfits = Collections.newSetFromMap(new IdentityHashMap<>());
    private int names;
    /** Whether an expression may speak of the next state. */
    private boolean steps;

    RandomFormulas(long seed) {
        random = new Random(seed);
    }

    // Trees

    static Formula apply(Operator operator, Formula... arguments) {
        return new Apply(operator, List.of(arguments), Origin.NONE);
    }

    private static Formula use(String name, Formula... arguments) {
        return apply(new Operator.Defined(name), arguments);
    }

    private static Formula number(long value) {
        Formula magnitude = new Formula.Numeral(BigInteger.valueOf(Math.abs(value)), Origin.NONE);
        return value < 0 ? use("-.", magnitude) : magnitude;
    }

    private static Formula text(String value) {
        return new Formula.Text(value, Origin.NONE);
    }

    private static Formula variable(String name) {
        return apply(new Operator.Declared(Operator.Declaration.VARIABLE, name));
    }

    private static Formula prime(Formula of) {
        return apply(Builtin.PRIME, of);
    }

    private static Formula bind(Binder binder, Formula body, Binding... bindings) {
        return new Formula.Bind(binder, List.of(bindings), body, Origin.NONE);
    }

    private static Binding binding(Formula set, Name... names) {
        return new Binding(List.of(names).stream().map(RandomFormulas::name).toList(), false, Optional.of(set));
    }

    /** Binds both names at once, to the parts of a pair. */
    private static Binding tuple(Formula set, Name first, Name second) {
        return new Binding(List.of(name(first), name(second)), true, Optional.of(set));
    }

    private static Formula operator(String name) {
        return new Formula.OperatorArgument(new Operator.Defined(name), Origin.NONE);
    }

    private static String name(Name name) {
        return ((Apply) name.formula.get()).operator().symbol();
    }

    private static Formula function(Formula function, Formula... arguments) {
        return new Formula.FunctionApply(function, List.of(arguments), Origin.NONE);
    }

    private static Formula except(Formula function, Formula.Update... updates) {
        return new Formula.Except(function, List.of(updates), Origin.NONE);
    }

    private static Formula.Update update(Formula value, Formula... path) {
        return new Formula.Update(List.of(path), value, Origin.NONE);
    }

    private static Formula lambda(Formula body, Name... names) {
        return new Formula.Lambda(List.of(names).stream().map(n -> new Parameter(name(n), 0)).toList(), body, Origin.NONE);
    }

    private static Formula let(Unit definition, Formula body) {
        return new Formula.Let(List.of(definition), body, Origin.NONE);
    }

    private static Unit definition(String name, Formula body, Name... parameters) {
        return new Unit.OperatorDefinition(name, List.of(parameters).stream().map(n -> new Parameter(name(n), 0)).toList(), body, false,
                Origin.NONE);
    }

    private static Formula record(Function<String, Formula> value, boolean set) {
        List<Field> fields = List.of(new Field("a", value.apply("a"), Origin.NONE), new Field("b", value.apply("b"), Origin.NONE));
        return set ? new Formula.RecordSet(fields, Origin.NONE) : new Formula.RecordValue(fields, Origin.NONE);
    }

    private static Formula select(Formula record, String field) {
        return new Formula.Select(record, field, Origin.NONE);
    }

    // Types

    private static Type set(Type of) {
        return new Type(Kind.SET, of);
    }

    private static Type seq(Type of) {
        return new Type(Kind.SEQ, of);
    }

    private static Type fun(Type from, Type to) {
        return new Type(Kind.FUN, from, to);
    }

    private static Type pair(Type first, Type second) {
        return new Type(Kind.PAIR, first, second);
    }

    private static Type bag(Type of) {
        return new Type(Kind.BAG, of);
    }

    private boolean chance(double of) {
        return random.nextDouble() < of;
    }

    private Type type(int depth) {
        Kind kind = Kind.values()[random.nextInt(depth <= 0 ? 3 : Kind.values().length)];
        return switch (kind) {
            case SET, SEQ, BAG -> new Type(kind, type(depth - 1));
            case FUN, PAIR -> new Type(kind, type(depth - 2), type(depth - 1));
            default -> new Type(kind);
        };
    }

    private static boolean fits(Type a, Type b) {
        if (a.kind != b.kind) {
            return false;
        }
        for (int i = 0; i < a.of.length; i++) {
            if (!fits(a.of[i], b.of[i])) {
                return false;
            }
        }
        return true;
    }

    // Names

    private List<Name> base() {
        List<Name> names = new ArrayList<>();
        VARIABLES.forEach((name, type) -> {
            names.add(new Name(() -> variable(name), type, false));
            if (steps) {
                names.add(new Name(() -> prime(variable(name)), type, true));
            }
        });
        return names;
    }

    private static List<Name> and(List<Name> known, Name... more) {
        List<Name> all = new ArrayList<>(known);
        all.addAll(List.of(more));
        return all;
    }

    /** An operator may not prime its parameter if that takes the elements of a primed value. */
    private static Name unprimable(Name parameter) {
        return new Name(parameter.formula, parameter.type, true);
    }

    /** A name for a value. */
    private Name fresh(Type type) {
        String name = "x" + names++;
        return new Name(() -> apply(new Operator.Bound(name)), type, false);
    }

    /** A name for an expression. */
    private Name defined(Type type) {
        String name = "d" + names++;
        return new Name(() -> use(name), type, steps);
    }

    // Expressions

    @SafeVarargs
    private <T> T pick(Supplier<? extends T>... ways) {
        return ways[random.nextInt(ways.length)].get();
    }

    /** An expression of any type, over the variables, and if so over those of the next state. */
    Formula expression(int depth, boolean ofStep) {
        begin(ofStep);
        return of(type(2), depth, base());
    }

    private void begin(boolean ofStep) {
        names = 0;
        steps = ofStep;
        misfits.clear();
    }

    /**
     * Counts the operators in the formula that was made last: how often each has arguments of the types that it expects, and how
     * often one of another.
     */
    void count(Formula made, Map<String, long[]> drawn) {
        made.all().forEach(f -> {
            boolean misfit = f.parts().stream().anyMatch(misfits::contains);
            drawn.computeIfAbsent(operator(f), o -> new long[2])[misfit ? 1 : 0]++;
        });
    }

    private static String operator(Formula f) {
        return f instanceof Apply a ? a.operator() instanceof Operator.Bound ? "a bound name" : a.operator().symbol()
                : f instanceof Formula.Bind b ? b.binder().name() + (b.bindings().stream().anyMatch(Binding::tuple) ? " of tuples" : "")
                : f.getClass().getSimpleName();
    }

    private Formula of(Type wanted, int depth, List<Name> known) {
        if (chance(MISFITS)) {
            Type other = type(1);
            if (!fits(other, wanted)) {
                Formula misfit = fitting(other, depth, known);
                misfits.add(misfit);
                return misfit;
            }
        }
        return fitting(wanted, depth, known);
    }

    private Formula misfit(int depth, List<Name> known) {
        Formula misfit = fitting(type(0), depth, known);
        misfits.add(misfit);
        return misfit;
    }

    private Formula fitting(Type t, int depth, List<Name> known) {
        List<Name> fitting = new ArrayList<>();
        for (Name name : known) {
            if (fits(name.type, t)) {
                fitting.add(name);
            }
        }
        if (!fitting.isEmpty() && chance(depth <= 0 ? 0.6 : 0.15)) {
            return fitting.get(random.nextInt(fitting.size())).formula.get();
        } else if (depth <= 0) {
            return small(t);
        }
        int d = depth - 1;
        if (chance(0.25)) {
            return any(t, d, known);
        }
        return switch (t.kind) {
            case INT -> integer(d, known);
            case BOOL -> bool(d, known);
            case STR -> pick(() -> small(t), () -> select(of(REC, d, known), "b"), () -> function(of(REC, d, known), text("b")),
                    () -> chance(0.2) ? binary(t, d, known, "\\o") : small(t));
            case SET -> set(t, d, known);
            case SEQ -> sequence(t, d, known);
            case FUN -> function(t, d, known);
            case REC -> pick(() -> record(f -> of(f.equals("a") ? INT : STR, d, known), false),
                    () -> except(of(t, d, known), update(chance(0.5) ? use("+", at(), of(INT, d, known)) : of(INT, d, known), text("a"))),
                    () -> except(of(t, d, known), update(of(STR, d, known), text("b")), update(of(INT, d, known), text("a"))),
                    () -> use("@@", use(":>", text("a"), of(INT, d, known)), use(":>", text("b"), of(STR, d, known))));
            case PAIR -> chance(0.8) ? apply(Builtin.TUPLE, of(t.of[0], d, known), of(t.of[1], d, known))
                    : ofPairs(Binder.CHOOSE, t, d, known);
            case BAG -> bag(t, d, known);
        };
    }

    /** Pairs of a set of them, for whose parts something holds. */
    private Formula ofPairs(Binder binder, Type pair, int d, List<Name> known) {
        Name x = fresh(pair.of[0]);
        Name y = fresh(pair.of[1]);
        return bind(binder, of(BOOL, d, and(known, x, y)), tuple(of(set(pair), d, known), x, y));
    }

    private static Formula at() {
        return new Formula.At(Origin.NONE);
    }

    /** What may be of any type. */
    private Formula any(Type t, int d, List<Name> known) {
        return pick(
                () -> apply(Builtin.IF, of(BOOL, d, known), of(t, d, known), of(t, d, known)),
                () -> cases(() -> of(t, d, known), d, known),
                () -> {
                    Name x = defined(type(1));
                    return let(definition(name(x), of(x.type, d, known)), of(t, d, and(known, x)));
                },
                () -> called(inside -> of(t, d, inside), d, known),
                () -> {
                    Type from = type(0);
                    return function(of(fun(from, t), d, known), of(from, d, known));
                },
                () -> {
                    Name x = fresh(t);
                    return bind(Binder.CHOOSE, of(BOOL, d, and(known, x)), binding(of(set(t), d, known), x));
                },
                () -> function(of(seq(t), d, known), of(INT, d, known)),
                () -> use("Head", of(seq(t), d, known)),
                () -> select(of(fun(STR, t), d, known), chance(0.5) ? "a" : "b"),
                () -> function(apply(Builtin.TUPLE, of(t, d, known), of(type(0), d, known), of(t, d, known)), number(chance(0.5) ? 1 : 3)),
                () -> applied(t, d, known),
                () -> table(t, d, known),
                () -> function(of(pair(t, INT), d, known), number(1)),
                () -> chance(0.5) ? use("TLCEval", of(t, d, known)) : use("Print", text("a"), of(t, d, known)),
                () -> steps ? prime(state(known, outside -> of(t, d, outside))) : of(t, d, known));
    }

    /** Defines an operator and applies it. Either its body may prime the parameter, or its argument may have primes. */
    private Formula called(Function<List<Name>, Formula> body, int depth, List<Name> known) {
        Name x = fresh(type(1));
        String operator = "Op" + names++;
        boolean primesParameter = chance(0.5);
        Formula argument = primesParameter ? state(known, outside -> of(x.type, depth, outside)) : of(x.type, depth, known);
        return let(definition(operator, body.apply(and(known, primesParameter ? x : unprimable(x))), x), use(operator, argument));
    }

    /** An operator that takes another one. */
    private Formula applied(Type t, int d, List<Name> known) {
        Name x = unprimable(fresh(type(0)));
        Name y = unprimable(fresh(t));
        String f = "F" + names++;
        String operator = "Op" + names++;
        Formula once = apply(new Operator.Bound(f), x.formula.get(), of(t, d, and(known, x)));
        Formula body = chance(0.5) ? once : apply(new Operator.Bound(f), of(x.type, d, and(known, x)), once);
        Name z = unprimable(fresh(x.type));
        return let(new Unit.OperatorDefinition(operator, List.of(new Parameter(f, 2), new Parameter(name(x), 0)), body, false, Origin.NONE),
                use(operator, lambda(of(t, d, and(known, z, y)), z, y), of(x.type, d, known)));
    }

    /** A function that is defined by name, of one argument or several, and of what it is for others. */
    private Formula table(Type t, int d, List<Name> known) {
        String f = "f" + names++;
        Name i = fresh(INT);
        Name x = fresh(type(0));
        Name y = fresh(x.type);
        Formula where = apply(Builtin.SET, small(x.type), small(x.type));
        boolean tuple = chance(0.3);
        Binding more = tuple ? tuple(apply(Builtin.PRODUCT, where, where), x, y) : binding(where, x, y);
        Formula less = use("-", i.formula.get(), number(1));
        Formula self = apply(new Operator.Bound(f));
        Formula rest = tuple ? function(self, less, apply(Builtin.TUPLE, y.formula.get(), x.formula.get()))
                : function(self, less, y.formula.get(), x.formula.get());
        Formula body = apply(Builtin.IF, use("\\leq", i.formula.get(), number(0)), of(t, d, and(known, x, y)),
                chance(0.5) ? rest : apply(Builtin.IF, of(BOOL, d, and(known, i, x)), rest, of(t, d, and(known, i, y))));
        Formula end = where.parts().get(random.nextInt(2));
        return let(new Unit.FunctionDefinition(f, List.of(binding(use("..", number(0), number(2)), i), more), body, false, Origin.NONE),
                tuple ? function(use(f), number(random.nextInt(4)), apply(Builtin.TUPLE, end, end))
                        : function(use(f), number(random.nextInt(4)), end, end));
    }

    private Formula cases(Supplier<Formula> value, int d, List<Name> known) {
        List<Formula.Arm> arms = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            arms.add(new Formula.Arm(Optional.of(of(BOOL, d, known)), value.get(), Origin.NONE));
        }
        if (chance(0.7)) {
            arms.add(new Formula.Arm(Optional.empty(), value.get(), Origin.NONE));
        }
        return new Formula.Case(arms, Origin.NONE);
    }

    /** What speaks of one state only. */
    private Formula state(List<Name> known, Function<List<Name>, Formula> made) {
        boolean before = steps;
        steps = false;
        try {
            return made.apply(known.stream().filter(n -> !n.ofStep).toList());
        } finally {
            steps = before;
        }
    }

    private Formula integer(int d, List<Name> known) {
        return pick(() -> small(INT), () -> binary(INT, d, known, "+", "-", "*", "\\div", "%"), () -> binary(INT, d, known, "+", "-"),
                () -> use(chance(0.5) ? "\\div" : "%", of(INT, d, known), number(2 + random.nextInt(3))),
                () -> use("^", of(INT, d, known), number(random.nextInt(4))), () -> use("-.", of(INT, d, known)),
                () -> use("Len", of(seq(type(1)), d, known)), () -> use("Cardinality", of(set(type(1)), d, known)),
                () -> select(of(REC, d, known), "a"), () -> use("BagCardinality", of(bag(type(0)), d, known)),
                () -> {
                    Type e = type(0);
                    return use("CopiesIn", of(e, d, known), of(bag(e), d, known));
                },
                () -> {
                    Name k = fresh(INT);
                    String f = "f" + names++;
                    Formula rest = function(apply(new Operator.Bound(f)), use("-", k.formula.get(), number(1)));
                    Formula body = apply(Builtin.IF, apply(Builtin.EQUAL, k.formula.get(), number(0)), of(INT, d, known),
                            use("+", rest, of(INT, d, and(known, k))));
                    return let(new Unit.FunctionDefinition(f, List.of(binding(use("..", number(0), number(4)), k)), body, false,
                            Origin.NONE), function(use(f), number(random.nextInt(5))));
                },
                () -> use("Sum", of(INTS, d, known)),
                () -> use("Fold", chance(0.5) ? operator(chance(0.7) ? "+" : "*") : operator("Plus"), number(1), of(INTS, d, known)),
                () -> {
                    Name x = fresh(INT);
                    Name y = fresh(type(1));
                    return use("FoldSeq", lambda(of(INT, d, and(known, unprimable(x), unprimable(y))), x, y), of(INT, d, known),
                            of(seq(y.type), d, known));
                },
                () -> use("FoldSeq", operator("-"), of(INT, d, known), of(seq(INT), d, known)),
                () -> function(use("Factorial"), chance(0.5) ? number(random.nextInt(14)) : of(INT, d, known)),
                () -> chance(0.3) ? use("Len", of(STR, d, known)) : function(of(REC, d, known), text("a")),
                () -> {
                    Name x = fresh(INT);
                    // F(F(x)) has no level if F primes its argument.
                    return use("Twice", lambda(state(and(known, x), inner -> of(INT, d, inner)), x), of(INT, d, known));
                },
                () -> apply(new Operator.Defined("In!Shifted", List.of(2)), of(INT, d, known), number(0), of(INT, d, known)));
    }

    private Formula binary(Type of, int d, List<Name> known, String... symbols) {
        return use(symbols[random.nextInt(symbols.length)], of(of, d, known), of(of, d, known));
    }

    private Formula binary(Type of, int d, List<Name> known, Builtin... symbols) {
        return binary(of(of, d, known), of(of, d, known), symbols);
    }

    private Formula binary(Formula left, Formula right, Builtin... symbols) {
        return apply(symbols[random.nextInt(symbols.length)], left, right);
    }

    private Formula junction(Builtin operator, Supplier<Formula> part) {
        return apply(operator, IntStream.range(0, chance(0.2) ? 3 : 2).mapToObj(i -> part.get()).toArray(Formula[]::new));
    }

    private Formula bool(int d, List<Name> known) {
        if (steps && chance(0.2)) {
            return pick(() -> apply(Builtin.UNCHANGED, state(known, outside -> of(type(1), d, outside))),
                    () -> apply(Builtin.BOX_ACTION, of(BOOL, d, known), state(known, outside -> of(type(1), d, outside))),
                    () -> apply(Builtin.ANGLE_ACTION, of(BOOL, d, known), state(known, outside -> of(type(1), d, outside))));
        }
        return pick(() -> junction(chance(0.5) ? Builtin.AND : Builtin.OR, () -> of(BOOL, d, known)),
                () -> binary(BOOL, d, known, Builtin.IMPLIES, Builtin.EQUIVALENT), () -> apply(Builtin.NOT, of(BOOL, d, known)),
                () -> binary(type(2), d, known, Builtin.EQUAL, Builtin.UNEQUAL),
                () -> binary(INT, d, known, "<", "\\leq", ">", "\\geq"),
                () -> {
                    Type t = type(1);
                    return apply(chance(0.7) ? Builtin.IN : Builtin.NOT_IN, of(t, d, known), of(set(t), d, known));
                },
                () -> {
                    Type t = type(1);
                    return apply(Builtin.IN, of(t, d, known), endless(t, d, known));
                },
                () -> binary(set(type(1)), d, known, Builtin.SUBSET_OF, Builtin.EQUAL),
                () -> {
                    Type t = type(1);
                    return apply(Builtin.SUBSET_OF, of(set(t), d, known), endless(t, d, known));
                },
                () -> use(chance(0.5) ? "Even" : "Odd", chance(0.5) ? of(INT, d, known) : number(random.nextInt(40))),
                () -> {
                    // A function is a sequence, and a record a function, whichever way it was written.
                    Type t = type(0);
                    Type other = chance(0.5) ? fun(INT, t) : pair(t, t);
                    return apply(Builtin.EQUAL, of(seq(t), d, known), of(other, d, known));
                },
                () -> apply(Builtin.EQUAL, of(REC, d, known), of(fun(STR, INT), d, known)),
                () -> quantified(BOOL, d, known, chance(0.5) ? Binder.FOR_ALL : Binder.EXISTS),
                () -> use("IsFiniteSet", chance(0.5) ? of(set(type(1)), d, known) : endless(type(1), d, known)),
                () -> use("IsABag", of(bag(type(0)), d, known)),
                () -> {
                    Type t = type(0);
                    return use("BagIn", of(t, d, known), of(bag(t), d, known));
                },
                () -> binary(bag(type(0)), d, known, "\\sqsubseteq"),
                () -> apply(new Operator.Defined("In!Same", List.of(2)), of(INT, d, known), of(INT, d, known)),
                () -> apply(new Operator.Defined("Machine!Can", List.of(0))),
                () -> chance(0.5) ? use("Assert", of(BOOL, d, known), text("a")) : use("PrintT", of(type(1), d, known)),
                () -> apply(Builtin.ENABLED, enabled(Math.min(d, 1), known)));
    }

    private Formula enabled(int depth, List<Name> known) {
        boolean before = steps;
        steps = true;
        try {
            return step(depth, known, new ArrayList<>(VARIABLES.keySet()));
        } finally {
            steps = before;
        }
    }

    /** A formula over all values of some names. */
    private Formula quantified(Type t, int d, List<Name> known, Binder binder) {
        List<Name> inside = new ArrayList<>(known);
        List<Binding> bindings = bindings(d, known, inside);
        return bind(binder, of(t, d, inside), bindings.toArray(Binding[]::new));
    }

    /** Binds names in the ways in which that can be written: one or several in a set, a tuple of them, and more than one of these. */
    private List<Binding> bindings(int d, List<Name> known, List<Name> bound) {
        List<Binding> bindings = new ArrayList<>();
        do {
            Name x = fresh(type(1));
            Name y = fresh(x.type);
            bindings.add(pick(() -> binding(of(set(x.type), d, known), x), () -> binding(of(set(x.type), d, known), x, y),
                    () -> tuple(of(set(pair(x.type, y.type)), d, known), x, y)));
            bound.add(x);
            if (bindings.get(bindings.size() - 1).names().size() > 1) {
                bound.add(y);
            }
        } while (bindings.size() < 3 && chance(0.25));
        return bindings;
    }

    /** A set that has too many elements to go through, mostly. */
    private Formula endless(Type t, int d, List<Name> known) {
        if (d > 0 && chance(0.2)) {
            Name x = fresh(t);
            // TLC would go through all of a long interval.
            Formula all = t.kind == Kind.INT ? use(chance(0.5) ? "Nat" : "Int") : endless(t, d - 1, known);
            return pick(() -> binary(all, of(set(t), d - 1, known), Builtin.CUP, Builtin.CAP, Builtin.DIFFERENCE),
                    () -> binary(of(set(t), d - 1, known), all, Builtin.CUP, Builtin.CAP, Builtin.DIFFERENCE),
                    () -> bind(Binder.FILTER, of(BOOL, d - 1, and(known, x)), binding(all, x)));
        }
        return switch (t.kind) {
            case INT -> chance(0.3) ? use("..", few(), number(EDGES.get(random.nextInt(EDGES.size())))) : use(chance(0.5) ? "Nat" : "Int");
            case BOOL -> apply(Builtin.BOOLEAN);
            case STR -> apply(Builtin.STRING);
            case SET -> apply(Builtin.SUBSETS, endless(t.of[0], d, known));
            case SEQ -> use("Seq", chance(0.05) ? misfit(d, known) : endless(t.of[0], d, known));
            case FUN -> apply(Builtin.FUNCTIONS, of(set(t.of[0]), d, known), endless(t.of[1], d, known));
            case REC -> record(f -> f.equals("a") ? use("Int") : apply(Builtin.STRING), true);
            case PAIR -> apply(Builtin.PRODUCT, endless(t.of[0], d, known), endless(t.of[1], d, known));
            case BAG -> apply(Builtin.FUNCTIONS, of(set(t.of[0]), d, known), use("Nat"));
        };
    }

    private Formula set(Type t, int d, List<Name> known) {
        Type e = t.of[0];
        List<Supplier<Formula>> ways = new ArrayList<>(List.of(
                () -> apply(Builtin.SET, some(e, d, known)),
                () -> binary(t, d, known, Builtin.CUP, Builtin.CAP, Builtin.DIFFERENCE),
                () -> apply(Builtin.UNION, of(set(t), d, known)),
                () -> {
                    Name x = fresh(e);
                    return bind(Binder.FILTER, of(BOOL, d, and(known, x)), binding(of(t, d, known), x));
                },
                () -> quantified(e, d, known, Binder.IMAGE),
                () -> {
                    // All that a function of several arguments gives.
                    Name f = defined(fun(t, e));
                    Name x = fresh(t);
                    return let(definition(name(f), quantified(e, d, known, Binder.FUNCTION)), bind(Binder.IMAGE,
                            function(f.formula.get(), x.formula.get()), binding(apply(Builtin.DOMAIN, f.formula.get()), x)));
                },
                () -> apply(Builtin.DOMAIN, chance(0.8) ? of(fun(e, type(0)), d, known) : use("**", of(fun(e, type(0)), d, known),
                        of(fun(e, type(0)), d, known))),
                () -> use("BagToSet", of(bag(e), d, known))));
        switch (e.kind) {
            case INT -> {
                // TLC goes through all numbers of an interval, with nobody to stop it: none is long.
                ways.add(() -> use("..", few(), few()));
                ways.add(() -> use("..", number(Integer.MAX_VALUE - random.nextInt(2)), number(Integer.MAX_VALUE)));
                ways.add(() -> apply(Builtin.DOMAIN, of(seq(type(0)), d, known)));
            }
            case BOOL -> ways.add(() -> apply(Builtin.BOOLEAN));
            case STR -> ways.add(() -> apply(Builtin.DOMAIN, of(REC, d, known)));
            case SEQ -> {
                ways.add(() -> apply(Builtin.PRODUCT, of(set(e.of[0]), d, known), of(set(e.of[0]), d, known), of(set(e.of[0]), d, known)));
                ways.add(() -> apply(Builtin.FUNCTIONS, use("..", number(1), number(random.nextInt(4))), of(set(e.of[0]), d, known)));
            }
            case SET -> ways.add(() -> apply(Builtin.SUBSETS, of(e, d, known)));
            case FUN -> {
                ways.add(() -> apply(Builtin.FUNCTIONS, of(set(e.of[0]), d, known), of(set(e.of[1]), d, known)));
                ways.add(() -> use("Permutations", of(set(e.of[0]), 0, known)));
            }
            case BAG -> ways.add(() -> use("SubBag", of(e, 0, known)));
            case REC -> ways.add(() -> record(f -> of(f.equals("a") ? INTS : set(STR), d, known), true));
            case PAIR -> {
                ways.add(() -> apply(Builtin.PRODUCT, of(set(e.of[0]), d, known), of(set(e.of[1]), d, known)));
                ways.add(() -> ofPairs(Binder.FILTER, e, d, known));
            }
            default -> { }
        }
        return ways.get(chance(0.3) ? ways.size() - 1 : random.nextInt(ways.size())).get();
    }

    private Formula[] some(Type t, int d, List<Name> known) {
        return IntStream.range(0, random.nextInt(4)).mapToObj(i -> of(t, d, known)).toArray(Formula[]::new);
    }

    private Formula sequence(Type t, int d, List<Name> known) {
        Type e = t.of[0];
        return pick(
                () -> apply(Builtin.TUPLE, some(e, d, known)),
                () -> use("Append", of(t, d, known), of(e, d, known)), () -> binary(t, d, known, "\\o"),
                () -> use("Tail", of(t, d, known)), () -> use("SubSeq", of(t, d, known), of(INT, 0, known), of(INT, 0, known)),
                () -> {
                    Name x = fresh(e);
                    return use("SelectSeq", of(t, d, known), lambda(of(BOOL, d, and(known, unprimable(x))), x));
                },
                () -> {
                    Name x = fresh(e);
                    Name y = fresh(e);
                    return use("SortSeq", of(t, d, known), e.kind == Kind.INT ? lambda(use("<", x.formula.get(), y.formula.get()), x, y)
                            : lambda(of(BOOL, 0, and(known, unprimable(x), unprimable(y))), x, y));
                },
                () -> {
                    Name x = fresh(INT);
                    return bind(Binder.FUNCTION, of(e, d, and(known, x)), binding(use("..", number(1), number(random.nextInt(4))), x));
                },
                () -> except(of(t, d, known), update(of(e, d, known), of(INT, d, known))),
                () -> use("@@", use(":>", number(random.nextInt(8) == 0 ? 2 : 1), of(e, d, known)), use(":>", number(2), of(e, d, known))));
    }

    private Formula function(Type t, int d, List<Name> known) {
        return pick(
                () -> {
                    Name x = fresh(t.of[0]);
                    return bind(Binder.FUNCTION, of(t.of[1], d, and(known, x)), binding(of(set(x.type), d, known), x));
                },
                () -> except(of(t, d, known), update(of(t.of[1], d, known), of(t.of[0], d, known))),
                () -> except(of(t, d, known), update(at(), of(t.of[0], d, known)),
                        update(of(t.of[1], d, known), of(t.of[0], d, known))),
                () -> {
                    // f[x][y], and f[x, y].
                    Formula nested = apply(Builtin.TUPLE, of(t, d, known), of(t, d, known));
                    return function(except(nested, update(of(t.of[1], d, known), number(1 + random.nextInt(2)), of(t.of[0], d, known))),
                            number(1));
                },
                () -> {
                    Name x = fresh(t.of[0]);
                    Name i = fresh(INT);
                    Formula from = of(set(x.type), d, known);
                    Formula both = bind(Binder.FUNCTION, of(t.of[1], d, and(known, x, i)), binding(from, x),
                            binding(use("..", number(0), number(2)), i));
                    Formula changed = chance(0.5) ? both : except(both,
                            update(of(t.of[1], d, known), apply(Builtin.TUPLE, of(t.of[0], d, known), number(random.nextInt(3)))));
                    Name y = fresh(t.of[0]);
                    return bind(Binder.FUNCTION, function(changed, y.formula.get(), number(random.nextInt(3))), binding(from, y));
                },
                () -> nested(t, d, known),
                () -> use(":>", of(t.of[0], d, known), of(t.of[1], d, known)), () -> binary(t, d, known, "@@"));
    }

    /** Changes deep in a function, as what becomes of messages on their way mostly is written. */
    private Formula nested(Type t, int d, List<Name> known) {
        Type to = t.of[1];
        Formula x = of(t.of[0], d, known);
        Formula value = switch (to.kind) {
            case INT -> use(chance(0.5) ? "+" : "-", at(), of(INT, d, known));
            case SET -> apply(chance(0.5) ? Builtin.CUP : Builtin.DIFFERENCE, at(), of(to, d, known));
            case SEQ -> pick(() -> use("Append", at(), of(to.of[0], d, known)), () -> use("Tail", at()),
                    () -> use("\\o", of(to, d, known), at()));
            case REC -> except(at(), update(use("+", at(), of(INT, d, known)), text("a")));
            case BOOL -> apply(Builtin.NOT, at());
            default -> apply(Builtin.IF, of(BOOL, d, known), at(), of(to, d, known));
        };
        Formula.Update inside = switch (to.kind) {
            case SEQ -> to.of[0].kind == Kind.REC ? update(use("+", at(), of(INT, d, known)), x, number(1 + random.nextInt(2)), text("a"))
                    : update(of(to.of[0], d, known), x, of(INT, d, known));
            case REC -> update(use("*", at(), of(INT, d, known)), x, text("a"));
            case FUN -> update(of(to.of[1], d, known), x, of(to.of[0], d, known));
            default -> update(at(), of(t.of[0], d, known));
        };
        return chance(0.5) ? except(of(t, d, known), update(value, x)) : except(of(t, d, known), inside, update(value, x));
    }

    private Formula bag(Type t, int d, List<Name> known) {
        return pick(() -> use("SetToBag", of(set(t.of[0]), d, known)), () -> binary(t, d, known, "\\oplus", "\\ominus"),
                () -> use(":>", of(t.of[0], d, known), number(random.nextInt(4))),
                () -> use("BagUnion", chance(0.5) ? of(set(t), d, known) : apply(Builtin.SET, of(t, d, known), of(t, d, known))),
                () -> use("EmptyBag"),
                () -> {
                    Name x = fresh(t.of[0]);
                    return use("BagOfAll", lambda(of(t.of[0], d, and(known, unprimable(x))), x), of(t, d, known));
                });
    }

    private Formula few() {
        if (chance(MISFITS)) {
            Formula misfit = small(STR);
            misfits.add(misfit);
            return misfit;
        }
        return number(random.nextInt(7) - 2);
    }

    private Formula small(Type t) {
        return switch (t.kind) {
            case INT -> chance(0.03) ? number((chance(0.5) ? 1L : -1L) * EDGES.get(random.nextInt(EDGES.size())))
                    : number(random.nextInt(9) < 2 ? -1 - random.nextInt(3) : random.nextInt(5));
            case BOOL -> apply(chance(0.5) ? Builtin.TRUE : Builtin.FALSE);
            case STR -> text(List.of("a", "b", "ab", "").get(random.nextInt(chance(0.1) ? 4 : 3)));
            case SET -> chance(0.3) ? apply(Builtin.SET) : apply(Builtin.SET, small(t.of[0]), small(t.of[0]));
            case SEQ -> chance(0.3) ? apply(Builtin.TUPLE) : apply(Builtin.TUPLE, small(t.of[0]), small(t.of[0]));
            case FUN -> use(":>", small(t.of[0]), small(t.of[1]));
            case REC -> record(f -> small(f.equals("a") ? INT : STR), false);
            case PAIR -> apply(Builtin.TUPLE, small(t.of[0]), small(t.of[1]));
            case BAG -> use(":>", small(t.of[0]), number(1 + random.nextInt(3)));
        };
    }

    // Actions

    /** An action: guards, and what becomes of each variable, in one of many forms. */
    Formula action(int depth) {
        begin(false);
        return step(depth, base(), new ArrayList<>(VARIABLES.keySet()));
    }

    private Formula step(int depth, List<Name> known, List<String> open) {
        if (depth <= 0 || chance(0.4)) {
            return assigned(known, open);
        }
        int d = depth - 1;
        return pick(
                () -> junction(Builtin.OR, () -> step(d, known, open)),
                () -> use("Either", step(d, known, open), step(d, known, open)),
                () -> {
                    List<Name> inside = new ArrayList<>(known);
                    Binding[] bindings = bindings(1, known, inside).toArray(Binding[]::new);
                    return bind(chance(0.5) ? Binder.EXISTS : Binder.FOR_ALL, step(d, inside, open), bindings);
                },
                () -> {
                    Name x = fresh(type(1));
                    return bind(Binder.EXISTS, step(d, and(known, x), open), binding(of(set(x.type), 1, known), x));
                },
                () -> {
                    // Part of what becomes of the variables is said here, and the rest there.
                    int half = random.nextInt(open.size() + 1);
                    List<String> first = open.subList(0, half);
                    List<String> rest = open.subList(chance(0.1) ? 0 : half, open.size());
                    return first.isEmpty() || rest.isEmpty() ? step(d, known, open)
                            : apply(Builtin.AND, step(d, known, first), step(d, known, rest));
                },
                () -> {
                    String operator = "A" + names++;
                    return let(definition(operator, step(d, known, open)), chance(0.5) ? use(operator)
                            : apply(Builtin.OR, use(operator), step(d, known, open)));
                },
                () -> apply(Builtin.IMPLIES, of(BOOL, 1, known), step(d, known, open)),
                () -> use("Each", lambdaStep(d, known, open), of(set(INT), 1, known)),
                () -> apply(Builtin.IF, of(BOOL, 1, known), step(d, known, open), step(d, known, open)),
                () -> cases(() -> step(d, known, open), 1, known),
                () -> {
                    Name x = defined(type(1));
                    return let(definition(name(x), of(x.type, 1, known)), step(d, and(known, x), open));
                },
                () -> called(inside -> step(d, inside, open), 1, known),
                () -> apply(Builtin.AND, of(BOOL, 1, known), step(d, known, open)),
                () -> apply(chance(0.7) ? Builtin.BOX_ACTION : Builtin.ANGLE_ACTION, step(d, known, open), tuple(open)));
    }

    private Formula lambdaStep(int depth, List<Name> known, List<String> open) {
        Name x = fresh(INT);
        return lambda(step(depth, and(known, x), open), x);
    }

    private static Formula tuple(List<String> variables) {
        return apply(Builtin.TUPLE, variables.stream().map(RandomFormulas::variable).toArray(Formula[]::new));
    }

    /** Says of each variable what becomes of it. What is said of the first may stand in what is said of the next. */
    private Formula assigned(List<Name> known, List<String> open) {
        List<Formula> parts = new ArrayList<>();
        List<String> unchanged = new ArrayList<>();
        List<Name> now = new ArrayList<>(known);
        boolean before = steps;
        for (String variable : open) {
            Type type = VARIABLES.get(variable);
            if (chance(0.6)) {
                unchanged.add(variable);
                continue;
            }
            boolean one = chance(0.75);
            Formula value = of(one ? type : set(type), 2, now);
            parts.add(chance(0.2) ? use(one ? "Put" : "Among", variable(variable), value)
                    : variable.equals("vn") && chance(0.1) ? apply(new Operator.Defined("Machine!Up", List.of(0)), of(INT, 1, now))
                    : one && chance(0.03) ? apply(Builtin.EQUAL, value, prime(variable(variable)))
                    : apply(one ? Builtin.EQUAL : Builtin.IN, prime(variable(variable)), value));
            now.add(new Name(() -> prime(variable(variable)), type, true));
        }
        if (unchanged.size() == VARIABLES.size() && chance(0.5)) {
            parts.add(apply(Builtin.UNCHANGED, use("All")));
        } else if (unchanged.size() == 1 || !unchanged.isEmpty() && chance(0.3)) {
            unchanged.forEach(v -> parts.add(pick(() -> apply(Builtin.UNCHANGED, variable(v)), () -> use("Keep", variable(v)),
                    () -> apply(Builtin.EQUAL, prime(variable(v)), variable(v)))));
        } else if (!unchanged.isEmpty()) {
            int half = random.nextInt(unchanged.size());
            List<Formula> all = new ArrayList<>(half == 0 ? List.of() : List.of(tuple(unchanged.subList(0, half))));
            unchanged.subList(half, unchanged.size()).forEach(v -> all.add(variable(v)));
            parts.add(apply(Builtin.UNCHANGED, apply(Builtin.TUPLE, all.toArray(Formula[]::new))));
        }
        if (chance(0.2)) {
            steps = true;
            parts.add(of(BOOL, 1, now));
            steps = before;
        }
        return parts.size() == 1 ? parts.get(0) : apply(Builtin.AND, parts.toArray(Formula[]::new));
    }

    // States

    /** A state, with small values. */
    Map<String, Value> state() {
        Map<String, Value> state = new HashMap<>();
        VARIABLES.forEach((name, type) -> state.put(name, value(type)));
        return state;
    }

    /** A state that differs from another in few variables. */
    Map<String, Value> near(Map<String, Value> state) {
        Map<String, Value> near = new HashMap<>(state);
        VARIABLES.forEach((name, type) -> {
            if (chance(0.2)) {
                near.put(name, value(type));
            }
        });
        return near;
    }

    private Value value(Type t) {
        return switch (t.kind) {
            case INT -> Value.of(random.nextInt(5) - 1L);
            case BOOL -> Value.of(random.nextBoolean());
            case STR -> Value.of(random.nextBoolean() ? "a" : "b");
            case SET -> Value.set(IntStream.range(0, random.nextInt(4)).mapToObj(i -> value(t.of[0])).distinct().toList());
            case SEQ -> Value.tup(IntStream.range(0, random.nextInt(4)).mapToObj(i -> value(t.of[0])).toList());
            case REC -> Value.rec(Map.of("a", value(INT), "b", value(STR)));
            default -> Value.fun(Map.of(Value.of("a"), value(t.of[1]), Value.of("b"), value(t.of[1])));
        };
    }
}
