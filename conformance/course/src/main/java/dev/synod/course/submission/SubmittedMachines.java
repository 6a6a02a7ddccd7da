package dev.synod.course.submission;

import dev.synod.course.sandbox.MachineHost;
import dev.synod.course.sandbox.Wire;
import dev.synod.explore.search.StateKey;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.Machine;
import dev.synod.runtime.MachineAction;
import dev.synod.runtime.Parameter;
import dev.synod.runtime.Send;
import dev.synod.runtime.Step;
import dev.synod.runtime.Variant;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.trace.ValueDecoder;
import dev.synod.runtime.trace.ValueEncoder;
import dev.synod.runtime.values.NodeId;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The machines of a submission, which run in a process of their own and are asked for one step at a time.
 *
 * <p>Each question is asked once, and its answer kept: whatever the code does, its machines are functions from here on. Where it
 * could remember something, {@link #difference} asks the questions again in the opposite order, in a new process.
 */
public final class SubmittedMachines implements Closeable {

    private static final int MOST_STARTS = 4;
    private static final int MOST_ASKED_TWICE = 40_000;
    private static final int MOST_ENCODED = 5_000;
    private static final int LONGEST_KEPT = 4_096;
    /** The most choices of arguments that are asked for at once. */
    private static final int MOST_AT_ONCE = 300;
    /** The runtime gives up on an endless supply of arguments only after a million, which takes minutes between processes. */
    private static final int MOST_REFUSED = 5_000;
    private static final int ENDLESS = 100_000;
    /** A process is replaced after so many questions, long before a correct solution could reach its limit of processor time. */
    private static final int QUESTIONS_PER_PROCESS = 100_000;

    private final Sandbox sandbox;
    private final String provider;
    private final Map<String, byte[]> classes;
    private final boolean remembers;
    private final Map<StateKey, Answers> answers = new HashMap<>();
    /** Many states have the same choices of arguments, which are kept once. */
    private final Map<Set<List<Object>>, Set<List<Object>>> choices = new HashMap<>();
    private final Map<StateKey, byte[]> encoded = new HashMap<>();
    /** The steps that were read lately. Many questions have the same answer, which is then decoded and stored once. */
    private final Map<List<Object>, Step<?>> decoded = new HashMap<>();
    private final Map<Machine<?, ?>, Node> machines = new WeakHashMap<>();
    private final Map<List<Object>, Node> nodes = new HashMap<>();
    private final List<Asked> asked = new ArrayList<>();
    private final BitSet reached = new BitSet();
    private BoundedProcess process;
    private int starts;
    private long questions;
    /** One question in so many is asked again. */
    private int sample = 1;
    private boolean oneByOne;
    private LookUp last;
    private long ownFailures;

    /** The code was not asked for a step, because its process has ended too often. */
    private static final class GivenUpException extends IOException {
        private static final long serialVersionUID = 1L;

        GivenUpException() {
            super("its process had to be started " + MOST_STARTS + " times before, and is given up");
        }
    }

    /** The last look-up of answers. Those for the other choices of arguments follow it, and need not hash the state again. */
    private record LookUp(MachineAction<?> action, List<Object> given, Answers answers) {
        boolean isFor(MachineAction<?> other, List<Object> arguments) {
            return action.equals(other) && given.equals(arguments);
        }
    }

    /** What the machines of one node in one instance share. It is compared by identity. */
    private static final class Node {
        private final byte[] name;
        private final ValueEncoder encoder;
        private final ValueDecoder decoder;

        Node(Machine<?, ?> machine, Options options) {
            encoder = new ValueEncoder(machine.messageType());
            decoder = new ValueDecoder(machine);
            name = Wire.frame(out -> {
                for (NodeId node : machine.nodes()) {
                    Wire.text(out, node.name());
                }
                out.writeInt(options.values().size());
                for (Map.Entry<String, String> option : options.values().entrySet()) {
                    Wire.text(out, option.getKey());
                    Wire.text(out, option.getValue());
                }
                Wire.text(out, machine.self().name());
            });
        }
    }

    /** A question that is to be asked again, and what turns its answer into a step. */
    private record Asked(Supplier<String> what, byte[] question, Function<byte[], List<Object>> reader, List<Object> answer) {
    }

    /** What one action does in one state and for one message, by the chosen arguments. For the others that were asked it is disabled. */
    private static final class Answers {
        private Set<List<Object>> asked = Set.of();
        private Map<List<Object>, Object> steps = Map.of();
        private int refusedInARow;

        void put(List<Object> chosen, Object answer) {
            steps = steps.isEmpty() ? new HashMap<>(2) : steps;
            steps.put(chosen, answer);
            refusedInARow = answer.equals(Step.disabled()) ? refusedInARow + 1 : 0;
        }
    }

    /**
     * Machines of a submission.
     *
     * @param provider  the name of the class of their provider
     * @param classes   the classes of the submission, and those that the lab gives
     * @param remembers whether the code could keep something from one step to the next
     */
    public SubmittedMachines(Sandbox sandbox, String provider, Map<String, byte[]> classes, boolean remembers) {
        this.sandbox = sandbox;
        this.provider = provider;
        this.classes = Map.copyOf(classes);
        this.remembers = remembers;
    }

    /**
     * Returns an algorithm of which the submission says what some of the actions do.
     *
     * @param trusted the algorithm as the lab has it, which has the same states, messages and actions
     * @param actions which of them, by their names
     */
    public <S extends Record, M> AlgorithmProvider<S, M> in(AlgorithmProvider<S, M> trusted, Predicate<String> actions) {
        return Variant.performed(trusted, actions, this::step);
    }

    @SuppressWarnings("unchecked") // An answer to a question about a machine's state is a step of that machine.
    private synchronized <S extends Record, M> Step<S> step(
            Machine<S, M> machine, Options options, MachineAction<S> action, List<Object> arguments) {
        List<Object> given = select(action, arguments, false);
        List<Object> chosen = select(action, arguments, true);
        if (last == null || !last.isFor(action, given)) {
            last = new LookUp(action, given, answers.computeIfAbsent(new StateKey(
                    List.of(node(machine, options), action.name(), given)), any -> new Answers()));
        }
        Answers known = last.answers();
        if (!chosen.isEmpty() && !oneByOne && known.asked.isEmpty() && known.steps.isEmpty()) {
            askForAll(machine, options, action, arguments, known);
        }
        if (!known.asked.contains(chosen) && !known.steps.containsKey(chosen)) {
            if (known.refusedInARow == MOST_REFUSED && hasEndlessSupply(action, (Record) arguments.get(0))) {
                throw new FailedMachineException(machine.self(), described(machine, action, arguments), "it is disabled for "
                        + MOST_REFUSED + " choices of its arguments in a row, in a state in which some choice must enable it", null);
            }
            try {
                known.put(chosen, answered(machine, options, action, List.of(arguments)).get(0));
            } catch (IOException e) {
                known.put(chosen, new FailedMachineException(machine.self(), described(machine, action, arguments), e.getMessage(),
                        e instanceof GivenUpException ? e : null));
            }
        }
        Object answer = known.steps.getOrDefault(chosen, Step.disabled());
        if (answer instanceof FailedMachineException failed) {
            ownFailures += failed.getCause() instanceof GivenUpException ? 0 : 1;
            throw failed;
        }
        Step<S> step = (Step<S>) answer;
        // Policies recognise an unchanged state by its identity, and then need not ask again.
        return step.enabled() && step.next().equals(arguments.get(0)) ? step.leadingTo((S) arguments.get(0)) : step;
    }

    /** Returns how often a step has failed that the code was really asked for. */
    public synchronized long ownFailures() {
        return ownFailures;
    }

    /** Returns whether the process has ended so often that each new step fails without being tried. */
    public synchronized boolean isGivenUp() {
        return starts > MOST_STARTS;
    }

    private Node node(Machine<?, ?> machine, Options options) {
        return machines.computeIfAbsent(machine,
                any -> nodes.computeIfAbsent(List.of(options.values(), machine.nodes(), machine.self()), key -> new Node(machine, options)));
    }

    private static boolean hasEndlessSupply(MachineAction<?> action, Record state) {
        return IntStream.range(0, action.parameters().size()).filter(i -> isChosen(action, i)).anyMatch(i -> {
            Iterator<?> candidates = action.candidates(action.parameters().get(i), state);
            for (int count = 0; count < ENDLESS && candidates.hasNext(); count++) {
                candidates.next();
            }
            return candidates.hasNext();
        });
    }

    /** Returns the arguments that are chosen, or the others. */
    private static List<Object> select(MachineAction<?> action, List<Object> arguments, boolean chosen) {
        List<Object> selected = new ArrayList<>(arguments.size());
        for (int i = 0; i < arguments.size(); i++) {
            if (isChosen(action, i) == chosen) {
                selected.add(arguments.get(i));
            }
        }
        return selected;
    }

    private static boolean isChosen(MachineAction<?> action, int parameter) {
        return action.parameters().get(parameter).kind() == Parameter.Kind.CHOSEN;
    }

    /** Asks for all choices of arguments at once, unless they are many, since a question costs more than a step. */
    private <S extends Record> void askForAll(Machine<S, ?> machine, Options options, MachineAction<S> action, List<Object> arguments,
            Answers known) {
        List<List<Object>> all = List.of(arguments);
        for (int i = 0; i < arguments.size(); i++) {
            if (isChosen(action, i)) {
                List<List<Object>> more = new ArrayList<>();
                Iterator<?> candidates = action.candidates(action.parameters().get(i), (Record) arguments.get(0));
                while (candidates.hasNext() && more.size() <= MOST_AT_ONCE) {
                    Object candidate = candidates.next();
                    for (List<Object> others : all) {
                        more.add(new ArrayList<>(others));
                        more.get(more.size() - 1).set(i, candidate);
                    }
                }
                all = more;
            }
            if (all.isEmpty() || all.size() > MOST_AT_ONCE) {
                return;
            }
        }
        if (all.size() == 1) {
            return;
        }
        try {
            List<Object> steps = answered(machine, options, action, all);
            Set<List<Object>> asked = new HashSet<>();
            for (int i = 0; i < all.size(); i++) {
                List<Object> chosen = select(action, all.get(i), true);
                asked.add(chosen);
                if (!steps.get(i).equals(Step.disabled()) && !known.steps.containsKey(chosen)) {
                    known.put(chosen, steps.get(i));
                }
            }
            known.asked = choices.computeIfAbsent(asked, same -> same);
        } catch (IOException e) {
            // Single questions show which arguments are to blame.
            oneByOne = true;
            starts--;
        }
    }

    /** Returns a step or a failure for each list of arguments, which all begin with the same state. */
    private <S extends Record> List<Object> answered(Machine<S, ?> machine, Options options, MachineAction<S> action,
            List<List<Object>> all) throws IOException {
        Node node = node(machine, options);
        ValueEncoder encoder = node.encoder;
        byte[] question = Wire.frame(out -> {
            out.writeInt(machine.nodes().size());
            Wire.bytes(out, node.name);
            Wire.text(out, action.name());
            Wire.bytes(out, encoded(encoder, all.get(0).get(0)));
            out.writeInt(all.size());
            for (List<Object> arguments : all) {
                for (Object argument : arguments.subList(1, arguments.size())) {
                    Wire.bytes(out, encoded(encoder, argument));
                }
            }
        });
        Function<byte[], List<Object>> reader = answer -> {
            DataInputStream in = Wire.open(answer);
            boolean several = answer.length > 0 && answer[0] == MachineHost.SEVERAL;
            List<Object> steps = new ArrayList<>();
            for (List<Object> arguments : all) {
                try {
                    in.skipBytes(steps.isEmpty() ? 1 : 0);
                    steps.add(decoded(node, action, arguments.get(0), several ? Wire.bytes(in) : answer));
                } catch (IOException | IllegalArgumentException e) {
                    steps.add(new FailedMachineException(machine.self(), described(machine, action, arguments), e.getMessage(), null));
                }
            }
            return steps;
        };
        List<Object> answer = reader.apply(process().ask(question));
        if (remembers && questions % sample == 0) {
            asked.add(new Asked(() -> machine.self() + ": " + described(machine, action, all.get(0)), question, reader, answer));
            if (asked.size() == MOST_ASKED_TWICE) {
                List<Asked> half = IntStream.range(0, asked.size() / 2).mapToObj(i -> asked.get(2 * i)).toList();
                asked.clear();
                asked.addAll(half);
                sample *= 2;
            }
        }
        return answer;
    }

    private byte[] encoded(ValueEncoder encoder, Object argument) {
        if (encoded.size() == MOST_ENCODED) {
            encoded.clear();
        }
        return encoded.computeIfAbsent(new StateKey(argument), key -> Wire.frame(out -> Wire.value(out, encoder.encode(argument))));
    }

    /** Returns the probes of a {@code BranchCoverage} that were reached; not those of a process that has failed. */
    public synchronized BitSet reached() {
        try {
            if (process != null && process.isAlive()) {
                reached.or(BitSet.valueOf(process.ask(Wire.frame(out -> out.writeInt(MachineHost.REACHED)))));
            }
        } catch (IOException ended) {
            // Its branches count as not reached, which only asks for a review.
        }
        return (BitSet) reached.clone();
    }

    private BoundedProcess process() throws IOException {
        if (++questions % QUESTIONS_PER_PROCESS == 0 && process != null && process.isAlive()) {
            reached();
            process.close();
            process = sandbox.machines(provider, classes);
        }
        if (process == null || !process.isAlive()) {
            if (++starts > MOST_STARTS) {
                throw new GivenUpException();
            }
            process = sandbox.machines(provider, classes);
        }
        return process;
    }

    private Step<?> decoded(Node node, MachineAction<?> action, Object before, byte[] answer) throws IOException {
        if (answer.length > 0 && answer[0] == MachineHost.DISABLED) {
            return Step.disabled();
        }
        boolean hasState = answer.length > 1 && answer[0] == MachineHost.STEP && answer[1] != 0;
        if (!hasState || answer.length > LONGEST_KEPT) {
            return step(node.decoder, action, before, answer);
        }
        List<Object> key = List.of(node, action.name(), new String(answer, StandardCharsets.ISO_8859_1));
        Step<?> step = decoded.get(key);
        if (step == null) {
            if (decoded.size() == MOST_ENCODED) {
                decoded.clear();
            }
            step = step(node.decoder, action, before, answer);
            decoded.put(key, step);
        }
        return step;
    }

    /** Reads an answer, of which nothing is believed: it is a step of this machine, or a failure. */
    private <S extends Record> Step<S> step(ValueDecoder decoder, MachineAction<S> action, Object before, byte[] answer)
            throws IOException {
        try (DataInputStream in = Wire.open(answer)) {
            int kind = in.readUnsignedByte();
            if (kind == MachineHost.FAILED) {
                throw new IOException(Wire.text(in));
            }
            @SuppressWarnings("unchecked") // It is the type of the action's first parameter.
            Step<S> step = Step.to((S) (in.readBoolean()
                    ? decoder.state(action.parameters().get(0).type().asSubclass(Record.class), Wire.value(in)) : before));
            List<Send> sends = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                String to = Wire.text(in);
                sends.add(new Send(to.isEmpty() ? null : NodeId.of(to), decoder.message(Wire.value(in))));
            }
            Wire.end(in);
            // Java iterates over sets in another order in each process; only what goes to the same node has an order that matters.
            if (sends.size() > 1 && sends.stream().noneMatch(Send::toAll)) {
                sends.sort(Comparator.comparing(Send::to));
            }
            for (Send send : sends) {
                step = send.toAll() ? step.broadcast(send.message()) : step.send(send.to(), send.message());
            }
            return step;
        }
    }

    private static String described(Machine<?, ?> machine, MachineAction<?> action, List<Object> arguments) {
        return action.name() + IntStream.range(0, arguments.size())
                .mapToObj(i -> action.parameters().get(i).name() + " = " + (i == 0 ? machine.self() : arguments.get(i)))
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /**
     * Asks the questions again, or an even sample of very many, in the opposite order and in a new process, if the code could remember something; and says what was
     * answered differently.
     *
     * @return a sentence; empty if all answers are the same
     */
    public synchronized Optional<String> difference() throws IOException {
        if (asked.isEmpty()) {
            return Optional.empty();
        }
        try (BoundedProcess again = sandbox.machines(provider, classes)) {
            for (int i = asked.size() - 1; i >= 0; i--) {
                Asked one = asked.get(i);
                List<Object> answer = one.reader().apply(again.ask(one.question()));
                boolean same = IntStream.range(0, answer.size()).allMatch(at -> answer.get(at) instanceof FailedMachineException
                        ? one.answer().get(at) instanceof FailedMachineException : answer.get(at).equals(one.answer().get(at)));
                if (!same) {
                    return Optional.of("Asked twice for the same step, it gave two answers (" + one.what().get()
                            + "). A step may depend only on the state and the arguments; move what your fields hold into the state.");
                }
            }
            return Optional.empty();
        } catch (BoundedProcess.EndedException e) {
            return Optional.of("Asked for all its steps again, it failed: " + e.getMessage() + ".");
        }
    }

    /** Returns once the process is gone, unless the sandbox keeps it: points are given only then. */
    @Override
    public synchronized void close() {
        if (process != null) {
            sandbox.done(process);
        }
    }
}
