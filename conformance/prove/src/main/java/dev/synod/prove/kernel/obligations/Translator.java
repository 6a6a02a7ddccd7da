package dev.synod.prove.kernel.obligations;

import static dev.synod.prove.kernel.logic.Terms.call;
import static dev.synod.prove.kernel.logic.Terms.eq;
import static dev.synod.prove.kernel.logic.Terms.implies;
import static dev.synod.prove.kernel.logic.Terms.in;
import static dev.synod.prove.kernel.logic.Terms.number;

import dev.synod.prove.kernel.logic.Modal;
import dev.synod.prove.kernel.logic.Name;
import dev.synod.prove.kernel.logic.Op;
import dev.synod.prove.kernel.logic.Term;
import dev.synod.prove.kernel.logic.Terms;
import dev.synod.prove.kernel.logic.UnsupportedException;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Symbol;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Translates expressions into terms. LET definitions are unfolded; all others become names that can be unfolded later. Terms can be
 * compared only if one translator has made them. Its users synchronize on it.
 */
@NullMarked
public final class Translator {
    private static final Map<String, Op> STANDARD = Map.ofEntries(Map.entry("Naturals.Nat", Op.NAT), Map.entry("Integers.Int", Op.INT),
            Map.entry("Naturals.+", Op.PLUS), Map.entry("Naturals.-", Op.MINUS), Map.entry("Naturals.*", Op.TIMES),
            Map.entry("Naturals.\\div", Op.DIV), Map.entry("Naturals.%", Op.MOD), Map.entry("Naturals.^", Op.POWER),
            Map.entry("Naturals.\\leq", Op.LE), Map.entry("Naturals.<", Op.LT), Map.entry("Naturals...", Op.RANGE),
            Map.entry("Sequences.Seq", Op.SEQ), Map.entry("Sequences.Len", Op.LEN), Map.entry("Sequences.Append", Op.APPEND),
            Map.entry("Sequences.\\o", Op.CONCAT), Map.entry("Sequences.Tail", Op.TAIL), Map.entry("Sequences.SubSeq", Op.SUB_SEQ),
            Map.entry("Sequences.SelectSeq", Op.SELECT_SEQ));
    /** The modules whose definitions are only placeholders. */
    private static final Set<String> PRIMITIVE = Set.of("Naturals", "Integers", "Reals", "Sequences");

    private final ResolvedSpec spec;
    private final IdentityHashMap<Expr, Term> statements = new IdentityHashMap<>();
    private final Map<Symbol, Name> names = new HashMap<>();
    private final Map<List<Symbol>, Name> recursive = new HashMap<>();
    /** For each definition of a LET with a RECURSIVE declaration, that LET. Such a definition may use later ones. */
    private final Map<Symbol, Expr.Let> recursiveLets = new HashMap<>();
    private final Set<Symbol> introduced = new HashSet<>();
    private final Map<Symbol, Term> steps = new HashMap<>();
    /** The names whose right-hand sides may have a higher level than the resolver says. */
    private final Set<Name> misleveled = new HashSet<>();
    private final CapturedArguments captures = new CapturedArguments();
    private final DefinitionCycles cycles = new DefinitionCycles();

    /** The meanings of the bound symbols: a term, or the environment of a LET definition. */
    private record Environment(Symbol symbol, @Nullable Term value, @Nullable Environment outer) {
    }

    public Translator(ResolvedSpec spec) {
        this.spec = spec;
    }

    /** Returns the same term at each call, although a statement may bind operators, whose names are otherwise new each time. */
    Term statement(Expr expr) {
        Term known = statements.get(expr);
        if (known == null) {
            known = term(expr);
            statements.put(expr, known);
        }
        return known;
    }

    /** Notes that a proof step introduces a symbol, which is then free in later steps. */
    void introduce(Symbol symbol) {
        introduced.add(symbol);
    }

    /** Notes what the name of a step means within a formula. */
    void step(Symbol name, Term statement) {
        steps.put(name, statement);
    }

    Term term(Expr expr) {
        return term(expr, Map.of());
    }

    /** Returns an expression with values for the bound symbols that are free in it. */
    Term term(Expr expr, Map<Symbol, Term> values) {
        List<Symbol> symbols = List.copyOf(values.keySet());
        return term(expr, bound(symbols, symbols.stream().map(values::get).toList(), null));
    }

    /** Returns an expression of a definition, such as its body, for given arguments. */
    Term within(Definition definition, List<Expr> arguments, Expr expr) {
        return term(expr, bound(definition.parameters(), terms(arguments, null), null));
    }

