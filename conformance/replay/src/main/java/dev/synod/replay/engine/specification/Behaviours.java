package dev.synod.replay.engine.specification;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.TemporalFormula;
import dev.synod.engine.TemporalFormula.Part;
import dev.synod.engine.TemporalFormula.When;
import dev.synod.engine.Variable;
import dev.synod.engine.compile.Context.Item;
import dev.synod.replay.source.SpecException;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The initial predicate and the next-state relation of a specification.
 *
 * @param nextName the name of the next-state relation; "Next" if it has none
 * @param notes    what a reader should know, a sentence each
 */
@NullMarked
record Behaviours(List<Item> initial, Expr next, String nextName, List<String> notes) {
    /** Takes two definitions. */
    static Behaviours of(Engine engine, Definition init, Definition next) {
        return new Behaviours(List.of(new Item(init.body(), engine.top())), next.body(), next.name(), List.of());
    }

    /**
     * Takes {@code Init /\ [][Next]_vars /\ fairness} apart. No finite trace can violate fairness; any other conjunct would be ignored, and
     * is refused.
     *
     * @param generated tests the name of a variable that the user has not declared
     */
    static Behaviours of(Engine engine, Evaluator evaluator, Definition specification, Path module, Predicate<String> generated) {
        TemporalFormula formula = TemporalFormula.of(specification.body(), engine, evaluator);
        List<Part> steps = formula.parts(When.STEP);
        Optional<Expr> ignored = Stream.of(formula.parts(When.ALWAYS).stream().map(Part::expr), steps.stream().skip(1).map(Part::expr),
                formula.rest().stream().map(Item::expr).filter(expr -> !promises(expr, engine))).flatMap(exprs -> exprs).findFirst();
        if (ignored.isPresent()) {
            throw new SpecException(module + ": the specification has the conjunct at " + ignored.get().position()
                    + ", which is no initial predicate, no [][Next]_vars and no fairness, and which trace validation would ignore. "
                    + "Put what it says into the next-state relation, or name it as a property and another formula as the specification");
        } else if (steps.isEmpty() || steps.get(0).around().stream().anyMatch(Expr.Bind.class::isInstance)) {
            throw new SpecException(module + ": the specification has no next-state relation");
        }
        Part step = steps.get(0);
        Expr next = closed(step.formula(), step.around());
        Definition named = engine.definition(next);
        boolean plain = named != null && named.arity() == 0;
        BitSet subscript = new Dependencies(engine).of(closed(step.expr().parts().get(1), step.around()));
        List<String> lacking = engine.variables().stream().filter(v -> !subscript.get(v.index())).map(Variable::name)
                .filter(generated.negate()).toList();
        List<String> notes = lacking.isEmpty() ? List.of() : List.of("the subscript at " + step.expr().parts().get(1).position() + " lacks "
                + String.join(", ", lacking) + ": by its text the specification lets that change in any way while the subscript stays the "
                + "same; the replay, like TLC, takes the next-state relation alone");
        return new Behaviours(formula.parts(When.INITIAL).stream().map(part -> new Item(part.expr(), part.context())).toList(),
                named != null && plain ? named.body() : next, named != null && plain ? named.name() : "Next", notes);
    }

    /** Returns an expression with the LETs and arguments around it built in. */
    private static Expr closed(Expr expr, List<Expr> around) {
        Expr closed = expr;
        for (int i = around.size() - 1; i >= 0; i--) {
            if (around.get(i) instanceof Expr.Let let) {
                closed = Exprs.free(closed).isEmpty() ? closed : new Expr.Let(let.definitions(), closed, closed.position());
            } else if (around.get(i) instanceof Expr.Call call && call.symbol() instanceof Definition callee) {
                closed = Exprs.substitute(closed, IntStream.range(0, callee.arity()).boxed()
                        .collect(Collectors.toMap(callee.parameters()::get, call.arguments()::get)));
            }
        }
        return closed;
    }

    /** Returns whether a formula demands only that something happens eventually or again and again. */
    private static boolean promises(Expr expr, Engine engine) {
        Definition definition = engine.definition(expr);
        if (expr instanceof Expr.Op op) {
            return switch (op.operator()) {
                case WEAK_FAIRNESS, STRONG_FAIRNESS, EVENTUALLY, LEADS_TO -> true;
                case ALWAYS, AND -> op.operands().stream().allMatch(part -> promises(part, engine));
                case OR -> op.operands().stream().anyMatch(part -> promises(part, engine));
                case IMPLIES -> promises(op.operand(1), engine);
                default -> false;
            };
        } else if (expr instanceof Expr.Let || expr instanceof Expr.Instantiated
                || expr instanceof Expr.Bind bind && (bind.binder() == Binder.FOR_ALL || bind.binder() == Binder.EXISTS)) {
            return promises(expr.parts().get(expr.parts().size() - 1), engine);
        }
        return definition != null && definition.kind() == Definition.Kind.OPERATOR && promises(definition.body(), engine);
    }
}
