package dev.synod.course.grade;

import dev.synod.check.report.JUnitXml;
import dev.synod.check.report.JUnitXml.TestCase;
import dev.synod.course.judge.Finding;
import dev.synod.course.judge.Guidance;
import dev.synod.course.judge.Schedules;
import dev.synod.course.lab.Criterion;
import dev.synod.course.lab.Handout;
import dev.synod.course.submission.RefusedSubmissionException;
import dev.synod.course.submission.Submission;
import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import dev.synod.trace.Printable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * A grade for people and for programs: lines for a terminal, the {@code results.json} that Gradescope reads, JUnit's XML, and a
 * page with the points and the failures.
 */
public final class GradeFiles {

    private static final ObjectMapper JSON = Json.MAPPER;

    private final Grade grade;

    /** Creates the files for a grade. */
    public GradeFiles(Grade grade) {
        this.grade = grade;
    }

    /** Returns the grade for a terminal, a line each. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(Printable.line(grade.submission()) + ": " + grade.total() + ", " + grade.lab().title());
        if (!grade.refused().isEmpty()) {
            if (!grade.notGraded()) {
                lines.add("  not judged");
            }
            grade.refused().forEach(reason -> lines.add("    " + reason));
            return lines;
        }
        grade.limited().ifPresent(why -> lines.add("  " + why));
        Set<String> printed = new HashSet<>();
        for (Mark mark : grade.marks()) {
            lines.add(String.format("  %3d of %3d  %s%s", mark.points(), mark.criterion().points(), mark.criterion().title(),
                    mark.decided() ? "" : " (unknown: needs a teacher's review)"));
            if (!mark.full() || mark.unconfirmed()) {
                mark.story().forEach(line -> lines.add("              " + line));
            } else {
                mark.limits().stream().filter(printed::add).forEach(line -> lines.add("              " + line));
            }
        }
        return lines;
    }

    /** Returns the grade as JSON, with the grader's reasons for a review. */
    public ObjectNode json(List<String> review) {
        ObjectNode root = json();
        review.forEach(root.putArray("review")::add);
        return root;
    }

    /** Returns the grade as {@code synod grade --json} prints it. */
    public ObjectNode json() {
        ObjectNode root = JSON.createObjectNode().put("lab", grade.lab().name()).put("submission", grade.submission())
                .put("points", ifGraded(grade.points())).put("maximum", grade.lab().points()).put("decided", grade.decided())
                .put("limited", grade.limited().isPresent()).put("graded", !grade.notGraded()).put("isolation", grade.isolation());
        grade.refused().forEach(root.putArray("refused")::add);
        ArrayNode criteria = root.putArray("criteria");
        for (Mark mark : grade.marks()) {
            Criterion criterion = mark.criterion();
            ObjectNode one = criteria.addObject().put("id", criterion.id()).put("title", criterion.title()).put("kind", criterion.kind())
                    .put("essential", criterion.essential()).put("points", ifGraded(mark.points())).put("maximum", criterion.points())
                    .put("decided", mark.decided()).put("unconfirmed", mark.unconfirmed());
            mark.story().forEach(one.putArray("feedback")::add);
        }
        return root;
    }

    private Integer ifGraded(int points) {
        return grade.notGraded() ? null : points;
    }

    /** Writes the run of each criterion that has one into a directory, and returns the commands that open them with a project. */
    public List<String> schedules(Path folder, String project) throws IOException {
        List<String> commands = new ArrayList<>();
        for (Mark mark : grade.marks()) {
            Schedules.write(folder, folder, mark.criterion(), mark.run(), project)
                    .ifPresent(command -> commands.add("  " + command));
        }
        return commands;
    }

