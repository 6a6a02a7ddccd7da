package dev.synod.engine.compile;

import dev.synod.engine.compile.Scope.Mode;
import dev.synod.engine.compile.Unit.Pattern;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FieldPath;
import dev.synod.engine.value.LargeSet;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the set of a binder for trace validation, where sets grow with the trace. Of a large set it yields only the
 * elements that may satisfy the binder's {@link FieldEquations}. That is sound because the others have a field with
 * another value of the same type, and so cannot matter. A model check sees all elements, to meet TLC's errors.
 */
@NullMarked
final class Lookups {
    /** If more elements fit, an existential quantifier is expected to find one among the newest. */
    private static final int FEW = 256;

    @SuppressWarnings("ArrayRecordComponent")
    private record Wanted(Term[] keys, Term value) {
    }

    private final Unit unit;
    private final Scope scope;
    private final Mode mode;
    private final Expr.Bind bind;
    private final boolean stopsEarly;

    private Lookups(Unit unit, Expr.Bind bind, Scope scope, Mode mode) {
        this.unit = unit;
        this.bind = bind;
        this.scope = scope;
        this.mode = mode;
        boolean isPredicate = bind.level().atMost(Level.STATE);
        stopsEarly = bind.binder() == Binder.FOR_ALL || (bind.binder() == Binder.EXISTS && isPredicate);
    }

    /** Compiles the sets of all of a binder's ranges. */
    static Term[] sets(Unit unit, Expr.Bind bind, Scope scope, Mode mode) {
        return bind.ranges().stream().map(range -> set(unit, bind, range, scope, mode)).toArray(Term[]::new);
    }

    /** Compiles the set of one of a binder's ranges. */
    static Term set(Unit unit, Expr.Bind bind, Expr.Range range, Scope scope, Mode mode) {
        Expr set = range.set();
        if (set == null || !unit.globals.forTraces || unit.traced || scope.level(set) == Level.CONSTANT) {
            return unit.set(range, bind.position(), scope, mode);
        }
        Lookups lookups = new Lookups(unit, bind, scope, mode);
        return lookups.narrowed(set, lookups.wanted(bind, range));
    }

    private boolean isInTla(Definition operator) {
        return scope.lookup(operator) == null && unit.globals.library.find(operator.source()) == null;
    }

    private List<Wanted> wanted(Expr.Bind binder, Expr.Range range) {
        return FieldEquations.of(binder, range, this::isInTla).stream()
                .filter(each -> scope.level(each.value()).atMost(Level.STATE))
                .map(each -> new Wanted(unit.terms(each.keys(), scope, mode), unit.term(each.value(), scope, mode)))
                .toList();
    }

    /** A filter passes the equations on to its set, so {@code \E m \in Sent("2a") : m.slot = s} is one look-up. */
    private Term narrowed(Expr set, List<Wanted> wanted) {
        Expr.Bind filter = wanted.isEmpty() ? null : filter(set);
        Expr.Range range = filter == null ? null : filter.ranges().get(0);
        Expr base = range == null ? null : range.set();
        if (filter == null || range == null || base == null) {
            Term whole = unit.term(set, scope, mode);
            return f -> counted(f, candidates(f, whole.eval(f), wanted));
        }
        Term some = narrowed(base, Stream.concat(wanted(filter, range).stream(), wanted.stream()).toList());
        Pattern pattern = unit.pattern(range.symbols(), range.tuple(), scope);
        return FilterTerm.of(range.symbols().get(0).name(), some, pattern,
                unit.term(filter.body(), pattern.scope(), mode));
    }

    private Expr.@Nullable Bind filter(Expr set) {
        Expr body = unit.size < Names.LARGEST_EXPANDED ? FieldEquations.unfolded(set, this::isInTla) : null;
        return (body == null ? set : body) instanceof Expr.Bind found && found.binder() == Binder.FILTER ? found : null;
    }

    private Value candidates(Frame f, Value set, List<Wanted> wanted) {
        if (!(set instanceof LargeSet large) || wanted.isEmpty() || f.watch.isStrict()) {
            return set;
        }
        Map<FieldPath, Value> fields = new LinkedHashMap<>();
        for (Wanted each : wanted) {
            List<Value> keys = new ArrayList<>();
            Arrays.stream(each.keys()).forEach(key -> keys.add(key.eval(f)));
            try {
                fields.putIfAbsent(new FieldPath(keys, true), each.value().eval(f));
            } catch (EvalException e) {
                // It may be defined only behind an earlier conjunct, and then excludes nothing.
            }
        }
        return large.candidates(fields, bind.binder() == Binder.EXISTS ? FEW : Math.max(FEW, large.size() / 8));
    }

    /**
     * Counts the elements that the binder will visit. A {@link Quantifier} may stop early, and counts those of other
     * sets.
     */
    private Value counted(Frame f, Value set) {
        if (set instanceof ArraySet || !stopsEarly && set instanceof LargeSet) {
            f.watch.scans().add(bind.position(), (long) ((SetValue) set).bound());
        }
        return set;
    }
}
