package tlc2.tool.extension;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.AbstractChecker;
import tlc2.tool.Action;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.EvalControl;
import tlc2.tool.IActionItemList;
import tlc2.tool.INextStateFunctor;
import tlc2.tool.IStateFunctor;
import tlc2.tool.ModelChecker;
import tlc2.tool.Specs;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.Worker;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.SymbolNodeValueLookupProvider;
import tlc2.tool.impl.Tool;
import tlc2.tool.repair.RepairedSteps;
import tlc2.util.Context;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.Internals;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.SubsetValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueEnumeration;

/** More ways to generate states: {@code x' \subseteq S} and the composition of actions. Each method returns null for other formulas. */
@NullMarked
public final class Steps {
    private static final Class<?> CONJUNCTS = Members.type("tlc2.tool.impl.ActionItemList");
    private static final Method CONTINUE = Members.method(Tool.class, "getNextStates", Action.class, CONJUNCTS, TLCState.class,
            TLCState.class, INextStateFunctor.class, CostModel.class);
    private static final Method CONTINUE_INITIAL = Members.method(Tool.class, "getInitStates", CONJUNCTS, TLCState.class,
            IStateFunctor.class, CostModel.class);
    private static final Method CONTINUE_ENABLED = Members.method(Tool.class, "enabled", CONJUNCTS, TLCState.class,
            TLCState.class, CostModel.class);
    private static final LongAdder INTERMEDIATE = new LongAdder();

    private Steps() {
    }

    private static boolean isSubset(OpApplNode formula) {
        return BuiltInOPs.getOpCode(formula.getOperator().getName()) == ToolGlobals.OPCODE_subseteq;
    }

    private static ValueEnumeration subsets(Value set, OpApplNode formula) {
        if (!(set instanceof Enumerable)) {
            throw Launch.error("In computing states, the right side of \\subseteq is not enumerable.\n" + formula);
        }
        return new SubsetValue(set).elements();
    }

    /** Generates the initial states of {@code x \subseteq S}. */
    public static @Nullable Object initial(Tool tool, OpApplNode formula, IActionItemList rest, Context context, TLCState state,
            IStateFunctor states, CostModel costs) {
        SymbolNode variable = isSubset(formula) ? tool.getVar(formula.getArgs()[0], context, false, tool.getId()) : null;
        if (variable == null || variable.getName().getVarLoc() < 0 || state.lookup(variable.getName()) != null) {
            return null;
        }
        ValueEnumeration subsets = subsets(tool.eval(formula.getArgs()[1], context, state, TLCState.Empty, EvalControl.Init,
                CostModel.DO_NOT_RECORD), formula);
        for (Value subset = subsets.nextElement(); subset != null; subset = subsets.nextElement()) {
            Members.call(CONTINUE_INITIAL, tool, rest, state.bind(variable.getName(), subset), states, costs);
            state.unbind(variable.getName());
        }
        return state;
    }

    /** Generates the successors of {@code x' \subseteq S} and of {@code A \cdot B}. */
    public static @Nullable Object next(Tool tool, Action action, OpApplNode formula, IActionItemList rest, Context context, TLCState state,
            TLCState next, INextStateFunctor states, CostModel costs, ExprOrOpArgNode[] operands, int count, int opcode) {
        if (opcode == ToolGlobals.OPCODE_cdot) {
            for (TLCState last : composed(tool, formula, context, state, states instanceof Worker)) {
                if (agrees(next, last)) {
                    Members.call(CONTINUE, tool, action, rest, state, merged(next, last), states, costs);
                }
            }
            return next;
        }
        SymbolNode variable = opcode == ToolGlobals.OPCODE_subseteq
                ? RepairedSteps.primedVariable(tool, operands[0], context, false) : null;
        if (variable == null || next.lookup(variable.getName()) != null) {
            return null;
        }
        ValueEnumeration subsets = subsets(tool.eval(operands[1], context, state, next, EvalControl.Clear, costs), formula);
        TLCState result = next;
        for (Value subset = subsets.nextElement(); subset != null; subset = subsets.nextElement()) {
            result = (TLCState) Members.call(CONTINUE, tool, action, rest, state, result.bind(variable.getName(), subset), states, costs);
            result.unbind(variable.getName());
        }
        return result;
    }

