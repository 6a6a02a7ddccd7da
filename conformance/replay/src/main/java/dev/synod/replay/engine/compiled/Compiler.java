package dev.synod.replay.engine.compiled;

import dev.synod.replay.engine.compiled.Scope.Argument;
import dev.synod.replay.engine.compiled.Scope.Bound;
import dev.synod.replay.engine.compiled.Scope.Meaning;
import dev.synod.replay.engine.compiled.Scope.Passed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tla2sany.semantic.ASTConstants;
import tla2sany.semantic.AtNode;
import tla2sany.semantic.DecimalNode;
import tla2sany.semantic.ExprNode;
import tla2sany.semantic.ExprOrOpArgNode;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.LabelNode;
import tla2sany.semantic.LetInNode;
import tla2sany.semantic.NumeralNode;
import tla2sany.semantic.OpApplNode;
import tla2sany.semantic.OpArgNode;
import tla2sany.semantic.OpDefNode;
import tla2sany.semantic.SemanticNode;
import tla2sany.semantic.StringNode;
import tla2sany.semantic.Subst;
import tla2sany.semantic.SubstInNode;
import tla2sany.semantic.SymbolNode;
import tlc2.tool.BuiltInOPs;
import tlc2.tool.EvalControl;
import tlc2.tool.TLCState;
import tlc2.tool.ToolGlobals;
import tlc2.tool.impl.ReplayTool;
import tlc2.util.Context;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.Internals;
import tlc2.value.impl.MethodValue;
import tlc2.value.impl.OpValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.SetEnumValue;
import tlc2.value.impl.SetOfFcnsValue;
import tlc2.value.impl.SetOfTuplesValue;
import tlc2.value.impl.SubsetValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.UnionValue;
import tlc2.value.impl.Value;
import tlc2.value.impl.ValueEnumeration;
import tlc2.value.impl.ValueExcept;
import tlc2.value.impl.ValueVec;
import util.UniqueString;

/**
 * Compiles expressions to closures. What it does not know becomes a call of TLC's evaluator, which gets the values of the
 * identifiers; where these would not be enough it gives up with {@link Unknown}.
 */
class Compiler {
    /** The greatest length of an action that is compiled, with all operators put in; longer ones are left to TLC's evaluator. */
    private static final int LONGEST = 20_000;
    private static final Set<Integer> OF_STEPS = Set.of(ToolGlobals.OPCODE_prime, ToolGlobals.OPCODE_unchanged,
            ToolGlobals.OPCODE_enabled, ToolGlobals.OPCODE_cdot, ToolGlobals.OPCODE_sa, ToolGlobals.OPCODE_aa);

    private final ReplayTool tool;
    private int slots;
    private int length;
    /** The numbers of primed variables and of all identifiers and variables that were met so far. */
    private int primed;
    private int varying;
    /** What TLC's evaluator computes, and why. */
    private final Set<String> left = new LinkedHashSet<>();

    Compiler(ReplayTool tool) {
        this.tool = tool;
    }

    int newSlot() {
        return slots++;
    }

    int slots() {
        return slots;
    }

    /** Returns which expressions are left to TLC's evaluator, with the reason. */
    List<String> left() {
        return List.copyOf(left);
    }

    /** A constant value. */
    private record Constant(Value value) implements Term {
        @Override
        public Value value(Frame frame) {
            return value;
        }
    }

    /** A constant value that is computed when it is first asked for. */
    private static final class Once implements Term {
        private final Term term;
        private Value known;

        Once(Term term) {
            this.term = term;
        }

        @Override
        public Value value(Frame frame) {
            if (known == null) {
                known = term.value(frame);
            }
            return known;
        }
    }

    private void lengthen() {
        if (++length > LONGEST) {
            throw new Unknown("a text that is too long");
        }
    }

    // -- values ------------------------------------------------------------------------------------------------------

    /** Compiles an expression. */
    Term term(SemanticNode node, Scope scope) {
        lengthen();
        int before = varying;
        int primes = primed;
        Term term;
        try {
            term = known(node, scope);
        } catch (Unknown e) {
            varying = before;
            primed = primes;
            term = byTlc(node, scope);
            left.add(e.getMessage() + " (" + node.getLocation() + ")");
        }
        return varying > before || term instanceof Constant || term instanceof Once ? term : new Once(term);
    }

