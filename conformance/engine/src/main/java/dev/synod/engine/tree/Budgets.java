package dev.synod.engine.tree;

import dev.synod.engine.packed.Tables;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The limits of packing and learning. They decide the speed and the memory of a search, never its verdict.
 *
 * @param packAfter   the number of states from which they are packed. A smaller model would not repay the learning
 * @param fewValues   a part of the state with at most so many values in the sample is not divided
 * @param words       the greatest width of a packed state
 * @param tableBytes  the memory for the tables of values
 * @param treeBytes   the memory for the trees of one thread
 * @param exactBytes  the memory for whole states. Beyond it, only their fingerprints are kept
 * @param factorAfter the number of misses after which a tree may be factored
 * @param thorough    whether every miss is learnt whatever that costs, and every result is compared with the plain evaluator's
 * @param accounts    makes the account of each thread's trees
 */
@NullMarked
public record Budgets(int packAfter, int fewValues, int words, long tableBytes, long treeBytes, long exactBytes, int factorAfter,
        boolean thorough, Supplier<TreeAccount> accounts) {

    /** Creates budgets under which time decides whether trees are used. If they are thorough, the clocks stand still. */
    public Budgets(int packAfter, int fewValues, int words, long tableBytes, long treeBytes, long exactBytes, int factorAfter,
            boolean thorough) {
        this(packAfter, fewValues, words, tableBytes, treeBytes, exactBytes, factorAfter, thorough,
                () -> thorough ? new TreeAccount(() -> 0, () -> 0) : new TreeAccount(System::nanoTime, ProcessorClock::nanos));
    }

    /** Returns the budgets for some memory and threads. */
    public static Budgets of(long memory, int workers) {
        return new Budgets(2_000, 12, Tables.MOST_WORDS, memory / 16, Math.min(memory / 16 / workers, 1L << 30), memory / 4, 400, false);
    }
}