    /** Finds a successor for {@code x' \subseteq S} under ENABLED. If there is none, it returns {@link Boolean#FALSE}. */
    public static @Nullable Object enabled(Tool tool, OpApplNode formula, IActionItemList rest, Context context, TLCState state,
            TLCState next, CostModel costs) {
        SymbolNode variable = isSubset(formula)
                ? RepairedSteps.primedVariable(tool, formula.getArgs()[0], context, true) : null;
        if (variable == null || next.lookup(variable.getName()) != null) {
            return null;
        }
        ValueEnumeration subsets = subsets(tool.eval(formula.getArgs()[1], context, state, next, EvalControl.Enabled,
                CostModel.DO_NOT_RECORD), formula);
        for (Value subset = subsets.nextElement(); subset != null; subset = subsets.nextElement()) {
            Object found = Members.call(CONTINUE_ENABLED, tool, rest, state, next.bind(variable, subset), costs);
            if (found != null) {
                return found;
            }
        }
        return Boolean.FALSE;
    }

    private static List<TLCState> composed(Tool tool, OpApplNode formula, Context context, TLCState state, boolean counted) {
        if (readsCachedArgument(formula, context)) {
            throw Launch.unsupported("the composition of actions (\\cdot) with an argument that depends on variables, at " + formula);
        }
        List<TLCState> found = new ArrayList<>();
        StateVec firsts = tool.getNextStates(new Action(formula.getArgs()[0], context), state);
        INTERMEDIATE.add(counted ? firsts.size() : 0);
        for (int first = 0; first < firsts.size(); first++) {
            if (!firsts.elementAt(first).allAssigned()) {
                throw Launch.unsupported("the composition (\\cdot) of an action that leaves a variable open, at " + formula);
            }
            StateVec seconds = tool.getNextStates(new Action(formula.getArgs()[1], context), firsts.elementAt(first));
            IntStream.range(0, seconds.size()).mapToObj(seconds::elementAt).forEach(found::add);
        }
        return found;
    }

    /** An argument's cached value is that in the first state, and would be wrong in the intermediate one. */
    private static boolean readsCachedArgument(LevelNode expression, Context context) {
        for (Object parameter : expression.getAllParams()) {
            if (context.lookup((SymbolNode) parameter) instanceof LazyValue lazy && (readsCachedArgument((LevelNode) lazy.expr, lazy.con)
                    || !Internals.isNeverKept(lazy) && Specs.getLevel((LevelNode) lazy.expr, lazy.con) > 0)) {
                return true;
            }
        }
        return false;
    }

    private static boolean agrees(TLCState partial, TLCState other) {
        return Arrays.stream(TLCState.vars).map(OpDeclNode::getName).allMatch(name -> partial.lookup(name) == null
                || other.lookup(name) == null || partial.lookup(name).equals(other.lookup(name)));
    }

    private static TLCState merged(TLCState partial, TLCState other) {
        TLCState merged = other.copy();
        Arrays.stream(TLCState.vars).map(OpDeclNode::getName).filter(name -> partial.lookup(name) != null)
                .forEach(name -> merged.bind(name, partial.lookup(name)));
        return merged;
    }

    /** Is called before the final statistics. Current TLC counts intermediate states as generated. Returns null, so that TLC goes on. */
    public static @Nullable Object summary(ModelChecker checker) {
        Object worker = ((Object[]) Members.get(AbstractChecker.class, "workers", checker))[0];
        Members.call(Members.method(Worker.class, "incrementStatesGenerated", long.class), worker, INTERMEDIATE.sumThenReset());
        return Aliases.end();
    }

    /**
     * Binds an argument that is a variable of an instantiated module. TLC would skip to what is substituted for it, although inside
     * ENABLED the primed variable is the module's own.
     */
    public static @Nullable Object argument(SymbolNodeValueLookupProvider tool, ExprOrOpArgNode argument, Context context,
            boolean cachable, CostModel costs) {
        return argument instanceof OpApplNode name && name.getOperator().getKind() == ASTConstants.VariableDeclKind
                && context.lookup(name.getOperator()) != null && context.lookup(name.getOperator(), true) == null
                ? new LazyValue(argument, context, cachable, costs) : null;
    }
}