    private Term known(SemanticNode node, Scope scope) {
        if (node instanceof NumeralNode || node instanceof StringNode || node instanceof DecimalNode) {
            return new Constant(tool.value(node, Context.Empty, TLCState.Empty, TLCState.Empty));
        } else if (node instanceof LabelNode label) {
            return term(label.getBody(), scope);
        } else if (node instanceof LetInNode let) {
            Scope inner = defined(let, scope);
            return forgetting(arguments(let, inner), term(let.getBody(), inner));
        } else if (node instanceof SubstInNode subst) {
            Scope inner = substituted(subst.getSubsts(), scope);
            return forgetting(arguments(subst.getSubsts(), inner), term(subst.getBody(), inner));
        } else if (node instanceof AtNode) {
            return slot(scope.of(ToolGlobals.EXCEPT_AT));
        } else if (node instanceof OpApplNode appl) {
            int opcode = BuiltInOPs.getOpCode(appl.getOperator().getName());
            return opcode == 0 ? applied(appl, scope) : builtIn(opcode, appl, scope);
        }
        throw new Unknown(node.getClass().getSimpleName());
    }

    private Term slot(Meaning meaning) {
        if (!(meaning instanceof Bound bound)) {
            throw new Unknown("an identifier that stands for no value");
        }
        varying++;
        int slot = bound.slot();
        return f -> f.slots[slot];
    }

    /** Returns the scope inside of a LET. */
    static Scope defined(LetInNode let, Scope scope) {
        Scope inner = scope;
        for (OpDefNode definition : let.getLets()) {
            if (definition.getArity() == 0) {
                // What is defined may use what is defined before it, and nothing after it.
                inner = inner.with(definition, new Argument(definition.getBody(), inner));
            }
        }
        return inner;
    }

    static List<Argument> arguments(LetInNode let, Scope inner) {
        return arguments(inner, let.getLets());
    }

    /** Returns the scope inside of an instance. */
    static Scope substituted(Subst[] substs, Scope scope) {
        Scope inner = scope;
        for (Subst subst : substs) {
            inner = inner.with(subst.getOp(), argument(subst.getExpr(), scope));
        }
        return inner;
    }

    static List<Argument> arguments(Subst[] substs, Scope inner) {
        return arguments(inner, Arrays.stream(substs).map(Subst::getOp).toArray(SymbolNode[]::new));
    }

    private static List<Argument> arguments(Scope inner, SymbolNode... symbols) {
        List<Argument> found = new ArrayList<>();
        for (SymbolNode symbol : symbols) {
            if (inner.of(symbol) instanceof Argument argument) {
                found.add(argument);
            }
        }
        return found;
    }

    private static Meaning argument(ExprOrOpArgNode node, Scope scope) {
        return node instanceof OpArgNode passed ? new Passed(passed.getOp(), scope) : new Argument(node, scope);
    }

    private static int[] kept(List<Argument> arguments) {
        return arguments.stream().mapToInt(a -> a.slot).filter(slot -> slot >= 0).toArray();
    }

    private static void forget(Frame frame, int[] kept) {
        for (int slot : kept) {
            frame.slots[slot] = null;
        }
    }

    /**
     * Returns an expression that first discards the kept values of some arguments, since they change from one evaluation to the
     * next.
     */
    private static Term forgetting(List<Argument> arguments, Term term) {
        int[] kept = kept(arguments);
        return kept.length == 0 ? term : f -> {
            forget(f, kept);
            return term.value(f);
        };
    }

    /** Returns a guard that first discards the kept values of some arguments. */
    private static Guard guardForgetting(List<Argument> arguments, Guard guard) {
        int[] kept = kept(arguments);
        return kept.length == 0 ? guard : f -> {
            forget(f, kept);
            return guard.holds(f);
        };
    }

    /** Returns a step that first discards the kept values of some arguments. */
    static Step stepForgetting(List<Argument> arguments, Step step) {
        int[] kept = kept(arguments);
        return kept.length == 0 ? step : f -> {
            forget(f, kept);
            step.take(f);
        };
    }

    /** The body of an operator, which is compiled in the place of its application. */
    record Body(ExprNode node, Scope scope, List<Argument> arguments) {}

