package tlc2.tool.repair;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.SemanticNode;
import tlc2.TLCGlobals;
import tlc2.tool.TLCState;
import tlc2.tool.coverage.CostModel;
import tlc2.tool.impl.Tool;
import tlc2.util.Context;
import tlc2.value.IFcnLambdaValue;
import tlc2.value.Values;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnLambdaValue;
import tlc2.value.impl.FcnParams;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.Reducible;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetOfTuplesValue;
import tlc2.value.impl.SetPredValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueEnumeration;
import tlc2.value.impl.ValueVec;
import util.Assert;

/** Binds {@code <<a, b>> \in S} in a filter, and the parameters of a function, where TLC takes the first components of a longer tuple. */
@NullMarked
public final class TuplePatterns {
    private TuplePatterns() {
    }

    /** Returns the value of {@code {<<a, b>> \in S : P}}; null leaves any other expression to TLC. */
    public static @Nullable Object evaluate(Tool tool, SemanticNode expression, Context context, TLCState state, TLCState next, int control,
            CostModel costs) {
        return expression instanceof OpApplNode filter && isTupleFilter(filter)
                ? filtered(tool, filter, context, state, next, control, costs) : null;
    }

    private static boolean isTupleFilter(OpApplNode expression) {
        boolean[] tuples = expression.isBdedQuantATuple();
        return tuples != null && tuples.length == 1 && tuples[0] && ASTConstants.OP_sso.equals(expression.getOperator().getName());
    }

    private static Value filtered(Tool tool, OpApplNode filter, Context context, TLCState state, TLCState next, int control,
            CostModel outerCosts) {
        CostModel costs = TLCGlobals.isCoverageEnabled() ? outerCosts.get(filter).getAndIncrement(filter) : outerCosts;
        FormalParamNode[] names = filter.getBdedQuantSymbolLists()[0];
        SemanticNode condition = filter.getArgs()[0];
        Value set = tool.eval(filter.getBdedQuantBounds()[0], context, state, next, control, costs);
        if (!(set instanceof Reducible)) {
            // TLC's lazy filter refuses an element of another length.
            return new SetPredValue(names, set, condition, tool, context, state, next, control, costs);
        }
        ValueVec kept = new ValueVec();
        ValueEnumeration elements = ((Enumerable) set).elements();
        for (Value element = elements.nextElement(); element != null; element = elements.nextElement()) {
            Value[] components = components(element, names.length);
            if (components == null) {
                continue;
            }
            Context bound = context;
            for (int index = 0; index < names.length; index++) {
                bound = bound.cons(names[index], components[index]);
            }
            if (!(tool.eval(condition, bound, state, next, control, costs) instanceof BoolValue holds)) {
                throw new Assert.TLCRuntimeException("The condition of a set filter is not a Boolean.\n" + condition);
            }
            if (holds.val) {
                kept.addElement(element);
            }
        }
        return new SetEnumValue(kept, set.isNormalized(), costs);
    }

    /** Returns the components of a tuple of some length, or null for a value that differs from all of these. */
    private static Value @Nullable [] components(Value element, int length) {
        if (element.toTuple() instanceof TupleValue tuple) {
            return tuple.size() == length ? tuple.elems : null;
        }
        if (element instanceof ModelValue || element.toFcnRcd() != null) {
            return null;
        }
        // TLA+ does not say whether a number or a set equals a tuple.
        throw mismatch(element, length);
    }

    /** Ends the evaluation if a function's tuple of names does not match an argument: its value there is unspecified. Returns null. */
    public static @Nullable Object requireMatches(FcnParams parameters) {
        for (int index = 0; index < parameters.isTuples().length; index++) {
            int length = parameters.getFormals()[index].length;
            if (parameters.isTuples()[index] && parameters.getDomains()[index] instanceof Enumerable domain
                    && !(domain instanceof SetOfTuplesValue product && product.sets.length == length)) {
                ValueEnumeration arguments = domain.elements();
                for (Value argument = arguments.nextElement(); argument != null; argument = arguments.nextElement()) {
                    if (components(argument, length) == null) {
                        throw mismatch(argument, length);
                    }
                }
            }
        }
        return null;
    }

    /** Ends the evaluation if a function with several parameters is applied to another number of arguments. Returns null. */
    public static @Nullable Object requireArity(FcnLambdaValue function, Value argument) {
        int arity = function.getParams().length();
        if (arity > 1 && argument.toTuple() instanceof TupleValue arguments && arguments.size() != arity) {
            throw new Assert.TLCRuntimeException("Attempted to apply a function of " + arity + " arguments to:\n"
                    + Values.ppr(argument.toString()) + "\nwhich is not in its domain.");
        }
        return null;
    }

    /** Does the same where TLC puts a function's body in the place of its application. */
    public static @Nullable Object requireArityInGuard(Tool tool, IFcnLambdaValue function, ExprOrOpArgNode[] application, Context context,
            TLCState state, TLCState next, int control) {
        int arity = function.getParams().length();
        // TLC evaluates the argument too, so f[a, b] is judged by its form.
        boolean isWrittenOut = application[1] instanceof OpApplNode tuple && ASTConstants.OP_tup.equals(tuple.getOperator().getName())
                && tuple.getArgs().length == arity;
        if (arity == 1 || isWrittenOut) {
            return null;
        }
        return requireArity((FcnLambdaValue) function, tool.eval(application[1], context, state, next, control, CostModel.DO_NOT_RECORD));
    }

    private static RuntimeException mismatch(Value element, int length) {
        return new Assert.TLCRuntimeException("Attempted to bind a tuple of " + length + " names to the value:\n"
                + Values.ppr(element.toString()));
    }
}
