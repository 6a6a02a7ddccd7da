package dev.synod.replay.search;

import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.compile.Context;
import dev.synod.engine.model.ActionInstance;
import dev.synod.engine.model.Partial;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.LargeSet;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.replay.messages.Mismatch;
import dev.synod.replay.messages.SendCheck;
import dev.synod.replay.messages.SpecStep;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.specification.Symmetry;
import dev.synod.replay.values.TraceValues;
import dev.synod.replay.values.Updating;
import dev.synod.spec.library.RuleModules;
import dev.synod.trace.Fields;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.mapping.StateLine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the events of one trace: which disjuncts of the next-state relation each may be, with which arguments, and what it says of
 * the next state. Whatever does not fit the specification is reported with its line.
 */
public final class EventReader {
    private static final Fields<Value> NOTHING = new Fields<>(new String[0], new Value[0]);

    private final LoadedSpecification specification;
    private final TraceValues values;
    private final Function<dev.synod.trace.Value, Value> decoding;
    private final Checks checks;
    private final Tables tables;
    private final SendCheck sends;
    private final OptionalSteps optional;
    private final Namesakes namesakes;
    private final String trace;
    private final TraceHeader header;
    private final List<Variable> observed = new ArrayList<>();
    private final List<Variable> shared = new ArrayList<>();
    /** The variables of which the trace says nothing. */
    private final List<Variable> unlisted;
    /** The disjuncts that an event may be, by its action, with the arguments that it had then. */
    private final Map<String, Fitting> fitting = new HashMap<>();
    /** Nodes as the specification writes them, by their names. */
    private final Map<String, Value> nodes = new HashMap<>();

    /** The same for nodes that no observed variable has, by the action and the name. */
    private final Map<List<String>, Value> acting = new HashMap<>();
    /** The arguments that some events leave open, by their actions. */
    private final Map<String, Set<String>> open = new TreeMap<>();
    /** The variables that the header lists and that no event has given so far, if each event gives only some. */
    private final Set<String> awaited = new LinkedHashSet<>();

    /** The values at the start of the line that the present event belongs to; null unless it has several steps. */
    private State lineStart;

    private record Fitting(String[] args, List<Plan> plans) {
        boolean isFor(String[] others) {
            return others == args || Arrays.equals(others, args);
        }
    }

    /** @param trace what errors call it */
    public EventReader(LoadedSpecification specification, String trace, TraceHeader header) {
        this(specification, trace, header, new SendCheck(specification, header), null);
    }

    private EventReader(LoadedSpecification specification, String trace, TraceHeader header, SendCheck sends, EventReader other) {
        this.specification = specification;
        this.values = specification.values();
        this.decoding = values::pattern;
        this.checks = other == null ? new Checks(specification) : other.checks;
        this.optional = other == null ? new OptionalSteps() : other.optional;
        this.namesakes = other == null ? new Namesakes(specification, checks, header) : other.namesakes;
        this.tables = other == null ? new Tables(specification, trace, header) : other.tables;
        this.sends = sends;
        this.trace = trace;
        this.header = header;
        header.observed().forEach(v -> observed.add(specification.variables().get(v)));
        header.shared().forEach(v -> shared.add(specification.variables().get(v)));
        if (header.sampled()) {
            awaited.addAll(header.observed());
            awaited.addAll(header.shared());
        }
        unlisted = specification.variables().values().stream().filter(v -> !observed.contains(v) && !shared.contains(v)).toList();
    }

    /** Creates a reader that has seen the same events as another and continues independently. */
    public EventReader(EventReader other) {
        this(other.specification, other.trace, other.header, other.sends, other);
        nodes.putAll(other.nodes);
        acting.putAll(other.acting);
        other.open.forEach((action, arguments) -> open.put(action, new TreeSet<>(arguments)));
        awaited.retainAll(other.awaited);
    }

    /** Returns the argument that is the acting node, or null where the header names none. */
    public String self() {
        return header.self();
    }

