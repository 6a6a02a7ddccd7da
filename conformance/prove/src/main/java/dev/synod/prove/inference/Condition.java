package dev.synod.prove.inference;

import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * An atomic formula.
 *
 * @param negated the text of its negation
 */
@NullMarked
record Condition(Term term, String negated) {
    /** Returns a formula without infix operators outside of brackets, or a quantified one. */
    static Condition of(Term term) {
        return new Condition(term, "~" + term.text());
    }

    static Condition in(Term element, Term set) {
        return infix(element, " \\in ", " \\notin ", set, (e, s) -> s instanceof SetValue all && all.contains(e));
    }

    static Condition equal(Term left, Term right) {
        return infix(left, " = ", " # ", right, Value::equals);
    }

    static Condition atMost(Term left, Term right) {
        return infix(left, " <= ", " > ", right, (a, b) -> a instanceof IntValue x && b instanceof IntValue y && x.compare(y) <= 0);
    }

    private static Condition infix(Term left, String operator, String negation, Term right, BiPredicate<Value, Value> test) {
        return new Condition(Term.of(left.text() + operator + right.text(), 1, List.of(left, right),
                values -> BoolValue.of(test.test(values[0], values[1]))), left.text() + negation + right.text());
    }

    static Condition and(List<Condition> parts) {
        List<Term> terms = parts.stream().map(Condition::term).toList();
        String text = Term.joined(terms, " /\\ ");
        Term all = Term.of(text, 0, terms, values -> BoolValue.of(Arrays.stream(values).allMatch(BoolValue.TRUE::equals)));
        return new Condition(new Term(text, all.variables(), 1, all.code()), "~(" + text + ")");
    }

    /** Returns the conjunction with a formula that need be defined only where this one is true. */
    Condition andThen(Condition next) {
        Term second = next.term();
        return of(new Term("(" + term.text() + " /\\ " + second.text() + ")", term.variables() | second.variables(),
                Math.max(term.cost(), second.cost()), (sample, bound) -> {
                    Value first = term.code().value(sample, bound);
                    return BoolValue.TRUE.equals(first) ? second.code().value(sample, bound) : first;
                }));
    }

    Condition not() {
        return new Condition(Term.of(negated, 0, List.of(term), values -> BoolValue.of(BoolValue.FALSE.equals(values[0]))), term.text());
    }

    /** Returns that this formula holds for some element of a set that is not a sort. It may be a premise. */
    Condition forSome(Variable variable, Term set) {
        Term some = quantified("\\E " + variable.name() + " \\in " + set.text() + " : ", variable, set, BoolValue.TRUE).term();
        return of(new Term("(" + some.text() + ")", some.variables(), some.cost(), some.code()));
    }

    /** Returns this formula with an existential quantifier. */
    Condition exists(Variable variable) {
        String guard = variable.guard().map(text -> text + " /\\ ").collect(Collectors.joining());
        return quantified("\\E " + Variable.bounds(List.of(variable)) + " : " + guard, variable, variable.sort().set(), BoolValue.TRUE);
    }

    /** Returns this formula with a universal quantifier over a set. */
    Condition forAll(Variable variable, Term set) {
        return quantified("\\A " + variable.name() + " \\in " + set.text() + " : ", variable, set, BoolValue.FALSE);
    }

    private Condition quantified(String prefix, Variable variable, Term set, Value decisive) {
        long free = term.variables() & ~(1L << variable.index()) | set.variables();
        return of(new Term(prefix + term.text(), free, term.cost() + 1, (sample, bound) -> {
            boolean found = set.elements(sample, bound).anyMatch(element -> {
                bound[variable.index()] = element;
                return decisive.equals(term.code().value(sample, bound));
            });
            return BoolValue.of(found == decisive.equals(BoolValue.TRUE));
        }));
    }

    /** Returns whether it starts with an existential quantifier. As a premise, a universal variable says that more simply. */
    boolean isExistential() {
        return term.text().startsWith("\\E");
    }

    /** Returns the text of this formula or its negation. */
    String text(boolean positive) {
        return positive ? term.text() : negated;
    }
}
