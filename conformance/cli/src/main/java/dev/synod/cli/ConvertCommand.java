package dev.synod.cli;

import dev.synod.cli.options.FormatOptions;
import dev.synod.cli.options.JsonOption;
import dev.synod.cli.options.LibraryOptions;
import dev.synod.cli.options.LimitOptions;
import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.terminal.ExitCode;
import dev.synod.files.OutputFile;
import dev.synod.replay.Replayer;
import dev.synod.replay.TraceFormats;
import dev.synod.replay.convert.ItfWriter;
import dev.synod.replay.convert.LoggedTrace;
import dev.synod.replay.convert.ShiVizWriter;
import dev.synod.replay.convert.TlaConverter;
import dev.synod.replay.convert.TlaModule;
import dev.synod.replay.report.TraceJson;
import dev.synod.replay.report.TraceText;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.spec.manifest.ModuleScan;
import dev.synod.spec.source.ForeignFiles;
import dev.synod.spec.source.SharedModules;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.reader.MappedName;
import dev.synod.trace.reader.TraceSource;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a trace for other tools. */
@Command(name = "convert", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "Convert a trace to or from another tool's format.",
        footer = {"",
            "Formats:",
            "  tla     a module and configuration with which stock TLC validates the trace",
            "  itf     the matching behaviour, in the Informal Trace Format",
            "  shiviz  a log that ShiViz draws as a space-time diagram",
            "  trace   the format of synod run, from a log with --mapping or from *.itf.json"})
final class ConvertCommand implements Callable<Integer> {
    enum Format { tla, itf, shiviz, trace }

    @Parameters(paramLabel = "TRACE", description = "The trace.")
    private Path trace;

    @Option(names = "--to", paramLabel = "FORMAT", required = true, description = "One of ${COMPLETION-CANDIDATES}.")
    private Format to;

    @Option(names = "--out", paramLabel = "FILE", required = true,
            description = "The output file. For tla, give NAME.tla; NAME.cfg is written next to it.")
    private Path out;

    @Option(names = "--spec", paramLabel = "FILE",
            description = "The specification's module, instead of the one that the trace's header names.")
    private Path module;

    @Option(names = "--specs", paramLabel = "DIR", description = "The directory of specifications; as for synod replay.")
    private Path specs;

    @Mixin
    private LibraryOptions library = new LibraryOptions();

    @Mixin
    private FormatOptions reading;

    @Mixin
    private LimitOptions limits;

    @Mixin
    private JsonOption json;

    @Override
    public Integer call() throws IOException {
        if (to != Format.tla) {
            OutputFile.requireNotSource(out);
        }
        TraceFormats formats = reading.formats();
        try (TraceSource source = open(formats)) {
            int status = switch (to) {
                case tla -> tla(source);
                case itf -> itf(source);
                case shiviz -> shiviz(source);
                case trace -> trace(source);
            };
            json.result().put("file", status == ExitCode.AS_EXPECTED.status() ? out.toString() : null);
            return json.finish(status);
        } catch (UncheckedIOException e) {
            throw cannotWrite(e.getCause());
        }
    }

    private TraceSource open(TraceFormats formats) {
        try {
            return formats.open(trace);
        } catch (UncheckedIOException e) {
            throw new UnusableInputException(trace.toString(), "a file that cannot be read ("
                    + Words.why(e.getCause()) + ")", "a trace", "check its name and permissions");
        }
    }

    private UnusableInputException cannotWrite(IOException e) {
        return new UnusableInputException("--out", out + " cannot be written (" + Words.why(e) + ")",
                "a file in a writable directory", "name another file");
    }

    private void tell(String what) {
        PrintWriter console = json.text();
        json.result().withArray("messages").add(what);
        console.println(what);
        console.flush();
    }

    private Path module(TraceSource source) {
        return module != null ? module : ReplayCommand.folders(specs, List.of(trace)).moduleFor(source.header());
    }

