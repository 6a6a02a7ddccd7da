package dev.synod.engine.compile;

import dev.synod.engine.compile.Scope.Mode;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The costly terms of one program that have no free symbols, such as the variables of a refinement mapping. All uses of such an
 * expression get one term, and so share its remembered values and its decision tree.
 */
@NullMarked
final class SharedTerms {
    private final Unit unit;
    private final IdentityHashMap<Expr, Map<Mode, Entry>> known = new IdentityHashMap<>();

    private record Entry(Term term, int reads, int size) {
    }

    SharedTerms(Unit unit) {
        this.unit = unit;
    }

    /** Returns the term of an earlier use, and counts its reads and its size for this one; null if there is none to share. */
    @Nullable Term reuse(Expr expr, Mode mode) {
        Entry entry = known.getOrDefault(expr, Map.of()).get(mode);
        if (entry == null || !Exprs.free(expr).isEmpty()) {
            return null;
        }
        unit.use(Integer.MAX_VALUE, entry.reads());
        unit.size += entry.size();
        if (unit.tracedNext != null && entry.term() instanceof Subexpression repeated) {
            // Otherwise the tree of a predicate repeats all that follows for each way to compute the same value.
            repeated.alwaysFactor();
        }
        return entry.term();
    }

    /** Takes a term that reads no slot but its own. */
    void offer(Expr expr, Mode mode, Term term, int reads, int size) {
        // A substituted variable stands for an expression with free symbols of its own.
        if ((term instanceof Memo || term instanceof Subexpression) && mode.substituted.isEmpty()) {
            known.computeIfAbsent(expr, key -> new HashMap<>()).put(mode, new Entry(term, reads, size));
        }
    }
}