    /**
     * Reads an event.
     *
     * @param state a state that explains the trace so far: nodes are called as in the functions that it holds
     * @throws TraceFormatException if the event names what the specification does not know
     */
    public DecodedEvent read(TraceEvent event, long line, State state) {
        if (!awaited.isEmpty()) {
            awaited.removeIf(variable -> event.state().getOrDefault(variable, dev.synod.trace.Value.UNLOGGED)
                    != dev.synod.trace.Value.UNLOGGED);
        }
        if (event.details().instance() != null && header.options().instances() == null) {
            throw new TraceFormatException(trace, line, 0, "an event with \"instance\", and no \"instances\" in the header",
                    "both or neither", "Declare the instances in the header");
        }
        namesakes.note(event);
        sends.begin(state);
        sends.requireNetwork(event, trace, line);
        Fields<Value> args = event.args() == null ? NOTHING : Fields.of(event.args(), decoding);
        Value named = header.self() == null ? null : args.get(header.self());
        Value node = node(event, named, line, state);
        if (named != null && !Objects.equals(named, node)) {
            throw new TraceFormatException(trace, line, 0,
                    header.self() + " = " + ValueText.brief(named) + " in an event at node " + node,
                    header.self() + " = " + node, "The header says that " + header.self() + " is the acting node");
        }
        List<Plan> plans = event.details().stutter() ? List.of(specification.stuttering()) : plans(event, args, line);
        if (StateLine.is(event)) {
            plans = Stream.concat(Stream.of(specification.stuttering()), plans.stream()).toList();
        }
        if (plans.isEmpty() && event.details().optional() && !specification.isUndivided(event.action())) {
            throw new TraceFormatException(trace, line, 0, "the optional step " + event.action() + ", which the next-state relation "
                    + "never takes", "one of its actions: " + String.join(", ", specification.actions()),
                    "Correct the step, or name a next-state relation that has it");
        }
        if (!event.details().checks().isEmpty()) {
            plans = withChecked(event, args.keySet(), plans);
            plans.forEach(plan -> checks.prepare(event, plan));
        }
        return new DecodedEvent(event, node, args, plans, new ArrayList<>());
    }

    /** Returns the disjuncts, divided further if the event's checks name identifiers that are bound inside of the action. */
    private List<Plan> withChecked(TraceEvent event, Set<String> args, List<Plan> plans) {
        String action = event.action();
        Set<String> inside = new HashSet<>(action == null || plans.isEmpty() ? List.of() : checks.candidates(event));
        inside.removeIf(name -> plans.get(0).target(action, name) != null || specification.binding(action, Set.of(name)).isEmpty());
        if (inside.isEmpty()) {
            return plans;
        }
        inside.addAll(args);
        List<Plan> divided = specification.binding(action, inside);
        return divided.isEmpty() ? plans : ownFirst(divided, action);
    }

    /**
     * Returns whether an event's step may not have happened in a state.
     *
     * @param taken whether a step was found that agrees with all that the event says
     */
    boolean mayBeLeftOut(DecodedEvent event, boolean taken, State from, Successors successors, SearchNotes notes) {
        return event.event().details().optional()
                && optional.mayBeLeftOut(event.event(), taken, () -> isEnabled(event, from, successors, notes), notes)
                && sendsAgree(event, SpecStep.stuttering(specification, from), notes);
    }

    /** Returns whether an event logs the messages of a step, and notes if that cannot be decided. */
    private boolean sendsAgree(DecodedEvent event, SpecStep step, SearchNotes notes) {
        Mismatch mismatch = sends.mismatch(event.event(), event.node(), step);
        if (mismatch instanceof Mismatch.Undecided) {
            notes.miss("at event " + event.event().n() + " " + mismatch.text());
        }
        return mismatch == null;
    }

