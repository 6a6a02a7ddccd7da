package dev.synod.explore.search;

import dev.synod.runtime.system.Chance;
import dev.synod.runtime.trace.ValueEncoder;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A schedule to try, such as the counterexample of a specification mutant. It is followed loosely, since its constants need not be
 * those of the code: each event picks the most similar enabled step of its node and action, and is skipped if there is none.
 *
 * @param nodes the number of nodes
 */
@NullMarked
public record Script(String name, int nodes, List<TraceEvent> events) {

    /** Copies the events. */
    public Script {
        events = List.copyOf(events);
    }

    /** Returns the schedule of a trace file's content. */
    public static Script of(String name, int nodes, byte[] trace) {
        try (TraceReader reader = TraceReader.of(new ByteArrayInputStream(trace), name)) {
            return of(name, nodes, reader);
        }
    }

    /** Returns the schedule of a trace: its actions, without their effects. */
    public static Script of(String name, int nodes, TraceReader trace) {
        List<TraceEvent> events = new ArrayList<>();
        for (TraceEvent event = trace.next(); event != null; event = trace.next()) {
            events.add(new TraceEvent(event.n(), event.node(), null, event.action(), event.args(), Map.of()));
        }
        return new Script(name, nodes, events);
    }

    /** Returns the events as a trace file of that specification, whose header has the number of nodes. */
    public byte[] written(String spec) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TraceWriter writer = new TraceWriter(bytes, TraceHeader.of(spec).withSource(Map.of("nodes", Value.of(nodes))))) {
            events.forEach(writer::write);
            writer.finish();
        }
        return bytes.toByteArray();
    }

    static <S extends Record> Optional<Move<S>> closest(Execution<S> run, TraceEvent event, Faults faults, Chance chance) {
        ValueEncoder encoder = new ValueEncoder(run.ensemble().machines().get(0).messageType());
        List<Move<S>> best = new ArrayList<>();
        int most = -1;
        for (Execution.Offer<S> offer
                : run.offers(envelope -> run.ensemble().nodes().get(envelope.letter.to()).name().equals(event.node()))) {
            if (offer.choice().way.action().name().equals(event.action())
                    && (faults.crashes() || !offer.choice().way.action().isEnvironment())
                    && run.ensemble().nodes().get(offer.node()).name().equals(event.node())) {
                for (Move<S> move : offer.choice().moves()) {
                    List<String> names = move.transition().action().parameterNames();
                    int score = 0;
                    for (int i = 1; i < names.size() && event.args() != null; i++) {
                        score += similarity(encoder.encode(move.transition().arguments().get(i)), event.args().get(names.get(i)));
                    }
                    if (score > most) {
                        best.clear();
                        most = score;
                    }
                    if (score == most) {
                        best.add(move);
                    }
                }
            }
        }
        return best.isEmpty() ? Optional.empty() : Optional.of(best.get(chance.below(best.size())));
    }

    /**
     * Returns the steps in which the node that has just moved only sends, if a script never has their action. A model may leave these out
     * by sending at once, and without them none of the script's messages would arrive.
     */
    static <S extends Record> List<Move<S>> omittedSends(Execution<S> run, List<TraceEvent> script) {
        if (run.path().isEmpty() || !run.repeats()) {
            return List.of();
        }
        int node = run.path().get(run.path().size() - 1).node();
        return run.offers(envelope -> false).stream()
                .filter(offer -> offer.node() == node && !offer.choice().isOptional && !offer.choice().way.action().isEnvironment())
                .filter(offer -> script.stream().noneMatch(event -> offer.choice().way.action().name().equals(event.action())))
                .flatMap(offer -> run.effective(offer).stream())
                .filter(move -> move.transition().step().next().equals(move.before())).toList();
    }

    /** Counts the fields in which two values agree. */
    private static int similarity(Value value, @Nullable Value other) {
        if (value instanceof Value.Rec record && other instanceof Value.Rec wanted) {
            return record.fields().entrySet().stream().mapToInt(field -> similarity(field.getValue(), wanted.fields().get(field.getKey())))
                    .sum();
        }
        return value.equals(other) ? 1 : 0;
    }
}
