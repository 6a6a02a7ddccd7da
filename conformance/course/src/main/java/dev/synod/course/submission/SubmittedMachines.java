package dev.synod.course.submission;

import dev.synod.course.sandbox.MachineHost;
import dev.synod.course.sandbox.Wire;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.Machine;
import dev.synod.runtime.MachineAction;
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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The machines of a submission, which run in a process of their own and are asked for one step at a time.
 *
 * <p>Each question is asked once, and its answer kept: whatever the code does, its machines are functions from here on. Where it
 * could remember something, {@link #difference} asks all questions again in the opposite order, in a new process.
 */
public final class SubmittedMachines implements Closeable {

    private static final int MOST_STARTS = 4;
    private static final int MOST_ASKED_TWICE = 200_000;

    private final Sandbox sandbox;
    private final String provider;
    private final Map<String, byte[]> classes;
    private final boolean remembers;
    private final Map<List<Object>, Object> answers = new HashMap<>();
    private final List<Asked> asked = new ArrayList<>();
    private BoundedProcess process;
    private int starts;

    /** A question that is to be asked again, and what turns its answer into a step. */
    private record Asked(String what, byte[] question, Function<byte[], Object> reader, Object answer) {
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
        List<Object> key = new ArrayList<>(Arrays.asList(options.values(), machine.nodes().size(), machine.self(), action.name()));
        key.addAll(arguments);
        Object answer = answers.computeIfAbsent(Collections.unmodifiableList(key), k -> answered(machine, options, action, arguments));
        if (answer instanceof FailedMachineException failed) {
            throw failed;
        }
        return (Step<S>) answer;
    }

    private <S extends Record> Object answered(
            Machine<S, ?> machine, Options options, MachineAction<S> action, List<Object> arguments) {
        String what = described(machine, action, arguments);
        ValueEncoder encoder = new ValueEncoder(machine.messageType());
        byte[] question = Wire.frame(out -> {
            out.writeInt(machine.nodes().size());
            for (NodeId node : machine.nodes()) {
                Wire.text(out, node.name());
            }
            out.writeInt(options.values().size());
            for (Map.Entry<String, String> option : options.values().entrySet()) {
                Wire.text(out, option.getKey());
                Wire.text(out, option.getValue());
            }
            Wire.text(out, machine.self().name());
            Wire.text(out, action.name());
            for (Object argument : arguments) {
                Wire.value(out, encoder.encode(argument));
            }
        });
        Function<byte[], Object> reader = answer -> {
            try {
                return step(machine, action, answer);
            } catch (IOException | IllegalArgumentException e) {
                return new FailedMachineException(machine.self(), what, e.getMessage(), null);
            }
        };
        try {
            if (asked.size() == MOST_ASKED_TWICE) {
                throw new IOException("more than " + MOST_ASKED_TWICE + " different steps are too many to be asked twice");
            }
            Object answer = reader.apply(process().ask(question));
            if (remembers) {
                asked.add(new Asked(machine.self() + ": " + what, question, reader, answer));
            }
            return answer;
        } catch (IOException e) {
            return new FailedMachineException(machine.self(), what, e.getMessage(), null);
        }
    }

    private BoundedProcess process() throws IOException {
        if (process == null || !process.isAlive()) {
            if (++starts > MOST_STARTS) {
                throw new IOException("its process had to be started " + MOST_STARTS + " times before, and is given up");
            }
            process = sandbox.machines(provider, classes);
        }
        return process;
    }

    /** Reads an answer, of which nothing is believed: it is a step of this machine, or a failure. */
    private static <S extends Record> Step<S> step(Machine<S, ?> machine, MachineAction<S> action, byte[] answer) throws IOException {
        try (DataInputStream in = Wire.open(answer)) {
            int kind = in.readUnsignedByte();
            if (kind == MachineHost.FAILED) {
                throw new IOException(Wire.text(in));
            } else if (kind == MachineHost.DISABLED) {
                return Step.disabled();
            }
            ValueDecoder decoder = new ValueDecoder(machine);
            @SuppressWarnings("unchecked") // It is the type of the action's first parameter.
            Step<S> step = Step.to((S) decoder.state(action.parameters().get(0).type().asSubclass(Record.class), Wire.value(in)));
            List<Send> sends = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                String to = Wire.text(in);
                sends.add(new Send(to.isEmpty() ? null : NodeId.of(to), decoder.message(Wire.value(in))));
            }
            Wire.end(in);
            // Java iterates over sets in another order in each process; only what goes to the same node has an order that matters.
            if (sends.stream().noneMatch(Send::toAll)) {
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
     * Asks everything again, in the opposite order and in a new process, if the code could remember something; and says what was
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
                Object answer = one.reader().apply(again.ask(one.question()));
                boolean same = answer instanceof FailedMachineException ? one.answer() instanceof FailedMachineException
                        : answer.equals(one.answer());
                if (!same) {
                    return Optional.of("Asked twice for the same step, it gave two answers (" + one.what()
                            + "). A step may depend only on the state and the arguments.");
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
