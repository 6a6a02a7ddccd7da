package dev.synod.web.report;

import dev.synod.check.WorkFiles;
import dev.synod.check.counterexample.StepNames;
import dev.synod.explore.Algorithm;
import dev.synod.explore.RecordedTraces;
import dev.synod.replay.TraceFormats;
import dev.synod.replay.result.TraceRule;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.spec.finding.NearestNames;
import dev.synod.spec.text.OneLineNames;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * Writes one HTML page with all that is known: every algorithm, its models and their counterexamples, its traces as
 * space-time diagrams, the coverage of its specification. The page needs no server and no network.
 *
 * <p>Nothing slow is run for it. Traces are replayed, and some short runs counted. Of models, schedules, mutants and explorations the page shows what
 * the last check, audit or exploration left in the folder for recorded results, says when that was and whether the
 * specification has changed since, and for what was never run it says just that.
 */
public final class Report {
    /** The greatest number of events of a trace that are shown, unless chosen otherwise. */
    public static final long MOST_EVENTS = TraceRecord.MOST_EVENTS;

    private static final String TRACE_EXTENSION = ".ndjson";

    private final Path specs;
    private final Path traces;
    private final Path work;
    private final List<String> names;
    private final List<Path> given;
    private final TraceFormats formats;
    private final List<Path> library;
    private final TraceSection.Options options;
    private final Page page;
    private final String frontScript;

    private Report(Builder builder) {
        specs = builder.specs;
        traces = builder.traces;
        work = builder.work != null ? builder.work : WorkFiles.defaultFolder(specs);
        names = List.copyOf(builder.names);
        given = List.copyOf(builder.given);
        formats = builder.formats;
        library = List.copyOf(builder.library);
        options = new TraceSection.Options(formats, builder.configuration, Set.copyOf(builder.java), builder.replayOptions, builder.first,
                builder.most, builder.module, builder.specFolders, builder.rule);
        page = new Page(specs);
        frontScript = builder.frontScript;
        page.data().setAll(builder.front);
    }

    /** What is to be shown. */
    public static final class Builder {
        private final Path specs;
        private Path traces;
        private Path work;
        private Path module;
        private List<String> names = List.of();
        private List<Path> given = List.of();
        private TraceFormats formats = TraceFormats.OWN;
        private SpecConfiguration configuration = SpecConfiguration.NONE;
        private List<Path> library = List.of();
        private List<Path> specFolders = List.of();
        private Set<String> java = Set.of();
        private String replayOptions = "";
        private TraceRule rule = TraceRule.DEFAULT;
        private long first = 1;
        private long most = MOST_EVENTS;
        private String frontScript = "";
        private final ObjectNode front = JsonNodeFactory.instance.objectNode();

        private Builder(Path specs) {
            this.specs = specs;
        }

        /** Returns the folder of recorded traces, each with the verdict that it must get; it need not exist. */
        public Builder recorded(Path folder) {
            traces = folder;
            return this;
        }

        /** Sets traces, or folders of traces. The page shows only these, and the algorithms that are named. */
        public Builder traces(List<Path> files) {
            given = files;
            return this;
        }

        /** Sets the module of the traces given; null for the one that each header names. */
        public Builder module(Path file) {
            module = file;
            return this;
        }

        /** Sets how the traces given are read. */
        public Builder formats(TraceFormats how, SpecConfiguration what) {
            formats = how;
            configuration = what;
            return this;
        }

        /** Sets the options of {@code synod replay} that say what {@link #formats} does, with a space before each. */
        public Builder replayOptions(String options) {
            replayOptions = options;
            return this;
        }

        /** Sets which findings keep a trace from passing. */
        public Builder rule(TraceRule ofTraces) {
            rule = ofTraces;
            return this;
        }

        /** Sets further directories in which to look for the specification that a trace names. */
        public Builder specFolders(List<Path> folders) {
            specFolders = List.copyOf(folders);
            return this;
        }

        /** Folders and jars with modules that specifications extend or instantiate, and with classes for their operators. */
        public Builder library(List<Path> entries) {
            library = entries;
            return this;
        }

        /** Modules whose operators may be Java code that does more than compute values. */
        public Builder java(Set<String> modules) {
            java = modules;
            return this;
        }

        /** Restricts the page to these algorithms; an empty list means all. */
        public Builder algorithms(List<String> only) {
            names = only;
            return this;
        }

        /** Returns the folder with the results of checks, audits and explorations; that of the specifications if it is null. */
        public Builder work(Path folder) {
            work = folder;
            return this;
        }

        /**
         * Replaces the overview by another first page, such as a grade. The report then has only the traces that were given.
         *
         * @param script defines the component {@code FrontPage}, to which {@code main.js} passes the data and some of its views
         */
        public Builder front(String script, ObjectNode data) {
            frontScript = script;
            front.set("front", data);
            return this;
        }

        /**
         * Sets which events of each trace are shown. The verdict is on all of them.
         *
         * @param number the number of the first one, from 1
         * @param count  how many, at most
         */
        public Builder events(long number, long count) {
            first = number;
            most = count;
            return this;
        }

