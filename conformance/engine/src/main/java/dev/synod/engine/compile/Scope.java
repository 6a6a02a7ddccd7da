package dev.synod.engine.compile;

import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Symbol;
import dev.synod.spec.resolved.Symbol.Declared;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the bound symbols and nested definitions mean at one place of a program. */
@NullMarked
record Scope(@Nullable Symbol symbol, @Nullable Meaning meaning, @Nullable Scope outer) {
    static final Scope EMPTY = new Scope(null, null, null);

    /** The meaning of a symbol. */
    sealed interface Meaning {
    }

    /**
     * A value in a slot.
     *
     * @param mode      the mode in which it was computed; null if it is the same in all
     * @param otherwise its meaning in other modes; null if it has none
     * @param mayFail   whether the slot may hold the error of an argument
     */
    record InSlot(int slot, @Nullable Mode mode, @Nullable Meaning otherwise, boolean mayFail) implements Meaning {
        static InSlot rigid(int slot) {
            return new InSlot(slot, null, null, false);
        }

        /** Returns whether the slot has the symbol's value in a mode. An {@code @} may read the next state; a parameter here does not. */
        @SuppressWarnings("ReferenceEquality")
        boolean holdsIn(Mode other) {
            return mode == null || mode.state() == other.state() && (mode.next == other.next || !(otherwise instanceof ByName));
        }
    }

    /** An expression that is evaluated where it is used. */
    static final class ByName implements Meaning {
        final Expr expr;
        Scope scope;
        final Mode mode;
        /** Whether primed variables can be assigned while it is in scope. */
        final boolean inAction;
        /** The first of two slots for its value, unprimed and primed; negative if it is not cached. */
        final int cache;
        final boolean[] cached = new boolean[2];
        final IdentityHashMap<Mode, Compiled> compiled = new IdentityHashMap<>(2);
        /** The definition, if the expression is a recursive function. */
        @Nullable Definition self;
        @Nullable Level level;

        ByName(Expr expr, Scope scope, Mode mode, boolean inAction, int cache) {
            this.expr = expr;
            this.scope = scope;
            this.mode = mode;
            this.inAction = inAction;
            this.cache = cache;
        }
    }

    /** A term with what it depends on. */
    record Compiled(Term term, int lowestSlot, int reads) {
    }

    /** A lambda, or a nested definition with parameters or recursion. */
    static final class Closure implements Meaning {
        final List<Symbol.Bound> parameters;
        final Expr body;
        final @Nullable Definition definition;
        Scope scope;

        Closure(List<Symbol.Bound> parameters, Expr body, @Nullable Definition definition, Scope scope) {
            this.parameters = parameters;
            this.body = body;
            this.definition = definition;
            this.scope = scope;
        }
    }

    /** A variable of an instance, with the two states in which it was entered. It is free in those that ENABLED and composition add. */
    record Substituted(Expr value, Scope scope, Object now, Object next) {
        @SuppressWarnings("ReferenceEquality")
        boolean holdsIn(Mode mode) {
            return mode.state() == now || mode.state() == next;
        }
    }

    /** The token of a next state under ENABLED. */
    private static final class Possible {
    }

    /** Which states the variables refer to. ENABLED and composition introduce other states, each with a token of its own. */
    static final class Mode {
        /** The state in which a program starts. */
        static final Object FIRST = new Object();

        final boolean primed;
        final Object now;
        final Object next;
        final Map<Declared, Substituted> substituted;
        private @Nullable Mode twin;

        Mode(boolean primed, Object now, Object next, Map<Declared, Substituted> substituted) {
            this.primed = primed;
            this.now = now;
            this.next = next;
            this.substituted = substituted;
        }

        static Mode top() {
            return new Mode(false, FIRST, new Object(), Map.of());
        }

        /** Returns the mode of the action under an ENABLED. */
        Mode enabling() {
            return new Mode(false, state(), new Possible(), substituted);
        }

        /** Returns whether the first step that is found ends the search for one. */
        boolean isEnabling() {
            return next instanceof Possible;
        }

        Mode prime() {
            if (twin == null) {
                twin = primed ? this : new Mode(true, now, next, substituted);
            }
            return twin;
        }

        /** Returns the state that an unprimed variable reads. */
        Object state() {
            return primed ? next : now;
        }
    }

    Scope with(Symbol name, Meaning means) {
        return new Scope(name, means, this);
    }

    @Nullable Meaning lookup(Symbol name) {
        for (Scope scope = this; scope != null; scope = scope.outer) {
            if (name.equals(scope.symbol)) {
                return scope.meaning;
            }
        }
        return null;
    }

    /** Returns the level of an expression, counting the arguments that its parameters stand for. */
    Level level(Expr expr) {
        return level(expr, new HashSet<>());
    }

    private Level level(Expr expr, Set<Meaning> open) {
        Level level = expr.level();
        if (level.atMost(Level.STATE) && symbol != null) {
            for (Symbol free : Exprs.free(expr)) {
                Meaning means = lookup(free);
                if (means instanceof ByName name && name.level != null) {
                    level = level.max(name.level);
                } else if (means instanceof ByName name && open.add(name)) {
                    name.level = name.scope.level(name.expr, open);
                    level = level.max(name.level);
                    open.remove(name);
                } else if (means instanceof Closure closure && open.add(closure)) {
                    level = level.max(closure.scope.level(new Expr.Lambda(closure.parameters, closure.body, expr.position()), open));
                    open.remove(closure);
                }
            }
        }
        return level;
    }
}