    /** Returns the body that replaces an application; null where the operator has no text. */
    Body body(OpApplNode appl, Scope scope) {
        SymbolNode operator = appl.getOperator();
        Scope around = scope;
        Meaning meaning = around.of(operator);
        while (meaning instanceof Passed passed) {
            operator = passed.operator();
            around = passed.scope();
            meaning = around.of(operator);
        }
        if (meaning != null || !(tool.meaning(operator, Context.Empty) instanceof OpDefNode definition)
                || definition.getBody() == null || BuiltInOPs.getOpCode(definition.getName()) != 0) {
            return null;
        }
        if (definition.getInRecursive() || definition.getParams().length != appl.getArgs().length) {
            throw new Unknown("the recursive operator " + definition.getName());
        }
        Scope inner = called(definition, appl.getArgs(), scope, around);
        return new Body(definition.getBody(), inner, arguments(inner, definition.getParams()));
    }

    /**
     * Returns the scope of an operator's body.
     *
     * @param scope  that of the arguments
     * @param around that of the operator
     */
    static Scope called(OpDefNode operator, ExprOrOpArgNode[] args, Scope scope, Scope around) {
        Scope inner = around;
        for (int i = 0; i < args.length; i++) {
            inner = inner.with(operator.getParams()[i], argument(args[i], scope));
        }
        return inner;
    }

    private Term applied(OpApplNode appl, Scope scope) {
        SymbolNode operator = appl.getOperator();
        ExprOrOpArgNode[] args = appl.getArgs();
        Meaning meaning = scope.of(operator);
        if (meaning instanceof Bound && args.length == 0) {
            return slot(meaning);
        } else if (meaning instanceof Argument argument && args.length == 0) {
            return used(argument);
        } else if (meaning == null && operator.getKind() == ASTConstants.VariableDeclKind) {
            varying++;
            UniqueString name = operator.getName();
            return f -> there((Value) f.from.lookup(name));
        }
        Body body = body(appl, scope);
        if (body != null) {
            return forgetting(body.arguments(), term(body.node(), body.scope()));
        } else if (meaning != null) {
            throw new Unknown("the operator " + operator.getName());
        }
        Object known = tool.meaning(operator, Context.Empty);
        if (known instanceof MethodValue method && Arrays.stream(args).noneMatch(OpArgNode.class::isInstance)) {
            return java(method, terms(args, scope));
        } else if (known instanceof Value value && !(known instanceof OpValue) && args.length == 0) {
            return new Constant(value);
        }
        throw new Unknown("the operator " + operator.getName());
    }

    private static Value there(Value value) {
        if (value == null) {
            throw Undecided.HERE;
        }
        return value;
    }

    /** Returns an argument, which is evaluated once, unless it is short or speaks of the next state. */
    private Term used(Argument argument) {
        if (argument.compiling) {
            throw new Unknown("a definition that speaks of itself");
        } else if (argument.term != null) {
            primed += argument.primed ? 1 : 0;
            varying += argument.varies ? 1 : 0;
            return argument.term;
        }
        int primes = primed;
        int before = varying;
        int start = length;
        argument.compiling = true;
        Term term;
        try {
            term = term(argument.node, argument.scope);
        } finally {
            argument.compiling = false;
        }
        argument.primed = primed > primes;
        argument.varies = varying > before;
        if (argument.varies && !argument.primed && length - start > 2) {
            int slot = newSlot();
            argument.slot = slot;
            Term once = term;
            term = f -> {
                Value known = f.slots[slot];
                if (known == null) {
                    known = once.value(f);
                    f.slots[slot] = known;
                }
                return known;
            };
        }
        argument.term = term;
        return term;
    }

    private Term[] terms(ExprOrOpArgNode[] nodes, Scope scope) {
        Term[] terms = new Term[nodes.length];
        for (int i = 0; i < terms.length; i++) {
            terms[i] = term(nodes[i], scope);
        }
        return terms;
    }

    private static Value[] values(Term[] terms, Frame frame) {
        Value[] values = new Value[terms.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = terms[i].value(frame);
        }
        return values;
    }

    /**
     * Returns an application of an operator that TLC implements in Java; the most frequent ones on integers are computed
     * directly.
     */
    private static Term java(MethodValue method, Term[] args) {
        if (args.length == 2) {
            Term a = args[0];
            Term b = args[1];
            Guard comparison = comparison(method, args);
            if (comparison != null) {
                return f -> Operations.of(comparison.holds(f));
            }
            switch (arithmetic(method)) {
                case "Plus" -> {
                    return f -> sum(method, a.value(f), b.value(f), 1);
                }
                case "Minus" -> {
                    return f -> sum(method, a.value(f), b.value(f), -1);
                }
                default -> {}
            }
        }
        return f -> there(Internals.apply(method, values(args, f), EvalControl.Clear));
    }

