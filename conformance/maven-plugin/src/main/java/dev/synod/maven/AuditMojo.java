package dev.synod.maven;

import dev.synod.audit.Audit;
import dev.synod.audit.Audits;
import dev.synod.audit.Costs;
import dev.synod.audit.Standing;
import dev.synod.check.CheckSettings;
import dev.synod.check.RunOptions;
import dev.synod.check.inventory.Inventory;
import dev.synod.check.report.ProgressLines;
import dev.synod.files.OutputFile;
import dev.synod.prove.run.ProofFiles;
import dev.synod.replay.run.OptionNames;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.spec.classpath.ClassPathSpecs;
import dev.synod.spec.finding.NearestNames;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.descriptor.PluginDescriptor;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.eclipse.aether.RepositorySystem;

/**
 * Audits algorithms, and fails the build if a check fails or is undecided. Called by hand or with {@code synod.algorithm}, it runs every
 * check up to the proofs. Otherwise it leaves out the proofs, and with {@code synod.quick} all but models, simulated schedules,
 * mutants and recorded traces. Its summary names what it has left out. The algorithms are those among the plugin's dependencies or, if
 * there are none, those on the project's test class path.
 */
@Mojo(name = "audit", defaultPhase = LifecyclePhase.VERIFY, requiresDependencyResolution = ResolutionScope.TEST, threadSafe = true)
public final class AuditMojo extends AbstractMojo {

    private static final int MANY_SCHEDULES = 1000;
    private static final int FEW_SCHEDULES = 200;
    private static final long MANY_STEPS = 500;
    private static final long FEW_STEPS = 200;

    /** The names of the algorithms, or of specifications without a machine, separated by commas. If not set: all. */
    @Parameter(property = "synod.algorithm")
    private String algorithm;

    /** The directory of specifications. */
    @Parameter(property = "synod.specs", defaultValue = "${project.basedir}/specs", required = true)
    private File specs;

    /** The directory of recorded traces. */
    @Parameter(property = "synod.traces", defaultValue = "${project.basedir}/traces", required = true)
    private File traces;

    /** Directories and jars with more modules and their Java overrides, separated as on a class path. None, if not set. */
    @Parameter(property = "synod.libraryPath")
    private String libraryPath;

    @Inject
    private ProjectDependenciesResolver dependencies;

    /** How many simulated schedules of each algorithm. If not set: 1000, or 200 where the build skips its tests. */
    @Parameter(property = "synod.schedules")
    private Integer schedules;

    /**
     * Whether the build skips its tests. The audit is shorter then: one evaluator judges the recorded traces, and TLC does not count
     * the states of the explorer's model.
     */
    @Parameter(property = "skipTests", defaultValue = "false")
    private boolean skipTests;

    /** Whether to run the shorter audit, which also leaves out the models that are meant to fail. If not set: as {@code skipTests}. */
    @Parameter(property = "synod.quick")
    private Boolean quick;

    /** Whether TLC checks only the main model of each specification. One that names none gets all its quick models. */
    @Parameter(property = "synod.oneModel", defaultValue = "false")
    private boolean oneModel;

    /** The seed of the first schedule; later schedules count up from it. */
    @Parameter(property = "synod.seed", defaultValue = "1")
    private long seed;

    /** The usual maximum number of steps per schedule. If not set: 500, or 200 if the build skips its tests. */
    @Parameter(property = "synod.steps")
    private Long steps;

    /** Whether to also explore each algorithm's small model, which is slow. */
    @Parameter(property = "synod.explore", defaultValue = "false")
    private boolean explore;

    /** Whether to leave out the proofs. */
    @Parameter(property = "synod.prove.skip", defaultValue = "false")
    private boolean skipProve;

    /** Whether to skip this goal. */
    @Parameter(property = "synod.skip", defaultValue = "false")
    private boolean skip;

