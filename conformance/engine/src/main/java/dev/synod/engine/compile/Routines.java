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
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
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
        Routine routine = routine(callee, mode, false);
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
        Routine routine = routine(callee, mode, true);
        Term[] arguments = arguments(routine, call, scope, mode);
        return f -> {
            Value[] values = evaluate(arguments, f);
            return f.call(routine.from, routine.to, () -> System.arraycopy(values, 0, f.slots, routine.from, values.length), routine.step,
                    () -> then.run(f));
        };
    }

    private Term[] arguments(Routine routine, Expr.Call call, Scope scope, Mode mode) {
        List<Term> all = new ArrayList<>();
        for (Expr argument : call.arguments()) {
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

    private Routine routine(Closure callee, Mode mode, boolean action) {
        Definition definition = Objects.requireNonNull(callee.definition);
        List<Object> key = List.of(definition.isNested() ? callee : definition, mode, action);
        Level level = definition.isNested() ? callee.scope.level(new Expr.Lambda(callee.parameters, callee.body, Position.NONE))
                : definition.level();
        Routine routine = known.get(key);
        if (routine == null) {
            routine = new Routine();
            known.put(key, routine);
            routine.primes = !level.atMost(Level.STATE) && !mode.primed;
            compile(routine, callee, mode, action);
        }
        // Inside of its own body it is not known yet what a routine depends on.
        boolean open = routine.to == 0;
        int byLevel = level == Level.CONSTANT ? 0 : mode.primed ? Unit.READS_NEXT
                : level == Level.STATE ? Unit.READS_NOW : Unit.READS_NOW | Unit.READS_NEXT;
        unit.use(open ? routine.from : routine.lowestSlot, routine.reads | byLevel);
        return routine;
    }

    private void compile(Routine routine, Closure callee, Mode mode, boolean action) {
        Scope.Compiled body = unit.nested(callee.body.position(), () -> unit.measured(() -> {
            int each = routine.primes ? 2 : 1;
            routine.from = unit.allocate(each * callee.parameters.size() + 1);
            Scope scope = callee.scope;
            for (int i = 0; i < callee.parameters.size(); i++) {
                int slot = routine.from + each * i;
                scope = scope.with(callee.parameters.get(i),
                        new InSlot(slot, mode, routine.primes ? new InSlot(slot + 1, mode.prime(), null, true) : null, true));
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
