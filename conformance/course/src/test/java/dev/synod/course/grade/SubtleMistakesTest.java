package dev.synod.course.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.course.lab.Lab;
import dev.synod.course.lab.LabSkeleton;
import dev.synod.course.submission.Limits;
import dev.synod.course.submission.Submission;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mistakes that random schedules miss. */
class SubtleMistakesTest {
    private static final Path SPECS = Path.of("..", "..", "specs");

    private static Submission edited(Lab lab, String text, String replacement) {
        String file = lab.handIn().get(0);
        assertThat(lab.reference().get(file)).contains(text);
        Map<String, String> files = new TreeMap<>(lab.reference());
        files.keySet().retainAll(lab.handIn());
        files.put(file, lab.reference().get(file).replace(text, replacement));
        return new Submission("edited", files);
    }

    private static Grade graded(Lab lab, String text, String replacement) throws Exception {
        try (Grader grader = Grader.of(lab, SPECS, Limits.USUAL)) {
            return grader.grade(edited(lab, text, replacement));
        }
    }

    @Test
    @Tag("deep")
    void aLeaderThatAdoptsTheMostFrequentCommandIsUnsafe() throws Exception {
        Grade grade = graded(Lab.read(Path.of("labs", "replication")), "Comparator.comparingInt(Vote::bal)", """
                Comparator.<Vote>comparingLong(v -> p.reported().stream().filter(w -> w.slot() == slot && w.cmd().equals(v.cmd())).count())
                        .thenComparingInt(Vote::bal)""");

        assertThat(grade.failed()).containsExactly("safety");
    }

    @Test
    @Tag("deep")
    void aPriestThatPicksTheMostFrequentDecreeIsUnsafeAmongFive() throws Exception {
        Grade grade = graded(Lab.read(Path.of("labs", "paxos")), "d.equals(highest(p.prevVotes()).dec())", """
                d.equals(p.prevVotes().stream().filter(v -> v.bal() >= 0).max(java.util.Comparator
                        .<Vote>comparingLong(v -> p.prevVotes().stream().filter(w -> v.dec().equals(w.dec())).count())
                        .thenComparingInt(Vote::bal)).orElseThrow().dec())""");

        assertThat(grade.failed()).containsExactly("safety");
        assertThat(new GradeFiles(grade).lines()).anyMatch(line -> line.contains("With 5 nodes"));
    }

    @Test
    @Tag("deep")
    void aTokenThatGoesToTheLowestRankStarvesAProcess() throws Exception {
        Grade grade = graded(Lab.read(Path.of("labs", "token")), "return around;",
                "return nodes().stream().filter(q -> !q.equals(self())).toList();");

        assertThat(grade.failed()).containsExactly("progress");
        assertThat(new GradeFiles(grade).lines()).anyMatch(line -> line.contains("StarvationFreedom") && line.contains(" 0 by p3"));
    }

    @Test
    @Tag("deep")
    void comparingBoxedNumbersByIdentityLosesARequest() throws Exception {
        Grade grade = graded(Lab.read(Path.of("labs", "token")), "informed.asked().get(q) > p.token().served().get(q)",
                "informed.asked().get(q) == Integer.valueOf(p.token().served().get(q) + 1)");

        assertThat(grade.failed()).containsExactly("progress");
    }

    @Test
    @Tag("deep")
    void aLogThatTakesOnlyOneNoOpStopsAtTheSecondGap() throws Exception {
        Grade grade = graded(Lab.read(Path.of("labs", "replication")), "p.log().size() + 1",
                "p.log().size() + 1 && !(d.cmd().equals(NO_OP) && p.log().contains(NO_OP))");

        assertThat(grade.failed()).containsExactly("progress");
    }

    @Test
    @Tag("sweep")
    void aForbiddenStepThatOnlyATestOfAnActionFindsCostsItsPart(@TempDir Path folder) throws Exception {
        LabSkeleton.write(folder.resolve("token"));
        Path file = folder.resolve("token").resolve(Lab.FILE);
        Files.writeString(file, Files.readString(file).replace("\"explores\"", """
                "safe", "invariants": ["OneHolds"], "search": 20, "sizes": [5]"""));
        Grade grade = graded(Lab.read(folder.resolve("token")), "new Holder(true)", "new Holder(nodes().size() < 6)");

        assertThat(grade.marks()).filteredOn(mark -> !mark.full()).singleElement().satisfies(mark -> {
            assertThat(mark.criterion().id()).isEqualTo("taking");
            assertThat(mark.run()).isPresent();
        });
    }

    @Test
    @Tag("sweep")
    void theTableMarksABranchThatNeverRan(@TempDir Path folder) throws Exception {
        LabSkeleton.write(folder.resolve("token"));
        Lab lab = Lab.read(folder.resolve("token"));
        // The second allocation is the target of a jump, and has a branch among its arguments.
        String branch = "nodes().size() > 99 ? new Holder(false) : new Holder(nodes().size() > 0)";
        Grade grade;
        try (Grader grader = Grader.of(lab, SPECS, Limits.USUAL)) {
            grade = grader.grade(edited(lab, "new Holder(true)", branch));
            PointsTable.open(folder.resolve("points.csv"), lab).record(grade, grader.review());
            grader.grade(new Submission("reference", lab.reference()));
            assertThat(grader.review()).as("of the next submission").isEmpty();
        }

        assertThat(grade.full()).isTrue();
        assertThat(new GradeFiles(grade).lines()).anyMatch(line -> line.matches(".*never ran.*: Token.java:\\d+ .*"));
        assertThat(folder.resolve("points.csv")).content().contains("review: a branch never ran");
    }
}