    /** The directory for TLC's recorded results and logs; that of the goal check, so that no model is run twice. */
    @Parameter(property = "synod.work", defaultValue = "${project.build.directory}/synod", required = true)
    private File work;

    /** The directory for traces that violate the specification. */
    @Parameter(property = "synod.failures", defaultValue = "${project.build.directory}/failures", required = true)
    private File failures;

    /**
     * Whether to print one line for each algorithm that passes instead of its table. The tables are in {@code audit.txt} in the work
     * directory.
     */
    @Parameter(property = "synod.brief", defaultValue = "false")
    private boolean brief;

    @Parameter(defaultValue = "${project}", readonly = true, required = true)
    private MavenProject project;

    @Parameter(defaultValue = "${session}", readonly = true, required = true)
    private MavenSession session;

    @Parameter(defaultValue = "${mojoExecution}", readonly = true, required = true)
    private MojoExecution execution;

    @Parameter(defaultValue = "${plugin}", readonly = true)
    private PluginDescriptor plugin;

    @Inject
    private RepositorySystem repositories;

    /** Creates the goal; Maven fills in the parameters. */
    public AuditMojo() {
    }

    @Override
    public Log getLog() {
        return new GoalLog(super.getLog());
    }

    @Override
    public void execute() throws MojoExecutionException, MojoFailureException {
        Reactor reactor = new Reactor(session, project, execution);
        GoalProgress progress = new GoalProgress(reactor);
        boolean named = !specs.toPath().normalize().equals(reactor.home().resolve("specs")) || reactor.configures(project, "specs");
        if (skip) {
            getLog().info("Nothing is audited: synod.skip is set.");
            progress.found(GoalProgress.ANYTHING);
        } else if (named || specs.exists() || reactor.isBoundHereOnly()) {
            try {
                ProjectClasses classes = Algorithms.all().isEmpty() ? new ProjectClasses(project) : null;
                try (classes) {
                    auditOnce(reactor, progress);
                }
            } catch (NothingToDo e) {
                getLog().info("synod:audit has nothing to do in this module: " + e.getMessage() + ".");
            } catch (UnusableInputException | IOException e) {
                throw new MojoExecutionException(OptionNames.MAVEN.in(e.getMessage()));
            }
        } else {
            getLog().info("synod:audit has nothing to do in this module: it has no directory specs.");
            if (reactor.isByHand() && hasOwnAlgorithms()) {
                progress.missing(GoalProgress.ANYTHING, noSpecifications());
            } else if (reactor.isWhole() || reactor.isTyped("algorithm")) {
                progress.missing(GoalProgress.ANYTHING, new UnusableInputException(specs.toString(), "no such directory",
                        "the directory of specifications", "name it in <specs>"));
            }
        }
        progress.finish(getLog());
    }

    private UnusableInputException noSpecifications() {
        return new UnusableInputException(specs.toString(), "no such directory", "the specifications of this module's algorithms",
                "name it in <specs>; in a clone of Synod, add -Dsynod.algorithm=NAME");
    }

    private boolean hasOwnAlgorithms() {
        return new File(project.getBuild().getOutputDirectory(), "META-INF/services/" + AlgorithmProvider.class.getName()).isFile();
    }

    private void auditOnce(Reactor reactor, GoalProgress progress) throws IOException, MojoExecutionException, MojoFailureException {
        List<String> names = Algorithms.all().stream().map(AlgorithmProvider::name).toList();
        if (names.isEmpty()) {
            UnusableInputException none = new UnusableInputException("synod:audit", "no algorithm to audit",
                    "one among the project's classes or the plugin's <dependencies>", "compile first: put test-compile before the goal");
            throw reactor.isByHand() ? inputs(reactor).required("algorithm", none) : none;
        }
        if (!specs.exists()) {
            throw noSpecifications();
        }
        Optional<UnusableInputException> stale = StaleClasses.find(reactor, work.toPath());
        if (stale.isPresent() && (reactor.isByHand() || reactor.isTyped("algorithm"))) {
            throw stale.get();
        }
        stale.ifPresent(error -> getLog().warn(error.getMessage()));
        Optional<String> other = progress.claim(specs.toPath().normalize() + " " + traces.toPath().normalize() + names);
        if (other.isPresent()) {
            getLog().info("The audit is left to " + other.get() + ".");
        } else {
            BuildTurn turn = new BuildTurn(session);
            turn.take(getLog());
            try {
                audit(reactor);
            } finally {
                turn.end();
            }
        }
        progress.found(GoalProgress.ANYTHING);
    }

