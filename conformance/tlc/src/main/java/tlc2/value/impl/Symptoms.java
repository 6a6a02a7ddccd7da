package tlc2.value.impl;

import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import tla2sany.parser.SyntaxTreeNode;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tlc2.module.Bags;
import tlc2.module.Naturals;
import tlc2.module.Sequences;
import tlc2.tool.AbstractChecker;
import tlc2.tool.EvalControl;
import tlc2.tool.ITool;
import tlc2.tool.TLCState;
import tlc2.tool.TLCStateFun;
import tlc2.tool.TLCStateMut;
import tlc2.tool.liveness.RepairedLiveness;
import tlc2.tool.liveness.TableauNodePtrTable;
import tlc2.util.Context;
import tlc2.util.FP64;
import util.UniqueString;

/**
 * Tells what the TLC that this class is loaded beside does: a method for each fault, which returns whether TLC has it. A
 * release's number would not tell, since people build their own.
 */
public final class Symptoms {
    private static final IntValue ZERO = IntValue.gen(0);
    private static final IntValue ONE = IntValue.gen(1);
    private static final IntValue TWO = IntValue.gen(2);
    private static final StringValue A = new StringValue("a");

    private Symptoms() {}

    /** Returns {@code [k \in 1..2 |-> 0]}, which TLC keeps unevaluated. */
    private static FcnLambdaValue zeros() {
        Object evaluator = Proxy.newProxyInstance(Symptoms.class.getClassLoader(), new Class<?>[] {ITool.class},
                (proxy, method, args) -> method.getName().equals("eval") ? ZERO : null);
        FcnParams parameters = new FcnParams(new FormalParamNode[][] {{null}}, new boolean[] {false},
                new Value[] {new IntervalValue(1, 2)});
        TLCStateMut.setVariables(new OpDeclNode[0]);
        return new FcnLambdaValue(
                parameters, null, (ITool) evaluator, Context.Empty, TLCState.Empty, TLCState.Empty, 0);
    }

    private static Value except(Value function, Value argument, Value value) {
        return function.takeExcept(new ValueExcept(new Value[] {argument}, value));
    }

    private static SetEnumValue set(Value... elements) {
        return new SetEnumValue(elements, false);
    }

    private static FcnRcdValue function(Value[] arguments, Value... values) {
        return new FcnRcdValue(arguments, values, false);
    }

    /** Returns whether {@code SubSeq([[k \in 1..2 |-> 0] EXCEPT ![1] = 1], 1, 1)[1]} is not 1. */
    public static boolean sequenceWithoutExcept() {
        return !((TupleValue) except(zeros(), ONE, ONE).toTuple()).elems[0].equals(ONE);
    }

    /** Returns whether a function with EXCEPT changes when a function that was made from it is written out. */
    public static boolean spoiltExcept() {
        Value first = except(zeros(), ONE, ONE);
        except(first, TWO, TWO).toFcnRcd();
        try {
            return !((FcnRcdValue) first.toFcnRcd()).values[0].equals(ONE);
        } catch (RuntimeException e) {
            return true;
        }
    }

    /** Returns whether TLC takes {@code <<"a">> = "a"} for true. */
    public static boolean stringAsSequence() {
        try {
            return new TupleValue(A).equals(A);
        } catch (RuntimeException e) {
            return false;
        }
    }

    /** Returns whether TLC takes {@code [{} -> {1}] # [{} -> {2}]} for true. */
    public static boolean emptyFunctionSets() {
        return !new SetOfFcnsValue(set(), set(ONE)).equals(new SetOfFcnsValue(set(), set(TWO)));
    }

    /** Returns whether TLC takes {@code ~ IsFiniteSet({} \X Seq({}))} for true. */
    public static boolean endlessComponent() {
        return !new SetOfTuplesValue(set(), Sequences.Seq(set())).isFinite();
    }

    /** Returns whether printing a function changes it: {@code LET f == "b" :> 1 @@ "a" :> 2 IN PrintT(f) /\ f["a"] # 2}. */
    public static boolean printedFunction() {
        FcnRcdValue function = function(new Value[] {TWO, ONE}, TWO, ONE);
        ((Value) function.deepCopy()).normalize();
        return !function.select(ONE).equals(ONE);
    }

