package dev.synod.prove.kernel;

import static dev.synod.prove.logic.Terms.and;
import static dev.synod.prove.logic.Terms.eq;
import static dev.synod.prove.logic.Terms.implies;
import static dev.synod.prove.logic.Terms.in;
import static dev.synod.prove.logic.Terms.number;

import dev.synod.prove.encoding.Counting;
import dev.synod.prove.logic.Name;
import dev.synod.prove.logic.Occurrence;
import dev.synod.prove.logic.Op;
import dev.synod.prove.logic.Term;
import dev.synod.prove.logic.Terms;
import dev.synod.prove.logic.UnsupportedException;
import dev.synod.prove.obligations.Coalescing;
import dev.synod.prove.obligations.Leaf;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the recursions that add one term for each element of a set, interval or sequence as a {@link Counting#sum}. Each rewriting is an
 * equation, by induction on the number of terms. Where the induction does not apply, a new symbol stands for the recursion's own value.
 */
@NullMarked
final class Summation {
    /** The bundled modules whose folds need no DEF. */
    private static final Set<String> FOLDS = Set.of("Folds", "Functions", "FiniteSetsExt", "SequencesExt");
    private static final Term ZERO = number(0);
    private static final Term ONE = number(1);
    private static final Term INT = Terms.of(Op.INT);

    private final Coalescing coalescing;
    private final Predicate<Name> usable;
    private final Map<Term, Name> symbols = new HashMap<>();

    /**
     * How a recursion passes through a set of indices.
     *
     * @param current   the only way in which a step may use the parameter that changes
     * @param element   the value of that for an index
     * @param condition when the recursion ends after all indices, if these are finitely many
     */
    private record Traversal(Term indices, Term current, UnaryOperator<Term> element, Term condition) {
    }

    Summation(Coalescing coalescing, Predicate<Name> usable) {
        this.coalescing = coalescing;
        this.usable = usable;
    }

    /** Returns a first-order term with its sums rewritten. */
    Term rewritten(Term term) {
        if (!term.has(part -> isRecursive(part) || isFold(part))) {
            return term;
        }
        Term call = isFold(term) ? Leaf.expand(term, Summation::isFold) : term;
        Term sum = isRecursive(call) && call.isConstantValue() ? asSum(call) : null;
        return Terms.mapOpened(sum == null ? term : sum, this::rewritten);
    }

    private static boolean isFold(Term term) {
        return term.is(Op.CALL) && isFold(term.name());
    }

    private static boolean isFold(Name name) {
        return name.symbol() instanceof Definition definition && definition.source().builtIn()
                && FOLDS.contains(definition.source().module());
    }

    private boolean isRecursive(Term term) {
        return term.is(Op.APPLY) && Terms.isRecursiveFunction(term.arg(0))
                || term.is(Op.CALL) && term.name().recursive() != null && usable.test(term.name());
    }

    private @Nullable Term asSum(Term call) {
        try {
            return asSum(call, new Recursion(call.is(Op.APPLY) ? call.arg(0) : call, coalescing));
        } catch (UnsupportedException e) {
            return null;
        }
    }

    /** Accepts {@code IF test THEN 0 ELSE step}, where the step adds to one recursive call, in which one parameter changes. */
    private @Nullable Term asSum(Term call, Recursion recursion) {
        Recursion.Member member = recursion.members().get(0);
        List<Term> calls = member.calls().stream().map(Occurrence::term).distinct().toList();
        Term body = member.body();
        if (recursion.members().size() != 1 || calls.size() != 1 || !body.is(Op.IF) || !body.arg(1).equals(ZERO)) {
            return null;
        }
        List<Term> passed = recursion.arguments(calls.get(0));
        int[] changed = IntStream.range(0, passed.size()).filter(i -> !passed.get(i).equals(member.parameters().get(i))).toArray();
        if (changed.length != 1) {
            return null;
        }
        Term parameter = member.parameters().get(changed[0]);
        Traversal traversal = traversal(parameter, body.arg(0), passed.get(changed[0]), recursion.isFunction() ? recursion.set() : null);
        if (traversal == null) {
            return null;
        }
        Term rest = Terms.fresh("rest");
        Term current = Terms.fresh("current");
        Term step = replaced(replaced(body.arg(2), calls.get(0), rest), traversal.current(), current);
        if (step.has(parameter::equals) || !step.has(part -> part.is(Op.PLUS) && part.args().contains(rest))) {
            return null;
        }
        Term index = Terms.fresh("i");
        Term sum = sum(traversal, replaced(step, current, traversal.element().apply(index)), index, rest, symbol(call));
        return member.at(recursion.arguments(call), sum);
    }

    private static Term sum(Traversal traversal, Term step, Term index, Term rest, Term otherwise) {
        List<Term> others = step.args().stream().filter(operand -> !operand.has(rest::equals)).toList();
        boolean plain = step.is(Op.PLUS) && step.args().contains(rest) && others.size() == 1;
        Term summand = plain ? others.get(0) : replaced(step, rest, ZERO);
        Term adds = implies(and(in(index, traversal.indices()), in(rest, INT)), eq(step, Terms.of(Op.PLUS, rest, summand)));
        Term condition = plain ? traversal.condition() : and(traversal.condition(), Terms.all(List.of(index, rest), adds));
        Term sum = Counting.sum(Terms.bind(Op.FUNCTION, List.of(traversal.indices()), List.of(index), summand), otherwise);
        return Terms.of(Op.IF, condition, sum, otherwise);
    }

    /**
     * Returns the traversal that ends at a test and otherwise gives a parameter its next value; null if it is not a known one.
     *
     * @param domain that of a recursive function, which exists only if the recursion ends for all its arguments; null for an operator
     */
    private static @Nullable Traversal traversal(Term parameter, Term test, Term next, @Nullable Term domain) {
        for (Term chosen : List.of(any(parameter), chosenLast(parameter))) {
            if (test.equals(eq(parameter, Terms.of(Op.SET))) && next.equals(without(parameter, chosen))
                    && (domain == null || domain.is(Op.SUBSETS))) {
                Term condition = domain == null ? Terms.TRUE : and(Finiteness.finite(domain.arg(0)), in(parameter, domain));
                return new Traversal(parameter, chosen, index -> index, condition);
            }
        }
        if (test.equals(eq(parameter, ZERO)) && next.equals(Terms.of(Op.MINUS, parameter, ONE))) {
            Term indices = Terms.of(Op.RANGE, ONE, parameter);
            if (domain == null || domain.is(Op.NAT)) {
                return new Traversal(indices, parameter, index -> index, in(parameter, Terms.of(Op.NAT)));
            } else if (domain.is(Op.RANGE) && domain.arg(0).equals(ZERO)) {
                return new Traversal(indices, parameter, index -> index, and(in(domain.arg(1), INT), in(parameter, domain)));
            }
        }
        Term length = Terms.of(Op.LEN, parameter);
        boolean empty = test.equals(eq(parameter, Terms.of(Op.TUPLE))) || test.equals(eq(length, ZERO));
        if (empty && next.equals(Terms.of(Op.TAIL, parameter)) && domain == null) {
            return new Traversal(Terms.of(Op.RANGE, ONE, length), Terms.apply(parameter, ONE), index -> Terms.apply(parameter, index),
                    Terms.of(Op.IS_SEQUENCE, parameter));
        }
        return null;
    }

    private static Term any(Term set) {
        Term x = Terms.fresh("x");
        return Terms.bind(Op.CHOOSE, List.of(), List.of(x), and(in(x, set), Terms.TRUE));
    }

    /** Returns the element with which the bundled folds begin: the one that remains when all others have been chosen. */
    private static Term chosenLast(Term set) {
        Term last = Terms.fresh("last");
        Term rest = Terms.fresh("rest");
        Term body = Terms.of(Op.IF, eq(rest, Terms.of(Op.SET, any(rest))), any(rest), Terms.apply(last, without(rest, any(rest))));
        Term function = Terms.bind(Op.FUNCTION, List.of(Terms.of(Op.SUBSETS, set)), List.of(rest), body);
        return Terms.apply(Terms.bind(Op.CHOOSE, List.of(), List.of(last), eq(last, function)), set);
    }

    private static Term without(Term set, Term element) {
        return Terms.of(Op.DIFFERENCE, set, Terms.of(Op.SET, element));
    }

    private static Term replaced(Term term, Term part, Term by) {
        return term.equals(part) ? by : Terms.map(term, (arg, binds) -> replaced(arg, part, by));
    }

    /** Returns a term as an unknown function of the names in it. */
    private Term symbol(Term term) {
        List<Term> names = new ArrayList<>();
        Term shape = Terms.lift(term, part -> part.is(Op.CALL) && part.args().isEmpty(), names);
        Name symbol = symbols.computeIfAbsent(shape, key -> new Name("fold", names.size(), Level.CONSTANT, Name.Kind.OPERATOR, null));
        return Terms.call(symbol, names);
    }
}
