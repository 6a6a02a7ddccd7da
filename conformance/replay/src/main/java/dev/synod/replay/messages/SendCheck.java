package dev.synod.replay.messages;

import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.model.ActionInstance;
import dev.synod.engine.model.Partial;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.Hole;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.values.Encoding;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceNetwork;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Checks the messages of the events of one trace against the networks that its header names. */
@NullMarked
public final class SendCheck {
    private static final String UNCHECKED = "the sent messages are not checked, because ";

    private final LoadedSpecification specification;
    private final List<Named> named = new ArrayList<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private final boolean expectsMessages;
    private final boolean hasNetworks;
    private final StepExpressions.Cache cache = new StepExpressions.Cache();
    /** The variables that hold the channels. */
    private final Set<Variable> sources = new HashSet<>();
    /** Null until the first state is known. */
    private @Nullable List<Network> networks;
    /** An event is compared with many steps in a row, so its messages are decoded once. */
    private @Nullable TraceEvent decodedEvent;
    private List<Send> decoded = List.of();
    private @Nullable TraceEvent refused;
    /** Null until it is asked for. */
    private @Nullable Boolean readsState;
    /** The variables on which addressees depend. */
    private final Set<Variable> addressing = new HashSet<>();
    private boolean addressesByArguments;
    private EarlierStates earlier;

    /** A network of the header, with the variable or expression that it stands for. */
    private record Named(TraceNetwork declared, String expression) {
    }

    /** Creates the check for a trace, which does nothing if the header names no network. */
    public SendCheck(LoadedSpecification specification, TraceHeader header) {
        this.specification = specification;
        hasNetworks = !header.networks().isEmpty();
        expectsMessages = hasNetworks || header.hasDroppedMessages();
        boolean showsAllStates = !header.options().midRun() && header.hidden().isEmpty();
        earlier = new EarlierStates(List.of(), showsAllStates, EarlierCopies.NONE);
        for (TraceNetwork network : new LinkedHashSet<>(header.networks())) {
            if (network.expression().isPresent()) {
                named.add(new Named(network, network.expression().get()));
                continue;
            }
            List<String> rest = new ArrayList<>(specification.variables().keySet());
            rest.removeAll(header.observed());
            rest.removeAll(header.shared());
            rest.removeAll(network.excluded());
            if (rest.size() == 1) {
                named.add(new Named(network, rest.get(0)));
            } else if (rest.isEmpty()) {
                notes.add(UNCHECKED + "no variable is left to be the network");
            } else {
                notes.add(UNCHECKED + "any of " + String.join(", ", rest) + " may be the network. If some are history "
                        + "variables, name them in the provider's history()");
            }
        }
        requireDistinct();
    }

    /** Each message of a network that is named twice would have to be logged twice. */
    private void requireDistinct() {
        Set<String> seen = new HashSet<>();
        for (String expression : expressions()) {
            if (!seen.add(expression)) {
                throw SpecException.inHeader(origin -> origin + " names the network " + expression
                        + " twice, with different settings. Keep one of the two");
            }
        }
    }

    /**
     * Finds the channels in an initial state, unless that has been done.
     *
     * @throws SpecException if the header names a network that the specification does not have
     */
    public void begin(State initial) {
        if (networks != null) {
            return;
        }
        List<Network> found = new ArrayList<>();
        for (Named one : named) {
            try {
                found.add(new Network(specification, one.declared(), one.expression(), initial));
            } catch (SpecException | EvalException e) {
                if (one.declared().expression().isPresent()) {
                    throw e;
                }
                // The runtime has guessed this network, and the user may validate its trace against a specification of
                // another form.
                notes.add(UNCHECKED + e.getMessage());
            }
        }
        for (Network network : found) {
            NetworkSource source = network.source();
            if (source != null) {
                sources.add(source.variable());
            }
            Addressees addressees = network.addresseesByStep();
            if (addressees != null) {
                addressing.addAll(addressees.variables());
                addressesByArguments |= addressees.readsArguments();
            }
        }
        networks = found;
    }

    /** Returns what the steps so far have shown of the variables on which addressees depend. */
    public EarlierStates earlier() {
        return earlier;
    }

    /** Goes on from an earlier result of {@link #earlier}, so that each instance of a specification has its own. */
    public void resume(EarlierStates states) {
        earlier = states;
    }

    private void noteState(State state) {
        if (!addressing.isEmpty()) {
            Value[] values = specification.unknown().toArray();
            addressing.forEach(variable -> values[variable.index()] = state.find(variable));
            earlier = earlier.with(new State(values));
        }
    }

    /** Returns whether messages are checked. */
    public boolean isOn() {
        return networks == null ? !named.isEmpty() : !networks.isEmpty();
    }

    /** Returns the networks; none before {@link #begin}. */
    public List<Network> networks() {
        return networks == null ? List.of() : networks;
    }

    /** Returns the variable or expression of each network. */
    public List<String> expressions() {
        return named.stream().map(Named::expression).toList();
    }

    /** Returns the messages that an event would have to log for a step, with the addressees that its channels name. */
    public List<SentMessage> required(Value sender, SpecStep step) {
        Encoding encoding = new Encoding(specification.values());
        List<SentMessage> required = new ArrayList<>();
        Addressees.Occasion occasion = new Addressees.Occasion(step.from(), sender, () -> TupleValue.EMPTY);
        for (ChannelSends sends : comparison(step, new StepComparison.Log(occasion, List.of(), List.of(), false)).sends()) {
            Channel channel = sends.channel();
            List<Value> receivers = channel.network().receivers(channel.path(), sender, false);
            for (Value message : sends.messages()) {
                required.add(new SentMessage(receivers.size() == 1 ? List.of(encoding.of(receivers.get(0))) : List.of(),
                        encoding.of(message)));
            }
        }
        return required;
    }

