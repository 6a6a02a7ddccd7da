package dev.synod.engine.compile;

import dev.synod.engine.compile.Scope.Mode;
import dev.synod.engine.compile.Term.Guard;
import dev.synod.engine.value.EvalException;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Position;
import org.jspecify.annotations.NullMarked;

/** Evaluates what TLC evaluates although no value depends on it. Only its errors matter. */
@NullMarked
final class Unneeded {
    private Unneeded() {
    }

    /** Returns a term that evaluates an expression and is true. It has a tree of its own, so the one around it does not branch. */
    static Term of(Unit unit, Scope.Compiled compiled, Expr expr, Scope scope, Mode mode) {
        Guard evaluated = f -> {
            compiled.term().peek(f);
            return true;
        };
        if (!unit.traced || unit.readsUntracedState(compiled.reads(), mode)) {
            return evaluated;
        }
        Subexpression own = new Subexpression(evaluated, new Parameters(expr, scope, mode, false), compiled.reads() != 0);
        own.alwaysFactor();
        return own;
    }

    /** Evaluates a term, and turns its error into a warning. A failed assertion is thrown. */
    static void evaluate(Frame f, Term term, Position at) {
        try {
            term.peek(f);
        } catch (EvalException e) {
            report(f, e, at);
        }
    }

    /** Does the same with an error that was caught. */
    static void report(Frame f, EvalException error, Position at) {
        if (Quantifier.recovered(null, error).isOfSpecification()) {
            f.watch.noteUndefined(at, error);
        }
    }
}