    /** Returns whether an event logs the messages of a step between two states, which the specification need not allow. */
    public boolean logsSendsOf(DecodedEvent event, State from, State to) {
        if (!sends.isOn()) {
            return true;
        }
        List<SpecStep> steps = new ArrayList<>();
        event.plans().forEach(plan ->
                steps.addAll(SpecStep.between(specification.evaluator(), plan, event.event().action(), arguments(event, plan), from, to)));
        if (steps.isEmpty()) {
            steps.add(new SpecStep(event.plans().isEmpty() ? specification.stuttering() : event.plans().get(0), () -> null, from, to));
        }
        return steps.stream().map(step -> sends.mismatch(event.event(), event.node(), step))
                .anyMatch(mismatch -> mismatch == null || mismatch instanceof Mismatch.Undecided);
    }

    private boolean isEnabled(DecodedEvent event, State from, Successors successors, SearchNotes notes) {
        boolean[] found = {false};
        if (sends.isOn() || Arrays.stream(logged(from, event.event(), event.node(), 0)).anyMatch(Objects::nonNull)) {
            for (Plan plan : event.plans()) {
                successors.find(new Successors.Question(plan, event.event().action(), arguments(event, plan), () -> hints(event), from,
                        specification.unknown(), null, demands(event, List.of(), false)), notes,
                        (next, places, context) -> found[0] = true);
            }
        }
        return found[0];
    }

    /** Returns whether a step is a stuttering step, which no action gets credit for. */
    boolean stutters(Plan plan) {
        return plan == specification.stuttering();
    }

    /** Returns warnings on the events so far. */
    public List<String> notes() {
        return optional.notes();
    }

    /** Returns what to say of a logged string that is probably meant as another value; null if there is none. */
    public String namesake() {
        return namesakes.first();
    }

    /** Sets the values at the start of the line that the next event belongs to; null if it is read on its own. */
    void lineStartsWith(State start) {
        lineStart = start;
    }

    /** Returns whether a state has what the steps of a line so far say of it, so that the line can be interrupted there. */
    boolean isSettled(OpenLine line, State state) {
        Value[] logged = compared(overlaid(state, line.start()), line.last(), node(line.last()), 0);
        return specification.variables().values().stream().allMatch(variable -> logged[variable.index()] == null
                || Partial.matches(logged[variable.index()], state.get(variable)));
    }

    private static State overlaid(State state, State known) {
        Value[] values = known.toArray();
        Value[] others = state.toArray();
        Arrays.setAll(values, i -> values[i] != null ? values[i] : others[i]);
        return new State(values);
    }

    /** Returns what interprets the events' rows. */
    public Tables tables() {
        return tables;
    }

    /** Returns what checks the events' messages. */
    public SendCheck sends() {
        return sends;
    }

    /** Returns what evaluates the events' checks. */
    public Checks checks() {
        return checks;
    }

    /** Returns likely values of an unlogged argument: those that occur in the event. */
    public List<Value> hints(DecodedEvent decoded) {
        List<Value> hints = decoded.hints();
        if (hints.isEmpty()) {
            decoded.args().values().forEach(v -> ValueParts.add(v, hints));
            decoded.event().details().bindings().values().forEach(v -> ValueParts.add(values.decode(v), hints));
            if (sends.isOn()) {
                for (SentMessage sent : decoded.event().sent()) {
                    ValueParts.add(values.pattern(sent.message()), hints);
                    sent.to().forEach(node -> ValueParts.add(values.decode(node), hints));
                }
            }
            decoded.event().details().checks().forEach(check -> ValueParts.add(values.pattern(check.value()), hints));
            for (dev.synod.trace.Value v : decoded.event().state().values()) {
                if (v instanceof dev.synod.trace.Value.Updates updates) {
                    updates.updates().stream().filter(u -> u.argument() != null)
                            .forEach(u -> ValueParts.add(values.decode(u.argument()), hints));
                } else if (v instanceof dev.synod.trace.Value.Unlogged) {
                    continue;
                } else if (v instanceof dev.synod.trace.Value.Except except) {
                    except.changed().forEach(e -> {
                        ValueParts.add(values.decode(e.key()), hints);
                        ValueParts.add(values.decode(e.value()), hints);
                    });
                } else {
                    ValueParts.add(values.pattern(v), hints);
                }
            }
        }
        return hints;
    }

