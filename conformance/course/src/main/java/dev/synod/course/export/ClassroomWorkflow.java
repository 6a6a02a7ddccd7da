package dev.synod.course.export;

import dev.synod.course.OpenCriterion;
import dev.synod.course.lab.Criterion;
import dev.synod.course.lab.Lab;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.node.StringNode;

/** The GitHub Actions workflow that checks a lab's open criteria, a step for each. It needs no grading service. */
@NullMarked
final class ClassroomWorkflow {
    static final String FILE = ".github/workflows/classroom.yml";

    /** The image has Maven 3.10, which ubuntu-latest lacks. */
    private static final String START = """
            name: Autograding Tests
            "on":
              - push
              - workflow_dispatch
            permissions:
              contents: read
            jobs:
              run-autograding-tests:
                runs-on: ubuntu-24.04
                steps:
                  - uses: actions/checkout@v7
                  - uses: actions/setup-java@v6
                    with:
                      distribution: temurin
                      java-version: "25"
                      cache: maven
                  - run: mvn --batch-mode --quiet compile
            """;
    private static final int STEP_INDENT = 6;

    private ClassroomWorkflow() {
    }

    static String of(Lab lab) {
        StringBuilder steps = new StringBuilder();
        int number = 0;
        for (Criterion criterion : lab.open().criteria()) {
            String title = (criterion.title() + " (" + criterion.points() + " points)").replace("${{", "$ {{");
            steps.append("""
                    - name: %s
                      if: ${{ !cancelled() }}
                      timeout-minutes: 10
                      run: mvn --batch-mode --quiet test -D%s=%s
                    """.formatted(StringNode.valueOf(title), OpenCriterion.ONLY, ++number));
        }
        return START + steps.toString().indent(STEP_INDENT);
    }
}
