package dev.synod.engine.compile;

import dev.synod.engine.value.IntValue;
import dev.synod.spec.resolved.Definition;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The most frequent operators on integers, which are expanded without going through the library. */
@NullMarked
final class Arithmetic {
    private static final Set<String> EXPANDED = Set.of("+", "-", "<", ">", "\\leq", "\\geq");

    private Arithmetic() {
    }

    static boolean expands(Definition definition) {
        return EXPANDED.contains(definition.source().name()) && definition.is("Naturals", definition.source().name());
    }

    static Term expand(Definition definition, Term a, Term b) {
        return switch (definition.source().name()) {
            case "+" -> f -> IntValue.cast(a.eval(f)).plus(IntValue.cast(b.eval(f)));
            case "-" -> f -> IntValue.cast(a.eval(f)).minus(IntValue.cast(b.eval(f)));
            case "<" -> (Term.Guard) f -> IntValue.cast(a.eval(f)).compare(IntValue.cast(b.eval(f))) < 0;
            case ">" -> (Term.Guard) f -> IntValue.cast(a.eval(f)).compare(IntValue.cast(b.eval(f))) > 0;
            case "\\leq" -> (Term.Guard) f -> IntValue.cast(a.eval(f)).compare(IntValue.cast(b.eval(f))) <= 0;
            default -> (Term.Guard) f -> IntValue.cast(a.eval(f)).compare(IntValue.cast(b.eval(f))) >= 0;
        };
    }
}