    /** Returns the arguments that an event gives to a disjunct: those logged, and the acting node where it was not. */
    public Map<String, Value> arguments(DecodedEvent decoded, Plan plan) {
        String self = header.self();
        if (self == null || decoded.args().containsKey(self) || plan.target(decoded.event().action(), self) == null) {
            return decoded.args();
        }
        Map<String, Value> args = new LinkedHashMap<>(decoded.args());
        args.put(self, decoded.node());
        return args;
    }

    /** Returns whether the node of an event is the same value whatever the state in which the event is read. */
    public boolean isNodeCertain(DecodedEvent decoded) {
        String text = decoded.event().node();
        return nodes.containsKey(text) || header.self() == null && observed.isEmpty()
                || NodeValues.readings(specification, header, text).size() == 1;
    }

    private List<Plan> plans(TraceEvent event, Fields<Value> args, long line) {
        Fitting last = fitting.get(event.action());
        if (last == null || !last.isFor(args.names())) {
            last = new Fitting(args.names(), fittingPlans(event, args.keySet(), line));
            fitting.put(event.action(), last);
            noteOpen(event.action(), args.keySet(), last.plans);
        }
        return last.plans;
    }

    private void noteOpen(String action, Set<String> args, List<Plan> plans) {
        Set<String> known = new HashSet<>(args);
        if (header.self() != null) {
            known.add(header.self());
        }
        for (Plan plan : plans) {
            List<String> left = action == null ? List.of() : plan.open(action, known);
            if (!left.isEmpty()) {
                open.computeIfAbsent(action, a -> new TreeSet<>()).addAll(left);
            }
        }
    }

    /** Returns the arguments that the events read so far leave open, by their actions: any values that allow the step explain it. */
    public Map<String, Set<String>> open() {
        return open;
    }

    /** Puts the disjuncts of an action before those of other actions that apply it. */
    private static List<Plan> ownFirst(List<Plan> plans, String action) {
        return plans.stream().sorted(Comparator.comparing(plan -> !plan.disjunct().name().equals(action))).toList();
    }

    private List<Plan> fittingPlans(TraceEvent event, Set<String> args, long line) {
        String action = event.action();
        List<Plan> named = action == null ? specification.plans() : specification.named(action);
        if (named == null) {
            if (specification.actionDefinition(action) != null) {
                return List.of();
            }
            throw new TraceFormatException(trace, line, 0, "the action " + action,
                    "an action of " + specification.module() + ": " + String.join(", ", specification.actions()),
                    "Correct the name, or add the action to the specification");
        }
        if (action != null && specification.isMereConjunct(action, args)) {
            return List.of();
        } else if (args.isEmpty()) {
            return ownFirst(named, action);
        }
        List<Plan> found = withArguments(ownFirst(named, action), action, args);
        if (found.isEmpty()) {
            Set<String> known = new TreeSet<>();
            named.forEach(p -> known.addAll(p.arguments(action)));
            Set<String> inside = new HashSet<>(args);
            inside.removeAll(known);
            if (action != null && !inside.isEmpty()) {
                found = withArguments(ownFirst(specification.binding(action, inside), action), action, args);
            }
            if (!found.isEmpty()) {
                return found;
            }
            String unknown = String.join(", ", args.stream().filter(a -> !known.contains(a)).toList());
            throw new TraceFormatException(trace, line, 0,
                    "the argument" + (unknown.isEmpty() ? "s " + String.join(", ", args) + " together" : " " + unknown)
                            + " of " + (action == null ? "the event" : action),
                    known.isEmpty() ? "no arguments" : "some of " + String.join(", ", known),
                    "Name the arguments as the specification does");
        }
        return found;
    }

    private static List<Plan> withArguments(List<Plan> plans, String action, Set<String> args) {
        List<Plan> found = new ArrayList<>(plans.size());
        for (Plan plan : plans) {
            boolean all = true;
            for (String arg : args) {
                all &= plan.target(action, arg) != null;
            }
            if (all) {
                found.add(plan);
            }
        }
        return found;
    }

