package dev.synod.engine.compile;

import dev.synod.engine.compile.Scope.Closure;
import dev.synod.engine.compile.Scope.InSlot;
import dev.synod.engine.compile.Scope.Mode;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.Hole;
import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Compiles operators that are called instead of expanded, above all recursive ones. Their arguments are evaluated before the call; an error
 * in one is raised only if it is used.
 */
@NullMarked
final class Routines {
    private final Unit unit;
    private final Map<List<Object>, Routine> known = new HashMap<>();

    private static final class Routine {
        int from;
        /** Zero while the body is being compiled. */
        int to;
        /** Whether each parameter has a second slot for its primed value. */
        boolean primes;
        Term term = f -> BoolValue.FALSE;
        Frame.Step step = f -> false;
        int lowestSlot = Integer.MAX_VALUE;
        int reads;
    }

    Routines(Unit unit) {
        this.unit = unit;
    }

    Term call(Closure callee, Expr.Call call, Scope scope, Mode mode) {
        Routine routine = routine(callee, operators(call, scope), mode, false);
        Term[] arguments = arguments(routine, call, scope, mode);
        return f -> {
            Value[] values = evaluate(arguments, f);
            Value[] outside = Arrays.copyOfRange(f.slots, routine.from, routine.to);
            f.watch.tick();
            System.arraycopy(values, 0, f.slots, routine.from, values.length);
            try {
                return routine.term.eval(f);
            } finally {
                System.arraycopy(outside, 0, f.slots, routine.from, outside.length);
            }
        };
    }

    Frame.Step call(Closure callee, Expr.Call call, Scope scope, Mode mode, Frame.Step then) {
        Routine routine = routine(callee, operators(call, scope), mode, true);
        Term[] arguments = arguments(routine, call, scope, mode);
        return f -> {
            Value[] values = evaluate(arguments, f);
            return f.call(routine.from, routine.to, () -> System.arraycopy(values, 0, f.slots, routine.from, values.length), routine.step,
                    () -> then.run(f));
        };
    }

    private Term[] arguments(Routine routine, Expr.Call call, Scope scope, Mode mode) {
        List<Term> all = new ArrayList<>();
        for (Expr argument : call.arguments().stream().filter(each -> !(each instanceof Expr.Lambda)).toList()) {
            all.add(unit.term(argument, scope, mode));
            if (routine.primes) {
                all.add(unit.term(argument, scope, mode.prime()));
            }
        }
        return all.toArray(new Term[0]);
    }

    private static Value[] evaluate(Term[] arguments, Frame f) {
        Value[] values = new Value[arguments.length];
        for (int i = 0; i < values.length; i++) {
            try {
                values[i] = arguments[i].eval(f);
            } catch (EvalException e) {
                values[i] = new Hole(e);
            }
        }
        return values;
    }

    /**
     * Returns the arguments that are operators. A routine is compiled once for each choice of them, so one that is handed on stays the
     * same.
     */
    private static List<Closure> operators(Expr.Call call, Scope scope) {
        List<Closure> all = new ArrayList<>();
        for (Expr argument : call.arguments()) {
            if (argument instanceof Expr.Lambda lambda) {
                boolean handedOn = lambda.body() instanceof Expr.Call applied
                        && applied.arguments().equals(lambda.parameters().stream().map(Exprs::name).toList());
                all.add(handedOn && scope.lookup(((Expr.Call) lambda.body()).symbol()) instanceof Closure known ? known
                        : new Closure(lambda.parameters(), lambda.body(), null, scope));
            }
        }
        return all;
    }

    private static Level level(Closure closure) {
        return closure.scope.level(new Expr.Lambda(closure.parameters, closure.body, Position.NONE));
    }

    private Routine routine(Closure callee, List<Closure> operators, Mode mode, boolean action) {
        Definition definition = Objects.requireNonNull(callee.definition);
        List<Object> key = List.of(definition.isNested() ? callee : definition, closed(operators), mode, action);
        Level level = operators.stream().map(Routines::level).reduce(definition.isNested() ? level(callee)
                : definition.level(), Level::max);
        Routine routine = known.get(key);
        if (routine == null) {
            routine = new Routine();
            known.put(key, routine);
            routine.primes = !level.atMost(Level.STATE) && !mode.primed;
            compile(routine, callee, operators, mode, action);
        }
        // Inside of its own body it is not known yet what a routine depends on.
        boolean open = routine.to == 0;
        int byLevel = level == Level.CONSTANT ? 0 : mode.primed ? Unit.READS_NEXT
                : level == Level.STATE ? Unit.READS_NOW : Unit.READS_NOW | Unit.READS_NEXT;
        unit.use(open ? routine.from : routine.lowestSlot, routine.reads | byLevel);
        return routine;
    }

    /** A lambda without free symbols is the same wherever it is written. */
    private static List<Object> closed(List<Closure> operators) {
        return operators.stream().<Object>map(operator ->
                Exprs.free(new Expr.Lambda(operator.parameters, operator.body, Position.NONE)).isEmpty()
                ? operator.body : operator).toList();
    }

    private void compile(Routine routine, Closure callee, List<Closure> operators, Mode mode, boolean action) {
        Scope.Compiled body = unit.nested(callee.body.position(), () -> unit.measured(() -> {
            int each = routine.primes ? 2 : 1;
            routine.from = unit.allocate(each * callee.parameters.size() + 1);
            Scope scope = callee.scope;
            Iterator<Closure> given = operators.iterator();
            int slot = routine.from;
            for (Symbol.Bound parameter : callee.parameters) {
                scope = scope.with(parameter, parameter.arity() > 0 ? given.next()
                        : new InSlot(slot, mode, routine.primes ? new InSlot(slot + 1, mode.prime(), null, true) : null, true));
                slot += parameter.arity() > 0 ? 0 : each;
            }
            if (action) {
                routine.step = unit.step(callee.body, scope, mode, Frame::resume);
            } else {
                routine.term = unit.term(callee.body, scope, mode);
            }
            return routine.term;
        }));
        routine.to = unit.slots;
        routine.lowestSlot = body.lowestSlot();
        routine.reads = body.reads();
    }
}