    private static Value sum(MethodValue method, Value a, Value b, int sign) {
        long sum = (long) Operations.number(a) + (long) sign * Operations.number(b);
        // Where TLC's integers end it says so.
        return sum == (int) sum ? IntValue.gen((int) sum) : Internals.apply(method, new Value[] {a, b}, EvalControl.Clear);
    }

    /** Returns the name of a method of TLC's modules of numbers, or nothing. */
    private static String arithmetic(MethodValue method) {
        String text = method.toString();
        for (String module : List.of("tlc2.module.Integers.", "tlc2.module.Naturals.")) {
            int at = text.indexOf(" " + module);
            if (at >= 0) {
                return text.substring(at + module.length() + 1, text.indexOf('(', at));
            }
        }
        return "";
    }

    private static Guard comparison(MethodValue method, Term[] args) {
        if (args.length != 2) {
            return null;
        }
        Term a = args[0];
        Term b = args[1];
        return switch (arithmetic(method)) {
            case "LT" -> f -> Operations.number(a.value(f)) < Operations.number(b.value(f));
            case "LE" -> f -> Operations.number(a.value(f)) <= Operations.number(b.value(f));
            case "GT" -> f -> Operations.number(a.value(f)) > Operations.number(b.value(f));
            case "GEQ" -> f -> Operations.number(a.value(f)) >= Operations.number(b.value(f));
            default -> null;
        };
    }

    private Term builtIn(int opcode, OpApplNode appl, Scope scope) {
        ExprOrOpArgNode[] args = appl.getArgs();
        switch (opcode) {
            case ToolGlobals.OPCODE_fa -> {
                Term function = term(args[0], scope);
                Term argument = term(args[1], scope);
                return f -> Operations.apply(function.value(f), argument.value(f));
            }
            case ToolGlobals.OPCODE_rs -> {
                Term rec = term(args[0], scope);
                UniqueString name = ((StringNode) args[1]).getRep();
                return f -> Operations.field(rec.value(f), name);
            }
            case ToolGlobals.OPCODE_cup -> {
                Term left = term(args[0], scope);
                Term right = term(args[1], scope);
                return f -> ReplayTool.union(left.value(f), right.value(f));
            }
            case ToolGlobals.OPCODE_cap -> {
                Term left = term(args[0], scope);
                Term right = term(args[1], scope);
                return f -> Operations.intersection(left.value(f), right.value(f));
            }
            case ToolGlobals.OPCODE_setdiff -> {
                Term left = term(args[0], scope);
                Term right = term(args[1], scope);
                return f -> Operations.difference(left.value(f), right.value(f));
            }
            case ToolGlobals.OPCODE_union -> {
                Term sets = term(args[0], scope);
                return f -> UnionValue.union(sets.value(f));
            }
            case ToolGlobals.OPCODE_subset -> {
                Term set = term(args[0], scope);
                return f -> new SubsetValue(set.value(f));
            }
            case ToolGlobals.OPCODE_cp -> {
                Term[] sets = terms(args, scope);
                return f -> new SetOfTuplesValue(values(sets, f));
            }
            case ToolGlobals.OPCODE_sof -> {
                Term domain = term(args[0], scope);
                Term range = term(args[1], scope);
                return f -> new SetOfFcnsValue(domain.value(f), range.value(f));
            }
            case ToolGlobals.OPCODE_bc -> {
                return chosen(appl, scope);
            }
            case ToolGlobals.OPCODE_domain -> {
                Term function = term(args[0], scope);
                return f -> Operations.domain(function.value(f));
            }
            case ToolGlobals.OPCODE_se -> {
                Term[] elements = terms(args, scope);
                return f -> new SetEnumValue(values(elements, f), elements.length < 2);
            }
            case ToolGlobals.OPCODE_tup -> {
                Term[] elements = terms(args, scope);
                return f -> new TupleValue(values(elements, f));
            }
            case ToolGlobals.OPCODE_rc -> {
                return rec(args, scope);
            }
            case ToolGlobals.OPCODE_exc -> {
                return except(args, scope);
            }
            case ToolGlobals.OPCODE_fc -> {
                return function(appl, scope);
            }
            case ToolGlobals.OPCODE_sso -> {
                return filtered(appl, scope);
            }
            case ToolGlobals.OPCODE_soa -> {
                return mapped(appl, scope);
            }
            case ToolGlobals.OPCODE_ite -> {
                Guard condition = guard(args[0], scope);
                Term yes = term(args[1], scope);
                Term no = term(args[2], scope);
                return f -> condition.holds(f) ? yes.value(f) : no.value(f);
            }
            case ToolGlobals.OPCODE_case -> {
                return cases(args, scope);
            }
            case ToolGlobals.OPCODE_prime -> {
                UniqueString name = variable(args[0], scope);
                if (name == null) {
                    return inNextState(args[0], scope);
                }
                primed++;
                varying++;
                return f -> there((Value) f.to.lookup(name));
            }
            default -> {
                Guard guard = truth(opcode, appl, scope);
                if (guard == null) {
                    throw new Unknown("the operator " + appl.getOperator().getName());
                }
                return f -> Operations.of(guard.holds(f));
            }
        }
    }

