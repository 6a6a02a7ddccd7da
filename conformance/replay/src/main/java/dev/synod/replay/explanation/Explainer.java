package dev.synod.replay.explanation;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.TemporalFormula;
import dev.synod.engine.Variable;
import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.model.ActionInstance;
import dev.synod.engine.model.Binding;
import dev.synod.engine.model.Diagnosis;
import dev.synod.engine.model.Diagnosis.Described;
import dev.synod.engine.model.EngineStructure;
import dev.synod.engine.model.Evaluation;
import dev.synod.engine.model.Obstacle;
import dev.synod.engine.model.Obstacles;
import dev.synod.engine.model.Partial;
import dev.synod.engine.model.Plan;
import dev.synod.engine.model.SourceText;
import dev.synod.engine.model.ValueDifferences;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.replay.analysis.Property;
import dev.synod.replay.messages.Mismatch;
import dev.synod.replay.messages.SpecStep;
import dev.synod.replay.result.Attempt;
import dev.synod.replay.result.Divergence;
import dev.synod.replay.result.Operand;
import dev.synod.replay.result.Violation;
import dev.synod.replay.search.Checks;
import dev.synod.replay.search.DecodedEvent;
import dev.synod.replay.search.EventReader;
import dev.synod.replay.search.PropertyTracker;
import dev.synod.replay.search.Quiescence;
import dev.synod.replay.search.ReducedStates;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.values.TraceValues;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.NextRelation.Disjunct;
import dev.synod.spec.resolved.NextRelation.Exists;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Symbol;
import dev.synod.trace.TraceEvent;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Explains why no action allows an event.
 *
 * <p>It only tells; whether an event is explained has been decided before.
 */
public final class Explainer {
    /** Stands in the place of the false conjunct if only the messages of an event are wrong. */
    public static final String MESSAGES = "the logged messages are those that the action sends";

    /** The number of states that are examined in any case; more are as long as that costs little. */
    private static final int MIN_STATES = 4;
    private static final int MAX_STATES = 500;
    private static final int CHEAP_BODIES = 2_000;
    private static final int MAX_POSSIBLE = 4;
    private static final int MAX_DESCRIBED = 3;
    private static final int MAX_ATTEMPTS = 12;
    private static final int MAX_SEARCHED = 200_000;
    private static final int MAX_ENABLED = 20;
    private static final int MAX_ENABLED_TRIED = 20_000;
    /** The longest time for an explanation. */
    private static final long NANOSECONDS = 700_000_000;

    private final LoadedSpecification specification;
    private final EventReader reader;
    private final Evaluator tool;
    private final SourceText source;
    private int tried;
    private final StateDifferences differences;
    private Obstacles obstacles;
    private final Consumer<Blame> closest;

