package tlc2.tool.repair;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.EvalControl;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueExcept;
import util.Assert;
import util.UniqueString;

/**
 * Evaluates {@code @} under a prime. In {@code [f EXCEPT ![k] = e]} it abbreviates the expression {@code f[k]}, but TLC binds it to the
 * value that this has outside the prime. The prime may be in another operator, so only the evaluation can tell.
 */
@NullMarked
public final class PrimedAt {
    /** A name that no module has, under which a context keeps the innermost EXCEPT that is primed as a whole. */
    private static final SymbolNode PRIMED_EXCEPT = new FormalParamNode(UniqueString.uniqueStringOf("@"), 0, null, null, null);

    private final Tool tool;
    private final TLCState state;
    private final @Nullable TLCState next;
    private final int control;

    private PrimedAt(Tool tool, TLCState state, @Nullable TLCState next, int control) {
        this.tool = tool;
        this.state = state;
        this.next = next;
        this.control = control;
    }

    /** Returns the value of an {@code @} or EXCEPT under a prime; null leaves the expression to TLC. */
    public static @Nullable Object evaluate(Tool tool, SemanticNode expression, Context context, TLCState state, @Nullable TLCState next,
            int control, CostModel costs) {
        // Under a prime TLC passes no second state, or inside ENABLED sets a flag.
        boolean isPrimed = next == null || EvalControl.isPrimed(control);
        return isPrimed ? underPrime(tool, expression, context, state, next, control, costs) : null;
    }

    @SuppressWarnings("NullAway")
    private static @Nullable Value underPrime(Tool tool, SemanticNode expression, Context context, TLCState state, @Nullable TLCState next,
            int control, CostModel costs) {
        if (expression instanceof AtNode at && !isPrimedAsAWhole(at.getExceptRef(), context)) {
            return new PrimedAt(tool, state, next, control).meaning(at, context);
        }
        // TLC's binding is right in such an EXCEPT. To evaluate each @ anew would take exponential time in a chain of them.
        if (expression instanceof OpApplNode except && ASTConstants.OP_exc.equals(except.getOperator().getName())
                && !isPrimedAsAWhole(except, context)) {
            return tool.eval(except, context.cons(PRIMED_EXCEPT, except), state, next, control, costs);
        }
        return null;
    }

    private static boolean isPrimedAsAWhole(OpApplNode except, Context context) {
        return except.equals(context.lookup(PRIMED_EXCEPT));
    }

    /** Applies the updates before that of the {@code @}, and selects the path of its own. */
    private Value meaning(AtNode at, Context context) {
        OpApplNode except = at.getExceptRef();
        ExprOrOpArgNode[] parts = except.getArgs();
        Value function = value(parts[0], context);
        for (int index = 1; !parts[index].equals(at.getExceptComponentRef()); index++) {
            OpApplNode update = (OpApplNode) parts[index];
            Value[] path = path(update, context);
            Value old = function.select(path);
            if (old != null) {
                Context inside = context.cons(PRIMED_EXCEPT, except).cons(ToolGlobals.EXCEPT_AT, old);
                function = function.takeExcept(new ValueExcept(path, value(update.getArgs()[1], inside)));
            }
        }
        Value selected = function.select(path(at.getExceptComponentRef(), context));
        if (selected == null) {
            throw new Assert.TLCRuntimeException("In the next state, @ applies a function outside its domain.\n" + except);
        }
        return selected;
    }

    private Value[] path(OpApplNode update, Context context) {
        ExprOrOpArgNode[] selectors = ((OpApplNode) update.getArgs()[0]).getArgs();
        Value[] path = new Value[selectors.length];
        for (int index = 0; index < path.length; index++) {
            path[index] = value(selectors[index], context);
        }
        return path;
    }

    @SuppressWarnings("NullAway")
    private Value value(SemanticNode expression, Context context) {
        return tool.eval(expression, context, state, next, control, CostModel.DO_NOT_RECORD);
    }
}
