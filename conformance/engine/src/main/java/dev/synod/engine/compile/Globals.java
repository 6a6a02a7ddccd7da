package dev.synod.engine.compile;

import dev.synod.engine.library.Library;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Symbol.Declared;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the top-level symbols of one specification mean. Any thread may use it. */
@NullMarked
public final class Globals {
    /** The most nested calls that may each lengthen a sequence. Only the diagnosis of an overflow sets it. */
    volatile int longestGrowth = Integer.MAX_VALUE;
    /** Whether programs are compiled for values that grow with a trace. It changes their speed only. */
    volatile boolean forTraces;
    final Atoms atoms;
    final Library library;
    final Map<Definition, Term> definitions = new ConcurrentHashMap<>();
    private final Map<String, Value> constants;
    private final Map<Declared, Integer> indices = new HashMap<>();
    private final int variables;
    /** How many more entries the tables of all {@link Memo}s may have. */
    private long entriesLeft = Math.min(1 << 19, Runtime.getRuntime().maxMemory() >> 13);

    /** Takes the values of constants by name. That of a constant operator is a function on the tuples of its arguments. */
    public Globals(List<Declared> variables, Map<String, Value> constants, Atoms atoms, Library library) {
        this.atoms = atoms;
        this.library = library;
        this.constants = Map.copyOf(constants);
        this.variables = variables.size();
        variables.forEach(this::index);
    }

    @Nullable Value constant(Declared symbol) {
        return constants.get(symbol.name());
    }

    /** Returns the index of a variable. The variables of instances that ENABLED binds follow those of the specification. */
    synchronized int index(Declared variable) {
        return indices.computeIfAbsent(variable, key -> indices.size());
    }

    /** Takes entries from the budget, or returns them if the count is negative. Returns whether there were enough. */
    synchronized boolean reserveEntries(int count) {
        boolean enough = count <= entriesLeft;
        entriesLeft -= enough ? count : 0;
        return enough;
    }

    synchronized int width() {
        return indices.size();
    }

    int variables() {
        return variables;
    }

    /** Makes the programs that are compiled from now on look up the elements of large sets, and share large functions. */
    public void compileForTraces() {
        forTraces = true;
    }

    /** Makes a recursion overflow after so many nested calls that each lengthen a sequence. */
    public void limitGrowth(int calls) {
        longestGrowth = calls;
    }
}
