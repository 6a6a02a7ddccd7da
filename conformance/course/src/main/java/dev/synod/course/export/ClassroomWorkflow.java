package dev.synod.course.export;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.synod.course.OpenCriterion;
import dev.synod.course.lab.Criterion;
import dev.synod.course.lab.Lab;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** The GitHub Actions workflow that reports a lab's open criteria to GitHub Classroom. */
@NullMarked
final class ClassroomWorkflow {

    /** Where GitHub Classroom looks for it. */
    static final String FILE = ".github/workflows/classroom.yml";

    private static final String START = """
            name: Autograding Tests
            "on":
              - push
              - repository_dispatch
              - workflow_dispatch
            permissions:
              checks: write
              actions: read
              contents: read
            jobs:
              run-autograding-tests:
                runs-on: ubuntu-latest
                if: github.actor != 'github-classroom[bot]'
                steps:
                  - uses: actions/checkout@v4
                  - uses: actions/setup-java@v4
                    with:
                      distribution: temurin
                      java-version: "17"
                      cache: maven
            """;
    private static final int STEP_INDENT = 6;

    private ClassroomWorkflow() {
    }

    static String of(Lab lab) {
        StringBuilder steps = new StringBuilder();
        StringBuilder results = new StringBuilder();
        List<String> runners = new ArrayList<>();
        for (Criterion criterion : lab.open().criteria()) {
            // A lab's own ids need not be valid in a workflow or a shell.
            int number = runners.size() + 1;
            String id = "criterion-" + number;
            runners.add(id);
            String title = TextNode.valueOf(criterion.title().replace("${{", "$ {{")).toString();
            steps.append(String.format(Locale.ROOT, """
                    - name: %1$s
                      id: %2$s
                      uses: classroom-resources/autograding-command-grader@v1
                      with:
                        test-name: %1$s
                        command: mvn --batch-mode --quiet test -D%3$s=%4$d
                        timeout: 10
                        max-score: %5$d
                    """, title, id, OpenCriterion.ONLY, number, criterion.points()));
            results.append("    " + id.toUpperCase(Locale.ROOT) + "_RESULTS: \"${{steps." + id + ".outputs.result}}\"\n");
        }
        steps.append(runners.isEmpty() ? "- run: mvn --batch-mode --quiet compile\n" : String.format(Locale.ROOT, """
                - name: Autograding Reporter
                  uses: classroom-resources/autograding-grading-reporter@v1
                  env:
                %s  with:
                    runners: %s
                """, results, String.join(",", runners)));
        return START + steps.toString().indent(STEP_INDENT);
    }
}
