package dev.synod.explore.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.mutex.suzukikasami.SuzukiKasami.Contender;
import dev.synod.explore.Mutants;
import dev.synod.replay.Replayer;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Mutant;
import dev.synod.runtime.system.Chance;
import dev.synod.trace.TraceEvent;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the search finds, and that it invents nothing. */
class ScheduleSearchTest {
    private static final SpecFolders SPECS = SpecFolders.near(Path.of(""));
    private static final AlgorithmProvider<?, ?> TOKEN = Algorithms.named("suzuki-kasami");

    private static ScheduleSearch search(AlgorithmProvider<?, ?> algorithm) {
        return new ScheduleSearch(ScheduleSearch.instances(algorithm, List.of(3), Map.of(), 1), 1);
    }

    private static Goal never(Predicate<List<Contender>> state) {
        return new Goal() {
            @Override
            public Optional<String> always(List<? extends Record> states, Set<Integer> traitors) {
                return Optional.of("reached").filter(any -> state.test(states.stream().map(Contender.class::cast).toList()));
            }
        };
    }

    private static int requests(Contender process) {
        return process.asked().values().stream().mapToInt(Integer::intValue).sum();
    }

    @Test
    void aSlowNodeReachesWhatRandomSchedulingDoesNot() {
        Goal lag = never(all -> all.stream().anyMatch(p -> requests(p) == 0) && all.stream().anyMatch(p -> requests(p) >= 10));

        assertThat(search(TOKEN).goal(any -> lag).strategies(List.of(Strategy.RANDOM)).run(200).violation()).isEmpty();
        assertThat(search(TOKEN).goal(any -> lag).strategies(List.of(Strategy.SLOW_NODE)).run(200).violation()).isPresent();
    }

    @Test
    void theScheduleIsShortenedAndTheSameEveryTime() {
        Goal moved = never(all -> all.get(2).token() != null);
        Witness found = search(TOKEN).goal(any -> moved).run(50).violation().orElseThrow().run();

        assertThat(found.steps()).extracting(step -> step.action()).containsExactly("Request", "ReceiveRequest", "ReceiveToken");
        assertThat(search(TOKEN).goal(any -> moved).run(50).violation().orElseThrow().run().trace()).isEqualTo(found.trace());
    }

    @Tag("sweep")
    @Test
    void onlyMutantsLeaveTheSpecification() {
        try (Replayer replayer = Replayer.of(SPECS)) {
            assertThat(search(TOKEN).validating(any -> replayer, 1).run(40).departure()).isEmpty();
            for (Mutant mutant : Mutants.of(TOKEN.name())) {
                SearchResult result = search(mutant.algorithm()).validating(any -> replayer, 1).run(400);
                assertThat(result.departure().isPresent() || result.failure().isPresent()).as(mutant.name()).isTrue();
            }
        }
    }

    @Test
    void aScriptMayLeaveOutStepsThatOnlySend() {
        Script script = new Script("promise", 3, List.of(new TraceEvent(1, "p1", null, "TryNewBallot", Map.of(), Map.of()),
                new TraceEvent(2, "p2", null, "ReceiveNextBallot", Map.of(), Map.of())));
        assertThat(followed(Ensemble.of(Algorithms.named("synod"), 3, Map.of()), script))
                .containsExactly("TryNewBallot", "SendNextBallot", "ReceiveNextBallot", "SendLastVote");
    }

    private static <S extends Record> List<String> followed(Ensemble<S, ?> ensemble, Script script) {
        Execution<S> run = new Execution<>(new LocalSteps<>(ensemble));
        for (TraceEvent event : script.events()) {
            Script.closest(run, event, Faults.ALL, new Chance(1)).ifPresent(run::take);
            Script.omittedSends(run, script.events()).forEach(run::take);
        }
        return run.path().stream().map(Move::action).toList();
    }

    @Test
    void sizesAndTopologiesVary() {
        List<Ensemble<?, ?>> instances = ScheduleSearch.instances(Algorithms.named("tarry"), List.of(5, 4), Map.of(), 1);

        assertThat(instances).extracting(instance -> instance.nodes().size()).containsOnly(4, 5).isSorted();
        assertThat(instances.stream().map(instance -> instance.options().text("graph")).distinct()).hasSizeGreaterThan(2);
    }
}
