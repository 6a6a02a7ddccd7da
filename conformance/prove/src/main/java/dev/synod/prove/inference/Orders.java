package dev.synod.prove.inference;

import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Conditions on the order of the numbers in a sort, or of the identities that a constant function gives to its elements. */
@NullMarked
final class Orders {
    private final List<Variable> universal;
    private final Variable inner;
    /** The conditions about the inner variable alone. */
    private final List<Condition> tests;
    private final List<Condition> found = new ArrayList<>();

    Orders(List<Variable> universal, Variable inner, Collection<Condition> conditions) {
        this.universal = universal;
        this.inner = inner;
        tests = conditions.stream().filter(each -> each.term().variables() == inner.term().variables()).toList();
    }

    List<Condition> found() {
        return found;
    }

    /** Compares the variables with each other and with some terms, and adds their order on a ring. */
    void ofNumbers(List<Term> terms) {
        pairs(Variable::term);
        for (Term term : terms) {
            universal.stream().filter(each -> !each.isIn(term.variables())).forEach(each -> found.addAll(bothWays(each.term(), term)));
            if (term.variables() == 0) {
                someBeyond(inner.term(), term);
            }
        }
        if (universal.size() == 3) {
            List<Term> three = universal.stream().map(Variable::term).toList();
            String text = Variable.renamed("(IF a < c THEN a < b /\\ b < c ELSE a < b \\/ b < c)",
                    Map.of("a", three.get(0).text(), "b", three.get(1).text(), "c", three.get(2).text()));
            found.add(Condition.of(Term.of(text, 1, three, values -> BoolValue.of(isBetween(values[0], values[1], values[2])))));
        }
    }

    void ofIdentities(Term function) {
        Function<Variable, Term> identity = variable -> function.at("[" + variable.name() + "]", variable.term());
        pairs(identity);
        someBeyond(identity.apply(inner), identity.apply(universal.get(0)));
    }

    private void pairs(Function<Variable, Term> rank) {
        universal.forEach(left -> universal.stream().filter(right -> right.index() > left.index())
                .forEach(right -> found.addAll(bothWays(rank.apply(left), rank.apply(right)))));
    }

    /** Adds that an element on one side of a bound passes a test. The vocabulary quantifies over the element. */
    private void someBeyond(Term element, Term bound) {
        for (Condition side : bothWays(element, bound)) {
            tests.forEach(test -> found.addAll(List.of(side.andThen(test), side.andThen(test.not()))));
        }
    }

    private static List<Condition> bothWays(Term one, Term other) {
        return List.of(Condition.atMost(one, other), Condition.atMost(other, one));
    }

    private static boolean isBetween(Value from, Value at, Value to) {
        return isLess(from, to) ? isLess(from, at) && isLess(at, to) : isLess(from, at) || isLess(at, to);
    }

    private static boolean isLess(Value one, Value other) {
        return one instanceof IntValue left && other instanceof IntValue right && left.compare(right) < 0;
    }
}
