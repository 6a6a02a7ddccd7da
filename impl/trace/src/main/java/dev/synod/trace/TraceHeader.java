package dev.synod.trace;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The first line of a trace: which specification it is about, and what its events tell.
 *
 * @param spec         the specification's module, as its path below the folder of specifications without the ending,
 *                     for example {@code synod/Synod}
 * @param constants    the values of the specification's constants, by name
 * @param nullConstant the constant that JSON {@code null} stands for, or null where the specification has none
 * @param self         the argument that is the acting node in every action that has it ({@code p}), or null where
 *                     there is none: an event at one node that names another is not accepted
 * @param observed     the variables that are functions of the node: an event's {@code state} gives their value at the
 *                     event's node; one that an event does not give has changed nowhere
 * @param shared       the variables that are logged whole; one that an event does not give has not changed
 * @param hidden       actions of the specification that the code does not log and that may happen between two events
 * @param optional     actions that may stay undone for ever though they are possible, since they are the environment's: a
 *                     crash, the loss of a message, a client's request; only of these may any be possible where a run is
 *                     said to have ended because nothing more could happen
 * @param initial      values that variables have in the state before the first event: whole, or entries of them as a
 *                     {@link Value.Except}; every state that the initial predicate allows is possible for what is not given
 * @param source       where the trace comes from (algorithm, runtime, seed, faults, ...); free, for people and tools
 * @param sampled      whether nothing is known of a logged variable that an event does not give: it may have changed, also by
 *                     hidden actions. An event's {@code state} has {@link Value#UNLOGGED} for such a variable
 * @param options      where the trace starts, what its events leave open, and the skew of their times
 * @param networks     where the specification keeps its messages; empty if the events' messages are not checked
 */
