package dev.synod.cli;

import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.check.CheckedModels;
import dev.synod.check.Checker;
import dev.synod.check.ConstantValues;
import dev.synod.check.JsonReport;
import dev.synod.check.ModelChecker;
import dev.synod.check.ModelExport;
import dev.synod.check.Pinning;
import dev.synod.check.RunOptions;
import dev.synod.check.TlcOptions;
import dev.synod.check.Vacuity;
import dev.synod.check.WorkFiles;
import dev.synod.check.adopt.PinnedCheck;
import dev.synod.check.adopt.SearchProgress;
import dev.synod.check.counterexample.BehaviourFiles;
import dev.synod.check.diagnostic.ModelDiagnostic;
import dev.synod.check.inventory.Inventory;
import dev.synod.check.report.CoverageReport;
import dev.synod.check.report.JUnitReport;
import dev.synod.check.report.ProgressLines;
import dev.synod.check.report.SarifReport;
import dev.synod.check.report.TextReport;
import dev.synod.check.run.CheckRunner;
import dev.synod.cli.options.AlgorithmFolders;
import dev.synod.cli.options.JsonOption;
import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.terminal.ExitCode;
import dev.synod.cli.terminal.ProgressBarListener;
import dev.synod.cli.terminal.Terminal;
import dev.synod.explore.explorer.ExplorerModel;
import dev.synod.replay.source.SpecException;
import dev.synod.spec.manifest.ExpectedResult;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.spec.text.Durations;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import dev.synod.tlc.Distribution;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.Search;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.download.ToolsSetting;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import synod.shaded.jackson.databind.util.RawValue;

/** Model-checks manifests, folders of manifests and single modules with TLC. */
@Command(name = "check", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "Model-check specifications with TLC or Synod's engine, and compare the results with their manifests.",
        footer = {"", "A model that passed is not run again until an input changes. Results and TLC's logs are kept in target/synod of "
            + "the nearest directory above PATH that has a pom.xml, or else in ~/.cache/synod."})
final class CheckCommand implements Callable<Integer> {