    /**
     * Returns the event's node as the specification writes it: nodes are strings in a trace, and in the specification perhaps
     * numbers, or the null constant's kind of value.
     */
    private Value node(TraceEvent event, Value named, long line, State state) {
        String text = event.node();
        Value known = nodes.get(text);
        if (known != null) {
            return known;
        } else if (!event.hasNode() && named == null && observed.isEmpty() && header.self() == null) {
            return values.string(text);
        }
        List<SetValue> domains = new ArrayList<>();
        for (Variable variable : observed) {
            Value function = state.find(variable);
            if (!(function instanceof FunctionValue fcn)) {
                throw notAFunction(variable, function, line);
            }
            Value key = NodeValues.keyOf(specification, header, text, fcn);
            if (key != null) {
                nodes.put(text, key);
                return key;
            }
            domains.add(fcn.domain());
        }
        // A coordinator or a client has no value of its own in what the others observe; it just changes nothing there.
        List<String> logged = observed.stream().map(Variable::name)
                .filter(name -> event.state().getOrDefault(name, dev.synod.trace.Value.UNLOGGED) != dev.synod.trace.Value.UNLOGGED)
                .toList();
        List<String> key = Arrays.asList(event.action(), text);
        if (logged.isEmpty() && named == null && acting.containsKey(key)) {
            return acting.get(key);
        } else if (observed.isEmpty() && named != null && isCalled(named, text) && NodeValues.isDeclared(header, named)) {
            return named;
        }
        List<Value> readings = NodeValues.readings(specification, header, text);
        List<Plan> plans = event.action() == null ? specification.plans() : specification.named(event.action());
        Value taken = header.self() == null || plans == null || readings.size() == 1 && observed.isEmpty() ? null
                : NodeValues.taken(specification, readings, plans, event.action(), header.self(), state);
        if (!logged.isEmpty() || !observed.isEmpty() && taken == null && !mayBeAnywhere(event)) {
            if (!event.hasNode()) {
                String whose = String.join(" and ", logged.isEmpty()
                        ? observed.stream().map(variable -> variable.name()).toList() : logged);
                throw new TraceFormatException(trace, line, 0, "an event without a node", "the node that takes the step, since "
                        + whose + " is logged node by node", "Give its pointer (\"node\" in the mapping), or log " + whose
                        + " whole");
            }
            throw new TraceFormatException(trace, line, 0, "the node \"" + text + "\"",
                    "a node of the run: " + String.join(" or ", domains.stream().map(ValueText::brief).distinct().toList()),
                    "Correct the node, or the header's constants" + (logged.isEmpty() ? ""
                            : "; or log " + String.join(" and ", logged) + " whole, as \"shared\""));
        }
        if (readings.isEmpty() && mayBeAnywhere(event)
                && event.details().checks().stream().noneMatch(check -> check.expression().contains("node"))) {
            // Nothing is compared with this node, so it need not be a value of the specification.
            return values.string(text);
        } else if (readings.isEmpty()) {
            throw new TraceFormatException(trace, line, 0, "the node \"" + text + "\"", "a value of the type that is declared for nodes",
                    "Correct the node or its type, or the constants");
        }
        Value node = taken != null ? taken : NodeValues.likely(specification, readings, text);
        node = named != null && readings.contains(named) ? named : node;
        acting.put(key, node);
        return node;
    }

    /** Returns whether the header leaves open which node takes the step: it names no acting node, or none of this action. */
    private boolean mayBeAnywhere(TraceEvent event) {
        List<Plan> named = event.action() == null ? null : specification.named(event.action());
        return header.self() == null
                || named != null && named.stream().anyMatch(plan -> plan.target(event.action(), header.self()) == null);
    }

    private static boolean isCalled(Value key, String text) {
        return key instanceof Atom atom ? atom.text().equals(text) : key instanceof IntValue && key.toString().equals(text);
    }

