package dev.synod.engine.compile;

import dev.synod.engine.compile.Scope.ByName;
import dev.synod.engine.compile.Scope.Closure;
import dev.synod.engine.compile.Scope.InSlot;
import dev.synod.engine.compile.Scope.Meaning;
import dev.synod.engine.compile.Scope.Mode;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.LazyFunction;
import dev.synod.engine.value.MapValue;
import dev.synod.engine.value.Renaming;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A term of a traced program that gets a tree of its own, for each value of its parameters, if the tree around it is factored. */
@NullMarked
final class Subexpression implements TracedTerms.Lazy {
    /** A smaller expression without a loop reads too little to gain from it. */
    private static final int LEAST_SIZE = 8;
    private static final int LARGEST_VALUE = 2_000;
    private static final Set<Builtin> WORTHWHILE = EnumSet.of(Builtin.AND, Builtin.OR, Builtin.IMPLIES, Builtin.EQUIVALENT, Builtin.EQUAL,
            Builtin.UNEQUAL, Builtin.IN, Builtin.NOT_IN, Builtin.SUBSET_OF, Builtin.UNCHANGED, Builtin.ENABLED, Builtin.UNION);

    private final Term term;
    private final Expr expr;
    private final Scope scope;
    private final Mode mode;
    private volatile int @Nullable [] parameters;

    private Subexpression(Term term, Expr expr, Scope scope, Mode mode) {
        this.term = term;
        this.expr = expr;
        this.scope = scope;
        this.mode = mode;
    }

    /** Wraps a term that reads only the states which are being traced, if its form and its size make that worthwhile. */
    static Term of(Term term, int size, Expr expr, Scope scope, Mode mode) {
        boolean loops = expr instanceof Expr.Bind || expr instanceof Expr.Call call && call.symbol() instanceof Definition used
                && used.kind() == Definition.Kind.RECURSIVE;
        boolean combines = expr instanceof Expr.Op op ? WORTHWHILE.contains(op.operator())
                : expr instanceof Expr.Call call && call.symbol() instanceof Definition && !call.arguments().isEmpty();
        boolean worthwhile = loops || combines && size >= LEAST_SIZE;
        return worthwhile && !(term instanceof Subexpression) ? new Subexpression(term, expr, scope, mode) : term;
    }

    @Override
    public Value peek(Frame f) {
        Value value = f.recorder().factors() ? byOwnTree(f) : null;
        return value != null ? value : term.peek(f);
    }

    private @Nullable Value byOwnTree(Frame f) {
        int[] slots = parameters();
        List<Object> key = new ArrayList<>(slots.length + 1);
        key.add(this);
        for (int slot : slots) {
            if (sizeLeft(f.slots[slot], LARGEST_VALUE) < 0) {
                return null;
            }
            key.add(f.slots[slot]);
        }
        return f.recorder().call(key, () -> {
            Frame own = f.with(new Value[f.slots.length]);
            for (int slot : slots) {
                own.slots[slot] = f.slots[slot];
            }
            try {
                Value value = term.peek(own);
                return sizeLeft(value, LARGEST_VALUE) < 0 ? null : value;
            } catch (EvalException e) {
                // The caller meets the error itself, and may recover from it.
                return null;
            }
        });
    }

    /** Subtracts the number of a value's parts from a budget. The result is negative if a part is lazy or a proxy. */
    private static int sizeLeft(@Nullable Value value, int budget) {
        int left = budget - 1;
        if (value instanceof ArraySet set) {
            for (int i = 0; left >= 0 && i < set.size(); i++) {
                left = sizeLeft(set.get(i), left);
            }
        } else if (value instanceof TupleValue || value instanceof MapValue) {
            left = value instanceof MapValue map ? sizeLeft(map.domain(), left) : left;
            for (Value image : ((FunctionValue) value).values()) {
                left = left < 0 ? left : sizeLeft(image, left);
            }
        } else if (value instanceof SetValue set) {
            return Renaming.isNumeric(set) ? (int) Math.max(-1, left - set.bound()) : -1;
        } else if (value == null || value instanceof LazyFunction || value.kind() == Value.Kind.UNKNOWN) {
            return -1;
        }
        return left;
    }

    /** Returns the slots of the symbols that are bound outside of the expression. */
    private int[] parameters() {
        int[] known = parameters;
        if (known == null) {
            BitSet slots = new BitSet();
            Set<Meaning> seen = Collections.newSetFromMap(new IdentityHashMap<>());
            collect(expr, scope, seen, slots);
            for (Scope.Substituted variable : mode.substituted.values()) {
                collect(variable.value(), variable.scope(), seen, slots);
            }
            known = slots.stream().toArray();
            parameters = known;
        }
        return known;
    }

    private static void collect(Expr expr, Scope scope, Set<Meaning> seen, BitSet slots) {
        for (Symbol free : Exprs.free(expr)) {
            collect(scope.lookup(free), seen, slots);
        }
    }

    private static void collect(@Nullable Meaning meaning, Set<Meaning> seen, BitSet slots) {
        if (meaning instanceof InSlot bound) {
            slots.set(bound.slot());
            collect(bound.otherwise(), seen, slots);
        } else if (meaning instanceof ByName name && seen.add(name)) {
            collect(name.expr, name.scope, seen, slots);
        } else if (meaning instanceof Closure closure && seen.add(closure)) {
            collect(closure.body, closure.scope, seen, slots);
        }
    }
}
