package dev.synod.cli.bench;

import dev.synod.audit.LastResults;
import dev.synod.audit.measure.MessageBench;
import dev.synod.audit.measure.MessageFigures;
import dev.synod.check.WorkFiles;
import dev.synod.cli.options.SpecsOption;
import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.terminal.ExitCode;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.spec.finding.NearestNames;
import dev.synod.spec.text.UnusableInputException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;

/** Counts what runs of algorithms cost. */
@Command(name = "messages", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "Measure message and time complexity and compare them with the published bounds. Uses all inputs if there are "
                + "few, and random ones otherwise.",
        footer = {"", "Time is the number of rounds, or else the longest chain of messages, each sent after the one before had "
                + "arrived. Exit status 1: a run is beyond a bound; the output says how to run it again. synod report draws the "
                + "figures."})
final class BenchMessagesCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "FAMILY|ALGORITHM", arity = "0..*", description = "The algorithms or families to measure. Default: all "
            + "with published bounds.")
    private List<String> names = List.of();

    @Option(names = "--nodes", paramLabel = "N", split = ",", description = "The numbers of nodes, separated by commas. Default: a "
            + "range from 2 to 1000, as far as runs stay short.")
    private List<Integer> nodes = MessageBench.SIZES;

    @Option(names = "--runs", paramLabel = "N", defaultValue = "" + MessageBench.RUNS, description = "The maximum number of runs per "
            + "number of nodes; if there are fewer inputs, each is used equally often. Default: ${DEFAULT-VALUE}")
    private int runs;

    @Option(names = "--seed", paramLabel = "S", defaultValue = "1",
            description = "The first run's seed. Default: ${DEFAULT-VALUE}")
    private long seed;

    @Mixin
    private SpecsOption specs;

    @Option(names = "--json", description = "Print the figures as JSON.")
    private boolean json;

    @Override
    public Integer call() {
        if (runs < 1 || nodes.stream().anyMatch(n -> n < 1)) {
            throw new UnusableInputException(runs < 1 ? "--runs" : "--nodes", runs < 1 ? Integer.toString(runs)
                    : nodes.toString(), "numbers of 1 or more", "use a larger number");
        }
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        LastResults results = new LastResults(WorkFiles.defaultFolder(specs.folder()), specs.folder());
        MessageBench bench = new MessageBench(nodes, runs, seed);
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        boolean beyond = false;
        boolean unmeasured = false;
        for (Map.Entry<AlgorithmProvider<?, ?>, String> chosen : chosen().entrySet()) {
            MessageFigures figures = bench.measure(chosen.getKey(), chosen.getValue(), line -> {
                err.println(line);
                err.flush();
            });
            boolean measured = !figures.json().get("rows").isEmpty();
            unmeasured |= !measured && !figures.bounds().isEmpty();
            if (measured && nodes.equals(MessageBench.SIZES)) {
                results.record(figures);
            }
            beyond |= !figures.beyond().isEmpty();
            all.add(figures.json());
            if (!json) {
                figures.table().forEach(out::println);
                out.println();
                out.flush();
            }
        }
        if (json) {
            out.println(all.toPrettyString());
            out.flush();
        }
        return beyond ? 1 : (unmeasured ? ExitCode.UNDECIDED : ExitCode.AS_EXPECTED).status();
    }

    /** Returns what is to be measured, each with the folder of its family. */
    private Map<AlgorithmProvider<?, ?>, String> chosen() {
        Map<AlgorithmProvider<?, ?>, String> families = new LinkedHashMap<>();
        Path root = specs.folder().toAbsolutePath().normalize();
        SpecFolders folders = new SpecFolders(List.of(root));
        for (AlgorithmProvider<?, ?> algorithm : Algorithms.all()) {
            folders.find(algorithm.spec())
                    .map(module -> root.relativize(module.toAbsolutePath().normalize().getParent().getParent()))
                    .ifPresent(family -> families.put(algorithm, family.toString()));
        }
        for (String name : names) {
            if (families.entrySet().stream().noneMatch(entry -> isCalled(entry, name))) {
                throw new UnusableInputException("synod bench messages", "no family and no algorithm \"" + name + "\"",
                        "a family: " + String.join(", ", new TreeSet<>(families.values())) + "; or an algorithm, "
                                + NearestNames.oneOf(name, families.keySet().stream().map(AlgorithmProvider::name).toList()),
                        "correct the name");
            }
        }
        families.entrySet().removeIf(entry -> names.isEmpty() ? entry.getKey().bounds().isEmpty()
                : names.stream().noneMatch(name -> isCalled(entry, name)));
        return families;
    }

    private static boolean isCalled(Map.Entry<AlgorithmProvider<?, ?>, String> entry, String name) {
        return entry.getKey().name().equals(name) || entry.getValue().equals(name);
    }
}
