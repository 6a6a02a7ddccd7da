package dev.synod.audit.measure;

import dev.synod.files.ChildProcesses;
import dev.synod.files.TemporaryFiles;
import dev.synod.replay.convert.Explained;
import dev.synod.replay.convert.LoggedTrace;
import dev.synod.replay.convert.TlaConverter;
import dev.synod.replay.convert.TlaModule;
import dev.synod.spec.source.Folders;
import dev.synod.spec.source.ForeignFiles;
import dev.synod.spec.source.SharedModules;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.repair.Telemetry;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Stock TLC in a JVM of its own, on modules that {@link TlaConverter} wrote: the other judge of a trace, which shares
 * no evaluator with the replay.
 */
public final class StockTlc {
    private static final int FIRST_COMPILER = 1;
    private static final int BOTH_COMPILERS = 4;

    private final Path spec;
    private final TlaConverter converter;
    private final Duration limit;
    private final TlaTools tools = TlaTools.bundled();
    private int compilers = BOTH_COMPILERS;
    private int runs;
    private double allSeconds;

    /**
     * Creates a judge for traces of a specification.
     *
     * @param spec  the specification's module
     * @param limit the time after which a run is stopped
     */
    public StockTlc(Path spec, Duration limit) {
        this.spec = spec;
        this.converter = TlaConverter.of(spec, List.of());
        this.limit = limit;
    }

    /**
     * The answer of TLC on a trace.
     *
     * @param explained the number of events explained
     * @param error     whether TLC could not evaluate the next step, as where it is to compare a string with a number
     * @param inexact   whether its answer is not the whole truth
     */
    public record Answer(long explained, boolean error, boolean inexact) {}

    /**
     * A run of TLC.
     *
     * @param exit    its exit status
     * @param output  the lines that it printed
     * @param seconds from the start of the JVM to its end
     */
    public record Run(int exit, List<String> output, double seconds) {}

    /**
     * Runs TLC with the first compiler alone, for runs that are over before the second could pay for itself. Where a run's
     * time matters, that would not be stock TLC.
     */
    public StockTlc brief() {
        compilers = FIRST_COMPILER;
        return this;
    }

    /** Returns how many times TLC was started. */
    public int runs() {
        return runs;
    }

    /** Returns the time of all runs together, in seconds. */
    public double seconds() {
        return allSeconds;
    }

    /** Returns the converter that writes traces as modules. */
    public TlaConverter converter() {
        return converter;
    }

    /**
     * Returns TLC's answers on all traces. It takes one run, and another one without the trace on which TLC stops with an error.
     *
     * @throws IllegalStateException if TLC fails in another way or does not end in time; the message has its last words
     */
    public List<Answer> judge(List<LoggedTrace> traces) {
        Answer[] answers = new Answer[traces.size()];
        List<Integer> rest = new ArrayList<>(IntStream.range(0, traces.size()).boxed().toList());
        while (!rest.isEmpty()) {
            TlaModule module = converter.convert("Traces", rest.stream().map(traces::get).toList());
            Run run = run(module);
            Explained explained = Explained.of(run.output(), rest.size());
            if (run.exit() == 0) {
                for (int i = 0; i < rest.size(); i++) {
                    answers[rest.get(i)] = answer(traces.get(rest.get(i)), explained.events(i), false, module);
                }
                return List.of(answers);
            }
            int failed = explained.failed().orElseThrow(() -> new IllegalStateException(
                    "TLC failed with exit status " + run.exit() + ":\n" + tail(run.output())));
            // Breadth first: an error elsewhere may have cut the others short, but not this one.
            int at = rest.remove(failed);
            answers[at] = answer(traces.get(at), explained.events(failed), true, module);
        }
        return List.of(answers);
    }

    private static Answer answer(LoggedTrace trace, long explained, boolean error, TlaModule module) {
        return new Answer(explained, error,
                module.warnings().stream().anyMatch(w -> w.startsWith(trace.name() + ":")));
    }

    /**
     * Runs TLC on the last of the modules with its configuration; the others are beside it.
     *
     * @throws IllegalStateException if it does not end in time
     */
    public Run run(TlaModule... modules) {
        TlaModule module = modules[modules.length - 1];
        runs++;
        Path folder = null;
        try {
            folder = TemporaryFiles.directory("synod-oracle");
            for (TlaModule each : modules) {
                each.writeTo(folder);
            }
            List<Path> library = SharedModules.library(spec, List.of(spec.toAbsolutePath().getParent()));
            ForeignFiles.refuseClasses(library, List.of());
            Path out = folder.resolve("out.txt");
            long start = System.nanoTime();
            Process process = ChildProcesses.start(new ProcessBuilder(
                            ChildProcesses.java(),
                            "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=" + compilers, "-Xmx1g",
                            // TLC unpacks modules there, and takes them away when it ends, also from under another one.
                            "-Djava.io.tmpdir=" + Files.createDirectory(folder.resolve("tmp")),
                            "-DTLA-Library=" + library.stream().map(Path::toString)
                                    .collect(Collectors.joining(File.pathSeparator)),
                            "-cp", Telemetry.stockClassPath(tools.classPath()), tools.mainClass(), "-workers", "1", "-nowarning",
                            "-metadir", folder.resolve("states").toString(),
                            "-config", module.name() + ".cfg", module.name())
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(out.toFile()));
            if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                process.destroyForcibly().waitFor();
                throw new IllegalStateException("TLC did not end within " + limit + ":\n" + tail(Files.readAllLines(out)));
            }
            double seconds = (System.nanoTime() - start) / 1e9;
            allSeconds += seconds;
            return new Run(process.exitValue(), Files.readAllLines(out), seconds);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } finally {
            Folders.delete(folder);
        }
    }

    private static String tail(List<String> lines) {
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 60), lines.size()));
    }
}
