package dev.synod.web.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ObjectNode;

class MachineSourcesTest {

    @Tag("sweep")
    @Test
    void findsTheMethodOfEachActionOfEachAlgorithm() throws IOException {
        MachineSources sources = new MachineSources(Path.of("..", "..", "specs"));
        List<String> without = new ArrayList<>();
        for (AlgorithmProvider<?, ?> algorithm : Algorithms.all()) {
            for (Map.Entry<String, JsonNode> action : sources.of(algorithm).properties()) {
                String method = Character.toLowerCase(action.getKey().charAt(0)) + action.getKey().substring(1);
                if (!action.getValue().has("environment") && !action.getValue().path("text").asString().contains(" " + method + "(")) {
                    without.add(algorithm.name() + ": " + action.getKey());
                }
            }
        }
        assertThat(without).isEmpty();
    }

    @Test
    void findsTheSourcesOfAProjectWhoseFolderIsCalledSrc(@TempDir Path home) throws IOException {
        Path file = Path.of("impl/algorithms/src/main/java/dev/synod/algorithms/election/changroberts/ChangRoberts.java");
        Path copy = home.resolve("src").resolve(file);
        Files.createDirectories(copy.getParent());
        Files.copy(Path.of("..", "..").resolve(file), copy);
        ObjectNode methods = new MachineSources(home.resolve("src/specs")).of(Algorithms.named("chang-roberts"));
        assertThat(methods.at("/Start/text").asString()).contains(" start(");
    }

    @Test
    void saysWhichMethodItIsWhereThereIsNoSource(@TempDir Path elsewhere) throws IOException {
        ObjectNode methods = new MachineSources(elsewhere.resolve("specs")).of(Algorithms.named("chang-roberts"));
        assertThat(methods.at("/Start/method").asString()).isEqualTo("ChangRoberts.start");
        assertThat(methods.path("Start").has("text")).isFalse();
    }
}
