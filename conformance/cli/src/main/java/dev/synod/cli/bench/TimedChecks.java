package dev.synod.cli.bench;

import dev.synod.check.Outcome;
import dev.synod.check.ResultKind;
import dev.synod.files.ChildProcesses;
import dev.synod.files.Json;
import dev.synod.files.TemporaryFiles;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.source.Folders;
import dev.synod.spec.source.ForeignFiles;
import dev.synod.spec.source.SharedModules;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.engine.EngineRunner;
import dev.synod.tlc.process.Tlc;
import dev.synod.tlc.repair.Telemetry;
import dev.synod.tlc.result.ProgressListener;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;

/** Times whole processes of TLC and of {@code synod check --engine synod} on one model. */
@NullMarked
final class TimedChecks {
    private static final Pattern TLC_STATES = Pattern.compile("(?m)^[0-9]+ states generated, ([0-9]+) distinct states found");
    /** TLC's exit statuses for the results that can be timed. */
    private static final Map<ResultKind, Integer> STATUS = Map.of(ResultKind.SUCCESS, 0, ResultKind.DEADLOCK_FAILURE, 11,
            ResultKind.SAFETY_FAILURE, 12, ResultKind.LIVENESS_FAILURE, 13);

    private final Model model;
    private final ResultKind expected;
    private final TlaTools tools;
    private final int heap;
    private final ChildrenTime processor = new ChildrenTime();
    private long states;
    private boolean stock = true;
    private volatile boolean handedOver;

    private record Ended(int status, String output) {
    }

    TimedChecks(Model model, TlaTools tools, int heap) {
        this.model = model;
        this.expected = switch (model.expectation().result()) {
            case DEADLOCK_FAILURE -> ResultKind.DEADLOCK_FAILURE;
            case SAFETY_FAILURE -> ResultKind.SAFETY_FAILURE;
            case LIVENESS_FAILURE -> ResultKind.LIVENESS_FAILURE;
            default -> ResultKind.SUCCESS;
        };
        this.tools = tools;
        this.heap = heap;
    }

    /** Returns TLC's last count of distinct states. */
    long states() {
        return states;
    }

    /** Returns the processor time of the last run that was timed. */
    double processorSeconds() {
        return processor.seconds();
    }

    String remarks() {
        return (stock ? "" : "  (TLC with Synod's library)") + (handedOver ? "  (the engine left it to TLC)" : "");
    }

    /** Returns the seconds of TLC. It gets Synod's additions only if it cannot check the model without them. */
    double tlc(int workers) throws IOException, InterruptedException {
        Path work = TemporaryFiles.directory("synod-bench-");
        try {
            long start = start();
            stock = stock && byStockTlc(work, workers);
            if (!stock) {
                start = start();
                byExtendedTlc(work, workers);
            }
            return (System.nanoTime() - start) / 1e9;
        } finally {
            Folders.delete(work);
        }
    }

    private long start() {
        processor.reset();
        return System.nanoTime();
    }

    private void byExtendedTlc(Path work, int workers) throws IOException, InterruptedException {
        ModelRun run = ModelRun.of(model.module(), model.config().file(work)).heapMegabytes(heap).workers(workers).build();
        Outcome outcome = Outcome.of(new Tlc(tools).run(run, work.resolve("tlc.log"), ProgressListener.NONE), workers);
        if (outcome.kind() != expected) {
            throw new UnusableInputException(model.name(), "a model for which TLC's result is " + outcome.kind().label(),
                    "one that holds, or fails as its manifest says", "check it with synod check, or leave it out");
        }
        states = outcome.distinct();
    }

    /** Runs TLC as it is run by hand, and returns whether it has the expected result. */
    private boolean byStockTlc(Path work, int workers) throws IOException, InterruptedException {
        Path folder = Objects.requireNonNull(model.module().getParent());
        List<Path> library = SharedModules.library(model.module(), List.of(folder));
        ForeignFiles.refuseClasses(library, List.of());
        Ended ended = java(work, List.of("-XX:+UseParallelGC",
                "-DTLA-Library=" + library.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)),
                "-cp", Telemetry.stockClassPath(tools.classPath()), tools.mainClass(),
                "-metadir", work.resolve("states").toString(), "-workers", Integer.toString(workers),
                "-config", folder.relativize(model.config().file(work)).toString(), model.module().toString()));
        Matcher count = TLC_STATES.matcher(ended.output());
        if (!count.find()) {
            return false;
        }
        states = Long.parseLong(count.group(1));
        return Objects.equals(STATUS.get(expected), ended.status());
    }

    /** Returns the seconds of a whole check, after TLC has run. The process has the tuning and the class archive of this one. */
    double engine(int workers) throws IOException, InterruptedException {
        Path work = TemporaryFiles.directory("synod-bench-");
        try {
            List<String> arguments = new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
            arguments.removeIf(option -> !option.startsWith("-XX:") && !option.startsWith("-Xlog:cds"));
            String classPath = Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                    .map(entry -> Path.of(entry).toAbsolutePath().toString()).collect(Collectors.joining(File.pathSeparator));
            arguments.addAll(List.of("-cp", classPath, "dev.synod.cli.Main", "check", model.module().toString(),
                    "--cfg", model.config().file(work).toString(), "--engine", "synod", "--workers", Integer.toString(workers),
                    "--deep", "--rerun", "--json"));
            long start = start();
            String printed = java(work, arguments).output();
            double seconds = (System.nanoTime() - start) / 1e9;
            JsonNode outcome = Json.MAPPER.readTree(printed).findPath("outcome");
            if (!expected.name().equals(outcome.path("kind").asString(""))
                    || expected == ResultKind.SUCCESS && outcome.path("distinct").asLong(-1) != states) {
                throw new UnusableInputException(model.name(), "another result of the engine", "TLC's result, with " + states + " states",
                        "check it with synod check --second-opinion, or leave it out");
            }
            handedOver = !EngineRunner.TOOL.equals(outcome.path("toolVersion").asString(""));
            return seconds;
        } finally {
            Folders.delete(work);
        }
    }

    /** Returns the mean seconds of so many checks at once, with one worker each. */
    double engines(int processes) throws IOException, InterruptedException {
        ExecutorService pool = Executors.newFixedThreadPool(processes);
        try {
            double sum = 0;
            for (Future<Double> seconds : pool.invokeAll(Collections.<Callable<Double>>nCopies(processes, () -> engine(1)))) {
                sum += seconds.get();
            }
            return sum / processes;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof UnusableInputException unusable) {
                throw unusable;
            }
            throw new IOException(e.getCause());
        } finally {
            pool.shutdownNow();
        }
    }

    private Ended java(Path folder, List<String> arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(ChildProcesses.java()));
        command.add("-Xmx" + heap + "m");
        command.addAll(arguments);
        Process process = ChildProcesses.start(new ProcessBuilder(command).directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD));
        try {
            String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Ended(process.waitFor(), printed);
        } finally {
            process.destroyForcibly();
        }
    }
}
