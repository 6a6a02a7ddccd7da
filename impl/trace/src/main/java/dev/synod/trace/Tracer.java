package dev.synod.trace;

import dev.synod.trace.binding.MessageSink;
import java.io.Closeable;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Logs the steps of a program as a trace, which a replay then holds to the program's specification.
 *
 * <pre>{@code
 * try (Tracer tracer = Tracer.of("commit/TwoPhase").constant("RM", Set.of("r1", "r2")).observe("rmState")
 *         .to(Path.of("run.ndjson"))) {
 *     Stamp stamp = tracer.step("Prepare").at("r1").arg("r", "r1").set("rmState", "prepared").log();
 *     ...
 *     tracer.step("ReceivePrepared").at("coordinator").after(stamp).arg("r", "r1").log();
 * }
 * }</pre>
 *
 * <p>Safe for use by several threads at once. The order of the trace is that in which {@link Step#log} is called: call it
 * where the step takes effect, under the lock that guards what the step changes, if there is one. A thread of the tracer's own
 * writes the events, so that a step costs one to two microseconds and waits for no disk, unless {@link Durability} asks for it.
 *
 * <p>Values may be anything that {@link ObjectValues#of} takes, or that has a {@linkplain Description#converter converter}. A program
 * that was killed leaves a trace without a footer, in which what was written can still be replayed
 * ({@code synod replay --incomplete}).
 *
 * <p>A tracer that stays in production code comes from {@link Description#onDemand}.
 */
public final class Tracer implements Closeable {

    /** What an event has survived when {@link Step#log} returns. */
    public enum Durability {
        /** Nothing yet; the event is written as soon as the tracer's thread comes to it, mostly within ten milliseconds. */
        SOON,
        /** The end of the program, also by a signal that it cannot catch. */
        PROCESS,
        /** A power cut. */
        DISK
    }

    /** What messages call a step that has no action. */
    private static final String STUTTER = "(stuttering step)";

    private static final String ROW_VARIABLES = "rowVariables";
    private static final Stamp NO_STAMP = new Stamp(Map.of());

    private final Description description;
    private final List<String> rowVariables;
    /** The one trace; null for a tracer on demand. */
    private final TraceLog only;
    private final OnDemand onDemand;
    private final Transports transports;
    /** For a view of a simulation's tracer, what begins its steps and what takes its messages; otherwise null. */
    private final Function<String, Step> hostSteps;
    private final MessageSink hostMessages;
    /** The calls for which a replaced value has been reported. */
    private final Set<String> reported = ConcurrentHashMap.newKeySet();
    /** Every step while the tracer is off. It has no state. */
    private final Step off = new Step(null, "");

    private Tracer(Description description, TraceLog only) {
        this.description = description;
        this.only = only;
        rowVariables = description.rowVariables();
        onDemand = only == null ? new OnDemand(description.settings()) : null;
        transports = new Transports(only, onDemand, description.parts);
        hostSteps = null;
        hostMessages = null;
    }

    /** Creates a view of a tracer for one node of a simulation. */
    Tracer(Tracer run, Function<String, Step> steps, MessageSink messages) {
        description = run.description;
        only = run.only;
        rowVariables = run.rowVariables;
        onDemand = run.onDemand;
        transports = run.transports;
        hostSteps = steps;
        hostMessages = messages;
    }

    boolean isOutside(Object message) {
        return description.parts.isOutside(message);
    }

    /**
     * Describes a trace.
     *
     * @param spec the specification's module, as its path below the folder of specifications without the ending, such as
     *             {@code commit/TwoPhase}
     */
    public static Description of(String spec) {
        return new Description(TraceHeader.of(spec), List.of(), Durability.SOON, ValueConversion.DEFAULT, List.of(), Map.of(), Map.of(),
                Map.of(), MessageParts.WHOLE);
    }

    /** What a trace is about, and how it is written; each method returns another description. */
    public static final class Description {
        private final TraceHeader header;
        private final List<TraceNetwork> networks;
        private final Durability durability;
        private final ValueConversion conversion;
        private final List<LoggedConstant> logged;
        /** The objects behind the header's values, to which a converter or a spelling that is given later applies too. */
        private final Map<String, Object> constants;
        private final Map<String, Object> initial;
        private final Map<String, SparseMap> sparse;
        private final MessageParts parts;

        private Description(TraceHeader header, List<TraceNetwork> networks, Durability durability, ValueConversion conversion,
                List<LoggedConstant> logged, Map<String, Object> constants, Map<String, Object> initial, Map<String, SparseMap> sparse,
                MessageParts parts) {
            for (LoggedConstant constant : logged) {
                if (!(header.constants().getOrDefault(constant.name(), Value.set(List.of())) instanceof Value.SetOf)) {
                    throw new IllegalArgumentException(constant.name() + " is the set of logged ids, so it can only be given a set.");
                }
            }
            this.header = header;
            this.networks = networks;
            this.durability = durability;
            this.conversion = conversion;
            this.logged = logged;
            this.constants = constants;
            this.initial = initial;
            this.sparse = sparse;
            this.parts = parts;
        }

        private Description with(TraceHeader other) {
            return new Description(other, networks, durability, conversion, logged, constants, initial, sparse, parts);
        }

        private Description with(ValueConversion other) {
            return new Description(header.withConstants(converted(constants, other)).withInitial(converted(initial, other)), networks,
                    durability, other, logged, constants, initial, sparse, parts);
        }

        private Description with(LoggedConstant constant) {
            return new Description(header, networks, durability, conversion, joined(logged, List.of(constant)), constants, initial, sparse,
                    parts);
        }

        private static Map<String, Value> converted(Map<String, Object> objects, ValueConversion rules) {
            Map<String, Value> values = new LinkedHashMap<>();
            objects.forEach((name, object) -> values.put(name, rules.of(object)));
            return values;
        }

        private static <T> List<T> joined(List<T> some, List<T> more) {
            List<T> all = new ArrayList<>(some);
            all.addAll(more);
            return all;
        }

        private static <T> Map<String, T> plus(Map<String, T> some, String name, T value) {
            Map<String, T> all = new LinkedHashMap<>(some);
            all.put(name, value);
            return all;
        }

        /** Gives a constant of the specification its value. */
        public Description constant(String name, Object value) {
            return new Description(header.withConstants(plus(header.constants(), name, conversion.of(value))), networks, durability,
                    conversion, logged, plus(constants, name, value), initial, sparse, parts);
        }

        /**
         * Makes a constant the set of all objects of a class, such as {@code UUID}, that the run logs: as nodes, or anywhere in
         * arguments and variables. {@link #constant} may give further elements.
         *
         * <p>Unless it has {@link #rows}, a trace that goes to a stream stays in memory until the tracer is closed.
         */
        public Description constantOfLogged(String name, Class<?> type) {
            return with(new LoggedConstant(name, MethodType.methodType(type).wrap().returnType(), List.of(), List.of()));
        }

        /**
         * Makes a constant the set of the values, except null, that the run logs for some arguments; otherwise like
         * {@link #constantOfLogged(String, Class)}.
         *
         * @param argument {@code j} for that argument of every action, or {@code Submit.j} for that of one
         */
        public Description constantOfLogged(String name, String argument, String... more) {
            return with(new LoggedConstant(name, null, joined(List.of(argument), List.of(more)), List.of()));
        }

        /**
         * Makes a constant the set of the keys that the run logs for some variables. {@link #constant} and {@code constantOfLogged} may
         * give further elements.
         *
         * @param variable one that {@link #rows} has named
         * @throws IllegalArgumentException if it has not
         */
        public Description constantOfKeys(String name, String variable, String... more) {
            List<String> variables = joined(List.of(variable), List.of(more));
            if (!rowVariables().containsAll(variables)) {
                throw new IllegalArgumentException(name + " is the set of the keys of " + variables + ". Name them with rows() first.");
            }
            return with(new LoggedConstant(name, null, List.of(), variables));
        }

        /**
         * Names variables that are functions of a key, such as the columns of a table, and are logged with {@link Step#row}. The steps of
         * such a trace need no node.
         */
        public Description rows(String... variables) {
            Value names = Value.set(joined(rowVariables(), List.of(variables)).stream().map(Value::of).toList());
            return share(variables).source(ROW_VARIABLES, names);
        }

        /**
         * Says that the tables start as the specification's initial predicate says, as in an empty database. Without this, a row starts at
         * its first logged old value, and one that is never logged is unknown.
         *
         * @throws IllegalArgumentException if {@link #rows} has not named the tables yet
         */
        public Description rowsStartAsInit() {
            if (rowVariables().isEmpty()) {
                throw new IllegalArgumentException("rowsStartAsInit() applies to the tables named so far. Name them with rows() first.");
            }
            Value noEarlierRows = new Value.Except(List.of(), List.of());
            Description described = this;
            for (String variable : rowVariables()) {
                described = initial.containsKey(variable) ? described : described.initially(variable, noEarlierRows);
            }
            return described;
        }

        private List<String> rowVariables() {
            List<Value> names = header.source().get(ROW_VARIABLES) instanceof Value.SetOf set ? set.elements() : List.of();
            return header.shared().stream().filter(variable -> names.contains(Value.of(variable))).toList();
        }

        /**
         * Logs the objects of a class and its subclasses as what a function returns for them, also inside collections and records. The
         * converter of the most specific class applies, before any built-in rule.
         */
        public <T> Description converter(Class<T> type, Function<? super T, ?> function) {
            @SuppressWarnings("unchecked") // It is applied only to instances of the class.
            Function<Object, ?> ofObject = (Function<Object, ?>) Objects.requireNonNull(function, "function");
            return with(conversion.withConverter(type, ofObject));
        }

        /**
         * Logs each record that implements an interface with the field {@code type}, whose value is the simple name of its class:
         * {@code new Vote("p1")} becomes {@code [type |-> "Vote", from |-> "p1"]}. A {@link #converter} for a single record's class
         * takes precedence.
         */
        public Description typed(Class<?> messages) {
            return typed(messages, "type");
        }

        /** Does the same as {@link #typed(Class)} with another name for the field, such as {@code mtype}. */
        public Description typed(Class<?> messages, String field) {
            return with(conversion.withTypeField(messages, Objects.requireNonNull(field, "field")));
        }

        /**
         * Says that variables are maps which have no entry where the specification's function has a default value. The missing entries
         * are added to what {@link Step#set} and {@link #initially} get.
         *
         * @param keys   the domain of the function; for an observed variable, that of one node's function
         * @param absent the default, such as 0, or null for the {@linkplain #nullIs null constant}
         */
        public Description sparse(Collection<?> keys, Object absent, String variable, String... more) {
            Map<String, SparseMap> all = new LinkedHashMap<>(sparse);
            joined(List.of(variable), List.of(more)).forEach(name -> all.put(name, new SparseMap(List.copyOf(keys), absent)));
            return new Description(header, networks, durability, conversion, logged, constants, initial, all, parts);
        }

        /**
         * Names the variable in which the specification keeps its messages: a set, a bag or a sequence, or a function of those. Each
         * step must then log what it sends, through {@link Tracer#sending a wrapped transport} or with {@link Step#sends}, and the
         * replay compares that with what its action adds to the variable. Call it once for each such variable.
         */
        public Description network(String variable) {
            return network(TraceNetwork.of(variable));
        }

        /**
         * Names a network whose messages say whom they are for, so that logged addressees are checked too.
         *
         * @param addressee a TLA+ expression for the addressee of a message {@code m}, or the set of them, such as {@code m.dest}
         */
        public Description network(String variable, String addressee) {
            return network(TraceNetwork.of(variable).withAddressee(addressee));
        }

        /** Names a network that needs further settings. It replaces an earlier one of the same variable. */
        public Description network(TraceNetwork network) {
            List<TraceNetwork> others = networks.stream().filter(other -> !other.expression().equals(network.expression())).toList();
            return new Description(header, joined(others, List.of(network)), durability, conversion, logged, constants, initial, sparse,
                    parts);
        }

        /**
         * Names messages that the specification does not have, such as heartbeats. They are sent and meet a simulation's faults, but need
         * no step and are not checked.
         */
        public Description outside(Class<?>... messages) {
            Description described = this;
            for (Class<?> type : messages) {
                described = described.batch(type, message -> List.of());
            }
            return described;
        }

        /**
         * Says that each message of a class stands for several messages of the specification. It is sent whole, and its parts are logged.
         * A message without parts is {@linkplain #outside outside} the specification.
         */
        public <M> Description batch(Class<M> type, Function<? super M, ? extends Collection<?>> split) {
            return new Description(header, networks, durability, conversion, logged, constants, initial, sparse, parts.with(type, split));
        }

        /**
         * Checks one instance of the specification for each key, such as a key of a store, a transaction or a shard. A step names its key
         * with {@link Step#instance}. A step without one belongs to all instances, also to those that appear later.
         *
         * @param field        the field in which messages carry their key. The specification does not see it
         * @param ownConstants the constants to which an instance may give {@linkplain Step#constant a value of its own}
         */
        public Description instances(String field, String... ownConstants) {
            return with(header.withOptions(header.options().withInstances(new HeaderOptions.Instances(field, List.of(ownConstants)))));
        }

        /** Sets how enum constants are written; by default {@link EnumSpelling#LOWER_CAMEL}. */
        public Description enums(EnumSpelling spelling) {
            return with(conversion.withEnums(spelling));
        }

        /** Names the constant of the specification that Java's null stands for, such as {@code NoValue}. */
        public Description nullIs(String constant) {
            return with(header.withNullConstant(constant));
        }

        /**
         * Names variables that are functions of the node, of which each node logs its own value whenever it changes. A step
         * that does not {@link Step#set} one of them has left it as it was, and the replay holds the specification to that.
         */
        public Description observe(String... variables) {
            return with(header.withObserved(joined(header.observed(), List.of(variables))));
        }

        /** Names variables that are logged whole whenever they change, such as what threads share. */
        public Description share(String... variables) {
            return with(header.withShared(joined(header.shared(), List.of(variables))));
        }

        /** Names actions of the specification that the program does not log and that may happen between two events. */
        public Description hide(String... actions) {
            return with(header.withHidden(joined(header.hidden(), List.of(actions))));
        }

        /** Sets the whole value that a variable has before the first step; by default it is any that the specification allows. */
        public Description initially(String variable, Object value) {
            return new Description(header.withInitial(plus(header.initial(), variable, conversion.of(value))), networks, durability,
                    conversion, logged, constants, plus(initial, variable, value), sparse, parts);
        }

        /** Says that the trace starts in the middle of a run, in the state that {@link #initially} gives for every variable. */
        public Description midRun() {
            return with(header.withOptions(header.options().startingMidRun()));
        }

        /** Says that each step logs its own node only, and may have changed the other nodes' entries of observed variables. */
        public Description othersOpen() {
            HeaderOptions options = header.options();
            return with(header.withOptions(new HeaderOptions(options.midRun(), true, options.skew(), options.instances())));
        }

        /** Sets the most by which the clocks of two nodes differ, in the unit of {@link Step#time}; by default 0. */
        public Description skew(long most) {
            HeaderOptions options = header.options();
            return with(header.withOptions(new HeaderOptions(options.midRun(), options.othersOpen(), most, options.instances())));
        }

        /** Notes where the trace comes from, for people and tools, such as a seed or a version. */
        public Description source(String name, Object value) {
            return with(header.withSource(plus(header.source(), name, conversion.of(value))));
        }

        /**
         * Sets what an event has survived when {@link Step#log} returns; by default {@link Durability#SOON}. With any other, the first step
         * or message that cannot be written throws an {@link UncheckedIOException}, and so does each later one, unless the tracer is
         * {@linkplain #onDemand on demand}.
         */
        public Description durable(Durability wanted) {
            return new Description(header, networks, wanted, conversion, logged, constants, initial, sparse, parts);
        }

        /**
         * Begins a trace in a file, and creates its folder if need be; an existing file is replaced.
         *
         * @throws IllegalStateException if another tracer writes to the file, in this program or in another one
         * @throws UncheckedIOException  if the file cannot be written
         */
        public Tracer to(Path file) {
            return new Tracer(this, TraceLog.to(settings(), file, null));
        }

        /**
         * Begins a trace that goes to a stream, such as a {@link java.io.ByteArrayOutputStream} in a test. {@link Tracer#close}
         * closes it.
         *
         * @throws IllegalArgumentException if it shall survive a power cut, which only a file can
         * @throws UncheckedIOException     if the stream cannot be written
         */
        public Tracer to(OutputStream out) {
            if (durability == Durability.DISK) {
                throw new IllegalArgumentException("Only a file survives a power cut: give the trace a path.");
            } else if (durability == Durability.PROCESS && !logged.isEmpty() && rowVariables().isEmpty()) {
                throw new IllegalArgumentException("With constantOfLogged, only a file is written before the end: give the trace a path.");
            }
            return new Tracer(this, new TraceLog(settings(), out, null, null, null, null));
        }

        /**
         * Returns a tracer that can stay in the code, as a singleton or a static field. It and its steps never throw.
         *
         * <p>During a test with {@code @Conforms}, its steps go to a trace of that test. Otherwise it is off, and converts and keeps
         * nothing, unless the system property {@code synod.record} names a directory now. Then it writes a new file there until it is
         * closed or the JVM shuts down. If the disk is full, a step is refused or its memory reaches a limit, it leaves that trace
         * incomplete, logs a warning and turns off.
         */
        public Tracer onDemand() {
            return new Tracer(this, null);
        }

        private TraceLog.Settings settings() {
            Map<String, Value> first = new LinkedHashMap<>(header.initial());
            sparse.forEach((variable, map) -> {
                boolean isObserved = header.observed().contains(variable);
                if (!isObserved && (!header.shared().contains(variable) || rowVariables().contains(variable))) {
                    throw new IllegalArgumentException("sparse() names " + variable + ", which neither observe() nor share() names.");
                }
                first.computeIfPresent(variable,
                        (name, value) -> isObserved ? map.completedAtNodes(value, conversion) : map.completed(value, conversion));
            });
            return new TraceLog.Settings(header.withInitial(first), networks, durability != Durability.SOON, durability == Durability.DISK,
                    conversion, logged, initial, rowVariables(), parts);
        }
    }

    /**
     * Returns whether steps may be recorded now, so that work which only serves them can be skipped otherwise. Only a tracer
     * {@linkplain Description#onDemand on demand} is ever off.
     */
    public boolean isOn() {
        return only != null || onDemand.isOn();
    }

    /** Begins the description of a step that the program takes; nothing is logged before {@link Step#log}. */
    public Step step(String action) {
        if (hostSteps != null) {
            return hostSteps.apply(action);
        } else if (only != null) {
            only.begin(Objects.requireNonNull(action, "action"));
            return new Step(only, action);
        }
        String name = action == null ? "null" : action;
        TraceLog trace = onDemand.begin(name);
        return trace == null ? off : new Step(trace, name);
    }

    /** Returns a step whose methods do nothing, for a part of the program whose steps must not count. */
    public Step ignoredStep() {
        return off;
    }

    /** Begins a stuttering step: it changes nothing, and what it logs is compared with the current state. */
    public Step stutter() {
        return step(STUTTER);
    }

    /**
     * Wraps a transport, so that each message is logged and then sent: {@code Consumer<Message> net = tracer.sending(wire::add)}.
     *
     * <p>A message belongs to the step that its thread began or logged last, so send after {@link #step}. A message that follows
     * its event in time gets a line of its own, which a {@linkplain Description#durable durable} tracer writes before the message leaves.
     *
     * <p>The result throws an {@link IllegalStateException} for a message without a step, unless the tracer is on demand or
     * the message is {@linkplain Description#outside outside} the specification.
     * If the transport throws, the message is logged as one that may not have left.
     *
     * @throws IllegalStateException if the description names no network, unless the tracer is on demand
     */
    public <M> Consumer<M> sending(Consumer<M> transport) {
        wrapTransport();
        return message -> send(null, message, () -> transport.accept(message));
    }

    /**
     * Wraps a transport that takes an addressee, or a collection of them, and a message. It logs both, and is otherwise like
     * {@link #sending}.
     */
    public <N, M> BiConsumer<N, M> sendingTo(BiConsumer<N, M> transport) {
        wrapTransport();
        return (to, message) -> send(to, message, () -> transport.accept(to, message));
    }

    private void send(Object to, Object message, Runnable transport) {
        if (hostMessages != null) {
            hostMessages.send(to, message, transport);
        } else {
            transports.send(to, message, () -> {
                transport.run();
                return true;
            });
        }
    }

    Transports transports() {
        return transports;
    }

    private void wrapTransport() {
        // A tracer on demand must not end a program in production. The replay refuses its trace.
        if (description.networks.isEmpty() && onDemand == null) {
            throw new IllegalStateException("The tracer has no network, so the messages of this transport could not be checked. Name "
                    + "the specification's variable that holds them: Tracer.of(...).network(\"msgs\").");
        }
        transports.wrapped();
    }

    /**
     * Says that the node has crashed while the calling thread was sending for its last step. That step may then lack some of its action's
     * messages. It is for a test that injects such crashes into a {@linkplain #sending wrapped transport}.
     */
    public void sendingInterrupted() {
        transports.interrupt();
    }

    /** A step of one node. Not safe for use by several threads at once. */
    public final class Step {
        /** Null if the tracer is off. Each method tests that first, before it allocates a lambda. */
        private final TraceLog trace;
        private final String action;
        private final Map<String, Value> args = new LinkedHashMap<>();
        private final Map<String, Value> state = new LinkedHashMap<>();
        private final List<Stamp> before = new ArrayList<>();
        private StepRows rows = new StepRows();
        /** When {@link #beginRead} was called; 0 if it was not. */
        private long readSince;
        /** The node's value if it is a record or a tuple; otherwise null. */
        private Value compositeNode;
        private boolean isOpen = true;
        private boolean isReserved;
        private boolean isDiscarded;
        private TraceLog.Slot slot;
        private String node;
        /** The node for which an observed variable was set since the step was last logged; null if there is none. */
        private String changedNode;
        /** The values in the last event of this step, by call. A step that is logged again may replace these. */
        private Map<String, Map<String, Value>> written = Map.of();
        private EventDetails details;
        private Sends listed = Sends.NONE;
        private Consumer<Map<String, Value>> listener;
        /** Null if the tracer has no wrapped transport. */
        private Outbox outbox;

        private Step(TraceLog trace, String action) {
            this.trace = trace;
            this.action = action;
            details = action.equals(STUTTER) ? new EventDetails(List.of(), Map.of(), false, true, null) : EventDetails.NONE;
            outbox = trace == null ? null : transports.begin(trace, action);
        }

        /** Does some work. A tracer on demand does not let it throw, and stops its trace instead. */
        private Step guarded(Runnable work) {
            try {
                work.run();
            } catch (RuntimeException e) {
                if (onDemand == null) {
                    throw e;
                }
                trace.stop(action + " was refused, " + e);
            }
            return this;
        }

        private Step change(Runnable work) {
            return guarded(() -> {
                if (isReserved) {
                    throw refusing("it was changed after reserve()",
                            new IllegalStateException("The step " + action + " is reserved. Describe it before reserve()."));
                }
                if (!isOpen && !isDiscarded) {
                    reopen();
                }
                work.run();
            });
        }

        /** What is added after {@link #log} reaches the trace only if the step is logged again. */
        private void reopen() {
            trace.begin(action);
            isOpen = true;
            changedNode = null;
            rows = new StepRows();
            readSince = 0;
            listed = Sends.NONE;
            outbox = transports.begin(trace, action);
            written = Map.of("arg", Map.copyOf(args), "set", Map.copyOf(state), "let", details.bindings());
        }

        /** Stores a value, and warns once if it replaces another that has not been logged. */
        private void put(String call, Map<String, Value> values, String name, Value value) {
            Value replaced = values.put(name, value);
            if (replaced == null || replaced.equals(value) || replaced.equals(written.getOrDefault(call, Map.of()).get(name))) {
                return;
            }
            String twice = "The step " + action + " calls " + call + "(\"" + name + "\") twice with different values";
            if (reported.add(twice)) {
                System.getLogger(Tracer.class.getName()).log(System.Logger.Level.WARNING,
                        twice + ". Only the last is logged and checked. Give one value, or log two steps.");
            }
        }

        /** An event has the observed variables of one node. */
        private void requireOneNode(String variable) {
            if (!description.header.observed().contains(variable)) {
                return;
            } else if (changedNode != null && !changedNode.equals(node)) {
                String why = "it sets variables at two nodes, " + changedNode + " and " + node + ". Name the variables with rows(), "
                        + "and log each change with row(\"" + variable + "\", key, before, after)";
                throw refusing(why, new IllegalStateException("The step " + action + " is refused: " + why + "."));
            }
            changedNode = node;
        }

        /** Returns the value of an object. Whoever catches the exception and goes on has lost the step all the same. */
        private Value value(String name, Object object) {
            try {
                return trace.ids.convert(object);
            } catch (RuntimeException e) {
                throw refusing(name + ": " + e.getMessage(), e);
            }
        }

        private RuntimeException refusing(String why, RuntimeException e) {
            trace.refuse(action + " was refused, " + why);
            return e;
        }

        /** Names the node that takes the step: a process, a thread, a machine. */
        public Step at(Object self) {
            return trace == null ? this : change(() -> {
                node = description.conversion.name(self);
                trace.ids.object(self);
                compositeNode = composite(self);
            });
        }

        private Value composite(Object self) {
            if (description.header.observed().isEmpty() || self instanceof String || self instanceof Number) {
                return null;
            }
            try {
                Value value = description.conversion.of(self);
                return value instanceof Value.Rec || value instanceof Value.Tup ? value : null;
            } catch (IllegalArgumentException e) {
                // A node needs only a name.
                return null;
            }
        }

        /** A record or tuple that is an element of a constant is named by its JSON, so that validation finds its entries. */
        private String nodeName() {
            if (compositeNode == null) {
                return node;
            }
            boolean isId = trace.ids.contains(compositeNode) || description.header.constants().values().stream()
                    .anyMatch(constant -> constant instanceof Value.SetOf set && set.elements().contains(compositeNode));
            return isId ? ValueJson.text(compositeNode) : node;
        }

        private void refuseIf(boolean condition, String why) {
            if (condition) {
                throw refusing(why, new IllegalStateException("The step " + action + " is refused: " + why + "."));
            }
        }

        /**
         * Gives a row's value before and after the step. A step may give any number of rows, and has changed no others. For a row that it
         * only reads, give the same value twice.
         *
         * <p>A row that the trace has not seen starts at the value before. For any other, that must be the value which the trace left.
         *
         * <p>Null means that the row does not exist: the variable has its initial value at that key, or lacks the key if it does so
         * initially. For the {@linkplain Description#nullIs null constant}, pass an empty {@code Optional}.
         *
         * @param variable one that {@link Description#rows} names
         * @param key      any value but null, also a record
         * @param before   null for an insert
         * @param after    null for a delete
         * @throws IllegalStateException if the variable is not such a one, or the key is null
         */
        public Step row(String variable, Object key, Object before, Object after) {
            return trace == null ? this : change(() -> {
                refuseIf(!rowVariables.contains(variable), "it gives a row of " + variable + ", which rows() does not name");
                refuseIf(key == null, "the key of a row is null. If the database generates it, log the step after the insert");
                Value oldValue = before == null ? null : value(variable, before);
                Value newValue = after == null ? null : value(variable, after);
                rows.add(variable, value(variable, key), oldValue, newValue);
            });
        }

        /**
         * Says that the step reads without a lock. Call it before the query, and then give all that was read with {@link #row}, or, if
         * the step changes no row, with {@link #set} for a shared variable. The step may have missed the changes of steps that had no
         * outcome yet at this call, unless they are of its own node or use a row that it changes. Later steps are not written before it
         * has its outcome.
         *
         * @throws IllegalStateException if the tracer is {@linkplain Description#durable durable}
         */
        public Step beginRead() {
            return trace == null ? this : change(() -> {
                refuseIf(description.durability != Durability.SOON, "later steps would wait for a read. Remove durable()");
                if (readSince == 0 && isOpen) {
                    readSince = trace.beginRead();
                }
            });
        }

        /**
         * Gives an argument of the action. Those that are not given are looked for by the replay. To give only some fields of a
         * record, pass {@link ObjectValues#partial}.
         */
        public Step arg(String name, Object value) {
            return trace == null ? this : change(() -> {
                if (details.stutter()) {
                    throw refusing("it has an argument", new IllegalStateException("A stuttering step has no arguments. Use let()."));
                }
                Value converted = value(name, value);
                put("arg", args, name, converted);
                trace.ids.argument(action, name, converted);
            });
        }

        /**
         * Gives the value that a variable has after the step: at this node if it is observed, all of it if it is shared.
         *
         * @throws IllegalStateException if it is observed, and the step has set an observed variable at another node
         */
        public Step set(String variable, Object value) {
            return trace == null ? this : change(() -> {
                refuseIf(rowVariables.contains(variable), "it sets a variable that rows() names. Log it with row()");
                requireOneNode(variable);
                SparseMap sparse = description.sparse.get(variable);
                Value converted = value(variable, value);
                put("set", state, variable, sparse == null ? converted : sparse.completed(converted, description.conversion));
            });
        }

        /**
         * Names the key of the {@linkplain Description#instances instance} that takes the step.
         *
         * @param key a string, a number, an id such as a {@code UUID}, or a record of these
         * @throws IllegalStateException if the description has no instances
         */
        public Step instance(Object key) {
            return trace == null ? this : change(() -> {
                refuseIf(description.header.options().instances() == null, "it names an instance. Call instances() on the description");
                refuseIf(key == null, "the key of its instance is null. For a step of all instances, leave out instance()");
                details = details.withInstance(new EventDetails.Instance(writable("instance", key), Map.of(), false));
            });
        }

        /**
         * Gives a constant another value in this step's {@link #instance}, such as the participants of a transaction. The instance's
         * first step must give it, and later ones may repeat it.
         *
         * @throws IllegalStateException if the step has no instance yet, or {@link Description#instances} does not name the constant
         */
        public Step constant(String name, Object value) {
            return trace == null ? this : change(() -> {
                refuseIf(details.instance() == null, "it gives a constant to no instance. Call instance() first");
                refuseIf(!description.header.options().instances().constants().contains(name),
                        "it gives its instance the constant " + name + ". Name that in instances() of the description");
                Map<String, Value> constants = Description.plus(details.instance().constants(), name, writable(name, value));
                details = details.withInstance(new EventDetails.Instance(details.instance().key(), constants, details.instance().last()));
            });
        }

        /**
         * Says that no step or message of this step's {@link #instance} follows, so that the replay can judge it and free its memory.
         *
         * @throws IllegalStateException if the step has no instance yet
         */
        public Step endsInstance() {
            return trace == null ? this : change(() -> {
                refuseIf(details.instance() == null, "it ends no instance. Call instance() first");
                details = details.withInstance(new EventDetails.Instance(details.instance().key(), details.instance().constants(), true));
            });
        }

        /** Lists a message that the step sends, where no transport can be {@linkplain Tracer#sending wrapped}. */
        public Step sends(Object message) {
            return trace == null ? this : change(() -> addSent(null, message));
        }

        /** Lists a message that the step sends to a node, or to each node of a collection. */
        public Step sends(Object to, Object message) {
            return trace == null ? this : change(() -> {
                refuseIf(to == null, "the addressee of a message is null");
                addSent(to, message);
            });
        }

        private void addSent(Object to, Object message) {
            try {
                listed = listed.plus(new Sends(trace.messages(to, message), false));
            } catch (RuntimeException e) {
                throw refusing("its message: " + e.getMessage(), e);
            }
        }

        /**
         * Gives the value that a TLA+ expression, such as {@code Len(log[node])}, has after the step. It may use the action's
         * parameters, {@code node}, and the names of {@link #let}.
         */
        public Step check(String expression, Object value) {
            return check(expression, value, false);
        }

        private Step check(String expression, Object value, boolean isBefore) {
            return trace == null ? this : change(() -> {
                List<EventDetails.Check> checks = new ArrayList<>(details.checks());
                checks.add(new EventDetails.Check(expression, writable(expression, value), isBefore));
                details = details.with(checks, details.bindings(), details.othersOpen());
            });
        }

        /** Gives the value that a TLA+ expression has before the step; otherwise like {@link #check}. */
        public Step checkBefore(String expression, Object value) {
            return check(expression, value, true);
        }

        /** Binds a name for the expressions of this step. */
        public Step let(String name, Object value) {
            return trace == null ? this : change(() -> {
                Map<String, Value> bindings = new LinkedHashMap<>(details.bindings());
                put("let", bindings, name, writable(name, value));
                details = details.with(details.checks(), bindings, details.othersOpen());
            });
        }

        /** Returns the value of an object, and fails here, not on the tracer's thread, if it or its name cannot be written. */
        private Value writable(String name, Object object) {
            Value value = value(name, object);
            ValueJson.text(Map.of(name, value));
            return value;
        }

        /** Says that this step may have changed the other nodes' entries of observed variables. */
        public Step othersOpen() {
            return trace == null ? this : change(() -> details = details.with(details.checks(), details.bindings(), true));
        }

        /** Gives the time of the step, by which the traces of several programs are merged. */
        public Step time(long instant) {
            return time(instant, instant);
        }

        /** Gives the times between which the step took effect. */
        public Step time(long start, long end) {
            return trace == null ? this : change(() -> details = details.withTime(new EventDetails.Time(start, end)));
        }

        /** Adds that the step comes after another one, whose stamp came with a message. */
        public Step after(Stamp stamp) {
            return trace == null ? this : change(() -> before.add(Objects.requireNonNull(stamp, "stamp")));
        }

        /**
         * Takes the step's place in the order of the trace, and leaves its outcome open. Call it inside a transaction, under its lock.
         * When the transaction has ended, call {@link #log}, {@link #discard} or {@link #logUncertain}; the first of these counts.
         *
         * @throws IllegalStateException if the step has no node, or the tracer is closed or {@linkplain Description#durable durable}
         */
        public Step reserve() {
            return trace == null ? this : change(() -> {
                if (description.durability != Durability.SOON) {
                    throw refusing("a durable tracer reserves no steps", new IllegalStateException(
                            "A durable tracer cannot reserve the step " + action + ": later steps would wait for it. Remove durable()."));
                }
                if (!isOpen) {
                    throw refusing("it had ended", new IllegalStateException("The step " + action + " has ended. Begin another."));
                }
                place(content(), true);
                isReserved = true;
            });
        }

        /** Returns what {@link #set} has given a variable; null if nothing. */
        Value valueOf(String variable) {
            return state.get(variable);
        }

        /** Adds a listener, to which {@link #log} passes the step's arguments on the calling thread. */
        public Step whenLogged(Consumer<Map<String, Value>> added) {
            if (trace != null) {
                listener = listener == null ? added : listener.andThen(added);
            }
            return this;
        }

        /**
         * Logs the step, in its {@linkplain #reserve reserved} place if it has one.
         *
         * @return what a message carries to whoever takes a step because of it; never null, and empty if the tracer is off
         * @throws IllegalStateException if the step has no node or was discarded, or the tracer is closed
         * @throws UncheckedIOException  if the tracer is {@linkplain Description#durable durable}, and this event or an earlier line could
         *                               not be written
         */
        public Stamp log() {
            if (trace != null) {
                guarded(() -> end(content()));
            }
            if (listener != null) {
                guarded(() -> listener.accept(new LinkedHashMap<>(args)));
            }
            return slot == null ? NO_STAMP : slot.stamp;
        }

        /** Logs that the step may or may not have happened, as after a commit that timed out; otherwise like {@link #log}. */
        public void logUncertain() {
            if (trace != null) {
                guarded(() -> end(content().uncertain()));
            }
        }

        /** Says that the step did not happen, as after a rollback. It does nothing if the step has been logged. */
        public void discard() {
            if (trace != null && isOpen) {
                guarded(() -> end(null));
                isDiscarded = true;
            }
        }

        private TraceLog.Content content() {
            StepRows.Access access = rows.access(state, description.header.shared(), readSince > 0 && !rows.changesAny());
            Map<String, Value> values = rows.state(state);
            boolean mayBeShortened = !isReserved && values.values().stream().anyMatch(EventState::isLarge);
            EventState logged = mayBeShortened ? new EventState(values, null, false) : EventState.whole(values);
            return new TraceLog.Content(action, ValueJson.text(args), logged, listed, details, access);
        }

        private void place(TraceLog.Content content, boolean reserved) {
            boolean needsNode = rowVariables.isEmpty() || !description.header.observed().isEmpty() || !before.isEmpty();
            if (node == null && needsNode) {
                throw refusing("it has no node",
                        new IllegalStateException("The step " + action + " has no node. Say which one takes it: .at(\"p1\")."));
            }
            trace.watch.step(action);
            if (outbox == null || outbox.isLogged()) {
                outbox = transports.begin(trace, action);
            }
            if (outbox != null) {
                transports.makeCurrent(trace, outbox);
            }
            slot = trace.append(nodeName(), content, before, reserved, isOpen ? readSince : 0, outbox);
        }

        /** Ends the step with an event; null for none. */
        private void end(TraceLog.Content content) {
            if (isDiscarded) {
                throw refusing("it was discarded", new IllegalStateException("The step " + action + " was discarded. Begin another."));
            } else if (isReserved && isOpen && content == null) {
                if (outbox != null) {
                    outbox.close();
                }
                trace.discard(slot, rows);
                isOpen = false;
            } else if (isReserved && isOpen) {
                if (outbox != null) {
                    transports.makeCurrent(trace, outbox);
                    outbox.logged();
                }
                trace.settle(slot, content);
                isOpen = false;
            } else if (!isReserved && content != null) {
                place(content, false);
                if (outbox != null) {
                    outbox.logged();
                }
            } else if (!isReserved && readSince > 0) {
                trace.abandonRead(readSince);
            }
            if (content == null && !isReserved && outbox != null && outbox.close()) {
                trace.refuse(action + " was discarded after it had sent messages");
            }
            // Until it is among the others, the step is under way: whoever closes the tracer meanwhile must not take the trace for whole.
            if (isOpen) {
                isOpen = false;
                trace.end(action);
            }
        }
    }

    /**
     * Writes what is left and the footer: the trace is whole. A tracer {@linkplain Description#onDemand on demand} only ends the trace
     * that it records outside tests, and does not throw.
     *
     * @throws UncheckedIOException  if an event could not be written, now or earlier; the trace has no footer then
     * @throws IllegalStateException if a step that the program took is missing, since it was refused or never logged; then the trace
     *                               has no footer either, so that nobody takes it for the whole run
     */
    @Override
    public void close() {
        if (hostSteps != null) {
            // The simulation ends the trace.
            return;
        } else if (only != null) {
            only.close();
        } else {
            onDemand.close();
        }
    }
}