    /** Returns the name of a free symbol. */
    Name name(Symbol symbol) {
        Name known = names.get(symbol);
        if (known != null) {
            return withCheckedLevel(known);
        }
        boolean local = symbol instanceof Symbol.Bound || symbol instanceof Definition definition && definition.isNested();
        if (local && !introduced.contains(symbol)) {
            throw new UnsupportedException("A reference to " + symbol + " outside its scope");
        }
        boolean variable = symbol instanceof Symbol.Declared declared && declared.isVariable();
        Name name = new Name(symbol.name(), symbol.arity(), symbol.level(), variable ? Name.Kind.VARIABLE : Name.Kind.OPERATOR, symbol);
        names.put(symbol, name);
        if (symbol instanceof Definition definition && definition.kind() == Definition.Kind.RECURSIVE) {
            defineRecursive(name, definition, List.of(), null);
        } else if (symbol instanceof Definition definition
                && !(definition.source().builtIn() && PRIMITIVE.contains(definition.source().module()))) {
            define(name, definition);
        }
        return withCheckedLevel(name);
    }

    /** Refuses a name whose level is too low. Even folded it would be unsound: a constant, for one, equals its own next value. */
    private Name withCheckedLevel(Name name) {
        if (misleveled.contains(name)) {
            throw new UnsupportedException("The definition " + name + ", whose level cannot be confirmed,");
        }
        return name;
    }

    /** Compares the resolver's level of a name, which is only a proposal, with that of its translated right-hand side. */
    private boolean confirmsLevel(Name name, Term body) {
        boolean confirmed = Modal.hasLevelAtMost(body, name.level());
        if (!confirmed) {
            misleveled.add(name);
        }
        return confirmed;
    }

    private void define(Name name, Definition definition) {
        List<Name> parameters = definition.parameters().stream().map(p -> parameter(p, p.arity())).toList();
        try {
            Term body = body(definition, parameters.stream().map(Translator::argument).toList(), null);
            if (!confirmsLevel(name, body)) {
                return;
            }
            captures.defined(definition, parameters);
            name.define(new Name.Body(parameters, body,
                    parameters.stream().map(p -> Modal.isLeibniz(body, part -> part.label().equals(p))).toList()));
        } catch (UnsupportedException e) {
            // The name stays opaque, which is sound.
        }
    }

    /**
     * Gives a RECURSIVE operator its right-hand side, unless that has no first-order form.
     *
     * @param captured parameters for the names that are bound around its LET
     */
    private void defineRecursive(Name name, Definition definition, List<Name> captured, @Nullable Environment env) {
        if (!RecursiveDefinitions.isFirstOrder(definition, spec)) {
            return;
        }
        List<Term> state = new ArrayList<>();
        if (name.level() != Level.CONSTANT) {
            Exprs.declared(definition.body()).stream().filter(Symbol.Declared::isVariable).forEach(each -> state.add(call(name(each))));
        }
        if (name.level() == Level.ACTION) {
            state.addAll(state.stream().map(Terms::prime).toList());
        }
        Name lifted = name.level() == Level.CONSTANT ? name
                : new Name(name.toString(), name.arity() + state.size(), Level.CONSTANT, Name.Kind.OPERATOR, definition);
        List<Name> own = definition.parameters().stream().map(p -> parameter(p, p.arity())).toList();
        try {
            Term body = body(definition, own.stream().map(Translator::argument).toList(), env);
            if (!confirmsLevel(name, body)) {
                return;
            }
            Name.Recursive meaning = new Name.Recursive(Stream.concat(own.stream(), captured.stream()).toList(), body, List.copyOf(state),
                    lifted, RecursiveDefinitions.cycle(definition));
            name.define(meaning);
            if (!lifted.equals(name)) {
                lifted.define(meaning);
            }
        } catch (UnsupportedException e) {
            // The name stays opaque, which is sound.
        }
    }

    private static Name parameter(Symbol symbol, int arity) {
        return new Name(symbol.name(), arity, Level.CONSTANT, Name.Kind.PARAMETER, null);
    }

    private static Term argument(Name name) {
        List<Term> parameters = Stream.generate(Modal::parameter).limit(name.arity()).toList();
        return parameters.isEmpty() ? call(name) : Terms.bind(Op.LAMBDA, List.of(), parameters, call(name, parameters));
    }

