package tlc2.tool.impl;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tla2sany.semantic.APSubstInNode;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LevelConstants;
import tla2sany.semantic.LevelNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.Action;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.EvalException;
import tlc2.tool.IActionItemList;
import tlc2.tool.INextStateFunctor;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.coverage.CostModel;
import tlc2.util.Context;
import tlc2.value.IValue;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.Internals;
import tlc2.value.impl.LargeSetValue;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.OpValue;
import tlc2.value.impl.Reducible;
import tlc2.value.impl.SetCupValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueEnumeration;
import util.Assert;
import util.FilenameToStream;
import util.UniqueString;

/**
 * TLC's evaluator, extended for the replay: it evaluates single actions from a state that is known in part.
 *
 * <p>The methods that {@link Tool} leaves abstract are its hooks for profiling and call stacks; here each does the plain
 * thing. It stands in TLC's package because the list of conjuncts that these methods pass on is package-private.
 */
public final class ReplayTool extends Tool {
    private static final int MAX_LOOKS = 4;
    /** The number of evaluations between two looks at the clock; a power of two less one. */
    private static final int CLOCK_EVERY = 255;
    private static final UniqueString APPEND = UniqueString.uniqueStringOf("Append");

    /** Whether TLC's own constructors have ended. */
    private final boolean loaded;
    /** Whether an operator is applied to something that has primed variables in it. */
    private boolean passesSteps;
    /** Whether an instance puts expressions in the place of variables. */
    private final boolean substitutes;
    private final Map<SemanticNode, OpApplNode[]> lists = new ConcurrentHashMap<>();
    private final Map<OpApplNode, OpApplNode> truths = new ConcurrentHashMap<>();
    /** The recording of the arms that the evaluator takes; null most of the time. */
    private Recording recording;
    /** The expressions that {@link #watch} observes; null most of the time. */
    private Set<OpApplNode> watched;
    private Predicate<Value> tellsApart;
    /** Decides whether a given value is in a set, where TLC does not say. */
    private BiPredicate<Value, Value> membership;
    private boolean distinguished;
    private int looks;
    /** When the evaluation is to stop, by {@link System#nanoTime}; none if it is not limited. */
    private long deadline;
    private boolean limited;
    private boolean late;
    private int evaluations;
    /** These two are set while TLC's constructors run, and so must have no initialisers. */
    private DeferredConstants deferred;
    private SemanticNode levelAsked;
    /** Null until the specification and its initial states are loaded. */
    private LateStrings lateStrings;

    /**
     * Loads a module.
     *
     * @param module   its name
     * @param config   the name of its configuration, without the ending
     * @param resolver finds modules
     */
    public ReplayTool(String module, String config, FilenameToStream resolver) {
        super(module, config, resolver);
        boolean instances = false;
        for (OpDefNode operator : getSpecProcessor().getRootModule().getOpDefs()) {
            instances |= operator.getBody() != null && substitutes(operator.getBody());
            passesSteps |= operator.getBody() != null && passesSteps(operator.getBody());
        }
        substitutes = instances;
        loaded = true;
        List<SemanticNode> used = new ArrayList<>(List.of(getAssumptions()));
        used.addAll(List.of(getModelConstraints()));
        used.addAll(List.of(getActionConstraints()));
        for (int i = 0; i < getInitStateSpec().size(); i++) {
            used.add(getInitStateSpec().elementAt(i).pred);
        }
        if (getNextStateSpec() != null) {
            used.add(getNextStateSpec().pred);
        }
        prepare(used);
    }

    /** Evaluates the constant definitions that some expressions or definitions use. Others are evaluated anew at each use. */
    public void prepare(List<? extends SemanticNode> used) {
        if (deferred != null) {
            deferred.evaluate(this, toolId, used);
        }
    }

