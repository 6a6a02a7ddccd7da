package dev.synod.replay.estimate;

import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.Value;
import dev.synod.replay.search.DecodedEvent;
import dev.synod.replay.search.EventReader;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.mapping.StepGroup;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides whether an event is impossible after any order of the events that may come before it. The package comment has the argument. */
@NullMarked
public final class ImpossibleEvents {
    /** Two rounds are usual. Each further one passes on a value that one log computes from what another has written. */
    private static final int MOST_ROUNDS = 8;
    /** The elements that the quantifiers of one event may try. Few, so that following a log takes linear time. */
    private static final int FEW_ELEMENTS = 64;
    /** The same for the one event in question, which takes about a second. */
    private static final int MANY_ELEMENTS = 500_000;

    private final LoadedSpecification specification;
    private final TraceHeader header;
    private final EventReader reader;
    private final List<State> initial;
    private final ExactValues exact;
    private final IdentityHashMap<Plan, Boolean> steady = new IdentityHashMap<>();

    /**
     * Prepares the analysis of some logs.
     *
     * @param reader  reads their events, and is changed by that
     * @param initial all states in which they may begin
     */
    public ImpossibleEvents(LoadedSpecification specification, TraceHeader header, EventReader reader, List<State> initial) {
        this.specification = specification;
        this.header = header;
        this.reader = reader;
        this.initial = initial;
        exact = new ExactValues(specification);
    }

    /**
     * Returns whether no order explains an event. False says nothing.
     *
     * @param before for each log, all its events that may come before that one
     * @param log    the log whose next event it is
     */
    public boolean isImpossible(List<List<TraceEvent>> before, int log, TraceEvent event) {
        try {
            List<List<DecodedEvent>> logs = before.stream().map(events -> events.stream().map(this::decode).toList()).toList();
            return isImpossible(logs, log, decode(event));
        } catch (EvalException | LimitException | SpecException | TraceFormatException e) {
            // The search reports what is wrong with the input, if it comes that far.
            return false;
        }
    }

    private DecodedEvent decode(TraceEvent event) {
        noteProgress();
        return reader.read(event, 0, initial.get(0));
    }

    /** The time limit is that of one event. */
    private void noteProgress() {
        specification.progress().incrementAndGet();
    }

    private boolean isImpossible(List<List<DecodedEvent>> logs, int log, DecodedEvent event) {
        Set<Write> hidden = writesOfHiddenActions();
        List<Set<Write>> assumed = List.of();
        for (int round = 0; round < MOST_ROUNDS; round++) {
            Map<Variable, Interference.Writers> writers = Interference.writers(assumed);
            List<Follower> followers = IntStream.range(0, logs.size()).mapToObj(index -> new Follower(writers, index)).toList();
            List<Set<Write>> found = new ArrayList<>();
            for (Follower follower : followers) {
                follower.follow(logs.get(follower.log));
                found.add(follower.writes);
            }
            found.add(hidden);
            if (covers(assumed, found) && followers.get(log).step(event, true) == null) {
                return true;
            } else if (assumed.equals(found)) {
                return false;
            }
            // The writes of earlier rounds are dropped, since they may come from values that were undefined without the other logs.
            assumed = found;
        }
        return false;
    }

    private static boolean covers(List<Set<Write>> assumed, List<Set<Write>> found) {
        return !assumed.isEmpty() && IntStream.range(0, found.size()).allMatch(log -> assumed.get(log).containsAll(found.get(log)));
    }

    /** Hidden actions count as one more log, whose steps may start in any state. */
    private Set<Write> writesOfHiddenActions() {
        EstimatedSteps steps = new EstimatedSteps(specification.engine(), exact,
                new EstimatedExpressions(specification.engine(), exact, variable -> Estimate.unknown(), FEW_ELEMENTS), false);
        Set<Write> writes = new HashSet<>();
        for (String action : header.hidden()) {
            for (Plan plan : Objects.requireNonNull(specification.named(action))) {
                Map<Variable, Derived> next = isSteady(plan) ? steps.of(plan, null, Map.of()) : Map.of();
                if (next != null) {
                    specification.variables().values().forEach(variable ->
                            writes.addAll(next.getOrDefault(variable, Derived.UNKNOWN).writesTo(new Write.Cell(variable, List.of()))));
                }
            }
        }
        return writes;
    }

    private boolean isSteady(Plan plan) {
        return steady.computeIfAbsent(plan, key -> plan.expressions().stream().allMatch(specification::isPureButForAny));
    }

    /** Follows one log alone. */
    private final class Follower {
        private final Map<Variable, Interference.Writers> writers;
        private final int log;
        /** The state before the next event, with all that the other logs may do to it. */
        private final Map<Variable, Estimate> state = new HashMap<>();
        private final Set<Write> writes = new HashSet<>();

        Follower(Map<Variable, Interference.Writers> writers, int log) {
            this.writers = writers;
            this.log = log;
            for (Variable variable : specification.variables().values()) {
                Value first = initial.get(0).get(variable);
                boolean isCommon = initial.stream().allMatch(other -> other.get(variable).equals(first));
                set(variable, isCommon ? new Estimate.Exact(first) : Estimate.unknown());
            }
        }

