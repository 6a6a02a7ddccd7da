package dev.synod.prove.inference;

import dev.synod.prove.logic.Deadline;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** Finds the minimal clauses of up to three literals that hold in all rows of a table, one of each that differ only in their variables. */
@NullMarked
final class Enumeration {
    private static final int WITNESS_WORDS = 256;
    private static final int MOST_CLAUSES = 300_000;
    private static final int MOST_VARIABLES = 5;

    private final List<Condition> conditions;
    private final List<Variable> variables;
    private final TruthTable table;
    /** Rows of the table that have refuted a clause. Most other false clauses are false in one of these few. */
    private final long[][] witnesses;
    /** For each exchange of two variables of a sort, the image of each condition; -1 if it is not in the vocabulary. */
    private final List<int[]> exchanges = new ArrayList<>();
    private final List<Clause> found = new ArrayList<>();
    private int witnessCount;
    private long tried;

    Enumeration(List<Condition> conditions, List<Variable> variables, TruthTable table) {
        this.conditions = conditions;
        this.variables = variables;
        this.table = table;
        witnesses = new long[2 * conditions.size()][WITNESS_WORDS];
        Map<String, Integer> numbers = new HashMap<>();
        for (int i = 0; i < conditions.size(); i++) {
            String text = conditions.get(i).term().text();
            numbers.put(text, i);
            numbers.putIfAbsent(text.replaceFirst("^(\\S+) = (\\S+)$", "$2 = $1"), i);
        }
        for (Variable one : variables) {
            variables.stream().filter(other -> other.index() > one.index() && other.sort().equals(one.sort()))
                    .map(other -> Map.of(one.name(), other.name(), other.name(), one.name()))
                    .forEach(names -> exchanges.add(conditions.stream()
                            .mapToInt(each -> numbers.getOrDefault(Variable.renamed(each.term().text(), names), -1)).toArray()));
        }
    }

    /** Returns the clauses that have been found. */
    List<Clause> found() {
        return found;
    }

    /** Returns how many clauses have been tried. */
    long tried() {
        return tried;
    }

    /** Finds the clauses, those with simple literals first. It keeps those found so far if the {@link Deadline} ends it. */
    void run() {
        int[] open = IntStream.range(0, witnesses.length).filter(literal -> !isUselessPremise(literal))
                .filter(literal -> !holds(literal, literal, literal, true)).toArray();
        long[] free = Arrays.stream(open).mapToLong(literal -> conditions.get(literal / 2).term().variables()).toArray();
        boolean[][] possible = new boolean[open.length][open.length];
        for (int c = 0; c < open.length; c++) {
            Deadline.checkNow();
            for (int b = 0; b < c; b++) {
                possible[c][b] = open[b] / 2 != open[c] / 2 && !holds(open[b], open[c], open[c], true);
            }
        }
        for (int c = 0; c < open.length && found.size() < MOST_CLAUSES; c++) {
            for (int b = 0; b < c; b++) {
                Deadline.check();
                for (int a = 0; a < b && possible[c][b]; a++) {
                    if (possible[c][a] && possible[b][a] && Long.bitCount(free[a] | free[b] | free[c]) <= MOST_VARIABLES) {
                        holds(open[a], open[b], open[c], false);
                    }
                }
            }
        }
    }

    /** An equality of variables says no more than using one twice. */
    private boolean isUselessPremise(int literal) {
        List<String> sides = List.of(conditions.get(literal / 2).term().text().split(" = ", -1));
        return literal % 2 == 0 && (conditions.get(literal / 2).isExistential()
                || variables.stream().map(Variable::name).toList().containsAll(sides));
    }

    /**
     * Returns whether three literals are never true together, and records the clause.
     *
     * @param exact whether the answer is needed also for a renaming of another clause
     */
    private boolean holds(int a, int b, int c, boolean exact) {
        tried++;
        if (TruthTable.row(witnesses[a], witnesses[b], witnesses[c], 0, (witnessCount + Long.SIZE - 1) / Long.SIZE) >= 0) {
            return false;
        }
        int[] cube = a == c ? new int[] {a} : b == c ? new int[] {a, b} : new int[] {a, b, c};
        boolean first = exchanges.stream().noneMatch(images -> precedes(images, cube));
        if (!first && !exact) {
            return false;
        }
        int row = table.row(a, b, c);
        if (row < 0 && first) {
            found.add(new Clause(cube, conditions, variables));
        } else if (row >= 0 && witnessCount < WITNESS_WORDS * Long.SIZE) {
            for (int literal = 0; literal < witnesses.length; literal++) {
                witnesses[literal][witnessCount / Long.SIZE] |= table.isTrue(literal, row) ? 1L << witnessCount : 0;
            }
            witnessCount++;
        }
        return row < 0;
    }

    /** Returns whether the image of a cube comes before it. */
    private static boolean precedes(int[] images, int[] cube) {
        int[] image = new int[cube.length];
        for (int i = 0; i < cube.length; i++) {
            image[i] = 2 * images[cube[i] / 2] + cube[i] % 2;
        }
        Arrays.sort(image);
        return image[0] >= 0 && Arrays.compare(image, cube) < 0;
    }
}
