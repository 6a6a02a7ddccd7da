package dev.synod.replay.engine.explanation;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.TemporalFormula;
import dev.synod.engine.Variable;
import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.MapValue;
import dev.synod.engine.value.Order;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.replay.engine.analysis.Property;
import dev.synod.replay.engine.search.Checks;
import dev.synod.replay.engine.search.DecodedEvent;
import dev.synod.replay.engine.search.EventReader;
import dev.synod.replay.engine.search.PropertyTracker;
import dev.synod.replay.engine.search.Quiescence;
import dev.synod.replay.engine.search.ReducedStates;
import dev.synod.replay.engine.specification.Binding;
import dev.synod.replay.engine.specification.LoadedSpecification;
import dev.synod.replay.engine.specification.Plan;
import dev.synod.replay.engine.specification.SourceText;
import dev.synod.replay.engine.values.Evaluation;
import dev.synod.replay.engine.values.Partial;
import dev.synod.replay.engine.values.TraceValues;
import dev.synod.replay.result.Attempt;
import dev.synod.replay.result.Divergence;
import dev.synod.replay.result.Operand;
import dev.synod.replay.result.SourceLocation;
import dev.synod.replay.result.VariableDifference;
import dev.synod.replay.result.Violation;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.spec.resolved.NextRelation.Disjunct;
import dev.synod.spec.resolved.NextRelation.Exists;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Symbol.Bound;
import dev.synod.trace.TraceEvent;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Explains why no action allows an event.
 *
 * <p>It only tells; whether an event is explained has been decided before.
 */
public final class Explainer {
    /** The number of states that are examined in any case; more are as long as that costs little. */
    private static final int MIN_STATES = 4;
    private static final int MAX_STATES = 500;
    private static final int CHEAP_BODIES = 2_000;
    private static final int MAX_POSSIBLE = 4;
    private static final int MAX_ATTEMPTS = 12;
    private static final int MAX_BODIES = 2_000;
    private static final int MAX_SEARCHED = 200_000;
    private static final int MAX_ENABLED = 20;
    private static final int MAX_ENABLED_TRIED = 20_000;
    /** The longest time for an explanation. */
    private static final long NANOSECONDS = 700_000_000;
    private static final String NO_VALUE = "(no value)";

    private final LoadedSpecification specification;
    private final EventReader reader;
    private final Evaluator tool;
    private final SourceText source;
    private int tried;
    /** The arms of IF and CASE in which conjuncts stand; by identity. */
    private final Map<Item, Arm> arms = new IdentityHashMap<>();
    /** Whether a property is explained, which determines no next values. */
    private boolean property;

    public Explainer(LoadedSpecification specification, EventReader reader) {
        this.specification = specification;
        this.reader = reader;
        this.tool = specification.evaluator();
        this.source = specification.source();
    }

    /** Explains why the event is a step from none of the states. It never fails: what cannot be evaluated is reported as such. */
    public Divergence explain(DecodedEvent decoded, ReducedStates states, long line) {
        tool.watch().limit(NANOSECONDS);
        try {
            return closest(decoded, states, line);
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
            Disjunct disjunct = decoded.plans().get(0).disjunct();
            Attempt attempt = new Attempt(disjunct.name(), shown(decoded.args()), source.text(disjunct.body()),
                    source.location(disjunct.body()), "no next state agrees with the event (" + unevaluated(e) + ")", List.of(),
                    List.of(), 0);
            return new Divergence(decoded.event(), line, List.of(attempt), count(states), states.states().size(),
                    shown(states.states().get(0)), List.of(),
                    new Divergence.Enabled(List.of(), 0, List.of(), true));
        } finally {
            tool.watch().unlimited();
        }
    }

    private String unevaluated(Throwable e) {
        return tool.watch().isLate() ? "a fuller diagnostic would take too long" : "Synod cannot evaluate it: " + Evaluation.message(e);
    }

    private Divergence closest(DecodedEvent decoded, ReducedStates states, long line) {
        Set<Attempt> found = new LinkedHashSet<>();
        for (int i = 0; i < Math.min(states.states().size(), MAX_STATES) && (i < MIN_STATES || tried < CHEAP_BODIES); i++) {
            State state = states.states().get(i);
            State given = reader.given(state, decoded.event(), decoded.node(), line);
            for (Plan plan : decoded.plans()) {
                found.add(attempt(plan, decoded, reader.arguments(decoded, plan), state, given));
            }
        }
        List<Attempt> attempts = new ArrayList<>(found);
        attempts.sort(Comparator.comparingInt(Attempt::passed).reversed());
        return divergence(decoded.event(), decoded.node(), attempts, states, line);
    }