    /** Returns whether {@code [a |-> 1, b |-> 1] = [a |-> "a", c |-> 1]} has no value. */
    public static boolean domainsAfterValues() {
        try {
            function(new Value[] {ONE, TWO}, ONE, ONE).equals(function(new Value[] {ONE, IntValue.gen(3)}, A, A));
            return false;
        } catch (RuntimeException e) {
            return true;
        }
    }

    /** Returns whether the order of {@code -2147483647 :> 1} and {@code <<1>>} depends on which of them is asked. */
    public static boolean orderOfFunctions() {
        FcnRcdValue least = function(new Value[] {IntValue.gen(-Integer.MAX_VALUE)}, ONE);
        FcnRcdValue sequence = new FcnRcdValue(new IntervalValue(2, 2), new Value[] {ONE});
        return least.compareTo(sequence) > 0 || sequence.compareTo(least) < 0;
    }

    /** Returns whether the interval of the greatest integer has more than one element. */
    public static boolean greatestInteger() {
        ValueEnumeration all = new IntervalValue(Integer.MAX_VALUE, Integer.MAX_VALUE).elements();
        all.nextElement();
        return all.nextElement() != null;
    }

    /** Returns whether {@code [<<1, 1>> EXCEPT ![1] = 2]} is {@code <<1, 2>>} after the sequence was taken for a function. */
    public static boolean shiftedExcept() {
        Value changed = except(new FcnRcdValue(new IntervalValue(1, 2), new Value[] {ONE, ONE}), ONE, TWO);
        return !((FcnRcdValue) changed).values[0].equals(TWO);
    }

    /** Returns whether TLC takes {@code \A x, y \in SUBSET {} : FALSE} for true. */
    public static boolean sharedEnumeration() {
        SubsetValue subsets = new SubsetValue(set());
        ValueEnumeration first = subsets.elements();
        ValueEnumeration second = subsets.elements();
        first.nextElement();
        return second.nextElement() == null;
    }

    /** Returns whether {@code [x, y \in {1, 2}, <<z>> \in {<<1>>} |-> 0]} has other arguments than it should. */
    public static boolean tupleAfterNames() {
        FcnParams parameters = new FcnParams(new FormalParamNode[][] {{null, null}, {null}}, new boolean[] {false, true},
                new Value[] {set(ONE, TWO), set(new TupleValue(ONE))});
        return !(((TupleValue) parameters.elements().nextElement()).elems[2] instanceof TupleValue);
    }

    /** Returns whether TLC has the evaluator of the 1.7 releases; only a parsed module could show this fault itself. */
    public static boolean longerTupleInFilter() {
        return staleArgument();
    }

    /** Returns whether TLC counts the arguments of {@code [<<a>> \in {<<1, 2>>} |-> a]}, which it does before it binds them. */
    public static boolean longerTupleInFunction() {
        Value pairs = set(new TupleValue(ONE, TWO));
        try {
            return new FcnParams(new FormalParamNode[][] {{null}}, new boolean[] {true}, new Value[] {pairs}).size() == 1;
        } catch (RuntimeException e) {
            return false;
        }
    }

    /** Returns whether {@code (0 - 1) \div 2} is 0 in the module Naturals. */
    public static boolean negativeQuotient() {
        return Naturals.Divide(IntValue.gen(-1), TWO).val == 0;
    }

    /** Returns true: the repair changes no formula's meaning, so that it applies wherever it fits. */
    public static boolean guardWithoutExcept() {
        return true;
    }

    /** Returns whether TLC has the evaluator of the 1.7 releases. Later ones have the fault too, but keep arguments in another way. */
    public static boolean misboundAt() {
        return staleArgument();
    }

    /** Returns true: a TLC that has the call which the repair replaces either keeps the backslashes or refuses them. */
    public static boolean escapeInConfiguration() {
        return true;
    }

    /** Returns whether a lookup moves the entries of the table in which TLC keeps a strongly connected component. */
    public static boolean partlyScannedComponent() {
        int capacity = 4;
        TableauNodePtrTable table = new TableauNodePtrTable(capacity);
        // The table counts as full at three quarters.
        for (long state = 1; state < capacity; state++) {
            table.put(state, 0, 0);
        }
        table.getLoc(1, 0);
        return table.getSize() != capacity;
    }