    private TraceFormatException notAFunction(Variable variable, Value value, long line) {
        return new TraceFormatException(trace, line, 0,
                variable.name() + " as observed, whose value is not a function: " + ValueText.brief(value),
                "a variable that is a function of the node", "List " + variable.name() + " under \"shared\"");
    }

    /**
     * Returns the next state as far as the event gives it.
     *
     * @return a state with the variables whose whole next value the event gives, and no others
     */
    public State given(State from, TraceEvent event, Value node, long line) {
        Value[] given = logged(from, event, node, line);
        for (int i = 0; i < given.length; i++) {
            given[i] = given[i] instanceof Partial ? null : given[i];
        }
        return new State(given);
    }

    /** Returns for each variable what the event says of its next value: all of it, a {@link Partial} one, or null. */
    public Value[] logged(State from, TraceEvent event, Value node, long line) {
        if (lineStart == null) {
            return compared(from, event, node, line);
        }
        Value[] given = compared(overlaid(from, lineStart), event, node, line);
        if (OpenLine.isContinued(event)) {
            Value[] deferred = lineStart.toArray();
            Arrays.setAll(given, i -> deferred[i] == null ? given[i] : null);
        }
        return given;
    }

    /** Returns the same for an event whose changes are relative to a given state. */
    private Value[] compared(State from, TraceEvent event, Value node, long line) {
        Value[] given = listed(from);
        Map<String, dev.synod.trace.Value> logged = event.state();
        boolean othersOpen = header.leavesOthersOpen(event);
        for (Variable variable : observed) {
            dev.synod.trace.Value change = logged.get(variable.name());
            Value before = from.get(variable);
            if (change == dev.synod.trace.Value.UNLOGGED) {
                given[variable.index()] = othersOpen || !OpenLine.isContinued(event) ? null : othersUnchanged(before, node);
            } else if (change != null) {
                given[variable.index()] = changedAt(variable, before, node, change, othersOpen, line);
            } else if (othersOpen) {
                Value own = TraceValues.apply(before, node);
                given[variable.index()] = own == null ? null : new Partial(Map.of(node, own));
            }
        }
        for (Variable variable : shared) {
            dev.synod.trace.Value change = logged.get(variable.name());
            if (change != null && tables.variables().contains(variable)) {
                given[variable.index()] = tables.after(variable, from, event, line);
            } else if (change != null) {
                given[variable.index()] = change == dev.synod.trace.Value.UNLOGGED ? null
                        : changed(variable, from.get(variable), change, line);
            }
        }
        return given;
    }

    private static Value othersUnchanged(Value before, Value node) {
        if (!(before instanceof FunctionValue function)) {
            return null;
        }
        Map<Value, Value> entries = new HashMap<>();
        function.keys().forEach(key -> entries.put(key, function.get(key)));
        entries.remove(node);
        return new Partial(entries);
    }

    /** Returns what an event says of a step besides the whole values of a state that {@link #given} has returned. */
    public Successors.Demands demands(DecodedEvent decoded, State from, State given, long line) {
        TraceEvent event = decoded.event();
        if (tables.mismatch(from, event, line) != null) {
            return Successors.Demands.IMPOSSIBLE;
        } else if (event.details().checks().isEmpty() && (given.isComplete()
                || !header.leavesOthersOpen(event) && !hasPartial(event.state()) && !OpenLine.isContinued(event))) {
            return sends.isOn() ? demands(decoded, List.of(), true) : Successors.Demands.NONE;
        }
        return demands(decoded, Arrays.stream(logged(from, event, decoded.node(), line))
                .<Predicate<Value>>map(known -> known instanceof Partial ? value -> Partial.matches(known, value) : null).toList(), true);
    }