    /** Explains that the event has the name of an operator that is no disjunct of the next-state relation. */
    public Divergence notADisjunct(TraceEvent event, ReducedStates states, long line) {
        Position definition = specification.actionDefinition(event.action()).position();
        Attempt attempt = new Attempt(event.action(), Map.of(), event.action(), source.location(definition),
                event.action() + " is defined, but it is not a disjunct of the next-state relation, whose actions are "
                        + String.join(", ", specification.actions()),
                List.of(), List.of(), 0);
        return divergence(event, specification.values().string(event.node()), List.of(attempt), states, line);
    }

    /**
     * Explains that the specification goes on though the run is said to have ended because nothing more could happen.
     *
     * @param states all states that explain the trace
     * @param onward how it goes on from the first of them
     */
    public Divergence goesOn(long events, ReducedStates states, Quiescence.Outcome onward, long line) {
        TraceEvent end = new TraceEvent(events + 1, TraceEvent.NOBODY, null, Divergence.END, null, Map.of());
        Plan plan = onward.plan();
        Attempt attempt = new Attempt(plan.disjunct().name(), bindings(plan, onward.context()),
                "nothing more can happen", source.location(plan.disjunct().body()), "the run ended for that reason, but the "
                + "specification goes on with " + instance(plan, onward.context()), List.of(), List.of(), 0);
        return divergence(end, specification.values().string(end.node()), List.of(attempt), states, line);
    }

    private Divergence divergence(
            TraceEvent event, Value node, List<Attempt> attempts, ReducedStates states, long line) {
        State state = states.states().get(0);
        return new Divergence(event, line, List.copyOf(attempts.subList(0, Math.min(MAX_ATTEMPTS, attempts.size()))),
                count(states), states.states().size(), shown(state), possible(event, node, states),
                enabled(state, event.hasNode() ? node : null));
    }

    private static long count(ReducedStates states) {
        return states.count().min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
    }

    /**
     * Returns the values that the unlogged variables may have had, at the event's arguments where they are functions of these.
     */
    private List<Divergence.Possible> possible(TraceEvent event, Value node, ReducedStates states) {
        List<State> some = states.states().subList(0, Math.min(states.states().size(), MAX_STATES));
        if (some.size() == 1) {
            return List.of();
        }
        List<Value> arguments = new ArrayList<>();
        if (event.args() != null) {
            event.args().values().forEach(v -> arguments.add(specification.values().pattern(v)));
        }
        arguments.add(node);
        List<Divergence.Possible> possible = new ArrayList<>();
        for (String name : reader.unobserved()) {
            Variable variable = specification.variables().get(name);
            Value at = null;
            for (Value argument : arguments) {
                if (at == null && some.stream()
                        .allMatch(s -> valueAt(s.find(variable), argument) != null)) {
                    at = argument;
                }
            }
            Set<String> values = new LinkedHashSet<>();
            for (State state : some) {
                Value value = state.find(variable);
                values.add(ValueText.brief(at == null ? value : valueAt(value, at)));
            }
            List<String> first = values.stream().limit(MAX_POSSIBLE).toList();
            possible.add(new Divergence.Possible(at == null ? name : name + "[" + ValueText.brief(at) + "]", first,
                    values.size() - first.size()));
        }
        return possible;
    }

    /** Returns the function's value, or null where it has none or it is no function. */
    private static Value valueAt(Value function, Value argument) {
        try {
            return TraceValues.apply(function, argument);
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
            return null;
        }
    }

    /**
     * Explains why a property is violated: the first conjunct that is false.
     *
     * @param explanations how many states may be the last one of the trace
     */
    public Violation violation(Property judged, PropertyTracker.Witness witness, int explanations) {
        property = true;
        Property.Part part = witness.part();
        boolean step = part.when() == TemporalFormula.When.STEP;
        State state = step ? witness.from() : witness.to();
        State next = step ? witness.to() : specification.unknown();
        Described described = new Described(source.text(part.part().expr()), source.location(part.part().expr()),
                source.text(part.part().expr()) + " is false", List.of());
        tool.watch().limit(NANOSECONDS);
        try {
            List<Item> conjuncts = new ArrayList<>();
            flatten(part.part().formula(), part.part().context(), state, next, conjuncts);
            for (Item item : conjuncts) {
                if (Boolean.FALSE.equals(truth(item.expr(), item.context(), state, next))) {
                    described = describe(item, state, new Step(next, next));
                    break;
                }
            }
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
        } finally {
            tool.watch().unlimited();
        }
        List<String> reads = part.reads().stream().map(v -> v.name()).toList();
        return new Violation(judged.name(), part.when().toString(), source.location(judged.definition()),
                witness.event(), witness.line(), witness.hidden(), described.text(), described.location(),
                described.reason(), described.operands(), witness.from() == null ? Map.of() : shown(witness.from()),
                shown(witness.to()), reads, explanations);
    }