    /**
     * Compiles the prime of an expression, which is the expression in the next state. Arguments in it are primed with it: these are
     * evaluated anew there, and their values are kept apart from those in the first state.
     */
    private Term inNextState(SemanticNode node, Scope scope) {
        List<Argument> arguments = new ArrayList<>();
        int primes = primed;
        Term term = term(node, scope.renewed(new IdentityHashMap<>(), arguments));
        if (primed > primes) {
            throw new Unknown("a prime inside of another");
        }
        int[] kept = kept(arguments);
        primed++;
        varying++;
        return f -> {
            TLCState before = f.from;
            forget(f, kept);
            f.from = f.to;
            try {
                return term.value(f);
            } finally {
                f.from = before;
            }
        };
    }

    /** Returns the name of the variable that an expression is, or null. */
    final UniqueString variable(SemanticNode node, Scope scope) {
        if (!(node instanceof OpApplNode appl) || appl.getArgs().length > 0) {
            return null;
        }
        Meaning meaning = scope.of(appl.getOperator());
        if (meaning instanceof Argument argument) {
            return variable(argument.node, argument.scope);
        }
        return meaning == null && appl.getOperator().getKind() == ASTConstants.VariableDeclKind ? appl.getOperator().getName() : null;
    }

    private Term rec(ExprOrOpArgNode[] pairs, Scope scope) {
        // In the order in which TLC keeps the fields, so that no record needs to be sorted.
        OpApplNode[] fields = Arrays.stream(pairs).map(OpApplNode.class::cast).toArray(OpApplNode[]::new);
        Arrays.sort(fields, (a, b) -> name(a).compareTo(name(b)));
        UniqueString[] names = Arrays.stream(fields).map(Compiler::name).toArray(UniqueString[]::new);
        Term[] values = terms(Arrays.stream(fields).map(f -> f.getArgs()[1]).toArray(ExprOrOpArgNode[]::new), scope);
        return f -> new RecordValue(names, values(values, f), true);
    }

    private static UniqueString name(OpApplNode pair) {
        return ((StringNode) pair.getArgs()[0]).getRep();
    }

    private Term cases(ExprOrOpArgNode[] pairs, Scope scope) {
        Guard[] conditions = new Guard[pairs.length];
        Term[] values = new Term[pairs.length];
        for (int i = 0; i < pairs.length; i++) {
            ExprOrOpArgNode[] pair = ((OpApplNode) pairs[i]).getArgs();
            conditions[i] = condition(pair[0], scope);
            values[i] = term(pair[1], scope);
        }
        return f -> values[arm(conditions, f)].value(f);
    }

    /** Compiles the condition of an arm of CASE, where OTHER is null. */
    final Guard condition(ExprOrOpArgNode node, Scope scope) {
        return node == null ? f -> true : guard(node, scope);
    }

    /** Returns the place of the first arm whose condition is true. */
    static int arm(Guard[] conditions, Frame frame) {
        for (int i = 0; i < conditions.length; i++) {
            if (conditions[i].holds(frame)) {
                return i;
            }
        }
        throw Undecided.HERE;
    }

    // -- EXCEPT ------------------------------------------------------------------------------------------------------

    /** One change of an EXCEPT: its path, the slot that holds the old value, and the new value. */
    record Change(Term[] path, int old, Term value) {
        Value value(Frame frame, Value before) {
            frame.slots[old] = before;
            return value.value(frame);
        }
    }

