package dev.synod.prove.rules;

import dev.synod.prove.rules.Formula.Kind;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Makes random formulas that SANY accepts. */
@NullMarked
final class RandomFormulas {
    private static final int LARGEST = 7;
    private static final List<Kind> UNARY = List.of(Kind.PRIME, Kind.PRIME, Kind.ENABLED, Kind.ENABLED, Kind.BOX, Kind.BOX, Kind.DIAMOND,
            Kind.SQUARE, Kind.ANGLE, Kind.WF, Kind.SF, Kind.ALL, Kind.EXISTS, Kind.NOT, Kind.CDOT, Kind.ALIAS);
    private static final List<Kind> BINARY = List.of(Kind.AND, Kind.OR, Kind.IMPLIES, Kind.IMPLIES, Kind.IFF, Kind.LEADS);

    private final Random random;
    private final List<Formula> definitions;

    /** Creates a source of formulas that may use the definitions of Base and its instances; without any, of formulas for Base itself. */
    RandomFormulas(Random random, List<Formula> definitions) {
        this.random = random;
        this.definitions = definitions;
    }

    <T> T any(List<T> some) {
        return some.get(below(some.size()));
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    Formula formula(boolean withK) {
        while (true) {
            Formula formula = tree(below(4), withK);
            if (formula.isLegal() && formula.size() <= LARGEST) {
                return formula;
            }
        }
    }

    /** Returns a formula that binds the next values of both variables. Only such a formula shows a substitution that merges them. */
    Formula bindingBoth() {
        Formula action = Formula.of(Kind.AND, change("x"), change("y"));
        return switch (below(6)) {
            case 0 -> Formula.of(Kind.CDOT, action, Formula.TRUE);
            case 1 -> Formula.of(any(List.of(Kind.WF, Kind.SF)), variable(), 0, action);
            default -> new Formula(Kind.ENABLED, "", 0, spelling(Kind.ENABLED), List.of(action));
        };
    }

    /** Returns an action that constrains the next value of one variable. */
    Formula change(String variable) {
        Formula atom = chance(.3) ? Formula.of(Kind.UNCHANGED, variable, 0) : Formula.of(Kind.IS, variable, below(2)).under(Kind.PRIME);
        return chance(.3) ? atom.under(Kind.NOT) : atom;
    }

    /** Returns a random operator, which may not be legal for its operand. */
    UnaryOperator<Formula> operator() {
        Kind kind = any(UNARY);
        if (kind == Kind.CDOT) {
            Formula second = tree(0, false).under(Kind.PRIME);
            return operand -> Formula.of(kind, operand, second);
        }
        String subscript = Set.of(Kind.SQUARE, Kind.ANGLE, Kind.WF, Kind.SF).contains(kind) ? variable() : "";
        Spelling spelling = spelling(kind);
        return operand -> new Formula(kind, subscript, 0, spelling, List.of(operand));
    }

    /** Returns a random Boolean connective, which may be written as IF or CASE. */
    BinaryOperator<Formula> connective() {
        Kind kind = any(List.of(Kind.AND, Kind.AND, Kind.OR, Kind.IMPLIES, Kind.IFF));
        Spelling spelling = spelling(kind);
        return (first, second) -> new Formula(kind, "", 0, spelling, List.of(first, second));
    }

    private Spelling spelling(Kind kind) {
        List<Spelling> possible = Stream.of(Spelling.values())
                .filter(each -> each.kind() == kind && !(each.usesAnInstance() && definitions.isEmpty())).toList();
        return !possible.isEmpty() && (kind == Kind.ALIAS || chance(.3)) ? any(possible) : Spelling.PLAIN;
    }

    String variable() {
        return chance(.75) ? "x" : "y";
    }

    private Formula tree(int depth, boolean withK) {
        if (depth > 0 && chance(.35)) {
            return Formula.of(any(BINARY), tree(depth - 1, withK), tree(below(depth), withK));
        } else if (depth > 0) {
            return operator().apply(tree(depth - 1, withK));
        } else if (!definitions.isEmpty() && chance(.12)) {
            Formula definition = any(definitions);
            return chance(.5) ? definition : any(Substitution.naming(definition)).of(definition);
        } else if (chance(.15)) {
            return Formula.of(Kind.UNCHANGED, variable(), 0);
        }
        return Formula.of(Kind.IS, variable(), withK && chance(.25) ? Formula.K : below(2));
    }
}
