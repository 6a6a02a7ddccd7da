package dev.synod.engine.search;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.TemporalFormula;
import dev.synod.engine.TemporalFormula.Part;
import dev.synod.engine.TemporalFormula.When;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.ValueText;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a configuration asks of a specification. */
@NullMarked
public record Model(Engine engine, List<Item> initial, List<Item> next, List<Check> checks, List<Expr> constraints,
        List<Expr> actionConstraints, @Nullable Expr view, List<Expr> symmetry, boolean deadlock) {

    /** A part of a named invariant or property. */
    public record Check(String name, Part part) {
    }

    /**
     * Looks up what a configuration names.
     *
     * @param names    returns the names under a keyword, such as INVARIANT or ACTION_CONSTRAINT
     * @param deadlock whether a state without successors is an error
     * @throws EvalException if a name is not defined, or the specification has no form that can be searched
     */
    public static Model of(Engine engine, Function<String, List<String>> names, boolean deadlock) {
        Evaluator evaluator = new Evaluator(engine);
        Function<String, List<Expr>> named = keyword -> names.apply(keyword).stream().map(name -> formula(engine, name)).toList();
        List<Item> initial = new ArrayList<>(named.apply("INIT").stream().map(expr -> new Item(expr, engine.top())).toList());
        List<Item> next = new ArrayList<>(named.apply("NEXT").stream().map(expr -> new Item(expr, engine.top())).toList());
        for (Expr specification : named.apply("SPECIFICATION")) {
            TemporalFormula formula = TemporalFormula.of(specification, engine, evaluator);
            formula.parts(When.INITIAL).forEach(part -> initial.add(new Item(part.expr(), part.context())));
            formula.parts(When.STEP).forEach(part -> next.add(new Item(part.formula(), part.context())));
        }
        if (next.size() > 1 || next.isEmpty() != initial.isEmpty() || next.isEmpty() && !names.apply("SPECIFICATION").isEmpty()) {
            throw new EvalException("the specification is not an initial predicate and one [][Next]_vars");
        }
        List<Check> checks = new ArrayList<>();
        for (String name : names.apply("INVARIANT")) {
            checks.add(new Check(name, new Part(When.ALWAYS, formula(engine, name), engine.top(), List.of())));
        }
        for (String name : names.apply("PROPERTY")) {
            TemporalFormula.of(formula(engine, name), engine, evaluator).parts().forEach(part -> checks.add(new Check(name, part)));
        }
        List<Expr> views = named.apply("VIEW");
        return new Model(engine, initial, next, checks, named.apply("CONSTRAINT"), named.apply("ACTION_CONSTRAINT"),
                views.isEmpty() ? null : views.get(0), named.apply("SYMMETRY"), deadlock);
    }

    /** Returns whether anything in the model uses {@code TLCGet("level")}. */
    public boolean asksForLevel() {
        Set<Definition> entered = new HashSet<>();
        boolean[] found = {false};
        Stream.of(initial.stream().map(Item::expr), next.stream().map(Item::expr), checks.stream().map(check -> check.part().expr()),
                constraints.stream(), actionConstraints.stream(), Stream.ofNullable(view)).flatMap(formulas -> formulas)
                .forEach(formula -> Exprs.reach(formula, entered, part -> found[0] |= part instanceof Expr.Call c && c.asksForLevel()));
        return found[0];
    }

    /** Returns a state on one line. */
    public String shown(State state) {
        return engine.variables().stream().map(variable -> variable.name() + " = " + ValueText.brief(state.get(variable)))
                .collect(Collectors.joining(", "));
    }

    /** Fails if a generated state leaves a variable without a value. */
    void requireComplete(State state) {
        if (!state.isComplete()) {
            throw new EvalException("no value is given to " + engine.variables().stream().filter(v -> state.find(v) == null).toList());
        }
    }

    private static Expr formula(Engine engine, String name) {
        Symbol symbol = engine.spec().names().get(name);
        if (symbol == null || symbol.arity() > 0) {
            throw new EvalException(name + " is not defined in " + engine.spec().name() + " without parameters");
        }
        return Exprs.name(symbol);
    }
}