    private Map<String, String> shown(State state) {
        Map<String, String> values = new LinkedHashMap<>();
        for (Variable variable : specification.variables().values()) {
            values.put(variable.name(), ValueText.brief(state.find(variable)));
        }
        return values;
    }

    // -- one disjunct ------------------------------------------------------------------------------------------------

    private Attempt attempt(Plan plan, DecodedEvent decoded, Map<String, Value> args, State from, State given) {
        Binding binding = Binding.of(specification, plan, decoded.event().action(), args, List::of);
        if (binding == null) {
            return new Attempt(plan.disjunct().name(), shown(args), "the event's arguments",
                    source.location(plan.disjunct().body()),
                    "two arguments name the same identifier and have different values", List.of(), List.of(), 0);
        }
        Best best = new Best(plan, decoded, from, given);
        tool.watch().watchChoices(true);
        try {
            binding.walk(from, given, best);
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
            best.offer(new Attempt(plan.disjunct().name(), shown(args), "a quantifier's set",
                    source.location(plan.disjunct().body()), unevaluated(e), List.of(), List.of(), 0));
        }
        Position choice = tool.watch().ambiguousChoice();
        tool.watch().watchChoices(false);
        return best.attempt != null ? withChoice(best.attempt, choice)
                : new Attempt(plan.disjunct().name(), shown(args), "the arguments that the event does not give",
                        source.location(plan.disjunct().body()), "there is no value for them: a quantifier's set is empty",
                        List.of(), List.of(), 0);
    }

    /** Finds the attempt that gets furthest, over all ways of binding the arguments that the event does not give. */
    private final class Best implements Binding.Visitor {
        private final Plan plan;
        private final State from;
        private final State given;
        private final DecodedEvent decoded;
        private Attempt attempt;
        private int bodies;

        Best(Plan plan, DecodedEvent decoded, State from, State given) {
            this.decoded = decoded;
            this.plan = plan;
            this.from = from;
            this.given = given;
        }

        void offer(Attempt other) {
            if (attempt == null || other.passed() > attempt.passed()) {
                attempt = other;
            }
        }

        @Override
        public void body(List<Item> items, Context context) {
            tried++;
            offer(explainBody(plan, decoded, items, context, from, given));
        }

        @Override
        public void condition(NextRelation.Condition condition, Context context) {
            String text = source.text(condition.expression());
            offer(new Attempt(plan.disjunct().name(), bindings(plan, context), text,
                    source.location(condition.expression()), text + " is " + (condition.holds() ? "false" : "true"),
                    operands(new Item(condition.expression(), context), from, given), List.of(), 0));
        }

        @Override
        public void notMember(Exists exists, Value value, Context context) {
            Value set = tool.value(exists.bound(), context, from, given);
            String ids = exists.names();
            String bound = source.text(exists.bound());
            List<Operand> operands = new ArrayList<>();
            operands.add(new Operand(ids, Partial.show(value)));
            operands.add(new Operand(bound, ValueText.brief(set)));
            operands.removeIf(o -> o.expression().equals(o.value()));
            Value nearest = nearest(set, value);
            if (nearest != null) {
                operands.add(new Operand("the most similar element of " + bound, ValueText.brief(nearest)));
            }
            offer(new Attempt(plan.disjunct().name(), bindings(plan, context), ids + " \\in " + bound,
                    source.location(exists.bound()), Partial.show(value) + " \\notin " + bound + namesake(value, set), operands, List.of(),
                            0));
        }

        @Override
        public void notEqual(Expr expression, Value value, Value actual, Context context) {
            String text = source.text(expression);
            offer(new Attempt(plan.disjunct().name(), bindings(plan, context), text, source.location(expression),
                    "the event's argument is " + Partial.show(value) + ", but " + text + " = "
                            + ValueText.brief(actual), List.of(), List.of(), 0));
        }

        @Override
        public void open(Exists exists, String why) {
            offer(new Attempt(plan.disjunct().name(), Map.of(), source.text(exists.bound()),
                    source.location(exists.bound()), exists.names() + " was not tried: " + why,
                    List.of(), List.of(), -1));
        }

        @Override
        public Iterable<Value> inOrder(SetValue set) {
            return Explainer.inOrder(set);
        }

        @Override
        public boolean mayTry() {
            return ++bodies <= MAX_BODIES;
        }
    }