        private Estimate get(Variable variable) {
            return Objects.requireNonNull(state.get(variable));
        }

        private void set(Variable variable, Estimate value) {
            state.put(variable, value.under(Interference.of(writers, variable, log)));
        }

        /** No order comes past an event without a step, so the later ones write nothing. */
        void follow(List<DecodedEvent> events) {
            for (DecodedEvent event : events) {
                noteProgress();
                Map<Variable, Derived> next = step(event, false);
                if (next == null) {
                    return;
                }
                specification.variables().values().forEach(variable -> assign(variable, next.getOrDefault(variable, Derived.UNKNOWN)));
            }
        }

        private void assign(Variable variable, Derived next) {
            List<Write> made = next.writesTo(new Write.Cell(variable, List.of()));
            if (made.isEmpty()) {
                return;
            }
            writes.addAll(made);
            Estimate value = next.estimate();
            if (value instanceof Estimate.Unknown) {
                // Of alternatives, the writes are still known.
                value = get(variable);
                for (Write write : made) {
                    value = value.perhapsAfter(write, 0);
                }
            }
            set(variable, value);
        }

        /** Returns the next values after an event; null if it has no step. */
        @Nullable Map<Variable, Derived> step(DecodedEvent event, boolean testsGuards) {
            if (event.plans().isEmpty() || !event.plans().stream().allMatch(ImpossibleEvents.this::isSteady)) {
                return Map.of();
            }
            EstimatedExpressions expressions = new EstimatedExpressions(specification.engine(), exact, this::get,
                    testsGuards ? MANY_ELEMENTS : FEW_ELEMENTS);
            EstimatedSteps steps = new EstimatedSteps(specification.engine(), exact, expressions, testsGuards);
            Map<Variable, Derived> next = null;
            if (event.event().details().optional()) {
                next = new HashMap<>();
                for (Variable variable : state.keySet()) {
                    next.put(variable, expressions.of(variable));
                }
            }
            Map<Variable, Value> logged = loggedEntries(event);
            for (Plan plan : event.plans()) {
                Map<String, Value> arguments = reader.isNodeCertain(event) ? reader.arguments(event, plan) : event.args();
                Map<Variable, Derived> byPlan = steps.of(plan, event.event().action(), arguments);
                boolean isRefused = byPlan != null && testsGuards && contradicts(byPlan, logged, event.node());
                next = EstimatedSteps.either(next, isRefused ? null : byPlan);
            }
            return next == null ? null : withLogged(next, logged, event.node(), expressions);
        }

        /** Returns the next value at its node of each observed variable that an event determines, and leaves unchanged elsewhere. */
        private Map<Variable, Value> loggedEntries(DecodedEvent event) {
            if (EventReader.isDetailed(event.event()) || StepGroup.of(event.event()) != null || !reader.isNodeCertain(event)) {
                return Map.of();
            }
            // A logged change is relative to the node's entry, so the other entries may be those of any state.
            Value[] values = initial.get(0).toArray();
            List<Variable> known = new ArrayList<>();
            for (Variable variable : state.keySet()) {
                Value entry = header.observed().contains(variable.name()) ? get(variable).at(event.node()).exact() : null;
                if (entry != null && values[variable.index()] instanceof FunctionValue function && function.get(event.node()) != null) {
                    values[variable.index()] = function.with(event.node(), entry);
                    known.add(variable);
                }
            }
            Map<Variable, Value> entries = new HashMap<>();
            try {
                State given = known.isEmpty() ? specification.unknown() : reader.given(new State(values), event.event(), event.node(), 0);
                for (Variable variable : known) {
                    Value entry = given.find(variable) instanceof FunctionValue function ? function.get(event.node()) : null;
                    if (entry != null) {
                        entries.put(variable, entry);
                    }
                }
            } catch (EvalException | SpecException | TraceFormatException e) {
                // The change of another variable does not fit its stand-in.
                return Map.of();
            }
            return Collections.unmodifiableMap(entries);
        }

        private boolean contradicts(Map<Variable, Derived> next, Map<Variable, Value> logged, Value node) {
            return logged.entrySet().stream().anyMatch(entry ->
                    next.getOrDefault(entry.getKey(), Derived.UNKNOWN).estimate().at(node).equalTo(entry.getValue()).is(false));
        }

        private Map<Variable, Derived> withLogged(Map<Variable, Derived> next, Map<Variable, Value> logged, Value node,
                EstimatedExpressions expressions) {
            Map<Variable, Derived> refined = new HashMap<>(next);
            logged.forEach((variable, entry) -> {
                Derived before = expressions.of(variable);
                Write write = new Write.Replace(new Write.Cell(variable, List.of(node)));
                refined.put(variable, before.estimate().at(node).equalTo(entry).is(true) ? before
                        : before.then(before.estimate().with(node, new Estimate.Exact(entry)), List.of(write)));
            });
            return refined;
        }
    }
}
