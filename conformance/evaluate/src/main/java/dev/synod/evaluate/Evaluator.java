package dev.synod.evaluate;

import dev.synod.evaluate.Scope.Applied;
import dev.synod.evaluate.Scope.Expression;
import dev.synod.evaluate.Scope.Frame;
import dev.synod.evaluate.Scope.Known;
import dev.synod.evaluate.Scope.Local;
import dev.synod.evaluate.Scope.Meaning;
import dev.synod.spec.Binding;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.Formula.Apply;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.Module;
import dev.synod.spec.ModulePrinter;
import dev.synod.spec.Operator;
import dev.synod.spec.Origin;
import dev.synod.spec.Parameter;
import dev.synod.spec.Specification;
import dev.synod.spec.Unit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Evaluates the constant, state and action formulas of a specification, by the definitions of the language.
 *
 * <p>A rule for each operator, in the order of Specifying Systems, chapter 16, and readable beside it; none of them is there for
 * speed. Not safe for use by several threads at once.
 */
public final class Evaluator extends Semantics {
    /** The greatest number of steps of an evaluation, unless {@link #limit} sets another. */
    public static final long STEPS = 1_000_000;

    private static final String LEVEL = "TLCGet(\"level\")";

    private final Specification specification;
    private final Map<String, Value> constants;
    private final StandardOperators standard;
    private final Scope root;
    private final Choices choices = new Choices();
    private final Map<List<String>, Optional<Specification.Meaning>> meanings = new HashMap<>();
    private final Map<String, Map<Formula, Boolean>> speaking = new HashMap<>();
    /** The names of quantifiers that an operator gets for parameters of the same names. */
    private final Map<String, Map<Formula, Set<String>>> passed = new HashMap<>();
    private final Map<Unit, Boolean> recursive = new IdentityHashMap<>();
    /** The applications of recursive operators that this evaluation has come to. */
    private final Map<Application, Expression> applications = new HashMap<>();
    /** Units in whose place a configuration puts definitions. */
    private final Map<Unit, String> replaced = new IdentityHashMap<>();
    private final Map<Unit, Value> assigned = new IdentityHashMap<>();
    private final Map<String, List<String>> variablesByModule = new HashMap<>();
    private int searchedFrames;

    private Moment moment = Moment.NONE;
    /** The behaviour on which temporal formulas are evaluated; null if there is none. */
    private Lasso lasso;
    private long steps;
    private long most = STEPS;
    private boolean evaluating;
    /** How often something was read that depends on a state. */
    private long reads;
    /** The operator without which no disjunct is to be looked at; null for all. */
    private String only;
    /** The values that the parameters of that operator are to have, by names. */
    private Map<String, Value> arguments = Map.of();
    private List<Value> witnesses = List.of();
    /** The variables of the specification. */
    private Collection<String> variables = List.of();
    /** The place of which {@link #explained} tells, and what was found there; null for none. */
    private String place;
    private String seen;

    /**
     * Makes an evaluator.
     *
     * @param constants the values of the constants, and of definitions in whose place a value is put
     */
    public Evaluator(Specification specification, Map<String, Value> constants) {
        this(specification, constants, StandardOperators.DEFINED);
    }

    /** Creates an evaluator with other rules for the standard modules, for tests. */
    public Evaluator(Specification specification, Map<String, Value> constants, StandardOperators standard) {
        this.specification = specification;
        this.constants = Map.copyOf(constants);
        this.standard = standard;
        this.root = Scope.of(specification.root(), new Frame(null, null));
    }

    /**
     * Puts a definition in the place of a name, as a configuration does with {@code Limit <- Two}.
     *
     * @param module     a module that knows the name
     * @param name       a constant or a definition
     * @param definition a definition of the specification's module, with as many parameters
     */
    public void replace(String module, String name, String definition) {
        specification.find(module, name).ifPresent(m -> replaced.put(m.unit(), definition));
    }

    /** Puts a value in the place of a definition that a module knows, as a configuration does with {@code Limit = [Module]2}. */
    public void assign(String module, String name, Value value) {
        specification.find(module, name).ifPresent(m -> assigned.put(m.unit(), value));
    }

    /**
     * Fixes what the language leaves open, as a model checker does: CHOOSE takes the candidate that a function selects, and CASE takes its
     * first arm whose condition is true. Call it before the first evaluation.
     *
     * @param choice selects one of several values, whatever their order
     */
    public void choose(Function<List<Value>, Value> choice) {
        choices.fix(choice);
    }

    /** Sets the greatest number of steps of an evaluation; an expression that needs more has no value. */
    public void limit(long steps) {
        most = steps;
    }

    /**
     * Returns the value of a definition without parameters.
     *
     * @param now  the values of the variables; null for a constant
     * @param next their values after the step; null if there is no step
     * @throws Undetermined if it has none
     */
    public Value value(String definition, Map<String, Value> now, Map<String, Value> next) {
        return value(named(definition), now, next);
    }

    /** Returns the value of an expression of the specification's module; as the other. */
    public Value value(Formula expression, Map<String, Value> now, Map<String, Value> next) {
        return begun(now, next, () -> SetValue.enumerated(settled(expression, root)));
    }

    /**
     * Returns all values that a definition without parameters may have, as CHOOSE takes one or another. As {@link #value}.
     */
    public List<Value> possible(String definition, Map<String, Value> now, Map<String, Value> next) {
        return possible(named(definition), now, next);
    }

    /** Returns all values that an expression of the specification's module may have; as the other. */
    public List<Value> possible(Formula expression, Map<String, Value> now, Map<String, Value> next) {
        return begun(now, next, () -> choices.all(() -> SetValue.enumerated(value(expression, root))));
    }

    /** Returns whether a definition without parameters is true; as {@link #value}. */
    public Truth truth(String definition, Map<String, Value> now, Map<String, Value> next) {
        return truth(named(definition), null, List.of(), now, next);
    }

    /**
     * Returns whether a formula of the specification's module is true.
     *
     * @param only a name: of a disjunction in which it is applied, only the disjuncts count in which it is; null for all
     * @param witnesses values that {@code \E} may need: they are tried before all others, and where there are too many others
     * @param now  the values of the variables
     * @param next their values after the step; null if there is no step
     */
    public Truth truth(Formula formula, String only, List<Value> witnesses, Map<String, Value> now, Map<String, Value> next) {
        try {
            return begun(now, next, () -> {
                this.only = only;
                this.witnesses = witnesses;
                return truth(formula, root);
            });
        } catch (Undetermined e) {
            return Truth.open(e);
        }
    }

    /**
     * Returns whether a definition without parameters, which may be temporal, is true of an infinite behaviour.
     *
     * @param states     the first states of the behaviour
     * @param loop       the index of the state that follows the last one
     * @param safetyOnly whether fairness, {@code <>} and {@code ~>} count as true, to judge a prefix that may still go on
     */
    public Truth truth(String definition, List<Map<String, Value>> states, int loop, boolean safetyOnly) {
        lasso = new Lasso(this, states, loop, safetyOnly);
        try {
            return begun(states.get(0), null, () -> at(lasso.first(), () -> truth(named(definition), root)));
        } catch (Undetermined e) {
            return Truth.open(e);
        } finally {
            lasso = null;
        }
    }

