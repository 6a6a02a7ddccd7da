package tlc2.tool.extension;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tlc2.TLCGlobals;
import tlc2.tool.Action;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.EvalControl;
import tlc2.tool.IContextEnumerator;
import tlc2.tool.ITool;
import tlc2.tool.Specs;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.SpecProcessor;
import tlc2.tool.impl.Tool;
import tlc2.tool.liveness.Liveness;
import tlc2.util.Context;
import tlc2.util.Vect;
import tlc2.value.impl.LazyValue;

/**
 * Takes apart temporal formulas with quantifiers, parameters, labels and LET, as current TLC does. Each public method returns null
 * for a formula that TLC handles itself.
 */
@NullMarked
public final class TemporalFormulas {
    private static final int TEMPORAL = LevelConstants.TemporalLevel;
    private static final Method PROPERTY = Members.method(SpecProcessor.class, "processConfigProps", String.class, ExprNode.class,
            Context.class, tlc2.util.List.class);
    private static final Method SPECIFICATION = Members.method(SpecProcessor.class, "processConfigSpec", ExprNode.class, Context.class,
            tlc2.util.List.class);
    private static final Method LIVENESS = Members.method(Liveness.class, "astToLive", ITool.class, ExprNode.class, Context.class);

    private record Part(ExprNode formula, Context context) {
    }

    private TemporalFormulas() {
    }

    /** Splits a property so that each {@code [][A]_v} in it is checked step by step. */
    public static @Nullable Object property(SpecProcessor processor, String name, ExprNode formula, Context context,
            tlc2.util.List instances) {
        Tool tool = tool(processor);
        Part whole = new Part(formula, inside(tool, context, instances));
        if (formula instanceof OpApplNode applied && applied.getOperator().getKind() == ASTConstants.VariableDeclKind) {
            // A Boolean variable is a predicate of the initial state.
            add(processor, "impliedInitVec", new Action(formula, whole.context()));
            add(processor, "impliedInitNameVec", name);
            return formula;
        }
        List<Part> parts = opcode(formula) == ToolGlobals.OPCODE_bf && restrictsSteps(tool, whole) ? quantified(tool, whole)
                : unfolded(tool, whole).map(List::of).orElse(null);
        if (parts != null) {
            parts.forEach(part -> Members.call(PROPERTY, processor, name, part.formula(), part.context(), tlc2.util.List.Empty));
        }
        return parts;
    }

    /** Finds the next-state relation of a specification behind operators with arguments. */
    public static @Nullable Object specification(SpecProcessor processor, ExprNode formula, Context context, tlc2.util.List instances) {
        Tool tool = tool(processor);
        Optional<Part> body = unfolded(tool, new Part(formula, inside(tool, context, instances)));
        body.ifPresent(part -> Members.call(SPECIFICATION, processor, part.formula(), part.context(), tlc2.util.List.Empty));
        return body.orElse(null);
    }

    /** Splits a next-state relation that was passed as an argument into its actions. */
    public static @Nullable Object actions(Tool tool, OpApplNode formula, Context context, OpDefNode name, CostModel costs) {
        if (!(context.lookup(formula.getOperator()) instanceof LazyValue argument)) {
            return null;
        }
        Members.call(Members.method(Tool.class, "getActions", SemanticNode.class, Context.class, OpDefNode.class, CostModel.class), tool,
                argument.expr, argument.con, name, costs);
        return argument;
    }

    /** Translates a temporal operator whose arguments depend on variables, which TLC would evaluate as constants. */
    public static @Nullable Object liveness(ITool tool, ExprNode formula, Context context) {
        if (formula instanceof LabelNode label && label.getBody() instanceof ExprNode body) {
            return Members.call(LIVENESS, null, tool, body, context);
        }
        Tool evaluator = evaluator(tool);
        if (!(formula instanceof OpApplNode applied) || opcode(formula) != 0 || Specs.getLevel(formula, context) < TEMPORAL) {
            return null;
        }
        boolean isParameter = context.lookup(applied.getOperator()) instanceof LazyValue;
        if (!isParameter && Arrays.stream(applied.getArgs()).allMatch(argument -> isConstant(evaluator, argument, context))) {
            return null;
        }
        return body(evaluator, new Part(formula, context)).map(part -> Members.call(LIVENESS, null, tool, part.formula(), part.context()))
                .orElse(null);
    }

    /** Corrects the level of a formula that the parser takes for a constant, since a definition ignores a parameter that Java reads. */
    public static @Nullable Object atom(ITool tool, ExprNode formula, Context context, int level) {
        Tool evaluator = evaluator(tool);
        int bound = level == 0 ? evaluator.getLevelBound(formula, context, evaluator.getId()) : 0;
        return bound == 0 || bound == TEMPORAL ? null : Members.call(
                Members.method(Liveness.class, "astToLive", ITool.class, ExprNode.class, Context.class, int.class),
                null, tool, formula, context, bound);
    }