    /** TLC asks for the level of a definition's body just before it evaluates that in advance. */
    @Override
    public int getLevelBound(SemanticNode expr, Context c, int forToolId) {
        if (loaded) {
            return super.getLevelBound(expr, c, forToolId);
        }
        int level = deferred != null && deferred.contains(expr) ? 0 : super.getLevelBound(expr, c, forToolId);
        levelAsked = expr;
        return level;
    }

    /** Notes that all strings of the specification and its constants are known, so that their order is that of TLC. */
    public void finishLoading() {
        lateStrings = new LateStrings();
    }

    /** Returns whether a value that CHOOSE has taken is TLC's choice whatever the other candidates are. */
    public boolean isSettledChoice(Value chosen) {
        return lateStrings == null || !lateStrings.occurIn(chosen);
    }

    /** Thrown where a CHOOSE has several candidates whose order in TLC is not determined. */
    public static final class UndeterminedChoice extends Assert.TLCRuntimeException {
        private static final long serialVersionUID = 1L;

        UndeterminedChoice(OpApplNode choice) {
            super("the CHOOSE at " + choice.getLocation() + " has several candidates with strings that occur only in traces or are"
                    + " computed, so TLC's choice is not determined. List the strings in a constant, or make the choice unique");
        }
    }

    /** Evaluates a CHOOSE, and fails if the choice depends on the order in which strings were first read. */
    private Value choose(OpApplNode expr, Context c, TLCState s0, TLCState s1, int control, CostModel cm) {
        Value chosen = evalApplImpl(expr, c, s0, s1, control, cm);
        if (isSettledChoice(chosen)) {
            return chosen;
        }
        FormalParamNode[] names = expr.getBdedQuantSymbolLists()[0];
        Value set = eval(expr.getBdedQuantBounds()[0], c, s0, s1, control, cm);
        ValueEnumeration all = ((Enumerable) set.normalize()).elements();
        for (Value other = all.nextElement(); other != null; other = all.nextElement()) {
            Context inner = c;
            for (int i = 0; i < names.length; i++) {
                inner = inner.cons(names[i], expr.isBdedQuantATuple()[0] ? ((TupleValue) other.toTuple()).elems[i] : other);
            }
            if (!other.equals(chosen) && lateStrings.decideOrder(chosen, other)
                    && eval(expr.getArgs()[0], inner, s0, s1, control, cm) instanceof BoolValue holds && holds.val) {
                throw new UndeterminedChoice(expr);
            }
        }
        return chosen;
    }

    private static boolean substitutes(SemanticNode node) {
        if (node instanceof SubstInNode || node instanceof APSubstInNode) {
            return true;
        }
        SemanticNode[] children = node.getChildren();
        return children != null && Arrays.stream(children).anyMatch(c -> c != null && substitutes(c));
    }

    private boolean passesSteps(SemanticNode node) {
        // Operators that TLC implements in Java, such as =<, get values.
        if (node instanceof OpApplNode appl
                && BuiltInOPs.getOpCode(appl.getOperator().getName()) == 0
                && meaning(appl.getOperator(), Context.Empty) instanceof OpDefNode) {
            for (ExprOrOpArgNode arg : appl.getArgs()) {
                if (isStep(arg)) {
                    return true;
                }
            }
        }
        SemanticNode[] children = node.getChildren();
        return children != null && Arrays.stream(children).anyMatch(c -> c != null && passesSteps(c));
    }

    private static boolean isStep(SemanticNode node) {
        return node instanceof LevelNode leveled && leveled.getLevel() >= LevelConstants.ActionLevel;
    }

    /**
     * Returns the value or operator for which an argument stands. TLC evaluates an argument once, unless it has primed variables
     * in it; but one such argument may hide in another: in {@code F(y) == G(y + 1)} applied to x', y + 1 has another value for
     * each x'.
     */
    @Override
    public Object getVal(ExprOrOpArgNode expr, Context c, boolean cachable, CostModel cm, int forToolId) {
        if (expr instanceof OpApplNode appl && appl.getArgs().length == 0
                && c.lookup(appl.getOperator()) instanceof Value known && !(known instanceof LazyValue)) {
            // An identifier that has its value already needs nothing that evaluates it.
            return known;
        }
        boolean once = cachable && !(passesSteps && expr instanceof LevelNode && dependsOnStep(expr, c));
        return super.getVal(expr, c, once, cm, forToolId);
    }