    /** Returns whether an action, or the action A of a specification with the conjunct {@code [][A]_v}, allows a step from a state. */
    public Truth enabled(String definition, Map<String, Value> now) {
        try {
            return begun(now, null, () -> {
                Expression action = NextAction.in(this, named(definition), root);
                return truth(new Apply(Builtin.ENABLED, List.of(action == null ? named(definition) : action.formula), Origin.NONE),
                        action == null ? root : action.scope);
            });
        } catch (Undetermined e) {
            return Truth.open(e);
        }
    }

    /**
     * Returns whether a formula is true of some step whose second state is known in part.
     *
     * @param only      as in {@link #truth}
     * @param arguments the values that the parameters of that operator have in the step, by names; those that are not there may
     *                  have any
     * @param now       the values of the variables
     * @param known     the values of some variables after the step
     */
    public Truth leads(Formula formula, String only, Map<String, Value> arguments, Map<String, Value> now, Map<String, Value> known) {
        try {
            return begun(now, null, () -> {
                this.only = only;
                this.arguments = arguments;
                witnesses = List.copyOf(arguments.values());
                if (!arguments.isEmpty() && !speaksOf(formula, only, root.module)) {
                    return Truth.open(Undetermined.notFound("which part of the formula has arguments of " + only));
                }
                return new Search(this, variables, List.of(new Search.Part(formula, root, false, now)))
                        .some(new HashMap<>(known));
            });
        } catch (Undetermined e) {
            return Truth.open(e);
        }
    }

    /**
     * Returns what a part of a formula comes to in the step that {@link #leads} finds, with the values in it.
     *
     * @param at where the part stands, as {@link Origin#toString} has it
     * @return empty if it is not needed for the step
     */
    public String explained(Formula formula, String only, Map<String, Value> arguments, Map<String, Value> now,
            Map<String, Value> known, String at) {
        place = at;
        seen = "";
        try {
            leads(formula, only, arguments, now, known);
            return seen;
        } finally {
            place = null;
        }
    }

    /**
     * Returns what is false in a formula that is: of the ways to make it true, the conjunct that refutes the one that comes
     * farthest, with the values in it.
     */
    public String refutation(Formula formula, String only, Map<String, Value> now, Map<String, Value> next) {
        try {
            return begun(now, next, () -> {
                this.only = only;
                return refuted(formula, root).text(this);
            });
        } catch (Undetermined e) {
            return ModulePrinter.print(formula);
        }
    }

    /** Returns where the part stands that {@link #refutation} names. */
    public Origin refutedAt(Formula formula, Map<String, Value> now, Map<String, Value> next) {
        try {
            return begun(now, next, () -> refuted(formula, root).part.origin());
        } catch (Undetermined e) {
            return formula.origin();
        }
    }

    /** A part of a formula that is false, and how many conjuncts before it are not. */
    private record Refuted(int before, Formula part, Scope scope, Moment moment) {
        String text(Evaluator evaluator) {
            return ModulePrinter.print(part).strip() + " (" + part.origin() + ")"
                    + evaluator.at(moment, () -> evaluator.operands(part, scope));
        }
    }

    /** Returns the values of a formula's operands, for messages. */
    private String operands(Formula f, Scope s) {
        List<String> values = new ArrayList<>();
        if (f instanceof Apply a && a.arguments().size() <= 2 && a.operator() != Builtin.PRIME && a.operator() != Builtin.NOT
                && a.operator() != Builtin.IMPLIES) {
            for (Formula argument : a.arguments()) {
                try {
                    values.add(SetValue.enumerated(settled(argument, s)).toString());
                } catch (Undetermined e) {
                    values.add(e.toString());
                }
            }
        }
        return values.isEmpty() ? "" : " of " + String.join(" and ", values);
    }

    private Refuted refuted(Formula f, Scope s) {
        Refuted[] farthest = {null};
        Function<Refuted, Truth> tried = r -> {
            farthest[0] = farthest[0] == null || r.before > farthest[0].before ? r : farthest[0];
            return Truth.FALSE;
        };
        if (f instanceof Apply a && a.operator() == Builtin.AND) {
            int before = 0;
            for (Formula conjunct : a.arguments()) {
                if (truth(conjunct, s).isFalse()) {
                    Refuted inner = refuted(conjunct, s);
                    return new Refuted(before + inner.before, inner.part, inner.scope, inner.moment);
                }
                before++;
            }
        } else if (f instanceof Apply a && a.operator() == Builtin.OR) {
            counting(a.arguments(), s).forEach(d -> tried.apply(refuted(d, s)));
        } else if (f instanceof Formula.Bind b && b.binder() == Binder.EXISTS) {
            quantified(b, s, inner -> tried.apply(refuted(b.body(), inner)));
        } else if (f instanceof Formula.Let let) {
            return refuted(let.body(), defined(let, s));
        } else if (f instanceof Apply a && !(a.operator() instanceof Builtin) && meaning(a, s) instanceof Expression e) {
            only = a.operator().symbol().equals(only) ? null : only;
            return refuted(e.formula, e.scope);
        }
        return farthest[0] != null ? farthest[0] : new Refuted(0, f, s, moment);
    }

    private Formula named(String definition) {
        return new Apply(new Operator.Defined(definition), List.of(), Origin.NONE);
    }

    private <T> T begun(Map<String, Value> now, Map<String, Value> next, Supplier<T> evaluation) {
        steps = 0;
        evaluating = true;
        only = null;
        arguments = Map.of();
        witnesses = List.of();
        variables = now == null ? List.of() : now.keySet().stream().filter(name -> !name.equals(LEVEL)).toList();
        moment = new Moment(now, next);
        applications.clear();
        try {
            return evaluation.get();
        } catch (TooLong e) {
            throw tooLong();
        } catch (StackOverflowError e) {
            throw Undetermined.notFound("an expression that is nested too deep");
        } finally {
            moment = Moment.NONE;
            evaluating = false;
            steps = 0;
        }
    }

    private void step() {
        if (++steps > most && evaluating) {
            throw new TooLong();
        } else if (steps > most) {
            // A value that was returned before all of it was known is asked for the rest.
            throw tooLong();
        }
    }

    private static Undetermined tooLong() {
        return Undetermined.notFound("an expression that takes too long");
    }

