package dev.synod.cli;

import dev.synod.cli.options.BundledSpecs;
import dev.synod.cli.options.ExaminationOptions;
import dev.synod.cli.options.FormatOptions;
import dev.synod.cli.options.LibraryOptions;
import dev.synod.cli.options.LimitOptions;
import dev.synod.cli.options.MinimiseOptions;
import dev.synod.cli.options.SpecsOption;
import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.options.TamperOptions;
import dev.synod.replay.Replayer;
import dev.synod.replay.TamperReport;
import dev.synod.replay.TraceFormats;
import dev.synod.replay.minimise.SmallerTraces;
import dev.synod.replay.minimise.SmallerTraces.Written;
import dev.synod.replay.report.TraceJson;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.run.OptionStyle;
import dev.synod.replay.run.ReplayExamination;
import dev.synod.replay.run.ReplayRequest;
import dev.synod.replay.run.ReplayRunner;
import dev.synod.replay.run.RunReport;
import dev.synod.replay.source.SpecFolders;
import dev.synod.spec.text.Durations;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Replays traces against their specifications. */
@Command(name = "replay", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "Validate traces: check that the specification allows every event.",
        footer = {"", "A trace without a footer may be truncated and gives exit status 2, unless --incomplete is given."})
final class ReplayCommand implements Callable<Integer> {