    private static boolean dependsOnStep(ExprOrOpArgNode expr, Context context) {
        for (Object parameter : expr.getAllParams()) {
            if (parameter instanceof SymbolNode symbol
                    && context.lookup(symbol) instanceof LazyValue lazy
                    && (Internals.isNeverKept(lazy) || isStep(lazy.expr))) {
                return true;
            }
        }
        return false;
    }

    /** Sets who decides whether a value from a trace is in a set where TLC refuses to say. */
    public void judgeMembership(BiPredicate<Value, Value> judge) {
        membership = judge;
    }

    /** Thrown where the time for an evaluation is up. */
    public static final class OutOfTime extends RuntimeException {
        private static final long serialVersionUID = 1L;

        OutOfTime() {
            super("out of time", null, false, false);
        }
    }

    /**
     * Limits the time of evaluations until {@link #unlimited}; a longer one ends with an {@link OutOfTime}.
     *
     * @param nanoseconds how long all evaluations together may last
     */
    public void limit(long nanoseconds) {
        deadline = System.nanoTime() + nanoseconds;
        limited = true;
        late = false;
    }

    /** Returns whether the time was up before the evaluations since {@link #limit} had ended; TLC may tell it in other words. */
    public boolean isLate() {
        return late;
    }

    /** Removes the time limit. */
    public void unlimited() {
        limited = false;
    }

    private void checkTime() {
        if ((++evaluations & CLOCK_EVERY) != 0) {
            return;
        } else if (limited && System.nanoTime() - deadline > 0) {
            late = true;
            throw new OutOfTime();
        } else if (Thread.currentThread().isInterrupted()) {
            throw new OutOfTime();
        }
    }

    /** An expression with the values of the identifiers that are free in it. */
    public record Item(SemanticNode node, Context context) {}

    /**
     * Finds all next states to which the conjunction of the items leads and that agree with what is given of them. The consumer
     * gets each; where the items do not fix every variable, some are left unbound.
     *
     * @param given the next state as far as it is known; comes back as it was
     */
    public void nextStates(List<Item> items, TLCState from, TLCState given, Consumer<TLCState> found) {
        ActionItemList rest = ActionItemList.Empty;
        for (int i = items.size() - 1; i > 0; i--) {
            rest = (ActionItemList) rest.cons(
                    items.get(i).node(), items.get(i).context(), CostModel.DO_NOT_RECORD, IActionItemList.PRED);
        }
        nextStates(items.get(0).node(), items.get(0).context(), rest, from, given, found);
    }

    /** Finds all next states to which one expression leads and that agree with what is given of them. */
    public void nextStates(SemanticNode node, Context context, TLCState from, TLCState given, Consumer<TLCState> found) {
        nextStates(node, context, ActionItemList.Empty, from, given, found);
    }

    private void nextStates(
            SemanticNode node,
            Context context,
            ActionItemList rest,
            TLCState from,
            TLCState given,
            Consumer<TLCState> found) {
        getNextStatesImpl(null, node, rest, context, from, given.copy(), new Collector(given, found), CostModel.DO_NOT_RECORD);
    }

    /**
     * Returns the arms on all ways in which the conjunction of the items leads to a wanted next state that agrees with what is
     * given of it.
     */
    public Set<Integer> record(
            Recording into, List<Item> items, TLCState from, TLCState given, Predicate<TLCState> wanted) {
        into.begin();
        recording = into;
        try {
            nextStates(items, from, given, next -> {
                if (wanted.test(next)) {
                    into.found();
                }
            });
            return into.taken();
        } finally {
            recording = null;
        }
    }