    /** Returns the grade for the student who is at work: what to mend first, and a line for each criterion. */
    public List<String> guidance() {
        if (!grade.refused().isEmpty()) {
            return Stream.concat(Stream.of(Printable.line(grade.submission()) + ": not judged"),
                    grade.refused().stream().map(reason -> "  " + reason)).toList();
        }
        List<Guidance.Outcome> outcomes = grade.marks().stream()
                .map(mark -> new Guidance.Outcome(mark.full(), mark.part(), mark.story())).toList();
        Guidance guidance = new Guidance(grade.lab().parts().values(), outcomes);
        List<String> lines = new ArrayList<>();
        lines.add(Printable.line(grade.submission()) + ": " + grade.points() + " of " + grade.lab().points() + " points, " + grade.lab().title());
        grade.limited().ifPresent(why -> lines.add("  " + why));
        guidance.lines().forEach(line -> lines.add("  " + line));
        for (int i = 0; i < outcomes.size(); i++) {
            Mark mark = grade.marks().get(i);
            lines.add(String.format("  %3d of %3d  %s", mark.points(), mark.criterion().points(), mark.criterion().title()));
            (mark.unconfirmed() ? List.of(Finding.UNCONFIRMED) : guidance.behind(outcomes.get(i)))
                    .forEach(line -> lines.add("              " + line));
        }
        grade.marks().stream().filter(Mark::full).flatMap(mark -> mark.limits().stream()).distinct()
                .forEach(line -> lines.add("  " + line));
        if (grade.full()) {
            lines.add("  " + Handout.handingIn(grade.lab()));
        }
        return lines;
    }

    /**
     * Writes {@code results.json}, as Gradescope reads it. Students see the open criteria at once and the others when the grades are
     * published.
     *
     * @see <a href="https://gradescope-autograders.readthedocs.io/en/latest/specs/">Gradescope's specification</a>
     */
    public void gradescope(Path file) throws IOException {
        ObjectNode root = JSON.createObjectNode();
        root.put("score", grade.points());
        root.put("output", grade.refused().isEmpty() ? grade.lab().title() + grade.limited().map(why -> ": " + why).orElse("")
                : String.join("\n", grade.refused()));
        root.put("output_format", "text");
        root.put("visibility", "after_published");
        root.put("stdout_visibility", "hidden");
        ArrayNode tests = root.putArray("tests");
        if (grade.notGraded()) {
            // Gradescope requires a score, so the result says that this one is a placeholder.
            root.put("output", "Not graded: the score is a placeholder. Correct this and submit again, or ask your teacher.\n"
                    + String.join("\n", grade.refused()));
            root.put("visibility", "visible");
            root.putObject("extra_data").put("graded", false);
            tests.addObject().put("name", "Not graded").put("status", "failed").put("output", String.join("\n", grade.refused()));
        }
        for (Mark mark : grade.notGraded() ? List.<Mark>of() : grade.marks()) {
            ObjectNode test = tests.addObject();
            test.put("name", mark.criterion().title());
            test.put("score", mark.points());
            test.put("max_score", mark.criterion().points());
            test.put("status", mark.full() ? "passed" : "failed");
            test.put("visibility", mark.criterion().open() ? "visible" : "after_published");
            test.put("output", (mark.decided() ? "" : "Unknown: needs a teacher's review.\n")
                    + String.join("\n", mark.story()));
            test.put("output_format", "text");
        }
        OutputFile.writeString(OutputFile.requireNotSource(file), JSON.writerWithDefaultPrettyPrinter().writeValueAsString(root) + "\n");
    }

    /** Writes the grade as JUnit XML: a test for each criterion, which fails unless it has all points. */
    public void junit(Path file) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        List<TestCase> cases = grade.marks().stream().map(this::testCase).toList();
        OutputFile.writeString(OutputFile.requireNotSource(file), JUnitXml.text("synod." + grade.lab().name(), cases));
    }

    private TestCase testCase(Mark mark) {
        JUnitXml.Status shortfall = mark.decided() ? JUnitXml.Status.FAILURE : JUnitXml.Status.ERROR;
        String points = grade.notGraded() ? grade.total() : mark.points() + " of " + mark.criterion().points() + " points";
        return new TestCase(mark.criterion().title(), Duration.ZERO, mark.full() ? JUnitXml.Status.PASSED : shortfall, "", points,
                String.join("\n", mark.story()), "");
    }

    /**
     * Writes the page.
     *
     * @param specs the lab's specifications, which the run is shown with
     */
    public void page(Path file, Path specs) throws IOException {
        page(file, specs, Map.of());
    }

    /** Writes the page, with the code in the directory that was graded. */
    public void page(Path file, Path specs, Path submission) throws IOException {
        try {
            page(file, specs, Submission.read(submission, grade.lab()).files());
        } catch (RefusedSubmissionException unreadable) {
            page(file, specs);
        }
    }

    private void page(Path file, Path specs, Map<String, String> sources) throws IOException {
        OutputFile.writeString(OutputFile.requireNotSource(file), new GradePage(grade, sources).html(specs));
    }
}
