package dev.synod.explore.search;

import dev.synod.runtime.Ensemble;
import dev.synod.runtime.network.Letter;
import dev.synod.runtime.simulation.ManualRun;
import dev.synod.runtime.trace.StepEvent;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.runtime.trace.VectorClock;
import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * A run that a search has found.
 *
 * @param states the states of the nodes after it
 * @param how    what found it, in a few words
 */
@NullMarked
public record Witness(Ensemble<?, ?> ensemble, List<? extends StepEvent<?>> steps, List<? extends Record> states, String how) {

    static <S extends Record> Witness of(Execution<S> run, String how) {
        Ensemble<S, ?> ensemble = run.ensemble();
        VectorClock last = VectorClock.zero(ensemble.nodes());
        List<VectorClock> clocks = new ArrayList<>(Collections.nCopies(ensemble.nodes().size(), last));
        Map<Letter, Deque<VectorClock>> carried = new HashMap<>();
        List<StepEvent<S>> steps = new ArrayList<>();
        for (Move<S> move : run.path()) {
            VectorClock clock = ensemble.network().isShared() ? last : clocks.get(move.node());
            for (Letter letter : move.taken()) {
                Deque<VectorClock> copies = carried.get(letter);
                if (copies != null && !copies.isEmpty()) {
                    clock = clock.learn(ensemble.network().isReliable() ? copies.removeFirst() : copies.getFirst());
                }
            }
            last = clock.tick(move.node());
            clocks.set(move.node(), last);
            for (Letter letter : move.sent()) {
                carried.computeIfAbsent(letter, key -> new ArrayDeque<>()).addLast(last);
            }
            steps.add(new StepEvent<>(steps.size() + 1L, steps.size(), ensemble.nodes().get(move.node()), last, move.transition(),
                    move.before()));
        }
        return new Witness(ensemble, steps, run.states(), how);
    }

    /** Returns the run as a trace file holds it. */
    public byte[] trace() {
        return trace(Map.of(), false);
    }

    /**
     * Returns the trace with further entries in the source of its header.
     *
     * @param quiet whether its footer says that the code has nothing left to do
     */
    public byte[] trace(Map<String, Value> notes, boolean quiet) {
        Map<String, Value> source = new LinkedHashMap<>(ManualRun.source(ensemble));
        source.put("runtime", Value.of("search"));
        source.putAll(notes);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TraceWriter writer = new TraceWriter(bytes, TraceSink.header(ensemble, source))) {
            steps.forEach(TraceSink.to(ensemble, writer)::accept);
            if (quiet) {
                writer.finish(new TraceEnding(TraceEnding.How.QUIET, null));
            } else {
                writer.finish();
            }
        }
        return bytes.toByteArray();
    }

    /** Returns the number of nodes, and the options that do not have their default values. */
    public String instance() {
        List<String> options = ensemble.algorithm().options().stream()
                .filter(option -> !ensemble.options().text(option.name()).equals(option.defaultValue()))
                .map(option -> option.name() + "=" + ensemble.options().text(option.name())).toList();
        return ensemble.nodes().size() + " nodes" + (options.isEmpty() ? "" : " (" + String.join(" ", options) + ")");
    }
}
