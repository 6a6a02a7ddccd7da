package dev.synod.engine.packed;

import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.Value;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Packs the values of variables, for one thread. */
@NullMarked
public final class Packer extends Writer {
    private final List<Place> variables;
    private long[] words = new long[Tables.MOST_WORDS];
    /** The variable that had no packed form last. It is tried first, since it will probably fail again. */
    private int first;

    /** Creates a packer. */
    public Packer(Layout layout) {
        super(layout.tables());
        variables = layout.variables();
    }

    /**
     * Overwrites a state, and returns whether the values have a packed form.
     *
     * @param present the values that the words hold now; null if the words are zero
     */
    public boolean pack(Value[] values, Value @Nullable [] present, long[] into) {
        words = into;
        for (int i = first; i < first + values.length; i++) {
            int variable = i < values.length ? i : i - values.length;
            if (!pack(variable, values[variable], present == null ? null : present[variable])) {
                first = variable;
                return false;
            }
        }
        return true;
    }

    private boolean pack(int variable, Value value, @Nullable Value present) {
        try {
            return write(variables.get(variable), value, present);
        } catch (EvalException e) {
            // A lazy part cannot be computed. The search meets the error again if it matters.
            return false;
        }
    }

    /** Enters the sampled values of each variable into the tables, so that fewer trees are outdated by new elements later. */
    public static void enter(Layout layout, List<Set<Value>> sample) {
        Packer packer = new Packer(layout);
        for (int variable = 0; variable < sample.size(); variable++) {
            for (Value value : sample.get(variable)) {
                packer.pack(variable, value, null);
            }
        }
    }

    @Override
    protected Chunk[] chunks(Field field) {
        return field.chunks();
    }

    @Override
    protected int get(int position, int mask) {
        return (int) (words[position >>> 6] >>> position) & mask;
    }

    @Override
    protected void put(int position, int mask, int bits) {
        int word = position >>> 6;
        words[word] = words[word] & ~(Integer.toUnsignedLong(mask) << position) | Integer.toUnsignedLong(bits) << position;
    }
}
