package dev.synod.cli;

import dev.synod.cli.options.LabOptions;
import dev.synod.cli.options.SynodVersion;
import dev.synod.cli.terminal.ExitCode;
import dev.synod.course.grade.Course;
import dev.synod.course.grade.Grade;
import dev.synod.course.grade.GradeFiles;
import dev.synod.course.grade.Grader;
import dev.synod.course.judge.Schedules;
import dev.synod.course.lab.Lab;
import dev.synod.course.lab.Labs;
import dev.synod.course.make.ModelProperties;
import dev.synod.course.submission.Limits;
import dev.synod.course.submission.Sandbox;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Grades submissions. */
@Command(name = "grade", mixinStandardHelpOptions = true, versionProvider = SynodVersion.class,
        description = "Grade a submission, or all of a course's, and explain the points for each criterion. The code runs in "
        + "a process of its own, "
                + "and the same submission always gets the same points, unless a proof comes close to its time limit.",
        footer = {"", "Exit status 1 means that some points are missing, 3 that a criterion's result is unknown. With --all "
        + "it is 0, or 3 if "
                + "a submission's result is unknown. A submission that cannot be read or admitted is not graded, which gives 3."})
final class GradeCommand implements Callable<Integer> {

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "SUBMISSION",
            description = "A student's project, or a directory with the files to hand in; with --all a directory "
            + "of such directories.")
    private Path submission;

    @Option(names = "--lab", required = true, paramLabel = "LAB", description = "The lab's name.")
    private String name;

    @Option(names = "--all", description = "Grade each entry of SUBMISSION and write a table of points. Submissions already in the "
            + "table are skipped.")
    private boolean all;

    @Option(names = "--cores", paramLabel = "N",
            description = "With --all: how many submissions are graded at a time. Default: one for each core")
    private Integer workers;

    @Option(names = "--out", paramLabel = "DIR", defaultValue = "grades",
            description = "With --all: the directory for the table, points.csv, and for a page of each submission. Default: "
            + "${DEFAULT-VALUE}")
    private Path out;

    @Option(names = "--gradescope", paramLabel = "FILE", description = "Write results.json, as Gradescope reads it.")
    private Path gradescope;

    @Option(names = "--junit-file", paramLabel = "FILE", description = "Write JUnit XML.")
    private Path junit;

    @Option(names = "--html", paramLabel = "FILE", description = "Write an HTML page with the points, and each failure "
            + "beside the code.")
    private Path html;

    @Option(names = "--json", description = "Print the grade as JSON; with --all, the new grades and the state of the table.")
    private boolean json;

    @Mixin
    private LabOptions options;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!Files.isDirectory(submission)) {
            throw new UnusableInputException("SUBMISSION", submission + " (no such directory)",
                    "a student's project, or a directory of them with --all",
                    "name it");
        }
        try (Labs labs = options.labs()) {
            Lab lab = LabOptions.graded(labs.named(name));
            ModelProperties.warning(lab, options.specs(lab)).ifPresent(text -> spec.commandLine().getErr().println("warning: " + text));
            spec.commandLine().getErr().flush();
            return all ? gradeAll(lab) : gradeOne(lab);
        }
    }

    private int gradeOne(Lab lab) throws IOException, InterruptedException {
        try (Grader grader = Grader.of(lab, options.specs(lab), Limits.USUAL)) {
            Grade grade = grader.grade(submission);
            GradeFiles files = new GradeFiles(grade);
            PrintWriter stdout = spec.commandLine().getOut();
            List<String> schedules = files.schedules(Path.of(Schedules.FOLDER),
                    Words.shell(submission.toString()) + " --lab " + Words.shell(name) + options.arguments());
            if (json) {
                ObjectNode root = files.json(grader.review());
                schedules.stream().map(String::strip).forEach(root.putArray("commands")::add);
                stdout.println(root.toPrettyString());
            } else {
                files.lines().forEach(stdout::println);
                if (!schedules.isEmpty()) {
                    stdout.println("To step through the runs:");
                    schedules.forEach(stdout::println);
                }
                stdout.println("  run in " + grade.isolation());
            }
            stdout.flush();
            if (gradescope != null) {
                files.gradescope(gradescope);
            }
            if (junit != null) {
                files.junit(junit);
            }
            if (html != null) {
                files.page(html, grader.specs(), submission);
            }
            return (grade.full() ? ExitCode.AS_EXPECTED : grade.decided() ? ExitCode.WRONG : ExitCode.UNDECIDED).status();
        }
    }

    private static String remark(Grade grade, List<String> review) {
        if (!grade.refused().isEmpty()) {
            return "  " + grade.refused().get(0);
        } else if (!grade.decided()) {
            return "  unknown";
        }
        return review.isEmpty() ? "" : "  review: " + String.join(", ", review);
    }

    private int gradeAll(Lab lab) throws IOException, InterruptedException {
        Course course = new Course(lab, options.specs(lab), out);
        PrintWriter stdout = json ? new PrintWriter(Writer.nullWriter()) : spec.commandLine().getOut();
        ObjectNode root = JsonNodeFactory.instance.objectNode().put("table", course.table().toString());
        ArrayNode grades = root.putArray("grades");
        if (!Sandbox.hasBubblewrap()) {
            spec.commandLine().getErr().println("warning: bubblewrap (bwrap) is not installed or not allowed here, so the operating system"
                    + " does not keep submissions from files and the network. Install it, or grade in a disposable container.");
            spec.commandLine().getErr().flush();
        }
        int threads = workers == null ? Runtime.getRuntime().availableProcessors() : Math.max(1, workers);
        AtomicInteger graded = new AtomicInteger();
        course.gradeWithReviews(submission, threads, (grade, review) -> {
            graded.addAndGet(grade.notGraded() ? 0 : 1);
            grades.add(new GradeFiles(grade).json(review));
            String points = grade.notGraded() ? "not graded" : String.format("%4d of %d", grade.points(), lab.points());
            stdout.printf("%-30s %s%s%n", grade.submission(), points, remark(grade, review));
            stdout.flush();
        });
        stdout.println(Words.of(graded.get(), "submission") + " graded; the table is " + Words.path(course.table()));
        course.notes().forEach(note -> stdout.println("note: " + note));
        List<String> undecided = course.undecided();
        if (!undecided.isEmpty()) {
            stdout.println("unknown: " + String.join(", ", undecided) + "; delete their rows to grade them again");
        }
        List<String> notGraded = course.notGraded();
        if (!notGraded.isEmpty()) {
            stdout.println("not graded: " + String.join(", ", notGraded) + "; correct their files and run again, or enter their points");
        }
        List<String> outdated = course.outdated();
        if (!outdated.isEmpty()) {
            stdout.println("graded by an earlier version of the lab: " + String.join(", ", outdated)
                    + "; delete their rows to grade them again");
        }
        if (json) {
            undecided.forEach(root.putArray("undecided")::add);
            notGraded.forEach(root.putArray("notGraded")::add);
            course.notes().forEach(root.putArray("notes")::add);
            outdated.forEach(root.putArray("outdated")::add);
            spec.commandLine().getOut().println(root.toPrettyString());
        }
        spec.commandLine().getOut().flush();
        return (undecided.isEmpty() && notGraded.isEmpty() ? ExitCode.AS_EXPECTED : ExitCode.UNDECIDED).status();
    }
}
