package dev.synod.prove;

import dev.synod.prove.counterexamples.Candidate;
import dev.synod.prove.inference.SampledInduction;
import dev.synod.prove.instance.Sample;
import dev.synod.prove.obligations.induction.Induction;
import dev.synod.prove.results.Judgement;
import dev.synod.prove.search.Premise;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** The engine's search for counterexamples to an induction. It needs no translation, and runs at most once. */
@NullMarked
final class EngineSearch {
    /** The part of the limit for one formula that the search may take before a proof by the kernel alone. */
    private static final int SHARE = 3;

    private final Supplier<SampledInduction> sampling;
    private Map<Premise, Candidate> refuted = Map.of();
    private List<Sample> reached = List.of();
    private boolean searched;

    /** Takes the name of the invariant, and the constant sets that have a fixed number of elements. */
    EngineSearch(Induction induction, String invariant, Map<String, Integer> sizes, Path module, List<Path> library) {
        sampling = () -> new SampledInduction(induction, invariant, sizes, module, library);
    }

    EngineSearch search(Duration limit) {
        if (!searched) {
            searched = true;
            SampledInduction sampled = sampling.get();
            refuted = sampled.search(limit);
            reached = sampled.reached();
        }
        return this;
    }

    /** Searches for a part of the time that one formula may take. */
    EngineSearch glance(Duration limit) {
        return search(limit.dividedBy(SHARE));
    }

    /** Returns the counterexamples that have been found. */
    Map<Premise, Candidate> refuted() {
        return refuted;
    }

    /** Returns the reachable states that have been seen. */
    List<Sample> reached() {
        return reached;
    }

    /** Returns the refutation of an obligation that is not proved, if one has been found; else the obligation. */
    Judgement refuting(Judgement open) {
        if (open.isProved() || open.isRefuted()) {
            return open;
        }
        return refuted.values().stream().map(Refuting::judged).filter(wrong -> wrong.step().equals(open.step())
                && wrong.goal().equals(open.goal()) && wrong.property() == open.property()).findFirst().orElse(open);
    }
}