public record TraceHeader(
        String spec,
        Map<String, Value> constants,
        String nullConstant,
        String self,
        List<String> observed,
        List<String> shared,
        List<String> hidden,
        List<String> optional,
        Map<String, Value> initial,
        Map<String, Value> source,
        boolean sampled,
        HeaderOptions options,
        List<TraceNetwork> networks) {

    /** The format's name and version, the value of the header's {@code format}. */
    public static final String FORMAT = "synod-trace/1";

    /** The key of the source that marks a stored copy of a trace that has lost its messages. */
    public static final String DROPPED_MESSAGES = "droppedMessages";

    /** Why a trace that {@linkplain #hasDroppedMessages has dropped its messages} is not accepted, and what to do. */
    public static final String DROPPED = "the trace's messages were dropped by a program that copied it, so a wrong one would go "
            + "unnoticed. Copy the original trace again, or give up the check by removing " + DROPPED_MESSAGES + " from the header";

    /** Copies the collections; keeps their order. */
    public TraceHeader {
        Objects.requireNonNull(spec, "spec");
        Objects.requireNonNull(options, "options");
        constants = Collections.unmodifiableMap(new LinkedHashMap<>(constants));
        observed = List.copyOf(observed);
        shared = List.copyOf(shared);
        hidden = List.copyOf(hidden);
        optional = List.copyOf(optional);
        networks = List.copyOf(networks);
        initial = Collections.unmodifiableMap(new LinkedHashMap<>(initial));
        source = Collections.unmodifiableMap(new LinkedHashMap<>(source));
    }

    /** Returns this header with other networks. */
    public TraceHeader withNetworks(List<TraceNetwork> others) {
        return new TraceHeader(spec, constants, nullConstant, self, observed, shared, hidden, optional, initial, source, sampled,
                options, others);
    }

    /** Returns this header for a copy that leaves out the messages on purpose, and can be accepted without them. */
    public TraceHeader withoutMessages() {
        Map<String, Value> account = new LinkedHashMap<>(source);
        account.remove(DROPPED_MESSAGES);
        return new TraceHeader(spec, constants, nullConstant, self, observed, shared, hidden, optional, initial, account, sampled,
                options, List.of());
    }

    /** Returns whether this is a stored copy of a trace, which has lost its messages without anybody having asked for that. */
    public boolean hasDroppedMessages() {
        return source.containsKey(DROPPED_MESSAGES);
    }

    /** Returns this header with other options. */
    public TraceHeader withOptions(HeaderOptions other) {
        return new TraceHeader(spec, constants, nullConstant, self, observed, shared, hidden, optional, initial, source, sampled,
                other, networks);
    }

    /** Returns whether an event of this trace says nothing of the other nodes' entries of observed variables. */
    public boolean leavesOthersOpen(TraceEvent event) {
        return sampled || options.othersOpen() || event.details().othersOpen();
    }

    /**
     * Returns the variables that the events log and of whose initial value nothing is said, so that a run may have begun with any
     * that the specification allows, or with a wrong one that no event betrays.
     */
    public List<String> unknownInitially() {
        return Stream.concat(observed.stream(), shared.stream()).filter(v -> !initial.containsKey(v)).toList();
    }

    /**
     * Returns the header of a trace about which nothing else is said: no constants, no logged variables, no hidden actions, and
     * nothing of the initial state. The methods below add what there is to say.
     *
     * @param spec the specification's module, as in {@link #spec}
     */
    public static TraceHeader of(String spec) {
        return new TraceHeader(
                spec, Map.of(), null, null, List.of(), List.of(), List.of(), List.of(), Map.of(), Map.of(), false,
                HeaderOptions.DEFAULT, List.of());
    }

    /** Returns this header with other constants. */
    public TraceHeader withConstants(Map<String, Value> values) {
        return new TraceHeader(spec, values, nullConstant, self, observed, shared, hidden, optional, initial, source, sampled,
                options, networks);
    }

    /** Returns this header with another constant for JSON {@code null}; null if there is none. */
    public TraceHeader withNullConstant(String constant) {
        return new TraceHeader(spec, constants, constant, self, observed, shared, hidden, optional, initial, source, sampled,
                options, networks);
    }

    /** Returns this header with another argument that is the acting node in every action; null if there is none. */
    public TraceHeader withSelf(String argument) {
        return new TraceHeader(spec, constants, nullConstant, argument, observed, shared, hidden, optional, initial, source, sampled,
                options, networks);
    }

    /** Returns this header for events that give these variables, each at its node. */
    public TraceHeader withObserved(List<String> variables) {
        return new TraceHeader(spec, constants, nullConstant, self, variables, shared, hidden, optional, initial, source, sampled,
                options, networks);
    }

    /** Returns this header with these variables logged whole. */
    public TraceHeader withShared(List<String> variables) {
        return new TraceHeader(spec, constants, nullConstant, self, observed, variables, hidden, optional, initial, source, sampled,
                options, networks);
    }

    /** Returns this header for a program that does not log these actions. */
    public TraceHeader withHidden(List<String> actions) {
        return new TraceHeader(spec, constants, nullConstant, self, observed, shared, actions, optional, initial, source, sampled,
                options, networks);
    }

    /** Returns this header with these actions as those that may stay undone for ever. */
    public TraceHeader withOptional(List<String> actions) {
        return new TraceHeader(spec, constants, nullConstant, self, observed, shared, hidden, actions, initial, source, sampled,
                options, networks);
    }

    /** Returns this header with these values in the initial state. */
    public TraceHeader withInitial(Map<String, Value> values) {
        return new TraceHeader(spec, constants, nullConstant, self, observed, shared, hidden, optional, values, source, sampled,
                options, networks);
    }

    /** Returns this header with another account of where the trace comes from. The mark of dropped messages stays. */
    public TraceHeader withSource(Map<String, Value> account) {
        Map<String, Value> marked = new LinkedHashMap<>(account);
        if (hasDroppedMessages()) {
            marked.put(DROPPED_MESSAGES, source.get(DROPPED_MESSAGES));
        }
        return new TraceHeader(spec, constants, nullConstant, self, observed, shared, hidden, optional, initial, marked, sampled,
                options, networks);
    }

    /** Returns this header for events of which each says nothing of the variables that it does not give. */
    public TraceHeader asSampled() {
        return new TraceHeader(spec, constants, nullConstant, self, observed, shared, hidden, optional, initial, source, true,
                options, networks);
    }

    /** Returns the state of an event with all variables that the header lists: those that the event does not give may have any value. */
    public Map<String, Value> sampled(Map<String, Value> state) {
        Map<String, Value> all = new LinkedHashMap<>(state);
        Stream.concat(observed.stream(), shared.stream()).forEach(v -> all.putIfAbsent(v, Value.UNLOGGED));
        return Collections.unmodifiableMap(all);
    }
}