    /** Returns the names that the parameter selects among the algorithms and the specifications without one. */
    private List<String> selected(Reactor reactor, List<String> withoutMachine) {
        List<String> known = Stream.concat(Algorithms.all().stream().map(AlgorithmProvider::name), withoutMachine.stream()).toList();
        List<String> wanted = algorithm == null ? List.of() : Stream.of(algorithm.split(",", -1)).map(String::strip).toList();
        return inputs(reactor).select("algorithm", wanted, known, name -> {
            if (!known.contains(name)) {
                throw new UnusableInputException("synod.algorithm", "the unknown name \"" + name + "\"",
                        NearestNames.oneOf(name, known), "correct the name");
            }
            return List.of(name);
        });
    }

    private GoalInputs inputs(Reactor reactor) {
        return new GoalInputs(reactor, () -> ProjectClassPath.of(reactor, dependencies, getLog()), getLog());
    }

    private Audit.Extent extent(Reactor reactor, boolean shorter) throws IOException {
        boolean asked = algorithm != null || reactor.isByHand();
        if (!asked || skipProve) {
            return shorter && !asked ? Audit.Extent.BASIC : Audit.Extent.WITHOUT_PROOFS;
        }
        if (!Z3Download.isPresent() && hasProof()) {
            try {
                Z3Download.add(plugin, repositories, session.getRepositorySession(), project.getRemotePluginRepositories());
            } catch (UnusableInputException e) {
                // The other checks still run, and the proofs are unknown.
                getLog().warn(e.getMessage());
            }
        }
        return Audit.Extent.FULL;
    }

    private boolean hasProof() throws IOException {
        List<Path> library = library();
        for (Path module : ModelFinder.modulesBelow(specs.toPath(), path -> false)) {
            if (ProofFiles.provesOwnTheorems(module, library)) {
                return true;
            }
        }
        return false;
    }