    /** Returns the element of a set of records that has the most fields in common with a record. */
    private static Value nearest(Value set, Value value) {
        if (!(value instanceof MapValue || value instanceof Partial) || !(set instanceof SetValue all) || all.bound() > MAX_SEARCHED) {
            return null;
        }
        Map<Value, Value> fields = new HashMap<>(value instanceof Partial partial ? partial.entries() : Map.of());
        if (value instanceof MapValue record) {
            record.domain().forEach(name -> fields.put(name, record.apply(name)));
        }
        Value nearest = null;
        long most = 0;
        for (Value element : Order.sorted(all)) {
            if (element instanceof MapValue other && (value instanceof Partial || other.domain().size() == fields.size())) {
                long common = fields.keySet().stream().filter(name -> Partial.matches(fields.get(name), other.get(name))).count();
                nearest = common > most ? element : nearest;
                most = Math.max(most, common);
            }
        }
        return nearest;
    }

    /** Says that an attempt has met a CHOOSE or CASE for which TLA+ allows another choice than TLC's. */
    private static Attempt withChoice(Attempt a, Position choice) {
        return choice == null ? a : new Attempt(a.action(), a.bindings(), a.conjunct(), a.location(), a.reason() + "; the choice at "
                + choice
                + " has several candidates, and TLC's is assumed", a.operands(), a.differences(), a.passed(), a.besides());
    }

    /** Explains why no step of an action agrees with an event's partial values and checks; null if one does. */
    private Attempt unmet(Plan plan, DecodedEvent decoded, List<Item> conjuncts, Context context, State from, State given) {
        Value[] logged = reader.logged(from, decoded.event(), decoded.node(), 0);
        Attempt[] best = new Attempt[1];
        tool.nextStates(conjuncts, from, given, next -> {
            Variable wrong = specification.variables().values().stream().filter(v -> logged[v.index()] instanceof Partial known
                    && next.find(v) != null && !Partial.matches(known, next.get(v))).findFirst().orElse(null);
            Checks.Failure failure = wrong != null || !next.isComplete() ? null
                    : reader.checks().failure(decoded, plan, context, from, next);
            if (wrong != null || failure != null) {
                String text = wrong != null ? wrong.name() + "'" : failure.check().expression();
                int passed = conjuncts.size() + 1 + (wrong != null ? 0 : 1 + decoded.event().details().checks().indexOf(failure.check()));
                best[0] = best[0] != null && best[0].passed() >= passed ? best[0]
                        : new Attempt(plan.disjunct().name(), bindings(plan, context),
                        text, source.location(plan.disjunct().body()), text + " is "
                                + shown(wrong != null ? next.get(wrong) : failure.actual())
                        + " by the specification and " + Partial.show(wrong != null ? logged[wrong.index()] : failure.logged())
                                + " in the trace",
                        List.of(), List.of(), passed);
            }
            return ++tried > MAX_SEARCHED;
        });
        return best[0];
    }

    private Attempt explainBody(Plan plan, DecodedEvent decoded, List<Item> items, Context context, State from, State given) {
        List<Item> conjuncts = new ArrayList<>();
        items.forEach(item -> flatten(item.expr(), item.context(), from, given, conjuncts));
        String name = plan.disjunct().name();
        Map<String, String> bindings = bindings(plan, context);
        State reached = given;
        for (int i = 0; i < conjuncts.size(); i++) {
            Item item = conjuncts.get(i);
            try {
                State next = first(conjuncts.subList(0, i + 1), from, given);
                if (next != null) {
                    reached = next;
                } else {
                    Described d = describe(item, from, new Step(given, reached));
                    List<VariableDifference> differences =
                            isAction(item.expr()) ? differences(conjuncts, from, given) : List.of();
                    return new Attempt(name, bindings, d.text(), d.location(), d.reason(), d.operands(), differences,
                            i + 1, refuted(conjuncts.subList(i + 1, conjuncts.size()), from, given));
                }
            } catch (RuntimeException e) {
                if (!Evaluation.isEvaluationError(e)) {
                    throw e;
                }
                List<VariableDifference> differences = differences(conjuncts, from, given);
                return new Attempt(name, bindings, source.text(item.expr()), source.location(item.expr()),
                        tool.watch().isLate() ? unevaluated(e)
                                : "it cannot be evaluated with these values: " + Evaluation.message(e),
                        operands(item, from, reached), differences, i + 1);
            }
        }
        Attempt unmet = unmet(plan, decoded, conjuncts, context, from, given);
        return unmet != null ? unmet : new Attempt(name, bindings, source.text(plan.disjunct().body()),
                source.location(plan.disjunct().body()), "its conjuncts hold one by one, but not together",
                List.of(), differences(conjuncts, from, given), conjuncts.size());
    }

