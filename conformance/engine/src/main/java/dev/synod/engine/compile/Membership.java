package dev.synod.engine.compile;

import dev.synod.engine.compile.Scope.Mode;
import dev.synod.engine.compile.Term.Guard;
import dev.synod.engine.tree.reads.Proxy;
import dev.synod.engine.tree.reads.SetProxy;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.Value;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Symbol;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Compiles tests of membership that do not build their set. TLC builds it, so a model check also looks for errors in the rest of it. */
@NullMarked
final class Membership {
    private static final Term DEFINED = new Term.Fixed(BoolValue.TRUE);

    private final Unit unit;

    Membership(Unit unit) {
        this.unit = unit;
    }

    /** Compiles the test for a set that is {@link #isComposed composed}. */
    Guard test(Term element, Expr set, Scope scope, Mode mode) {
        int slot = unit.allocate(1);
        Term member = member(slot, set, scope, mode, true);
        Term defined = definedness(set, scope, mode);
        return f -> {
            f.slots[slot] = element.eval(f);
            boolean isMember = member.test(f);
            if (f.watch.isStrict()) {
                Unneeded.evaluate(f, defined, set.position());
            }
            return isMember;
        };
    }

    /** Returns whether a set depends on the state and is built from others in a way that a membership test need not follow through. */
    boolean isComposed(Expr set, Scope scope) {
        Scope.Closure callee = set instanceof Expr.Call call ? unit.callee(call, scope) : null;
        return scope.level(set) != Level.CONSTANT && (set.is(Builtin.CUP) || set.is(Builtin.CAP) || set.is(Builtin.DIFFERENCE)
                || set instanceof Expr.Bind bind && bind.binder() == Binder.FILTER
                || callee != null && Unit.is(callee, Definition.Kind.OPERATOR) && !(callee.body instanceof Expr.Call)
                        && isComposed(callee.body, callee.scope));
    }

    private static Guard isIn(int slot, Term set, boolean strict) {
        return strict ? f -> f.watch.member(f.slots[slot], SetValue.cast(set.eval(f)))
                : f -> f.watch.isIn(f.slots[slot], SetValue.cast(set.eval(f)));
    }

    /** Compiles the test whether the value in a slot is in a set, without building more of the set than needed. */
    Term member(int slot, Expr set, Scope scope, Mode mode, boolean strict) {
        unit.use(slot, 0);
        if (!isComposed(set, scope)) {
            Term whole = unit.term(set, scope, mode);
            return !unit.traced ? isIn(slot, whole, strict)
                    : TracedTerms.operator(Builtin.IN, new Term[] {new Term.Slot(slot), whole}, plain -> isIn(slot, plain[1], strict));
        } else if (set instanceof Expr.Call call) {
            Unit.Entered entered = unit.enter(Objects.requireNonNull(unit.callee(call, scope)), call.arguments(), scope, mode, false);
            return Names.clearing(unit.nested(set.position(), () -> member(slot, entered.body(), entered.scope(), mode, strict)), entered);
        } else if (set instanceof Expr.Bind filter) {
            Expr.Range range = filter.ranges().get(0);
            Term inBase = member(slot, Objects.requireNonNull(range.set()), scope, mode, strict);
            Unit.Pattern pattern = unit.pattern(range.symbols(), range.tuple(), scope);
            Term body = unit.term(filter.body(), pattern.scope(), mode);
            return (Guard) f -> {
                if (!inBase.test(f) || pattern.excludes(f.slots[slot])) {
                    return false;
                }
                pattern.bind(f, f.slots[slot]);
                return body.test(f);
            };
        }
        boolean cup = set.is(Builtin.CUP);
        Term left = member(slot, set.parts().get(0), scope, mode, strict && !cup);
        Term right = member(slot, set.parts().get(1), scope, mode, strict && !cup);
        boolean wanted = set.is(Builtin.CAP);
        return cup ? (Guard) f -> inEither(f, left, right) : (Guard) f -> left.test(f) && right.test(f) == wanted;
    }

    /** In a model check, an operand of a union that cannot be compared with the element matters only if the other does not have it. */
    private static boolean inEither(Frame f, Term left, Term right) {
        boolean inLeft;
        try {
            inLeft = left.test(f);
        } catch (EvalException.Incomparable e) {
            if (f.watch.isStrict() && right.test(f)) {
                return true;
            }
            throw e;
        }
        return inLeft || right.test(f);
    }

    /** Compiles a term that is true, or else fails as TLC does when it builds a set. */
    private Term definedness(Expr set, Scope scope, Mode mode) {
        if (!isComposed(set, scope)) {
            return set instanceof Expr.Call name && name.symbol() instanceof Symbol.Declared ? DEFINED : evaluation(set, scope, mode);
        } else if (set instanceof Expr.Call call) {
            Unit.Entered entered = unit.enter(Objects.requireNonNull(unit.callee(call, scope)), call.arguments(), scope, mode, false);
            return Names.clearing(unit.nested(set.position(), () -> definedness(entered.body(), entered.scope(), mode)), entered);
        } else if (set instanceof Expr.Bind filter) {
            Term all = ofAllElements(filter, scope, mode);
            Globals shared = unit.globals;
            return unit.traced ? all : new Memo(all, () -> Inputs.of(filter, scope, mode, shared), shared);
        }
        Term left = definedness(set.parts().get(0), scope, mode);
        Term right = definedness(set.parts().get(1), scope, mode);
        return (Guard) f -> left.test(f) && right.test(f);
    }

    private Guard ofAllElements(Expr.Bind filter, Scope scope, Mode mode) {
        Term base = unit.sets(filter, scope, mode)[0];
        Unit.Pattern pattern = unit.patterns(filter, scope)[0];
        Term condition = evaluation(filter.body(), pattern.scope(), mode);
        Parameters parameters = new Parameters(filter, scope, mode, unit.readsUntracedState(unit.reads, mode));
        return f -> {
            Predicate<Value> fails = Binders.test(f, pattern, condition, false);
            Value all = Proxy.opened(base.peek(f));
            if (all instanceof SetProxy proxy) {
                return !proxy.anyMatch(parameters.key(f), fails);
            }
            SetValue elements = SetValue.cast(Proxy.plain(all));
            return !Sets.isFilteredAtOnce(elements) || !elements.anyMatch(fails);
        };
    }

    private Term evaluation(Expr expr, Scope scope, Mode mode) {
        return Unneeded.of(unit, unit.measured(() -> unit.term(expr, scope, mode)), expr, scope, mode);
    }
}
