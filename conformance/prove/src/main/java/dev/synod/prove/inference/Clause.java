package dev.synod.prove.inference;

import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.Value;
import dev.synod.prove.instance.Sample;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** The lemma that some literals are never true together, whatever the values of their variables. */
@NullMarked
final class Clause implements Lemma {
    private final int[] cube;
    private final List<Condition> conditions;
    private final List<Variable> all;
    private final long used;

    /** Takes literals as {@link TruthTable} numbers them. */
    Clause(int[] cube, List<Condition> conditions, List<Variable> variables) {
        this.cube = cube;
        this.conditions = conditions;
        this.all = variables;
        used = Arrays.stream(cube).mapToLong(literal -> condition(literal).term().variables()).reduce(0, (a, b) -> a | b);
    }

    private Condition condition(int literal) {
        return conditions.get(literal / 2);
    }

    int[] cube() {
        return cube;
    }

    /** Returns the number of its variables, and one more for each literal with a quantifier. */
    int width() {
        return Long.bitCount(used) + (int) Arrays.stream(cube).filter(literal -> condition(literal).isExistential()).count();
    }

    /** Returns how hard it is to read. */
    int cost() {
        int cost = Long.bitCount(used);
        for (int literal : cube) {
            cost += 1 + 2 * condition(literal).term().cost();
        }
        return cost;
    }

    @Override
    public boolean holds(Sample sample) {
        return !isSatisfiable(sample, new Value[Vocabulary.SLOTS], 0, 0);
    }

    /** Binds the variables of each literal in turn, so that a false one prunes the search. */
    private boolean isSatisfiable(Sample sample, Value[] bound, int next, long assigned) {
        if (next == cube.length) {
            return true;
        }
        Term term = condition(cube[next]).term();
        for (Variable variable : all) {
            if (variable.isIn(term.variables() & ~assigned)) {
                return variable.sort().set().elements(sample).anyMatch(value -> {
                    bound[variable.index()] = value;
                    return isSatisfiable(sample, bound, next, assigned | 1L << variable.index());
                });
            }
        }
        return BoolValue.of(cube[next] % 2 == 0).equals(term.code().value(sample, bound))
                && isSatisfiable(sample, bound, next + 1, assigned);
    }

    /** Returns it as an implication, with as few negations as possible. */
    @Override
    public String text() {
        List<Variable> variables = all.stream().filter(variable -> variable.isIn(used)).toList();
        List<String> premises = new ArrayList<>(variables.stream().flatMap(Variable::guard).toList());
        List<String> conclusions = new ArrayList<>();
        for (int i = 0; i < cube.length; i++) {
            boolean concluded = cube[i] % 2 == 1 || i == cube.length - 1 && conclusions.isEmpty();
            (concluded ? conclusions : premises).add(condition(cube[i]).text(!concluded || cube[i] % 2 == 1));
        }
        String body = (premises.isEmpty() ? "" : joined(premises, " /\\ ") + " => ")
                + (conclusions.size() == 1 ? conclusions.get(0) : joined(conclusions, " \\/ "));
        Map<String, String> names = new HashMap<>();
        variables.stream().collect(Collectors.groupingBy(Variable::sort)).forEach((sort, some) -> {
            List<Variable> first = all.stream().filter(variable -> variable.sort().equals(sort)).toList();
            IntStream.range(0, some.size()).forEach(i -> names.put(some.get(i).name(), first.get(i).name()));
        });
        return Variable.renamed(variables.isEmpty() ? body : "\\A " + Variable.bounds(variables) + " : " + body, names);
    }

    private static String joined(List<String> formulas, String operator) {
        return formulas.stream().map(text -> text.matches("~?\\\\[AE] .*") ? "(" + text + ")" : text).collect(Collectors.joining(operator));
    }
}
