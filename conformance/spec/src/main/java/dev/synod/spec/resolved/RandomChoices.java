package dev.synod.spec.resolved;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Symbol.Bound;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites TLC's random operators as nondeterminism: {@code x' = RandomElement(S)} becomes {@code x' \in S}.
 *
 * <p>A draw stays as it is, so that evaluating it fails, wherever its possible values are not certain. In particular, TLC may or may not
 * draw again at each use of an argument or of a LET definition, so these are rewritten only if they are used once.
 */
@NullMarked
public final class RandomChoices {
    /** The module of the operators that the result applies, which an evaluator must provide. */
    public static final String MODULE = "random choices";
    /** The prefix of the operator that returns the union of a random operator's values. Without it, the result is the set of them. */
    public static final String MEMBERS = "members of ";
    /** The operator that takes a function to sets of sets, and returns each union of one set for each argument. */
    public static final String UNIONS = "unions";
    /** The operator that takes a function to sets, and returns each function that picks an element of every set. */
    public static final String FUNCTIONS = "functions";

    private static final Set<String> RANDOMIZATION = Set.of("RandomSubset", "RandomSetOfSubsets");
    private static final Set<String> STRICT = Set.of("Naturals", "Integers", "Sequences", "FiniteSets", "TLC");
    private static final int MANY = 2;

    private final Map<Definition, Boolean> drawing = new HashMap<>();
    private final Map<Definition, Definition> rewritten = new HashMap<>();
    private final Set<Definition> usedOnce = new HashSet<>();

    /** Returns whether a definition is one of TLC's random operators, also in a user's copy of its module. */
    public static boolean isRandom(Definition.Source source) {
        return source.module().equals("TLC") ? source.name().equals("RandomElement")
                : source.module().equals("Randomization") && RANDOMIZATION.contains(source.name());
    }

    /** Returns whether a definition is a constant whose value TLC draws once, before a search. */
    public boolean isDrawnOnce(Definition definition) {
        return isConstant(definition) && draws(definition.body());
    }

    private static boolean isConstant(Definition definition) {
        return definition.arity() == 0 && !definition.isNested() && definition.level() == Level.CONSTANT;
    }

    private boolean draws(Expr expr) {
        return expr instanceof Expr.Call call && call.symbol() instanceof Definition used && draws(used)
                || (expr instanceof Expr.Let let ? List.of(let.body()) : expr.parts()).stream().anyMatch(this::draws);
    }

    private boolean draws(Definition definition) {
        Boolean known = drawing.putIfAbsent(definition, false);
        if (known == null) {
            known = isRandom(definition.source()) || !isConstant(definition) && !definition.source().builtIn() && draws(definition.body());
            drawing.put(definition, known);
        }
        return known;
    }

    /** Returns an action or initial predicate that is true wherever some outcome of its draws makes this one true. */
    public Expr formula(Expr expr) {
        Position at = expr.position();
        if (!draws(expr)) {
            return expr;
        } else if (expr instanceof Expr.Op op) {
            return connective(op);
        } else if (expr instanceof Expr.Let let) {
            return new Expr.Let(entered(let), formula(let.body()), at);
        } else if (expr instanceof Expr.Case arms && arms.guards().stream().noneMatch(this::draws)) {
            return arms(arms, this::formula);
        } else if (expr instanceof Expr.Bind bind && (bind.binder() == Binder.EXISTS || bind.binder() == Binder.FOR_ALL)) {
            return new Expr.Bind(bind.binder(), bind.ranges().stream().map(range -> range.set() == null || bind.binder() == Binder.FOR_ALL
                    ? range : new Expr.Range(range.symbols(), range.tuple(), members(range.set()))).toList(), formula(bind.body()), at);
        } else if (expr instanceof Expr.Call call && call.symbol() instanceof Definition callee && isExpandable(call, callee)) {
            return bound(call.arguments(), Binder.EXISTS, at, arguments -> callee.isNested() ? formula(Exprs.unfold(callee, arguments))
                    : new Expr.Call(rewritten(callee), arguments, at));
        }
        return op(Builtin.IN, at, op(Builtin.TRUE, at), values(expr));
    }

    private Expr connective(Expr.Op op) {
        Position at = op.position();
        return switch (op.operator()) {
            case AND, OR, COMPOSITION -> new Expr.Op(op.operator(), op.operands().stream().map(this::formula).toList(), at);
            case BOX_ACTION, ANGLE_ACTION -> op(op.operator(), at, formula(op.operand(0)), op.operand(1));
            case IF, IMPLIES -> bound(List.of(op.operand(0)), Binder.EXISTS, at, condition -> op(Builtin.IF, at, condition.get(0),
                    formula(op.operand(1)), op.is(Builtin.IF) ? formula(op.operand(2)) : op(Builtin.TRUE, at)));
            case EQUAL, IN -> bound(List.of(op.operand(0)), Binder.EXISTS, at, left -> op(Builtin.IN, at, left.get(0),
                    op.is(Builtin.IN) ? members(op.operand(1)) : values(op.operand(1))));
            default -> op(Builtin.IN, at, op(Builtin.TRUE, at), values(op));
        };
    }

    private Definition rewritten(Definition original) {
        if (!draws(original)) {
            return original;
        }
        Definition copy = rewritten.get(original);
        if (copy == null) {
            copy = defined(original.name(), original.source(), original.parameters(), formula(original.body()), original.position());
            rewritten.put(original, copy);
        }
        return copy;
    }

    /** Returns the set of the values that an expression may have. */
    public Expr values(Expr expr) {
        Position at = expr.position();
        Expr values = !draws(expr) ? null
                : expr instanceof Expr.Call call ? ofCall(call)
                : expr instanceof Expr.Op op ? ofOperator(op)
                : expr instanceof Expr.Bind bind ? ofBinder(bind)
                : expr instanceof Expr.Let let ? new Expr.Let(entered(let), values(let.body()), at)
                : expr instanceof Expr.Case arms && arms.guards().stream().noneMatch(this::draws) ? arms(arms, this::values)
                : expr instanceof Expr.Index ? image(expr, parts -> new Expr.Index(parts.get(0), parts.get(1), at))
                : expr instanceof Expr.Fields record ? image(expr, parts -> new Expr.Fields(record.set(), record.names(), parts, at))
                : expr instanceof Expr.Except except ? ofExcept(except) : null;
        return values == null ? op(Builtin.SET, at, expr) : values;
    }

    private @Nullable Expr ofCall(Expr.Call call) {
        Position at = call.position();
        if (call.symbol() instanceof Definition callee && isRandom(callee.source()) && call.arguments().size() == arity(callee)) {
            return union(call.arguments(), at, arguments -> provided(callee.source().name(), callee.source().name(), arguments, at));
        } else if (call.symbol() instanceof Definition callee && isExpandable(call, callee)) {
            return union(call.arguments(), at, arguments -> values(Exprs.unfold(callee, arguments)));
        }
        return isStrict(call) ? image(call, arguments -> new Expr.Call(call.symbol(), arguments, at)) : null;
    }

    private static int arity(Definition random) {
        return random.source().module().equals("TLC") ? 1 : random.source().name().equals("RandomSubset") ? 2 : 3;
    }

    private @Nullable Expr ofOperator(Expr.Op op) {
        Position at = op.position();
        if (op.is(Builtin.IF)) {
            return union(List.of(op.operand(0)), at,
                    condition -> op(Builtin.IF, at, condition.get(0), values(op.operand(1)), values(op.operand(2))));
        } else if (op.is(Builtin.UNION) && op.operand(0) instanceof Expr.Bind sets && sets.binder() == Binder.IMAGE && isPlain(sets)) {
            return provided("RandomElement", UNIONS, List.of(new Expr.Bind(Binder.FUNCTION, sets.ranges(), values(sets.body()), at)), at);
        }
        return switch (op.operator()) {
            case PRIME, UNCHANGED, ENABLED, COMPOSITION, BOX_ACTION, ANGLE_ACTION -> null;
            default -> image(op, operands -> new Expr.Op(op.operator(), operands, at));
        };
    }

    private @Nullable Expr ofBinder(Expr.Bind bind) {
        Position at = bind.position();
        if (!draws(bind.body())) {
            List<Expr> sets = bind.parts().subList(0, bind.parts().size() - 1);
            return sets.size() != bind.ranges().size() ? null : bound(sets, Binder.IMAGE, at, drawn -> new Expr.Bind(bind.binder(),
                    IntStream.range(0, sets.size()).mapToObj(i -> new Expr.Range(bind.ranges().get(i).symbols(),
                            bind.ranges().get(i).tuple(), drawn.get(i))).toList(), bind.body(), at));
        } else if (!isPlain(bind) || bind.binder() != Binder.FUNCTION && bind.binder() != Binder.IMAGE) {
            return null;
        }
        Expr functions = provided("RandomElement", FUNCTIONS,
                List.of(new Expr.Bind(Binder.FUNCTION, bind.ranges(), values(bind.body()), at)), at);
        if (bind.binder() == Binder.FUNCTION) {
            return functions;
        }
        Bound function = new Bound("drawn", 0, at);
        Expr element = new Expr.Index(Exprs.name(function), Exprs.name(bind.ranges().get(0).symbols().get(0)), at);
        return new Expr.Bind(Binder.IMAGE, List.of(new Expr.Range(List.of(function), false, functions)),
                new Expr.Bind(Binder.IMAGE, bind.ranges(), element, at), at);
    }

    private Expr ofExcept(Expr.Except except) {
        Position at = except.position();
        return union(except.parts().subList(0, except.path().size() + 1), at, parts -> {
            Expr old = parts.stream().reduce((function, argument) -> new Expr.Index(function, argument, at)).orElseThrow();
            Function<Expr, Expr> with = value -> new Expr.Except(parts.get(0), parts.subList(1, parts.size()), except.old(), value, at);
            return !draws(except.value()) ? op(Builtin.SET, at, with.apply(except.value()))
                    : bound(List.of(Exprs.substitute(except.value(), Map.of(except.old(), old))), Binder.IMAGE, at,
                            value -> with.apply(value.get(0)));
        });
    }

    /** Returns the union of the sets that an expression may be. */
    private Expr members(Expr set) {
        if (!draws(set)) {
            return set;
        } else if (set.is(Builtin.SET) && set.parts().size() == 1) {
            return values(set.parts().get(0));
        }
        Expr values = values(set);
        return values instanceof Expr.Call call && call.symbol() instanceof Definition used && used.source().module().equals(MODULE)
                && RANDOMIZATION.contains(used.source().name())
                ? provided(used.name(), MEMBERS + used.name(), call.arguments(), set.position())
                : op(Builtin.UNION, set.position(), values);
    }

    /** Returns whether a binder has one identifier, over a set that is not random. */
    private boolean isPlain(Expr.Bind bind) {
        Expr.Range range = bind.ranges().get(0);
        return bind.ranges().size() == 1 && !range.tuple() && range.set() != null && !draws(range.set());
    }

    private static boolean isStrict(Expr.Call call) {
        return call.symbol() instanceof Definition callee && callee.source().builtIn() && STRICT.contains(callee.source().module())
                && call.arguments().stream().noneMatch(Expr.Lambda.class::isInstance);
    }

    /** Returns whether it is certain how often a call draws. */
    private boolean isExpandable(Expr.Call call, Definition callee) {
        return callee.kind() == Definition.Kind.OPERATOR && !callee.source().builtIn()
                && !isRandom(callee.source()) && (!callee.isNested() || callee.arity() > 0 || usedOnce.contains(callee))
                && IntStream.range(0, callee.arity()).allMatch(i -> !draws(call.arguments().get(i))
                        || !(call.arguments().get(i) instanceof Expr.Lambda) && uses(callee.body(), callee.parameters().get(i)) < MANY);
    }

    private List<Definition> entered(Expr.Let let) {
        let.definitions().stream().filter(local -> draws(local) && uses(let.body(), local) < MANY).forEach(usedOnce::add);
        return let.definitions();
    }

    /** Returns how often one evaluation of an expression may evaluate a symbol: never, once, or {@link #MANY} times. */
    private static int uses(Expr expr, Symbol symbol) {
        List<Expr> parts = expr instanceof Expr.Let let ? List.of(let.body()) : expr.parts();
        int uses = 0;
        for (int i = 0; i < parts.size(); i++) {
            int inPart = uses(parts.get(i), symbol);
            uses += inPart == 0 ? 0 : inPart * evaluations(expr, i);
        }
        if (expr instanceof Expr.Call call) {
            uses += call.symbol().equals(symbol) ? 1 : !(call.symbol() instanceof Definition local && local.isNested()) ? 0
                    : local.kind() == Definition.Kind.OPERATOR ? uses(local.body(), symbol) : MANY;
        }
        return Math.min(uses, MANY);
    }

    private static int evaluations(Expr whole, int part) {
        if (whole instanceof Expr.Call call && !isStrict(call)) {
            return call.symbol() instanceof Definition callee && callee.kind() == Definition.Kind.OPERATOR && !callee.source().builtIn()
                    ? uses(callee.body(), callee.parameters().get(part)) : MANY;
        }
        return whole instanceof Expr.Lambda || whole instanceof Expr.Instantiated
                || whole instanceof Expr.Bind && part == whole.parts().size() - 1 ? MANY : 1;
    }

    /** Binds an identifier to the values of each operand that draws. Without such an operand, it returns the body alone. */
    private Expr bound(List<Expr> operands, Binder binder, Position at, Function<List<Expr>, Expr> body) {
        List<Expr.Range> ranges = new ArrayList<>();
        List<Expr> fixed = new ArrayList<>();
        for (Expr operand : operands) {
            if (draws(operand)) {
                Bound drawn = new Bound("drawn", 0, operand.position());
                ranges.add(new Expr.Range(List.of(drawn), false, values(operand)));
                fixed.add(Exprs.name(drawn));
            } else {
                fixed.add(operand);
            }
        }
        return ranges.isEmpty() ? body.apply(fixed) : new Expr.Bind(binder, ranges, body.apply(fixed), at);
    }

    private Expr image(Expr expr, Function<List<Expr>, Expr> value) {
        return bound(expr.parts(), Binder.IMAGE, expr.position(), value);
    }

    private Expr union(List<Expr> operands, Position at, Function<List<Expr>, Expr> set) {
        return operands.stream().anyMatch(this::draws) ? op(Builtin.UNION, at, bound(operands, Binder.IMAGE, at, set))
                : set.apply(operands);
    }

    private static Expr arms(Expr.Case arms, Function<Expr, Expr> change) {
        return new Expr.Case(arms.guards(), arms.values().stream().map(change).toList(),
                arms.other() == null ? null : change.apply(Objects.requireNonNull(arms.other())), arms.position());
    }

    /** Applies an operator of {@link #MODULE}. It keeps the name of a random operator, by which analyses recognise it. */
    private static Expr provided(String shown, String name, List<Expr> arguments, Position at) {
        List<Bound> parameters = arguments.stream().map(argument -> new Bound("_", 0, at)).toList();
        return new Expr.Call(defined(shown, new Definition.Source(MODULE, name, true), parameters, op(Builtin.SET, at), at), arguments, at);
    }

    private static Definition defined(String name, Definition.Source source, List<Bound> parameters, Expr body, Position at) {
        Definition definition = new Definition(name, Definition.Kind.OPERATOR, source, parameters, false, at);
        definition.define(body, List.of());
        Definition.settle(List.of(definition));
        return definition;
    }

    private static Expr op(Builtin operator, Position at, Expr... operands) {
        return new Expr.Op(operator, List.of(operands), at);
    }
}
