package dev.synod.cli.bench;

import dev.synod.cli.options.SynodVersion;
import dev.synod.files.ChildProcesses;
import dev.synod.files.TemporaryFiles;
import dev.synod.tlc.Folders;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.check.Outcome;
import dev.synod.tlc.check.ResultKind;
import dev.synod.tlc.manifest.Model;
import dev.synod.tlc.manifest.ModelFinder;
import dev.synod.tlc.process.Tlc;
import dev.synod.tlc.result.ProgressListener;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Measures the engine's enumeration of states against TLC's. */
@Command(name = "search", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "Benchmark the search of check --engine synod against TLC: whole processes with the same heap.",
        footer = {"", "The models must hold. Peak memory is that of the last round with one worker, and is measured on Linux only."})
@NullMarked
final class BenchSearchCommand implements Callable<Integer> {
    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Parameters(paramLabel = "PATH", arity = "1..*", description = "Manifests, folders or modules.")
    private List<Path> paths = List.of();

    @Option(names = "--model", paramLabel = "NAME", description = "Only models of this name; * stands for any text. Repeatable.")
    private List<String> names = List.of();

    @Option(names = "--rounds", paramLabel = "N", description = "How often everything is measured. Default: 5")
    private int rounds = 5;

    @Option(names = "--heap", paramLabel = "MB", description = "The heap of each process, in MiB. Default: 1024")
    private int heap = 1024;

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Model> models = ModelFinder.filter(paths.stream().flatMap(path -> ModelFinder.models(path).stream()).toList(), names);
        if (rounds < 1 || heap < 1 || models.isEmpty()) {
            throw new UnusableInputException("synod bench search", models.size() + " models, " + rounds + " rounds and " + heap + " MiB",
                    "1 or more of each", "ask for more");
        }
        PrintWriter out = spec.commandLine().getOut();
        out.printf(Locale.ROOT, "%-44s %11s %8s %8s %9s %7s %7s %15s%n", "median of " + rounds, "states", "TLC", "engine", "2 workers",
                "ratio", "of 2", "MiB: TLC, own");
        double[] logarithms = new double[2];
        for (Model model : models) {
            double[][] seconds = new double[3][rounds];
            long states = 0;
            long[] peaks = new long[2];
            for (int round = 0; round < rounds; round++) {
                try (PeakMemory memory = new PeakMemory()) {
                    long start = System.nanoTime();
                    states = byTlc(model);
                    seconds[0][round] = (System.nanoTime() - start) / 1e9;
                    peaks[0] = memory.takeMegabytes();
                    seconds[1][round] = byEngine(model, 1, states);
                    peaks[1] = memory.takeMegabytes();
                }
                seconds[2][round] = byEngine(model, 2, states);
            }
            double[] medians = Arrays.stream(seconds).mapToDouble(all -> Arrays.stream(all).sorted().toArray()[rounds / 2]).toArray();
            out.printf(Locale.ROOT, "%-44s %,11d %6.1f s %6.1f s %7.1f s %7.2f %7.2f %7d %7d%n", model.name(), states, medians[0],
                    medians[1], medians[2], medians[0] / medians[1], medians[1] / medians[2], peaks[0], peaks[1]);
            out.flush();
            Arrays.setAll(logarithms, i -> logarithms[i] + Math.log(medians[i] / medians[i + 1]) / models.size());
        }
        out.printf(Locale.ROOT, "%-84s %7.2f %7.2f%n", "geometric mean", Math.exp(logarithms[0]), Math.exp(logarithms[1]));
        out.flush();
        return 0;
    }

    /** Returns the number of states. */
    private long byTlc(Model model) throws IOException, InterruptedException {
        Path work = TemporaryFiles.directory("synod-bench-");
        try {
            ModelRun run = ModelRun.of(model.module(), model.config().file(work)).heapMegabytes(heap).build();
            return Optional.of(Outcome.of(new Tlc(TlaTools.bundled()).run(run, work.resolve("tlc.log"), ProgressListener.NONE), 1))
                    .filter(outcome -> outcome.kind() == ResultKind.SUCCESS).map(Outcome::distinct)
                    .orElseThrow(() -> new UnusableInputException(model.name(), "a model that TLC does not find to hold", "one that holds",
                            "check it with synod check, or leave it out"));
        } finally {
            Folders.delete(work);
        }
    }

    /** Returns the time. The process has the tuning of this one, as the search of {@code synod check} would. */
    private double byEngine(Model model, int workers, long states) throws IOException, InterruptedException {
        long start = System.nanoTime();
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream().filter(option -> option.startsWith("-XX:")).forEach(command::add);
        command.addAll(List.of("-Xmx" + heap + "m", "-cp", System.getProperty("java.class.path"), SearchProcess.class.getName(),
                model.module().toString(), Integer.toString(workers)));
        Process process = ChildProcesses.start(new ProcessBuilder(command).redirectErrorStream(true));
        try {
            try (OutputStream input = process.getOutputStream()) {
                input.write(model.config().text().getBytes(StandardCharsets.UTF_8));
            }
            String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            process.waitFor();
            if (!printed.lines().toList().contains(Long.toString(states))) {
                throw new UnusableInputException(model.name(), "the engine's answer \"" + printed + '"', "TLC's count of " + states
                        + " states", "check it with synod check --second-opinion, or leave it out");
            }
            return (System.nanoTime() - start) / 1e9;
        } finally {
            process.destroyForcibly();
        }
    }
}
