package dev.synod.prove.inference;

import dev.synod.prove.instance.Sample;
import dev.synod.prove.logic.Deadline;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds clauses that are too long to enumerate: the fewest literals that are true together in an unwanted state and in no reachable
 * one. They are a hitting set of the differences between the two, which are computed as they are needed.
 */
@NullMarked
final class Separation {
    private static final int MOST_LITERALS = 6;
    private static final int MOST_VARIABLES = 3;
    private static final int MOST_NODES = 20_000;
    private static final int WORDS = 2;

    private final List<Condition> conditions;
    private final List<Variable> variables;
    private final Random random;
    private final List<TruthTable> allowed = new ArrayList<>();
    private int nodes;

    Separation(List<Condition> conditions, List<Variable> variables, Random random) {
        this.conditions = conditions;
        this.variables = variables;
        this.random = random;
    }

    /** Adds states that no clause may exclude. */
    void allow(TruthTable states) {
        allowed.add(states);
    }

    /** Returns whether a clause holds in the rows of all allowed states. */
    boolean admits(Clause clause) {
        return difference(clause.cube(), new int[0]).isEmpty();
    }

    /** Returns clauses that exclude a state and pass a test. They have as few variables as possible, since more invite accidents. */
    List<Clause> excluding(Sample unwanted, Predicate<Clause> test) {
        TruthTable table = new TruthTable(conditions, variables, List.of(unwanted), WORDS, random);
        List<Long> scopes = List.of(0L);
        List<Clause> found = new ArrayList<>();
        for (int size = 0; size <= MOST_VARIABLES && found.isEmpty(); size++) {
            for (long scope : scopes) {
                IntStream.range(0, WORDS * Long.SIZE).mapToObj(row -> literals(table, row, scope)).distinct()
                        .flatMap(literals -> smallest(literals.stream().toArray()).stream()).filter(test).forEach(found::add);
            }
            scopes = scopes.stream().flatMap(this::wider).distinct().toList();
        }
        return found;
    }

    /** Returns a set of variables with the next one of each sort added. */
    private Stream<Long> wider(long scope) {
        Set<Sort> sorts = new HashSet<>();
        return variables.stream().filter(each -> !each.isIn(scope) && sorts.add(each.sort())).map(each -> scope | 1L << each.index());
    }

    private BitSet literals(TruthTable table, int row, long scope) {
        BitSet found = new BitSet();
        for (int literal = 0; literal < 2 * conditions.size(); literal++) {
            Condition condition = conditions.get(literal / 2);
            // A plain existential is left to the short clauses: here it would only hide a further variable.
            found.set(literal, (condition.term().variables() & ~scope) == 0 && table.isTrue(literal, row)
                    && !(condition.isExistential() && (literal % 2 == 0 || !condition.term().text().contains("("))));
        }
        return found;
    }

    private Optional<Clause> smallest(int[] literals) {
        if (literals.length == 0 || difference(literals, new int[0]).isPresent()) {
            return Optional.empty();
        }
        List<BitSet> differences = new ArrayList<>();
        BitSet cube = new BitSet();
        nodes = 0;
        for (int size = 1; size <= MOST_LITERALS; size++) {
            if (complete(cube, size, literals, differences)) {
                return Optional.of(new Clause(cube.stream().toArray(), conditions, variables));
            }
        }
        return Optional.empty();
    }

    /** Adds at most so many literals to a cube, and returns whether no allowed state satisfies it then. */
    private boolean complete(BitSet cube, int more, int[] literals, List<BitSet> differences) {
        Deadline.check();
        BitSet missed = differences.stream().filter(each -> !each.intersects(cube)).findFirst().orElse(null);
        if (missed == null) {
            missed = difference(cube.stream().toArray(), literals).orElse(null);
            if (missed == null) {
                return true;
            }
            differences.add(missed);
            differences.sort(Comparator.comparingInt(BitSet::cardinality));
        }
        for (int next = missed.nextSetBit(0); more > 0 && next >= 0 && nodes++ < MOST_NODES; next = missed.nextSetBit(next + 1)) {
            cube.set(next);
            if (complete(cube, more - 1, literals, differences)) {
                return true;
            }
            cube.clear(next);
        }
        return false;
    }

    private Optional<BitSet> difference(int[] cube, int[] literals) {
        return allowed.stream().flatMap(table -> table.nearestDifference(cube, literals).stream()).findFirst();
    }
}
