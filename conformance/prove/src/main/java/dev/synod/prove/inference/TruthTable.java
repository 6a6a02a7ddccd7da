package dev.synod.prove.inference;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.Value;
import dev.synod.prove.instance.Sample;
import dev.synod.prove.logic.Deadline;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The truth of conditions in some states under random values of the variables, one bit for each. Literal {@code 2i} is condition i, and
 * literal {@code 2i + 1} its negation. Where a condition is undefined, neither is true.
 */
@NullMarked
final class TruthTable {
    private final long[][] literals;
    private final int words;
    private final List<Variable> variables;
    private final Random random;
    /** For a variable and a size of its sort, the rows in which it has each value. */
    private final Map<List<Integer>, long[][]> rows = new HashMap<>();

    /** Evaluates conditions, with 64 times so many rows for each state. */
    TruthTable(List<Condition> conditions, List<Variable> variables, List<Sample> samples, int words, Random random) {
        this.words = words;
        this.variables = variables;
        this.random = random;
        literals = new long[2 * conditions.size()][samples.size() * words];
        List<int[]> free = conditions.stream().map(condition -> IntStream.range(0, variables.size())
                .filter(i -> variables.get(i).isIn(condition.term().variables())).toArray()).toList();
        for (int state = 0; state < samples.size(); state++) {
            Deadline.checkNow();
            if (state % Long.SIZE == 0) {
                rows.clear();
            }
            Filler filler = new Filler(samples.get(state), state * words);
            for (int i = 0; i < conditions.size(); i++) {
                filler.fill(conditions.get(i).term(), 2 * i, free.get(i), 0);
            }
        }
    }

    private final class Filler {
        private final Sample sample;
        private final int offset;
        private final ArraySet[] domains = new ArraySet[variables.size()];
        private final long[][][] masks = new long[variables.size()][][];
        private final long[][] selected = new long[variables.size() + 1][words];
        private final Value[] bound = new Value[Vocabulary.SLOTS];

        Filler(Sample sample, int offset) {
            this.sample = sample;
            this.offset = offset;
            Arrays.fill(selected[0], -1L);
            for (int i = 0; i < domains.length; i++) {
                domains[i] = variables.get(i).sort().set().elements(sample);
                masks[i] = rows.computeIfAbsent(List.of(i, domains[i].size()), key -> partition(key.get(1)));
            }
        }

        private long[][] partition(int parts) {
            long[][] all = new long[parts][words];
            for (int row = 0; parts > 0 && row < words * Long.SIZE; row++) {
                all[random.nextInt(parts)][row / Long.SIZE] |= 1L << row;
            }
            return all;
        }

        void fill(Term condition, int literal, int[] free, int depth) {
            if (depth == free.length) {
                if (condition.code().value(sample, bound) instanceof BoolValue truth) {
                    long[] target = literals[truth.value() ? literal : literal + 1];
                    for (int word = 0; word < words; word++) {
                        target[offset + word] |= selected[depth][word];
                    }
                }
                return;
            }
            int next = free[depth];
            for (int value = 0; value < domains[next].size(); value++) {
                long any = 0;
                for (int word = 0; word < words; word++) {
                    selected[depth + 1][word] = selected[depth][word] & masks[next][value][word];
                    any |= selected[depth + 1][word];
                }
                if (any != 0) {
                    bound[variables.get(next).index()] = domains[next].get(value);
                    fill(condition, literal, free, depth + 1);
                }
            }
        }
    }

    /** Returns the first row in which three literals are true, not necessarily distinct ones; -1 if there is none. */
    int row(int a, int b, int c) {
        return row(literals[a], literals[b], literals[c], 0, literals[a].length);
    }

    /** Returns the first bit that three bit sets have in common within a range of words; -1 if there is none. */
    static int row(long[] a, long[] b, long[] c, int from, int to) {
        for (int word = from; word < to; word++) {
            long all = a[word] & b[word] & c[word];
            if (all != 0) {
                return word * Long.SIZE + Long.numberOfTrailingZeros(all);
            }
        }
        return -1;
    }

    boolean isTrue(int literal, int row) {
        return (literals[literal][row / Long.SIZE] >> row & 1) != 0;
    }

    /** Returns the states, of the first 64, in which some literals are true together, as bits. */
    long states(int[] cube) {
        long found = 0;
        for (int word = 0; word < literals[cube[0]].length; word++) {
            if (together(cube, word) != 0) {
                found |= 1L << word / words;
            }
        }
        return found;
    }

    private long together(int[] cube, int word) {
        long common = -1L;
        for (int i = 0; i < cube.length && common != 0; i++) {
            common &= literals[cube[i]][word];
        }
        return common;
    }

    /**
     * Finds a row that satisfies a cube and a maximal set of some other literals, preferring the earlier ones.
     *
     * @return the others that are not true there; empty if no row satisfies the cube
     */
    Optional<BitSet> nearestDifference(int[] cube, int[] others) {
        int[] live = IntStream.range(0, literals[0].length).filter(word -> together(cube, word) != 0).toArray();
        long[] masks = Arrays.stream(live).mapToLong(word -> together(cube, word)).toArray();
        int count = live.length;
        BitSet difference = new BitSet();
        for (int literal : others) {
            int kept = 0;
            for (int i = 0; i < count; i++) {
                long mask = masks[i] & literals[literal][live[i]];
                if (mask != 0) {
                    masks[kept] = mask;
                    live[kept++] = live[i];
                }
            }
            difference.set(literal, kept == 0);
            count = kept == 0 ? count : kept;
        }
        return count == 0 ? Optional.empty() : Optional.of(difference);
    }
}