    /** Returns the value of an expression in a state, or over a step. */
    public Value value(SemanticNode node, Context context, TLCState from, TLCState to) {
        return evalImpl(node, context, from, to, tlc2.tool.EvalControl.Clear, CostModel.DO_NOT_RECORD);
    }

    /** Returns the meaning of an identifier or operator. */
    public Object meaning(SymbolNode symbol, Context context) {
        return lookup(symbol, context, false);
    }

    /** Returns the context of an operator's body. */
    public Context bodyContext(OpDefNode operator, ExprOrOpArgNode[] args, Context context) {
        return getOpContext(operator, args, context, true);
    }

    /** Returns the meaning of an argument or a substituted expression. */
    public Object argument(ExprOrOpArgNode expression, Context context) {
        return getVal(expression, context, false);
    }

    private record Collector(TLCState given, Consumer<TLCState> found) implements INextStateFunctor {
        @Override
        public Object addElement(TLCState from, Action action, TLCState to) {
            for (OpDeclNode variable : TLCState.Empty.getVars()) {
                IValue value = given.lookup(variable.getName());
                IValue own = to.lookup(variable.getName());
                if (value != null && value != own && !value.equals(own)) {
                    throw new IllegalStateException(variable.getName() + " was given and has become another");
                }
            }
            found.accept(to.copy());
            return null;
        }

        @Override
        public Object addElement(TLCState state) {
            throw new IllegalStateException("an initial state among next states");
        }
    }

    @Override
    protected TLCState getNextStates(Action action, SemanticNode pred, ActionItemList acts, Context c, TLCState s0,
            TLCState s1, INextStateFunctor nss, CostModel cm) {
        if (recording == null) {
            return getNextStatesImpl(action, pred, acts, c, s0, s1, nss, cm);
        }
        int mark = recording.mark();
        recording.enter(pred);
        TLCState result = getNextStatesImpl(action, pred, acts, c, s0, s1, nss, cm);
        recording.cut(mark);
        return result;
    }

    @Override
    protected TLCState getNextStatesAppl(Action action, OpApplNode pred, ActionItemList acts, Context c, TLCState s0,
            TLCState s1, INextStateFunctor nss, CostModel cm) {
        if (recording == null && BuiltInOPs.getOpCode(pred.getOperator().getName()) == ToolGlobals.OPCODE_bf
                && asGuard(pred, c, s0, s1) instanceof BoolValue holds) {
            // TLC has no accessible way to go on with the other conjuncts but a conjunct that is true.
            OpApplNode done = truths.computeIfAbsent(pred, p -> new OpApplNode(p.getBdedQuantSymbolLists()[0][0]));
            return getNextStatesApplImpl(action, done, acts, Context.Empty.cons(done.getOperator(), holds), s0, s1, nss, cm);
        }
        try {
            return getNextStatesApplImpl(action, pred, acts, c, s0, s1, nss, cm);
        } catch (RuntimeException e) {
            if (isOutside(pred, c, s0, s1)) {
                return s1;
            }
            throw e;
        }
    }

    /**
     * Returns the value of a universal quantifier in an action; null if it has none yet, as where it assigns a variable. TLC takes it for a
     * conjunction, which needs stack for each element of the set.
     */
    private Value asGuard(OpApplNode pred, Context c, TLCState s0, TLCState s1) {
        try {
            return value(pred, c, s0, s1);
        } catch (EvalException | Assert.TLCRuntimeException e) {
            return null;
        }
    }

