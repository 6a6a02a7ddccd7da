package dev.synod.prove.search;

import static dev.synod.prove.logic.Terms.all;
import static dev.synod.prove.logic.Terms.and;
import static dev.synod.prove.logic.Terms.eq;
import static dev.synod.prove.logic.Terms.implies;
import static dev.synod.prove.logic.Terms.in;

import dev.synod.prove.encoding.sorted.Kind;
import dev.synod.prove.logic.Name;
import dev.synod.prove.logic.Op;
import dev.synod.prove.logic.Term;
import dev.synod.prove.logic.Terms;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Guesses conjuncts for what the sorted encoding knows without being told: the types of variables and the domains of functions. */
@NullMarked
final class TypeGuesses {
    private TypeGuesses() {
    }

    /**
     * Returns the guesses by their names.
     *
     * @param initial the initial predicate, with its definitions unfolded
     * @param kinds   what the sorted encoding has inferred for each variable
     */
    static Map<String, Term> of(Term initial, Map<String, Kind> kinds) {
        Map<String, Term> guesses = new LinkedHashMap<>();
        for (Term part : Terms.conjuncts(initial)) {
            if ((part.is(Op.EQ) || part.is(Op.IN)) && isVariable(part.arg(0))) {
                Term variable = part.arg(0);
                Term value = part.arg(1);
                if (isFunction(value)) {
                    guesses.put("the domain of " + variable, hasDomain(variable, value));
                    Term inner = value.arg(1);
                    if (isFunction(inner) && inner.arg(0).loose() == 0) {
                        guesses.put("the inner domains of " + variable,
                                each(value.arg(0), x -> hasDomain(Terms.apply(variable, x), inner)));
                    }
                }
            }
        }
        initial.visit(part -> {
            Kind kind = isVariable(part) ? kinds.get(part.toString()) : null;
            if (kind != null && !has(part, kind).equals(Terms.TRUE)) {
                guesses.putIfAbsent("the type of " + part, has(part, kind));
            }
        });
        return guesses;
    }

    private static boolean isVariable(Term term) {
        return term.is(Op.CALL) && term.name().kind() == Name.Kind.VARIABLE;
    }

    private static boolean isFunction(Term value) {
        return value.is(Op.FUNCTION) || value.is(Op.FUNCTIONS);
    }

    private static Term hasDomain(Term function, Term like) {
        return and(Terms.of(Op.IS_FUNCTION, function), eq(Terms.of(Op.DOMAIN, function), like.arg(0)));
    }

    private static Term has(Term value, Kind kind) {
        if (kind instanceof Kind.SetOf set) {
            return each(value, element -> has(element, set.element()));
        } else if (kind instanceof Kind.Fun function) {
            return every(Stream.of(Terms.of(Op.IS_FUNCTION, value), each(Terms.of(Op.DOMAIN, value),
                    x -> every(Stream.of(has(x, function.argument()), has(Terms.apply(value, x), function.result()))))));
        } else if (kind instanceof Kind.Seq sequence) {
            return every(Stream.of(Terms.of(Op.IS_SEQUENCE, value),
                    each(Terms.of(Op.DOMAIN, value), i -> has(Terms.apply(value, i), sequence.element()))));
        } else if (kind instanceof Kind.Tuple tuple) {
            List<Term> parts = IntStream.rangeClosed(1, tuple.parts().size()).mapToObj(i -> Terms.apply(value, Terms.number(i))).toList();
            return shaped(value, Terms.of(Op.TUPLE, parts), tuple.parts());
        } else if (kind instanceof Kind.Rec record) {
            List<String> fields = List.copyOf(record.fields().keySet());
            List<Term> parts = fields.stream().map(field -> Terms.apply(value, Terms.leaf(Op.TEXT, field))).toList();
            return shaped(value, new Term(Op.RECORD, fields, parts, ""), List.copyOf(record.fields().values()));
        } else if (kind instanceof Kind.OneOf choice) {
            return Terms.of(Op.OR, choice.shapes().stream().map(shape -> has(value, shape)).toList());
        } else if (kind instanceof Kind.Literal literal) {
            return eq(value, Terms.leaf(Op.TEXT, literal.value()));
        }
        return kind == Kind.Simple.INT ? in(value, Terms.of(Op.INT))
                : kind == Kind.Simple.BOOL ? in(value, Terms.of(Op.BOOLEAN)) : Terms.TRUE;
    }

    private static Term shaped(Term value, Term shape, List<Kind> kinds) {
        return every(Stream.concat(Stream.of(eq(value, shape)),
                IntStream.range(0, kinds.size()).mapToObj(i -> has(shape.arg(i), kinds.get(i)))));
    }

    private static Term each(Term set, UnaryOperator<Term> property) {
        return property.apply(Terms.fresh("x")).equals(Terms.TRUE) ? Terms.TRUE : all(x -> implies(in(x, set), property.apply(x)));
    }

    private static Term every(Stream<Term> formulas) {
        List<Term> parts = formulas.filter(formula -> !formula.equals(Terms.TRUE)).toList();
        return parts.isEmpty() ? Terms.TRUE : Terms.of(Op.AND, parts);
    }
}