    /** Returns those of some conjuncts that are false by themselves, whatever the others say. */
    private List<String> refuted(List<Item> conjuncts, State from, State given) {
        List<String> refuted = new ArrayList<>();
        for (Item item : conjuncts) {
            try {
                if (!satisfiable(List.of(item), from, given)) {
                    refuted.add(source.text(item.expr()));
                }
            } catch (RuntimeException e) {
                // It may have a meaning only where those before it hold.
                if (!Evaluation.isEvaluationError(e)) {
                    throw e;
                }
            }
        }
        return refuted;
    }

    private static boolean isAction(Expr node) {
        return node.level() == Level.ACTION;
    }

    private boolean satisfiable(List<Item> items, State from, State given) {
        return first(items, from, given) != null;
    }

    /** Returns the first next state that the items lead to, as far as they say what it is; null if there is none. */
    private State first(List<Item> items, State from, State given) {
        State[] found = new State[1];
        tool.nextStates(items, from, given, next -> {
            found[0] = next;
            return true;
        });
        return found[0];
    }

    /** Collects the conjuncts of a formula, through operators, LET, INSTANCE, and the arm of an IF that is taken. */
    private void flatten(Expr node, Context context, State from, State given, List<Item> conjuncts) {
        Definition operator = specification.engine().definition(node);
        Boolean condition = node.is(Builtin.IF) ? truth(node.parts().get(0), context, from, given) : null;
        Expr[] arm = node instanceof Expr.Case cases ? arm(cases, context, from, given) : null;
        int first = conjuncts.size();
        if (node instanceof Expr.Let let) {
            flatten(let.body(), context.enter(let), from, given, conjuncts);
        } else if (node.is(Builtin.AND)) {
            node.parts().forEach(part -> flatten(part, context, from, given, conjuncts));
        } else if (condition != null) {
            flatten(node.parts().get(condition ? 1 : 2), context, from, given, conjuncts);
            because(conjuncts.subList(first, conjuncts.size()), new Arm(() -> source.text(node.parts().get(0)) + " is " + condition,
                    List.of(new Item(node.parts().get(0), context))));
        } else if (arm != null) {
            flatten(arm[1], context, from, given, conjuncts);
            because(conjuncts.subList(first, conjuncts.size()), arm[0] == null
                    ? new Arm(() -> "no other condition of the CASE is true", List.of())
                    : new Arm(() -> source.text(arm[0]) + " is true", List.of(new Item(arm[0], context))));
        } else if (operator != null && operator.kind() == Definition.Kind.OPERATOR && !operator.source().builtIn()) {
            flatten(operator.body(), context.enter((Expr.Call) node), from, given, conjuncts);
        } else {
            conjuncts.add(new Item(node, context));
        }
    }

    /**
     * The reason why a conjunct counts that stands in an arm of IF or CASE.
     *
     * @param why        the reason in words
     * @param conditions the conditions on which it depends, whose operands tell why they are true or false
     */
    private record Arm(Supplier<String> why, List<Item> conditions) {

        /** Returns this arm inside of another. */
        Arm in(Arm outer) {
            return new Arm(() -> outer.why.get() + " and " + why.get(),
                    Stream.concat(outer.conditions.stream(), conditions.stream()).toList());
        }
    }

    /** Notes for conjuncts in an arm why that arm is taken; those of an inner arm have their reason already. */
    private void because(List<Item> conjuncts, Arm arm) {
        conjuncts.forEach(item -> arms.merge(item, arm, Arm::in));
    }

    /** Returns the arm of a CASE that is taken, its condition first, or null if that is not known. */
    private Expr[] arm(Expr.Case cases, Context context, State from, State given) {
        for (int i = 0; i < cases.guards().size(); i++) {
            Boolean condition = truth(cases.guards().get(i), context, from, given);
            if (condition == null || condition) {
                return condition == null ? null : new Expr[] {cases.guards().get(i), cases.values().get(i)};
            }
        }
        return cases.other() == null ? null : new Expr[] {null, cases.other()};
    }

    private Boolean truth(Expr node, Context context, State from, State given) {
        try {
            return tool.value(node, context, from, given) instanceof BoolValue b ? Boolean.valueOf(b.value()) : null;
        } catch (RuntimeException e) {
            if (Evaluation.isEvaluationError(e)) {
                return null;
            }
            throw e;
        }
    }

    // -- one conjunct ------------------------------------------------------------------------------------------------

    private record Described(String text, SourceLocation location, String reason, List<Operand> operands) {}

    /**
     * The next state as far as it is known.
     *
     * @param given   what the trace says
     * @param reached that, and what the conjuncts before say
     */
    private record Step(State given, State reached) {}