    /** Compiles one of the changes of an EXCEPT. */
    final Change change(ExprOrOpArgNode pair, Scope scope) {
        ExprOrOpArgNode[] sides = ((OpApplNode) pair).getArgs();
        int old = newSlot();
        return new Change(terms(((OpApplNode) sides[0]).getArgs(), scope), old,
                term(sides[1], scope.with(ToolGlobals.EXCEPT_AT, new Bound(old))));
    }

    private Term except(ExprOrOpArgNode[] args, Scope scope) {
        Term function = term(args[0], scope);
        Change[] changes = new Change[args.length - 1];
        for (int i = 0; i < changes.length; i++) {
            changes[i] = change(args[i + 1], scope);
        }
        return f -> {
            Value value = function.value(f);
            for (Change change : changes) {
                value = changed(f, value, change);
            }
            return value;
        };
    }

    private static Value changed(Frame frame, Value function, Change change) {
        if (change.path.length == 1 && function instanceof FcnRcdValue table && table.isNormalized()) {
            int place = Operations.index(table, change.path[0].value(frame));
            return Operations.except(table, place, change.value(frame, table.values[place]));
        }
        Value[] path = values(change.path, frame);
        Value value = change.value(frame, there(function.select(path)));
        return function.takeExcept(new ValueExcept(path, value));
    }

    // -- quantifiers -------------------------------------------------------------------------------------------------

    /** The slots of bound identifiers, each with the set that it ranges over. */
    record Ranges(int[] slots, Term[] sets) {}

    /** Compiles the sets over which identifiers range. The scope of what they are bound in is the second of the two. */
    final Ranges ranges(OpApplNode appl, Scope scope) {
        List<Term> sets = new ArrayList<>();
        FormalParamNode[][] groups = appl.getBdedQuantSymbolLists();
        for (int i = 0; i < groups.length; i++) {
            if (appl.isBdedQuantATuple()[i]) {
                throw new Unknown("identifiers in a tuple");
            }
            Term set = term(appl.getBdedQuantBounds()[i], scope);
            for (int j = 0; j < groups[i].length; j++) {
                sets.add(set);
            }
        }
        int[] places = new int[sets.size()];
        Arrays.setAll(places, i -> newSlot());
        return new Ranges(places, sets.toArray(Term[]::new));
    }

    static Scope inside(OpApplNode appl, Ranges ranges, Scope scope) {
        Scope inner = scope;
        int next = 0;
        for (FormalParamNode[] group : appl.getBdedQuantSymbolLists()) {
            for (FormalParamNode id : group) {
                inner = inner.with(id, new Bound(ranges.slots[next++]));
            }
        }
        return inner;
    }

    /** Returns whether the body is true, or false, for some values of the identifiers. */
    private static boolean some(Frame frame, Ranges ranges, int from, Guard body, boolean wanted) {
        if (from == ranges.slots.length) {
            return body.holds(frame) == wanted;
        }
        ValueEnumeration all = Operations.elements(ranges.sets[from].value(frame));
        for (Value v = all.nextElement(); v != null; v = all.nextElement()) {
            frame.bind(ranges.slots[from], v);
            if (some(frame, ranges, from + 1, body, wanted)) {
                return true;
            }
        }
        return false;
    }

    /** Compiles a CHOOSE, which takes the element that TLC takes: the first one in the order of a normalised set. */
    private Term chosen(OpApplNode appl, Scope scope) {
        Ranges ranges = ranges(appl, scope);
        Guard body = guard(appl.getArgs()[0], inside(appl, ranges, scope));
        int slot = ranges.slots[0];
        return f -> {
            ValueEnumeration all = Operations.ordered(ranges.sets[0].value(f));
            for (Value v = all.nextElement(); v != null; v = all.nextElement()) {
                f.bind(slot, v);
                if (body.holds(f)) {
                    if (tool.isSettledChoice(v)) {
                        return v;
                    }
                    break;
                }
            }
            throw Undecided.HERE;
        };
    }

    private Term filtered(OpApplNode appl, Scope scope) {
        Ranges ranges = ranges(appl, scope);
        Guard body = guard(appl.getArgs()[0], inside(appl, ranges, scope));
        int slot = ranges.slots[0];
        return f -> {
            ValueVec found = new ValueVec();
            ValueEnumeration all = Operations.filtered(ranges.sets[0].value(f));
            for (Value v = all.nextElement(); v != null; v = all.nextElement()) {
                f.bind(slot, v);
                if (body.holds(f)) {
                    found.addElement(v);
                }
            }
            return Operations.set(found);
        };
    }

