package dev.synod.engine.tree;

import dev.synod.engine.Variable;
import dev.synod.engine.compile.Context.Item;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A formula to evaluate on many states.
 *
 * @param reads     the variables that decide its value; null if these may be all, or do not decide it
 * @param stateless whether it reads no variable, as a bound on the level does
 */
@SuppressWarnings("ArrayRecordComponent")
@NullMarked
public record Formula(String name, Item item, Variable @Nullable [] reads, boolean stateless) {
    /** Returns a formula of which nothing is known. */
    public static Formula of(Item item) {
        return new Formula("", item, null, false);
    }
}