    private Described describe(Item item, State from, Step to) {
        String text = source.text(item.expr());
        SourceLocation location = source.location(item.expr());
        List<Operand> operands = operands(item, from, to.reached());
        String reason = reason(item, from, to);
        Arm arm = arms.get(item);
        if (arm == null) {
            return new Described(text, location, reason, operands);
        }
        List<Operand> all = Stream.concat(arm.conditions().stream().flatMap(condition -> operands(condition, from, to.reached()).stream()),
                operands.stream()).distinct().toList();
        return new Described(text, location, reason + "; it counts since " + arm.why().get(), all);
    }

    private String reason(Item item, State from, Step to) {
        Expr node = item.expr();
        Context context = item.context();
        List<Expr> args = node.parts();
        Variable primed = node.is(Builtin.EQUAL) ? primed(args.get(0), context, false) : null;
        if (primed != null) {
            return effect(primed, value(args.get(1), context, from, to.reached()), from, to);
        } else if (node.is(Builtin.UNCHANGED)) {
            return property ? "the step changes it" : "the specification leaves this unchanged, the trace does not";
        } else if (node instanceof Expr.Bind bind && bind.ranges().get(0).set() != null && bind.binder() == Binder.FOR_ALL) {
            return Objects.requireNonNullElse(forAll(bind, 0, context, from, to), "is false");
        } else if (node instanceof Expr.Bind bind && bind.binder() == Binder.EXISTS) {
            return "no value of " + String.join(", ", quantified(bind).stream().map(Bound::name).toList()) + " makes it true";
        } else if (node.is(Builtin.OR)) {
            return "no alternative holds: " + String.join("; ",
                    args.stream().map(arg -> reason(new Item(arg, context), from, to)).toList());
        } else if (node.is(Builtin.AND)) {
            return args.stream().filter(arg -> Boolean.FALSE.equals(truth(arg, context, from, to.reached()))).findFirst()
                    .map(arg -> reason(new Item(arg, context), from, to)).orElse("is false");
        } else if (node.is(Builtin.IMPLIES)) {
            return source.text(args.get(0)) + " is true, but " + reason(new Item(args.get(1), context), from, to);
        }
        return node.is(Builtin.NOT) ? source.text(args.get(0)) + " is true" : relation(node, context, from, to.reached());
    }

    /** Returns the variable whose next value an expression is, also through parameters; null if it is none. */
    private Variable primed(Expr node, Context context, boolean inPrime) {
        Item argument = node instanceof Expr.Call call ? context.argument(call.symbol()) : null;
        return node.is(Builtin.PRIME) ? primed(node.parts().get(0), context, true)
                : argument != null ? primed(argument.expr(), argument.context(), inPrime) : inPrime ? specification.engine().variable(node)
                        : null;
    }

    /** Returns what to add where a string is not in a set that has the model value of the same name: they look alike in a log. */
    private static String namesake(Value value, Value set) {
        if (Atom.isString(value) && set instanceof ArraySet all
                && all.anyMatch(e -> e.kind() == Value.Kind.MODEL && e.toString().equals(Atom.string(value)))) {
            return ": the trace has a string, and the set a model value of that name, which is written {\"#model\":\""
                    + Atom.string(value) + "\"}, or read by a mapping with a type in capitals, \"type\":\"NODE\"";
        }
        return "";
    }

    /** Describes the values between which a relation does not hold. */
    private String relation(Expr appl, Context context, State from, State to) {
        Expr[] args = appl.parts().toArray(Expr[]::new);
        if (args.length == 2 && (appl instanceof Expr.Op || appl instanceof Expr.Call)
                && value(args[0], context, from, to) instanceof Value left) {
            Object right = value(args[1], context, from, to);
            if (appl.is(Builtin.IN)) {
                return shown(left) + " \\notin "
                        + (right instanceof SetValue set && ValueText.isShownWhole(set) ? shown(set) : source.text(args[1]))
                        + (right instanceof Value set ? namesake(left, set) : "");
            } else if (right instanceof Value) {
                return shown(left) + " " + source.operator(appl) + " " + shown(right) + " is false";
            }
        }
        return source.text(appl) + " is false";
    }

    private String effect(Variable variable, Object expected, State from, Step to) {
        Value logged = to.given().find(variable);
        Value settled = to.reached().find(variable);
        if (logged == null && settled != null) {
            return variable.name() + "' is " + shown(expected) + " here, and " + shown(settled)
                    + " by what stands before it";
        }
        if (expected instanceof Value value && logged != null) {
            List<VariableDifference> differences = new ArrayList<>();
            compare(variable.name(), from.find(variable), value, logged, differences);
            if (!differences.isEmpty()) {
                VariableDifference d = differences.get(0);
                if (property) {
                    return d.variable() + "' is " + d.logged() + ", and not " + d.expected();
                }
                return d.variable() + "' is " + d.expected() + " by the specification and " + d.logged()
                        + " in the trace";
            }
        }
        return variable.name() + "' is " + shown(expected) + " by the specification, which the trace contradicts";
    }