    private Term mapped(OpApplNode appl, Scope scope) {
        Ranges ranges = ranges(appl, scope);
        Term body = term(appl.getArgs()[0], inside(appl, ranges, scope));
        return f -> {
            ValueVec found = new ValueVec();
            some(f, ranges, 0, g -> {
                found.addElement(body.value(g));
                return false;
            }, true);
            return Operations.set(found);
        };
    }

    private Term function(OpApplNode appl, Scope scope) {
        Ranges ranges = ranges(appl, scope);
        if (ranges.slots.length != 1) {
            throw new Unknown("a function of several arguments");
        }
        Term body = term(appl.getArgs()[0], inside(appl, ranges, scope));
        int slot = ranges.slots[0];
        return f -> {
            Value domain = ranges.sets[0].value(f);
            ValueVec arguments = new ValueVec();
            ValueVec values = new ValueVec();
            domain.normalize();
            ValueEnumeration all = Operations.elements(domain);
            for (Value v = all.nextElement(); v != null; v = all.nextElement()) {
                f.bind(slot, v);
                arguments.addElement(v);
                values.addElement(body.value(f));
            }
            return Operations.function(domain, arguments, values);
        };
    }

    // -- truth values ------------------------------------------------------------------------------------------------

    /** Compiles an expression that is to be true or false. */
    Guard guard(SemanticNode node, Scope scope) {
        lengthen();
        int before = varying;
        int primes = primed;
        try {
            if (node instanceof OpApplNode appl) {
                int opcode = BuiltInOPs.getOpCode(appl.getOperator().getName());
                Guard guard = opcode == 0 ? appliedGuard(appl, scope) : truth(opcode, appl, scope);
                if (guard != null) {
                    return guard;
                }
            }
        } catch (Unknown e) {
            varying = before;
            primed = primes;
        }
        Term term = term(node, scope);
        return f -> Operations.truth(term.value(f));
    }

    private Guard appliedGuard(OpApplNode appl, Scope scope) {
        Body body = body(appl, scope);
        if (body != null) {
            return guardForgetting(body.arguments(), guard(body.node(), body.scope()));
        } else if (scope.of(appl.getOperator()) == null && appl.getArgs().length == 2
                && tool.meaning(appl.getOperator(), Context.Empty) instanceof MethodValue method && !arithmetic(method).isEmpty()) {
            return comparison(method, terms(appl.getArgs(), scope));
        }
        return null;
    }

    private Guard truth(int opcode, OpApplNode appl, Scope scope) {
        ExprOrOpArgNode[] args = appl.getArgs();
        switch (opcode) {
            case ToolGlobals.OPCODE_cl, ToolGlobals.OPCODE_land -> {
                Guard[] all = guards(args, scope);
                return f -> {
                    for (Guard guard : all) {
                        if (!guard.holds(f)) {
                            return false;
                        }
                    }
                    return true;
                };
            }
            case ToolGlobals.OPCODE_dl, ToolGlobals.OPCODE_lor -> {
                Guard[] all = guards(args, scope);
                return f -> {
                    for (Guard guard : all) {
                        if (guard.holds(f)) {
                            return true;
                        }
                    }
                    return false;
                };
            }
            case ToolGlobals.OPCODE_lnot -> {
                Guard guard = guard(args[0], scope);
                return f -> !guard.holds(f);
            }
            case ToolGlobals.OPCODE_implies -> {
                Guard condition = guard(args[0], scope);
                Guard guard = guard(args[1], scope);
                return f -> !condition.holds(f) || guard.holds(f);
            }
            case ToolGlobals.OPCODE_equiv -> {
                Guard left = guard(args[0], scope);
                Guard right = guard(args[1], scope);
                return f -> left.holds(f) == right.holds(f);
            }
            case ToolGlobals.OPCODE_eq, ToolGlobals.OPCODE_noteq -> {
                Term left = term(args[0], scope);
                Term right = term(args[1], scope);
                return opcode == ToolGlobals.OPCODE_eq ? f -> Operations.same(left.value(f), right.value(f))
                        : f -> !Operations.same(left.value(f), right.value(f));
            }
            case ToolGlobals.OPCODE_in, ToolGlobals.OPCODE_notin -> {
                Term element = term(args[0], scope);
                Term set = term(args[1], scope);
                return opcode == ToolGlobals.OPCODE_in ? f -> Operations.contains(set.value(f), element.value(f))
                        : f -> !Operations.contains(set.value(f), element.value(f));
            }
            case ToolGlobals.OPCODE_subseteq -> {
                Term some = term(args[0], scope);
                Term all = term(args[1], scope);
                return f -> Operations.isSubset(some.value(f), all.value(f));
            }
            case ToolGlobals.OPCODE_be, ToolGlobals.OPCODE_bf -> {
                Ranges ranges = ranges(appl, scope);
                Guard body = guard(args[0], inside(appl, ranges, scope));
                return opcode == ToolGlobals.OPCODE_be ? f -> some(f, ranges, 0, body, true) : f -> !some(f, ranges, 0, body, false);
            }
            default -> {
                return null;
            }
        }
    }