    /**
     * Returns whether the expression is {@code x' \in S}, and x' is given but of another kind than the elements of S. TLC refuses
     * to compare them; but the one is not in the other.
     */
    private boolean isOutside(OpApplNode pred, Context c, TLCState s0, TLCState s1) {
        if (membership == null || BuiltInOPs.getOpCode(pred.getOperator().getName()) != ToolGlobals.OPCODE_in) {
            return false;
        }
        SymbolNode variable = getPrimedVar(pred.getArgs()[0], c, false);
        if (variable == null || !(s1.lookup(variable.getName()) instanceof Value given)) {
            return false;
        }
        try {
            return !membership.test(value(pred.getArgs()[1], c, s0, s1), given);
        } catch (RuntimeException e) {
            // It is the set that has no value, or the answer is open: what TLC said before stands.
            return false;
        }
    }

    @Override
    protected TLCState processUnchanged(Action action, SemanticNode expr, ActionItemList acts, Context c, TLCState s0,
            TLCState s1, INextStateFunctor nss, CostModel cm) {
        OpApplNode[] list = unchanged(expr);
        if (list.length > 0) {
            return unchanged(list, action, acts, s0, s1, nss, cm);
        }
        SymbolNode variable = getVar(expr, c, false, toolId);
        IValue after = variable == null ? null : s1.lookup(variable.getName());
        if (after == null) {
            return processUnchangedImpl(action, expr, acts, c, s0, s1, nss, cm);
        } else if (differ(s0.lookup(variable.getName()), after)) {
            return s1;
        }
        s1.unbind(variable.getName());
        TLCState result = processUnchangedImpl(action, expr, acts, c, s0, s1, nss, cm);
        s1.bind(variable.getName(), after);
        // Perhaps another state, with which TLC tries the other ways through the action.
        result.bind(variable.getName(), after);
        return result;
    }

    /** Takes all variables under UNCHANGED at once, without building a list of conjuncts. */
    private TLCState unchanged(OpApplNode[] variables, Action action, ActionItemList acts, TLCState s0, TLCState s1,
            INextStateFunctor nss, CostModel cm) {
        for (OpApplNode variable : variables) {
            UniqueString name = variable.getOperator().getName();
            IValue after = s1.lookup(name);
            if (after != null && differ(s0.lookup(name), after)) {
                return s1;
            }
        }
        // With the last one TLC goes on as with any; those that have their value already need nothing.
        int last = variables.length - 1;
        IValue[] given = new IValue[last + 1];
        boolean[] bound = new boolean[last + 1];
        for (int i = 0; i <= last; i++) {
            UniqueString name = variables[i].getOperator().getName();
            given[i] = s1.lookup(name);
            bound[i] = i == last || given[i] != s0.lookup(name);
            if (bound[i]) {
                s1.bind(name, i == last ? null : s0.lookup(name));
            }
        }
        TLCState result = processUnchangedImpl(action, variables[last], acts, Context.Empty, s0, s1, nss, cm);
        for (int i = last; i >= 0; i--) {
            if (bound[i]) {
                s1.bind(variables[i].getOperator().getName(), given[i]);
                result.bind(variables[i].getOperator().getName(), given[i]);
            }
        }
        return result;
    }

    /** Returns whether two values differ, without TLC's comparison where they are the same object, and without its warning. */
    private static boolean differ(IValue before, IValue after) {
        return before != after && !before.equals(after);
    }

    /** Returns the variables that an expression under UNCHANGED lists; none where it is not a plain list of them. */
    private OpApplNode[] unchanged(SemanticNode expr) {
        OpApplNode[] known = lists.get(expr);
        if (known == null) {
            List<OpApplNode> found = new ArrayList<>();
            boolean plain = !substitutes && expr instanceof OpApplNode appl && collect(appl, found);
            known = plain ? found.toArray(OpApplNode[]::new) : new OpApplNode[0];
            lists.put(expr, known);
        }
        return known;
    }

