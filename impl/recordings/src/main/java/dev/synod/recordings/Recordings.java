package dev.synod.recordings;

import dev.synod.files.Json;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Mutant;
import dev.synod.runtime.MutantProvider;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * The traces of one algorithm that are worth keeping: good runs, and bad ones by tampering with good ones or with a mutant.
 * Found through {@link ServiceLoader}; it stands beside the algorithm's mutants, and {@code synod record ALGORITHM} writes
 * the traces with the verdict that each gets.
 */
public abstract class Recordings {
    /** Reads and writes the lines of traces. */
    protected static final ObjectMapper JSON = Json.MAPPER;

    /** Takes the traces one after another, and holds each to the specification. */
    @FunctionalInterface
    public interface Recorder {
        /**
         * Takes a trace.
         *
         * @param name  its name, without the ending
         * @param text  all of it
         * @param about what it shows, or what is wrong with it, in a sentence
         * @return whether it was rejected: it diverges from the specification
         */
        boolean record(String name, String text, String about) throws IOException;
    }

    private final String algorithm;
    private Recorder recorder;

    /** Recordings of the algorithm with a given name. */
    protected Recordings(String algorithm) {
        this.algorithm = algorithm;
    }

    /** Returns the algorithm's name, which is that of its folder. */
    public final String algorithm() {
        return algorithm;
    }

    /** Hands every trace to that recorder. */
    public final void recordFor(Recorder taking) throws IOException {
        recorder = taking;
        record();
    }

    /** Records every trace: a call of {@code good}, {@code tampered}, {@code mutant} or {@code write} for each. */
    protected abstract void record() throws IOException;

    /** What is done to the lines of a good trace, the header first. */
    protected interface TraceEdit {
        void with(List<ObjectNode> lines);
    }

    /** Records a run of the algorithm as it is. */
    protected final void good(String name, String about, UnaryOperator<Simulation<?, ?>> settings) throws IOException {
        write(name, text(simulation(), settings), about);
    }

    /** Records a copy of these events that was tampered with. */
    protected final void tampered(String name, List<ObjectNode> base, String about, TraceEdit edit) throws IOException {
        List<ObjectNode> lines = new ArrayList<>(base.stream().map(ObjectNode::deepCopy).toList());
        edit.with(lines);
        write(name, join(lines, true), about);
    }

    /**
     * Records a run that is written by hand: one that the code never takes, or seldom.
     *
     * @param settings of a run with the same constants
     */
    protected final void written(String name, String about, Script<?> script, UnaryOperator<Simulation<?, ?>> settings) throws IOException {
        List<ObjectNode> lines = new ArrayList<>(events(s -> settings.apply(s).steps(1)).subList(0, 1));
        lines.get(0).putArray("observed");
        lines.get(0).putObject("initial");
        lines.get(0).putObject("source").put("algorithm", algorithm);
        lines.addAll(script.lines());
        write(name, join(lines, true), about);
    }

    /** Records a run of a mutant, with the first seed with which it is rejected. The trace has the name of the mistake. */
    protected final void mutant(String mutant, String about) throws IOException {
        Mutant planted = planted(mutant);
        FaultPlan faults = FaultPlan.parse("delay=1..40").withTraitors(FaultPlan.parse(planted.faults()).traitors());
        for (int i = 1; i <= 100; i++) {
            long seed = i;
            if (recorder.record(planted.traceName(), text(Simulation.of(planted.algorithm()),
                    s -> s.nodes(3).faults(faults).note("mutant", mutant).seed(seed).steps(300)), about)) {
                return;
            }
        }
        throw new IllegalStateException(mutant + " is not rejected with any of 100 seeds");
    }

    private Mutant planted(String mutant) {
        return ServiceLoader.load(MutantProvider.class).stream().map(ServiceLoader.Provider::get)
                .filter(p -> p.algorithm().equals(algorithm)).flatMap(p -> p.mutants().stream())
                .filter(m -> m.name().equals(mutant)).findFirst()
                .orElseThrow(() -> new IllegalStateException(algorithm + " has no mutant " + mutant));
    }