    private void audit(Reactor reactor) throws IOException, MojoExecutionException, MojoFailureException {
        if (schedules != null && schedules < 1) {
            throw new MojoExecutionException("synod.schedules is " + schedules + ", expected a number, 1 or more.");
        }
        boolean shorter = quick == null ? skipTests : quick;
        int count = schedules != null ? schedules : shorter ? FEW_SCHEDULES : MANY_SCHEDULES;
        long length = steps != null ? steps : shorter ? FEW_STEPS : MANY_STEPS;
        if (schedules == null && shorter && !brief) {
            getLog().info(FEW_SCHEDULES + " schedules of each algorithm, shorter ones; " + MANY_SCHEDULES
                    + (quick == null ? " in a build with its tests" : " without synod.quick"));
        }
        CheckSettings settings = CheckSettings.defaults(work.toPath());
        if (shorter) {
            settings = settings.with(RunOptions.DEFAULTS.withoutFailing(quick == null ? CheckMojo.TESTS : "synod.quick is set"));
        }
        List<Audit.Report> reports = new ArrayList<>();
        Consumer<String> progress = brief ? getLog()::debug : getLog()::info;
        Audit audit = new Audit(specs.toPath(), traces.toPath(), settings.withLibrary(library()), failures.toPath())
                .explored(explore).brief(shorter).oneModel(oneModel).extent(extent(reactor, shorter));
        try {
            Audits audits = new Audits(audit, new ProgressLines(progress));
            audits.whileWaiting(getLog()::info);
            List<String> withoutMachine = audit.withoutMachine();
            List<String> selected = selected(reactor, withoutMachine);
            Algorithms.all().stream().filter(provider -> selected.contains(provider.name()))
                    .forEach(provider -> audits.add(provider, count, seed, length, progress));
            withoutMachine.stream().filter(selected::contains).forEach(audits::add);
            audits.run(settings.cores(), report -> {
                reports.add(report);
                log(audit, report);
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MojoExecutionException("interrupted");
        }
        tellCosts(progress);
        List<Audit.Report> failed = reports.stream().filter(report -> report.standing() != Standing.GOOD).toList();
        for (Audit.Report report : failed) {
            report.stories().forEach(getLog()::error);
            Audit.table(report).forEach(progress);
        }
        summarize(audit, reports);
        if (!reactor.isTyped("algorithm")) {
            List<Path> unaudited = audit.unauditedConfigurations();
            Inventory.warnings(specs.toPath(), file -> unaudited.contains(file) || reactor.bindsCheckFor(file))
                    .forEach(warning -> getLog().warn(warning.toString()));
            unaudited.stream().filter(config -> !reactor.bindsCheckFor(config))
                    .forEach(config -> getLog().warn(Words.path(config) + " is not checked by the audit, because it belongs to no"
                            + " algorithm or manifest. Add <goal>check</goal> beside <goal>audit</goal> in the POM."));
        }
        if (!failed.isEmpty()) {
            throw new MojoFailureException(AuditSummary.failures(failed));
        }
    }

    /** Logs the algorithms that take more than their share of the build's time, which fails no build. */
    private void tellCosts(Consumer<String> table) throws MojoExecutionException {
        try {
            Costs costs = new Costs(work.toPath());
            List<Costs.Share> shares = costs.shares();
            costs.write(shares);
            Costs.table(shares).forEach(table);
            Costs.over(skipTests ? shares : shares.stream().map(Costs.Share::ofTests).toList()).forEach(brief ? table : getLog()::warn);
        } catch (IOException e) {
            throw new MojoExecutionException(work + ": " + e.getMessage(), e);
        }
    }

    private void summarize(Audit audit, List<Audit.Report> reports) throws MojoExecutionException {
        try {
            Path tables = OutputFile.writeString(work.toPath().resolve("audit.txt").normalize(), reports.stream()
                    .map(report -> String.join("\n", Audit.table(report)) + "\n").collect(Collectors.joining("\n")));
            if (reports.stream().noneMatch(report -> report.standing() == Standing.WRONG)) {
                audit.omissions().ifPresent(omissions -> AuditSummary.wrapped("", omissions, 2).forEach(getLog()::info));
            }
            getLog().info("Details: " + Words.path(tables));
            AuditSummary.kinds(reports, audit.withoutMachine()).ifPresent(getLog()::info);
            getLog().info(AuditSummary.total(audit, reports));
        } catch (IOException e) {
            throw new MojoExecutionException(e.getMessage(), e);
        }
    }

    /** A failure gets one line for now. Its explanation follows all other output, where the reader looks first. */
    private void log(Audit audit, Audit.Report report) {
        boolean good = report.standing() == Standing.GOOD;
        if (good) {
            report.stories().forEach(getLog()::warn);
        }
        (good && !brief ? Audit.table(report) : AuditSummary.lines(report.algorithm(), audit.verdictLine(report))).forEach(getLog()::info);
    }

    /** Returns the named library, and the modules of the class path if a specification needs them. */
    private List<Path> library() {
        Reactor reactor = new Reactor(session, project, execution);
        ClassPathSpecs classPath = ProjectClassPath.of(reactor, dependencies, getLog());
        return classPath.library(new GoalInputs(reactor, () -> classPath, getLog()).library(libraryPath),
                specs.isDirectory() ? ModelFinder.modulesBelow(specs.toPath(), path -> false) : List.of());
    }
}