    private Successors.Demands demands(DecodedEvent decoded, List<Predicate<Value>> filters, boolean withSends) {
        return new Successors.Demands() {
            @Override
            public List<Predicate<Value>> filters() {
                return filters;
            }

            @Override
            public boolean exclude(Plan plan, Context context, State before) {
                return checks.failsBefore(decoded, plan, context, before);
            }

            @Override
            public boolean accept(Plan plan, Context context, State before, State after) {
                return checks.failure(decoded, plan, context, before, after) == null;
            }

            @Override
            public boolean acceptSends(ActionInstance instance, State before, State after, SearchNotes notes) {
                return !withSends || !sends.isOn() || sendsAgree(decoded, SpecStep.of(instance, before, after), notes);
            }
        };
    }

    /** Returns the states from which the event's changes make sense; all where the trace says only whole values. */
    public ReducedStates fitting(DecodedEvent decoded, ReducedStates states, long line) {
        return states.states().size() == 1 ? states : states.with(states.states().stream().filter(state -> {
            try {
                given(state, decoded.event(), decoded.node(), line);
                return true;
            } catch (SpecException | TraceFormatException e) {
                return false;
            }
        }).toList());
    }

    /** Returns a state without the variables that the header does not list. */
    private Value[] listed(State from) {
        Value[] listed = from.toArray();
        for (Variable variable : unlisted) {
            listed[variable.index()] = null;
        }
        return listed;
    }

    private Value changed(Variable variable, Value before, dev.synod.trace.Value change, long line) {
        if (change instanceof dev.synod.trace.Value.Updates updates) {
            return Updating.apply(values, variable.name(), before, updates);
        } else if (change instanceof dev.synod.trace.Value.Except except) {
            Value after = values.except(before, except);
            if (after == null) {
                throw noFunctionToChange(variable, before, line);
            }
            return after;
        }
        return values.pattern(change).settled();
    }

    private Value changedAt(Variable variable, Value before, Value node, dev.synod.trace.Value change, boolean othersOpen, long line) {
        Value value;
        if (change instanceof dev.synod.trace.Value.Except except) {
            Value own = TraceValues.apply(before, node);
            value = own == null ? null : values.except(own, except);
            if (own != null && value == null) {
                throw noFunctionToChange(variable, own, line);
            }
        } else if (change instanceof dev.synod.trace.Value.Updates updates) {
            Value own = TraceValues.apply(before, node);
            value = own == null ? null : Updating.apply(values, variable.name(), own, updates);
        } else {
            value = values.pattern(change);
            Value own = TraceValues.apply(before, node);
            if (own instanceof LargeSet && own.equals(value)) {
                // A node that comes back logs all that it has; what is as it was need not be compared again.
                value = own;
            }
        }
        if (value != null && (othersOpen || value instanceof Partial) && TraceValues.apply(before, node) != null) {
            Map<Value, Value> entries = new HashMap<>();
            (othersOpen ? ArraySet.EMPTY : ((FunctionValue) before).keys()).forEach(key ->
                    entries.put(key, TraceValues.apply(before, key)));
            entries.put(node, value);
            return new Partial(entries);
        }
        Value after = value == null ? null : TraceValues.except(before, node, value);
        if (after == null) {
            throw !(before instanceof FunctionValue) ? notAFunction(variable, before, line)
                    : new TraceFormatException(trace, line, 0, "a value of " + variable.name() + " at " + node,
                            "a node in its domain", "Correct the node, or list the variable under \"shared\"");
        }
        return after;
    }

    private TraceFormatException noFunctionToChange(Variable variable, Value before, long line) {
        return new TraceFormatException(trace, line, 0,
                "a change of entries (#except) of " + variable.name() + ", whose value is not a function: "
                        + ValueText.brief(before), "a whole value", "Log the variable's whole value");
    }

    /** Returns the event's node in the form that was found before, or else as a string. */
    public Value node(TraceEvent event) {
        if (nodes.isEmpty() && acting.isEmpty()) {
            return values.string(event.node());
        }
        return nodes.getOrDefault(event.node(),
                acting.getOrDefault(Arrays.asList(event.action(), event.node()), values.string(event.node())));
    }

    /**
     * Returns the part of the next state that is known of a hidden step: logged variables keep their values, unless they are only
     * sampled.
     */
    public State unchanged(State from) {
        return header.sampled() || header.options().othersOpen() ? specification.unknown() : new State(listed(from));
    }

