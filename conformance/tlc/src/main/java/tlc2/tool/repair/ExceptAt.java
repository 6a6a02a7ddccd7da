package tlc2.tool.repair;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.FrontEnd;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateFun;
import tlc2.tool.ToolGlobals;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.SpecProcessor;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueExcept;
import util.Assert;

/**
 * Evaluates {@code @}, which in {@code [f EXCEPT ![k] = e]} abbreviates the expression {@code f[k]}. TLC binds one name for all EXCEPTs to
 * a value. So a prime has no effect on it, and in a LAMBDA or LET operator it is that of the EXCEPT from which the operator is called.
 * Here each update has a name of its own, whose value counts only in the state in which it was computed.
 */
@NullMarked
public final class ExceptAt {
    /** The slot of SANY's nodes in which an {@code @} and the right side of its update keep their name. */
    private static final int NAME = FrontEnd.getToolId();

    private final Tool tool;
    private final TLCState state;
    private final TLCState next;
    private final int control;

    private record Binding(Object value, TLCState state) {
    }

    private ExceptAt(Tool tool, TLCState state, TLCState next, int control) {
        this.tool = tool;
        this.state = state;
        this.next = next;
        this.control = control;
    }

    /** Is called for each node before the first evaluation, and gives an {@code @} its name. Returns null, so that TLC goes on. */
    public static @Nullable Object prepare(SpecProcessor unused, SemanticNode node) {
        // TLC is right if the @ is the whole right side.
        if (node instanceof AtNode at && !(rightSide(at.getExceptComponentRef()) instanceof AtNode)) {
            SemanticNode rightSide = rightSide(at.getExceptComponentRef());
            if (rightSide.getToolObject(NAME) == null) {
                rightSide.setToolObject(NAME, new FormalParamNode(ToolGlobals.EXCEPT_AT.getName(), 0, null, null, null));
            }
            at.setToolObject(NAME, rightSide.getToolObject(NAME));
        }
        return null;
    }

    /** Returns the value of an {@code @}, or of a right side that has one; null leaves the expression to TLC. */
    public static @Nullable Object evaluate(Tool tool, SemanticNode expression, Context context, TLCState state, TLCState next, int control,
            CostModel costs) {
        if (!(expression.getToolObject(NAME) instanceof SymbolNode name)) {
            return null;
        }
        Object known = context.lookup(name) instanceof Binding bound && isSame(bound.state(), state) ? bound.value() : null;
        if (expression instanceof AtNode at) {
            return known != null ? known : new ExceptAt(tool, state, next, control).meaning(at, context);
        }
        Object old = context.lookup(ToolGlobals.EXCEPT_AT);
        // The evaluation with the binding passes here again.
        return old == null || isIdentical(old, known) ? null
                : tool.eval(expression, context.cons(name, new Binding(old, state)), state, next, control, costs);
    }

    /** A lazy function or set has a copy of the state, with the identical values. */
    private static boolean isSame(TLCState state, TLCState other) {
        if (isIdentical(state, other)) {
            return true;
        }
        // The state that ENABLED builds has a class of its own, and may hold an instance's variables.
        if (state.getClass() != other.getClass() || state instanceof TLCStateFun) {
            return false;
        }
        for (OpDeclNode variable : state.getVars()) {
            if (!isIdentical(state.lookup(variable.getName()), other.lookup(variable.getName()))) {
                return false;
            }
        }
        return true;
    }

    /** TLC's {@code equals} enumerates sets, and fails on values of different types. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isIdentical(@Nullable Object one, @Nullable Object other) {
        return one == other;
    }

    /** Applies the updates before that of the {@code @}, and selects the path of its own. */
    private Value meaning(AtNode at, Context context) {
        ExprOrOpArgNode[] parts = at.getExceptRef().getArgs();
        Value function = value(parts[0], context);
        for (int index = 1; !isIdentical(parts[index], at.getExceptComponentRef()); index++) {
            OpApplNode update = (OpApplNode) parts[index];
            Value[] path = path(update, context);
            Value old = function.select(path);
            if (old != null) {
                function = function.takeExcept(new ValueExcept(path, value(rightSide(update), context.cons(ToolGlobals.EXCEPT_AT, old))));
            }
        }
        Value selected = function.select(path(at.getExceptComponentRef(), context));
        if (selected == null) {
            throw new Assert.TLCRuntimeException("In the next state, @ applies a function outside its domain.\n" + at.getExceptRef());
        }
        return selected;
    }

    private static SemanticNode rightSide(OpApplNode update) {
        return update.getArgs()[1];
    }

    private Value[] path(OpApplNode update, Context context) {
        ExprOrOpArgNode[] selectors = ((OpApplNode) update.getArgs()[0]).getArgs();
        Value[] path = new Value[selectors.length];
        for (int index = 0; index < path.length; index++) {
            path[index] = value(selectors[index], context);
        }
        return path;
    }

    private Value value(SemanticNode expression, Context context) {
        return tool.eval(expression, context, state, next, control, CostModel.DO_NOT_RECORD);
    }
}
