package dev.synod.prove.inference;

import dev.synod.engine.value.Atom;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.ResolvedSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The numbers of which sums are made. */
@NullMarked
final class Quantities {
    private static final int FEW = 8;

    /** One, the constants, and their sizes. Those that are no numbers are undefined. */
    final List<Term> constants = new ArrayList<>(List.of(Term.literal(IntValue.of(1))));
    /** The numbers in the state, and the lengths of its sequences. */
    final List<Term> numbers = new ArrayList<>();
    /** The sizes of its sets, how many processes have a label or a flag, and whether a single one has. */
    final List<Term> counts = new ArrayList<>();

    private final ResolvedSpec spec;
    private final Map<Sort, List<Variable>> universal = new LinkedHashMap<>();
    private final Map<Sort, Variable> inner = new LinkedHashMap<>();

    Quantities(Signature signature) {
        spec = signature.spec;
        int slot = 0;
        for (Sort sort : signature.sorts.keySet()) {
            String stem = signature.stem(sort);
            inner.put(sort, new Variable(slot++, stem, sort));
            universal.put(sort, List.of(new Variable(slot++, stem + 1, sort), new Variable(slot++, stem + 2, sort)));
        }
        List<Term> declared = spec.constants().stream().filter(constant -> constant.arity() == 0)
                .map(constant -> Term.constant(constant.name(), Exprs.name(constant))).toList();
        constants.addAll(declared);
        declared.forEach(constant -> size(constant).ifPresent(constants::add));
        declared.forEach(constant -> length(constant).ifPresent(constants::add));
        signature.state.forEach(variable -> measure(variable.term(), variable.shape()));
        counts.sort(Comparator.comparingInt(Term::cost));
    }

    /** Returns the variables that may be free in the numbers. */
    List<Variable> variables() {
        return universal.values().stream().flatMap(List::stream).toList();
    }

    private void measure(Term term, Shape shape) {
        if (shape.number) {
            numbers.add(term);
        } else if (shape.sequence) {
            length(term).ifPresent(numbers::add);
        } else if (shape.element != null) {
            size(term).ifPresent(counts::add);
        } else if (shape.key != null && shape.range != null) {
            function(term, shape.key, shape.range);
        } else if (shape.variants.size() == 1) {
            Shape.Variant record = shape.variants.get(0);
            IntStream.range(0, record.names().size()).forEach(i -> measure(term.field(record.names().get(i)), record.fields().get(i)));
        } else {
            tests(term, shape).forEach(test -> counts.add(Term.of("(IF " + test.text() + " THEN 1 ELSE 0)", 1, List.of(test),
                    truth -> IntValue.of(BoolValue.TRUE.equals(truth[0]) ? 1 : 0))));
        }
    }

    private void function(Term function, Shape key, Shape range) {
        List<Value> keys = key.plain.stream().map(Shape.Seen::value).distinct().toList();
        boolean fixed = key.plain.size() == keys.size() * key.plain.stream().map(Shape.Seen::instance).distinct().count();
        if (fixed && keys.size() <= FEW && keys.stream().allMatch(each -> each instanceof IntValue || Atom.isString(each))) {
            keys.forEach(each -> measure(function.at(Term.literal(each)), range));
            return;
        }
        for (Sort sort : key.sorts) {
            Objects.requireNonNull(universal.get(sort)).stream().filter(variable -> !variable.isIn(function.variables()))
                    .forEach(variable -> measure(function.at(variable.term()), range));
            Variable each = Objects.requireNonNull(inner.get(sort));
            tests(function.at(each.term()), range).forEach(test -> size(passing(each, test)).ifPresent(counts::add));
        }
    }

    private static List<Term> tests(Term term, Shape shape) {
        if (shape.truth) {
            return List.of(term);
        }
        return shape.number ? List.of() : shape.literals.stream().limit(FEW).map(label -> Condition.equal(term, label).term()).toList();
    }

    private static Term passing(Variable variable, Term test) {
        return new Term("{" + Variable.bounds(List.of(variable)) + " : " + test.text() + "}",
                test.variables() & ~variable.term().variables(), test.reads(), 1, (sample, bound) -> variable.sort().set().elements(sample)
                        .filter(element -> {
                            bound[variable.index()] = element;
                            return BoolValue.TRUE.equals(test.code().value(sample, bound));
                        }));
    }

    private Optional<Term> size(Term set) {
        return spec.definition("Cardinality").map(operator -> Term.of("Cardinality(" + set.text() + ")", 0, List.of(set),
                values -> values[0] instanceof SetValue all && all.isEnumerable() ? IntValue.of(all.explicit().size()) : null));
    }

    private Optional<Term> length(Term sequence) {
        return spec.definition("Len").map(operator -> sequence.length());
    }
}