    /** The search for a fair behavior passes a proxy of the checker's tool. */
    private static Tool evaluator(ITool tool) {
        return (Tool) (tool instanceof Tool ? tool : TLCGlobals.mainChecker.tool);
    }

    private static Tool tool(SpecProcessor processor) {
        return (Tool) Members.get(SpecProcessor.class, "symbolNodeValueLookupProvider", processor);
    }

    private static void add(SpecProcessor processor, String list, Object element) {
        Members.call(Members.method(Vect.class, "addElement", Object.class), Members.get(SpecProcessor.class, list, processor), element);
    }

    private static int opcode(SemanticNode formula) {
        return formula instanceof OpApplNode applied ? BuiltInOPs.getOpCode(applied.getOperator().getName()) : -1;
    }

    private static boolean isConstant(Tool tool, ExprOrOpArgNode argument, Context context) {
        return argument instanceof ExprNode && Specs.getLevel(argument, context) == 0
                && tool.getLevelBound(argument, context, tool.getId()) == 0;
    }

    /** Returns the context with the substitutions of the enclosing instances, which are listed from the innermost. */
    private static Context inside(Tool tool, Context context, tlc2.util.List instances) {
        return instances.isEmpty() ? context : inside(tool, inside(tool, context, instances.cdr()), (SubstInNode) instances.car());
    }

    private static Context inside(Tool tool, Context context, SubstInNode instance) {
        Context inner = context;
        for (Subst with : instance.getSubsts()) {
            inner = inner.cons(with.getOp(), tool.getVal(with.getExpr(), context, false, tool.getId()));
        }
        return inner;
    }

    /** Returns what a parameter stands for, or the body of a formula that hides a {@code [][A]_v} from TLC. */
    private static Optional<Part> unfolded(Tool tool, Part whole) {
        if (whole.formula() instanceof SubstInNode) {
            return Optional.empty();
        }
        if (whole.formula() instanceof OpApplNode applied && applied.getArgs().length == 0) {
            return whole.context().lookup(applied.getOperator()) instanceof LazyValue ? body(tool, whole) : Optional.empty();
        }
        return body(tool, whole).filter(body -> restrictsSteps(tool, body));
    }

    /** Returns what a LET, a label, an instance, a parameter or an application of a non-recursive operator stands for. */
    private static Optional<Part> body(Tool tool, Part whole) {
        Context context = whole.context();
        if (whole.formula() instanceof LetInNode let) {
            return Optional.of(new Part(let.getBody(), context));
        }
        if (whole.formula() instanceof SubstInNode instance) {
            return Optional.of(new Part(instance.getBody(), inside(tool, context, instance)));
        }
        if (whole.formula() instanceof LabelNode label && label.getBody() instanceof ExprNode body) {
            return Optional.of(new Part(body, context));
        }
        if (!(whole.formula() instanceof OpApplNode applied) || opcode(applied) != 0) {
            return Optional.empty();
        }
        Object meaning = tool.lookup(applied.getOperator(), context, false);
        if (meaning instanceof LazyValue lazy && lazy.expr instanceof ExprNode argument) {
            return Optional.of(new Part(argument, lazy.con));
        }
        if (meaning instanceof OpDefNode definition && definition.getBody() != null && !definition.getInRecursive()) {
            return Optional.of(new Part(definition.getBody(), tool.getOpContext(definition, applied.getArgs(), context, false,
                    tool.getId())));
        }
        return Optional.empty();
    }

    /** Returns whether one of the formula's conjuncts is {@code [][A]_v}, which liveness checking cannot handle. */
    private static boolean restrictsSteps(Tool tool, Part whole) {
        int opcode = opcode(whole.formula());
        if (opcode > 0 && whole.formula() instanceof OpApplNode applied) {
            if (opcode == ToolGlobals.OPCODE_box) {
                return opcode(applied.getArgs()[0]) == ToolGlobals.OPCODE_sa;
            }
            return List.of(ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land, ToolGlobals.OPCODE_bf, ToolGlobals.OPCODE_nop).contains(opcode)
                    && Arrays.stream(applied.getArgs()).anyMatch(part -> restrictsSteps(tool, new Part((ExprNode) part, whole.context())));
        }
        return body(tool, whole).filter(body -> restrictsSteps(tool, body)).isPresent();
    }

    private static @Nullable List<Part> quantified(Tool tool, Part whole) {
        OpApplNode quantifier = (OpApplNode) whole.formula();
        if (!Arrays.stream(quantifier.getBdedQuantBounds()).allMatch(bound -> isConstant(tool, bound, whole.context()))) {
            return null;
        }
        List<Part> parts = new ArrayList<>();
        IContextEnumerator bindings = tool.contexts(quantifier, whole.context(), TLCState.Empty, TLCState.Empty, EvalControl.Clear);
        for (Context bound = bindings.nextElement(); bound != null; bound = bindings.nextElement()) {
            parts.add(new Part((ExprNode) quantifier.getArgs()[0], bound));
        }
        return parts;
    }
}