    private static final Path DEFAULT_PATH = Path.of("specs");

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "PATH", arity = "0..*",
            description = "A manifest; a directory, for the models in its manifests, or else for every "
                    + "configuration (.cfg); a configuration; a module (.tla) with a configuration of the same name, or followed by one; "
                    + "a Toolbox model (.launch); or an algorithm's name. "
                    + "Default: specs")
    private List<Path> paths = new ArrayList<>();

    @Option(names = "--model", paramLabel = "NAME",
            description = "Only models of this name: MCSynod or synod/MCSynod; * stands for any text. Repeatable.")
    private List<String> models = new ArrayList<>();

    @Option(names = {"--cfg", "--config"}, paramLabel = "FILE", description = "The configuration of the one module that PATH names.")
    private Path config;

    @Option(names = "--no-deadlock", description = "Do not check for deadlock, like TLC's -deadlock.")
    private boolean noDeadlock;

    @Option(names = "--invariant", paramLabel = "FORMULA", description = "Also check this name or expression. Repeatable.")
    private List<String> invariants = new ArrayList<>();

    @Option(names = "--constant", paramLabel = "NAME=VALUE",
            description = "Give a constant this value, which may be any constant expression. Repeatable; several values of one "
                    + "constant give a model for each.")
    private List<String> constants = new ArrayList<>();

    @Option(names = "--continue", description = "Continue after a violation, and count the others.")
    private boolean continuing;

    @Option(names = "--stack", paramLabel = "SIZE", description = "The stack size of TLC's threads. Default: 128m")
    private String stack;

    @Option(names = "--max-set-size", paramLabel = "N", description = "The size of the largest set that TLC enumerates. Default: 1000000")
    private Integer maxSetSize;

    @Option(names = "--tlc-options", paramLabel = "TEXT",
            description = "Options as on TLC's command line, such as \"-fp 3 -lncheck final\".")
    private String tlcOptions = "";

    @Option(names = "--counterexamples", paramLabel = "DIR", description = "Write counterexamples to this directory, as traces.")
    private Path counterexamples;

    @Option(names = "--engine", paramLabel = "NAME",
            description = "The model checker: tlc, or synod for the faster engine, which leaves to TLC what it cannot check. Default: tlc")
    private String engine = "tlc";

    @Option(names = "--deep", description = "Also run the slow models (marked deep, or over 30 seconds).")
    private boolean deep;

    @Option(names = "--verbose", description = "Print whole states in counterexamples, and routine notes.")
    private boolean verbose;

    @Option(names = "--rerun", description = "Also run models that are up to date.")
    private boolean rerun;

    @Option(names = "--workers", paramLabel = "N",
            description = "The number of workers per model. Default: as the manifest says, or the model's share of the cores")
    private Integer workers;

    @Option(names = "--tla2tools", paramLabel = "FILE",
            description = "A tla2tools jar to use instead of the bundled one: a file, GROUP:ARTIFACT:VERSION, or URL#sha256=HEX.")
    private String tools;

    @Option(names = "--allow", paramLabel = "EFFECT", split = ",",
            description = "Let library operators write files (write) or start programs (exec). Repeatable.")
    private List<String> allow = new ArrayList<>();

    @Option(names = "--library", paramLabel = "DIR|JAR",
            description = "A directory or jar with more modules. Repeatable; searched in order.")
    private List<Path> library = new ArrayList<>();

    @Option(names = {"--time-limit", "--timeout"}, paramLabel = "TIME", description = "The time limit per model.")
    private String timeout;

    @Option(names = "--simulate", paramLabel = "N",
            description = "Check N random behaviours of each model instead of the search in its manifest.")
    private Long simulate;

    @Option(names = "--depth", paramLabel = "N", description = "The maximum length of a random behaviour. Default: 100")
    private Integer depth;

    @Option(names = "--seed", paramLabel = "S",
            description = "The seed of random behaviours. Default: 1")
    private Long seed;

    @Option(names = "--write-behaviours", paramLabel = "DIR",
            description = "With --simulate, write the random behaviours to this directory, as traces with each step's action and "
                    + "arguments.")
    private Path writeBehaviours;

    @Option(names = "--coverage", description = "Count how often each action is taken, and name those that never are.")
    private boolean coverage;

    @Option(names = "--strict",
            description = "Finish the vacuity analysis, and fail on what it finds, such as an action that is never taken.")
    private boolean strict;

    @Option(names = "--no-vacuity", description = "Skip the vacuity warnings. Findings that make the verdict unknown stay.")
    private boolean noVacuity;

    @Option(names = "--second-opinion", description = "Search each model again with Synod's own engine, and compare with TLC.")
    private boolean secondOpinion;

    @Option(names = "--graphs", paramLabel = "DIR",
            description = "Write the state graph of every model to this directory, as DOT and, if it is small, as SVG.")
    private Path graphs;

    @Option(names = "--pin", description = "Write state counts and missing runtimes into manifest.json and siblings.json. Expected "
            + "results are never changed.")
    private boolean pin;

    @Option(names = "--export", paramLabel = "DIR",
            description = "Export the modules and a configuration for each model, also those in siblings.json, instead of "
                    + "checking them.")
    private Path export;

    @Option(names = "--cores", paramLabel = "N", description = "How many cores to use. Default: all")
    private Integer cores;

    @Option(names = "--memory", paramLabel = "MIB",
            description = "The total memory for models running in parallel. Default: half of the machine's")
    private Integer memory;

    @Option(names = "--checkpoint", paramLabel = "TIME",
            description = "Checkpoint long searches at this interval, rounded up to minutes. A number without a unit means minutes.")
    private String checkpoint;

    @Option(names = "--resume", description = "Resume an interrupted run from its last checkpoint.")
    private boolean resume;

    @Option(names = "--disk-reserve", paramLabel = "MIB",
            description = "Stop a model before free disk space falls below this. Default: 256")
    private long diskReserve = ModelRun.DEFAULT_DISK_RESERVE >> 20;

    @Option(names = "--distributed",
            description = "Run TLC in distributed mode, with --workers worker processes (default: 2).")
    private boolean distributed;

    @Option(names = "--host", paramLabel = "NAME",
            description = "With --distributed, the host name under which remote workers reach this machine. "
                    + "With NAME:PORT it listens on that port and the next, instead of 10997 and 10998. Start them with synod worker; "
                    + "--workers 0 starts none locally. Default: localhost, which keeps everything on this machine")
    private String host = Distribution.LOOPBACK;

    @Option(names = "--json", description = "Print the report as JSON.")
    private boolean json;

    @Option(names = "--junit-dir", paramLabel = "DIR", description = "Write JUnit XML to this directory.")
    private Path junit;

    @Option(names = "--sarif", paramLabel = "FILE",
            description = "Write failures as SARIF, for code review tools.")
    private Path sarif;

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Path> from = from();
        if (config != null && from.size() != 1) {
            throw new UnusableInputException("--cfg", from.size() + " paths", "one module", "name only the module");
        }
        if (!options().words().isEmpty() && export != null || options().changeResults() && pin) {
            throw new UnusableInputException(pin ? "--pin" : "--export", "the TLC options " + options().text(),
                    "the models as they are written", "leave the options out, or change the configurations");
        }
        ConstantValues values = new ConstantValues("--constant", constants);
        if (!values.isEmpty() && (pin || export != null)) {
            throw new UnusableInputException(pin ? "--pin" : "--export", "--constant", "the models as they are written",
                    "leave the option out, or change the configurations");
        }
        if (strict && (noVacuity || pin || export != null)) {
            throw new UnusableInputException("--strict", "--no-vacuity, --pin or --export", "a check with the vacuity analysis",
                    "leave one of the options out");
        }
        if (writeBehaviours != null && (simulate == null || pin || export != null)) {
            throw new UnusableInputException("--write-behaviours", simulate == null ? "no --simulate" : "--pin or --export",
                    "a check of random behaviours", simulate == null ? "add --simulate N" : "leave one of the options out");
        }
        ModelChecker checker = ModelChecker.named("--engine", engine);
        if (pin && checker != ModelChecker.TLC) {
            throw new UnusableInputException("--pin", "--engine " + engine, "TLC, whose counts manifests record", "leave --engine out");
        }
        from.forEach(path -> ModelFinder.ignoredForCase(path, skipped -> false)
                .forEach(warning -> spec.commandLine().getErr().println("warning: " + warning)));
        List<Model> all = new ArrayList<>(config == null ? ModelFinder.modelsAndStrays(from)
                : List.of(ModelFinder.model(from.get(0), config)));
        if (config == null && models.isEmpty()) {
            Inventory.lines(from, all).forEach(spec.commandLine().getErr()::println);
        }
        Checker.Later explorers = () -> config == null ? statedByMachines(all, WorkFiles.defaultFolder(from.get(0))) : List.of();
        // The explorer's models take seconds to make, so the others start first unless all must be known.
        boolean deferred = models.isEmpty() && export == null && values.isEmpty();
        if (!deferred) {
            all.addAll(explorers.models());
        }
        List<Model> found = values.models(ModelFinder.filter(all, models), library, WorkFiles.defaultFolder(from.get(0)));
        if (export != null) {
            found = found.stream().filter(model -> !model.excluded()).toList();
            found.stream().filter(model -> model.refusal().isPresent()).findFirst().ifPresent(model -> {
                throw new UnusableInputException("--export", model.refusal().get(), "models that can be checked",
                        "correct it, or choose the others with --model");
            });
            return export(found);
        }
        if (!distributed && !host.equals(Distribution.LOOPBACK)) {
            spec.commandLine().getErr().println("warning: --host has no effect without --distributed");
        }
        CheckListener listener = listener();
        // A recorded result lacks the run that a model which is meant to fail is selected for.
        rerun |= !models.isEmpty() && found.size() == 1 && found.get(0).expectation().result() != ExpectedResult.SUCCESS;
        CheckSettings settings = settings(from.get(0));
        CheckRunner runner = new CheckRunner(settings, checker, options().random(depth, seed), secondOpinion, counterexamples);
        Checker configured = new Checker(settings, listener).usingIdleCores(!pin).analyzing(Vacuity.of(!noVacuity, strict));
        return runner.check(configured, found, deferred ? explorers : List::of, report -> {
            if (listener instanceof ProgressBarListener bar) {
                bar.close();
            }
            if (pin) {
                return pin(report);
            }
            return report(writeBehaviours == null ? report : BehaviourFiles.write(report, settings, writeBehaviours)).status();
        });
    }

    private TlcOptions options() {
        return TlcOptions.parse("TLC options", tlcOptions).deadlock(!noDeadlock).invariants(invariants).continuing(continuing).stack(stack)
                .maxSetSize(maxSetSize);
    }

    /** Returns the small models that the machines on the class path have for these specifications. To make one takes a moment. */
    private List<Model> statedByMachines(List<Model> listed, Path work) throws InterruptedException {
        boolean wanted = models.isEmpty()
                || models.stream().anyMatch(name -> name.contains("*") || name.contains(ExplorerModel.NAME));
        Set<Path> manifests = listed.stream().filter(model -> model.refusal().isEmpty()).flatMap(model -> model.manifest().stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
        try {
            return wanted ? ExplorerModel.of(manifests, library, work) : List.of();
        } catch (UnusableInputException | SpecException e) {
            // What TLC says of the listed models is of more use than that.
            spec.commandLine().getErr().println("the explorer's model is left out: " + e.getMessage());
            return List.of();
        }
    }

    /** Pins the results that were found, and reports that instead of the differences from the old figures. */
    private int pin(CheckedModels checked) throws IOException {
        warnOfIgnored("--pin", "--junit-dir", "--sarif");
        PinnedCheck done = PinnedCheck.of(checked, model -> true);
        Pinning.Result pinned = done.pinned();
        CheckedModels report = done.report();
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(JsonOption.withVerdict(ExitCode.of(pinned.verdict()).status()).putPOJO("messages", pinned.lines())
                    .putRawValue("check", new RawValue(JsonReport.text(report))).toPrettyString());
        } else {
            TextReport.lines(report, Terminal.width(spec), false).forEach(out::println);
            pinned.lines().forEach(out::println);
            ModelDiagnostic.ofFailures(report.failures(), this::again, verbose).forEach(out::println);
        }
        out.flush();
        return ExitCode.of(pinned.verdict()).status();
    }

    /** Writes models for other tools, and prints the command with which stock TLC checks each. */
    private int export(List<Model> found) throws IOException {
        warnOfIgnored("--export", "--json", "--junit-dir", "--sarif", "--counterexamples", "--graphs", "--pin");
        List<Path> written = ModelExport.write(found, library, export);
        PrintWriter out = spec.commandLine().getOut();
        for (int at = 0; at < found.size(); at++) {
            Model model = found.get(at);
            Path config = written.get(at);
            out.println(Words.path(config) + ": " + model.expectation().result().label()
                    + model.expectation().violates().map(name -> ", violates " + name).orElse(""));
            Map<Boolean, String> forJava = TlcOptions.parse("options", model.options()).words().stream().collect(
                    Collectors.partitioningBy(word -> word.startsWith("-X"), Collectors.mapping(word -> " " + word, Collectors.joining())));
            out.println("  in " + shell(config.getParent()) + ": java" + forJava.get(true) + " -cp tla2tools.jar tlc2.TLC -workers 1"
                    + forJava.get(false) + " -config "
                    + config.getFileName() + " " + model.module().getFileName());
        }
        out.println(Words.of(found.size(), "model") + " in " + Words.path(export));
        out.flush();
        return ExitCode.AS_EXPECTED.status();
    }

    private void warnOfIgnored(String mode, String... options) {
        for (String option : options) {
            if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
                spec.commandLine().getErr().println("warning: " + option + " has no effect with " + mode);
            }
        }
    }

    private ExitCode report(CheckedModels report) throws IOException {
        if (junit != null) {
            new JUnitReport(this::again).write(report, junit);
        }
        if (sarif != null) {
            SarifReport.write(report, sarif, this::again);
        }
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(JsonReport.text(report));
        } else {
            TextReport.repairs(tools(), report).filter(line -> verbose || !report.failures().isEmpty()).ifPresent(out::println);
            TextReport.lines(report, Terminal.width(spec), verbose).forEach(out::println);
            CoverageReport.lines(report).forEach(out::println);
            ModelDiagnostic.ofFailures(report.failures(), this::again, verbose).forEach(out::println);
        }
        out.flush();
        return ExitCode.of(report.verdict());
    }

    private List<Path> from() {
        if (!paths.isEmpty()) {
            return paths.stream().map(AlgorithmFolders::resolve).toList();
        }
        if (!Files.isDirectory(DEFAULT_PATH)) {
            throw new UnusableInputException("synod check", "no PATH, and no directory specs here",
                    "a manifest, a directory with manifests, or a module", "name one, or change to the project's directory");
        }
        return List.of(DEFAULT_PATH);
    }

    private TlaTools tools() {
        return ToolsSetting.usual(WorkFiles.cache()).tools(tools, Path.of("")).allowing(allow);
    }

    private CheckSettings settings(Path from) {
        atLeast("--workers", workers, distributed ? 0 : 1);
        atLeast("--cores", cores, 1);
        CheckSettings settings = new CheckSettings(tools(), library,
                deep, rerun, Optional.ofNullable(timeout).map(text -> Durations.positive("--time-limit", text)),
                workers == null || distributed ? OptionalInt.empty() : OptionalInt.of(workers), OptionalInt.empty(),
                cores == null ? Runtime.getRuntime().availableProcessors() : cores, WorkFiles.defaultFolder(from));
        return settings.with(runOptions());
    }

    private RunOptions runOptions() {
        RunOptions options = RunOptions.DEFAULTS.withDiskReserve(diskReserve << 20);
        if (memory != null) {
            options = options.withMemory(memory);
        }
        if (simulate != null) {
            options = options.withSearch(simulation());
        }
        if (coverage) {
            options = options.withCoverage();
        }
        if (graphs != null) {
            options = options.withGraphs(graphs);
        }
        if (checkpoint != null) {
            options = options.withCheckpoints(Durations.minutes("--checkpoint", checkpoint), resume);
        } else if (resume) {
            throw new UnusableInputException("--resume", "no --checkpoint", "the interval between further checkpoints",
                    "add --checkpoint TIME");
        }
        return distributed ? options.withDistribution(new Distribution(workers == null ? 2 : workers, host)) : options;
    }

    private Search.Simulation simulation() {
        return new Search.Simulation(simulate, depth == null ? Search.DEFAULT_DEPTH : depth, seed == null ? 1 : seed);
    }

    private static void atLeast(String option, Integer number, int least) {
        if (number != null && number < least) {
            throw new UnusableInputException(option, number.toString(), "a number, " + least + " or more",
                    "use a larger number");
        }
    }

    private CheckListener listener() {
        if (json) {
            return CheckListener.NONE;
        }
        if (Terminal.isInteractive()) {
            return new ProgressBarListener();
        }
        CheckListener lines = new ProgressLines(spec.commandLine().getErr()::println);
        return pin ? new SearchProgress(lines) : lines;
    }

    private String again(Model model) {
        StringBuilder command = new StringBuilder("synod check ").append(ModelFinder.arguments(model.base()));
        model.constants().forEach((name, value) -> command.append(" --constant ").append(Words.shell(name + "=" + value)));
        command.append(model.deep() ? " --deep --rerun" : " --rerun");
        if (workers != null) {
            command.append(" --workers ").append(workers);
        }
        if (timeout != null) {
            command.append(" --time-limit ").append(timeout);
        }
        if (simulate != null) {
            command.append(" --simulate ").append(simulate);
        }
        command.append(depth == null ? "" : " --depth " + depth).append(seed == null ? "" : " --seed " + seed);
        if (checkpoint != null) {
            command.append(" --checkpoint ").append(checkpoint).append(" --resume");
        }
        if (distributed) {
            command.append(" --distributed").append(host.equals(Distribution.LOOPBACK) ? "" : " --host " + Words.shell(host));
        }
        command.append(engine.equals("tlc") ? "" : " --engine " + engine);
        command.append(secondOpinion ? " --second-opinion" : "").append(strict ? " --strict" : "");
        if (tools != null) {
            command.append(" --tla2tools ").append(Words.shell(tools));
        }
        command.append(noDeadlock ? " --no-deadlock" : "").append(continuing ? " --continue" : "");
        invariants.forEach(formula -> command.append(" --invariant ").append(Words.shell(formula)));
        command.append(stack == null ? "" : " --stack " + stack).append(maxSetSize == null ? "" : " --max-set-size " + maxSetSize);
        command.append(tlcOptions.isEmpty() ? "" : " --tlc-options=" + Words.shell(tlcOptions));
        allow.forEach(effect -> command.append(" --allow ").append(effect));
        library.forEach(entry -> command.append(" --library ").append(shell(entry)));
        return command.toString();
    }

    private static String shell(Path path) {
        return Words.shell(Words.path(path));
    }
}