    private static final Path STANDARD_INPUT = Path.of("-");

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "TRACE", arity = "0..*",
            description = "Traces, or directories of traces (*.ndjson, *.jsonl, *.itf.json; *.log with --mapping). - for the "
            + "standard input.")
    private List<Path> traces = new ArrayList<>();

    @Option(names = "--spec", paramLabel = "FILE",
            description = "The module to validate against, instead of the one in the trace header.")
    private Path module;

    @Option(names = "--specs", paramLabel = "DIR",
            description = "The directory of specifications. Default: directories named specs in or up to eight levels above the working "
                    + "directory and the traces, except in shared directories such as /tmp; then the bundled specifications.")
    private Path specs;

    @Mixin
    private LibraryOptions library = new LibraryOptions();

    @Mixin
    private FormatOptions reading;

    @Option(names = "--merge",
            description = "Merge the traces, one per process of a run, by their vector clocks or times; or order a single one by them.")
    private boolean merge;

    @Option(names = "--rotated",
            description = "Read the files as the parts of one log, such as app.log.2.gz, app.log.1 and app.log; with --merge, of one log "
                    + "per process.")
    private boolean rotated;

    @Option(names = "--by", paramLabel = "ARGUMENT",
            description = "Partition the events by this argument, if the specification consists of independent parts such as the keys "
                    + "of a map.")
    private String by;

    @Option(names = "--follow",
            description = "Replay the trace while it is being written, until its footer or its first divergence.")
    private boolean follow;

    @Option(names = "--idle", paramLabel = "TIME",
            description = "With --follow: end the trace after this long without new input. Default: wait.")
    private String idle;

    @Option(names = "--listen", paramLabel = "PORT",
            description = "Validate the trace that a program sends to this local port; 0 picks a free one.")
    private Integer port;

    @Mixin
    private LimitOptions limits;

    @Option(names = "--time-limit", paramLabel = "TIME", defaultValue = Replayer.TIME_LIMIT_SECONDS + "s",
            description = "The CPU time for loading the specification and for each event, rounded up to seconds; beyond "
            + "it the verdict is unknown. Waiting "
                    + "for input does not count. 0 for no limit. Default: ${DEFAULT-VALUE}")
    private String timeLimit;

    @Option(names = "--json", description = "Print the results as JSON.")
    private boolean json;

    @Mixin
    private ExaminationOptions examined;

    @Mixin
    private MinimiseOptions minimisation;

    @Mixin
    private TamperOptions tampering;

    private List<TamperReport> tampered = List.of();
    private RunReport runs;
    private boolean hasPrinted;
    private TraceFormats formats;
    private ReplayExamination examination;

    @Override
    public Integer call() throws IOException, InterruptedException {
        boolean live = port != null || follow || traces.contains(STANDARD_INPUT);
        check(live);
        hasPrinted = false;
        formats = reading.formats();
        PrintWriter err = spec.commandLine().getErr();
        List<Path> named = live ? traces : ReplayRunner.traces(traces, formats, err::println);
        err.flush();
        formats = rotated ? formats.withRotated(named, !merge) : formats;
        List<Path> files = port != null ? List.of(STANDARD_INPUT) : formats.logs(named);
        tampering.check(live, files, formats);
        List<ReplayResult> results;
        List<ObjectNode> minimised = new ArrayList<>();
        PrintWriter out = spec.commandLine().getOut();
        SmallerTraces smaller = minimisation.traces();
        if (minimisation.wanted()) {
            smaller.check(files, formats);
        }
        try (ReplayRunner runner = new ReplayRunner(new ReplayRequest(module, folders(specs, port != null ? List.of() : files),
                library.library(), library.java(), reading.configuration(), formats, limits.limits(), seconds(), by, merge,
                examined.wanted(), OptionStyle.COMMAND_LINE))) {
            examination = runner.examination();
            runs = new RunReport(examination, formats);
            ReplayRunner.Listener listener = (file, result) -> {
                List<Path> logs = merge || rotated ? named : List.of(file);
                if (json) {
                    printJson(out, result);
                } else if (formats.hasRuns()) {
                    List<String> story = runs.add(result, () -> again(file));
                    story.forEach(out::println);
                    if (story.size() > 1) {
                        printStep(out, logs, result);
                    }
                    out.flush();
                } else {
                    tell(out, file, result);
                    printStep(out, logs, result);
                }
                Optional<Written> written = !minimisation.wanted() ? Optional.empty()
                        : runner.using(file, replayer -> smaller.write(replayer, file, formats, result, module, specsOf(result)));
                written.ifPresent(small -> minimised.add(MinimiseOptions.json(file, small)));
                written.filter(small -> !json).ifPresent(small -> small.lines(reading.againReading() + options()).forEach(out::println));
            };
            if (live) {
                ReplayResult followed = runner.using(files.get(0), this::follow);
                listener.replayed(files.get(0), followed);
                results = List.of(followed);
            } else {
                results = runner.replay(files, listener);
            }
            if (tampering.wanted() && results.stream().noneMatch(result -> result.verdict() instanceof Verdict.Malformed)) {
                tampered = tampering.run(runner, files, merge, formats);
            }
        }
        if (json) {
            // The summary continues the object that the results have opened.
            out.println(hasSummary() ? " ]," + together(results, minimised).substring(1) : " ]");
        } else {
            if (formats.hasRuns()) {
                runs.lines().forEach(out::println);
            } else if (results.size() > 1) {
                summary(out, results);
            }
            if (minimisation.wanted() && minimised.isEmpty()) {
                out.println("nothing to minimise: no trace leaves its specification or violates a property");
            }
            examination.lines(results).forEach(out::println);
            tampered.forEach(report -> report.lines().forEach(out::println));
        }
        out.flush();
        return examination.exitCode(results);
    }

    private int seconds() {
        return Durations.seconds("--time-limit", timeLimit);
    }

    private boolean hasSummary() {
        return examination.more() || minimisation.wanted() || tampering.wanted();
    }

    /** Prints a result as the next element of an array. A log may have more runs than fit in memory. */
    private void printJson(PrintWriter out, ReplayResult trace) {
        String opening = hasSummary() ? "{" + System.lineSeparator() + "  \"results\" : [ " : "[ ";
        String text = TraceJson.of(trace, examination.isUnfinished(trace)).toPrettyString();
        out.print((hasPrinted ? ", " : opening) + (hasSummary() ? text.replace("\n", "\n  ") : text));
        hasPrinted = true;
    }

    /** Returns the summary of all results as JSON. */
    private String together(List<ReplayResult> results, List<ObjectNode> minimised) {
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        ArrayNode coverage = all.putArray("coverage");
        examination.coverage(results).forEach(c -> coverage.add(TraceJson.coverage(c)));
        ArrayNode unused = all.putArray("unusedKnown");
        examination.unused(results).forEach(e -> unused.addObject().put("line", e.line()).put("spec", e.spec())
                .put("action", e.action()).put("false", e.conjunct()));
        all.putArray("minimised").addAll(minimised);
        if (tampering.wanted()) {
            all.putArray("tampered").addAll(tampered.stream().map(TamperReport::json).toList());
        }
        return all.toPrettyString();
    }

    /** Returns the folder in which the specification of a trace was found; null if a module was named. */
    private Path specsOf(ReplayResult result) {
        if (module != null || result.header() == null) {
            return null;
        }
        return folders(specs, traces).folders().stream()
                .filter(folder -> new SpecFolders(List.of(folder)).find(result.header().spec()).isPresent())
                .findFirst().orElse(null);
    }

    private void check(boolean live) {
        if (traces.isEmpty() == (port == null)) {
            throw new UnusableInputException("synod replay", port == null ? "no trace" : "both --listen and a trace",
                    "TRACE..., or --listen PORT", "name one of them");
        }
        if ((follow || traces.contains(STANDARD_INPUT)) && traces.size() != 1) {
            throw new UnusableInputException("synod replay", traces.size() + " traces", "one trace with --follow or -",
                    "follow each one separately");
        }
        if (rotated && live) {
            throw new UnusableInputException("--rotated", "a trace that is still being written", "files", "leave one of the options out");
        }
        if (merge && (follow || port != null || traces.contains(STANDARD_INPUT))) {
            throw new UnusableInputException("--merge", "a trace that is still being written", "logs in files",
                    "merge the logs when they are written");
        }
        if (minimisation.wanted() && (live || merge)) {
            throw new UnusableInputException("--minimise", merge ? "the logs of several processes"
                    : "a trace that is still being written", "traces in files of their own", "record one trace of the run");
        }
        if (live && module == null && examined.namesModel()) {
            throw new UnusableInputException("--model", "a trace whose header is not known yet", "a module as well",
                    "name it (--spec FILE)");
        }
        if (idle != null && !follow) {
            throw new UnusableInputException("--idle", idle + " without --follow", "a time, with --follow",
                    "correct the options");
        }
    }

    private ReplayResult follow(Replayer replayer) {
        Following following = new Following(spec.commandLine().getErr());
        if (port != null) {
            return following.replay(replayer, formats, following.listen(port), "tcp:" + port);
        }
        Path trace = traces.get(0);
        return following.replay(replayer, formats, trace.equals(STANDARD_INPUT) ? Following.standardInput()
                : Following.file(trace, idle == null ? null : Durations.parse("--idle", idle)),
                trace.equals(STANDARD_INPUT) ? "standard input" : trace.toString());
    }

    /** Returns a replayer for one module if it is given, else for the specifications in a folder or near the files. */
    static Replayer replayer(Path module, Path specs, LibraryOptions library, List<Path> files) {
        if (module != null && !Files.isRegularFile(module)) {
            throw new UnusableInputException("--spec", module + " (no such file)", "a module (.tla)", "name its file");
        }
        Replayer replayer = module != null ? Replayer.ofModule(module) : Replayer.of(folders(specs, files));
        return library.applied(replayer);
    }

    static SpecFolders folders(Path specs, List<Path> files) {
        if (specs != null) {
            SpecsOption.check(specs);
            return new SpecFolders(List.of(specs.toAbsolutePath()));
        }
        List<Path> places = new ArrayList<>(List.of(Path.of("")));
        places.addAll(files);
        return SpecFolders.near(places.toArray(Path[]::new)).orElse(BundledSpecs::folder);
    }

    private void tell(PrintWriter out, Path file, ReplayResult result) {
        examination.lines(result, again(file), formats).forEach(out::println);
        if (result.verdict() instanceof Verdict.Ok && !result.saysNothing()) {
            out.printf("  %,.0f events a second, %d of %d actions taken%n", result.eventsPerSecond(),
                    result.actionsCovered(), result.actions().size());
        }
        out.flush();
    }

    private String again(Path file) {
        StringBuilder command = new StringBuilder("synod replay ");
        if (merge || rotated) {
            command.append(merge && rotated ? "--merge --rotated" : merge ? "--merge" : "--rotated");
            traces.forEach(t -> command.append(' ').append(Words.shell(t)));
        } else if (port != null) {
            command.append("--listen ").append(port);
        } else {
            command.append(Words.shell(file));
        }
        return command + reading.againReading() + options() + (examined.incomplete() ? " --incomplete" : "");
    }

    /** Prints the command that opens a failure, if {@code synod step} can validate the files as this command does. */
    private void printStep(PrintWriter out, List<Path> logs, ReplayResult result) {
        if (result.verdict().exitCode() != 1 || !logs.stream().allMatch(Files::isRegularFile) || library.allowsJava()) {
            return;
        }
        StringBuilder command = new StringBuilder("  open      synod step");
        logs.forEach(log -> command.append(' ').append(Words.shell(log)));
        command.append(merge ? " --merge" : "").append(rotated ? " --rotated" : "").append(by == null ? "" : " --by " + by);
        // The name of a run follows those of its files, in brackets.
        String name = result.trace();
        int afterFile = logs.stream().map(Path::toString).filter(name::contains).mapToInt(log -> name.indexOf(log) + log.length())
                .max().orElse(0);
        int bracket = name.indexOf('[', afterFile);
        if (bracket >= 0 && name.endsWith("]")) {
            command.append(" --run ").append(Words.shell(name.substring(bracket + 1, name.length() - 1)));
        }
        // The page marks every forbidden step, known or not.
        String known = examined.wanted().allow() == null ? "" : " --known-divergences " + Words.shell(examined.wanted().allow());
        out.println(command + reading.againReading() + specOptions() + limits.limits().options()
                + examination.again().replace(" --second-opinion", "").replace(known, "")
                        .replace(examined.wanted().rule().options(), ""));
        out.flush();
    }

    private String specOptions() {
        StringBuilder command = new StringBuilder(reading.again());
        if (module != null) {
            command.append(" --spec ").append(Words.shell(module));
        }
        if (specs != null) {
            command.append(" --specs ").append(Words.shell(specs));
        }
        return command.append(library.again()).toString();
    }

    private String options() {
        StringBuilder command = new StringBuilder(specOptions());
        if (by != null) {
            command.append(" --by ").append(by);
        }
        if (seconds() != Replayer.TIME_LIMIT_SECONDS) {
            command.append(" --time-limit ").append(timeLimit);
        }
        return command.append(limits.limits().options()).append(examination.again()).toString();
    }

    private void summary(PrintWriter out, List<ReplayResult> results) {
        long ok = results.stream().filter(r -> r.verdict() instanceof Verdict.Ok && !examination.isUnfinished(r)
                && !r.saysNothing()).count();
        long unfinished = results.stream().filter(examination::isUnfinished).count();
        StringBuilder line = new StringBuilder(results.size() + " traces: " + ok + " ok");
        if (unfinished > 0) {
            line.append(", ").append(unfinished).append(" incomplete");
        }
        long empty = results.stream().filter(ReplayResult::saysNothing).count();
        if (empty > 0) {
            line.append(", ").append(empty).append(" without events");
        }
        for (Class<? extends Verdict> kind :
                List.of(Verdict.Diverged.class, Verdict.Violated.class, Verdict.Failed.class, Verdict.Known.class,
                        Verdict.Unknown.class, Verdict.Malformed.class)) {
            long count = results.stream().filter(r -> kind.isInstance(r.verdict())).count();
            if (count > 0) {
                line.append(", ").append(count).append(' ')
                        .append(kind == Verdict.Malformed.class ? "invalid" : kind.getSimpleName().toLowerCase(java.util.Locale.ROOT))
                        .append(kind == Verdict.Known.class ? " to diverge" : "");
            }
        }
        out.println(line);
    }
}
