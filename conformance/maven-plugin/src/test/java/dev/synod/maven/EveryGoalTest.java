package dev.synod.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.synod.spec.finding.Checked;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.manifest.ModuleScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.maven.model.Build;
import org.apache.maven.plugin.AbstractMojoExecutionException;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The goals' columns of the table in the command line's {@code EveryEntryPointTest}, which gives the reasons for the exempt rows. */
class EveryGoalTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private static final List<String> CHECKING = List.of("not-honoured", "false-assumption", "ignored-file");

    /** Each goal with the ids, severities and places of the rows that do not apply. */
    private static final Map<String, List<String>> EXEMPT = new TreeMap<>(Map.of(
            "check", CHECKING, "coverage", CHECKING, "graph", CHECKING, "simulate", CHECKING,
            "replay", List.of("vacuity"), "mutate", List.of("not-honoured", "vacuity"),
            "prove", List.of("cfg", "constants", "behaviour", "ignored-file", "vacuity"),
            // The other test also edits the algorithm's formula. The goal always counts states with TLC, which would run a class.
            "explore", List.of("cfg", "behaviour", "ignored-file", "vacuity"),
            // Without an error it serves the page of the command until it is stopped.
            "step", List.of("none", "warning")));

    private static final Map<String, List<String>> OTHERS = Map.of(
            "it loads no specification", List.of("run"),
            "it checks by the code of check", List.of("adopt"),
            "it gives the answer of a stock tool", List.of("parse", "translate", "typeset"),
            "it runs the command's Audit on every algorithm of the plugin, which is too slow for each row", List.of("audit"),
            "it shows recorded results, and validates traces by the code of replay", List.of("report"));

    @TempDir
    private Path folder;

    @Test
    void everyGoalHasAColumnOrAReason() throws IOException {
        List<String> goals = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Pattern.compile("@Mojo\\([^)]*name = \"([^\"]+)").matcher(Files.readString(file)).results()
                        .forEach(goal -> goals.add(goal.group(1)));
            }
        }
        assertThat(Stream.concat(EXEMPT.keySet().stream(), OTHERS.values().stream().flatMap(List::stream)))
                .containsExactlyInAnyOrderElementsOf(goals);
    }

    /** Maven drops a bound goal without a phase, and says nothing. */
    @Test
    void everyGoalThatChecksSomethingHasAPhase() throws IOException {
        List<String> withoutPhase = Pattern.compile("(?s)<mojo>\\s*<goal>(\\w+)</goal>(.*?)<implementation>")
                .matcher(Files.readString(Path.of("target/classes/META-INF/maven/plugin.xml"))).results()
                .filter(goal -> !goal.group(2).contains("<phase>")).map(goal -> goal.group(1)).toList();
        assertThat(withoutPhase).contains("step").isSubsetOf("adopt", "help", "run", "step", "typeset");
    }

    @TestFactory
    @Tag("sweep")
    Stream<DynamicTest> cells() throws IOException {
        return table(false);
    }

    /** The variants of check on the rows with a warning, each of which takes a whole search. */
    @TestFactory
    @Tag("deep")
    Stream<DynamicTest> slowCells() throws IOException {
        return table(true);
    }

    @Test
    @Tag("sweep")
    void aFailedModelHasTheExplanationOfTheCommandLine() throws Exception {
        Path example = Path.of("../cli/src/test/resources/failing-model");
        for (String name : List.of("check", "coverage", "simulate")) {
            Path gate = written();
            Files.copy(example.resolve("Gate.tla"), gate.resolve("Gate.tla"));
            Files.copy(example.resolve("Gate.cfg"), gate.resolve("Gate.cfg"));
            GoalKit.KeptLog log = new GoalKit.KeptLog();
            AbstractSpecMojo goal = goal(name, gate);
            goal.setLog(log);

            assertThatThrownBy(goal::execute).hasMessageContaining("not as expected");
            assertThat(String.join("\n", log.lines)).as(name).containsSubsequence(Files.readAllLines(example.resolve("explanation.txt")));
        }
    }

    private Stream<DynamicTest> table(boolean slow) throws IOException {
        String[] rows = Files.readString(Path.of("../cli/src/test/resources/faults.txt")).split("(?m)^== ");
        return Stream.of(rows).skip(1).flatMap(row -> {
            List<String> head = List.of(row.lines().findFirst().orElseThrow().split(" "));
            return EXEMPT.keySet().stream().filter(goal -> Collections.disjoint(EXEMPT.get(goal), head))
                    // A simulation cannot show that no step changes the state.
                    .filter(goal -> !(goal.equals("simulate") && head.contains("no-state-change")))
                    .filter(goal -> slow == (head.contains("warning") && List.of("coverage", "graph", "simulate").contains(goal)))
                    .map(goal -> dynamicTest(head.get(0) + " (" + head.get(2) + ") in " + goal,
                            () -> check(goal, head.get(0), head.contains("error"), written(rows[1], row))));
        });
    }

    private Path written(String... rows) throws IOException {
        Path gate = Files.createDirectories(Files.createTempDirectory(folder, "project").resolve("specs/chang-roberts"));
        Files.createDirectories(library(gate));
        for (String part : Stream.of(rows).flatMap(row -> Stream.of(row.split("(?m)^-- ")).skip(1)).toList()) {
            String[] file = part.split("\\R", 2);
            Path path = (file[0].startsWith("Lent.") ? library(gate) : gate).resolve(file[0]);
            Files.writeString(path,
                    file[0].endsWith(".tla") ? "---- MODULE %s ----\n%s====\n".formatted(file[0].replace(".tla", ""), file[1]) : file[1]);
            if (file[0].endsWith(".java")) {
                assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "--release", "25", "-cp",
                        System.getProperty("java.class.path"), path.toString())).isZero();
            }
        }
        return gate;
    }

    private static void check(String name, String id, boolean error, Path gate) throws Exception {
        GoalKit.KeptLog log = new GoalKit.KeptLog();
        AbstractSpecMojo goal = goal(name, gate);
        goal.setLog(log);
        boolean failed = false;
        try {
            goal.execute();
        } catch (AbstractMojoExecutionException e) {
            log.error(e.getMessage());
            failed = true;
        }
        String said = id + " in " + name + ":\n" + String.join("\n", log.lines);
        assertThat(said.contains("[" + id + "]")).as(said).isEqualTo(!id.equals("none"));
        assertThat(said.contains("[unused-java-override]")).as(said)
                .isEqualTo(name.equals("prove") && Files.exists(library(gate).resolve("Lent.class")));
        Checked checked = name.equals("replay") ? Checked.TRACES : Checked.MODELS;
        boolean isGap = List.of("check", "coverage", "graph", "simulate", "audit", "replay").contains(name)
                && Stream.of(FindingKind.values())
                        .anyMatch(kind -> kind.id().equals(id) && kind.effect(checked, id.equals("constant-property")).isGap());
        assertThat(failed).as(said).isEqualTo(isGap || error && !(EXEMPT.get(name).equals(CHECKING) && id.equals("ignored-conjunct")));
    }

    private static AbstractSpecMojo goal(String name, Path gate) throws Exception {
        Path module = gate.resolve("Gate.tla");
        return switch (name) {
            case "check" -> bound(new CheckMojo(), name, gate, Map.of("engine", "synod"));
            case "coverage" -> bound(new CoverageMojo(), name, gate, Map.of("engine", "synod"));
            case "graph" -> bound(new GraphMojo(), name, gate, Map.of("engine", "synod"));
            case "simulate" -> bound(new SimulateMojo(), name, gate, Map.of("engine", "synod", "behaviours", 3L, "depth", 5, "seed", 1L));
            case "replay" -> bound(new ReplayMojo(), name, gate, Map.of("spec", module.toFile(), "cfg", gate.resolve("Gate.cfg").toFile(),
                    "trace", gate.resolve("run.txt").toFile()));
            case "mutate" -> bound(new MutateMojo(), name, gate, Map.of("threshold", 0.0, "limit", 4));
            case "prove" -> bound(new ProveMojo(), name, gate, Map.of());
            // The port is invalid, so that the goal fails and does not wait if it misses the error.
            case "step" -> bound(new StepMojo(), name, gate, Map.of("target", module.toString(), "port", -1));
            default -> {
                for (Path file : ModuleScan.files(ROOT.resolve("specs/election/chang-roberts/ChangRoberts.tla"), List.of())) {
                    Files.writeString(gate.resolve(file.getFileName()),
                            Files.readString(file).replace("EXTENDS Election", "EXTENDS Extra, Election"));
                }
                yield bound(new ExploreMojo(), name, gate,
                        Map.of("algorithm", "chang-roberts", "nodes", 2, "options", "identities=1,2",
                                "workers", 1, "states", 10_000L, "time", "10m"));
            }
        };
    }

    private static AbstractSpecMojo bound(AbstractSpecMojo goal, String name, Path gate, Map<String, Object> parameters) throws Exception {
        Build build = GoalKit.bind(goal, name, gate.getParent().getParent()).getBuild();
        build.setOutputDirectory(ROOT.resolve("impl/algorithms/target/classes").toString());
        build.setTestOutputDirectory(ROOT.resolve("impl/algorithms/target/test-classes").toString());
        GoalKit.set(goal, "specs", gate.getParent().toFile());
        GoalKit.set(goal, "libraryPath", library(gate).toString());
        for (Map.Entry<String, Object> parameter : parameters.entrySet()) {
            GoalKit.set(goal, parameter.getKey(), parameter.getValue());
        }
        return goal;
    }

    private static Path library(Path gate) {
        return gate.getParent().resolveSibling("library");
    }
}