    /** Returns why a universal quantifier is false, with values for its ranges from one on; null if no values show it. */
    private String forAll(Expr.Bind bind, int index, Context context, State from, Step to) {
        if (index == bind.ranges().size()) {
            return !Boolean.FALSE.equals(truth(bind.body(), context, from, to.reached())) ? null
                    : "for " + String.join(", ", quantified(bind).stream()
                    .map(id -> id.name() + " = " + shown(context.lookup(id))).toList()) + ": "
                            + reason(new Item(bind.body(), context), from, to);
        }
        Expr.Range range = bind.ranges().get(index);
        return Order.sorted(SetValue.cast(tool.value(range.set(), context, from, to.reached()))).stream()
                .map(v -> forAll(bind, index + 1, Binding.bound(context, new Exists(range.symbols(), range.tuple(), range.set()), v), from,
                        to))
                .filter(Objects::nonNull).findFirst().orElse(null);
    }

    private static List<Bound> quantified(Expr.Bind bind) {
        return bind.ranges().stream().flatMap(range -> range.symbols().stream()).toList();
    }

    private List<Operand> operands(Item item, State from, State given) {
        Map<String, String> operands = new LinkedHashMap<>();
        collectOperands(item.expr(), item.context(), from, given, operands, 0);
        return operands.entrySet().stream()
                .filter(e -> !e.getKey().equals(e.getValue()) && !(tool.watch().isLate() && e.getValue().equals(NO_VALUE)))
                .map(e -> new Operand(e.getKey(), e.getValue()))
                .toList();
    }

    /** Collects the direct operands of a comparison, down to the arguments of function applications and fields. */
    private void collectOperands(Expr node, Context context, State from, State given, Map<String, String> operands, int depth) {
        if (depth > 3 || node.is(Builtin.UNCHANGED) || node instanceof Expr.Except || node instanceof Expr.Let || node instanceof Expr.Case
                || node instanceof Expr.Instantiated) {
            return;
        }
        List<Expr> parts = node.parts();
        boolean connective = node.is(Builtin.IMPLIES) || node.is(Builtin.NOT) || node.is(Builtin.OR) || node.is(Builtin.AND);
        for (Expr arg : node instanceof Expr.Bind ? parts.subList(0, parts.size() - 1) : parts) {
            if (connective) {
                collectOperands(arg, context, from, given, operands, depth);
            } else if (!(arg instanceof Expr.Literal || arg instanceof Expr.Lambda)) {
                if (node instanceof Expr.Index ? arg instanceof Expr.Call name && name.arguments().isEmpty()
                        && name.symbol() instanceof Bound
                        : !isMissingField(arg, context, from, given)) {
                    operands.putIfAbsent(source.text(arg), shown(value(arg, context, from, given)));
                }
                collectOperands(arg, context, from, given, operands, node instanceof Expr.Bind ? Integer.MAX_VALUE : depth + 1);
            }
        }
    }

    /** Returns whether an expression is a field that its record does not have, which the record shown beside it makes clear. */
    private boolean isMissingField(Expr node, Context context, State from, State given) {
        return node instanceof Expr.Index field && field.argument() instanceof Expr.Literal
                && value(field.function(), context, from, given) instanceof MapValue && value(node, context, from, given) == NO_VALUE;
    }

    /** Returns the value of an expression, or a text that says why there is none. */
    private Object value(Expr node, Context context, State from, State given) {
        try {
            return tool.value(node, context, from, given);
        } catch (RuntimeException e) {
            if (Evaluation.isEvaluationError(e)) {
                return NO_VALUE;
            }
            throw e;
        }
    }

    // -- states ------------------------------------------------------------------------------------------------------

    /** Returns where the action's own effect differs from what the trace gives, for the next state that differs least. */
    private List<VariableDifference> differences(List<Item> conjuncts, State from, State given) {
        List<List<VariableDifference>> all = new ArrayList<>();
        try {
            tool.nextStates(conjuncts, from, specification.unknown(), next -> {
                List<VariableDifference> differences = new ArrayList<>();
                for (Variable variable : specification.variables().values()) {
                    Value logged = given.find(variable);
                    Value expected = next.find(variable);
                    if (logged != null && expected != null) {
                        compare(variable.name(), from.find(variable),
                                expected, logged, differences);
                    }
                }
                all.add(differences);
                return all.size() > MAX_BODIES;
            });
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
        }
        return all.stream().min(Comparator.comparingInt(List::size)).orElse(List.of());
    }

