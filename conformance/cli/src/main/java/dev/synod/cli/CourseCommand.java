package dev.synod.cli;

import dev.synod.cli.options.BundledSpecs;
import dev.synod.cli.options.ClassPathOption;
import dev.synod.cli.options.JsonOption;
import dev.synod.cli.options.LabOptions;
import dev.synod.cli.options.SpecsOption;
import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.terminal.ExitCode;
import dev.synod.cli.terminal.UsageStory;
import dev.synod.course.export.CourseExport;
import dev.synod.course.grade.LabCheck;
import dev.synod.course.lab.Lab;
import dev.synod.course.lab.LabSkeleton;
import dev.synod.course.lab.Labs;
import dev.synod.course.lab.StudentProject;
import dev.synod.course.make.Draft;
import dev.synod.course.make.ImplementLab;
import dev.synod.course.make.ProveLab;
import dev.synod.course.make.SpecifyLab;
import dev.synod.course.make.Subject;
import dev.synod.files.NewFiles;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;

/** Assignments for courses. */
@Command(name = "course", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "List, start, make, check or export automatically graded labs.",
        subcommands = {CourseCommand.ListLabs.class, CourseCommand.New.class, CourseCommand.Make.class, CourseCommand.Author.class,
                 CourseCommand.Export.class})
