package dev.synod.spec.resolved;

import dev.synod.spec.resolved.Symbol.Bound;
import dev.synod.spec.resolved.Symbol.Declared;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Capture-free substitution: it gives every binder that it passes new symbols. */
@NullMarked
final class Substitution {
    private final Map<Symbol, Expr> replaced;
    private final Map<Symbol, Symbol> renamed;
    private final List<Definition> created;

    private Substitution(Map<Symbol, Expr> replaced, Map<Symbol, Symbol> renamed, List<Definition> created) {
        this.replaced = replaced;
        this.renamed = renamed;
        this.created = created;
    }

    static Expr apply(Expr expr, Map<? extends Symbol, ? extends Expr> replacements) {
        Substitution substitution = new Substitution(new HashMap<>(replacements), Map.of(), new ArrayList<>());
        Expr result = substitution.in(expr);
        Definition.settle(substitution.created);
        return result;
    }

    static Expr bind(List<Bound> parameters, List<Expr> arguments, Expr body) {
        return apply(body, pairs(parameters, arguments));
    }

    private static Map<Symbol, Expr> pairs(List<Bound> parameters, List<Expr> arguments) {
        Map<Symbol, Expr> pairs = new HashMap<>();
        for (int i = 0; i < parameters.size(); i++) {
            pairs.put(parameters.get(i), arguments.get(i));
        }
        return pairs;
    }

    private Substitution inner() {
        return new Substitution(replaced, new HashMap<>(renamed), created);
    }

    private List<Bound> fresh(List<Bound> symbols) {
        List<Bound> all = new ArrayList<>();
        for (Bound symbol : symbols) {
            Bound copy = new Bound(symbol.name(), symbol.arity(), symbol.position());
            renamed.put(symbol, copy);
            all.add(copy);
        }
        return List.copyOf(all);
    }

    private List<Expr> in(List<Expr> all) {
        return all.stream().map(this::in).toList();
    }

    private @Nullable Expr optional(@Nullable Expr expr) {
        return expr == null ? null : in(expr);
    }

    private Expr in(Expr expr) {
        Position at = expr.position();
        if (expr instanceof Expr.Call call) {
            return call(call);
        } else if (expr instanceof Expr.Op op) {
            return new Expr.Op(op.operator(), in(op.operands()), at);
        } else if (expr instanceof Expr.Index index) {
            return new Expr.Index(in(index.function()), in(index.argument()), at);
        } else if (expr instanceof Expr.Fields fields) {
            return new Expr.Fields(fields.set(), fields.names(), in(fields.values()), at);
        } else if (expr instanceof Expr.Case arms) {
            return new Expr.Case(in(arms.guards()), in(arms.values()), optional(arms.other()), at);
        } else if (expr instanceof Expr.Instantiated instance) {
            return new Expr.Instantiated(instance.variables(), in(instance.values()), in(instance.body()), at);
        }
        return expr instanceof Expr.Literal ? expr : binder(expr, inner());
    }

    private Expr call(Expr.Call call) {
        List<Expr> arguments = in(call.arguments());
        Expr replacement = renamed.containsKey(call.symbol()) ? null : replaced.get(call.symbol());
        if (replacement == null) {
            return new Expr.Call(renamed.getOrDefault(call.symbol(), call.symbol()), arguments, call.position());
        }
        return replacement instanceof Expr.Lambda lambda
                ? new Substitution(pairs(lambda.parameters(), arguments), Map.of(), created).in(lambda.body()) : replacement;
    }

    private Expr binder(Expr expr, Substitution inner) {
        Position at = expr.position();
        if (expr instanceof Expr.Except except) {
            Bound old = inner.fresh(List.of(except.old())).get(0);
            return new Expr.Except(in(except.function()), in(except.path()), old, inner.in(except.value()), at);
        } else if (expr instanceof Expr.Bind bind) {
            List<Expr.Range> ranges = bind.ranges().stream()
                    .map(range -> new Expr.Range(inner.fresh(range.symbols()), range.tuple(), optional(range.set()))).toList();
            return new Expr.Bind(bind.binder(), ranges, inner.in(bind.body()), at);
        } else if (expr instanceof Expr.Lambda lambda) {
            return new Expr.Lambda(inner.fresh(lambda.parameters()), inner.in(lambda.body()), at);
        }
        return expr instanceof Expr.Let let ? inner.let(let) : inner.sequent((Expr.Sequent) expr);
    }

    private Expr let(Expr.Let let) {
        List<Definition> copies = new ArrayList<>();
        for (Definition old : let.definitions()) {
            Definition copy = new Definition(old.name(), old.kind(), old.source(), fresh(old.parameters()), true, old.position());
            renamed.put(old, copy);
            copies.add(copy);
        }
        for (int i = 0; i < copies.size(); i++) {
            copies.get(i).define(in(let.definitions().get(i).body()), List.of());
        }
        created.addAll(copies);
        return new Expr.Let(List.copyOf(copies), in(let.body()), let.position());
    }

    private Expr sequent(Expr.Sequent sequent) {
        List<Expr.Hypothesis> hypotheses = new ArrayList<>();
        for (Expr.Hypothesis hypothesis : sequent.hypotheses()) {
            Expr expression = optional(hypothesis.expression());
            Declared old = hypothesis.symbol();
            Declared copy = null;
            if (old != null) {
                copy = new Declared(old.name(), old.arity(), old.level(), old.isVariable(), old.position());
                renamed.put(old, copy);
            }
            hypotheses.add(new Expr.Hypothesis(copy, expression));
        }
        return new Expr.Sequent(sequent.boxed(), List.copyOf(hypotheses), in(sequent.goal()), sequent.position());
    }
}