    private Term body(Definition definition, List<Term> arguments, @Nullable Environment outer) {
        cycles.check(definition);
        Environment inner = bound(definition.parameters(), arguments, outer);
        for (Definition.Replacement replacement : definition.substitution()) {
            // TLA+ forbids this, but SANY misses it behind a LET. An outer instance would substitute under its ENABLED.
            if (replacement.declared().arity() > 0 && replacement.value().level() != Level.CONSTANT
                    && !Modal.hasLeibnizOperators(Terms.of(Op.TUPLE, term(replacement.value(), inner)))) {
                throw new UnsupportedException("An instance whose " + replacement.declared() + " primes an argument");
            }
        }
        if (definition.kind() != Definition.Kind.RECURSIVE_FUNCTION) {
            return term(definition.body(), inner);
        }
        Term self = Terms.fresh(definition.source().name());
        return Terms.bind(Op.CHOOSE, List.of(), List.of(self), eq(self, term(definition.body(), new Environment(definition, self, inner))));
    }

    private static @Nullable Environment bound(List<? extends Symbol> symbols, List<Term> values, @Nullable Environment outer) {
        Environment inner = outer;
        for (int i = 0; i < symbols.size(); i++) {
            inner = new Environment(symbols.get(i), values.get(i), inner);
        }
        return inner;
    }

    private List<Term> terms(List<Expr> exprs, @Nullable Environment env) {
        return exprs.stream().map(expr -> term(expr, env)).toList();
    }

    private Term term(Expr expr, @Nullable Environment env) {
        if (expr instanceof Expr.Call call) {
            List<Term> arguments = terms(call.arguments(), env);
            Term term = called(call.symbol(), arguments, env);
            captures.check(call, arguments);
            return call.arguments().size() == 2 && startsWithSubset(expr) ? regrouped(call, term) : term;
        } else if (expr instanceof Expr.Op op) {
            Term term = Operators.term(op.operator(), terms(op.operands(), env));
            return (term.is(Op.CUP) || term.is(Op.CAP) || term.is(Op.DIFFERENCE)) && startsWithSubset(expr)
                    ? new Term(term.op(), term.label(), term.args(), Term.AMBIGUOUS) : term;
        } else if (expr instanceof Expr.Literal literal) {
            if (!(literal.value() instanceof BigInteger || literal.value() instanceof String)) {
                throw new UnsupportedException("A decimal number");
            }
            return Terms.leaf(literal.value() instanceof String ? Op.TEXT : Op.NUMBER, literal.value());
        } else if (expr instanceof Expr.Index index) {
            return Terms.of(Op.APPLY, term(index.function(), env), term(index.argument(), env));
        } else if (expr instanceof Expr.Fields fields) {
            List<String> sorted = fields.names().stream().sorted().distinct().toList();
            if (sorted.size() < fields.names().size()) {
                throw new UnsupportedException("A record with a repeated field");
            }
            return new Term(fields.set() ? Op.RECORDS : Op.RECORD, sorted,
                    sorted.stream().map(field -> term(fields.values().get(fields.names().indexOf(field)), env)).toList(), "");
        } else if (expr instanceof Expr.Except except) {
            return except(except, term(except.function(), env), 0, env);
        } else if (expr instanceof Expr.Case arms) {
            Term chosen = Terms.of(Op.CASE, terms(arms.parts().subList(0, 2 * arms.guards().size()), env));
            return arms.other() == null ? chosen : Terms.of(Op.IF, Terms.of(Op.OR, terms(arms.guards(), env)), chosen,
                    term(arms.other(), env));
        } else if (expr instanceof Expr.Bind bind) {
            return binder(bind, env);
        } else if (expr instanceof Expr.Let let) {
            if (let.definitions().stream().anyMatch(definition -> definition.kind() == Definition.Kind.RECURSIVE)) {
                let.definitions().forEach(definition -> recursiveLets.put(definition, let));
            }
            return term(let.body(), entered(let, env));
        } else if (expr instanceof Expr.Lambda lambda) {
            List<Term> parameters = Stream.generate(Modal::parameter).limit(lambda.parameters().size()).toList();
            Term body = term(lambda.body(), bound(lambda.parameters(), parameters, env));
            captures.checkLambda(parameters);
            return Terms.bind(Op.LAMBDA, List.of(), parameters, body);
        } else if (expr instanceof Expr.Instantiated instance) {
            return Operators.instantiate(instance.variables().stream().map(this::name).toList(), terms(instance.values(), env),
                    term(instance.body(), env));
        }
        return sequent((Expr.Sequent) expr, 0, env);
    }