    /** Ends the whole evaluation: its parts could only be taken for open, one after the other. */
    private static final class TooLong extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooLong() {
            super(null, null, false, false);
        }
    }

    // Truth

    /**
     * Returns whether a formula is true; never throws {@link Undetermined}, since a formula around this one may be true whatever
     * this one is.
     */
    @Override
    Truth truth(Formula formula, Scope scope) {
        try {
            step();
            boolean asked = place != null && place.equals(formula.origin().toString());
            seen = asked ? "" : seen;
            Truth truth = truthOf(formula, scope);
            if (asked && seen.isEmpty()) {
                // Of several that begin there it is the innermost.
                seen = truth + operands(formula, scope);
            }
            return truth;
        } catch (Undetermined e) {
            return Truth.open(e.at(formula.origin()));
        }
    }

    private Truth truthOf(Formula f, Scope s) {
        if (f instanceof Apply a && a.operator() instanceof Builtin operator) {
            Truth truth = predicate(operator, a.arguments(), s);
            return truth != null ? truth : bool(settled(f, s));
        } else if (f instanceof Apply a) {
            Truth asked = a.operator().symbol().equals(only) ? hasArguments(a, s) : Truth.TRUE;
            return asked.and(() -> within(a, s, meaning -> meaning instanceof Expression e ? truth(e) : bool(((Known) meaning).value())));
        } else if (f instanceof Formula.Bind b && (b.binder() == Binder.FOR_ALL || b.binder() == Binder.EXISTS)) {
            boolean exists = b.binder() == Binder.EXISTS;
            List<Value> before = witnesses;
            witnesses = exists ? witnesses : List.of();
            Truth found = quantified(b, s, inner -> exists ? truth(b.body(), inner) : truth(b.body(), inner).not());
            witnesses = before;
            return exists ? found : found.not();
        } else if (f instanceof Formula.Let let) {
            return truth(let.body(), defined(let, s));
        } else if (f instanceof Formula.Label label && label.body() instanceof Formula body) {
            return truth(body, s);
        } else if (f instanceof Formula.Subexpression part && part.parts().isEmpty()) {
            return truth(part.meaning(), s);
        } else if (f instanceof Formula.Case c) {
            return chosen(c, s, (value, inner) -> truth(value, inner), (a, b) -> Truth.of(a.open() == null && a == b), truths -> {
                truths.forEach(Truth::known);
                return bool(choices.choose(List.of(Value.of(true), Value.of(false))));
            });
        }
        return bool(settled(f, s));
    }

    /** Applies a function to the meaning of an application; within the operator that is asked for, everything counts. */
    @Override
    <T> T within(Apply a, Scope s, Function<Meaning, T> use) {
        String before = only;
        only = a.operator().symbol().equals(only) ? null : only;
        try {
            return use.apply(meaning(a, s));
        } finally {
            only = before;
        }
    }

    /** Returns whether an application of the operator that is asked for has the arguments that are asked for. */
    private Truth hasArguments(Apply a, Scope s) {
        List<String> parameters = parameters(a, s.module);
        Truth all = Truth.TRUE;
        for (Map.Entry<String, Value> asked : arguments.entrySet()) {
            int i = parameters.indexOf(asked.getKey()) + a.arguments().size() - parameters.size();
            all = all.and(() -> {
                if (parameters.contains(asked.getKey())) {
                    return whole(() -> relation(() -> Equality.same(value(a.arguments().get(i), s), asked.getValue())));
                }
                return s.find(asked.getKey()) instanceof Known known ? Equality.same(known.value(), asked.getValue())
                        : Truth.open(Undetermined.notFound("what " + asked.getKey() + " of " + only + " is"));
            });
        }
        return all;
    }

    private static Truth bool(Value value) {
        return value instanceof Value.Bool b ? Truth.of(b.value())
                : Truth.open(Undetermined.unspecified("whether " + Equality.kind(value) + " is true"));
    }

    /** Returns whether it is true; null if the operator makes no predicate. */
    private Truth predicate(Builtin operator, List<Formula> a, Scope s) {
        return switch (operator) {
            case TRUE -> Truth.TRUE;
            case FALSE -> Truth.FALSE;
            // 16.1.3, the operators of propositional logic.
            case AND -> all(a, s);
            case OR -> some(a, s);
            case NOT -> whole(() -> truth(a.get(0), s)).not();
            case IMPLIES -> whole(() -> truth(a.get(0), s)).not().or(() -> truth(a.get(1), s));
            case EQUIVALENT -> {
                Truth left = whole(() -> truth(a.get(0), s));
                Truth right = whole(() -> truth(a.get(1), s));
                yield left.open() != null ? left : right.open() != null ? right : Truth.of(left == right);
            }
            // 16.1.2 and 16.1.6, equality and sets.
            case EQUAL -> relation(() -> Equality.same(value(a.get(0), s), value(a.get(1), s)));
            case UNEQUAL -> relation(() -> Equality.same(value(a.get(0), s), value(a.get(1), s))).not();
            case IN -> relation(() -> in(value(a.get(0), s), value(a.get(1), s)));
            case NOT_IN -> relation(() -> in(value(a.get(0), s), value(a.get(1), s))).not();
            case SUBSET_OF -> relation(() -> SetValue.Subsets.within(set(a.get(0), s), set(a.get(1), s)));
            // 16.1.4, IF: both arms count where the condition is open.
            case IF -> {
                Truth condition = whole(() -> truth(a.get(0), s));
                if (condition.open() == null) {
                    yield truth(a.get(condition.isTrue() ? 1 : 2), s);
                }
                Truth left = truth(a.get(1), s);
                yield left.open() == null && isTruthValue(a.get(0)) && left == truth(a.get(2), s) ? left : condition;
            }
            // 16.2.3, actions.
            case UNCHANGED -> relation(() -> Equality.same(value(a.get(0), s), primed(() -> value(a.get(0), s))));
            case PRIME -> primed(() -> truth(a.get(0), s));
            case BOX_ACTION -> truth(a.get(0), s).or(() -> predicate(Builtin.UNCHANGED, a.subList(1, 2), s));
            case ANGLE_ACTION -> truth(a.get(0), s).and(() -> predicate(Builtin.UNCHANGED, a.subList(1, 2), s).not());
            case ENABLED -> reaching(s, List.of(new Search.Part(a.get(0), s, false, moment.now())));
            case COMPOSITION -> reaching(s, List.of(new Search.Part(a.get(0), s, false, moment.now()),
                    new Search.Part(a.get(1), s, true, moment.next())));
            case ALWAYS, EVENTUALLY, LEADS_TO, GUARANTEES, WEAK_FAIRNESS, STRONG_FAIRNESS -> {
                if (lasso == null) {
                    throw Undetermined.notFound("a temporal formula");
                }
                reads++;
                yield lasso.truth(operator, a, s, moment);
            }
            default -> null;
        };
    }

    /** Returns whether there is a state with which actions are true that stand in a scope. */
    private Truth reaching(Scope s, List<Search.Part> parts) {
        if (s.frame.around != null && !Search.renames(this, declared(s.module), s)) {
            // 17.8: what is substituted for a variable is not substituted for it in the state that is looked for.
            s.frame.key = s.frame.key == null ? "#" + searchedFrames++ + "!" : s.frame.key;
            List<String> own = declared(s.module).stream().map(s.frame.key::concat).toList();
            return whole(() -> new Search(this, own, parts).some(new HashMap<>(Map.of(s.frame.key, Value.of(true)))));
        }
        return whole(() -> new Search(this, variables, parts).some(new HashMap<>()));
    }

    /** Returns the variables that a module declares or extends. */
    private List<String> declared(String module) {
        Module found = specification.modules().get(module);
        if (found == null) {
            throw Undetermined.notFound("the variables of a module within another");
        }
        return Stream.concat(found.units(Unit.Declaration.class).filter(d -> d.declaration() == Operator.Declaration.VARIABLE)
                .map(d -> d.parameter().name()), found.extendedModules().stream().flatMap(m -> declared(m).stream())).distinct().toList();
    }

    private Truth all(List<Formula> conjuncts, Scope s) {
        Truth all = Truth.TRUE;
        for (Formula conjunct : conjuncts) {
            all = all.and(() -> truth(conjunct, s));
            if (all.isFalse()) {
                return all;
            }
        }
        return all;
    }

    private Truth some(List<Formula> disjuncts, Scope s) {
        Truth some = Truth.FALSE;
        for (Formula disjunct : counting(disjuncts, s)) {
            some = some.or(() -> truth(disjunct, s));
            if (some.isTrue()) {
                return some;
            }
        }
        return some;
    }

    /** Returns the disjuncts that apply the operator that is asked for; all, if none does. */
    @Override
    List<Formula> counting(List<Formula> disjuncts, Scope s) {
        if (only == null) {
            return disjuncts;
        }
        List<Formula> counting = disjuncts.stream().filter(d -> speaksOf(d, only, s.module)).toList();
        return counting.isEmpty() ? disjuncts : counting;
    }

    private boolean speaksOf(Formula formula, String operator, String module) {
        return speaking.computeIfAbsent(operator, o -> new IdentityHashMap<>())
                .computeIfAbsent(formula, f -> speaksOf(f, operator, module, new HashSet<>()));
    }

    private boolean speaksOf(Formula formula, String operator, String module, Set<List<String>> seen) {
        return formula.all().anyMatch(part -> part instanceof Apply a && (a.operator().symbol().equals(operator)
                || a.operator() instanceof Operator.Defined d && seen.add(List.of(module, d.name()))
                        && find(module, d.name()).filter(m -> m.unit() instanceof Unit.OperatorDefinition)
                                .map(m -> speaksOf(((Unit.OperatorDefinition) m.unit()).body(), operator, m.module(), seen))
                                .orElse(false)));
    }

    /** Returns a relation between values, which must hold, or not, whatever CHOOSE takes in them. */
    private Truth relation(Supplier<Truth> relation) {
        return whole(() -> choices.whatever(relation, (a, b) -> Truth.of(a == b)));
    }

    /** Evaluates an expression as a whole, without the restriction to the operator that is asked for. */
    @Override
    <T> T whole(Supplier<T> expression) {
        String before = only;
        only = null;
        try {
            return expression.get();
        } finally {
            only = before;
        }
    }

    private static Truth in(Value element, Value set) {
        return StandardOperators.set(set).contains(element);
    }

    /**
     * Returns a quantifier's patterns, in which a name that goes to the operator that is asked for has the given value; or none, if
     * that is not in its set.
     */
    private List<Pattern> asked(Formula.Bind f, Scope s) {
        Set<String> passed = this.passed.computeIfAbsent(only, o -> new IdentityHashMap<>())
                .computeIfAbsent(f, b -> arguments.keySet().stream().filter(name -> isPassed(f.body(), name, s.module))
                        .collect(Collectors.toSet()));
        return patterns(f.bindings(), s).stream().map(pattern -> {
            Value asked = pattern.tuple || pattern.set == null || !passed.contains(pattern.names.get(0)) ? null
                    : arguments.get(pattern.names.get(0));
            Truth in = asked == null ? null : pattern.set.contains(asked);
            return in == null || in.open() != null ? pattern
                    : new Pattern(pattern.names, false, SetValue.Finite.of(in.isTrue() ? List.of(asked) : List.of()));
        }).toList();
    }

    /** Returns whether the operator that is asked for, wherever it is applied, gets a name for its parameter of that name. */
    private boolean isPassed(Formula body, String name, String module) {
        List<Apply> applied = body.all().filter(Apply.class::isInstance).map(Apply.class::cast)
                .filter(a -> !(a.operator() instanceof Builtin)).toList();
        return applied.stream().anyMatch(a -> a.operator().symbol().equals(only)) && applied.stream().allMatch(a -> {
            if (!a.operator().symbol().equals(only)) {
                return !speaksOf(new Apply(a.operator(), List.of(), Origin.NONE), only, module, new HashSet<>());
            }
            List<String> parameters = parameters(a, module);
            int i = parameters.indexOf(name);
            return i >= 0 && a.arguments().get(i + a.arguments().size() - parameters.size()) instanceof Apply argument
                    && argument.operator().equals(new Operator.Bound(name));
        });
    }

    /** Returns the parameters of the operator that is applied, without those of an instance, which come before them. */
    private List<String> parameters(Apply a, String module) {
        return find(module, a.operator().symbol()).map(Specification.Meaning::unit).filter(Unit.OperatorDefinition.class::isInstance)
                .map(u -> ((Unit.OperatorDefinition) u).parameters().stream().map(Parameter::name).toList()).orElse(List.of());
    }

    /** Returns whether something is true for some values of the names that a quantifier binds. */
    @Override
    Truth quantified(Formula.Bind f, Scope s, Function<Scope, Truth> property) {
        boolean asked = f.binder() == Binder.EXISTS && only != null && !arguments.isEmpty();
        return quantified(asked ? asked(f, s) : patterns(f.bindings(), s), 0, s, property);
    }

    private Truth quantified(List<Pattern> patterns, int i, Scope s, Function<Scope, Truth> property) {
        if (i == patterns.size()) {
            return property.apply(s);
        }
        Pattern pattern = patterns.get(i);
        for (Value witness : witnesses) {
            if ((pattern.set == null || pattern.set.contains(witness).isTrue())
                    && with(pattern, witness, patterns, i, s, property).isTrue()) {
                return Truth.TRUE;
            }
        }
        Truth some = Truth.FALSE;
        List<Value> values;
        try {
            values = pattern.set == null ? null : pattern.set.elements();
        } catch (Undetermined e) {
            values = null;
            some = Truth.open(e);
        }
        if (values == null) {
            // One is enough; and it is mostly one of those that the states have.
            some = some.open() != null ? some : Truth.open(Undetermined.notFound("an unbounded quantifier"));
            values = moment.values().stream().filter(v -> pattern.set == null || pattern.set.contains(v).isTrue()).toList();
        }
        for (Value value : values) {
            some = some.or(() -> with(pattern, value, patterns, i, s, property));
            if (some.isTrue()) {
                return some;
            }
        }
        return some;
    }

    private Truth with(Pattern pattern, Value value, List<Pattern> patterns, int i, Scope s, Function<Scope, Truth> property) {
        try {
            Scope bound = pattern.bind(value, s);
            return bound == null ? Truth.FALSE : quantified(patterns, i + 1, bound, property);
        } catch (Undetermined e) {
            return Truth.open(e);
        }
    }

    /** A name, or a tuple of names, and the set of what it stands for; null for everything. */
    private record Pattern(List<String> names, boolean tuple, SetValue set) {
        /** Returns the scope in which the names stand for a value, or null if it is no such tuple. */
        Scope bind(Value value, Scope s) {
            if (!tuple) {
                return s.with(names.get(0), value);
            }
            List<Value> components = StandardOperators.function(value).components();
            if (components == null || components.size() != names.size()) {
                return null;
            }
            Scope bound = s;
            for (int i = 0; i < names.size(); i++) {
                bound = bound.with(names.get(i), components.get(i));
            }
            return bound;
        }
    }

    private List<Pattern> patterns(List<Binding> bindings, Scope s) {
        List<Pattern> patterns = new ArrayList<>();
        for (Binding binding : bindings) {
            SetValue set = binding.set().map(f -> StandardOperators.set(settled(f, s))).orElse(null);
            if (binding.tuple()) {
                patterns.add(new Pattern(binding.names(), true, set));
            } else {
                binding.names().forEach(name -> patterns.add(new Pattern(List.of(name), false, set)));
            }
        }
        return patterns;
    }

    /** Returns the scopes for all values of the names, each with the one argument that they come from. */
    private Map<Value, Scope> scopes(List<Pattern> patterns, Scope s) {
        Map<Value, Scope> scopes = new LinkedHashMap<>();
        for (Value argument : domain(patterns).elements()) {
            scopes.put(argument, bound(patterns, argument, s));
        }
        return scopes;
    }

    private static SetValue domain(List<Pattern> patterns) {
        return patterns.size() == 1 ? patterns.get(0).set
                : SetValue.Components.product(patterns.stream().map(Pattern::set).toList());
    }

    private static Scope bound(List<Pattern> patterns, Value argument, Scope s) {
        List<Value> values = patterns.size() == 1 ? List.of(argument) : StandardOperators.function(argument).components();
        Scope bound = s;
        for (int i = 0; i < patterns.size(); i++) {
            bound = patterns.get(i).bind(values.get(i), bound);
            if (bound == null) {
                throw Undetermined.unspecified("a value that does not match the tuple of bound names");
            }
        }
        return bound;
    }

    // Values

    /** Returns the value of an expression, whatever CHOOSE takes in it. */
    @Override
    Value settled(Formula f, Scope s) {
        return whole(() -> choices.whatever(() -> value(f, s), Equality::same));
    }

    private Value value(Formula formula, Scope scope) {
        try {
            step();
            return valueOf(formula, scope);
        } catch (Undetermined e) {
            throw e.at(formula.origin());
        }
    }

    private SetValue set(Formula formula, Scope s) {
        return StandardOperators.set(value(formula, s));
    }

    private Value valueOf(Formula f, Scope s) {
        if (f instanceof Formula.Numeral n) {
            return new Value.Int(n.value());
        } else if (f instanceof Formula.Text text) {
            return Value.of(text.value());
        } else if (f instanceof Apply a && a.operator() instanceof Builtin operator) {
            return builtin(operator, a, s);
        } else if (f instanceof Apply a) {
            Meaning meaning = meaning(a, s);
            return meaning instanceof Expression e ? value(e) : ((Known) meaning).value();
        } else if (f instanceof Formula.Bind b) {
            return bind(b, s);
        } else if (f instanceof Formula.FunctionApply a) {
            // 16.1.7, functions.
            return StandardOperators.function(value(a.function(), s)).apply(value(a.argument(), s));
        } else if (f instanceof Formula.Except e) {
            long read = reads;
            Value value = value(e.function(), s);
            Formula old = e.function();
            for (Formula.Update update : e.updates()) {
                value = changed(value, old, read, update, 0, s);
                old = new Formula.Except(old, List.of(update), e.origin());
            }
            return value;
        } else if (f instanceof Formula.At) {
            return value((Expression) s.find("@"));
        } else if (f instanceof Formula.RecordValue r) {
            // 16.1.8, records.
            Map<String, Value> fields = new LinkedHashMap<>();
            r.fields().forEach(field -> fields.put(field.name(), value(field.value(), s)));
            return Value.record(fields);
        } else if (f instanceof Formula.RecordSet r) {
            Map<Value, SetValue> fields = new LinkedHashMap<>();
            r.fields().forEach(field -> fields.put(Value.of(field.name()), set(field.value(), s)));
            return new SetValue.Components(fields);
        } else if (f instanceof Formula.Select select) {
            return StandardOperators.function(value(select.record(), s)).apply(Value.of(select.field()));
        } else if (f instanceof Formula.Case c) {
            return chosen(c, s, this::value, Equality::same, choices::choose);
        } else if (f instanceof Formula.Let let) {
            return value(let.body(), defined(let, s));
        } else if (f instanceof Formula.Label label && label.body() instanceof Formula body) {
            return value(body, s);
        } else if (f instanceof Formula.Subexpression part && part.parts().isEmpty()) {
            return value(part.meaning(), s);
        }
        throw Undetermined.notFound("an expression of this kind (" + f.getClass().getSimpleName() + ")");
    }

    private Value builtin(Builtin operator, Apply f, Scope s) {
        List<Formula> a = f.arguments();
        return switch (operator) {
            case BOOLEAN -> Value.set(List.of(Value.of(true), Value.of(false)));
            case STRING -> SetValue.Strings.STRING;
            // 16.1.6, sets.
            case SET -> Value.set(a.stream().map(e -> value(e, s)).toList());
            case CUP -> union(List.of(set(a.get(0), s), set(a.get(1), s)));
            case CAP -> {
                SetValue left = set(a.get(0), s);
                SetValue right = set(a.get(1), s);
                yield left.isFinite().isTrue() ? filtered(left, right::contains) : filtered(right, left::contains);
            }
            case DIFFERENCE -> {
                SetValue right = set(a.get(1), s);
                yield filtered(set(a.get(0), s), e -> right.contains(e).not());
            }
            case SUBSETS -> new SetValue.Subsets(set(a.get(0), s));
            case UNION -> union(set(a.get(0), s).elements().stream().map(StandardOperators::set).toList());
            // 16.1.7 and 16.1.9, functions and tuples.
            case DOMAIN -> StandardOperators.function(value(a.get(0), s)).domain();
            case FUNCTIONS -> new SetValue.Functions(set(a.get(0), s), set(a.get(1), s));
            case TUPLE -> Value.tuple(a.stream().map(e -> value(e, s)).toList());
            case PRODUCT -> SetValue.Components.product(a.stream().map(e -> set(e, s)).toList());
            // 16.1.4, IF.
            case IF -> {
                Truth condition = truth(a.get(0), s);
                if (condition.open() == null) {
                    yield value(a.get(condition.isTrue() ? 1 : 2), s);
                }
                Value left = value(a.get(1), s);
                if (isTruthValue(a.get(0)) && Equality.same(left, value(a.get(2), s)).isTrue()) {
                    yield left;
                }
                throw condition.open();
            }
            case PRIME -> primed(() -> value(a.get(0), s));
            default -> Value.of(truth(f, s).known());
        };
    }

    private static Value union(List<SetValue> sets) {
        return SetValue.enumerated(new SetValue.Union(sets));
    }

    private static Value filtered(SetValue set, Function<Value, Truth> property) {
        return SetValue.enumerated(new SetValue.Filter(set, property));
    }

    private Value bind(Formula.Bind f, Scope s) {
        switch (f.binder()) {
            case CHOOSE: {
                Pattern pattern = patterns(f.bindings(), s).get(0);
                if (pattern.set == null) {
                    throw Undetermined.unspecified("an unbounded CHOOSE");
                }
                List<Value> values = pattern.set.elements().stream().filter(v -> {
                    Scope bound = pattern.bind(v, s);
                    return bound != null && truth(f.body(), bound).known();
                }).toList();
                if (values.isEmpty()) {
                    throw Undetermined.unspecified("CHOOSE where nothing satisfies the condition");
                }
                return values.size() == 1 ? values.get(0) : choices.choose(values);
            }
            case FILTER: {
                Pattern pattern = patterns(f.bindings(), s).get(0);
                return ofThisMoment(filtered(pattern.set, law(v -> {
                    Scope bound = pattern.bind(v, s);
                    return bound == null ? Truth.FALSE : truth(f.body(), bound);
                })));
            }
            case IMAGE:
                return Value.set(scopes(patterns(f.bindings(), s), s).values().stream().map(bound -> value(f.body(), bound))
                        .toList());
            case FUNCTION: {
                List<Pattern> patterns = patterns(f.bindings(), s);
                return ofThisMoment(SetValue.enumerated(
                        new FunctionValue.Law(domain(patterns), law(v -> value(f.body(), bound(patterns, v, s))))));
            }
            case FOR_ALL, EXISTS:
                return Value.of(truth(f, s).known());
            default:
                throw Undetermined.notFound("a temporal formula");
        }
    }

    /** Returns a law that is evaluated later but still speaks of the present states. */
    private <T> Function<Value, T> law(Function<Value, T> law) {
        Moment here = moment;
        return value -> at(here, () -> law.apply(value));
    }

    /** Counts a value that still holds its {@link #law} as a read of the states, since the law may read them later. */
    private Value ofThisMoment(Value value) {
        reads += value instanceof SetValue.Finite || value instanceof FunctionValue.Table ? 0 : 1;
        return value;
    }

    @Override
    <T> T primed(Supplier<T> expression) {
        return at(moment.primed(), expression);
    }

    @Override
    <T> T at(Moment other, Supplier<T> expression) {
        Moment here = moment;
        moment = other;
        try {
            return expression.get();
        } finally {
            moment = here;
        }
    }

    /**
     * Returns a function with one update: {@code [f EXCEPT ![x] = e]} is {@code [y \in DOMAIN f |-> IF y = x THEN e ELSE f[y]]},
     * where @ in e is the expression f[x], which has another value under a prime.
     *
     * @param old  the expression whose value is changed
     * @param read the number of reads of the state before that was evaluated
     */
    private Value changed(Value value, Formula old, long read, Formula.Update update, int depth, Scope s) {
        if (depth == update.path().size()) {
            Expression at = new Expression(old, s);
            keep(at, read);
            at.value = value;
            return value(update.value(), s.with("@", at));
        }
        Formula part = new Formula.FunctionApply(old, List.of(update.path().get(depth)), update.origin());
        FunctionValue function = StandardOperators.function(value);
        Value place = SetValue.enumerated(value(update.path().get(depth), s));
        if (function instanceof FunctionValue.Table table && table.entries().containsKey(place)) {
            Map<Value, Value> entries = new LinkedHashMap<>(table.entries());
            entries.put(place, SetValue.enumerated(changed(entries.get(place), part, read, update, depth + 1, s)));
            return FunctionValue.table(entries);
        }
        Function<Value, Value> law = law(v -> Equality.same(v, place).known()
                ? changed(function.apply(v), part, read, update, depth + 1, s) : function.apply(v));
        return ofThisMoment(SetValue.enumerated(new FunctionValue.Law(function.domain(), law)));
    }

    /**
     * Returns the value of CASE: {@code CASE p -> e [] q -> f} is {@code CHOOSE v : (p /\ v = e) \/ (q /\ v = f)}, 16.1.4. So of
     * several arms whose conditions are true any may be taken, and always the same one of the same values.
     *
     * @param choose takes one of several values
     */
    private <T> T chosen(Formula.Case f, Scope s, BiFunction<Formula, Scope, T> evaluate, BiFunction<T, T, Truth> same,
            Function<List<T>, T> choose) {
        boolean some = false;
        Undetermined open = null;
        List<T> values = new ArrayList<>();
        for (Formula.Arm arm : f.arms()) {
            Truth condition = arm.condition().isPresent() ? whole(() -> truth(arm.condition().get(), s))
                    : some ? Truth.FALSE : open != null ? Truth.open(open) : Truth.TRUE;
            if (choices.isFixed() && condition.known()) {
                return evaluate.apply(arm.value(), s);
            }
            some |= condition.isTrue();
            open = open == null ? condition.open() : open;
            if (!condition.isFalse()) {
                T value = evaluate.apply(arm.value(), s);
                if (values.stream().noneMatch(v -> same.apply(v, value).isTrue())) {
                    values.add(value);
                }
            }
        }
        if (values.isEmpty() || !some && f.arms().get(f.arms().size() - 1).condition().isPresent()) {
            throw open != null ? open : Undetermined.unspecified("CASE where no condition is true");
        } else if (values.size() > 1 && open != null) {
            throw open;
        }
        return values.size() == 1 ? values.get(0) : choose.apply(values);
    }

    /**
     * Returns whether an expression is a truth value, though perhaps nobody knows which. What IF is where its condition is none is
     * open, whatever stands behind THEN and ELSE: 16.1.4.
     */
    private static boolean isTruthValue(Formula f) {
        if (f instanceof Apply a && a.operator() instanceof Builtin operator) {
            return switch (operator) {
                case TRUE, FALSE, EQUAL, UNEQUAL, IN, NOT_IN, SUBSET_OF, UNCHANGED, ENABLED, COMPOSITION -> true;
                case AND, OR, NOT, IMPLIES, EQUIVALENT, PRIME -> a.arguments().stream().allMatch(Evaluator::isTruthValue);
                default -> false;
            };
        }
        return f instanceof Formula.Bind b && (b.binder() == Binder.FOR_ALL || b.binder() == Binder.EXISTS) && isTruthValue(b.body());
    }

    // Names

    /** Returns whether what is known of an expression is true here, too. */
    private boolean isKnown(Expression e) {
        reads += e.moment == Moment.NONE ? 0 : 1;
        return e.moment == moment || e.moment == Moment.NONE;
    }

    private Value value(Expression e) {
        if (e.value != null && isKnown(e)) {
            return e.value;
        }
        long made = choices.made();
        long read = reads;
        Value value = choices.within(
                () -> e.function == null ? value(e.formula, e.scope) : recursive(e.function, e.scope), Equality::same);
        if (choices.made() == made) {
            keep(e, read);
            e.value = value;
        }
        return value;
    }

    private Truth truth(Expression e) {
        if (e.truth != null && only == null && isKnown(e)) {
            return e.truth;
        }
        long made = choices.made();
        long read = reads;
        Truth truth = choices.within(() -> truth(e.formula, e.scope), (a, b) -> Truth.of(a == b));
        if (choices.made() == made && truth.open() == null && only == null) {
            keep(e, read);
            e.truth = truth;
        }
        return truth;
    }

    /** Keeps an expression's value: for all states, if none was read for it. */
    private void keep(Expression e, long read) {
        Moment here = reads == read ? Moment.NONE : moment;
        if (e.moment != here) {
            e.moment = here;
            e.value = null;
            e.truth = null;
        }
    }

    /** Returns what a name with its arguments stands for: a value, or an expression to be evaluated. */
    @Override
    Meaning meaning(Apply a, Scope s) {
        List<Meaning> arguments = a.arguments().stream().map(f -> argument(f, s)).toList();
        return meaning(a.operator(), arguments, s);
    }

    private Meaning argument(Formula f, Scope s) {
        if (f instanceof Formula.OperatorArgument || f instanceof Formula.Lambda) {
            return new Applied(f, s);
        } else if (f instanceof Formula.Subexpression part && part.parts().isEmpty()) {
            return argument(part.meaning(), s);
        } else if (f instanceof Apply a && a.operator() instanceof Operator.Bound bound && a.arguments().isEmpty()) {
            Meaning meaning = s.find(bound.name());
            if (meaning instanceof Known || meaning instanceof Expression) {
                return meaning;
            }
        }
        return new Expression(f, s);
    }

    private Meaning meaning(Operator operator, List<Meaning> arguments, Scope s) {
        String name = operator.symbol();
        if (operator instanceof Builtin) {
            return new Expression(new Apply(operator, names(arguments.size()), Origin.NONE), bound(arguments, s));
        } else if (operator instanceof Operator.Stated) {
            throw Undetermined.notFound("a reference to what is stated as " + name);
        }
        Meaning local = s.find(name);
        if (local != null) {
            return applied(local, arguments);
        }
        Local instance = s.instance(name, (l, rest) -> defines(l, rest));
        if (instance != null) {
            Unit.Instance unit = (Unit.Instance) instance.unit;
            String rest = name.substring(unit.name().map(n -> n.length() + 1).orElse(0));
            return instantiated(unit, instance.scope, rest, arguments);
        } else if (operator instanceof Operator.Declared || operator instanceof Operator.Defined) {
            return found(name, arguments, s);
        }
        throw Undetermined.notFound("the name " + name);
    }

    private boolean defines(Local instance, String name) {
        return find(((Unit.Instance) instance.unit).module(), name)
                .filter(m -> !(m.unit() instanceof Unit.Declaration)).isPresent();
    }

    private static List<Formula> names(int count) {
        return IntStream.range(0, count).<Formula>mapToObj(i -> new Apply(new Operator.Bound("$" + i), List.of(), Origin.NONE))
                .toList();
    }

    private static Scope bound(List<Meaning> arguments, Scope s) {
        Scope bound = s;
        for (int i = 0; i < arguments.size(); i++) {
            bound = bound.with("$" + i, arguments.get(i));
        }
        return bound;
    }

    private Meaning applied(Meaning local, List<Meaning> arguments) {
        if (local instanceof Applied handed && handed.operator() instanceof Formula.Lambda lambda) {
            return new Expression(lambda.body(), bound(lambda.parameters(), arguments, handed.scope()));
        } else if (local instanceof Applied handed) {
            return meaning(((Formula.OperatorArgument) handed.operator()).operator(), arguments, handed.scope());
        } else if (local instanceof Local let) {
            if (!(let.unit instanceof Unit.Definition definition) || !definition.parameters().isEmpty()) {
                return defined(let.unit, arguments, let.scope);
            }
            let.expression = let.expression == null ? (Expression) defined(let.unit, arguments, let.scope) : let.expression;
            return let.expression;
        }
        return local;
    }

    private Optional<Specification.Meaning> find(String module, String name) {
        return meanings.computeIfAbsent(List.of(module, name), k -> specification.find(module, name));
    }

    /** Returns what a name stands for that is not bound around it: 17.5 to 17.8. */
    private Meaning found(String name, List<Meaning> arguments, Scope s) {
        Specification.Meaning found = find(s.module, name).orElse(null);
        String other = found == null ? null : replaced.get(found.unit());
        if (other != null && !found.instances().isEmpty()) {
            throw Undetermined.notFound("a definition of an instance that the configuration overrides");
        } else if (other != null) {
            return found(other, arguments, root);
        } else if (found != null && assigned.containsKey(found.unit())) {
            return new Known(assigned.get(found.unit()));
        } else if (s.frame.around == null && constants.containsKey(name)) {
            return constant(name, arguments);
        } else if (found == null) {
            // A constant or variable of a module that this one extends is not known by its place.
            return declared(name, arguments, s);
        }
        List<Meaning> left = arguments;
        Frame frame = s.frame;
        for (Specification.Passage passage : found.instances()) {
            Unit.Instance instance = passage.instance();
            int own = instance.parameters().size();
            Scope around = bound(instance.parameters(), left.subList(0, own), Scope.of(passage.module(), frame));
            left = left.subList(own, left.size());
            frame = own > 0 ? frame(instance, around) : frame.instances.computeIfAbsent(instance, i -> frame(instance, around));
        }
        Scope module = Scope.of(found.module(), frame);
        if (found.unit() instanceof Unit.Declaration) {
            return declared(name, left, module);
        }
        Value level = level(found, left);
        if (level != null) {
            reads++;
            return new Known(level);
        }
        StandardOperators.Rule rule = specification.standard().contains(found.module())
                ? standard.rule(found.module(), ((Unit.Definition) found.unit()).name()) : null;
        if (rule != null) {
            List<Meaning> operands = left;
            return new Known(whole(() -> choices.whatever(
                    () -> rule.apply(operands.stream().map(this::value).toList()), Equality::same)));
        } else if (left.isEmpty()) {
            return frame.definitions.computeIfAbsent(found.unit(), u -> (Expression) defined(found.unit(), List.of(), module));
        }
        Meaning before = isRecursive(found) ? appliedBefore((Unit.OperatorDefinition) found.unit(), left, module) : null;
        return before != null ? before : defined(found.unit(), left, module);
    }

    /** Returns the value that the state has under the name {@code TLCGet("level")}, if that is what is applied; else null. */
    private Value level(Specification.Meaning applied, List<Meaning> arguments) {
        Value level = moment.now() == null ? null : moment.now().get(LEVEL);
        boolean isRead = level != null && applied.module().equals("TLC") && specification.standard().contains("TLC")
                && ((Unit.Definition) applied.unit()).name().equals("TLCGet") && value(arguments.get(0)).equals(Value.of("level"));
        return isRead ? level : null;
    }

    /**
     * Returns whether an operator uses itself, and may be given the values of its arguments in the place of the arguments: no
     * prime stands behind them.
     */
    private boolean isRecursive(Specification.Meaning meaning) {
        return recursive.computeIfAbsent(meaning.unit(), unit -> unit instanceof Unit.OperatorDefinition d
                && d.parameters().stream().allMatch(p -> p.arity() == 0)
                && speaksOf(d.body(), d.name(), meaning.module(), new HashSet<>())
                && Stream.of(Builtin.PRIME, Builtin.UNCHANGED, Builtin.ENABLED)
                        .noneMatch(o -> speaksOf(d.body(), o.symbol(), meaning.module(), new HashSet<>())));
    }

    /**
     * Returns what a recursive operator says of values, which is evaluated once for each. Otherwise the sum of a set would be made in
     * every order in which CHOOSE might take its elements.
     *
     * @return null if an argument has no value
     */
    private Meaning appliedBefore(Unit.OperatorDefinition operator, List<Meaning> arguments, Scope module) {
        try {
            List<Value> values = arguments.stream().map(this::value).map(SetValue::enumerated).toList();
            return applications.computeIfAbsent(new Application(moment, module.frame, operator, values),
                    a -> (Expression) defined(operator, values.stream().<Meaning>map(Known::new).toList(), module));
        } catch (Undetermined e) {
            return null;
        }
    }

    /** A recursive operator with its arguments, and all else on which its value depends. */
    private record Application(Moment moment, Frame frame, Unit operator, List<Value> arguments) {
        /** Compares operators by identity: two may be written alike, and use names that stand for different things. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Application a && moment == a.moment && frame == a.frame && operator == a.operator
                    && arguments.equals(a.arguments);
        }

        @Override
        public int hashCode() {
            return 31 * System.identityHashCode(operator) + arguments.hashCode();
        }
    }

    private Value value(Meaning meaning) {
        return meaning instanceof Known known ? known.value() : meaning instanceof Expression e ? value(e)
                : value((Expression) applied(meaning, List.of()));
    }

    /** Returns a given value. That of an operator is the function from its arguments to its results. */
    private Meaning constant(String name, List<Meaning> arguments) {
        List<Value> values = arguments.stream().map(this::value).toList();
        return new Known(values.isEmpty() ? constants.get(name)
                : StandardOperators.function(constants.get(name)).apply(values.size() == 1 ? values.get(0) : Value.tuple(values)));
    }

    /** Returns what a constant or variable stands for. */
    private Meaning declared(String name, List<Meaning> arguments, Scope s) {
        if (s.frame.around == null && constants.containsKey(name)) {
            return constant(name, arguments);
        } else if (s.frame.around == null) {
            reads++;
            return new Known(moment.variable(name));
        }
        if (specification.modules().containsKey(s.module) && variablesByModule.computeIfAbsent(s.module, this::declared).contains(name)) {
            // Even a variable for which a constant is substituted has other values in a state that is looked for.
            reads++;
            if (s.frame.key != null && moment.now() != null && moment.now().containsKey(s.frame.key)) {
                return new Known(moment.variable(s.frame.key + name));
            }
        }
        Meaning substituted = s.frame.substituted.get(name);
        return substituted != null ? applied(substituted, arguments)
                : meaning(new Operator.Defined(name), arguments, s.frame.around);
    }

    /** Returns an operator of an instance in a LET. */
    private Meaning instantiated(Unit.Instance instance, Scope around, String name, List<Meaning> arguments) {
        int own = instance.parameters().size();
        Frame frame = frame(instance, bound(instance.parameters(), arguments.subList(0, own), around));
        return found(name, arguments.subList(own, arguments.size()), Scope.of(instance.module(), frame));
    }

    private Frame frame(Unit.Instance instance, Scope around) {
        Map<String, Meaning> substituted = new HashMap<>();
        instance.substitutions().forEach(x -> substituted.put(x.name(), argument(x.value(), around)));
        return new Frame(substituted, around);
    }

    private static Scope bound(List<Parameter> parameters, List<Meaning> arguments, Scope s) {
        Scope bound = s;
        for (int i = 0; i < parameters.size(); i++) {
            bound = bound.with(parameters.get(i).name(), arguments.get(i));
        }
        return bound;
    }

    /** Returns what a definition says, with its arguments. */
    private Meaning defined(Unit unit, List<Meaning> arguments, Scope s) {
        if (unit instanceof Unit.OperatorDefinition d) {
            return new Expression(d.body(), bound(d.parameters(), arguments, s));
        } else if (unit instanceof Unit.FunctionDefinition f) {
            return new Expression(f.body(), s, f);
        }
        throw Undetermined.notFound("a name that is not a definition");
    }

    /** Returns a function that may use itself: {@code f[x \in S] == e} is {@code f == CHOOSE f : f = [x \in S |-> e]}, 16.1.7. */
    private Value recursive(Unit.FunctionDefinition f, Scope s) {
        List<Pattern> patterns = patterns(f.bindings(), s);
        Map<Value, Value> found = new HashMap<>();
        FunctionValue[] self = new FunctionValue[1];
        self[0] = new FunctionValue.Law(domain(patterns), law(argument -> {
            Value value = found.get(argument);
            if (value == null) {
                long made = choices.made();
                value = value(f.body(), bound(patterns, argument, s.with(f.name(), self[0])));
                if (choices.made() == made) {
                    found.put(argument, value);
                }
            }
            return value;
        }));
        return ofThisMoment(self[0]);
    }

    /**
     * Returns the scope with the names of a LET. Each of them may use those before it, and itself if it is declared as recursive:
     * 16.1.5.
     */
    @Override
    Scope defined(Formula.Let let, Scope s) {
        Scope inner = s;
        List<Local> locals = new ArrayList<>();
        for (Unit unit : let.definitions()) {
            if (!(unit instanceof Unit.Recursive)) {
                locals.add(new Local(unit));
                inner = inner.with(unit.named().orElse(""), locals.get(locals.size() - 1));
            }
        }
        for (Local local : locals) {
            local.scope = inner;
        }
        return inner;
    }
}
