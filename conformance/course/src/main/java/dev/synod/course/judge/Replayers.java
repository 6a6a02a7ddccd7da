package dev.synod.course.judge;

import dev.synod.course.submission.SpecificationProcess;
import dev.synod.course.submission.StateGraph;
import dev.synod.explore.explorer.LoadedSpecs;
import dev.synod.replay.BoundedSpec;
import dev.synod.replay.Replayer;
import dev.synod.replay.SpecStepper;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecFolders;
import dev.synod.trace.TraceHeader;
import java.io.Closeable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A lab's specifications, loaded once for each number of nodes: to load one takes longer than all runs of a submission. For one
 * thread.
 */
public final class Replayers implements Closeable {

    private final SpecFolders specs;
    private final Map<Integer, Replayer> replayers = new HashMap<>();
    private final LoadedSpecs loaded = new LoadedSpecs();
    private final Map<Object, Finding> findings = new HashMap<>();
    private final Map<Object, StateGraph> graphs = new HashMap<>();
    private final Map<List<Object>, BoundedSpec> evaluators = new HashMap<>();
    private final SpecificationProcess submitted = new SpecificationProcess(SpecificationProcess.USUAL);

    /** Creates replayers for the specifications in those folders. */
    public Replayers(SpecFolders specs) {
        this.specs = specs;
    }

    /** Returns the folders. */
    SpecFolders specs() {
        return specs;
    }

    /** Returns the specification as the explorer has it. */
    LoadedSpecs loaded() {
        return loaded;
    }

    /** Returns the process that evaluates submitted specifications. */
    SpecificationProcess submitted() {
        return submitted;
    }

    /** Returns what replays runs of that many nodes. */
    Replayer of(int nodes) {
        return replayers.computeIfAbsent(nodes, n -> Replayer.of(specs));
    }

    /** Returns what evaluates predicates with the constants of a header. */
    SpecStepper evaluating(TraceHeader header, List<String> predicates) {
        TraceHeader bare = header.withInitial(Map.of());
        return evaluators.computeIfAbsent(List.of(bare, predicates), key -> new BoundedSpec(specs.module(bare.spec()), List.of(), bare,
                new SpecBounds(Map.of(), List.of(), Map.of(), null, List.of(), predicates))).stepper();
    }

    /** Returns the states of a model of the lab, which are found once. */
    StateGraph graph(Object model, Supplier<StateGraph> search) {
        StateGraph known = graphs.get(model);
        if (known == null) {
            known = search.get();
            graphs.put(model, known);
        }
        return known;
    }

    /** Returns what was found of something that was asked before; null if it was not. */
    Finding known(Object question) {
        return findings.get(question);
    }

    /** Keeps what was found, for whoever asks the same: many hand in what they were given. */
    Finding keep(Object question, Finding finding) {
        findings.put(question, finding);
        return finding;
    }

    @Override
    public void close() {
        replayers.values().forEach(Replayer::close);
        evaluators.values().forEach(BoundedSpec::close);
        loaded.close();
        submitted.close();
    }
}