    /** Returns whether {@code BagCardinality} overflows for a bag with more elements than there are integers. */
    public static boolean copiesOverflow() {
        try {
            return Bags.BagCardinality(function(new Value[] {ONE, TWO}, IntValue.gen(Integer.MAX_VALUE), ONE)).val < 0;
        } catch (RuntimeException e) {
            return false;
        }
    }

    /** Returns whether TLC denies {@code BagIn(1, 1 :> 0)}. */
    public static boolean bagWithoutDomain() {
        return !Bags.BagIn(ONE, function(new Value[] {ONE}, ZERO)).getVal();
    }

    /** Returns whether TLC denies {@code IsABag("")}. */
    public static boolean stringAsBag() {
        return !Bags.IsABag(new StringValue("")).getVal();
    }

    /** Returns whether TLC denies {@code IsFiniteSet(Seq({}))}. */
    public static boolean sequencesOfNothing() {
        return !Sequences.Seq(set()).isFinite();
    }

    /** Returns whether a LAMBDA that was made inside of ENABLED is evaluated as if it were outside. */
    public static boolean lambdaInEnabled() throws ReflectiveOperationException {
        int[] control = new int[1];
        Object evaluator = Proxy.newProxyInstance(Symptoms.class.getClassLoader(), new Class<?>[] {ITool.class},
                (proxy, method, args) -> {
                    if (!method.getName().equals("eval")) {
                        return null;
                    }
                    control[0] = (int) args[4];
                    return ZERO;
                });
        OpDefNode lambda = new OpDefNode(UniqueString.uniqueStringOf("LAMBDA"), ASTConstants.UserDefinedOpKind,
                new FormalParamNode[0], false, null, null, null, SyntaxTreeNode.nullSTN, true, null);
        // Later releases ask whether it is inside of ENABLED as it is made, and have no such constructor.
        OpLambdaValue made = OpLambdaValue.class.getConstructor(OpDefNode.class, ITool.class, Context.class, TLCState.class,
                TLCState.class).newInstance(lambda, evaluator, Context.Empty, TLCStateFun.Empty, TLCStateFun.Empty);
        Internals.apply(made, new Value[0], EvalControl.Clear);
        return !EvalControl.isEnabled(control[0]);
    }

    /** Returns whether a lazy value is cached without the states in which it was computed. */
    public static boolean staleArgument() {
        return Arrays.stream(LazyValue.class.getMethods()).anyMatch(method -> method.getName().equals("setValue"));
    }

    /** Returns whether TLC has the evaluator of the 1.7 releases; only a parsed module could show this fault itself. */
    public static boolean hiddenVariable() {
        return staleArgument();
    }

    /** Returns whether TLC has the evaluator of the 1.7 releases; only a parsed module could show this fault itself. */
    public static boolean unchangedConstant() {
        return staleArgument();
    }

    /** Returns whether TLC has the evaluator of the 1.7 releases; only a parsed module could show this fault itself. */
    public static boolean emptyNext() {
        return staleArgument();
    }

    /** Returns whether TLC has the evaluator of the 1.7 releases; only a parsed module could show this fault itself. */
    public static boolean mixedSuccessors() {
        return staleArgument();
    }

    /** Returns true: TLC has this fault exactly if it has the call that the repair replaces. */
    public static boolean lostCycle() {
        return true;
    }

    /** Returns whether a state satisfies a tableau node that contains FALSE. */
    public static boolean constantInTableau() {
        return RepairedLiveness.ignoresConstants();
    }

    /** Returns true: the repair changes no formula's meaning, so that it applies wherever it fits. */
    public static boolean negationInTableau() {
        return true;
    }

    /** Returns whether two characters with the same lower byte have the same fingerprint. */
    public static boolean truncatedCharacters() {
        FP64.Init();
        return FP64.Extend(FP64.New(), "1") == FP64.Extend(FP64.New(), "\u0431");
    }

    /** Returns true: no release of TLC looks for a fair behavior. */
    public static boolean vacuousLiveness() {
        return true;
    }

    /** Returns whether TLC has the fields that the repair uses. It changes nothing in a search that does not drop its first error. */
    public static boolean errorAfterExit() {
        List<String> fields = Arrays.stream(AbstractChecker.class.getDeclaredFields()).map(Field::getName).toList();
        return fields.containsAll(List.of("done", "errState", "errorCode"));
    }

    /** Returns true: TLC has this fault exactly if it has the call that the repair replaces. */
    public static boolean simulatedErrorAfterExit() {
        return true;
    }
}
