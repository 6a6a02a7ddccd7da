package dev.synod.algorithms.paxos.synod;

import dev.synod.algorithms.paxos.synod.Synod.Message;
import dev.synod.algorithms.paxos.synod.Synod.Priest;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Policy;
import dev.synod.runtime.Turn;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.trace.StepEvent;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.runtime.trace.ValueEncoder;
import dev.synod.runtime.values.NodeId;
import dev.synod.trace.EventDetails;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * Records one run of the policy {@code elected} as a trace of CompleteSynod: the machine's steps, each message
 * that is sent, and the time-outs, which only the policy knows.
 */
public final class ElectedRecorder extends SynodProvider {

    /** What fairness asks for, but for refusals, a priest must do each time that it wakes. */
    private static final EventDetails.Check DILIGENT = new EventDetails.Check(
            "Outbox(node) \\ Refusals(node) \\subseteq sent /\\ ~(Presides(node) /\\ Stuck(node))",
            Value.of(true), false);

    private final BiConsumer<Policy<Priest>, Turn<Priest>> wake;
    private final ValueEncoder values = new ValueEncoder(Message.class);
    private final Map<NodeId, Elected> policies = new HashMap<>();
    /** The nodes that have timed out at each node, and those that are down, as far as the trace has said. */
    private final Map<NodeId, Set<NodeId>> suspected = new HashMap<>();
    private final Set<NodeId> down = new HashSet<>();
    private final List<Value> sentSinceWaking = new ArrayList<>();
    private final List<TraceEvent> events = new ArrayList<>();
    private List<NodeId> priests = List.of();
    private int untilLastStep;

    /** Creates a recorder. A priest that wakes calls {@code wake}: {@code Policy::timeout}, or a seeded bug. */
    public ElectedRecorder(BiConsumer<Policy<Priest>, Turn<Priest>> wake) {
        this.wake = wake;
    }

    @Override
    public Policy<Priest> policy(String name, Machine<Priest, Message> machine, Options options) {
        Elected elected = (Elected) super.policy("elected", machine, options);
        NodeId p = machine.self();
        priests = machine.nodes();
        policies.put(p, elected);
        return new Policy<>() {
            @Override
            public void start(Turn<Priest> turn) {
                addEnvironment(p);
                elected.start(turn);
            }

            @Override
            public void received(Turn<Priest> turn, Record message) {
                elected.received(turn, message);
            }

            @Override
            public void timeout(Turn<Priest> turn) {
                sentSinceWaking.clear();
                wake.accept(elected, turn);
                if (!down.contains(p)) {
                    addEnvironment(p);
                    Map<String, Value> sent = Map.of("sent", Value.set(sentSinceWaking));
                    events.add(event(p, null, null, Map.of())
                            .withDetails(new EventDetails(List.of(DILIGENT), sent, false, true, null)));
                }
            }
        };
    }

    /** Runs the simulation with those settings, and returns its trace. */
    public byte[] record(UnaryOperator<Simulation<Priest, Message>> settings) {
        Simulation<Priest, Message> simulation = settings.apply(Simulation.of(this));
        TraceSink encoder = new TraceSink(simulation.ensemble(), event -> { });
        simulation.run(step -> add(step, encoder.encode(step)));

        TraceHeader synod = simulation.header();
        ByteArrayOutputStream trace = new ByteArrayOutputStream();
        TraceWriter writer = new TraceWriter(trace, TraceHeader.of("synod/CompleteSynod")
                .withConstants(synod.constants()).withNullConstant(synod.nullConstant()).withSelf(synod.self())
                .withObserved(synod.observed()).withInitial(synod.initial()).withSource(synod.source()));
        // The end of the run may have cut the last turn short.
        events.subList(0, untilLastStep).forEach(writer::write);
        writer.finish();
        return trace.toByteArray();
    }

    private void add(StepEvent<?> step, TraceEvent encoded) {
        NodeId p = step.node();
        addEnvironment(p);
        if (step.action().startsWith("Send")) {
            Value message = values.encode(step.transition().step().sends().get(0).message());
            sentSinceWaking.add(message);
            events.add(event(p, "Sends", Map.of("p", values.encode(p), "m", message), encoded.state()));
        } else {
            events.add(event(p, encoded.action(), encoded.args(), encoded.state()));
        }
        if (step.action().equals("LoseSlip")) {
            down.add(p);
            suspected.remove(p);
        }
        untilLastStep = events.size();
    }

    /** Adds what has happened to p since its last event. */
    private void addEnvironment(NodeId p) {
        if (down.remove(p)) {
            events.add(event(p, "Returns", Map.of("p", values.encode(p)), Map.of()));
        }
        Set<NodeId> known = suspected.computeIfAbsent(p, node -> new HashSet<>());
        for (NodeId q : priests) {
            boolean trusted = policies.get(p).trusted().contains(q);
            if (trusted ? known.remove(q) : known.add(q)) {
                Map<String, Value> args = Map.of("p", values.encode(p), "q", values.encode(q));
                events.add(event(p, trusted ? "Trusts" : "TimesOut", args, Map.of()));
            }
        }
    }

    private TraceEvent event(NodeId p, String action, Map<String, Value> args, Map<String, Value> state) {
        return new TraceEvent(events.size() + 1, p.toString(), null, action, args, state);
    }
}