    /** Records what no reliable network does, to a message without content and to one with content. */
    protected final void ofReliableNetwork(List<ObjectNode> base, String receive, String receiveContent,
            Consumer<ObjectNode> forgery) throws IOException {
        tampered("received-twice", base, "A message is received twice; the clocks were removed, because they would reveal it.", t -> {
            forgetClocks(t);
            ObjectNode e = first(t, is(receive), 1);
            t.add(t.indexOf(e) + 1, e.deepCopy());
        });
        tampered("never-sent", base, "A message that no node sent: its content was changed.",
                t -> forgery.accept(arg(first(t, is(receiveContent), 2), "m")));
        tampered("from-another", base, "A message is received from a node that did not send it.", t -> {
            ObjectNode e = first(t, is(receiveContent), 1);
            List<String> others = new ArrayList<>();
            JsonNode constants = t.get(0).get("constants");
            (constants.has("Process") ? constants.get("Process") : constants.get("Node")).get("#set")
                    .forEach(node -> others.add(node.asString("")));
            others.removeAll(List.of(e.get("node").asString(""), arg(e).get("q").asString("")));
            arg(e).put("q", others.get(0));
        });
        tampered("sent-later", base, "A message is received before it is sent; the clocks were removed, because they would reveal it.",
                t -> {
            forgetClocks(t);
            t.add(1, t.remove(t.indexOf(first(t, is(receive), 0))));
        });
    }

    /** Returns a simulation of the algorithm with the defaults of everything. */
    protected final Simulation<?, ?> simulation() {
        return Simulation.of(Algorithms.named(algorithm));
    }

    /** Returns the header and the events of a run, without the footer. */
    protected final List<ObjectNode> events(UnaryOperator<Simulation<?, ?>> settings) throws IOException {
        List<ObjectNode> lines = new ArrayList<>();
        for (String line : text(simulation(), settings).split("\n")) {
            ObjectNode node = (ObjectNode) JSON.readTree(line);
            if (!node.has("end")) {
                lines.add(node);
            }
        }
        return lines;
    }

    private static String text(Simulation<?, ?> simulation, UnaryOperator<Simulation<?, ?>> settings) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        settings.apply(simulation).record(out);
        return out.toString(StandardCharsets.UTF_8);
    }

    /** Returns the text of a trace, its events counted anew. */
    protected static String join(List<ObjectNode> lines, boolean footer) {
        StringBuilder text = new StringBuilder();
        int n = 0;
        for (ObjectNode line : lines) {
            if (line.has("n")) {
                line.put("n", ++n);
            }
            text.append(line).append('\n');
        }
        return footer ? text.append("{\"end\":true,\"events\":").append(n).append("}\n").toString() : text.toString();
    }

    /** Hands over a trace as it is. */
    protected final void write(String name, String text, String about) throws IOException {
        recorder.record(name, text, about);
    }

    /** Returns whether an event is that action's. */
    protected static Predicate<ObjectNode> is(String action) {
        return e -> e.has("action") && e.get("action").asString("").equals(action);
    }

    /** Returns the first of the lines that are so, after as many as are to be skipped. */
    protected static ObjectNode first(List<ObjectNode> lines, Predicate<ObjectNode> which, int skip) {
        return lines.stream().filter(which).skip(skip).findFirst().orElseThrow();
    }

    /** Returns the events after the first of a given action. */
    protected static List<ObjectNode> after(List<ObjectNode> lines, String action) {
        return lines.subList(lines.indexOf(first(lines, is(action), 0)) + 1, lines.size());
    }

    /** Returns the event's arguments, or the one to which the keys lead. */
    protected static ObjectNode arg(ObjectNode event, String... path) {
        ObjectNode node = (ObjectNode) event.get("args");
        for (String key : path) {
            node = (ObjectNode) node.get(key);
        }
        return node;
    }

    /** Returns what changed at the event's node. */
    protected static ObjectNode state(ObjectNode event) {
        return (ObjectNode) event.get("state");
    }

    /** Gives an event another action's name; the caller still has to change what follows from that. */
    protected static ObjectNode renamed(ObjectNode event, String action) {
        event.put("action", action);
        return state(event).removeAll();
    }

    /** Returns whether a step receives anything, in synchronous rounds. */
    protected static boolean hears(ObjectNode event) {
        return event.path("args").path("received").path("#map").size() > 0;
    }

    /** Returns all that a step receives, in synchronous rounds: pairs of a sender and its message. */
    protected static ArrayNode inbox(ObjectNode event) {
        return (ArrayNode) event.get("args").get("received").get("#map");
    }

    /** Takes the clocks away, which would tell of the tampering before the specification can. */
    protected static void forgetClocks(List<ObjectNode> lines) {
        lines.forEach(line -> line.remove("clock"));
    }
}
