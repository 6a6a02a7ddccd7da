package dev.synod.prove.inference;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.TupleValue;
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
 * @param reads     the indices of the state variables that it reads, as bits
 * @param cost      how hard it is to read
 */
@NullMarked
record Term(String text, long variables, long reads, int cost, Code code) {
    /** The number of bound values that evaluation needs room for. */
    static final int SLOTS = 20;
    private static final int LARGEST_SET = 10_000;
    private static final ArraySet SMALL_NUMBERS = Sets.interval(IntValue.of(0), IntValue.of(3)).explicit();

    /** Evaluates a term. */
    @FunctionalInterface
    interface Code {
        /** Returns the value, given those of the variables by index; null if it is undefined. */
        @Nullable Value value(Sample sample, Value[] bound);
    }

    /** Creates a term that reads no state variable. */
    Term(String text, long variables, int cost, Code code) {
        this(text, variables, 0, cost, code);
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
        return composed(text, cost, parts, (sample, bound) -> {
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

    /** Returns a term that has the variables and the costs of its parts. */
    static Term composed(String text, int cost, List<Term> parts, Code code) {
        long variables = 0;
        long reads = 0;
        int total = cost;
        for (Term part : parts) {
            variables |= part.variables;
            reads |= part.reads;
            total += part.cost;
        }
        return new Term(text, variables, reads, total, code);
    }

    /** Returns the application of this function. */
    Term at(Term key) {
        return composed(text + "[" + key.text + "]", 0, List.of(this, key), (sample, bound) -> {
            Value argument = key.code.value(sample, bound);
            return argument != null && code.value(sample, bound) instanceof FunctionValue function ? function.get(argument) : null;
        });
    }

    /** Returns a field of this record, or a component of this tuple. */
    Term field(Value name) {
        String selector = Atom.isString(name) ? "." + Atom.string(name) : "[" + name + "]";
        return new Term(text + selector, variables, reads, cost,
                (sample, bound) -> code.value(sample, bound) instanceof FunctionValue record ? record.get(name) : null);
    }

    static Term tuple(List<Term> components) {
        return of("<<" + joined(components, ", ") + ">>", 0, components, TupleValue::of);
    }

    Term domain() {
        return of("DOMAIN " + text, 0, List.of(this), values -> values[0] instanceof FunctionValue function ? function.domain() : null);
    }

    Term length() {
        return of("Len(" + text + ")", 0, List.of(this),
                values -> values[0] instanceof TupleValue items ? IntValue.of(items.keys().size()) : null);
    }

    /** Returns the value; null if it is undefined. */
    @Nullable Value value(Sample sample, Value[] bound) {
        try {
            return code.value(sample, bound);
        } catch (EvalException | LimitException e) {
            return null;
        }
    }

    /** Returns the value of this closed term; null if it is undefined. */
    @Nullable Value value(Sample sample) {
        return value(sample, new Value[0]);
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
        return new Term(text, variables, reads, cost + more, code);
    }

    /** Returns the elements of this closed set. */
    ArraySet elements(Sample sample) {
        return elements(sample, new Value[0]);
    }

    /** Returns the elements of this set: none if it is undefined, and the small numbers in it if it is huge or infinite. */
    ArraySet elements(Sample sample, Value[] bound) {
        try {
            if (code.value(sample, bound) instanceof SetValue set) {
                return set.isEnumerable() && set.bound() <= LARGEST_SET ? set.explicit() : SMALL_NUMBERS.filter(set::contains);
            }
        } catch (EvalException e) {
            // Its elements are not numbers.
        }
        return ArraySet.EMPTY;
    }
}