    private boolean collect(OpApplNode expr, List<OpApplNode> found) {
        SymbolNode operator = expr.getOperator();
        if (BuiltInOPs.getOpCode(operator.getName()) == ToolGlobals.OPCODE_tup) {
            return Arrays.stream(expr.getArgs()).allMatch(a -> a instanceof OpApplNode appl && collect(appl, found));
        } else if (operator.getKind() == ASTConstants.VariableDeclKind) {
            found.add(expr);
            return true;
        }
        // What a parameter stands for is not the same each time.
        return operator instanceof OpDefNode
                && expr.getArgs().length == 0
                && meaning(operator, Context.Empty) instanceof OpDefNode definition
                && definition.getBody() instanceof OpApplNode body
                && collect(body, found);
    }

    @Override
    public Value eval(SemanticNode expr, Context c, TLCState s0, TLCState s1, int control, CostModel cm) {
        if (!loaded && getSpecProcessor() != null) {
            // TLC goes through the sets that Next quantifies over to split it into actions, however large they are, and
            // leaves it whole where it fails. The replay walks Next itself.
            throw new IllegalStateException("Next is not split into actions");
        } else if (!loaded && expr == levelAsked) {
            // TLC leaves a definition as it is if evaluating it in advance fails.
            levelAsked = null;
            deferred = deferred == null ? new DeferredConstants() : deferred;
            deferred.defer(expr);
            throw new OutOfTime();
        }
        checkTime();
        if (recording == null) {
            return evalImpl(expr, c, s0, s1, control, cm);
        }
        int mark = recording.mark();
        recording.enter(expr);
        Value value = evalImpl(expr, c, s0, s1, control, cm);
        if (recording.isWitness(expr) && value instanceof BoolValue truth && !truth.val) {
            recording.cut(mark);
        }
        return value;
    }

    @Override
    protected Value evalAppl(OpApplNode expr, Context c, TLCState s0, TLCState s1, int control, CostModel cm) {
        if (recording != null) {
            return recorded(expr, c, s0, s1, control, cm);
        }
        return apply(expr, c, s0, s1, control, cm);
    }

    private Value apply(OpApplNode expr, Context c, TLCState s0, TLCState s1, int control, CostModel cm) {
        if (watched != null && !distinguished && watched.contains(expr)) {
            if (lookup(expr.getOperator(), c, false) instanceof OpValue operator) {
                return applied(operator, expr, c, s0, s1, control, cm);
            }
            look(expr, c, s0, s1, control, cm);
        }
        int opcode = BuiltInOPs.getOpCode(expr.getOperator().getName());
        if (opcode == ToolGlobals.OPCODE_cup) {
            return union(expr, c, s0, s1, control, cm);
        } else if (opcode == ToolGlobals.OPCODE_bc) {
            return choose(expr, c, s0, s1, control, cm);
        }
        return evalApplImpl(expr, c, s0, s1, control, cm);
    }

    private Value recorded(OpApplNode expr, Context c, TLCState s0, TLCState s1, int control, CostModel cm) {
        if (recording.isDisjunction(expr)) {
            return disjunction(expr, c, s0, s1, control, cm);
        }
        int mark = recording.mark();
        LazyValue lazy = expr.getArgs().length == 0 && meaning(expr.getOperator(), c) instanceof LazyValue l ? l : null;
        boolean known = lazy != null && Internals.isKnown(lazy);
        Value value = apply(expr, c, s0, s1, control, cm);
        if (known && recording.mark() == mark) {
            recording.use(lazy);
        } else if (lazy != null && Internals.isKnown(lazy)) {
            recording.keep(lazy, mark);
        }
        return value;
    }

    /** Evaluates a disjunction with every true alternative, not only the first. */
    private Value disjunction(OpApplNode expr, Context c, TLCState s0, TLCState s1, int control, CostModel cm) {
        boolean any = false;
        for (ExprOrOpArgNode alternative : expr.getArgs()) {
            int mark = recording.mark();
            try {
                boolean holds = eval(alternative, c, s0, s1, control, cm) instanceof BoolValue truth && truth.val;
                if (!holds) {
                    recording.cut(mark);
                }
                any |= holds;
            } catch (RuntimeException | StackOverflowError e) {
                // TLC would not have looked at it.
                if (!any) {
                    throw e;
                }
                recording.cut(mark);
            }
        }
        return any ? BoolValue.ValTrue : BoolValue.ValFalse;
    }