    /** Returns blocks of strings that an event does not distinguish. */
    public List<int[]> alike(TraceEvent event) {
        Set<String> strings = new HashSet<>();
        List<Value> named = new ArrayList<>();
        List<dev.synod.trace.Value> logged = new ArrayList<>(event.state().values());
        if (event.args() != null) {
            logged.addAll(event.args().values());
        }
        for (dev.synod.trace.Value value : logged) {
            Symmetry.strings(value, strings);
            if (value instanceof dev.synod.trace.Value.Updates updates) {
                updates.updates().forEach(u -> {
                    u.path().forEach(key -> named.add(values.decode(key)));
                    if (u.argument() != null) {
                        named.add(values.decode(u.argument()));
                    }
                });
            } else if (value instanceof dev.synod.trace.Value.Unlogged) {
                continue;
            } else if (value instanceof dev.synod.trace.Value.Except except) {
                except.changed().forEach(e -> {
                    named.add(values.decode(e.key()));
                    named.add(values.decode(e.value()));
                });
                except.gone().forEach(key -> named.add(values.decode(key)));
            } else {
                named.add(values.pattern(value));
            }
        }
        if (!observed.isEmpty() || header.self() != null) {
            strings.add(event.node());
            named.add(values.string(event.node()));
        }
        return specification.symmetry().blocks(named, strings);
    }

    /** Returns the argument that names the acting node of an event, with its value; nothing if the header declares none. */
    Map<String, Value> owner(DecodedEvent event) {
        return header.self() == null ? Map.of() : Map.of(header.self(), event.args().getOrDefault(header.self(), event.node()));
    }

    /** Returns a key that is equal for events that differ only in their owners. */
    Object withoutOwner(TraceEvent event) {
        Map<String, dev.synod.trace.Value> args = new HashMap<>(event.args() == null ? Map.of() : event.args());
        args.remove(header.self());
        return Arrays.asList(event.action(), args);
    }

    /** Returns the event that another owner's same step would give. */
    DecodedEvent by(DecodedEvent owner, DecodedEvent event) {
        Map<String, Value> args = new LinkedHashMap<>(event.args());
        owner(owner).forEach(args::replace);
        return new DecodedEvent(event.event(), owner.node(), args, event.plans(), new ArrayList<>());
    }

    /** Returns the variables that no event has given so far, though they may have changed. */
    public List<String> neverGiven() {
        List<String> loggable = worthLogging();
        return specification.variables().keySet().stream()
                .filter(v -> !checks.mention(v) && !sends.covers(v))
                .filter(v -> awaited.contains(v) || loggable.contains(v)).toList();
    }

    /** Returns the variables that the trace does not log, although a program might. */
    List<String> worthLogging() {
        List<String> variables = new ArrayList<>(unobserved());
        // A network is logged through its messages.
        variables.removeIf(sends::covers);
        specification.engine().spec().sources().keySet().forEach(module -> variables.removeAll(RuleModules.historyVariables(module)));
        return variables;
    }

    /** Returns the variables that the trace does not log. */
    public List<String> unobserved() {
        return specification.variables().keySet().stream()
                .filter(v -> !header.observed().contains(v) && !header.shared().contains(v))
                .toList();
    }

    /** Returns whether an event says something that the analyses of the specification's text and of its symmetry do not account for. */
    public static boolean isDetailed(TraceEvent event) {
        return !event.details().checks().isEmpty() || event.details().optional() || event.details().stutter()
                || OpenLine.isContinued(event) || StateLine.is(event);
    }

    /** Returns whether an event has a partial value. */
    public static boolean isPartial(TraceEvent event) {
        return hasPartial(event.state()) || event.args() != null && hasPartial(event.args());
    }

    private static boolean hasPartial(Map<String, dev.synod.trace.Value> values) {
        for (dev.synod.trace.Value value : values.values()) {
            if (value instanceof dev.synod.trace.Value.Partial) {
                return true;
            }
        }
        return false;
    }
}