    /** @param closest receives the disjunct of the closest attempt of each divergence */
    public Explainer(LoadedSpecification specification, EventReader reader, Consumer<Blame> closest) {
        this.closest = closest;
        this.specification = specification;
        this.reader = reader;
        this.tool = specification.evaluator();
        this.source = specification.source();
        this.differences = new StateDifferences(specification, false);
        this.obstacles = new Obstacles(tool, differences);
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
            Plan plan = decoded.plans().get(0);
            closest.accept(Blame.of(plan));
            Attempt attempt = attempt(Obstacles.ofArguments(plan, decoded.args(), source.text(plan.disjunct().body()),
                    "no next state agrees with the event (" + obstacles.unevaluated(e) + ")"), null, null);
            return new Divergence(decoded.event(), line, List.of(attempt), count(states), states.states().size(),
                    shown(states.states().get(0)), List.of(),
                    new Divergence.Enabled(List.of(), 0, List.of(), true));
        } finally {
            tool.watch().unlimited();
        }
    }

    private record Tried(Plan plan, Obstacle obstacle) {}

    private Divergence closest(DecodedEvent decoded, ReducedStates states, long line) {
        boolean onlyEffect = decoded.event().action() == null && !decoded.event().state().isEmpty();
        Blame.Explained explained = ranked(decoded, states, line, onlyEffect);
        closest.accept(new Blame(explained.plan(), explained.guard(),
                () -> onlyEffect ? furthest(decoded, states, line) : Optional.empty(),
                new RejectedAction(tool, explained.plan(), decoded.event().action(), reader.arguments(decoded, explained.plan()))));
        return explained.divergence();
    }

    private Optional<Blame.Explained> furthest(DecodedEvent decoded, ReducedStates states, long line) {
        tried = 0;
        tool.watch().limit(NANOSECONDS);
        try {
            return Optional.of(ranked(decoded, states, line, false));
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
            return Optional.empty();
        } finally {
            tool.watch().unlimited();
        }
    }

    private Blame.Explained ranked(DecodedEvent decoded, ReducedStates states, long line, boolean byEffect) {
        Comparator<Obstacle> order = byEffect ? Obstacle.NEAREST : Obstacle.FURTHEST;
        obstacles = new Obstacles(tool, differences, order);
        Map<Attempt, Tried> found = new LinkedHashMap<>();
        for (int i = 0; i < Math.min(states.states().size(), MAX_STATES) && (i < MIN_STATES || tried + obstacles.tried() < CHEAP_BODIES); i++) {
            State state = states.states().get(i);
            State given = reader.given(state, decoded.event(), decoded.node(), line);
            for (Plan plan : decoded.plans()) {
                Obstacle obstacle = obstacle(plan, decoded, reader.arguments(decoded, plan), state, given);
                // Where a step may also stutter, it explains nothing that the state has changed.
                if (plan != specification.stuttering() || decoded.plans().size() == 1 || obstacle.wrongEffects() == 0) {
                    found.putIfAbsent(notLeftOut(attempt(obstacle, state, given, byEffect), decoded, state), new Tried(plan, obstacle));
                }
            }
        }
        List<Attempt> attempts = new ArrayList<>(found.keySet());
        attempts.sort(Comparator.comparing(attempt -> found.get(attempt).obstacle(), order));
        Plan first = attempts.isEmpty() ? specification.stuttering() : found.get(attempts.get(0)).plan();
        Diagnosis.Guard guard = attempts.isEmpty() ? null : found.get(attempts.get(0)).obstacle().cause().guard();
        return new Blame.Explained(first, guard, divergence(decoded.event(), decoded.node(), attempts, states, line));
    }

    /** Adds to the reason why an optional step was not taken that its messages keep it from being left out. */
    private Attempt notLeftOut(Attempt attempt, DecodedEvent decoded, State state) {
        Mismatch messages = !decoded.event().details().optional() || attempt.conjunct().equals(MESSAGES) ? null
                : reader.sends().mismatch(decoded.event(), decoded.node(), SpecStep.stuttering(specification, state));
        return messages == null ? attempt : new Attempt(attempt.action(), attempt.bindings(), attempt.conjunct(), attempt.location(),
                attempt.reason() + "; if the step is left out, " + messages.text(), attempt.operands(), attempt.differences(),
                attempt.passed(), attempt.besides());
    }

    /** Explains that the event has the name of an operator that is no disjunct of the next-state relation. */
    public Divergence notADisjunct(TraceEvent event, ReducedStates states, long line) {
        Position definition = specification.actionDefinition(event.action()).position();
        Attempt attempt = new Attempt(event.action(), Map.of(), event.action(), specification.location(definition),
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
        closest.accept(Blame.of(plan));
        Attempt attempt = new Attempt(plan.disjunct().name(), plan.shownBindings(onward.context()),
                "nothing more can happen", specification.location(plan.disjunct().body()),
                "the run ended as if nothing more could happen, but the specification can continue with " + plan.shown(onward.context())
                        + unsent(plan), List.of(), List.of(), 0);
        return divergence(end, specification.values().string(end.node()), List.of(attempt), states, line);
    }

    /** Returns a remedy if a step that is still possible may be the receipt of a message that only the specification has sent. */
    private String unsent(Plan plan) {
        List<String> read = plan.expressions().stream().flatMap(expr -> Exprs.conjuncts(expr).stream())
                .filter(conjunct -> !conjunct.is(Builtin.UNCHANGED)).flatMap(conjunct -> Exprs.declared(conjunct).stream())
                .map(Symbol::name).distinct().filter(reader.unobserved()::contains).toList();
        return reader.sends().isOn() || read.isEmpty() ? "" : ". If that step receives a message, the program has not handled it or "
                + "has never sent it. To find a missing send, log the messages: with Tracer, network(\"" + read.get(0)
                + "\") and sending(transport)";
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
     * @param found        receives that conjunct, and the state that it reads
     */
    public Violation violation(Property judged, PropertyTracker.Witness witness, int explanations,
            BiConsumer<Diagnosis.Guard, State> found) {
        Diagnosis diagnosis = new Diagnosis(tool, new StateDifferences(specification, true));
        Property.Part part = witness.part();
        boolean step = part.when() == TemporalFormula.When.STEP;
        State state = step ? witness.from() : witness.to();
        State next = step ? witness.to() : specification.unknown();
        Described described = new Described(source.text(part.part().expr()), part.part().expr().position(),
                source.text(part.part().expr()) + " is false", List.of());
        tool.watch().limit(NANOSECONDS);
        try {
            List<Item> conjuncts = new ArrayList<>();
            diagnosis.flatten(part.part().formula(), part.part().context(), state, next, conjuncts);
            for (Item item : conjuncts) {
                if (Boolean.FALSE.equals(diagnosis.truth(item.expr(), item.context(), state, next))) {
                    described = diagnosis.describe(item, state, new Diagnosis.Step(next, next));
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
        if (described.guard() != null) {
            found.accept(described.guard(), state);
        }
        List<String> reads = part.reads().stream().map(v -> v.name()).toList();
        return new Violation(judged.name(), part.when().toString(), specification.location(judged.definition()),
                witness.event(), witness.line(), witness.hidden(), described.text(), specification.location(described.position()),
                described.reason(), operands(described), witness.from() == null ? Map.of() : shown(witness.from()),
                shown(witness.to()), reads, explanations);
    }

    private Map<String, String> shown(State state) {
        Map<String, String> values = new LinkedHashMap<>();
        for (Variable variable : specification.variables().values()) {
            values.put(variable.name(), EngineStructure.whole(state.find(variable)));
        }
        return values;
    }

    // -- one disjunct ------------------------------------------------------------------------------------------------

    private Obstacle obstacle(Plan plan, DecodedEvent decoded, Map<String, Value> args, State from, State given) {
        return obstacles.of(plan, decoded.event().action(), args, from, given, instance -> {
            Obstacle unmet = unmet(decoded, instance, from, given);
            return unmet != null ? unmet : new Obstacle(plan.disjunct().name(), plan.shownBindings(instance.context()),
                    new Described(source.text(plan.disjunct().body()), plan.disjunct().body().position(),
                            "its conjuncts hold one by one, but not together", List.of()),
                    instance.conjuncts().size(), List.of(), instance, 1);
        });
    }

    private Attempt attempt(Obstacle found, State from, State given) {
        return attempt(found, from, given, false);
    }

    private Attempt attempt(Obstacle found, State from, State given, boolean byEffect) {
        Described cause = found.cause();
        List<StateDifferences.Entry> entries = found.effect() == null ? List.of() : differences.of(found.effect(), from, given);
        // A report has no room for long values, so the reason says how they differ. It mostly has one of them already.
        String further = entries.stream().limit(MAX_DESCRIBED).flatMap(entry -> entry.ifLong(ValueDifferences.LOGGED).stream())
                .filter(clause -> !cause.reason().contains(clause)).map(clause -> "; " + clause).collect(Collectors.joining());
        if (!further.isEmpty() && entries.size() > MAX_DESCRIBED) {
            further += "; and " + (entries.size() - MAX_DESCRIBED) + " more entries differ";
        }
        String reason = (byEffect && !entries.isEmpty() ? differences.onlyChange(from, given) : "") + cause.reason() + further;
        return new Attempt(found.action(), found.bindings(), cause.text(), specification.location(cause.position()), reason,
                operands(cause), entries.stream().map(StateDifferences.Entry::difference).toList(), found.passed(), found.besides());
    }

    private static List<Operand> operands(Described described) {
        return described.operands().stream().map(operand -> new Operand(operand.getKey(), operand.getValue())).toList();
    }

    /** Explains why no step of an action agrees with an event's partial values, checks and messages; null if one does. */
    private Obstacle unmet(DecodedEvent decoded, ActionInstance instance, State from, State given) {
        Plan plan = instance.plan();
        Context context = instance.context();
        Value[] logged = reader.logged(from, decoded.event(), decoded.node(), 0);
        Obstacle[] best = new Obstacle[1];
        Mismatch[] fewest = new Mismatch[1];
        instance.successors(tool, from, given, next -> {
            Variable wrong = specification.variables().values().stream().filter(v -> logged[v.index()] instanceof Partial known
                    && next.find(v) != null && !Partial.matches(known, next.get(v))).findFirst().orElse(null);
            Checks.Failure failure = wrong != null || !next.isComplete() ? null
                    : reader.checks().failure(decoded, plan, context, from, next);
            if (wrong != null || failure != null) {
                String text = wrong != null ? wrong.name() + "'" : failure.check().expression();
                int passed = instance.conjuncts().size() + 1
                        + (wrong != null ? 0 : 1 + decoded.event().details().checks().indexOf(failure.check()));
                if (best[0] == null || best[0].passed() < passed) {
                    Described cause = unlike(text, plan.disjunct().body().position(), wrong != null ? next.get(wrong) : failure.actual(),
                            wrong != null ? logged[wrong.index()] : failure.logged());
                    best[0] = new Obstacle(plan.disjunct().name(), plan.shownBindings(context), cause, passed, List.of(), null,
                            wrong != null ? 1 : 0);
                }
            }
            Mismatch messages = wrong != null || failure != null || !next.isComplete() ? null
                    : reader.sends().mismatch(decoded.event(), decoded.node(), SpecStep.of(instance, from, next));
            if (messages != null && (fewest[0] == null || messages.size() < fewest[0].size())) {
                fewest[0] = messages;
            }
            return ++tried > MAX_SEARCHED;
        });
        if (fewest[0] != null) {
            // All else agrees in this step, so it is closer than any other.
            int passed = instance.conjuncts().size() + 2 + decoded.event().details().checks().size();
            return new Obstacle(plan.disjunct().name(), plan.shownBindings(context),
                    new Described(MESSAGES, plan.disjunct().body().position(), fewest[0].text(), List.of()), passed, List.of(),
                    null, 0);
        }
        return best[0];
    }

    /** Describes an expression whose logged value is not the expected one, which is a text if it could not be computed. */
    private static Described unlike(String text, Position position, Object expected, Value logged) {
        if (expected instanceof Value value) {
            Optional<String> difference = ValueDifferences.ifLong(ValueDifferences.LOGGED, value, logged, path -> text + path);
            if (difference.isPresent()) {
                return new Described(text, position, difference.get(), List.of(Map.entry(text, EngineStructure.whole(value))));
            }
        }
        return new Described(text, position,
                text + " is " + Diagnosis.shown(expected) + " by the specification and " + Partial.show(logged) + " in the trace", List.of());
    }

    // -- states ------------------------------------------------------------------------------------------------------

    /** @param node the node that takes the step; null if that is not known, or nobody's */
    private Divergence.Enabled enabled(State state, Value node) {
        Set<String> here = new LinkedHashSet<>();
        long[] elsewhere = new long[1];
        Set<String> open = new LinkedHashSet<>();
        boolean[] cut = new boolean[1];
        int[] tried = new int[1];
        boolean[] isArgument = {node == null || reader.self() != null};
        for (Plan plan : specification.plans()) {
            Disjunct disjunct = plan.disjunct();
            Binding binding = Binding.of(specification.evaluator(), plan);
            try {
                binding.walk(state, specification.unknown(), new Binding.Visitor() {
                    @Override
                    public void body(ActionInstance instance) {
                        isArgument[0] = isArgument[0] || !plan.arguments(null).isEmpty() && concerns(plan, instance.context(), node);
                        if (!instance.successors(tool, state, specification.unknown(), next -> true)) {
                            return;
                        }
                        if (node == null || concerns(plan, instance.context(), node)) {
                            if (here.size() < MAX_ENABLED) {
                                here.add(instance.shown());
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
                        return Obstacles.inOrder(set);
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
                open.add(disjunct.name() + " (" + obstacles.unevaluated(e) + ")");
            }
        }
        if (!isArgument[0] && elsewhere[0] > 0) {
            // The node only names who wrote the log, so no action is at another node.
            return enabled(state, null);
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
}