    /** Returns whether a variable is a network, or one is computed from it. */
    public boolean covers(String variable) {
        return networks().stream().anyMatch(network -> network.reads(variable));
    }

    /**
     * Returns the variables that are networks; null if some network is computed, so that nothing is known of its
     * changes, or if addressees depend on the state.
     */
    public @Nullable List<Variable> variables() {
        List<Variable> variables = new ArrayList<>();
        for (Named one : named) {
            Variable variable = specification.variables().get(one.expression());
            if (variable == null || one.declared().view().isPresent() || readsState()) {
                return null;
            }
            variables.add(variable);
        }
        return variables;
    }

    /**
     * Refuses messages for which the header has no network, and an event that leaves open what it sends into a network.
     *
     * @throws TraceFormatException if the event is of either kind
     */
    public void requireNetwork(TraceEvent event, String trace, long line) {
        if (!expectsMessages && !event.sent().isEmpty()) {
            throw new TraceFormatException(trace, line, 0, "sent messages, and no network in the header", "a network to check them against",
                    "Name the specification's variable: \"network\" in the header, or network(variable) with Tracer");
        } else if (hasNetworks && !event.logsMessages()) {
            throw new TraceFormatException(trace, line, 0, "an event that does not say which messages it sends",
                    "its messages, since the header names a network",
                    "Call withSent(...) on the event, or withoutMessages() on the header");
        }
    }

    /** Returns warnings about what was logged and is not checked. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Returns how the messages of an event differ from those of a step; null if they agree or are not checked. */
    public @Nullable Mismatch mismatch(TraceEvent event, Value sender, SpecStep step) {
        if (!isOn()) {
            return null;
        }
        noteState(step.from());
        List<Send> all = sends(event);
        List<Send> left = all;
        if (!event.failed().isEmpty()) {
            left = new ArrayList<>(all);
            decode(event.failed()).forEach(left::remove);
        }
        List<Send> unsure = left.size() == all.size() ? List.of() : all;
        Addressees.Occasion occasion = new Addressees.Occasion(step.from(), sender, () -> arguments(event, step));
        StepComparison comparison = comparison(step, new StepComparison.Log(occasion, left, unsure, event.interrupted()));
        Mismatch mismatch = comparison.mismatch();
        if (mismatch == null) {
            comparison.doubts().forEach(doubt -> notes.add(doubt.warning()));
            earlier = addressesByArguments ? earlier.withCopies(left) : earlier;
        } else {
            refused = event;
        }
        return mismatch;
    }

    /** Returns the record of a step's arguments: those that the event logs whole, and for the others the values of the step. */
    private Value arguments(TraceEvent event, SpecStep step) {
        Map<Value, Value> fields = new HashMap<>();
        Map<String, dev.synod.trace.Value> logged = event.args() == null ? Map.of() : event.args();
        logged.forEach((name, value) -> fields.put(specification.values().string(name), specification.values().pattern(value)));
        fields.values().removeIf(Partial.class::isInstance);
        for (String name : step.plan().arguments(event.action())) {
            Value field = specification.values().string(name);
            ActionInstance instance = fields.containsKey(field) ? null : step.instance().get();
            Plan.Target target = step.plan().target(event.action(), name);
            if (instance != null && target instanceof Plan.Identifier identifier) {
                Value bound = instance.context().lookup(identifier.id());
                if (bound != null && !(bound instanceof Hole)) {
                    fields.put(field, bound);
                }
            } else if (instance != null && target instanceof Plan.Comparison passed) {
                fields.put(field, specification.evaluator().value(passed.expression(), instance.context(), step.from(), step.to()));
            }
        }
        return FunctionValue.of(fields);
    }

    /** Returns whether addressees depend on the state, so that a step may read more than its action does. */
    public boolean readsState() {
        if (readsState == null) {
            readsState = named.stream().flatMap(one -> one.declared().addressee().stream()).anyMatch(this::readsState);
        }
        return readsState;
    }

    private boolean readsState(String addressees) {
        try {
            return new Addressees(specification, addressees).readsState();
        } catch (SpecException e) {
            // It is reported with the first state.
            return true;
        }
    }

    private StepComparison comparison(SpecStep step, StepComparison.Log log) {
        StepExpressions expressions = new StepExpressions(specification.evaluator(), sources, cache, step.from(), step.to());
        return new StepComparison(specification, networks(), step, expressions, log, earlier);
    }

    /** Returns whether the last step that was refused for its messages was one of this event. */
    @SuppressWarnings("ReferenceEquality")
    public boolean hasRefused(TraceEvent event) {
        return refused == event;
    }

    /** Returns the messages of an event, one for each addressee. */
    @SuppressWarnings("ReferenceEquality")
    List<Send> sends(TraceEvent event) {
        if (event != decodedEvent) {
            decoded = decode(event.sent());
            decodedEvent = event;
        }
        return decoded;
    }

    private List<Send> decode(List<SentMessage> messages) {
        List<Send> sends = new ArrayList<>();
        for (SentMessage sent : messages) {
            Value message = specification.values().pattern(sent.message());
            if (sent.to().isEmpty()) {
                sends.add(new Send(null, message));
            }
            sent.to().forEach(node -> sends.add(new Send(specification.values().decode(node), message)));
        }
        return sends;
    }
}