    /** Evaluates a union as TLC does, except that a set with structural sharing takes in a small one on either side. */
    private Value union(OpApplNode expr, Context c, TLCState s0, TLCState s1, int control, CostModel cm) {
        return union(eval(expr.getArgs()[0], c, s0, s1, control, cm), eval(expr.getArgs()[1], c, s0, s1, control, cm));
    }

    /** Returns the union of two sets. */
    public static Value union(Value left, Value right) {
        if (right instanceof LargeSetValue large && left instanceof SetEnumValue) {
            return large.cup(left);
        } else if (left instanceof Reducible set) {
            return set.cup(right);
        } else if (right instanceof Reducible set) {
            return set.cup(left);
        }
        return new SetCupValue(left, right);
    }

    /**
     * Observes certain expressions, applications of CHOOSE or of operators on sequences, for an evaluation in which strings are
     * not all alike.
     *
     * @param sites   the expressions; null for none
     * @param telling whether a value speaks of strings that are to be alike
     */
    public void watch(Set<OpApplNode> sites, Predicate<Value> telling) {
        watched = sites == null || sites.isEmpty() ? null : sites;
        tellsApart = telling;
        distinguished = false;
    }

    /** Returns whether expressions are being observed. */
    public boolean isWatching() {
        return watched != null;
    }

    /** Returns whether one of the expressions has been evaluated in such a way since {@link #watch}. */
    public boolean distinguished() {
        return distinguished;
    }

    /** Notes whether CHOOSE has several elements to choose from that distinguish strings. */
    private void look(OpApplNode expr, Context c, TLCState s0, TLCState s1, int control, CostModel cm) {
        looks++;
        try {
            // The set is evaluated twice, and so what stands inside of it: not too often.
            if (looks > MAX_LOOKS || expr.getBdedQuantBounds() == null || expr.getBdedQuantBounds().length == 0
                    || tellsApart.test(eval(expr.getBdedQuantBounds()[0], c, s0, s1, control, cm))) {
                distinguished = true;
            }
        } catch (RuntimeException | StackOverflowError e) {
            // It will fail again where it is evaluated for its value; unless it is not needed there.
            distinguished = true;
        } finally {
            looks--;
        }
    }

    /** Applies an operator on sequences, which must not be applied to a string. */
    private Value applied(OpValue operator, OpApplNode expr, Context c, TLCState s0, TLCState s1, int control, CostModel cm) {
        Value[] args = new Value[expr.getArgs().length];
        for (int i = 0; i < args.length; i++) {
            args[i] = eval(expr.getArgs()[i], c, s0, s1, control, cm);
            // What is appended is no sequence.
            if (args[i] instanceof StringValue && !(i == 1 && expr.getOperator().getName() == APPEND)) {
                distinguished = true;
            }
        }
        return Internals.apply(operator, args, control);
    }

    @Override
    protected Value setSource(SemanticNode expr, Value value) {
        return value;
    }

    @Override
    public TLCState enabled(
            SemanticNode pred, IActionItemList acts, Context c, TLCState s0, TLCState s1, CostModel cm) {
        return enabledImpl(pred, (ActionItemList) acts, c, s0, s1, cm);
    }

    @Override
    protected TLCState enabledAppl(
            OpApplNode pred, ActionItemList acts, Context c, TLCState s0, TLCState s1, CostModel cm) {
        return enabledApplImpl(pred, acts, c, s0, s1, cm);
    }

    @Override
    protected TLCState enabledUnchanged(
            SemanticNode expr, ActionItemList acts, Context c, TLCState s0, TLCState s1, CostModel cm) {
        return enabledUnchangedImpl(expr, acts, c, s0, s1, cm);
    }
}
