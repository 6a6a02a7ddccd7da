package dev.synod.engine.compile;

import dev.synod.engine.compile.Scope.ByName;
import dev.synod.engine.compile.Scope.Closure;
import dev.synod.engine.compile.Scope.InSlot;
import dev.synod.engine.compile.Scope.Meaning;
import dev.synod.engine.compile.Scope.Mode;
import dev.synod.engine.compile.Scope.Substituted;
import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Symbol.Declared;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An application of a recursive operator that is expanded when it is first evaluated, as a program of its own. Unlike a routine it gets its
 * arguments by name, and each level of the recursion may have other operator arguments and other states.
 */
@NullMarked
final class Deferred {
    private final Supplier<Unit> units;
    private final int outerSlots;
    private final Expr.Call call;
    private final Scope scope;
    private final Mode mode;

    private record Program<T>(T body, int slots) {
    }

    private Deferred(Unit unit, Expr.Call call, Scope scope, Mode mode) {
        this.units = unit.others();
        this.outerSlots = unit.slots;
        this.call = call;
        this.scope = scope;
        this.mode = mode;
        unit.use(0, Unit.READS_NOW | Unit.READS_NEXT);
    }

    static Term term(Unit unit, Expr.Call call, Scope scope, Mode mode) {
        Deferred deferred = new Deferred(unit, call, scope, mode);
        Supplier<Program<Term>> program = deferred.compiled(false, at -> at.unit.term(at.entered.body(), at.entered.scope(), at.mode));
        return f -> program.get().body().eval(deferred.frame(f, program.get().slots()));
    }

    static Frame.Step step(Unit unit, Expr.Call call, Scope scope, Mode mode, Frame.Step then) {
        Deferred deferred = new Deferred(unit, call, scope, mode);
        Supplier<Program<Frame.Step>> program = deferred.compiled(true,
                at -> at.unit.step(at.entered.body(), at.entered.scope(), at.mode, Frame::resume));
        return f -> {
            Frame inner = deferred.frame(f, program.get().slots());
            inner.filters = f.filters;
            inner.returns = new Frame.Return(() -> then.run(f), null);
            return program.get().body().run(inner);
        };
    }

    private Frame frame(Frame caller, int size) {
        caller.requireUntraced();
        caller.watch.tick();
        Value[] slots = new Value[size];
        System.arraycopy(caller.slots, 0, slots, 0, outerSlots);
        return new Frame(slots, caller.now, caller.next, caller.watch);
    }

    private record Expansion(Unit unit, Unit.Entered entered, Mode mode) {
    }

    private <T> Supplier<Program<T>> compiled(boolean inAction, Function<Expansion, T> compilation) {
        return new Supplier<>() {
            private @Nullable Program<T> known;

            @Override
            public synchronized Program<T> get() {
                if (known == null) {
                    Expansion expansion = expand(inAction);
                    T body = compilation.apply(expansion);
                    known = new Program<>(body, expansion.unit.slots);
                }
                return known;
            }
        };
    }

    private Expansion expand(boolean inAction) {
        Unit unit = units.get();
        unit.allocate(outerSlots);
        Copy copy = new Copy(unit);
        Scope own = copy.scope(scope);
        Mode same = copy.mode(mode);
        return new Expansion(unit, unit.enter(Objects.requireNonNull(unit.callee(call, own)), call.arguments(), own, same, inAction), same);
    }

    /** Copies scopes for another program, without the terms and cache slots of the first. */
    private static final class Copy {
        private final Unit unit;
        private final IdentityHashMap<Scope, Scope> scopes = new IdentityHashMap<>();
        private final IdentityHashMap<Meaning, Meaning> meanings = new IdentityHashMap<>();

        Copy(Unit unit) {
            this.unit = unit;
        }

        Mode mode(Mode old) {
            Map<Declared, Substituted> substituted = new HashMap<>();
            old.substituted.forEach((variable, by) ->
                    substituted.put(variable, new Substituted(by.value(), scope(by.scope()), by.now(), by.next())));
            return new Mode(old.primed, old.now, old.next, substituted);
        }

        Scope scope(Scope old) {
            Scope known = scopes.get(old);
            if (known == null) {
                known = old.outer() == null ? old : new Scope(old.symbol(), meaning(old.meaning()), scope(old.outer()));
                scopes.put(old, known);
            }
            return known;
        }

        /** A definition of a LET is in its own scope, so its copy is recorded before that scope is copied. */
        private @Nullable Meaning meaning(@Nullable Meaning old) {
            if (meanings.containsKey(old)) {
                return meanings.get(old);
            } else if (old instanceof ByName name) {
                ByName copy = new ByName(name.expr, Scope.EMPTY, name.mode, name.inAction, name.cache < 0 ? -1 : unit.allocate(2));
                meanings.put(old, copy);
                copy.self = name.self;
                copy.scope = scope(name.scope);
                return copy;
            } else if (old instanceof Closure closure) {
                Closure copy = new Closure(closure.parameters, closure.body, closure.definition, Scope.EMPTY);
                meanings.put(old, copy);
                copy.scope = scope(closure.scope);
                return copy;
            }
            return old instanceof InSlot slot ? new InSlot(slot.slot(), slot.mode(), meaning(slot.otherwise()), slot.mayFail()) : null;
        }
    }
}
