package dev.synod.web.report;

import dev.synod.explore.Mutants;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.Mutant;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.runtime.values.InvalidMachineException;
import dev.synod.runtime.values.NodeId;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Finds the machines that a trace's header says it was recorded from. */
@NullMarked
public final class RecordedCode {
    private RecordedCode() {
    }

    /** Returns the machines, or those of the header's mutant; empty if they are not on the class path or have other constants. */
    public static Optional<Ensemble<?, ?>> of(TraceHeader header) {
        Optional<AlgorithmProvider<?, ?>> provider = Algorithms.all().stream().filter(known -> known.spec().equals(header.spec()))
                .findFirst();
        if (provider.isPresent() && header.source().get("mutant") instanceof Value.Str mutant) {
            provider = Mutants.of(provider.get().name()).stream().filter(known -> known.name().equals(mutant.value())).findFirst()
                    .map(Mutant::algorithm);
        }
        return provider.flatMap(found -> of(header, found));
    }

    /** Returns the machines of an algorithm with the header's nodes and options; empty if they have other constants. */
    public static Optional<Ensemble<?, ?>> of(TraceHeader header, AlgorithmProvider<?, ?> provider) {
        Map<String, String> options = new TreeMap<>();
        if (header.source().get("options") instanceof Value.Rec given) {
            given.fields().forEach((name, value) -> options.put(name, value instanceof Value.Str text ? text.value() : value.toString()));
        }
        // The count only repeats what the constants say, so a larger one is not believed.
        if (!(header.source().get("nodes") instanceof Value.Int nodes) || nodes.value() > header.constants().toString().length()) {
            return Optional.empty();
        }
        try {
            Ensemble<?, ?> ensemble = Ensemble.of(provider, (int) nodes.value(), options);
            String own = Canonical.of(Value.rec(TraceSink.header(ensemble, Map.of()).constants()), null);
            return own.equals(Canonical.of(Value.rec(header.constants()), null)) ? Optional.of(ensemble) : Optional.empty();
        } catch (IllegalArgumentException | FailedMachineException | InvalidMachineException e) {
            return Optional.empty();
        }
    }

    /** Returns the nodes and the edges between them, with weights if a constant gives each edge a number. */
    static ObjectNode topology(Ensemble<?, ?> ensemble, TraceHeader header) {
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        ArrayNode nodes = json.putArray("nodes");
        ensemble.nodes().forEach(node -> nodes.add(node.name()));
        Map<Set<Value>, Long> weights = weights(header);
        ArrayNode edges = json.putArray("edges");
        for (NodeId from : ensemble.nodes()) {
            ensemble.topology().successors(from).stream().filter(to -> !to.equals(from)).forEach(to -> edges.addArray()
                    .add(ensemble.position(from)).add(ensemble.position(to))
                    .add(weights.get(Set.of(Value.of(from.name()), Value.of(to.name())))));
        }
        return json.put("complete", edges.size() == nodes.size() * (nodes.size() - 1) && weights.isEmpty());
    }

    /** Reads a constant that gives each node a number for each neighbour, or a set whose only element does. */
    private static Map<Set<Value>, Long> weights(TraceHeader header) {
        Map<Set<Value>, Long> weights = new HashMap<>();
        for (Value constant : header.constants().values()) {
            Value only = constant instanceof Value.SetOf set && set.elements().size() == 1 ? set.elements().get(0) : constant;
            for (Value.Entry node : entries(only)) {
                for (Value.Entry edge : entries(node.value())) {
                    if (edge.value() instanceof Value.Int weight && !edge.key().equals(node.key())) {
                        weights.put(Set.of(node.key(), edge.key()), weight.value());
                    }
                }
            }
        }
        return weights;
    }

    private static List<Value.Entry> entries(Value value) {
        return value instanceof Value.Fun function ? function.entries() : List.of();
    }
}
