package dev.synod.explore.explorer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.explore.Schedule;
import dev.synod.explore.explorer.Exploration.Outcome;
import dev.synod.explore.explorer.Explorer.RandomWalks;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Machine;
import dev.synod.runtime.system.Graphs;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.system.SmallModel;
import dev.synod.runtime.values.NodeId;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.process.Tlc;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small model that is a family of instances is explored and counted as one, and each instance held to the specification. */
class SweepTest {
    private static final String RING = "1-2,1-4,2-3,3-4";
    private static final SmallModel ALL = new Spread.Provider().smallModel();
    private static final String HERE = "{\"n1\", \"n2\", \"n3\", \"n4\"}";

    @TempDir
    Path folder;

    private Explorer explorer(AlgorithmProvider<?, ?> algorithm, String graphs) throws IOException {
        return Explorer.of(algorithm, new SpecFolders(List.of(Spread.specs(folder, graphs))));
    }

    @Tag("sweep")
    @Test
    void allConnectedGraphsOfFourNodesAreExploredAsOneAndTlcRunsOnce() throws Exception {
        int[] runs = {0};
        Exploration e = explorer(new Spread.Provider(), "Graph").workers(2).counter((model, module, workers, limit, brief) -> {
            runs[0]++;
            return TlcCount.of(model, module, List.of(), workers, limit, brief);
        }).run();

        assertThat(e.outcome()).as("%s", ExplorationStory.of(e, null)).isEqualTo(Outcome.EQUAL);
        assertThat(e.instances()).isEqualTo(38);
        assertThat(e.codeStates()).isEqualTo(e.specStates());
        assertThat(e.tlcStates()).hasValue(e.specStates());
        assertThat(runs).containsExactly(1);
        assertThat(ExplorationStory.of(e, null)).anyMatch(line -> line.contains("4 nodes, each of 38 values of graph"));
    }

    @Test
    void theNumberIsTheSumOfThoseThatTheInstancesHaveByThemselves() throws Exception {
        SmallModel some = ALL.over("graph", List.of(RING, "1-2,2-3,3-4", "1-2,1-3,1-4", "1-2,1-3,1-4,2-3,2-4,3-4"));
        long sum = 0;
        for (SmallModel instance : some.instances()) {
            sum += explorer(new Spread.Provider(), "Graph").model(instance).tlc(false).run().specStates();
        }
        assertThat(explorer(new Spread.Provider(), "Graph").model(some).tlc(false).run().specStates()).isEqualTo(sum);
    }

    @Tag("sweep")
    @Test
    void theNumberIsPinnedAsOne() throws Exception {
        Exploration e = explorer(new Spread.Provider(), "Graph").tlc(false).run();
        assertThat(explorer(new Spread.Provider(), "Graph").tlc(false).pinned(OptionalLong.of(e.specStates())).run().reason())
                .contains("in each of 38 instances").endsWith("the pinned number");
        assertThat(explorer(new Spread.Provider(), "Graph").tlc(false).pinned(OptionalLong.of(e.specStates() + 1)).run()
                .outcome()).isEqualTo(Outcome.NOT_AS_PINNED);
    }

    @Test
    void aMachineThatIsWrongOnOneGraphIsFoundAndTheGraphIsReported() throws Exception {
        Exploration e = explorer(Spread.wrongOn(RING), "Graph").run();

        assertThat(e.outcome()).isEqualTo(Outcome.DIFFERENT);
        assertThat(e.instance()).hasValue("graph=" + RING);
        assertThat(e.reason()).endsWith("in the instance graph=" + RING);
        assertThat(ExplorationJson.of(e, null).path("instance").asString()).isEqualTo("graph=" + RING);
    }

    @Tag("sweep")
    @Test
    void randomWalksGoThroughTheInstancesInTurn() throws Exception {
        int ring = Graphs.connected(4).indexOf(RING);
        assertThat(explorer(new Spread.Provider(), "Graph").walk(76, 50, 0).exitCode()).isZero();
        RandomWalks before = explorer(Spread.wrongOn(RING), "Graph").walk(ring, 50, 0);
        assertThat(before.difference()).isEmpty();
        RandomWalks walks = explorer(Spread.wrongOn(RING), "Graph").walk(76, 50, 0);
        assertThat(walks.difference()).isPresent();
        assertThat(walks.instance()).hasValue("graph=" + RING);
        assertThat(walks.taken()).isEqualTo(ring + 1);
        assertThat(explorer(Spread.wrongOn(RING), "Graph").walk(1, 50, walks.seed()).instance()).isEqualTo(walks.instance());
    }

