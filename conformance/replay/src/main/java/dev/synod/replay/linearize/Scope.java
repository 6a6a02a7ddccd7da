package dev.synod.replay.linearize;

import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Symbol;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The meanings of bound names in a symbolic execution. Arguments are passed by name, since a body may prime them. */
@NullMarked
final class Scope {
    static final Scope EMPTY = new Scope(null, null, null);

    /** An expression with the meanings of its names. */
    record Closure(Expr expr, Scope scope) {
        Closure part(int index) {
            return new Closure(expr.parts().get(index), scope);
        }

        List<Closure> parts() {
            return expr.parts().stream().map(part -> new Closure(part, scope)).toList();
        }
    }

    private final @Nullable Scope outer;
    private final @Nullable Symbol name;
    private final @Nullable Object meaning;

    private Scope(@Nullable Scope outer, @Nullable Symbol name, @Nullable Object meaning) {
        this.outer = outer;
        this.name = name;
        this.meaning = meaning;
    }

    Scope with(Symbol symbol, Term value) {
        return new Scope(this, symbol, value);
    }

    Scope with(Symbol symbol, Expr argument) {
        return new Scope(this, symbol, new Closure(argument, this));
    }

    Scope enter(List<Symbol.Bound> parameters, List<Closure> arguments) {
        Scope inner = this;
        for (int i = 0; i < arguments.size(); i++) {
            inner = new Scope(inner, parameters.get(i), arguments.get(i));
        }
        return inner;
    }

    /** Returns a term or a closure; null for a name that may have any value. */
    @Nullable Object meaning(Symbol symbol) {
        return symbol.equals(name) || outer == null ? meaning : outer.meaning(symbol);
    }
}
