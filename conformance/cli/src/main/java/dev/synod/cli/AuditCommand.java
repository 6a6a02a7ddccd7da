package dev.synod.cli;

import dev.synod.audit.Audit;
import dev.synod.audit.Audits;
import dev.synod.audit.Standing;
import dev.synod.check.CheckSettings;
import dev.synod.check.WorkFiles;
import dev.synod.check.inventory.Inventory;
import dev.synod.check.report.ProgressLines;
import dev.synod.cli.options.ClassPathOption;
import dev.synod.cli.options.JsonOption;
import dev.synod.cli.options.NamedAlgorithms;
import dev.synod.cli.options.SpecsOption;
import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.options.TracesOption;
import dev.synod.cli.terminal.ExitCode;
import dev.synod.explore.Mutants;
import dev.synod.replay.Replayer;
import dev.synod.replay.report.TraceText;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Mutant;
import dev.synod.spec.finding.NearestNames;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Examines algorithms from end to end. */
@Command(name = "audit", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "Audit algorithms: check their models, runs, steps, progress and proofs.")
final class AuditCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "ALGORITHM", arity = "0..*", description = "Algorithms, or specifications without a machine; "
            + "default: all.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--schedules", paramLabel = "N", defaultValue = "1000",
            description = "How many simulated schedules. Default: ${DEFAULT-VALUE}")
    private int schedules;

    @Option(names = "--seed", paramLabel = "S", defaultValue = "1",
            description = "The seed of the first schedule; later schedules count up from it. Default: ${DEFAULT-VALUE}")
    private long seed;

    @Option(names = "--steps", paramLabel = "N", defaultValue = "500",
            description = "The maximum number of steps per schedule. Default: ${DEFAULT-VALUE}")
    private long steps;

    @Option(names = "--explore", description = "Also explore each algorithm's models: the code must reach the same states as the "
            + "specification, and as many as are pinned. Slow.")
    private boolean explore;

    @Option(names = "--mutant", paramLabel = "NAME", description = "Only check that these mutants are rejected for their stated "
            + "reasons.")
    private List<String> mutants = new ArrayList<>();

    @Mixin
    private SpecsOption specs;

    @Option(names = "--library", paramLabel = "DIR|JAR",
            description = "A directory or jar with more modules and their Java operator overrides. Repeatable.")
    private List<Path> library = new ArrayList<>();

    @Mixin
    private ClassPathOption classPath;

    @Mixin
    private TracesOption traces;

    @Option(names = "--counterexamples", paramLabel = "DIR", defaultValue = "failures",
            description = "The directory for traces that violate the specification. Default: ${DEFAULT-VALUE}")
    private Path failures;

    @Mixin
    private JsonOption json;

    @Override
    public Integer call() throws InterruptedException {
        if (schedules < 1) {
            throw new UnusableInputException("--schedules", Integer.toString(schedules), "a number, 1 or more",
                    "use a larger number");
        }
        PrintWriter out = json.text();
        if (!mutants.isEmpty()) {
            return json.finish(tryMutants(out).status());
        }
        PrintWriter err = spec.commandLine().getErr();
        CheckSettings settings = CheckSettings.defaults(WorkFiles.defaultFolder(specs.folder(names))).withLibrary(library);
        Audit audit = new Audit(specs.folder(names), traces.folder(specs.folder(names)), settings, failures)
                .explored(explore).extent(Audit.Extent.FULL);
        List<Standing> standings = new ArrayList<>();
        List<String> specifications = new ArrayList<>(audit.withoutMachine());
        requireKnown(specifications);
        List<String> machines = new ArrayList<>(names);
        if (!names.isEmpty()) {
            specifications.retainAll(names);
            machines.removeAll(specifications);
        }
        Audits audits = new Audits(audit, new ProgressLines(err::println));
        audits.whileWaiting(line -> {
            err.println(line);
            err.flush();
        });
        if (names.isEmpty() || !machines.isEmpty()) {
            for (AlgorithmProvider<?, ?> algorithm : algorithms(machines)) {
                audits.add(algorithm, schedules, seed, steps, line -> {
                    err.println(line);
                    err.flush();
                });
            }
        }
        specifications.forEach(audits::add);
        json.result().put("seed", seed).putArray("algorithms");
        audits.run(settings.cores(), report -> standings.add(tell(out, report)));
        if (!standings.contains(Standing.WRONG)) {
            audit.omissions().ifPresent(out::println);
            if (names.isEmpty()) {
                List<Path> unaudited = audit.unauditedConfigurations();
                Inventory.warnings(specs.folder(names), unaudited::contains).forEach(warning -> out.println("warning: " + warning));
                unaudited.forEach(config -> out.println("Not run: " + Words.path(config)
                        + ", which belongs to no algorithm or manifest (synod check " + Words.shell(config) + ")"));
            }
            out.flush();
        }
        return json.finish((standings.contains(Standing.WRONG) ? ExitCode.WRONG
                : standings.contains(Standing.UNDECIDED) || standings.isEmpty() ? ExitCode.UNDECIDED
                : ExitCode.AS_EXPECTED).status());
    }

    private void requireKnown(List<String> specifications) {
        List<String> known = new ArrayList<>(specifications);
        Algorithms.all().forEach(algorithm -> known.add(algorithm.name()));
        for (String name : names) {
            if (!known.contains(name)) {
                throw new UnusableInputException("synod audit", "Unknown algorithm \"" + name + "\"",
                        NearestNames.oneOf(name, known), "see synod list");
            }
        }
    }

    private ExitCode tryMutants(PrintWriter out) {
        if (names.size() != 1) {
            throw new UnusableInputException("--mutant", names.isEmpty() ? "no algorithm" : names.size() + " algorithms",
                    "the algorithm that has this mutant", "name it: synod audit ALGORITHM --mutant NAME");
        }
        String algorithm = NamedAlgorithms.one("synod audit", names.get(0)).name();
        List<Mutant> chosen = new ArrayList<>();
        for (String name : mutants) {
            try {
                chosen.add(Mutants.named(algorithm, name));
            } catch (IllegalArgumentException e) {
                throw new UnusableInputException("--mutant", e.getMessage(), "the name of a mutant", "see synod list --json");
            }
        }
        boolean good = true;
        for (Mutant mutant : chosen) {
            Mutants.Outcome outcome;
            try (Replayer replayer = Replayer.of(new SpecFolders(List.of(specs.folder(names))).withLibrary(library))) {
                outcome = Mutants.check(mutant, replayer);
                outcome.rejected().stream().findFirst().ifPresent(failure -> TraceText.of(failure.result(),
                        "synod run " + algorithm + " --mutant " + mutant.name() + " " + failure.schedule().arguments() + " --out FILE",
                        false).forEach(out::println));
            }
            good &= outcome.killed();
            json.result().withArray("mutants").addObject().put("name", mutant.name()).put("killed", outcome.killed())
                    .put("rejectedSchedules", outcome.rejected().size()).put("reason", outcome.reason());
            out.println("mutant " + mutant.name() + ": " + (outcome.killed()
                    ? "ok: rejected in " + outcome.rejected().size() + " schedules, each time for its reason"
                    : "FAILED: " + outcome.reason()));
            out.flush();
        }
        return good ? ExitCode.AS_EXPECTED : ExitCode.WRONG;
    }

    private Standing tell(PrintWriter out, Audit.Report report) {
        json.result().withArray("algorithms").add(ResultJson.of(report));
        report.stories().forEach(out::println);
        Audit.table(report).forEach(out::println);
        out.flush();
        return report.standing();
    }

    /** Without names, a project that has none of the bundled specifications is audited without the bundled algorithms. */
    private List<AlgorithmProvider<?, ?>> algorithms(List<String> machines) {
        List<AlgorithmProvider<?, ?>> all = NamedAlgorithms.allOf("synod audit", machines);
        SpecFolders folders = new SpecFolders(List.of(specs.folder(names)));
        List<AlgorithmProvider<?, ?>> bundled = all.stream()
                .filter(algorithm -> algorithm.getClass().getClassLoader() == AuditCommand.class.getClassLoader()).toList();
        if (names.isEmpty() && specs.isDefault() && bundled.stream().allMatch(algorithm -> folders.find(algorithm.spec()).isEmpty())) {
            return all.stream().filter(algorithm -> !bundled.contains(algorithm)).toList();
        }
        return all;
    }
}