    @Tag("sweep")
    @Test
    void everyPlantedMistakeIsFound() throws Exception {
        PlantedSends sends = explorer(new Spread.Provider(), "Graph").planted(ALL.instances().size(), 100, 1);
        assertThat(sends.good()).as("%s", sends.story()).isTrue();
        assertThat(sends.results()).hasSize(6);
        assertThatThrownBy(() -> explorer(Spread.wrongOn(RING), "Graph").planted(38, 100, 1))
                .isInstanceOf(UnusableInputException.class).hasMessageContaining("as it is");
    }

    @Tag("sweep")
    @Test
    void anInstanceThatTheSpecificationLacksIsRefused() throws Exception {
        String noRing = "{E \\in @ : \\E p \\in Node : Cardinality(Neighbours(E, p)) # 2}";
        Exploration e = explorer(new Spread.Provider(), noRing.replace("@", "ConnectedGraphs(Node)")).run();

        assertThat(e.outcome()).isEqualTo(Outcome.MORE);
        assertThat(e.instance()).hasValue("graph=1-3,1-4,2-3,2-4");
        assertThat(e.reason()).contains("starts in a state that is not an initial state");
        assertThat(e.departure().orElseThrow().result().verdict()).isInstanceOf(Verdict.Diverged.class);
        // The same where the machines say of which graphs Init is to pick.
        Exploration picked = explorer(new Spread.Provider(), noRing.replace("@", "Graph")).run();
        assertThat(picked.outcome()).as("%s", ExplorationStory.of(picked, null)).isEqualTo(Outcome.MORE);
        assertThat(picked.instance()).isEqualTo(e.instance());
    }

    @Tag("sweep")
    @Test
    void anInstanceThatTheMachinesLackIsReported() throws Exception {
        List<String> some = Graphs.connected(4).stream().filter(graph -> !graph.equals(RING)).toList();
        AlgorithmProvider<?, ?> less = new Spread.Provider() {
            @Override
            public SmallModel smallModel() {
                return ALL.over("graph", some);
            }
        };
        Exploration e = explorer(less, "ConnectedGraphs(Node)").run();

        assertThat(e.outcome()).isEqualTo(Outcome.LESS);
        assertThat(e.reason()).contains("1 more initial states");
        assertThat(e.refusal().orElseThrow().steps()).singleElement().asString()
                .contains("neighbours = [n1 |-> {\"n2\", \"n4\"}, n2 |-> {\"n1\", \"n3\"}");
        // Whoever asks for some of them only learns what was passed over.
        Exploration asked = explorer(new Spread.Provider(), "ConnectedGraphs(Node)").model(ALL.over("graph", some)).run();
        assertThat(asked.outcome()).isEqualTo(Outcome.EQUAL);
        assertThat(asked.tlcStates()).isEmpty();
        assertThat(asked.reason()).contains("1 other initial states of the specification were skipped");
    }

    /** Without the neighbours in the state nobody could say which graph it is that a state belongs to. */
    @Tag("sweep")
    @Test
    void instancesThatNoStateTellsApartAreRefused() throws Exception {
        Path specs = Tally.specs(folder, "\\E p \\in Node : Step(p) \\/ Reset(p)");
        AlgorithmProvider<?, ?> alike = new Tally.Provider() {
            @Override
            public List<Options.Option> options() {
                return List.of(new Options.Option("colour", "red", "no difference"));
            }

            @Override
            public SmallModel smallModel() {
                return new SmallModel(2, Map.of(), Map.of(), List.of()).over("colour", List.of("red", "blue"));
            }
        };
        assertThatThrownBy(() -> Explorer.of(alike, new SpecFolders(List.of(specs))).run())
                .isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("the instance colour=blue and colour=red reach the same state");
    }

    /** A constant that is another one in each instance makes them several models. */
    @Test
    void constantsThatDifferAreRefusedUnlessTheyAreSets() throws Exception {
        Spread.specs(folder, "Graph");
        AlgorithmProvider<?, ?> several = new Spread.Provider() {
            @Override
            public Machine<Spread.Hearer, Spread.Message> machine(NodeId self, List<NodeId> nodes, Options options) {
                return new Spread(self, topology(nodes, options)) {
                    @Override
                    public Map<String, Object> constants() {
                        return Map.of("Node", nodes().get(0), "Graph", topology().edges().size());
                    }
                };
            }
        };
        assertThatThrownBy(() -> explorer(several, "Graph").run()).isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("different values of the constant Graph").hasMessageContaining("in which Init picks");
        assertThatThrownBy(() -> explorer(new Spread.Provider(), "Graph").model(ALL.symmetricIn(List.of("Node"))).run())
                .isInstanceOf(UnusableInputException.class).hasMessageContaining("leave the symmetry out");
    }