    private Guard[] guards(ExprOrOpArgNode[] nodes, Scope scope) {
        Guard[] guards = new Guard[nodes.length];
        for (int i = 0; i < guards.length; i++) {
            guards[i] = guard(nodes[i], scope);
        }
        return guards;
    }

    // -- what is left to TLC -----------------------------------------------------------------------------------------

    /**
     * The identifiers in an expression whose meaning depends on its place in the text, and whether the expression speaks of
     * steps.
     */
    private final class References {
        private final Map<SymbolNode, Meaning> found = new IdentityHashMap<>();
        private final Set<SemanticNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        private boolean steps;

        void collect(SemanticNode node, Scope scope) {
            if (node == null || !seen.add(node)) {
                return;
            }
            if (node instanceof AtNode) {
                refer(ToolGlobals.EXCEPT_AT, scope);
                return;
            } else if (node instanceof OpApplNode appl) {
                int opcode = BuiltInOPs.getOpCode(appl.getOperator().getName());
                steps |= OF_STEPS.contains(opcode);
                if (opcode == 0) {
                    refer(appl.getOperator(), scope);
                }
                for (ExprNode bound : appl.getBdedQuantBounds() == null ? new ExprNode[0] : appl.getBdedQuantBounds()) {
                    collect(bound, scope);
                }
            } else if (node instanceof OpArgNode passed) {
                refer(passed.getOp(), scope);
            } else if (node instanceof LetInNode let) {
                for (OpDefNode definition : let.getLets()) {
                    collect(definition.getBody(), scope);
                }
                collect(let.getBody(), scope);
                return;
            } else if (node instanceof SubstInNode || !(node instanceof ExprOrOpArgNode) && !(node instanceof LabelNode)) {
                throw new Unknown("an instance inside of what is left to TLC");
            }
            if (node.getChildren() != null) {
                for (SemanticNode child : node.getChildren()) {
                    collect(child, scope);
                }
            }
        }

        private void refer(SymbolNode symbol, Scope scope) {
            Meaning meaning = scope.of(symbol);
            if (meaning instanceof Passed || meaning != null && symbol.getKind() == ASTConstants.VariableDeclKind) {
                throw new Unknown("an operator or a variable that the place in the text gives a meaning");
            } else if (meaning != null) {
                found.put(symbol, meaning);
            } else if (tool.meaning(symbol, Context.Empty) instanceof OpDefNode definition) {
                collect(definition.getBody(), scope);
            }
        }
    }

    /** Returns an expression that TLC's evaluator computes, with the current values of the identifiers. */
    private Term byTlc(SemanticNode node, Scope scope) {
        References references = new References();
        references.collect(node, scope);
        SymbolNode[] symbols = references.found.keySet().toArray(SymbolNode[]::new);
        Term[] values = new Term[symbols.length];
        for (int i = 0; i < symbols.length; i++) {
            Meaning meaning = references.found.get(symbols[i]);
            if (references.steps && meaning instanceof Argument) {
                // Primed it would be another value, and TLC would get but one.
                throw new Unknown("an argument where steps are spoken of");
            }
            values[i] = meaning instanceof Argument argument ? used(argument) : slot(meaning);
        }
        primed += references.steps ? 1 : 0;
        varying++;
        return f -> {
            Context context = Context.Empty;
            for (int i = 0; i < symbols.length; i++) {
                context = context.cons(symbols[i], values[i].value(f));
            }
            return there(tool.value(node, context, f.from, f.to));
        };
    }
}
