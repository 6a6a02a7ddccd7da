package dev.synod.web.step;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.cost.AlgorithmSample;
import dev.synod.explore.Mutants;
import dev.synod.replay.Replayer;
import dev.synod.replay.result.ReplayResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.shaded.jackson.databind.JsonNode;

/** Stepping through the bundled algorithms, against trace validation. */
@Tag("sweep")
class AlgorithmsTest {
    private static final int SEED = 54;

    @TempDir
    private Path folder;

    static Stream<String> algorithms() {
        return AlgorithmSample.names().stream();
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void aRandomRunIsAllowedAndIsSavedAsAValidTraceThatOpensWithItsCode(String algorithm) throws IOException {
        User user = new User(Targets.of(algorithm)).send("random", "count", 30, "seed", SEED);
        assertThat(user.answer.path("error").asString()).as("seed " + SEED).isEmpty();
        assertThat(user.step()).isPositive();
        assertThat(user.view.findValuesAsString("forbidden")).as("seed " + SEED).doesNotContain("true");
        // With its default options, two-locks is meant to reach a cycle of waiting.
        assertThat(user.view.get("checks")).as("seed " + SEED).filteredOn(check -> !check.get("name").asString().equals("NoCycle"))
                .noneMatch(check -> check.path("value").asString().equals("FALSE"));
        JsonNode states = user.view.get("states");
        User again = new User(Targets.of(user.save(folder))).send("go", "step", 1_000);
        assertThat(again.view.at("/trace/verdict").asString()).isEqualTo("ok");
        assertThat(again.view.has("network")).as(again.view.get("notes").toString()).isTrue();
        assertThat(again.view.at("/states/1")).isEqualTo(states.get(1));
    }

    static Stream<String> mutants() {
        return Stream.of("paxos", "chang-roberts", "flood-set", "ricart-agrawala").flatMap(name -> Mutants.of(name).stream().limit(3)
                .map(mutant -> name + " " + mutant.name()));
    }

    /** A wrong or missing message is forbidden at once, and a trace shows it only later or never. */
    @ParameterizedTest
    @MethodSource("mutants")
    void stepsAreForbiddenNoLaterThanTraceValidationRejectsThem(String names) throws IOException {
        User user = new User(Targets.mutant(names.split(" ")[0], names.split(" ")[1], Map.of()));
        try (Replayer replayer = Replayer.of(Targets.SPECS)) {
            for (int seed = SEED; seed < SEED + 6; seed++) {
                user.send("go", "step", 0).send("random", "count", 60, "seed", seed);
                List<Boolean> forbidden = new ArrayList<>();
                user.view.at("/run/rows").forEach(row -> {
                    if (!Set.of("Init", "restart").contains(row.get("action").asString())) {
                        forbidden.add(row.get("forbidden").asBoolean());
                    }
                });
                ReplayResult result = replayer.replay(user.save(folder));
                int valid = forbidden.contains(true) ? forbidden.indexOf(true) : forbidden.size();
                assertThat(result.events()).as("seed " + seed).isGreaterThanOrEqualTo(valid);
            }
        }
    }

    @Test
    void aSearchThroughAMutantFindsAViolatedInvariantAndNoneInTheCorrectCode() throws InterruptedException {
        User correct = new User(Targets.of("chang-roberts"));
        String invariant = correct.view.get("checks").findValuesAsString("name").stream().map(name -> "~" + name)
                .collect(Collectors.joining(" \\/ "));
        assertThat(correct.find(invariant, 10_000)).startsWith("Impossible from here with 3 nodes");
        assertThat(new User(Targets.mutant("chang-roberts", "letsSmallerIdentitiesPass", Map.of())).find(invariant, 10_000))
                .startsWith("Found");
    }
}
