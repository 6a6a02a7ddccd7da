package dev.synod.prove.inference;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.prove.instance.Sample;
import dev.synod.spec.resolved.Expr;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An expression about a state and some quantified variables.
 *
 * @param text      how it is written in TLA+
 * @param variables the indices of its free variables, as bits
 * @param cost      how hard it is to read
 */
@NullMarked
record Term(String text, long variables, int cost, Code code) {
    private static final ArraySet SMALL_NUMBERS = Sets.interval(IntValue.of(0), IntValue.of(3)).explicit();

    /** Evaluates a term. */
    @FunctionalInterface
    interface Code {
        /** Returns the value, given those of the variables by index; null if it is undefined. */
        @Nullable Value value(Sample sample, Value[] bound);
    }

    /** Returns a closed constant expression of the specification. */
    static Term constant(String text, Expr expr) {
        return new Term(text, 0, 0, (sample, bound) -> sample.instance().constant(expr));
    }

    /** Returns a string, number or truth value. */
    static Term literal(Value value) {
        return new Term(ValueText.whole(value), 0, 0, (sample, bound) -> value);
    }

    /** Returns a term that is defined where its parts are, unless the function returns null. */
    static Term of(String text, int cost, List<Term> parts, Function<Value[], @Nullable Value> function) {
        Code[] codes = parts.stream().map(Term::code).toArray(Code[]::new);
        long variables = parts.stream().mapToLong(Term::variables).reduce(0, (a, b) -> a | b);
        // A term that repeats a variable is mostly a special case of a better one.
        int repeated = parts.stream().noneMatch(part -> part.text().matches("\\w+")) ? 0
                : parts.stream().mapToInt(part -> Long.bitCount(part.variables())).sum() - Long.bitCount(variables);
        return new Term(text, variables, cost + 2 * repeated + parts.stream().mapToInt(Term::cost).sum(), (sample, bound) -> {
            Value[] values = new Value[codes.length];
            for (int i = 0; i < codes.length; i++) {
                Value value = codes[i].value(sample, bound);
                if (value == null) {
                    return null;
                }
                values[i] = value;
            }
            try {
                return function.apply(values);
            } catch (EvalException e) {
                return null;
            }
        });
    }

    /** Returns the application of this function or record. */
    Term at(String selector, Term key) {
        return of(text + selector, 0, List.of(this, key), values -> values[0] instanceof FunctionValue f ? f.get(values[1]) : null);
    }

    /** Returns a field of this record. */
    Term field(Value name) {
        return at("." + Atom.string(name), literal(name));
    }

    /** Returns the texts of some terms. */
    static String joined(List<Term> terms, String between) {
        return terms.stream().map(Term::text).collect(Collectors.joining(between));
    }

    /** Returns the texts of the fields of a record or a set of records, in brackets. */
    static String fields(ArraySet names, String between, List<Term> values) {
        return IntStream.range(0, names.size()).mapToObj(i -> Atom.string(names.get(i)) + between + values.get(i).text())
                .collect(Collectors.joining(", ", "[", "]"));
    }

    /** Returns this term with a higher cost. */
    Term dearer(int more) {
        return new Term(text, variables, cost + more, code);
    }

    /** Returns the elements of this closed set. */
    ArraySet elements(Sample sample) {
        return elements(sample, new Value[0]);
    }

    /** Returns the elements of this set: none if it is undefined, and the small numbers in it if it is infinite. */
    ArraySet elements(Sample sample, Value[] bound) {
        try {
            if (code.value(sample, bound) instanceof SetValue set) {
                return set.isEnumerable() ? set.explicit() : SMALL_NUMBERS.filter(set::contains);
            }
        } catch (EvalException e) {
            // Its elements are not numbers.
        }
        return ArraySet.EMPTY;
    }
}
