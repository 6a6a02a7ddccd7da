package dev.synod.prove.inference;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.Value;
import dev.synod.prove.instance.Sample;
import java.util.List;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;

/**
 * An atomic formula, or the negation of one.
 *
 * @param negated the text of its negation
 */
@NullMarked
record Condition(Term term, String negated) {
    /** Returns a formula without infix operators outside of brackets. */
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

    static Condition subset(Term left, Term right) {
        String text = left.text() + " \\subseteq " + right.text();
        return new Condition(Term.of(text, 1, List.of(left, right),
                sets -> BoolValue.of(Sets.subset(SetValue.cast(sets[0]), SetValue.cast(sets[1])))), "~(" + text + ")");
    }

    private static Condition infix(Term left, String operator, String negation, Term right, BiPredicate<Value, Value> test) {
        return new Condition(Term.composed(left.text() + operator + right.text(), 1, List.of(left, right), (sample, bound) -> {
            Value one = left.code().value(sample, bound);
            Value other = right.code().value(sample, bound);
            return one == null || other == null ? null : BoolValue.of(test.test(one, other));
        }), left.text() + negation + right.text());
    }

    /** Returns a conjunction, which costs as much as its dearest part. Each part need be defined only where the earlier ones are true. */
    static Condition and(List<Condition> parts) {
        if (parts.size() == 1) {
            return parts.get(0);
        }
        List<Term> terms = parts.stream().map(Condition::term).toList();
        Condition[] tests = parts.toArray(Condition[]::new);
        Term all = Term.composed("(" + Term.joined(terms, " /\\ ") + ")", 0, terms,
                (sample, bound) -> BoolValue.of(allHold(tests, sample, bound)));
        return of(all.dearer(terms.stream().mapToInt(Term::cost).max().orElseThrow() - all.cost()));
    }

    static boolean allHold(Condition[] conditions, Sample sample, Value[] bound) {
        for (Condition condition : conditions) {
            if (!condition.holds(sample, bound)) {
                return false;
            }
        }
        return true;
    }

    boolean holds(Sample sample, Value[] bound) {
        return term.value(sample, bound) instanceof BoolValue truth && truth.value();
    }

    Condition not() {
        return new Condition(Term.composed(negated, 0, List.of(term), (sample, bound) -> BoolValue.of(!holds(sample, bound))), text());
    }

    Condition dearer(int more) {
        return new Condition(term.dearer(more), negated);
    }

    Condition exists(Variable variable) {
        return quantified("\\E ", variable, true);
    }

    Condition forAll(Variable variable) {
        return quantified("\\A ", variable, false);
    }

    private Condition quantified(String quantifier, Variable variable, boolean decisive) {
        Term set = variable.sort().set();
        long free = term.variables() & ~(1L << variable.index()) | set.variables();
        String text = "(" + quantifier + Variable.bounds(List.of(variable)) + " : " + bare() + ")";
        return of(new Term(text, free, term.reads() | set.reads(), term.cost() + set.cost() + 1, (sample, bound) -> {
            ArraySet elements = set.elements(sample, bound);
            for (int i = 0; i < elements.size(); i++) {
                bound[variable.index()] = elements.get(i);
                if (holds(sample, bound) == decisive) {
                    return BoolValue.of(decisive);
                }
            }
            return BoolValue.of(!decisive);
        }));
    }

    String text() {
        return term.text();
    }

    /** Returns the text without enclosing parentheses, for the end of a formula. */
    String bare() {
        boolean enclosed = text().startsWith("(") && negated.equals("~" + text());
        return enclosed ? text().substring(1, text().length() - 1) : text();
    }
}