    @Test
    void schedulesDrawInstancesFromTheirSeeds() {
        List<Schedule> schedules = Schedule.sweep(new Spread.Provider(), 200, 1, 100);
        assertThat(schedules).hasSize(200).isEqualTo(Schedule.sweep(new Spread.Provider(), 200, 1, 100));
        Set<String> graphs = new HashSet<>();
        schedules.stream().filter(s -> s.options().containsKey("graph")).forEach(s -> graphs.add(s.options().get("graph")));
        assertThat(graphs.size()).isGreaterThan(10);
        assertThat(schedules.stream().filter(s -> s.nodes() == 5)).hasSize(25);
    }

    /** Graph by graph, in TLC's evaluator. */
    @Test
    @Tag("sweep")
    void theFamiliesInJavaAreThoseOfTheModule() throws Exception {
        Path specs = Spread.specs(folder, "Graph");
        StringBuilder module = new StringBuilder("---- MODULE Families ----\nEXTENDS Graphs\nS == " + HERE
                + "\nThree == {\"n1\", \"n2\", \"n3\"}\n");
        assume(module, "ConnectedGraphs(S)", graphs(Graphs.connected(4), 4), 38);
        assume(module, "Trees(S)", graphs(Graphs.trees(4), 4), 16);
        assume(module, "ConnectedGraphs(Three)", graphs(Graphs.connected(3), 3), 4);
        assume(module, "DirectedGraphs(Three)", graphs(Graphs.directed(3), 3), 64);
        assume(module, "Arrangements(S, \"n1\")", numberings(Graphs.arrangements(4)), 6);
        assume(module, "Numberings(S)", numberings(Graphs.permutations(4)), 24);
        module.append("ASSUME \\A E \\in UndirectedGraphs(S) : IsConnected(S, E) <=> E \\in ConnectedGraphs(S)\n"
                + "ASSUME Cardinality(UndirectedGraphs(S)) = 64\n"
                + "ASSUME Cardinality(ConnectedGraphs(S \\cup {\"n5\"})) = " + Graphs.connected(5).size() + "\n"
                + "ASSUME ~ IsConnected(Three, {<<\"n1\", \"n2\">>, <<\"n2\", \"n3\">>})\n"
                + "ASSUME BothWays({<<1, 2>>}) = {<<1, 2>>, <<2, 1>>} /\\ Neighbours({<<1, 2>>, <<2, 3>>}, 1) = {2}\n====\n");
        Path root = Files.writeString(specs.resolve("spread/Families.tla"), module);
        assertThat(judged(root)).isInstanceOf(CheckResult.Success.class);

        Files.writeString(root, module.toString().replace("= 38\n", "= 37\n"));
        assertThat(judged(root)).isNotInstanceOf(CheckResult.Success.class);
    }

    private CheckResult judged(Path root) throws Exception {
        Path config = Files.writeString(root.resolveSibling("Families.cfg"), "");
        return new Tlc(TlaTools.bundled()).run(ModelRun.of(root, config).brief(true).timeLimit(Duration.ofMinutes(2)).build(),
                folder.resolve("log"), new ProgressListener() {});
    }

    private static void assume(StringBuilder module, String family, String graphs, int number) {
        module.append("ASSUME ").append(family).append(" = ").append(graphs).append("\nASSUME Cardinality(").append(family)
                .append(") = ").append(number).append('\n');
    }

    private static String graphs(List<String> texts, int nodes) {
        return texts.stream().map(text -> dev.synod.runtime.system.Topology.parse(text, NodeId.numbered("n", nodes)).edges().stream()
                .map(edge -> "<<\"" + edge.get(0) + "\", \"" + edge.get(1) + "\">>")
                .collect(Collectors.joining(", ", "{", "}"))).collect(Collectors.joining(", ", "{", "}"));
    }

    private static String numberings(List<String> texts) {
        return texts.stream().map(text -> {
            String[] numbers = text.split(",");
            StringBuilder function = new StringBuilder("[");
            for (int i = 0; i < numbers.length; i++) {
                function.append(i == 0 ? "" : ", ").append('n').append(i + 1).append(" |-> ").append(numbers[i]);
            }
            return function.append(']').toString();
        }).collect(Collectors.joining(", ", "{", "}"));
    }
}