    private int tla(TraceSource source) throws IOException {
        String file = out.getFileName().toString();
        if (!file.matches("\\w*[A-Za-z]\\w*\\.tla")) {
            throw new UnusableInputException("--out", out.toString(), "NAME.tla, where NAME is a name in TLA+",
                    "name another file");
        }
        Path specification = module(source);
        if (specification.getFileName().toString().equals(file)) {
            throw new UnusableInputException("--out", out + ", which has the name of the specification",
                    "another name, since the new module extends the specification", "name another file");
        }
        OutputFile.requireNotInput(out, ModuleScan.files(specification, SharedModules.library(specification, library.library())));
        Path config = out.resolveSibling(file.replaceFirst("tla$", "cfg"));
        OutputFile.requireNotInput(config, reading.files());
        requireGenerated(out, "Trace_Spec == INSTANCE");
        requireGenerated(config, "INIT Trace_Init");
        LoggedTrace whole = LoggedTrace.read(source);
        TlaModule written = TlaConverter.of(specification, library.library(), reading.configuration()).withLimits(limits.limits())
                .convert(file.substring(0, file.length() - 4), List.of(whole));
        List<Path> modules = new ArrayList<>(List.of(specification.toAbsolutePath().getParent()));
        modules.addAll(SharedModules.library(specification, library.library()));
        // Stock TLC would run them.
        ForeignFiles.refuseClasses(modules, library.library());
        written.writeTo(out.toAbsolutePath().getParent());
        tell(out + " and its configuration; validate the trace with");
        tell("  cd " + Words.shell(out.toAbsolutePath().getParent()) + " && java -DTLA-Library="
                + Words.shell(String.join(java.io.File.pathSeparator,
                        modules.stream().map(p -> p.toAbsolutePath().normalize().toString()).toList()))
                + " -cp tla2tools.jar tlc2.TLC -config " + written.name() + ".cfg " + written.name());
        tell("TLC prints <<\"synod-explained\", 1, n>> for each n events that the specification explains; the trace has "
                + whole.events().size());
        written.warnings().forEach(w -> tell("warning: " + w));
        return ExitCode.AS_EXPECTED.status();
    }

    /** Refuses to replace a module or configuration that an earlier conversion did not write. */
    private static void requireGenerated(Path file, String mark) throws IOException {
        if (Files.isRegularFile(file) && Files.size(file) > 0 && !Files.readString(file, StandardCharsets.ISO_8859_1).contains(mark)) {
            OutputFile.requireNew(file);
        }
    }

    private int itf(TraceSource source) throws IOException {
        ItfWriter.Outcome outcome;
        try (Replayer replayer = ReplayCommand.replayer(module, specs, library, List.of(trace))
                        .withConfiguration(reading.configuration()).withLimits(limits.limits());
                OutputFile file = OutputFile.open(out)) {
            outcome = ItfWriter.write(source, replayer, file.stream());
            if (outcome.result().verdict() instanceof Verdict.Ok && outcome.ambiguous() < 0) {
                file.commit();
            }
        }
        ReplayResult result = outcome.result();
        json.result().withArray("results").add(TraceJson.of(result, false));
        if (!(result.verdict() instanceof Verdict.Ok)) {
            TraceText.of(result, "synod replay " + Words.shell(trace) + reading.againReading() + reading.again()
                    + limits.limits().options()
                    + (module == null ? "" : " --spec " + Words.shell(module))
                    + (specs == null ? "" : " --specs " + Words.shell(specs))
                    + library.again(), false)
                    .forEach(this::tell);
            return result.verdict().exitCode();
        }
        if (outcome.ambiguous() >= 0) {
            tell(trace + ": " + outcome.states() + " states explain the trace up to event " + outcome.ambiguous()
                    + ", and it is unknown which one occurred. Log more of the variables");
            return ExitCode.UNDECIDED.status();
        }
        tell(out + ": " + (outcome.result().events() + 1) + " states" + (outcome.result().complete() ? "" : " of an incomplete trace"));
        return ExitCode.AS_EXPECTED.status();
    }

    private int shiviz(TraceSource source) throws IOException {
        long events;
        try (OutputFile file = OutputFile.open(out)) {
            events = ShiVizWriter.write(source, file.writer());
            file.commit();
        }
        tell(out + ": " + Words.of(events, "event") + "; load it into ShiViz, which finds the regular expression in its first line");
        return ExitCode.AS_EXPECTED.status();
    }

    private int trace(TraceSource source) throws IOException {
        boolean complete;
        long events;
        String missing;
        try (OutputFile file = OutputFile.open(out)) {
            TraceWriter writer = new TraceWriter(file.stream(), source.header());
            for (TraceEvent event = source.next(); event != null; event = source.next()) {
                writer.write(event);
            }
            // Whoever replays the trace knows nothing of the lines that the mapping skipped.
            missing = source.skipped().hiddenStep(source.names().stream().filter(name -> name.kind() == MappedName.Kind.ACTION)
                    .collect(Collectors.toMap(MappedName::name, name -> 1L, Long::sum)));
            complete = source.complete() && missing == null;
            if (complete) {
                writer.finish(source.ending());
            }
            events = writer.events();
            writer.close();
            file.commit();
        } catch (IllegalArgumentException e) {
            throw new UnusableInputException(trace + ":" + source.line(), e.getMessage(), "whole values",
                    "replay the log with its mapping instead");
        }
        if (!reading.configuration().isPlain()) {
            tell("The trace holds the constants, but not the rest of the configuration. Replay it with"
                    + reading.again());
        }
        tell(out + ": " + Words.of(events, "event") + (complete ? "" : ", without a footer, as " + (missing == null
                ? "the log is not known to be complete" : "a step may be missing: " + missing)));
        return ExitCode.AS_EXPECTED.status();
    }
}
