package dev.synod.maven;

import dev.synod.explore.audit.Audit;
import dev.synod.explore.audit.Audits;
import dev.synod.explore.audit.Costs;
import dev.synod.files.OutputFile;
import dev.synod.replay.run.OptionNames;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.Words;
import dev.synod.tlc.check.CheckSettings;
import dev.synod.tlc.check.RunOptions;
import dev.synod.tlc.classpath.ClassPathSpecs;
import dev.synod.tlc.manifest.ModelFinder;
import dev.synod.tlc.report.ProgressLines;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.inject.Inject;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.AbstractMojo;
import org.apache.maven.plugin.MojoExecution;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.Log;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectDependenciesResolver;

/**
 * Audits every algorithm among the plugin's dependencies and fails the build if a check fails. TLC checks the models, simulated
 * schedules are validated, mutants must be rejected, and recorded traces must get their recorded verdicts. For a specification
 * without a machine, only models and recorded traces are checked.
 */
@Mojo(name = "audit", defaultPhase = LifecyclePhase.VERIFY, threadSafe = true)
public final class AuditMojo extends AbstractMojo {

    private static final int MANY_SCHEDULES = 1000;
    private static final int FEW_SCHEDULES = 200;
    private static final long MANY_STEPS = 500;
    private static final long FEW_STEPS = 200;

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

    /** Whether TLC checks one small model of each specification instead of all. */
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
            Optional<String> other = progress.claim(specs.toPath().normalize() + " " + traces.toPath().normalize()
                    + Algorithms.all().stream().map(AlgorithmProvider::name).toList());
            if (other.isPresent()) {
                getLog().info("The audit is left to " + other.get() + ".");
            } else {
                audit();
            }
            progress.found(GoalProgress.ANYTHING);
        } else {
            getLog().info("synod:audit has nothing to do in this module: it has no directory specs.");
            if (reactor.isWhole()) {
                progress.missing(GoalProgress.ANYTHING, new UnusableInputException(specs.toString(), "no such directory",
                        "the directory of specifications", "name it in <specs>"));
            }
        }
        progress.finish();
    }

    private void audit() throws MojoExecutionException, MojoFailureException {
        List<AlgorithmProvider<?, ?>> algorithms = Algorithms.all();
        if (algorithms.isEmpty()) {
            throw new MojoExecutionException("There is no algorithm to audit: none of the plugin's dependencies provides "
                    + "one. Add the artifact with the algorithms to the plugin's <dependencies>.");
        }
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
        List<String> bad = new ArrayList<>();
        List<Audit.Report> reports = new ArrayList<>();
        Consumer<String> progress = brief ? getLog()::debug : getLog()::info;
        try {
            Audit audit = new Audit(specs.toPath(), traces.toPath(), settings.withLibrary(library()), failures.toPath())
                    .explored(explore).brief(shorter).oneModel(oneModel);
            Audits audits = new Audits(audit, new ProgressLines(progress));
            for (AlgorithmProvider<?, ?> algorithm : algorithms) {
                audits.add(algorithm, count, seed, length, progress);
            }
            audit.withoutMachine().forEach(audits::add);
            audits.run(settings.cores(), report -> {
                reports.add(report);
                tell(report, bad);
            });
        } catch (UnusableInputException e) {
            throw new MojoExecutionException(OptionNames.MAVEN.in(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new MojoExecutionException("interrupted");
        }
        tellCosts(progress);
        summarize(reports);
        if (!bad.isEmpty()) {
            throw new MojoFailureException(String.join(", ", bad) + ": checks failed; see above for what went wrong.");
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

    private void summarize(List<Audit.Report> reports) throws MojoExecutionException {
        try {
            Path tables = OutputFile.writeString(work.toPath().resolve("audit.txt").normalize(), reports.stream()
                    .map(report -> String.join("\n", Audit.table(report)) + "\n").collect(Collectors.joining("\n")));
            getLog().info(AuditSummary.total(reports) + "; details: " + Words.path(tables));
        } catch (IOException e) {
            throw new MojoExecutionException(e.getMessage(), e);
        }
    }

    private void tell(Audit.Report report, List<String> bad) {
        report.stories().forEach(report.standing() == Audit.Standing.GOOD ? getLog()::warn : getLog()::error);
        (brief && report.standing() == Audit.Standing.GOOD ? List.of(AuditSummary.line(report)) : Audit.table(report))
                .forEach(getLog()::info);
        if (report.standing() != Audit.Standing.GOOD) {
            bad.add(report.algorithm());
        }
    }

    /** Returns the named library, and the modules of the class path if a specification needs them. */
    private List<Path> library() {
        Reactor reactor = new Reactor(session, project, execution);
        ClassPathSpecs classPath = ProjectClassPath.of(reactor, dependencies, getLog());
        return classPath.library(new GoalInputs(reactor, () -> classPath, getLog()).library(libraryPath),
                specs.isDirectory() ? ModelFinder.modulesBelow(specs.toPath(), path -> false) : List.of());
    }
}
