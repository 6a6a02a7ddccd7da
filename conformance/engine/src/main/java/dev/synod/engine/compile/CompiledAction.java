package dev.synod.engine.compile;

import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Symbol.Bound;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** An action with parameters that is compiled ahead of its use, so that a call costs no lookup. Any thread may use it. */
@NullMarked
public final class CompiledAction {
    private final Frame.Step step;
    private final int slots;

    /** Compiles an action in which the parameters are free. */
    CompiledAction(Globals globals, List<Bound> parameters, Expr action) {
        Compiler compiler = new Compiler(globals, null);
        Scope scope = compiler.pattern(parameters, false, Scope.EMPTY).scope();
        step = compiler.step(action, scope, Scope.Mode.top(), f -> Objects.requireNonNull(f.returns).action().getAsBoolean());
        slots = compiler.slots;
    }

    /**
     * Calls back once for each way in which the action can be true, until the callback returns true. Returns whether it did.
     *
     * @param next the next values that are known; the others are filled in while the callback runs
     */
    public boolean enumerate(Value[] arguments, Value[] now, Value[] next, Watch watch, BooleanSupplier found) {
        Frame frame = new Frame(Arrays.copyOf(arguments, slots), now, next, watch);
        frame.returns = new Frame.Return(found, null);
        return step.run(frame);
    }
}
