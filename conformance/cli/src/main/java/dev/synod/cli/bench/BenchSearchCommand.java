package dev.synod.cli.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.synod.cli.options.SynodVersion;
import dev.synod.files.ChildProcesses;
import dev.synod.files.TemporaryFiles;
import dev.synod.tlc.Folders;
import dev.synod.tlc.ForeignFiles;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.SharedModules;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.check.Outcome;
import dev.synod.tlc.check.ResultKind;
import dev.synod.tlc.engine.EngineRunner;
import dev.synod.tlc.manifest.Model;
import dev.synod.tlc.manifest.ModelFinder;
import dev.synod.tlc.process.Tlc;
import dev.synod.tlc.repair.Telemetry;
import dev.synod.tlc.result.ProgressListener;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Measures the engine's enumeration of states against TLC's. */
@Command(name = "search", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "Benchmark check --engine synod against stock TLC: whole processes with the same heap.",
        footer = {"", "The models must hold. Peak memory is that of the last round with one worker, and is measured on Linux only."})
@NullMarked
final class BenchSearchCommand implements Callable<Integer> {
    private static final Pattern TLC_STATES = Pattern.compile("(?m)^[0-9]+ states generated, ([0-9]+) distinct states found");

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Parameters(paramLabel = "PATH", arity = "1..*", description = "Manifests, directories or modules.")
    private List<Path> paths = List.of();

    @Option(names = "--model", paramLabel = "NAME", description = "Only models of this name; * stands for any text. Repeatable.")
    private List<String> names = List.of();

    @Option(names = "--rounds", paramLabel = "N", description = "How often everything is measured. Default: 5")
    private int rounds = 5;

    @Option(names = "--heap", paramLabel = "MIB", description = "The heap of each process, in MiB. Default: 1024")
    private int heap = 1024;

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Model> models = ModelFinder.filter(paths.stream().flatMap(path -> ModelFinder.models(path).stream()).toList(), names);
        if (rounds < 1 || heap < 1 || models.isEmpty()) {
            throw new UnusableInputException("synod bench search", models.size() + " models, " + rounds + " rounds and " + heap + " MiB",
                    "1 or more of each", "use a larger number");
        }
        PrintWriter out = spec.commandLine().getOut();
        out.printf(Locale.ROOT, "%-44s %11s %8s %8s %9s %7s %7s %15s%n", "median of " + rounds, "states", "TLC", "engine", "2 workers",
                "ratio", "of 2", "MiB: TLC, own");
        double[] logarithms = new double[2];
        for (Model model : models) {
            double[][] seconds = new double[3][rounds];
            long states = 0;
            boolean stock = true;
            long[] peaks = new long[2];
            for (int round = 0; round < rounds; round++) {
                try (PeakMemory memory = new PeakMemory()) {
                    long start = System.nanoTime();
                    OptionalLong counted = stock ? byStockTlc(model) : OptionalLong.empty();
                    stock = counted.isPresent();
                    start = stock ? start : System.nanoTime();
                    states = stock ? counted.getAsLong() : byExtendedTlc(model);
                    seconds[0][round] = (System.nanoTime() - start) / 1e9;
                    peaks[0] = memory.takeMegabytes();
                    seconds[1][round] = byEngine(model, 1, states);
                    peaks[1] = memory.takeMegabytes();
                }
                seconds[2][round] = byEngine(model, 2, states);
            }
            double[] medians = Arrays.stream(seconds).mapToDouble(all -> Arrays.stream(all).sorted().toArray()[rounds / 2]).toArray();
            out.printf(Locale.ROOT, "%-44s %,11d %6.1f s %6.1f s %7.1f s %7.2f %7.2f %7d %7d%s%n", model.name(), states, medians[0],
                    medians[1], medians[2], medians[0] / medians[1], medians[1] / medians[2], peaks[0], peaks[1],
                    stock ? "" : "  (TLC with Synod's library)");
            out.flush();
            Arrays.setAll(logarithms, i -> logarithms[i] + Math.log(medians[i] / medians[i + 1]) / models.size());
        }
        out.printf(Locale.ROOT, "%-84s %7.2f %7.2f%n", "geometric mean", Math.exp(logarithms[0]), Math.exp(logarithms[1]));
        out.flush();
        return 0;
    }

    /** Runs TLC with the library modules and features that Synod adds, and returns the number of states. */
    private long byExtendedTlc(Model model) throws IOException, InterruptedException {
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

    /** Runs TLC as it is run by hand, and returns the number of states if it succeeds. */
    private OptionalLong byStockTlc(Model model) throws IOException, InterruptedException {
        Path work = TemporaryFiles.directory("synod-bench-");
        try {
            Path folder = Objects.requireNonNull(model.module().getParent());
            List<Path> library = SharedModules.library(model.module(), List.of(folder));
            ForeignFiles.refuseClasses(library, List.of());
            String printed = java(work, List.of("-XX:+UseParallelGC",
                    "-DTLA-Library=" + library.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                    "-cp", Telemetry.stockClassPath(TlaTools.bundled().classPath()), TlaTools.bundled().mainClass(),
                    "-metadir", work.resolve("states").toString(), "-workers", "1",
                    "-config", folder.relativize(model.config().file(work)).toString(), model.module().toString()));
            Matcher states = TLC_STATES.matcher(printed);
            return states.find() ? OptionalLong.of(Long.parseLong(states.group(1))) : OptionalLong.empty();
        } finally {
            Folders.delete(work);
        }
    }

    /** Returns the time of a whole {@code synod check}. The process has the tuning and the class archive of this one. */
    private double byEngine(Model model, int workers, long states) throws IOException, InterruptedException {
        Path work = TemporaryFiles.directory("synod-bench-");
        try {
            List<String> arguments = new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
            arguments.removeIf(option -> !option.startsWith("-XX:") && !option.startsWith("-Xlog:cds"));
            String classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                    .map(entry -> Path.of(entry).toAbsolutePath().toString()).collect(Collectors.joining(File.pathSeparator));
            arguments.addAll(List.of("-cp", classPath, "dev.synod.cli.Main", "check", model.module().toString(),
                    "--cfg", model.config().file(work).toString(), "--engine", "synod", "--workers", Integer.toString(workers),
                    "--rerun", "--json"));
            long start = System.nanoTime();
            String printed = java(work, arguments);
            double seconds = (System.nanoTime() - start) / 1e9;
            JsonNode outcome = new ObjectMapper().readTree(printed).findPath("outcome");
            if (outcome.path("distinct").asLong(-1) != states || !EngineRunner.TOOL.equals(outcome.path("toolVersion").asText())) {
                throw new UnusableInputException(model.name(), "another result, or none of the engine", "TLC's count of " + states
                        + " states", "check it with synod check --second-opinion, or leave it out");
            }
            return seconds;
        } finally {
            Folders.delete(work);
        }
    }

    /** Runs Java in a folder, and returns its output; nothing if it fails. */
    private String java(Path folder, List<String> arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.add("-Xmx" + heap + "m");
        command.addAll(arguments);
        Process process = ChildProcesses.start(new ProcessBuilder(command).directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD));
        try {
            String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.waitFor() == 0 ? printed : "";
        } finally {
            process.destroyForcibly();
        }
    }
}