    private static @Nullable Environment entered(Expr.Let let, @Nullable Environment outer) {
        Environment inner = outer;
        for (Definition definition : let.definitions()) {
            inner = new Environment(definition, null, inner);
        }
        return inner;
    }

    /**
     * SANY binds SUBSET tighter than "..", against the table of precedences in Specifying Systems. No substitution may
     * change our reading, or a theorem would say something else in an instance than where it is proved.
     */
    private static Term regrouped(Expr.Call infix, Term term) {
        if (!(infix.symbol() instanceof Definition operator)) {
            throw new UnsupportedException("SUBSET without parentheses before the parameter " + infix.symbol());
        }
        // A second prefix operator, as in SUBSET SUBSET a..b, would have to move too, so that keeps SANY's reading.
        Expr operand = infix.parts().get(0).parts().get(0);
        boolean prefixed = Stream.of(Builtin.SUBSETS, Builtin.UNION, Builtin.DOMAIN).anyMatch(operand::is)
                && infix.position().contains(operand.position());
        return term.is(Op.RANGE) && operator.source().builtIn() && !prefixed
                ? Terms.of(Op.SUBSETS, Terms.of(Op.RANGE, term.arg(0).arg(0), term.arg(1))) : term;
    }

    /** Returns whether an infix operator's left operand is SUBSET, written there without parentheses around it. */
    private boolean startsWithSubset(Expr infix) {
        Position whole = infix.position();
        Expr left = infix.parts().get(0);
        return left.is(Builtin.SUBSETS) && whole.contains(left.position()) && spec.text(whole).matches("(?s)SUBSET\\b.*");
    }

    private Term called(Symbol symbol, List<Term> args, @Nullable Environment env) {
        for (Environment at = env; at != null; at = at.outer()) {
            if (at.symbol().equals(symbol)) {
                if (at.value() != null) {
                    return at.value().is(Op.LAMBDA) ? Terms.open(at.value(), args) : at.value();
                }
                Definition local = (Definition) symbol;
                Expr.Let let = recursiveLets.get(local);
                Environment home = let == null ? at : entered(let, at);
                return local.kind() == Definition.Kind.RECURSIVE ? lifted(local, args, home) : body(local, args, home);
            }
        }
        if (!(symbol instanceof Definition definition)) {
            return call(name(symbol), args);
        } else if (definition.kind() == Definition.Kind.STEP) {
            return Optional.ofNullable(steps.get(symbol)).orElseThrow(() -> new UnsupportedException(symbol + " as a formula"));
        } else if (definition.kind() == Definition.Kind.THEOREM || definition.kind() == Definition.Kind.ASSUMPTION
                || isLocalElsewhere(definition)) {
            return body(definition, args, null);
        }
        String standard = definition.source().builtIn() ? definition.source().module() + "." + definition.source().name() : "";
        return switch (standard) {
            case "Naturals.>" -> new Term(Op.LT, "", List.of(args.get(1), args.get(0)), ">");
            case "Naturals.\\geq" -> new Term(Op.LE, "", List.of(args.get(1), args.get(0)), "\\geq");
            case "Integers.-." -> args.get(0).label() instanceof BigInteger value ? Terms.leaf(Op.NUMBER, value.negate())
                    : Terms.of(Op.MINUS, number(0), args.get(0));
            case "Sequences.Head" -> Terms.of(Op.APPLY, args.get(0), number(1));
            case "TLC.:>", "TLC.@@", "TLC.Assert", "TLC.Print", "TLC.PrintT" -> body(definition, args, null);
            default -> STANDARD.containsKey(standard) ? Terms.of(STANDARD.get(standard), args) : call(name(symbol), args);
        };
    }

    /** Returns whether a definition is LOCAL to another module. No DEF can name it, so it is always unfolded. */
    private boolean isLocalElsewhere(Definition definition) {
        if (definition.kind() != Definition.Kind.OPERATOR || definition.isNested() || definition.source().builtIn()
                || spec.names().get(definition.name()) instanceof Definition named && named.position().equals(definition.position())) {
            return false;
        }
        // The definitions of an instance that a proof step introduces have no names in the module either, but can be cited.
        String instance = definition.name().substring(0, definition.name().lastIndexOf('!') + 1);
        return instance.isEmpty() || spec.names().keySet().stream().anyMatch(name -> name.startsWith(instance));
    }

