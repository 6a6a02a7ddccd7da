package tlc2.tool.repair;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.EvalControl;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.SymbolNodeValueLookupProvider;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.Internals;
import tlc2.value.impl.LazyValue;

/** The methods that TLC's state generation calls in place of its own faulty ones. */
@NullMarked
public final class RepairedSteps {
    private RepairedSteps() {
    }

    /** Binds an operator's arguments in an initial predicate, where only constants keep their value while states are enumerated. */
    public static Context bindInInit(SymbolNodeValueLookupProvider tool, OpDefNode operator, ExprOrOpArgNode[] arguments,
            Context context, boolean cachable, CostModel costs, int toolId) {
        return bind(tool, operator, arguments, context, cachable ? LevelConstants.ConstantLevel : -1, costs, toolId);
    }

    /** Binds an operator's arguments in an action, where unprimed variables keep their value too. */
    public static Context bindInNext(SymbolNodeValueLookupProvider tool, OpDefNode operator, ExprOrOpArgNode[] arguments,
            Context context, boolean cachable, CostModel costs, int toolId) {
        return bind(tool, operator, arguments, context, cachable ? LevelConstants.VariableLevel : -1, costs, toolId);
    }

    /**
     * TLC caches an argument's value by the level that the parser gave it. That level treats parameters as constants, although they may
     * stand for the variables that are being enumerated.
     */
    private static Context bind(SymbolNodeValueLookupProvider tool, OpDefNode operator, ExprOrOpArgNode[] arguments, Context context,
            int fixedLevel, CostModel costs, int toolId) {
        FormalParamNode[] parameters = operator.getParams();
        Context bound = context;
        for (int at = 0; at < arguments.length; at++) {
            boolean fixed = isFixed(arguments[at], context, fixedLevel, toolId);
            bound = bound.cons(parameters[at], tool.getVal(arguments[at], context, fixed, costs, toolId));
        }
        return bound;
    }

    private static boolean isFixed(LevelNode expression, Context context, int fixedLevel, int toolId) {
        if (expression.getLevel() > fixedLevel) {
            return false;
        }
        for (Object parameter : expression.getAllParams()) {
            SymbolNode symbol = (SymbolNode) parameter;
            Object meaning = context.lookup(symbol);
            if (meaning instanceof LazyValue lazy) {
                // An argument that may be cached has passed this test already.
                if (Internals.isNeverKept(lazy) && !isFixed((LevelNode) lazy.expr, lazy.con, fixedLevel, toolId)) {
                    return false;
                }
            } else if (meaning instanceof OpDefNode
                    || meaning == null && symbol.getToolObject(toolId) instanceof OpDefNode given && given.getLevel() > fixedLevel) {
                return false;
            }
        }
        return true;
    }

    /** Evaluates the subscript of {@code <<A>>_v} in one state. Without a second state TLC uses no cached arguments. */
    @SuppressWarnings("NullAway")
    public static IValue subscript(Tool tool, SemanticNode subscript, Context context, TLCState state, CostModel costs) {
        return tool.eval(subscript, context, state, null, EvalControl.Clear, costs);
    }

    /** Returns the variable for which a label, a LET or an instance's definition stands; null leaves the answer to TLC. */
    public static @Nullable Object variable(SymbolNodeValueLookupProvider tool, SemanticNode expression, Context context,
            boolean cutoff, int toolId) {
        SemanticNode body = body(expression);
        return body == null ? null : tool.getVar(body, inside(tool, expression, context, toolId), cutoff, toolId);
    }

    /** Returns the variable that an expression primes, also behind a label, a LET or an instance's definition. */
    public static @Nullable SymbolNode primedVariable(Tool tool, SemanticNode expression, Context context, boolean cutoff) {
        SymbolNode direct = tool.getPrimedVar(expression, context, cutoff);
        if (direct != null) {
            return direct;
        }
        SemanticNode body = body(expression);
        if (body == null && expression instanceof OpApplNode name && name.getArgs().length == 0
                && tool.lookup(name.getOperator(), context, false) instanceof OpDefNode definition) {
            body = definition.getBody();
        }
        return body == null ? null : primedVariable(tool, body, inside(tool, expression, context, tool.getId()), cutoff);
    }

    private static @Nullable SemanticNode body(SemanticNode expression) {
        if (expression instanceof SubstInNode instance) {
            return instance.getBody();
        }
        if (expression instanceof LetInNode let) {
            return let.getBody();
        }
        return expression instanceof LabelNode label ? label.getBody() : null;
    }

    private static Context inside(SymbolNodeValueLookupProvider tool, SemanticNode expression, Context context, int toolId) {
        Context inner = context;
        if (expression instanceof SubstInNode instance) {
            for (Subst with : instance.getSubsts()) {
                inner = inner.cons(with.getOp(), tool.getVal(with.getExpr(), context, false, toolId));
            }
        }
        return inner;
    }

    /** Replaces TLC's error for {@code UNCHANGED c}, where c is a constant or a bound name. TLC then goes on as for TRUE. */
    public static void constantIsUnchanged(String unusedError) {
        // Nothing to report: a constant is unchanged in every step.
    }

    /** Returns the actions. {@code \E i \in {} : A(i)} splits into none, which TLC mistakes for a missing next-state relation. */
    public static Action[] actions(ITool tool) {
        Action[] actions = tool.getActions();
        return actions.length == 0 && tool.getNextStateSpec() != null ? new Action[] {tool.getNextStateSpec()} : actions;
    }

    /** Compares two successors of a state. Those with values that TLC cannot compare are different states everywhere else in TLC. */
    public static boolean sameState(Object state, Object other) {
        try {
            return state.equals(other);
        } catch (RuntimeException incomparable) {
            return false;
        }
    }
}
