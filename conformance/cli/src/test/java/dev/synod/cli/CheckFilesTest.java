package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.check.ModelExport;
import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModelFinder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.JsonNode;

/** The files that {@code synod check} writes: behaviours, exports, pinned counts and SARIF. */
@Tag("sweep")
class CheckFilesTest {
    private static final String LOCK = """
            ---- MODULE Lock ----
            CONSTANT Client
            VARIABLE holders
            Init == holders = {}
            Acquire(c) == holders = {} /\\ holders' = holders \\cup {c}
            Release(c) == c \\in holders /\\ holders' = holders \\ {c}
            Next == \\E c \\in Client : Acquire(c) \\/ Release(c)
            Mutex == \\A c, d \\in holders : c = d
            Free \u225C holders = {}
            ====
            """;
    private static final String CONFIG = "CONSTANT Client = {a, b, c} INIT Init NEXT Next INVARIANT ";

    @TempDir
    Path folder;

    private Path model(String module, String invariant) throws IOException {
        OutputFile.writeString(folder.resolve("specs/Lock.cfg"), CONFIG + invariant);
        return OutputFile.writeString(folder.resolve("specs/Lock.tla"), module);
    }

    private Path manifest(String result) throws IOException {
        return OutputFile.writeString(folder.resolve("specs/manifest.json"), """
                {"sources": ["a book"], "authors": [], "tags": [], "modules": [{"path": "Lock.tla", "features": [],
                  "models": [{"path": "Lock.cfg", "runtime": "00:01:07", "mode": "exhaustive search", %s}]}]}
                """.formatted(result));
    }

    private CommandRun simulate(Path module, int count, int seed, String engine) {
        return CommandRun.of(List.of("check", module, "--simulate", count, "--depth", 9, "--seed", seed,
                "--engine", engine, "--write-behaviours", folder.resolve("out")));
    }

