package dev.synod.course.judge;

import dev.synod.course.lab.Criterion;
import dev.synod.course.lab.Lab;
import dev.synod.explore.search.SearchResult;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares a criterion of safety with a longer search that has another seed, on trusted code. */
public final class LongSearch implements AutoCloseable {
    private static final long SEED = 424_242;

    private final Lab lab;
    private final Criterion safety;
    private final Replayers replayers;

    /** Loads the lab's specifications from a directory. */
    public LongSearch(Lab lab, Criterion safety, Path specs) {
        this.lab = lab;
        this.safety = safety;
        this.replayers = new Replayers(new SpecFolders(List.of(specs)));
    }

    private Case of(AlgorithmProvider<?, ?> code) {
        return new Case(lab, safety, actions -> code, Map.of(), replayers);
    }

    /** Describes the violation of an invariant that so many times the criterion's runs find. */
    public Optional<String> violation(AlgorithmProvider<?, ?> code, int factor) {
        SearchResult result = Safe.search(of(code), SEED)
                .validating(instance -> replayers.of(instance.nodes().size()), Safe.VALIDATED_ONE_IN * factor).run(factor * runs());
        return result.violation().map(found -> found.what() + " in " + result.extent() + ", with " + found.run().instance());
    }

    /** Runs the criterion's search with another seed. */
    public SearchResult withSeed(AlgorithmProvider<?, ?> code, long seed) {
        return Safe.search(of(code), seed).run(runs());
    }

    private int runs() {
        return (int) safety.settings().number(Searches.RUNS, Safe.RUNS);
    }

    /** Returns what the criterion finds. */
    public Finding judged(AlgorithmProvider<?, ?> code) throws InterruptedException {
        return Judges.of(safety).judge(of(code));
    }

    @Override
    public void close() {
        replayers.close();
    }
}