        /**
         * Gathers what there is to show.
         *
         * @param progress receives a line now and then that says how far it has come
         */
        public Report gather(Consumer<String> progress) throws IOException {
            Report report = new Report(this);
            try (StepNames stepNames = new StepNames(report.library);
                    TraceSection replayed = new TraceSection(report.page, specs, report.library, report.options)) {
                report.gather(stepNames, replayed, progress);
            }
            return report;
        }
    }

    /**
     * Returns a report on what belongs to a folder of specifications.
     *
     * @param specs the folder; it need not exist
     */
    public static Builder of(Path specs) {
        return new Builder(specs);
    }

    /** Returns the exit status that tells of what the page shows: 1 if something is wrong, 2 unusable, 3 undecided, else 0. */
    public int status() {
        return page.status();
    }

    /** Returns how many traces the page shows. */
    public int traceCount() {
        return page.data().withArray("traces").size();
    }

    /**
     * Writes the page.
     *
     * @param folder where; made if it is not there
     * @return the page's file
     */
    public Path write(Path folder) throws IOException {
        Files.createDirectories(folder);
        Path file = folder.resolve("index.html");
        PageWriter.write(file, page.data(), page.parts(), frontScript);
        return file;
    }

    // -- gathering ---------------------------------------------------------------------------------------------------

    private void gather(StepNames stepNames, TraceSection replayed, Consumer<String> progress) throws IOException {
        ObjectNode data = page.data();
        data.put("made", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        data.put("version", String.valueOf(Report.class.getPackage().getImplementationVersion()));
        ArrayNode algorithms = data.putArray("algorithms");
        data.putArray("traces");
        for (Path trace : givenTraces(progress)) {
            if (Timelines.add(trace, data)) {
                page.status(1);
                continue;
            }
            progress.accept("replaying " + Words.path(trace));
            replayed.trace(trace, formats, null, null, false);
        }
        boolean tracesOnly = (!given.isEmpty() || data.has("front")) && names.isEmpty();
        if (!tracesOnly && Files.isDirectory(specs)) {
            List<Algorithm> all = Algorithm.all(specs, traces == null ? specs.resolveSibling("traces") : traces);
            AlgorithmSection section = new AlgorithmSection(page, specs, traces, work, library, stepNames, replayed);
            if (all.isEmpty() && names.isEmpty()) {
                algorithms.add(section.withoutManifest());
            }
            for (Algorithm algorithm : chosen(all)) {
                progress.accept("gathering " + algorithm.name());
                algorithms.add(section.of(algorithm));
            }
            for (Path trace : unlisted(all)) {
                progress.accept("replaying " + Words.path(trace));
                replayed.trace(trace, formats, null, TraceSection.hasExpectations(trace.getParent())
                        ? RecordedTraces.expectations(trace.getParent()).get(trace.getFileName().toString()) : null, false);
            }
        } else if (!tracesOnly) {
            throw new UnusableInputException(specs.toString(), "no such directory", "the directory with the specifications",
                    "change to the project's directory, or name it (--specs DIR)");
        }
        replayed.addCoverage();
        data.set("modules", page.modules().json());
    }

    private List<Algorithm> chosen(List<Algorithm> all) {
        for (String name : names) {
            if (all.stream().noneMatch(a -> a.name().equals(name))) {
                throw new UnusableInputException("synod report", "an unknown algorithm, " + name,
                        NearestNames.oneOf(name, all.stream().map(Algorithm::name).toList()), "correct the name");
            }
        }
        return all.stream().filter(a -> names.isEmpty() || names.contains(a.name())).toList();
    }

    /** Returns the traces that belong to no algorithm's recorded ones; used where no trace was asked for. */
    private List<Path> unlisted(List<Algorithm> all) throws IOException {
        Path place = traces == null ? specs.toAbsolutePath().normalize().resolveSibling("traces") : traces;
        if (!given.isEmpty() || !names.isEmpty() || !Files.isDirectory(place)) {
            return List.of();
        }
        List<Path> shown = all.stream().map(algorithm -> RecordedTraces.folder(place, specs, algorithm.folder()))
                .filter(TraceSection::hasExpectations).toList();
        return tracesIn(place).stream().filter(trace -> !shown.contains(trace.getParent())).toList();
    }

    private List<Path> givenTraces(Consumer<String> warnings) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path path : given) {
            if (!Files.isDirectory(path)) {
                if (!Files.isRegularFile(path)) {
                    throw new UnusableInputException(path.toString(), "no such file", "a trace, or a directory of traces",
                            "correct the name");
                }
                files.add(path);
                continue;
            }
            files.addAll(formats.tracesIn(path, warnings));
        }
        return files;
    }

    private static List<Path> tracesIn(Path folder) throws IOException {
        try (var all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(TRACE_EXTENSION)).map(OneLineNames::require).sorted().toList();
        }
    }
}