final class CourseCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        throw UsageStory.noCommand(spec.commandLine());
    }

    /** Lists labs. */
    @Command(name = "list", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class, description = "List the labs.")
    static final class ListLabs implements Callable<Integer> {

        @Spec
        private CommandSpec spec;

        @Mixin
        private LabOptions options;

        @Option(names = "--json", description = "Print the list as JSON.")
        private boolean json;

        @Override
        public Integer call() {
            ArrayNode all = JsonNodeFactory.instance.arrayNode();
            try (Labs labs = options.labs()) {
                for (String name : labs.names()) {
                    Lab lab = labs.named(name);
                    all.addObject().put("name", name).put("points", lab.points()).put("title", lab.title());
                    if (!json) {
                        spec.commandLine().getOut().printf("%-20s %4d points  %s%n", name, lab.points(), lab.title());
                    }
                }
            }
            if (json) {
                spec.commandLine().getOut().println(all.toPrettyString());
            }
            spec.commandLine().getOut().flush();
            return ExitCode.AS_EXPECTED.status();
        }
    }

    /** Starts an assignment. */
    @Command(name = "new", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
            description = "Create a student's project: handout, starter code, specifications and a grading test.")
    static final class New implements Callable<Integer> {

        @Spec
        private CommandSpec spec;

        @Parameters(paramLabel = "LAB", description = "The lab's name; see synod course list.")
        private String name;

        @Option(names = "--out", paramLabel = "DIR", description = "The directory to create. Default: the lab's name")
        private Path out;

        @Mixin
        private LabOptions options;

        @Override
        public Integer call() throws IOException {
            Path folder = out == null ? Path.of(name) : out;
            try (Labs labs = options.labs(); NewFiles files = new NewFiles(List.of(folder))) {
                Lab lab = labs.named(name);
                StudentProject.write(lab, options.specs(lab), Starter.versions(), folder);
                ProjectRepository.provide(folder);
                files.keep();
            }
            PrintWriter stdout = spec.commandLine().getOut();
            stdout.println("Made " + Words.path(folder) + ".");
            ProjectRepository.advise(stdout);
            stdout.println("Next: cd " + Words.shell(Words.path(folder)) + ", read handout.html (or handout.md), and run mvn verify, or synod watch.");
            stdout.flush();
            return ExitCode.AS_EXPECTED.status();
        }
    }

    /** Makes an assignment of an algorithm. */
    @Command(name = "make", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
            description = "Generate a lab from a bundled algorithm or your own, with a handout to edit and a reference solution.")
    static final class Make implements Callable<Integer> {

        /** What students do. */
        enum Task {
            IMPLEMENT, SPECIFY, PROVE;

            @Override
            public String toString() {
                return name().toLowerCase(Locale.ROOT);
            }
        }

        @Spec
        private CommandSpec spec;

        @Parameters(paramLabel = "ALGORITHM", description = "The algorithm's name (see synod list), or a .tla or .cfg file.")
        private String name;

        @Option(names = {"--cfg", "--config"}, paramLabel = "FILE",
                description = "With a module M.tla: its configuration. Default: M.cfg or MCM.cfg")
        private Path cfg;

        @Option(names = "--task", required = true, paramLabel = "TASK", description = "What students do: ${COMPLETION-CANDIDATES}.")
        private Task task;

        @Option(names = "--actions", split = ",", paramLabel = "ACTION", description = "With implement: the actions to leave open. Default: all")
        private List<String> actions = new ArrayList<>();

        @Option(names = "--sources", paramLabel = "DIR",
                description = "With implement: a directory with the Java sources of your own algorithm. Repeatable. Default: src/main/java")
        private List<Path> sources = new ArrayList<>();

        @Option(names = "--observe", split = ",", paramLabel = "VARIABLE",
                description = "With specify: the variables that a student's mapping must give; by default all but history variables. With "
                        + "implement: the outputs by which safety is judged; by default those that the main properties read.")
        private List<String> observed = new ArrayList<>();

        @Option(names = "--out", paramLabel = "DIR", description = "The directory to create. Default: labs/ALGORITHM-TASK")
        private Path out;

        @Mixin
        private SpecsOption specs;

        @Mixin
        private ClassPathOption classPath;

        @Override
        public Integer call() throws IOException, InterruptedException {
            if (task != Task.IMPLEMENT && !(actions.isEmpty() && sources.isEmpty())) {
                throw new ParameterException(spec.commandLine(), "--actions and --sources need --task implement");
            } else if (task == Task.PROVE && !observed.isEmpty()) {
                throw new ParameterException(spec.commandLine(), "--observe needs --task specify or implement");
            }
            boolean isFile = name.endsWith(".tla") || name.endsWith(".cfg");
            if (isFile ? !specs.isDefault() : cfg != null) {
                throw new ParameterException(spec.commandLine(), "--cfg needs a module's file, and --specs an algorithm's name");
            }
            Subject subject = isFile ? Subject.ofFile(Path.of(name), cfg) : Subject.of(name, specs.folder(List.of(name)));
            Path folder = out == null ? Path.of("labs", subject.name() + "-" + task) : out;
            Draft.requireNew(folder);
            Draft draft = switch (task) {
                case IMPLEMENT -> ImplementLab.of(subject, actions, sources.isEmpty() ? List.of(Path.of("src", "main", "java")) : sources,
                        observed);
                case SPECIFY -> SpecifyLab.of(subject, observed);
                case PROVE -> ProveLab.of(subject);
            };
            draft.include(subject.specs());
            draft.write(folder);
            PrintWriter stdout = spec.commandLine().getOut();
            stdout.println("Made " + Words.path(folder) + ". Edit its handout.md, and the points in lab.json.");
            draft.warnings().forEach(warning -> stdout.println("Warning: " + warning));
            stdout.println("Next: synod course author " + Words.shell(Words.path(folder)) + ", which checks the lab.");
            stdout.flush();
            return ExitCode.AS_EXPECTED.status();
        }
    }

    /** Exports an assignment. */
    @Command(name = "export", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
            description = "Export a lab: a self-contained student project with a GitHub Actions workflow, and a Gradescope "
                    + "autograder.")
    static final class Export implements Callable<Integer> {

        @Spec
        private CommandSpec spec;

        @Parameters(paramLabel = "LAB", description = "The lab's name; see synod course list.")
        private String name;

        @Option(names = "--out", paramLabel = "DIR", description = "The directory to create. Default: LAB-export")
        private Path out;

        @Option(names = "--kit-url", paramLabel = "URL", description = "Keep Synod's jar out of the student project: it goes into the "
                + "directory kit, which you publish at this address.")
        private URI kitUrl;

        @Mixin
        private LabOptions options;

        @Override
        public Integer call() throws IOException {
            Path folder = out == null ? Path.of(name + "-export") : out;
            try (Labs labs = options.labs()) {
                Lab lab = LabOptions.graded(labs.named(name));
                CourseExport.write(lab, options.specs(lab), Starter.versions(),
                        BundledSpecs.program().orElse(Path.of("")), folder, Optional.ofNullable(kitUrl));
            }
            PrintWriter stdout = spec.commandLine().getOut();
            stdout.println("For students: " + Words.path(folder.resolve(CourseExport.STUDENT)));
            if (kitUrl != null) {
                stdout.println("To publish at " + kitUrl + ": " + Words.path(folder.resolve(CourseExport.KIT)));
            }
            stdout.println("For Gradescope only, because it contains the solution: " + Words.path(folder.resolve(CourseExport.GRADESCOPE)));
            stdout.flush();
            return ExitCode.AS_EXPECTED.status();
        }
    }

    /** Helps to write an assignment. */
    @Command(name = "author", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
            description = "Create a lab's skeleton, or check an existing lab: the reference and each wrong solution "
                    + "must get the expected points. Also makes and grades lazy solutions, such as each action doing nothing.")
    static final class Author implements Callable<Integer> {

        @Parameters(paramLabel = "DIR", description = "The lab's directory.")
        private Path folder;

        @Option(names = "--mutants", description = "Instead of the wrong solutions, grade automatic mutants of the reference's Java "
                + "code, and list those that lose no points.")
        private boolean mutants;

        @Mixin
        private LabOptions options;

        @Mixin
        private JsonOption json;

        @Override
        public Integer call() throws IOException, InterruptedException {
            PrintWriter stdout = json.text();
            if (!Files.exists(folder)) {
                LabSkeleton.write(folder);
                stdout.println("Made " + Words.path(folder) + ", a small lock service. Change it piece by piece, and check it with the same command.");
                json.result().put("created", Words.path(folder));
                return json.finish(ExitCode.AS_EXPECTED.status());
            }
            Lab lab = LabOptions.graded(Lab.read(folder));
            LabCheck check = mutants ? LabCheck.mutants(lab, options.specs(lab)) : LabCheck.of(lab, options.specs(lab));
            check.lines().forEach(stdout::println);
            json.result().put("lab", lab.name()).putPOJO("messages", check.lines());
            return json.finish((check.good() ? ExitCode.AS_EXPECTED : ExitCode.WRONG).status());
        }
    }
}