    private List<String> behaviours() throws IOException {
        List<String> texts = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder.resolve("out/specs-Lock"))) {
            for (Path file : files.sorted().toList()) {
                texts.add(Files.readString(file));
            }
        }
        return texts;
    }

    @Test
    void eachBehaviourReplaysAndASeedRepeatsThem() throws IOException {
        Path module = model(LOCK, "Mutex");
        assertThat(simulate(module, 4, 7, "tlc").ending(0)).contains("4 behaviours of seed 7");
        List<String> first = behaviours();

        assertThat(first).hasSize(4).allSatisfy(text -> assertThat(text.lines().filter(line -> line.contains("\"n\":")))
                .hasSize(8).allMatch(line -> line.matches(".*\"action\":\"(Acquire|Release)\",\"args\":\\{\"c\":.*")));
        for (int number = 1; number <= 4; number++) {
            Path file = folder.resolve("out/specs-Lock/behaviour-" + number + ".ndjson");
            CommandRun.of(List.of("replay", file, "--spec", module, "--cfg", folder.resolve("specs/Lock.cfg")))
                    .ending(0);
        }
        simulate(module, 4, 7, "synod").ending(0);
        assertThat(behaviours()).isEqualTo(first);
        simulate(module, 3, 8, "synod").ending(0);
        assertThat(behaviours()).hasSize(3);
        assertThat(behaviours().stream().flatMap(text -> text.lines().skip(1)).toList())
                .isNotEqualTo(first.stream().limit(3).flatMap(text -> text.lines().skip(1)).toList());
    }

    @Test
    void aModelThatFailsLeavesNoBehaviours() throws IOException {
        simulate(model(LOCK, "Mutex"), 2, 1, "synod").ending(0);

        assertThat(simulate(model(LOCK, "Free"), 2, 1, "synod").ending(1)).contains("no behaviours were written");
        assertThat(behaviours()).isEmpty();
        assertThat(CommandRun.of(List.of("check", folder, "--write-behaviours", folder)).ending(2))
                .contains("add --simulate N");
    }

    @Test
    void behavioursThatNoSeedRepeatsAreUnknown() throws IOException {
        Path module = model(LOCK.replace("CONSTANT", "EXTENDS TLC CONSTANT")
                .replace("\\cup {c}", "\\cup {RandomElement(Client)}"), "Mutex");

        assertThat(simulate(module, 2, 1, "tlc").ending(3)).contains("only 0 of 2 behaviours", "RandomElement");
    }

    @Test
    void anExportKeepsWhatTheManifestPins() throws IOException {
        model(LOCK, "Free");
        manifest("""
                "result": "safety failure", "synod": {"violates": "Free", "deep": false, "invariants": ["Free"]}""");
        Path out = Path.of("").toAbsolutePath().relativize(folder.resolve("out"));
        for (int time = 0; time < 2; time++) {
            CommandRun.of(List.of("check", folder.resolve("specs"), "--export", out)).ending(0);
        }

        assertThat(ModelFinder.models(out)).singleElement().satisfies(model -> {
            assertThat(model.deep()).isFalse();
            assertThat(model.expectation().violates()).contains("Free");
            assertThat(model.pinned()).isEqualTo(Map.of("invariants", List.of("Free")));
        });
        assertThat(out.resolve("specs/manifest.json")).content().containsOnlyOnce("a book");
    }

    @Test
    void anExportKeepsConfigurationsOfOneNameApart() throws IOException {
        model(LOCK, "Mutex");
        OutputFile.writeString(folder.resolve("specs/strict/Lock.cfg"), CONFIG + "Free");
        Path out = folder.resolve("out");

        CommandRun.of(List.of("check", folder.resolve("specs"), "--export", out)).ending(0);

        assertThat(ModelFinder.models(out)).extracting(model -> model.config().text())
                .containsExactlyInAnyOrder(CONFIG + "Mutex", CONFIG + "Free");
    }

    @Test
    void anExportRefusesDifferentModulesOfOneName() throws IOException {
        model(LOCK, "Mutex");
        OutputFile.writeString(folder.resolve("specs/next/Lock.tla"), LOCK.replace("holders = {} /", "TRUE /"));
        OutputFile.writeString(folder.resolve("specs/next/Next.cfg"), CONFIG + "Mutex");
        String entry = """
                {"path": "%s", "features": [], "models": [{"path": "%s", "runtime": "00:00:01",
                  "mode": "exhaustive search", "result": "success"}]}""";
        Path manifest = OutputFile.writeString(folder.resolve("specs/manifest.json"), """
                {"sources": [], "authors": [], "tags": [], "modules": [%s, %s]}""".formatted(
                entry.formatted("Lock.tla", "Lock.cfg"), entry.formatted("next/Lock.tla", "next/Next.cfg")));

        assertThat(CommandRun.of(List.of("check", manifest, "--export", folder.resolve("out"))).ending(2))
                .contains("two different modules of one name");
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    void anExportReturnsTheFilesInTheOrderOfTheModels() throws IOException {
        List<Model> models = new ArrayList<>();
        for (String config : List.of("a/First.cfg", "b/Second.cfg", "a/Third.cfg")) {
            Path file = OutputFile.writeString(folder.resolve(config), CONFIG + "Mutex");
            models.add(ModelFinder.model(OutputFile.writeString(file.resolveSibling("Lock.tla"), LOCK), file));
        }

        assertThat(ModelExport.write(models, List.of(), folder.resolve("out"))).map(file -> "" + file.getFileName())
                .containsExactly("First.cfg", "Second.cfg", "Third.cfg");
    }

    @Test
    void pinningSaysWhyAModelIsInvalid() throws IOException {
        model(LOCK.replace("CONSTANT", "EXTENDS Limits CONSTANT"), "Mutex");

        assertThat(CommandRun.of(List.of("check", "--pin", "--deep", manifest("\"result\": \"success\""))).ending(2))
                .contains("not pinned", "Limits");
    }

    @Test
    void sarifFindsADefinitionWithTheUnicodeSign() throws IOException {
        Path sarif = folder.resolve("out.sarif");
        CommandRun.of(List.of("check", model(LOCK, "Free"), "--engine", "synod", "--sarif", sarif)).ending(1);

        JsonNode place = Json.MAPPER.readTree(sarif.toFile())
                .at("/runs/0/results/0/locations/0/physicalLocation");
        assertThat(place.at("/artifactLocation/uri").asString()).endsWith("Lock.tla");
        assertThat(place.at("/region/startLine").asInt()).isEqualTo(9);
    }
}