    /** Returns a recursive operator of a LET as an operator of its arguments and of the bound names that it uses. */
    private Term lifted(Definition definition, List<Term> args, @Nullable Environment env) {
        Set<Symbol> used = new HashSet<>();
        Exprs.reach(definition.body(), new HashSet<>(), part -> {
            if (part instanceof Expr.Call call) {
                used.add(call.symbol());
            }
        });
        List<Symbol> key = new ArrayList<>(List.of(definition));
        List<Term> all = new ArrayList<>(args);
        Map<Symbol, Name> captured = new LinkedHashMap<>();
        for (Environment at = env; at != null; at = at.outer()) {
            if (at.value() != null && used.remove(at.symbol())) {
                key.add(at.symbol());
                all.add(at.value());
                captured.put(at.symbol(), parameter(at.symbol(), at.value().is(Op.LAMBDA) ? at.value().binds(0) : 0));
            }
        }
        Name name = recursive.get(key);
        if (name == null) {
            name = new Name(definition.name(), all.size(), definition.level(), Name.Kind.OPERATOR, definition);
            recursive.put(key, name);
            defineRecursive(name, definition, List.copyOf(captured.values()), abstracted(env, captured));
        }
        return call(withCheckedLevel(name), all);
    }

    /** Returns an environment with the same LET definitions, parameters for some bound names, and no other values. */
    private static @Nullable Environment abstracted(@Nullable Environment env, Map<Symbol, Name> parameters) {
        if (env == null) {
            return null;
        }
        Environment outer = abstracted(env.outer(), parameters);
        if (env.value() == null) {
            return new Environment(env.symbol(), null, outer);
        }
        Name parameter = parameters.get(env.symbol());
        return parameter == null ? outer : new Environment(env.symbol(), argument(parameter), outer);
    }

    private Term except(Expr.Except except, Term old, int depth, @Nullable Environment env) {
        if (depth == except.path().size()) {
            return term(except.value(), new Environment(except.old(), old, env));
        }
        Term key = term(except.path().get(depth), env);
        return Terms.of(Op.EXCEPT, old, key, except(except, Terms.of(Op.APPLY, old, key), depth + 1, env));
    }

    private Term sequent(Expr.Sequent sequent, int from, @Nullable Environment env) {
        if (sequent.boxed()) {
            throw new UnsupportedException("[]ASSUME");
        } else if (from == sequent.hypotheses().size()) {
            return term(sequent.goal(), env);
        }
        Expr.Hypothesis hypothesis = sequent.hypotheses().get(from);
        Symbol.Declared symbol = hypothesis.symbol();
        Term given = hypothesis.expression() == null ? null : term(hypothesis.expression(), env);
        if (symbol == null) {
            return implies(Objects.requireNonNull(given), sequent(sequent, from + 1, env));
        }
        Name name = new Name("NEW " + symbol.name(), symbol.arity(), symbol.level(),
                symbol.isVariable() ? Name.Kind.VARIABLE : Name.Kind.OPERATOR, null);
        Term rest = sequent(sequent, from + 1, new Environment(symbol, argument(name), env));
        Term body = given == null ? rest : implies(in(call(name), given), rest);
        return symbol.arity() == 0 && symbol.level() == Level.CONSTANT ? Terms.bind(Op.ALL, List.of(), List.of(call(name)), body)
                : new Term(Op.SCHEMA, name, List.of(body), "");
    }

    private Term binder(Expr.Bind bind, @Nullable Environment env) {
        List<Symbol.Bound> symbols = bind.ranges().stream().flatMap(range -> range.symbols().stream()).toList();
        if (bind.binder() == Binder.TEMPORAL_EXISTS || bind.binder() == Binder.TEMPORAL_FOR_ALL) {
            return new Term(Op.TEMPORAL, bind.binder().name(), List.of(term(new Expr.Lambda(symbols, bind.body(), bind.position()), env)),
                    "");
        }
        List<Term> values = symbols.stream().map(symbol -> Terms.fresh(symbol.name())).toList();
        List<Binders.Range> ranges = new ArrayList<>();
        for (Expr.Range range : bind.ranges()) {
            ranges.add(new Binders.Range(range.symbols().stream().map(symbol -> values.get(symbols.indexOf(symbol))).toList(),
                    range.tuple(), range.set() == null ? null : term(range.set(), env)));
        }
        return Binders.term(bind.binder(), ranges, term(bind.body(), bound(symbols, values, env)));
    }
}
