package dev.synod.cli.bench;

import dev.synod.cli.options.NamedAlgorithms;
import dev.synod.cli.options.SpecsOption;
import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.terminal.ExitCode;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.spec.text.UnusableInputException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;

/** Measures replays. */
@Command(name = "replay", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "Benchmark trace validation by level of logging and trace length, and against stock TLC.",
        footer = {"", "Takes about two minutes per algorithm. Use an idle machine."})
final class BenchReplayCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "ALGORITHM", arity = "0..*", description = "Algorithms; default: all.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--events", paramLabel = "N", split = ",",
            description = "The lengths of the traces that are replayed in a small heap, separated by commas. "
                    + "Default: 10000,100000,1000000")
    private List<Long> events;

    @Option(names = "--deep", description = "Also use a trace of 10 million events; takes minutes and gigabytes of temporary disk "
            + "space.")
    private boolean deep;

    @Option(names = "--seed", paramLabel = "S", defaultValue = "42",
            description = "The seed of the first run; later runs count up from it. Default: ${DEFAULT-VALUE}")
    private long seed;

    @Option(names = "--no-tlc", description = "Do not measure TLC.")
    private boolean noTlc;

    @Mixin
    private SpecsOption specs;

    @Option(names = "--json", description = "Print the figures as JSON.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Long> growth = new ArrayList<>(events == null ? ReplayBench.GROWTH : events);
        for (long length : growth) {
            if (length < 1) {
                throw new UnusableInputException("--events", Long.toString(length), "numbers of 1 or more",
                        "use a larger number");
            }
        }
        if (deep) {
            growth.add(ReplayBench.DEEP);
        }
        PrintWriter out = spec.commandLine().getOut();
        PrintWriter err = spec.commandLine().getErr();
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        boolean good = true;
        for (AlgorithmProvider<?, ?> algorithm : NamedAlgorithms.allOf("synod bench replay", names)) {
            ReplayFigures figures = bench(algorithm).seed(seed).growth(growth).tlc(!noTlc).run(line -> {
                err.println(algorithm.name() + ": " + line);
                err.flush();
            });
            good &= figures.good();
            if (json) {
                all.add(figures.json());
            } else {
                figures.table().forEach(out::println);
            }
            out.flush();
        }
        if (json) {
            out.println(all.toPrettyString());
            out.flush();
        }
        return (good ? ExitCode.AS_EXPECTED : ExitCode.WRONG).status();
    }

    private ReplayBench bench(AlgorithmProvider<?, ?> algorithm) {
        try {
            return ReplayBench.of(algorithm, new SpecFolders(List.of(specs.folder())));
        } catch (SpecException e) {
            throw new UnusableInputException("--specs " + specs.folder(), e.getMessage(),
                    "the specification of " + algorithm.name(), "name the directory that has it");
        }
    }
}