    private void compare(
            String name, Value before, Value expected, Value logged, List<VariableDifference> differences) {
        if (Objects.equals(expected, logged)) {
            return;
        }
        if (expected instanceof FunctionValue function && logged instanceof FunctionValue given && function.domain().equals(given.domain())
                && !specification.values().isRecord(function)) {
            Value[] domain = Order.sorted(function.domain()).toArray(Value[]::new);
            for (int i = 0; i < domain.length; i++) {
                Value other = TraceValues.apply(logged, domain[i]);
                if (!Objects.equals(function.apply(domain[i]), other)) {
                    Value own = before == null ? null : TraceValues.apply(before, domain[i]);
                    differences.add(new VariableDifference(name + "[" + shown(domain[i]) + "]", shown(own),
                            shown(function.apply(domain[i])), shown(other)));
                }
            }
            return;
        }
        differences.add(new VariableDifference(name, shown(before), shown(expected), shown(logged)));
    }

    /** @param node the node that takes the step; null if that is not known, or nobody's */
    private Divergence.Enabled enabled(State state, Value node) {
        Set<String> here = new LinkedHashSet<>();
        long[] elsewhere = new long[1];
        Set<String> open = new LinkedHashSet<>();
        boolean[] cut = new boolean[1];
        int[] tried = new int[1];
        for (Plan plan : specification.plans()) {
            Disjunct disjunct = plan.disjunct();
            Binding binding = Binding.of(specification, plan, null, Map.of(), List::of);
            try {
                binding.walk(state, specification.unknown(), new Binding.Visitor() {
                    @Override
                    public void body(List<Item> items, Context context) {
                        if (!satisfiable(items, state, specification.unknown())) {
                            return;
                        }
                        if (node == null || concerns(plan, context, node)) {
                            if (here.size() < MAX_ENABLED) {
                                here.add(instance(plan, context));
                            } else {
                                cut[0] = true;
                            }
                        } else {
                            elsewhere[0]++;
                        }
                    }

                    @Override
                    public void open(Exists exists, String why) {
                        open.add(disjunct.name() + " (" + exists.names() + ": " + why + ")");
                    }

                    @Override
                    public Iterable<Value> inOrder(SetValue set) {
                        return Explainer.inOrder(set);
                    }

                    @Override
                    public boolean mayTry() {
                        return ++tried[0] <= MAX_ENABLED_TRIED;
                    }
                });
            } catch (RuntimeException e) {
                if (!Evaluation.isEvaluationError(e)) {
                    throw e;
                }
                open.add(disjunct.name() + " (" + unevaluated(e) + ")");
            }
        }
        return new Divergence.Enabled(List.copyOf(here), elsewhere[0], List.copyOf(open), cut[0]);
    }

    private boolean concerns(Plan plan, Context context, Value node) {
        String self = reader.self();
        for (String argument : self != null && plan.target(null, self) != null ? List.of(self) : plan.arguments(null)) {
            if (plan.target(null, argument) instanceof Plan.Identifier identifier
                    && node.equals(context.lookup(identifier.id()))) {
                return true;
            }
        }
        return plan.arguments(null).isEmpty();
    }

    private String instance(Plan plan, Context context) {
        Map<String, String> bindings = bindings(plan, context);
        if (bindings.isEmpty()) {
            return plan.disjunct().name();
        }
        List<String> parts = new ArrayList<>();
        bindings.forEach((k, v) -> parts.add(k + " = " + v));
        return plan.disjunct().name() + "(" + String.join(", ", parts) + ")";
    }

    private static Map<String, String> bindings(Plan plan, Context context) {
        Map<String, String> bindings = new LinkedHashMap<>();
        for (String argument : plan.arguments(null)) {
            if (plan.target(null, argument) instanceof Plan.Identifier identifier
                    && context.lookup(identifier.id()) != null) {
                bindings.put(argument, ValueText.brief(context.lookup(identifier.id())));
            }
        }
        return bindings;
    }

    private static Map<String, String> shown(Map<String, Value> args) {
        Map<String, String> shown = new LinkedHashMap<>();
        args.forEach((k, v) -> shown.put(k, Partial.show(v)));
        return shown;
    }

    private static String shown(Object value) {
        return value instanceof Value v ? Partial.show(v) : String.valueOf(value);
    }

    private static List<Value> inOrder(SetValue set) {
        return set.bound() > MAX_BODIES ? null : Order.sorted(set);
    }
}
